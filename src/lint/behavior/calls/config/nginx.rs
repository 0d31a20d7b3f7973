//! The upstreams of nginx.

use rustc_hash::FxHashSet;

use crate::behavior::calls::config::ConfigReading;
use crate::behavior::calls::config::tokens::{
    ConfigDirective, ConfigSyntax, DirectiveEnd, directives,
};

/// The blocks whose lines are data, not directives.
const TABLES: [&str; 5] = ["charset_map", "geo", "map", "split_clients", "types"];

/// Returns the names of the `upstream` blocks in lowercase, since nginx ignores their case.
pub(super) fn groups(content: &str) -> Vec<String> {
    let all = directives(content, ConfigSyntax::Nginx, &mut ConfigReading::default()).into_iter();
    let name = |it: ConfigDirective| match it.words[..] {
        ["upstream", name] => Some(name.to_ascii_lowercase()),
        _ => None,
    };
    all.filter_map(name).collect()
}

/// Reads the addresses that nginx passes requests to, from `server` lines and directives such as `proxy_pass`. `groups`
/// has the names of the `upstream` blocks, which look like hosts but aren't.
///
/// nginx resolves a literal host when it starts, and exits if that fails. It resolves a host later if the address has a
/// variable, or its `server` has the option `resolve`. To tell the cases apart, such an address is recorded under the
/// setting `resolve` or `set` instead of its directive.
pub(super) fn read<'a>(content: &'a str, groups: &FxHashSet<String>) -> ConfigReading<'a> {
    let mut reading = ConfigReading::default();
    let directives = directives(content, ConfigSyntax::Nginx, &mut reading);

    // In `set $app web; proxy_pass http://$app;`, the address is taken from `set`, and the `proxy_pass` is skipped so
    // that it doesn't count twice. A `set` whose variable isn't the host of a `_pass` directive is ignored.
    let is_pass = |name: &str| name.ends_with("_pass");
    let passed_variables = variables_after(&directives, is_pass);
    let assigned_variables = variables_after(&directives, |name| name == "set");
    let is_host = |address: &str| {
        !address.contains("unix:") && !groups.contains(&host(address).to_ascii_lowercase())
    };
    let is_assigned_variable = |address: &str| {
        host(address).strip_prefix('$').is_some_and(|it| assigned_variables.contains(it))
    };

    // The state of the current block: the index of its first upstream, whether it keeps each client on one server, and
    // whether its lines are data instead of directives, as in `map`.
    let mut block_start = 0;
    let mut is_sticky = false;
    let mut is_table = false;
    for ConfigDirective { words, end } in &directives {
        match (&words[..], end) {
            // `ip_hash` can come before or after the servers of its block, so they are marked at the next brace.
            (_, DirectiveEnd::Open | DirectiveEnd::Close) => {
                if std::mem::take(&mut is_sticky) {
                    reading.make_sticky(block_start);
                }
                block_start = reading.upstreams.len();
                is_table = *end == DirectiveEnd::Open
                    && words.first().is_some_and(|it| TABLES.contains(it));
            }
            _ if is_table => {}
            (["hash" | "ip_hash" | "sticky", ..], _) => is_sticky = true,
            (["server", address, options @ ..], _) if !address.starts_with("unix:") => {
                let setting = if options.contains(&"resolve") { "resolve" } else { "server" };
                reading.add(setting, address);
            }
            (["set", name, value], _)
                if passed_variables.contains(name.trim_start_matches('$')) && is_host(value) =>
            {
                reading.add("set", value);
            }
            ([name, address], _)
                if is_pass(name) && is_host(address) && !is_assigned_variable(address) =>
            {
                reading.add(if address.contains('$') { "resolve" } else { name }, address);
            }
            _ => {}
        }
    }
    reading
}

/// Returns the variables that are the host in the first argument of a directive whose name `is_wanted`.
fn variables_after<'a>(
    directives: &[ConfigDirective<'a>],
    is_wanted: impl Fn(&str) -> bool,
) -> FxHashSet<&'a str> {
    let variable = |directive: &ConfigDirective<'a>| match directive.words[..] {
        [name, argument, ..] if is_wanted(name) => host(argument).strip_prefix('$'),
        _ => None,
    };
    directives.iter().filter_map(variable).collect()
}

/// Returns the host of an address, or the variable that it starts with.
fn host(address: &str) -> &str {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let ends = |(at, it): &(usize, char)| matches!(it, ':' | '/') || (*it == '$' && *at > 0);
    &rest[..rest.char_indices().find(ends).map_or(rest.len(), |(at, _)| at)]
}

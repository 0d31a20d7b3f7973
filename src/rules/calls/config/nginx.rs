//! The upstreams of nginx.

use rustc_hash::FxHashSet;

use crate::rules::calls::config::{Upstream, lines, make_sticky};

/// Returns the words of each directive, and the character that ends it.
fn directives(content: &str) -> Vec<(Vec<&str>, char)> {
    let (mut found, mut words) = (Vec::new(), Vec::new());
    for part in lines(content).flat_map(|it| it.split_inclusive([';', '{', '}'])) {
        let end = part.chars().next_back().filter(|it| matches!(it, ';' | '{' | '}'));
        words.extend(part.trim_end_matches([';', '{', '}']).split_whitespace());
        // The braces of `${NAME}` in a template do not delimit a block.
        let is_of_variable = part.ends_with("${") || end == Some('}') && !words.is_empty();
        if let Some(end) = end.filter(|_| !is_of_variable) {
            found.push((std::mem::take(&mut words), end));
        }
    }
    found
}

/// Returns the names of the `upstream` blocks.
pub(super) fn groups(content: &str) -> impl Iterator<Item = &str> {
    directives(content).into_iter().filter_map(|(words, _)| match words[..] {
        ["upstream", name] => Some(name),
        _ => None,
    })
}

/// Returns the addresses that nginx passes requests to. The names in `groups` are not hosts.
///
/// The setting is `resolve` or `set` for an address that nginx does not resolve when it starts.
pub(super) fn upstreams<'a>(content: &'a str, groups: &FxHashSet<&str>) -> Vec<Upstream<'a>> {
    let (mut found, mut block_start, mut is_sticky) = (Vec::new(), 0, false);
    let directives = directives(content);
    let is_pass = |name: &str| name.ends_with("_pass");
    let passed = directives.iter().filter(|it| it.0.first().is_some_and(|it| is_pass(it)));
    let variables =
        passed.filter_map(|it| it.0.get(1)?.split('$').nth(1)?.split([':', '/']).next());
    let variables: FxHashSet<_> = variables.collect();
    for (words, end) in &directives {
        match (&words[..], end) {
            (_, '{' | '}') => {
                if std::mem::take(&mut is_sticky) {
                    make_sticky(&mut found[block_start..]);
                }
                block_start = found.len();
            }
            (["hash" | "ip_hash" | "sticky", ..], _) => is_sticky = true,
            (["server", address, options @ ..], _) => {
                let setting = if options.contains(&"resolve") { "resolve" } else { "server" };
                found.push(Upstream::new(setting, address));
            }
            (["set", name, value], _) if variables.contains(name.trim_start_matches('$')) => {
                found.push(Upstream::new("set", value));
            }
            ([name, address], _) if is_pass(name) && !address.contains('$') => {
                found.push(Upstream::new(name, address));
            }
            _ => {}
        }
    }
    found.retain(|it| {
        let rest = it.address.split_once("://").map_or(it.address, |it| it.1);
        let host = rest.trim_matches(['"', '\'']).split('/').next().unwrap_or(rest);
        let is_server = matches!(it.setting, "server" | "resolve");
        !host.starts_with("unix:") && !host.contains('$') && (is_server || !groups.contains(host))
    });
    found
}

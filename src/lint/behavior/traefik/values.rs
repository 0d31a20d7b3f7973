//! The values that Traefik decodes, but from which it cannot build an entry point, a middleware or a service.

use swarm_plan_core::image::traefik::{TraefikKeyType, TraefikValueKind};
use swarm_plan_core::value::constraint::Address;

use crate::behavior::calls::config::traefik::tree::{TraefikNode, boolean, has_unknown_part};
use crate::behavior::files::may_exist;
use crate::behavior::message_format::{backticked, backticked_short_list, backticked_sorted_list};
use crate::behavior::traefik::fault::{FaultCertainty, FaultEffect, FaultTopic, TraefikFault};
use crate::behavior::traefik::labels::TraefikObject;
use crate::behavior::traefik::placeholder;
use crate::behavior::traefik::proxy::TraefikProxy;
use crate::behavior::traefik::startup::ListenAddress;

const FAILS: FaultEffect = FaultEffect::Other("The router exists, but its requests will fail.");

/// Whether a text is an IP address, or a range in CIDR notation.
pub(super) fn is_range(text: &str) -> bool {
    Address::read(text).is_some()
}

/// Says why Traefik certainly can't compile a regular expression, as a clause such as "looks ahead or behind". `None`
/// doesn't prove that it is valid.
///
/// Traefik uses Go's syntax. This looks for known mistakes instead of compiling the text, because the `regex` crate
/// refuses some expressions that Go accepts.
pub(super) fn regex_problem(text: &str) -> Option<&'static str> {
    let mut rest = text.as_bytes();
    // The number of open groups, and whether this is the start of the expression, a group or an alternative.
    let mut depth = 0_usize;
    let mut is_at_start = true;
    while let [first, after @ ..] = rest {
        rest = match (first, after) {
            // `\Q` starts literal text, which is not followed here.
            (b'\\', [b'Q', ..]) => return None,
            (b'\\', []) => return Some("ends with a backslash"),
            // Go has no back references such as `\1`. With a second digit, it can be the octal code of a character.
            (b'\\', [b'1'..=b'9', next @ ..]) if !next.first().is_some_and(u8::is_ascii_digit) => {
                return Some("refers back to a group");
            }
            (b'(', [b'?', b'=' | b'!', ..] | [b'?', b'<', b'=' | b'!', ..]) => {
                return Some("looks ahead or behind");
            }
            // An escaped character and the `?` of `(?` are no operators.
            (b'\\', [_, next @ ..]) | (b'(', [b'?', next @ ..]) => next,
            (b'*' | b'+' | b'?', _) if is_at_start => return Some("repeats nothing"),
            (b'*' | b'+', [b'*' | b'+', ..]) => return Some("repeats a repetition"),
            (b')', _) if depth == 0 => return Some("has a `)` without a `(`"),
            (b'[', _) => match after_class(after) {
                Some(next) => next,
                None => return Some("lacks a `]`"),
            },
            _ => after,
        };

        match first {
            b'(' => depth += 1,
            b')' => depth -= 1,
            _ => {}
        }
        is_at_start = matches!(first, b'(' | b'|');
    }
    (depth > 0).then_some("lacks a `)`")
}

/// Skips a character class of a regular expression, such as `[a-z]`. `text` starts after its `[`. Returns what follows
/// its `]`, or `None` if it is not closed.
fn after_class(text: &[u8]) -> Option<&[u8]> {
    // A `]` at the start, as in `[]a]` or `[^]a]`, is a member of the class.
    let text = text.strip_prefix(b"^").unwrap_or(text);
    let mut rest = text.strip_prefix(b"]").unwrap_or(text);
    loop {
        rest = match rest {
            [] => return None,
            [b']', next @ ..] => return Some(next),
            // The `]` of a named class such as `[:alpha:]` doesn't close the outer one. Nine bytes cover every name.
            [b'[', b':', next @ ..] => next
                .windows(2)
                .take(9)
                .position(|it| it == b":]")
                .map_or(next, |at| &next[at + 2..]),
            [b'\\', _, next @ ..] | [_, next @ ..] => next,
        };
    }
}

/// Whether a condition has a word that is not called.
fn has_bare_word(formula: &str) -> bool {
    formula.split(['"', '`']).step_by(2).any(|code| {
        let code = code.replace(char::is_whitespace, "");
        let mut words = code.split_inclusive(|it: char| !it.is_ascii_alphanumeric());
        words.any(|it| it.starts_with(char::is_alphabetic) && !it.ends_with('('))
    })
}

/// Checks that each value below `root` has the form that its key needs, such as a port or a regular expression, and
/// returns at most one fault for each key. `effect` is what happens if Traefik refuses a value.
pub(super) fn check(root: &TraefikNode, effect: FaultEffect) -> Vec<TraefikFault> {
    let first_fault = |node: &TraefikNode| {
        // First look for a placeholder such as `${PORT}` that nothing replaces, in the keys that can hold any text.
        if matches!(
            node.key?.kind,
            TraefikKeyType::Text | TraefikKeyType::List | TraefikKeyType::Switch
        ) && let Some(fault) = placeholder::check_text(node, effect)
        {
            return Some(fault);
        }
        let meaning = node.meaning()?;
        // An item with an unknown variable can't be judged. A fault in another item holds whatever that variable is.
        let mut items = node.items().into_iter().filter(|it| !has_unknown_part(it));
        items.find_map(|it| check_item(node, meaning, it, effect)).map(TraefikFault::in_known_part)
    };
    root.all().into_iter().filter_map(first_fault).collect()
}

/// Returns the fault of one value of a node, if it does not fit the `meaning` of its key.
///
/// `effect` is what happens if Traefik refuses the value. Some wrong values, such as a URL without a scheme, get past
/// Traefik and only make requests fail. Those have the effect `FAILS`.
fn check_item(
    node: &TraefikNode,
    meaning: TraefikValueKind,
    text: &str,
    effect: FaultEffect,
) -> Option<TraefikFault> {
    let fault =
        |effect, message| TraefikFault::new(FaultTopic::Value, effect, &node.value_at, message);
    let refuse = |effect, help: &str| {
        let value = if text.is_empty() { "an empty item".to_owned() } else { backticked(text) };
        fault(effect, format!("Traefik cannot use {value} for {}", backticked(&node.name)))
            .help(help)
    };

    Some(match meaning {
        TraefikValueKind::Range if !is_range(text.trim()) => {
            // Traefik ignores `excludedIPs` if a `depth` is set, so a wrong item there isn't a certain fault.
            refuse(
                effect,
                "write addresses or ranges such as `10.0.0.0/8`, with commas between them",
            )
            .only_if(node.is("excludedips"), FaultCertainty::Likely)
        }
        TraefikValueKind::Address if ListenAddress::parse(text).is_none() => {
            refuse(effect, "write `:PORT` or `:PORT/udp`, without quotes")
        }
        TraefikValueKind::Regex => {
            let message = format!(
                "Traefik cannot read the regular expression in {}, which {}",
                backticked(&node.name),
                regex_problem(text)?
            );
            fault(effect, message).help("use the syntax of Go, in which `.+` stands for any text")
        }
        // Traefik accepts a suffix, as in `3000/tcp`.
        TraefikValueKind::Port if text.split('/').next()?.parse::<u16>().is_err() => {
            // The port becomes part of a URL. With `80:80` or `99999` that URL still parses, but leads nowhere.
            let is_parsed = text.contains([':', '#', '?']) || text.parse::<u64>().is_ok();
            refuse(
                if is_parsed { FAILS } else { effect },
                "write only the port on which the container listens",
            )
        }
        TraefikValueKind::Url if !text.contains("://") => {
            fault(FAILS, format!("Traefik needs a scheme in {}", backticked(&node.name)))
                .help("start it with `http://` or `https://`")
        }
        TraefikValueKind::Status if !text.split('-').all(|it| it.trim().parse::<u32>().is_ok()) => {
            refuse(effect, "write a status such as `404`, or a range such as `500-599`")
        }
        TraefikValueKind::Formula if has_bare_word(text) => {
            refuse(effect, "write each function with `()`, and join conditions with `&&` or `||`")
        }
        TraefikValueKind::OneOf(words)
            if !words.split('|').any(|it| it.eq_ignore_ascii_case(text)) =>
        {
            // Traefik accepts a wrong scheme such as `ws`, but then can't reach the server.
            let effect = if node.is("scheme") { FAILS } else { effect };
            refuse(effect, &format!("use one of {}", backticked_sorted_list(words.split('|'))))
                .cap_certainty(FaultCertainty::Likely)
        }
        _ => return None,
    })
}

/// Whether a key has the value that Go gives it if it is left out.
pub(super) fn is_zero(node: &TraefikNode) -> bool {
    match node.key.map(|it| it.kind) {
        Some(TraefikKeyType::Boolean | TraefikKeyType::Integer | TraefikKeyType::Duration) => {
            node.text().and_then(boolean) == Some(false)
        }
        Some(TraefikKeyType::Text | TraefikKeyType::List) => node.items().is_empty(),
        _ => false,
    }
}

/// Returns why Traefik cannot build a middleware whose values it can read.
///
/// A middleware needs exactly one type: the key after its name, such as `basicauth` or `compress`.
pub(super) fn check_middleware(
    middleware: TraefikObject,
    proxy: Option<&TraefikProxy>,
) -> Option<TraefikFault> {
    let kinds = &middleware.node.children;
    // With unknown or misspelled keys, the types cannot be counted.
    if middleware.is_open || kinds.iter().any(|it| it.key.is_none() || it.is_unknown()) {
        return None;
    }

    match &kinds[..] {
        [] => {
            let is_in_file = middleware.node.name_at.file().is_some();
            let example = if is_in_file { "compress: {}" } else { "compress=true" };
            let help = format!("turn a type on, as in `{example}`");
            Some(broken_middleware(middleware, middleware.node, "has no type").help(help))
        }
        [kind] => check_type(middleware, kind, proxy),
        [_, second, ..] => {
            let types = backticked_short_list(kinds.iter().map(|it| it.name.as_str()));
            let fault =
                broken_middleware(middleware, second, &format!("has several types: {types}"));
            Some(fault.help("define a middleware for each type, and list all in the router"))
        }
    }
}

/// Checks the settings of a middleware. `kind` is the node that gives its type, such as `basicauth` in
/// `traefik.http.middlewares.login.basicauth.users`.
///
/// Traefik decodes a middleware that lacks a required key or has conflicting ones, but can't build it, and so disables
/// the routers that use it. `is_zero` means that a key has the value that it would have if it were left out.
fn check_type(
    middleware: TraefikObject,
    kind: &TraefikNode,
    proxy: Option<&TraefikProxy>,
) -> Option<TraefikFault> {
    let key = kind.key?;
    // Decoding reports a misspelled key, which may be the required one. A plugin can have any keys.
    let has_wrong_key = key.name != "plugin" && kind.children.iter().any(|it| it.key.is_none());
    if kind.children.is_empty() || has_wrong_key {
        return None;
    }

    let fault = |problem: &str, help: &str| broken_middleware(middleware, kind, problem).help(help);
    let mut required = key.children.iter().filter(|it| it.is_required);
    if let Some(lacking) = required.find(|it| kind.child(it.name).is_none_or(is_zero)) {
        let problem = format!("needs a value for `{}`", lacking.name);
        return Some(fault(&problem, "set it, or remove the middleware"));
    }

    let has_list = |name: &str| kind.get_non_empty(name).is_some_and(|it| !it.is_unknown());
    match key.name {
        "basicauth" | "digestauth" => check_users(kind, proxy),
        // Traefik can't build a `headers` middleware that sets nothing, as with just `frameDeny=false`. A `0` is
        // exempt, because recent releases take `stsSeconds=0` for a setting.
        "headers" if kind.children.iter().all(|it| is_zero(it) && it.text() != Some("0")) => Some(
            fault("sets no header", "remove the middleware").cap_certainty(FaultCertainty::Likely),
        ),
        "compress" if has_list("includedcontenttypes") && has_list("excludedcontenttypes") => {
            Some(fault("both includes and excludes content types", "keep one of the lists"))
        }
        "plugin" => check_plugin(kind.children.first()?, proxy?),
        _ => None,
    }
}

/// Starts a fault at a `node` of a middleware. `problem` follows the name of the middleware.
fn broken_middleware(middleware: TraefikObject, node: &TraefikNode, problem: &str) -> TraefikFault {
    let message = format!("Traefik's middleware {} {problem}", backticked(middleware.name()));
    TraefikFault::new(FaultTopic::Value, FaultEffect::DisablesRouter, &node.name_at, message)
}

/// Checks the accounts of a `basicauth` or `digestauth` middleware, which is `login`. Each item of `users` needs the
/// right number of parts, and a `usersfile` must exist in Traefik's container.
///
/// Otherwise, Traefik disables the routers that use the middleware.
fn check_users(login: &TraefikNode, proxy: Option<&TraefikProxy>) -> Option<TraefikFault> {
    let form = if login.is("basicauth") { "NAME:HASH" } else { "NAME:REALM:HASH" };
    let is_wrong =
        |it: &&str| !has_unknown_part(it) && it.split(':').count() != form.split(':').count();
    if let Some(users) = login.child("users").filter(|it| it.items().iter().any(is_wrong)) {
        let fault = TraefikFault::new(
            FaultTopic::Value,
            FaultEffect::DisablesRouter,
            &users.value_at,
            "Traefik cannot read an item of `users`",
        );
        return Some(fault.help(format!("write each user as `{form}`, with commas between them")));
    }

    let file = login.get_non_empty("usersfile")?;
    // Only the public image (`is_stock`) is known not to contain the file.
    let proxy = proxy.filter(|it| it.is_stock)?;
    // `/var/run` is a link to `/run`, so the file can be mounted under either.
    let path = proxy.absolute(file.text()?).replace("/var/run/", "/run/");
    if may_exist(&proxy.service, &path) || may_exist(&proxy.service, &format!("/var{path}")) {
        return None;
    }

    let message = format!("Traefik's container has no file {}", backticked(file.written()));
    let fault = TraefikFault::new(
        FaultTopic::Reference,
        FaultEffect::DisablesRouter,
        &file.value_at,
        message,
    );
    Some(
        fault
            .help("give the file to the service that runs Traefik, as a secret or a mount with this path")
            .cap_certainty(FaultCertainty::ForThisProxy),
    )
}

/// Returns a fault if a middleware uses a `plugin` that Traefik's options don't install.
///
/// For example, the label `traefik.http.middlewares.guard.plugin.crowdsec.enabled` needs options under
/// `experimental.plugins.crowdsec`. Otherwise, Traefik disables the routers that use the middleware.
fn check_plugin(plugin: &TraefikNode, proxy: &TraefikProxy) -> Option<TraefikFault> {
    let lists = ["experimental.plugins", "experimental.localplugins"];
    let mut installed = lists.iter().flat_map(|it| proxy.options.below(it));
    // Options that we couldn't read (`is_open`), or a name from an unknown variable, may still install it. So may
    // `devPlugin`, with which Traefik 2.3 and 2.4 load a plugin that is in neither list.
    let may_exist = proxy.is_open
        || proxy.options.has("experimental.devplugin")
        || has_unknown_part(&plugin.name)
        || installed.any(|it| it.is(&plugin.name) || has_unknown_part(&it.name));

    if may_exist {
        return None;
    }

    let message = format!("Traefik has no plugin {}", backticked(&plugin.name));
    let fault = TraefikFault::new(
        FaultTopic::Reference,
        FaultEffect::DisablesRouter,
        &plugin.name_at,
        message,
    );
    let option = proxy.option("experimental.plugins.NAME.moduleName", "MODULE");
    Some(
        fault
            .help(format!("configure Traefik with {option}"))
            .cap_certainty(FaultCertainty::ForThisProxy),
    )
}

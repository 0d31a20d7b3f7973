//! Traefik cannot use the rule of a router.
//!
//! ## Why
//!
//! Traefik does not create a router with a rule that it cannot read, or the rule matches no request. Version 3
//! changed the rules: each matcher has one value, and `{name:pattern}` has no meaning. The name of a host in
//! a TCP rule is only known with TLS.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   ledger:
//!     image: example/ledger:3.1
//!     deploy:
//!       labels:
//!         traefik.tcp.routers.ledger.rule: HostSNI(`ledger.example.com`)
//!         traefik.tcp.services.ledger.loadbalancer.server.port: "5432"
//! ```
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   tenants:
//!     image: example/tenants:9.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.tenants.rule: "HostRegexp(`{tenant:[a-z]+}.example.com`)"
//!         traefik.http.services.tenants.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Use TLS for the router, or match every host:
//!
//! ```yaml good
//! services:
//!   ledger:
//!     image: example/ledger:3.1
//!     deploy:
//!       labels:
//!         traefik.tcp.routers.ledger.rule: HostSNI(`ledger.example.com`)
//!         traefik.tcp.routers.ledger.tls: "true"
//!         traefik.tcp.services.ledger.loadbalancer.server.port: "5432"
//! ```
//!
//! Write the rule as version 3 reads it, or add the option `rulesyntax` with the value `v2`:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: ["--providers.swarm.endpoint=tcp://socket:2375"]
//!   tenants:
//!     image: example/tenants:9.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.tenants.rule: "HostRegexp(`^[a-z]+\\.example\\.com$$`)"
//!         traefik.http.services.tenants.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! Traefik's manual, "v2 to v3 migration", router rule matchers, and TCP routers, `HostSNI`.

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::stack::Stack;

use crate::rules::calls::traefik_rule::{Matcher, Unquoted, matchers};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::routing::{Definition, of_stack};
use crate::rules::traefik::{only_reader_around, options, version};
use crate::rules::words::{code, did_you_mean, listed};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-rule-invalid",
    summary: "Traefik cannot use the rule of a router",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::BREAKS };

/// The matchers of HTTP routers, as `(name, in version 2, in version 3, maximum values in version
/// 3)`.
const HTTP: &[(&str, bool, bool, usize)] = &[
    ("ClientIP", true, true, 1),
    ("Header", false, true, 2),
    ("HeaderRegexp", false, true, 2),
    ("Headers", true, false, 2),
    ("HeadersRegexp", true, false, 2),
    ("Host", true, true, 1),
    ("HostHeader", true, false, 1),
    ("HostRegexp", true, true, 1),
    ("Method", true, true, 1),
    ("Path", true, true, 1),
    ("PathPrefix", true, true, 1),
    ("PathRegexp", false, true, 1),
    ("Query", true, true, 2),
    ("QueryRegexp", false, true, 2),
];

/// Like [`HTTP`], for TCP routers.
const TCP: &[(&str, bool, bool, usize)] = &[
    ("ALPN", true, true, 1),
    ("ClientIP", true, true, 1),
    ("HostSNI", true, true, 1),
    ("HostSNIRegexp", true, true, 1),
];

fn check(stack: &Stack, found: &mut Findings) {
    let proxy = only_reader_around(stack, |it| it.services);
    let is_old = |option: &str| option.starts_with("core.defaultrulesyntax=v2");
    let reads = proxy.and_then(version).filter(|it| *it > 1);
    let reads = reads
        .map(|it| if proxy.is_some_and(|it| options(it).any(|it| is_old(&it.0))) { 2 } else { it });
    for router in of_stack(stack).0.iter().filter(|it| it.section == "routers") {
        let Some(rule) = router.value("rule") else { continue };
        let syntax = router.value("rulesyntax").map(|it| it.value.as_str());
        let syntax = match syntax {
            Some("v2") => Some(2),
            Some("v3") => Some(3),
            _ => reads,
        };
        let Some((message, help)) = fault(router, &rule.value, syntax) else { continue };
        let finding = found.report(rule, message);
        finding.service = Some(router.owner.name.value.clone());
        finding.help(help);
    }
}

/// Returns the message and help for the first error in a router's rule.
fn fault(router: &Definition, rule: &str, syntax: Option<u32>) -> Option<(String, Sentence)> {
    let table = match router.protocol {
        "http" => HTTP,
        "tcp" => TCP,
        _ => return None,
    };
    let all = match matchers(rule) {
        Ok(all) => all,
        Err(Unquoted(value)) => {
            return Some((
                format!("Traefik cannot read {} in the rule without backticks", code(value)),
                "put the value between backticks".into(),
            ));
        }
    };
    let is_tcp = router.protocol == "tcp";
    let needs_tls = |it: &&Matcher| it.name == "HostSNI" && it.values.iter().any(|it| *it != "*");
    if let Some(it) = all.iter().find(needs_tls).filter(|_| is_tcp && !router.has("tls")) {
        return Some((
            format!(
                "router {} needs TLS to match {}",
                code(&router.name),
                listed(it.values.iter().copied())
            ),
            "add the option `tls` to the router, or match every host with ``HostSNI(`*`)``".into(),
        ));
    }
    all.iter().find_map(|it| unusable(it, table, syntax))
}

fn unusable(
    it: &Matcher,
    table: &[(&str, bool, bool, usize)],
    syntax: Option<u32>,
) -> Option<(String, Sentence)> {
    // Traefik also reads `pathprefix`, `PATHPREFIX` and `Pathprefix`, but no other mix of cases.
    let has_one_case =
        !it.name.contains(char::is_lowercase) || !it.name.chars().skip(1).any(char::is_uppercase);
    let row = table
        .iter()
        .find(|row| row.0 == it.name || has_one_case && row.0.eq_ignore_ascii_case(it.name));
    let is_known = row.is_some_and(|row| match syntax {
        Some(2) => row.1,
        Some(_) => row.2,
        None => true,
    });
    let version = syntax.map(|it| format!(" {it}")).unwrap_or_default();
    if !is_known {
        let names = table.iter().filter(|row| if syntax == Some(2) { row.1 } else { row.2 });
        let names: Vec<_> = names.map(|row| row.0).collect();
        let help = did_you_mean(it.name, names.iter().copied())
            .unwrap_or_else(|| format!("use one of {}", listed(names)).into());
        return Some((format!("Traefik{version} has no matcher {}", code(it.name)), help));
    }
    let most = row.map_or(usize::MAX, |it| it.3);
    if syntax? < 3 {
        return None;
    }
    if it.values.len() > most {
        let one = |value: &&str| format!("{}(`{value}`)", it.name);
        let each: Vec<_> = it.values.iter().map(one).collect();
        return Some((
            format!(
                "Traefik{version} does not accept {} values in {}",
                it.values.len(),
                code(it.name)
            ),
            format!("write {}", code(&each.join(" || "))).into(),
        ));
    }
    // Version 2 had patterns only in hosts, paths and queries.
    if it.name.to_ascii_lowercase().starts_with("header") {
        return None;
    }
    let pattern = it.values.iter().find(|it| has_named_pattern(it))?;
    Some((
        format!("Traefik{version} does not replace the pattern in {}", code(pattern)),
        "write a plain regular expression, or add the option `rulesyntax` with the value `v2`"
            .into(),
    ))
}

/// Whether a value has `{name}` or `{name:pattern}`, which begins with a letter.
fn has_named_pattern(value: &str) -> bool {
    value.match_indices('{').any(|(at, _)| {
        let rest = &value[at + 1..];
        // A regular expression has braces in `\p{L}`, `\x{FF}` and `\{`.
        let is_escape = ["\\", "\\p", "\\P", "\\x"].iter().any(|it| value[..at].ends_with(it));
        !is_escape && rest.contains('}') && rest.starts_with(|c: char| c.is_ascii_alphabetic())
    })
}

//! Upstream does not resolve, so nginx does not start.
//!
//! ## Why
//!
//! nginx resolves the hosts in `proxy_pass` and `upstream` once, when it starts, and exits with "host not
//! found in upstream" if one is missing. Swarm resolves the name of a service only while the service has a
//! running task, and only on a network that both services are on.
//!
//! ## Example
//!
//! ```nginx site.conf
//! server {
//!   location /reports { proxy_pass http://reports:8000; }
//! }
//! ```
//!
//! ```yaml bad
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   reports:
//!     image: example/reports:1.0
//!     deploy: {replicas: 0}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! ## Fix
//!
//! Correct the name, share a network, or start the service:
//!
//! ```yaml good
//! services:
//!   front:
//!     image: nginx:1.28
//!     configs: [{source: site, target: /etc/nginx/conf.d/default.conf}]
//!   reports:
//!     image: example/reports:1.0
//!     deploy: {replicas: 1}
//! configs:
//!   site: {file: ./site.conf}
//! ```
//!
//! If the service can be absent, let nginx resolve the name for each request:
//!
//! ```text
//! resolver 127.0.0.11 valid=5s;
//! set $target reports:8000;
//! proxy_pass http://$target;
//! ```
//!
//! ## Source
//!
//! Reported in moby/moby#37623 and StackStorm/st2-dockerfiles#28.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule};
use crate::rules::files::config_path;
use crate::rules::hosts::{may_resolve_otherwise, service_named};
use crate::rules::mounts::ending;
use crate::rules::reach::{Peer, is_isolated};
use crate::rules::services::{named, replicas};
use crate::rules::words::code;
use crate::source::Named;
use crate::stack::model::text;
use crate::stack::{Service, Stack};

pub(crate) const RULE: Rule = Rule {
    id: "nginx-upstream-unresolved",
    summary: "upstream does not resolve, so nginx does not start",
    group: Group::References,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    is_of_absence: true,
    ..Rule::USUAL
};

fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    let contents = &stack.surroundings.nginx_configs;
    if contents.is_empty() {
        return;
    }
    let mut files = Vec::new();
    // A mount or an unread config can define more upstreams.
    let mut is_complete =
        !service.volumes.iter().any(|it| text(it.target.as_ref()).starts_with("/etc/nginx"));
    for reference in &service.configs {
        let path = config_path(reference);
        let is_read =
            path.starts_with("/etc/nginx/") && matches!(ending(&path), Some("conf" | "template"));
        match contents.get(text(reference.source.as_ref())).filter(|_| is_read) {
            Some(content) => files.push((reference, Upstreams::parse(content))),
            None => is_complete &= !path.starts_with("/etc/nginx/"),
        }
    }
    for (reference, upstreams) in &files {
        let is_group = |host: &&&str| files.iter().any(|(_, it)| it.groups.contains(host));
        for host in upstreams.passed.iter().filter(|it| !is_group(it)).chain(&upstreams.servers) {
            let (reason, help) = match service_named(host, stack) {
                _ if may_resolve_otherwise(host, service, stack) => continue,
                Some(other) if replicas(other) == Some(0) => (
                    "has no replicas",
                    "start the service, or use `resolver` and a variable in `proxy_pass`",
                ),
                Some(other) if !Peer::Own(service).may_reach(other, stack) => {
                    ("is on another network", "add both services to the same network")
                }
                None if is_complete
                    && is_isolated(service, stack)
                    && !has_service_suffix(host, stack) =>
                {
                    ("is not a service of this stack", "correct the name in the config")
                }
                _ => continue,
            };
            let message = format!(
                "{} cannot start, because its upstream {} {reason}",
                named(service),
                code(host)
            );
            found
                .report(reference.place, message)
                .note("nginx exits with \"host not found in upstream\".")
                .help(help);
        }
    }
}

/// Whether a host is the full name of a service under some name of the stack.
fn has_service_suffix(host: &str, stack: &Stack) -> bool {
    stack
        .services
        .iter()
        .any(|it| host.strip_suffix(&it.name.value).is_some_and(|it| it.ends_with('_')))
}

/// The names in a configuration file that nginx resolves when it starts.
#[derive(Default)]
struct Upstreams<'a> {
    /// The names of the `upstream` blocks.
    groups: Vec<&'a str>,
    /// The hosts of the servers in those blocks.
    servers: Vec<&'a str>,
    /// The hosts or groups in `proxy_pass` and similar directives.
    passed: Vec<&'a str>,
}

impl<'a> Upstreams<'a> {
    fn parse(content: &'a str) -> Self {
        let mut found = Self::default();
        let lines = content.lines().map(|line| line.split('#').next().unwrap_or_default());
        for directive in lines.flat_map(|line| line.split_inclusive([';', '{', '}'])) {
            let is_complete = directive.ends_with(';');
            let words: Vec<_> = directive.trim_end_matches([';', '{']).split_whitespace().collect();
            match words[..] {
                ["upstream", name] => found.groups.push(name),
                ["server", address, ..] if is_complete && !words.contains(&"resolve") => {
                    found.servers.extend(host(address));
                }
                [
                    "fastcgi_pass" | "grpc_pass" | "proxy_pass" | "scgi_pass" | "uwsgi_pass",
                    address,
                ] if is_complete => {
                    found.passed.extend(host(address));
                }
                _ => {}
            }
        }
        found
    }
}

/// The host of an address. `None` for a socket, and for an address with a variable, which nginx
/// resolves for each request.
fn host(address: &str) -> Option<&str> {
    let rest = address.split_once("://").map_or(address, |(_, rest)| rest);
    let host = rest.split([':', '/']).next()?;
    let is_name = host.starts_with(|it: char| it.is_ascii_lowercase())
        && host.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it));
    (is_name && host != "unix" && !address.contains('$')).then_some(host)
}

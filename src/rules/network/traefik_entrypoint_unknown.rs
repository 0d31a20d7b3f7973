//! Traefik does not have the entry point.
//!
//! ## Why
//!
//! Traefik logs an error and ignores the router. Requests to its addresses get 404. If a
//! certificate needs the entry point, the certificate is never issued.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm, "--entrypoints.http.address=:80"]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example`)
//!         traefik.http.routers.shop.entrypoints: web
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Use a name that the options of Traefik define:
//!
//! ```yaml good
//! services:
//!   proxy:
//!     image: traefik:v3.7
//!     command: [--providers.swarm, "--entrypoints.http.address=:80"]
//!     volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
//!     deploy: {placement: {constraints: [node.role == manager]}}
//!   shop:
//!     image: example/shop:4.2
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example`)
//!         traefik.http.routers.shop.entrypoints: http
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! [EntryPoints](https://doc.traefik.io/traefik/routing/entrypoints/)

use std::collections::BTreeSet;

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::texts;
use crate::rules::traefik::{of_service, only_reader_around, options, readers, router};
use crate::rules::words::{change_to, code, listed, nearest};

pub(crate) const RULE: Rule = Rule {
    id: "traefik-entrypoint-unknown",
    summary: "Traefik does not have the entry point",
    group: Group::Network,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { needs_all_files: true, ..Traits::BREAKS };

/// The entry point that Traefik creates automatically for the dashboard, metrics and pings.
const OWN: &str = "traefik";

fn check(stack: &Stack, found: &mut Findings) {
    let Some(proxy) = only_reader_around(stack, |it| it.services || it.containers.is_some()) else {
        return;
    };
    let Some(names) = entry_points(proxy) else { return };
    let mut unknown = Vec::new();
    let is_here = readers(stack).any(|it| std::ptr::eq(it.0, proxy));
    for (option, written) in options(proxy).filter(|_| is_here) {
        if let Some((_, name)) = option.split_once("challenge.entrypoint=") {
            unknown.extend(missing(name, &names).map(|it| (texts::word(written, found), it)));
        }
    }
    for label in stack.services.iter().flat_map(|it| of_service(it)) {
        let name = label.name.value.to_ascii_lowercase();
        let is_list = router(&name).is_some_and(|it| it.1 == "entrypoints");
        if is_list && !label.value.place.is_unset() {
            let value = label.value.value.to_ascii_lowercase();
            unknown.extend(missing(&value, &names).map(|it| (label.value.place, it)));
        }
    }
    for (place, name) in unknown {
        report(place, &name, &names, found);
    }
}

fn report(place: Place, name: &str, names: &BTreeSet<String>, found: &mut Findings) {
    let only = names.first().filter(|_| names.len() == 1).map(String::as_str);
    let meant = nearest(name, names.iter().map(String::as_str)).or(only);
    let patch = meant.and_then(|it| found.corrected(place.span, name, it));
    let known = listed(names.iter().map(String::as_str));
    found
        .report(place, format!("Traefik does not have the entry point {}", code(name)))
        .help(format!("use an entry point that its options define: {known}"))
        .fix(Patch::risky(patch, change_to(meant)));
}

/// Returns the entry points in a comma-separated list that are not defined.
fn missing(list: &str, names: &BTreeSet<String>) -> impl Iterator<Item = String> {
    let all = list.split(',').map(str::trim);
    let missing = all.filter(|it| !it.is_empty() && *it != OWN && !names.contains(*it));
    missing.map(str::to_owned).collect::<Vec<_>>().into_iter()
}

/// Returns the entry points that Traefik's options define, or `None` if others may be defined
/// elsewhere.
fn entry_points(proxy: &Service) -> Option<BTreeSet<String>> {
    let words = proxy.command.iter().chain(&proxy.entrypoint).flatten();
    let is_open = words.into_iter().any(|it| it.place.is_unset());
    let name = |option: &str| {
        let rest = option.strip_prefix("entrypoints.")?;
        rest.split(['.', '=']).next().map(str::to_owned)
    };
    let names: BTreeSet<_> = options(proxy).filter_map(|it| name(&it.0)).collect();
    (!is_open && !names.is_empty()).then_some(names)
}

//! Detects a health check that requests its own service through the reverse proxy.
//!
//! ## Why
//!
//! A task gets no traffic until it is healthy, so a request to the service's public hostname can't reach a task
//! that is starting. During an update, an old task answers instead. If no task is running, the check always fails
//! and the service can't start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, curl, -f, "https://shop.example.com/ping"]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Fix
//!
//! Send the request to `127.0.0.1` and the container's port. If the application needs the public hostname, pass it
//! in a `Host` header:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: example/shop:4.2
//!     healthcheck:
//!       test: [CMD, curl, -f, -H, "Host: shop.example.com", "http://127.0.0.1:8080/ping"]
//!     deploy:
//!       labels:
//!         traefik.http.routers.shop.rule: Host(`shop.example.com`)
//!         traefik.http.services.shop.loadbalancer.server.port: "8080"
//! ```
//!
//! ## Source
//!
//! moby/moby#35451. Reported in AUBGTheHUB/monolith#946.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::HostResolution;
use crate::behavior::message_format::backticked;
use crate::behavior::traefik::{TraefikObject, TraefikSection, labels_of};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::health::{HealthCommand, health_calls};

pub(crate) const RULE: Rule = Rule {
    id: "healthcheck-through-proxy",
    summary: "health check goes through the reverse proxy",
    group: Group::Rollout,
    severity: Severity::Warning,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a health check that requests the service's own public host name. The proxy only routes to healthy tasks,
/// so the first task can never pass.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(command) = HealthCommand::for_service(service, stack) else { return };
    // With these options, curl connects to another address than the URL names.
    let is_redirected = |word: &str| {
        ["--resolve", "--connect-to", "--unix-socket"].iter().any(|it| word.starts_with(it))
    };
    let names = public_names(service, stack);
    if names.is_empty() || command.words().any(is_redirected) {
        return;
    }

    // These names need not lead to the proxy: `.localhost` means loopback, and `extra_hosts` overrides DNS.
    let is_local = |host: &str| {
        host.ends_with(".localhost")
            || service.extra_hosts.iter().any(|it| it.value.split([':', '=']).next() == Some(host))
    };
    let is_public = |host: &&str| names.iter().any(|it| it.eq_ignore_ascii_case(host));
    let outside =
        health_calls(service, context).filter(|it| it.resolution == HostResolution::Outside);
    let Some(host) = outside.map(|it| it.host.as_str()).filter(is_public).find(|it| !is_local(it))
    else {
        return;
    };

    let subject =
        if command.is_inherited() { "the image's health check" } else { "the health check" };
    let message =
        format!("{subject} requests {}, the public name of this service", backticked(host));
    context
        .report(command.known_place_of(host, context), message)
        .note(
            "The proxy sends no traffic to a task before it is healthy, so the first task will \
             fail.",
        )
        .help("use `127.0.0.1` and the port of the container in the `test` of `healthcheck`");
}

/// Returns the host names under which Traefik, Caddy or nginx-proxy route to the whole service.
fn public_names(service: &Named<Service>, stack: &Stack) -> Vec<String> {
    // With a condition on the path, another service can answer for the same host.
    let routers =
        labels_of(service, stack).into_iter().flat_map(|it| it.objects(TraefikSection::Routers));
    let requests = routers
        .flat_map(TraefikObject::requests)
        .filter(|it| it.path.is_none() && !it.has_condition);
    let hosts = requests.filter_map(|it| it.host);

    // Caddy takes hosts from the labels `caddy`, `caddy_0` and so on, and nginx-proxy from `VIRTUAL_HOST`.
    let caddy = service.deploy.iter().flat_map(|it| &it.labels).filter(|label| {
        label.name.value.trim_end_matches(|c: char| c.is_ascii_digit() || c == '_') == "caddy"
    });
    let variables = service.environment.iter().filter(|it| it.name.value == "VIRTUAL_HOST");
    let values = caddy.map(|it| &it.value);
    let values = values.chain(variables.filter_map(|it| it.value.as_ref()));
    // A value can list several addresses, with schemes and ports.
    let words = known_items(values)
        .flat_map(|it| it.value.split(|c: char| !c.is_alphanumeric() && !".-".contains(c)));

    words
        .map(str::to_owned)
        .chain(hosts)
        // Keep only domain names, and not schemes, ports or IP addresses.
        .filter(|it| it.contains('.') && it.contains(char::is_alphabetic))
        .collect()
}

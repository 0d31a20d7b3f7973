//! Detects a service that needs traffic to or from outside the swarm, but is only on internal networks.
//!
//! ## Why
//!
//! If all of a service's networks have `internal: true`, its tasks have no gateway. They can't reach public
//! addresses, and Docker doesn't open the ports that they publish with `mode: host`. The tasks still run, so Swarm
//! reports no error.
//!
//! ## Example
//!
//! `app` publishes a port in host mode, but its only network is internal.
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     networks: [inner]
//!     ports: [{target: 8000, published: 8000, mode: host}]
//! networks:
//!   inner: {internal: true}
//! ```
//!
//! ## Fix
//!
//! Add the service to a network that isn't internal, such as `default`:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     networks: [inner, default]
//!     ports: [{target: 8000, published: 8000, mode: host}]
//! networks:
//!   inner: {internal: true}
//! ```
//!
//! Publishing a port through the routing mesh also provides a gateway, because it adds the service to the `ingress`
//! network.
//!
//! ## Source
//!
//! Seen on Engine 28.5.2. Reported in moby/moby#34747.

use std::net::Ipv4Addr;

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::networks::{attached_network_keys, is_internal};
use crate::behavior::calls::{CallSource, HostResolution, ServiceCall};
use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    backticked_name, command_line, has_unknown_network, host_port, published_port_location,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "only-internal-networks",
    summary: "service has no path to or from the outside",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

const HELP: &str = "add the service to a network without `internal: true`";

/// Parts of the names of settings for servers that a program connects to. Any other web address may be the
/// service's own, or be meant for browsers.
const CALLED: &[&str] = &[
    "BROKER",
    "DATABASE",
    "DB_",
    "DSN",
    "IMAP",
    "LDAP",
    "MAIL_HOST",
    "MAIL_SERVER",
    "MONGO",
    "MYSQL",
    "PGHOST",
    "POSTGRES",
    "REDIS",
    "RELAY",
    "S3_ENDPOINT",
    "SLACK",
    "SMTP",
    "UPSTREAM",
];

/// The last labels of names that a container outside the stacks may have.
const PRIVATE_DOMAINS: &[&str] = &["internal", "invalid", "local", "localhost", "test"];

/// Reports a service that has only networks with `internal: true`, and so no gateway, although it publishes a port in
/// host mode or connects to a public address.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if !attached_network_keys(service).iter().all(|it| is_internal(it, stack)) {
        return;
    }
    // A port in the routing mesh adds the network `ingress`, which has a gateway.
    if !service.ports.iter().all(|port| FieldValue::of(&port.mode).is(|it| it == "host")) {
        return;
    }
    // A variable or the deploy tool may add a network that is not internal.
    if has_unknown_network(service) || stack.tool.adds_networks {
        return;
    }

    let name = backticked_name(service);
    if let Some((port, number)) = service.ports.iter().find_map(|it| Some((it, host_port(it)?))) {
        let message =
            format!("port {number} will stay closed, because {name} has only internal networks");
        context.report(published_port_location(port), message).help(HELP);
    } else if let Some(call) =
        context.calls_of(service).iter().find(|it| needs_gateway(it, service))
    {
        let message = format!(
            "{name} cannot reach {}, because it has only internal networks",
            backticked(&call.host)
        );
        context.report_call(call, message).help(HELP);
    }
}

/// Whether the service itself connects to a public address.
fn needs_gateway(call: &ServiceCall, service: &Service) -> bool {
    call.is_connection()
        && call.resolution == HostResolution::Outside
        && is_public(&call.host)
        && is_made_by(call, service)
        && !has_detour(call, service)
}

/// Whether a host name or an IPv4 address belongs to the internet.
fn is_public(host: &str) -> bool {
    if let Ok(address) = host.parse::<Ipv4Addr>() {
        return !address.is_private() && !address.is_link_local();
    }
    let Some((_, top_domain)) = host.rsplit_once('.') else { return false };
    top_domain.chars().all(char::is_alphabetic) && !PRIVATE_DOMAINS.contains(&top_domain)
}

/// Whether the service connects to the address, and does not just mention it.
fn is_made_by(call: &ServiceCall, service: &Service) -> bool {
    let downloads = || command_line(service).any(|it| it.contains("curl") || it.contains("wget"));
    let has_other_scheme = !is_web(call) && !call.scheme.is_empty();
    match call.source {
        CallSource::Config(_) | CallSource::HealthCheck | CallSource::ImageHealthCheck => true,
        CallSource::Command | CallSource::Script if downloads() => true,
        _ => call.setting_has(CALLED) || has_other_scheme,
    }
}

/// Whether an HTTP proxy or an item of `extra_hosts` takes the call elsewhere.
fn has_detour(call: &ServiceCall, service: &Service) -> bool {
    let is_proxy = |name: &str| {
        ["all_proxy", "http_proxy", "https_proxy"].iter().any(|it| name.eq_ignore_ascii_case(it))
    };
    let uses_proxy = is_web(call) && service.environment.iter().any(|it| is_proxy(&it.name));
    uses_proxy || service.extra_hosts.iter().any(|it| it.starts_with(&call.host))
}

fn is_web(call: &ServiceCall) -> bool {
    matches!(&*call.scheme, "http" | "https" | "ws" | "wss")
}

//! Detects a logging driver or volume that uses a service name as its server address.
//!
//! ## Why
//!
//! Logging drivers and volume mounts run on the node, outside the container. Service names only resolve inside
//! containers, so the node either rejects the task or loses its logs.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   collector:
//!     image: example/collector:1.18
//!     ports: ["12201:12201/udp"]
//!   orders:
//!     image: example/orders:3.4
//!     logging:
//!       driver: gelf
//!       options: {gelf-address: "udp://collector:12201"}
//! ```
//!
//! ## Fix
//!
//! Use an address that every node can reach. The collector's port is published through the routing mesh, so each
//! node can reach it at `127.0.0.1`:
//!
//! ```yaml good
//! services:
//!   collector:
//!     image: example/collector:1.18
//!     ports: ["12201:12201/udp"]
//!   orders:
//!     image: example/orders:3.4
//!     logging:
//!       driver: gelf
//!       options: {gelf-address: "udp://127.0.0.1:12201"}
//! ```
//!
//! ## Source
//!
//! Moby, `daemon/logger` and `volume/local/local_unix.go`: the daemon resolves the addresses. grafana/loki#6112.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Labels, Text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::first_host;
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "service-name-unresolvable",
    summary: "node cannot resolve the name of a service",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

/// Reports a logging driver or a volume whose server is the name of a service, as in
/// `gelf-address: udp://collector:12201`. The node makes these connections, and service names only resolve inside
/// containers.
fn check(stack: &Stack, context: &mut RuleContext) {
    for service in &stack.services {
        let options = service.logging.iter().filter_map(|it| it.options.as_ref()).flatten();
        for option in options.filter(|it| is_address(&it.name.value)) {
            let Some(name) = first_host(&option.value.value).filter(|it| is_service(it, stack))
            else {
                continue;
            };
            let finding = report(name, "send logs", &option.value, context);
            finding.service = Some(service.name.value.clone());
            finding.help("publish the port, and write `127.0.0.1` or the address of a node");
        }
    }

    for volume in &stack.volumes {
        let Some(options) = &volume.driver_opts else { continue };
        if let Some((name, written)) = server(options)
            && is_service(name, stack)
        {
            report(name, "mount the volume", written, context)
                .help("write the address of the file server as the nodes know it");
        }
    }
}

fn report<'a>(
    name: &str,
    what: &str,
    written: &Text,
    context: &'a mut RuleContext,
) -> &'a mut Finding<Stated> {
    context
        .report(
            context.known_part(written.place, name),
            format!("the node cannot resolve the service {} to {what}", backticked(name)),
        )
        .note("Only containers on the same network know the names of services.")
}

/// Whether an option of a logging driver says where the logs go.
fn is_address(option: &str) -> bool {
    ["-address", "-endpoint", "-url"].iter().any(|it| option.ends_with(it))
}

/// Returns the file server of a volume: the `addr=` option, or else the host in `device`.
fn server(options: &Labels) -> Option<(&str, &Text)> {
    let option = |name: &str| options.iter().find(|it| it.name.value == name).map(|it| &it.value);

    if let Some(words) = option("o")
        && let Some(name) = words.value.split(',').find_map(|it| it.strip_prefix("addr="))
    {
        return Some((name, words));
    }

    let device = option("device")?;
    let share = device.value.strip_prefix("//").and_then(|it| it.split('/').next());
    let export = device.value.split_once(":/").map(|(host, _)| host);
    Some((share.or(export)?.split(':').next()?, device))
}

/// Whether a service has this name or this alias.
fn is_service(name: &str, stack: &Stack) -> bool {
    let name = name.trim_prefix("tasks.");
    let has_alias = |service: &Named<Service>| {
        let aliases = service.networks.iter().filter_map(|it| it.value.as_ref());
        aliases.flat_map(|it| &it.aliases).any(|it| it.value == name)
    };
    !name.is_empty() && stack.services.iter().any(|it| it.name.value == name || has_alias(it))
}

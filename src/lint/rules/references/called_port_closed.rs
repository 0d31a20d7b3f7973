//! Detects a change that stops publishing a port which is still in use.
//!
//! ## Why
//!
//! Some connections inside a swarm depend on a published port, and fail once you remove it. For
//! example, the Docker daemon isn't on any overlay network, so it needs a published port to send
//! logs to a service, or to pull from a registry in the swarm. A service that connects to a node's
//! address needs one too.
//!
//! ## Example
//!
//! This change removes port 24224 from `collector`, but Docker still sends the logs of `web` to it.
//!
//! ```yaml old.yml
//! services:
//!   collector:
//!     image: example/collector:1.7
//!     ports: ["24224:24224"]
//!   web:
//!     image: example/shop:4.2
//!     logging:
//!       driver: fluentd
//!       options: {fluentd-address: "localhost:24224", fluentd-async: "true"}
//! ```
//!
//! ```yaml bad
//! services:
//!   collector:
//!     image: example/collector:1.7
//!   web:
//!     image: example/shop:4.2
//!     logging:
//!       driver: fluentd
//!       options: {fluentd-address: "localhost:24224", fluentd-async: "true"}
//! ```
//!
//! ## Fix
//!
//! If the Docker daemon uses the port, as it does here, keep publishing it. If the client is
//! another service, you can instead put both services on the same network and connect by service
//! name.
//!
//! ```yaml good
//! services:
//!   collector:
//!     image: example/collector:1.7
//!     ports: ["24224:24224"]
//!   web:
//!     image: example/shop:4.2
//!     logging:
//!       driver: fluentd
//!       options: {fluentd-address: "localhost:24224", fluentd-async: "true"}
//! ```
//!
//! ## Details
//!
//! swarm-plan only knows about clients that appear in your files.
//!
//! ## Source
//!
//! Docker manual, "Use Swarm mode routing mesh" and "Fluentd logging driver".

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::swarm::spec::PortConfig;

use crate::behavior::calls::published::{PortNeed, PublishedPort};
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::services::{attached_network_keys, services_key_span};
use crate::behavior::subject::FindingSubject;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "called-port-closed",
    summary: "change closes a published port that is still called",
    group: Group::References,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Change(check),
    in_change: ChangeRole::Intentional,
    absence: Absence::Specific,
    ..Rule::DEFAULT
};

/// Finds the ports that the running stack publishes and the deploy closes, and reports those that are still in use.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let stack = deployment.stack;
    for (name, old) in diff.running.services_of(diff.name) {
        // The running service `shop_web` has the key `web` in the stack `shop`.
        let service = name.get(diff.name.len() + 1..).and_then(|it| stack.service(it));
        // Without `--prune`, a service that is removed from the file keeps running with its ports.
        if diff.left.iter().any(|it| it.name == name) {
            continue;
        }
        // On the `host` network, a program opens ports on its node without publishing them.
        if service.is_some_and(|it| attached_network_keys(it).contains(&"host")) {
            continue;
        }

        let ports = old.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        // With 0, Swarm has chosen the number, so the files cannot rely on it.
        for port in ports.filter(|it| it.published_port > 0) {
            // The port may also move to another service of the stack.
            let stays_open =
                service.into_iter().chain(&stack.services).any(|it| may_publish(it, port));
            if !stays_open {
                check_closed_port(name, service, port, deployment, context);
            }
        }
    }
}

/// Reports that the deploy stops publishing `port`, if something still uses it. For example, the Docker daemon sends
/// the logs of `web` to `localhost:24224`, which `collector` no longer publishes.
///
/// `name` is the full name of the running service that has the port. `service` is its new version, or `None` if it was
/// removed.
fn check_closed_port(
    name: &str,
    service: Option<&Named<Service>>,
    port: &PortConfig,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let stack = deployment.stack;
    let published = port.published_port;
    let nodes = &deployment.cluster.nodes;
    let users =
        PublishedPort { published, target: port.target_port, nodes }.users(stack, context.calls());
    let Some(purpose) = users.first().map(|it| it.purpose) else { return };

    // The port stays open if another service of the swarm publishes it now.
    let has_moved = stack.neighborhood().all().services().any(|it| may_publish(&it.service, port));
    if has_moved {
        return;
    }

    // The port has no line any more, so point at the service's `ports`, its name, or the key `services`.
    let in_service = service.map(|it| it.key("ports").unwrap_or(it.name.place).span);
    let Some(span) = in_service.or_else(|| services_key_span(stack)) else { return };
    // The message and the help are about one kind of use, such as sending logs, so only those users are named.
    let names: Vec<_> =
        users.iter().filter(|it| it.purpose == purpose).map(|it| it.service.full_name()).collect();
    let usage = usage(purpose, &names);

    // An ignore comment has to name the port to accept the finding.
    let draft = context
        .draft()
        .with_acceptance_keys([published])
        .with_subject(FindingSubject::named(&published.to_string()));
    let finding = draft
        .of_removed(service.is_none().then_some(name))
        .report(span, format!("port {published} of {} will close, but {usage}", backticked(name)));
    finding.service = service.map(|it| it.name.value.clone());
    finding.help(match purpose {
        PortNeed::Logs | PortNeed::Image => {
            "keep the port; the Docker daemon cannot use overlay networks".into()
        }
        PortNeed::Call => {
            Help::from("keep the port").or("call the service by its name on a common network")
        }
    });
}

/// Says what the services with these names use a port for.
fn usage(purpose: PortNeed, names: &[String]) -> String {
    let callers = backticked_short_list(names.iter().map(String::as_str));
    let s = if names.len() == 1 { "s" } else { "" };
    match purpose {
        PortNeed::Logs => format!("the logs of {callers} go there"),
        PortNeed::Image => format!("the image of {callers} comes from there"),
        PortNeed::Call => format!("{callers} still call{s} it"),
    }
}

fn may_publish(service: &Service, port: &PortConfig) -> bool {
    service.ports.iter().any(|entry| {
        entry.place.is_unset()
            || (entry.transport() == port.transport()
                && FieldValue::of(&entry.published).may_be(|it| *it == port.published_port))
    })
}

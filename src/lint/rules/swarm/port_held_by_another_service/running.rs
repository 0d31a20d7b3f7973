//! A port is still published by a running service.

use swarm_plan_core::plan::diff::{Change, Diff, Remark};
use swarm_plan_core::swarm::spec::PortConfig;

use crate::behavior::message_format::backticked;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{FailureScope, RuleContext, StackOnCluster};
use crate::rules::shared::removal::published_ports;

/// Reports a port that a running service still has when the deploy gives it to another. Even moving a port from `web`
/// to `proxy` in one deploy can fail, because Docker updates services in random order.
///
/// The diff has found three cases: the service `by` releases the port in this deploy (`PortFreed`), two services each
/// need a port of the other (`PortSwapped`), or the holder keeps the port (`is_port_taken`).
pub(super) fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    for change in diff.changes() {
        let freed = change.remarks.iter().find_map(|remark| match remark {
            // A deploy in ordered steps, as with `diff --script`, frees the port first.
            Remark::PortFreed { .. } if diff.specs.facts.is_in_steps => None,
            Remark::PortFreed { port, by } | Remark::PortSwapped { port, by } => Some((port, by)),
            _ => None,
        });
        let message = match freed {
            Some((port, by)) => {
                format!(
                    "port {port} is used by {by} until this deploy updates {by}",
                    by = backticked(by)
                )
            }
            // If the inventory lists services, the `listed` check reports the conflict with the
            // service's name.
            None if change.is_port_taken && deployment.cluster.services.is_none() => {
                taken_port_message(change, diff)
            }
            None => continue,
        };

        // Point at the first port that the change adds or edits, or else at the service.
        let port = change.fields.iter().find(|it| it.path.contains("Ports[") && it.new.is_some());
        let Some(span) = port.and_then(|it| it.span).or(change.span) else { continue };

        // `may_fail` means that the failure isn't certain, as when Docker may update the other service first.
        let finding = context
            .draft()
            .with_failure_scope(FailureScope::Deploy)
            .assuming_if(change.may_fail(), Assumption::Likely)
            .report_known_part(span, message);
        finding.service.clone_from(&change.key);
        finding
            .help(Help::from("publish a different port").or("free the port in an earlier deploy"));

        if let Some(error) = change.message() {
            if change.may_fail() {
                finding.note("The deploy might fail, depending on the order of the updates.");
            }
            context.quote_docker(error);
        }
    }
}

/// Returns the message for a changed service that asks for a port which another running service has. It names the port
/// and that service if they can be found.
fn taken_port_message(change: &Change, diff: &Diff) -> String {
    let new = change.key.as_ref().and_then(|it| diff.specs.services.get(it));
    for port in new.into_iter().flat_map(published_ports) {
        let number = (port.published_port, port.transport());
        // The manager accepts the same port twice only if both are in host mode.
        let conflicts = |held: &PortConfig| {
            (held.published_port, held.transport()) == number
                && (held.is_ingress() || port.is_ingress())
        };
        let mut others = diff.running.services.iter().filter(|(name, _)| **name != change.name);
        if let Some((name, _)) = others.find(|(_, it)| published_ports(&it.spec).any(conflicts)) {
            let (number, protocol) = number;
            let name = backticked(name);
            return format!(
                "port {number}/{protocol} is already used by the running service {name}"
            );
        }
    }
    "a published port is already used by a running service".to_owned()
}

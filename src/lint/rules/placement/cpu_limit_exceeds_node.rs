//! Detects a CPU limit that is higher than the number of CPUs on a node.
//!
//! ## Why
//!
//! Docker can't create a container whose limit exceeds the node's CPU count. Swarm doesn't consider limits when it
//! chooses a node, so it can keep sending the task to a node that rejects it.
//!
//! ## Example
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, cpus: 2}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       resources:
//!         limits: {cpus: "4"}
//! ```
//!
//! ## Fix
//!
//! Lower the limit to the two CPUs that `m1` has, or add a constraint that selects larger nodes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       resources:
//!         limits: {cpus: "2"}
//! ```
//!
//! ## Source
//!
//! Docker Engine, `daemon/daemon_unix.go`: the limit is checked when the container is created.

use swarm_plan_core::amount::format_cpus_with_unit;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Text;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::message_format::backticked;
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::{first_obstacle, nodes_matching_constraints};
use crate::rules::shared::amounts::format_node_list;

pub(crate) const RULE: Rule = Rule {
    id: "cpu-limit-exceeds-node",
    summary: "CPU limit is higher than the number of CPUs of a node",
    group: Group::Placement,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Placement(check),
    ..Rule::DEFAULT
};

/// The nodes of a service that have fewer CPUs than its limit. Amounts are in billionths of a CPU.
struct SmallNodes<'a> {
    names: Vec<&'a str>,
    limit: i64,
    /// The CPUs of the largest of them.
    most: i64,
    /// Whether the service can also run on other nodes.
    has_others: bool,
}

fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let FieldValue::Known(written) = service.cpu_limit() else { return };
    let Some(small) = small_nodes(service, deployment) else { return };

    let may_avoid = has_unknown_constraint(service) || service.cpu_reservation().is_unknown();
    if !(may_avoid && small.has_others) {
        report(service, written, &small, deployment, context);
    }
}

/// Returns the nodes on which Swarm can place a service, but which have fewer CPUs than its limit, and so reject its
/// tasks. Returns `None` if there are none, or if the service has an obstacle to its placement.
fn small_nodes<'a>(
    service: &Named<Service>,
    deployment: &StackOnCluster<'a>,
) -> Option<SmallNodes<'a>> {
    let resources = deployment.spec(service)?.task_template.resources.as_ref()?;
    let limit = resources.limits.as_ref()?.nano_cpus;
    // Leave tasks that can't be placed to other rules. A constraint that can't be parsed, or that tests something which
    // the inventory lacks, is an obstacle too.
    if first_obstacle(service, deployment).is_some() {
        return None;
    }

    // Swarm ignores the limit when it chooses a node, but skips those that are too small for the reservation.
    let reserved = resources.reservations.as_ref().map_or(0, |it| it.nano_cpus);
    let mut nodes = nodes_matching_constraints(service, deployment.cluster);
    nodes.retain(|node| node.nano_cpus.as_ref().is_none_or(|cpus| cpus.value >= reserved));
    let candidates = nodes.len();

    nodes.retain(|node| node.nano_cpus.as_ref().is_some_and(|cpus| cpus.value < limit));
    let most =
        nodes.iter().filter_map(|node| node.nano_cpus.as_ref()).map(|cpus| cpus.value).max()?;
    let names = nodes.iter().map(|node| node.name.as_str()).collect();
    Some(SmallNodes { names, limit, most, has_others: nodes.len() < candidates })
}

/// Reports that the CPU limit `written_limit` exceeds the CPUs of the `small` nodes. If the service can use other nodes
/// too, its tasks might never land on a small one, so the finding is not certain.
fn report(
    service: &Named<Service>,
    written_limit: &Text,
    small: &SmallNodes,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    let names = format_node_list(small.names.iter().copied());
    let have = if small.names.len() == 1 { "has" } else { "have" };
    let most = format_cpus_with_unit(small.most);
    let message = format!(
        "{names} {have} only {most}, but the limit of {} is {}",
        backticked(&service.name.value),
        format_cpus_with_unit(small.limit)
    );

    let finding = context
        .draft()
        .assuming_if(small.has_others, Assumption::Likely)
        .report(written_limit, message);
    finding
        .note(
            "Swarm ignores limits when it chooses a node. The node then rejects the task, and \
             Swarm tries again.",
        )
        .help(
            Help::from("use a lower limit").or(SuggestedAction::Move(Workload::of(
                service,
                deployment.stack,
            ))
            .help_with_caveats("add a constraint for larger nodes")),
        );
}

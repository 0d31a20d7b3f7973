//! CPU limit is higher than the number of CPUs of a node.
//!
//! ## Why
//!
//! Docker refuses to create a container with a limit of more CPUs than the node has. Swarm does not
//! compare limits with nodes: it sends the task there, the node rejects it, and Swarm tries again.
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
//! Use a lower limit, or add a constraint for larger nodes:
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

use swarm_plan_core::amount::cpus_named;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::Field;

use crate::models::constraints::has_unknown_constraint;
use crate::models::words::code;
use crate::rules::advice::{Action, Workload};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::placement::placing::{eligible, first_obstacle};
use crate::rules::shared::amounts::nodes_named;

pub(crate) const RULE: Rule = Rule {
    id: "cpu-limit-exceeds-node",
    summary: "CPU limit is higher than the number of CPUs of a node",
    group: Group::Placement,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Placement(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_TASKS;

fn check(service: &Named<Service>, deployment: &Deployment, found: &mut Findings) {
    let Field::Known(written) = service.cpu_limit() else { return };
    let resources = deployment.spec(service).and_then(|it| it.task_template.resources.as_ref());
    let Some(limit) = resources.and_then(|it| it.limits.as_ref()).map(|it| it.nano_cpus) else {
        return;
    };
    if first_obstacle(service, deployment).is_some() {
        return;
    }
    let reserved = resources.and_then(|it| it.reservations.as_ref()).map_or(0, |it| it.nano_cpus);
    let mut nodes = eligible(service, deployment.cluster);
    nodes.retain(|it| it.nano_cpus.as_ref().is_none_or(|it| it.value >= reserved));
    let small = nodes.iter().filter(|it| it.nano_cpus.as_ref().is_some_and(|it| it.value < limit));
    let small: Vec<_> = small.collect();
    let Some(most) = small.iter().filter_map(|it| it.nano_cpus.as_ref()).map(|it| it.value).max()
    else {
        return;
    };
    let may_avoid = has_unknown_constraint(service) || service.cpu_reservation().is_unknown();
    if may_avoid && small.len() < nodes.len() {
        return;
    }
    let names = nodes_named(small.iter().map(|it| it.name.value.as_str()));
    let have = if small.len() == 1 { "has" } else { "have" };
    let most = cpus_named(most);
    let has_larger_node = small.len() < nodes.len();
    let finding = found.draft().assuming_if(has_larger_node, Assumption::Likely).report(
        written,
        format!(
            "{names} {have} only {most}, but the limit of {} is {}",
            code(&service.name.value),
            cpus_named(limit)
        ),
    );
    finding
        .note(
            "Swarm ignores limits when it chooses a node. The node then rejects the task, and \
             Swarm tries again.",
        )
        .help(
            Action::Move(Workload::of(service, deployment.stack))
                .advise("use a lower limit, or add a constraint for larger nodes"),
        );
}

//! Short reasons for pending tasks, such as `no node has disk=ssd`.

use swarm_plan_core::amount::{format_cpus_with_unit, memory_next_to};
use swarm_plan_core::plan::{Pending, Plan, Reason};
use swarm_plan_core::scheduler::UnmetNodeRequirement;
use swarm_plan_core::value::constraint::{Key, Operator, read};
use swarm_plan_lint::behavior::constraints::with_spaces;

use crate::output::plan::wording::{lacks, nodes};

/// Says briefly why no node takes a pending task, such as `no node has disk=ssd`.
///
/// Each of `pending.reasons` is a group of nodes with the requirements that they don't meet, their "lacks". The text
/// names a lack that all groups share, or else one that all nodes which match the constraints share. Among several,
/// `blame_order` picks the one that the rules report.
pub(in crate::output) fn nowhere(plan: &Plan, pending: &Pending) -> String {
    let spec = plan.services.get(pending.service).map(|it| it.spec);
    let Some(first) = pending.reasons.first() else { return "no node is suitable".to_owned() };
    // A global service has a task for each node, so name the first group of nodes where it is pending.
    if spec.is_some_and(|it| it.mode.is_per_node()) && first.nodes.len() < plan.cluster.nodes.len()
    {
        return format!("{} {}", nodes(plan, &first.nodes), lacks(plan, first));
    }
    let has_lack =
        |it: &Reason, lack: &UnmetNodeRequirement| lacks_of(it).any(|other| is_alike(other, lack));
    let shared_lack =
        lacks_of(first).filter(|lack| pending.reasons.iter().all(|it| has_lack(it, lack)));
    if let Some(shared_lack) = shared_lack.min_by_key(|it| blame_order(it)) {
        return none_has(shared_lack);
    }

    // The nodes that the constraints exclude were never meant to run the task.
    let is_excluded = |it: &Reason| {
        lacks_of(it).any(|lack| matches!(lack, UnmetNodeRequirement::Constraint { .. }))
    };
    let eligible: Vec<_> = pending.reasons.iter().filter(|it| !is_excluded(it)).collect();
    let Some(first) = eligible.first() else { return "no node matches all constraints".to_owned() };
    let shared_lack = lacks_of(first).filter(|lack| eligible.iter().all(|it| has_lack(it, lack)));
    let Some(shared_lack) = shared_lack.min_by_key(|it| blame_order(it)) else {
        return "no matching node has room".to_owned();
    };

    let (subject, is, has) = match (eligible.len(), &first.nodes[..]) {
        (1, [_]) => (nodes(plan, &first.nodes), "is", "has"),
        _ => ("all matching nodes".to_owned(), "are", "have"),
    };
    match shared_lack {
        UnmetNodeRequirement::Active { availability: "pause" } => format!("{subject} {is} paused"),
        UnmetNodeRequirement::Active { .. } => format!("{subject} {is} drained"),
        UnmetNodeRequirement::Ready { .. } => format!("{subject} {is} down"),
        UnmetNodeRequirement::Cpus { .. } => format!("{subject} {has} too few CPUs free"),
        UnmetNodeRequirement::Memory { .. } => format!("{subject} {has} too little memory free"),
        UnmetNodeRequirement::HostPort(_) => format!("the host port is taken on {subject}"),
        UnmetNodeRequirement::MaxReplicas { .. } => "`max_replicas_per_node` is reached".to_owned(),
        _ => format!("{subject} cannot run it"),
    }
}

/// Sorts the obstacles of a task as the rules do, so that its row names the same one as its finding.
fn blame_order(lack: &UnmetNodeRequirement) -> u8 {
    match lack {
        UnmetNodeRequirement::Constraint { .. }
        | UnmetNodeRequirement::Active { .. }
        | UnmetNodeRequirement::Ready { .. } => 0,
        UnmetNodeRequirement::MaxReplicas { .. } => 1,
        _ => 2,
    }
}

fn lacks_of(reason: &Reason) -> impl Iterator<Item = &UnmetNodeRequirement> {
    reason.refusals.iter().flat_map(|it| &it.lacks)
}

/// Returns whether two reasons are of the same kind, ignoring amounts.
fn is_alike(a: &UnmetNodeRequirement, b: &UnmetNodeRequirement) -> bool {
    match (a, b) {
        (
            UnmetNodeRequirement::Generic { kind: a, .. },
            UnmetNodeRequirement::Generic { kind: b, .. },
        ) => a == b,
        (UnmetNodeRequirement::Platform { .. }, UnmetNodeRequirement::Platform { .. })
        | (UnmetNodeRequirement::Cpus { .. }, UnmetNodeRequirement::Cpus { .. })
        | (UnmetNodeRequirement::Memory { .. }, UnmetNodeRequirement::Memory { .. })
        | (UnmetNodeRequirement::Active { .. }, UnmetNodeRequirement::Active { .. })
        | (UnmetNodeRequirement::Ready { .. }, UnmetNodeRequirement::Ready { .. }) => true,
        _ => a == b,
    }
}

/// Says that every node lacks the same thing, such as `no node has 2 CPUs free`.
fn none_has(lack: &UnmetNodeRequirement) -> String {
    match lack {
        UnmetNodeRequirement::Constraint { text } => {
            let label = read(text).ok().filter(|it| it.operator == Operator::Equal);
            match label.as_ref().map(|it| (&it.key, &it.value.text)) {
                Some((Key::NodeLabel(name) | Key::EngineLabel(name), value)) => {
                    format!("no node has {name}={value}")
                }
                _ => format!("no node matches `{}`", with_spaces(text)),
            }
        }
        UnmetNodeRequirement::Cpus { wanted, .. } => {
            format!("no node has {} free", format_cpus_with_unit(*wanted))
        }
        UnmetNodeRequirement::Memory { wanted, free } => {
            format!("no node has {} of memory free", memory_next_to(*wanted, *free))
        }
        UnmetNodeRequirement::Generic { kind, wanted: Some(wanted), .. } => {
            format!("no node has {wanted} {kind} free")
        }
        UnmetNodeRequirement::Generic { kind, wanted: None, .. } => {
            format!("no node has this {kind}")
        }
        UnmetNodeRequirement::Plugin { kind, name } => {
            format!("no node has the {} plugin `{name}`", kind.to_lowercase())
        }
        UnmetNodeRequirement::HostPort(it) => {
            format!("port {}/{} is already used on every node", it.port, it.transport)
        }
        UnmetNodeRequirement::Platform { .. } => "no node has the platform of the image".to_owned(),
        UnmetNodeRequirement::Active { .. } => "every node is drained or paused".to_owned(),
        UnmetNodeRequirement::Ready { .. } => "no node is ready".to_owned(),
        UnmetNodeRequirement::MaxReplicas { .. } => {
            "every node already runs `max_replicas_per_node` tasks".to_owned()
        }
        UnmetNodeRequirement::Volumes { sources } => {
            format!("no node can use the volume `{}`", sources.join("`, `"))
        }
    }
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::scheduler::UnmetNodeRequirement;

    use super::none_has;

    #[test]
    fn labels_use_the_syntax_of_docker_node_update() {
        let described =
            |text: &str| none_has(&UnmetNodeRequirement::Constraint { text: text.to_owned() });
        assert_eq!(described("node.labels.disk == ssd"), "no node has disk=ssd");
        assert_eq!(described("node.role==worker"), "no node matches `node.role == worker`");
    }
}

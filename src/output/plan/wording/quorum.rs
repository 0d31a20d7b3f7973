//! The wording of the managers' quorum.

use swarm_plan_core::cluster::NodeStatus;
use swarm_plan_core::cluster::quorum::WeakSpot;
use swarm_plan_core::plan::{Failure, Plan, Quorum};
use swarm_plan_core::plural::{format_count, plural};

use crate::review::simulation::{AssumedNodes, SwarmPlan};
use crate::review::text::{join_abbreviated, join_with_and};

/// Says how many managers can fail, or returns `None` if no manager is known.
pub(in crate::output) fn quorum(quorum: &Quorum) -> Option<String> {
    let all = quorum.managers.len();
    let reachable = quorum.reachable.len();
    let mut managers = format_count(all, "manager");
    if reachable < all {
        managers = format!("{reachable} of {managers} reachable");
    }

    let result = match quorum.spare() {
        _ if !quorum.is_kept() => "has no quorum, and will reject every change".to_owned(),
        0 if all == 1 => "will lose its quorum if that manager fails".to_owned(),
        0 => "will lose its quorum if 1 fails".to_owned(),
        1 => "keeps its quorum if 1 fails".to_owned(),
        spare => format!("keeps its quorum if {spare} fail"),
    };
    (all > 0).then(|| format!("With {managers}, the swarm {result}."))
}

/// Says how many nodes the plan assumes, if the real ones are unknown.
pub(in crate::output::plan) fn assumed_nodes(planned: &SwarmPlan) -> Option<String> {
    Some(format!("This plan assumes {}.", planned.assumed_nodes?.count))
}

/// Returns the phrase after "Not checked" that says that the nodes are not known, and how to supply them.
pub(in crate::output::plan) fn unknown_nodes(assumed: AssumedNodes) -> String {
    let advice = match (assumed.draft, assumed.inventory) {
        (Some(path), _) => format!("correct or confirm those in {path}"),
        (None, Some(path)) => format!("list them in {path}"),
        (None, None) => "`swarm-plan init`".to_owned(),
    };
    format!("placement, because your nodes are not known (use --live, or {advice})")
}

const NO_QUORUM: &str =
    "Without a quorum, tasks keep running, but Swarm cannot replace them and rejects every deploy.";

/// Says what is left of the quorum after a failure. Returns `None` if no manager is lost.
pub(in crate::output::plan) fn quorum_after(quorum: &Quorum, failure: &Failure) -> Option<String> {
    let left = failure.managers;
    let needed = quorum.needed();
    let result = match left.checked_sub(needed) {
        _ if left == quorum.reachable.len() => return None,
        None => format!("but the quorum is {needed}. {NO_QUORUM}"),
        Some(0) => "so the swarm will lose its quorum if another fails.".to_owned(),
        Some(spare) => {
            format!("so the quorum can survive {}.", format_count(spare, "more failure"))
        }
    };
    Some(format!(
        "{left} of {} will be left, {result}",
        format_count(quorum.managers.len(), "manager")
    ))
}

/// Names the nodes that are not ready, such as `the manager m2 and the worker w1 are down`.
pub(in crate::output::plan) fn lost_nodes(plan: &Plan) -> Option<String> {
    // After a leader election, nodes are `Unknown` until they report again, so they need not be down. A manager that
    // the others cannot reach is down all the same.
    let is_silent = |at: &u32| {
        let node = &plan.cluster.nodes[*at as usize];
        node.state.value == NodeStatus::Unknown
            && (node.is_reachable() || !plan.quorum.managers.contains(at))
    };
    let (silent, down): (Vec<u32>, Vec<u32>) =
        plan.cluster.down_nodes().map(|it| it as u32).partition(is_silent);

    let clauses = [
        in_state(plan, &down, "down"),
        in_state(plan, &silent, "Unknown, which is normal just after a leader election"),
    ];
    clauses.into_iter().flatten().reduce(|one, other| format!("{one}; {other}"))
}

/// Says that these nodes are in a state, unless there are none.
fn in_state(plan: &Plan, lost: &[u32], state: &str) -> Option<String> {
    let group = |(role, is_manager): (&str, bool)| {
        let own = lost.iter().filter(|it| plan.quorum.managers.contains(it) == is_manager);
        let names: Vec<&str> = own.map(|it| plan.node(*it)).collect();
        (!names.is_empty())
            .then(|| format!("the {} {}", plural(names.len(), role), join_abbreviated(&names)))
    };
    let groups: Vec<_> =
        [("manager", true), ("worker", false)].into_iter().filter_map(group).collect();
    let verb = if lost.len() == 1 { "is" } else { "are" };
    (!lost.is_empty()).then(|| format!("{} {verb} {state}", join_with_and(&groups)))
}

/// Describes the zones and hosts that have several managers, each with whether its failure breaks the quorum. A host is
/// listed either way, but a zone only if it does.
pub(in crate::output::plan) fn shared(plan: &Plan) -> Vec<(bool, String)> {
    let quorum = &plan.quorum;
    let names = |them: &[u32]| {
        let names: Vec<&str> = them.iter().map(|it| plan.node(*it)).collect();
        join_with_and(&names)
    };
    let without = ": if it fails, the managers will have no quorum";

    let mut found = Vec::new();
    for WeakSpot { domain, name, managers } in quorum.weak_spots() {
        let place = domain.phrase();
        found.push((true, format!("the managers {} are {place} {name}{without}", names(managers))));
    }
    for (host, managers) in quorum.shared_hosts() {
        // A host whose failure breaks the quorum is among the weak spots above.
        let breaks_quorum = quorum.decide(managers);
        if !breaks_quorum {
            found.push((false, format!("the managers {} are on host {host}", names(managers))));
        }
    }
    found
}

//! Explanations of the placement of tasks.

use swarm_plan_core::plan::{Plan, PlannedService, Spread, Why};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::scheduler::UnmetNodeRequirement;
use swarm_plan_lint::behavior::constraints::with_spaces;

use crate::output::plan::wording;
use crate::review::text::join_with_and;

/// Swarm's rule for choosing among suitable nodes, which is printed once per plan.
pub(in crate::output::plan) const RULE: &str = "Among suitable nodes, Swarm prefers the one with the fewest tasks of the service, then the one with \
     the fewest tasks. If several are equal, it can choose any of them.";

/// The maximum number of reasons for full nodes that are listed. With more, the nodes are only
/// counted.
const REASONS: usize = 2;

/// The most values of a label that are named.
const VALUES: usize = 6;

/// Explains a placement, such as "2 of 5 nodes match `node.role == worker`". Returns `None` if no
/// task runs or the reason was not computed.
pub(in crate::output::plan) fn why(plan: &Plan, service: &PlannedService) -> Option<String> {
    let why = service.why.as_ref()?;
    if service.running() == 0 {
        return None;
    }

    let is_global = service.spec.mode.is_per_node();
    // All tasks already run and stay where they are, so there is no choice of nodes to explain. The nodes of a global
    // service still follow from which ones are eligible.
    if why.stays && !is_global {
        return Some("its tasks already run there".to_owned());
    }

    // First say which nodes are eligible, then how `spread` preferences divide the tasks, and then which nodes are
    // full.
    let mut parts = vec![if is_global { everywhere(plan, why) } else { choice(plan, why) }];
    parts.extend(why.spread.iter().map(describe_spread));
    if why.full.len() > REASONS {
        let nodes: usize = why.full.iter().map(|it| it.nodes.len()).sum();
        parts.push(format!("{} are full", format_count(nodes, "node")));
        return Some(parts.join("; "));
    }
    for reason in &why.full {
        parts.push(format!(
            "{} {}",
            wording::nodes(plan, &reason.nodes),
            wording::lacks(plan, reason)
        ));
    }
    Some(parts.join("; "))
}

fn everywhere(plan: &Plan, why: &Why) -> String {
    match (why.candidates.len(), plan.cluster.nodes.len()) {
        (some, all) if some == all => "1 task on every node".to_owned(),
        (1, _) => format!("1 task on the only node that {}", conditions(why, 1)),
        (some, _) => {
            format!("1 task on each of the {some} nodes that {}", conditions(why, some))
        }
    }
}

fn choice(plan: &Plan, why: &Why) -> String {
    match (why.candidates.as_slice(), plan.cluster.nodes.len()) {
        ([_], 1) => "there is no other node".to_owned(),
        ([one], _) => format!("only {} {}", plan.node(*one), conditions(why, 1)),
        (some, all) if some.len() == all => "every node is suitable".to_owned(),
        (some, all) => {
            format!("{} of {all} nodes {}", some.len(), conditions(why, some.len()))
        }
    }
}

/// Describes what sets the suitable nodes apart from the excluded ones, such as "accept new tasks and match
/// `node.role == worker`". `nodes` is their number, which decides the form of the verbs.
fn conditions(why: &Why, nodes: usize) -> String {
    let mut phrases = Vec::new();
    let mut push = |many: &str, one: &str, rest: &str| {
        phrases.push(format!("{} {rest}", if nodes == 1 { one } else { many }));
    };

    // Some nodes are excluded because they are drained, paused or not ready.
    if why.closed > 0 {
        push("accept", "accepts", "new tasks");
    }
    if !why.constraints.is_empty() {
        let texts = why.constraints.iter().map(|(text, _)| format!("`{}`", with_spaces(text)));
        push("match", "matches", &join_with_and(&texts.collect::<Vec<_>>()));
    }
    // Apart from constraints, only a missing plugin or the wrong platform excludes a node for good.
    for (lack, _) in &why.lacks {
        match lack {
            UnmetNodeRequirement::Plugin { kind, name } => {
                push("have", "has", &format!("the {} plugin `{name}`", kind.to_lowercase()));
            }
            _ => push("have", "has", "the platform of the image"),
        }
    }

    phrases.dedup();
    join_with_and(&phrases)
}

/// Says how many tasks a `spread` preference puts on the nodes with each value of its label, as in "spread over
/// `node.labels.zone`: 2 in a, 1 in b".
fn describe_spread(spread: &Spread) -> String {
    let value = |(value, tasks): (&String, &usize)| {
        if value.is_empty() {
            return format!("{tasks} without the label");
        }
        format!("{tasks} in {value}")
    };
    if spread.values.len() == 1 {
        return format!("spread over `{}`, which is the same on all of them", spread.label);
    }

    let mut values: Vec<String> = spread.values.iter().take(VALUES).map(value).collect();
    if spread.values.len() > VALUES {
        values.push(format!("{} more", spread.values.len() - VALUES));
    }

    let why = why_uneven(spread).unwrap_or_default();
    format!("spread over `{}`: {}{why}", spread.label, values.join(", "))
}

/// Returns a remark in parentheses if the spread is uneven, and nodes that cannot run the service may be the cause.
/// `spread.idle` has the values of the label that only such nodes have.
fn why_uneven(spread: &Spread) -> Option<String> {
    let least = *spread.values.values().min()?;
    let most = *spread.values.values().max()?;
    // A difference of one task is normal, as when three tasks are spread over two zones.
    if spread.idle.is_empty() || most <= least + 1 {
        return None;
    }

    let group = |value: &String| match value.as_str() {
        "" => "without the label".to_owned(),
        value => format!("in {value}"),
    };
    let idle: Vec<String> = spread.idle.iter().map(group).collect();
    Some(format!(
        " (uneven: when Swarm divides the tasks, it also counts the nodes {}, although \
         they cannot run any)",
        join_with_and(&idle)
    ))
}

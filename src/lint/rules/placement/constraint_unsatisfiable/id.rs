//! A placement constraint compares `node.id` with a name.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::behavior::constraints::{ParsedConstraint, parsed_constraints};
use crate::behavior::message_format::backticked;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::placement::constraint_unsatisfiable::pattern::has_wildcard;

/// Swarm generates IDs of 25 letters and digits. Docker's manual has one of this length.
const SHORTEST_ID: usize = 13;

pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        return;
    }

    for parsed in parsed_constraints(service).into_iter().filter(is_name) {
        report(&parsed, None, context);
    }
}

/// Reports a name that matches only because it stands in for the `id` that the inventory lacks.
pub(super) fn check_on_nodes(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    for parsed in parsed_constraints(service).into_iter().filter(is_name) {
        let mut without_id =
            deployment.cluster.nodes.iter().filter(|it| it.id.span() == it.name.span());
        if without_id.any(|node| node.name.eq_ignore_ascii_case(&parsed.constraint.value.text)) {
            report(&parsed, Some(Assumption::Likely), context);
        }
    }
}

fn is_name(parsed: &ParsedConstraint) -> bool {
    let value = &parsed.constraint.value.text;
    let is_id = value.len() >= SHORTEST_ID && value.bytes().all(|it| it.is_ascii_alphanumeric());
    parsed.constraint.key == Key::Id
        && !parsed.text.contains("!=")
        && !is_id
        && !has_wildcard(value)
}

fn report(parsed: &ParsedConstraint, doubt: Option<Assumption>, context: &mut RuleContext) {
    let value = &parsed.constraint.value;
    let patch = Patch::part(parsed.text.place, &parsed.constraint.key_part.range, "node.hostname");
    context
        .draft()
        .assuming(doubt)
        .report(parsed.part(value), format!("no node has the ID {}", backticked(&value.text)))
        .note("Swarm gives each node an ID of 25 random letters and digits.")
        .help("use `node.hostname` for the name of a node")
        .fix(Patch::risky(patch, "use `node.hostname`"));
}

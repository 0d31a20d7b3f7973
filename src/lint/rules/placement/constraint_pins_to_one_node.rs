//! Detects a placement constraint that restricts a service to a single node.
//!
//! ## Why
//!
//! If that node fails, Swarm can't move the tasks elsewhere, so the service is down until the node comes back. This
//! is only necessary if the service keeps its data on that node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement: {constraints: [node.hostname == n1]}
//! ```
//!
//! ## Fix
//!
//! Label several nodes with `docker node update --label-add web=true NODE`, and use that label in the constraint:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     deploy:
//!       placement: {constraints: [node.labels.web == true]}
//! ```
//!
//! ## Source
//!
//! SwarmKit, `manager/scheduler/filter.go`: `ConstraintFilter`.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::{Key, Operator};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "constraint-pins-to-one-node",
    summary: "placement constraint allows only 1 node",
    group: Group::Placement,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    if stack.context.nodes.are_several() == HoldsOnNodes::No {
        return;
    }
    for parsed in parsed_constraints(service) {
        let names_node = matches!(parsed.constraint.key, Key::Id | Key::Hostname);
        if names_node && parsed.constraint.operator == Operator::Equal {
            let message = format!(
                "{} will stay down if its node fails, because no other node can run it",
                backticked(&service.name.value)
            );
            context
                .report(parsed.text, message)
                .help("use a label that several nodes have, unless the data is on this node");
        }
    }
}

//! The parsed placement constraints of a service, with their locations.

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::field::{FieldValue, has_unknown};
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::Part;
use swarm_plan_core::value::constraint::{self, Constraint, Key, Operator};

/// A constraint and the string that it was parsed from.
pub struct ParsedConstraint<'a> {
    pub text: &'a Text,
    pub constraint: &'a Constraint,
}

impl ParsedConstraint<'_> {
    /// Returns the location of the constraint's key or value.
    pub fn part(&self, part: &Part) -> ValueLocation {
        self.text.place.inner(&part.range)
    }
}

/// Returns the constraints of a service, except those that are invalid or unknown.
pub fn parsed_constraints(service: &Named<Service>) -> Vec<ParsedConstraint<'_>> {
    let placement = service.deploy.iter().map(|it| &it.placement);
    let written = placement.flat_map(|it| it.constraints.iter().zip(&it.conditions));
    let whole = written.filter(|(text, _)| !FieldValue::of(*text).is_unknown());
    whole
        .filter_map(|(text, condition)| {
            Some(ParsedConstraint { text, constraint: condition.as_ref()? })
        })
        .collect()
}

/// The help for a constraint on a resource.
pub const RESERVE: &str = "ask for memory or CPUs under `deploy.resources.reservations`";

/// Whether a constraint, or its key, asks for the memory or the CPUs of a node.
pub(crate) fn is_resource(constraint: &str) -> bool {
    let key = constraint.trim_start().to_ascii_lowercase();
    let key = key.trim_start_matches("node.");
    ["cores", "cpu", "mem", "ram", "resources"].iter().any(|it| key.starts_with(it))
}

/// Whether a constraint is unknown, so that it may exclude any of the nodes that the others allow.
pub(crate) fn has_unknown_constraint(service: &Service) -> bool {
    has_unknown(service.constraints())
}

/// Whether a constraint is unknown or invalid. It may be meant to pin the service, so no help should ask for another.
pub(crate) fn has_unread_constraint(service: &Service) -> bool {
    has_unknown_constraint(service) || has_invalid_constraint(service)
}

/// Whether a constraint is known, but has a mistake such as `=` for `==`.
pub(crate) fn has_invalid_constraint(service: &Service) -> bool {
    let placement = service.deploy.iter().map(|it| &it.placement);
    let mut written = placement.flat_map(|it| it.constraints.iter().zip(&it.conditions));
    written.any(|(text, condition)| condition.is_none() && !FieldValue::of(text).is_unknown())
}

/// Returns the valid constraints of a spec.
pub fn constraints(spec: &ServiceSpec) -> Vec<Constraint> {
    let texts = spec.task_template.placement.iter().flat_map(|it| &it.constraints);
    texts.filter_map(|it| constraint::read(it).ok()).collect()
}

/// Whether a constraint asks for a name or a label, as one does that keeps a service on its node.
pub(crate) fn pins(constraint: &Constraint) -> bool {
    constraint.operator == Operator::Equal
        && !matches!(constraint.key, Key::Role | Key::Os | Key::Arch)
}

/// Formats a constraint with spaces around its operator, such as `node.role == worker`.
pub fn with_spaces(text: &str) -> String {
    for operator in ["==", "!="] {
        if let Some((key, value)) = text.split_once(operator) {
            return format!("{} {operator} {}", key.trim(), value.trim());
        }
    }
    text.to_owned()
}

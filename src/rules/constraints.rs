//! The placement constraints of a service that Swarm can read, with their places.

use crate::source::{Named, Place};
use crate::stack::Service;
use crate::stack::model::Text;
use crate::value::Part;
use crate::value::constraint::Constraint;

/// A constraint and the text it stands in.
pub(super) struct ParsedConstraint<'a> {
    pub text: &'a Text,
    pub constraint: &'a Constraint,
}

impl ParsedConstraint<'_> {
    /// The place of the key or of the value.
    pub(super) fn part(&self, part: &Part) -> Place {
        self.text.place.inner(&part.range)
    }
}

/// The constraints that Swarm can read and that say something: none that lacks a variable.
pub(super) fn parsed_constraints(service: &Named<Service>) -> Vec<ParsedConstraint<'_>> {
    let placement = service.deploy.iter().map(|it| &it.placement);
    let written = placement.flat_map(|it| it.constraints.iter().zip(&it.conditions));
    let whole = written.filter(|(text, _)| !text.place.is_unset());
    whole
        .filter_map(|(text, condition)| {
            Some(ParsedConstraint { text, constraint: condition.as_ref()? })
        })
        .collect()
}

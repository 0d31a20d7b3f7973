//! Checks only the structure of a tree, which shows whether the repair of a typing slip suits a stack file.

use crate::source::Span;
use crate::stack::check::{Formats, Segment, Violation, ViolationKind, walk};
use crate::stack::keys::{NEWEST, Shape, TOP, Type, shapes};
use crate::yaml::{self, Node, TypingSlip};

/// The format of a value says nothing about the structure.
const ANY_FORMAT: Formats = Formats { duration: |_| true, port: |_| true, accepts_dates: true };

/// Returns the keys and values of a stack file that are in the wrong place, or are missing. A scalar of the wrong type
/// doesn't count, because it might be a variable.
pub fn structure_violations(root: &Node) -> impl Iterator<Item = Violation> + use<> {
    violations(root, &TOP)
}

/// Returns the typing slip, such as a missing colon or dash, that gave a value the wrong type. For example,
/// `replicas 2` as the only line under `deploy` is a string, and not a mapping. `text` is that of the violation's file.
pub fn slip_behind(violation: &Violation, text: &str) -> Option<TypingSlip> {
    // A slip leaves a string as in `replicas 2`, a number as in `-80`, or a mapping if a list item lacks its dash.
    let ViolationKind::WrongType {
        found: Type::Text | Type::Number | Type::Integer | Type::Mapping,
        ..
    } = violation.kind
    else {
        return None;
    };
    // Look up the forms that the schema allows for this value. There, `*` stands for any item of a list.
    let steps = violation.path.iter().map(|step| match step {
        Segment::Key(key) => key.as_str(),
        Segment::Index(_) => "*",
    });
    let alternatives = shapes(&steps.collect::<Vec<_>>(), NEWEST);

    // `slip_in_value` tries repairs, and asks this for the spans of the faults that each leaves.
    let remaining_faults = |value: &Node| {
        let faults = alternatives.iter().map(|shape| faults_in(value, shape));
        // `environment` can be a mapping or a list, so the form that fits best counts. A fault at the whole value, such
        // as a wrong type or a missing key, is worse than any number of faults inside it.
        faults.min_by_key(|it| (it.contains(&value.span()), it.len())).unwrap_or_default()
    };
    yaml::slip_in_value(text, violation.span, &remaining_faults)
}

/// The [`yaml::Schema`] of a stack file.
pub(crate) fn structure_faults(root: &Node) -> Vec<Span> {
    faults_in(root, &TOP)
}

/// An empty value is no fault here. The user may not have typed it yet, or it is an alias whose anchor is outside the
/// lines on which a repair is tried.
fn faults_in(node: &Node, shape: &'static Shape) -> Vec<Span> {
    let is_empty =
        |it: &Violation| matches!(it.kind, ViolationKind::WrongType { found: Type::Null, .. });
    violations(node, shape).filter(|it| !is_empty(it)).map(|it| it.span).collect()
}

fn violations(node: &Node, shape: &'static Shape) -> impl Iterator<Item = Violation> + use<> {
    walk::walk(node, shape, NEWEST, &ANY_FORMAT).into_iter().filter(is_of_structure)
}

fn is_of_structure(violation: &Violation) -> bool {
    let is_collection = |it: &Type| matches!(it, Type::Mapping | Type::List | Type::Null);
    match &violation.kind {
        ViolationKind::UnknownKey { .. } | ViolationKind::MissingKey { .. } => true,
        ViolationKind::WrongType { expected, found } => {
            is_collection(found) || expected.iter().all(is_collection)
        }
        _ => false,
    }
}

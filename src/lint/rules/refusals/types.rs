//! How types are named, and which wrong types have a clear cause.

use swarm_plan_core::plural::joined;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::check::{Segment, Violation, ViolationKind};
use swarm_plan_core::stack::keys::Type;

use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::Patch;

/// Returns the name of a type for use in a sentence, such as "a number".
pub(super) fn article(it: Type) -> &'static str {
    match it {
        Type::Text => "a string",
        Type::Number => "a number",
        Type::Integer => "an integer",
        Type::Bool => "`true` or `false`",
        Type::Mapping => "a mapping",
        Type::List => "a list",
        Type::Null => "an empty value",
    }
}

/// Joins the names of types, as in "a string, a number or an empty value".
pub(super) fn listed(types: &[Type]) -> String {
    let mut words: Vec<_> = types.iter().map(|it| article(*it)).collect();
    words.dedup();
    joined(&words, "or")
}

/// Translates the name of a Go type for users.
pub(super) fn named(go: &str) -> &str {
    match go {
        "time" | "time.Time" => "a date",
        "nil" | "null" => "an empty value",
        "float64" | "float" => "a decimal number",
        "int" | "int64" | "uint64" => "a number",
        "bool" => "a boolean",
        "string" => "a string",
        "map" => "a mapping",
        "slice" => "a list",
        _ => "this value",
    }
}

/// Returns whether a duration is a number without a unit, as in `stop_grace_period: 30`.
pub(super) fn is_bare_duration(violation: &Violation) -> bool {
    const DURATIONS: &[&str] = &[
        "delay",
        "interval",
        "monitor",
        "start_interval",
        "start_period",
        "stop_grace_period",
        "timeout",
        "window",
    ];
    let is_number = matches!(
        violation.kind,
        ViolationKind::WrongType { found: Type::Integer | Type::Number, .. }
    );
    // Labels and variables can have these names too, but they accept numbers and so cause no
    // violation.
    is_number
        && matches!(violation.path.last(), Some(Segment::Key(key)) if DURATIONS.contains(&key.as_str()))
}

/// Returns whether `depends_on` is a mapping, as in `depends_on: {db: {…}}`.
pub(super) fn is_long_depends_on(violation: &Violation) -> bool {
    is_mapping(violation)
        && matches!(&violation.path[..], [Segment::Key(top), _, Segment::Key(key)]
            if top == "services" && key == "depends_on")
}

/// Returns whether an `env_file` item is a mapping, as in `env_file: [{path: …}]`.
pub(super) fn is_long_env_file(violation: &Violation) -> bool {
    is_mapping(violation)
        && matches!(&violation.path[..], [Segment::Key(top), _, Segment::Key(key), ..]
            if top == "services" && key == "env_file")
}

fn is_mapping(violation: &Violation) -> bool {
    matches!(violation.kind, ViolationKind::WrongType { found: Type::Mapping, .. })
}

pub(super) fn is_number(it: Type) -> bool {
    matches!(it, Type::Integer | Type::Number)
}

/// Returns a fix that adds or removes quotes, if that gives the value the expected type.
pub(super) fn quoting(span: Span, text: &str, expected: &[Type], found: Type) -> Option<Fix> {
    let wants_number = !expected.is_empty() && expected.iter().copied().all(is_number);
    match found {
        Type::Bool | Type::Integer | Type::Number if expected.contains(&Type::Text) => {
            add_quotes(span, text)
        }
        Type::Text if expected == [Type::Bool] => {
            remove_quotes(span, text, |it| matches!(it, "true" | "false"))
        }
        Type::Text if wants_number => remove_quotes(span, text, is_decimal),
        _ => None,
    }
}

/// Puts a plain word or number in quotes.
fn add_quotes(span: Span, text: &str) -> Option<Fix> {
    let is_plain = |c: char| c.is_ascii_alphanumeric() || "+-._".contains(c);
    if text.is_empty() || !text.chars().all(is_plain) {
        return None;
    }
    Patch::safe(Some(Patch::raw(span, format!("\"{text}\""))), "put the value in quotes")
}

/// Removes the quotes if the text between them `is_valid`.
fn remove_quotes(span: Span, text: &str, is_valid: fn(&str) -> bool) -> Option<Fix> {
    let inside = text.strip_prefix(['"', '\''])?.strip_suffix(['"', '\''])?;
    if !is_valid(inside) {
        return None;
    }
    Patch::safe(Some(Patch::raw(span, inside)), "remove the quotes")
}

/// Whether `text` is a whole number without a leading zero, which would make it octal.
fn is_decimal(text: &str) -> bool {
    let is_digits = !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    let has_leading_zero = text != "0" && text.starts_with('0');
    is_digits && !has_leading_zero
}

//! Models the conversion of YAML to JSON, which Docker does before schema validation.

use crate::source::Span;
use crate::stack::fact::StackProblemDetails;
use crate::stack::fault::Undecodable;
use crate::yaml::{Entry, Node, Value};

/// Docker's error for a file whose root is not a mapping with string keys.
pub(super) const TOP_LEVEL: &str = "top-level object must be a mapping";

/// Returns the nodes that cannot be converted to JSON, in Docker's traversal order. Docker reports
/// only the first.
pub(crate) fn unprintable(root: &Node) -> Vec<(Span, StackProblemDetails)> {
    // Sorting is only needed for two or more problems, which is rare.
    let found = find_unconvertible(root, false);
    if found.len() < 2 { found } else { find_unconvertible(root, true) }
}

/// Collects the nodes that are valid YAML, but that Go can't write as JSON: `.inf` and `.nan`, timestamps
/// with an offset of 24 hours, and keys that are not strings, as in `80: web`.
///
/// With `is_sorted`, mapping entries are visited in key order, as Docker does. That is slower, and only
/// matters for deciding which of several errors comes first.
fn find_unconvertible(root: &Node, is_sorted: bool) -> Vec<(Span, StackProblemDetails)> {
    // The time zone is only searched for after this prefix, which has the date and the time of day.
    const AFTER_SECONDS: usize = "2001-02-03T04:05:06.".len();

    let mut found = Vec::new();
    let mut pending = vec![root];

    while let Some(node) = pending.pop() {
        match &node.value {
            Value::Float(it) if !it.is_finite() => {
                found.push((node.span(), StackProblemDetails::NotFinite { number: go(*it) }));
            }
            Value::Timestamp(time)
                if time.rfc3339.get(AFTER_SECONDS..).is_some_and(has_hour_24) =>
            {
                let go_type = "time.Time".to_owned();
                let fault = Undecodable::TimeZone;
                found.push((
                    node.span(),
                    StackProblemDetails::Undecodable { found: go_type, fault },
                ));
            }
            Value::List(items) => pending.extend(items.iter().rev()),
            Value::Map(map) => {
                let non_string_keys = map.entries.iter().filter(|it| !it.key.is_text);
                // Docker has another message for such a key at the top level.
                let is_top = std::ptr::eq(node, root);
                found.extend(
                    non_string_keys
                        .map(|it| (it.key.span, StackProblemDetails::KeyNotText { is_top })),
                );

                if is_sorted {
                    pending.extend(sorted(&map.entries).into_iter().rev().map(|it| &it.node));
                } else {
                    pending.extend(map.entries.iter().map(|it| &it.node));
                }
            }
            _ => {}
        }
    }

    found
}

fn go(number: f64) -> &'static str {
    match number {
        it if it.is_nan() => "NaN",
        it if it > 0.0 => "+Inf",
        _ => "-Inf",
    }
}

/// Whether a timestamp's UTC offset is 24 hours, which Go cannot write as JSON.
fn has_hour_24(end: &str) -> bool {
    end.contains("+24:") || end.contains("-24:")
}

fn sorted(entries: &[Entry]) -> Vec<&Entry> {
    let mut entries: Vec<_> = entries.iter().collect();
    entries.sort_by(|a, b| a.key.text.cmp(&b.key.text));
    entries
}

/// Serializes a tree so that trees that are equal as JSON give equal strings. Numbers are compared
/// by value.
///
/// The schema requires the items of some lists to be unique, and this is the key by which duplicates are found.
/// Mappings are sorted, so the order of their keys doesn't matter, and `1` equals `1.0`. The result is never shown,
/// and is not valid JSON.
pub(super) fn canonical(node: &Node) -> String {
    enum Step<'a> {
        Node(&'a Node),
        Key(&'a str),
        Mark(char),
    }

    let mut text = String::new();
    // A stack takes the place of recursion, so children are pushed in reverse order.
    let mut steps = vec![Step::Node(node)];
    while let Some(step) = steps.pop() {
        let node = match step {
            Step::Node(node) => node,
            Step::Key(key) => {
                quote(key, &mut text);
                continue;
            }
            Step::Mark(mark) => {
                text.push(mark);
                continue;
            }
        };

        match &node.value {
            Value::Null => text.push_str("null"),
            Value::Bool(it) => text.push_str(if *it { "true" } else { "false" }),
            Value::Int(it) => text.push_str(&(*it as f64).to_string()),
            Value::Uint(it) => text.push_str(&(*it as f64).to_string()),
            // Adding zero turns -0 into 0.
            Value::Float(it) => text.push_str(&(it + 0.0).to_string()),
            Value::Timestamp(it) => quote(&it.rfc3339, &mut text),
            Value::Text(it) => quote(it, &mut text),
            Value::List(items) => {
                text.push('[');
                steps.push(Step::Mark(']'));
                for item in items.iter().rev() {
                    steps.extend([Step::Mark(','), Step::Node(item)]);
                }
            }
            Value::Map(map) => {
                text.push('{');
                steps.push(Step::Mark('}'));
                for entry in sorted(&map.entries).into_iter().rev() {
                    let Entry { key, node } = entry;
                    steps.extend([Step::Mark(','), Step::Node(node), Step::Key(&key.text)]);
                }
            }
        }
    }

    text
}

/// Appends a quoted string, so that `"1"` differs from `1`.
fn quote(it: &str, text: &mut String) {
    text.push('"');
    for char in it.chars() {
        if matches!(char, '"' | '\\') {
            text.push('\\');
        }
        text.push(char);
    }
    text.push('"');
}

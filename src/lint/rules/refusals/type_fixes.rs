//! Fixes for values that have the wrong structure.

use swarm_plan_core::stack::check::{Segment, Violation};
use swarm_plan_core::stack::keys::Type;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::edit::{Patch, YamlCursor, to_yaml_scalar};

/// Returns a fix for a list or mapping without content, such as `labels:` with all items commented out.
///
/// An empty `replicas:`, `external:` or service has no fix, because its value was probably forgotten.
pub(super) fn empty_key(
    site: &YamlCursor,
    violation: &Violation,
    expected: &[Type],
) -> Option<Fix> {
    let needs_content = match &violation.path[..] {
        [Segment::Key(section)] => section == "services",
        // A whole definition, such as `services.web`.
        [_, _] => true,
        _ => expected.iter().any(|it| matches!(it, Type::Bool | Type::Integer | Type::Number)),
    };
    if needs_content {
        return None;
    }

    // The patch removes the key. If that would leave its parent empty in turn, it sets the key to `brackets` instead.
    let brackets = expected.iter().find_map(|it| match it {
        Type::List => Some("[]"),
        Type::Mapping => Some("{}"),
        _ => None,
    })?;
    let patch = site.remove_empty_key(brackets)?;
    let key = backticked(&site.key()?.text);
    let removes = patch.edits.iter().all(|edit| edit.replacement.is_empty());
    let title = if removes {
        format!("remove the empty {key}")
    } else {
        format!("set {key} to `{brackets}`")
    };
    Patch::safe(Some(patch), title)
}

/// Returns a fix for `- key: value` in a list whose items must be written as `key=value`.
pub(super) fn mapping_as_item(item: &YamlCursor, violation: &Violation) -> Option<Fix> {
    let [.., Segment::Key(list), Segment::Index(_)] = &violation.path[..] else { return None };
    if !matches!(list.as_str(), "labels" | "environment" | "sysctls" | "args") {
        return None;
    }

    let [entry] = &item.node().as_map()?.entries[..] else { return None };
    let is_scalar = entry.node.as_map().is_none() && entry.node.as_list().is_none();
    // The fix rewrites the item as one string, which only suits a scalar on one line that is not an alias (`via`).
    if !is_scalar || entry.node.place.via.is_some() || !item.is_single() {
        return None;
    }

    let key = &entry.key.text;
    let (text, title) = if key.contains('=') {
        // In `- TITLE=Shop: Home`, the colon is part of the value.
        (item.as_written().to_owned(), "put the item in quotes")
    } else {
        let value = entry.node.as_text().unwrap_or(item.child(key)?.as_written());
        (format!("{key}={value}"), "write the item as `NAME=VALUE`")
    };
    Patch::risky(Some(Patch::raw(item.node().span(), to_yaml_scalar(&text))), title)
}

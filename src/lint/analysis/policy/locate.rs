//! Finds where the stack files set a value of the merged service.

use serde_json::Value as Json;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::{Node, Value};

use crate::analysis::policy::view::PolicyView;

/// Where a value is written.
#[derive(Clone, Copy)]
pub(super) struct Located {
    /// The key of the value, or the item of a list.
    pub key: ValueLocation,
    /// A scalar itself. For a mapping or a list, the same as `key`.
    pub value: ValueLocation,
}

/// Finds where to report a policy violation: returns the key and the value in the stack files that correspond to
/// `path`, such as `["deploy", "replicas"]`, in the merged JSON `view` of a service.
///
/// If the files do not have the whole path, as with the short syntax `ports: ["80:80"]`, it returns the nearest value
/// above. Of several files that match equally far, the last one wins, as in Docker's merge.
pub(super) fn locate(
    service: &Named<Service>,
    path: &[String],
    view: &PolicyView,
    stack: &Stack,
) -> Located {
    // For a variable or an item of a list such as `ports`, the loader has recorded where it is written.
    let item = item_place(service, view, path);
    let mut best = Located { key: service.name.place, value: service.name.place };
    let mut best_depth = 0;

    for file in &stack.files {
        let written = file.tree().get("services").and_then(|it| it.get(&service.name.value));
        if let Some(node) = written
            && let Some((depth, located)) = descend(node, path, view, item)
            && depth >= best_depth
        {
            best = located;
            best_depth = depth;
        }
    }

    // `best_depth` is the number of segments of `path` that a stack file has. With fewer than two, as for
    // `environment.NAME` without `NAME`, no stack file was found to have the item itself.
    let is_item_written = best_depth >= 2;
    match item {
        // Use the place that the loader has recorded instead, such as the line of an env file.
        Some(place) if !is_item_written => Located { key: place, value: place },
        _ => best,
    }
}

/// Follows a `path` such as `["deploy", "replicas"]` from the `node` of a service in one stack file, as far as that
/// file has it. Returns the number of segments found, and the place of the last one.
///
/// The path refers to the merged service in `view`, whose lists can have another order. So [`child_as_written`] looks
/// for a list item by `item`, its location if the loader has recorded one, or by its text, before it trusts an index.
fn descend(
    mut node: &Node,
    path: &[String],
    view: &PolicyView,
    item: Option<ValueLocation>,
) -> Option<(usize, Located)> {
    let mut deepest = None;
    let mut merged = Some(&view.config);
    for (depth, segment) in (1..).zip(path) {
        merged = merged.and_then(|parent| member(parent, segment));
        let Some((key, child)) = child_as_written(node, segment, merged, item) else { break };

        // A finding points at a scalar itself, but at the key of a list, a mapping or an empty value.
        let is_scalar = !matches!(child.value, Value::List(_) | Value::Map(_) | Value::Null);
        let value = if is_scalar { child.place } else { key };
        deepest = Some((depth, Located { key, value }));
        node = child;
    }
    deepest
}

/// Returns the entry of an object, or the item of an array, that `segment` names.
fn member<'a>(parent: &'a Json, segment: &str) -> Option<&'a Json> {
    parent.get(segment).or_else(|| parent.get(segment.parse::<usize>().ok()?))
}

/// The place of the variable, port, mount, secret or config that a path leads into. The merge
/// reorders these, and one range of ports becomes several items.
fn item_place(service: &Service, view: &PolicyView, path: &[String]) -> Option<ValueLocation> {
    let [key, item, ..] = path else { return None };
    let index = item.parse::<usize>().ok();
    match key.as_str() {
        "environment" => {
            service.environment.iter().find(|it| it.name.value == *item).map(|it| it.place)
        }
        key => view.items.get(key)?.get(index?).copied(),
    }
}

/// Takes one step along a path of the merged service, but in the YAML as it is written. Returns the location of the key
/// and the node that `segment` names in `node`, or `None` if this file does not have it.
///
/// The merged service can differ in form: its lists can have another order, and `environment: [A=1]` becomes a mapping.
/// So a list item is found by its known location `item`, or else by its `merged` value, and only then by index.
fn child_as_written<'a>(
    node: &'a Node,
    segment: &str,
    merged: Option<&Json>,
    item: Option<ValueLocation>,
) -> Option<(ValueLocation, &'a Node)> {
    if let Some(map) = node.as_map() {
        let entry = map.entry(segment)?;
        return Some((
            ValueLocation { via: entry.key.via, ..ValueLocation::at(entry.key.span) },
            &entry.node,
        ));
    }

    let mut items = node.as_list()?.iter();
    let found = match (item, segment.parse::<usize>(), merged.and_then(Json::as_str)) {
        (Some(ValueLocation { span, .. }), ..) => items.find(|it| {
            it.span().source == span.source && it.span().range().contains(&span.start())
        }),
        (None, Ok(_), Some(text)) => items.find(|it| it.as_text() == Some(text)),
        (None, Ok(index), None) => items.nth(index),
        // A mapping that is written as a list of `NAME=VALUE` or of names.
        (None, Err(_), _) => items
            .find(|entry| entry.as_text().and_then(|text| text.split('=').next()) == Some(segment)),
    };
    found.map(|it| (it.place, it))
}

//! Converts each value to the type of its key, as Compose does before it prints it.

use swarm_plan_core::stack::keys::{self, NEWEST, Shape, Type};
use swarm_plan_core::value::cast::{Cast, Scalar};
use swarm_plan_core::value::duration;
use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::tree;

/// The units that Compose has in addition to those of Go, in hours.
const LONG_UNITS: [(char, f64); 2] = [('d', 24.0), ('w', 168.0)];

/// Converts all values below the root of a file. One that cannot be converted stays as it is.
pub(super) fn convert(root: &mut Node) {
    visit(root, &mut Vec::new());
}

/// Gives each scalar at or below `node` the type in which Compose prints it, such as a number for `replicas: "2"`.
/// `path` has the keys that lead to `node`, with `[]` for an item of a list.
fn visit<'n>(node: &'n mut Node, path: &mut Vec<&'n str>) {
    if node.as_list().is_none() && node.as_map().is_none() {
        return convert_scalar(node, path);
    }

    match &mut node.value {
        Value::List(items) => {
            path.push("[]");
            for item in items {
                visit(item, path);
            }
            path.pop();
        }
        Value::Map(map) => {
            for entry in &mut map.entries {
                path.push(&entry.key.text);
                visit(&mut entry.node, path);
                path.pop();
            }
        }
        _ => {}
    }
}

/// Whether Compose turns this number or boolean into a string, under a key that takes both strings and numbers.
fn becomes_string(node: &Node, path: &[&str]) -> bool {
    // Compose allows a boolean for a variable or a label, but not in other mappings.
    let allows_boolean = keys::lookup(path).is_none()
        && !matches!(path, [.., "options" | "driver_opts" | "extra_hosts" | "segments", _]);
    let is_allowed = allows_boolean || !matches!(node.value, Value::Bool(_));
    let is_list_item = path.last() == Some(&"[]");
    is_allowed && !is_list_item
}

/// Gives a scalar the type in which `docker compose config` prints the key at `path`: `replicas: "2"` becomes a number,
/// and a label `2` a string. Docker's schema supplies the types. A value that cannot be converted stays as it is.
fn convert_scalar(node: &mut Node, path: &[&str]) {
    let shapes = keys::shapes(path, NEWEST);
    let takes = |wanted| shapes.iter().any(|it| it.types().contains(&wanted));
    let Some(text) = node.as_text() else {
        // The value is not a string. Where the schema takes both strings and numbers, as for a label, Compose prints a
        // string. `becomes_string` excludes list items, and booleans where Compose doesn't allow them.
        if takes(Type::Text) && takes(Type::Number) && becomes_string(node, path) {
            to_string(node);
        }
        return;
    };

    // Compose accepts units such as days in a duration, and prints it in those that Docker knows.
    if shapes.iter().any(|it| matches!(it, Shape::Duration { .. })) {
        if let Some(nanoseconds) = read_long_duration(text) {
            tree::set_text(node, duration::format(nanoseconds));
        }
        return;
    }

    // `"2"` becomes a number for `replicas`, but stays under a key that also takes strings, such as a label.
    let casts =
        [(Type::Bool, Cast::Boolean), (Type::Integer, Cast::Integer), (Type::Number, Cast::Float)];
    let cast = casts.into_iter().find(|(kind, _)| takes(*kind) && !takes(Type::Text));

    // Docker's schema says "number" also where Compose takes only whole ones. So a fraction such as `"0.5"` is only
    // converted for `max_failure_ratio`, and otherwise stays a string.
    let is_allowed = |value: &Scalar| {
        !matches!(value, Scalar::Float(it) if it.fract() != 0.0)
            || path.last() == Some(&"max_failure_ratio")
    };
    if let Some(value) = cast.and_then(|(_, cast)| cast.read(text).ok()).filter(is_allowed) {
        node.value = value.into();
    }
}

/// Reads a duration with days or weeks, such as `1d12h`, in nanoseconds.
pub(super) fn read_long_duration(text: &str) -> Option<i64> {
    if !text.contains(LONG_UNITS.map(|(unit, _)| unit)) {
        return None;
    }

    let part = |part: &str| {
        let long =
            LONG_UNITS.iter().find_map(|(unit, hours)| Some((part.strip_suffix(*unit)?, hours)));
        let Some((number, hours)) = long else { return Some(part.to_owned()) };
        Some(format!("{}h", number.parse::<f64>().ok()? * hours))
    };
    let parts = text.split_inclusive(|it: char| it.is_ascii_alphabetic()).map(part);
    duration::read(&parts.collect::<Option<String>>()?).ok()
}

/// Turns a number or a boolean into a string.
pub(super) fn to_string(node: &mut Node) {
    if node.as_text().is_none()
        && let Some(text) = tree::scalar_text(node)
    {
        tree::set_text(node, text);
    }
}

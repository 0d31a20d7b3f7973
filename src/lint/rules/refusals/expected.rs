//! What the schema expects at a path of a stack file, and whether a value looks like that.

use std::iter::successors;

use swarm_plan_core::stack::keys::{NEWEST, Record, Shape, shapes};
use swarm_plan_core::yaml::{Node, Value};

use crate::rules::framework::edit::YamlCursor;

/// Stands for a list item, or for a name that the user chooses, in a path.
pub(super) const ANY: &str = "*";

/// The keys that a mapping can have.
#[derive(Clone, Copy)]
pub(super) enum Keys {
    /// Only the keys of this record are valid, as in a service.
    Fixed(&'static Record),
    /// The keys name objects that have this record, as in `services`.
    NamesOf(&'static Record),
}

impl Keys {
    /// Returns `None` if the value at `path` is not a mapping, or has plain values, as `environment` does.
    pub(super) fn at(path: &[&str]) -> Option<Self> {
        let of_objects = || record_at(&[path, &[ANY]].concat()).map(Self::NamesOf);
        record_at(path).map(Self::Fixed).or_else(of_objects)
    }
}

/// Returns the known keys of the mapping at `path`.
pub(super) fn record_at(path: &[&str]) -> Option<&'static Record> {
    shapes(path, NEWEST).into_iter().find_map(|shape| match shape {
        Shape::Record(record) => Some(*record),
        _ => None,
    })
}

/// Returns the keys that lead from the top of the file to a site.
pub(super) fn path_of<'a>(site: &YamlCursor<'a>) -> Vec<&'a str> {
    let steps = successors(Some(site.clone()), YamlCursor::up).take(site.depth());
    let mut path: Vec<_> = steps.map(|it| it.key().map_or(ANY, |key| key.text.as_str())).collect();
    path.reverse();
    path
}

/// Whether a value has roughly the form that the schema expects at `path`. It can still have mistakes.
pub(super) fn resembles(node: &Node, path: &[&str]) -> bool {
    shapes(path, NEWEST).into_iter().any(|shape| match (shape, &node.value) {
        (Shape::Any, _) | (_, Value::Null) | (Shape::List { .. }, Value::List(_)) => true,
        (Shape::Record(record), Value::Map(_)) => has_mostly_keys_of(record, node),
        (Shape::Map(_), Value::Map(map)) => {
            map.entries.iter().all(|it| resembles(&it.node, &[path, &[ANY]].concat()))
        }
        (Shape::Map(_) | Shape::List { .. }, _) | (_, Value::Map(_) | Value::List(_)) => false,
        // `external` is a boolean or a mapping.
        (Shape::Record(record), _) => node.as_bool().is_some() && record.types.len() > 1,
        _ => true,
    })
}

/// Whether a value is a mapping that is empty, or in which most keys are those of `record`.
pub(super) fn has_mostly_keys_of(record: &Record, node: &Node) -> bool {
    let Some(map) = node.as_map() else { return false };
    let keys = map.entries.iter().map(|it| &it.key.text).filter(|it| !it.starts_with("x-"));
    let known = keys.clone().filter(|it| record.key(it).is_some()).count();
    let total = keys.count();
    total == 0 || 2 * known > total
}

//! The table of all stack file keys: the version that introduced each one, the values that it
//! accepts, and its effect in Swarm.
//!
//! Read `shape` first, which defines the types of the table. The table starts in `root`, and has a file for
//! each section. This file looks keys up in it, and `json_schema` exports it for editors.

mod build;
mod deploy;
mod healthcheck;
mod json_schema;
mod mount;
mod network;
mod port;
mod reference;
mod root;
mod secret;
mod service;
mod shape;
#[cfg(test)]
mod tests;
mod volume;

pub use json_schema::json_schema;
pub use root::ROOT;
pub use service::SERVICE;
pub use shape::{ExtraKeys, KeyDoc, MapShape, Names, Others, Record, Shape, Type, Usage};

/// The newest minor version of the format: `3.13`.
pub const NEWEST: u8 = 13;

/// The shape of a whole stack file.
pub static TOP: Shape = Shape::Record(&ROOT);

/// Returns the table entry for a path such as `["services", "web", "deploy", "replicas"]`. List
/// indexes count as segments.
pub fn lookup(path: &[&str]) -> Option<&'static KeyDoc> {
    let (last, parents) = path.split_last()?;
    records(parents, NEWEST).into_iter().find_map(|it| it.key(last))
}

/// Returns the keys that the mapping at `path` allows. The result is empty if the user chooses the
/// names.
pub fn known(path: &[&str], minor: u8) -> Vec<&'static KeyDoc> {
    records(path, minor).into_iter().flat_map(|it| it.known(minor)).collect()
}

/// Returns the possible shapes of the value at `path`, with alternatives flattened.
pub fn shapes(path: &[&str], minor: u8) -> Vec<&'static Shape> {
    path.iter().fold(alternatives(&TOP, minor), |shapes, segment| {
        let inner = shapes.into_iter().filter_map(|it| inside(it, segment));
        inner.flat_map(|it| alternatives(it, minor)).collect()
    })
}

fn records(path: &[&str], minor: u8) -> Vec<&'static Record> {
    let record = |it: &'static Shape| if let Shape::Record(it) = it { Some(*it) } else { None };
    shapes(path, minor).into_iter().filter_map(record).collect()
}

/// Returns the shape of the child with the given key or index.
fn inside(shape: &'static Shape, segment: &str) -> Option<&'static Shape> {
    match shape {
        Shape::List { item, .. } => Some(*item),
        Shape::Map(map) => Some(map.value),
        Shape::Record(record) => record.key(segment).map(|it| it.shape),
        _ => None,
    }
}

/// Flattens the alternatives of a shape and resolves its version. The recursion is bounded by the
/// table.
fn alternatives(shape: &'static Shape, minor: u8) -> Vec<&'static Shape> {
    match shape {
        Shape::OneOf(them) => them.iter().flat_map(|it| alternatives(it, minor)).collect(),
        Shape::Changed { before, since, after } => {
            alternatives(if minor < *since { before } else { after }, minor)
        }
        _ => vec![shape],
    }
}

/// Returns the paths at which `key` is valid, in table order, with `*` for user-chosen names. Used
/// to suggest where a misplaced key belongs.
pub fn places(key: &str, minor: u8) -> Vec<String> {
    let mut found = Vec::new();
    collect_paths_of_key(&TOP, key, minor, &mut Vec::new(), &mut found);
    found
}

/// Adds to `found` each path below `shape` at which version `3.minor` allows `key`, such as
/// `services.*.deploy.replicas` for `replicas`. `path` leads to `shape`, and `*` stands for a name or a list
/// item.
fn collect_paths_of_key(
    shape: &'static Shape,
    key: &str,
    minor: u8,
    path: &mut Vec<&'static str>,
    found: &mut Vec<String>,
) {
    let mut enter = |name: &'static str, is_match: bool, shape| {
        path.push(name);
        if is_match {
            found.push(path.join("."));
        }
        collect_paths_of_key(shape, key, minor, path, found);
        path.pop();
    };

    match shape {
        Shape::List { item, .. } => enter("*", false, item),
        Shape::Map(map) => enter("*", false, map.value),
        Shape::OneOf(choices) => {
            choices.iter().for_each(|it| collect_paths_of_key(it, key, minor, path, found));
        }
        Shape::Changed { before, since, after } => {
            collect_paths_of_key(
                if minor < *since { before } else { after },
                key,
                minor,
                path,
                found,
            );
        }
        Shape::Record(record) => {
            record.known(minor).for_each(|it| enter(it.name, it.name == key, it.shape));
        }
        _ => {}
    }
}

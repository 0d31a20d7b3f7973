//! Looks up keys of the inventory and the settings file in their published JSON schemas.

use std::sync::OnceLock;

use serde_json::Value;

/// Returns the schema of `nodes.yml`.
pub(super) fn nodes() -> &'static Value {
    static SCHEMA: OnceLock<Value> = OnceLock::new();
    SCHEMA.get_or_init(|| read(include_str!("../../schemas/nodes.schema.json")))
}

/// Returns the schema of `swarm-plan.toml`.
pub(super) fn settings() -> &'static Value {
    static SCHEMA: OnceLock<Value> = OnceLock::new();
    SCHEMA.get_or_init(|| read(include_str!("../../schemas/settings.schema.json")))
}

fn read(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_default()
}

/// Returns the schemas that apply at a path of keys and list indexes, one for each alternative.
pub(super) fn at<'s>(root: &'s Value, path: &[String]) -> Vec<&'s Value> {
    path.iter().fold(alternatives(root, root), |found, step| {
        let below = found.iter().filter_map(|it| below(it, step));
        below.flat_map(|it| alternatives(root, it)).collect()
    })
}

/// Returns the description of the last key of `path`.
pub(super) fn description<'s>(root: &'s Value, path: &[String]) -> Option<&'s str> {
    let (last, above) = path.split_last()?;
    let mut descriptions = at(root, above).into_iter().filter_map(|schema| {
        let own = below(schema, last)?;
        own.get("description").or_else(|| target(root, own)?.get("description"))
    });
    descriptions.find_map(Value::as_str)
}

fn below<'s>(schema: &'s Value, step: &str) -> Option<&'s Value> {
    if step.bytes().all(|it| it.is_ascii_digit())
        && let Some(items) = schema.get("items")
    {
        return Some(items);
    }
    let named = schema.get("properties").and_then(|it| it.get(step));
    named.or_else(|| schema.get("additionalProperties").filter(|it| it.is_object()))
}

/// Resolves the `$ref` of a schema, if it has one.
fn target<'s>(root: &'s Value, schema: &Value) -> Option<&'s Value> {
    root.pointer(schema.get("$ref")?.as_str()?.strip_prefix('#')?)
}

/// Expands references and `anyOf` into a flat list of alternatives.
pub(super) fn alternatives<'s>(root: &'s Value, schema: &'s Value) -> Vec<&'s Value> {
    if let Some(target) = target(root, schema) {
        return alternatives(root, target);
    }
    match schema.get("anyOf").and_then(Value::as_array) {
        Some(options) => options.iter().flat_map(|it| alternatives(root, it)).collect(),
        None => vec![schema],
    }
}

/// Returns whether the schema accepts the JSON type `kind`.
pub(super) fn accepts(schema: &Value, kind: &str) -> bool {
    match schema.get("type") {
        Some(Value::Array(options)) => options.iter().any(|it| it == kind),
        Some(it) => it == kind,
        None => false,
    }
}

/// Returns whether the schema is that of a table that maps rule ids to levels.
pub(super) fn has_rules_as_keys(schema: &Value) -> bool {
    schema.pointer("/propertyNames/anyOf/0/$ref").is_some_and(|it| it == "#/$defs/rule")
}

/// Returns the strings in the schema's `enum`, if it has one.
pub(super) fn enum_values(schema: &Value) -> Vec<&str> {
    let words = schema.get("enum").and_then(Value::as_array);
    words.into_iter().flatten().filter_map(Value::as_str).collect()
}

#[cfg(test)]
mod tests {
    use super::{at, description, enum_values, nodes, settings};

    fn path(text: &str) -> Vec<String> {
        text.split('/').map(str::to_owned).collect()
    }

    #[test]
    fn finds_paths_in_the_published_schemas() {
        let role = at(nodes(), &path("nodes/w1/role"));
        assert!(role.iter().any(|it| enum_values(it) == ["worker", "manager"]));
        let level = at(settings(), &path("rules/image-latest-tag"));
        assert!(level.iter().any(|it| enum_values(it).contains(&"off")));
        let level = at(settings(), &path("overrides/0/rules/image-latest-tag/level"));
        assert!(level.iter().any(|it| enum_values(it).contains(&"off")));
        assert!(description(nodes(), &path("nodes/w1/zone")).is_some());
        assert!(description(settings(), &path("stacks/0/files")).is_some());
        assert_eq!(at(settings(), &path("bogus/0")), [] as [&serde_json::Value; 0]);
    }
}

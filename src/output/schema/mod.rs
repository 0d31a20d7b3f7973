//! Generates the files in `schemas/` from the Rust types. Only tests compile this module.
//!
//! Doc comments become descriptions, so they are written for the users of a format. A test next to
//! each document type fails if the file is stale, and `UPDATE=1 cargo test --lib schema` rewrites it.

pub(super) mod findings;
pub(super) mod settings;
mod snapshot;

use std::path::Path;
use std::{env, fs};

use schemars::generate::SchemaSettings;
use schemars::transform::RecursiveTransform;
use schemars::{JsonSchema, Schema};
use serde_json::{Map, Value};

use crate::output::schema::settings::SettingsSchema;

/// The values of `verdict` in the outputs of `plan` and `diff`.
pub(super) const VERDICTS: [&str; 3] = ["good", "doubtful", "bad"];

/// The keyword that [`may_be_absent`] sets and [`simplify_optional_fields`] removes.
const MAY_BE_ABSENT: &str = "x-may-be-absent";

/// Makes a field optional and keeps its type, including null.
///
/// Every field that is added to a released output needs this attribute, so that the schema still
/// accepts the output of earlier releases.
pub(super) fn may_be_absent(field: &mut Schema) {
    field.insert(MAY_BE_ABSENT.to_owned(), true.into());
}

/// Asserts that `schemas/{name}.schema.json` describes how `T` is serialized.
pub(super) fn assert_output<T: JsonSchema>(name: &str, title: &str) {
    assert_current::<T>(SchemaSettings::draft2020_12().for_serialize(), name, title);
}

/// Asserts that `schemas/{name}.schema.json` describes how `T` is deserialized.
fn assert_input<T: JsonSchema>(name: &str, title: &str) {
    assert_current::<T>(SchemaSettings::draft2020_12().for_deserialize(), name, title);
}

fn assert_current<T: JsonSchema>(mut settings: SchemaSettings, name: &str, title: &str) {
    // References would publish the names of private types.
    settings.inline_subschemas = true;
    let generator = settings.with_transform(RecursiveTransform(simplify)).into_generator();
    let mut schema = generator.into_root_schema_for::<T>();
    schema.insert("title".to_owned(), title.into());
    let generated = serde_json::to_string_pretty(&schema).expect("a schema is JSON") + "\n";

    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("schemas/{name}.schema.json"));
    if env::var_os("UPDATE").is_some() {
        fs::write(&path, &generated).expect("the schema is writable");
    }
    let published = fs::read_to_string(&path).unwrap_or_default();
    assert!(published == generated, "{} is stale; run `UPDATE=1 cargo test`", path.display());
}

/// Removes the details of the Rust source from one subschema.
fn simplify(schema: &mut Schema) {
    let Some(keywords) = schema.as_object_mut() else { return };
    // Strict validators reject unknown formats such as `uint64`.
    keywords.shift_remove("format");
    if let Some(Value::String(description)) = keywords.get_mut("description") {
        *description = description.replace('\n', " ");
    }
    merge_variants(keywords);
    simplify_optional_fields(keywords);
}

/// Simplifies the JSON Schema of a Rust enum to a list of strings under `enum`. Schemars uses `oneOf` instead if the
/// variants have doc comments.
fn merge_variants(keywords: &mut Map<String, Value>) {
    let Some(Value::Array(variants)) = keywords.get("oneOf") else { return };
    let mut values = Vec::new();
    for variant in variants {
        match (variant.get("const"), variant.get("enum")) {
            (Some(value), _) => values.push(value.clone()),
            (_, Some(Value::Array(several))) => values.extend_from_slice(several),
            // A variant with fields is no plain string, so `oneOf` has to stay.
            _ => return,
        }
    }

    keywords.shift_remove("oneOf");
    keywords.insert("type".to_owned(), "string".into());
    keywords.insert("enum".to_owned(), values.into());
}

/// Corrects the optional fields in the JSON Schema of an object.
///
/// A field that [`may_be_absent`] has marked is removed from `required`, because earlier releases did not write it. Any
/// other optional field is assumed to be left out if it has no value, so it must not be null.
fn simplify_optional_fields(keywords: &mut Map<String, Value>) {
    let mut required = keywords.get("required").and_then(Value::as_array).cloned();
    let Some(Value::Object(fields)) = keywords.get_mut("properties") else { return };
    for (name, field) in fields {
        let Some(field) = field.as_object_mut() else { continue };
        if field.shift_remove(MAY_BE_ABSENT).is_some() {
            if let Some(required) = &mut required {
                required.retain(|it| it != name);
            }
        } else if !required.iter().flatten().any(|it| it == name) {
            forbid_null(field);
        }
    }

    if let Some(required) = required {
        keywords.insert("required".to_owned(), required.into());
    }
}

/// Removes null from the JSON Schema of a `field`. Schemars can allow it under any of three keywords.
fn forbid_null(field: &mut Map<String, Value>) {
    if let Some(Value::Array(values)) = field.get_mut("enum") {
        values.retain(|it| !it.is_null());
    }
    if let Some(Value::Array(alternatives)) = field.get_mut("anyOf") {
        alternatives.retain(|it| it["type"] != "null");
    }
    if let Some(Value::Array(types)) = field.get_mut("type") {
        types.retain(|it| it != "null");
        // `"type": ["string"]` is simpler as `"type": "string"`.
        if let [only] = types.as_slice() {
            let only = only.clone();
            field.insert("type".to_owned(), only);
        }
    }
}

#[test]
fn the_settings_schema_is_current() {
    assert_input::<SettingsSchema>("settings", "swarm-plan.toml");
}

#[test]
fn the_snapshot_schema_is_current() {
    assert_input::<snapshot::SnapshotFile>("snapshot", "swarm-plan snapshot");
}

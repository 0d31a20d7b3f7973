//! Generates the JSON Schema that editors use to complete and validate stack files.

use serde_json::{Map, Value, json};

use crate::stack::keys::shape::{ExtraKeys, MapShape, Others, Record, Shape, Type, Usage};
use crate::stack::keys::{KeyDoc, TOP};

/// Matches a string with a variable, which can expand to anything.
const VARIABLE: &str = r"\$";
/// Matches a Go duration.
const DURATION: &str = r"^[+-]?(0|((\d+\.?\d*|\.\d+)(ns|us|µs|μs|ms|s|m|h))+)$|\$";
/// An approximation of `[[IP:]HOST:]CONTAINER[/PROTOCOL]`.
const PORT: &str =
    r"^(([^/]*:)?(\d+(-\d+)?)?:)?\d+(-\d+)?(/([tT][cC][pP]|[uU][dD][pP]|[sS][cC][tT][pP])?)?$|\$";

/// The JSON Schema (draft 7) of stack files of the version `3.minor`.
///
/// The schema accepts everything that Docker's schema accepts. Editors see files before
/// interpolation, so it also accepts a string with a variable wherever Docker would cast one.
pub fn json_schema(minor: u8) -> Value {
    let mut schema = Map::new();
    schema.insert("$schema".into(), json!("http://json-schema.org/draft-07/schema#"));
    schema.insert("title".into(), json!("Docker Swarm stack file"));
    schema.extend(shape(&TOP, minor, false));
    Value::Object(schema)
}

/// Converts an entry of the table of keys to JSON Schema, for stack files of version `3.minor`.
///
/// Editors validate a file before its variables are substituted. `cast` says that Docker converts strings at
/// this key, so that the schema must also accept `replicas: ${COUNT}`.
fn shape(source: &'static Shape, minor: u8, cast: bool) -> Map<String, Value> {
    let schema = match source {
        Shape::Any => json!({}),
        Shape::Plain(types) => plain(types, cast),
        Shape::Duration { since } if minor < *since => plain(&[Type::Text], cast),
        Shape::Duration { .. } => json!({ "type": "string", "pattern": DURATION }),
        Shape::Port(types) => port(types),
        Shape::Enum(words) => {
            json!({ "anyOf": [{ "enum": words }, { "type": "string", "pattern": VARIABLE }] })
        }
        Shape::Size => json!({ "type": "integer", "minimum": 0 }),
        Shape::List { item, unique } => {
            let mut schema = json!({ "type": "array", "items": shape(item, minor, cast) });
            if *unique {
                schema["uniqueItems"] = json!(true);
            }
            schema
        }
        Shape::Map(source) => map(source, minor, cast),
        Shape::Record(source) => record(source, minor, cast),
        Shape::OneOf(alternatives) => {
            let alternatives: Vec<_> =
                alternatives.iter().map(|it| shape(it, minor, cast)).collect();
            json!({ "oneOf": alternatives })
        }
        Shape::Changed { before, since, after } => {
            return shape(if minor < *since { before } else { after }, minor, cast);
        }
    };

    if let Value::Object(schema) = schema { schema } else { Map::new() }
}

fn port(types: &[Type]) -> Value {
    let mut found = plain(types, false);
    if types.contains(&Type::Text) {
        found["pattern"] = json!(PORT);
    }
    if types.contains(&Type::Number) {
        found["minimum"] = json!(0);
        found["maximum"] = json!(65535);
    }
    found
}

/// Returns the JSON Schema of a value that has one of these `types`. `cast` says that Docker converts strings at this
/// key, so that a string with a variable is valid too, as in `replicas: ${COUNT}`.
fn plain(types: &[Type], cast: bool) -> Value {
    let mut names: Vec<_> = types.iter().map(|it| name(*it)).collect();
    let castable = |it| matches!(it, &Type::Number | &Type::Integer | &Type::Bool);
    // If the key accepts any string already, the pattern would wrongly restrict it.
    let adds_variables = cast && types.iter().any(castable) && !types.contains(&Type::Text);
    if adds_variables {
        names.push("string");
    }

    let mut found = match names.as_slice() {
        [one] => json!({ "type": one }),
        several => json!({ "type": several }),
    };
    if adds_variables {
        found["pattern"] = json!(VARIABLE);
    }
    found
}

fn name(kind: Type) -> &'static str {
    match kind {
        Type::Mapping => "object",
        Type::List => "array",
        other => other.docker(),
    }
}

fn map(source: &'static MapShape, minor: u8, cast: bool) -> Value {
    let pattern = source.names.pattern();
    let mut found = json!({
        "type": "object",
        "patternProperties": { pattern: shape(source.value, minor, cast) },
    });
    if source.others == Others::Refused {
        found["additionalProperties"] = json!(false);
    }
    found
}

/// Returns the JSON Schema of a mapping with fixed keys, such as `deploy`, for stack files of version `3.minor`. `cast`
/// says that Docker converts a string with a variable at this key.
fn record(source: &'static Record, minor: u8, cast: bool) -> Value {
    let mut found = plain(source.types, cast);
    let keys = source.known(minor).map(|it| (it.name.to_owned(), key(it, minor)));
    found["properties"] = Value::Object(keys.collect());

    if !source.required.is_empty() {
        found["required"] = json!(source.required);
    }
    // From some version on, a mapping can allow `x-` extensions, or any unknown key at all.
    if matches!(source.unknown, ExtraKeys::Extensions(since) if minor >= since) {
        found["patternProperties"] = json!({ "^x-": {} });
    }
    if !source.is_open(minor) {
        found["additionalProperties"] = json!(false);
    }
    found
}

fn key(entry: &'static KeyDoc, minor: u8) -> Value {
    let mut found = Map::new();
    found.insert("description".into(), json!(entry.doc));
    if entry.usage != Usage::Used {
        found.insert("deprecated".into(), json!(true));
    }
    found.extend(shape(entry.shape, minor, entry.cast));
    Value::Object(found)
}

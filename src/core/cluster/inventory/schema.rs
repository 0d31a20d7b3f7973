//! Generates the JSON Schema that editors use to complete and validate inventories.

use crate::cluster::inventory::keys::{ALLOW, FIREWALL, InventoryKey, InventoryShape, NODE, ROOT};
use serde_json::{Map, Value, json};

/// An approximate pattern for the memory sizes that Docker accepts.
const MEMORY: &str = r"^[0-9]+(\.[0-9]*)? ?([bB]|[kKmMgGtTpP]([iI]?[bB])?)?$";
/// An approximate pattern for the CPU counts that Docker accepts.
const CPUS: &str = r"^[0-9]*\.?[0-9]+$";

/// Returns the JSON Schema (draft 7) of `nodes.yml`.
pub fn json_schema() -> Value {
    let mut schema = json!({
        "$schema": "http://json-schema.org/draft-07/schema#",
        "title": "Nodes of a Docker swarm, and what is there already",
        "description": "Docker's own JSON of nodes (docker node inspect) is taken in its place.",
    });
    let inventory = record(&ROOT);
    let inspected = json!({ "type": "array", "items": { "type": ["object", "string"] } });
    schema["definitions"] = json!({ "node": node() });
    schema["anyOf"] = json!([inventory, inspected]);
    schema
}

fn node() -> Value {
    let mut node = record(&NODE);
    node["properties"]["name"] =
        json!({ "type": "string", "description": "The name of a node in a list." });
    node
}

/// Returns the JSON Schema of an inventory mapping with these `keys`. Like the inventory's reader, it also accepts an
/// empty value, and extension keys that start with `x-`.
fn record(keys: &'static [InventoryKey]) -> Value {
    let mut properties = Map::new();
    for key in keys {
        let mut value = shape(&key.shape);
        value["description"] = json!(key.doc);
        properties.insert(key.name.to_owned(), value);
    }

    json!({
        "type": ["object", "null"],
        "properties": properties,
        "patternProperties": { "^x-": {} },
        "additionalProperties": false,
    })
}

/// Returns the JSON Schema for a value of this shape, with which an editor can check and complete `nodes.yml`. Most
/// shapes allow null, which is what a key without a value has.
fn shape(shape: &'static InventoryShape) -> Value {
    let texts = json!({ "type": ["array", "null"], "items": { "type": "string" } });
    let map = |value: Value| json!({ "type": ["object", "null"], "additionalProperties": value });
    let labels = map(json!({ "type": ["string", "number", "boolean"] }));
    let port = json!({ "type": ["string", "integer"] });

    match shape {
        InventoryShape::Text => json!({ "type": ["string", "null"] }),
        InventoryShape::Scalar => json!({ "type": ["string", "number", "boolean", "null"] }),
        InventoryShape::Flag => json!({ "type": ["boolean", "null"] }),
        InventoryShape::Number(least, most) => {
            json!({ "type": ["integer", "null"], "minimum": least, "maximum": most })
        }
        InventoryShape::Cpus => {
            json!({ "type": ["number", "string", "null"], "minimum": 0, "pattern": CPUS })
        }
        InventoryShape::Memory => {
            json!({ "type": ["integer", "string", "null"], "minimum": 0, "pattern": MEMORY })
        }
        InventoryShape::Word(words) => json!({ "enum": words }),
        InventoryShape::Texts => texts,
        InventoryShape::Labels => json!({ "anyOf": [labels, texts] }),
        InventoryShape::ListOfLabels => json!({ "type": ["array", "null"], "items": labels }),
        InventoryShape::Generic => {
            map(json!({ "anyOf": [{ "type": "integer", "minimum": 0 }, texts] }))
        }
        InventoryShape::Record(keys) => record(keys),
        InventoryShape::List(keys) => json!({ "type": ["array", "null"], "items": record(keys) }),
        InventoryShape::Nodes => {
            // A node can also be a plain string, as in `web1: manager` or `- web1`.
            let node = json!({ "anyOf": [{ "$ref": "#/definitions/node" }, { "type": "string" }] });
            json!({ "type": ["object", "array", "null"], "additionalProperties": node, "items": node })
        }
        InventoryShape::Firewall => {
            json!({ "anyOf": [record(&FIREWALL), self::shape(&InventoryShape::Rules)] })
        }
        InventoryShape::Rules => {
            json!({ "type": ["array", "null"], "items": { "anyOf": [record(&ALLOW), port] } })
        }
        InventoryShape::Ports => json!({ "type": ["array", "null"], "items": port }),
        InventoryShape::MapOrTexts(keys) => json!({ "anyOf": [map(record(keys)), texts] }),
        InventoryShape::Services(keys) => {
            // Besides the short form, a service can be a whole item of `docker service inspect`, or only its spec. A
            // list needs whole items, as that command prints them.
            let full = json!({ "type": "object", "required": ["Spec"] });
            let spec = json!({ "type": "object", "required": ["TaskTemplate"] });
            let listed = json!({ "type": "array", "items": full });
            json!({ "anyOf": [map(json!({ "anyOf": [record(keys), full, spec] })), listed] })
        }
    }
}

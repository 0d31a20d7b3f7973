//! Completes inventories and settings files from their JSON Schemas.

use std::path::Path;

use gen_lsp_types::CompletionItemKind;
use serde_json::Value;
use swarm_plan_core::plan::Survive;
use swarm_plan_core::yaml::Node;
use swarm_plan_lint::rules;

use crate::lsp::complete::item::CompletionCandidate;
use crate::lsp::complete::{matches, words};
use crate::lsp::cursor::{CursorContext, ExpectedElement};
use crate::lsp::files::OpenDocument;
use crate::lsp::{schema, toml, trees};

/// The settings whose values are file paths.
const FILES: &[&str] =
    &["nodes", "stacks.*.files.*", "stacks.*.env-files.*", "stacks.*.rewritten-by"];

/// Offers keys and values in an inventory, the `nodes.yml` that lists the nodes of a swarm. They come from its JSON
/// schema. Under `nodes`, where the user chooses the keys, it also offers a template for a whole node.
pub(super) fn inventory(root: &Node, place: &CursorContext) -> Vec<CompletionCandidate> {
    // The key at the cursor does not count as present.
    let map = trees::at(root, &place.path).and_then(Node::as_map);
    let other_entries = map.into_iter().flat_map(|it| &it.entries);
    let other_entries = other_entries.filter(|entry| {
        entry.key.span.end() < place.typed.start || entry.key.span.start() > place.typed.end
    });
    let present: Vec<String> = other_entries.map(|it| it.key.text.clone()).collect();

    let mut found = Vec::new();
    if matches(&place.path, "nodes") && place.slot == ExpectedElement::Key && !place.flow {
        let node = "${1:w1}: { role: ${2|worker,manager|}, cpus: ${3:4}, memory: ${4:8GiB} }";
        found.push(CompletionCandidate::word("NAME").snippet(node).detail("a node of the swarm"));
    }

    for subschema in schema::at(schema::nodes(), &place.path) {
        found.extend(schema::enum_values(subschema).into_iter().map(word));
        if place.slot == ExpectedElement::Value {
            if schema::accepts(subschema, "boolean") {
                found.extend(["true", "false"].map(word));
            }
        } else {
            found.extend(keys(schema::nodes(), subschema, &present, |name, value| {
                let value = yaml(value, place.flow);
                format!("{name}:{value}")
            }));
        }
    }
    found
}

/// Returns the snippet that follows a key in an inventory.
fn yaml(value: &Value, flow: bool) -> String {
    let words = schema::enum_values(value);
    if !words.is_empty() {
        format!(" ${{1|{}|}}", words.join(","))
    } else if schema::accepts(value, "boolean") {
        " ${1|true,false|}".to_owned()
    } else if schema::accepts(value, "object") {
        if flow { " { $0 }".to_owned() } else { "\n  $0".to_owned() }
    } else if schema::accepts(value, "array") {
        if flow || value["items"]["type"] == "string" { " [$0]" } else { "\n  - $0" }.to_owned()
    } else {
        " $0".to_owned()
    }
}

/// Offers table headers, keys and values in the settings file, `swarm-plan.toml`. Most come from its JSON schema. Paths
/// come from the disk, starting at `folder`.
pub(super) fn settings(
    document: &OpenDocument,
    place: &CursorContext,
    folder: &Path,
) -> Vec<CompletionCandidate> {
    let text = &document.text;
    let typed = text.get(place.typed.clone()).unwrap_or_default();
    // TOML needs quotes around a string. Add them unless the user has typed the first.
    let quoted = |item: CompletionCandidate| {
        let insert = if place.quoted { item.insert } else { format!("\"{}\"", item.insert) };
        CompletionCandidate { insert, ..item }
    };

    if FILES.iter().any(|it| matches(&place.path, it)) {
        return words::files(folder, typed, "").into_iter().map(quoted).collect();
    }
    if matches(&place.path, "plan.survive.*") {
        return Survive::WORDS.map(word).into_iter().map(quoted).collect();
    }

    let root = schema::settings();
    let subschemas = schema::at(root, &place.path).into_iter();
    if place.slot != ExpectedElement::Key {
        if subschemas.clone().any(|it| schema::accepts(it, "boolean")) {
            return ["true", "false"].map(word).into();
        }
        return subschemas.flat_map(schema::enum_values).map(word).map(quoted).collect();
    }

    // `toml::place` uses column 0 to mark a table header, such as `[rules]`.
    let is_in_header = place.column == 0;
    if is_in_header {
        return headers(root, text, place);
    }

    // `flow` means that the cursor is in an inline table, to which the keys on other lines don't belong.
    let present = if place.flow { Vec::new() } else { toml::present(text, place.typed.start) };
    let is_top = place.path.is_empty() && !place.flow;
    subschemas
        .flat_map(|it| keys(root, it, &present, |name, value| setting(name, value, is_top)))
        .collect()
}

/// Returns the snippet for a setting. At the top of the file, a table gets a header.
fn setting(name: &str, value: &Value, is_top: bool) -> String {
    match value.get("items") {
        Some(items) if is_top && schema::accepts(items, "object") => {
            let required = items["required"].as_array().into_iter().flatten();
            let lines = required.filter_map(Value::as_str).enumerate().map(|(at, key)| {
                let (open, close) = if key == "files" { ("[\"", "\"]") } else { ("\"", "\"") };
                format!("\n{key} = {open}${}{close}", at + 1)
            });
            format!("[[{name}]]{}", lines.collect::<String>())
        }
        None if is_top && schema::accepts(value, "object") => format!("[{name}]\n$0"),
        _ => format!("{name} = {}", in_line(value)),
    }
}

/// Returns the snippet for the value of a setting.
fn in_line(value: &Value) -> String {
    let words = schema::enum_values(value);
    if !words.is_empty() {
        format!("\"${{1|{}|}}\"", words.join(","))
    } else if schema::accepts(value, "boolean") {
        "${1|true,false|}".to_owned()
    } else if schema::accepts(value, "array") {
        "[\"$0\"]".to_owned()
    } else if schema::accepts(value, "object") {
        "{ $0 }".to_owned()
    } else if schema::accepts(value, "integer") {
        "$0".to_owned()
    } else {
        "\"$0\"".to_owned()
    }
}

/// Offers table names after an opening bracket in the settings file, with the brackets that the line still lacks.
fn headers(root: &Value, text: &str, place: &CursorContext) -> Vec<CompletionCandidate> {
    let before = text.get(..place.typed.start).unwrap_or_default();
    let open = before.len() - before.trim_end_matches('[').len();
    let after = text.get(place.end..).unwrap_or_default();
    let closed = after.len() - after.trim_start_matches(']').len();

    let properties = root["properties"].as_object().into_iter().flatten();
    let header = |(name, value): (&String, &Value)| {
        let value = schema::alternatives(root, value).into_iter().next()?;
        // In TOML, a list of tables has two brackets, as in `[[stacks]]`, and a table has one, as in `[rules]`.
        let depth = match value.get("items") {
            Some(items) if schema::accepts(items, "object") => 2,
            None if schema::accepts(value, "object") => 1,
            _ => return None,
        };

        let brackets = |sign: &str, there: usize| sign.repeat(depth - depth.min(there));
        let insert = format!("{}{name}{}", brackets("[", open), brackets("]", closed));
        let description = schema::description(root, std::slice::from_ref(name)).unwrap_or_default();
        let item = CompletionCandidate::word(name).of_kind(CompletionItemKind::Module);
        Some(item.inserting(insert).detail(description))
    };
    properties.filter_map(header).collect()
}

/// Offers the keys of a JSON `schema` that are not yet `present` in the file. `root` is the whole schema, for resolving
/// references. `snippet` builds the text to insert from a key's name and the schema of its value.
fn keys(
    root: &Value,
    schema: &Value,
    present: &[String],
    snippet: impl Fn(&str, &Value) -> String,
) -> Vec<CompletionCandidate> {
    let key = |name: &str, value: &Value| {
        let value = schema::alternatives(root, value).into_iter().next().unwrap_or(&Value::Null);
        CompletionCandidate::word(name)
            .of_kind(CompletionItemKind::Property)
            .snippet(snippet(name, value))
    };

    // The rules themselves supply these keys and their summaries.
    if schema::has_rules_as_keys(schema) {
        let all_rules = rules::BUILT_IN.iter();
        let all_rules = all_rules.filter(|it| !present.iter().any(|name| name == it.id));
        let level = &schema["additionalProperties"];
        return all_rules.map(|it| key(it.id, level).detail(it.summary).rule(it.id)).collect();
    }

    let properties = schema.get("properties").and_then(Value::as_object).into_iter().flatten();
    let missing = properties.filter(|(name, _)| !present.contains(name));
    let item = |(name, value): (&String, &Value)| {
        let description = value.get("description").and_then(Value::as_str);
        key(name, value).detail(description.unwrap_or_default())
    };
    missing.map(item).collect()
}

fn word(text: &str) -> CompletionCandidate {
    CompletionCandidate::word(text).of_kind(CompletionItemKind::EnumMember)
}

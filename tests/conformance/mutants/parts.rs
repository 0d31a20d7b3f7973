//! Mutates a YAML file by inserting values and entries that other files have at the same path.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::{self, Map, Node, Value};

use crate::support::Dice;

/// Unusual values to insert in addition to those from the recorded files.
const UNUSUAL_VALUES: &[&str] = &[
    "''",
    "null",
    "~",
    "[]",
    "{}",
    "0",
    "-1",
    "1.5",
    "true",
    "yes",
    "'1'",
    "\" \"",
    "\"\\n\"",
    "ä",
    "${X}",
    "${X:-a}",
    "$$",
    "!!str 1",
    "!!int '1'",
    "&a x",
    "*a",
    "[a, a]",
    "{a: 1}",
    "a=b",
    "a: b",
    "0x1F",
    "1e3",
    ".5",
    "12:30",
    "2001-01-01",
    "<<",
    "|\n",
    ">-\n",
    "# x",
    "1s",
    "1m30s",
    "/",
    ".",
    "..",
    "a/b:c",
    ":",
    "80-81:90-91",
    "999999999999999999999",
];

/// The values and mapping entries of the recorded files, by their path in the document.
#[derive(Default)]
pub struct Parts {
    values: BTreeMap<String, BTreeSet<String>>,
    entries: BTreeMap<String, BTreeSet<(String, String)>>,
}

/// A location in a file that can be mutated.
enum MutationSite {
    /// The path and span of a value that can be replaced.
    Value(String, Span),
    /// A mapping that can take a new entry: its path, the byte offset and column of its first key,
    /// and whether it is in flow style.
    Map(String, usize, usize, bool),
}

/// Returns the path of `key` under `path`. User-defined names become `*`, so that they match each
/// other.
fn child_path(path: &str, key: &str) -> String {
    let named = ["/services", "/networks", "/volumes", "/secrets", "/configs"];
    if named.contains(&path) { format!("{path}/*") } else { format!("{path}/{key}") }
}

impl Parts {
    /// Adds the values and entries of a YAML file.
    pub fn learn(&mut self, text: &str) {
        let document = yaml::parse(SourceId::default(), text);
        self.collect(text, &document.root, "");
    }

    fn collect(&mut self, text: &str, node: &Node, path: &str) {
        if let Some(value) = in_one_line(text, node) {
            self.values.entry(path.to_owned()).or_default().insert(value);
        }
        match &node.value {
            Value::Map(map) => {
                for child in &map.entries {
                    if let Some(value) = in_one_line(text, &child.node) {
                        let entry = (child.key.text.clone(), value);
                        self.entries.entry(path.to_owned()).or_default().insert(entry);
                    }
                    self.collect(text, &child.node, &child_path(path, &child.key.text));
                }
            }
            Value::List(items) => {
                for item in items {
                    self.collect(text, item, &format!("{path}/-"));
                }
            }
            _ => {}
        }
    }

    /// Returns a copy of `text` with one random mutation.
    pub fn changed(&self, text: &str, dice: &mut Dice) -> String {
        let document = yaml::parse(SourceId::default(), text);
        let mut sites = Vec::new();
        collect(text, &document.root, "", &mut sites);
        if sites.is_empty() {
            return text.to_owned();
        }
        let mut text = text.to_owned();
        match &sites[dice.index(sites.len())] {
            MutationSite::Value(path, span) => {
                let new = match dice.index(16) {
                    0 => String::new(),
                    1 => UNUSUAL_VALUES[dice.index(UNUSUAL_VALUES.len())].to_owned(),
                    2 => any(self.values.values().nth(dice.index(self.values.len())), dice),
                    _ => any(self.values.get(path), dice),
                };
                if text.is_char_boundary(span.start()) && text.is_char_boundary(span.end()) {
                    text.replace_range(span.range(), &new);
                }
            }
            MutationSite::Map(path, at, column, braces) => {
                let Some(entries) = self.entries.get(path) else { return text };
                let Some((key, value)) = entries.iter().nth(dice.index(entries.len())) else {
                    return text;
                };
                let end =
                    if *braces { ", ".to_owned() } else { format!("\n{}", " ".repeat(*column)) };
                text.insert_str(*at, &format!("{key}: {value}{end}"));
            }
        }
        text
    }
}

fn any(values: Option<&BTreeSet<String>>, dice: &mut Dice) -> String {
    let values = values.into_iter().flatten();
    let all: Vec<_> = values.collect();
    if all.is_empty() { "x".to_owned() } else { all[dice.index(all.len())].clone() }
}

fn collect(text: &str, node: &Node, path: &str, sites: &mut Vec<MutationSite>) {
    if node.place.via.is_some() {
        return;
    }
    if !path.is_empty() {
        sites.push(MutationSite::Value(path.to_owned(), node.span()));
    }
    match &node.value {
        Value::Map(map) => {
            if let Some((at, column, braces)) = head(text, node, map) {
                // Listed twice, to make a new key more likely than any one replaced value.
                sites.push(MutationSite::Map(path.to_owned(), at, column, braces));
                sites.push(MutationSite::Map(path.to_owned(), at, column, braces));
            }
            for entry in &map.entries {
                if entry.key.via.is_none() {
                    collect(text, &entry.node, &child_path(path, &entry.key.text), sites);
                }
            }
        }
        Value::List(items) => {
            for item in items {
                collect(text, item, &format!("{path}/-"), sites);
            }
        }
        _ => {}
    }
}

fn head(text: &str, node: &Node, map: &Map) -> Option<(usize, usize, bool)> {
    let first = map.entries.first()?;
    let braces = text[node.span().range()].starts_with('{');
    let at = first.key.span.start();
    let line = text[..at].rfind('\n').map_or(0, |it| it + 1);
    first.key.via.is_none().then(|| (at, text[line..at].chars().count(), braces))
}

/// Formats a node on one line, converting block collections to flow style. Returns `None` for
/// aliases and multi-line values.
fn in_one_line(text: &str, node: &Node) -> Option<String> {
    if node.place.via.is_some() {
        return None;
    }
    let written = text.get(node.span().range())?;
    match &node.value {
        Value::Map(map) if !written.starts_with('{') => {
            let entries: Option<Vec<_>> = map
                .entries
                .iter()
                .map(|entry| {
                    let key = text.get(entry.key.span.range())?;
                    Some(format!("{key}: {}", in_one_line(text, &entry.node)?))
                })
                .collect();
            entries.map(|it| format!("{{{}}}", it.join(", ")))
        }
        Value::List(items) if !written.starts_with('[') => {
            let items: Option<Vec<_>> = items.iter().map(|it| in_one_line(text, it)).collect();
            items.map(|it| format!("[{}]", it.join(", ")))
        }
        _ => (!written.contains('\n')).then(|| written.to_owned()),
    }
}

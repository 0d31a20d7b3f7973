//! Formats values as a person would write them in a stack file.

use std::fmt::Write;

use swarm_plan_core::amount;
use swarm_plan_core::yaml::emit::{self, Item};
use swarm_plan_lint::masking::mask::stream;

/// The maximum width of a list that is printed on one line, in bytes.
const MAX_INLINE: usize = 72;

/// A YAML mapping that skips empty values.
#[derive(Default)]
pub(super) struct SparseMapping(Vec<(String, Item)>);

impl SparseMapping {
    /// Adds an entry, even if its value is empty.
    pub(super) fn insert(&mut self, key: &str, item: Item) {
        self.0.push((key.to_owned(), item));
    }

    /// Adds an entry if there is a value.
    pub(super) fn optional(&mut self, key: &str, item: Option<Item>) {
        self.0.extend(item.map(|it| (key.to_owned(), it)));
    }

    /// Adds an entry unless its value is empty, zero or `false`.
    pub(super) fn add(&mut self, key: &str, item: Item) {
        let is_empty = match &item {
            Item::Text(text) => text.is_empty(),
            Item::List(items) => items.is_empty(),
            Item::Map(entries) => entries.is_empty(),
            other => matches!(other, Item::Bool(false) | Item::Int(0)),
        };
        if !is_empty {
            self.insert(key, item);
        }
    }

    /// Adds a string unless it is empty or `default`.
    pub(super) fn text(&mut self, key: &str, value: &str, default: &str) {
        if value != default {
            self.add(key, literal(value));
        }
    }

    /// Adds a duration unless it is zero.
    pub(super) fn duration(&mut self, key: &str, nanoseconds: i64) {
        self.optional(key, (nanoseconds != 0).then(|| duration(nanoseconds)));
    }

    pub(super) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(super) fn into_item(self) -> Item {
        Item::Map(self.0)
    }
}

/// Doubles each `$`, so that Docker does not interpolate the string.
pub(super) fn escape(value: &str) -> String {
    value.replace('$', "$$")
}

/// Returns a string that Docker reads unchanged.
pub(super) fn literal(value: &str) -> Item {
    scalar(escape(value))
}

/// Returns a string whose dollar signs are already escaped.
pub(super) fn scalar(text: String) -> Item {
    // The emitter imitates Docker, which changes some of these strings.
    let has_odd_break =
        text.starts_with(['\n', '\t']) || text.contains(['\r', '\u{85}', '\u{2028}', '\u{2029}']);
    if has_odd_break || text == "<<" { Item::Raw(quoted(&text)) } else { Item::Text(text) }
}

/// Returns a block list of literal strings.
pub(super) fn list(values: &[String]) -> Item {
    Item::List(values.iter().map(|it| literal(it)).collect())
}

/// Returns a command line whose dollar signs are already escaped, on one line if it is short.
pub(super) fn command(words: Vec<String>) -> Item {
    let inline = format!("[{}]", words.iter().map(|it| quoted(it)).collect::<Vec<_>>().join(", "));
    if words.is_empty() || inline.len() > MAX_INLINE || inline.contains('\\') {
        return Item::List(words.into_iter().map(scalar).collect());
    }
    Item::Raw(inline)
}

/// Returns `text` as a double-quoted YAML string. Outside printable ASCII, only letters and digits stay unescaped.
pub(super) fn quoted(text: &str) -> String {
    let mut out = String::from('"');
    let has_command = stream::has_command(text);
    for c in text.chars() {
        match c {
            '"' | '\\' => out.extend(['\\', c]),
            '\n' => out.push_str("\\n"),
            '\r' => out.push_str("\\r"),
            '\t' => out.push_str("\\t"),
            // If the file is printed in CI, a runner would obey `##[name]` as a command, so the second `#` is escaped.
            '#' if has_command && out.ends_with('#') => out.push_str("\\x23"),
            ' '..='~' => out.push(c),
            _ if c.is_alphanumeric() => out.push(c),
            // Writing to a string cannot fail.
            ..='\u{ffff}' => _ = write!(out, "\\u{:04x}", u32::from(c)),
            _ => _ = write!(out, "\\U{:08x}", u32::from(c)),
        }
    }
    out + "\""
}

/// Rewrites the strings that a CI runner would obey if the file is printed to a log. Their values stay the
/// same.
pub(super) fn defused(item: Item) -> Item {
    // A key can begin a command that its value ends.
    let is_command = |key: &str| stream::has_command(&format!("{key} ::"));
    match item {
        Item::Text(text) if stream::has_command(&text) => Item::Raw(quoted(&text)),
        Item::Map(ref entries) if entries.iter().any(|(key, _)| is_command(key)) => {
            Item::Raw(flow(&item))
        }
        Item::Map(entries) => {
            Item::Map(entries.into_iter().map(|(key, it)| (key, defused(it))).collect())
        }
        Item::List(items) => Item::List(items.into_iter().map(defused).collect()),
        other => other,
    }
}

/// Formats a value on one line, with all strings in double quotes.
fn flow(item: &Item) -> String {
    match item {
        Item::Text(text) => quoted(text),
        Item::List(items) => format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", ")),
        Item::Map(entries) => {
            let entries = entries.iter().map(|(key, it)| format!("{}: {}", quoted(key), flow(it)));
            format!("{{{}}}", entries.collect::<Vec<_>>().join(", "))
        }
        other => emit::document(other).trim_end().to_owned(),
    }
}

/// `90s` as `1m30s`, and `120s` as `2m`.
pub(super) fn duration(nanoseconds: i64) -> Item {
    Item::Text(amount::time_written(nanoseconds))
}

/// A number of bytes in the largest unit that is exact: `512M`.
pub(super) fn size(bytes: i64) -> Item {
    Item::Text(amount::memory_written(bytes))
}

/// Billionths of a CPU as a decimal string: `0.5`.
pub(super) fn cpus(nano_cpus: i64) -> Item {
    Item::Text(amount::format_cpus(nano_cpus))
}

pub(super) fn number(value: impl Into<i128>) -> Item {
    Item::Int(value.into())
}

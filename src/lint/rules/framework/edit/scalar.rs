//! Replaces scalars and keys, keeping their quoting style if possible.

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Value};

use crate::rules::framework::edit::{Patch, YamlCursor};

impl YamlCursor<'_> {
    /// Replaces this scalar with a string, keeping its quoting style if possible.
    pub fn replace(&self, value: &str) -> Option<Patch> {
        let written = self.bytes(self.node().span());
        let quote = written.chars().next().filter(|it| ['"', '\''].contains(it));
        self.write(&scalar(value, quote, self.is_in_flow())?)
    }

    /// Replaces a scalar with verbatim YAML, such as a number or `true`. Returns `None` for
    /// aliases, block scalars and empty values.
    pub fn write(&self, yaml: &str) -> Option<Patch> {
        let node = self.node();
        let written = self.bytes(node.span());
        let single = node.place.via.is_none()
            && !matches!(node.value, Value::List(_) | Value::Map(_))
            && !written.is_empty()
            && !written.starts_with(['|', '>']);
        (single && !yaml.contains('\n')).then(|| Patch::raw(node.span(), yaml))
    }

    /// Renames the entry's key. Returns `None` if the mapping already has `key`.
    pub fn rename(&self, key: &str) -> Option<Patch> {
        let span = self.key()?.span;
        let quote = self.bytes(span).chars().next().filter(|it| ['"', '\''].contains(it));
        let taken = self.container()?.as_map()?.get(key).is_some();
        let text = scalar(key, quote, self.is_in_flow())?;
        (!taken).then(|| Patch::raw(span, text).adding(self.container_span(), key))
    }
}

/// Formats a string as a YAML scalar that is also valid inside a flow collection.
pub fn to_yaml_scalar(value: &str) -> String {
    scalar(value, None, true).unwrap_or_else(|| yaml_double(value))
}

/// Formats a string as a YAML scalar on one line, in the style of `quote` if possible, and otherwise in double quotes.
/// `flow` says that it goes between brackets or braces, where characters such as `,` need quotes.
pub(super) fn scalar(value: &str, quote: Option<char>, flow: bool) -> Option<String> {
    let candidates = match quote {
        Some('\'') => [format!("'{}'", value.replace('\'', "''")), yaml_double(value)],
        // Double quotes need no fallback. The empty candidate is skipped below.
        Some(_) => [yaml_double(value), String::new()],
        None => [value.to_owned(), yaml_double(value)],
    };

    // Parse each candidate, because without quotes, `true` would be a boolean and `a #b` would have a comment.
    let reads_back = |written: &String| {
        let text = if flow { format!("[{written}]") } else { format!("a: {written}") };
        let document = yaml::parse(SourceId::default(), &text);
        let node = match &document.root.value {
            Value::List(items) if items.len() == 1 => items.first(),
            _ => document.root.get("a"),
        };
        document.errors.is_empty()
            && document.comments.is_empty()
            && node.and_then(|it| it.as_text()) == Some(value)
    };
    candidates
        .into_iter()
        .filter(|it| !it.is_empty() && !it.contains(['\n', '\r']))
        .find(reads_back)
}

fn yaml_double(value: &str) -> String {
    let mut text = String::from("\"");
    for c in value.chars() {
        match c {
            '"' | '\\' => text.extend(['\\', c]),
            '\n' => text.push_str("\\n"),
            '\r' => text.push_str("\\r"),
            '\t' => text.push_str("\\t"),
            _ => text.push(c),
        }
    }
    text.push('"');
    text
}

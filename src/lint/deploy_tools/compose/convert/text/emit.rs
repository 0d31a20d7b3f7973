//! Writes nodes as YAML, in the spelling and style that they had in their files.

use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::yaml::{self, Node, Value};

use crate::deploy_tools::tree;

/// The longest collection that is written on one line, in bytes.
const MAX_FLOW: usize = 80;

pub(super) struct YamlEmitter<'a> {
    pub(super) sources: &'a Sources,
}

impl YamlEmitter<'_> {
    /// Returns the lines of an entry. `anchor` is empty, or an anchor after a space.
    pub(super) fn entry(&self, key: &str, anchor: &str, node: &Node, indent: usize) -> String {
        let head = format!("{}{}:{anchor}", " ".repeat(indent), string(key, false));
        match node.value {
            Value::Int(mode @ 8..) if key == "mode" => format!("{head} 0{mode:o}\n"),
            _ => head + &self.value(node, indent + 2),
        }
    }

    /// Returns the lines of a list item whose dash is in column `indent`.
    pub(super) fn item(&self, node: &Node, indent: usize) -> String {
        let value = self.value(node, indent + 2);
        let space = " ".repeat(indent);
        match value.strip_prefix('\n').filter(|it| !it.is_empty()) {
            Some(lines) => format!("{space}- {}", lines.trim_start()),
            None => format!("{space}-{value}"),
        }
    }

    /// Returns what follows a colon or a dash, through the last line break.
    fn value(&self, node: &Node, indent: usize) -> String {
        match &node.value {
            Value::Null => "\n".to_owned(),
            Value::List(_) | Value::Map(_) => self.collection_value(node, indent),
            _ => {
                let block = node.as_text().and_then(|it| block(it, indent));
                block.unwrap_or_else(|| format!(" {}\n", self.line(node, false)))
            }
        }
    }

    /// Returns the YAML for a list or a mapping that follows a colon or a dash. It is on one line if it is empty, or if
    /// it is short and the user wrote it in brackets. Otherwise, it is a block.
    fn collection_value(&self, node: &Node, indent: usize) -> String {
        let bracket = if node.as_list().is_some() { '[' } else { '{' };
        let line = self.line(node, false);
        let is_empty = line.len() <= "[]".len();
        let is_short_flow = self.written(node).starts_with(bracket) && line.len() <= MAX_FLOW;
        if is_empty || is_short_flow {
            return format!(" {line}\n");
        }
        // Free this text before the recursion, which builds another one at each level.
        drop(line);

        let items = node.as_list().unwrap_or_default().iter().map(|it| self.item(it, indent));
        let entries =
            tree::entries(node).iter().map(|it| self.entry(&it.key.text, "", &it.node, indent));
        format!("\n{}", items.chain(entries).collect::<String>())
    }

    /// Returns the YAML for a value on one line, with collections in flow style, as in `[a, {b: 1}]`. `in_flow` says
    /// that the value is itself between brackets, where more characters need quotes.
    ///
    /// A scalar keeps the spelling of the user's file if that still means the same value.
    pub(super) fn line(&self, node: &Node, in_flow: bool) -> String {
        let written = self.written(node);
        match &node.value {
            Value::List(items) => {
                let items: Vec<_> = items.iter().map(|it| self.line(it, true)).collect();
                format!("[{}]", items.join(", "))
            }
            Value::Map(map) => {
                let entries = map.entries.iter();
                let entries: Vec<_> = entries
                    .map(|it| {
                        format!("{}: {}", string(&it.key.text, true), self.line(&it.node, true))
                    })
                    .collect();
                format!("{{{}}}", entries.join(", "))
            }
            Value::Null => "null".to_owned(),
            value if reads_as(written, value, in_flow) => written.to_owned(),
            Value::Text(text) => string(text, in_flow),
            Value::Uint(number) => number.to_string(),
            // The debug format keeps the `.0` of a whole number, so that it is read as a float again.
            Value::Float(number) if number.is_finite() => format!("{number:?}"),
            Value::Float(_) | Value::Timestamp(_) => written.to_owned(),
            Value::Int(_) | Value::Bool(_) => tree::scalar_text(node).unwrap_or_default(),
        }
    }

    /// Returns the text at the place of a node, which need not have its value any more.
    fn written(&self, node: &Node) -> &str {
        self.sources.get(node.span().source).text.get(node.span().range()).unwrap_or_default()
    }
}

/// Returns the YAML for a string on one line, in quotes if Docker would read it as something else, or if it is a common
/// pitfall of YAML 1.1. `in_flow` says that it is between brackets, where more characters need quotes.
fn string(text: &str, in_flow: bool) -> String {
    // In YAML 1.1, `no` is a boolean, `<<` is a merge key, and `22:22` is a number in base 60.
    let is_ambiguous = ["y", "n", "yes", "no", "on", "off", "<<"].contains(&&*text.to_lowercase())
        || text.chars().all(|it| it.is_ascii_digit() || it == ':');
    if !is_ambiguous && reads_as(text, &Value::Text(text.to_owned()), in_flow) {
        return text.to_owned();
    }

    let escape = |character: char| match character {
        '"' | '\\' => format!("\\{character}"),
        '\n' => "\\n".to_owned(),
        // The listed ones are two separators, the byte order mark, and two code points that YAML forbids.
        _ if character.is_control()
            || matches!(
                character,
                '\u{2028}' | '\u{2029}' | '\u{feff}' | '\u{fffe}' | '\u{ffff}'
            ) =>
        {
            format!("\\u{:04x}", u32::from(character))
        }
        _ => character.to_string(),
    };
    format!("\"{}\"", text.chars().map(escape).collect::<String>())
}

/// Returns a text of several lines as a literal block, if that keeps it as it is.
fn block(text: &str, indent: usize) -> Option<String> {
    if !text.contains('\n') {
        return None;
    }

    let line = |it: &str| {
        if it.is_empty() { "\n".to_owned() } else { format!("{}{it}\n", " ".repeat(indent)) }
    };
    let header = if text.ends_with('\n') { " |\n" } else { " |-\n" };
    let block = header.to_owned() + &text.lines().map(line).collect::<String>();

    // A block can't hold every text, such as one that starts with a space, so read it back.
    let document = yaml::parse(SourceId::default(), &format!("a:{block}"));
    let is_same = document.errors.is_empty() && document.root.get("a")?.as_text() == Some(text);
    is_same.then_some(block)
}

fn reads_as(written: &str, value: &Value, in_flow: bool) -> bool {
    if written.is_empty() || written.contains(['\n', '\r']) || written.starts_with(['|', '>']) {
        return false;
    }
    let text = if in_flow { format!("a: [{written}]") } else { format!("a:\n- {written}") };
    let document = yaml::parse(SourceId::default(), &text);
    let items = document.root.get("a").and_then(Node::as_list);
    document.errors.is_empty() && matches!(items, Some([only]) if only.value == *value)
}

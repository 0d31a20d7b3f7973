//! A settings file in memory, to which one entry and its keys are added. Its comments and layout stay.

use std::fmt::Write;
use std::path::Path;

use toml_edit::{Array, ArrayOfTables, DocumentMut, InlineTable, Item, Table, TableLike, Value};

use crate::analysis::settings::WILDCARD;
use crate::repository::disk::normalize_path;

const BYTE_ORDER_MARK: &str = "\u{feff}";

/// The length above which a list gets a line for each item.
const MAX_LIST_WIDTH: usize = 64;

const PLACEHOLDERS_COMMENT: &str =
    "# The deploy replaces this text. The setting applies to all stacks.\n";

/// The settings, with the entry of one stack.
#[derive(Clone)]
pub(super) struct Draft {
    original: String,
    document: DocumentMut,
    /// The position of the entry in `stacks`.
    index: usize,
    new_keys: Vec<NewKey>,
    new_placeholders: Vec<String>,
}

#[derive(Clone)]
struct NewKey {
    name: String,
    value: Value,
    /// The assumption behind the key. `None` if the user has asked for it.
    assumption: Option<String>,
}

impl Draft {
    /// Finds the entry with this name and these files in the settings `text`, or else adds one.
    pub(super) fn new(text: &str, name: &str, files: &[String]) -> Option<Self> {
        let plain = text.trim_start_matches(BYTE_ORDER_MARK).replace("\r\n", "\n");
        let document: DocumentMut = plain.parse().ok()?;
        let all = entries(&document);
        let existing = all.iter().position(|it| describes(*it, name, files, ""));
        let inherited = all.iter().find_map(|it| keys_of_pattern(*it, name, files));
        let index = existing.unwrap_or(all.len());

        let mut draft = Self {
            original: text.to_owned(),
            document,
            index,
            new_keys: Vec::new(),
            new_placeholders: Vec::new(),
        };
        if existing.is_none() {
            append_entry(&mut draft.document)?;
            draft.add_key("name", name.into(), None);
            draft.add_key("files", files.iter().collect(), None);
            // The new entry takes the stack away from one with a `*`.
            for (key, value) in inherited.unwrap_or_default() {
                draft.add_key(&key, value, None);
            }
        }
        Some(draft)
    }

    pub(super) fn has_key(&self, key: &str) -> bool {
        self.document["stacks"][self.index].get(key).is_some()
    }

    pub(super) fn has_other_value(&self, key: &str, value: &Value) -> bool {
        let own = self.document["stacks"][self.index].get(key).and_then(Item::as_value);
        own.is_some_and(|it| it.as_bool() != value.as_bool() || texts(it) != texts(value))
    }

    /// Adds a key to the entry, unless it has that key. An `assumption` becomes a comment.
    pub(super) fn add_key(&mut self, key: &str, mut value: Value, assumption: Option<String>) {
        if self.has_key(key) {
            return;
        }

        value.decor_mut().clear();
        match &mut self.document["stacks"][self.index] {
            Item::Table(entry) => {
                value = wrapped(value);
                entry.insert(key, value.clone().into());
                if let Some((mut key, text)) = entry.key_mut(key).zip(assumption.as_ref()) {
                    key.leaf_decor_mut().set_prefix(format!("# {text}\n"));
                }
            }
            Item::Value(Value::InlineTable(entry)) => append_inline(entry, key, value.clone()),
            _ => return,
        }
        self.new_keys.push(NewKey { name: key.to_owned(), value, assumption });
    }

    /// Adds patterns to the top-level `placeholders`.
    pub(super) fn add_placeholders(&mut self, mut patterns: Vec<String>) {
        const KEY: &str = "placeholders";

        let known = self.document.get(KEY).and_then(Item::as_value).map(texts).unwrap_or_default();
        patterns.retain(|it| !known.contains(&it.as_str()));
        if patterns.is_empty() {
            return;
        }

        if let Some(list) = self.document.get_mut(KEY).and_then(Item::as_array_mut) {
            for pattern in &patterns {
                append_item(list, pattern.into());
            }
        } else {
            let mut list = wrapped(patterns.iter().collect());
            // Set it apart from a table that would follow without a blank line.
            if !self.document.iter().any(|(_, it)| it.is_value()) {
                list.decor_mut().set_suffix("\n");
            }
            self.document.insert(KEY, list.into());
            if let Some(mut key) = self.document.key_mut(KEY) {
                key.leaf_decor_mut().set_prefix(PLACEHOLDERS_COMMENT);
            }
        }
        self.new_placeholders.append(&mut patterns);
    }

    pub(super) fn is_new(&self) -> bool {
        self.new_keys.iter().any(|it| it.name == "name")
    }

    pub(super) fn is_changed(&self) -> bool {
        !self.new_keys.is_empty() || !self.new_placeholders.is_empty()
    }

    pub(super) fn has_assumptions(&self) -> bool {
        !self.new_placeholders.is_empty() || self.new_keys.iter().any(|it| it.assumption.is_some())
    }

    /// Returns the whole file, with the line breaks and the byte order mark of the original.
    pub(super) fn text(&self) -> String {
        let mark = if self.original.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK } else { "" };
        let text = format!("{mark}{}", self.document);
        if self.original.contains("\r\n") { text.replace('\n', "\r\n") } else { text }
    }

    /// Returns only the new settings, as TOML.
    pub(super) fn additions(&self) -> String {
        let mut text = String::new();
        if !self.new_placeholders.is_empty() {
            let list = wrapped(self.new_placeholders.iter().collect());
            let _ = writeln!(text, "{PLACEHOLDERS_COMMENT}placeholders = {list}\n");
        }
        if self.is_new() {
            text.push_str("[[stacks]]\n");
        }
        for NewKey { name, value, assumption } in &self.new_keys {
            text.extend(assumption.as_ref().map(|it| format!("# {it}\n")));
            let _ = writeln!(text, "{name} = {value}");
        }
        text.trim_end().to_owned()
    }
}

/// Returns the entries of `stacks`, whether they are written as `[[stacks]]` or as an inline array.
fn entries(document: &DocumentMut) -> Vec<&dyn TableLike> {
    (0..usize::MAX).map_while(|index| document.get("stacks")?.get(index)?.as_table_like()).collect()
}

/// Returns a string, or the strings of a list.
fn texts(value: &Value) -> Vec<&str> {
    let items = value.as_array().into_iter().flatten();
    items.chain([value]).filter_map(Value::as_str).collect()
}

/// Whether an entry has this name and these files once its `*` stands for `matched`.
fn describes(entry: &dyn TableLike, name: &str, files: &[String], matched: &str) -> bool {
    let filled = |key| {
        let written = entry.get(key).and_then(Item::as_value).map(texts).unwrap_or_default();
        written.into_iter().map(|it| it.replace(WILDCARD, matched))
    };
    let normalized = |path: &str| normalize_path(&Path::new("/settings").join(path));
    filled("name").eq([name])
        && filled("files").map(|it| normalized(&it)).eq(files.iter().map(|it| normalized(it)))
}

/// Returns the keys of an entry with a `*`, as they apply to this stack. Returns `None` if it is for other stacks.
fn keys_of_pattern(
    entry: &dyn TableLike,
    name: &str,
    files: &[String],
) -> Option<Vec<(String, Value)>> {
    let (before, after) = entry.get("name")?.as_str()?.split_once(WILDCARD)?;
    let matched = name.strip_prefix(before)?.strip_suffix(after)?;
    let filled = |(key, item): (&str, &Item)| {
        let value = item.clone().into_value().ok()?;
        let mut paths = texts(&value).into_iter().map(|it| it.replace(WILDCARD, matched));
        let value = match key {
            "env-files" | "given-files" => paths.collect(),
            "nodes" => paths.next()?.into(),
            _ => value.clone(),
        };
        Some((key.to_owned(), value))
    };
    describes(entry, name, files, matched).then(|| entry.iter().filter_map(filled).collect())
}

/// Adds an empty entry at the end of `stacks`.
fn append_entry(document: &mut DocumentMut) -> Option<()> {
    if let Some(list) = document.get_mut("stacks").and_then(Item::as_array_mut) {
        append_item(list, InlineTable::new().into());
        return Some(());
    }

    // The comments at the end stay above the entry. They can be top-level keys that the user might uncomment.
    let comments = document.trailing().as_str().unwrap_or_default().trim_end().to_owned();
    document.set_trailing("");
    let mut entry = Table::new();
    entry.set_position(Some(isize::MAX));
    entry.decor_mut().set_prefix(match (comments.is_empty(), document.is_empty()) {
        (false, _) => comments + "\n\n",
        (true, false) => "\n".to_owned(),
        (true, true) => String::new(),
    });
    let stacks = document.entry("stacks").or_insert(ArrayOfTables::new().into());
    stacks.as_array_of_tables_mut()?.push(entry);
    Some(())
}

/// Appends to a list, on a new line if the last item has its own.
fn append_item(list: &mut Array, item: Value) {
    let prefix = list.iter().last().and_then(|it| it.decor().prefix()?.as_str()?.rsplit_once('\n'));
    let Some(indentation) = prefix.map(|(_, it)| it.to_owned()) else { return list.push(item) };

    // A comment after the last item stays on its line.
    let mut end = list.trailing().as_str().unwrap_or_default().to_owned();
    if let Some(last) = list.iter_mut().last() {
        end.insert_str(0, last.decor().suffix().and_then(|it| it.as_str()).unwrap_or_default());
        last.decor_mut().set_suffix("");
    }
    let (comment, before_bracket) = end.split_at(end.rfind('\n').unwrap_or(0));
    list.push_formatted(item.decorated(format!("{comment}\n{indentation}"), ""));
    list.set_trailing(before_bracket);
}

/// Appends to an inline table, and moves the space before its closing brace.
fn append_inline(table: &mut InlineTable, key: &str, mut value: Value) {
    if let Some((_, last)) = table.iter_mut().last()
        && let Some(space) = last.decor().suffix().cloned()
    {
        last.decor_mut().set_suffix("");
        value.decor_mut().set_suffix(space);
    }
    table.insert(key, value);
}

/// Puts each item of a long list on its own line.
fn wrapped(mut value: Value) -> Value {
    if value.to_string().len() > MAX_LIST_WIDTH
        && let Some(list) = value.as_array_mut()
    {
        list.iter_mut().for_each(|it| it.decor_mut().set_prefix("\n  "));
        list.set_trailing_comma(true);
        list.set_trailing("\n");
    }
    value
}

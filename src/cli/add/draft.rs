//! The settings in memory, with the entry that `add` creates or completes.

use std::fmt::Write;
use std::path::{Path, PathBuf};

use swarm_plan_lint::analysis::settings::WILDCARD;
use swarm_plan_project::repository::disk::normalize_path;
use toml_edit::{Item, TableLike, Value};

use crate::cli::error::Error;
use crate::cli::settings_edit::layout::{self, append_inline, wrapped};
use crate::cli::settings_edit::{SettingsDocument, texts};

const PLACEHOLDERS_COMMENT: &str =
    "# The deploy replaces this text. The setting applies to all stacks.\n";

/// The settings, with the entry of one stack.
#[derive(Clone)]
pub(super) struct Draft {
    pub document: SettingsDocument,
    /// The position of the entry in `stacks`.
    pub index: usize,
    /// The entry as it was, if it had other files.
    pub replaced: Option<String>,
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
    /// Starts with the entry at this index.
    pub(super) fn of_entry(document: SettingsDocument, index: usize) -> Self {
        Self { document, index, replaced: None, new_keys: Vec::new(), new_placeholders: Vec::new() }
    }

    /// Appends a `[[stacks]]` entry with this `name` and these `files` to the settings, and returns its draft.
    pub(super) fn new(
        mut document: SettingsDocument,
        name: &str,
        files: &[String],
    ) -> Result<Self, Error> {
        let inherited = document.entries().find_map(|it| keys_of_wildcard_entry(it, name, files));
        let index = document.append_entry()?;

        let mut draft = Self::of_entry(document, index);
        draft.add_key("name", name.into(), None);
        draft.add_key("files", files.iter().collect(), None);
        // If a wildcard entry such as `name = "shop-*"` covers the stack, the new entry overrides it, and so has to
        // repeat its keys.
        for (key, value) in inherited.unwrap_or_default() {
            draft.add_key(&key, value, None);
        }
        Ok(draft)
    }

    /// Gives a key of the entry other `paths`, because the entry cannot be right.
    pub(super) fn replace_paths(&mut self, key: &str, paths: &[String]) -> Result<(), Error> {
        if self.replaced.is_none() {
            self.replaced = Some(self.document.clone().remove_entry(self.index)?);
        }

        let value = wrapped(paths.iter().collect());
        if let Some(own) = self.value_mut(key) {
            let comments = own.decor().clone();
            own.clone_from(&value);
            *own.decor_mut() = comments;
        }
        self.new_keys.push(NewKey { name: key.to_owned(), value, assumption: None });
        Ok(())
    }

    fn value(&self, key: &str) -> Option<&Value> {
        self.document.toml["stacks"][self.index].get(key)?.as_value()
    }

    fn value_mut(&mut self, key: &str) -> Option<&mut Value> {
        self.document.toml["stacks"][self.index].as_table_like_mut()?.get_mut(key)?.as_value_mut()
    }

    /// Returns the absolute paths under a key of the entry.
    pub(super) fn paths(&self, key: &str) -> Vec<PathBuf> {
        let written = self.value(key).map_or_default(texts);
        written.iter().map(|it| normalize_path(&self.document.folder().join(it))).collect()
    }

    /// Returns the name of the stack.
    pub(super) fn name(&self) -> &str {
        self.value("name").and_then(Value::as_str).unwrap_or_default()
    }

    pub(super) fn has_key(&self, key: &str) -> bool {
        self.document.toml["stacks"][self.index].get(key).is_some()
    }

    pub(super) fn has_other_value(&self, key: &str, value: &Value) -> bool {
        self.value(key)
            .is_some_and(|it| it.as_bool() != value.as_bool() || texts(it) != texts(value))
    }

    /// Adds a key to the entry, unless it has that key. An `assumption` becomes a comment.
    pub(super) fn add_key(&mut self, key: &str, mut value: Value, assumption: Option<String>) {
        if self.has_key(key) {
            return;
        }

        value.decor_mut().clear();
        match &mut self.document.toml["stacks"][self.index] {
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

    /// Like [`Self::add_key`] for a list. If the entry has that list, it gains the `items` that it lacks.
    pub(super) fn extend_key(&mut self, key: &str, mut items: Vec<String>, assumption: &str) {
        let known = self.value(key).map_or_default(texts);
        items.retain(|it| !known.contains(&it.as_str()));
        if items.is_empty() {
            return;
        }

        let assumption = Some(assumption.to_owned());
        let Some(list) = self.value_mut(key) else {
            return self.add_key(key, items.iter().collect(), assumption);
        };
        layout::extend_list(list, &items);
        // `new_keys` records what this run adds, so that `add` can print only that.
        if let Some(new) = self.new_keys.iter_mut().find(|it| it.name == key) {
            layout::extend_list(&mut new.value, &items);
        } else {
            let value = wrapped(items.iter().collect());
            self.new_keys.push(NewKey { name: key.to_owned(), value, assumption });
        }
    }

    /// Adds patterns to the top-level `placeholders`.
    pub(super) fn add_placeholders(&mut self, patterns: Vec<String>) {
        let added = self.document.extend_list("placeholders", patterns, PLACEHOLDERS_COMMENT);
        self.new_placeholders.extend(added);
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

/// Whether an entry has this name and these files once its `*` stands for `matched`.
fn describes(entry: &dyn TableLike, name: &str, files: &[String], matched: &str) -> bool {
    let filled = |key| {
        let written = entry.get(key).and_then(Item::as_value).map_or_default(texts);
        written.into_iter().map(|it| it.replace(WILDCARD, matched))
    };
    let normalized = |path: &str| normalize_path(&Path::new("/settings").join(path));
    filled("name").eq([name])
        && filled("files").map(|it| normalized(&it)).eq(files.iter().map(|it| normalized(it)))
}

/// Returns the keys that a wildcard entry gives to the stack with this `name` and these `files`. Returns `None` if the
/// entry has no `*` in its name, or is for other stacks.
///
/// For the stack `shop-eu`, the entry `name = "shop-*"` with `env-files = ["*.env"]` gives `env-files = ["eu.env"]`.
fn keys_of_wildcard_entry(
    entry: &dyn TableLike,
    name: &str,
    files: &[String],
) -> Option<Vec<(String, Value)>> {
    let (before, after) = entry.get("name")?.as_str()?.split_once(WILDCARD)?;
    let matched = name.strip_circumfix(before, after)?;
    let filled = |(key, item): (&str, &Item)| {
        let value = item.clone().into_value().ok()?;
        let mut paths = texts(&value).into_iter().map(|it| it.replace(WILDCARD, matched));
        // These keys have paths, in which the `*` is filled in. `nodes` has a single one.
        let value = match key {
            "env-files" | "given-files" => paths.collect(),
            "nodes" => paths.next()?.into(),
            _ => value.clone(),
        };
        Some((key.to_owned(), value))
    };
    describes(entry, name, files, matched).then(|| entry.iter().filter_map(filled).collect())
}

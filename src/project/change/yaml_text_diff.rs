//! Compares two versions of a YAML file as they are written.
//!
//! This also has to work for templates and for files with syntax errors, so the indentation decides which key a line
//! belongs to. Comments, quotes and the order of the keys don't count.

use std::cell::LazyCell;
use std::ops::Range;

use indexmap::IndexMap;
use rustc_hash::FxHashMap;
use swarm_plan_core::hidden::merge_spans;
use swarm_plan_core::shell::without_comment;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::{secret, yaml};
use swarm_plan_lint::rules::framework::change::{WrittenEdit, WrittenLine};

use crate::change::settings::{SECTIONS, is_harmless};

/// The most levels of keys that are told apart.
const MAX_DEPTH: usize = 8;
/// The most bytes of a key. Longer text before a colon is part of a value.
const MAX_KEY: usize = 200;

/// One version of a file.
#[derive(Clone, Copy)]
pub(super) struct YamlText<'a> {
    pub id: SourceId,
    pub text: &'a str,
    /// The secrets that are known to be in it.
    pub secrets: &'a [Span],
}

/// A line with content. The ranges are byte offsets in its file.
struct KeyedLine {
    content: Range<usize>,
    value: Range<usize>,
    /// The keys that lead to the value, including the line's own.
    keys: Vec<Range<usize>>,
}

/// Returns the lines that only one of the versions has, grouped by their keys.
pub(super) fn edits(old: YamlText, new: YamlText) -> Vec<WrittenEdit> {
    if old.text == new.text || have_same_tree(old, new) {
        return Vec::new();
    }

    let mut edits: IndexMap<Vec<String>, WrittenEdit> = IndexMap::new();
    for (keys, line) in new.lines_missing_from(old) {
        edits.entry(keys).or_default().added.push(line);
    }
    for (keys, line) in old.lines_missing_from(new) {
        edits.entry(keys).or_default().removed.push(line);
    }
    edits.into_iter().map(|(keys, edit)| WrittenEdit { keys, ..edit }).collect()
}

fn have_same_tree(old: YamlText, new: YamlText) -> bool {
    let [old, new] = [old, new].map(|it| yaml::parse(it.id, it.text));
    old.errors.is_empty() && new.errors.is_empty() && old.root == new.root
}

impl YamlText<'_> {
    /// Returns the lines that the `other` version lacks, with their secrets masked. Each comes with its path of keys, such
    /// as `services`, `web`, `image`.
    ///
    /// Calling it in both directions gives the removed and the added lines. `diff` shows those for edits that the specs
    /// do not reflect, as in a template. Lines are matched regardless of their order.
    fn lines_missing_from(self, other: YamlText) -> Vec<(Vec<String>, WrittenLine)> {
        // Equal lines are counted, so that each line of the other version matches only one of ours.
        let mut unmatched: FxHashMap<String, usize> = FxHashMap::default();
        for line in other.lines() {
            *unmatched.entry(other.normalized(&line)).or_default() += 1;
        }

        let secrets = LazyCell::new(|| self.possible_secrets());
        let mut missing = Vec::new();
        for line in self.lines() {
            if let Some(count @ 1..) = unmatched.get_mut(&self.normalized(&line)) {
                *count -= 1;
                continue;
            }

            let keys =
                line.keys.iter().map(|key| self.masked(key, &secrets).replace(['"', '\''], ""));
            let mut keys: Vec<_> = keys.collect();
            // A line of a template may never have been loaded and searched for secrets, so most values are hidden.
            let shows_value =
                is_in_harmless_setting(&keys) && !self.text[line.content.clone()].starts_with("{%");
            if !shows_value {
                // In a script, any text before a colon looks like a key, so the deeper keys are hidden too.
                keep_known_keys(&mut keys);
            }
            let written = WrittenLine {
                span: self.span(&line.content),
                parents: line.keys.iter().map(|key| self.span(key)).collect(),
                value: shows_value.then(|| self.masked(&line.value, &secrets)),
            };
            missing.push((keys, written));
        }
        missing
    }

    /// Splits the text into the lines that `diff` can compare, each with the keys above it. It returns the lines that
    /// have a value, and the keys that have nothing below them. All ranges are byte offsets into the text.
    ///
    /// The structure comes from the indentation alone, because a template with lines such as `{% if prod %}` is not
    /// valid YAML.
    fn lines(self) -> Vec<KeyedLine> {
        let mut lines: Vec<KeyedLine> = Vec::new();
        // The keys above the current line, each with its indentation.
        let mut open_keys: Vec<(usize, Range<usize>)> = Vec::new();
        let mut offset = 0;
        for raw_line in self.text.split_inclusive('\n') {
            let unindented = raw_line.trim_start_matches([' ', '\t', '\u{feff}']);
            let start = offset + raw_line.len() - unindented.len();
            offset += raw_line.len();
            let content = without_comment(unindented).trim_end();
            if content.is_empty() || content == "---" {
                continue;
            }

            // `- 80:80` can be indented like its key `ports:`, so a list item counts as one column deeper.
            let indentation = raw_line.len() - raw_line.trim_start().len();
            let is_list_item = content.starts_with('-');
            let depth = indentation + usize::from(is_list_item);
            let (key, value) = split_key(content);
            // `{% if prod %}` often starts in the first column, but does not end the mapping around it.
            if !content.starts_with("{%") {
                open_keys.retain(|(key_depth, _)| *key_depth < depth);
            }
            // Drop a heading such as `environment:` once a line below it is found.
            lines.pop_if(|previous| {
                // `open_keys` now has only this line's parents, while `previous.keys` includes that line's own key.
                let is_parent_of_this_line = previous.keys.len() == open_keys.len();
                is_parent_of_this_line && previous.value.is_empty()
            });
            if !key.is_empty() && open_keys.len() < MAX_DEPTH {
                open_keys.push((depth, start..start + key.len()));
            }

            let end = start + content.len();
            let keys = open_keys.iter().map(|(_, key)| key.clone()).collect();
            lines.push(KeyedLine { content: start..end, value: end - value.len()..end, keys });
        }
        lines
    }

    /// Returns a text that is the same for `A: "1"` and `- A=1` under the same keys.
    fn normalized(self, line: &KeyedLine) -> String {
        let parts: Vec<_> =
            line.keys.iter().chain([&line.value]).map(|it| &self.text[it.clone()]).collect();
        parts.join("=").replace(['"', '\'', ' '], "")
    }

    /// Returns the sorted spans of the known secrets, and of all that looks like one.
    fn possible_secrets(self) -> Vec<Span> {
        let suspected = secret::suspects(self.text).into_iter().chain(secret::shapes(self.text));
        let known = self.secrets.iter().filter(|it| it.source == self.id).copied();
        merge_spans(suspected.map(|it| self.span(&it)).chain(known).collect())
    }

    fn masked(self, range: &Range<usize>, secrets: &[Span]) -> String {
        let is_secret = |offset: usize| {
            let next = secrets.get(secrets.partition_point(|it| it.end() <= offset));
            next.is_some_and(|it| it.start() <= offset)
        };
        let characters = self.text[range.clone()].char_indices();
        characters.map(|(at, it)| if is_secret(range.start + at) { '*' } else { it }).collect()
    }

    fn span(self, range: &Range<usize>) -> Span {
        Span::new(self.id, range.start, range.end)
    }
}

/// Whether the keys of a line lead to a value that cannot be secret. The line may never have been loaded, like one in the
/// second branch of a template, so nothing else has searched it for secrets.
fn is_in_harmless_setting(keys: &[String]) -> bool {
    match keys {
        [section, _, setting @ ..] if SECTIONS.contains(&section.as_str()) => {
            is_harmless(&setting.join("."))
        }
        _ => false,
    }
}

/// Drops the keys below a setting, except for the name of a variable. In a script, any text can precede a colon.
fn keep_known_keys(keys: &mut Vec<String>) {
    let is_variable = |name: &str| name.chars().all(|it| it.is_ascii_uppercase() || it == '_');
    let known = match &keys[..] {
        [_, _, setting, name, ..]
            if setting == "deploy" || (setting == "environment" && is_variable(name)) =>
        {
            4
        }
        _ => 3,
    };
    keys.truncate(known);
}

/// Splits a line into its key and its value. A list item has no key.
fn split_key(line: &str) -> (&str, &str) {
    if let Some(item) = line.strip_prefix("- ") {
        return ("", item.trim_start());
    }

    let parts = line.split_once(": ").or_else(|| Some((line.strip_suffix(':')?, "")));
    match parts {
        Some((key, value)) if key.len() <= MAX_KEY => (key, value.trim_start()),
        _ => ("", line),
    }
}

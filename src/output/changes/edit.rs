//! The wording of one edit. Only the parts of a value that stay the same are left out.

use std::ops::Range;

use serde_json::Value;
use similar::{DiffOp, DiffTag};
use swarm_plan_core::value::image;

use crate::deploy::relative;
use crate::output::changes::document;
use crate::output::changes::place::FileLine;
use crate::output::changes::value::{SAVED_AS_HASH, written};
use crate::output::style::Style;
use crate::output::text::listed;
use crate::rules::framework::edit::lines::steps;

/// One field that changes, or neighboring lines of a file.
#[derive(Clone, Debug)]
pub(super) struct ShownEdit {
    pub name: String,
    /// The [`top_key`] that it is under, such as `environment`.
    pub section: String,
    /// At least one line such as `info → debug` or `+ --verbose`. Control characters are not escaped yet.
    pub lines: Vec<String>,
    pub place: Option<FileLine>,
    /// A sentence about its effect.
    pub note: Option<String>,
    /// For an image that only gets another tag, a shorter line such as `1.4 → 1.5`.
    pub tags: Option<String>,
}

/// The labels of the two lines that show a value which is too long for `old → new`.
pub(super) const OLD_VALUE: &str = "old: ";
pub(super) const NEW_VALUE: &str = "new: ";

/// The labels of a value that only one side has.
const ADDED: &str = "added";
const REMOVED: &str = "removed";

/// The path of the image in the spec of a service.
const IMAGE: &str = "TaskTemplate.ContainerSpec.Image";

/// An old and a new value with up to this many characters together are shown whole.
const SHORT: usize = 72;

/// The number of unchanged words around a changed part of a longer value.
const CONTEXT: usize = 2;

/// The most words or lines that are matched one by one, which can take quadratic time.
const MAX_MATCHED: usize = 4_000;

impl ShownEdit {
    pub(super) fn of(field: &document::FieldChangeJson) -> Self {
        let name = if let Some((target, option)) = mount_option(field) {
            format!("volume at {target}, {option}")
        } else if field.path == "TaskTemplate.LogDriver.Name" {
            "logging.driver".to_owned()
        } else if let Some(variable) = field.name.strip_prefix("environment ") {
            format!("env {variable}")
        } else {
            field.name.clone()
        };

        let note = if field.is_explained { field.note.clone() } else { None };
        Self {
            name,
            section: top_key(&field.name).to_owned(),
            lines: with_defaults(lines(field), field),
            place: field.place.as_ref().map(FileLine::from),
            note,
            tags: only_tags(field),
        }
    }

    /// Describes a label that was `removed` from one section and `added` to the other.
    pub(super) fn of_moved_label(
        removed: &document::FieldChangeJson,
        added: &document::FieldChangeJson,
    ) -> Self {
        let mut edit = Self::of(added);
        let section = removed.name.split(' ').next().unwrap_or_default();
        if let (Some(old), Some(new)) = (&removed.old, &added.new) {
            edit.lines =
                if old == new { vec![value_text(added, new)] } else { replaced(added, old, new) };
        }
        if let Some(last) = edit.lines.last_mut() {
            *last = format!("{last} (moved from {section})");
        }
        edit.note = edit.note.or(Self::of(removed).note);
        edit
    }

    /// Returns the start of its name that related labels share: `labels` or `deploy.labels`.
    pub(super) fn stem(&self) -> Option<&str> {
        let (section, _) = self.name.split_once(' ')?;
        section.ends_with("labels").then_some(section)
    }

    /// Returns each line in parts, of which the old and the new values have their styles.
    pub(super) fn styled_lines(&self) -> Vec<Vec<(Style, &str)>> {
        let mut style = Style::Plain;
        let mut lines = Vec::new();
        for line in &self.lines {
            style = line_style(line, style);
            lines.push(match line.split(" → ").collect::<Vec<_>>()[..] {
                [old, new] if style == Style::Plain => {
                    vec![(Style::Old, old), (Style::Plain, " → "), (Style::New, new)]
                }
                _ => vec![(style, line.as_str())],
            });
        }
        lines
    }

    /// What its copies in other services and files have in common.
    pub(super) fn key(&self) -> (&str, &[String]) {
        (&self.name, &self.lines)
    }
}

/// Shortens a field name to its key in the service, or to its key under `deploy`.
pub(super) fn top_key(name: &str) -> &str {
    let from = if name.starts_with("deploy.") { "deploy.".len() } else { 0 };
    let end = name[from..].find(['.', ' ']).map_or(name.len(), |it| from + it);
    &name[..end]
}

/// Splits a field name such as `volumes /data source` into the mount's target and the option.
fn mount_option<'f>(field: &'f document::FieldChangeJson) -> Option<(&'f str, &'f str)> {
    let (_, mount) = field.path.split_once(".Mounts[")?;
    let (target, _) = mount.split_once("].")?;
    let option = field.name.strip_prefix("volumes ")?.strip_prefix(target)?.strip_prefix(' ')?;
    Some((target, option))
}

/// Describes the change of a field in at least one line.
fn lines(field: &document::FieldChangeJson) -> Vec<String> {
    match (&field.old, &field.new) {
        (Some(old), Some(new)) => replaced(field, old, new),
        (None, Some(new)) => whole(ADDED, field, new, &value_text(field, new)),
        (Some(old), None) => whole(REMOVED, field, old, &value_text(field, old)),
        (None, None) => vec!["changed".to_owned()],
    }
}

/// Adds the variables to an edit whose defaults give its new value.
fn with_defaults(mut lines: Vec<String>, field: &document::FieldChangeJson) -> Vec<String> {
    let names: Vec<_> = field.defaults.iter().map(|name| format!("${name}")).collect();
    if !names.is_empty()
        && let Some(last) = lines.last_mut()
    {
        *last = format!("{last} (default of {})", listed(&names));
    }
    lines
}

/// Describes the `removed` and `added` lines under one key of a file.
pub(super) fn of_lines(removed: &[String], added: &[String]) -> Vec<String> {
    match (removed, added) {
        ([], [new]) if new.is_empty() => vec![ADDED.to_owned()],
        ([old], []) if old.is_empty() => vec![REMOVED.to_owned()],
        ([], [new]) => marked(&format!("{ADDED}:"), new),
        ([old], []) => marked(&format!("{REMOVED}:"), old),
        ([old], [new]) if old == new => vec!["changed (hidden)".to_owned()],
        ([old], [new]) => changed_text(old, new),
        _ => removed
            .iter()
            .flat_map(|it| marked("-", it))
            .chain(added.iter().flat_map(|it| marked("+", it)))
            .collect(),
    }
}

fn value_text(field: &document::FieldChangeJson, value: &Value) -> String {
    // The comparison has `false` for a name without `=`. A literal `false` is a string.
    if field.path.contains(".Env[") && value.is_boolean() {
        return "(no value)".to_owned();
    }

    let text = written(&with_relative_source(field, value), field.unit);
    if field.hidden { with_short_masks(&text) } else { text }
}

/// Turns the source of a bind mount back into a relative path, if it is below the current directory.
fn with_relative_source(field: &document::FieldChangeJson, value: &Value) -> Value {
    let mut value = value.clone();
    let source =
        if field.path.ends_with("].Source") { Some(&mut value) } else { value.get_mut("Source") };
    if let Some(Value::String(path)) = source
        && path.starts_with('/')
    {
        let short = relative(path.as_str().into());
        if short.is_relative() && !short.starts_with("..") {
            *path = format!("./{}", short.display());
        }
    }
    value
}

/// Returns the style for a line of an edit. An indented line continues the one `above`.
fn line_style(line: &str, above: Style) -> Style {
    if ["+ ", NEW_VALUE, ADDED].iter().any(|it| line.starts_with(it)) {
        Style::New
    } else if ["- ", OLD_VALUE, REMOVED].iter().any(|it| line.starts_with(it)) {
        Style::Old
    } else if line.starts_with("  ") {
        above
    } else {
        Style::Plain
    }
}

/// Describes a value that is replaced by another.
fn replaced(field: &document::FieldChangeJson, old: &Value, new: &Value) -> Vec<String> {
    let text = |value: &Value| value_text(field, value);
    let before = text(old);
    let after = text(new);

    if field.hidden && is_starred(&before) && is_starred(&after) {
        return vec!["changed (hidden)".to_owned()];
    }
    if field.hidden && before == after {
        return vec![format!("{before} (what changed is hidden)")];
    }
    if before == after {
        return vec![changed_details(field, old, new)];
    }

    if field.order {
        return vec![format!("new order: {before} → {after}")];
    }
    if field.path == IMAGE {
        return vec![tags(&before, &after).unwrap_or_else(|| format!("{before} → {after}"))];
    }

    if let (Value::Array(old), Value::Array(new)) = (old, new)
        && !is_short(&before, &after)
    {
        let [old, new] = [old, new].map(|it| it.iter().map(text).collect::<Vec<_>>());
        let [old, new] = [&old, &new].map(|it| it.iter().map(String::as_str).collect::<Vec<_>>());
        return changed_items(&old, &new);
    }
    changed_text(&before, &after)
}

/// Describes the difference between two values whose texts are equal.
fn changed_details(field: &document::FieldChangeJson, old: &Value, new: &Value) -> String {
    let (Value::Object(old), Value::Object(new)) = (old, new) else {
        // The words of a command can be split in another way.
        return format!("{old} → {new}");
    };

    let mut changes = Vec::new();
    for (key, before) in old {
        if let Some(after) = new.get(key)
            && before != after
        {
            changes.push(format!("{} → {}", value_text(field, before), value_text(field, after)));
        }
    }
    if changes.is_empty() { "changed".to_owned() } else { changes.join(", ") }
}

/// Describes a value that is added or removed, and is written as `text`.
fn whole(what: &str, field: &document::FieldChangeJson, value: &Value, text: &str) -> Vec<String> {
    // The name has the numbers of a port, whose default mode is `ingress`, and the file of a secret.
    let is_in_name = value.is_object()
        && (text == "ingress"
            || field.name.rsplit(' ').next() == Some(text)
            || is_plain_attachment(value));
    if is_in_name {
        return vec![what.to_owned()];
    }
    marked(&format!("{what}:"), text)
}

/// Returns the lines of a text after a mark such as `+`. Empty lines are left out.
fn marked(mark: &str, text: &str) -> Vec<String> {
    let mut lines = text.lines().filter(|it| !it.trim().is_empty());
    let first = format!("{mark} {}", lines.next().unwrap_or(text));
    [first].into_iter().chain(lines.map(|it| format!("  {it}"))).collect()
}

/// Returns the operations that turn one list into another.
pub(super) fn operations(old: &[&str], new: &[&str]) -> Vec<DiffOp> {
    if old.len() + new.len() <= MAX_MATCHED {
        return steps(old, new);
    }

    // All between the common start and the common end counts as replaced.
    let start = old.iter().zip(new).take_while(|(old, new)| old == new).count();
    let rests = old[start..].iter().rev().zip(new[start..].iter().rev());
    let same = start + rests.take_while(|(old, new)| old == new).count();

    let old_len = old.len() - same;
    let new_len = new.len() - same;
    vec![DiffOp::Replace { old_index: start, old_len, new_index: start, new_len }]
}

/// Returns a line for each item that a list loses or gains.
fn changed_items(old: &[&str], new: &[&str]) -> Vec<String> {
    let mut lines = Vec::new();
    let mut steps = operations(old, new);
    steps.retain(|it| it.tag() != DiffTag::Equal);
    for step in &steps {
        match (&old[step.old_range()], &new[step.new_range()]) {
            ([old], [new]) if steps.len() == 1 || !is_short(old, new) => {
                lines.extend(changed_text(old, new));
            }
            (removed, added) => {
                lines.extend(removed.iter().flat_map(|it| marked("-", it)));
                lines.extend(added.iter().flat_map(|it| marked("+", it)));
            }
        }
    }
    lines
}

fn is_short(old: &str, new: &str) -> bool {
    old.chars().count() + new.chars().count() <= SHORT && !old.contains('\n') && !new.contains('\n')
}

/// Returns `old → new` for short texts, and else their changed lines or words.
fn changed_text(old: &str, new: &str) -> Vec<String> {
    let [old_lines, new_lines] = [old, new]
        .map(|it| it.lines().map(str::trim).filter(|it| !it.is_empty()).collect::<Vec<_>>());
    if old_lines.len().max(new_lines.len()) > 1 {
        return if old_lines == new_lines {
            vec!["only whitespace changed".to_owned()]
        } else {
            changed_items(&old_lines, &new_lines)
        };
    }

    if is_short(old, new) {
        return vec![format!("{old} → {new}")];
    }

    changed_words(old, new)
}

/// Returns an old and a new line for each run of changed words, with some words around it.
fn changed_words(old: &str, new: &str) -> Vec<String> {
    let [old, new] =
        [old, new].map(|it| it.split_inclusive([' ', ',', '&', ';']).collect::<Vec<_>>());
    let hunks = similar::group_diff_ops(operations(&old, &new), CONTEXT);
    let ends = hunks.iter().filter_map(|it| it.first().zip(it.last()));
    ends.flat_map(|(first, last)| {
        let old = excerpt(&old, first.old_range().start..last.old_range().end);
        let new = excerpt(&new, first.new_range().start..last.new_range().end);
        [format!("{OLD_VALUE}{old}"), format!("{NEW_VALUE}{new}")]
    })
    .collect()
}

/// Joins a range of words, with `…` in the place of the others.
fn excerpt(words: &[&str], range: Range<usize>) -> String {
    let start = if range.start > 0 { "…" } else { "" };
    let end = if range.end < words.len() { "…" } else { "" };
    format!("{start}{}{end}", words[range].concat().trim_end())
}

/// Shortens each mask to `***`.
pub(super) fn with_short_masks(text: &str) -> String {
    let mut short = String::with_capacity(text.len());
    for c in text.chars() {
        if c != '*' || !short.ends_with("***") {
            short.push(c);
        }
    }
    short
}

/// Returns whether a value only joins a network, under the name of the service. The field's name has the network.
fn is_plain_attachment(value: &Value) -> bool {
    let aliases = value.get("Aliases").and_then(Value::as_array);
    aliases.is_some_and(|it| it.len() == 1) && value.get("DriverOpts").is_none()
}

/// Returns whether a value is completely masked.
fn is_starred(text: &str) -> bool {
    text == SAVED_AS_HASH || (!text.is_empty() && text.chars().all(|it| it == '*'))
}

/// Returns the change of size, such as ` (27 → 37 bytes)`, or an empty string if it is equal or
/// unknown.
pub(super) fn sizes(field: &document::FieldChangeJson) -> String {
    let bytes = |it: &Option<Value>| it.as_ref().and_then(|it| it.get("bytes")?.as_u64());
    match (bytes(&field.old), bytes(&field.new)) {
        (Some(old), Some(new)) if old != new => format!(" ({old} → {new} bytes)"),
        _ => String::new(),
    }
}

/// Returns `name:old → new` if two images differ only in their tag or digest.
fn tags(old: &str, new: &str) -> Option<String> {
    let before = image::read(old).ok()?;
    let after = image::read(new).ok()?;
    if before.name() != after.name() {
        return None;
    }

    let name = before.familiar_name();
    let tag = |it: &image::Image| it.tag.as_ref().map_or("latest".to_owned(), |it| it.text.clone());
    let digest = |image: &image::Image| {
        let digest = image.digest.as_ref()?;
        Some(format!("{}…", digest.text.chars().take(DIGEST).collect::<String>()))
    };

    let old = tag(&before);
    let new = tag(&after);
    if old != new {
        return Some(format!("{name}:{old} → {new}"));
    }
    match (digest(&before), digest(&after)) {
        (Some(old), Some(new)) if old != new => Some(format!("{name}@{old} → {new}")),
        _ => None,
    }
}

/// Returns `old → new` if a field is an image that keeps its name, and gets another tag.
fn only_tags(field: &document::FieldChangeJson) -> Option<String> {
    if field.path != IMAGE {
        return None;
    }

    let old = image::read(field.old.as_ref()?.as_str()?).ok()?;
    let new = image::read(field.new.as_ref()?.as_str()?).ok()?;
    let before = &old.tag.as_ref()?.text;
    let after = &new.tag.as_ref()?.text;
    (old.name() == new.name() && before != after).then(|| format!("{before} → {after}"))
}

/// The number of characters shown of a digest: `sha256:` and 12 digits.
const DIGEST: usize = 19;

#[cfg(test)]
mod tests {
    use super::{changed_items, changed_text};

    #[test]
    fn every_changed_part_of_a_long_value_is_shown() {
        let command = |a: &str, b: &str| format!("run {a} {}{b} end", "same ".repeat(20));
        assert_eq!(
            changed_text(&command("-a", "info"), &command("-b", "debug")),
            [
                "old: run -a same same…",
                "new: run -b same same…",
                "old: …same same info end",
                "new: …same same debug end"
            ]
        );
    }

    #[test]
    fn a_script_in_a_list_shows_its_changed_lines() {
        let old = ["sh", "a\nb\nc\n"];
        let new = ["sh", "a\nc\nd\n"];
        assert_eq!(changed_items(&old, &new), ["- b", "+ d"]);
    }
}

//! Shows a changed field of a spec in the syntax of a stack file. This is used if the stack files don't have the edit.

use serde_json::Value;
use swarm_plan_core::plan::effect::Unit;
use swarm_plan_core::private::MASK;
use swarm_plan_project::change::settings::has_named_entries;
use swarm_plan_project::deploy::relativize_path;

use crate::output::diff::document::FieldChangeJson;
use crate::output::diff::report::line::{EditLine, LineKind, Mark, Slot};
use crate::output::diff::report::subject::ExistsIn;
use crate::output::diff::value::written;
use crate::output::watch::release::without_digest;

/// The start of the stand-in for a value that the deploy computes anew, as in `${new HASH}`.
const RENEWED: &str = "${new ";

/// Splits the name of a field, such as `environment LEVEL`, into its key and its item.
pub(super) fn key_and_item<'a>(field: &'a FieldChangeJson) -> (&'a str, Option<&'a str>) {
    match field.name.split_once(' ') {
        _ if field.path == "TaskTemplate.LogDriver.Name" => ("logging.driver", None),
        Some((key, item)) => (key, Some(item)),
        None => (&field.name, None),
    }
}

/// Returns the edit lines for a changed field of a spec, in the syntax of a stack file. Each records whether a part of
/// its values is masked.
pub(super) fn lines(field: &FieldChangeJson) -> Vec<EditLine> {
    let mut lines = formatted(field);
    for line in &mut lines {
        line.has_hidden_part = field.hidden || line.text().contains(MASK);
    }
    lines
}

/// Lays out the old and the new value of a changed field of a spec as lines of the report, such as
/// `~ environment: DEBUG=0 → 1`.
///
/// A field has a `key` such as `environment`, and may have an `item` below it, such as `DEBUG`. A `Slot` formats the
/// lines for a key, and puts its `prefix`, such as `DEBUG=`, before the values.
fn formatted(field: &FieldChangeJson) -> Vec<EditLine> {
    let (key, item) = key_and_item(field);
    let [old, new] =
        [&field.old, &field.new].map(|side| side.as_ref().map(|value| text(field, value)));
    let without_prefix = Slot { key, prefix: "" };

    // The content of a secret or config is never printed.
    if field.unit == Unit::Content {
        return vec![content(field)];
    }
    if field.order {
        return vec![without_prefix.line(Mark::Changed, "only the order has changed")];
    }
    // A name such as `app_${HASH}`, whose variable the deploy computes anew, has the stand-in `${new HASH}`. Put that
    // into words.
    if let Some((_, rest)) = new.as_ref().and_then(|it| it.split_once(RENEWED)) {
        let variable = rest.split('}').next().unwrap_or_default();
        let subject = item.map_or_default(|it| format!("{it} has "));
        let text = format!("{subject}new content, under a new value of {variable}");
        let kind = item.map_or(LineKind::Edit, |it| LineKind::Renewal { target: it.to_owned() });
        return vec![EditLine { kind, ..without_prefix.line(Mark::Changed, &text) }];
    }

    // Swarm adds a digest to each image. If the name or the tag has changed, leave the digests out as noise. If not,
    // the digest is the change, and the code below prints it.
    if let ("image", Some(old), Some(new)) = (key, &old, &new)
        && without_digest(old) != without_digest(new)
    {
        return without_prefix.edit(Some(without_digest(old)), Some(without_digest(new)));
    }

    // Variables, labels and options are written as `NAME=value`, and other items as `name: value`. The entries of
    // `networks` have names too, but they hold settings such as aliases instead of a value.
    let is_assignment = (has_named_entries(key) && key != "networks") || key.ends_with(".options");
    let prefix = match item {
        Some(item) if is_assignment => format!("{item}="),
        Some(item) => format!("{item}: "),
        None => String::new(),
    };
    let slot = Slot { key, prefix: &prefix };

    match (&field.old, &field.new, item) {
        // Both values are lists, such as the words of a command.
        (Some(Value::Array(old)), Some(Value::Array(new)), _) => {
            let [old, new] = [old, new]
                .map(|list| list.iter().map(|value| text(field, value)).collect::<Vec<_>>());
            let [old, new] =
                [&old, &new].map(|it| it.iter().map(String::as_str).collect::<Vec<_>>());
            slot.command(&old, &new)
        }
        // A whole command is added or removed. Without quotes or spaces in its words, it reads best as one line.
        (Some(Value::Array(words)), None, None) | (None, Some(Value::Array(words)), None)
            if matches!(key, "command" | "entrypoint") && words.iter().all(is_plain_word) =>
        {
            let words: Vec<_> = words.iter().filter_map(Value::as_str).collect();
            vec![slot.line(Mark::of(ExistsIn::of(old.as_ref(), new.as_ref())), &words.join(" "))]
        }
        // A whole item, such as a port or a mount, is added or removed.
        (Some(only), None, Some(item)) | (None, Some(only), Some(item)) if !is_assignment => {
            let mark = Mark::of(ExistsIn::of(old.as_ref(), new.as_ref()));
            vec![without_prefix.line(mark, &whole_item(item, only, &text(field, only)))]
        }
        // `old` and `new` are short texts, which omit some members of an object such as a port. If they look the same,
        // show the members that were added or changed. Without any, `edit(None, None)` just marks the key as changed.
        (Some(Value::Object(before)), Some(Value::Object(after)), _) if old == new => {
            let changed = after.iter().filter(|(name, it)| before.get(*name) != Some(it));
            let lines = changed.flat_map(|(name, new_value)| {
                let earlier = before.get(name).map(|old_value| text(field, old_value));
                slot.edit(earlier.as_deref(), Some(&text(field, new_value)))
            });
            let lines: Vec<_> = lines.collect();
            if lines.is_empty() { slot.edit(None, None) } else { lines }
        }
        // Other values that differ but are formatted alike are shown as JSON, unless they have a masked part.
        (Some(before), Some(after), _) if old == new && before != after && !field.hidden => {
            slot.edit(Some(&before.to_string()), Some(&after.to_string()))
        }
        _ => slot.edit(old.as_deref(), new.as_deref()),
    }
}

fn is_plain_word(word: &Value) -> bool {
    let needs_quotes = |it: char| it.is_whitespace() || "\"'\\".contains(it);
    word.as_str().is_some_and(|it| !it.is_empty() && !it.contains(needs_quotes))
}

/// Describes an item of a list, such as a mount or a port, whose value is written as `text`.
fn whole_item(item: &str, value: &Value, text: &str) -> String {
    if value.get("Type").is_some() && value.get("Target").is_some() {
        let source = value["Source"].as_str().filter(|it| !it.is_empty());
        let source = source.map_or_default(|it| short_path(it) + ":");
        let mode = if value["ReadOnly"] == true { ":ro" } else { "" };
        return format!("{source}{item}{mode}");
    }

    // The item has the numbers of a port, whose default mode is `ingress`, and the name of a network or a secret.
    let is_plain_attachment = value["Aliases"].as_array().is_some_and(|it| it.len() == 1)
        && value.get("DriverOpts").is_none();
    let says_nothing_more = text == "ingress" || item.ends_with(text) || is_plain_attachment;
    if says_nothing_more { item.to_owned() } else { format!("{item} ({text})") }
}

fn content(field: &FieldChangeJson) -> EditLine {
    let bytes = |side: &Option<Value>| side.as_ref().and_then(|value| value.get("bytes")?.as_u64());
    match (bytes(&field.old), bytes(&field.new)) {
        (Some(old), Some(new)) if old != new => {
            EditLine::replacement("content", "", &old.to_string(), &format!("{new} bytes"))
        }
        _ => EditLine::without_value(Mark::Changed, "content"),
    }
}

fn text(field: &FieldChangeJson, value: &Value) -> String {
    match value {
        // The comparison has `false` for a name without `=`. A literal `false` is a string.
        Value::Bool(_) if field.path.contains(".Env[") => "(no value)".to_owned(),
        Value::String(path) if field.path.ends_with("].Source") => short_path(path),
        _ => written(value, field.unit),
    }
}

/// Turns the source of a bind mount back into a relative path, if it is below the current directory.
fn short_path(path: &str) -> String {
    let short = relativize_path(path.into());
    let is_below = path.starts_with('/') && short.is_relative() && !short.starts_with("..");
    if is_below { format!("./{}", short.display()) } else { path.to_owned() }
}

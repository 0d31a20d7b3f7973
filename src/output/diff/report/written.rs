//! Shows edits as the user wrote them. Their values pass through the same masks as those of the specs.

use serde_json::Value;
use swarm_plan_core::plural::format_count;
use swarm_plan_core::private::MASK;
use swarm_plan_core::secret::with_joined_lines;
use swarm_plan_core::value::interpolation;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::framework::change::{WrittenEdit, WrittenLine};
use swarm_plan_project::change::settings::{self, Setting, SettingEdit, SettingValue};

use crate::output::diff::report::line::{EditLine, Mark, Slot, ValueKind};
use crate::output::diff::report::subject::ExistsIn;

/// The keys that a mask knows how to search, each with a path of the Engine API that has such values.
const MASKED_KEYS: [(&str, &str); 14] = [
    ("image", "ContainerSpec.Image"),
    ("environment", "Env["),
    ("labels", "Labels["),
    ("deploy.labels", "Labels["),
    ("command", "ContainerSpec.Args"),
    ("entrypoint", "ContainerSpec.Command"),
    ("healthcheck.test", "Healthcheck.Test"),
    ("healthcheck", ""),
    ("logging", "Options["),
    ("networks", "DriverOpts["),
    ("volumes", "Options["),
    ("sysctls", "Options["),
    ("extra_hosts", ""),
    ("security_opt", ""),
];

/// The keys that describe a new service.
const KEYS_OF_NEW_SERVICE: [&str; 5] =
    ["image", "deploy.mode", "deploy.replicas", "ports", "volumes"];

/// The two places in which a service can have labels.
const LABEL_KEYS: [&str; 2] = ["labels", "deploy.labels"];

/// Returns the report's lines for one edit of a stack file, with its old and new value masked.
pub(super) fn lines(edit: &SettingEdit, mask: &Mask) -> Vec<EditLine> {
    // Record whether each side has a secret or a variable, because the masked lines may not show that.
    let [removed, added] = [edit.old, edit.new].map(|side| {
        let Some(setting) = side else { return ValueKind::Plain };
        sensitivity(setting, &masked(setting, &edit.key, edit.name.unwrap_or_default(), mask))
    });

    let mut lines = formatted(edit, mask);
    for line in &mut lines {
        line.removed = removed;
        line.added = added;
        line.has_hidden_part =
            removed.max(added) == ValueKind::Secret || line.text().contains(MASK);
    }
    lines
}

/// Says whether a `setting` contains a secret, a variable such as `${TAG}`, or only plain text. `shown` is its masked
/// form. A list or a mapping gets the kind of its most sensitive item.
fn sensitivity(setting: &Setting, shown: &Value) -> ValueKind {
    let kind = match (&setting.value, shown) {
        // Assume that a text which masking has changed has a secret.
        (SettingValue::Text(text), Value::String(shown)) if text != shown => {
            Some(ValueKind::Secret)
        }
        (SettingValue::Text(text), _) => {
            let uses = interpolation::substitute(text, &|_| None).uses;
            (!uses.is_empty()).then_some(ValueKind::Variable)
        }
        (SettingValue::List(items), Value::Array(shown)) => {
            items.iter().zip(shown).map(|(item, shown)| sensitivity(item, shown)).max()
        }
        (SettingValue::Map(entries), _) => {
            entries.iter().map(|(name, it)| sensitivity(it, &shown[name])).max()
        }
        _ => None,
    };
    kind.unwrap_or_default()
}

/// Masks the values of an edit, and lays them out.
///
/// `edit.name` is set for a named entry, such as `DEBUG` under `environment`. The values then follow a prefix such as
/// `DEBUG=`. A `Slot` formats the lines for a key and a prefix, and `flow` puts a value on one line, in YAML's flow
/// style.
fn formatted(edit: &SettingEdit, mask: &Mask) -> Vec<EditLine> {
    let key = mask.redact(&edit.key);
    if !settings::is_harmless(&edit.key) && engine_path(&edit.key).is_none() {
        // The value could be a secret, and the mask doesn't know how to search this key, so show only the key.
        return vec![EditLine::without_value(Mark::of(ExistsIn::of(edit.old, edit.new)), &key)];
    }

    let shown = |setting: &Setting| masked(setting, &edit.key, edit.name.unwrap_or_default(), mask);
    let [old, new] = [edit.old, edit.new].map(|it| it.map(shown));
    // Both values are lists, such as the words of a command.
    if let (Some(Value::Array(old)), Some(Value::Array(new)), None) = (&old, &new, edit.name) {
        let [old, new] = [old, new].map(|it| it.iter().map(flow).collect::<Vec<_>>());
        let [old, new] = [&old, &new].map(|it| it.iter().map(String::as_str).collect::<Vec<_>>());
        return Slot { key: &key, prefix: "" }.command(&old, &new);
    }

    let Some(name) = edit.name.map(|it| mask.redact(it)) else {
        let [old, new] = [old, new].map(|it| it.as_ref().map(flow));
        return Slot { key: &key, prefix: "" }.edit(old.as_deref(), new.as_deref());
    };

    // These entries have options, not a value, as in `backend {aliases: [db]}`.
    let is_attachment = matches!(edit.key.as_str(), "networks" | "depends_on");
    let prefix = format!("{name}{}", if is_attachment { " " } else { "=" });
    // A name without a value stands alone, as in `- DEBUG`.
    if [&old, &new].into_iter().flatten().any(Value::is_null) {
        let entry =
            |it: Value| if it.is_null() { name.clone() } else { prefix.clone() + &flow(&it) };
        let [old, new] = [old, new].map(|it| it.map(entry));
        return Slot { key: &key, prefix: "" }.edit(old.as_deref(), new.as_deref());
    }
    let [old, new] = [old, new].map(|it| it.as_ref().map(flow));
    Slot { key: &key, prefix: &prefix }.edit(old.as_deref(), new.as_deref())
}

/// Replaces the `edits` of labels that only move between `labels` and `deploy.labels` with a line such as "3 labels
/// moved to deploy.labels". Each label would otherwise appear twice, as removed and as added.
///
/// Returns at most one line for each direction.
pub(super) fn take_moved_labels(edits: &mut Vec<SettingEdit>) -> Vec<EditLine> {
    let mut lines = Vec::new();
    for [from, to] in [LABEL_KEYS, [LABEL_KEYS[1], LABEL_KEYS[0]]] {
        let is_moved = |removed: &SettingEdit, added: &SettingEdit| {
            (removed.key == from && removed.new.is_none())
                && (added.key == to && added.old.is_none())
                && (removed.name, removed.old) == (added.name, added.new)
        };
        let moved = edits.iter().filter(|it| edits.iter().any(|added| is_moved(it, added)));
        let names: Vec<_> = moved.map(|it| it.name).collect();

        if !names.is_empty() {
            edits.retain(|it| !(LABEL_KEYS.contains(&it.key.as_str()) && names.contains(&it.name)));
            let text = format!("{} moved to {to}", format_count(names.len(), "label"));
            lines.push(EditLine::new(Mark::Changed, from, &text));
        }
    }
    lines
}

/// Returns the lines that describe a new service.
pub(super) fn of_new_service(service: &Setting, mask: &Mask) -> Vec<EditLine> {
    let edits =
        KEYS_OF_NEW_SERVICE.iter().flat_map(|key| settings::edits(key, None, service.at(key)));
    let is_default = |edit: &SettingEdit| {
        let text = edit.new.map_or_default(Setting::texts);
        matches!(
            (edit.key.as_str(), &text[..]),
            ("deploy.mode", ["replicated"]) | ("deploy.replicas", ["1"])
        )
    };
    edits.filter(|it| !is_default(it)).flat_map(|it| lines(&it, mask)).collect()
}

/// Returns the report's lines for an edit that could only be compared as text, such as a line of a template. `keys` are
/// the YAML keys between the service or other object and the edited lines, such as `deploy` and `replicas`.
pub(super) fn of_text(edit: &WrittenEdit, keys: &[String], mask: &Mask) -> Vec<EditLine> {
    // The merge key `<<` changes the mapping that it is in, so name that mapping.
    let keys: Vec<_> = keys.iter().map(String::as_str).filter(|it| *it != "<<").collect();
    let key = if keys.is_empty() { "a line".to_owned() } else { mask.redact(&keys.join(".")) };
    let values = |lines: &[WrittenLine]| -> Option<Vec<String>> {
        lines.iter().map(|it| Some(mask.values(it.value.as_ref()?))).collect()
    };

    let slot = Slot { key: &key, prefix: "" };
    match (values(&edit.removed).as_deref(), values(&edit.added).as_deref()) {
        (Some([old]), Some([new])) => slot.edit(Some(old), Some(new)),
        (Some(removed), Some(added)) => {
            let removed = removed.iter().map(|it| slot.line(Mark::Removed, it));
            removed.chain(added.iter().map(|it| slot.line(Mark::Added, it))).collect()
        }
        // A line has no value if its key could hold a secret. Only say that the key has changed.
        _ => vec![EditLine::without_value(Mark::Changed, &key)],
    }
}

fn engine_path(key: &str) -> Option<&'static str> {
    let is_under = |parent: &str| {
        key.strip_prefix(parent).is_some_and(|rest| rest.is_empty() || rest.starts_with('.'))
    };
    MASKED_KEYS.iter().find(|(it, _)| is_under(it)).map(|(_, path)| *path)
}

/// Returns the setting at `key` with its secrets masked. `name` is that of its variable, label or option.
///
/// Masks know fields by their paths in the Engine API, so the key is translated first. A reference such as
/// `${DB_PASSWORD}` is no secret, and is restored afterwards.
///
/// Masking replaces characters with stars, so the `with_…` functions can compare the original with its `starred` form
/// to restore line breaks and references.
fn masked(setting: &Setting, key: &str, name: &str, mask: &Mask) -> Value {
    let path = engine_path(key).unwrap_or_default();
    match &setting.value {
        SettingValue::Empty => Value::Null,
        SettingValue::Text(text) if settings::is_command(key) => {
            // Docker splits a `command` or `entrypoint` at line breaks as at spaces, so `-pSECRET` on its own line is
            // still an argument of the program above it. Join the lines for the mask. The test of a health check stays
            // as it is, because a shell runs it, for which each line is a command.
            let line =
                if key.starts_with("healthcheck") { text.clone() } else { with_joined_lines(text) };
            let starred = with_line_breaks(text, &line, &masked_line(&line, path, mask));
            // Show `${DB_PASSWORD}` again, and also `$$DB_PASSWORD`, which refers to a variable of the container.
            with_shell_variables(text, &with_variables_restored(text, &starred, name, mask)).into()
        }
        SettingValue::Text(text) => {
            // The last part of a key such as `logging.options.splunk-token` names the value, and can mark it as a
            // secret.
            let name =
                if name.is_empty() && key.contains(".options.") { last_key(key) } else { name };
            let starred = mask.value(path, name, &text.as_str().into());
            with_variables_restored(text, starred.as_str().unwrap_or_default(), name, mask).into()
        }
        SettingValue::List(items) if settings::is_command(key) => {
            // Mask the words together, because `--password` makes the next word a secret.
            let words: Vec<_> = items.iter().map(|it| it.texts().concat()).collect();
            let words: Vec<_> = words.iter().map(String::as_str).collect();
            let starred = masked_words(&words, path, mask);
            words
                .iter()
                .zip(starred)
                .map(|(word, it)| {
                    with_shell_variables(word, &with_variables_restored(word, &it, "", mask))
                })
                .collect()
        }
        SettingValue::List(items) => items.iter().map(|it| masked(it, key, name, mask)).collect(),
        SettingValue::Map(entries) => entries
            .iter()
            .map(|(name, it)| (mask.redact(name), masked(it, &format!("{key}.{name}"), name, mask)))
            .collect(),
    }
}

fn last_key(key: &str) -> &str {
    key.rsplit('.').next().unwrap_or(key)
}

/// Masks a command that is one string, and keeps its spaces.
fn masked_line(line: &str, path: &str, mask: &Mask) -> String {
    let words: Vec<_> = line.split(' ').filter(|it| !it.is_empty()).collect();
    let mut masked = masked_words(&words, path, mask).into_iter();
    let pieces = line.split(' ').map(|it| if it.is_empty() { None } else { masked.next() });
    pieces.map(Option::unwrap_or_default).collect::<Vec<_>>().join(" ")
}

/// Puts the line breaks of a `command` back into the `starred` form of its `joined` lines.
fn with_line_breaks(command: &str, joined: &str, starred: &str) -> String {
    let characters = joined.char_indices().zip(starred.chars());
    characters
        .map(|((at, _), it)| if command.as_bytes()[at] == b'\n' { '\n' } else { it })
        .collect()
}

/// Masks the words of a command. A secret can be one word, or span several.
fn masked_words(words: &[&str], path: &str, mask: &Mask) -> Vec<String> {
    let one_by_one = mask.value(path, "", &words.into());
    let together = mask.value(path, "", &vec![words.join(" ")].into());

    let mut together = together[0].as_str().unwrap_or_default().chars();
    let mut masked = Vec::new();
    for word in one_by_one.as_array().into_iter().flatten().filter_map(Value::as_str) {
        let hide = |own: char| if together.next() == Some('*') { '*' } else { own };
        masked.push(word.chars().map(hide).collect());
        together.next();
    }
    masked
}

/// Restores the variable references of `text` in its masked form `starred`, in which stars replace the characters of
/// secrets. `${DB_PASSWORD}` is no secret, and the reader needs it to understand the edit.
///
/// A default can be one, as in `${DB_PASSWORD:-hunter2}`. It is masked if the name of the variable or the `name` of the
/// setting suggests that.
fn with_variables_restored(text: &str, starred: &str, name: &str, mask: &Mask) -> String {
    let is_name_char = |it: char| it.is_ascii_alphanumeric() || it == '_';
    // Without braces, only an upper-case name counts, because a password can start with `$` too.
    let is_bare_variable = text.strip_prefix('$').is_some_and(|variable| {
        variable.starts_with(|character: char| character.is_ascii_uppercase())
            && variable
                .chars()
                .all(|character| is_name_char(character) && !character.is_ascii_lowercase())
    });
    if is_bare_variable {
        return text.to_owned();
    }

    let mut shown: Vec<char> = starred.chars().collect();
    // Characters are restored by position, which only works if masking has kept the length.
    if shown.len() != text.chars().count() {
        return starred.to_owned();
    }

    // The byte and character offsets of the previous variable, so that the text is only counted once.
    let mut previous_offsets = (0, 0);
    // `$${` is an escaped dollar sign, and starts no variable.
    for (start, _) in text.match_indices("${").filter(|(at, _)| !text[..*at].ends_with('$')) {
        let Some((inside, _)) = text[start + 2..].split_once('}') else { break };
        // In `${TAG:-1}`, the variable is `TAG`, the operator is `:-`, and the default is `1`.
        let (variable, rest) =
            inside.split_at(inside.find(|it| !is_name_char(it)).unwrap_or(inside.len()));
        let default = rest.trim_start_matches(':').trim_start_matches(['-', '?', '+']);
        let operator = &rest[..rest.len() - default.len()];

        // Mask a value as that of an environment variable, whose path in a spec has `Env[`.
        let hide = |text: Value, name| mask.value("Env[", name, &text);
        // The text in `${TOKEN:?set the token}` is an error message, and no value. With a `-` it can be one, because
        // Docker reads `${V:?a-b}` as the variable `V:?a` with the default `b`.
        let is_message = operator.contains('?') && !default.contains('-');
        let default = if is_message {
            mask.starred_prose(default).into()
        } else if operator.contains('+') {
            // The text in `${TOKEN:+,uploads}` is used if the variable is set, so it is no value of the variable.
            hide(default.into(), name)
        } else {
            hide(hide(default.into(), variable), name)
        };
        let default = default.as_str().unwrap_or_default();

        let (bytes, characters) = previous_offsets;
        let at = characters + text[bytes..start].chars().count();
        previous_offsets = (start, at);
        // Write `${NAME:-` over the stars, and then the default and the closing brace.
        let opening = format!("${{{variable}{operator}");
        let default_at = at + opening.len();
        shown.iter_mut().skip(at).zip(opening.chars()).for_each(|(old, new)| *old = new);
        for (old, new) in shown.iter_mut().skip(default_at).zip(default.chars().chain(['}'])) {
            // A default can only gain stars here, so what the first masking hid stays hidden. A message is written over
            // the stars.
            if is_message || matches!(new, '*' | '}') {
                *old = new;
            }
        }
    }
    shown.into_iter().collect()
}

/// Unmasks the parts of a `command` that only refer to a variable of the container, as `$$DB_PASSWORD` does. `starred`
/// is the command with a `*` for each character of a secret.
fn with_shell_variables(command: &str, starred: &str) -> String {
    let is_reference = |text: &str| {
        let name = text.trim_matches(['\\', '"']).strip_prefix("$$").unwrap_or_default();
        let name = name.strip_circumfix('{', '}').unwrap_or(name);
        // A password can start with `$` too, so only an upper-case name with an underscore counts.
        name.contains('_') && name.chars().all(|it| it.is_ascii_uppercase() || it == '_')
    };
    // Characters are restored by position, which only works if masking has kept the length.
    if command.chars().count() != starred.chars().count() {
        return starred.to_owned();
    }

    let pairs: Vec<_> = command.chars().zip(starred.chars()).collect();
    let runs = pairs.chunk_by(|(_, one), (_, next)| (*one == '*') == (*next == '*'));
    runs.map(|run| {
        let (original, shown): (String, String) = run.iter().copied().unzip();
        if is_reference(&original) { original } else { shown }
    })
    .collect()
}

/// Formats a value in YAML's flow style, without quotes.
fn flow(value: &Value) -> String {
    match value {
        Value::String(text) if text.is_empty() => "\"\"".to_owned(),
        Value::String(text) => text.clone(),
        Value::Array(items) => {
            format!("[{}]", items.iter().map(flow).collect::<Vec<_>>().join(", "))
        }
        Value::Object(entries) => {
            let entries: Vec<_> =
                entries.iter().map(|(key, it)| format!("{key}: {}", flow(it))).collect();
            format!("{{{}}}", entries.join(", "))
        }
        other => other.to_string(),
    }
}

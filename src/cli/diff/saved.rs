//! `diff --output` and `diff --check`: saves the changes, and later verifies that a deploy would
//! still make them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use serde_json::Value;
use swarm_plan_core::source::read_json;
use swarm_plan_core::value::shell;
use termcolor::NoColor;

use crate::cli::diff::arguments::Arguments;
use crate::cli::error::Error;
use crate::cli::error::shown;
use crate::cli::{terminal, write};
use crate::deploy;
use crate::output::{Overview, PlanFormat, Reviewed, StackChange, View};
use crate::secrecy::mask::stream;

/// Verifies the changes in `document` against those of `--check`, and then writes them atomically to
/// `--output`. Returns `false`, after saying why, if they differ.
pub(super) fn check_and_save(args: &Arguments, document: &str) -> Result<bool, Error> {
    if let Some(path) = &args.check {
        let differences = differences(path, document)?;
        for difference in &differences {
            terminal::complain(difference);
        }
        if !differences.is_empty() {
            return Ok(false);
        }
    }

    if let Some(path) = &args.output {
        write::private(path, document)?;
    }
    Ok(true)
}

/// Returns a tip if the name of the `--output` file shows that the user expects the report in it.
pub(super) fn tip_for_report(args: &Arguments) -> Option<String> {
    let path = args.output.as_ref()?;
    let format = match path.extension()?.to_ascii_lowercase().to_str()? {
        "html" | "htm" => "--format html ",
        "md" | "markdown" => "--format markdown ",
        "txt" | "log" => "",
        _ => return None,
    };
    Some(format!(
        "`--output` saves JSON for a later `--check`; to write the report to a file, use `{format}> {}` instead",
        shell::word(&path.to_string_lossy())
    ))
}

/// Returns a message for each difference between the saved changes and the current ones.
fn differences(path: &Path, document: &str) -> Result<Vec<String>, Error> {
    let text = deploy::read_text(path)?;
    let no_changes = |why: &str| {
        let text = format!("{} was not written by `diff --output`{why}", shown(path));
        Error::usage(text)
    };
    let saved: Value = read_json(&text).map_err(|it| no_changes(&format!(": {it}")))?;
    let now: Value = serde_json::from_str(document).unwrap_or_default();
    if saved["schema"] != now["schema"] {
        return Err(no_changes(""));
    }

    if now["stacks"].is_array() {
        Ok(differences_of_several(&saved, &now))
    } else {
        Ok(differences_of_stack(&saved, &now))
    }
}

fn differences_of_several(saved: &Value, now: &Value) -> Vec<String> {
    let saved = stacks_by_name(saved);
    let now = stacks_by_name(now);
    if saved.keys().ne(now.keys()) {
        return vec!["the saved changes are for other stacks".to_owned()];
    }

    let mut messages = Vec::new();
    for (saved, now) in saved.values().zip(now.values()) {
        let name = now["name"].as_str().unwrap_or_default();
        let differences = differences_of_stack(&saved["diff"], &now["diff"]);
        messages.extend(differences.iter().map(|it| format!("{name}: {it}")));
    }
    messages
}

/// Returns the stacks of a document, by their name and files.
fn stacks_by_name(document: &Value) -> BTreeMap<String, &Value> {
    let stacks = document["stacks"].as_array().into_iter().flatten();
    stacks.map(|it| (format!("{} {}", it["name"], it["files"]), it)).collect()
}

/// Says how the JSON diff of a stack differs from the saved one: in the versions of services, or else in its steps.
fn differences_of_stack(saved: &Value, now: &Value) -> Vec<String> {
    let mut messages = Vec::new();
    let names = |diff: &Value| -> BTreeSet<String> {
        diff["versions"].as_object().into_iter().flat_map(|it| it.keys().cloned()).collect()
    };

    for name in names(saved).union(&names(now)) {
        let was = &saved["versions"][name];
        let is = &now["versions"][name];
        let text = match (was.as_u64(), is.as_u64()) {
            (was, is) if was == is => continue,
            (Some(was), Some(is)) => {
                format!("service {name} was updated after the changes were saved ({was} → {is})")
            }
            (None, _) => format!("service {name} was created after the changes were saved"),
            (_, None) => format!("service {name} was removed after the changes were saved"),
        };
        messages.push(text);
    }

    if messages.is_empty() && without_messages(&saved["steps"]) != without_messages(&now["steps"]) {
        messages.push("the deploy no longer makes the saved changes".to_owned());
    }
    messages
}

/// Removes the messages from the steps, because their wording can change between releases.
fn without_messages(steps: &Value) -> Value {
    const MESSAGE_KEYS: [&str; 4] = ["halt", "message", "note", "notes"];
    match steps {
        Value::Array(items) => items.iter().map(without_messages).collect(),
        Value::Object(map) => {
            let facts = map.iter().filter(|(key, _)| !MESSAGE_KEYS.contains(&key.as_str()));
            // The values of a field are user data, and can have keys such as `message`.
            let inner = |key: &str, it: &Value| {
                if matches!(key, "old" | "new") { it.clone() } else { without_messages(it) }
            };
            facts.map(|(key, it)| (key.clone(), inner(key, it))).collect()
        }
        other => other.clone(),
    }
}

/// Returns the document for the changes of several stacks, whose reports are JSON.
pub(super) fn of_several(stacks: &[StackChange]) -> Result<String, Error> {
    let mut text = NoColor::new(Vec::new());
    Overview { stacks }.write(PlanFormat::Json, View::default(), &mut text)?;
    Ok(stream::without_secrets(&String::from_utf8_lossy(text.get_ref())).into_owned())
}

/// Returns the document for the changes of one stack.
pub(super) fn of_one(comparison: &Reviewed) -> Result<String, Error> {
    let mut text = NoColor::new(Vec::new());
    comparison.show(PlanFormat::Json, View::default(), &mut text)?;
    Ok(stream::without_secrets(&String::from_utf8_lossy(text.get_ref())).into_owned())
}

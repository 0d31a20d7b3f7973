//! `diff --output` and `diff --check`: saves the changes, and later verifies that a deploy would
//! still make them.
//!
//! Start at `check_and_save`. `changes` compares the saved changes with the current ones, and `names` restores the
//! saved stack names beforehand. `masked_value` reads the masks in the file, and `hidden_values` hashes what they hide,
//! together with what `new_objects` collects.

mod changes;
mod hidden_values;
mod masked_value;
mod names;
mod new_objects;

pub(super) use new_objects::NewObjects;

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};

use serde::Deserialize;
use serde_json::Value;
use swarm_plan_core::source::read_json;
use swarm_plan_core::value::shell;
use swarm_plan_lint::masking::escape::write_json;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::deploy;
use termcolor::NoColor;

use crate::cli::diff::arguments::Arguments;
use crate::cli::diff::saved::changes::{Counterparts, OTHER_CHANGES, SavedComparison, SavedDiff};
use crate::cli::diff::saved::hidden_values::HiddenValuesHash;
use crate::cli::diff::saved::new_objects::items;
use crate::cli::error::{Error, path_for_display};
use crate::cli::{terminal, write};
use crate::output::{ComparedChange, ComparedStack, JsonShape};
use crate::review::comparison::{Comparison, ReviewedComparison};

/// The file of `--check`.
pub(super) struct SavedChanges {
    path: PathBuf,
    document: Value,
}

impl SavedChanges {
    /// Reads the file once, because it can be a pipe. Fails if it is not JSON.
    pub(super) fn read(path: &Path) -> Result<Self, Error> {
        let text = deploy::read_text(path)?;
        let document =
            read_json(&text).map_err(|it| not_saved_changes(path, &format!(": {it}")))?;
        Ok(Self { path: path.to_owned(), document })
    }
}

fn not_saved_changes(path: &Path, why: &str) -> Error {
    Error::usage(format!("{} was not written by `diff --output`{why}", path_for_display(path)))
}

/// The current changes in the forms that `--check` needs. Each list has one item for each stack.
#[derive(Default)]
pub(super) struct CurrentChanges {
    /// The form that `--output` saves.
    pub masked: Vec<ComparedStack>,
    /// The form with the real values, which is only compared.
    pub unmasked: Vec<ComparedStack>,
    pub new_objects: Vec<NewObjects>,
}

/// The [`CurrentChanges`] as JSON.
struct CurrentDocuments {
    /// The text that `--output` saves.
    masked: String,
    /// The real values, with what is sent for new objects.
    unmasked: Value,
}

/// Verifies the changes of the `stacks` against the `expected` ones of `--check`, and then writes them atomically to
/// `--output`. Returns `false`, after saying why, if they differ.
pub(super) fn check_and_save(
    args: &Arguments,
    expected: Option<SavedChanges>,
    stacks: CurrentChanges,
    shape: JsonShape,
) -> Result<bool, Error> {
    // If Docker rejects the only stack, there is nothing to save, and the report says why.
    if shape == JsonShape::OneStack && stacks.masked.is_empty() {
        return Ok(true);
    }

    let document = &render(stacks, shape)?;
    if let Some(expected) = expected {
        let differences = differences_from_saved(expected, document)?;
        for difference in &differences {
            terminal::complain(difference);
        }
        if !differences.is_empty() {
            return Ok(false);
        }
    }

    if let Some(path) = &args.output {
        write::output(path, &with_hash_of_hidden_values(document)?)?;
    }
    Ok(true)
}

/// Returns the text that `diff --output` saves: the masked `document`, with a hash of the new values that it does not
/// show, if there are any. All masks look alike, so `--check` needs the hash to notice a changed secret.
fn with_hash_of_hidden_values(document: &CurrentDocuments) -> io::Result<String> {
    let mut masked: Value = serde_json::from_str(&document.masked)?;

    // Comparing the document with itself collects its hidden values, in the same way as a later `--check` does.
    let has_hash = true;
    let mut comparison = SavedComparison::new(has_hash);
    differences(
        &Counterparts { saved: &masked, masked: &masked, unmasked: &document.unmasked },
        &mut comparison,
    )?;
    if comparison.hidden_values.is_empty() {
        return Ok(document.masked.clone());
    }

    masked[hidden_values::FIELD] =
        serde_json::to_value(HiddenValuesHash::new(comparison.hidden_values)?)?;
    let mut text = NoColor::new(Vec::new());
    write_json(&mut text, &masked)?;
    String::from_utf8(text.into_inner()).map_err(io::Error::other)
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

/// Implements `diff --check`: returns a message for each difference between the changes that `--output` saved at `path`
/// and the current ones in `document`. Fails if the file is not such a saved diff.
///
/// `document` has the current changes as JSON in two forms: masked, as `--output` would save them, and with the real
/// values, which must not be printed.
fn differences_from_saved(
    SavedChanges { path, document: saved }: SavedChanges,
    document: &CurrentDocuments,
) -> Result<Vec<String>, Error> {
    let not_a_saved_diff = || not_saved_changes(&path, "");
    let masked: Value = serde_json::from_str(&document.masked).unwrap_or_default();
    let hash = Option::<HiddenValuesHash>::deserialize(&saved[hidden_values::FIELD])
        .map_err(|_| not_a_saved_diff())?;
    let saved = as_one_of_several(&saved, &masked).unwrap_or(saved);
    // `schema` names the kind and the version of the document, so this rejects other JSON files.
    if saved["schema"] != masked["schema"] {
        return Err(not_a_saved_diff());
    }

    // Under another stack name, every object would differ, so report only that.
    if let Some(name) = saved["stack"].as_str().filter(|it| masked["stack"] != *it) {
        return Ok(vec![format!(
            "the changes were saved for a stack named `{name}`; to use that name, add `-s {}`",
            shell::word(name)
        )]);
    }

    let documents = Counterparts { saved: &saved, masked: &masked, unmasked: &document.unmasked };
    let mut comparison = SavedComparison::new(hash.is_some());
    // Serde's message could quote a secret.
    let mut messages = differences(&documents, &mut comparison).map_err(|_| not_a_saved_diff())?;
    if messages.is_empty()
        && let Some(difference) = hash.and_then(|it| it.difference(comparison.hidden_values))
    {
        messages.push(format!("{OTHER_CHANGES}: {difference}"));
    }
    Ok(messages)
}

fn differences(
    documents: &Counterparts<Value>,
    comparison: &mut SavedComparison,
) -> serde_json::Result<Vec<String>> {
    if documents.masked["stacks"].is_array() {
        differences_of_several(documents, comparison)
    } else {
        differences_of_stack(documents, comparison)
    }
}

/// Gives the `saved` diff of a repository's only stack the shape of the `current` document, if that has several stacks.
fn as_one_of_several(saved: &Value, current: &Value) -> Option<Value> {
    let is_same =
        |it: &&Value| it["name"] == saved["stack"] && it["diff"]["schema"] == saved["schema"];
    let mut stack = current["stacks"].as_array()?.iter().find(is_same)?.clone();
    stack["diff"] = saved.clone();
    Some(serde_json::json!({"schema": current["schema"], "stacks": [stack]}))
}

/// Implements `diff --check` for documents with several stacks: returns the differences between the saved and the
/// current changes, each after the name of its stack. If the stacks themselves differ, one message says so instead.
fn differences_of_several(
    documents: &Counterparts<Value>,
    comparison: &mut SavedComparison,
) -> serde_json::Result<Vec<String>> {
    let saved = stack_indexes(documents.saved);
    let mut now = stack_indexes(documents.masked);
    // A later release can discover more stacks. An unchanged one adds nothing to what was reviewed.
    now.retain(|key, index| {
        saved.contains_key(key) || documents.masked["stacks"][*index]["state"] != "unchanged"
    });
    if saved.keys().ne(now.keys()) {
        return Ok(vec!["the saved changes are for other stacks".to_owned()]);
    }

    let mut messages = Vec::new();
    for (saved, now) in saved.into_values().zip(now.into_values()) {
        let differences = differences_of_stack(
            &Counterparts {
                saved: &documents.saved["stacks"][saved]["diff"],
                masked: &documents.masked["stacks"][now]["diff"],
                unmasked: &documents.unmasked["stacks"][now]["diff"],
            },
            comparison,
        )?;
        let name = documents.masked["stacks"][now]["name"].as_str().unwrap_or_default();
        messages.extend(differences.iter().map(|it| format!("{name}: {it}")));
    }
    Ok(messages)
}

/// Returns the index of each stack in a document, by its name and files. Staging and production can share both, so
/// the key also counts the earlier stacks that do.
fn stack_indexes(document: &Value) -> BTreeMap<(String, usize), usize> {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    let mut indexes = BTreeMap::new();
    for (index, stack) in document["stacks"].as_array().into_iter().flatten().enumerate() {
        let key = format!("{} {}", stack["name"], stack["files"]);
        let count = counts.entry(key.clone()).or_default();
        indexes.insert((key, *count), index);
        *count += 1;
    }
    indexes
}

fn differences_of_stack(
    diffs: &Counterparts<Value>,
    comparison: &mut SavedComparison,
) -> serde_json::Result<Vec<String>> {
    Ok(comparison.differences(&Counterparts {
        saved: &SavedDiff::deserialize(diffs.saved)?,
        masked: &SavedDiff::deserialize(diffs.masked)?,
        unmasked: &SavedDiff::deserialize(diffs.unmasked)?,
    }))
}

/// Returns the comparison as `--show-secrets` would show it.
pub(super) fn unmasked<'a>(reviewed: &ReviewedComparison<'a>) -> ReviewedComparison<'a> {
    ReviewedComparison {
        comparison: Comparison { hidden: None, ..reviewed.comparison },
        ..*reviewed
    }
}

/// Converts the changes of the `stacks` to JSON twice: with masked secrets, as `--output` saves them, and with the real
/// values, which are only compared and hashed.
fn render(stacks: CurrentChanges, shape: JsonShape) -> Result<CurrentDocuments, Error> {
    let text = |stacks| {
        let mut out = NoColor::new(Vec::new());
        let change = ComparedChange { stacks, shape, ..ComparedChange::default() };
        change.write_json(&mut out).map(|()| String::from_utf8_lossy(out.get_ref()).into_owned())
    };
    let masked = stream::without_secrets(&text(stacks.masked)?).into_owned();

    let mut unmasked: Value =
        serde_json::from_str(&text(stacks.unmasked)?).map_err(io::Error::from)?;
    // The document has either a list of stacks, or the changes of a single stack at its top level.
    let diffs: Vec<&mut Value> = if unmasked["stacks"].is_array() {
        items(&mut unmasked, "stacks").map(|it| &mut it["diff"]).collect()
    } else {
        vec![&mut unmasked]
    };
    // The changes only name the objects that a deploy creates, so add their contents and settings for the hash.
    for (diff, new_objects) in diffs.into_iter().zip(stacks.new_objects) {
        new_objects.add_to(diff);
    }
    Ok(CurrentDocuments { masked, unmasked })
}

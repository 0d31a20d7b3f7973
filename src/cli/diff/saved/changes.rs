//! Compares saved changes with the current ones.
//!
//! Another release may have written the file, with other wording and other secrets masked. Only the fields of the
//! structs below are compared, so messages, display names, locations and new JSON fields make no difference.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Deserializer};
use serde_json::Value;
use swarm_plan_core::plan::diff::Outcome;

/// The placeholder that earlier releases saved if the snapshot had only a hash of a value.
const NOT_SHOWN: &str = "(not shown)";

/// The outcome of a field that depends on an unknown value.
const UNKNOWN: &str = "unknown";

/// The facts in the JSON diff of one stack.
#[derive(Deserialize)]
pub(super) struct SavedDiff {
    #[serde(default)]
    versions: BTreeMap<String, u64>,
    steps: Vec<SavedStep>,
}

#[derive(Deserialize)]
struct SavedStep {
    done: String,
    changes: Vec<SavedChange>,
}

#[derive(Deserialize)]
struct SavedChange {
    #[serde(flatten)]
    effect: SavedEffect,
    name: Value,
    #[serde(deserialize_with = "whole_edits")]
    fields: Vec<SavedField>,
}

#[derive(Deserialize, PartialEq)]
struct SavedEffect {
    object: String,
    outcome: String,
    tasks: Option<u64>,
    replaced: Option<u64>,
}

#[derive(Deserialize)]
struct SavedField {
    path: Value,
    outcome: String,
    #[serde(default)]
    old: Value,
    #[serde(default)]
    new: Value,
}

/// Reads the fields of an object, with one entry for each edit.
///
/// An edited command with an unknown word has two entries: from the running command to the new one with the running word
/// filled in, and from that to the command as it is written. Releases differ in which word they fill in and how they mask
/// it, so only the two ends are kept.
fn whole_edits<'de, D: Deserializer<'de>>(input: D) -> Result<Vec<SavedField>, D::Error> {
    let fields = Vec::<SavedField>::deserialize(input)?;
    let (open, mut edits): (Vec<_>, Vec<_>) =
        fields.into_iter().partition(|it| it.outcome == UNKNOWN);

    for second in open {
        let is_first_half = |it: &&mut SavedField| it.path == second.path && it.outcome != UNKNOWN;
        match edits.iter_mut().find(is_first_half) {
            Some(first) => *first = SavedField { old: first.old.take(), ..second },
            None => edits.push(second),
        }
    }
    Ok(edits)
}

/// A part of the saved diff, such as a step, together with the matching part of the current diff.
pub(super) struct Counterparts<'a, T> {
    pub saved: &'a T,
    /// The current part, as `--output` would save it.
    pub masked: &'a T,
    /// The current part with its real values, which must not be printed.
    pub unmasked: &'a T,
}

impl<'a, T> Counterparts<'a, T> {
    fn part<U>(&self, get: fn(&T) -> &U) -> Counterparts<'a, U> {
        Counterparts {
            saved: get(self.saved),
            masked: get(self.masked),
            unmasked: get(self.unmasked),
        }
    }
}

impl<'a, T> Counterparts<'a, Vec<T>> {
    /// Whether the lists have the same length, and `test` accepts each item.
    fn all(&self, test: impl Fn(&Counterparts<'a, T>) -> bool) -> bool {
        let mut items = self.saved.iter().zip(self.masked).zip(self.unmasked);
        self.saved.len() == self.unmasked.len()
            && items
                .all(|((saved, masked), unmasked)| test(&Counterparts { saved, masked, unmasked }))
    }
}

/// Returns a message for each service whose version has changed, or else one if the steps differ.
pub(super) fn differences(diffs: &Counterparts<SavedDiff>) -> Vec<String> {
    let mut messages = version_differences(&diffs.saved.versions, &diffs.masked.versions);
    if messages.is_empty() && !diffs.part(|it| &it.steps).all(is_same_step) {
        messages.push("the deploy no longer makes the saved changes".to_owned());
    }
    messages
}

fn version_differences(saved: &BTreeMap<String, u64>, now: &BTreeMap<String, u64>) -> Vec<String> {
    let mut messages = Vec::new();
    for name in saved.keys().chain(now.keys()).collect::<BTreeSet<_>>() {
        messages.push(match (saved.get(name), now.get(name)) {
            (was, is) if was == is => continue,
            (Some(was), Some(is)) => {
                format!("service {name} was updated after the changes were saved ({was} → {is})")
            }
            (None, _) => format!("service {name} was created after the changes were saved"),
            (_, None) => format!("service {name} was removed after the changes were saved"),
        });
    }
    messages
}

fn is_same_step(step: &Counterparts<SavedStep>) -> bool {
    step.saved.done == step.unmasked.done && step.part(|it| &it.changes).all(is_same_change)
}

/// Whether an object gets the same edits. If one of them depends on an unknown value, releases differ in what they
/// predict and in the order of the fields, so only the edits themselves are compared.
fn is_same_change(change: &Counterparts<SavedChange>) -> bool {
    let Counterparts { saved, masked, unmasked } = change;
    let is_open = saved.fields.iter().chain(&unmasked.fields).any(|it| it.outcome == UNKNOWN);
    let is_rejected = |it: &SavedChange| it.effect.outcome == Outcome::Fails.word();
    let is_same_effect = if is_open && is_rejected(saved) == is_rejected(unmasked) {
        (&saved.effect.object, saved.effect.tasks)
            == (&unmasked.effect.object, unmasked.effect.tasks)
    } else {
        saved.effect == unmasked.effect
    };

    let mut current: Vec<_> = masked.fields.iter().zip(&unmasked.fields).collect();
    let takes_current_field = |saved: &SavedField| {
        let same = current.iter().position(|&(masked, unmasked)| {
            (is_open || saved.outcome == unmasked.outcome)
                && is_same_edit(&Counterparts { saved, masked, unmasked })
        });
        same.map(|at| current.remove(at)).is_some()
    };
    is_same_effect
        && is_same_value(&change.part(|it| &it.name))
        && saved.fields.len() == unmasked.fields.len()
        && saved.fields.iter().all(takes_current_field)
}

fn is_same_edit(field: &Counterparts<SavedField>) -> bool {
    // An old value from a snapshot can be hashed in different ways. The service's version shows if it has changed.
    let is_from_snapshot = || has_hash(&field.saved.old) || has_hash(&field.unmasked.old);

    is_same_value(&field.part(|it| &it.path))
        && is_same_value(&field.part(|it| &it.new))
        && (is_from_snapshot() || is_same_value(&field.part(|it| &it.old)))
}

/// Whether a snapshot has hashed any part of a value. An image digest does not count.
fn has_hash(value: &Value) -> bool {
    *value == NOT_SHOWN || value.to_string().replace("@sha256:", "").contains("sha256:")
}

fn is_same_value(value: &Counterparts<Value>) -> bool {
    value.saved == value.masked || is_masked_form(value.saved, value.unmasked)
}

/// Whether `saved` is `real` with any number of its secrets masked.
fn is_masked_form(saved: &Value, real: &Value) -> bool {
    match (saved, real) {
        (Value::String(saved), Value::String(real)) => is_masked_text(saved, real),
        (Value::Array(saved), Value::Array(real)) => {
            saved.len() == real.len()
                && saved.iter().zip(real).all(|(saved, real)| is_masked_form(saved, real))
        }
        (Value::Object(saved), Value::Object(real)) => {
            let has_entry = |(key, value): (&String, &Value)| {
                real.iter()
                    .any(|(name, real)| is_masked_text(key, name) && is_masked_form(value, real))
            };
            saved.len() == real.len() && saved.iter().all(has_entry)
        }
        _ => saved == real,
    }
}

/// Like [`is_masked_form`]. A mask has one asterisk for each character.
fn is_masked_text(saved: &str, real: &str) -> bool {
    let mut real = real.chars();
    let is_prefix = saved.split_inclusive(' ').all(|word| {
        // The asterisks in the schedule `* * * * *` or the pattern `**/*.log` are literal. A short password in a URL
        // is not.
        let has_mask = word.contains("***") || (word.contains("://") && word.contains("*@"));
        word.chars().all(|saved| {
            real.next().is_some_and(|real| real == saved || (has_mask && saved == '*'))
        })
    });
    is_prefix && real.next().is_none()
}

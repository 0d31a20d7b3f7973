//! Compares saved changes with the current ones.
//!
//! Another release may have written the file, with other wording and other secrets masked. Only the fields of the
//! structs below are compared, so messages, display names, locations and new JSON fields make no difference.

use std::collections::{BTreeMap, BTreeSet};

use serde::{Deserialize, Deserializer};
use serde_json::Value;
use swarm_plan_core::plan::diff::Outcome;

use crate::cli::diff::saved::hidden_values::HiddenValues;
use crate::cli::diff::saved::masked_value::{MaskMeaning, has_hash, has_mask};
use crate::cli::diff::saved::new_objects::SentParts;
use crate::output::SAVED_AS_HASH;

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
    /// Only the unmasked document has this.
    #[serde(default)]
    sent: SentParts,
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
/// An edited command with an unknown word can have two entries: from the running command to the new one with the
/// running word filled in, and from that to the command as it is written. Another release may fill in or mask another
/// word, so only the two ends are kept.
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
    fn all(&self, mut test: impl FnMut(&Counterparts<'a, T>) -> bool) -> bool {
        let mut items = self.saved.iter().zip(self.masked).zip(self.unmasked);
        self.saved.len() == self.unmasked.len()
            && items
                .all(|((saved, masked), unmasked)| test(&Counterparts { saved, masked, unmasked }))
    }
}

/// The message if the saved and the current steps differ.
pub(super) const OTHER_CHANGES: &str = "the deploy no longer makes the saved changes";

/// Compares what a file shows with the current changes, and collects the values that it hides.
pub(super) struct SavedComparison {
    /// Decides which real values match a mask in a saved name or new value.
    new_masks: MaskMeaning,
    /// The real values that the file doesn't show, as far as it has been compared.
    pub hidden_values: HiddenValues,
}

impl SavedComparison {
    /// Starts the comparison with a file that `has_hash` of its hidden values, or doesn't.
    pub(super) fn new(has_hash: bool) -> Self {
        let new_masks = if has_hash { MaskMeaning::AnyText } else { MaskMeaning::SameLength };
        Self { new_masks, hidden_values: HiddenValues::default() }
    }

    /// Returns a message for each service whose version has changed, or else one if the steps differ.
    pub(super) fn differences(&mut self, diffs: &Counterparts<SavedDiff>) -> Vec<String> {
        let mut messages = version_differences(&diffs.saved.versions, &diffs.masked.versions);
        if messages.is_empty() && !diffs.part(|it| &it.steps).all(|it| self.is_same_step(it)) {
            messages.push(OTHER_CHANGES.to_owned());
        }
        messages
    }

    fn is_same_step(&mut self, step: &Counterparts<SavedStep>) -> bool {
        step.saved.done == step.unmasked.done
            && step.part(|it| &it.changes).all(|it| self.is_same_change(it))
    }

    /// Whether an object, such as a service, gets the same edits now as in the file that `diff --output` saved. Also
    /// collects the real values that the file hides, so that they can be compared with its hash.
    fn is_same_change(&mut self, change: &Counterparts<SavedChange>) -> bool {
        let Counterparts { saved, masked, unmasked } = change;
        // Another release of swarm-plan may have saved the file, and may predict another outcome for an edit that
        // depends on an unknown value. Such outcomes are not compared, except for whether Docker rejects the object.
        let has_unknown_value =
            saved.fields.iter().chain(&unmasked.fields).any(|it| it.outcome == UNKNOWN);
        let is_rejected = |it: &SavedChange| it.effect.outcome == Outcome::Fails.word();
        let is_same_effect = if has_unknown_value && is_rejected(saved) == is_rejected(unmasked) {
            (&saved.effect.object, saved.effect.tasks)
                == (&unmasked.effect.object, unmasked.effect.tasks)
        } else {
            saved.effect == unmasked.effect
        };
        if !is_same_effect
            || !is_same_value(&change.part(|it| &it.name), self.new_masks)
            || saved.fields.len() != unmasked.fields.len()
        {
            return false;
        }

        self.collect_hidden(&saved.name, &unmasked.name);
        self.collect_sent(saved, &unmasked.sent);

        // The order of the fields may differ too, so match each saved edit with any current one that is left.
        let mut current: Vec<_> = masked.fields.iter().zip(&unmasked.fields).collect();
        for saved in &saved.fields {
            let same = current.iter().position(|&(masked, unmasked)| {
                (has_unknown_value || saved.outcome == unmasked.outcome)
                    && self.is_same_edit(&Counterparts { saved, masked, unmasked })
            });
            let Some(index) = same else { return false };
            let (_, real) = current.remove(index);
            self.collect_hidden(&saved.path, &real.path);
            self.collect_hidden(&saved.new, &real.new);
        }
        true
    }

    fn is_same_edit(&self, field: &Counterparts<SavedField>) -> bool {
        // Whether an old value is hashed depends on the snapshot and on the history of the clone, so a hashed one is not
        // compared. If the service has changed since, its version shows that.
        let is_hashed = |old: &Value| *old == SAVED_AS_HASH || has_hash(old);
        let is_same_old = is_hashed(&field.saved.old)
            || is_hashed(&field.unmasked.old)
            || is_same_value(&field.part(|it| &it.old), MaskMeaning::AnyText);

        is_same_old
            && is_same_value(&field.part(|it| &it.path), self.new_masks)
            && is_same_value(&field.part(|it| &it.new), self.new_masks)
    }

    /// Keeps the `real` value if the `saved` one hides a part of it. Skips a real value with a hash, which was taken
    /// from the running service.
    fn collect_hidden(&mut self, saved: &Value, real: &Value) {
        if has_mask(saved) && !has_hash(real) {
            self.hidden_values.masked.push(real.clone());
        }
    }

    /// Keeps the known `parts` of a new object. They are described by its `saved` name, which can be printed.
    fn collect_sent(&mut self, saved: &SavedChange, parts: &SentParts) {
        let object = &saved.effect.object;
        let name = saved.name.as_str().unwrap_or_default();
        for (part, value) in [("content", &parts.content), ("definition", &parts.settings)] {
            let described = value.clone().map(|it| (format!("{part} of {object} {name}"), it));
            self.hidden_values.sent.extend(described);
        }
    }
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

fn is_same_value(value: &Counterparts<Value>, masks: MaskMeaning) -> bool {
    value.saved == value.masked || masks.is_masked_form(value.saved, value.unmasked)
}

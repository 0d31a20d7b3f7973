//! Selects fixes that can be applied together. If two overlap, the earlier one is selected and the
//! other waits for the next round. New entries of the same mapping do not overlap, and neither do the
//! lines that the fixes of one rule insert at one place.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{SourceId, Sources, Span};

use crate::analysis::fix::Applied;
use crate::analysis::fix::merge::merged;
use crate::rules::framework::diagnostic::{Edit, Fix, FixEffect, Safety, TreeChange};
use crate::rules::framework::finding::Finding;

/// A fix, and the findings that it resolves.
#[derive(Clone, Debug)]
pub struct FixCandidate {
    /// The index of its first finding.
    pub at: usize,
    /// The indexes of all its findings.
    pub indexes: Vec<usize>,
    /// The rule and the span of each finding that it resolves.
    pub findings: Vec<(&'static str, Span)>,
    pub title: Sentence,
    pub safety: Safety,
    pub effect: FixEffect,
    /// The edits, in source order.
    pub edits: Vec<Edit>,
    pub changes: Vec<TreeChange>,
    /// The services that it may change. Empty if it may change any.
    pub services: BTreeSet<String>,
}

impl FixCandidate {
    /// Returns the place of the edit, the mapping and the key, if the fix only inserts an entry that
    /// other entries can directly follow.
    fn new_entry(&self) -> Option<(Span, Span, &str)> {
        let [edit] = self.edits.as_slice() else { return None };
        let change = self.changes.first()?;

        let text = &edit.replacement;
        let is_separated = text.ends_with('\n') || text.starts_with([',', '\r', '\n']);
        if !is_separated || !edit.span.range().is_empty() {
            return None;
        }
        Some((edit.span, change.span, change.adds.as_deref()?))
    }

    /// Whether one of its edits inserts lines that can be [`merged`] with those of a similar fix.
    fn can_merge(&self, edit: &Edit) -> bool {
        let text = &edit.replacement;
        let is_lines = text.ends_with('\n') || text.starts_with(['\r', '\n']);
        self.edits.len() > 1 && edit.span.range().is_empty() && is_lines
    }

    fn rule(&self) -> &'static str {
        self.findings.first().map_or("", |&(rule, _)| rule)
    }

    /// Lets this fix also resolve the finding with the index `at`, whose own `fix` makes the same edits. The result may
    /// change whatever either of them may change.
    fn join(&mut self, at: usize, finding: &Finding, fix: &Fix) {
        self.indexes.push(at);
        self.findings.push((finding.rule, finding.span));
        self.changes.extend_from_slice(&fix.changes);
        if fix.effect == FixEffect::Changed {
            self.effect = FixEffect::Changed;
        }

        // An empty set of services means that a fix is not limited to particular ones.
        let may_change_any = self.services.is_empty() || fix.services.is_empty();
        if may_change_any {
            self.services.clear();
        } else {
            self.services.extend(fix.services.iter().cloned());
        }
    }

    pub(super) fn into_applied(self) -> Applied {
        let source = self.edits.first().map_or_default(|it| it.span.source);
        let rule = self.rule();
        Applied::new(rule, self.title, self.safety, source)
    }
}

/// Returns the fixes of `diagnostics` that can be applied together, because their edits do not overlap, in source
/// order. The others wait for a later round.
///
/// A fix qualifies if it edits only `files`, and is no riskier than `max_safety`. Each candidate's `at` is the index of
/// its first finding in `diagnostics`.
pub(super) fn select(
    diagnostics: &[Finding],
    files: &[SourceId],
    max_safety: Safety,
) -> Vec<FixCandidate> {
    select_among(diagnostics.iter().enumerate(), files, max_safety)
}

/// Returns fixes of the `findings` that can be applied together, because their edits do not overlap. A fix qualifies if
/// it has edits, all of them in `files`, and is no riskier than `max_safety`.
///
/// Unlike [`select`], this takes any part of an analysis' findings, each with its index.
pub(super) fn select_among<'a>(
    findings: impl Iterator<Item = (usize, &'a Finding)>,
    files: &[SourceId],
    max_safety: Safety,
) -> Vec<FixCandidate> {
    let mut candidates_by_edits: BTreeMap<Vec<Edit>, FixCandidate> = BTreeMap::new();
    for (at, finding) in findings {
        let Some(fix) = &finding.fix else { continue };
        let is_safe_enough = fix.safety == Safety::Safe || max_safety == Safety::Unsafe;
        let is_within_files = fix.edits.iter().all(|it| files.contains(&it.span.source));
        if !is_safe_enough || !is_within_files || fix.edits.is_empty() {
            continue;
        }

        // Findings whose fixes make the same edits share one candidate.
        let mut edits = fix.edits.clone();
        edits.sort();
        if let Some(same_edits) = candidates_by_edits.get_mut(&edits) {
            same_edits.join(at, finding, fix);
            continue;
        }

        let candidate = FixCandidate {
            at,
            indexes: vec![at],
            findings: vec![(finding.rule, finding.span)],
            title: fix.title().clone(),
            safety: fix.safety,
            effect: fix.effect,
            edits: edits.clone(),
            changes: fix.changes.clone(),
            services: fix.services.clone(),
        };
        candidates_by_edits.insert(edits, candidate);
    }

    without_overlaps(candidates_by_edits.into_values())
}

/// Keeps each fix whose edits overlap none of those kept before it, so that all can be applied at once.
///
/// Two insertions at one place count as overlapping, except in two cases: each is its fix's only edit and adds another
/// key to one mapping, or they are lines from fixes of one rule that [`sorted_edits`] merges.
fn without_overlaps(candidates: impl Iterator<Item = FixCandidate>) -> Vec<FixCandidate> {
    let mut claimed = ClaimedRanges::default();
    // The mapping and its new keys for each place at which entries are inserted.
    let mut new_keys: BTreeMap<Span, (Span, BTreeSet<String>)> = BTreeMap::new();
    // The places at which the fixes of a rule insert lines.
    let mut merge_places: BTreeSet<(Span, &str)> = BTreeSet::new();

    let fits = |fix: &FixCandidate| {
        if let Some((at, mapping, key)) = fix.new_entry() {
            // Nested mappings can end at the same place, and adding a key twice would make a duplicate.
            if let Some((claiming_mapping, keys)) = new_keys.get_mut(&at) {
                return *claiming_mapping == mapping && keys.insert(key.to_owned());
            }
            let is_free = claimed.claim(&fix.edits);
            if is_free {
                new_keys.insert(at, (mapping, [key.to_owned()].into()));
            }
            return is_free;
        }

        // Lines that are merged into those of an earlier fix share its claim.
        let is_merged =
            |it: &&Edit| fix.can_merge(it) && merge_places.contains(&(it.span, fix.rule()));
        let own: Vec<Edit> = fix.edits.iter().filter(|it| !is_merged(it)).cloned().collect();
        let is_free = claimed.claim(&own);
        if is_free {
            merge_places
                .extend(own.iter().filter(|it| fix.can_merge(it)).map(|it| (it.span, fix.rule())));
        }
        is_free
    };
    candidates.filter(fits).collect()
}

/// The byte ranges claimed by selected fixes, as a map from source and start to end.
#[derive(Default)]
struct ClaimedRanges(BTreeMap<(SourceId, usize), usize>);

impl ClaimedRanges {
    /// Claims the ranges of `edits` if all are free. Returns whether it did.
    fn claim(&mut self, edits: &[Edit]) -> bool {
        let free = edits.iter().all(|it| self.is_free(it));
        if free {
            for it in edits {
                let start = (it.span.source, it.span.start());
                let end = self.0.entry(start).or_default();
                *end = it.span.end().max(*end);
            }
        }
        free
    }

    fn is_free(&self, edit: &Edit) -> bool {
        let source = edit.span.source;
        let start = edit.span.start();
        let end = edit.span.end();
        let inserts = start == end;

        // Claimed ranges do not overlap, so the search can stop at the first that ends before
        // `start`.
        let near = self.0.range(..=(source, end)).rev();
        let mut near = near.take_while(|((other, _), to)| *other == source && **to >= start);
        // An insertion conflicts even with an adjacent edit, since it may belong to the text that
        // the edit removes.
        !near.any(|((_, from), to)| inserts || from == to || (*from < end && start < *to))
    }
}

/// Returns the edits of the `chosen` fixes in source order. Lines that they insert at one place become one edit if
/// `can_merge` allows it, so that a key such as `configs:` is not added twice.
fn sorted_edits(chosen: &[FixCandidate]) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut insertions: BTreeMap<Span, Vec<&str>> = BTreeMap::new();
    for fix in chosen {
        for edit in &fix.edits {
            if fix.can_merge(edit) {
                insertions.entry(edit.span).or_default().push(&edit.replacement);
            } else {
                edits.push(edit.clone());
            }
        }
    }

    edits.extend(insertions.into_iter().map(|(span, texts)| {
        let replacement = if let [only] = texts[..] { only.to_owned() } else { merged(&texts) };
        Edit { span, replacement }
    }));
    edits.sort();
    edits
}

/// Returns a copy of `texts` with the non-overlapping fixes in `chosen` applied.
pub(super) fn apply(texts: &Sources, files: &[SourceId], chosen: &[FixCandidate]) -> Sources {
    let edits = sorted_edits(chosen);

    let mut after = texts.clone();
    for &file in files {
        let text = &texts.get(file).text;

        let mut new = String::with_capacity(text.len());
        let mut consumed = 0;
        for edit in edits.iter().filter(|it| it.span.source == file) {
            new.push_str(text.get(consumed..edit.span.start()).unwrap_or_default());
            new.push_str(&edit.replacement);
            consumed = edit.span.end().max(consumed);
        }

        let is_edited = consumed > 0 || !new.is_empty();
        if is_edited {
            new.push_str(text.get(consumed..).unwrap_or_default());
            after.replace(file, new);
        }
    }
    after
}

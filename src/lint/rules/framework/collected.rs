//! The findings of a stack while its rules run, and the list that is left of them.

use swarm_plan_core::source::Span;

use std::collections::hash_map::Entry;
use std::sync::Arc;

use rustc_hash::FxHashMap;

use crate::deploy_tools::command::SwarmSelection;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::ALSO_HERE;
use crate::rules::framework::finding::{Finding, FindingOrigin, Stage, Stated};
use crate::rules::framework::found::{self, MOST, Unlisted};
use crate::rules::framework::shared_cause;

/// The maximum number of related locations that a finding collects when duplicates are merged.
const MAX_RELATED: usize = 5;

/// The findings that rules have reported about one stack.
#[derive(Debug, Default)]
pub struct CollectedFindings {
    pub listed: Vec<Finding<Stated>>,
    /// The findings beyond the limit of their rule.
    unlisted: Vec<Finding<Stated>>,
    /// The swarm that the commands in the findings reach. `None` is the default swarm.
    pub swarm: Option<Arc<SwarmSelection>>,
    /// What the deploy changes beyond its specs, if the state before it is known.
    pub change: Option<Arc<ChangeFacts>>,
}

impl CollectedFindings {
    /// Starts the findings about a stack that is deployed to `swarm`.
    pub(crate) fn for_swarm(swarm: Option<&Arc<SwarmSelection>>) -> Self {
        Self { swarm: swarm.cloned(), ..Self::default() }
    }

    /// Limits the findings from index `from` on, which must all belong to one rule, to the first [`MOST`] by
    /// location.
    pub fn settle(&mut self, from: usize) {
        if self.listed.len() - from > MOST {
            let mut merged = without_duplicates(self.listed.split_off(from));
            self.unlisted.extend(merged.drain(MOST.min(merged.len())..).map(Finding::counted));
            self.listed.append(&mut merged);
        }
    }

    /// Returns all findings, the unlisted ones last.
    pub(crate) fn into_vec(mut self) -> Vec<Finding<Stated>> {
        self.listed.append(&mut self.unlisted);
        self.listed
    }
}

impl<S: Stage> Finding<S> {
    /// Drops the details of a finding that is only counted.
    #[doc(hidden)]
    pub fn counted(mut self) -> Self {
        self.unlisted.get_or_insert(1);
        self.related = Vec::new();
        self.clear_help_and_notes();
        self.fix = None;
        self
    }

    /// Returns what is kept of a finding that is only counted.
    pub(crate) fn as_unlisted(&self) -> Unlisted {
        let Self { rule, span, severity, .. } = *self;
        let count = self.unlisted.unwrap_or(1);
        Unlisted { rule, span, message: found::digest(&self.message), severity, count }
    }

    /// Returns the key by which findings are sorted and deduplicated.
    #[doc(hidden)]
    pub fn place(&self) -> (Span, &str, &str) {
        (self.span, self.rule, &self.message)
    }

    /// Makes it stand for the subjects of `other` too.
    pub(super) fn take_subjects(&mut self, other: &mut Self) {
        self.subjects.append(&mut other.subjects);
        self.stage.take_identities(&mut other.stage);
    }
}

/// Returns the findings as a report lists them: sorted by location, and with one for each cause. In the rules of
/// `with_one_cause`, that is one for each subject. The unlisted findings become one summary for each rule and file.
pub fn for_report(findings: Vec<Finding>, with_one_cause: &[&str]) -> Vec<Finding> {
    let (unlisted, listed): (Vec<_>, Vec<_>) =
        findings.into_iter().partition(|it| it.unlisted.is_some());

    // A merged finding can have taken the origin of its duplicate.
    let distinct = without_duplicates(listed).into_iter().map(Finding::with_own_age).collect();
    let mut one_per_cause = shared_cause::join(one_per_subject(distinct, with_one_cause));
    if unlisted.is_empty() {
        return one_per_cause;
    }

    let summaries = found::summaries(unlisted.iter().map(Finding::as_unlisted).collect());
    one_per_cause.extend(summaries.into_iter().filter_map(|it| summary(it, &unlisted)));
    without_duplicates(one_per_cause)
}

/// Gives the finding with the `count` of some `unlisted` findings the facts of the first, and the identities of all.
fn summary(count: Finding, unlisted: &[Finding]) -> Option<Finding> {
    let Finding { rule, span, .. } = count;
    let counted = || unlisted.iter().filter(|it| it.rule == rule && it.span.source == span.source);

    let first = counted().find(|it| it.span == span)?;
    let help = count.typed_help().clone();
    let mut summary = first.restated(count.severity, count.message);
    summary.help(help);
    summary.stage.identities = counted().flat_map(|it| &it.stage.identities).copied().collect();
    summary.service = None;
    summary.unlisted = None;
    Some(summary)
}

/// Sorts findings by location, and merges those with the same location, rule and message. They occur, for example, if
/// several services use one YAML anchor.
pub(crate) fn without_duplicates<S: Stage>(mut findings: Vec<Finding<S>>) -> Vec<Finding<S>> {
    findings.sort_by(|a, b| a.place().cmp(&b.place()));
    findings.dedup_by(|other, first| {
        if first.place() != other.place() {
            return false;
        }

        first.take_subjects(other);
        share_fix(first, other);
        // A rule can report one problem both for the files and for the change that runs into it. The merged finding
        // then belongs to the change.
        if other.origin == FindingOrigin::Change {
            first.origin = other.origin;
        }

        for label in std::mem::take(&mut other.related) {
            if !first.related.contains(&label) && first.related.len() < MAX_RELATED {
                first.related.push(label);
            }
        }
        true
    });
    findings
}

/// Keeps the fix of a merged finding only if both duplicates propose the same edits.
fn share_fix<S>(first: &mut Finding<S>, other: &Finding<S>) {
    match (&mut first.fix, &other.fix) {
        (Some(fix), Some(other)) if fix.edits == other.edits => {
            fix.services.extend(other.services.iter().cloned());
        }
        _ => first.fix = None,
    }
}

/// Combines the findings of `rules` that are about the same thing, such as all uses of one missing variable. The first
/// one is kept, with the locations of the others as labels.
///
/// Findings with a fix stay separate, since only the fix of the first would survive.
pub(crate) fn one_per_subject(findings: Vec<Finding>, rules: &[&str]) -> Vec<Finding> {
    let mut first_index = FxHashMap::default();
    let mut joined: Vec<Finding> = Vec::with_capacity(findings.len());
    for mut finding in findings {
        if !rules.contains(&finding.rule) || finding.fix.is_some() {
            joined.push(finding);
            continue;
        }

        match first_index.entry((finding.rule, finding.subjects.first().cloned())) {
            Entry::Vacant(entry) => {
                entry.insert(joined.len());
                joined.push(finding);
            }
            Entry::Occupied(entry) => {
                let first = &mut joined[*entry.get()];
                first.related(finding.span, ALSO_HERE);
                first.take_subjects(&mut finding);
            }
        }
    }
    joined
}

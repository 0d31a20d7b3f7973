//! Keeps the commits that are most like a running service, and the fields in which it differs from them.

use std::collections::BTreeSet;

use swarm_plan_core::stack::committed_value::CommittedValue;
use swarm_plan_lint::behavior::running_commit::{HistoryGap, RunningCommit, ServiceHistory};

use crate::change::history::comparison::{CommitComparison, ImageMatch};

/// The commits so far that are most like a running service or config.
#[derive(Default)]
pub(super) struct BestMatch {
    /// The smallest number of differing fields, and the fields that differ in every commit with that number.
    closest: Option<(usize, BTreeSet<String>)>,
    /// The first commit with the running image.
    with_image: Option<RunningCommit>,
    has_exact: bool,
    has_unknown_image: bool,
    has_reached_deployed_image: bool,
    differs_outside_git: bool,
    /// See [`ServiceHistory::committed_values`].
    committed_values: BTreeSet<CommittedValue>,
}

impl BestMatch {
    /// Updates the search for the commit that is most like a running service with one more `commit`. `comparison` says
    /// how the two differ. After any commits that image tags name, the ancestors of `HEAD` are added newest first.
    ///
    /// If no commit matches, the differing fields of the closest one were probably changed by hand, as with
    /// `docker service scale`.
    pub(super) fn add_commit(&mut self, comparison: &CommitComparison, commit: &RunningCommit) {
        let CommitComparison { image, may_be_last_deploy, differs_outside_git, .. } = *comparison;
        // The plain values of all commits are collected, so that a report can show them instead of their hashes.
        self.committed_values.extend(comparison.committed_values.clone());
        match image {
            ImageMatch::Same if self.with_image.is_none() => self.with_image = Some(commit.clone()),
            ImageMatch::Unknown => self.has_unknown_image = true,
            ImageMatch::Same | ImageMatch::Other => {}
        }

        let is_exact = comparison.is_exact();
        if is_exact {
            self.has_exact = true;
            self.differs_outside_git = differs_outside_git;
        }

        // An old release that also had one replica does not explain a service that was scaled to 1 by hand. So once the
        // search reaches a commit that might have the last deployed image, older ones with another image only count if
        // they match exactly. Newer ones do count, because an undo can restore an old image and keep their settings.
        let is_superseded = self.has_reached_deployed_image && !may_be_last_deploy;
        self.has_reached_deployed_image |= may_be_last_deploy;
        if is_exact || !is_superseded {
            self.keep_closest(comparison.other_fields.clone());
        }
    }

    /// Whether the service is more like one of the commits so far than like the one of this `comparison`.
    pub(super) fn is_closer_than(&self, comparison: &CommitComparison) -> bool {
        let has_fewer = |(count, _): &(usize, _)| *count < comparison.other_fields.len();
        let has_older_image = self.has_reached_deployed_image && !comparison.may_be_last_deploy;
        has_older_image || self.closest.as_ref().is_some_and(has_fewer)
    }

    fn keep_closest(&mut self, fields: BTreeSet<String>) {
        match &mut self.closest {
            Some((count, _)) if *count < fields.len() => {}
            Some((count, known)) if *count == fields.len() => {
                known.retain(|it| fields.contains(it));
            }
            _ => self.closest = Some((fields.len(), fields)),
        }
    }

    /// Ends the search for the commit that a service runs, and sums up what the history says about its image and its
    /// other fields. `found` is the commit that matches, or the reason why there is none.
    ///
    /// The history only says that a field or the image was never committed if all of it was searched. Finding a value
    /// is proof in any clone, but not finding it means nothing in a shallow one.
    pub(super) fn into_history(self, found: RunningCommit) -> ServiceHistory {
        let differing_fields = self.closest.map(|(_, fields)| fields);
        // The closest commits account for all fields besides the image.
        let found_fields = differing_fields.as_ref().is_some_and(BTreeSet::is_empty);
        let found_image = self.with_image.is_some();

        let is_unmatched = matches!(found, RunningCommit::NoCommit | RunningCommit::Unknown(_));
        let commit = match self.with_image {
            // No single commit matches, but one has the image and the closest ones have the other fields, as after an
            // undo that only restores an old image.
            Some(of_image) if is_unmatched && found_fields && !self.has_exact => of_image,
            // A commit matches the running spec, but the last update changed more than other values of single variables
            // explain. A variable might still have supplied all of that, which Git cannot show.
            _ if found == RunningCommit::NoCommit && self.has_exact => {
                RunningCommit::Unknown(HistoryGap::OutsideGit)
            }
            _ => found,
        };

        let is_search_complete =
            !matches!(commit, RunningCommit::Unknown(_)) && differing_fields.is_some();
        // A commit with `app:${TAG}` might have had any image, so it keeps the question open.
        let is_image_decided = found_image || (is_search_complete && !self.has_unknown_image);
        ServiceHistory {
            commit,
            unmerged_commit: None,
            differs_outside_git: self.differs_outside_git,
            uncommitted_fields: differing_fields.filter(|_| found_fields || is_search_complete),
            has_image: is_image_decided.then_some(found_image),
            committed_values: self.committed_values,
            is_newer_by_date: false,
            earlier_versions: Vec::new(),
        }
    }
}

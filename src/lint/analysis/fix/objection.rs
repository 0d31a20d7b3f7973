//! The reasons to reject a trial of several fixes, and which of those fixes to try again.
//!
//! A trial takes as long as a check of the stack. Halving a batch until each faulty fix is alone takes two trials for
//! each such fix, so an objection names the fixes that can have caused it.

use std::collections::{BTreeMap, BTreeSet};

use crate::analysis::fix::select::FixCandidate;

/// A reason to reject a trial.
#[derive(Debug)]
pub struct Objection {
    /// The text that follows "not fixed: ".
    pub reason: String,
    /// The fixes that can have caused it, each as its [`FixCandidate::at`]. Empty if that is unknown.
    suspects: BTreeSet<usize>,
}

impl Objection {
    /// Returns an objection that any of the fixes can have caused.
    pub fn to_all(reason: impl Into<String>) -> Self {
        Self { reason: reason.into(), suspects: BTreeSet::new() }
    }

    /// Returns an objection that one of the `suspects` has caused.
    pub fn to<'a>(
        suspects: impl IntoIterator<Item = &'a FixCandidate>,
        reason: impl Into<String>,
    ) -> Self {
        Self { reason: reason.into(), suspects: suspects.into_iter().map(|it| it.at).collect() }
    }

    /// Returns an objection to those of the `fixes` that edit a `service`.
    pub fn to_service(fixes: &[FixCandidate], service: &str, reason: impl Into<String>) -> Self {
        Self::to(fixes.iter().filter(|it| it.services.contains(service)), reason)
    }
}

/// The result of trying a batch of fixes that raised objections.
#[derive(Default)]
pub(super) struct FailedBatch {
    /// The fixes that are at fault, each with the reason.
    pub refused: Vec<(FixCandidate, String)>,
    /// Smaller batches with all other fixes, in the order in which to try them.
    pub retries: Vec<Vec<FixCandidate>>,
}

impl FailedBatch {
    /// Decides what to do with a `batch` of fixes that failed verification when they were applied together: which to
    /// refuse, and which to try again in smaller batches.
    ///
    /// Each of the `objections` is a reason for the failure, and can name the fixes that it suspects. There is at least
    /// one.
    pub(super) fn new(mut batch: Vec<FixCandidate>, objections: &[Objection]) -> Self {
        if batch.len() == 1 {
            let reason = objections.first().map(|it| it.reason.clone());
            return Self { refused: batch.into_iter().zip(reason).collect(), ..Self::default() };
        }

        let suspected: BTreeSet<_> = objections.iter().flat_map(|it| &it.suspects).collect();
        let is_suspected = |fix: &FixCandidate| suspected.contains(&fix.at);
        // Without a suspect, only bisecting can find the faulty fix.
        if !batch.iter().any(is_suspected) {
            let second_half = batch.split_off(batch.len() / 2);
            return Self::retrying([batch, second_half]);
        }
        // A fix in one service can be the cause of a problem in another. So the suspects get a trial without the rest.
        if !batch.iter().all(is_suspected) {
            let (suspects, rest) = batch.into_iter().partition(is_suspected);
            return Self::retrying([rest, suspects]);
        }
        Self::among_suspects(batch, objections)
    }

    /// Divides a failed `batch` in which every fix is suspected of causing one of the `objections`. A fix that is the
    /// only suspect of an objection is refused. The others are tried again in two halves.
    fn among_suspects(batch: Vec<FixCandidate>, objections: &[Objection]) -> Self {
        let in_batch: BTreeSet<_> = batch.iter().map(|it| it.at).collect();
        let mut reasons = BTreeMap::new();
        for objection in objections {
            let mut suspects = objection.suspects.iter().filter(|it| in_batch.contains(it));
            if let (Some(only), None) = (suspects.next(), suspects.next()) {
                reasons.entry(*only).or_insert(&objection.reason);
            }
        }

        let mut refused = Vec::new();
        let mut halves = [Vec::new(), Vec::new()];
        for (index, fix) in batch.into_iter().enumerate() {
            match reasons.get(&fix.at) {
                Some(&reason) => refused.push((fix, reason.clone())),
                // The fixes of one service are neighbors, so taking turns halves the suspects of every objection.
                None => halves[index % 2].push(fix),
            }
        }
        Self { refused, ..Self::retrying(halves) }
    }

    fn retrying(batches: [Vec<FixCandidate>; 2]) -> Self {
        let retries = batches.into_iter().filter(|it| !it.is_empty()).collect();
        Self { retries, ..Self::default() }
    }
}

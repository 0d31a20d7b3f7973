//! Applies fixes to sources in memory.
//!
//! The stack is analyzed again after the edits. A fix is rejected if it changes the parsed YAML or
//! the specs sent to Docker in a way that it did not declare. It counts as safe only if it leaves the
//! specs as they are, or repairs something that Docker rejects.
//!
//! Start at `fix_reviewed`. In each round, `select` picks fixes that do not overlap, and `guard` verifies their
//! result, using `tree` to compare the YAML. If that fails, `objection` finds the fixes at fault. `safety` decides which
//! fixes need `--unsafe-fixes`. All of this sees one stack; `deploy/fixing/` adds the other stacks of a repository,
//! as a [`FixReview`].

mod guard;
mod merge;
mod objection;
pub mod safety;
mod select;
mod tree;

pub use objection::Objection;
pub(super) use tree::changes_between;

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{SourceId, Sources};

use crate::analysis::Analysis;
use crate::analysis::fix::objection::FailedBatch;
use crate::analysis::fix::safety::{
    DeployResult, is_rejection, may_change_own_stack, require_same_specs,
};
use crate::analysis::fix::select::FixCandidate;
use crate::rules;
use crate::rules::framework::diagnostic::{FixEffect, Safety};

/// The result of fixing a stack.
#[derive(Debug)]
pub struct Fixed {
    /// The sources with the fixes applied.
    pub sources: Sources,
    /// The analysis of the fixed sources, with the remaining findings.
    pub analysis: Analysis,
    /// The applied fixes, in order.
    pub applied: Vec<Applied>,
    /// The indexes in `analysis.diagnostics` of findings whose fix was rejected. Each of them has a
    /// note with the reason.
    pub refused: Vec<usize>,
}

/// A fix that was applied.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Applied {
    pub rule: &'static str,
    /// A description of the edits, such as "quote the value".
    pub title: String,
    pub safety: Safety,
    /// The source that the fix changed.
    pub source: SourceId,
}

impl Applied {
    fn new(rule: &'static str, title: Sentence, safety: Safety, source: SourceId) -> Self {
        Self { rule, title: title.into(), safety, source }
    }

    /// Returns a description of the fix, such as "quote the value".
    pub fn title(&self) -> &Sentence {
        Sentence::of(&self.title)
    }
}

/// The maximum number of rounds. Several are needed because one fix can make another possible.
const MAX_ROUNDS: usize = 50;

/// The maximum number of trial analyses used to validate the fixes of one stack.
const MAX_TRIES: usize = 500;

/// The maximum number of bytes that [`keep_verified_fixes`] analyzes to isolate unsound fixes. Fixes that remain untested
/// are omitted.
const SEARCHED_BYTES: usize = 256 << 10;

/// Applies fixes until none is left. Only safe fixes are applied unless `most` is
/// [`Safety::Unsafe`], and only `files` are changed. A rejected fix adds a note to its finding.
///
/// `analyze` receives a copy of `sources` with the same ids, and may append env files to it.
pub fn fix(
    sources: &Sources,
    files: &[SourceId],
    most: Safety,
    analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
) -> Fixed {
    fix_reviewed(sources, files, most, analyze, &mut OneStack).0
}

/// A fix that was not applied: the index of its finding, and the reason, which follows "not fixed: ".
pub type SkippedFix = (usize, String);

/// Lets the caller of [`fix_reviewed`] reject fixes for reasons outside their stack, such as a file that another stack uses.
pub trait FixReview {
    /// Looks at the fixes in the `analysis` of some `texts` before each round. It marks those as unsafe that change a
    /// working deploy, and removes and returns those that must not be tried. `analyze` checks another version.
    fn start_round(
        &mut self,
        texts: &Sources,
        analysis: &mut Analysis,
        analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    ) -> Vec<SkippedFix>;

    /// Returns the reasons to reject fixes that do to the YAML what they declare, the most important first.
    fn objections(&mut self, trial: &FixTrial) -> Vec<Objection>;

    /// Learns that the fixes of a round were applied, and have turned one version into the other.
    fn end_round(&mut self, _before: &AnalyzedSources, _after: &AnalyzedSources) {}
}

/// Fixes that are tried together.
pub struct FixTrial<'a> {
    pub before: &'a AnalyzedSources,
    pub after: &'a AnalyzedSources,
    pub fixes: &'a [FixCandidate],
    /// The rules of their findings.
    pub rules: BTreeSet<&'static str>,
    /// Whether they repair something for which Docker rejects the stack, which can have hidden other problems.
    pub are_repairs: bool,
}

/// The review of a caller that knows only one stack, with one set of variables.
struct OneStack;

impl FixReview for OneStack {
    fn start_round(
        &mut self,
        texts: &Sources,
        analysis: &mut Analysis,
        analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    ) -> Vec<SkippedFix> {
        let Analysis { stack, diagnostics, .. } = analysis;
        let changing = diagnostics.iter_mut().filter(|it| may_change_own_stack(it, stack));
        require_same_specs(changing.collect(), texts, "the stack", &mut |texts| {
            let edited = analyze(&mut texts.clone());
            DeployResult::new(&edited.stack, edited.specs, Some)
        });
        Vec::new()
    }

    fn objections(&mut self, _: &FixTrial) -> Vec<Objection> {
        Vec::new()
    }
}

/// Applies the fixes for the findings in `files` to a copy of `sources`, and returns the new texts with their analysis.
/// This is [`fix`] with a `review`, and it also returns why each refused fix was refused.
///
/// Fixing takes several rounds, because overlapping fixes cannot be applied together, and one fix can reveal the next
/// finding. `analyze` checks each new version of the texts. `max_safety` is the riskiest kind of fix to apply, which is
/// `Unsafe` with `--unsafe-fixes`.
pub fn fix_reviewed(
    sources: &Sources,
    files: &[SourceId],
    max_safety: Safety,
    analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    review: &mut dyn FixReview,
) -> (Fixed, Vec<SkippedFix>) {
    let mut fixer = Fixer { files, analyze, review, tries: MAX_TRIES };
    let mut current = fixer.state(sources.clone());
    let mut applied = Vec::new();
    let mut refusals = Vec::new();

    for _ in 0..MAX_ROUNDS {
        let mut rejected =
            fixer.review.start_round(&current.texts, &mut current.analysis, fixer.analyze);
        let Some((state, accepted)) = fixer.run_round(&current, max_safety, &mut rejected) else {
            // No fix could be applied, so the texts are final. Only this round's rejections count, because the fixes
            // that earlier rounds rejected have been tried again.
            refusals = rejected;
            break;
        };

        applied.extend(accepted.into_iter().map(FixCandidate::into_applied));
        fixer.review.end_round(&current, &state);
        current = state;
    }

    refusals.sort();
    for (at, reason) in &refusals {
        current.analysis.diagnostics[*at].note(format!("not fixed: {reason}"));
    }
    let refused = refusals.iter().map(|(at, _)| *at).collect();
    (Fixed { sources: current.loaded, analysis: current.analysis, applied, refused }, refusals)
}

/// Removes each fix from `analysis` that [`fix_reviewed`] would not make, and corrects the safety of the others. A report
/// uses this to avoid offering a fix that `--fix` would then withhold. The number of tries is limited, and a fix that
/// remains untried is removed too.
///
/// `analysis` is that of `sources`, and only `files` may be edited. `analyze` checks each edited version.
pub fn keep_verified_fixes(
    sources: &Sources,
    analysis: &mut Analysis,
    files: &[SourceId],
    analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    review: &mut dyn FixReview,
) {
    // This marks the fixes that might change a working deploy as unsafe, and removes those that must not be tried.
    review.start_round(sources, analysis, analyze);

    // Each try analyzes the whole stack again, so large files get fewer tries: as many as it takes to analyze
    // `SEARCHED_BYTES`, but at least eight.
    let bytes: usize = files.iter().map(|it| sources.get(*it).text.len()).sum();
    let tries = (SEARCHED_BYTES / bytes.max(1)).clamp(8, MAX_TRIES);
    let mut fixer = Fixer { files, analyze, review, tries };
    let base = AnalyzedSources {
        texts: sources.clone(),
        loaded: Sources::default(),
        analysis: std::mem::take(analysis),
    };

    // Every batch is tried on the original text.
    let mut verified = BTreeSet::new();
    for batch in base.batches(files, Safety::Unsafe) {
        let mut round = Round { base: &base, accepted: Vec::new(), next: None };
        fixer.accept_valid(&mut round, batch, &mut Vec::new());
        verified.extend(round.accepted.into_iter().flat_map(|it| it.indexes));
    }

    *analysis = base.analysis;
    for (index, finding) in analysis.diagnostics.iter_mut().enumerate() {
        finding.fix.take_if(|_| !verified.contains(&index));
    }
}

/// One version of the sources and its analysis.
pub struct AnalyzedSources {
    /// The input sources, with the fixes so far applied.
    pub texts: Sources,
    /// `texts` plus the env files that the analysis has loaded.
    pub loaded: Sources,
    pub analysis: Analysis,
}

impl AnalyzedSources {
    /// Divides the fixes for `files` that are no riskier than `max_safety` into batches that can be tried together. A
    /// fix that overlaps another is in a later batch, so that it is still tried if the other one is rejected.
    fn batches(
        &self,
        files: &[SourceId],
        max_safety: Safety,
    ) -> impl Iterator<Item = Vec<FixCandidate>> {
        let mut taken = BTreeSet::new();
        let selections = std::iter::from_fn(move || {
            let findings = self.analysis.diagnostics.iter().enumerate();
            let remaining = findings.filter(|(index, _)| !taken.contains(index));
            let selected = select::select_among(remaining, files, max_safety);
            taken.extend(selected.iter().flat_map(|it| it.indexes.iter().copied()));
            (!selected.is_empty()).then_some(selected)
        });

        selections.take(MAX_ROUNDS).flat_map(|selected| {
            // The fixes that must leave the specs as they are come first. Within each kind, the *repairs* of what
            // Docker rejects go before the rest. They may reveal hidden problems, so they must not be tried together
            // with a fix that might cause one.
            let mut batches: BTreeMap<_, Vec<_>> = BTreeMap::new();
            for fix in selected {
                let may_change_specs = fix.effect != FixEffect::None;
                let is_optional = !self.is_repair(&fix);
                batches.entry((may_change_specs, is_optional)).or_default().push(fix);
            }
            batches.into_values()
        })
    }

    /// Whether a fix repairs something for which Docker rejects the stack.
    fn is_repair(&self, fix: &FixCandidate) -> bool {
        self.analysis.diagnostics.get(fix.at).is_some_and(|it| {
            rules::is_refusal(it.rule, it.severity) || is_rejection(it, &self.analysis.stack)
        })
    }
}

/// One round of fixing: the state it starts from, the fixes accepted so far, and their result.
struct Round<'a> {
    base: &'a AnalyzedSources,
    accepted: Vec<FixCandidate>,
    next: Option<AnalyzedSources>,
}

struct Fixer<'a> {
    files: &'a [SourceId],
    analyze: &'a mut dyn FnMut(&mut Sources) -> Analysis,
    review: &'a mut dyn FixReview,
    tries: usize,
}

impl Fixer<'_> {
    fn state(&mut self, texts: Sources) -> AnalyzedSources {
        let mut loaded = texts.clone();
        let analysis = (self.analyze)(&mut loaded);
        AnalyzedSources { texts, loaded, analysis }
    }

    /// Runs one round of `--fix` on `base`. Returns the edited version and the fixes in it, or `None` if no fix passes
    /// verification. Those that fail it are added to `rejected`.
    ///
    /// The round ends with the first batch that has a valid fix, because its edits move the text to which the other
    /// fixes refer.
    fn run_round(
        &mut self,
        base: &AnalyzedSources,
        max_safety: Safety,
        rejected: &mut Vec<SkippedFix>,
    ) -> Option<(AnalyzedSources, Vec<FixCandidate>)> {
        for batch in base.batches(self.files, max_safety) {
            let mut round = Round { base, accepted: Vec::new(), next: None };
            self.accept_valid(&mut round, batch, rejected);
            if let Some(next) = round.next {
                return Some((next, round.accepted));
            }
        }
        None
    }

    /// Returns the reasons to reject the `fixes` that turn one version into the other.
    fn objections(
        &mut self,
        before: &AnalyzedSources,
        after: &AnalyzedSources,
        fixes: &[FixCandidate],
    ) -> Vec<Objection> {
        if let Err(objections) = guard::check(&before.analysis, &after.analysis, fixes) {
            return objections;
        }
        let rules = fixes.iter().flat_map(|it| &it.findings).map(|(rule, _)| *rule).collect();
        let are_repairs = fixes.iter().all(|it| before.is_repair(it));
        self.review.objections(&FixTrial { before, after, fixes, rules, are_repairs })
    }

    /// Adds the fixes of `batch` that pass verification to `round`. The findings of the others go to `refused`.
    ///
    /// Verifying takes a new analysis of the stack, so the fixes are first tried all together, and divided only if
    /// that fails. `self.tries` limits the number of analyses.
    fn accept_valid(
        &mut self,
        round: &mut Round,
        batch: Vec<FixCandidate>,
        refused: &mut Vec<SkippedFix>,
    ) {
        let mut refuse = |fix: &FixCandidate, reason: &str| {
            refused.extend(fix.indexes.iter().map(|&at| (at, reason.to_owned())));
        };
        if self.tries == 0 {
            for fix in &batch {
                refuse(fix, "too many other fixes had to be looked at one by one");
            }
            return;
        }

        self.tries -= 1;
        // The spans of all fixes refer to the round's original text, so the accepted ones are applied again.
        let combined = [round.accepted.as_slice(), &batch].concat();
        let state = self.state(select::apply(&round.base.texts, self.files, &combined));
        let objections = self.objections(round.base, &state, &combined);
        if objections.is_empty() {
            round.accepted = combined;
            round.next = Some(state);
            return;
        }

        // Free this analysis before the recursion makes further ones.
        drop(state);
        let failed = FailedBatch::new(batch, &objections);
        for (fix, reason) in &failed.refused {
            refuse(fix, reason);
        }
        for retry in failed.retries {
            self.accept_valid(round, retry, refused);
        }
    }
}

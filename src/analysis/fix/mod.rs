//! Applies fixes to sources in memory.
//!
//! The stack is analyzed again after the edits. A fix is rejected if it changes the parsed YAML or
//! the specs sent to Docker in a way that it did not declare. It counts as safe only if it leaves the
//! specs as they are, or repairs something that Docker rejects.
//!
//! Start at `fix_reviewed`. In each round, `select` picks fixes that do not overlap, and `guard` verifies their
//! result, using `tree` to compare the YAML. `safety` decides which fixes need `--unsafe-fixes`. All of this sees one
//! stack; `deploy/fixing/` adds the other stacks of a repository, as a [`FixReview`].

mod guard;
mod merge;
pub(crate) mod safety;
mod select;
mod tree;

pub(super) use tree::changes_between;

use std::collections::BTreeSet;

use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::{SourceId, Sources, Span};

use crate::analysis::Analysis;
use crate::analysis::fix::safety::{
    DeployResult, is_rejection, may_change_own_stack, require_same_specs,
};
use crate::analysis::fix::select::FixCandidate;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Edit, Effect, Safety};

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

/// The maximum number of bytes that [`verified_fixes`] analyzes to isolate unsound fixes. Fixes that remain untested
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
pub(crate) type Refusal = (usize, String);

/// Lets the caller of [`fix_reviewed`] reject fixes for reasons outside their stack, such as a file that another stack uses.
pub(crate) trait FixReview {
    /// Looks at the fixes in the `analysis` of some `texts` before each round. It marks those as unsafe that change a
    /// working deploy, and removes and returns those that must not be tried. `analyze` checks another version.
    fn start_round(
        &mut self,
        texts: &Sources,
        analysis: &mut Analysis,
        analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    ) -> Vec<Refusal>;

    /// Returns the reason to reject fixes that do to the YAML what they declare.
    fn objection(&mut self, trial: &FixTrial) -> Option<String>;
}

/// Fixes that are tried together.
pub(crate) struct FixTrial<'a> {
    pub before: &'a AnalyzedSources,
    pub after: &'a AnalyzedSources,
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
    ) -> Vec<Refusal> {
        let Analysis { stack, diagnostics, .. } = analysis;
        let changing = diagnostics.iter_mut().filter(|it| may_change_own_stack(it, stack));
        require_same_specs(changing.collect(), texts, "the stack", &mut |texts| {
            let edited = analyze(&mut texts.clone());
            DeployResult::new(&edited.stack, edited.specs, Some)
        });
        Vec::new()
    }

    fn objection(&mut self, _: &FixTrial) -> Option<String> {
        None
    }
}

/// Applies the fixes for the findings in `files` to a copy of `sources`, and returns the new texts with their analysis.
/// This is [`fix`] with a `review`, and it also returns why each refused fix was refused.
///
/// Fixing takes several rounds, because overlapping fixes cannot be applied together, and one fix can reveal the next
/// finding. `analyze` checks each new version of the texts. `max_safety` is the riskiest kind of fix to apply, which is
/// `Unsafe` with `--unsafe-fixes`.
pub(crate) fn fix_reviewed(
    sources: &Sources,
    files: &[SourceId],
    max_safety: Safety,
    analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
    review: &mut dyn FixReview,
) -> (Fixed, Vec<Refusal>) {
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
        current = state;
    }

    for (at, reason) in &refusals {
        current.analysis.diagnostics[*at].note(format!("not fixed: {reason}"));
    }
    let refused = refusals.iter().map(|(at, _)| *at).collect();
    (Fixed { sources: current.loaded, analysis: current.analysis, applied, refused }, refusals)
}

/// Returns whether the fix of the finding at index `at` makes its declared changes and no others.
/// `analyze` must return the analysis of the stack with the given edits applied.
pub fn is_sound(
    before: &Analysis,
    at: usize,
    analyze: &mut dyn FnMut(&[Edit]) -> Analysis,
) -> bool {
    let Some(finding) = before.diagnostics.get(at) else { return false };
    let files: Vec<SourceId> = before.stack.files.iter().map(|it| it.source).collect();
    let chosen = select::select(std::slice::from_ref(finding), &files, Safety::Unsafe);
    let Some(edits) = chosen.first().map(|it| &it.edits) else { return false };
    guard::check(before, &analyze(edits), &chosen).is_ok()
}

/// Tries the fixes of the findings in `analysis` without keeping any, and returns the rule and the span of each finding
/// whose fix passes verification. `check` uses this to avoid offering a fix that `--fix` would then reject. The number
/// of tries is limited, and a fix that remains untried is left out too.
///
/// `analysis` is that of `sources`, and only `files` may be edited. `analyze` checks each edited version. Fixes are
/// tried together, and in halves only if that fails. [`is_sound`] does the same for one finding.
pub(crate) fn verified_fixes(
    sources: &Sources,
    analysis: Analysis,
    files: &[SourceId],
    analyze: &mut dyn FnMut(&mut Sources) -> Analysis,
) -> BTreeSet<(&'static str, Span)> {
    // Each try analyzes the whole stack again, so large files get fewer tries: as many as it takes to analyze
    // `SEARCHED_BYTES`, but at least four.
    let bytes: usize = files.iter().map(|it| sources.get(*it).text.len()).sum();
    let mut fixer = Fixer {
        files,
        analyze,
        review: &mut OneStack,
        tries: (SEARCHED_BYTES / bytes.max(1)).clamp(4, MAX_TRIES),
    };

    let mut untried = analysis.diagnostics.clone();
    let mut sound = BTreeSet::new();
    let base = AnalyzedSources { texts: sources.clone(), loaded: Sources::default(), analysis };

    // Overlapping fixes need separate batches. Every batch is tried on the original text.
    for _ in 0..MAX_ROUNDS {
        let Some(batch) = batches(&untried, files, Safety::Unsafe).next() else { break };
        let mut round = Round { base: &base, accepted: Vec::new(), next: None };
        fixer.accept_valid(&mut round, &batch, &mut Vec::new());
        sound.extend(round.accepted.into_iter().flat_map(|it| it.findings));

        let tried: BTreeSet<_> = batch.into_iter().flat_map(|it| it.findings).collect();
        untried.retain(|it| !tried.contains(&(it.rule, it.span)));
    }
    sound
}

/// Returns the fixes that can be tried together: first those that must leave the specs as they are, then the others.
fn batches(
    findings: &[Diagnostic],
    files: &[SourceId],
    most: Safety,
) -> impl Iterator<Item = Vec<FixCandidate>> + use<> {
    let (harmless, others): (Vec<_>, Vec<_>) =
        select::select(findings, files, most).into_iter().partition(|it| it.effect == Effect::None);
    [harmless, others].into_iter().filter(|it| !it.is_empty())
}

/// One version of the sources and its analysis.
pub(crate) struct AnalyzedSources {
    /// The input sources, with the fixes so far applied.
    pub texts: Sources,
    /// `texts` plus the env files that the analysis has loaded.
    pub loaded: Sources,
    pub analysis: Analysis,
}

impl AnalyzedSources {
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

    /// Applies the valid fixes of the first batch that has any. Returns the result, and these fixes.
    fn run_round(
        &mut self,
        base: &AnalyzedSources,
        most: Safety,
        rejected: &mut Vec<Refusal>,
    ) -> Option<(AnalyzedSources, Vec<FixCandidate>)> {
        // A repair may reveal problems, so it must not be tried together with a fix that might cause one.
        let repairs_first =
            batches(&base.analysis.diagnostics, self.files, most).flat_map(|batch| {
                <[Vec<_>; 2]>::from(batch.into_iter().partition(|it| base.is_repair(it)))
            });
        for batch in repairs_first.filter(|it| !it.is_empty()) {
            let mut round = Round { base, accepted: Vec::new(), next: None };
            self.accept_valid(&mut round, &batch, rejected);
            if let Some(next) = round.next {
                return Some((next, round.accepted));
            }
        }
        None
    }

    /// Returns the reason to reject the `fixes` that turn one version into the other.
    fn verify(
        &mut self,
        before: &AnalyzedSources,
        after: &AnalyzedSources,
        fixes: &[FixCandidate],
    ) -> Result<(), String> {
        guard::check(&before.analysis, &after.analysis, fixes)?;
        let rules = fixes.iter().flat_map(|it| &it.findings).map(|(rule, _)| *rule).collect();
        let are_repairs = fixes.iter().all(|it| before.is_repair(it));
        self.review.objection(&FixTrial { before, after, rules, are_repairs }).map_or(Ok(()), Err)
    }

    /// Adds the fixes of `batch` that pass verification to `round`. The others go to `refused`, each as the index of
    /// its finding and the reason.
    ///
    /// Verifying takes a new analysis of the stack, so the fixes are first tried all together, and bisected only if
    /// that fails. `self.tries` limits the number of analyses.
    fn accept_valid(
        &mut self,
        round: &mut Round,
        batch: &[FixCandidate],
        refused: &mut Vec<Refusal>,
    ) {
        if self.tries == 0 {
            let reason = "too many other fixes had to be looked at one by one";
            refused.extend(batch.iter().map(|it| (it.at, reason.to_owned())));
            return;
        }

        self.tries -= 1;
        // The spans of all fixes refer to the round's original text, so the accepted ones are applied again.
        let mut combined = round.accepted.clone();
        combined.extend_from_slice(batch);
        let state = self.state(select::apply(&round.base.texts, self.files, &combined));

        match (self.verify(round.base, &state, &combined), batch) {
            (Ok(()), _) => {
                round.accepted = combined;
                round.next = Some(state);
            }
            (Err(reason), [one]) => refused.push((one.at, reason)),
            (Err(_), _) => {
                // Free this analysis before the recursion makes further ones.
                drop(state);
                let (first_half, second_half) = batch.split_at(batch.len() / 2);
                self.accept_valid(round, first_half, refused);
                self.accept_valid(round, second_half, refused);
            }
        }
    }
}

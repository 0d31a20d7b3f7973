//! Applies fixes as one edit to the whole repository.
//!
//! [`RepositoryFixer::fix`] takes the chosen fixes of a stack, and returns a [`FixOutcome`]: the files to write, the
//! passwords to save, the steps that remain, and the fixes that it has withheld. `--fix`, `--fix --diff` and the editor
//! only carry that out. [`RepositoryFixer::keep_offers`] makes the same trials for the fixes that a report offers.
//!
//! `safety` decides which fixes need `--unsafe-fixes`. `review` withholds those that give any stack a new problem, by
//! comparing its `health`, and those that harm the `other_readers` of a file. `passwords` keeps the values that leave a
//! file, and `secret_swarm` says where their secrets belong.

mod health;
mod other_readers;
mod passwords;
mod renamed_config;
mod review;
mod safety;
mod secret_swarm;

pub use health::ProblemCounts;
pub use passwords::{RemovedPassword, SaveError, SavedPasswords};
pub use safety::FixSafetyGuard;
pub use secret_swarm::SecretSwarm;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::analysis::fix::{self, Fixed, SkippedFix};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Safety;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::shared::first_start::warning_after_fix;

use crate::deploy::fixing::review::Review;
use crate::deploy::fixing::safety::real_path;
use crate::deploy::{DeployInputs, StackDeploy, Workspace};

/// Fixes the stacks of a repository, one after the other.
pub struct RepositoryFixer<'a> {
    pub guard: FixSafetyGuard<'a>,
    /// The texts after the fixes of the earlier stacks, by their real paths. With `--diff`, the disk doesn't have them.
    edited: BTreeMap<PathBuf, String>,
    /// The problems of the stacks that a report has checked, by their indexes. A trial that adds none needs no second
    /// check of the unfixed stack.
    reported: BTreeMap<usize, ProblemCounts>,
}

/// The fixes that the user wants for a stack.
#[derive(Clone, Copy)]
pub struct FixChoice<'a> {
    /// The files that may be edited.
    pub files: &'a [SourceId],
    /// Findings in the unedited text, whose fixes are applied first. A new analysis need not have
    /// them, as with a config that was edited since the last commit.
    pub given: &'a [Finding],
    /// The other fixes to apply, if any.
    pub further: Option<FurtherFixes<'a>>,
}

/// The fixes that are looked for in each version of the files, until none is left.
#[derive(Clone, Copy)]
pub struct FurtherFixes<'a> {
    pub max_safety: Safety,
    /// Takes the fix from each finding that is to be left alone.
    pub remove_unwanted: &'a dyn Fn(&mut [Finding]),
}

/// The result of fixing one stack. Nothing has been written yet.
pub struct FixOutcome {
    /// The sources without these fixes.
    pub before: Sources,
    pub fixed: Fixed,
    /// The files whose texts differ.
    pub files: Vec<SourceId>,
    /// The passwords that leave those files.
    pub passwords: Vec<RemovedPassword>,
    /// What the user has to do or to know afterwards, such as giving a volume a new name.
    pub steps: BTreeSet<String>,
    pub withheld: Vec<WithheldFix>,
}

/// A chosen fix that was not applied.
#[derive(Debug)]
pub struct WithheldFix {
    /// The index of its finding in the analysis of the fixed files.
    pub finding: usize,
    pub reason: String,
}

/// The step after a mounted file has become a config.
const RENAME_CONFIGS: &str =
    "unlike a bind mount, a config needs a new name after each edit of its file";

impl<'a> RepositoryFixer<'a> {
    /// Takes all known `deploys`, because a fix in a shared file also reaches the stacks that were not selected.
    pub fn new(deploys: impl Iterator<Item = &'a StackDeploy>, workspace: Workspace) -> Self {
        let guard = FixSafetyGuard::new(deploys, workspace);
        Self { guard, edited: BTreeMap::new(), reported: BTreeMap::new() }
    }

    /// The files that it reads. All stacks share the inventories that it has parsed.
    pub fn workspace(&self) -> &Workspace {
        &self.guard.workspace
    }

    /// Adds the problems that a report has found in some stacks, each with its index among the deploys.
    pub fn knowing(self, reported: impl Iterator<Item = (usize, ProblemCounts)>) -> Self {
        Self { reported: reported.collect(), ..self }
    }

    /// Makes a report offer only the fixes that [`Self::fix`] would apply: removes the others from the `analysis` of
    /// `texts`, and corrects the safety of the rest. Only `files` may be edited.
    pub fn keep_offers(
        &self,
        inputs: &DeployInputs,
        texts: &Sources,
        files: &[SourceId],
        analysis: &mut Analysis,
    ) {
        for finding in &mut analysis.diagnostics {
            // An ignore comment that this stack doesn't use can be needed by another stack with the same file.
            if self.is_shared_comment(finding.rule, finding.span, texts) {
                finding.fix = None;
            }
        }
        let mut analyze = |sources: &mut Sources| inputs.analyze(sources);
        let mut review = Review::new(self, inputs);
        fix::keep_verified_fixes(texts, analysis, files, &mut analyze, &mut review);
    }

    /// Returns the swarms of a stack, and of the other stacks that use one of its files.
    pub fn swarms_of(&self, inputs: &DeployInputs, file: SourceId) -> Vec<SecretSwarm> {
        let others = self.guard.other_users_of(inputs, &[file].into());
        let others = others.into_iter().map(|it| self.guard.deploys[it]);
        SecretSwarm::of_all(std::iter::once(&inputs.deploy).chain(others))
    }

    /// Whether a finding is about an unused ignore comment in a shared file. Another stack can need that comment, so
    /// the finding must lose its fix.
    fn is_shared_comment(&self, rule: &str, span: Span, texts: &Sources) -> bool {
        let is_in_shared_file = || {
            let mut files = texts.all().filter(|(file, _)| *file == span.source);
            files.any(|(_, source)| self.guard.is_shared(Path::new(&source.name)))
        };
        rule == rules::id::UNUSED_IGNORE && is_in_shared_file()
    }

    /// Applies the chosen fixes to a copy of the files of a stack.
    pub fn fix(&self, inputs: &DeployInputs, choice: FixChoice) -> FixOutcome {
        self.fix_with(Review::new(self, inputs), choice)
    }

    /// Like [`Self::fix`], but also saves the passwords, so that the files can be written. If that fails, the outcome
    /// lacks the fixes that would destroy a password.
    pub fn fix_and_save(
        &self,
        inputs: &DeployInputs,
        choice: FixChoice,
    ) -> (FixOutcome, Result<SavedPasswords, SaveError>) {
        let outcome = self.fix(inputs, choice);
        match SavedPasswords::save(&outcome.passwords) {
            Ok(saved) => (outcome, Ok(saved)),
            Err(error) => {
                (self.fix_with(Review::new(self, inputs).without_saving(), choice), Err(error))
            }
        }
    }

    /// Makes the fixes of later stacks start from the texts of an `outcome`.
    pub fn accept(&mut self, outcome: &FixOutcome) {
        for &file in &outcome.files {
            let source = outcome.fixed.sources.get(file);
            self.edited.insert(real_path(Path::new(&source.name)), source.text.clone());
        }
    }

    /// Returns `sources` as the fixes of the earlier stacks leave them.
    fn with_earlier_fixes(&self, mut sources: Sources) -> Sources {
        if self.edited.is_empty() {
            return sources;
        }
        let edited = sources.all().filter_map(|(file, source)| {
            Some((file, self.edited.get(&real_path(Path::new(&source.name)))?))
        });
        for (file, text) in edited.collect::<Vec<_>>() {
            sources.replace(file, text.as_str());
        }
        sources
    }

    /// Applies the chosen fixes to a copy of a stack's files, except for those that `review` rejects. The fixes of the
    /// `given` findings come first, and then any `further` ones that new analyses find.
    fn fix_with(&self, mut review: Review, choice: FixChoice) -> FixOutcome {
        let inputs = review.inputs;
        let before = self.with_earlier_fixes(inputs.sources.clone());
        // The given findings are at the wrong offsets if another stack has edited a shared file.
        let are_given_current =
            choice.files.iter().all(|it| before.get(*it).text == inputs.sources.get(*it).text);
        let given = if are_given_current { choice.given } else { &[] };

        let mut steps = StepsOfFixes::default();
        let (fixed, refusals) = match choice.further {
            // The user has picked exactly these fixes, as in an editor, so they may be unsafe.
            None => apply_given(given, Safety::Unsafe, &before, choice.files, &mut review),
            Some(further) if given.is_empty() => {
                self.apply_further(further, &before, choice.files, &mut review, &mut steps)
            }
            Some(further) => {
                // Only the refusals of the last step are kept, because they refer to the final findings.
                let (first, _) =
                    apply_given(given, further.max_safety, &before, choice.files, &mut review);
                let mut texts = before.clone();
                for &file in choice.files {
                    texts.replace(file, first.sources.get(file).text.as_str());
                }
                let (mut fixed, refusals) =
                    self.apply_further(further, &texts, choice.files, &mut review, &mut steps);
                fixed.applied.splice(..0, first.applied);
                (fixed, refusals)
            }
        };

        let is_edited = |file: &SourceId| before.get(*file).text != fixed.sources.get(*file).text;
        let files: Vec<_> = choice.files.iter().copied().filter(is_edited).collect();
        let (passwords, secrets_to_create) = if files.is_empty() {
            Default::default()
        } else {
            review.password_changes.finish(&fixed.analysis.stack, inputs, self)
        };
        FixOutcome {
            steps: steps.of(&fixed).chain(secrets_to_create).collect(),
            withheld: refusals
                .into_iter()
                .map(|(finding, reason)| WithheldFix { finding, reason })
                .collect(),
            before,
            fixed,
            files,
            passwords,
        }
    }

    /// Analyzes `texts` and applies the fixes that `further` allows, again and again until none is left. Returns the
    /// result, and the reasons for the fixes that were refused.
    fn apply_further(
        &self,
        further: FurtherFixes,
        texts: &Sources,
        files: &[SourceId],
        review: &mut Review,
        steps: &mut StepsOfFixes,
    ) -> (Fixed, Vec<SkippedFix>) {
        let inputs = review.inputs;
        let mut analyze = |sources: &mut Sources| {
            let mut analyzed = inputs.findings(sources);
            (further.remove_unwanted)(&mut analyzed.report.findings);
            for finding in &mut analyzed.report.findings {
                // An ignore comment that this stack doesn't use can be needed by another stack with the same file.
                if self.is_shared_comment(finding.rule, finding.span, sources) {
                    finding.fix = None;
                }
                // Note what the user has to do after this fix, while its finding still exists.
                steps.record(finding);
            }
            Analysis::of(analyzed)
        };
        fix::fix_reviewed(texts, files, further.max_safety, &mut analyze, review)
    }
}

/// Applies only the fixes of the `given` findings, which are located in `texts`. A new analysis need not have these
/// findings, for example if they come from a comparison with the last commit.
fn apply_given(
    given: &[Finding],
    max_safety: Safety,
    texts: &Sources,
    files: &[SourceId],
    review: &mut Review,
) -> (Fixed, Vec<SkippedFix>) {
    let inputs = review.inputs;
    // The first analysis is that of `texts`, and takes the findings out of `pending`. Later ones only verify the
    // result.
    let mut pending = given.to_vec();
    let mut analyze = |sources: &mut Sources| {
        let mut analysis = Analysis::of(inputs.findings(sources));
        // The given findings replace their copies in the analysis. All others lose their fixes.
        analysis
            .diagnostics
            .retain(|it| !pending.iter().any(|own| (own.rule, own.span) == (it.rule, it.span)));
        for finding in &mut analysis.diagnostics {
            finding.fix = None;
        }
        analysis.diagnostics.append(&mut pending);
        analysis
    };
    fix::fix_reviewed(texts, files, max_safety, &mut analyze, review)
}

/// The steps that remain after a fix, by its rule and its title.
#[derive(Default)]
struct StepsOfFixes(BTreeMap<(&'static str, String), BTreeSet<String>>);

impl StepsOfFixes {
    fn record(&mut self, finding: &Finding) {
        let Some(fix) = &finding.fix else { return };
        let of_config =
            (finding.rule == rules::id::RELATIVE_BIND_MOUNT).then(|| RENAME_CONFIGS.to_owned());
        let of_volume = finding.first_start_variable().map(warning_after_fix);
        let steps =
            finding.typed_help().common_steps().into_iter().chain(of_volume).chain(of_config);
        self.0.entry((finding.rule, fix.title.clone())).or_default().extend(steps);
    }

    fn of(&self, fixed: &Fixed) -> impl Iterator<Item = String> {
        let steps = fixed.applied.iter().filter_map(|it| self.0.get(&(it.rule, it.title.clone())));
        steps.flatten().cloned()
    }
}

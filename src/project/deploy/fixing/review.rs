//! Withholds the fixes that would give a stack a problem that it doesn't have, or destroy a password.
//!
//! These trials check every stack that uses an edited file, so they only run for a fix that is applied or offered.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::analysis::fix::{AnalyzedSources, FixReview, FixTrial, Objection, SkippedFix};
use swarm_plan_lint::behavior::message_format::backticked;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::rule::Group;
use swarm_plan_lint::rules::{self, id};

use crate::deploy::DeployInputs;
use crate::deploy::fixing::RepositoryFixer;
use crate::deploy::fixing::health::{Health, ProblemCounts, is_announced};
use crate::deploy::fixing::other_readers::OtherReaders;
use crate::deploy::fixing::passwords::{
    PasswordChanges, RemovedPassword, Version, external_secrets,
};
use crate::deploy::fixing::safety::AffectedStack;

/// Reviews the fixes of one stack.
pub(super) struct Review<'a> {
    fixer: &'a RepositoryFixer<'a>,
    pub inputs: &'a DeployInputs,
    /// Like `inputs`, but with the usual rules, if `--select` turns some off.
    with_all_rules: Option<DeployInputs>,
    can_save: bool,
    pub password_changes: PasswordChanges,
    /// The passwords with another problem, each as its service and its variable. They stay even once that is fixed, because
    /// the value in use is then not the one in the file.
    doubtful_passwords: BTreeSet<(Option<String>, Option<String>)>,
    other_readers: OtherReaders,
    /// The problems of the stack at the start of the round, as its caller has them.
    own_problems: ProblemCounts,
    /// The state of the stack at the start of the round, once that is needed.
    own_before: Option<Health>,
    /// The other stacks that a trial has reached, by their indexes in the fixer.
    others: BTreeMap<usize, OtherStack>,
}

/// Another stack that uses a file of the one that is being fixed.
struct OtherStack {
    /// `None` if its files cannot be read, which is no reason to withhold a fix.
    inputs: Option<DeployInputs>,
    /// The problems that a report has found in it, or else none.
    reported: ProblemCounts,
    /// Its state at the start of the round, once that is needed.
    before: Option<Health>,
}

impl<'a> Review<'a> {
    pub(super) fn new(fixer: &'a RepositoryFixer<'a>, inputs: &'a DeployInputs) -> Self {
        Self {
            fixer,
            inputs,
            with_all_rules: with_all_rules(inputs),
            can_save: true,
            password_changes: PasswordChanges::default(),
            doubtful_passwords: BTreeSet::new(),
            other_readers: OtherReaders::default(),
            own_problems: ProblemCounts::default(),
            own_before: None,
            others: BTreeMap::new(),
        }
    }

    /// Also withholds the fixes that remove a password which Git doesn't have.
    pub(super) fn without_saving(self) -> Self {
        Self { can_save: false, ..self }
    }

    /// Returns the analysis of some `texts` with the usual rules, if the one that the fixes come from lacks some.
    fn fuller_analysis(&self, texts: &Sources) -> Option<Analysis> {
        Some(self.with_all_rules.as_ref()?.analyze(&mut texts.clone()))
    }

    /// Records the *doubtful* passwords: those with a finding that says that the service might get another value than
    /// the one that is meant, for example because of quotes or an unescaped `$`. A secret would take the text
    /// literally, so these must not be moved into one.
    fn note_doubtful_passwords(&mut self, analysis: &Analysis) {
        let misread_spans: Vec<Span> = analysis
            .diagnostics
            .iter()
            .filter(|it| is_about_spelling(it))
            .map(|it| it.span)
            .collect();
        for exposure in &analysis.stack.exposures {
            let span = exposure.span;
            let touches_password = |it: &Span| {
                it.source == span.source && it.start() <= span.end() && span.start() <= it.end()
            };
            if misread_spans.iter().any(touches_password) {
                self.doubtful_passwords
                    .insert((exposure.service.clone(), exposure.leak.name.clone()));
            }
        }
    }

    /// Removes the fixes that would move a *doubtful* password into a secret. That is one which has had a finding about
    /// its spelling, such as an unescaped `$`, so that the value in use may not be the one in the file.
    ///
    /// Returns the index of each such finding, with the reason.
    fn spare_doubtful_passwords(&self, analysis: &mut Analysis) -> Vec<SkippedFix> {
        let doubtful = analysis.stack.exposures.iter().filter(|it| {
            self.doubtful_passwords.contains(&(it.service.clone(), it.leak.name.clone()))
        });
        let spans: BTreeSet<Span> = doubtful.map(|it| it.span).collect();

        let mut refusals = Vec::new();
        for (index, finding) in analysis.diagnostics.iter_mut().enumerate() {
            if finding.rule == id::SECRET_IN_ENVIRONMENT
                && spans.contains(&finding.span)
                && finding.fix.take().is_some()
            {
                refusals.push((
                    index,
                    "the password had another finding, so first check which value is in use"
                        .to_owned(),
                ));
            }
        }
        refusals
    }

    /// Returns the reasons to reject the fixes of a `trial` for the warnings and errors that they add to their own
    /// stack.
    fn harms_to_own_stack(&mut self, trial: &FixTrial) -> Vec<Objection> {
        // With `--select`, the trial's analysis lacks some rules, but a fix must not break those either.
        let fuller = self.fuller_analysis(&trial.after.texts);
        let after = Health::of(fuller.as_ref().unwrap_or(&trial.after.analysis));
        // Some new findings are expected, such as that the secret which replaces a password doesn't exist yet.
        let changes_secrets = external_secrets(&trial.before.analysis.stack)
            != external_secrets(&trial.after.analysis.stack);
        let is_expected = |(_, rule)| is_announced(rule, trial, changes_secrets);
        if after.problems.grown_since(&self.own_problems).all(is_expected) {
            return Vec::new();
        }

        // `own_problems` can come from a report, which leaves out some findings, such as an unused comment that another
        // stack needs. So only a new analysis of the unfixed files proves that a problem is new.
        let inputs = self.with_all_rules.as_ref().unwrap_or(self.inputs);
        let analyze = || Health::of(&inputs.analyze(&mut trial.before.texts.clone()));
        let before = self.own_before.get_or_insert_with(analyze);
        before.added_problems(&after, trial, &inputs.deploy.label())
    }

    /// Tries the fixes of a `trial` on the other stacks with these `indexes`. Returns the objections of the first stack
    /// that would get a new problem.
    fn harms_to_other_stacks(&mut self, indexes: &[usize], trial: &FixTrial) -> Vec<Objection> {
        let Self { fixer, inputs, .. } = *self;
        // A fix that harms one stack usually harms all, so the rest wait for the result of the first.
        let (first, rest) = indexes.split_at(indexes.len().min(1));
        for group in [first, rest] {
            // Each thread needs to own its stack, so the stacks leave the cache and are put back below.
            let stacks = group.iter().map(|it| (*it, self.others.remove(it))).collect();
            let tried = in_parallel(stacks, |(index, known): (usize, Option<OtherStack>)| {
                let mut stack = known.unwrap_or_else(|| OtherStack::read(index, fixer));
                (index, stack.harms(inputs, trial), stack)
            });

            let mut objections = None;
            for (index, harms, stack) in tried {
                self.others.insert(index, stack);
                objections = objections.or((!harms.is_empty()).then_some(harms));
            }
            if let Some(objections) = objections {
                return objections;
            }
        }
        Vec::new()
    }

    /// Objects to the secrets that a `trial` declares in a file of a stack with another name. The secret that replaces a
    /// password is named after its stack, and is created on that stack's swarm.
    fn foreign_secrets(&self, trial: &FixTrial) -> Vec<Objection> {
        if !trial.rules.contains(id::SECRET_IN_ENVIRONMENT) {
            return Vec::new();
        }
        let guard = &self.fixer.guard;
        let own_name = self.inputs.deploy.stack_name();
        let foreign_user = |file: SourceId| {
            let others = guard.other_users_of(self.inputs, &[file].into()).into_iter();
            others.map(|it| guard.deploys[it]).find(|it| it.stack_name() != own_name)
        };

        let (before, after) = (&trial.before.analysis.stack, &trial.after.analysis.stack);
        let added = &external_secrets(after) - &external_secrets(before);
        let mut users = BTreeMap::new();
        let secrets =
            after.secrets.iter().map(|it| &it.name).filter(|it| added.contains(&it.value));
        let objections = secrets.filter_map(|secret| {
            let file = secret.span().source;
            let user = (*users.entry(file).or_insert_with(|| foreign_user(file)))?;
            Some(foreign_secret(secret, &user.label(), trial))
        });
        objections.collect()
    }

    /// Whether a `trial` removes the only copy of a password.
    fn loses_password(trial: &FixTrial) -> bool {
        let [old, new] = [trial.before, trial.after].map(Version::of);
        RemovedPassword::between(old, new).iter().any(RemovedPassword::needs_saving)
    }
}

impl OtherStack {
    /// Reads the stack with this `index`, as the fixes so far leave it.
    fn read(index: usize, fixer: &RepositoryFixer) -> Self {
        let inputs = fixer.guard.deploys[index].clone().read_from(&fixer.guard.workspace);
        let inputs = inputs.inspect_err(|it| it.log("fixes are not tried on another stack")).ok();
        let inputs = inputs
            .map(|it| with_all_rules(&it).unwrap_or(it))
            .map(|it| DeployInputs { sources: fixer.with_earlier_fixes(it.sources.clone()), ..it });
        let reported = fixer.reported.get(&index).cloned().unwrap_or_default();
        Self { inputs, reported, before: None }
    }

    /// Objects to what a `trial` of the stack `being_fixed` does to this one.
    fn harms(&mut self, being_fixed: &DeployInputs, trial: &FixTrial) -> Vec<Objection> {
        let Some(inputs) = &self.inputs else { return Vec::new() };
        let stack = AffectedStack::new(inputs, being_fixed);
        let health = |texts: &Sources| Health::of(&inputs.analyze(&mut stack.sources(texts)));
        let after = health(&trial.after.texts);
        if after.problems.grown_since(&self.reported).next().is_none() {
            return Vec::new();
        }

        let before = self.before.get_or_insert_with(|| health(&trial.before.texts));
        before.added_problems(&after, trial, &inputs.deploy.label())
    }
}

/// Objects to the fix that gives the `secret` of one stack to the stack `label`.
fn foreign_secret(secret: &str, label: &str, trial: &FixTrial) -> Objection {
    let suspects =
        trial.fixes.iter().filter(|fix| fix.edits.iter().any(|it| it.replacement.contains(secret)));
    let (label, secret) = (backticked(label), backticked(secret));
    Objection::to(suspects, format!("the stack {label} would get the secret {secret} too"))
}

impl FixReview for Review<'_> {
    /// Prepares a round of fixes: marks those as unsafe that change a working deploy, and removes those that must not
    /// be tried. Returns the reasons for the latter.
    fn start_round(
        &mut self,
        texts: &Sources,
        analysis: &mut Analysis,
        _: &mut dyn FnMut(&mut Sources) -> Analysis,
    ) -> Vec<SkippedFix> {
        if analysis.diagnostics.iter().all(|it| it.fix.is_none()) {
            return Vec::new();
        }
        self.fixer.guard.mark_unsafe(
            self.inputs,
            texts,
            &analysis.stack,
            &mut analysis.diagnostics,
        );

        // Record the problems with which this round's trials are compared, including those that `--select` hides. The
        // cached states belong to the previous round.
        let fuller = self.fuller_analysis(texts);
        let whole = fuller.as_ref().unwrap_or(analysis);
        self.own_problems = ProblemCounts::of(&whole.diagnostics);
        self.own_before = None;
        for other in self.others.values_mut() {
            other.before = None;
        }

        self.note_doubtful_passwords(whole);
        let mut refusals = self.spare_doubtful_passwords(analysis);
        refusals.extend(self.other_readers.spare(&self.fixer.guard, texts, analysis));
        refusals
    }

    /// Returns the reasons to reject the fixes of a `trial`, from the first test that finds any: new problems in this
    /// stack, a lost password, a secret that another stack would get too, and new problems in other stacks.
    fn objections(&mut self, trial: &FixTrial) -> Vec<Objection> {
        let own = self.harms_to_own_stack(trial);
        if !own.is_empty() {
            return own;
        }
        if !self.can_save && Self::loses_password(trial) {
            return vec![Objection::to_all("the password that it removes could not be saved")];
        }

        let foreign_secrets = self.foreign_secrets(trial);
        if !foreign_secrets.is_empty() {
            return foreign_secrets;
        }

        let FixTrial { before, after, .. } = *trial;
        let is_edited =
            |file: &SourceId| before.texts.get(*file).text != after.texts.get(*file).text;
        let edited = self.inputs.files.iter().copied().filter(is_edited).collect();
        let others = self.fixer.guard.other_users_of(self.inputs, &edited);
        self.harms_to_other_stacks(&others, trial)
    }

    fn end_round(&mut self, before: &AnalyzedSources, after: &AnalyzedSources) {
        self.password_changes.add_round(Version::of(before), Version::of(after));
    }
}

/// Whether a finding at a password says that the service might get another value than the one that is meant.
fn is_about_spelling(finding: &Finding) -> bool {
    rules::lookup(finding.rule)
        .is_some_and(|it| matches!(it.group, Group::Compose | Group::Variables | Group::Yaml))
}

/// Returns a copy of the inputs without `--select`, or `None` if they have no such option.
fn with_all_rules(inputs: &DeployInputs) -> Option<DeployInputs> {
    let levels = inputs.deploy.options.levels.without_selection()?;
    let mut inputs = inputs.clone();
    inputs.deploy.options.levels = levels;
    Some(inputs)
}

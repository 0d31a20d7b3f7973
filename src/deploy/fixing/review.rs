//! Withholds the fixes that would give a stack a problem that it doesn't have, or destroy a password.
//!
//! These trials check every stack that uses an edited file, so they only run when a fix is applied.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::{SourceId, Sources, Span};

use crate::analysis::Analysis;
use crate::analysis::fix::safety::rejections;
use crate::analysis::fix::{FixReview, FixTrial, Refusal};
use crate::deploy::fixing::RepositoryFixer;
use crate::deploy::fixing::passwords::{RemovedPassword, Version, external_secrets};
use crate::deploy::fixing::safety::AffectedStack;
use crate::deploy::{DeployInputs, StackDeploy};
use crate::models::message_format::backticked;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::rule::Group;
use crate::rules::{self, id};

/// Reviews the fixes of one stack.
pub(super) struct Review<'a> {
    fixer: &'a RepositoryFixer<'a>,
    pub inputs: &'a DeployInputs,
    /// Like `inputs`, but with the usual rules, if `--select` turns some off.
    with_all_rules: Option<DeployInputs>,
    can_save: bool,
    /// The passwords with another problem, each as its service and its variable. They stay even once that is fixed, because
    /// the value in use is then not the one in the file.
    doubtful_passwords: BTreeSet<(Option<String>, Option<String>)>,
    /// The state of the stack at the start of the round.
    own_before: Health,
    /// The other stacks that a trial has reached.
    others: Vec<OtherStack<'a>>,
}

/// Another stack that uses a file of the one that is being fixed.
struct OtherStack<'a> {
    deploy: &'a StackDeploy,
    /// `None` if its files cannot be read, which is no reason to withhold a fix.
    inputs: Option<DeployInputs>,
    /// Its state at the start of the round, once that is needed.
    before: Option<Health>,
}

/// The problems of one version of a stack, which a fix must not add to.
#[derive(Default)]
struct Health {
    /// For each rule and severity from warning on, the number of findings that are at least that severe.
    problems: BTreeMap<(Severity, &'static str), usize>,
    is_rejected: bool,
    external_secrets: BTreeSet<String>,
}

impl Health {
    fn of(analysis: &Analysis) -> Self {
        let mut problems = BTreeMap::new();
        for finding in &analysis.diagnostics {
            for level in [Severity::Warning, Severity::Error]
                .into_iter()
                .filter(|it| finding.severity >= *it)
            {
                *problems.entry((level, finding.rule)).or_default() += 1;
            }
        }
        Self {
            problems,
            is_rejected: rejections(&analysis.stack).next().is_some(),
            external_secrets: external_secrets(&analysis.stack),
        }
    }

    /// Describes the worst problem that a `trial` adds to this state, unless the fixes announce it or only reveal it.
    fn added_problem(&self, after: &Self, trial: &FixTrial, label: &str) -> Option<String> {
        if trial.are_repairs && self.is_rejected {
            return None;
        }
        let is_announced = |rule: &str| match rule {
            id::MISSING_EXTERNAL_SECRET => after.external_secrets != self.external_secrets,
            id::CONFIG_NOT_VERSIONED => trial.rules.contains(id::RELATIVE_BIND_MOUNT),
            _ => false,
        };
        let ((severity, rule), _) = after.problems.iter().rfind(|(key, count)| {
            self.problems.get(key).is_none_or(|before| before < count) && !is_announced(key.1)
        })?;
        Some(format!(
            "it would give the stack {} a new {} ({rule})",
            backticked(label),
            severity.word()
        ))
    }
}

impl<'a> Review<'a> {
    pub(super) fn new(fixer: &'a RepositoryFixer<'a>, inputs: &'a DeployInputs) -> Self {
        Self {
            fixer,
            inputs,
            with_all_rules: with_all_rules(inputs),
            can_save: true,
            doubtful_passwords: BTreeSet::new(),
            own_before: Health::default(),
            others: Vec::new(),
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

    /// Records the passwords that have another finding, such as one about their quotes. In a secret, those would become
    /// a part of one copy of the password, and be removed from the others.
    fn note_doubtful_passwords(&mut self, analysis: &Analysis) {
        let others: Vec<Span> = analysis
            .diagnostics
            .iter()
            .filter(|it| is_about_spelling(it))
            .map(|it| it.span)
            .collect();
        for exposure in &analysis.stack.exposures {
            let span = exposure.span;
            if others.iter().any(|it| {
                it.source == span.source && it.start() <= span.end() && span.start() <= it.end()
            }) {
                self.doubtful_passwords
                    .insert((exposure.service.clone(), exposure.leak.name.clone()));
            }
        }
    }

    /// Removes the fixes that would move a doubtful password into a secret.
    fn spare_doubtful_passwords(&self, analysis: &mut Analysis) -> Vec<Refusal> {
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

    /// Returns what a `trial` does to the stack `deploy`, which uses an edited file too.
    fn harm_to(&mut self, deploy: &'a StackDeploy, trial: &FixTrial) -> Option<String> {
        let index =
            self.others.iter().position(|it| std::ptr::eq(it.deploy, deploy)).unwrap_or_else(
                || {
                    self.others.push(OtherStack {
                        deploy,
                        inputs: read(deploy, self.fixer),
                        before: None,
                    });
                    self.others.len() - 1
                },
            );
        let OtherStack { inputs, before, .. } = &mut self.others[index];
        let inputs = inputs.as_ref()?;

        let stack = AffectedStack::new(inputs, self.inputs);
        let health = |texts: &Sources| Health::of(&inputs.analyze(&mut stack.sources(texts)));
        let before = before.get_or_insert_with(|| health(&trial.before.texts));
        let after = health(&trial.after.texts);

        // The secret that replaces a password is named after its stack, and is created on that stack's swarm.
        let label = deploy.label();
        let mut gained = after.external_secrets.difference(&before.external_secrets);
        if trial.rules.contains(id::SECRET_IN_ENVIRONMENT)
            && inputs.name != self.inputs.name
            && let Some(secret) = gained.next()
        {
            return Some(format!(
                "the stack {} would get the secret {} too",
                backticked(&label),
                backticked(secret)
            ));
        }
        before.added_problem(&after, trial, &label)
    }
}

impl FixReview for Review<'_> {
    fn start_round(
        &mut self,
        texts: &Sources,
        analysis: &mut Analysis,
        _: &mut dyn FnMut(&mut Sources) -> Analysis,
    ) -> Vec<Refusal> {
        if analysis.diagnostics.iter().all(|it| it.fix.is_none()) {
            return Vec::new();
        }
        self.fixer.guard.mark_unsafe(
            self.inputs,
            texts,
            &analysis.stack,
            &mut analysis.diagnostics,
        );

        let fuller = self.fuller_analysis(texts);
        let whole = fuller.as_ref().unwrap_or(analysis);
        self.own_before = Health::of(whole);
        for other in &mut self.others {
            other.before = None;
        }

        self.note_doubtful_passwords(whole);
        self.spare_doubtful_passwords(analysis)
    }

    fn objection(&mut self, trial: &FixTrial) -> Option<String> {
        let FixTrial { before, after, .. } = *trial;
        let fuller = self.fuller_analysis(&after.texts);
        let own_after = Health::of(fuller.as_ref().unwrap_or(&after.analysis));
        if let Some(problem) =
            self.own_before.added_problem(&own_after, trial, &self.inputs.deploy.label())
        {
            return Some(problem);
        }

        if !self.can_save {
            let [old, new] = [before, after]
                .map(|it| Version { stack: &it.analysis.stack, sources: &it.loaded });
            if RemovedPassword::between(old, new).iter().any(RemovedPassword::needs_saving) {
                return Some("the password that it removes could not be saved".to_owned());
            }
        }

        let is_edited =
            |file: &SourceId| before.texts.get(*file).text != after.texts.get(*file).text;
        let edited = self.inputs.files.iter().copied().filter(is_edited).collect();
        let others = self.fixer.guard.other_users_of(self.inputs, &edited);
        others.into_iter().find_map(|it| self.harm_to(it, trial))
    }
}

/// Whether a finding at a password says that the service might get another value than the one that is meant.
fn is_about_spelling(finding: &Diagnostic) -> bool {
    rules::lookup(finding.rule)
        .is_some_and(|it| matches!(it.group, Group::Compose | Group::Variables | Group::Yaml))
}

/// Reads another stack, as the fixes so far leave it.
fn read(deploy: &StackDeploy, fixer: &RepositoryFixer) -> Option<DeployInputs> {
    let inputs = deploy.clone().read_from(&fixer.guard.workspace);
    let inputs = inputs.inspect_err(|it| it.log("fixes are not tried on another stack")).ok()?;
    let inputs = with_all_rules(&inputs).unwrap_or(inputs);
    Some(DeployInputs { sources: fixer.with_earlier_fixes(inputs.sources.clone()), ..inputs })
}

/// Returns a copy of the inputs without `--select`, or `None` if they have no such option.
fn with_all_rules(inputs: &DeployInputs) -> Option<DeployInputs> {
    let levels = inputs.deploy.options.levels.without_selection()?;
    let mut inputs = inputs.clone();
    inputs.deploy.options.levels = levels;
    Some(inputs)
}

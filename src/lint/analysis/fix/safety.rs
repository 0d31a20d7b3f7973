//! Decides whether a fix is safe, by comparing what a deploy sends with and without it.
//!
//! A rule can only claim that its fix is safe. The claim is trusted where the fix repairs something that Docker
//! rejects, because that has no meaning to preserve. Any other fix must leave the specs as they are.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::{Stack, StackProblem};
use swarm_plan_core::swarm::spec::Specs;

use crate::analysis::fix::select::{self, FixCandidate};
use crate::rules::framework::diagnostic::{FixEffect, Safety};
use crate::rules::framework::finding::Finding;

/// The maximum number of edited versions that are compared for one deploy. Untested fixes count as unsafe.
const MAX_TRIALS: usize = 64;

/// What Docker makes of one version of the stack files.
pub struct DeployResult {
    specs: Specs,
    /// The replicas and the health check command of each service. Its spec omits them if `mode` or `disable` is unknown.
    dependent_values: BTreeMap<String, (Option<u64>, Vec<String>)>,
    /// The key path and the name of each variable in a list item. The specs don't show what an unknown item brings
    /// with it, such as the content of `env_file: ["${FILE}"]`, so an edit that drops one might change the deploy.
    variables_in_lists: BTreeSet<(Vec<String>, String)>,
    /// The location of each reason to reject the stack, or `None` if it is in a file that the fixes don't know.
    rejections: Vec<Option<Span>>,
}

impl DeployResult {
    /// Records what a deploy of `stack` sends to Docker, so that the results before and after a fix can be compared.
    ///
    /// Each stack numbers its files itself, so `id_in_fixes` translates the IDs of `stack` to those of the fixes.
    pub fn new(
        stack: &Stack,
        specs: Specs,
        id_in_fixes: impl Fn(SourceId) -> Option<SourceId>,
    ) -> Self {
        let translate =
            |span: Span| Some(Span::new(id_in_fixes(span.source)?, span.start(), span.end()));
        // A spec omits the replicas if `mode` is unknown, and the command of the health check if `disable` is. An edit
        // of them must still count as a change.
        let dependent_values = stack.services.iter().map(|service| {
            let replicas =
                service.deploy.as_ref().and_then(|it| it.replicas.as_ref()).map(|it| it.value);
            let test =
                service.healthcheck.iter().flat_map(|it| &it.test).map(|it| it.value.clone());
            (service.name.value.clone(), (replicas, test.collect()))
        });

        // `[]` in a path stands for a list item. The specs don't show what an item such as `env_file: ["${FILE}"]`
        // brings with it, so its variable is compared instead.
        let in_lists = stack.variables.iter().filter(|it| it.path.iter().any(|key| key == "[]"));

        Self {
            specs,
            variables_in_lists: in_lists.map(|it| (it.path.clone(), it.name.clone())).collect(),
            dependent_values: dependent_values.collect(),
            rejections: rejections(stack).map(|it| translate(it.span)).collect(),
        }
    }

    /// Whether Docker deploys the same as `before` an edit.
    fn preserves(&self, before: &Self) -> bool {
        // Removing `version` from a base file changes no spec, but an override that keeps it is then rejected.
        let adds_rejection = self.rejections.len() > before.rejections.len();
        self.specs == before.specs
            && self.dependent_values == before.dependent_values
            && self.variables_in_lists == before.variables_in_lists
            && !adds_rejection
    }
}

/// Returns the problems for which Docker rejects a stack.
pub fn rejections(stack: &Stack) -> impl Iterator<Item = &StackProblem> {
    stack.problems.iter().chain(&stack.incomplete).filter(|it| it.refusal.is_some())
}

/// Whether a finding is about something for which Docker rejects the stack.
pub fn is_rejection(finding: &Finding, stack: &Stack) -> bool {
    rejections(stack).any(|it| it.span == finding.span)
}

/// Whether a fix has to be compared for the stack that reports it. One that is declared to have no effect doesn't,
/// because it is never applied if it has one.
pub fn may_change_own_stack(finding: &Finding, stack: &Stack) -> bool {
    finding.fix.as_ref().is_some_and(|it| it.effect == FixEffect::Changed)
        && !is_rejection(finding, stack)
}

/// Whether a finding has a fix that counts as safe so far.
pub fn has_safe_fix(finding: &Finding) -> bool {
    finding.fix.as_ref().is_some_and(|it| it.safety == Safety::Safe)
}

/// Marks the fixes of `findings` as unsafe if they change what one deploy sends to Docker, other than by repairing it.
/// A plain `--fix` then skips them, so that it can't alter a stack that works.
///
/// The fixes are tried on copies of `texts`, the source files. `deploy` returns the specs and Docker's rejections for
/// such a copy. `description` names that deploy in a note, as in "the stack `shop`".
pub fn require_same_specs(
    mut findings: Vec<&mut Finding>,
    texts: &Sources,
    description: &str,
    deploy: &mut dyn FnMut(&Sources) -> DeployResult,
) {
    // The other fixes already need `--unsafe-fixes`.
    findings.retain(|it| has_safe_fix(it));
    if findings.is_empty() {
        return;
    }

    let before = deploy(texts);
    // A fix at a place that Docker rejects is a repair, so it may change the specs.
    let rejected_spans: BTreeSet<_> = before.rejections.iter().flatten().collect();
    findings.retain(|it| !rejected_spans.contains(&it.span));

    let files = texts.all().map(|(file, _)| file).collect();
    let mut comparison = Comparison { texts, files, before, deploy, trials_left: MAX_TRIALS };
    let harmless = comparison.harmless(findings.iter().map(|it| Finding::clone(it)).collect());

    for finding in findings.into_iter().filter(|it| !harmless.contains(&(it.rule, it.span))) {
        if let Some(fix) = &mut finding.fix {
            fix.safety = Safety::Unsafe;
        }
        finding.note(format!(
            "The automatic fix needs `--unsafe-fixes`, because it might change {description}."
        ));
    }
}

/// Compares edited versions of the files with the original, for one deploy.
struct Comparison<'a> {
    texts: &'a Sources,
    files: Vec<SourceId>,
    before: DeployResult,
    deploy: &'a mut dyn FnMut(&Sources) -> DeployResult,
    trials_left: usize,
}

impl Comparison<'_> {
    /// Returns the rule and the span of each finding whose fix leaves what Docker deploys as it is. Once the trials are
    /// used up, the remaining findings are left out, so that their fixes count as unsafe.
    fn harmless(&mut self, mut untried: Vec<Finding>) -> BTreeSet<(&'static str, Span)> {
        let mut harmless = BTreeSet::new();
        // Fixes that overlap can't be applied together, so there can be several batches.
        loop {
            let batch = select::select(&untried, &self.files, Safety::Safe);
            if batch.is_empty() || self.trials_left == 0 {
                return harmless;
            }

            let mut accepted = Vec::new();
            self.accept_harmless(&batch, &mut accepted);
            harmless.extend(accepted.into_iter().flat_map(|it| it.findings));

            let tried: BTreeSet<_> = batch.into_iter().flat_map(|it| it.findings).collect();
            untried.retain(|it| !tried.contains(&(it.rule, it.span)));
        }
    }

    /// Adds the harmless fixes of `batch` to `accepted`. Tries them all together, and bisects if that fails.
    fn accept_harmless(&mut self, batch: &[FixCandidate], accepted: &mut Vec<FixCandidate>) {
        if self.trials_left == 0 {
            return;
        }
        self.trials_left -= 1;

        let all = [accepted.as_slice(), batch].concat();
        let after = (self.deploy)(&select::apply(self.texts, &self.files, &all));
        if after.preserves(&self.before) {
            *accepted = all;
        } else if batch.len() > 1 {
            let (one, other) = batch.split_at(batch.len() / 2);
            self.accept_harmless(one, accepted);
            self.accept_harmless(other, accepted);
        }
    }
}

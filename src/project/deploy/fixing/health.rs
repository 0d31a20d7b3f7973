//! The problems of one version of a stack, which a fix must not add to.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::analysis::fix::safety::rejections;
use swarm_plan_lint::analysis::fix::{FixTrial, Objection};
use swarm_plan_lint::behavior::message_format::backticked;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::id;

use crate::deploy::fixing::passwords::external_secrets;

/// A severity from warning on, and a rule. A finding counts for its own severity, and for the lower ones.
type ProblemKind = (Severity, &'static str);

/// The number of findings of each kind.
#[derive(Clone, Debug, Default)]
pub struct ProblemCounts(BTreeMap<ProblemKind, usize>);

impl ProblemCounts {
    /// Counts the warnings and errors among the `findings` of a stack.
    pub fn of<'a>(findings: impl IntoIterator<Item = &'a Finding>) -> Self {
        let mut counts = BTreeMap::new();
        for kind in findings.into_iter().flat_map(kinds) {
            *counts.entry(kind).or_default() += 1;
        }
        Self(counts)
    }

    /// Returns the kinds of which there are more findings than `before`, the worst first.
    pub(super) fn grown_since(&self, before: &Self) -> impl Iterator<Item = ProblemKind> {
        let grown = self.0.iter().rev().filter(|&(kind, count)| before.0.get(kind) < Some(count));
        grown.map(|(kind, _)| *kind)
    }
}

fn kinds(finding: &Finding) -> impl Iterator<Item = ProblemKind> {
    let levels = [Severity::Warning, Severity::Error].into_iter();
    levels.filter(|it| finding.severity >= *it).map(|it| (it, finding.rule))
}

/// Whether the fixes of a `trial` say themselves that they lead to findings of this `rule`. `changes_secrets` is whether
/// they declare other external secrets.
pub(super) fn is_announced(rule: &str, trial: &FixTrial, changes_secrets: bool) -> bool {
    match rule {
        id::MISSING_EXTERNAL_SECRET => changes_secrets,
        id::CONFIG_NOT_VERSIONED => trial.rules.contains(id::RELATIVE_BIND_MOUNT),
        // With `--live`, this reports the corrected password of a running database, as the fix itself does.
        id::FIRST_START_VARIABLE_CHANGED => true,
        _ => false,
    }
}

/// What the trial of a fix compares between two versions of a stack.
pub(super) struct Health {
    pub problems: ProblemCounts,
    /// The number of findings of each kind in each service.
    in_services: BTreeMap<ProblemKind, BTreeMap<String, usize>>,
    is_rejected: bool,
    external_secrets: BTreeSet<String>,
}

impl Health {
    /// Summarizes the warnings and errors of one version of a stack, so that those before and after a fix can be
    /// compared.
    pub(super) fn of(analysis: &Analysis) -> Self {
        let mut in_services: BTreeMap<_, BTreeMap<_, _>> = BTreeMap::new();
        for finding in &analysis.diagnostics {
            let Some(service) = &finding.service else { continue };
            for kind in kinds(finding) {
                *in_services.entry(kind).or_default().entry(service.clone()).or_default() += 1;
            }
        }
        Self {
            problems: ProblemCounts::of(&analysis.diagnostics),
            in_services,
            is_rejected: rejections(&analysis.stack).next().is_some(),
            external_secrets: external_secrets(&analysis.stack),
        }
    }

    /// Returns the reasons to reject the fixes of a `trial`: the warnings and errors that they add to the stack
    /// `label`, the worst first. `self` is its state before the fixes.
    pub(super) fn added_problems(
        &self,
        after: &Self,
        trial: &FixTrial,
        label: &str,
    ) -> Vec<Objection> {
        // An error for which Docker rejects the stack can hide other problems, so its repair only reveals them.
        if trial.are_repairs && self.is_rejected {
            return Vec::new();
        }
        let changes_secrets = after.external_secrets != self.external_secrets;

        let mut objections = Vec::new();
        let added = after.problems.grown_since(&self.problems);
        // Some findings are expected, such as that the secret which replaces a password doesn't exist yet.
        let unexpected = added.filter(|(_, rule)| !is_announced(rule, trial, changes_secrets));
        for kind @ (severity, rule) in unexpected {
            let reason = format!(
                "it would give the stack {} a new {} ({rule})",
                backticked(label),
                severity.word()
            );
            // First blame the fixes that edit a service in which the count has grown.
            let count_before = |service: &str| self.in_services.get(&kind)?.get(service);
            let services = after.in_services.get(&kind).into_iter().flatten();
            objections.extend(
                services
                    .filter(|&(service, count)| count_before(service) < Some(count))
                    .map(|(service, _)| Objection::to_service(trial.fixes, service, &reason)),
            );
            // The finding can also be outside the services.
            objections.push(Objection::to_all(reason));
        }
        objections
    }
}

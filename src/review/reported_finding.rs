//! The findings that keep a deploy from getting `✓`, as `diff` and `plan` show them.

use std::ops::Deref;

use swarm_plan_core::plan::{Cause, Plan, PlanProblem};
use swarm_plan_lint::analysis::verdict::{Entry, ProblemAssessment};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::duplicates::CopyKeys;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::identity::FindingIdentity;
use swarm_plan_lint::rules::framework::rule::{Check, FailureScope, Group, RuleTag};

use crate::review::finding_names::OwnNames;
use crate::review::stable_hash;

/// A finding that affects the verdict on a deploy, with its location resolved so that a report needs no sources.
///
/// For example, `diff` reports a newly published database port at `stack.yml:7`, and `weight` says how that counts in
/// the verdict. `plan` and `ports` use this type too. `check` lists its findings as `ListedFinding`s instead, which
/// borrow the sources for their excerpts.
#[derive(Clone, Debug)]
pub(crate) struct ReportedFinding {
    /// Its texts are masked.
    pub finding: Finding,
    pub path: String,
    /// Starts at 1.
    pub line: usize,
    /// Starts at 1, in characters.
    pub column: usize,
    pub names: OwnNames,
    /// Its service, and the others that have the same cause, such as one missing label. The names are masked.
    pub services: Vec<String>,
    /// Whether the deploy is rejected, or its tasks do not run, because of it.
    pub fails_deploy: bool,
    pub weight: ProblemAssessment,
    /// What it has in common with its copies in other stacks.
    pub copies: CopyKeys,
    /// Its `outcome::doubted_service` before masking, for looking it up in a plan.
    pub doubted_service: Option<String>,
    /// The name in the ignore comment that the report offers, if any.
    pub accepted_by: Option<String>,
}

/// The part of a service's row in a plan that an error disproves, from least to most.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DisprovedPart {
    /// The deploy of the service does not go as simulated.
    Update,
    /// Nor does a task work once it has a node.
    Tasks,
}

impl Deref for ReportedFinding {
    type Target = Finding;

    fn deref(&self) -> &Finding {
        &self.finding
    }
}

impl ReportedFinding {
    /// Returns the finding of the stack with this label, for a verdict.
    pub(crate) fn entry(&self, stack: &str) -> Entry {
        Entry { stack: stack.to_owned(), rule: Some(self.rule), weight: self.weight }
    }

    /// Whether it only says that a changed input was not understood.
    pub(crate) fn is_doubt(&self) -> bool {
        rules::is_doubt(self.rule, self.severity)
    }

    /// Whether it is about placing tasks, which a plan explains in more detail.
    pub(crate) fn is_of_placement(&self) -> bool {
        let checks_nodes = || {
            rules::has_check(self.rule, |it| matches!(it, Check::Cluster(_) | Check::Placement(_)))
        };
        let checks_change = || rules::has_check(self.rule, |it| matches!(it, Check::Change(_)));
        rules::definition(self.rule).has(RuleTag::InPlan) || (checks_nodes() && !checks_change())
    }

    /// Returns the problem in a few words, for a cell of a table.
    pub(crate) fn short_cause(&self) -> &'static str {
        let rule = rules::definition(self.rule);
        rule.in_table.unwrap_or(rule.summary)
    }

    /// Returns whether the finding breaks the service's tasks or its update. Returns `None` if it breaks neither,
    /// or if the simulation already shows the failure.
    pub(crate) fn broken(&self) -> Option<DisprovedPart> {
        if !self.fails_deploy || self.is_of_placement() {
            return None;
        }

        let rule = rules::lookup(self.rule)?;
        match self.stage.stops {
            FailureScope::Nothing => None,
            FailureScope::Tasks if rule.group != Group::Rollout => Some(DisprovedPart::Tasks),
            FailureScope::Tasks | FailureScope::Deploy => Some(DisprovedPart::Update),
        }
    }

    /// Whether a plan reports the same problem, at least as severely.
    pub(crate) fn is_in_plan(&self, plan: &Plan) -> bool {
        let is_enough = |it: &PlanProblem| match self.stage.stops {
            // Pending tasks don't explain why the deploy command fails.
            FailureScope::Deploy => matches!(it.cause, Cause::NoQuorum | Cause::Refused),
            FailureScope::Tasks | FailureScope::Nothing => {
                it.cause.is_fatal() || !self.fails_deploy
            }
        };
        self.is_of_placement() && plan.problems().iter().any(is_enough)
    }

    /// Whether `check` has reported the same finding, given that the rules are equal.
    pub(crate) fn is_same_as(&self, other: &Finding) -> bool {
        let key = |it: &FindingIdentity| (it.subject, it.value);
        self.stage
            .identities
            .iter()
            .any(|own| other.stage.identities.iter().any(|it| key(it) == key(own)))
    }

    /// Returns a fingerprint that is the same for each stack in a conflict or a shortage, so that it counts as one problem.
    pub(crate) fn conflict_key(&self) -> Option<String> {
        let (rule, _, subject) = self.copies.conflict.as_ref()?;
        Some(stable_hash::of_conflict(rule, subject))
    }
}

//! Decides the status of the plan of one swarm, as it is and after each of its simulated failures.

use std::collections::BTreeSet;

use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{Lost, Plan};
use swarm_plan_lint::analysis::outcome::{self, DeployStatus, PlanBasis};
use swarm_plan_lint::analysis::verdict::{Entry, ExitPolicy, ProblemAssessment};

use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::PlanStatus;
use crate::review::verdict;

/// The facts that bear on the status of a plan, and are the same whichever nodes fail.
pub(super) struct StatusFacts<'a> {
    pub findings: &'a [ReportedFinding],
    pub failures: &'a FailureModel,
    /// The worst status that a stack gets from its own findings and changes.
    pub stacks: DeployStatus,
    /// Whether the nodes are neither assumed nor from an inventory that we could only partly read.
    pub knows_nodes: bool,
    /// Whether an unknown part of a stack or of the inventory decides how many tasks run, or where.
    pub has_unknown_input: bool,
    /// Whether tasks reserve resources on nodes whose size is not known.
    pub lacks_node_sizes: bool,
}

impl StatusFacts<'_> {
    /// Decides the status of a `plan`, such as whether it works or fails. Also returns the entries that this verdict
    /// weighs: one for each finding, and one for the simulation as a whole.
    ///
    /// `is_simulation_certain` says whether the plan's problems remain without the stacks that might not be deployed.
    /// `left_to_chance` has the indexes of the services whose recovery from a lost node depends on the random order in
    /// which Swarm schedules them.
    pub(super) fn decide(
        &self,
        plan: &Plan,
        is_simulation_certain: bool,
        left_to_chance: Vec<usize>,
    ) -> (PlanStatus, Vec<Entry>) {
        // If a simulated failure, such as a pending task, rests on a guess, it is lowered to a risk. So is one that is
        // confined to *doubted* services, whose tasks find no node under an assumption about the files, such as that
        // `${ZONE:-a}` has its default.
        let doubted = self.findings.iter().filter_map(|it| it.doubted_service.as_deref());
        let is_certain =
            is_simulation_certain && self.knows_nodes && !outcome::fails_only_for(plan, doubted);

        // A plan that works is still a risk if the real placement may be worse. *Possible losses* are the services that
        // would not recover from `--down` or `--drain` if Swarm happened to put them on those nodes.
        let may_be_worse = self.has_unknown_input
            || !left_to_chance.is_empty()
            || !self.failures.possible_losses(plan).is_empty();
        let basis = PlanBasis {
            lacks_node_sizes: self.lacks_node_sizes,
            stacks: self.stacks,
            // A global service that matches no node is a risk too. It has no pending task, so it would seem to work.
            has_unknown: may_be_worse || plan.without_node().next().is_some(),
            is_certain,
        };

        let mut entries: Vec<_> = self.findings.iter().map(|it| it.entry(plan.stack)).collect();
        entries.push(simulation_entry(plan.stack, outcome::status_of_plan(plan, basis)));
        let status = verdict::decide(&entries, ExitPolicy::DEPLOY).status();
        (PlanStatus { status, is_certain, left_to_chance }, entries)
    }

    /// Returns the status that `--down` would give for each failure of a `plan`. The `doubtful_losses` cause no problem
    /// without the stacks that might not be deployed.
    pub(super) fn decide_each_failure(
        &self,
        plan: &Plan,
        doubtful_losses: &BTreeSet<Lost>,
    ) -> Vec<PlanStatus> {
        let mut asked = plan.clone();
        let failures = plan.failures.iter().zip(plan.left_to_chance_by_failure());
        let statuses = failures.map(|(failure, left_to_chance)| {
            asked.what_if = Some(failure.clone());
            let is_certain = !doubtful_losses.contains(&failure.lost) || asked.succeeds();
            self.decide(&asked, is_certain, left_to_chance).0
        });
        statuses.collect()
    }
}

/// Returns the result of a simulation, for a verdict.
pub(super) fn simulation_entry(stack: &str, status: DeployStatus) -> Entry {
    Entry { stack: stack.to_owned(), rule: None, weight: ProblemAssessment::of_simulation(status) }
}

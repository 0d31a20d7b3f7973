//! The findings that a change itself brings, if its base is what runs.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::outcome::{DeployStatus, starts_tasks, status_of_deploy};
use swarm_plan_lint::analysis::{
    DeployAnalysis, JudgmentScope, PlanRequest, PreparationDepth, RulesToRun,
};
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};

use crate::change::base::ChangeBase;
use crate::change::compare::{judge_after, judge_refused};
use crate::change::difference::StackDifference;
use crate::change::old_state::{OldFiles, OldState};
use crate::change::read::OrLog;
use crate::change::{ChangeProximity, RepositoryChange, StackImpact, age};
use crate::deploy::footprint::LoadedStack;
use crate::deploy::report::{RepositoryReport, StackReport, StacksToCheck};
use crate::deploy::{DeployInputs, StackDeploy, Workspace};
use crate::repository::disk;

/// The problems of an update, assuming that the previous version is currently deployed.
#[derive(Default)]
pub struct Consequences {
    /// They rest on that assumption, so they are at most warnings, unless the settings raise them.
    pub findings: Vec<Finding>,
    /// The findings that comments accept.
    pub accepted: Vec<Finding>,
    /// Those of them that are impacts which their comments do not name.
    pub unnamed_impacts: Vec<Finding>,
    /// Whether the deploy stops, or a task cannot run.
    pub fails: bool,
    /// The keys of the services of which the deploy starts no task.
    pub idle: BTreeSet<String>,
}

impl Consequences {
    /// Picks from the `outcome` of a deploy the problems that updating from the previous version causes.
    ///
    /// The findings about the change, such as a renamed volume, always count. Those about the resulting state, such as
    /// a lack of memory, count only if they affect the deploy's status. They also need an inventory that describes the
    /// nodes, which `has_nodes` stands for.
    fn of(outcome: &DeployAnalysis, has_nodes: bool) -> Self {
        let report = &outcome.report;
        let mut findings: Vec<Finding> =
            report.findings.iter().filter(|it| it.is_consequence()).cloned().collect();
        if has_nodes {
            let status_findings = outcome.status_findings().into_iter().map(|it| it.finding);
            findings
                .extend(status_findings.filter(|it| it.origin == FindingOrigin::State).cloned());
        }

        // A service is *idle* if the deploy starts no task of it. An old error that only stops new tasks then does no
        // harm.
        let changes = outcome.diff.iter().flat_map(Diff::changes);
        let idle = changes.filter(|it| it.object == Object::Service && !starts_tasks(it));
        // `fails` is for a failure that only the comparison or the simulation shows, since findings report their own.
        let no_findings = [];
        let status = status_of_deploy(outcome.diff.as_ref(), outcome.plan.as_ref(), no_findings);

        Self {
            findings,
            accepted: report.silenced.iter().map(|it| it.finding.clone()).collect(),
            unnamed_impacts: report.unnamed_impacts.clone(),
            fails: status == DeployStatus::Fails,
            idle: idle.filter_map(|it| it.key.clone()).collect(),
        }
    }

    /// Moves the findings about an update to the report of their `stack`, so that it has each fault once. `relation`
    /// says how the change affects that stack.
    ///
    /// Also moves the *unnamed impacts*: findings that an ignore comment silences without naming what it accepts.
    fn move_findings_to(&mut self, stack: &mut StackReport, relation: ChangeProximity) {
        let mut findings = std::mem::take(&mut self.findings);
        // Keep the findings about the change, such as a renamed volume. Keep one about the resulting state, such as a
        // lack of memory, only if the base did not have it. That can't be shown if all findings count as new, as with
        // `pre-commit run --all-files`.
        let counts_in_full = relation == ChangeProximity::CountsInFull;
        let existed_before = |consequence: &Finding| {
            stack.findings.iter().any(|it| !it.is_new() && it.is_at_place_of(consequence))
        };
        findings.retain(|consequence| {
            consequence.origin == FindingOrigin::Change
                || (!counts_in_full && !existed_before(consequence))
        });
        // A new port conflict in the report already points at the service that holds the port.
        findings
            .retain(|consequence| !stack.findings.iter().any(|it| consequence.is_other_end_of(it)));

        // A consequence replaces a more general finding about the same fault, even if a comment accepts it.
        stack.findings.retain(|reported| {
            !findings.iter().any(|it| reported.is_covered_by(it))
                && !self.accepted.iter().any(|it| reported.is_covered_by_silenced(it))
        });

        age::add_consequences(stack, findings);
        stack.unnamed_impacts.append(&mut self.unnamed_impacts);
    }

    /// Drops what does not also follow from the `other` parent of a merge, which already has that change.
    fn keep_shared_with(&mut self, other: &Self) {
        self.findings.retain(|own| other.findings.iter().any(|it| it.is_at_place_of(own)));
        self.unnamed_impacts
            .retain(|own| other.unnamed_impacts.iter().any(|it| it.span == own.span));
        self.fails &= other.fails;
    }
}

/// Judges a deploy of `inputs`, assuming that `old` is what runs. `parsed` is the stack if it has been loaded. With
/// `places_tasks`, the deploy is also simulated, which finds problems such as a lack of memory.
///
/// The result is empty if `inputs` has a running or saved swarm, because the usual rules have used that better evidence.
pub fn consequences(
    inputs: &DeployInputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
    places_tasks: bool,
) -> Consequences {
    let has_real_swarm = inputs.context().running().is_some();
    if has_real_swarm {
        return Consequences::default();
    }

    let request = PlanRequest { is_brief: true, ..PlanRequest::default() };
    let simulation = places_tasks.then_some(request);
    let scope = JudgmentScope { rules: RulesToRun::AssumedChange, simulation };
    // `None` skips the step that marks the findings as new or existing.
    let min_compared_severity = None;
    let judged = judge_after(inputs, parsed, old, scope, min_compared_severity, |_, outcome, _| {
        Consequences::of(outcome, inputs.cluster.is_some())
    });

    judged.unwrap_or_else(|_rejected_files| {
        // `judge_refused` has findings only if Docker rejects the old files as well as the new ones.
        let findings =
            judge_refused(inputs, old, scope.rules, |_, findings| findings).unwrap_or_default();
        Consequences { findings, fails: true, ..Consequences::default() }
    })
}

impl RepositoryChange {
    /// Judges the update of each affected stack from the base, and adds the findings to `report`. In a merge, they must
    /// follow from every base.
    ///
    /// Returns the rest of each stack's [`Consequences`], such as whether its deploy fails. Both that map and `facts`
    /// use the indexes of `today`'s chosen stacks as keys.
    pub fn add_consequences(
        &self,
        today: &StacksToCheck,
        report: &mut RepositoryReport,
        facts: &BTreeMap<usize, StackDifference>,
    ) -> BTreeMap<usize, Consequences> {
        // Even an unedited stack is affected if its deploy loses an input, such as an env file, or goes to another
        // swarm.
        let is_affected = |index: usize| {
            self.relations[index] >= ChangeProximity::Touched
                || facts.get(&index).is_some_and(|it| it.deploy.has_impact())
        };
        let affected: Vec<_> =
            report.stacks.iter_mut().filter(|it| is_affected(it.index)).collect();

        let by_index = in_parallel(affected, |stack: &mut StackReport| {
            let index = stack.index;
            let mut consequences = self.common_consequences(index, today, facts.get(&index))?;
            consequences.move_findings_to(stack, self.relations[index]);
            Some((index, consequences))
        });

        // The added findings can be copies of each other, or be accepted by a baseline file.
        report.settle(&today.baselines);
        by_index.into_iter().flatten().collect()
    }

    /// Returns the consequences for the stack with this index that follow from every base. A merge has several bases,
    /// and an update that one of its parents already has does not count.
    ///
    /// Returns `None` if the first base cannot be compared. Any other such base is skipped.
    fn common_consequences(
        &self,
        index: usize,
        today: &StacksToCheck,
        facts: Option<&StackDifference>,
    ) -> Option<Consequences> {
        let consequences_after = |base: &ChangeBase, history| {
            let facts = facts.cloned().unwrap_or_default();
            let impact = StackImpact {
                facts,
                context: self.context(index),
                history,
                ..StackImpact::default()
            };
            base.consequences(index, &today.chosen[index], impact, &today.workspace)
        };

        let (first_base, other_bases) = self.bases.split_first()?;
        let mut common = consequences_after(first_base, self.history(index))?;
        // Only the history of the first base is searched.
        for base in other_bases {
            if let Some(other) = consequences_after(base, None) {
                common.keep_shared_with(&other);
            }
        }
        Some(common)
    }
}

impl ChangeBase {
    /// Gives the simulation of each swarm the specs that its edited stacks had in this base.
    ///
    /// If one commit edits both `shop` and `blog`, the update of `shop` must start from nodes that run the old
    /// versions of both.
    pub(super) fn give_old_specs_to_simulations(
        &self,
        today: &StacksToCheck,
        relations: &[ChangeProximity],
    ) {
        for (index, new) in today.chosen.iter().enumerate() {
            // `in_swarm` is the stack's entry in a simulation. For an unedited stack, today's specs are also the old
            // ones.
            if let Some(in_swarm) = &new.swarm.in_swarm
                && relations[index] >= ChangeProximity::Touched
            {
                in_swarm.set_earlier(|nodes| {
                    // If the old version already has a place in a simulated swarm, its specs need not be loaded
                    // again.
                    if let Some(old) = self.version(index)
                        && let Some(old_in_swarm) = &old.swarm.in_swarm
                    {
                        // On the same nodes, the base's placement of the tasks can be reused too.
                        if self.has_same_inventory(old, new, &today.workspace) {
                            in_swarm.reuse_simulation_of(old_in_swarm);
                        }
                        return old_in_swarm.shared_member();
                    }
                    // Otherwise, load it. A stack that is new or cannot be read counts as having had no services.
                    let old = self.before(index, new);
                    let nodes_are_assumed = false;
                    let member = old
                        .and_then(|it| it.member(nodes, nodes_are_assumed, &self.stacks.workspace));
                    member.unwrap_or_default().into()
                });
            }
        }
    }

    /// Whether the `old` deploy in this base and the `new` one get their nodes from a file with the same content.
    fn has_same_inventory(&self, old: &StackDeploy, new: &StackDeploy, today: &Workspace) -> bool {
        let content = |deploy: &StackDeploy, workspace: &Workspace| {
            if deploy.swarm.live.is_some() {
                return None;
            }
            let path = deploy.swarm.nodes.as_ref()?;
            workspace.inventories.read(&disk::absolute(path).ok()?).ok()
        };
        content(old, &self.stacks.workspace).is_some_and(|it| Some(it) == content(new, today))
    }

    /// Checks the update from this base to today's stack `new` with this index, for problems such as a removed route or a
    /// renamed volume. `impact` is what comparing the two repositories has already found out about the stack.
    /// Returns `None` if a version cannot be read.
    fn consequences(
        &self,
        index: usize,
        new: &StackDeploy,
        impact: StackImpact,
        today: &Workspace,
    ) -> Option<Consequences> {
        let mut old =
            OldState::from(self.load_old_files(index, new, today)?).with_impact(Some(impact));

        let LoadedStack { inputs, sources, stack } = LoadedStack::read(new.clone(), today)
            .or_log("the update from the base is not checked")?;
        // This replaces `old` with an older commit if Docker rejects the base, which then never ran.
        old.skip_rejected_versions(&inputs, today);

        // Placing tasks on nodes is slow, so it is skipped for both versions if their specs are the same.
        let has_same_specs = old.skip_simulation(&inputs);
        let places_tasks = !has_same_specs;
        Some(consequences(&inputs, Some((sources, stack)), &old, places_tasks))
    }

    /// Loads this base's version of today's stack `new` with this index. The state is empty if the change adds the stack.
    /// Returns `None` if the old files cannot be read.
    fn load_old_files(
        &self,
        index: usize,
        new: &StackDeploy,
        today: &Workspace,
    ) -> Option<OldFiles> {
        let name_in_reports = "HEAD";
        let Some(old) = self.before(index, new) else {
            return Some(OldFiles::absent(name_in_reports));
        };

        // Read the old stack files with today's inventory, so that both versions run on the same nodes.
        let inventories = Arc::clone(&today.inventories);
        let on_same_nodes = Workspace { inventories, ..self.stacks.workspace.clone() };
        let loaded = LoadedStack::read(old, &on_same_nodes)
            .or_log("the update from the base is not checked")?;
        Some(OldFiles::revision(loaded, name_in_reports, PreparationDepth::Specs))
    }
}

//! Simulates one swarm, and decides its status.

use std::cell::OnceCell;
use std::collections::BTreeMap;
use std::path::Path;

use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{self, Plan};
use swarm_plan_core::swarm::unknown::ServiceUnknowns;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::swarm::{PlanQuestion, ShownPlan};
use swarm_plan_lint::analysis::verdict::Entry;
use swarm_plan_project::remote::progress::TransientProgressBar;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::diff::is_outside_git;
use crate::cli::error::{Error, path_for_display};
use crate::cli::plan::arguments::{Arguments, assumptions};
use crate::cli::plan::prepare::PreparedSwarm;
use crate::cli::plan::status::StatusFacts;
use crate::output::{PlanFormat, PlanSection};
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::simulation::{AssumedNodes, PlanStatus, SwarmPlan};
use crate::review::single_points::{self, SinglePoints};

/// The plan of a swarm with its problems. It owns what a [`SwarmPlan`] borrows.
pub(super) struct SimulatedSwarm<'p> {
    prepared: &'p PreparedSwarm,
    plan: Plan<'p>,
    after_loss: Option<Plan<'p>>,
    failures: FailureModel,
    /// Found on first use.
    single_points: OnceCell<Option<SinglePoints>>,
    /// The problems of the stacks in the plan.
    pub entries: Vec<Entry>,
    status: PlanStatus,
    failure_statuses: Vec<PlanStatus>,
    stacks: Vec<&'p str>,
    labels: Vec<&'p str>,
    network_users: Vec<(&'p str, &'p str)>,
    rejected: Vec<&'p str>,
    half_read_inventory: Option<String>,
    gaps: Gaps,
    unknown_placement: BTreeMap<String, ServiceUnknowns>,
    status_findings: Vec<ReportedFinding>,
    findings_by_stack: Vec<(&'p str, &'p [ReportedFinding])>,
    broken: BTreeMap<String, DisprovedPart>,
}

impl<'p> SimulatedSwarm<'p> {
    /// Simulates the deploys on one swarm, decides their status, and keeps the values that `describe` lends to a
    /// report. Returns `None` if Docker rejects all stacks of the swarm.
    ///
    /// # Errors
    ///
    /// If an option is invalid, or the swarm is too large.
    pub(super) fn new(
        prepared: &'p PreparedSwarm,
        unread_stacks: &Gaps,
        args: &Arguments,
        global: &GlobalArgs,
    ) -> Result<Option<Self>, Error> {
        let PreparedSwarm { planned, source, rejections, .. } = prepared;
        if planned.accepted.is_empty() {
            return Ok(None);
        }
        let ShownPlan { plan, after_loss, failures, is_certain, doubtful_losses } =
            simulate(prepared, args, global)?;

        let status_findings = planned.status_findings();
        let unknown_placement = planned.unknown_placement();
        let mut gaps = planned.gaps();
        gaps.extend(unread_stacks);
        // An inventory is *half read* if a value was not understood, or if it is a table that lacks details which a
        // stack needs. The real nodes may then differ.
        let is_half_read = source.half_read().is_some();
        let facts = StatusFacts {
            findings: &status_findings,
            failures: &failures,
            stacks: planned.accepted.iter().map(|it| it.status).max().unwrap_or_default(),
            knows_nodes: source.assumed().is_none() && !is_half_read,
            has_unknown_input: !unknown_placement.is_empty() || is_half_read,
            lacks_node_sizes: gaps.iter().any(|(kind, _)| kind == GapKind::NodeSizes),
        };
        let (status, entries) = facts.decide(&plan, is_certain, plan.left_to_chance());
        // An HTML page can let its reader choose which node fails, and then needs a status for each choice.
        let failure_statuses = if offers_failures(args) {
            facts.decide_each_failure(&plan, &doubtful_losses)
        } else {
            Vec::new()
        };

        Ok(Some(Self {
            prepared,
            plan,
            after_loss,
            failures,
            entries,
            status,
            failure_statuses,
            stacks: planned.names(),
            labels: planned.labels(),
            network_users: planned.network_users(),
            rejected: rejections.iter().map(|it| it.label.as_str()).collect(),
            half_read_inventory: source.half_read().map(path_for_display),
            gaps,
            unknown_placement,
            status_findings,
            findings_by_stack: planned.findings_by_stack(),
            broken: planned.broken(),
            single_points: OnceCell::new(),
        }))
    }

    /// Returns the view of this swarm that the reports of `plan` print, which borrows from `self`.
    ///
    /// If the nodes are only assumed, their made-up names are shown only if the user `asks_about_nodes`, as with
    /// `--drain`.
    pub(super) fn describe(&self, asks_about_nodes: bool) -> SwarmPlan<'_> {
        let PreparedSwarm { planned, source, selection, inventory, draft_inventory, .. } =
            self.prepared;
        let assumed_nodes = source.assumed().map(|count| AssumedNodes {
            count,
            draft: draft_inventory.as_deref(),
            inventory: inventory.as_deref(),
            are_shown: asks_about_nodes,
        });

        let described = SwarmPlan {
            single_points: None,
            plan: &self.plan,
            after_loss: self.after_loss.as_ref(),
            failures: &self.failures,
            selection,
            is_in_repository: !is_outside_git(Path::new(".")),
            // The list is only filled if the plan covers several stacks.
            stacks: if self.stacks.len() == 1 { &[] } else { &self.stacks },
            labels: &self.labels,
            network_users: &self.network_users,
            rejected: &self.rejected,
            status: self.status.status,
            is_certain: self.status.is_certain,
            assumed_nodes,
            half_read_inventory: self.half_read_inventory.as_deref(),
            gaps: Some(&self.gaps),
            unknown_placement: &self.unknown_placement,
            stand_ins: &planned.stand_ins,
            left_to_chance: &self.status.left_to_chance,
            failure_statuses: &self.failure_statuses,
            missing_objects: &planned.missing_objects,
            status_findings: &self.status_findings,
            findings_by_stack: &self.findings_by_stack,
            broken: &self.broken,
            connections: &planned.connections,
            entrances: &planned.connections.entrances,
        };
        let single_points = self.single_points.get_or_init(|| single_points::of(&described));
        SwarmPlan { single_points: single_points.as_ref(), ..described }
    }
}

/// Simulates the placement of tasks, the updates and the node failures on one swarm, with a progress bar, and masks the
/// stacks' private text in the errors of their tasks. Fails if the plan would have too many tasks to fit in memory, or
/// if `--assume` is invalid.
fn simulate<'p>(
    prepared: &'p PreparedSwarm,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<ShownPlan<'p>, Error> {
    let PreparedSwarm { planned, what_if, title, .. } = prepared;
    if let Some(message) = planned.swarm.whole().excess() {
        return Err(Error::usage(message));
    }

    let _phase = Phase::start("simulating");
    let bar = TransientProgressBar::new(label(plan::PlanningStage::Placing), 0, global.quiet);
    let show = |it: plan::Progress| bar.show(label(it.stage), it.done, it.of);

    let accepted: Vec<usize> = planned.accepted.iter().map(|it| it.index).collect();
    // These sections need a second simulation after `--down` or `--drain`, so it only runs if the report may have them.
    let is_about_room =
        |it: &PlanSection| matches!(it, PlanSection::Capacity | PlanSection::Updates);
    let question = PlanQuestion {
        has_selected: args.selects_stacks(),
        what_if,
        assumptions: assumptions(&args.assume)?,
        asks_for_room: matches!(args.format, PlanFormat::Markdown | PlanFormat::Html)
            || args.sections(global).iter().any(is_about_room),
        judges_each_failure: offers_failures(args),
    };
    let mut shown = planned.swarm.plan(&accepted, question, &show);
    shown.plan.stack = title;
    planned.hide_private_text(&mut shown.plan);
    Ok(shown)
}

/// Whether the report lets its reader choose a failure. A page of `--down` or `--drain` has only that one.
fn offers_failures(args: &Arguments) -> bool {
    args.format == PlanFormat::Html && !args.names_nodes()
}

/// Names a stage in the progress bar.
fn label(stage: plan::PlanningStage) -> &'static str {
    match stage {
        plan::PlanningStage::Placing => "placing tasks",
        plan::PlanningStage::Updates => "simulating updates",
        plan::PlanningStage::Losses => "simulating failures",
    }
}

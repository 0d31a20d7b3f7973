//! The output of `plan --maintenance`. The types and their comments generate
//! `schemas/maintenance.schema.json`.
//!
//! This file builds the report, and `step` describes the drain and reboot of one node. `human` and `markdown` print
//! it.

pub(super) mod fallback;
mod human;
mod markdown;
mod step;

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use serde::Serialize;
use swarm_plan_core::cluster::{Availability, NodeStatus};
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::maintenance::{Maintenance, TasksPerNode};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::SuggestedAction;
use termcolor::WriteColor;

use crate::output::plan::maintenance::fallback::SpreadFallback;
use crate::output::plan::maintenance::step::{ShownMaintenanceStep, set_availability};
use crate::output::plan::{PlanFormat, wording};
use crate::output::swarm_report::{Conclusion, SwarmResult, Swarms, VerdictSubject};
use crate::output::table::ColumnTable;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{
    comma_list_abbreviated, join_abbreviated, join_abbreviated_with_or, join_with_and,
};

const SCHEMA: &str = "swarm-plan/maintenance/1";

/// The maintenance of all swarms of a run.
pub(crate) struct MaintenanceReport<'a> {
    pub swarms: Swarms<SwarmMaintenance<'a>>,
    /// The status of the command.
    pub status: DeployStatus,
    /// The maximum line width.
    pub width: usize,
}

impl MaintenanceReport<'_> {
    /// Writes the report. Text stands in for HTML.
    pub(crate) fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        match format {
            PlanFormat::Json => self.swarms.write_json(out, |swarm, out| {
                writeln!(out, "{}", serde_json::to_string_pretty(swarm)?)
            }),
            PlanFormat::Markdown => {
                self.swarms.write_markdown(&self.conclusion(), out, markdown::write)
            }
            PlanFormat::Human | PlanFormat::Html => {
                self.swarms.write_text(&self.conclusion(), self.width, out, human::write)
            }
        }
    }

    /// Returns the end of the report: the rejected stacks, what was not checked, and the verdict, which is that of the
    /// worst swarm.
    fn conclusion(&self) -> Conclusion {
        let results = self.swarms.labelled().map(|(labels, swarm)| {
            // With several swarms, the verdict must name the stacks that it is about. With one, it can count them.
            let subject = if self.swarms.needs_names() {
                VerdictSubject::Stacks(labels.to_vec())
            } else {
                VerdictSubject::of_title(swarm.stack, labels.len())
            };
            let text = swarm.summary.clone();
            (swarm.status, SwarmResult { subject: Some(subject), text })
        });
        // Images are unchecked in nearly every run, and that caveat would teach people to skip the others.
        let mut gaps: Gaps = self.swarms.contents().map(|it| &it.gaps).collect();
        gaps.remove(GapKind::Images);
        Conclusion {
            // Show only the first error of each stack that Docker rejects, and no other findings.
            findings: self.swarms.findings(false, |_| Vec::new()),
            closing: Vec::from_iter(self.swarms.check_advice()),
            main_limit: None,
            gaps,
            highlights: Vec::new(),
            status: self.status,
            verdict: self.swarms.verdict(SwarmResult::worst(results.collect(), self.swarms.noun())),
        }
    }
}

/// The steps that drain, reboot and restore each node in turn. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct SwarmMaintenance<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The name of the stack, or the number of several.
    stack: &'a str,
    /// The label of each deploy, such as `shop (production)`. Absent if each label is just the name of its stack.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    labels: &'a [&'a str],
    /// `risk` if a service or the quorum is down for a time. `fails` if a task does not return or leaves
    /// its volume behind, or if the deploy itself fails; the exit code is then 1.
    #[cfg_attr(test, schemars(extend("enum" = ["works", "risk", "fails"])))]
    verdict: &'static str,
    /// The verdict as text.
    summary: String,
    /// Remarks on the whole plan, such as nodes that are left out.
    notes: Vec<String>,
    steps: Vec<ShownMaintenanceStep<'a>>,
    /// The services that end on other nodes than they began.
    moved: Vec<Moved<'a>>,
    /// The commands that spread the tasks again after the last step.
    spread: Vec<String>,
    /// The services that those commands may not spread, each with what to do instead.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    spread_fallbacks: Vec<SpreadFallback>,
    #[cfg_attr(test, schemars(with = "crate::output::schema::findings::GapsSchema"))]
    #[serde(rename = "not_checked")]
    gaps: Gaps,
    /// If the stacks run on several swarms, or are alternatives, a document like this one for each other.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    other_swarms: &'a [serde_json::Value],
    #[serde(skip)]
    status: DeployStatus,
}

/// The number of running tasks of a service on each node, before the first step and after the last.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Moved<'a> {
    service: &'a str,
    /// That name as the stack file has it.
    #[serde(skip)]
    shown_name: &'a str,
    before: BTreeMap<&'a str, usize>,
    after: BTreeMap<&'a str, usize>,
}

/// What only a running swarm shows about its managers.
#[derive(Clone, Copy)]
pub(crate) struct ManagerFacts {
    /// The index of the leader.
    pub leader: Option<u32>,
    /// Whether a manager needs a key after a reboot.
    pub has_autolock: bool,
}

const SPREAD: &str = "Swarm does not move tasks back. To spread them again:";

impl<'a> SwarmMaintenance<'a> {
    /// Describes a maintenance, in which the nodes are drained and rebooted one after another.
    ///
    /// Its status is that of the worst step. It also fails if the plan fails before any maintenance, and is at least a
    /// risk if unknown values decide the placement. Other risks of the deploy don't count.
    pub(crate) fn new(
        planned: &SwarmPlan<'a>,
        maintenance: &Maintenance,
        managers: ManagerFacts,
    ) -> Self {
        let SwarmPlan { plan, selection: swarm, .. } = *planned;
        let dependents = planned.dependents();
        let steps = maintenance
            .steps
            .iter()
            .map(|it| ShownMaintenanceStep::new(planned, it, managers, &dependents));
        let steps: Vec<ShownMaintenanceStep> = steps.collect();

        // The user may be halfway through a maintenance, with a node still drained. The plan then has tasks that wait
        // for that node. Its status is excused if no task is pending after the last step.
        let is_resumed = maintenance.steps.iter().any(|it| !it.awaited_by.is_empty());
        let is_excused = is_resumed && !maintenance.has_pending;
        let initial_status = planned.status.unless(is_excused);
        // A stack that Docker rejects is a failure in any case.
        let initial_status = initial_status.with_rejections(!planned.rejected.is_empty());
        let deploy_fails = initial_status == DeployStatus::Fails;

        // If the inventory has keys that were not understood, no step fails for certain.
        let statuses = steps
            .iter()
            .map(|it| it.status().with_certainty(planned.half_read_inventory.is_none()));
        let has_unknown_values = !planned.unknown_names().is_empty();
        let status = initial_status.with_maintenance(has_unknown_values, statuses);

        let (spread, spread_fallbacks) = spread_commands(plan, swarm, maintenance);

        Self {
            schema: SCHEMA,
            stack: plan.stack,
            labels: planned.telling_labels(),
            verdict: match status {
                DeployStatus::Works => "works",
                DeployStatus::Unknown | DeployStatus::Risk => "risk",
                DeployStatus::Fails => "fails",
            },
            summary: summary(swarm, &steps, deploy_fails),
            notes: notes(planned, maintenance, managers),
            steps,
            moved: moved_services(plan, maintenance),
            spread,
            spread_fallbacks,
            gaps: planned.gaps.cloned().unwrap_or_default(),
            other_swarms: &[],
            status,
        }
    }

    /// Returns the status, which is a failure unless every task runs again with its data after the last step.
    pub(crate) fn status(&self) -> DeployStatus {
        self.status
    }

    /// Returns the table of the services that end up on other nodes, with their nodes before and after the maintenance.
    /// `w1 ×2` stands for two tasks on `w1`.
    fn table(&self) -> ColumnTable {
        let nodes = |tasks: &BTreeMap<&str, usize>| {
            let name = |(node, tasks): (&&str, &usize)| match tasks {
                1 => (*node).to_owned(),
                _ => format!("{node} ×{tasks}"),
            };
            let names: Vec<String> = tasks.iter().map(name).collect();
            if names.is_empty() { "-".to_owned() } else { comma_list_abbreviated(&names) }
        };

        let mut table = ColumnTable::new(&["SERVICE", "BEFORE", "AT THE END"], &[]);
        let row = |it: &Moved| {
            vec![it.shown_name.into(), nodes(&it.before).into(), nodes(&it.after).into()]
        };
        table.rows.extend(self.moved.iter().map(row));
        table
    }
}

/// Returns the services whose tasks are on other nodes after the maintenance than before it, with the number of tasks
/// on each node at both times.
fn moved_services<'a>(plan: &'a Plan, maintenance: &Maintenance) -> Vec<Moved<'a>> {
    let named =
        |it: &TasksPerNode| it.iter().map(|(node, tasks)| (plan.node(*node), *tasks)).collect();
    let placements = maintenance.before.iter().zip(&maintenance.after);

    let mut moved = Vec::new();
    for (service, (before, after)) in plan.services.iter().zip(placements) {
        if before != after {
            moved.push(Moved {
                service: service.name,
                shown_name: plan.facts.shown_name(service.name),
                before: named(before),
                after: named(after),
            });
        }
    }
    moved
}

/// Returns a `docker service update --force`, where it is harmless, for each service whose tasks end the maintenance
/// less evenly spread than before. It also returns advice for those that this command may not spread.
fn spread_commands(
    plan: &Plan,
    swarm: &SwarmSelection,
    maintenance: &Maintenance,
) -> (Vec<String>, Vec<SpreadFallback>) {
    // Spreading restarts the service. Don't suggest that if it has a cost, such as leaving data behind on a node.
    let harmless = maintenance.uneven.iter().filter_map(|&index| {
        let moves: Vec<_> =
            maintenance.steps.iter().flat_map(|it| it.drain.moves_of(index)).cloned().collect();
        SuggestedAction::Spread(&plan.services[index], &moves).if_harmless(index)
    });
    let services: BTreeSet<usize> = harmless.collect();

    let restart =
        |it: &usize| SuggestedCommand::restart_service(swarm, plan.shown_name(*it)).into();
    let uneven = maintenance.uneven_updates.iter().filter(|it| services.contains(&it.service));
    (
        services.iter().map(restart).collect(),
        uneven.map(|it| SpreadFallback::new(plan, swarm, *it)).collect(),
    )
}

/// Returns the text of the headline, such as `some services will be down when you drain w1`.
///
/// It has a clause for each kind of impact, with the nodes whose steps have it. `at_once` is the number of a service's
/// tasks that still run right after the drain. `deploy_fails` says that the plan fails even without maintenance.
fn summary(swarm: &SwarmSelection, steps: &[ShownMaintenanceStep], deploy_fails: bool) -> String {
    let nodes_where = |is_wanted: fn(&ShownMaintenanceStep) -> bool| -> Vec<&str> {
        steps.iter().filter(|step| is_wanted(step)).map(|step| step.node).collect()
    };
    let impacts = [
        (
            "some tasks will not recover, or will start without their data, if you drain",
            nodes_where(|step| step.status() == DeployStatus::Fails),
        ),
        (
            "some services will be down when you drain",
            nodes_where(|step| step.services.iter().any(|it| it.at_once == 0)),
        ),
        (
            "published ports will move when you drain",
            nodes_where(|step| step.services.iter().any(|it| !it.moved_ports.is_empty())),
        ),
        ("some services are waiting for", nodes_where(|step| step.is_awaited)),
        (
            "the swarm will lose its quorum when you reboot",
            // Rebooting the only node stops the whole swarm anyway, so its quorum is not worth a mention.
            nodes_where(|step| !step.has_quorum && !step.is_only_node),
        ),
    ];

    let mut parts = Vec::new();
    for (text, nodes) in &impacts {
        if !nodes.is_empty() {
            parts.push(format!("{text} {}", join_abbreviated_with_or(nodes)));
        }
    }

    if deploy_fails {
        let plan = SuggestedCommand::swarm_plan(swarm, "plan").with_same_stacks();
        parts.insert(0, format!("`{plan}` already fails before any maintenance"));
    }
    if parts.is_empty() {
        return format!(
            "no service will be down during the maintenance of {}",
            format_count(steps.len(), "node")
        );
    }
    parts.join("; ")
}

/// Returns what to know before the first step.
fn notes(planned: &SwarmPlan, maintenance: &Maintenance, managers: ManagerFacts) -> Vec<String> {
    let SwarmPlan { plan, selection: swarm, .. } = *planned;
    let mut notes = Vec::new();
    if let Some(names) = wording::changed(plan) {
        notes.push(format!("The steps start after a deploy, which changes {names}."));
    }

    notes.extend(data_on_unknown_nodes(planned, maintenance));
    notes.extend(unready_nodes(plan, maintenance));
    notes.extend(drained_nodes(plan, swarm, maintenance));

    let mut moves = maintenance.steps.iter().flat_map(|it| &it.drain.moves);
    if moves.any(|it| !plan.moved_ports(it).is_empty()) {
        notes.push(wording::KEEP_ADDRESS.to_owned());
    }

    notes.extend(manager_notes(plan, swarm, managers));
    notes.extend(uncertainties(planned, maintenance));
    notes
}

/// Names the services whose data any step might leave behind, because their nodes are only the plan's choice.
fn data_on_unknown_nodes(planned: &SwarmPlan, maintenance: &Maintenance) -> Option<String> {
    let moves = maintenance.steps.iter().flat_map(|it| &it.drain.moves);
    let at_risk =
        moves.filter(|it| it.leaves_data() && planned.failures.has_assumed_nodes(it.service));
    let names: BTreeSet<_> = at_risk.map(|it| planned.plan.shown_name(it.service)).collect();
    let tasks = SuggestedCommand::docker(planned.selection, "service ps").argument(names.first()?);
    let (whose, others) =
        if names.len() == 1 { ("its", "") } else { ("their", " Do the same for the others.") };
    Some(format!(
        "Any drain might move {} away from {whose} data, because the inventory does not list {whose} tasks. Before the \
         first step, find the node with `{tasks}`, and add a constraint for it.{others}",
        join_with_and(&Vec::from_iter(names))
    ))
}

/// Returns the notes on nodes that get no step, or whose state is not known.
fn unready_nodes(plan: &Plan, maintenance: &Maintenance) -> Vec<String> {
    let has_step = |node: u32| maintenance.steps.iter().any(|step| step.node == node);
    let indexes = 0..plan.cluster.nodes.len() as u32;
    let absent: Vec<u32> = indexes.filter(|node| !has_step(*node)).collect();

    let mut notes = Vec::new();
    if !absent.is_empty() {
        notes.push(format!(
            "Nodes that are not ready are skipped: {}.",
            wording::nodes(plan, &absent)
        ));
    }
    if plan.cluster.nodes.iter().any(|it| it.state.value == NodeStatus::Unknown) {
        notes.push(
            "Nodes are Unknown for some seconds after an election. Run this command again before the next step."
                .to_owned(),
        );
    }
    notes
}

/// Returns the notes on the leader and on autolock.
fn manager_notes(plan: &Plan, swarm: &SwarmSelection, managers: ManagerFacts) -> Vec<String> {
    let mut notes = Vec::new();
    // Rebooting the leader last causes only one election. If the leader is known, the simulation orders the steps.
    if managers.leader.is_none() && plan.quorum.reachable.len() > 1 {
        notes.push(format!(
            "Reboot the leader last. Find it with `{}`, or use --live.",
            SuggestedCommand::docker(swarm, "node ls")
        ));
    }
    if managers.has_autolock {
        notes.push(format!(
            "The swarm has autolock. Before the first reboot, save the key that `{}` prints.",
            SuggestedCommand::docker(swarm, "swarm unlock-key")
        ));
    }
    notes
}

/// Returns the reasons why the real maintenance can differ from the simulated one.
fn uncertainties(planned: &SwarmPlan, maintenance: &Maintenance) -> Vec<String> {
    let plan = planned.plan;
    let mut notes = Vec::new();
    let limited: Vec<&str> = maintenance.limited.iter().map(|it| plan.shown_name(*it)).collect();
    if !limited.is_empty() {
        notes.push(format!(
            "Each move uses one of the `max_attempts` of {}. Earlier restarts count too, and the plan \
             does not know them.",
            join_abbreviated(&limited)
        ));
    }

    if !planned.unknown_names().is_empty() {
        notes.push(format!(
            "The placement depends on unknown values: {}.",
            join_abbreviated(&planned.unknown_names())
        ));
    }
    if maintenance.before != maintenance.after {
        notes.push("Swarm might move tasks to other nodes than those shown.".to_owned());
        notes.push(wording::assumed(plan.assumptions));
    }
    notes
}

/// Returns a note for each node that is drained, and that the steps do not make active.
fn drained_nodes(plan: &Plan, swarm: &SwarmSelection, maintenance: &Maintenance) -> Vec<String> {
    let drained = (0..).zip(&plan.cluster.nodes);
    let drained = drained.filter(|(_, it)| it.availability.value == Availability::Drain);
    drained.filter_map(|(index, _)| drained_note(plan, swarm, maintenance, index)).collect()
}

/// Returns a note about a node that is already drained before the maintenance. `index` is its index in the plan.
///
/// The user may have drained it for a reboot and then run the command again, or may want it to stay drained. Returns
/// `None` if tasks wait for the node, because its step then makes it active.
fn drained_note(
    plan: &Plan,
    swarm: &SwarmSelection,
    maintenance: &Maintenance,
    index: u32,
) -> Option<String> {
    let name = plan.node(index);
    // A node that is not ready gets no step.
    let Some(step) = maintenance.steps.iter().find(|it| it.node == index) else {
        return Some(format!(
            "If {name} is rebooting, wait until it is Ready, and run this command again."
        ));
    };
    if !step.awaited_by.is_empty() {
        return None;
    }

    // Many swarms keep their managers drained on purpose, so offer no command to paste for one.
    let how = if plan.quorum.managers.contains(&index) {
        "make it active".to_owned()
    } else {
        format!("run `{}`", set_availability(plan, swarm, index, Availability::Active))
    };

    Some(format!(
        "{name} stays drained, as no task waits for it. If you drained it for this \
         maintenance, {how} after its reboot, and run this command again."
    ))
}

#[test]
fn the_published_schema_is_current() {
    let title = "swarm-plan plan --maintenance --format json";
    crate::output::schema::assert_output::<SwarmMaintenance>("maintenance", title);
}

//! The output of `plan`. Each format has its own file or directory.

mod chart;
mod html;
mod human;
mod inventory;
mod json;
mod maintenance;
mod markdown;
mod mermaid;
mod page;
mod refusal;
mod view;
mod words;

pub(crate) use chart::UpdateChart;
pub(in crate::output) use html::{STYLE, SwarmPage, escaped as escaped_html, write_pages};
pub use inventory::write_nodes;
pub(in crate::output) use json::PlanJson;
pub(crate) use maintenance::{MaintenanceReport, ManagerFacts};
pub(in crate::output) use markdown::table as markdown_table;
pub(crate) use page::ColumnTable;
pub(in crate::output) use page::{TableCell, TerminalPage};
pub(crate) use refusal::{NodeRefusal, node_refusals};
pub use view::{PlanSection, PlanView};
pub(in crate::output) use words::{
    add_simulation, capitalized, left_out, nowhere, order_sentence, resumes, simulated_problems,
};

use std::collections::BTreeMap;
use std::io;
use std::sync::LazyLock;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::scheduler::OrderCoverage;
use swarm_plan_core::stack::Object;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome;
use crate::analysis::requests::Entrances;
use crate::deploy_tools::command::SwarmSelection;
use crate::output::finding::{FindingBlock, drop_repeated_notes, group_by_remedy};
use crate::output::ports::ClosedPorts;
use crate::output::reported_finding::DisprovedPart;
use crate::output::status_symbols::Sign;
use crate::output::{Connections, ReportedFinding, not_checked};
use crate::rules::advice::dependents::Dependents;

/// Returns a clause for each kind of problem for which a plan fails.
pub(in crate::output) fn causes(plan: &Plan) -> Vec<String> {
    let causes = words::verdict(plan, SwarmSelection::DEFAULT).causes.into_iter();
    causes.filter(|(cause, _)| cause.is_fatal()).map(|(_, text)| text).collect()
}

/// Returns the table of the services after the deploy of a diff. `broken` has what its errors break.
pub(in crate::output) fn placement_table(
    plan: &Plan,
    entrances: &Entrances,
    broken: &BTreeMap<String, DisprovedPart>,
) -> ColumnTable {
    human::services(plan, Some(PlanExtras { broken, ..PlanExtras::of_diff(plan, entrances) }))
}

/// Names the nodes that are down, if a manager is among them and the quorum still holds.
pub(in crate::output) fn lost_managers(plan: &Plan) -> Option<String> {
    let lacks_manager =
        plan.cluster.down_nodes().any(|it| plan.quorum.managers.contains(&(it as u32)));
    if lacks_manager && plan.quorum.is_kept() { words::lost_nodes(plan) } else { None }
}

/// The output format of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanFormat {
    Human,
    Json,
    Markdown,
    Html,
}

impl PlanFormat {
    /// Writes a plan.
    pub fn write(self, plan: &Plan, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_view(plan, &PlanView::default(), out)
    }

    /// Writes a plan. `view` affects only the terminal format.
    pub fn write_view(
        self,
        plan: &Plan,
        view: &PlanView,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.write_with(plan, SwarmSelection::DEFAULT, view, None, out)
    }

    /// Like `write_view`, but includes the `extras` of the `plan` command.
    pub(crate) fn write_with(
        self,
        plan: &Plan,
        swarm: &SwarmSelection,
        view: &PlanView,
        extras: Option<PlanExtras>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let nothing = NotChecked::default();
        let gaps = extras.map_or(&nothing, |it| it.not_checked);
        match self {
            Self::Human => {
                human::write(plan, swarm, extras, view, out)?;
                not_checked::human(gaps, view.width, out)
            }
            Self::Json => json::write(plan, swarm, extras, out),
            Self::Markdown => {
                markdown::write(plan, swarm, extras, out)?;
                write!(out, "{}", not_checked::markdown(gaps))
            }
            Self::Html => html::write(plan, swarm, extras, out),
        }
    }
}

/// Information that the `plan` command adds to a [`Plan`].
#[derive(Clone, Copy, Debug)]
pub(crate) struct PlanExtras<'a> {
    /// The names of the stacks in the order of their deploys; empty for one stack.
    pub stacks: &'a [&'a str],
    /// The label of each deploy, in the same order.
    pub labels: &'a [&'a str],
    /// The path of the inventory that has the assumed nodes, if `init` has written it.
    pub draft_inventory: Option<&'a str>,
    /// The path of the inventory, if there is one. It lists no nodes if they are assumed.
    pub inventory: Option<&'a str>,
    /// The path of the inventory, if it has keys that were not understood.
    pub half_read_inventory: Option<&'a str>,
    pub not_checked: &'a NotChecked,
    /// Problems that fail the plan although the planner does not see them, one clause each.
    pub blockers: &'a [String],
    /// How thoroughly other orders were searched, if tasks stay pending.
    pub order_coverage: Option<OrderCoverage>,
    /// The kind of each external object that has to be created before the deploy.
    pub missing_objects: &'a [Object],
    pub closed_ports: Option<&'a ClosedPorts>,
    pub sign: outcome::DeployStatus,
    /// Whether the problems of the plan are certain, and do not rest on a guess about nodes or stacks.
    pub is_certain: bool,
    /// The number of the nodes in words, if they are assumed.
    pub assumed_nodes: Option<&'a str>,
    /// The unknown values that decide how many tasks run, or where.
    pub assumed: &'a [String],
    /// The findings that affect the verdict.
    pub concerns: &'a [ReportedFinding],
    /// The name of each stack with its concerns, including those that it shares with others.
    pub concerns_by_stack: &'a [(&'a str, &'a [ReportedFinding])],
    /// The part of each service that an error breaks, by the service's full name.
    pub broken: &'a BTreeMap<String, DisprovedPart>,
    /// Whether Swarm's random order decides how many tasks recover from `--down` or `--drain`.
    pub recovery_varies: bool,
    /// Whether the plan of another swarm follows, so that the hints about options are left to it.
    pub is_followed: bool,
    pub connections: &'a Connections,
    pub entrances: &'a Entrances,
    /// How the updates stop losing requests, unless another part of the report says so.
    pub advice: Option<&'a str>,
}

impl<'a> PlanExtras<'a> {
    /// Returns the extras of the plan inside a diff, which has the findings and the advice itself.
    fn of_diff(plan: &Plan, entrances: &'a Entrances) -> Self {
        static EMPTY: LazyLock<(NotChecked, BTreeMap<String, DisprovedPart>, Connections)> =
            LazyLock::new(Default::default);
        let (not_checked, broken, connections) = &*EMPTY;
        Self {
            stacks: &[],
            labels: &[],
            draft_inventory: None,
            inventory: None,
            half_read_inventory: None,
            not_checked,
            blockers: &[],
            order_coverage: None,
            missing_objects: &[],
            closed_ports: None,
            sign: outcome::sign_of_problems(plan),
            is_certain: true,
            assumed_nodes: None,
            assumed: &[],
            concerns: &[],
            concerns_by_stack: &[],
            broken,
            recovery_varies: false,
            is_followed: false,
            connections,
            entrances,
            advice: None,
        }
    }

    /// Whether they come from [`Self::of_diff`], and so lack the calls.
    fn is_of_diff(self) -> bool {
        self.labels.is_empty()
    }

    fn entrances(extras: Option<Self>) -> &'a Entrances {
        extras.map_or(Entrances::NONE, |it| it.entrances)
    }

    /// Returns the label of the only deploy, or else the title of the plan.
    fn title(extras: Option<Self>, plan: &'a Plan) -> &'a str {
        match extras.map(|it| it.labels) {
            Some([only]) => only,
            _ => plan.stack,
        }
    }

    /// Returns the labels of the deploys, unless each is just the name of its stack.
    fn telling_labels(self, plan: &Plan) -> &'a [&'a str] {
        if self.labels == self.stacks || self.labels == [plan.stack] { &[] } else { self.labels }
    }

    /// Returns the advice on the order of updates, unless the user has asked about a node.
    fn suggested_order(extras: Option<Self>, plan: &Plan) -> Option<String> {
        if plan.what_if.is_some() { None } else { words::no_waiting(plan, extras) }
    }

    /// Whether the simulation succeeds, but external objects have to be created first.
    fn awaits_objects(extras: Option<Self>, plan: &Plan) -> bool {
        extras.is_some_and(|it| !it.missing_objects.is_empty()) && plan.succeeds()
    }

    /// Returns the calls and routes that lead to each service.
    fn dependents(extras: Option<Self>) -> Dependents<'a> {
        extras.map(|it| it.connections.dependents()).unwrap_or_default()
    }

    /// Returns the sign of what goes wrong in the simulation, which is only a risk if it rests on a guess.
    fn fault(extras: Option<Self>) -> Sign {
        if extras.is_none_or(|it| it.is_certain) { Sign::Fails } else { Sign::Risk }
    }

    /// Whether there is no inventory. What a failure does to assumed nodes is shown only on request.
    fn has_assumed_nodes(extras: Option<Self>) -> bool {
        extras.is_some_and(|it| it.assumed_nodes.is_some())
    }

    /// Returns what an error that the simulation does not see breaks in a service.
    fn broken(extras: Option<Self>, service: &str) -> Option<DisprovedPart> {
        extras?.broken.get(service).copied()
    }

    /// Returns the findings that the plan does not explain itself, starting with those that fail the deploy.
    fn shown(extras: Option<Self>, plan: &Plan) -> Vec<&'a ReportedFinding> {
        let concerns = extras.map(|it| it.concerns).unwrap_or_default();
        let mut shown: Vec<_> = concerns.iter().filter(|it| !it.is_in_plan(plan)).collect();
        shown.sort_by_key(|it| !it.breaks);
        shown
    }

    /// Like [`Self::shown`], ready to print. Findings with the same message share one block.
    fn findings(extras: Option<Self>, plan: &Plan) -> Vec<FindingBlock> {
        let blocks = Self::shown(extras, plan).into_iter().map(ReportedFinding::block);
        let mut blocks = group_by_remedy(blocks, false);
        drop_repeated_notes(&mut blocks);
        blocks
    }
}

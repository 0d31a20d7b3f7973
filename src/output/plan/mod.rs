//! The output of `plan`. Start with `report`, which decides what a plan says. Each format has its own file or
//! directory, and `wording` has the phrases that they share with JSON.

mod chart;
mod findings;
mod html;
mod human;
mod inventory;
mod json;
mod maintenance;
mod markdown;
mod mermaid;
mod page;
mod refusal;
mod report;
mod single_points;
mod view;
mod wording;

pub(crate) use chart::UpdateChart;
pub(in crate::output) use html::{STYLE, SwarmPage};
pub(crate) use inventory::write_nodes;
pub(in crate::output) use json::PlanJson;
pub(crate) use maintenance::{MaintenanceReport, ManagerFacts, SwarmMaintenance};
pub(in crate::output) use markdown::table as markdown_table;
pub(in crate::output) use page::TerminalPage;
pub(crate) use refusal::{NodeRefusal, node_refusals};
pub(crate) use report::PlanReport;
pub(crate) use view::PlanSection;
pub(crate) use view::ShownSections;
pub(in crate::output) use wording::{capitalized, left_out, nowhere, resumes};

use std::collections::BTreeMap;

use clap::ValueEnum;
use swarm_plan_core::plan::Plan;
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::output::table::ColumnTable;
use crate::review::reported_finding::DisprovedPart;
use crate::review::simulation::SwarmPlan;

/// Returns a clause for each kind of problem for which a plan fails.
pub(in crate::output) fn causes(plan: &Plan) -> Vec<String> {
    let causes = wording::verdict(&SwarmPlan::of_simulation(plan, SwarmSelection::DEFAULT))
        .causes
        .into_iter();
    causes.filter(|(cause, _)| cause.is_fatal()).map(|(_, text)| text).collect()
}

/// Returns the table of the services after the deploy of a diff. `broken` has what its errors break.
pub(in crate::output) fn placement_table(
    plan: &Plan,
    entrances: &InboundRoutes,
    broken: &BTreeMap<String, DisprovedPart>,
) -> ColumnTable {
    let simulation = SwarmPlan::of_simulation(plan, SwarmSelection::DEFAULT);
    let (table, _) = report::ServiceTable::new(&SwarmPlan { broken, entrances, ..simulation })
        .with_whole_methods()
        .layout(true);
    table
}

/// Names the nodes that are down, if a manager is among them and the quorum still holds.
pub(in crate::output) fn lost_managers(plan: &Plan) -> Option<String> {
    let lacks_manager =
        plan.cluster.down_nodes().any(|it| plan.quorum.managers.contains(&(it as u32)));
    if lacks_manager && plan.quorum.is_kept() { wording::lost_nodes(plan) } else { None }
}

/// The output format of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum PlanFormat {
    /// Text for a terminal
    Human,
    /// JSON (see `swarm-plan schema`)
    Json,
    /// Markdown, for a pull request
    Markdown,
    /// An interactive HTML page
    Html,
}

//! The output of `plan --maintenance`. The types and their comments generate
//! `schemas/maintenance.schema.json`.

mod human;
mod markdown;
mod step;

use std::collections::BTreeMap;
use std::io;

use serde::Serialize;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::maintenance::{Maintenance, Placement};
use swarm_plan_core::plural::{count, plural};
use swarm_plan_core::value::shell;
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::DeploySign;
use crate::output::not_checked;
use crate::output::plan::maintenance::step::Step;
use crate::output::plan::page::{Page, Table};
use crate::output::plan::{PlanExtras, PlanFormat, words};
use crate::output::text::{column, few};

const SCHEMA: &str = "swarm-plan/maintenance/1";

/// The steps that drain, reboot and restore each node in turn. New versions only add fields.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct MaintenanceReport<'a> {
    #[cfg_attr(test, schemars(extend("const" = SCHEMA)))]
    schema: &'static str,
    /// The name of the stack, or the number of several.
    stack: &'a str,
    /// `risk` if a service or the quorum is down for a time. `fails` if a task does not return or leaves
    /// its volume behind, or if the deploy itself fails; the exit code is then 1.
    #[cfg_attr(test, schemars(extend("enum" = ["works", "risk", "fails"])))]
    verdict: &'static str,
    /// The verdict as text.
    summary: String,
    /// Remarks on the whole plan, such as nodes that are left out.
    notes: Vec<String>,
    steps: Vec<Step<'a>>,
    /// The services that end on other nodes than they began.
    moved: Vec<Moved<'a>>,
    /// The commands that spread the tasks again after the last step.
    spread: Vec<String>,
    not_checked: &'a NotChecked,
    /// If the stacks run on several swarms, or are alternatives, a document like this one for each other.
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    other_swarms: &'a [serde_json::Value],
    #[serde(skip)]
    sign: DeploySign,
}

/// The number of running tasks of a service on each node, before the first step and after the last.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
struct Moved<'a> {
    service: &'a str,
    before: BTreeMap<&'a str, usize>,
    after: BTreeMap<&'a str, usize>,
}

const SPREAD: &str = "Swarm does not move tasks back. To spread them again:";

impl<'a> MaintenanceReport<'a> {
    /// Describes a maintenance. `leader` is the index of the leading manager, if that is known.
    pub(crate) fn new(
        plan: &'a Plan,
        maintenance: &Maintenance,
        leader: Option<u32>,
        extras: PlanExtras<'a>,
    ) -> Self {
        let dependents = extras.connections.dependents();
        let steps = maintenance
            .steps
            .iter()
            .map(|it| Step::new(plan, it, &maintenance.before, leader, &dependents));
        let steps: Vec<Step> = steps.collect();
        let deploy_fails = extras.sign == DeploySign::Fails;
        let sign =
            extras.sign.with_maintenance(!extras.assumed.is_empty(), steps.iter().map(Step::sign));
        let named =
            |it: &Placement| it.iter().map(|(node, tasks)| (plan.node(*node), *tasks)).collect();
        let placements =
            plan.services.iter().zip(maintenance.before.iter().zip(&maintenance.after));
        let moved = placements.filter(|(_, (before, after))| before != after).map(
            |(it, (before, after))| Moved {
                service: it.name,
                before: named(before),
                after: named(after),
            },
        );
        let force = |it: &usize| {
            format!("docker service update --force {}", shell::argument(plan.services[*it].name))
        };
        Self {
            schema: SCHEMA,
            stack: plan.stack,
            verdict: match sign {
                DeploySign::Works => "works",
                DeploySign::Risk => "risk",
                DeploySign::Fails => "fails",
            },
            summary: summary(&steps, deploy_fails),
            notes: notes(plan, maintenance, leader, extras),
            steps,
            moved: moved.collect(),
            spread: maintenance.uneven.iter().map(force).collect(),
            not_checked: extras.not_checked,
            other_swarms: &[],
            sign,
        }
    }

    /// Whether every task runs again with its data after the last step.
    pub(crate) fn succeeds(&self) -> bool {
        self.sign < DeploySign::Fails
    }

    /// Writes the report. `width` applies to text, which also stands in for HTML.
    pub(crate) fn write(
        &self,
        format: PlanFormat,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        match format {
            PlanFormat::Json => writeln!(out, "{}", serde_json::to_string_pretty(self)?),
            PlanFormat::Markdown => {
                markdown::write(self, out)?;
                write!(out, "{}", not_checked::markdown(self.not_checked))
            }
            PlanFormat::Human | PlanFormat::Html => {
                human::write(self, &mut Page { out, width })?;
                not_checked::human(self.not_checked, width, out)
            }
        }
    }

    fn headline(&self) -> String {
        format!("{}: {}{}", self.stack, self.summary, not_checked::clause(self.not_checked))
    }

    fn table(&self) -> Table {
        let nodes = |tasks: &BTreeMap<&str, usize>| {
            let name = |(node, tasks): (&&str, &usize)| match tasks {
                1 => (*node).to_owned(),
                _ => format!("{node} ×{tasks}"),
            };
            let names: Vec<String> = tasks.iter().map(name).collect();
            if names.is_empty() { "-".to_owned() } else { column(&names) }
        };
        let mut table = Table::new(&["SERVICE", "BEFORE", "AT THE END"], &[]);
        let row =
            |it: &Moved| vec![it.service.into(), nodes(&it.before).into(), nodes(&it.after).into()];
        table.rows.extend(self.moved.iter().map(row));
        table
    }
}

fn summary(steps: &[Step], deploy_fails: bool) -> String {
    let nodes = |is_wanted: fn(&Step) -> bool| -> Vec<&str> {
        steps.iter().filter(|it| is_wanted(it)).map(|it| it.node).collect()
    };
    let clauses = [
        ("tasks or their data are lost", nodes(|it| it.sign() == DeploySign::Fails)),
        ("services are down", nodes(|it| it.services.iter().any(|it| it.at_once == 0))),
        ("the quorum is lost", nodes(|it| !it.has_quorum)),
    ];
    let clauses = clauses.iter().filter(|(_, nodes)| !nodes.is_empty());
    let mut parts: Vec<String> = clauses
        .map(|(text, nodes)| {
            format!("{text} in the {} of {}", plural(nodes.len(), "step"), few(nodes))
        })
        .collect();
    if deploy_fails {
        parts.insert(0, "`swarm-plan plan` already fails without it".to_owned());
    }
    if parts.is_empty() {
        parts.push("no service is down".to_owned());
    }
    format!("maintenance of {}; {}", count(steps.len(), "node"), parts.join("; "))
}

fn notes(
    plan: &Plan,
    maintenance: &Maintenance,
    leader: Option<u32>,
    extras: PlanExtras,
) -> Vec<String> {
    let mut notes = Vec::new();
    if let Some(names) = words::changed(plan) {
        notes.push(format!("The steps start after a deploy, which changes {names}."));
    }
    let all = 0..plan.cluster.nodes.len() as u32;
    let absent = all.filter(|node| maintenance.steps.iter().all(|it| it.node != *node));
    let absent: Vec<u32> = absent.collect();
    if !absent.is_empty() {
        notes.push(format!("Not ready, and so left out: {}.", words::nodes(plan, &absent)));
    }
    if leader.is_none() && plan.quorum.reachable.len() > 1 {
        notes.push(
            "Take the leader last. `docker node ls` shows it, and `--live` uses it.".to_owned(),
        );
    }
    if !extras.assumed.is_empty() {
        notes.push(format!("The placement depends on unknown values: {}.", few(extras.assumed)));
    }
    if maintenance.before != maintenance.after {
        notes.push("Among equal nodes, Swarm can choose others than these.".to_owned());
        notes.push(words::assumed(plan.assumptions));
    }
    notes
}

#[test]
fn the_published_schema_is_current() {
    let title = "swarm-plan plan --maintenance --format json";
    crate::output::schema::assert_output::<MaintenanceReport>("maintenance", title);
}

//! The report of `plan` as one value, [`PlanSummary`]. The terminal and Markdown print it, and the page takes its words
//! from it.
//!
//! `rows` says where each service runs and how it is updated, and `services` arranges these rows by stack and order.
//! `nodes` has the second table, `risks` what its rows add up to, `sentences` the other text, and `verdict` the last line.
//! Findings come from the rules.

mod named_problem;
mod needs;
mod nodes;
mod risks;
mod rows;
mod sentences;
mod services;
mod verdict;

pub(super) use rows::ServiceRow;
pub(super) use sentences::about_managers_after;
pub(super) use services::{FINISHED, ServiceTable, cells_after, table_after};
pub(super) use verdict::{swarm_result, verdict_on_failure};

use std::io;

use indexmap::IndexSet;
use swarm_plan_core::plural::plural;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::DeployStatus;
use termcolor::{NoColor, WriteColor};

use crate::output::finding::FindingBlock;
use crate::output::plan::page::TerminalPage;
use crate::output::plan::report::risks::NodeRisks;
use crate::output::plan::{PlanFormat, ShownSections, html, human, json, markdown, wording};
use crate::output::swarm_report::{Conclusion, Swarms};
use crate::output::table::ColumnTable;
use crate::review::simulation::SwarmPlan;

/// The limits of running offline that a report without nodes lists only on request. It predicts too little for them to
/// matter, and `check` lists them.
const OFFLINE_LIMITS: [GapKind; 6] = [
    GapKind::ExternalNetworks,
    GapKind::ExternalSecrets,
    GapKind::ExternalConfigs,
    GapKind::Variables,
    GapKind::Files,
    GapKind::StackName,
];

/// The plans of all swarms of a run.
pub(crate) struct PlanReport<'a> {
    pub swarms: Swarms<SwarmPlan<'a>>,
    /// The status of the command.
    pub status: DeployStatus,
    pub sections: ShownSections<'a>,
    /// The maximum line width.
    pub width: usize,
    /// The commit and the date of the plan, for a page that can be read long after it was made.
    pub origin: Option<String>,
}

/// All that a report for people says, apart from the sections of `--show`.
pub(super) struct PlanSummary<'a> {
    pub swarms: Swarms<SwarmSummary<'a>>,
    /// The findings, the closing paragraph and the verdict.
    pub conclusion: Conclusion,
}

/// The tables of one swarm.
pub(super) struct SwarmSummary<'a> {
    pub planned: SwarmPlan<'a>,
    pub services: ServiceTable<'a>,
    /// The sentences that explain the order and the placement in that table.
    pub service_notes: Vec<String>,
    /// `None` if the nodes are not known or run nothing, or if the user has asked about the failure of certain ones.
    pub nodes: Option<ColumnTable>,
    /// The facts that several rows of that table share.
    pub node_notes: Vec<String>,
    /// The sentences about the swarm as a whole, and about the limits of the simulation.
    pub remarks: Vec<String>,
}

impl<'a> PlanReport<'a> {
    pub(crate) fn write(&self, format: PlanFormat, out: &mut dyn WriteColor) -> io::Result<()> {
        match format {
            PlanFormat::Human => {
                human::write(&self.summary(format), self.sections, self.width, out)
            }
            PlanFormat::Json => self.swarms.write_json(out, json::write),
            PlanFormat::Markdown => markdown::write(&self.summary(format), self.sections, out),
            PlanFormat::Html => {
                html::write(&self.summary(format), self.sections, self.origin.as_deref(), out)
            }
        }
    }

    /// Builds what the terminal, Markdown and HTML formats print: the tables of each swarm, and one conclusion for all
    /// of them, with the findings, the advice, what was not checked, and the verdict.
    fn summary(&self, format: PlanFormat) -> PlanSummary<'a> {
        let mut swarms = self.swarms.map(SwarmSummary::new);
        // Several swarms can have the same advice, which is printed once.
        let advice: IndexSet<_> = swarms.contents().map(SwarmSummary::advice).collect();
        let assumed = self.swarms.contents().find_map(|it| it.assumed_nodes);

        let findings = self.swarms.findings(self.sections.shows_all_sections(), findings);

        // A page has every section, so its verdict names no option that would show one.
        let shown = if format == PlanFormat::Html { ShownSections::ALL } else { self.sections };
        let conclusion = Conclusion {
            findings,
            closing: advice.into_iter().flatten().chain(swarms.check_advice()).collect(),
            // Not knowing the real nodes limits a plan more than anything else, so it is mentioned first.
            main_limit: assumed.map(wording::unknown_nodes),
            gaps: self
                .swarms
                .contents()
                .map(|it| gaps(it, self.sections))
                .collect::<Vec<_>>()
                .iter()
                .collect(),
            highlights: single_points_of_failure(&swarms),
            status: self.status,
            verdict: swarms.verdict(verdict::result(&swarms, shown)),
        };

        swarms.merge_alike(
            |it| self.without_stack_names(it, format),
            |swarm, names| {
                swarm.remarks.insert(
                    0,
                    format!("The plan is the same for {names}, which are planned separately."),
                );
            },
        );
        relate_to_earlier_swarms(&mut swarms);
        PlanSummary { swarms, conclusion }
    }

    /// Returns the text that a `format` prints for one swarm, without the prefixes of its stacks, such as `prod_`.
    /// Swarms with the same text, such as two environments of one stack, are printed only once.
    ///
    /// Returns `None` for the formats that merge no swarms: JSON, and the HTML page, which shows one swarm at a time.
    fn without_stack_names(&self, swarm: &SwarmSummary, format: PlanFormat) -> Option<String> {
        let mut out = NoColor::new(Vec::new());
        let written = match format {
            PlanFormat::Human => human::write_swarm(
                swarm,
                self.sections,
                &mut TerminalPage::new(&mut out, self.width),
            ),
            PlanFormat::Markdown => {
                markdown::write_swarm(swarm, self.sections.shows_all_sections(), &mut out)
            }
            PlanFormat::Json | PlanFormat::Html => return None,
        };
        written.ok()?;

        // Markdown escapes the underscore of a prefix, as in `prod\_web`.
        let text = String::from_utf8_lossy(out.get_ref()).replace('\\', "");
        let stacks = swarm.planned.stacks.iter().chain([&swarm.planned.plan.stack]);
        let text = stacks.fold(text, |text, stack| text.replace(&format!("{stack}_"), ""));
        // The padding and the line breaks depend on the lengths of the names.
        Some(text.split_whitespace().collect::<Vec<_>>().join(" "))
    }
}

impl<'a> SwarmSummary<'a> {
    /// Builds the tables of services and nodes for one swarm, and the sentences below them.
    pub(super) fn new(planned: &SwarmPlan<'a>) -> Self {
        let services = ServiceTable::new(planned);
        // The table of nodes shows their load and what each failure would do. It is left out if the report hides its
        // made-up nodes, if no node runs a task, or if `--down` or `--drain` (`what_if`) asks about one failure.
        let has_nodes = !planned.hides_nodes()
            && planned.plan.what_if.is_none()
            && planned.plan.loads.iter().any(|it| it.tasks > 0);
        let risks = NodeRisks::new(planned);
        let (nodes, node_notes) = has_nodes.then(|| nodes::table(planned, &risks)).unzip();
        Self {
            planned: *planned,
            service_notes: sentences::about_services(planned, &services),
            nodes,
            node_notes: node_notes.unwrap_or_default(),
            remarks: sentences::about_swarm(planned),
            services,
        }
    }
}

/// Drops the notes that an earlier swarm has too, and explains why the same nodes appear a second time.
fn relate_to_earlier_swarms(swarms: &mut Swarms<SwarmSummary>) {
    let (mut notes, mut node_lists) = (IndexSet::new(), IndexSet::new());
    for swarm in swarms.0.iter_mut().filter_map(|it| it.content.as_mut()) {
        // The rows of each table depend on its own usual method.
        let method = swarm.services.method_sentence();
        swarm.service_notes.retain(|it| method.as_ref() == Some(it) || notes.insert(it.clone()));
        let node_names: Vec<_> =
            swarm.planned.plan.cluster.nodes.iter().map(|it| it.name.value.clone()).collect();
        if !node_lists.insert(node_names) && swarm.planned.assumed_nodes.is_none() {
            swarm.service_notes.insert(0, "This is a separate plan, because it seems to be an alternative to a stack above, or another environment.".to_owned());
        }
    }
}

/// Names the single points of failure in the tables of nodes. Swarms get a sentence each, unless all have the same.
fn single_points_of_failure(swarms: &Swarms<SwarmSummary>) -> Vec<String> {
    let sentence = |swarm: &SwarmSummary, scope: &str| {
        let points = swarm.planned.single_points.filter(|_| swarm.nodes.is_some())?;
        let nodes = points.names(&swarm.planned)?;
        Some(format!("Single {} of failure{scope}: {nodes}.", plural(points.count(), "point")))
    };

    let distinct: IndexSet<_> = swarms.contents().map(|it| sentence(it, "")).collect();
    if distinct.len() == 1 {
        return distinct.into_iter().flatten().collect();
    }
    swarms.named().filter_map(|(name, it)| sentence(it, &format!(" for {name}"))).collect()
}

/// Returns the findings that affect the verdict as printable blocks, starting with those that fail the deploy.
fn findings(planned: &SwarmPlan) -> Vec<FindingBlock> {
    let mut findings = Vec::from_iter(planned.status_findings);
    findings.sort_by_key(|it| !it.fails_deploy);
    let nodes = &planned.plan.cluster.nodes;
    // A node of `--add` is in no file, so its values have empty spans.
    let has_added_node = || nodes.iter().any(|it| it.name.place.span.end() == 0);
    let blocks = findings.into_iter().map(|finding| {
        let mut block = planned.block(finding);
        block.stacks =
            planned.deploys_with(finding).map(|it| planned.labels[it].to_owned()).collect();
        // A finding about such a node has no line to point at.
        if finding.span.end() == 0 && has_added_node() {
            block.locations.clear();
        }
        block
    });
    blocks.collect()
}

fn gaps(planned: &SwarmPlan, sections: ShownSections) -> Gaps {
    let mut gaps = planned.gaps.cloned().unwrap_or_default();
    if !sections.shows_all_sections() {
        gaps.remove(GapKind::Images);
    }
    if planned.hides_nodes() {
        for kind in OFFLINE_LIMITS {
            gaps.remove(kind);
        }
    }
    gaps
}

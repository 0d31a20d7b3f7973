//! Simulates one swarm, and prints its plan.

use swarm_plan_core::plan::{self, Plan};
use termcolor::WriteColor;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::outcome::{self, DeployStatus, PlanBasis};
use crate::analysis::simulation;
use crate::analysis::verdict::{Entry, Policy, Verdict, Weight};
use crate::cli::args::Global;
use crate::cli::error::{Error, shown};
use crate::cli::maintenance;
use crate::cli::plan::arguments::{Arguments, assumptions};
use crate::cli::plan::named_nodes::UnavailableNodes;
use crate::cli::plan::prepare::{PreparedSwarm, prepare};
use crate::cli::project::OpenProjects;
use crate::deploy::chosen::SwarmDeploys;
use crate::output::views::pages::SwarmPages;
use crate::output::{ClosedPorts, PlanExtras, PlanFormat, ReportedFinding, few};
use crate::remote::progress::TransientProgressBar;
use crate::repository::phase::Phase;

/// Where the plan of one swarm goes.
pub(super) enum PlanDestination<'a> {
    /// It `is_followed` if the plan of another swarm comes next.
    Stream { out: &'a mut dyn WriteColor, is_followed: bool },
    /// The page of several swarms, and the index of this one.
    Page(&'a mut SwarmPages, usize),
}

/// Makes the plans of one run.
pub(super) struct PlanRunner<'a> {
    pub args: &'a Arguments,
    pub global: &'a Global,
    pub projects: OpenProjects<'a>,
    /// The width of the output in columns.
    pub width: usize,
}

impl PlanRunner<'_> {
    /// Writes the plan of one swarm, and returns its problems.
    ///
    /// # Errors
    ///
    /// If an input cannot be read, an option is invalid, or the swarm is too large.
    pub(super) fn plan(
        &mut self,
        deploys: SwarmDeploys,
        failures: &UnavailableNodes,
        target: PlanDestination,
    ) -> Result<Vec<Entry>, Error> {
        let prepared = prepare(deploys, failures, self.args, self.global, &mut self.projects)?;
        if prepared.planned.accepted.is_empty() {
            return Ok(prepared.refused.iter().map(|it| Entry::of_rejection(it)).collect());
        }
        if let Some(message) = prepared.planned.swarm.whole().excess() {
            return Err(Error::usage(message));
        }

        let title = simulation::title(prepared.planned.names().into_iter());
        let (mut plan, is_certain) = self.simulate(&prepared)?;
        plan.stack = &title;

        let assessment = Assessment::new(&plan, is_certain, &prepared);
        if !assessment.verdict.fails() && self.is_brief() && !self.args.maintenance {
            return Ok(assessment.entries);
        }
        self.print(&plan, &assessment, &prepared, target)
    }

    /// Returns the plan, and whether its failures are certain.
    fn simulate<'p>(&self, prepared: &'p PreparedSwarm) -> Result<(Plan<'p>, bool), Error> {
        let _phase = Phase::start("simulating");
        let bar = TransientProgressBar::new(label(plan::Stage::Placing), 0, self.global.quiet);
        let show = |it: plan::Progress| bar.show(label(it.stage), it.done, it.of);

        let PreparedSwarm { planned, what_if, .. } = prepared;
        let accepted: Vec<usize> = planned.accepted.iter().map(|it| it.index).collect();
        Ok(planned.swarm.plan(&accepted, what_if, assumptions(&self.args.assume)?, &show))
    }

    /// Prints the plan, or the steps of `--maintenance`. Returns their problems.
    fn print(
        &self,
        plan: &Plan,
        assessment: &Assessment,
        prepared: &PreparedSwarm,
        target: PlanDestination,
    ) -> Result<Vec<Entry>, Error> {
        let _phase = Phase::start("printing");
        let PreparedSwarm { planned, source, selection, .. } = prepared;

        let stacks = planned.names();
        let half_read = source.half_read().map(shown);
        let entrances = &planned.connections.entrances;
        let advice = if assessment.verdict.fails() { None } else { entrances.advice_for(plan) };
        let not_checked =
            if self.is_brief() { NotChecked::default() } else { planned.not_checked() };

        let extras = PlanExtras {
            stacks: if stacks.len() == 1 { &[] } else { &stacks },
            labels: &planned.labels(),
            draft_inventory: prepared.draft_inventory.as_deref(),
            inventory: prepared.inventory.as_deref(),
            half_read_inventory: half_read.as_deref(),
            not_checked: &not_checked,
            blockers: &blockers(&prepared.refused),
            order_coverage: planned
                .swarm
                .whole()
                .search()
                .coverage()
                .filter(|_| plan.waiting() > 0),
            missing_objects: &planned.missing_objects,
            closed_ports: assessment.closed_ports.as_ref(),
            sign: assessment.verdict.status(),
            is_certain: assessment.is_certain,
            assumed_nodes: source.assumed(),
            assumed: &assessment.unknown,
            concerns: &assessment.concerns,
            concerns_by_stack: &planned.concerns_by_stack(),
            broken: &planned.broken(),
            recovery_varies: assessment.recovery_varies,
            is_followed: matches!(target, PlanDestination::Stream { is_followed: true, .. }),
            connections: &planned.connections,
            entrances,
            advice: advice.as_deref(),
        };

        if self.args.maintenance {
            return self.print_maintenance(plan, extras, prepared, target);
        }
        match target {
            PlanDestination::Stream { out, .. } => {
                let view = self.args.view(self.global, self.width);
                self.format().write_with(plan, selection, &view, Some(extras), out)?;
            }
            PlanDestination::Page(pages, index) => pages.set(index, plan, selection, extras)?,
        }
        Ok(assessment.entries.clone())
    }

    fn print_maintenance(
        &self,
        plan: &Plan,
        extras: PlanExtras,
        prepared: &PreparedSwarm,
        target: PlanDestination,
    ) -> Result<Vec<Entry>, Error> {
        let format = self.format();
        let facts = prepared.planned.swarm.whole().facts();
        let report =
            maintenance::report(plan, &prepared.selection, facts, extras, &self.args.live, format)?;

        let entries = vec![simulation_entry(plan, report.status())];
        let is_silent = self.is_brief() && !Verdict::of(&entries, Policy::DEPLOY).fails();
        if !is_silent && let PlanDestination::Stream { out, .. } = target {
            report.write(format, self.width, out)?;
        }
        Ok(entries)
    }

    fn format(&self) -> PlanFormat {
        self.args.format.into()
    }

    /// Whether only a failure is printed.
    fn is_brief(&self) -> bool {
        self.global.quiet && self.format() == PlanFormat::Human
    }
}

/// The problems of a plan, and the facts that decide how certain they are.
struct Assessment {
    entries: Vec<Entry>,
    /// The verdict on this swarm alone.
    verdict: Verdict,
    /// Whether the failures of the plan rest on no assumption.
    is_certain: bool,
    /// The unknown values that decide how many tasks run, or where.
    unknown: Vec<String>,
    /// Whether chance decides how the swarm recovers.
    recovery_varies: bool,
    concerns: Vec<ReportedFinding>,
    closed_ports: Option<ClosedPorts>,
}

impl Assessment {
    /// A failure is certain only if the nodes are known, and not only doubted services fail.
    fn new(plan: &Plan, is_simulation_certain: bool, prepared: &PreparedSwarm) -> Self {
        let PreparedSwarm { planned, refused, source, .. } = prepared;

        let mut unknown = planned.unknown_placement();
        if source.half_read().is_some() {
            unknown.push("the unknown keys of the inventory".to_owned());
        }
        let recovery_varies = !plan.left_to_chance().is_empty();

        let concerns = planned.concerns();
        let doubted = concerns.iter().filter_map(|it| it.doubted_service.as_deref());
        let knows_nodes = source.assumed().is_none() && source.half_read().is_none();
        let is_certain =
            is_simulation_certain && knows_nodes && !outcome::fails_only_for(plan, doubted);

        let closed_ports = planned.closed_ports();
        let basis = PlanBasis {
            stacks: planned.accepted.iter().map(|it| it.sign).max().unwrap_or_default(),
            has_refused: !refused.is_empty(),
            has_unknown: !unknown.is_empty()
                || recovery_varies
                || plan.without_node().next().is_some(),
            has_closed_ports: closed_ports.is_some(),
            is_certain,
        };

        let mut entries: Vec<_> = concerns.iter().map(|it| it.entry(plan.stack)).collect();
        entries.push(simulation_entry(plan, outcome::sign_of_plan(plan, basis)));
        let verdict = Verdict::of(&entries, Policy::DEPLOY);
        Self { entries, verdict, is_certain, unknown, recovery_varies, concerns, closed_ports }
    }
}

fn simulation_entry(plan: &Plan, status: DeployStatus) -> Entry {
    Entry { stack: plan.stack.to_owned(), rule: None, weight: Weight::of_simulation(status) }
}

fn blockers(refused: &[String]) -> Vec<String> {
    if refused.is_empty() {
        return Vec::new();
    }
    vec![format!("the plan leaves out {}, which Docker will reject", few(refused))]
}

/// Names a stage in the progress bar.
fn label(stage: plan::Stage) -> &'static str {
    match stage {
        plan::Stage::Placing => "placing tasks",
        plan::Stage::Updates => "simulating updates",
        plan::Stage::Losses => "simulating failures",
    }
}

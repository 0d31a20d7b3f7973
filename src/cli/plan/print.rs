//! Decides the verdict on all swarms, and prints their plans or the steps of `--maintenance`.

use swarm_plan_lint::analysis::verdict::{Entry, ExitPolicy, Verdict};
use swarm_plan_project::repository::disk::Checkout;
use swarm_plan_project::repository::phase::Phase;
use termcolor::{NoColor, WriteColor};

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::plan::arguments::Arguments;
use crate::cli::plan::prepare::PreparedSwarm;
use crate::cli::plan::simulate::SimulatedSwarm;
use crate::cli::plan::status::simulation_entry;
use crate::cli::terminal::Terminal;
use crate::cli::{maintenance, page_origin, refusal};
use crate::output::{
    MaintenanceReport, PlanFormat, PlanReport, ShownSections, SwarmSection, Swarms,
};
use crate::review::text::join_abbreviated;
use crate::review::verdict;

/// Prints the report of `plan` on all `swarms`, and returns its verdict. With `--maintenance`, it has the steps of the
/// maintenance instead of the deploys.
///
/// `simulations` has an item for each swarm, which is `None` if Docker rejects all its stacks. The verdict is based on
/// *entries*: one for each rejected stack and for each problem of a plan.
///
/// # Errors
///
/// If the maintenance cannot be planned, or the report cannot be written.
pub(super) fn report(
    swarms: &[PreparedSwarm],
    simulations: &[Option<SimulatedSwarm>],
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Verdict, Error> {
    let _phase = Phase::start("printing");
    let format = args.format;
    let width = terminal.room();
    let shown = args.sections(global);
    let sections = ShownSections(&shown);
    // Without an inventory, the nodes are assumed. A text report shows their made-up names only if an option asks about
    // nodes.
    let asks_about_nodes = args.names_nodes() || !args.add.is_empty() || sections.are_about_nodes();

    let rejections = swarms.iter().flat_map(|it| &it.rejections);
    // JSON has no place for the errors of the stacks that Docker rejects, so they go to standard error. They also do if
    // an HTML page has no plan at all: it is not worth opening, so an editor shows them as a notification instead.
    let is_page_without_plan =
        format == PlanFormat::Html && simulations.iter().all(Option::is_none);
    if format == PlanFormat::Json || is_page_without_plan {
        rejections.clone().for_each(refusal::report_rejection);
    }
    let mut entries: Vec<_> = rejections.map(|it| Entry::of_rejection(&it.label)).collect();

    // With `--quiet`, the text report has only the swarms whose plan fails, and omits what was not checked.
    let is_brief = global.quiet && format == PlanFormat::Human;
    let mut plans = Vec::new();
    let mut maintenances = Vec::new();
    for (swarm, simulation) in swarms.iter().zip(simulations) {
        let mut plan = simulation.as_ref().map(|it| it.describe(asks_about_nodes));
        if is_brief && let Some(plan) = &mut plan {
            plan.gaps = None;
        }

        let steps = plan.as_ref().filter(|_| args.maintenance);
        let steps = steps.map(|it| maintenance::simulate(it, &args.live, format)).transpose()?;
        // With `--maintenance`, the status of the steps replaces that of the deploy.
        let swarm_entries = match &steps {
            Some(steps) => vec![simulation_entry(&swarm.title, steps.status())],
            None => simulation.iter().flat_map(|it| it.entries.clone()).collect(),
        };

        // A swarm that is not shown still counts for the verdict. Both lists get a section, but only one is printed.
        let is_shown = !is_brief || verdict::decide(&swarm_entries, ExitPolicy::DEPLOY).fails();
        plans.push(section(swarm, plan.filter(|_| is_shown)));
        maintenances.push(section(swarm, steps.filter(|_| is_shown)));
        entries.extend(swarm_entries);
    }

    let verdict = verdict::of_command(&entries, ExitPolicy::DEPLOY);
    // `--maintenance` has no HTML format. `maintenance::simulate` refuses it above, but only runs if there is a plan.
    let has_no_format = is_page_without_plan && args.maintenance;
    let is_quiet_success = is_brief && !verdict.fails();
    if has_no_format || is_quiet_success {
        return Ok(verdict);
    }

    let status = verdict.status();
    let out: &mut dyn WriteColor =
        if format == PlanFormat::Human { terminal.text() } else { terminal.out() };
    if args.maintenance {
        MaintenanceReport { swarms: Swarms(maintenances), status, width }.write(format, out)?;
    } else if format == PlanFormat::Html {
        let origin = Some(page_origin::describe("planned", &Checkout::WorkTree));
        let mut page = NoColor::new(Vec::new());
        PlanReport { swarms: Swarms(plans), status, sections, width, origin }
            .write(format, &mut page)?;
        out.write_all(
            page_origin::with_relative_paths(&String::from_utf8_lossy(page.get_ref())).as_bytes(),
        )?;
    } else {
        PlanReport { swarms: Swarms(plans), status, sections, width, origin: None }
            .write(format, out)?;
    }
    Ok(verdict)
}

fn section<T>(swarm: &PreparedSwarm, content: Option<T>) -> SwarmSection<T> {
    SwarmSection {
        name: join_abbreviated(&swarm.labels),
        labels: swarm.labels.clone(),
        file: swarm.file.clone(),
        inventory: swarm.inventory.clone(),
        content,
        rejections: swarm.rejections.clone(),
    }
}

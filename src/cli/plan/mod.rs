//! `swarm-plan plan`: simulates a deploy on the live, given or assumed nodes.

mod arguments;
mod named_nodes;
mod planner;
mod prepare;

pub(super) use arguments::{Arguments, assumptions};
pub(super) use named_nodes::check_policy;

use crate::analysis::verdict::{Entry, Policy, Verdict};
use crate::cli::args::Global;
use crate::cli::check::no_stacks;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::plan::named_nodes::{UnavailableNodes, with_named_nodes};
use crate::cli::plan::planner::{PlanDestination, PlanRunner};
use crate::cli::project::OpenProjects;
use crate::cli::swarm::ReportJoining;
use crate::cli::terminal::Terminal;
use crate::cli::{choose, running_stacks, swarm};
use crate::deploy::StackDeploy;
use crate::deploy::chosen::SwarmDeploys;
use crate::output::PlanFormat;
use crate::output::views::pages::SwarmPages;
use crate::repository::phase::Phase;

/// Groups the stacks by swarm, and prints the plan of each swarm. Fails if an input cannot be read.
pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = OpenProjects::new(global)?;
    let deploys = choose_stacks(args, global, &mut projects)?;

    let swarms = swarm::group(deploys, &args.stack, &args.live, &mut projects);
    let (swarms, failures): (Vec<_>, Vec<_>) = with_named_nodes(swarms, args)?.into_iter().unzip();

    let mut planner = PlanRunner { args, global, projects, width: terminal.room() };
    let entries = if PlanFormat::from(args.format) == PlanFormat::Html && swarms.len() > 1 {
        plan_on_one_page(swarms, &failures, &mut planner, terminal)?
    } else {
        plan_in_turn(swarms, &failures, &mut planner, terminal)?
    };
    Ok(Outcome::of(&Verdict::of_command(&entries, Policy::DEPLOY)))
}

/// Returns the stacks selected on the command line. Fails if no stack is found.
fn choose_stacks(
    args: &Arguments,
    global: &Global,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let _phase = Phase::start("choosing the stacks");

    let mut deploys = choose::all(&args.words, &args.stack, projects)?;
    if deploys.is_empty() && args.live.live {
        let name = args.stack.name.as_deref();
        deploys = running_stacks::deploys(name, &args.live.engine, projects, global)?;
    }
    if deploys.is_empty() {
        return Err(no_stacks(&args.stack, projects));
    }

    for deploy in &mut deploys {
        deploy.requested_flags = args.deploy.flags(args.prune);
    }

    if args.live.live && (args.maintenance || args.names_nodes()) {
        return from_what_runs(deploys, args, projects, global);
    }
    Ok(deploys)
}

/// Replaces the deploys of the files with the stacks as they run, which is what a node takes with it. If none
/// of them runs, the plan can only be that of their first deploy.
fn from_what_runs(
    chosen: Vec<StackDeploy>,
    args: &Arguments,
    projects: &mut OpenProjects,
    global: &Global,
) -> Result<Vec<StackDeploy>, Error> {
    let is_whole =
        args.words.is_empty() && args.stack.files.is_empty() && args.stack.name.is_none();
    let of_files = |name: &str| chosen.iter().find(|it| it.stack_name() == name);
    let is_wanted = |name: &str| is_whole || of_files(name).is_some();

    let mut running = running_stacks::as_they_run(is_wanted, &args.live.engine, projects, global)?;
    for deploy in &mut running {
        let Some(files) = of_files(&deploy.stack_name()) else { continue };
        // The swarm does not know the settings, or which directories the nodes share.
        deploy.levels = files.levels.clone();
        deploy.shared_paths.clone_from(&files.shared_paths);
        deploy.nodes.clone_from(&files.nodes);
    }

    Ok(if running.is_empty() { chosen } else { running })
}

/// Writes one HTML page with the plans of all swarms. Returns their problems.
fn plan_on_one_page(
    swarms: Vec<SwarmDeploys>,
    failures: &[UnavailableNodes],
    planner: &mut PlanRunner,
    terminal: &mut Terminal,
) -> Result<Vec<Entry>, Error> {
    let mut pages = SwarmPages::new(&swarms);
    let mut entries = Vec::new();
    for (index, deploys) in swarms.into_iter().enumerate() {
        let page = PlanDestination::Page(&mut pages, index);
        entries.extend(planner.plan(deploys, &failures[index], page)?);
    }

    pages.write(terminal.out())?;
    Ok(entries)
}

/// Writes the plan of one swarm after another. Returns their problems.
fn plan_in_turn(
    swarms: Vec<SwarmDeploys>,
    failures: &[UnavailableNodes],
    planner: &mut PlanRunner,
    terminal: &mut Terminal,
) -> Result<Vec<Entry>, Error> {
    let joining = match PlanFormat::from(planner.args.format) {
        PlanFormat::Human => ReportJoining::Text,
        PlanFormat::Markdown | PlanFormat::Html => ReportJoining::Markdown,
        PlanFormat::Json => ReportJoining::Json,
    };

    let mut next = 0;
    let entries = swarm::report_each(swarms, joining, terminal, |deploys, out| {
        let own = &failures[next];
        next += 1;
        planner.plan(
            deploys,
            own,
            PlanDestination::Stream { out, is_followed: next < failures.len() },
        )
    })?;
    Ok(entries.concat())
}

//! `swarm-plan plan`: simulates a deploy on the live, given or assumed nodes.
//!
//! Start at `run`. Each swarm passes through `prepare` and then `simulate`, and `print` writes one report on all of
//! them.
//!
//! Stacks compete for nodes, so they are grouped by swarm, and those that were not chosen still take up room. `prepare`
//! reads or assumes the nodes, and resolves `--add`, `--down` and `--drain`. A `PlannedSwarm` has the specs of all
//! stacks that Docker accepts, and the findings of the chosen ones. `simulate` has the core's `plan` place the tasks,
//! and lists the problems. A simulated failure is only a risk if it depends on a guess, such as assumed nodes. `print`
//! decides one verdict for all swarms.
//!
//! With `--maintenance`, each node of the finished plan is drained in turn, and the status of those steps replaces that
//! of the deploy.

mod arguments;
mod named_nodes;
mod prepare;
mod print;
mod scale;
mod simulate;
mod status;

pub(super) use arguments::{Arguments, assumptions};
pub(super) use named_nodes::check_policy;

use std::sync::Arc;

use swarm_plan_lint::analysis::gaps::{GapWeight, Gaps};
use swarm_plan_project::deploy::footprint::LoadedStack;
use swarm_plan_project::deploy::inherited_ignores::InheritedIgnore;
use swarm_plan_project::deploy::report::requirements;
use swarm_plan_project::deploy::{IgnoredText, StackDeploy, Workspace};
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::check::{no_stacks, skipped_files};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::plan::named_nodes::with_named_nodes;
use crate::cli::plan::prepare::prepare;
use crate::cli::plan::simulate::SimulatedSwarm;
use crate::cli::project::OpenProjects;
use crate::cli::terminal::Terminal;
use crate::cli::{choose, running_stacks, swarm};

/// Runs `plan`: simulates where the tasks of the chosen stacks would run on each swarm, and prints one report on all
/// swarms. Fails if an input cannot be read.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut projects = OpenProjects::new(global)?;
    projects.connection = args.live.connection();
    let chosen = choose_stacks(args, global, &mut projects)?;
    let others = projects.others(&chosen, args.stack.nodes.as_ref());
    let workspace = Workspace::of(projects.texts.clone());

    // With `--maintenance` or an option such as `--drain`, a node goes away. That affects what runs now, and not what
    // the files would deploy.
    let mut deploys = if args.live.live && (args.maintenance || args.names_nodes()) {
        let ignored = IgnoredText::of(chosen.iter().chain(&others), &workspace);
        from_what_runs(&chosen, &Arc::new(ignored), args, &mut projects, global)?
    } else {
        chosen.clone()
    };
    scale::apply(&args.scale, &mut deploys, &workspace)?;

    let swarms = swarm::group(deploys, &args.stack, &args.live, &mut projects);
    let mut prepared = Vec::new();
    let repository: Arc<[_]> = chosen.iter().chain(&others).cloned().collect();
    for (mut deploys, failures) in with_named_nodes(swarms, args)? {
        deploys.repository = Arc::clone(&repository);
        prepared.push(prepare(deploys, &failures, args, global, &mut projects)?);
    }

    // Warn about each `min-available` entry in the settings that is known to match no service of the repository.
    for entry in requirements::unmatched(&chosen, &others, &workspace) {
        // The entry is no mistake if a swarm already runs that service.
        let runs = prepared
            .iter()
            .any(|it| it.planned.swarm.whole().cluster().service(entry.key).is_some());
        // A warning must belong to a stack, so it goes to the first swarm that has one which Docker accepts.
        if !runs && let Some(swarm) = prepared.iter_mut().find(|it| !it.planned.accepted.is_empty())
        {
            swarm.planned.add_unmatched(&entry);
        }
    }

    // A plan of everything says which stacks it lacks, such as those whose files were skipped.
    let unread =
        if args.selects_stacks() { Gaps::default() } else { unread_stacks(&mut projects)? };
    let simulations = prepared.iter().map(|it| SimulatedSwarm::new(it, &unread, args, global));
    let simulations = simulations.collect::<Result<Vec<_>, _>>()?;
    let verdict = print::report(&prepared, &simulations, args, global, terminal)?;
    Ok(Outcome::of(&verdict))
}

/// Returns the stacks below the current directory that the plan lacks, because their files were skipped or not found,
/// or because they are beyond a limit.
fn unread_stacks(projects: &mut OpenProjects) -> Result<Gaps, Error> {
    let here = projects.current_dir.clone();
    let mut skipped = projects.left_out(&here)?;
    skipped.retain(|it| it.weight == GapWeight::Stack);

    let mut unread = skipped_files(&skipped);
    let given_up = projects.given_up(&here)?;
    for (kind, gap) in given_up.stacks() {
        unread.add(kind, [gap.clone()]);
    }
    unread.extend(&given_up.exceeded_limits());
    Ok(unread)
}

/// Returns the stacks that `plan` simulates, with the deploy flags of the command line. Fails if no stack is found.
///
/// These normally come from the selected stack files. With `--live`, they are exported from the swarm instead if there
/// are no files.
fn choose_stacks(
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let _phase = Phase::start("choosing the stacks");

    let mut deploys = choose::all(&args.words, &args.stack, projects)?;
    // Without stack files, `--live` plans the stacks that run.
    if deploys.is_empty() && args.live.live {
        let name = args.stack.name.as_deref();
        deploys = running_stacks::deploys(name, &args.live.engine, projects, global)?;
    }
    if deploys.is_empty() {
        return Err(no_stacks(&args.stack, projects));
    }

    for deploy in &mut deploys {
        deploy.options.requested_flags = args.deploy.flags(args.prune);
    }
    Ok(deploys)
}

/// Returns the running stacks to plan instead of the `chosen` files, as for `plan --live --drain m1`. Losing a node
/// affects what runs, which can differ from the files. If no running stack counts, returns the `chosen` ones.
///
/// `ignored` has the values in the env files that Git ignores, so that they can be masked in the running stacks too.
fn from_what_runs(
    chosen: &[StackDeploy],
    ignored: &Arc<IgnoredText>,
    args: &Arguments,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<Vec<StackDeploy>, Error> {
    let find_chosen = |name: &str| chosen.iter().find(|it| it.stack_name() == name);
    // Unless the user selects stacks, all running ones count, even those without files.
    let is_wanted = |name: &str| !args.selects_stacks() || find_chosen(name).is_some();

    let mut running = running_stacks::as_they_run(is_wanted, &args.live.engine, projects, global)?;
    for deploy in &mut running {
        deploy.options.ignored_text = Some(Arc::clone(ignored));
        let Some(files) = find_chosen(&deploy.stack_name()) else { continue };
        // Copy what only the repository knows: the ignore comments, the severities of the rules, whether this is the
        // swarm of another environment, and the inventory. Unreadable files are no error, because they are not planned.
        if let Ok(loaded) =
            LoadedStack::read(files.without_nodes(), &Workspace::of(projects.texts.clone()))
        {
            deploy.options.inherited_ignores = InheritedIgnore::all(&loaded.stack, &loaded.sources);
        }
        deploy.options.levels = files.options.levels.clone();
        deploy.swarm.wrong_swarm.clone_from(&files.swarm.wrong_swarm);
        deploy.swarm.nodes.clone_from(&files.swarm.nodes);
    }

    Ok(if running.is_empty() { chosen.to_vec() } else { running })
}

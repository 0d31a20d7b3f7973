//! `swarm-plan watch`: follows a deploy until it converges or fails.

mod again;
mod command;
mod files;
mod follow;
mod scope;
mod show;
mod versions;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::time::Duration;
use swarm_plan_core::value::duration;
use swarm_plan_core::watch::State;

use clap::Args;

use crate::analysis::waiting;
use crate::cli::args::{Global, ListFormat, Stack};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Engine;
use crate::cli::terminal::{self, Terminal};
use crate::cli::watch::command::DeployCommand;
use crate::cli::watch::files::DeclaredState;
use crate::cli::watch::follow::{Manager, follow};
use crate::cli::watch::scope::{Scope, owners};
use crate::cli::watch::show::ProgressPrinter;
use crate::cli::{choose, live};
use crate::deployers::command::Command;
use crate::output::{Evidence, NodeRefusal, Release, WatchEnd, WatchNote, node_refusals};
use crate::remote::engine::{self, may_hide_objects};
use crate::rules::advice::{Action, Workload};

/// A program that exits with 0 after more milliseconds than this may be a server.
const LONG_LIFE: u64 = 10 * 60_000;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// The stack that was deployed
    #[arg(value_name = "STACK", required_unless_present = "command")]
    pub stack: Option<String>,
    /// A command to run first, such as `docker stack deploy -c stack.yml shop`
    #[arg(value_name = "COMMAND", last = true)]
    pub command: Vec<String>,
    /// The stack files that were deployed; by default those that the repository deploys
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    #[arg(allow_hyphen_values = true)]
    pub files: Vec<std::path::PathBuf>,
    /// A file with values for variables that the shell does not set
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<std::path::PathBuf>,
    #[command(flatten)]
    pub engine: Engine,
    /// Exit with code 1 if the deploy takes longer, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub timeout: Option<Duration>,
    /// Show the last N lines of the log of one failed task for each service [default: 20]
    #[arg(long, value_name = "N", num_args = 0..=1, require_equals = true, default_missing_value = "20")]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=1000))]
    pub logs: Option<u16>,
    /// Text for people, or JSON with one event on each line
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

fn time(text: &str) -> Result<Duration, String> {
    let nanoseconds = duration::read(text).ok().and_then(|it| u64::try_from(it).ok());
    nanoseconds
        .map(Duration::from_nanos)
        .ok_or_else(|| "write a time such as 90s or 10m".to_owned())
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let command_line = DeployCommand::read(&args.command).unwrap_or_default();
    if command_line.waits {
        return Err(Error::usage(
            "`docker stack deploy --detach=false` can wait forever; leave `--detach` out, as \
             `swarm-plan watch` waits for the services",
        ));
    }
    let engine = command_line.engine(&args.engine);
    let name = args.stack.clone().or_else(|| command_line.name.clone());
    let is_named = name.is_some();
    let known_before = find_stack(args, &command_line, name.as_deref(), global)?;
    let target = engine.target()?;
    let mut manager = Manager::connect(&target)?;
    let before = manager.services()?;
    let files = if let Some(stack) = &known_before {
        DeclaredState::read(stack, &engine, global)?
    } else {
        None
    };
    let expected = files.as_ref().map(DeclaredState::expected_durations).unwrap_or_default();
    let is_json = args.format == ListFormat::Json;
    if !command::run(&args.command, is_json)? {
        terminal::complain(&format!("{} failed", args.command.join(" ")));
        return Ok(Outcome::Findings);
    }
    let was_run = !args.command.is_empty();
    let after = if was_run { &manager.services()? } else { &before };
    let scope = if let Some(name) = &name {
        Scope::of_stack(name, &before, after)
    } else {
        let changed = after.services.iter().filter(|it| after.is_written_since(&before, it));
        Scope::new(changed.cloned().collect(), &args.command, global)
    };
    let services = [&scope.own[..], &scope.unattributed].concat();
    if services.is_empty() {
        return without_services(name.as_deref(), &target.to_string());
    }
    let stacks: BTreeSet<&str> = services.iter().filter_map(|it| it.stack.as_deref()).collect();
    let name =
        name.clone().unwrap_or_else(|| stacks.iter().copied().collect::<Vec<_>>().join(", "));
    let mut printer = ProgressPrinter::new(&name, expected, args.format, global);
    printer.evidence.swarm = engine.selection();
    printer.evidence.release.was_run = was_run;
    let (mut end, elapsed) = follow(&services, &mut manager, args.timeout, &mut printer, terminal)?;
    let rolled_back = rolled_back(&end);
    let mut notes = Vec::new();
    let again =
        again::command(&printer.evidence.swarm, &args.command, known_before.as_ref(), &name);
    let mut followed: Vec<_> = known_before.filter(|_| is_named).into_iter().collect();
    // A script does not name its stacks, so they are known only now.
    for stack in stacks.iter().filter(|_| !is_named && args.files.is_empty()) {
        followed.push(
            find_stack(args, &command_line, Some(stack), global).ok().flatten().unwrap_or_default(),
        );
    }
    if !is_named && followed.is_empty() {
        followed.extend(find_stack(args, &command_line, stacks.first().copied(), global)?);
    }
    if (end == WatchEnd::Converged || !rolled_back.is_empty()) && (!is_named || files.is_some()) {
        let mut left_out: BTreeSet<&str> = after.services.iter().map(|it| &*it.name).collect();
        for service in &services {
            left_out.remove(service.name.as_str());
        }
        let (compared, is_exact) = compare(&followed, &left_out, &engine, global)?;
        if rolled_back.is_empty() {
            end = compared;
        } else if is_exact && matches!(compared, WatchEnd::AsDeclared { .. }) {
            // The files describe the version that Swarm went back to, as after a revert.
            notes.push(WatchNote::RolledBack(rolled_back));
            end = compared;
        }
    }
    printer.evidence.state = manager.last_state(!end.unconverged().is_empty());
    if end.is_good() {
        notes.extend(manager.moved_data(&printer.evidence.state).into_iter().map(WatchNote::Moved));
    }
    notes.extend(remarks(&end, &scope, &manager, &printer.evidence));
    if let Some(count) = args.logs.filter(|_| !end.is_good()) {
        let secrets: Vec<String> = followed.iter().flat_map(files::secret_contents).collect();
        printer.evidence.logs = manager.logs(&end, &printer.evidence, &secrets, count.into());
    }
    printer.evidence.refusals = refusals(&end, &engine);
    printer.evidence.file_options = file_options(args, &command_line);
    printer.evidence.release = Release {
        created: services.iter().filter(|it| !before.has(it)).map(|it| it.name.clone()).collect(),
        untouched: if was_run { scope.untouched } else { BTreeSet::new() },
        unattributed: scope.unattributed.into_iter().map(|it| it.name).collect(),
        was_run,
        again,
    };
    printer.end(elapsed, &end, &notes, terminal)?;
    Ok(if end.is_good() { Outcome::Clean } else { Outcome::Findings })
}

/// Ends a watch that has nothing to follow. That is an error if the user has named a stack.
fn without_services(stack: Option<&str>, target: &str) -> Result<Outcome, Error> {
    let Some(name) = stack else {
        terminal::tell("the command changed no service");
        return Ok(Outcome::Clean);
    };
    Err(Error::usage(if may_hide_objects(target) {
        format!("{target} shows no stack `{name}`; Portainer can hide services from you")
    } else {
        format!("{target} has no stack `{name}`")
    }))
}

/// Returns the notes on what has happened around the deploy.
fn remarks(
    end: &WatchEnd,
    scope: &Scope,
    manager: &Manager,
    evidence: &Evidence,
) -> Vec<WatchNote> {
    let ended = evidence.details.iter().filter_map(|(name, it)| {
        Some(WatchNote::Ended(name.clone(), it.completed_after.filter(|it| *it > LONG_LIFE)?))
    });
    let lost = Some(manager.lost_managers().to_vec()).filter(|it| !it.is_empty());
    let unattributed = owners(&scope.unattributed).filter(|_| !end.unconverged().is_empty());
    let forgotten = evidence.details.iter().filter(|(_, it)| it.may_be_forgotten);
    let forgotten = forgotten.map(|(name, details)| WatchNote::Forgotten {
        service: name.clone(),
        restart: Action::Restart(Workload::of_spec(&details.spec))
            .advise(format!("run `{}`", Command::restart_service(&evidence.swarm, name))),
    });
    ended
        .chain(forgotten)
        .chain(lost.map(WatchNote::LostManagers))
        .chain(owners(&scope.foreign).map(WatchNote::Foreign))
        .chain(unattributed.map(WatchNote::Unattributed))
        .collect()
}

/// Returns why each node refuses the pending tasks, by service. A swarm that cannot be read gives no
/// reasons.
fn refusals(end: &WatchEnd, engine: &Engine) -> BTreeMap<String, Vec<NodeRefusal>> {
    let pending = end.unconverged().into_iter().filter(|it| it.state == State::Pending);
    let names: Vec<&str> = pending.map(|it| it.service.as_str()).collect();
    let read = || live::cluster(&engine::read(&engine.target().ok()?).ok()?.snapshot).ok();
    let Some(cluster) = (!names.is_empty()).then(read).flatten() else { return BTreeMap::new() };
    waiting::explain(&cluster, &names, node_refusals)
}

/// Returns the services whose update was rolled back, if all others have converged.
fn rolled_back(end: &WatchEnd) -> Vec<String> {
    let WatchEnd::Failed(all) = end else { return Vec::new() };
    let others = all.iter().filter(|it| it.state != State::Converged);
    let names = others.map(|it| (it.state == State::RolledBack).then(|| it.service.clone()));
    names.collect::<Option<_>>().unwrap_or_default()
}

/// Compares the running services with the files of all deploys, and returns whether the comparison is
/// exact. Returns `Converged` without comparing if the files of any deploy are unknown or invalid. The
/// services that are `left_out` do not count.
fn compare(
    deploys: &[crate::deploy::StackDeploy],
    left_out: &BTreeSet<&str>,
    engine: &Engine,
    global: &Global,
) -> Result<(WatchEnd, bool), Error> {
    if deploys.is_empty() || deploys.iter().any(|it| it.files.is_empty()) {
        return Ok((WatchEnd::Converged, false));
    }
    let quiet = Global { quiet: true, ..global.clone() };
    let mut differences = BTreeMap::new();
    let mut with_networks = true;
    let mut is_exact = true;
    for deploy in deploys {
        let Some(found) = DeclaredState::read(deploy, engine, &quiet)?.and_then(|it| it.compare())
        else {
            return Ok((WatchEnd::Converged, false));
        };
        differences.extend(found.differences);
        with_networks &= found.sees_networks;
        is_exact &= found.is_exact;
    }
    differences.retain(|name, _| !left_out.contains(name.as_str()));
    let is_same = differences.is_empty();
    Ok((
        if is_same {
            WatchEnd::AsDeclared { with_networks }
        } else {
            WatchEnd::Differs(differences)
        },
        is_exact,
    ))
}

/// Returns the options that name the stack files and env files of the deploy, for another command.
fn file_options(args: &Arguments, deploy: &DeployCommand) -> Vec<String> {
    let files = if args.files.is_empty() { &deploy.files } else { &args.files };
    let files = files.iter().map(|it| ("-c", it));
    let all = files.chain(args.env_files.iter().map(|it| ("--env-file", it)));
    all.flat_map(|(option, path)| [option.to_owned(), path.to_string_lossy().into_owned()])
        .collect()
}

/// Finds the stack files to compare with. Returns `None` if they are unknown or came from standard
/// input.
fn find_stack(
    args: &Arguments,
    deploy: &DeployCommand,
    name: Option<&str>,
    global: &Global,
) -> Result<Option<crate::deploy::StackDeploy>, Error> {
    let files = if args.files.is_empty() { &deploy.files } else { &args.files };
    let is_readable = !files.iter().any(|it| it == Path::new("-"));
    let stack = Stack {
        files: files.clone(),
        name: name.map(str::to_owned),
        env_files: args.env_files.clone(),
        nodes: None,
        show_secrets: false,
    };
    if !is_readable || (files.is_empty() && name.is_none()) {
        return Ok(None);
    }
    match choose::one(&[], &stack, &mut Projects::new(global)?) {
        Ok(stack) => Ok(Some(stack)),
        Err(Error::Usage(_)) if files.is_empty() => Ok(None),
        Err(error) => Err(error),
    }
}

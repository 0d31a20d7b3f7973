//! `swarm-plan watch`: follows a deploy until it converges or fails.
//!
//! Start at `run`. `command` runs the user's deploy command, and `scope` picks the services that it changed.
//! `follow` polls them while `show` prints their progress. Finally, `verdict` verifies the result and collects what
//! explains it.

mod arguments;
mod command;
mod deploy;
mod files;
mod follow;
mod rerun_command;
mod scope;
mod show;
mod silence;
mod verdict;
mod versions;

pub(super) use arguments::Arguments;

use swarm_plan_project::remote::engine::may_hide_objects;

use crate::cli::args::{GlobalArgs, ListFormat};
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::{self, Terminal};
use crate::cli::watch::deploy::WatchedDeploy;
use crate::cli::watch::files::DeclaredState;
use crate::cli::watch::follow::{ManagerSession, follow};
use crate::cli::watch::show::ProgressPrinter;
use crate::cli::watch::silence::patiently;

/// Runs `watch`, as in `watch -- docker stack deploy -c stack.yml shop`: runs the deploy command if there is one,
/// follows the changed services (or else all of the named stack) until they converge or fail, and prints the verdict.
/// Fails if the manager or a stack file cannot be read.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let deploy = WatchedDeploy::new(args, global)?;
    let target = deploy.engine.target()?;
    // Retry while the manager is busy, as during a leader election, but not for a wrong address or a denied request.
    let is_temporary = |error: &Error| matches!(error, Error::Engine(it) if it.may_pass());
    let (mut manager, before) = patiently(args.timeout, is_temporary, || {
        let mut manager = ManagerSession::connect(&target)?;
        let services = manager.services()?;
        Ok((manager, services))
    })?;

    // These need the swarm as it is before the deploy. `before` later shows which services the command has changed.
    // `declared` is `None` if the stack files are not known, and otherwise gives the expected duration of each update.
    let declared = deploy.declared_state()?;
    let expected = declared.as_ref().map_or_default(DeclaredState::expected_durations);
    manager.private_text = declared.as_ref().and_then(DeclaredState::private_text);

    if !command::run(&args.command, args.format == ListFormat::Json)? {
        terminal::complain(&format!("{} failed", args.command.join(" ")));
        return Ok(Outcome::Findings);
    }

    let give_up = |error: Error| match error {
        Error::Engine(error) if deploy.has_command() => {
            Error::usage(format!("the deploy was sent, but its result is unknown: {error}"))
        }
        other => other,
    };
    // The manager has answered before, so any error is worth a retry here.
    let after = if deploy.has_command() {
        &patiently(args.timeout, |_| true, || manager.services()).map_err(give_up)?
    } else {
        &before
    };
    // Someone else can change services at the same time, so work out which belong to this command.
    let scope = deploy.scope(&before, after);
    let services = scope.followed();
    if services.is_empty() {
        return without_services(deploy.name.as_deref(), &target.to_string());
    }

    let mut printer = ProgressPrinter::new(&deploy, &services, expected);
    let (mut end, elapsed) =
        follow(&services, &mut manager, args.timeout, &mut printer, terminal).map_err(give_up)?;

    let stacks = deploy.stacks(&services)?;
    let mut notes = Vec::new();
    // The files of a named stack were looked for before the deploy. A script names no stack, so its files may have been
    // found only just above.
    let may_have_files = declared.is_some() || deploy.name.is_none();
    if may_have_files {
        // Converged services can still differ from the stack files, in which case `verify` replaces `end`.
        notes.extend(verdict::verify(&mut end, &stacks, &after.names_except(&services), &deploy)?);
    }

    verdict::add_details(&mut printer.watched, &end, &stacks, &deploy, &mut manager);
    notes.extend(verdict::remarks(&end, &scope, &manager, &printer.watched));
    // The advice after a failure depends on what the command created or left alone.
    printer.watched.release = deploy.release(scope, &services, &before);

    printer.end(elapsed, &end, &notes, terminal)?;
    Ok(Outcome::clean_if(end.is_good()))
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

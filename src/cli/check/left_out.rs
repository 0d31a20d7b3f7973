//! Messages about the files that the search for stacks selected or skipped.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::Path;

use swarm_plan_core::source::{FileKind, Files};
use swarm_plan_lint::analysis::gaps::{Gap, GapKind, GapWeight, Gaps};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_project::repository::discovery::{
    Completeness, Reason, SkippedFile, UNKNOWN_BASE, is_retired, resembles_stack, with_base,
};
use swarm_plan_project::repository::disk::Disk;

use crate::cli::args::StackArgs;
use crate::cli::error::Error;
use crate::cli::project::{OpenProjects, SearchDepth};
use crate::cli::{choose, terminal};
use crate::output::escape_control_chars;
use crate::review::about::StackDescription;
use crate::review::text::join_abbreviated;

/// The maximum number of skipped files listed in the error "no stack files found".
const MAX_LISTED_FILES: usize = 5;

/// Prints each skipped file with its reason.
pub(super) fn report(left_out: &[SkippedFile]) {
    for file in left_out {
        let advice = gap(file).command.map(|it| format!("; if you deploy it, run `{it}`"));
        terminal::complain(
            &(describe_skipped(file) + &escape_control_chars(&advice.unwrap_or_default())),
        );
    }
}

/// Returns the skipped files for the `Not checked` section, except those that the settings exclude.
pub(in crate::cli) fn gaps(left_out: &[SkippedFile]) -> Gaps {
    let skipped = left_out.iter().filter(|it| it.reason != Reason::Excluded);
    let mut gaps = Gaps::default();
    gaps.add(GapKind::SkippedFiles, skipped.map(gap));
    gaps
}

fn gap(file: &SkippedFile) -> Gap {
    let remedy = (file.reason == Reason::Template && !file.is_unlisted)
        .then_some("to check templates, run `swarm-plan init` and list them in swarm-plan.toml");
    let weight = if is_minor(file) { GapWeight::Minor } else { file.weight.min(GapWeight::Usual) };
    let might_be_stack = file.may_be_deployed() || file.has_swarm_keys;
    let command = might_be_stack.then(|| add_command(file).to_string());
    Gap { weight, command, ..Gap::new(file.path.clone(), &describe_reason(file), remedy) }
}

/// Returns the command that lists a skipped file as a stack, after its base if it looks incomplete.
fn add_command(file: &SkippedFile) -> SuggestedCommand {
    SuggestedCommand::add_stack(stack_files(file), None)
}

fn stack_files(file: &SkippedFile) -> Vec<String> {
    match file.reason {
        Reason::Override | Reason::MadeBase(_) => {
            with_base(&file.path, Completeness::Override, &Disk)
        }
        // It cannot be parsed, so its services only seem to lack images.
        Reason::Template | Reason::Unreadable => vec![file.path.clone()],
        _ => with_base(&file.path, Completeness::Unknown, &Disk),
    }
}

/// Whether a skipped file is unlikely to be deployed to a swarm.
fn is_minor(file: &SkippedFile) -> bool {
    !file.may_be_deployed()
        && matches!(
            file.reason,
            Reason::Development | Reason::Sample | Reason::NoServices | Reason::NoSign
        )
}

/// Whether the report of a change names a skipped file that the change edits.
pub(in crate::cli) fn is_worth_naming(file: &SkippedFile, files: &dyn Files) -> bool {
    let text = || FileKind::Other.decode(&files.read(Path::new(&file.path)).ok()?).ok();
    !is_minor(file) || text().is_some_and(|it| resembles_stack(&file.path, &it))
}

/// Returns the line that `-v` prints for a stack: its name, its files and its origin.
pub(super) fn describe_checked(stack: &StackDescription) -> String {
    format!(
        "checks {}: {} ({})",
        escape_control_chars(&stack.name),
        escape_control_chars(&stack.files.join(" + ")),
        escape_control_chars(&stack.from)
    )
}

/// Returns the error for a command that finds no stack with these options.
pub(in crate::cli) fn no_stacks(args: &StackArgs, projects: &mut OpenProjects) -> Error {
    if let Some(name) = &args.name {
        return choose::unknown(name, projects);
    }
    match projects.left_out(&projects.current_dir.clone()) {
        Ok(left_out) => Error::usage(no_stacks_message(&left_out, "-c FILE", projects)),
        Err(error) => error,
    }
}

/// Returns the error message for a search that found no stack. It lists the files that were `left_out` and the scripts
/// that could not be followed, with the reasons, and says where else the repository has stacks.
///
/// `usage` is a command that checks a file anyway, such as `swarm-plan check FILE`.
pub(super) fn no_stacks_message(
    left_out: &[SkippedFile],
    usage: &str,
    projects: &mut OpenProjects,
) -> String {
    let mut text = "no stack files found".to_owned();
    for file in left_out.iter().take(MAX_LISTED_FILES) {
        text.push_str("\n  ");
        text.push_str(&describe_skipped(file));
    }
    if left_out.len() > MAX_LISTED_FILES {
        let _ = write!(text, "\n  and {} more", left_out.len() - MAX_LISTED_FILES);
    }

    let given_up = projects.given_up(&projects.current_dir.clone()).unwrap_or_default();
    let unfollowed: Vec<_> = given_up.iter().flat_map(|(_, gaps)| gaps).collect();
    for gap in unfollowed.iter().take(MAX_LISTED_FILES) {
        let reason = gap.reason().unwrap_or_default();
        let _ = write!(text, "\n  not checked: {}: {reason}", escape_control_chars(&gap.name));
    }

    if !unfollowed.is_empty() {
        text.push_str("\nRun `swarm-plan init` to list your stacks.");
    } else if left_out
        .iter()
        .any(|it| matches!(it.reason, Reason::NoSign | Reason::Development) && !it.is_unlisted)
    {
        // A file was skipped because it seems to be meant for Compose rather than Swarm.
        text.push_str("\n`swarm-plan convert` writes a stack file for a Compose project.");
    }

    text.push_str(&stacks_elsewhere(projects).unwrap_or_else(|| advice_to_add(left_out)));
    format!("{text}\nTo check a file anyway, pass it: {usage}")
}

/// Returns a further line for the message, with the `swarm-plan add` command for the file that is most likely a stack.
fn advice_to_add(left_out: &[SkippedFile]) -> String {
    let files =
        left_out.iter().filter(|it| !matches!(it.reason, Reason::Excluded | Reason::NoServices));
    // The command for an override has its base too, and so says more.
    let has_known_base =
        |file: &SkippedFile| matches!(&stack_files(file)[..], [base, _] if base != UNKNOWN_BASE);
    let likeliest = files.min_by_key(|it| (it.weight, !it.has_swarm_keys, !has_known_base(it)));

    let command =
        likeliest.map_or_else(|| SuggestedCommand::add_stack(["FILE"], None), add_command);
    format!(
        "\nTo list a stack that you deploy, run `{}`.",
        escape_control_chars(&command.to_string())
    )
}

/// Returns a further line for the message, if the repository has stacks in other directories.
fn stacks_elsewhere(projects: &mut OpenProjects) -> Option<String> {
    let project =
        projects.project_containing(&projects.current_dir.clone(), SearchDepth::Whole).ok()?;
    let files: BTreeSet<_> = project.stacks.iter().filter_map(|it| it.files.first()).collect();
    if files.is_empty() {
        return None;
    }
    Some(format!(
        "\nThe repository has {}; run the command at its root.",
        join_abbreviated(&Vec::from_iter(files))
    ))
}

fn describe_skipped(file: &SkippedFile) -> String {
    format!(
        "not checked: {}: {}",
        escape_control_chars(&file.path),
        escape_control_chars(&gap(file).reason().unwrap_or_default())
    )
}

/// Returns the phrase that tells the user why a file that resembles a stack file was not checked.
fn describe_reason(file: &SkippedFile) -> Cow<'static, str> {
    Cow::Borrowed(match &file.reason {
        _ if file.is_unlisted => "not listed in swarm-plan.toml",
        Reason::Development if file.is_local_twin => "the local version of the stack beside it",
        Reason::Development => "written for Docker Compose, not Swarm",
        Reason::Sample if is_retired(&file.path) => "the path suggests a retired stack",
        Reason::NoServices => "no `services` section",
        Reason::NoSign => "not used by any deploy command, and no Swarm-specific keys",
        Reason::Sample => "the path suggests a sample, a test or a copy",
        Reason::Template => "written as a template",
        Reason::Override => "an override file, but no deploy command shows its base file",
        Reason::MadeBase(base) => {
            return format!("deployed together with {base}, which exists only at deploy time")
                .into();
        }
        Reason::Excluded => "excluded in swarm-plan.toml",
        Reason::Unreadable => "cannot be parsed",
    })
}

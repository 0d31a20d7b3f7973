//! Refuses to add a path to `exclude` if that would change nothing, and says what to do instead.

use std::path::Path;
use std::slice;

use indexmap::IndexSet;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_project::deploy::{self, relativize_path};
use swarm_plan_project::repository::discovery::{
    Inventories, Project, StackDefinition, deployed_by,
};
use swarm_plan_project::repository::disk::{self, Disk};

use crate::cli::error::{Error, path_for_display};

/// The most `remove` commands that an error lists.
const MAX_COMMANDS: usize = 5;

/// Fails unless the absolute `path` is, or contains, a file that might be a stack file, because `exclude` drops a stack
/// by its stack files. `typed` is the path as the user wrote it, for the message.
pub(super) fn refuse_other_files(
    typed: &Path,
    path: &Path,
    project: &Project,
) -> Result<(), Error> {
    let is_affected = |file: &String| project.path(file).starts_with(path);
    if project.stacks.iter().flat_map(|it| &it.files).any(is_affected) {
        return Ok(());
    }

    let shown = path_for_display(typed);
    // An exported inventory of nodes has a `services` key too, so the test below would take it for a stack file.
    let (_, inventories) = Inventories::split(slice::from_ref(&path.to_owned()), &Disk);
    if !inventories.is_empty() {
        return Err(Error::usage(format!(
            "{shown} is an inventory, not a stack file; to check without it, set `nodes = \"\"` in swarm-plan.toml"
        )));
    }
    // A file that resembles a stack file can be excluded, even if the search has put it in no stack.
    if project.left_out.iter().any(|it| is_affected(&it.path)) || has_services(path) {
        return Ok(());
    }

    let problem = if path.is_dir() { "has no stack files" } else { "is not a stack file" };
    Err(Error::usage(format!("{shown} {problem}; {}", advice_for_script(path, project))))
}

/// Fails if a stack of the project still has the file at the absolute `path`, although its settings exclude that.
pub(super) fn refuse_if_still_checked(
    typed: &Path,
    path: &Path,
    project: &Project,
) -> Result<(), Error> {
    let stacks: Vec<_> = project.stacks_with(path).collect();
    if stacks.is_empty() {
        return Ok(());
    }

    let shown = path_for_display(typed);
    let message = if project.declarations.include(&project.relative(path)) {
        format!(
            "`include` in the settings matches {shown}; to stop checking it, change that setting"
        )
    } else {
        format!(
            "{shown} is checked as a part of another file's stack; to stop checking that, run:{}",
            commands(stacks.into_iter(), project)
        )
    };
    Err(Error::usage(message))
}

/// Whether a file has services. The search skips some such files without a trace, such as those that Git ignores.
fn has_services(path: &Path) -> bool {
    let is_mapping = |text: String| {
        yaml::parse(SourceId::default(), &text)
            .root
            .get("services")
            .and_then(Node::as_map)
            .is_some()
    };
    disk::is_yaml(path) && deploy::read_text(path).is_ok_and(is_mapping)
}

/// Says how to stop checking what the scripts at or below an absolute `path` deploy.
fn advice_for_script(path: &Path, project: &Project) -> String {
    let is_below = |script: &str| project.path(script).starts_with(path);
    let deployed = project.stacks.iter().filter(|it| deployed_by(&it.from).is_some_and(is_below));
    let commands = commands(deployed, project);

    if !commands.is_empty() {
        format!("to stop checking what it deploys, run:{commands}")
    } else if project.given_up.iter().any(|it| is_below(&it.path)) {
        "to stop reading deploy scripts, list your stacks with `swarm-plan add -c FILE NAME`, and set `discover = false` in swarm-plan.toml"
            .to_owned()
    } else {
        "pass a stack file, or the name of a listed stack".to_owned()
    }
}

/// Returns the `remove` command of each of the `stacks`, each on a new line.
fn commands<'p>(stacks: impl Iterator<Item = &'p StackDefinition>, project: &Project) -> String {
    let files = stacks.filter_map(|it| it.files.last()).map(|it| relativize_path(project.path(it)));
    let lines: IndexSet<_> =
        files.map(|it| format!("\n  {}", SuggestedCommand::remove_file(&it))).collect();

    let more = lines.len().saturating_sub(MAX_COMMANDS);
    let rest = (more > 0).then(|| format!("\n  and {more} more"));
    lines.into_iter().take(MAX_COMMANDS).chain(rest).collect()
}

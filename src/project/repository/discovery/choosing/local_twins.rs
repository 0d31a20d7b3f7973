//! Recognizes a *local twin*: a `compose.yml` that builds the services of the stack file beside it, for development.

use std::collections::BTreeSet;

use swarm_plan_lint::deploy_tools::compose::DEFAULT_FILES;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::{self, is_named_for_swarm};
use crate::repository::discovery::base::script_format::{ScriptFile, ScriptFormat};
use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Reason};
use crate::repository::discovery::choosing::compose_only_files::guessed_file;
use crate::repository::discovery::interpreting::script_facts::DeployCommand;
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, is_match};
use crate::repository::discovery::reading::service_comparison::{
    builds_image, has_all_services_of,
};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::script;

/// Finds the *local twins*: files such as `compose.yml` that build the services of a deployed stack beside them, for
/// development. Moves them from the guessed `stacks` to `left_out`. Returns their paths, including those of the twins
/// that were already left out.
///
/// `unresolved` are the deploy commands whose files were not found.
pub(crate) fn take(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    unresolved: &[&DeployCommand],
    stacks: &mut Vec<DiscoveredStack>,
    left_out: &mut Vec<ExcludedStackFile>,
) -> BTreeSet<String> {
    let guessed = stacks.iter().filter_map(guessed_file);
    let skipped =
        left_out.iter().filter(|it| matches!(it.reason, Reason::Development | Reason::NoSign));
    let twins: BTreeSet<String> = guessed
        .chain(skipped.map(|it| &it.path))
        .filter(|it| DEFAULT_FILES.contains(&path::name(it)) && builds_image(world, it))
        .filter(|file| stacks.iter().any(|it| is_deployed_version(world, scripts, it, file)))
        // A file that a script might deploy too is not just for development.
        .filter(|it| !is_named_by_pipeline(scripts, it) && !may_be_deployed(unresolved, it))
        .cloned()
        .collect();

    stacks.retain(|stack| guessed_file(stack).is_none_or(|it| !twins.contains(it)));
    left_out.retain(|it| !twins.contains(&it.path));
    let paths = twins.iter().cloned();
    left_out.extend(paths.map(|path| ExcludedStackFile { path, reason: Reason::Development }));
    twins
}

/// Whether a pipeline names a stack beside `file` that has all of its services.
fn is_deployed_version(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    DiscoveredStack { stack, facts, .. }: &DiscoveredStack,
    file: &str,
) -> bool {
    let [other] = &stack.files[..] else { return false };
    // A pipeline can also build its images from the stack file. Only the name then shows which is for the swarm.
    let is_for_swarm = || is_named_for_swarm(other) || !builds_image(world, other);
    let is_whole = || world.stack_files.get(other).is_some_and(|it| !it.is_partial);
    let is_sibling = other != file && path::folder(other) == path::folder(file);
    let has_all_services = || has_all_services_of(world, other, file);
    let is_deployed =
        || facts.evidence == DeployEvidence::Deployed || is_named_by_pipeline(scripts, other);

    is_sibling && is_whole() && is_for_swarm() && has_all_services() && is_deployed()
}

/// Whether a pipeline or a script names a file, other than in a comment or a command of Compose.
fn is_named_by_pipeline(scripts: &[&ScriptFile], file: &str) -> bool {
    let names_file = |text: &str| script::calls(text, path::name(file));
    let mut lines = scripts
        .iter()
        .filter(|it| it.kind != ScriptFormat::Document && names_file(&it.text))
        .filter(|it| !purpose::is_test(&it.path))
        .flat_map(|it| it.text.lines().map(str::trim_start));
    lines.any(|line| {
        let is_comment = line.starts_with('#') || line.starts_with("//");
        names_file(line) && !is_comment && !line.contains("compose -")
    })
}

/// Whether `file` can be the input that one of the `unresolved` commands lacks.
fn may_be_deployed(unresolved: &[&DeployCommand], file: &str) -> bool {
    unresolved.iter().any(|command| {
        command.paths().next().is_none()
            || command.paths().any(|it| is_match(path::name(it), path::name(file)))
    })
}

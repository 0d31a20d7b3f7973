//! Takes back the guess that a file is a stack, if only Compose could run it.

use std::collections::BTreeSet;

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::purpose::is_named_for_swarm;
use crate::repository::discovery::base::stack_definition::{ExcludedStackFile, Reason};
use crate::repository::discovery::choosing::heuristics::RepositoryContext;
use crate::repository::discovery::choosing::role::is_stack_by_name;
use crate::repository::discovery::reading::compose_features::needs_compose;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::service_comparison::has_most_services_of;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// Removes the guessed stacks that only Compose could run, if other files are clearly the stacks. Returns their files.
///
/// For example, a `compose.yml` with `profiles` next to a deployed `stack.yml` is probably for development.
/// Checking it would report errors for a file that nobody deploys.
pub(crate) fn take(
    world: &DiscoveryFiles,
    context: &RepositoryContext,
    stacks: &mut Vec<DiscoveredStack>,
) -> Vec<ExcludedStackFile> {
    // `is_for_swarm` means that the file has a key that only Swarm reads, such as `deploy.placement`.
    let is_for_swarm =
        |file: &String| world.stack_files.get(file).is_some_and(|it| it.is_for_swarm);
    let is_clearly_stack = |file: &String| is_for_swarm(file) && is_named_for_swarm(file);
    let files = || stacks.iter().flat_map(|it| &it.stack.files);
    // A stack is clear if a command deploys it, or if it has both such a key and a name for Swarm.
    let has_clear_stack = !context.nothing_deployed || files().any(is_clearly_stack);
    let has_likely_stack = files().any(is_for_swarm);

    // A guess is given up only if the repository has a more convincing stack: a clear one while this file is not clear,
    // or one with a Swarm-only key while this file has none.
    let mut compose_only: BTreeSet<String> = stacks
        .iter()
        .filter_map(guessed_file)
        .filter(|it| {
            (has_clear_stack && !is_clearly_stack(it)) || (has_likely_stack && !is_for_swarm(it))
        })
        // In a `stack.yml` with a `deploy` key, a key of Compose is a mistake that must be reported.
        .filter(|it| {
            !world.stack_files.get(*it).is_some_and(|summary| is_stack_by_name(it, summary))
        })
        .filter(|it| needs_compose(world, it))
        .cloned()
        .collect();

    // A file with a Swarm-only key whose siblings are stacks is a stack with a mistake, so it must be checked.
    let remaining_files: Vec<_> = files().filter(|it| !compose_only.contains(*it)).collect();
    compose_only.retain(|it| !(is_for_swarm(it) && is_among_stacks(world, it, &remaining_files)));

    stacks.retain(|stack| guessed_file(stack).is_none_or(|it| !compose_only.contains(it)));
    compose_only
        .into_iter()
        .map(|path| ExcludedStackFile { path, reason: Reason::Development })
        .collect()
}

/// Returns the only file of a guessed stack, if nothing is known to change it before the deploy.
pub(crate) fn guessed_file(
    DiscoveredStack { stack, facts, .. }: &DiscoveredStack,
) -> Option<&String> {
    let [file] = &stack.files[..] else { return None };
    let is_unchanged = facts.method.pipeline.is_none() && facts.unknown.steps.is_empty();
    (facts.evidence == DeployEvidence::Resembles && is_unchanged).then_some(file)
}

/// Whether the files around `file` are `stacks`, which suggests that it is meant to be one too. A *twin* is a stack
/// with most of the same services, and so another version of the same application.
fn is_among_stacks(world: &DiscoveryFiles, file: &str, stacks: &[&String]) -> bool {
    let is_twin = |other: &str| has_most_services_of(world, other, file);

    let folder = path::folder(file);
    let mut in_folder = stacks.iter().filter(|it| path::folder(it) == folder);
    // Next to its own `stack.yml`, a file is the version for Compose.
    if in_folder.any(|it| is_named_for_swarm(it) && is_twin(it)) {
        return false;
    }

    // At the same depth, a stack counts if it has the same file name, as `blog/app.yml` does for `wiki/app.yml`, or if
    // it is another application in the same folder or in one beside it.
    let depth = |path: &str| path.matches('/').count();
    stacks.iter().filter(|it| depth(it) == depth(file)).any(|other| {
        let is_near = path::folder(path::folder(other)) == path::folder(folder);
        path::name(other) == path::name(file) || (is_near && !is_twin(other))
    })
}

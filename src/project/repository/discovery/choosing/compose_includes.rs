//! Finds the files that a stack pulls in with Compose's `extends` or `include`. They aren't stacks of their own.

use std::collections::BTreeSet;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::discovery::base::deploy_facts::DeployEvidence;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::ExcludedStackFile;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::choosing::heuristics::is_called_stack;
use crate::repository::discovery::choosing::stack_declarations::StackDeclarations;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;

/// Records the parts of each stack that Compose renders, so that naming or opening a part checks that stack.
pub(crate) fn record(world: &DiscoveryFiles, stacks: &mut [DiscoveredStack]) {
    for found in stacks.iter_mut().filter(|it| it.facts.method.pipeline.is_some()) {
        found.facts.parts = reachable_files(world, &found.stack.files);
    }
}

/// Returns the parts of the stacks that the `commands` deploy or the settings list.
pub(crate) fn of_commands(
    world: &DiscoveryFiles,
    declarations: &StackDeclarations,
    commands: &[DiscoveredStack],
) -> BTreeSet<String> {
    let listed = declarations.entries(world.tree);
    let stacks = commands.iter().filter(|it| !is_guessed(it)).chain(&listed);
    let files: BTreeSet<_> = stacks.flat_map(|it| &it.stack.files).collect();
    let roots: Vec<_> = files.into_iter().filter(|it| !declarations.exclude(it)).cloned().collect();
    reachable_files(world, &roots)
}

/// Returns the parts of those `stacks` that were found without a command.
pub(crate) fn of_guesses(
    world: &DiscoveryFiles,
    declarations: &StackDeclarations,
    stacks: &[DiscoveredStack],
) -> Vec<String> {
    let mut parts = Vec::new();
    for found in stacks.iter().filter(|it| is_guessed(it) || it.facts.comment.is_some()) {
        let files = &found.stack.files;
        let reached = reachable_files(world, files);
        // If two files extend each other, we keep both, because neither would be checked otherwise.
        if files.iter().any(|it| reached.contains(it) || declarations.exclude(it)) {
            continue;
        }
        // `stack.yml` is probably deployed, even if `stack.debug.yml` extends it.
        parts.extend(reached.into_iter().filter(|it| !is_called_stack(it)));
    }
    parts
}

/// Removes the `parts` from the guessed stacks and the skipped files. A part that has its own command stays a stack.
pub(crate) fn remove(
    parts: &BTreeSet<String>,
    stacks: &mut Vec<DiscoveredStack>,
    left_out: &mut Vec<ExcludedStackFile>,
) {
    stacks.retain(|it| !is_guessed(it) || it.stack.files.iter().any(|file| !parts.contains(file)));
    left_out.retain(|it| !parts.contains(&it.path));
}

fn is_guessed(found: &DiscoveredStack) -> bool {
    found.facts.evidence == DeployEvidence::Resembles
}

/// Returns the files that `roots` extend or include, directly or through other files.
fn reachable_files(world: &DiscoveryFiles, roots: &[String]) -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    let mut pending = roots.to_vec();
    while let Some(file) = pending.pop() {
        let referenced = referenced_files(world, &file).into_iter();
        pending.extend(referenced.filter(|it| *it != file && reached.insert(it.clone())));
    }
    reached
}

/// Returns the files of the repository that one file extends or includes.
fn referenced_files(world: &DiscoveryFiles, file: &str) -> Vec<String> {
    let text = world.stack_text(file);
    if !text.contains("extends") && !text.contains("include") {
        return Vec::new();
    }

    let root = yaml::parse(SourceId::default(), &text).root;
    let services = entries(root.get("services"));
    let extended = services.iter().filter_map(|it| it.node.get("extends")?.get("file"));
    let entries = root.get("include").into_iter().flat_map(one_or_many);
    let included = entries.flat_map(|it| one_or_many(it.get("path").unwrap_or(it)));

    let written = extended.chain(included).filter_map(Node::as_text);
    written.map(|it| path::join(path::folder(file), it)).filter(|it| world.tree.has(it)).collect()
}

fn one_or_many(node: &Node) -> &[Node] {
    node.as_list().unwrap_or(std::slice::from_ref(node))
}

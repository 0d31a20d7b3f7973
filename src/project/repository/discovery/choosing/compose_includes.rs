//! Finds the files that a stack pulls in with Compose's `extends` or `include`. They aren't stacks of their own.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::deploy_tools::Tool;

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
    for found in stacks {
        // doco-cd resolves `include` with the library of Compose.
        let method = &found.facts.method;
        if method.pipeline.is_some() || method.tool == Some(Tool::DocoCd) {
            found.facts.parts = reachable_files(world, &found.stack.files);
        }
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

/// Returns the files that are pulled in, with `extends` or `include`, by those `stacks` that are guessed or only have a
/// deploy command in their own comments. Such *parts* are not guessed to be stacks of their own. A file with a name
/// such as `stack.yml` is no part.
pub(crate) fn of_guesses(
    world: &DiscoveryFiles,
    declarations: &StackDeclarations,
    stacks: &[DiscoveredStack],
) -> Vec<String> {
    let mut parts = Vec::new();
    for found in stacks.iter().filter(|it| is_guessed(it) || it.facts.comment.is_some()) {
        let files = &found.stack.files;
        let reached = reachable_files(world, files);
        // If two files extend each other, we keep both, because neither would be checked otherwise. An excluded file is
        // not checked either, so it cannot stand for its parts.
        if files.iter().any(|it| reached.contains(it) || declarations.exclude(it)) {
            continue;
        }
        // `stack.yml` is probably deployed, even if `stack.debug.yml` extends it.
        parts.extend(reached.into_iter().filter(|it| !is_called_stack(it)));
    }
    parts
}

/// Returns the files that only serve as a base for `extends`, even if the file that extends them is skipped.
///
/// Being extended is not enough, because a file for development can extend the real stack. A base also leaves the image
/// of a service to the other file.
pub(crate) fn bases(world: &DiscoveryFiles) -> BTreeSet<String> {
    // Each extended file, with the keys of the services that get an image from the other file.
    let mut extended: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for file in world.stack_files.keys().filter(|it| world.stack_text(it).contains("extends")) {
        let root = yaml::parse(SourceId::default(), &world.stack_text(file)).root;
        for service in entries(root.get("services")) {
            let Some((base, key)) = extended_service(file, &service.node) else { continue };
            if base != *file && world.tree.has(&base) {
                let completed = has_image(&service.node).then(|| key.to_owned());
                extended.entry(base).or_default().extend(completed);
            }
        }
    }

    extended.retain(|file, keys| lacks_image(world, file, keys));
    let bases: Vec<_> = extended.into_keys().collect();
    // What a base extends or includes is no stack either, unless it has a name such as `stack.yml`.
    let of_bases = reachable_files(world, &bases).into_iter().filter(|it| !is_called_stack(it));
    of_bases.chain(bases).collect()
}

/// Returns the path and the key of the service that a `service` of `file` extends, if it names a file.
fn extended_service<'n>(file: &str, service: &'n Node) -> Option<(String, &'n str)> {
    let extends = service.get("extends")?;
    let base = path::join(path::folder(file), extends.get("file")?.as_text()?);
    Some((base, extends.get("service")?.as_text()?))
}

fn has_image(service: &Node) -> bool {
    service.get("image").is_some() || service.get("build").is_some()
}

/// Whether a file gives no image to one of the services with these `keys`.
fn lacks_image(world: &DiscoveryFiles, file: &str, keys: &BTreeSet<String>) -> bool {
    let root = yaml::parse(SourceId::default(), &world.stack_text(file)).root;
    let services = entries(root.get("services"));
    services.iter().any(|it| keys.contains(&it.key.text) && !has_image(&it.node))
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

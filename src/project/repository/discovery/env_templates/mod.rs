//! Finds the placeholders in a stack's env files that a step fills in before the deploy.
//!
//! `targets` decides whether a step processes a file, and `values` which text it replaces there.

mod targets;
mod values;

use std::cell::LazyCell;
use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::SourceId;
use swarm_plan_core::stack::env_placeholders::EnvTemplate;
use swarm_plan_core::yaml::{self, Node};

use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::base::stack_definition::deployed_by;
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::base::yaml_nodes::entries;
use crate::repository::discovery::base::{path, purpose};
use crate::repository::discovery::reading::file_matching::{DiscoveryFiles, path_matcher};
use crate::repository::discovery::resolving::discovered_stack::DiscoveredStack;
use crate::repository::discovery::script::fill_steps::FillStep;

/// Records the placeholders in each stack's env files that a script fills in, such as the `__TAG__` in `TAG=__TAG__`
/// after `sed -i s/__TAG__/1/ app.env`. They must not be checked as real values.
pub(super) fn record(
    world: &DiscoveryFiles,
    scripts: &[&ScriptFile],
    stacks: &mut [DiscoveredStack],
) {
    // These are the commands that fill in files. They are searched for only if some stack has an env file.
    let steps = LazyCell::new(|| {
        let real = scripts.iter().filter(|it| !purpose::is_test(&it.path));
        real.flat_map(|it| FillStep::all_in(it)).collect::<Vec<_>>()
    });
    // Many stacks can share an env file.
    let mut known = FxHashMap::default();

    for found in stacks {
        let loaded = loaded_files(found);
        let has_env_file = !loaded.is_empty()
            || found.stack.files.iter().any(|it| world.stack_text(it).contains("env_file"));
        if !has_env_file || steps.is_empty() {
            continue;
        }

        let deploy_script = deployed_by(&found.stack.from);
        // The deploy loads some env files to interpolate the stack, and services name others under `env_file`.
        for file in &loaded | &files_of_services(world, found) {
            let template = known
                .entry((file.clone(), deploy_script.map(str::to_owned)))
                .or_insert_with(|| read_template(world.tree, &file, &steps, deploy_script));
            let has_placeholders = *template != EnvTemplate::default();
            if has_placeholders {
                let template =
                    EnvTemplate { is_loaded: loaded.contains(&file), ..template.clone() };
                found.facts.method.env_placeholders.0.insert(world.tree.path(&file), template);
            }
        }
    }
}

/// Returns the placeholders that the `steps` fill in an env file before `deploy_script` deploys.
fn read_template(
    tree: &Tree,
    file: &str,
    steps: &[FillStep],
    deploy_script: Option<&str>,
) -> EnvTemplate {
    // A step that the deploying script runs after its last deploy command comes too late.
    let in_time =
        steps.iter().filter(|it| !it.follows_deploy || deploy_script != Some(it.script.as_str()));
    let steps: Vec<_> =
        in_time.filter_map(|step| Some((step, targets::compare(tree, step, file)?))).collect();
    if steps.is_empty() {
        return EnvTemplate::default();
    }
    values::template(&tree.text_to_guess(file).unwrap_or_default(), &steps)
}

/// Returns the env files from which a stack is interpolated.
fn loaded_files(DiscoveredStack { stack, facts, .. }: &DiscoveredStack) -> BTreeSet<String> {
    let of_scripts = facts.method.loaded_env_files.files.iter().map(|it| &it.path);
    of_scripts.chain(&stack.env_files).cloned().collect()
}

/// Returns the files of the repository that the `env_file` keys of a stack's services can name.
fn files_of_services(world: &DiscoveryFiles, found: &DiscoveredStack) -> BTreeSet<String> {
    let DiscoveredStack { stack, facts, .. } = found;
    // Docker resolves relative paths from the first stack file, but a deploy tool can use another directory.
    let beside_stack = stack.files.first().map_or("", |it| path::folder(it));
    let directory = facts.method.working_dir.as_deref().unwrap_or(beside_stack);

    let mut files = BTreeSet::new();
    for written in stack.files.iter().flat_map(|it| env_files_in(&world.stack_text(it))) {
        // `${STAGE}.env` can be any file that matches `*.env`.
        let pattern = swarm_plan_core::stack::placeholder::replace(&written, "*");
        let pattern = path::join(directory, &pattern);
        if pattern.contains('*') {
            let matches = path_matcher(&pattern);
            files.extend(world.tree.files.iter().filter(|it| matches(it)).cloned());
        } else if world.tree.has(&pattern) {
            files.insert(pattern);
        }
    }
    files
}

/// Returns the paths under the `env_file` keys of a stack file, as they are written.
pub(crate) fn env_files_in(text: &str) -> BTreeSet<String> {
    if !text.contains("env_file") {
        return BTreeSet::new();
    }

    let root = yaml::parse(SourceId::default(), text).root;
    let services = entries(root.get("services")).iter();
    let lists = services.filter_map(|it| it.node.get("env_file"));
    let items = lists.flat_map(|it| it.as_list().unwrap_or(std::slice::from_ref(it)));
    let paths = items.map(|it| it.get("path").unwrap_or(it)).filter_map(Node::as_text);
    paths.map(str::to_owned).collect()
}

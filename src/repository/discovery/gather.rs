//! Adds env files, given variables and generated files to a stack.

use std::collections::BTreeSet;

use crate::deployers::Method;
use crate::repository::discovery::deployment::{Deployment, Origin};
use crate::repository::discovery::path;
use crate::repository::discovery::script_facts::ScriptFacts;
use crate::repository::discovery::tree::Tree;
use crate::repository::discovery::words::words;
use crate::repository::discovery::world::World;
use crate::repository::discovery::writes;

/// Suffixes that mark an example of an env file.
const EXAMPLES: [&str; 6] = ["example", "sample", "template", "dist", "tmpl", "tpl"];

/// Returns the directories that have an example env file, such as `.env.example`, `env.example` or
/// `example.env`.
pub(super) fn with_examples<'t>(tree: &'t Tree) -> BTreeSet<&'t str> {
    let is_example = |name: &str| {
        let ending = name.strip_prefix('.').unwrap_or(name).strip_prefix("env.");
        ending.or_else(|| name.strip_suffix(".env")).is_some_and(|it| EXAMPLES.contains(&it))
    };
    let examples = tree.files.iter().filter(|it| is_example(path::name(it)));
    examples.map(|it| path::folder(it)).collect()
}

/// Completes a stack from the files around it. Adds its `.env` file, the variables that are always
/// set, and the files that the deploy creates.
pub(super) fn complete(
    world: &World,
    facts: &ScriptFacts,
    method: &Method,
    with_examples: &BTreeSet<&str>,
    it: &mut Deployment,
) {
    let folder = path::folder(&it.files[0]).to_owned();
    for folder in [folder.as_str(), ""] {
        let own = path::join(folder, ".env");
        if world.tree.has(&own) {
            if it.from == Origin::Look && it.env_files.is_empty() {
                it.env_files.push(own);
            }
            continue;
        }
        it.given.others |= with_examples.contains(folder);
    }
    let stack_files: Option<Vec<_>> = it.files.iter().map(|it| world.stack_files.get(it)).collect();
    if let Some(stack_files) = stack_files {
        let used: BTreeSet<&String> = stack_files.iter().flat_map(|it| &it.variables).collect();
        it.given.names.retain(|it| used.contains(it));
        let from = if let Origin::Deployed { path, .. } = &it.from { path.as_str() } else { "" };
        let always = used.into_iter().filter(|it| is_always_set(it, from));
        it.given.names.extend(always.cloned());
    }
    let missing = missing_files(world, it, method).into_iter();
    it.made = missing.filter(|it| writes::is_written(world, facts, it)).collect();
}

/// Returns the paths of the stack's configs, secrets and env files that the repository lacks, relative to its root.
pub(super) fn missing_files(
    world: &World,
    stack: &Deployment,
    method: &Method,
) -> BTreeSet<String> {
    let own = stack.files.first().map_or("", |it| path::folder(it));
    let directory = method.working_dir.as_deref().unwrap_or(own);
    let named =
        stack.files.iter().filter_map(|it| world.stack_files.get(it)).flat_map(|it| &it.files);
    let paths = named.filter(|it| !it.contains('$')).map(|it| path::join(directory, it));
    paths.filter(|it| !world.tree.has(it) && !world.has_folder(it)).collect()
}

/// Returns whether a variable is set in every shell, or by the CI system that runs the file `from`.
pub(super) fn is_always_set(name: &str, from: &str) -> bool {
    let own = match from {
        it if it.contains("gitlab") => &["CI_", "GITLAB_"][..],
        it if it.contains(".github/") || it.contains(".gitea/") => &["GITHUB_", "RUNNER_"],
        it if it.contains("drone") => &["DRONE_"],
        it if it.contains("woodpecker") => &["CI_"],
        it if it.contains("Jenkins") => &["BUILD_", "JOB_", "GIT_"],
        _ => &[],
    };
    matches!(name, "HOME" | "PATH" | "PWD" | "USER" | "LOGNAME" | "SHELL")
        || own.iter().any(|it| name.starts_with(it))
}

/// Returns whether a missing env file has a sample next to it, as `live.env` has in `live.sample`.
pub(super) fn has_sample(world: &World, file: &str) -> bool {
    let is_sample = |word: &String| EXAMPLES.contains(&word.as_str());
    let own = |name: &str| words(name).into_iter().filter(|it| it != "env" && !is_sample(it));
    let mut siblings = world.below(path::folder(file), false).filter(|it| !it.contains('/'));
    file.contains("env")
        && siblings.any(|it| words(it).iter().any(is_sample) && own(it).eq(own(path::name(file))))
}

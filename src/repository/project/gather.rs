//! Merges duplicate stacks and adds their env files, given variables and generated files.

use rustc_hash::FxHashSet;
use std::collections::BTreeSet;

use crate::deployers::Method;
use crate::project::deployment::{Deployment, Origin};
use crate::project::facts::Discovered;
use crate::project::path;
use crate::project::script_facts::ScriptFacts;
use crate::project::tree::Tree;
use crate::project::world::World;
use crate::project::writes;

/// Suffixes that mark an example of an env file.
const EXAMPLES: [&str; 6] = ["example", "sample", "template", "dist", "tmpl", "tpl"];

/// Returns each stack once, sorted by files. The flag marks a stack
/// from a document, which counts only if no script deploys the same files.
pub(super) fn distinct(world: &World, found: Vec<(Discovered, bool)>) -> Vec<Discovered> {
    let from_scripts = found.iter().filter(|(_, is_document)| !is_document);
    let scripted: FxHashSet<String> =
        from_scripts.flat_map(|(found, _)| found.stack.files.clone()).collect();
    let mut kept: Vec<Discovered> = Vec::new();
    for (new, is_document) in found {
        if is_document && new.stack.files.iter().all(|it| scripted.contains(it)) {
            continue;
        }
        match kept.iter_mut().find(|old| is_same(world, old, &new)) {
            Some(old) => merge(old, new),
            None => kept.push(new),
        }
    }
    kept.sort_by(|Discovered { stack: a, .. }, Discovered { stack: b, .. }| {
        (&a.files, &a.name, &a.env_files).cmp(&(&b.files, &b.name, &b.env_files))
    });
    kept
}

/// Returns whether two commands deploy the same stack, although one may show less of the deploy.
fn is_same(world: &World, one: &Discovered, other: &Discovered) -> bool {
    let (a, b) = (&one.stack, &other.stack);
    let is_subset = |a: &[String], b: &[String]| a.iter().all(|it| b.contains(it));
    let target = |it: &Discovered| it.facts.routes.iter().find_map(|it| it.target.clone());
    let is_used = |name: &String| {
        let mut files = a.files.iter().map(|it| world.stack_files.get(it));
        files.any(|it| it.is_none_or(|it| it.is_unread || it.variables.contains(name)))
    };
    let differs = |(name, value): (&String, &String)| {
        other.facts.method.variables.get(name).is_some_and(|it| it != value) && is_used(name)
    };
    a.files == b.files
        && (a.name == b.name || a.name.is_none() || b.name.is_none())
        && (is_subset(&a.env_files, &b.env_files) || is_subset(&b.env_files, &a.env_files))
        && target(one).zip(target(other)).is_none_or(|(a, b)| a == b)
        && !one.facts.method.variables.iter().any(differs)
}

fn merge(kept: &mut Discovered, Discovered { stack: new, facts, processing }: Discovered) {
    kept.processing.then(&processing);
    let old = &mut kept.stack;
    old.given.names.extend(new.given.names);
    old.given.others |= new.given.others;
    if old.name.is_none() {
        old.name = new.name;
        old.from = new.from;
    }
    if old.env_files.len() < new.env_files.len() {
        old.env_files = new.env_files;
    }
    kept.facts.method.merge(facts.method);
    kept.facts.routes.extend(facts.routes);
    // If one command deploys just these files, they are a whole stack.
    kept.facts.unknown.partial = facts.unknown.partial.and(kept.facts.unknown.partial.take());
}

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
fn is_always_set(name: &str, from: &str) -> bool {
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

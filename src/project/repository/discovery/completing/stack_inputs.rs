//! Adds env files, given variables and generated files to a stack.

use std::collections::BTreeSet;

use swarm_plan_core::stack::loader::VariableLoss;
use swarm_plan_lint::deploy_tools::DeployMethod;

use crate::repository::discovery::base::name_words::split_lowercase_words;
use crate::repository::discovery::base::path;
use crate::repository::discovery::base::stack_definition::{Origin, StackDefinition};
use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::resolving::written_files;

/// Returns the directories that have an example env file, such as `.env.example`, `env.example` or
/// `example.env`.
pub(crate) fn with_examples<'t>(tree: &'t Tree) -> BTreeSet<&'t str> {
    let is_example = |name: &str| {
        let ending = name.trim_prefix('.').strip_prefix("env.");
        ending
            .or_else(|| name.strip_suffix(".env"))
            .is_some_and(|it| path::SAMPLE_WORDS.contains(&it))
    };
    let examples = tree.files.iter().filter(|it| is_example(path::name(it)));
    examples.map(|it| path::folder(it)).collect()
}

/// Completes a stack from the files around it. A guessed stack gets a nearby `.env` file. The given variables are
/// limited to the used ones, and include those that are always set. Also records the files that scripts create, which
/// are not to be reported as missing.
///
/// `writes` has the commands that write files. `with_examples` has the directories with a file such as `.env.example`,
/// which suggests that the deploy has more variables than the repository shows.
pub(crate) fn complete(
    world: &DiscoveryFiles,
    writes: &written_files::WritesByFile,
    method: &DeployMethod,
    with_examples: &BTreeSet<&str>,
    stack: &mut StackDefinition,
) {
    // If a script writes a `.env` and never loads it, an example of that file says nothing about the deploy.
    let ignores_dotenv =
        method.lost_variables.iter().any(|it| it.cause == VariableLoss::OnlyInWrittenDotenv);
    if !ignores_dotenv {
        add_dot_env(world.tree, with_examples, stack);
    }
    settle_given_variables(world, stack);

    let missing = missing_files(world, stack, method).into_iter();
    stack.made = missing
        .filter(|it| written_files::is_written(world, writes, it, &stack.files[0]))
        .collect();
}

/// Gives a guessed stack the `.env` of its directory or of the root. An example without a `.env` means that
/// there are unknown variables.
fn add_dot_env(tree: &Tree, with_examples: &BTreeSet<&str>, stack: &mut StackDefinition) {
    for folder in [path::folder(&stack.files[0]), ""] {
        let dot_env = path::join(folder, ".env");
        if !tree.has(&dot_env) {
            stack.given.others |= with_examples.contains(folder);
        } else if stack.from == Origin::Look && stack.env_files.is_empty() {
            stack.env_files.push(dot_env);
        }
    }
}

/// Limits the given variables to those that the files use, and adds those that are always set.
fn settle_given_variables(world: &DiscoveryFiles, stack: &mut StackDefinition) {
    let summaries: Option<Vec<_>> =
        stack.files.iter().map(|it| world.stack_files.get(it)).collect();
    let Some(summaries) = summaries else { return };
    let used: BTreeSet<&String> = summaries.iter().flat_map(|it| &it.variables).collect();
    stack.given.names.retain(|it| used.contains(it));

    let from = if let Origin::Deployed { path, .. } = &stack.from { path.as_str() } else { "" };
    let always = used.into_iter().filter(|it| is_always_set(it, from));
    stack.given.names.extend(always.cloned());
}

/// Returns the paths of the stack's configs, secrets and env files that the repository lacks, relative to its root.
pub(crate) fn missing_files(
    world: &DiscoveryFiles,
    stack: &StackDefinition,
    method: &DeployMethod,
) -> BTreeSet<String> {
    let own = stack.files.first().map_or("", |it| path::folder(it));
    let directory = method.working_dir.as_deref().unwrap_or(own);
    let named =
        stack.files.iter().filter_map(|it| world.stack_files.get(it)).flat_map(|it| &it.files);
    let paths = named.filter(|it| !it.contains('$')).map(|it| path::join(directory, it));
    paths.filter(|it| !world.tree.has(it) && !world.has_folder(it)).collect()
}

/// Returns whether a variable is set in every shell, or by the CI system that runs the file `from`.
pub(crate) fn is_always_set(name: &str, from: &str) -> bool {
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

/// Returns whether a missing file has a sample next to it, as `live.env` has in `live.sample`.
pub(crate) fn has_sample(world: &DiscoveryFiles, file: &str) -> bool {
    let is_sample = |word: &String| path::SAMPLE_WORDS.contains(&word.as_str());
    let own = |name: &str| {
        split_lowercase_words(name).into_iter().filter(|it| it != "env" && !is_sample(it))
    };
    let mut siblings = world.files_below(path::folder(file)).filter(|it| !it.contains('/'));
    siblings.any(|it| {
        split_lowercase_words(it).iter().any(is_sample) && own(it).eq(own(path::name(file)))
    })
}

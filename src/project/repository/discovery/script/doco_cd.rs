//! The deployments of doco-cd: `.doco-cd.yml`, with one YAML document for each stack.

use std::collections::BTreeSet;

use swarm_plan_core::source::SourceId;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_lint::deploy_tools::compose::DEFAULT_FILES;
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvFileSyntax;
use swarm_plan_lint::deploy_tools::{DeployMethod, Tool};

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::compose_features::needs_compose;
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::reading::script_text::read_script;
use crate::repository::discovery::script::budget::{COMMAND, ScriptBudget};
use crate::repository::discovery::script::{ToolReader, flag, scalar};
use crate::repository::discovery::shell::{ScriptPath, ShellState};

/// `.doco-cd.TARGET.yml` is the configuration for another machine.
pub(super) const READER: ToolReader =
    ToolReader { recognizes: |path, _| path.starts_with(".doco-cd."), find_deploys };

struct Deployment {
    name: Option<String>,
    files: Vec<String>,
    state: ShellState,
    prunes: bool,
    /// The value of `swarm.enabled`. Without it, doco-cd deploys a stack if its host is in a swarm.
    uses_swarm: Option<bool>,
    /// The directory in which relative paths start.
    directory: String,
}

/// Returns the stacks and Compose projects that the `text` of a `.doco-cd.yml` deploys. The file can have several YAML
/// documents, separated by `---`, and each result comes with the number of its document's first line.
fn deployments_with_lines(
    world: &DiscoveryFiles,
    text: &str,
    budget: &ScriptBudget,
) -> Vec<(usize, Deployment)> {
    let mut found = Vec::new();
    let mut line = 1;
    for part in text.split("\n---") {
        let content = part.trim_start_matches(['-', '\r', '\n']);
        let skipped = &part[..part.len() - content.len()];
        let first_line = line + skipped.matches('\n').count();

        let root = yaml::parse(SourceId::default(), content).root;
        found.extend(deployments(world, &root, budget).into_iter().map(|it| (first_line, it)));
        // The separator has taken one more line break.
        line += part.matches('\n').count() + 1;
    }
    found
}

/// Records the stacks that a configuration of the tool doco-cd, such as `.doco-cd.yml`, deploys.
fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    // The paths already start at the root of the repository.
    let from_root = |path: String| ScriptPath { path, folders: vec![String::new()].into() };

    let mut found = deployments_with_lines(world, &script.text, &facts.budget);
    // With `swarm.enabled: false`, doco-cd runs a project with Compose. On a host outside a swarm, it does so for all.
    let projects = found.extract_if(.., |(_, it)| it.uses_swarm == Some(false));
    facts.start_with_compose(projects.flat_map(|(_, it)| it.files).map(from_root));
    if is_host_without_swarm(world, &found) {
        return;
    }

    // `.doco-cd.prod.yml` is for the target `prod`.
    let target =
        script.path.trim_start_matches(".doco-cd.").rsplit_once('.').map(|(target, _)| target);
    for (line, Deployment { name, files, mut state, prunes, directory, .. }) in found {
        state.run_state.host = target.map(|it| format!("doco-cd/{it}"));
        let files = files.into_iter().map(from_root).map(StackFileArgument::File).collect();
        let mut method = DeployMethod::with_tool(Tool::DocoCd);
        method.flags.prune = Some(prunes);
        method.working_dir = Some(directory);
        // The place is a single line without text, so the offset in it is 0.
        facts.deploy(&ScriptSource::line_of(&script.path, line), 0, &state, name, files, method);
    }
}

/// Guesses whether the host is outside a swarm, so that Compose runs all `deployments`. That is so if some file looks
/// like Compose, and nothing like Swarm.
fn is_host_without_swarm(world: &DiscoveryFiles, deployments: &[(usize, Deployment)]) -> bool {
    // `signs` counts hints such as `deploy.placement`, and a file that `is_unread` was not examined for them.
    let is_for_swarm =
        |file: &String| world.stack_file(file).is_some_and(|it| it.signs > 0 || it.is_unread);
    let is_for_compose = |file: &String| {
        world.stack_file(file).is_some_and(|it| it.builds)
            || world.stack_text(file).contains("container_name:")
            || needs_compose(world, file)
    };

    let files = || deployments.iter().flat_map(|(_, it)| &it.files);
    deployments.iter().all(|(_, it)| it.uses_swarm != Some(true))
        && !files().any(is_for_swarm)
        && files().any(is_for_compose)
}

/// Returns whether an option is on. It is written as a boolean, or as a mapping with `enabled`.
fn is_enabled(option: Option<&Node>) -> bool {
    option.is_some_and(|it| it.get("enabled").unwrap_or(it).as_bool() == Some(true))
}

/// Returns the stacks that one YAML document of `.doco-cd.yml` deploys: the one in its `working_dir`, or with
/// `auto_discovery`, one for each directory below that which has a stack file.
fn deployments(world: &DiscoveryFiles, root: &Node, budget: &ScriptBudget) -> Vec<Deployment> {
    // Such a document removes its stack, or takes the files from another repository.
    if is_enabled(root.get("destroy")) || root.get("repository_url").is_some() {
        return Vec::new();
    }

    let directory = root.get("working_dir").and_then(Node::as_text).unwrap_or(".");
    let directory = path::join("", directory.trim_matches('/'));
    let name = root.get("name").and_then(scalar);

    // The key was `auto_discover` before 0.85.0.
    let discovery = root.get("auto_discovery").or(root.get("auto_discover"));
    if !is_enabled(discovery) {
        return Vec::from_iter(deployment(world, &[root], &directory, name, budget));
    }

    // Each directory with a stack file, down to `depth`, is a deployment. A depth of 0 means no limit.
    let depth = discovery.and_then(|it| it.get("depth")).and_then(scalar);
    let depth = depth.and_then(|it| it.parse().ok()).filter(|it| *it > 0).unwrap_or(usize::MAX);
    let prefix = if directory.is_empty() { String::new() } else { format!("{directory}/") };
    // The scan of all stack files counts towards the work limit, roughly as 16 bytes for each path.
    if !budget.spend(world.stack_paths().len() * 16) {
        return Vec::new();
    }
    let below = world.stack_paths().filter(|file| {
        file.strip_prefix(&prefix).is_some_and(|it| it.matches('/').count() <= depth)
    });
    let directories: BTreeSet<&str> = below.map(|it| path::folder(it)).collect();

    let found = directories.into_iter().filter_map(|child| match child {
        // The root of the repository has no directory name to call the stack by, and no nested configuration.
        "" => deployment(world, &[root], child, name.clone(), budget),
        _ => discovered_deployment(world, root, child, budget),
    });
    found.collect()
}

/// Returns the stack that the auto-discovery of the tool doco-cd deploys from a subdirectory. A `.doco-cd.yml` there
/// overrides the configuration at the `root`, and the stack is named after the directory by default.
fn discovered_deployment(
    world: &DiscoveryFiles,
    root: &Node,
    directory: &str,
    budget: &ScriptBudget,
) -> Option<Deployment> {
    let paths = [".doco-cd.yaml", ".doco-cd.yml"].map(|it| path::join(directory, it));
    let text =
        paths.iter().find(|it| world.has_file(it)).and_then(|it| read_script(world.tree, it));
    // Parsing counts towards the work limit, at a rough estimate of 8 units for each byte.
    let text = text.filter(|it| budget.spend(it.len() * 8)).unwrap_or_default();
    let nested = yaml::parse(SourceId::default(), &text).root;

    let name =
        nested.get("name").and_then(scalar).or_else(|| Some(path::name(directory).to_owned()));
    let found = deployment(world, &[root, &nested], directory, name, budget);
    // With `destroy`, doco-cd removes the stack instead.
    if is_enabled(nested.get("destroy")) { None } else { found }
}

/// Returns the stack that doco-cd deploys from `directory`, with its files and variables, or `None` if none of its
/// files exists.
///
/// `configs` are the YAML documents that apply: one from the `.doco-cd.yml` at the root, and possibly one from
/// `directory`, which overrides it. Each item of a list is charged to `budget`, the work limit.
fn deployment(
    world: &DiscoveryFiles,
    configs: &[&Node],
    directory: &str,
    name: Option<String>,
    budget: &ScriptBudget,
) -> Option<Deployment> {
    let setting = |key: &str| configs.iter().rev().find_map(|it| it.get(key));
    let paths = |key: &str| -> Option<Vec<String>> {
        let items = setting(key)?.as_list().filter(|it| budget.spend(it.len() * COMMAND))?;
        Some(items.iter().filter_map(Node::as_text).map(|it| path::join(directory, it)).collect())
    };

    // A file that only includes others has no services, so it is not among the stack files.
    let only_includes = |file: &String| {
        let text = world.has_file(file).then(|| read_script(world.tree, file)).flatten();
        text.is_some_and(|it| it.lines().any(|line| line.starts_with("include:")))
    };
    let exists = |file: &String| world.stack_file(file).is_some() || only_includes(file);
    let files = paths("compose_files").filter(|it| !it.is_empty()).or_else(|| {
        DEFAULT_FILES.iter().map(|it| path::join(directory, it)).find(exists).map(|it| vec![it])
    });
    let files = files.filter(|it| it.iter().any(exists))?;

    let mut state = ShellState::default();
    for file in paths("env_files").unwrap_or_else(|| vec![path::join(directory, ".env")]) {
        if world.has_file(&file) {
            state.read_env_file(world, &file, EnvFileSyntax::Dotenv, budget);
        }
    }

    let entries = |key: &'static str| {
        let maps = configs.iter().filter_map(move |it| it.get(key)?.as_map());
        maps.flat_map(|it| &it.entries).take_while(|_| budget.spend(COMMAND))
    };
    for entry in entries("environment") {
        state.export(&entry.key.text, &scalar(&entry.node).unwrap_or_default());
    }
    // These values come from a secret store. An empty value exports the variable as unknown.
    for entry in entries("external_secrets") {
        state.export(&entry.key.text, "");
    }

    // doco-cd removes the services that are no longer in the files, unless this is turned off.
    let prunes = setting("remove_orphans").and_then(Node::as_bool) != Some(false);
    let switch = configs.iter().rev().find_map(|it| it.get("swarm")?.get("enabled"));
    let uses_swarm = switch.and_then(scalar).and_then(|it| flag(&it));
    Some(Deployment { name, files, state, prunes, uses_swarm, directory: directory.to_owned() })
}

//! The tools that own a repository's hooks: pre-commit, Husky and Lefthook. They would replace or bypass a plain hook,
//! so swarm-plan has to go into their configuration.

use std::path::{Path, PathBuf};

use swarm_plan_core::source::SourceId;
use swarm_plan_core::value::shell::argument;
use swarm_plan_core::yaml::{self, Node};
use swarm_plan_project::repository::disk::hook::CommitHook;

use crate::cli::init::hook_script::{COMMAND, is_check, runs_check};

/// The caveat for a tool whose install command fails if `core.hooksPath` is set.
const NEEDS_USUAL_FOLDER: &str = "It only works once you unset `core.hooksPath`.";

/// Where Husky has its scripts, unless its install command names another folder.
const HUSKY_FOLDER: &str = ".husky";

/// A tool that a repository uses for its hooks.
pub(super) struct HookManager {
    pub name: &'static str,
    /// Its configuration, relative to the root.
    pub file: PathBuf,
    /// The lines to add to `file`. `None` if it already runs swarm-plan for each commit.
    pub addition: Option<Addition>,
    /// The command that makes Git start the tool. It runs in the root.
    pub install_command: String,
    /// A sentence that says why that command would fail.
    pub caveat: Option<&'static str>,
    /// Whether the hook of this clone starts the tool.
    pub is_installed: bool,
    /// Whether its hooks find the programs in the root's `node_modules/.bin`.
    pub finds_npm_programs: bool,
}

/// Lines for a configuration file, with the indentation that they need there.
pub(super) struct Addition {
    /// The words that follow the name of the file, such as ", below `repos:`".
    pub place: &'static str,
    pub lines: String,
}

impl HookManager {
    /// Returns the tool of a repository. Of several, that is the one which Git starts.
    pub(super) fn of(hook: &CommitHook) -> Option<Self> {
        let script = hook.text().unwrap_or_default();
        let all = [husky(hook), pre_commit(hook, &script), lefthook(hook, &script)];
        all.into_iter().flatten().min_by_key(|it| !it.is_installed)
    }
}

/// Describes how to add swarm-plan to Husky's `pre-commit` script, or returns `None` if the repository doesn't use
/// Husky.
fn husky(hook: &CommitHook) -> Option<HookManager> {
    let in_root = hook.path.strip_prefix(&hook.root).ok();
    let folder = husky_folder(hook, in_root)?;
    let file = folder.join("pre-commit");

    // Before version 9, Husky is set up with `husky install`, and Git runs the script directly, so that it has to be
    // executable. Later versions have a wrapper in the subfolder `_`.
    let is_old_package =
        |directory: &Path| prepare_script(&package(hook, directory)).contains("husky install");
    let is_before_9 = in_root == Some(&*file) || folder.ancestors().skip(1).any(is_old_package);
    let addition = match hook.file(&file) {
        Some(script) if runs_check(&script) => None,
        Some(_) => {
            Some(Addition { place: ", above its other commands", lines: COMMAND.to_owned() })
        }
        None if is_before_9 => Some(Addition {
            place: ", and make that file executable",
            lines: format!("#!/bin/sh\n{COMMAND}"),
        }),
        None => Some(Addition { place: "", lines: COMMAND.to_owned() }),
    };
    Some(HookManager {
        name: "Husky",
        addition,
        install_command: husky_install_command(&folder, is_before_9),
        caveat: None,
        is_installed: in_root.is_some_and(|it| it == file || it == folder.join("_/pre-commit")),
        finds_npm_programs: !is_before_9,
        file,
    })
}

/// Returns the folder of Husky's scripts, if the repository uses Husky. `in_root` is the path of Git's hook, relative
/// to the root of the repository.
fn husky_folder(hook: &CommitHook, in_root: Option<&Path>) -> Option<PathBuf> {
    // Husky sets `core.hooksPath` to `FOLDER/_`, or to `FOLDER` before version 9.
    let active = match in_root.and_then(Path::parent) {
        Some(hooks) if hooks.ends_with("_") => hooks.parent(),
        hooks => hooks.filter(|it| it.ends_with(HUSKY_FOLDER)),
    };
    // A `_` directly in the root leaves an empty path, which is no folder of Husky's.
    if let Some(folder) = active.filter(|it| it.file_name().is_some()) {
        return Some(folder.to_owned());
    }

    // Husky is not active in this clone, so look for the folder that it will use after `npm install`.
    let root_package = package(hook, Path::new(""));
    let prepare = prepare_script(&root_package);
    if let Some(folder) = husky_argument(prepare) {
        return Some(folder.into());
    }
    if hook.root.join(HUSKY_FOLDER).is_dir() || prepare.contains("husky") {
        return Some(HUSKY_FOLDER.into());
    }

    // Version 4 doesn't count: it has its hooks under the key `husky` of `package.json`, and leaves a plain hook alone.
    let is_dependency =
        root_package["devDependencies"]["husky"].is_string() && root_package["husky"].is_null();
    husky_subfolder(hook).or_else(|| is_dependency.then(|| HUSKY_FOLDER.into()))
}

/// Returns a committed folder such as `web/.husky`, which `npm install` in `web` will make the folder of the hooks.
fn husky_subfolder(hook: &CommitHook) -> Option<PathBuf> {
    let scripts = hook.tracked(":(glob)**/.husky/*");
    let mut folders = scripts.iter().filter_map(|it| it.parent());
    // A deeper one can belong to a vendored project, so its package must name it.
    let is_in_use = |folder: &&Path| {
        let Some(directory) = folder.parent() else { return false };
        directory.components().count() == 1
            || husky_argument(prepare_script(&package(hook, directory)))
                .is_some_and(|it| Path::new(it) == *folder)
    };
    folders.find(is_in_use).map(Path::to_owned)
}

/// Returns the folder that a script gives to Husky, as in `cd .. && husky web/.husky`.
fn husky_argument(script: &str) -> Option<&str> {
    let folder = script.split(['&', '|', ';']).find_map(|command| {
        let mut words = command.split_whitespace();
        words.find(|it| *it == "husky")?;
        words.find(|it| !matches!(*it, "install" | "init"))
    })?;
    let folder = folder.trim_matches(['"', '\'']).trim_prefix("./").trim_end_matches('/');
    let is_path = folder.chars().all(|it| it.is_alphanumeric() || "/._-".contains(it));
    (is_path && !folder.is_empty() && !folder.starts_with('-')).then_some(folder)
}

/// Without its folder, Husky would point `core.hooksPath` to `.husky`, and so turn the existing hooks off.
fn husky_install_command(folder: &Path, is_before_9: bool) -> String {
    if folder == Path::new(HUSKY_FOLDER) {
        return if is_before_9 { "npx husky install" } else { "npx husky" }.to_owned();
    }
    // In a root without the package, npx fetches the latest version, whose `install` ignores the folder.
    let command = if is_before_9 { "npx husky@8 install" } else { "npx husky" };
    format!("{command} {}", argument(&folder.to_string_lossy()))
}

/// Returns the parsed `package.json` of a `directory`, or null if it is missing or invalid.
fn package(hook: &CommitHook, directory: &Path) -> serde_json::Value {
    let text = hook.file(directory.join("package.json")).unwrap_or_default();
    serde_json::from_str(&text).unwrap_or_default()
}

/// Returns the script that `npm install` runs for a `package`.
fn prepare_script(package: &serde_json::Value) -> &str {
    package["scripts"]["prepare"].as_str().unwrap_or_default()
}

/// Describes how to add swarm-plan to the configuration of the pre-commit framework, or returns `None` if the
/// repository has none. `script` is the text of Git's current hook, which shows whether the framework is installed.
fn pre_commit(hook: &CommitHook, script: &str) -> Option<HookManager> {
    const FILE: &str = ".pre-commit-config.yaml";
    let text = hook.file(FILE)?;

    // A local hook needs no address or version of swarm-plan's repository. It asks Git for the changed files, because
    // a top-level `files` or `exclude` that is meant for other hooks would keep the stacks from it.
    let entry = format!(
        "- repo: local\n  hooks:\n    - id: swarm-plan\n      name: swarm-plan\n      entry: {COMMAND}\n      \
         language: system\n      stages: [pre-commit]\n      always_run: true\n      pass_filenames: false\n      \
         verbose: true"
    );
    let first_item = lines_below(&text, "repos:").and_then(|lines| lines.first().copied());
    let addition = match first_item {
        Some(item) => {
            Addition { place: ", below `repos:`", lines: indented(&entry, indentation(item)) }
        }
        None => Addition {
            place: ", as its list `repos`",
            lines: format!("repos:\n{}", indented(&entry, "  ")),
        },
    };
    Some(HookManager {
        name: "pre-commit",
        file: FILE.into(),
        addition: (!has_pre_commit_entry(&text)).then_some(addition),
        install_command: "pre-commit install".to_owned(),
        caveat: hook.has_custom_folder.then_some(NEEDS_USUAL_FOLDER),
        // prek reads the same file.
        is_installed: ["pre-commit", "prek"]
            .iter()
            .any(|it| script.contains(&format!("File generated by {it}"))),
        finds_npm_programs: false,
    })
}

/// Whether pre-commit's configuration runs swarm-plan for a commit, and not only for a push or on demand.
fn has_pre_commit_entry(text: &str) -> bool {
    fn items(list: Option<&Node>) -> &[Node] {
        list.and_then(Node::as_list).unwrap_or_default()
    }

    let document = yaml::parse(SourceId::default(), text);
    let repos = items(document.root.get("repos"));
    repos.iter().flat_map(|it| items(it.get("hooks"))).any(|entry| {
        let field = |key| entry.get(key).and_then(Node::as_text);
        // A local hook has an `entry`. One from swarm-plan's repository needs only an `id`, and brings its own stages,
        // so `default_stages` does not apply to it.
        let (is_ours, default_stages) = match field("entry") {
            Some(command) => (is_check(command), document.root.get("default_stages")),
            None => (matches!(field("id"), Some("swarm-plan" | "swarm-plan-system")), None),
        };
        let stages = items(entry.get("stages").or(default_stages));
        let is_commit = |stage: &Node| matches!(stage.as_text(), Some("pre-commit" | "commit"));
        // Without `stages`, the hook runs for a commit too.
        is_ours && (stages.is_empty() || stages.iter().any(is_commit))
    })
}

/// Describes how to add swarm-plan to Lefthook's configuration, or returns `None` if the repository has none. `script`
/// is the text of Git's current hook.
fn lefthook(hook: &CommitHook, script: &str) -> Option<HookManager> {
    const NAMES: [&str; 5] =
        ["lefthook", ".lefthook", ".config/lefthook", "lefthook-local", ".lefthook-local"];
    let files = NAMES
        .into_iter()
        .flat_map(|name| ["yml", "yaml", "toml", "json"].map(|ending| format!("{name}.{ending}")));
    let (file, text) =
        files.into_iter().find_map(|it| Some((PathBuf::from(&it), hook.file(&it)?)))?;

    let (has_entry, addition) = match file.extension().and_then(|it| it.to_str()) {
        Some("toml") => {
            let table = text.parse::<toml::Table>().unwrap_or_default();
            let section = table.get("pre-commit").and_then(|it| serde_json::to_value(it).ok());
            let lines = format!("[pre-commit.commands.swarm-plan]\nrun = \"{COMMAND}\"");
            (section.as_ref().is_some_and(has_run_entry), Addition { place: ", at its end", lines })
        }
        Some("json") => {
            let settings: serde_json::Value = serde_json::from_str(&text).unwrap_or_default();
            let lines = format!("\"swarm-plan\": {{\"run\": \"{COMMAND}\"}}");
            let place = ", in the `commands` of `pre-commit`";
            (has_run_entry(&settings["pre-commit"]), Addition { place, lines })
        }
        _ => {
            let section = lines_below(&text, "pre-commit:");
            let commands = section.iter().flatten().filter_map(|it| it.split_once("run:"));
            let has_entry = commands.map(|(_, command)| command).any(is_check);
            (has_entry, lefthook_yaml(section.as_deref()))
        }
    };
    let root_package = package(hook, Path::new(""));
    let dependencies = ["dependencies", "devDependencies"].map(|it| root_package[it].as_object());
    let mut dependencies = dependencies.into_iter().flatten().flat_map(serde_json::Map::keys);
    let is_from_npm = dependencies.any(|it| it.ends_with("lefthook"));
    Some(HookManager {
        name: "Lefthook",
        file,
        addition: (!has_entry).then_some(addition),
        install_command: if is_from_npm { "npx lefthook install" } else { "lefthook install" }
            .to_owned(),
        caveat: hook.has_custom_folder.then_some(NEEDS_USUAL_FOLDER),
        // The hook that Lefthook generates has a function of this name.
        is_installed: script.contains("call_lefthook"),
        finds_npm_programs: false,
    })
}

/// Whether a part of Lefthook's settings has a command that runs swarm-plan.
fn has_run_entry(settings: &serde_json::Value) -> bool {
    let fields = settings.as_object().into_iter().flat_map(serde_json::Map::values);
    let mut children = fields.chain(settings.as_array().into_iter().flatten());
    settings["run"].as_str().is_some_and(is_check) || children.any(has_run_entry)
}

/// Returns the lines for `lefthook.yml`, given those of its section `pre-commit`. YAML allows each key only once.
fn lefthook_yaml(section: Option<&[&str]>) -> Addition {
    let command = format!("swarm-plan:\n  run: {COMMAND}");
    let commands = format!("commands:\n{}", indented(&command, "  "));
    let Some(section) = section else {
        let lines = format!("pre-commit:\n{}", indented(&commands, "  "));
        return Addition { place: ", at its end", lines };
    };

    let first_below = |key: &str| section.iter().skip_while(|it| it.trim() != key).nth(1);
    if let Some(line) = first_below("commands:") {
        let place = ", below the `commands:` of `pre-commit`";
        return Addition { place, lines: indented(&command, indentation(line)) };
    }
    if let Some(line) = first_below("jobs:") {
        let lines = indented(&format!("- name: swarm-plan\n  run: {COMMAND}"), indentation(line));
        return Addition { place: ", below the `jobs:` of `pre-commit`", lines };
    }
    let margin = section.first().map_or("  ", |it| indentation(it));
    Addition { place: ", below `pre-commit:`", lines: indented(&commands, margin) }
}

/// Returns the lines that belong to a top-level `key` of a YAML text, without comments and empty lines.
fn lines_below<'a>(text: &'a str, key: &str) -> Option<Vec<&'a str>> {
    let lines = text.lines().map(|it| it.split(" #").next().unwrap_or(it).trim_end());
    let mut lines = lines.filter(|it| !it.is_empty() && !it.starts_with('#'));
    lines.find(|it| *it == key)?;
    Some(lines.take_while(|it| it.starts_with([' ', '-'])).collect())
}

fn indentation(line: &str) -> &str {
    &line[..line.len() - line.trim_start_matches(' ').len()]
}

fn indented(lines: &str, margin: &str) -> String {
    lines.lines().map(|it| format!("{margin}{it}")).collect::<Vec<_>>().join("\n")
}

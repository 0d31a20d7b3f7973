//! The resource files of Komodo: TOML with a `[[stack]]` for each stack.

use serde::Deserialize;
use swarm_plan_core::source;
use swarm_plan_lint::deploy_tools::loaded_env_files::EnvFileSyntax;
use swarm_plan_lint::deploy_tools::{DeployFlags, DeployMethod, StackRemoval, Tool};
use toml::Spanned;

use crate::repository::discovery::base::path;
use crate::repository::discovery::base::script_format::ScriptFile;
use crate::repository::discovery::interpreting::script_facts::{
    ScriptFacts, ScriptSource, StackFileArgument,
};
use crate::repository::discovery::reading::file_matching::DiscoveryFiles;
use crate::repository::discovery::script::ToolReader;
use crate::repository::discovery::script::budget::ScriptBudget;
use crate::repository::discovery::shell::{ScriptPath, ShellState, deploy_flags};

pub(super) const READER: ToolReader = ToolReader {
    recognizes: |path, text| {
        matches!(path.rsplit_once('.'), Some((_, "toml"))) && text.contains("[[stack]]")
    },
    find_deploys,
};

#[derive(Deserialize)]
struct Resources {
    stack: Vec<Stack>,
}

#[derive(Deserialize)]
struct Stack {
    name: Spanned<String>,
    #[serde(default)]
    config: Config,
}

#[derive(Default, Deserialize)]
#[serde(default)]
struct Config {
    /// Empty for a stack that Compose runs on one server.
    #[serde(alias = "swarm_id")]
    swarm: String,
    #[serde(alias = "server_id")]
    server: String,
    project_name: String,
    run_directory: String,
    file_paths: List,
    /// The stack file itself, if it is kept in Komodo instead of the repository.
    file_contents: String,
    environment: String,
    env_file_path: String,
    additional_env_files: List,
    extra_args: List,
    registry_account: String,
    destroy_before_deploy: Option<Spanned<bool>>,
}

/// A list, which can also be written as a string with one item on each line.
#[derive(Deserialize)]
#[serde(untagged)]
enum List {
    Lines(String),
    Items(Vec<Item>),
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Item {
    Text(String),
    File { path: String },
}

impl Default for List {
    fn default() -> Self {
        Self::Items(Vec::new())
    }
}

impl List {
    fn items(&self) -> Vec<&str> {
        match self {
            Self::Lines(text) => {
                let lines = text.split(['\n', ',']).map(str::trim);
                lines.filter(|it| !it.is_empty() && !it.starts_with('#')).collect()
            }
            Self::Items(items) => items
                .iter()
                .map(|(Item::Text(text) | Item::File { path: text })| text.as_str())
                .collect(),
        }
    }
}

impl Config {
    /// Returns the stack files, whose paths start in `directory`.
    fn files(&self, directory: &str) -> Vec<ScriptPath> {
        let mut paths = self.file_paths.items();
        if paths.is_empty() {
            paths.push("compose.yaml");
        }
        let source = |path: &str| ScriptPath {
            path: path.to_owned(),
            folders: vec![directory.to_owned()].into(),
        };
        paths.into_iter().map(source).collect()
    }

    /// Returns a state with the target of the deploy, and the variables of its additional env files.
    fn state(&self, world: &DiscoveryFiles, directory: &str, budget: &ScriptBudget) -> ShellState {
        let mut state = ShellState::default();
        state.run_state.host = Some(format!("komodo/{}", self.swarm));

        for file in self.additional_env_files.items() {
            let file = path::join(directory, file);
            if world.has_file(&file) {
                state.read_env_file(world, &file, EnvFileSyntax::Dotenv, budget);
            }
        }
        state
    }

    /// Exports in `state` the variables that the `environment` of a Komodo stack lists. Returns the path and the text
    /// of the env file that Komodo writes for them in `directory`.
    fn export_environment(&self, directory: &str, state: &mut ShellState) -> (String, String) {
        let mut text = String::new();
        for (name, value) in self.environment.lines().filter_map(variable) {
            // `[[NAME]]` is a variable or a secret that Komodo fills in. Neither it nor `$NAME` is expanded here.
            let is_unknown = value.contains("[[") || value.contains('$');
            // `export` treats an empty value as unknown.
            state.export(name, if is_unknown { "" } else { value });

            // In the file, an unknown value gets the stand-in `[[NAME]]`, and an empty one is left out.
            if state.known_value(name).is_some() {
                text.extend([name, "=", value, "\n"]);
            } else if !value.is_empty() {
                text.extend([name, "=[[", name, "]]\n"]);
            }
        }

        let file = if self.env_file_path.is_empty() { ".env" } else { &self.env_file_path };
        (path::join(directory, file), text)
    }

    fn flags(&self) -> DeployFlags {
        let arguments = self.extra_args.items().join(" ");
        let arguments: Vec<String> = arguments.split_whitespace().map(str::to_owned).collect();
        let with_registry_auth = (!self.registry_account.is_empty()).then_some(true);
        DeployFlags { with_registry_auth, ..DeployFlags::default() }.or(deploy_flags(&arguments))
    }
}

/// Records the stacks in a TOML resource file of the deploy tool Komodo.
///
/// A `[[stack]]` with `swarm` is a deploy. One with `server` runs with Compose on that machine, so its files are only
/// recorded as started by Compose.
fn find_deploys(world: &DiscoveryFiles, script: &ScriptFile, facts: &mut ScriptFacts) {
    let Ok(resources) = toml::from_str::<Resources>(&script.text) else {
        // An invalid file is worth reporting only if it might deploy to a swarm.
        if script.text.contains("swarm") {
            facts.unreadable.push(script.path.clone());
        }
        return;
    };

    let lines = source::Source::new("", script.text.as_str());
    for Stack { name, config } in resources.stack {
        // A stack with inline contents uses no file of the repository.
        if !config.file_contents.trim().is_empty() {
            continue;
        }

        let directory = path::join("", &config.run_directory);
        let files = config.files(&directory);
        if config.swarm.is_empty() {
            if !config.server.is_empty() {
                facts.start_with_compose(files);
            }
            continue;
        }

        let mut state = config.state(world, &directory, &facts.budget);
        let mut method = DeployMethod::with_tool(Tool::Komodo);
        method.generated_env_file = Some(config.export_environment(&directory, &mut state));
        method.flags = config.flags();
        if let Some(destroy) = config.destroy_before_deploy.filter(|it| *it.get_ref()) {
            let line = lines.line_of(destroy.span().start) + 1;
            // The stack is removed first. Komodo decides when the deploy starts, so it counts as waiting for that.
            method.removal = Some(StackRemoval { path: script.path.clone(), line, waits: true });
        }

        let files = files.into_iter().map(StackFileArgument::File).collect();
        let place = ScriptSource::line_of(&script.path, lines.line_of(name.span().start) + 1);
        let name =
            if config.project_name.is_empty() { name.into_inner() } else { config.project_name };
        // The place is one line without a script, so the deploy is at its start.
        let byte_offset = 0;
        facts.deploy(&place, byte_offset, &state, Some(name), files, method);
    }
}

/// Parses a line of `environment`, which is `NAME=value`, `NAME = value` or `- NAME: value`.
fn variable(line: &str) -> Option<(&str, &str)> {
    let line = line.trim().trim_start_matches("- ").split(" #").next()?;
    if line.starts_with('#') {
        return None;
    }

    let (name, value) = line.split_once(['=', ':'])?;
    let value = value.trim();
    let unquoted = ['"', '\''].into_iter().find_map(|it| value.strip_circumfix(it, it));
    Some((name.trim(), unquoted.unwrap_or(value)))
}

//! The tools that deploy stacks, and how each differs from a plain `docker stack deploy`.
//!
//! [`table`] has one row for each tool. `repository/discovery/script/` recognizes the tools and records a [`DeployMethod`]
//! for each stack. No tool is ever run.
//!
//! Start at `DeployMethod::environment`, which makes a stack load through `ToolLoader`. That calls the loader in
//! the tool's row, such as the one in `compose`, `ansible` or `dokploy`. `env_file` and `shell_file` parse the env
//! files of a deploy, and `command` builds the commands that reports suggest.

mod additions;
mod ansible;
pub mod command;
pub mod compose;
mod doco_cd;
mod dokploy;
pub mod env_file;
pub mod fresh_value;
pub mod jinja;
pub mod joined_files;
pub mod loaded_env_files;
mod login;
pub(crate) mod names;
pub mod refused_commands;
pub mod shell_file;
mod source_code;
mod table;
pub mod template;
pub(crate) mod template_blocks;
mod tool_files;
pub mod tree;
pub mod wrong_swarm;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub use ansible::{InlineMapping, InlineMappings};
pub use compose::convert;
pub use dokploy::NETWORK as DOKPLOY_NETWORK;
pub use login::DockerLogin;
pub use source_code::SourceCode;
pub use table::Tool;

use swarm_plan_core::image::build::Builds;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::env_placeholders::EnvPlaceholders;
use swarm_plan_core::stack::environment::{DeployTimeVariables, Environment};
use swarm_plan_core::stack::joined::parse_files;
use swarm_plan_core::stack::loader::{ComposeUse, LostVariable, StackLoader, VariableLoss};
use swarm_plan_core::stack::{self, Input, Object, Stack};

use crate::deploy_tools::command::SwarmSelection;
use crate::deploy_tools::joined_files::JoinedFiles;
use crate::deploy_tools::loaded_env_files::LoadedEnvFiles;
use crate::deploy_tools::shell_file::misread::MisreadFile;
use crate::deploy_tools::tool_files::GeneratedEnvFile;

/// The flags of `docker stack deploy` that change its result. A flag is `None` if it is not known.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeployFlags {
    /// Whether services that left the stack are removed.
    pub prune: Option<bool>,
    /// When the registry is asked for the digest of an image.
    pub resolve_image: Option<ResolveImage>,
    /// Whether registry credentials are sent to the nodes.
    pub with_registry_auth: Option<bool>,
}

impl DeployFlags {
    /// The defaults of `docker stack deploy`.
    pub const DOCKER: Self = Self {
        prune: Some(false),
        resolve_image: Some(ResolveImage::Always),
        with_registry_auth: Some(false),
    };

    /// Returns these flags, with the unknown ones taken from `other`.
    pub fn or(self, other: Self) -> Self {
        Self {
            prune: self.prune.or(other.prune),
            resolve_image: self.resolve_image.or(other.resolve_image),
            with_registry_auth: self.with_registry_auth.or(other.with_registry_auth),
        }
    }

    /// Returns whether the deploy removes the services that left the stack.
    pub fn prunes(self) -> bool {
        self.prune.unwrap_or_default()
    }

    /// Returns whether the client looks up the digest of an image, given whether the stack file names
    /// another one than at the last deploy.
    pub fn resolves(self, is_changed: bool) -> bool {
        match self.resolve_image.unwrap_or(ResolveImage::Always) {
            ResolveImage::Always => true,
            ResolveImage::Changed => is_changed,
            ResolveImage::Never => false,
        }
    }

    /// Returns whether the client looks up the digest of every image, which is its default.
    pub(crate) fn resolves_all_images(self) -> bool {
        self.resolve_image.is_none_or(|it| it == ResolveImage::Always)
    }
}

/// The values of `--resolve-image`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum ResolveImage {
    Always,
    Changed,
    Never,
}

impl ResolveImage {
    /// Parses a value as the Docker CLI spells it.
    pub fn from_name(name: &str) -> Option<Self> {
        match name {
            "always" => Some(Self::Always),
            "changed" => Some(Self::Changed),
            "never" => Some(Self::Never),
            _ => None,
        }
    }
}

/// Whether the services of a stack are deployed together, or in the steps of a safe order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReleaseMode {
    /// By one `docker stack deploy`.
    #[default]
    AtOnce,
    /// The deploy command in the repository is `diff --script`.
    StepsOfDeployCommand,
    /// This run has `--script`, whichever command the repository has.
    StepsOfThisRun,
}

/// A removal of the whole stack that precedes its deploy in the same run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackRemoval {
    /// The file that has the command or the setting, relative to the root of the repository.
    pub path: String,
    /// The one-based line in that file.
    pub line: usize,
    /// Whether something between the removal and the deploy gives the networks time to disappear.
    pub waits: bool,
}

/// How the files of one stack reach Docker: the tool, its flags, and what the script does around the command.
///
/// ```sh
/// export REGION=eu
/// docker network create --driver overlay proxy
/// docker stack deploy --prune --detach=false -c stack.yml shop
/// ```
///
/// Here, `variables` has `REGION=eu`, `created_objects` has the network `proxy`, `flags.prune` is `Some(true)`, and
/// `waits_for_tasks` is true.
///
/// The stack's name and files are in the `DeploySource` that holds this value. A [`Tool`] stands for what a program
/// does in every repository, while this type has what discovery found in one. Paths are relative to the root of the
/// repository, unless a field says otherwise.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DeployMethod {
    /// The values in env files that a step fills in first.
    pub env_placeholders: EnvPlaceholders,
    /// `None` if nothing identifies the tool.
    pub tool: Option<Tool>,
    /// The flags that the deploy command or the configuration of the tool sets.
    pub flags: DeployFlags,
    /// The variables that the deploy exports with a value from the repository. They take precedence over
    /// its env files.
    pub variables: BTreeMap<String, String>,
    /// The variables that the deploy exports with a new value each time.
    pub fresh_values: BTreeMap<String, fresh_value::FreshValue>,
    /// The variables whose values the deploy computes itself, so that the user need not provide them.
    pub computed_variables: BTreeSet<String>,
    /// The variables that count as set only because a script reads them, as in `docker run --env URL="$URL"`.
    pub read_variables: BTreeSet<String>,
    /// The variables that a workflow takes from its secrets, as in `${{ secrets.PAYMENT_KEY }}`.
    pub ci_secrets: BTreeSet<String>,
    /// The swarm that the deploy command selects. `None` if no script runs the Docker client on the user's machine
    /// or in CI.
    pub swarm: Option<Arc<SwarmSelection>>,
    /// The words that give the deploy command its rights, such as `sudo -u deploy`. Empty without `sudo`.
    pub sudo: Vec<String>,
    /// The logins that precede the deploy in the same file.
    pub logins: Vec<DockerLogin>,
    /// The stack files that reach Docker as one text.
    pub joined_files: JoinedFiles,
    /// Whether Docker gets its first file as `<(…)`, with the paths as they are written.
    pub reads_descriptor: bool,
    /// The Compose command that prints the stack.
    pub pipeline: Option<compose::ComposePipeline>,
    /// Whether the output of `docker stack config` is deployed, so that variables are replaced twice.
    pub interpolates_twice: bool,
    /// Whether the deploy has `--detach=false`.
    pub waits_for_tasks: bool,
    /// The pipeline in which a job ends with the deploy, and so does not check its result.
    pub unwatched_in: Option<String>,
    pub release: ReleaseMode,
    /// The values with which the stack file is rendered as a Go template.
    pub values_file: Option<String>,
    /// The parts of the stack that are written in a playbook.
    pub inline: Option<InlineMappings>,
    /// The path and the content of an env file that the tool writes before it deploys.
    pub generated_env_file: Option<(String, String)>,
    /// Whether the tool is configured not to put hashes in the names of configs and secrets.
    pub keeps_names: bool,
    /// The removal of the stack that precedes every deploy.
    pub removal: Option<StackRemoval>,
    /// The other stacks that are removed from the swarm before every deploy, such as this one under its old name.
    pub removed_stacks: BTreeSet<String>,
    /// The directory in which relative paths start, if it is not that of the first stack file.
    pub working_dir: Option<String>,
    /// The variables that every deploy sets without passing them to Docker.
    pub lost_variables: Vec<LostVariable>,
    /// The env files that scripts and tools load, and their values.
    pub loaded_env_files: Arc<LoadedEnvFiles>,
    /// The overlay networks, secrets and configs that the script creates before it deploys. The name of a secret or
    /// a config has `*` for each unknown part.
    pub created_objects: BTreeSet<(Object, String)>,
    /// The scripts with an unfinished merge, by their absolute paths, each with the index of its first such line.
    pub conflicts: BTreeMap<PathBuf, usize>,
    pub refused: refused_commands::RefusedCommands,
    /// Whether the deploy command is in a PowerShell script.
    pub is_in_powershell: bool,
    /// Whether Compose runs the stack files too.
    pub compose_use: ComposeUse,
    /// The images that scripts of the repository build.
    pub builds: Builds,
    /// The source code of those images.
    pub source_code: Option<Arc<SourceCode>>,
}

impl DeployMethod {
    /// Returns the method of a tool in its default configuration.
    pub fn with_tool(tool: Tool) -> Self {
        Self { tool: Some(tool), ..Self::default() }
    }

    /// Returns the tool, which is Docker unless there is evidence of another.
    pub fn tool(&self) -> Tool {
        self.tool.unwrap_or(Tool::Docker)
    }

    /// Whether Compose replaces the variables, and so reads the env files with its own syntax.
    pub fn is_rendered_by_compose(&self) -> bool {
        self.pipeline.is_some() || self.tool() == Tool::ComposeConfig
    }

    /// Returns the paths of the env files that the deploy loads, but that the repository lacks.
    pub fn absent_env_files(&self) -> impl Iterator<Item = &String> {
        let of_scripts = self.loaded_env_files.sequence.absent_files().map(|it| &it.path);
        self.pipeline.iter().flat_map(|it| &it.absent_env_files).chain(of_scripts)
    }

    /// Returns those of the [`Self::absent_env_files`] of which a script exports every variable, as after `set -a`.
    pub fn exported_absent_files(&self) -> impl Iterator<Item = &String> {
        self.loaded_env_files.sequence.exported_absent_files().map(|it| &it.path)
    }

    /// Returns the flags of the deploy, including the defaults of the tool.
    pub fn flags(&self) -> DeployFlags {
        self.flags.or(self.tool().behavior().flags)
    }

    /// Combines two ways in which a repository deploys the same stack.
    ///
    /// The stack is pruned if either prunes it, and a variable has a known value only if both agree on it. It is
    /// removed first only if both remove it.
    pub fn merge(&mut self, mut other: Self) {
        let removals = self.removal.take().zip(other.removal.take());
        let removed_stacks = &self.removed_stacks & &other.removed_stacks;
        let swarm = SwarmSelection::common(self.swarm.iter().chain(&other.swarm));

        // A tool that is set up for a stack deploys it routinely. A script next to it is for bootstrapping.
        let rank = |tool| match tool {
            None => 0,
            Some(Tool::Docker | Tool::ComposeConfig) => 1,
            Some(_) => 2,
        };
        if rank(other.tool) > rank(self.tool) {
            std::mem::swap(self, &mut other);
        }
        self.swarm = swarm;
        self.ci_secrets.append(&mut other.ci_secrets);
        self.removed_stacks = removed_stacks;
        // Prefer a removal that doesn't wait for the networks to disappear, since that one endangers the deploy.
        self.removal = removals.map(|(own, other)| if own.waits { other } else { own });
        // The flags and variables of a lower-ranked method are ignored.
        if rank(other.tool) == rank(self.tool) {
            self.fresh_values.retain(|name, _| other.fresh_values.contains_key(name));
            self.computed_variables.retain(|name| other.computed_variables.contains(name));
            self.merge_settings(other);
        }
    }

    /// Combines the flags and variables of two commands that deploy the same stack, such as one in `deploy.sh` and one
    /// in a CI job. The result describes both, since either may be the one that runs.
    fn merge_settings(&mut self, mut other: Self) {
        // A flag is on if either way sets it, and off only if both are known not to.
        let either = |a: Option<bool>, b: Option<bool>| match (a, b) {
            (Some(true), _) | (_, Some(true)) => Some(true),
            _ => a.and(b),
        };
        let own_flags = self.flags();
        let other_flags = other.flags();
        // A `docker login` reaches the nodes only through `--with-registry-auth`. If only `other` has that flag, the
        // result gets the flag from it, and so takes its logins too. Otherwise, those of `self` stay.
        if own_flags.with_registry_auth != Some(true)
            && other_flags.with_registry_auth == Some(true)
        {
            self.logins = std::mem::take(&mut other.logins);
        }

        self.flags = DeployFlags {
            prune: either(own_flags.prune, other_flags.prune),
            with_registry_auth: either(
                own_flags.with_registry_auth,
                other_flags.with_registry_auth,
            ),
            // This is no on/off flag, so if both commands set it, the value of `self` wins.
            resolve_image: own_flags.resolve_image.or(other_flags.resolve_image),
        };

        // What either command does counts: waiting for the tasks, creating objects, and loading env files.
        self.waits_for_tasks |= other.waits_for_tasks;
        self.unwatched_in = self.unwatched_in.take().or(other.unwatched_in.take());
        self.created_objects.append(&mut other.created_objects);
        if self.loaded_env_files != other.loaded_env_files {
            Arc::make_mut(&mut self.loaded_env_files).merge(&other.loaded_env_files);
        }
        // The services count as deployed in steps only if both commands do that.
        if self.release != other.release {
            self.release = ReleaseMode::AtOnce;
        }
        // A variable counts as not reaching Docker, or as having a known value, only if both commands agree.
        self.lost_variables
            .retain(|lost| other.lost_variables.iter().any(|it| it.name == lost.name));
        self.variables.retain(|name, value| other.variables.get(name) == Some(value));
    }

    /// Adds to `environment` what this way of deploying changes: the variables that the script sets, and a loader that
    /// makes [`stack::load`] treat the files as the tool does. Variables that it already has keep their values.
    ///
    /// `misread` are the env files with lines that a shell reads differently than meant. The loader records them on the
    /// stack, for the rules. `root` is the absolute path of the repository.
    pub fn environment(
        &self,
        misread: Vec<MisreadFile>,
        mut environment: Environment,
        root: &Path,
        stack_name: &str,
    ) -> Environment {
        if !self.variables.is_empty() {
            environment = environment.with_defaults(&self.variables);
        }

        // A plain `docker stack deploy` needs no loader, unless there is something for `ToolLoader` to record.
        let is_plain = self.lost_variables.is_empty()
            && misread.is_empty()
            && self.refused.commands.is_empty()
            && !self.interpolates_twice
            && !self.waits_for_tasks
            && !self.reads_descriptor
            && self.working_dir.is_none()
            && self.compose_use == ComposeUse::No;
        if self.tool() == Tool::Docker && self.removal.is_none() && is_plain {
            return environment;
        }

        // Such a tool can supply variables that the repository does not show.
        if self.tool().behavior().has_own_variables {
            environment = environment
                .with(DeployTimeVariables { others: true, ..environment.given().clone() });
        }
        environment.with_loader(Arc::new(ToolLoader {
            method: self.clone(),
            misread,
            root: root.to_owned(),
            stack_name: stack_name.to_owned(),
        }))
    }
}

/// Loads a stack as the tool of its method passes it to Docker.
#[derive(Debug)]
struct ToolLoader {
    method: DeployMethod,
    misread: Vec<MisreadFile>,
    /// The absolute path of the repository.
    root: PathBuf,
    stack_name: String,
}

impl StackLoader for ToolLoader {
    /// Loads a stack as its deploy tool would pass it to Docker, such as Portainer or `docker compose config`.
    ///
    /// Rules see only the stack, so facts about the deploy script are copied onto it too, such as variables that never
    /// reach Docker, or a `docker stack rm` just before the deploy.
    fn load(&self, sources: &mut Sources, input: &Input) -> Stack {
        let behavior = self.method.tool().behavior();
        let working_dir = self.method.working_dir.as_ref().map(|it| self.root.join(it));
        let input =
            &Input { working_dir: working_dir.as_deref().unwrap_or(input.working_dir), ..*input };

        // The tool writes this env file at deploy time, so it must not count as missing. Unknown content reads as
        // empty.
        let generated = match (&self.method.generated_env_file, behavior.generated_env_file) {
            (Some((path, content)), _) => Some((self.root.join(path), content.as_str())),
            (None, Some(name)) => Some((input.working_dir.join(name), "")),
            (None, None) => None,
        };
        let disk = GeneratedEnvFile { disk: input.disk, generated };
        // Recent versions of Docker reject a date without quotes, such as `2024-03-01`. A tool may add the quotes, or
        // bring an older client.
        let client = input.environment.client();
        let lenient = behavior
            .may_accept_dates
            .then(|| input.environment.clone().with_client(client.accepting_dates()));
        let environment = lenient.as_ref().unwrap_or(input.environment);
        let mut stack =
            (behavior.load)(self, sources, &Input { disk: &disk, environment, ..*input });
        // A cached stack is only reused for the client that it records.
        stack.client = client;

        // Some tools rename configs and secrets, as by appending a hash of their content.
        if !self.method.keeps_names
            && let Some(naming) = behavior.object_name
        {
            names::rename(&mut stack, &self.stack_name, naming, Path::new(""), input.disk);
        }
        for file in &self.misread {
            file.record(sources, input.environment, &mut stack.tool);
        }

        stack.context.refused_commands =
            self.method.refused.commands.iter().map(|it| it.locate(sources)).collect();

        // `docker stack rm` returns before the networks are gone. It only endangers the deploy if the script doesn't
        // wait in between.
        let removal_without_wait = self.method.removal.as_ref().filter(|it| !it.waits);
        stack.tool.removed_just_before = removal_without_wait.map(|it| (it.path.clone(), it.line));
        stack.tool.lost_variables.clone_from(&self.method.lost_variables);
        // `NeverSet` means that no step of the CI job sets a variable. Drop that claim if the environment has a value
        // for it, or names it as set at deploy time.
        stack.tool.lost_variables.retain(|it| {
            let is_stated = input.environment.contains_key(&it.name)
                || input.environment.given().names.contains(&it.name);
            !is_stated || !matches!(it.cause, VariableLoss::NeverSet { .. })
        });
        stack.tool.interpolates_twice = self.method.interpolates_twice;
        stack.tool.reads_descriptor = self.method.reads_descriptor;
        stack.tool.waits_for_tasks = self.method.waits_for_tasks;
        stack.tool.resolving_container = behavior.has_own_paths.then(|| self.method.tool().name());
        stack.tool.compose_use = self.method.compose_use;
        stack
    }
}

/// Loads the files without changing them.
fn load_unchanged(_: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let documents = parse_files(sources, input.files, input.environment);
    stack::load_documents(sources, input, documents, None)
}

//! Joins the repository and the remote facts into one deploy, the same for all commands and the editor.
//!
//! ```text
//! project ─ found ─▶ StackDeploy ─ read ─▶ Inputs ─ prepare ─▶ Prepared ─ judge ─▶ Judgment
//! ```
//!
//! A [`StackDeploy`] names all inputs, but does not read them. Commands have no defaults of their own,
//! so they cannot disagree.

pub(crate) mod chosen;
pub(crate) mod digests;
pub(crate) mod drift;
mod error;
pub(crate) mod export;
pub(crate) mod exposed;
pub(crate) mod footprint;
mod inputs;
pub(crate) mod lookups;
mod memory;
pub(crate) mod neighbors;
mod not_checked;
pub(crate) mod outside_values;
mod paths;
mod read;
pub(crate) mod refused;
pub(crate) mod report;
mod swarm;
pub(crate) mod together;
pub(crate) mod variables;

pub(crate) use error::InputError;
pub(crate) use inputs::{DeployInputs, SharedFiles};
pub(crate) use memory::ParseCache;
pub(crate) use paths::{full_path, make_names_relative, relative};
pub(crate) use read::{SharedFileSource, Workspace, directory_of, is_stdin, read_text};
pub(crate) use swarm::LiveSwarm;
pub(crate) use variables::ChangedVariable;

use std::any::Any;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::environment::Given;
use swarm_plan_core::stack::neighborhood::Neighborhood;
use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_core::stack::unknown::{Doubt, Unknown};
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::analysis::settings::{Levels, RenderingSettings};
use crate::analysis::swarm::StackInSwarm;
use crate::deploy::footprint::CreatedObjects;
use crate::deploy::lookups::ImageLookups;
use crate::deploy_tools::command::SwarmSelection;
use crate::deploy_tools::{DeployFlags, DeployMethod};
use crate::repository::discovery::{
    DeployEvidence, DeployId, DeployRoute, Deployment, Inventories, Origin, Project,
    ProjectSettings, ScriptReads, SettingsFile, SkippedInventory, default_stack_name, deployed_by,
    label, path,
};
use crate::repository::disk;

/// The deploy of one stack. Paths are as the user sees them, and `-` is standard input.
#[derive(Clone, Debug, Default)]
pub(crate) struct StackDeploy {
    /// The stack files, in the order in which they are merged.
    pub files: Vec<PathBuf>,
    /// The text of the only stack file, if it was exported from a running stack.
    pub exported: Option<Arc<str>>,
    /// The name of the stack; `None` if it has to be guessed from the directory.
    pub name: Option<String>,
    /// Which of its repository's deploys it is; `None` if it belongs to no repository.
    pub id: Option<DeployId>,
    /// What its label adds to its name, if another deploy of the repository has that name too.
    pub qualifier: Option<String>,
    /// Env files that the user names. Each line must be `NAME=value`.
    pub env_files: Vec<PathBuf>,
    /// Env files that a deploy script sources. Lines that only a shell understands are skipped.
    pub sourced: Vec<PathBuf>,
    /// Variables whose values only the deploy knows.
    pub given: Given,
    /// The inputs that cannot be seen from the repository.
    pub unknown: Unknown,
    /// What the settings say happens to the files. It also holds if all inputs are known.
    pub rendering: RenderingSettings,
    /// Whether the settings list the stack, and say with `discover = false` that their list is complete.
    pub is_in_complete_list: bool,
    /// The place of the evidence for the stack; `None` if the user names it.
    pub from: Option<Origin>,
    pub evidence: DeployEvidence,
    /// The one-based line of the comment in the last stack file that describes the deploy.
    pub comment: Option<usize>,
    /// The absolute path of the repository, where the paths in `method` start.
    pub root: PathBuf,
    /// The tool that deploys, and what the repository tells it.
    pub method: DeployMethod,
    /// The flags on our command line, which win over those of `method`.
    pub requested_flags: DeployFlags,
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    /// Whether images are looked up; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The lookups of images that reading the deploy makes.
    pub lookups: ImageLookups,
    /// The settings that apply.
    pub settings: Option<Arc<SettingsFile>>,
    /// The absolute path of the baseline that the settings name.
    pub baseline: Option<PathBuf>,
    /// The rules that run, and their severities.
    pub levels: Levels,
    /// The inventory, or a snapshot.
    pub nodes: Option<PathBuf>,
    /// The inventory that the stack's entry in the settings names.
    pub listed_nodes: Option<ListedNodes>,
    /// The `nodes.yml` that was skipped, if the search found no inventory.
    pub skipped_nodes: Option<SkippedInventory>,
    /// The running swarm, which replaces the inventory.
    pub live: Option<Arc<LiveSwarm>>,
    /// The directories that all nodes mount. Reading the deploy adds those of the inventory.
    pub shared_paths: SharedPaths,
    /// The other stacks of the swarm, as far as they are known.
    pub neighbors: Neighborhood,
    /// What the deploys of those stacks create before this one runs.
    pub created_earlier: Arc<CreatedObjects>,
    /// Its place among them, if they share an inventory.
    pub in_swarm: Option<StackInSwarm>,
    /// The signs of a second node in the repository.
    pub node_signs: NodeSigns,
    /// Whether the user names its file, and nothing deploys it. Such stacks probably share a swarm.
    pub is_named: bool,
    /// Whether [`Self::with_known_inputs`] was applied.
    pub has_known_inputs: bool,
    /// Whether `-c` names files that are no stack of their repository. Nothing then says that the
    /// repository's stacks take room on its nodes.
    pub is_unrelated_to_repository: bool,
    /// The ways in which the repository deploys the stack.
    pub routes: Vec<DeployRoute>,
    /// The files that the scripts of its repository read.
    pub script_reads: Arc<ScriptReads>,
    /// The names of the files in which it is saved on its way to Docker.
    pub saved_as: Vec<String>,
    /// Facts about the change that is being analyzed, if any. The type belongs to the `change` module, which comes
    /// later in the layers and provides the accessors.
    pub change_context: Option<Arc<dyn Any + Send + Sync>>,
    /// Whether a change gives it the port of a stack that it was planned with, or gives its port to one.
    pub has_disputed_port: bool,
}

/// The absolute path of the inventory of one stack, or `None` if the stack is to have none.
#[derive(Clone, Debug)]
pub(crate) struct ListedNodes(pub Option<PathBuf>);

impl StackDeploy {
    /// Builds the deploy of a `stack` that discovery found in a repository. All paths are absolute.
    ///
    /// Three sources are applied in turn, and a later one wins: what discovery learned from scripts, the general
    /// settings in `configuration`, and the stack's own entry in the settings file.
    pub(crate) fn found(
        project: &Project,
        stack: &Deployment,
        configuration: Option<&ProjectSettings>,
    ) -> Self {
        let absolute = |paths: &[String]| -> Vec<PathBuf> {
            paths.iter().map(|path| project.path(path)).collect()
        };
        let is_from_settings = matches!(stack.from, Origin::Settings { .. });
        let facts = project.facts(stack);

        // `stack.env_files` comes from the place that defines the stack: the settings name such files, and a script
        // sources them, as in `. ./prod.env`.
        let named_env_files =
            if is_from_settings { absolute(&stack.env_files) } else { Vec::new() };
        let sourced_env_files =
            if is_from_settings { absolute(&facts.sourced) } else { absolute(&stack.env_files) };
        let mut deploy = Self {
            node_signs: project.node_signs(stack, &facts),
            files: absolute(&stack.files),
            name: stack.name.clone(),
            id: Some(facts.id),
            qualifier: facts.qualifier,
            sourced: sourced_env_files,
            env_files: named_env_files,
            given: stack.given.clone(),
            unknown: facts.unknown,
            root: project.root.clone(),
            method: facts.method,
            routes: facts.routes,
            script_reads: Arc::clone(&project.overview.script_reads),
            saved_as: facts.saved_as,
            evidence: facts.evidence,
            comment: facts.comment,
            from: Some(stack.from.clone()),
            ..Self::default()
        };

        if let Some(configuration) = configuration {
            deploy.configure(configuration);
        }
        if let Some(file) = stack.files.first() {
            // If this is the old side of a comparison, the new side's placeholders apply too: a commit that
            // declares `__TAG__` as a placeholder only describes what the deploy has done all along.
            deploy.rendering.placeholders.extend(project.declarations.later_placeholders(file));
            // With `discover = false`, the settings are the complete list of stacks.
            deploy.is_in_complete_list =
                is_from_settings && project.declarations.are_complete_at(file);
        }

        if let Some(settings_entry) = facts.entry {
            let method = &mut deploy.method;
            let overrides = settings_entry.deploy;
            method.tool = overrides.tool.or(method.tool);
            method.flags = overrides.flags.or(method.flags);
            method.variables.extend(overrides.variables);
            deploy.rendering.rewritten_by = overrides.rewritten_by;
            // `nodes = ""` says that this stack has no inventory.
            let inventory_path = |path: String| {
                (!path.is_empty()).then(|| disk::clean(&settings_entry.folder.join(path)))
            };
            deploy.listed_nodes = overrides.nodes.map(|path| ListedNodes(inventory_path(path)));
        }
        deploy.add_dotenv_of_compose(project, stack);
        deploy
    }

    /// Adds the `.env` that Compose reads by default, if only the settings say that Compose renders the stack.
    fn add_dotenv_of_compose(&mut self, project: &Project, stack: &Deployment) {
        let is_declared = self.method.is_rendered_by_compose() && self.method.pipeline.is_none();
        if !is_declared || self.all_env_files().next().is_some() {
            return;
        }

        let dotenv = path::join(stack.files.first().map_or("", |it| path::folder(it)), ".env");
        if project.overview.files.contains(&dotenv) {
            self.sourced.push(project.path(&dotenv));
        }
    }

    /// Returns this deploy, whose paths are absolute, with the settings and the inventory of another tree. Fails if
    /// the settings cannot be read.
    pub(crate) fn configured_in(
        self,
        project: &mut Project,
        inventories: &mut Inventories,
        files: &dyn Files,
    ) -> Result<Self, InputError> {
        let directory = self.directory()?;
        let mut deploy = Self { levels: Levels::default(), settings: None, baseline: None, ..self };
        if let Some(configuration) = project.configuration(&directory, files)? {
            deploy.configure(&configuration);
        }
        deploy.find_nodes(&directory, inventories, files);
        Ok(deploy)
    }

    /// Sets the absolute path of the inventory: the one in the settings, or else the nearest to `directory`.
    pub(crate) fn find_nodes(
        &mut self,
        directory: &Path,
        inventories: &mut Inventories,
        files: &dyn Files,
    ) {
        let found = match &self.listed_nodes {
            Some(listed) => listed.0.clone().map(Ok),
            None => inventories.search(directory, self.settings.as_deref(), files),
        };
        (self.nodes, self.skipped_nodes) = match found.transpose() {
            Ok(nodes) => (nodes, None),
            Err(skipped) => (None, Some(skipped)),
        };
    }

    /// Applies the settings. The paths of the stack files must still be absolute.
    pub(crate) fn configure(&mut self, configuration: &ProjectSettings) {
        let ProjectSettings { file, deploys } = configuration;
        self.given.names.extend(file.settings.given.iter().map(|it| it.value.clone()));
        self.levels = file.levels(&self.files);
        self.method.tool = deploys.tool.or(self.method.tool);
        self.rendering.placeholders.extend(deploys.placeholders.iter().cloned());
        self.strict = deploys.strict;
        self.images = deploys.images;
        self.baseline = configuration.baseline();
        self.settings = Some(Arc::clone(file));
    }

    /// The flags that the deploy runs with.
    pub(crate) fn flags(&self) -> DeployFlags {
        self.requested_flags.or(self.method.flags())
    }

    /// The swarm that suggested commands reach: the one that was read, or else that of the deploy script.
    pub(crate) fn swarm(&self) -> Option<&Arc<SwarmSelection>> {
        self.live.as_ref().map(|it| &it.selection).or(self.method.swarm.as_ref())
    }

    /// Treats all inputs as known, as for files that the user names: a variable that this process
    /// lacks is unset, and an absent file is missing. A template keeps its placeholders.
    pub(crate) fn with_known_inputs(self) -> Self {
        let node_signs =
            NodeSigns { is_complete: self.evidence == DeployEvidence::Deployed, ..self.node_signs };
        let is_name_inferred = self.is_name_inferred();
        let Unknown { marks, is_template, namesake, doubt, .. } = self.unknown;
        let doubt = doubt.filter(|it| *it == Doubt::GuessedMerge);
        let marks = if is_template { marks } else { Vec::new() };
        Self {
            unknown: Unknown {
                is_name_inferred,
                namesake,
                doubt,
                marks,
                is_template,
                ..Unknown::default()
            },
            node_signs,
            has_known_inputs: true,
            ..self
        }
    }

    /// Replaces each path that reports show, for example by a relative one.
    pub(crate) fn map_paths(mut self, shown: impl Fn(PathBuf) -> PathBuf) -> Self {
        for path in self.files.iter_mut().chain(&mut self.sourced).chain(&mut self.env_files) {
            *path = shown(std::mem::take(path));
        }
        self
    }

    /// Treats all variables as unknown, for comparing with a deploy that ran elsewhere.
    pub(crate) fn with_unknown_variables(mut self) -> Self {
        self.given.others = true;
        self
    }

    /// Returns a copy without an inventory, a swarm or image lookups, for callers that only need
    /// the stack.
    pub(crate) fn without_nodes(&self) -> Self {
        Self {
            nodes: None,
            live: None,
            in_swarm: None,
            lookups: ImageLookups::default(),
            ..self.clone()
        }
    }

    /// The absolute directory of the first stack file.
    ///
    /// # Errors
    ///
    /// If the current directory is needed and does not exist.
    pub(crate) fn directory(&self) -> Result<PathBuf, InputError> {
        directory_of(self.files.first().map(PathBuf::as_path))
    }

    /// All env files. A later one wins over an earlier one.
    pub(crate) fn all_env_files(&self) -> impl DoubleEndedIterator<Item = &PathBuf> {
        self.sourced.iter().chain(&self.env_files)
    }

    /// The script or list that deploys the stack, as a path from the repository's root.
    pub(crate) fn script(&self) -> Option<&str> {
        if self.evidence != DeployEvidence::Deployed {
            return None;
        }
        self.from.as_ref().and_then(deployed_by)
    }

    /// Whether the search took its files for a stack, although no command names them.
    pub(crate) fn is_guessed(&self) -> bool {
        self.evidence == DeployEvidence::Resembles && self.unknown.is_undeployed
    }

    /// The name by which reports tell the deploy from all others of its repository, such as
    /// `shop (production)`. It is the name of the stack if that is unique.
    pub(crate) fn label(&self) -> String {
        label(&self.stack_name(), self.qualifier.as_deref())
    }

    /// The name of the stack, or the guess that replaces it.
    pub(crate) fn stack_name(&self) -> String {
        let guess = || self.default_name(self.directory().as_deref().unwrap_or(Path::new("")));
        self.name.clone().unwrap_or_else(guess)
    }

    /// The name to use if none is known. `directory` is the absolute directory of the first file.
    fn default_name(&self, directory: &Path) -> String {
        default_stack_name(directory, self.files.first().map(PathBuf::as_path))
    }
}

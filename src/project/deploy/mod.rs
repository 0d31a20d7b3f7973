//! Joins the repository and the remote facts into one deploy, the same for all commands and the editor.
//!
//! ```text
//! Project ─ found ─▶ StackDeploy ─ read_from ─▶ DeployInputs ─ prepare ─▶ PreparedDeploy ─ judge ─▶ DeployAnalysis
//! ```
//!
//! A [`StackDeploy`] names all inputs, but does not read them. Commands have no defaults of their own,
//! so they cannot disagree.
//!
//! Start with [`StackDeploy`] and its parts: `source`, `options` and `swarm_context`. From there:
//!
//! - `read`, `variables` and `lookups` read the inputs, and `inputs` passes them to the analysis.
//! - `step_variables` says where the steps of a release get their variables, and `outside_deploy` notices a shell that
//!   lacks those of the deploy.
//! - `environments` decides which of the environments of a stack a running swarm has.
//! - `neighbors`, `footprint` and `shared_simulation` link the stacks of one swarm.
//! - `report` checks the stacks of a repository, and `judged_swarm` judges those of a swarm for `plan` and `ports`.
//! - `export` goes the other way, from running services to a stack file.

mod derived;
pub mod digests;
pub mod drift;
mod env_placeholders;
pub mod environments;
mod error;
pub mod export;
pub mod exposed_ports;
pub mod fixing;
pub mod footprint;
pub mod gaps;
mod ignored_values;
pub mod inherited_ignores;
mod inputs;
pub mod inventory_update;
pub mod judged_swarm;
mod local_env_files;
pub mod lookups;
pub mod neighbors;
mod old_side;
mod options;
pub mod outside_deploy;
pub mod outside_values;
mod parse_cache;
mod parser_limits;
mod paths;
mod read;
pub mod rejected_files;
pub mod report;
pub mod shared_simulation;
mod source;
pub mod step_variables;
pub mod supplied;
mod swarm;
mod swarm_context;
pub mod variables;
pub(crate) mod withdrawable_assumption;
mod working_directory;

pub use error::InputError;
pub use ignored_values::IgnoredText;
pub use inputs::{DeployInputs, SharedFiles};
pub use options::{AbsentEnvFiles, RunOptions};
pub use parse_cache::ParseCache;
pub use paths::{full_path, make_names_relative, relativize_path};
pub use read::{SharedFileSource, Workspace, directory_of, is_stdin, read_mark, read_text};
pub use source::DeploySource;
pub use swarm::{LiveSwarm, ParsedNodes};
pub use swarm_context::{InventoryChoice, SwarmContext};
pub use variables::ChangedVariable;

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::source::Files;
use swarm_plan_lint::deploy_tools::DeployFlags;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;

use crate::repository::discovery::{
    DeployEvidence, Inventories, Origin, Project, ProjectSettings, StackDefinition,
    default_stack_name, deployed_by, label,
};

/// Describes how one stack is deployed, before its inputs are read.
///
/// For example, a repository has this script:
///
/// ```sh
/// . ./prod.env
/// docker stack deploy --prune -c base.yml -c prod.yml shop
/// ```
///
/// Then `source` has the name `shop`, the paths of the three files, and the flag `--prune`. `options` has our own
/// settings, such as the rules that run. `swarm` has the path of the inventory or the running swarm, and the other
/// stacks on the same nodes.
///
/// The commands and the language server all start from this type, so that they agree on a stack's inputs. The later
/// stages are:
///
/// 1. [`Self::read_from`] reads the files and variables into [`DeployInputs`].
/// 2. `analysis::prepare` merges the files and converts them to specs, in a `PreparedDeploy`.
/// 3. `analysis::judge` runs the rules, and returns a `DeployAnalysis`.
///
/// Unlike discovery's [`StackDefinition`], it need not come from a repository: it can also describe standard input, or
/// the export of a running stack.
#[derive(Clone, Debug, Default)]
pub struct StackDeploy {
    /// Shared, and so read-only. For other files or variables, derive another deploy, as with [`Self::with_files`].
    pub source: Arc<DeploySource>,
    pub options: RunOptions,
    pub swarm: SwarmContext,
}

impl StackDeploy {
    /// Builds the deploy of a `stack` that discovery found in a repository. All paths are absolute.
    pub fn found(
        project: &Project,
        stack: &StackDefinition,
        configuration: Option<&ProjectSettings>,
    ) -> Self {
        let mut deploy = Self::of_source(DeploySource::found(project, stack, configuration));
        if let Some(configuration) = configuration {
            deploy.options.configure(configuration, &deploy.source.files);
            deploy.options.strict |= deploy.source.listed_strict == Some(true);
        }
        deploy
    }

    /// Returns a deploy without settings and without a swarm.
    pub fn of_source(source: DeploySource) -> Self {
        Self {
            source: Arc::new(source),
            options: RunOptions::default(),
            swarm: SwarmContext::default(),
        }
    }

    /// Returns the deploy of a file about which nothing else is known.
    pub fn of_file(file: PathBuf) -> Self {
        Self::default().with_files(vec![file])
    }

    /// Returns a deploy without stack files, for reading only an inventory or a running swarm.
    pub fn of_nodes(nodes: Option<PathBuf>, live: Option<Arc<LiveSwarm>>) -> Self {
        Self { swarm: SwarmContext { nodes, live, ..SwarmContext::default() }, ..Self::default() }
    }

    /// Returns this deploy's own copy of its source. It is private, so that no later layer can edit a source.
    fn own_source(&mut self) -> &mut DeploySource {
        Arc::make_mut(&mut self.source)
    }

    /// Finds the inventory that describes this deploy's nodes, and sets its absolute path. The first of these applies:
    ///
    /// 1. `nodes` in the stack's own entry of the settings, which can also say that it has no inventory.
    /// 2. The general setting `nodes`.
    /// 3. A file named after the stack's environment, such as `nodes.staging.yml`, unless a `nodes.yml` is nearer.
    /// 4. The inventory that is nearest to `directory`.
    pub fn find_nodes(
        &mut self,
        directory: &Path,
        inventories: &mut Inventories,
        files: &dyn Files,
    ) {
        let settings = self.options.settings.as_deref();
        let has_setting = settings.is_some_and(|it| it.settings.nodes.is_some());
        self.swarm.inventory_choice = InventoryChoice::Deliberate;
        let found = if let Some(listed) = &self.source.listed_nodes {
            listed.0.clone().map(Ok)
        } else if has_setting {
            inventories.search(directory, settings, files)
        } else if let Some(own) =
            inventories.of_environment(&self.source.environment, directory, files)
        {
            Some(Ok(own))
        } else {
            self.swarm.inventory_choice = InventoryChoice::Nearest;
            inventories.search(directory, None, files)
        };
        // Without an inventory, the search returns the nearest file that it skipped, such as another tool's `nodes.yml`.
        (self.swarm.nodes, self.swarm.skipped_nodes) = match found.transpose() {
            Ok(nodes) => (nodes, None),
            Err(skipped) => (None, Some(skipped)),
        };
    }

    /// The flags that the deploy runs with.
    pub fn flags(&self) -> DeployFlags {
        self.options.requested_flags.or(self.source.method.flags())
    }

    /// The swarm that suggested commands reach: the one that was read, or else that of the deploy script.
    pub fn swarm_selection(&self) -> Option<&Arc<SwarmSelection>> {
        let live = self.swarm.live.as_ref().map(|it| &it.selection);
        live.or(self.swarm.selection.as_ref()).or(self.source.method.swarm.as_ref())
    }

    /// The absolute directory of the first stack file.
    ///
    /// # Errors
    ///
    /// If the current directory is needed and does not exist.
    pub fn directory(&self) -> Result<PathBuf, InputError> {
        directory_of(self.source.files.first().map(PathBuf::as_path))
    }

    /// All env files. A later one wins over an earlier one.
    pub fn all_env_files(&self) -> impl DoubleEndedIterator<Item = &PathBuf> {
        self.source.sourced_env_files.iter().chain(&self.source.env_files)
    }

    /// The script or list that deploys the stack, as a path from the repository's root.
    pub fn script(&self) -> Option<&str> {
        if self.source.evidence != DeployEvidence::Deployed {
            return None;
        }
        self.source.origin.as_ref().and_then(deployed_by)
    }

    /// Whether a command of the repository deploys the stack with `diff --script`.
    pub fn is_deployed_by_script(&self) -> bool {
        self.source.exports.iter().any(|it| it.writes_script)
    }

    /// Whether the settings list it, and no known command deploys it.
    pub fn is_only_listed(&self) -> bool {
        matches!(self.source.origin, Some(Origin::Settings { .. })) && self.source.routes.is_empty()
    }

    /// Whether the search took its files for a stack, although no command names them.
    pub fn is_guessed(&self) -> bool {
        self.source.evidence == DeployEvidence::Resembles && self.source.unknown.is_undeployed
    }

    /// The name by which reports tell the deploy from all others of its repository, such as
    /// `shop (production)`. It is the name of the stack if that is unique.
    pub fn label(&self) -> String {
        label(&self.stack_name(), self.source.qualifier.as_ref().map(|it| &*it.text))
    }

    /// The name of the stack, or the guess that replaces it.
    pub fn stack_name(&self) -> String {
        let guess = || self.default_name(self.directory().as_deref().unwrap_or(Path::new("")));
        self.source.name.clone().unwrap_or_else(guess)
    }

    /// The name to use if none is known. `directory` is the absolute directory of the first file.
    fn default_name(&self, directory: &Path) -> String {
        default_stack_name(directory, self.source.files.first().map(PathBuf::as_path))
    }
}

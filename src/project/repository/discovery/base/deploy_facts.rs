//! Facts about a discovered stack for which the public `StackDefinition` has no fields.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;
use swarm_plan_lint::analysis::settings::StackDeploySettings;
use swarm_plan_lint::deploy_tools::DeployMethod;
use swarm_plan_lint::deploy_tools::loaded_env_files::LoadedEnvFiles;

use crate::repository::discovery::base::route::DeployRoute;

/// How a stack is deployed, and which inputs of that deploy are unknown.
///
/// For `docker --context prod stack deploy --prune -c stack.yml shop`, the `StackDefinition` has the name and the
/// file. Here, `method` has `--prune`, and `routes` has the context `prod`.
///
/// The two are separate because users of the library can construct a `StackDefinition`, so a new field would break
/// their code. A `Project` keeps them in two lists with the same indexes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DeployFacts {
    pub id: DeployId,
    /// What its label adds to its name, if another deploy has that name too.
    pub qualifier: Option<Qualifier>,
    /// The words that tell it from those deploys, such as `prod, scripts`. A command line can select it by them.
    pub keywords: Option<String>,
    /// Its entry in the settings.
    pub entry: Option<ListedEntry>,
    pub evidence: DeployEvidence,
    /// The one-based line of the comment in the last stack file that describes the deploy.
    pub comment: Option<usize>,
    /// The unknown inputs of the deploy. Empty for an entry without a command, unless discovery is off.
    pub unknown: UnknownDeployInputs,
    /// Whether the deploy merges the files that the repository lacks only if they exist.
    pub(crate) lacks_only_optional_files: bool,
    /// Whether its `unknown.steps` are those of a command that is only guessed to deploy these files.
    pub(crate) has_guessed_steps: bool,
    /// For a stack of the settings, whether `deployed-with` would remove the doubts about what Docker gets.
    pub(crate) is_settled_by_tool: bool,
    /// The tool, its flags and the variables that it sets.
    pub method: DeployMethod,
    /// The ways in which the stack is deployed. Empty if no deploy was found.
    pub routes: Vec<DeployRoute>,
    /// What each of those ways exports.
    pub exports: Vec<Arc<CommandExports>>,
    /// For a stack of the settings, the env files that its deploy command sources.
    pub(crate) sourced: Vec<String>,
    /// The names of the files in which the stack is saved on its way to Docker.
    pub(crate) saved_as: Vec<String>,
    /// The files that Compose pulls into the stack with `extends` or `include`.
    pub parts: BTreeSet<String>,
}

/// The variables that a deploy command gets on one way through its script.
#[derive(Clone, Debug, PartialEq)]
pub struct CommandExports {
    /// The script, relative to the root of the repository.
    pub path: String,
    /// The one-based line of the command.
    pub line: usize,
    /// Whether the command is `diff --script`.
    pub writes_script: bool,
    pub exported: DeployTimeVariables,
    /// The values that the script itself has, as in `export REGION=north`.
    pub literals: BTreeMap<String, String>,
    pub loaded: Arc<LoadedEnvFiles>,
}

/// The keys of a `[[stacks]]` entry that say how its stack is deployed.
#[derive(Clone, Debug, PartialEq)]
pub struct ListedEntry {
    /// The absolute directory in which its paths start.
    pub folder: PathBuf,
    pub deploy: StackDeploySettings,
}

/// The evidence for a stack, from the weakest to the strongest.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Serialize)]
#[serde(rename_all = "lowercase")]
pub enum DeployEvidence {
    /// The file has the name of a stack file, or a key that only Swarm reads.
    #[default]
    Resembles,
    /// A document or a comment has a command with its files and its name.
    Described,
    /// The settings list it, or a deploy tool, script, workflow, Makefile or playbook deploys it.
    Deployed,
}

/// Identifies a deploy in its repository, whichever part of that was searched.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct DeployId {
    /// The stack files, relative to the root.
    pub files: Vec<String>,
    /// The number of earlier deploys of the same files.
    pub number: usize,
}

/// What a label adds to the name of a stack, as in `shop (production)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Qualifier {
    pub text: String,
    /// Whether it is the name of the script or the location of the deploy command, because nothing else tells the stacks apart.
    pub names_command: bool,
}

//! Facts about a discovered stack for which the public [`StackDefinition`] has no fields.

use std::collections::BTreeSet;
use std::path::PathBuf;

use swarm_plan_core::stack::unknown::UnknownDeployInputs;

use crate::analysis::settings::StackDeploySettings;
use crate::deploy_tools::DeployMethod;
use crate::repository::discovery::completing::forgotten_variables::CommandVariables;
use crate::repository::discovery::completing::stack_definition::StackDefinition;
use crate::repository::discovery::shell::OutputProcessing;
use crate::repository::discovery::{DeployEvidence, DeployId, DeployRoute, Qualifier};

/// How a stack is deployed, and which inputs of that deploy are unknown.
///
/// For `docker --context prod stack deploy --prune -c stack.yml shop`, the [`StackDefinition`] has the name and the
/// file. Here, `method` has `--prune`, and `routes` has the context `prod`.
///
/// The two are separate because users of the library can construct a [`StackDefinition`], so a new field would break
/// their code. A `Project` keeps them in two lists with the same indexes.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct DeployFacts {
    pub(crate) id: DeployId,
    /// What its label adds to its name, if another deploy has that name too.
    pub(crate) qualifier: Option<Qualifier>,
    /// The words that tell it from those deploys, such as `prod, scripts`. A command line can select it by them.
    pub(crate) keywords: Option<String>,
    /// Its entry in the settings.
    pub(crate) entry: Option<ListedEntry>,
    pub(crate) evidence: DeployEvidence,
    /// The one-based line of the comment in the last stack file that describes the deploy.
    pub(crate) comment: Option<usize>,
    /// The unknown inputs of the deploy. Empty for an entry without a command, unless discovery is off.
    pub(crate) unknown: UnknownDeployInputs,
    /// Whether the deploy merges the files that the repository lacks only if they exist.
    pub(crate) lacks_only_optional_files: bool,
    /// Whether its `unknown.steps` are those of a command that is only guessed to deploy these files.
    pub(crate) has_guessed_steps: bool,
    /// For a stack of the settings, whether `deployed-with` would remove the doubts about what Docker gets.
    pub(crate) is_settled_by_tool: bool,
    /// The tool, its flags and the variables that it sets.
    pub(crate) method: DeployMethod,
    /// The ways in which the stack is deployed. Empty if no deploy was found.
    pub(crate) routes: Vec<DeployRoute>,
    /// For a stack of the settings, the env files that its deploy command sources.
    pub(crate) sourced: Vec<String>,
    /// The names of the files in which the stack is saved on its way to Docker.
    pub(crate) saved_as: Vec<String>,
    /// The files that Compose pulls into the stack with `extends` or `include`.
    pub(crate) parts: BTreeSet<String>,
}

/// The keys of a `[[stacks]]` entry that say how its stack is deployed.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct ListedEntry {
    /// The absolute directory in which its paths start.
    pub(crate) folder: PathBuf,
    pub(crate) deploy: StackDeploySettings,
}

/// A stack, or a candidate for one, while discovery is still working on it.
///
/// It pairs a [`StackDefinition`] with its [`DeployFacts`], and adds two fields that only discovery needs. For
/// `sed s/__TAG__/1/ stack.yml | docker stack deploy -c - shop`, `processing` has the `sed` command, from which a
/// later stage learns that `__TAG__` is replaced. A `Project` keeps only `stack` and `facts`.
#[derive(Clone, Debug, Default)]
pub(crate) struct DiscoveredStack {
    pub(crate) stack: StackDefinition,
    pub(crate) facts: DeployFacts,
    /// The programs and files through which the stack files reach Docker.
    pub(crate) processing: OutputProcessing,
    /// The commands of scripts that give the files to Docker.
    pub(crate) commands: Vec<CommandVariables>,
}

impl DiscoveredStack {
    /// Whether it is an entry of the settings to which `deployed-with` applies.
    pub(crate) fn states_tool(&self) -> bool {
        self.facts.entry.as_ref().is_some_and(|it| it.deploy.tool.is_some())
    }
}

impl From<StackDefinition> for DiscoveredStack {
    fn from(stack: StackDefinition) -> Self {
        Self { stack, ..Self::default() }
    }
}

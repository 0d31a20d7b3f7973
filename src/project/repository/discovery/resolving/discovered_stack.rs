//! A candidate for a stack, which the later steps choose and complete.

use swarm_plan_core::stack::environment::DeployTimeVariables;

use crate::repository::discovery::base::deploy_facts::DeployFacts;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::shell::OutputProcessing;

/// A stack, or a candidate for one, while discovery is still working on it.
///
/// It pairs a [`StackDefinition`] with its [`DeployFacts`], and adds two fields that only discovery needs. For
/// `sed s/__TAG__/1/ stack.yml | docker stack deploy -c - shop`, `processing` has the `sed` command, from which a
/// later stage learns that `__TAG__` is replaced. A `Project` keeps only `stack` and `facts`.
#[derive(Clone, Debug, Default)]
pub struct DiscoveredStack {
    pub stack: StackDefinition,
    pub facts: DeployFacts,
    /// The programs and files through which the stack files reach Docker.
    pub(crate) processing: OutputProcessing,
    /// The commands of scripts that give the files to Docker.
    pub commands: Vec<CommandVariables>,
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

/// The variables that one way to a deploy command gives it.
#[derive(Clone, Debug, PartialEq)]
pub struct CommandVariables {
    pub path: String,
    /// The one-based line of the command.
    pub line: usize,
    pub env_files: Vec<String>,
    pub given: DeployTimeVariables,
    /// Whether a command that was not understood may give it more.
    pub(crate) is_opaque: bool,
}

impl CommandVariables {
    /// Whether the command might get a variable. `env_file` is the file that assigns it, if one does.
    pub fn may_have(&self, name: &str, env_file: Option<&String>) -> bool {
        self.is_opaque
            || self.given.holds(name)
            || env_file.is_some_and(|it| self.env_files.contains(it))
    }
}

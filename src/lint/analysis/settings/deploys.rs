//! The settings that say how stacks are deployed and checked.

use std::collections::BTreeMap;

use swarm_plan_core::value::client::DockerClient;

use crate::analysis::settings::PlaceholderPattern;
use crate::deploy_tools::{DeployFlags, Tool};

/// In the name and the paths of an entry, stands for a part of each file that matches.
pub const WILDCARD: char = '*';

/// The keys of a settings file about its deploys.
#[derive(Clone, Debug, Default)]
pub struct DeploySettings {
    /// Whether the file has `discover = false`.
    pub lists_all_stacks: bool,
    /// The text in stack files that is replaced before the deploy.
    pub placeholders: Vec<PlaceholderPattern>,
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    /// Whether images are looked up in their registries; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The report whose findings `check` accepts, relative to the directory of the settings file.
    pub baseline: Option<String>,
    /// The Docker CLI that deploys.
    pub client: Option<DockerClient>,
    /// The tool that deploys all stacks.
    pub tool: Option<Tool>,
    /// The entries of `[[stacks]]`, in the order of the file.
    pub stacks: Vec<StackDeploySettings>,
}

/// How the stack of an entry of `[[stacks]]` is deployed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StackDeploySettings {
    pub tool: Option<Tool>,
    /// The inventory, relative to the directory of the settings file. Empty for none.
    pub nodes: Option<String>,
    /// The values that the deploy exports.
    pub variables: BTreeMap<String, String>,
    pub flags: DeployFlags,
    /// The program that changes the files before Docker reads them.
    pub rewritten_by: Option<String>,
    /// Whether unknown inputs count as absent. Without the key, that depends on what deploys the stack.
    pub strict: Option<bool>,
    /// The files that are missing or empty until the deploy, relative to the directory of the settings file.
    pub given_files: Vec<String>,
}

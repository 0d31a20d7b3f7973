//! The settings that say how stacks are deployed and checked. Released types do not show them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::clean;

use crate::deployers::{Flags, Tool};

/// The keys of a settings file about its deploys.
#[derive(Clone, Debug, Default)]
pub(crate) struct DeploySettings {
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    /// Whether images are looked up in their registries; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The report whose findings `check` accepts, relative to the directory of the settings file.
    pub baseline: Option<String>,
    /// The tool that deploys all stacks.
    pub tool: Option<Tool>,
    /// The entries of `[[stacks]]`, by their names and files.
    pub stacks: Vec<(String, Vec<String>, StackDeploy)>,
}

/// How the stack of an entry of `[[stacks]]` is deployed.
#[derive(Clone, Debug, Default)]
pub(crate) struct StackDeploy {
    pub tool: Option<Tool>,
    /// The inventory, relative to the directory of the settings file. Empty for none.
    pub nodes: Option<String>,
    /// The values that the deploy exports.
    pub variables: BTreeMap<String, String>,
    pub flags: Flags,
}

impl DeploySettings {
    /// Returns the entry of a stack. Of several with its name, that with its absolute `files` wins.
    pub(crate) fn of_stack(
        &self,
        name: &str,
        files: &[PathBuf],
        folder: &Path,
    ) -> Option<&StackDeploy> {
        let mut named = self.stacks.iter().filter(|it| it.0 == name);
        let has_files = |listed: &[String]| {
            listed.iter().map(|it| clean(&folder.join(it))).eq(files.iter().cloned())
        };
        named.clone().find(|it| has_files(&it.1)).or_else(|| named.next()).map(|it| &it.2)
    }
}

//! Describes a stack: its name, its files, and what deploys it.

use std::path::PathBuf;

use serde::Serialize;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::discovery::{DeployEvidence, Origin};

/// The name and the inputs of a stack. Paths are in the form that the user sees.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct StackDescription {
    pub name: String,
    /// The stack files, in the order in which Docker merges them.
    pub files: Vec<String>,
    /// Files with `NAME=value` lines for its variables.
    pub env_files: Vec<String>,
    /// Variables that get their values during the deploy.
    pub given: Vec<String>,
    /// The location of its deploy command, such as `deployed by Makefile:12`.
    pub from: String,
}

/// Returns the description of a stack in reports.
pub(crate) fn describe(deploy: &StackDeploy) -> StackDescription {
    let shown = |path: &PathBuf| path.display().to_string();
    StackDescription {
        name: deploy.stack_name(),
        files: deploy.source.files.iter().map(shown).collect(),
        env_files: deploy.all_env_files().map(shown).collect(),
        given: deploy.source.deploy_time_variables.names.iter().cloned().collect(),
        from: origin_in_words(deploy),
    }
}

/// Says how the stack was found, such as `deployed by Makefile:12`.
fn origin_in_words(deploy: &StackDeploy) -> String {
    match &deploy.source.origin {
        None => "named by the user".to_owned(),
        // No deploy was found, but a comment on this line of the last stack file may describe one.
        Some(Origin::Look) => match deploy.source.files.last().zip(deploy.source.comment) {
            Some((file, line)) => format!("described in {}:{line}", file.display()),
            None => "looks like a stack".to_owned(),
        },
        // A deploy command or a deploy tool's entry names the files. The evidence says whether it deploys them, is only
        // documented, or leaves that in doubt.
        Some(Origin::Deployed { path, line }) => match deploy.source.evidence {
            DeployEvidence::Deployed => format!("deployed by {path}:{line}"),
            DeployEvidence::Described => format!("described in {path}:{line}"),
            DeployEvidence::Resembles => {
                format!("looks like a stack, and is named in {path}:{line}")
            }
        },
        Some(Origin::Settings { path, line }) => format!("listed in {path}:{line}"),
    }
}

//! Describes a stack: its name, its files, and what deploys it.

use std::path::PathBuf;

use crate::deploy::StackDeploy;
use crate::output::StackDescription;
use crate::repository::discovery::{DeployEvidence, Origin};

impl StackDeploy {
    /// The description of the stack in reports.
    pub(crate) fn about(&self) -> StackDescription {
        let shown = |path: &PathBuf| path.display().to_string();
        StackDescription {
            name: self.stack_name(),
            files: self.source.files.iter().map(shown).collect(),
            env_files: self.all_env_files().map(shown).collect(),
            given: self.source.deploy_time_variables.names.iter().cloned().collect(),
            from: self.origin_in_words(),
        }
    }

    /// Says how the stack was found, such as `deployed by Makefile:12`.
    fn origin_in_words(&self) -> String {
        match &self.source.origin {
            None => "named by the user".to_owned(),
            Some(Origin::Look) => match self.source.files.last().zip(self.source.comment) {
                Some((file, line)) => format!("described in {}:{line}", file.display()),
                None => "looks like a stack".to_owned(),
            },
            Some(Origin::Deployed { path, line }) => match self.source.evidence {
                DeployEvidence::Deployed => format!("deployed by {path}:{line}"),
                DeployEvidence::Described => format!("described in {path}:{line}"),
                DeployEvidence::Resembles => {
                    format!("looks like a stack, and is named in {path}:{line}")
                }
            },
            Some(Origin::Settings { path, line }) => format!("listed in {path}:{line}"),
        }
    }
}

//! Decides which value `$PWD` has in a deploy.
//!
//! A script that runs `cd web` before it deploys gives Docker that directory, wherever swarm-plan runs.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::stack::environment::Environment;

use crate::deploy::{DeploySource, StackDeploy, full_path};
use crate::repository::disk::normalize_path;

const VARIABLE: &str = "PWD";

/// The directory in which the deploy command runs.
pub(super) enum WorkingDirectory {
    /// The user deploys from here, as with `--strict`, `--live` or `-c`.
    OfProcess,
    Known(PathBuf),
    Unknown,
}

impl StackDeploy {
    /// Returns the absolute directory in which its deploy commands run, unless that is the current one.
    pub fn other_working_directory(&self) -> Option<PathBuf> {
        match WorkingDirectory::of_commands(&self.source) {
            WorkingDirectory::Known(path) if path != full_path(Path::new(".")) => Some(path),
            _ => None,
        }
    }
}

impl WorkingDirectory {
    pub(super) fn of(deploy: &StackDeploy) -> Self {
        let StackDeploy { source, options, swarm } = deploy;
        let is_deployed_here = source.origin.is_none()
            || options.has_known_inputs
            || options.strict
            || options.is_for_running_swarm
            || swarm.live.is_some();
        if is_deployed_here {
            return Self::OfProcess;
        }
        Self::of_commands(source)
    }

    /// Returns the directory that the deploy commands of a repository run in.
    fn of_commands(source: &DeploySource) -> Self {
        let mut directories = source.routes.iter().map(|it| it.directory.as_ref());
        match directories.next().flatten() {
            Some(first) if directories.all(|it| it == Some(first)) => {
                Self::Known(normalize_path(&source.root.join(first)))
            }
            _ => Self::Unknown,
        }
    }

    /// Whether a text might use the variable.
    pub(super) fn is_mentioned_in(text: &str) -> bool {
        text.contains(VARIABLE)
    }

    /// Returns `environment` with this value for the variable.
    pub(super) fn apply_to(&self, environment: Environment) -> Environment {
        let without = || environment.with_unknown_values(&BTreeSet::from([VARIABLE.to_owned()]));
        match self {
            Self::OfProcess => environment,
            Self::Known(path) => {
                let value = path.to_string_lossy().into_owned();
                without().with_defaults(&BTreeMap::from([(VARIABLE.to_owned(), value)]))
            }
            Self::Unknown => without(),
        }
    }
}

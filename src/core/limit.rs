//! A limit that can hide a stack, a deploy or an error is a [`Limit`]. Code applies it through [`ExceededLimits`], which
//! remembers that it was exceeded, so that the report names it under "Not checked".
//!
//! A limit that only shortens a list for display, or that makes a value unknown, is a plain constant.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// A limit on how much of an input is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Limit {
    /// The work for one script, in about the bytes that it copies. That is about 100,000 commands. Beyond it, only
    /// single-line deploy commands without variables are recognized.
    ScriptWork,
    /// The paths through a script that are followed at once.
    ScriptPaths,
    /// The depth of scripts that call each other.
    CallDepth,
    /// The possible working directories of a command.
    Directories,
    /// The env files that one path, such as `customers/$1.env`, stands for.
    EnvFiles,
    /// The calls of a reusable workflow or a composite action.
    WorkflowCalls,
    /// The rows of a matrix of GitHub.
    MatrixRows,
    /// The runs of one job, task, target or command with different values.
    Repetitions,
    /// The combinations of files that one deploy command stands for.
    FileCombinations,
    /// The versions of a generated stack file, for one deploy command.
    FileVersions,
    /// The mounts of a service, and the paths in its settings that are compared with them.
    ServicePaths,
    /// The published ports of a service that are compared with those that its program listens on.
    PublishedPorts,
    /// The constraints of a service that are compared with each other.
    Constraints,
    /// The hostnames in one value.
    Hostnames,
    /// The hostnames in all settings of a stack.
    Calls,
    /// The labels, flags or variables of one service that are read for Traefik.
    TraefikSettings,
    /// The routers of one host that are compared with each other.
    RoutersOfHost,
    /// The instances of Traefik in a swarm.
    Proxies,
    /// The tasks of a swarm whose updates the rules simulate.
    UpdatedTasks,
}

impl Limit {
    /// Returns the value of the limit: how many of its things, such as the rows of a matrix, are checked. These caps
    /// bound the work on a huge input.
    pub const fn most(self) -> usize {
        match self {
            Self::CallDepth | Self::Proxies => 8,
            Self::ScriptPaths => 16,
            Self::RoutersOfHost => 64,
            Self::ServicePaths => 100,
            Self::PublishedPorts | Self::Hostnames => 256,
            Self::MatrixRows => 300,
            Self::Constraints => 500,
            Self::Directories
            | Self::EnvFiles
            | Self::WorkflowCalls
            | Self::Repetitions
            | Self::FileCombinations
            | Self::FileVersions => 1_000,
            Self::TraefikSettings => 4_000,
            Self::UpdatedTasks => 20_000,
            Self::Calls => 200_000,
            // This one counts units of work, each about one byte that is copied.
            Self::ScriptWork => 32 << 20,
        }
    }

    /// Whether it cuts a list that has a deploy for each item, so that whole stacks are probably missing.
    pub fn hides_stacks(self) -> bool {
        matches!(
            self,
            Self::EnvFiles
                | Self::WorkflowCalls
                | Self::MatrixRows
                | Self::Repetitions
                | Self::FileCombinations
                | Self::FileVersions
        )
    }
}

/// Says why a part of a file was not checked. The text follows the name of that file.
impl fmt::Display for Limit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let things = match self {
            Self::ScriptWork => {
                return f
                    .write_str("it is too long to follow, so only plain deploy commands are read");
            }
            Self::ScriptPaths => {
                return f.write_str(
                    "this line can deploy more combinations of files than are followed",
                );
            }
            Self::FileVersions => {
                return f.write_str(
                    "this line deploys more versions of a generated file than are followed",
                );
            }
            Self::CallDepth => "levels of scripts that call each other",
            Self::Directories => "working directories",
            Self::EnvFiles => "env files",
            Self::WorkflowCalls => "calls of a workflow",
            Self::MatrixRows => "rows of a matrix",
            Self::Repetitions => "repetitions of a job or a command",
            Self::FileCombinations => "combinations of stack files",
            Self::ServicePaths => "paths and mounts of a service",
            Self::PublishedPorts => "published ports of a service",
            Self::Constraints => "constraints of a service",
            Self::Hostnames => "hostnames in one value",
            Self::Calls => "hostnames in a stack",
            Self::TraefikSettings => "settings of a service for Traefik",
            Self::RoutersOfHost => "routers of one host",
            Self::Proxies => "instances of Traefik",
            Self::UpdatedTasks => "tasks when it simulates updates",
        };
        write!(f, "swarm-plan stops at {} {things}", self.most())
    }
}

/// The limits that one script or stack has exceeded. Its clones share them.
#[derive(Clone, Debug, Default)]
pub struct ExceededLimits(Arc<Mutex<BTreeSet<Limit>>>);

impl ExceededLimits {
    /// Records that a limit has cut something off.
    pub fn record(&self, limit: Limit) {
        self.locked().insert(limit);
    }

    /// Returns whether `count` things are within a limit, and records the limit otherwise.
    pub fn allows(&self, limit: Limit, count: usize) -> bool {
        let is_within = count <= limit.most();
        if !is_within {
            self.record(limit);
        }
        is_within
    }

    /// Returns the `items` up to a limit, and records the limit if the caller asks for another one that exists.
    pub fn take<I: IntoIterator>(
        &self,
        limit: Limit,
        items: I,
    ) -> impl Iterator<Item = I::Item> + use<I> {
        let exceeded_limits = self.clone();
        let counted = items.into_iter().zip(1..);
        counted.map_while(move |(item, count)| exceeded_limits.allows(limit, count).then_some(item))
    }

    /// Returns the limits that were recorded.
    pub fn all(&self) -> Vec<Limit> {
        self.locked().iter().copied().collect()
    }

    fn locked(&self) -> MutexGuard<'_, BTreeSet<Limit>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::{ExceededLimits, Limit};

    #[test]
    fn only_an_item_beyond_the_limit_is_a_cut() {
        let exceeded_limits = ExceededLimits::default();
        assert_eq!(exceeded_limits.take(Limit::Proxies, 0..8).count(), 8);
        assert_eq!(exceeded_limits.all(), []);

        assert_eq!(exceeded_limits.take(Limit::Proxies, 0..9).count(), 8);
        assert_eq!(exceeded_limits.all(), [Limit::Proxies]);
    }
}

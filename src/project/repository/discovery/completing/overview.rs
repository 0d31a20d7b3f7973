//! What discovery keeps of a repository, so that a changed file can be traced to its deploys.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::repository::discovery::base::purpose::PathPurposes;
use crate::repository::discovery::interpreting::script_reads::ScriptReads;
use crate::repository::discovery::resolving::deploy_gap::DeployGap;

/// The files and the unresolved deploys of a repository. Paths are relative to its root.
#[derive(Debug, Default)]
pub struct RepositoryOverview {
    /// All paths, sorted.
    pub files: Arc<[String]>,
    /// The texts of the scripts and pipelines, by their paths.
    pub scripts: BTreeMap<String, String>,
    pub script_reads: Arc<ScriptReads>,
    pub gaps: Vec<DeployGap>,
    pub purposes: PathPurposes,
}

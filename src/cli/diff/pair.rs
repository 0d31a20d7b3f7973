//! The two sides of one stack.

use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_lint::analysis::gaps::Gaps;
use swarm_plan_project::change::swarm_values::RealSwarm;
use swarm_plan_project::change::{LooseFinding, StackImpact};
use swarm_plan_project::deploy::{SharedFileSource, StackDeploy, Workspace};

use crate::output::DeployLikelihood;

/// One stack, before and after.
pub(super) struct StackPair {
    pub old: OldSideSource,
    /// `None` if the stack is gone.
    pub new: Option<StackDeploy>,
    /// The files of the new side.
    pub workspace: Workspace,
    /// Its new findings and lost inputs, if the old side is a revision.
    pub impact: Option<StackImpact>,
    /// The values from outside Git that are taken to be the same on both sides.
    pub assumed: Gaps,
}

impl StackPair {
    /// Returns a pair of which no report is known.
    pub(super) fn new(old: OldSideSource, new: Option<StackDeploy>) -> Self {
        Self { old, new, workspace: Workspace::disk(), impact: None, assumed: Gaps::default() }
    }

    /// Whether the change edits something that the stack uses, or might have.
    pub(super) fn is_touched(&self) -> bool {
        self.impact.as_ref().is_none_or(|it| it.is_touched)
    }
}

/// The part of a change that belongs to none of today's stacks.
#[derive(Default)]
pub(super) struct UnattributedChange {
    pub gaps: Gaps,
    /// The changed files that look like stack files, but that no known command deploys.
    pub skipped: Vec<(StackPair, DeployLikelihood)>,
    pub findings: Vec<LooseFinding>,
}

/// The source of the old side.
#[derive(Clone)]
pub(super) enum OldSideSource {
    /// A stack file on the disk.
    File(PathBuf),
    /// The revision `name`; `deploy` is `None` if it does not have the stack.
    Revision { deploy: Option<Box<StackDeploy>>, files: SharedFileSource, name: String },
    /// A saved swarm and its file.
    Snapshot(Arc<Snapshot>, PathBuf),
    /// A running swarm: the replies of its manager as a report may show them, and its state.
    Live(Arc<Snapshot>, Arc<RealSwarm>),
}

impl OldSideSource {
    /// Returns its name in reports.
    pub(super) fn name(&self) -> String {
        match self {
            Self::File(path) | Self::Snapshot(_, path) => path.display().to_string(),
            Self::Revision { name, .. } => name.clone(),
            Self::Live(snapshot, _) => snapshot.source.clone(),
        }
    }
}

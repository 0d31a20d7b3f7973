//! The two sides of one stack.

use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::cluster::snapshot::Snapshot;

use crate::analysis::not_checked::NotChecked;
use crate::change::{LooseFinding, SkippedEdits, StackImpact};
use crate::cli::diff::arguments::Arguments;
use crate::deploy::{SharedFileSource, StackDeploy, Workspace};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::Stops;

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
    pub assumed: NotChecked,
}

impl StackPair {
    /// Returns a pair of which no report is known.
    pub(super) fn new(old: OldSideSource, new: Option<StackDeploy>) -> Self {
        Self {
            old,
            new,
            workspace: Workspace::disk(),
            impact: None,
            assumed: NotChecked::default(),
        }
    }

    /// Whether the command passes if Docker refuses the new side, because the change adds nothing that fails.
    pub(super) fn is_refusal_excused(&self, args: &Arguments) -> bool {
        let fails = |it: &Finding| it.fails_deploy() || args.fails_on(it.severity);
        let stops = |it: &Finding| it.stops == Stops::Deploy && it.severity >= Severity::Warning;
        let is_added = |it: &Finding| it.is_new() && (fails(it) || stops(it));
        args.new && self.impact.as_ref().is_some_and(|it| !it.findings.iter().any(is_added))
    }
}

/// The part of a change that belongs to none of today's stacks.
#[derive(Default)]
pub(super) struct UnattributedChange {
    pub gaps: NotChecked,
    /// Those of the gaps that have nothing to do with the change.
    pub unchanged_gaps: NotChecked,
    pub edits: Vec<SkippedEdits>,
    pub findings: Vec<LooseFinding>,
}

/// The source of the old side.
#[derive(Clone)]
pub(super) enum OldSideSource {
    /// A stack file on the disk.
    File(PathBuf),
    /// The revision `name`; `deploy` is `None` if it does not have the stack.
    Revision {
        deploy: Option<Box<StackDeploy>>,
        files: SharedFileSource,
        name: String,
    },
    /// A saved swarm and its file.
    Snapshot(Arc<Snapshot>, PathBuf),
    Live(Arc<Snapshot>),
}

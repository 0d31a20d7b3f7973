//! The comparison of a stack with an earlier state, as `diff` and the editor's lenses get it.

use std::collections::BTreeMap;
use std::ops::Deref;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_project::change::settings::WrittenStack;

use crate::review::diff_review::DiffReview;
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::stack_diagnostics::StackDiagnostics;

/// A diff with everything that is needed to print it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Comparison<'a> {
    pub diff: &'a Diff<'a>,
    /// The simulation of the deploy, if the nodes are known.
    pub plan: Option<&'a Plan<'a>>,
    /// The source files of the new stack.
    pub sources: &'a Sources,
    /// The stacks whose secrets must be masked, or `None` with `--show-secrets`.
    pub hidden: Option<&'a [StackDiagnostics<'a>]>,
}

/// The stack as it is written on both sides. A swarm has no files, so it has no old version.
#[derive(Clone, Debug, Default)]
pub(crate) struct WrittenVersions {
    pub old: Option<WrittenStack>,
    pub new: Option<WrittenStack>,
}

/// The comparison of a stack whose new files Docker cannot load.
pub(crate) struct RejectedComparison<Effects> {
    /// The findings that the change adds, or else the old mistakes. The secrets of both versions are masked.
    pub findings: Vec<ReportedFinding>,
    /// Docker's error, if no finding explains it.
    pub unexplained: Option<(ProblemAssessment, String)>,
    pub written: WrittenVersions,
    /// What the edits would do if Docker accepted them, in the words of the report. Empty unless it rejects the old files too.
    pub effects: Effects,
    /// Another reason for which Docker rejected the old files, if the change removes one.
    pub fixed_error: Option<String>,
    /// The files of the new version.
    pub sources: Sources,
    pub mask: Mask,
    pub stand_ins: StandIns,
    /// The name of the old side.
    pub old_name: String,
}

/// The outcome of a deploy as `diff` shows it.
#[derive(Clone, Copy)]
pub(crate) struct ReviewedComparison<'a> {
    pub comparison: Comparison<'a>,
    pub review: &'a DiffReview<'a>,
}

impl<'a> Deref for ReviewedComparison<'a> {
    type Target = Comparison<'a>;

    fn deref(&self) -> &Self::Target {
        &self.comparison
    }
}

impl ReviewedComparison<'_> {
    /// Returns what the errors break, by the name of the service in the swarm. The simulation assumes that tasks work.
    pub(crate) fn broken(&self) -> BTreeMap<String, DisprovedPart> {
        let mut broken = BTreeMap::new();
        for finding in &self.review.status_findings {
            let spec = finding.service.as_ref().and_then(|it| self.diff.specs.services.get(it));
            if let Some((spec, part)) = spec.zip(finding.broken()) {
                let worst = broken.entry(spec.name.clone()).or_insert(part);
                *worst = part.max(*worst);
            }
        }
        broken
    }

    /// Returns the names of the services whose tasks the deploy replaces.
    pub(crate) fn restarting_services(&self) -> impl Iterator<Item = &str> {
        let services = self.diff.changes().filter(|it| it.object == Object::Service);
        services.filter(|it| it.outcome == Outcome::Restart).map(|it| it.name.as_str())
    }
}

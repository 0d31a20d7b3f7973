//! The findings and unknown inputs that are reported together with a comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::sync::Arc;

use swarm_plan_core::plan::Plan;
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::source::Sources;
use swarm_plan_core::value::shared_paths::SharedPaths;
use swarm_plan_lint::analysis::not_checked::{GapKind, NotChecked};
use swarm_plan_lint::analysis::verdict::ProblemAssessment;
use swarm_plan_lint::behavior::calls::stale::StaleCall;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::behavior::traefik::route_change::RouteChange;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::masking::mask::Mask;
use swarm_plan_lint::rules::advice::ObjectNames;
use swarm_plan_lint::rules::framework::change::UnshownEdit;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::change::config_edit::ConfigEdit;
use swarm_plan_project::change::old_values::OldValues;
use swarm_plan_project::change::settings::WrittenStack;
use swarm_plan_project::deploy::ChangedVariable;
use swarm_plan_project::deploy::outside_values::ReleaseVariable;

use crate::review::connections::Connections;
use crate::review::objects::{ExternalObject, ReplacedContent};
use crate::review::order::SafeDeployOrder;
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::single_points::SinglePoints;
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

/// The parts of an outcome for which [`Comparison`] has no fields.
#[derive(Clone, Default)]
pub(crate) struct DiffReview<'a> {
    /// The label of the deploy, which replaces the name of the stack in text.
    pub label: Option<String>,
    /// The values that the change gives to variables in env files.
    pub variables: Vec<ChangedVariable>,
    /// The running values of variables that commits explain, which are shown in place of their hashes.
    pub old_values: OldValues,
    /// The variables that can restart services besides the edits. Empty if the old side is a swarm, which has their values.
    pub release_variables: BTreeSet<ReleaseVariable>,
    /// Whether one of those services mounts a file that has changed.
    pub has_mounted_edit: bool,
    /// The findings of the deploy, each with its weight in the verdict.
    pub status_findings: Vec<ReportedFinding>,
    /// The failure of the deploy, if no finding explains it.
    pub unexplained: Option<ProblemAssessment>,
    /// Why an image changes although the file does not, by the name of the service in the swarm.
    pub image_reasons: BTreeMap<String, &'static str>,
    /// The sentence about the changed init scripts that will not run, by the name of the service in the swarm.
    pub init_script_notes: BTreeMap<String, String>,
    pub old_side: OldSideKind,
    pub old_specs: OldSpecs,
    /// Whether Docker rejects the base of the change, but not the new version.
    pub fixes_rejection: bool,
    /// Why it rejects the base. The secrets of that base are already masked.
    pub fixed_error: Option<String>,
    /// The sentence that names the compared commit, if that is not the base of the change.
    pub base_note: Option<String>,
    /// The sentences that say that the deploy undoes the last one, or is older than it.
    pub revert_notes: Vec<String>,
    /// Whether the old side has the same files, so that the change is not the cause of any problem.
    pub is_untouched: bool,
    pub object_names: ObjectNames,
    pub stand_ins: StandIns,
    /// Whether the name of the stack is a guess that no swarm confirms.
    pub is_name_guessed: bool,
    /// Sentences about the findings that comments ignore without naming them. Secrets are not masked yet.
    pub asides: Vec<String>,
    pub not_checked: NotChecked,
    pub external_objects: BTreeMap<(GapKind, String), ExternalObject>,
    /// The variables that the old files don't need.
    pub new_variables: BTreeSet<String>,
    pub replaced_contents: Vec<ReplacedContent>,
    /// The edits of the configs that keep their names, by those names.
    pub config_edits: BTreeMap<String, ConfigEdit>,
    pub written: WrittenVersions,
    /// Their secrets are not fully masked yet.
    pub unshown_edits: Vec<UnshownEdit>,

    /// Those of the stack alone, if the report is a page.
    pub single_points: Option<SinglePoints>,
    pub connections: Connections,
    pub order: SafeDeployOrder<'a>,
    /// What the deploy does to the routes of Traefik. Secrets are not masked yet.
    pub routes: Vec<RouteChange>,
    /// The calls of old tasks that fail until the update ends.
    pub stale_calls: Vec<StaleCall>,
    /// The swarm that suggested commands reach.
    pub swarm: Arc<SwarmSelection>,
    /// The directories that all nodes mount.
    pub shared_paths: SharedPaths,
}

/// The source of the state that the new files are compared with.
#[derive(Clone, Debug, Default)]
pub(crate) enum OldSideKind {
    /// A swarm, a snapshot or files outside Git.
    #[default]
    Given,
    /// A Git revision, with the `gaps` that were not checked before the change either.
    Revision { gaps: NotChecked },
}

/// How far the specs of the old side can be trusted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum OldSpecs {
    #[default]
    Exact,
    /// Docker rejects the old stack files, and their valid parts are assumed to run.
    FromValidParts,
    /// Docker cannot load the old stack files, so all services count as new.
    Unavailable,
}

impl DiffReview<'_> {
    /// Whether the old side is a Git revision.
    pub(crate) fn compares_with_revision(&self) -> bool {
        matches!(self.old_side, OldSideKind::Revision { .. })
    }

    /// Returns the keys of the services whose new tasks get a node, but do not work.
    pub(crate) fn failing_services(&self) -> impl Iterator<Item = &str> {
        let stopping = self.status_findings.iter().filter(|it| {
            it.fails_deploy && it.stops == FailureScope::Tasks && !it.is_of_placement()
        });
        stopping.filter_map(|it| it.service.as_deref())
    }
}

/// The comparison of a stack whose new files Docker cannot load.
pub(crate) struct RejectedComparison<Effects> {
    /// The findings that the change adds, or else the old mistakes.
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

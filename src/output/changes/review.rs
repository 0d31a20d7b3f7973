//! The findings and unknown inputs that are reported together with a comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;
use std::sync::Arc;

use swarm_plan_core::source::Span;

use crate::analysis::not_checked::{GapKind, NotChecked};
use crate::analysis::outcome::{self, DeployStatus};
use crate::analysis::partial::findings_of_diff;
use crate::deploy::ChangedVariable;
use crate::deploy_tools::command::SwarmSelection;
use crate::masking::mask::Mask;
use crate::models::traefik::route_change::RouteChange;
use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::headline::Headline;
use crate::output::changes::{Comparison, DraftEdits, problem};
use crate::output::views::order::SafeDeployOrder;
use crate::output::views::outside_inputs::ExternalObject;
use crate::output::views::status_findings;
use crate::output::{Connections, ReportedFinding};
use crate::rules::framework::change::UnshownEdit;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Stops;

/// The parts of an outcome for which [`Comparison`] has no fields.
#[derive(Clone, Debug, Default)]
pub(crate) struct DiffReview {
    /// The label of the deploy, which replaces the name of the stack in text.
    pub label: Option<String>,
    /// The part of the label that tells the deploy from others of the same name.
    pub qualifier: Option<String>,
    /// The values that the change gives to variables in env files.
    pub variables: Vec<ChangedVariable>,
    /// The findings that affect the verdict, errors first.
    pub concerns: Vec<ReportedFinding>,
    /// Why an image changes although the file does not, by the name of the service in the swarm.
    pub image_reasons: BTreeMap<String, &'static str>,
    /// Whether Docker refuses the old stack files, so that all services count as new.
    pub is_old_refused: bool,
    /// The edits, if it does.
    pub draft_edits: DraftEdits,
    /// Whether Docker rejects the base of the change, but not the new version.
    pub fixes_rejection: bool,
    /// Whether the old side has the same files, so that the change is not the cause of any problem.
    pub is_untouched: bool,
    /// Whether all that keeps the deploy from succeeding did so before the change.
    pub has_only_old_failures: bool,
    /// Whether only services that are already down keep it from succeeding, and `--new` excuses them.
    pub has_only_excused_outage: bool,
    /// Whether other stacks may use one of the stack files.
    pub shares_files: bool,
    /// The level of `--fail-on`, if the change adds a finding of at least that level.
    pub adds_too_much: Option<Severity>,
    /// Whether the inventory has a part that was not understood, so that the plan is not certain.
    pub is_inventory_half_read: bool,
    /// Whether the name of the stack is a guess that no swarm confirms.
    pub is_name_guessed: bool,
    /// Sentences about harms that leave the sign alone. Secrets are not masked yet.
    pub asides: Vec<String>,
    pub not_checked: NotChecked,
    /// What was not checked before the change either; `None` unless the old side is a revision.
    pub old_gaps: Option<NotChecked>,
    pub external_objects: BTreeMap<(GapKind, String), ExternalObject>,
    /// The variables and placeholders in the names of the images.
    pub image_variables: BTreeSet<String>,
    /// The variables whose default applies, by the location of each use.
    pub defaults_in_use: BTreeMap<Span, String>,
    /// The keys of the services that a first constraint might move away from their data.
    pub newly_pinned: BTreeSet<String>,
    /// Their secrets are not fully masked yet.
    pub unshown_edits: Vec<UnshownEdit>,

    pub connections: Connections,
    pub order: SafeDeployOrder,
    /// What the deploy does to the routes of Traefik. Secrets are not masked yet.
    pub routes: Vec<RouteChange>,
    /// The swarm that suggested commands reach.
    pub swarm: Arc<SwarmSelection>,
}

impl DiffReview {
    /// Returns the keys of the services whose new tasks get a node, but do not work.
    pub(crate) fn failing_services(&self) -> impl Iterator<Item = &str> {
        let stopping = self
            .concerns
            .iter()
            .filter(|it| it.breaks && it.stops == Stops::Tasks && !it.is_of_placement());
        stopping.filter_map(|it| it.service.as_deref())
    }

    /// Returns what follows from a comparison alone.
    pub(super) fn of(it: &Comparison) -> Self {
        Self {
            concerns: status_findings::of_findings(
                findings_of_diff(it.diff, it.sources),
                it.sources,
            ),
            ..Self::default()
        }
    }
}

/// What an overview says about a stack whose files Docker refuses.
#[derive(Debug)]
pub(crate) struct RejectionSummary {
    /// The first mistake, followed by the other findings that the change adds.
    pub findings: Vec<ReportedFinding>,
    /// Takes the place of the first mistake if no finding has it.
    pub dockers_error: Option<String>,
    pub is_untouched: bool,
    /// The edits, if Docker also refuses the old version.
    pub draft_edits: DraftEdits,
}

/// The outcome of a deploy as `diff` shows it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ReviewedComparison<'a> {
    pub comparison: Comparison<'a>,
    pub review: &'a DiffReview,
}

impl<'a> Deref for ReviewedComparison<'a> {
    type Target = Comparison<'a>;

    fn deref(&self) -> &Self::Target {
        &self.comparison
    }
}

impl ReviewedComparison<'_> {
    pub(crate) fn sign(&self) -> DeployStatus {
        let concerns = self.review.concerns.iter().map(ReportedFinding::sign);
        let doubted = self.review.concerns.iter().filter_map(|it| it.doubted_service.as_deref());
        let is_half_read = self.review.is_inventory_half_read;
        let plan = self.plan.filter(|it| !is_half_read && !outcome::fails_only_for(it, doubted));
        let sign = outcome::sign(Some(self.diff), plan, concerns);
        if self.review.has_only_excused_outage { sign.min(DeployStatus::Risk) } else { sign }
    }

    /// Whether the exit code is 0: the deploy certainly finishes, and its tasks then run.
    pub(crate) fn succeeds(&self) -> bool {
        self.sign() < DeployStatus::Fails
            && self.diff.may_stop().next().is_none()
            && self.review.adds_too_much.is_none()
    }

    /// Returns the headline, which follows the name of the stack.
    pub(crate) fn verdict(&self) -> String {
        self.verdict_with(&Mask::of(self.hidden))
    }

    pub(super) fn verdict_with(&self, mask: &Mask) -> String {
        let stacks = [&StackDiffContent::summary(self, mask)];
        let problems = problem::list(&stacks);
        let headline = Headline::of(&stacks, &problems);

        // No list of problems follows this line, so it has to name the existing problem that it refers to.
        let text = match problems.first() {
            Some(worst) if worst.is_added() => worst.in_one_line(),
            Some(existing) if !headline.has_first_problem => {
                format!("{}: {}", headline.text, existing.in_one_line())
            }
            _ => headline.text,
        };
        if headline.remarks.is_empty() {
            text
        } else {
            format!("{text}. {}", headline.remarks.join(" "))
        }
    }
}

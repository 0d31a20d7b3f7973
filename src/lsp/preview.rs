//! Computes the effect of a deploy on each service of an open stack.
//!
//! The comparison is [`compare`], which the `diff` command also uses, so that the editor and the
//! command line agree.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Reach, Stage};
use swarm_plan_core::stack::verdict;
use swarm_plan_lint::analysis;
use swarm_plan_lint::analysis::PlanRequest;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::framework::rule::FailureScope;
use swarm_plan_project::change::old_state::OldState;
use swarm_plan_project::deploy::DeployInputs;

use crate::lsp::check::CheckSnapshot;
use crate::lsp::commit::SinceLastCommit;
use crate::lsp::placement::{self, PlacementSummary};
use crate::lsp::swarm::RunningSwarm;
use crate::review::compare::{ComparisonOptions, compare};
use crate::review::comparison::ReviewedComparison;

/// The predicted result of deploying a stack, as shown in code lenses, inlay hints and hovers.
#[derive(Debug, Default)]
pub(super) struct DeployPreview {
    /// The lens of each service, keyed by its name in the stack file; `None` if there is nothing to say.
    pub summaries: BTreeMap<String, Option<String>>,
    pub placements: Vec<PlacementSummary>,
    /// Whether the deploy fails before it creates or updates any service.
    pub is_refused: bool,
    /// `None` if nothing was compared.
    pub baseline: Option<PreviewBaseline>,
}

/// The state that a preview compares a stack with.
#[derive(Clone, Copy, Debug)]
pub(super) enum PreviewBaseline {
    RunningSwarm,
    SavedSwarm,
    LastCommit,
}

impl PreviewBaseline {
    fn name(self) -> &'static str {
        match self {
            Self::RunningSwarm => "the running swarm",
            Self::SavedSwarm => "the saved swarm",
            Self::LastCommit => "the last commit",
        }
    }
}

/// Returns the placements after a deploy. An update that fails has no duration.
fn placements_after(comparison: &ReviewedComparison) -> Vec<PlacementSummary> {
    let Some(plan) = comparison.plan else { return Vec::new() };

    let mut placements = placement::of_plan(plan, &comparison.review.connections().entrances);
    for placement in &mut placements {
        if comparison.review.failing_services().any(|it| it == placement.service) {
            placement.update = Some("the update will fail".to_owned());
        }
    }
    placements
}

impl DeployPreview {
    /// Predicts what a deploy of the stack does to each service, for code lenses and hints.
    ///
    /// The stack is compared with the first of these: the `running` swarm, the saved swarm in the inventory, or the
    /// last commit, which `past` describes. Without any, the summaries count the tasks that can run.
    pub(super) fn compute(
        snapshot: &CheckSnapshot,
        running: Option<&RunningSwarm>,
        past: &SinceLastCommit,
    ) -> Self {
        // There are no summaries if Docker refuses the files before it changes anything in the swarm. A diagnostic
        // gives the reason, as far as that is certain.
        let mut preview = if analysis::refusal(&snapshot.analysis.stack).is_some() {
            Self { is_refused: true, ..Self::default() }
        } else {
            compare_with_baseline(snapshot, running, past)
                .unwrap_or_else(|| Self::of_task_counts(snapshot))
        };

        // Give every service an entry, even an empty one. A service without an entry would get the lens "new service".
        for service in &snapshot.analysis.stack.services {
            preview.summaries.entry(service.name.value.clone()).or_default();
        }
        preview
    }

    /// Counts the tasks that can run, except for services whose failure a diagnostic explains.
    fn of_task_counts(snapshot: &CheckSnapshot) -> Self {
        let placements = snapshot.placements().to_vec();
        let untold = placements.iter().filter(|placement| {
            placement.placed as u64 == placement.wanted
                || !is_failure_told(snapshot, &placement.service)
        });
        let summaries = untold.map(|it| (it.service.clone(), Some(it.counts()))).collect();
        Self { summaries, placements, ..Self::default() }
    }

    /// Adds the previews of the other stacks of a file to that of the stack with the label `name`. If their summaries
    /// of a service differ, each comes with the label of its stack.
    pub(super) fn and(mut self, name: &str, others: &[(String, Self)]) -> Self {
        for (service, own) in &mut self.summaries {
            let more = others
                .iter()
                .filter_map(|(name, it)| Some((name.as_str(), it.summaries.get(service)?)));
            if more.clone().any(|(_, summary)| summary != own) {
                let all = [(name, &*own)].into_iter().chain(more);
                let told = all.filter_map(|(name, it)| Some(format!("{name}: {}", it.as_ref()?)));
                *own = Some(told.collect::<Vec<_>>().join(" | "));
            }
        }
        self
    }

    /// Returns a Markdown line with the summary of `service` and the name of the baseline, or
    /// `None` if the service has no summary or nothing was compared.
    pub(super) fn hover_text(&self, service: &str) -> Option<String> {
        let baseline = self.baseline?.name();
        let summary = self.summaries.get(service)?.as_ref()?;
        Some(format!("**deploy** (compared with {baseline}): {summary}"))
    }
}

/// Predicts what a deploy would do to each service, compared with the best available old state.
///
/// The first choice is the `running` swarm, if the user has turned that on. The second is a swarm that is saved in the
/// inventory, in which case `past` is `Unknown`. The third is the last commit, which `past` describes. Returns `None`
/// if there is no old state, or if the comparison fails.
fn compare_with_baseline(
    snapshot: &CheckSnapshot,
    running: Option<&RunningSwarm>,
    past: &SinceLastCommit,
) -> Option<DeployPreview> {
    match (running, past) {
        (Some(RunningSwarm { cluster, services }), _) => {
            let mut live = snapshot.with_cluster(cluster.clone());
            // `is_read` makes suggested `swarm-plan` commands read the running swarm too.
            let swarm = SwarmSelection { is_read: true, ..SwarmSelection::default() };
            live.deploy.swarm.selection = Some(swarm.into());
            compare_with(snapshot, &live, services, PreviewBaseline::RunningSwarm)
        }
        // There is no change to summarize, but an inventory still tells where the tasks run.
        (None, SinceLastCommit::Same) => {
            let placements = if snapshot.cluster.is_some() {
                snapshot.placements().to_vec()
            } else {
                Vec::new()
            };
            Some(DeployPreview { placements, ..DeployPreview::default() })
        }
        (None, SinceLastCommit::Different(old, _)) => {
            compare_with(snapshot, snapshot, old, PreviewBaseline::LastCommit)
        }
        // `Unknown` can also mean that there is no readable commit. Without a saved swarm, `?` then returns `None`.
        (None, SinceLastCommit::Unknown) => {
            let saved =
                OldState::of_hashed_swarm(snapshot.cluster.as_ref()?.running.as_deref()?.clone());
            compare_with(snapshot, snapshot, &saved, PreviewBaseline::SavedSwarm)
        }
    }
}

/// Predicts what a deploy of `inputs` over the `old` state does to each service. `baseline` says what that state is.
/// Returns `None` if Docker cannot load the files.
fn compare_with(
    snapshot: &CheckSnapshot,
    inputs: &DeployInputs,
    old: &OldState,
    baseline: PreviewBaseline,
) -> Option<DeployPreview> {
    // A brief plan only simulates the deploy itself, which is enough for lenses and hints.
    let simulation = Some(PlanRequest { is_brief: true, ..PlanRequest::default() });
    let options =
        ComparisonOptions { simulation, show_secrets: false, ..ComparisonOptions::default() };
    // The deploy may set the variables that the editor lacks.
    let inputs = &inputs.with_unknown_variables();

    // A lens need not repeat a failure that a diagnostic of the `snapshot` already explains.
    let has_diagnostic = |it: &str| is_failure_told(snapshot, it);
    let preview = compare(inputs, old, options, |comparison| DeployPreview {
        placements: placements_after(comparison),
        summaries: comparison
            .service_verdicts(&has_diagnostic)
            .into_iter()
            .map(|(service, summary)| (service, Some(summary)))
            .collect(),
        is_refused: comparison.diff.reach(Stage::Services) == Reach::Not,
        baseline: Some(baseline),
    });

    let mut preview = preview.ok()?;
    // If the deploy stops early and the files have an error, which `verdict` returns, assume that a diagnostic gives
    // the reason. The lenses are only needed if it stops for another one.
    if preview.is_refused && verdict(&snapshot.analysis.stack.problems).is_some() {
        preview.summaries.clear();
    }
    Some(preview)
}

/// Whether the check has already judged why a service is refused or cannot run.
fn is_failure_told(snapshot: &CheckSnapshot, service: &str) -> bool {
    let mut findings = snapshot.all_findings();
    verdict(&snapshot.analysis.stack.problems).is_some()
        || findings.any(|it| {
            it.stage.stops != FailureScope::Nothing && it.service.as_deref() == Some(service)
        })
}

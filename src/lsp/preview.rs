//! Computes the effect of a deploy on each service of an open stack.
//!
//! The comparison is [`compare`], which the `diff` command also uses, so that the editor and the
//! command line agree.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Reach, Stage};
use swarm_plan_core::stack::{Problem, Verdict};

use crate::analysis;
use crate::analysis::PlanRequest;
use crate::deploy::Inputs;
use crate::deploy::old_state::OldState;
use crate::deployers::command::SwarmSelection;
use crate::lsp::baseline::Baseline;
use crate::lsp::check::Snapshot;
use crate::lsp::placement::{self, Placement};
use crate::output::views::compare::{Options, compare};
use crate::output::{Checked, masked};

/// The predicted result of deploying a stack, as shown in code lenses, inlay hints and hovers.
#[derive(Debug, Default)]
pub(super) struct DeployPreview {
    /// A one-line summary for each service, keyed by its name in the stack file.
    pub summaries: BTreeMap<String, String>,
    pub placements: Vec<Placement>,
    /// Whether the deploy fails before it creates or updates any service.
    pub is_refused: bool,
    /// A description of the baseline, such as "the last commit". Empty if nothing was compared.
    baseline_name: &'static str,
}

impl DeployPreview {
    /// Computes the preview of a stack.
    ///
    /// If `baseline` is `None`, the stack is compared with the saved swarm in the inventory. If the
    /// inventory only lists nodes, or the nodes are assumed, the summaries count the tasks that can run.
    pub(super) fn compute(snapshot: &Snapshot, baseline: Option<&Baseline>) -> Self {
        if let Some(refusal) = analysis::refusal(&snapshot.analysis.stack) {
            let summaries = refusal_summaries(snapshot, &refusal);
            return Self { summaries, is_refused: true, ..Self::default() };
        }
        compare_with_baseline(snapshot, baseline).unwrap_or_else(|| {
            let placements = snapshot.placements().to_vec();
            let summaries = placements.iter().map(|it| (it.service.clone(), it.counts())).collect();
            Self { summaries, placements, ..Self::default() }
        })
    }

    /// Adds the previews of the other stacks of a file to that of the stack with the label `name`. If their summaries
    /// of a service differ, each comes with the label of its stack.
    pub(super) fn and(mut self, name: &str, others: &[(String, Self)]) -> Self {
        for (service, own) in &mut self.summaries {
            let more = others
                .iter()
                .filter_map(|(name, it)| Some((name.as_str(), it.summaries.get(service)?)));
            if more.clone().any(|it| it.1 != own) {
                let all = [(name, &*own)].into_iter().chain(more);
                *own =
                    all.map(|(name, it)| format!("{name}: {it}")).collect::<Vec<_>>().join(" | ");
            }
        }
        self
    }

    /// Returns a Markdown line with the summary of `service` and the name of the baseline, or
    /// `None` if the service has no summary or nothing was compared.
    pub(super) fn hover_text(&self, service: &str) -> Option<String> {
        let summary = self.summaries.get(service).filter(|_| !self.baseline_name.is_empty())?;
        Some(format!("**deploy** (compared with {}): {summary}", self.baseline_name))
    }
}

/// Compares the stack with `baseline`, or else with the saved swarm in the inventory. Returns
/// `None` if neither exists or the comparison fails.
fn compare_with_baseline(
    snapshot: &Snapshot,
    baseline: Option<&Baseline>,
) -> Option<DeployPreview> {
    let (mut live, saved);
    let (inputs, old, baseline_name): (&Inputs, _, _) = match baseline {
        Some(Baseline::Swarm(cluster, old)) => {
            live = snapshot.with_cluster((**cluster).clone());
            let swarm = SwarmSelection { is_read: true, ..SwarmSelection::default() };
            live.deploy.method.swarm = Some(swarm.into());
            (&live, old, "the running swarm")
        }
        Some(Baseline::Commit(old)) => (snapshot, old, "the last commit"),
        None => {
            saved = OldState::swarm(snapshot.cluster.as_ref()?.running.as_deref()?.clone());
            (snapshot, &saved, "the saved swarm")
        }
    };
    let simulation = Some(PlanRequest { is_brief: true, ..PlanRequest::default() });
    let options = Options { simulation, show_secrets: false, fail_on: None };
    // The deploy may set the variables that the editor lacks.
    let inputs = &inputs.with_unknown_variables();
    let preview = compare(inputs, old, options, |comparison| DeployPreview {
        summaries: comparison.service_lines(),
        placements: comparison
            .plan
            .map(|it| placement::of_plan(it, &comparison.review.connections.entrances))
            .unwrap_or_default(),
        is_refused: comparison.diff.reach(Stage::Services) == Reach::Not,
        baseline_name,
    });
    preview.ok()
}

/// Returns the summaries for a stack that Docker refuses, in which case nothing is deployed.
///
/// Services that cause the refusal show the first line of Docker's error, with secrets masked. The
/// other services point to the line of the error.
fn refusal_summaries(snapshot: &Snapshot, refusal: &Verdict) -> BTreeMap<String, String> {
    let sources = &snapshot.sources;
    let checked = Checked { hidden: &snapshot.hidden, ..Checked::new(sources, &[]) };
    let line = refusal.at.map(|it| sources.get(it.source).line_of(it.start()) + 1);
    let fallback = line.map_or("Docker refuses the file".to_owned(), |line| {
        format!("Docker refuses the file because of line {line}")
    });
    // Docker stops at the first step that fails, so it never reports problems of later steps.
    let is_in_failed_step =
        |problem: &&Problem| problem.refusal.as_ref().is_some_and(|it| it.step == refusal.step);
    let stack = &snapshot.analysis.stack;
    let summary = |name: &str| {
        let mut problems = stack.problems.iter().filter(is_in_failed_step);
        let problem = problems.find(|it| it.service.as_deref() == Some(name));
        let error = problem.and_then(Problem::answer).map(|it| masked(&checked, &it));
        let first_line = error.and_then(|it| Some(it.trim().lines().next()?.to_owned()));
        first_line.map_or_else(|| fallback.clone(), |it| format!("Docker refuses: {it}"))
    };
    let names = stack.services.iter().map(|it| it.name.value.clone());
    names.map(|it| (it.clone(), summary(&it))).collect()
}

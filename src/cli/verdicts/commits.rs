//! Separates what a commit did from the problems that it inherited, for the rows of `diff --last`.

use std::cmp::Reverse;

use swarm_plan_lint::analysis::verdict::ProblemEffect;
use swarm_plan_lint::rules::{RuleTopic, id};

use crate::output::{
    ComparedChange, DeployLikelihood, JudgedCommit, ReportOptions, ShownProblem, StackState,
};
use crate::review::verdict;

/// Judges the `change` of one commit for its row in `diff --last`, which lists the recent commits.
///
/// A problem is *inherited* if the parent commit had it too. The `whole` verdict includes such problems. The `own` one
/// does not, so that the commits after a broken one are not all blamed for it.
pub(crate) fn assess(mut change: ComparedChange, options: ReportOptions) -> JudgedCommit {
    let verdict_of = |change: &ComparedChange| {
        let verdict = verdict::decide(&change.entries(), options.policy);
        (verdict.status(), change.verdict_text(&verdict, options))
    };
    let whole = verdict_of(&change);
    // An inherited problem is *triggered* if this commit runs into it, as by restarting a service that then fails.
    let triggered = worst_triggered_problem(&change).cloned();

    // Inherited problems that certainly fail the deploy of an affected stack are kept for the remarks below the list.
    let mut inherited_failures = take_inherited_problems(&mut change);
    inherited_failures
        .retain(|it| it.weight.is_of_change() && it.weight.effect().is_certain_failure());
    // A service that this commit creates is not updated yet, so errors about its `start-first` updates are only risks.
    defer_update_failures(&mut change);

    let (own_status, own_text) = verdict_of(&change);
    let worst_own = worst_own_problem(&change).cloned();
    // The row names a triggered problem only if the commit has no risk or failure of its own.
    let triggered = triggered.filter(|_| worst_own.is_none());
    JudgedCommit {
        whole,
        row_status: if triggered.is_some() {
            own_status.with_triggered_problem()
        } else {
            own_status
        },
        own: (own_status, own_text),
        worst_own,
        triggered,
        own_problems: change.problems().map(|(_, it)| it.clone()).collect(),
        inherited_failures,
    }
}

/// Whether a `change` is known to do something to a deployed stack, or to add a problem.
pub(crate) fn changes_a_stack(change: &ComparedChange) -> bool {
    let mut deployed = change.stacks.iter().filter(|it| !it.is_hypothetical());
    deployed.any(|it| it.is_fixed || it.state == StackState::Gone || it.has_changed_object())
        || worst_own_problem(change).is_some()
}

/// Whether a `change` edits something that might affect a deploy in an unknown way.
pub(crate) fn has_unchecked_edit(change: &ComparedChange) -> bool {
    change.stacks.iter().any(|it| {
        (it.likelihood == DeployLikelihood::Possible && !it.rows.is_empty())
            || it.state == StackState::Refused
    }) || change
        .problems()
        .any(|(_, it)| it.is_own() && it.weight.effect() == ProblemEffect::Unknown)
}

/// Returns the worst old problem that a `change` runs into: Docker still rejects a stack that it edits, or it
/// restarts a service that then fails or loses its data.
fn worst_triggered_problem(change: &ComparedChange) -> Option<&ShownProblem> {
    let triggered = change.stacks.iter().flat_map(|stack| {
        let old = stack.problems.iter().filter(|it| !it.is_own() && it.weight.is_of_change());
        old.filter(|problem| match problem.weight.effect() {
            ProblemEffect::Rejects => true,
            effect => {
                effect >= ProblemEffect::Risk
                    && problem.block.services.iter().any(|it| stack.restarts(it))
            }
        })
    });
    triggered.min_by_key(|it| Reverse(it.weight.effect()))
}

/// Removes and returns the problems that were there before a `change`.
fn take_inherited_problems(change: &mut ComparedChange) -> Vec<ShownProblem> {
    let stacks = change.stacks.iter_mut();
    stacks.flat_map(|stack| stack.problems.extract_if(.., |it| !it.is_own())).collect()
}

/// Lowers the errors about updates of new services to risks. The deploy that creates a service does not update it.
fn defer_update_failures(change: &mut ComparedChange) {
    for stack in &mut change.stacks {
        let mut problems = std::mem::take(&mut stack.problems);
        for ShownProblem { weight, block, .. } in &mut problems {
            let needs_update = block.rule.is_some_and(|it| id::HARMFUL_START_FIRST.contains(&it));
            let is_of_new_service =
                !block.services.is_empty() && block.services.iter().all(|it| stack.creates(it));
            if needs_update && is_of_new_service && weight.effect().is_failure() {
                *weight = weight.with_effect(ProblemEffect::Risk);
            }
        }
        stack.problems = problems;
    }
}

/// Returns the problem of a `change` that costs most. Lost data is only a warning, but outweighs the error about a password.
fn worst_own_problem(change: &ComparedChange) -> Option<&ShownProblem> {
    let all = change.problems().map(|(_, it)| it);
    all.filter(|it| it.is_own() && it.weight.effect() >= ProblemEffect::Risk).min_by_key(
        |problem| {
            let loses_data = RuleTopic::of(problem.block.rule) == RuleTopic::LostData;
            let impact = problem.finding.as_ref().map(|finding| finding.stage.impact);
            Reverse((problem.weight.effect(), loses_data, impact, problem.weight.severity()))
        },
    )
}

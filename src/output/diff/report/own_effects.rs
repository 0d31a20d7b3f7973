//! Separates what a commit did from the problems that it inherited, for the rows of `diff --last`.

use std::cmp::Reverse;

use crate::analysis::verdict::{Blame, Effect};
use crate::output::diff::report::effect::EffectKind;
use crate::output::diff::report::{ComparedChange, DeployLikelihood, Problem, StackState};
use crate::rules;

impl ComparedChange {
    /// Whether the change is known to do something to a deployed stack, or to add a problem.
    pub(crate) fn changes_a_stack(&self) -> bool {
        let has_effect = self.stacks.iter().filter(|it| !it.is_hypothetical()).any(|stack| {
            stack.is_fixed
                || stack.state == StackState::Gone
                || stack.rows.iter().any(|it| it.effect.kind != EffectKind::Noted)
        });
        has_effect || self.worst_own_problem().is_some()
    }

    /// Whether the change edits something that might affect a deploy in an unknown way.
    pub(crate) fn has_unchecked_edit(&self) -> bool {
        self.stacks.iter().any(|it| {
            (it.likelihood == DeployLikelihood::Possible && !it.rows.is_empty())
                || it.state == StackState::Refused
        }) || self.problems().any(|(_, it)| it.is_own() && it.weight.effect() == Effect::Unknown)
    }

    /// Returns the worst old problem that the change runs into: Docker still rejects a stack that it edits, or it
    /// restarts a service that then fails or loses its data.
    pub(crate) fn worst_triggered_problem(&self) -> Option<&Problem> {
        let triggered = self.stacks.iter().flat_map(|stack| {
            let restarts = |service: &String| {
                stack
                    .rows
                    .iter()
                    .any(|it| it.is_of_service(service) && it.effect.kind <= EffectKind::Restarts)
            };
            let old = stack.problems.iter().filter(|it| !it.is_own() && it.weight.is_of_change());
            old.filter(move |it| match it.weight.effect() {
                Effect::Rejects => true,
                effect => effect >= Effect::Risk && it.block.services.iter().any(restarts),
            })
        });
        triggered.min_by_key(|it| Reverse(it.weight.effect()))
    }

    /// Removes and returns the problems that were there before the change.
    pub(crate) fn take_inherited_problems(&mut self) -> Vec<Problem> {
        self.stacks
            .iter_mut()
            .flat_map(|stack| stack.problems.extract_if(.., |it| !it.is_own()))
            .collect()
    }

    /// Lowers the errors about updates of new services to risks. The deploy that creates a service does not update it.
    pub(crate) fn defer_update_failures(&mut self) {
        for stack in &mut self.stacks {
            let is_created = |service: &String| {
                stack
                    .rows
                    .iter()
                    .any(|it| it.effect.kind == EffectKind::Created && it.is_of_service(service))
            };
            for Problem { weight, block, .. } in &mut stack.problems {
                let needs_update =
                    block.rule.is_some_and(|it| rules::id::HARMFUL_START_FIRST.contains(&it));
                let is_of_new_service =
                    !block.services.is_empty() && block.services.iter().all(is_created);
                if needs_update && is_of_new_service && weight.effect().is_failure() {
                    *weight = weight.with_effect(Effect::Risk);
                }
            }
        }
    }

    /// Returns the problem of the change that costs most. Lost data is only a warning, but outweighs the error about a password.
    pub(crate) fn worst_own_problem(&self) -> Option<&Problem> {
        let own = self
            .problems()
            .map(|(_, it)| it)
            .filter(|it| it.is_own() && it.weight.effect() >= Effect::Risk);
        own.min_by_key(|problem| {
            let loses_data = problem.block.rule == Some(rules::id::DATA_LEFT_BEHIND);
            let impact = problem.finding.as_ref().map(|finding| finding.impact);
            Reverse((problem.weight.effect(), loses_data, impact, problem.weight.severity()))
        })
    }
}

impl Problem {
    /// Whether the change introduces it. A failure without a finding has no age, so it counts unless the base failed too.
    pub(super) fn is_own(&self) -> bool {
        let least = if self.finding.is_some() { Blame::Change } else { Blame::Accepted };
        self.weight.blame() >= least
    }
}

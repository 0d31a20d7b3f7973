//! Keeps a rejection that the base had too from hiding the change.
//!
//! People keep editing such files if a step that we don't know of completes them. The rows then say what the edits
//! would do.

use std::collections::BTreeMap;

use swarm_plan_core::plan::diff::{Object, Outcome};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::verdict::{self, Blame};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::finding::Help;

use crate::output::diff::report::effect::{EffectKind, RowEffect};
use crate::output::diff::report::subject::{ExistsIn, ObjectKind};
use crate::output::diff::report::{ComparedStack, ShownProblem};
use crate::output::finding::FindingBlock;
use crate::review::comparison::ReviewedComparison;
use crate::review::text::join_at_most;

/// What a deploy would do to each edited or removed service if Docker accepted it, by the key of the service.
#[derive(Default)]
pub(crate) struct EffectsIfAccepted(BTreeMap<String, RowEffect>);

impl EffectsIfAccepted {
    /// Works out what the deploy of a rejected stack would do to its services if Docker accepted it. If Docker cannot
    /// load the files, `reviewed` compares their valid parts.
    pub(crate) fn of(reviewed: &ReviewedComparison) -> Self {
        let services = reviewed.diff.changes().filter(|it| it.object == Object::Service);
        let effects = services.filter_map(|change| {
            // The outcome of a rejected service is `Fails`, but each of its changed fields still has its own. The
            // greatest is the most significant, such as a restart.
            let of_fields = change.fields.iter().map(|it| it.outcome).max()?;
            let mut accepted = change.clone();
            if change.outcome == Outcome::Fails {
                accepted.outcome = of_fields;
            }
            // If Docker rejects a changed field itself, there is no effect to predict.
            let effect = (accepted.outcome != Outcome::Fails)
                .then(|| reviewed.effect_if_accepted(&accepted));
            change.key.clone().zip(effect)
        });

        // The deploy leaves these services running, although the file no longer has them.
        let orphans = reviewed.diff.left.iter().filter(|it| it.object == Object::Service);
        let orphans = orphans.map(|orphan| {
            let key = Namespace(reviewed.diff.name).strip(&orphan.name).to_owned();
            (key, RowEffect::without_claim(ExistsIn::Old).followed_by(", but {will} keep running"))
        });
        Self(effects.chain(orphans).collect())
    }
}

impl ComparedStack {
    /// Whether Docker rejects the deploy.
    pub(super) fn is_rejected(&self) -> bool {
        self.problems.iter().any(|it| it.weight.effect() == verdict::ProblemEffect::Rejects)
    }

    /// Whether Docker rejects the deploy, and the change adds no reason for it to fail.
    pub(super) fn is_still_rejected(&self) -> bool {
        self.problems.iter().any(|it| it.is_old_rejection() && it.weight.blame() == Blame::Past)
    }

    /// Rewords the rows of a stack that Docker rejects both before and after the change, so that they say what the
    /// edits would do otherwise, such as "would restart". `effects` has that for the services whose specs show it.
    pub(super) fn look_past_rejection(&mut self, effects: &EffectsIfAccepted) {
        let not_restarted: Vec<_> =
            self.problems.iter().filter_map(ShownProblem::missed_restart).collect();

        for row in &mut self.rows {
            // Rows of these kinds are mainly about how the files differ, as in "has changed".
            let is_edited_service = row.kind == ObjectKind::Service
                && matches!(row.effect.kind, EffectKind::Changed | EffectKind::Dropped);
            match effects.0.get(&row.names[0]) {
                Some(effect) if is_edited_service => row.effect = effect.clone(),
                // A finding says that this service will not restart, and a guess must not contradict it.
                _ if not_restarted.iter().any(|it| row.is_of_service(it)) => {}
                // Guess the effect from the edited keys, as when only keys that Docker rejects were edited.
                _ => row.assume_accepted(),
            }
            row.effect.make_conditional();
        }
    }
}

impl ShownProblem {
    /// Whether it is a reason for which Docker rejects a changed stack, and rejected it before.
    pub(super) fn is_old_rejection(&self) -> bool {
        self.block.is_existing
            && self.weight.is_of_change()
            && self.weight.effect() == verdict::ProblemEffect::Rejects
    }

    /// Whether another file or a rewriting step could cure it. They cannot if the YAML or the swarm is at fault.
    fn might_be_completed(&self) -> bool {
        self.is_old_rejection()
            && self.block.conflict.is_none()
            && self.finding.as_ref().is_some_and(|it| {
                !matches!(
                    RuleTopic::of(it.rule),
                    RuleTopic::InvalidYaml | RuleTopic::RepeatedKey | RuleTopic::MissingObject
                )
            })
    }
}

/// Suggests `swarm-plan add` for a stack that Docker rejects both before and after the change. Its real deploy may add
/// an override file or rewrite the files, and that command lets the user declare it.
///
/// The help goes into the first of the `blocks` whose error such a step could cure, if there is one. It names the files
/// of its stack, so it is added after grouping, where different helps can keep blocks apart.
pub(super) fn suggest_listing(blocks: &mut [FindingBlock], stacks: &[ComparedStack]) {
    /// The most stacks of one block that get a command.
    const MAX_COMMANDS: usize = 3;

    let mut commands_by_block: BTreeMap<usize, Vec<String>> = BTreeMap::new();
    for stack in stacks.iter().filter(|it| it.is_still_rejected()) {
        // Whether the block shows an error of this stack that another file or a rewriting step could cure.
        let might_be_completed = |block: &FindingBlock| {
            // The `locations` of a block are those of its first stack. For the others, only the rule is compared.
            let is_first = block.stacks.first() == Some(&stack.label);
            let mut problems = stack.problems.iter().filter(|it| it.might_be_completed());
            block.stacks.contains(&stack.label)
                && problems.any(|it| {
                    it.block.rule == block.rule
                        && (!is_first || it.block.locations == block.locations)
                })
        };
        if let Some(index) = blocks.iter().position(might_be_completed) {
            let command = SuggestedCommand::add_stack(&stack.about.files, None);
            commands_by_block.entry(index).or_default().push(format!("`{command}`"));
        }
    }

    for (index, commands) in commands_by_block {
        let commands = join_at_most(&commands, MAX_COMMANDS, "or");
        let action = format!("run {commands} with another `-c` or with `--rewritten-by`");
        blocks[index].help.push(Help::from(action).provided("your deploy adds or edits files"));
    }
}

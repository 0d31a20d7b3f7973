//! The guesses that keep a rejection from being an error. `change::withdrawn_assumptions` decides when to withdraw them.

use std::sync::Arc;

use swarm_plan_core::stack::env_placeholders::EnvPlaceholders;
use swarm_plan_core::stack::unknown::UnknownDeployInputs;

use crate::deploy::{DeployInputs, StackDeploy};

/// A guess about why a deploy works, although Docker rejects the files in the repository.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WithdrawableAssumption {
    /// Another file completes the stack files, or a step of the deploy repairs them.
    Repaired,
    /// A missing config, secret or env file exists where the stack is deployed.
    FileElsewhere,
    /// A step with an unknown target fills in the placeholders of the env files.
    FilledIn,
}

impl WithdrawableAssumption {
    pub(crate) const ALL: [Self; 3] = [Self::Repaired, Self::FileElsewhere, Self::FilledIn];

    /// Whether a deploy with these `unknown` inputs and `placeholders` rests on this assumption.
    pub(crate) fn applies(
        self,
        unknown: &UnknownDeployInputs,
        placeholders: &EnvPlaceholders,
    ) -> bool {
        match self {
            Self::Repaired => unknown.has_guessed_repair(),
            Self::FileElsewhere => !unknown.files.guessed.is_empty(),
            Self::FilledIn => placeholders.unknown_fill_steps().next().is_some(),
        }
    }

    fn withdraw(self, unknown: &mut UnknownDeployInputs, placeholders: &mut EnvPlaceholders) {
        match self {
            Self::Repaired => unknown.withdraw_guessed_repairs(),
            Self::FileElsewhere => unknown.files.guessed.clear(),
            Self::FilledIn => placeholders.withdraw_guesses(),
        }
    }
}

impl StackDeploy {
    /// Whether the stack can rest on such an assumption. Only loading it shows whether another file completes it.
    pub(crate) fn may_have_withdrawable_assumption(&self) -> bool {
        let unknown = &self.source.unknown;
        let placeholders = &self.source.method.env_placeholders;
        unknown.candidates.is_some()
            || WithdrawableAssumption::ALL.iter().any(|it| it.applies(unknown, placeholders))
    }

    /// Stops making these guesses.
    pub(crate) fn withdraw_excuses(&mut self, withdrawn_assumptions: &[WithdrawableAssumption]) {
        let source = self.own_source();
        for withdrawable_assumption in withdrawn_assumptions {
            withdrawable_assumption
                .withdraw(&mut source.unknown, &mut source.method.env_placeholders);
        }
    }
}

impl DeployInputs {
    /// Returns the inputs after [`StackDeploy::withdraw_excuses`].
    pub(crate) fn without_excuses(&self, withdrawn_assumptions: &[WithdrawableAssumption]) -> Self {
        let mut unknown = Arc::unwrap_or_clone(Arc::clone(self.environment.unknown()));
        let mut placeholders =
            Arc::unwrap_or_clone(Arc::clone(self.environment.env_placeholders()));
        for withdrawable_assumption in withdrawn_assumptions {
            withdrawable_assumption.withdraw(&mut unknown, &mut placeholders);
        }

        let mut inputs = self.clone();
        inputs.deploy.withdraw_excuses(withdrawn_assumptions);
        inputs.environment =
            inputs.environment.with_unknown(unknown).with_env_placeholders(placeholders);
        inputs
    }
}

//! Prepares one version of a stack, and judges its deploy after an earlier state.

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::analysis::judge::judge_change;
use swarm_plan_lint::analysis::{
    self, DeployAnalysis, DeployContext, JudgmentScope, PreparedDeploy,
};
use swarm_plan_lint::rules::framework::change::ChangeFacts;

use crate::change::renamed_stack::abandoned_stack;
use crate::deploy::DeployInputs;
use crate::deploy::rejected_files::RejectedFiles;

/// A simulated deploy.
pub(super) struct TrialDeploy<'a> {
    pub inputs: &'a DeployInputs,
    /// The stack and its sources, if they have already been loaded.
    pub parsed: Option<(Sources, Stack)>,
    /// Includes the state of the swarm before the deploy.
    pub context: DeployContext<'a>,
    pub scope: JudgmentScope,
    /// Whether to judge the valid parts of files that Docker rejects, instead of failing.
    pub allows_rejection: bool,
    /// Returns what the deploy changes beyond its specs, which the rules about a change need.
    pub observe: &'a dyn Fn(&PreparedDeploy, &Diff) -> ChangeFacts,
}

impl TrialDeploy<'_> {
    /// Runs the rules and passes the outcome to `work`. It borrows from local data, so it cannot be returned.
    ///
    /// # Errors
    ///
    /// If Docker rejects the stack files, unless that is allowed.
    pub(super) fn run<T>(
        self,
        work: impl FnOnce(&PreparedDeploy, DeployAnalysis, &Sources) -> T,
    ) -> Result<T, Box<RejectedFiles>> {
        let (mut sources, stack) = self.inputs.to_prepare(self.parsed);
        let mut prepared =
            analysis::prepare(&mut sources, DeployContext { loaded: Some(&stack), ..self.context });
        if !self.allows_rejection {
            prepared = RejectedFiles::require_loadable(prepared, &sources)?;
        }

        let observe = |diff: &Diff| ChangeFacts {
            abandoned_stack: abandoned_stack(&self.inputs.deploy, diff),
            ..(self.observe)(&prepared, diff)
        };
        let outcome = judge_change(&prepared, &sources, self.scope, &observe);
        Ok(work(&prepared, outcome, &sources))
    }
}

//! Applies what follows for a release from all findings together: its stops, and the offers to release only a part.

use std::sync::Arc;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Sources;

use crate::analysis::PreparedDeploy;
use crate::analysis::value_origin::VariableOrigins;
use crate::deploy_tools::ReleaseMode;
use crate::rules;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::restore::Restores;
use crate::rules::framework::suppression::Silenced;
use crate::rules::shared::order::Dependencies;
use crate::rules::shared::restores::DatabaseCallers;

/// Records in `facts` which databases need a *restore*, and adapts the `findings` to that. A database needs one if it
/// will start without its data, as after a move to another volume, and its callers have to wait until then.
///
/// Also words the advice to release only some of the services. Both steps depend on all findings, so they run after the
/// rules.
pub(super) fn settle(
    findings: &mut Vec<Finding>,
    silenced: &[Silenced],
    facts: &mut Arc<ChangeFacts>,
    diff: &Diff,
    prepared: &PreparedDeploy,
    sources: &Sources,
) {
    let stack = &prepared.stack;
    let dependencies = || Dependencies::of(stack, prepared.calls(sources).all());

    // An ignore comment hides a finding, but the data still has to be restored.
    let all = findings.iter().chain(silenced.iter().map(|it| &it.finding));
    let restores = Restores::of(all, facts, diff, stack, dependencies);
    // `make_mut` can copy the shared facts, so skip it if there is nothing to record.
    if !restores.pending.is_empty() || !restores.abandoned.is_empty() {
        Arc::make_mut(facts).restores = restores;
    }
    // The script that `--script` writes has writers stopped for a restore, and starts them again when it is safe. That
    // is no manual scaling to warn about.
    if prepared.context.method.release == ReleaseMode::StepsOfThisRun {
        rules::excuse_stopped_writers(
            findings,
            &DatabaseCallers { diff, facts, dependencies: &dependencies() },
            stack,
        );
    }

    // Releasing only some services is a plain deploy, which would not wait for the restore.
    if facts.restores.pending.is_empty() {
        let label =
            prepared.context.variable_origins.and_then(VariableOrigins::label_of_environment);
        rules::offer_partial_releases(findings, stack, label.as_deref());
    }
}

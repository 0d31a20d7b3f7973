//! Judges the edits that come with the fix of files that Docker rejects, if the history has no deployable version.
//! What runs is then unknown, but it is probably the old version without its mistake.

use swarm_plan_core::source::Sources;
use swarm_plan_lint::analysis::{DeployContext, JudgmentScope, PreparationDepth, RulesToRun};
use swarm_plan_lint::rules::framework::change::ChangeFacts;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, FindingOrigin};

use crate::change::StackImpact;
use crate::change::old_state::OldState;
use crate::change::stack_version::TrialDeploy;
use crate::deploy::DeployInputs;

/// If Docker rejects the old files, judges the change as if their valid parts had been deployed, and adds the resulting
/// warnings to `findings`. This catches a commit that both fixes a typo and upgrades PostgreSQL.
pub(super) fn add_warnings_after_rejected_base(
    inputs: &DeployInputs,
    old: &OldState,
    findings: &mut Vec<Finding>,
) {
    let Some(rejected) = old.stack().filter(|it| it.is_refused) else { return };
    // Keep what is known about the rest of the change, such as the services that leave other stacks.
    let impact = StackImpact { context: old.change_context().clone(), ..StackImpact::default() };
    let assumed_state =
        OldState::from(rejected.as_if_accepted(old.name())).with_impact(Some(impact));

    let trial_result = trial_after(&assumed_state, inputs).run(|_, outcome, new_sources| {
        let mut warnings = outcome.report.findings;
        // If the fix corrects the indentation of `volumes`, the mounts only seem new.
        let only_seems_new =
            |warning: &Finding| points_at_old_text(warning, new_sources, &rejected.sources);
        let is_already_reported =
            |warning: &Finding| findings.iter().any(|known| known.is_at_place_of(warning));
        // Only the rules about changes need the assumed state. The others have already run on the new files.
        warnings.retain(|warning| {
            warning.origin == FindingOrigin::Change
                && warning.severity >= Severity::Warning
                && !only_seems_new(warning)
                && !is_already_reported(warning)
        });
        warnings
    });
    if let Ok(warnings) = trial_result {
        findings.extend(warnings);
    }
}

/// Returns a simulated deploy of the new files, `inputs`, to a swarm in the `assumed_state`. The trial uses only the
/// rules that depend on what is running, and continues even if Docker rejects the new files too.
fn trial_after<'a>(assumed_state: &'a OldState, inputs: &'a DeployInputs) -> TrialDeploy<'a> {
    let swarm_before_deploy = assumed_state.swarm_before(inputs);
    TrialDeploy {
        inputs,
        parsed: None,
        context: DeployContext {
            // Read the files that the stack refers to, but skip the search for secrets.
            depth: PreparationDepth::Surroundings,
            ..inputs.context_on(swarm_before_deploy)
        },
        scope: JudgmentScope { rules: RulesToRun::AssumedChange, simulation: None },
        allows_rejection: true,
        observe: &|_, _| ChangeFacts::default(),
    }
}

/// Whether the `old` files already had the setting of a service that a finding points at. If `volumes` was indented
/// wrongly, for example, its mounts only seem to be new.
fn points_at_old_text(finding: &Finding, new: &Sources, old: &Sources) -> bool {
    let text = new.get(finding.span.source).text.get(finding.span.range()).unwrap_or_default();
    finding.service.is_some() && old.all().any(|(_, file)| file.text.contains(text))
}

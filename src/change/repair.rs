//! Judges the edits that come with the fix of files that Docker rejects, if the history has no deployable version.
//! What runs is then unknown, but it is probably the old version without its mistake.

use crate::analysis::judge::judge_change;
use crate::analysis::{self, Context, Depth, Rules, Scope};
use crate::change::old_state::OldState;
use crate::deploy::Inputs;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Origin};

/// If Docker refuses the old files, judges the change as if they had been deployed, and adds its harms to `findings`
/// as warnings.
pub(super) fn add_harms(inputs: &Inputs, old: &OldState, findings: &mut Vec<Finding>) {
    let Some(stack) = old.stack.as_ref().filter(|it| it.is_refused) else { return };
    let assumed = stack.as_if_accepted(&old.running.name);

    let mut sources = inputs.sources.clone();
    let context = Context {
        earlier: assumed.facts(),
        depth: Depth::Surroundings,
        ..inputs.context_on(assumed.on(inputs))
    };
    let prepared = analysis::prepare(&mut sources, context);
    let scope = Scope { rules: Rules::AssumedChange, simulation: None };
    let mut harms =
        judge_change(&prepared, &sources, scope, &|_| ChangeFacts::default()).report.findings;

    // A part of a service that the mistake has hidden only seems to be new.
    let was_written = |finding: &Finding| {
        let text =
            sources.get(finding.span.source).text.get(finding.span.range()).unwrap_or_default();
        finding.service.is_some() && stack.sources.all().any(|(_, it)| it.text.contains(text))
    };
    harms.retain(|harm| {
        harm.origin == Origin::Change
            && harm.severity >= Severity::Warning
            && !was_written(harm)
            && !findings.iter().any(|known| known.is_at_place_of(harm))
    });
    findings.append(&mut harms);
}

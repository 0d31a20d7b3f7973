//! The sentences between the findings and the verdict: what the deploy now needs, and what was not checked.

use swarm_plan_lint::analysis::gaps::{Gap, GapKind, Gaps};
use swarm_plan_lint::rules::framework::change::ChangeGap;
use swarm_plan_lint::rules::framework::finding::Help;

use crate::output::change_gaps::ChangeGaps;
use crate::output::diff::report::problems::ShownProblem;
use crate::output::diff::report::stack::{ComparedStack, StackState};
use crate::output::status_symbols::StatusSymbol;
use crate::review::needs;

/// Returns the sentence about the external objects and variables that the deploys did not need before.
pub(super) fn needs(stacks: &[ComparedStack]) -> Option<String> {
    let all: Gaps = stacks.iter().map(|it| &it.needs).collect();
    // Assume that an external network is already there if an existing stack needed it before this change, and leave it
    // out. `all_gaps` has all that was not checked for a stack, and `needs` only what it newly depends on.
    let is_in_use = |kind, gap: &Gap| {
        let has = |gaps: &Gaps| gaps.each().any(|(own, it)| own == kind && it.name == gap.name);
        kind == GapKind::ExternalNetworks
            && stacks
                .iter()
                .any(|it| has(&it.all_gaps) && !has(&it.needs) && it.state != StackState::New)
    };
    // A variable in the name of an object, as in `${ENV}_proxy`, is not listed a second time.
    let is_in_object_name = |variable: &str| {
        let used = format!("${{{variable}}}");
        all.each().any(|(kind, it)| kind != GapKind::Variables && it.name.contains(&used))
    };

    let mut needs = Gaps::default();
    for (kind, gap) in all.each() {
        if !is_in_use(kind, gap) && !is_in_object_name(&gap.name) {
            needs.add(kind, [gap.clone()]);
        }
    }
    needs::sentence(&needs)
}

/// Collects the *doubts* for the end of the report: the changes whose effect is not known. They come from the
/// `problems`, and from the skipped files in `gaps`, which lists what was not checked.
pub(super) fn doubts<'a>(
    problems: impl Iterator<Item = &'a ShownProblem>,
    stacks: &[ComparedStack],
    gaps: &Gaps,
) -> ChangeGaps {
    let mut effects = stacks.iter().flat_map(ComparedStack::service_effects);
    let has_doubtful_row = effects.any(|it| it.symbol() == StatusSymbol::Unknown);

    let mut doubts = ChangeGaps::default();
    for ShownProblem { finding, block, .. } in problems {
        let cause = finding.as_ref().map_or(&ChangeGap::Other, |it| it.change_gap());
        // If any service has a row with the sign `?`, assume that the rows already show such an edit as unknown.
        let is_shown_by_row = has_doubtful_row && matches!(cause, ChangeGap::ShownInRows);
        if !is_shown_by_row {
            let help = block.help.first().and_then(Help::first_in_one_line);
            doubts.add(cause, block.rule, &block.message, help.as_deref());
        }
    }

    doubts.add_skipped_files(gaps);
    // Don't call a stack file unchecked if the report has rows with its changes.
    doubts.remove_files(|path| {
        stacks.iter().any(|it| it.about.files.contains(path) && !it.rows.is_empty())
    });
    doubts
}

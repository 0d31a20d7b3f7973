//! The findings of a stack before a change, and those that the change itself brings.

use std::sync::Mutex;

use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;

use crate::analysis::not_checked::NotChecked;
use crate::analysis::tally::Tally;
use crate::analysis::{Context, Rules, Scope, findings_of};
use crate::deploy::compare::judge_after;
use crate::deploy::footprint::Loaded;
use crate::deploy::old_state::OldState;
use crate::deploy::{Inputs, make_names_relative};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Origin};

/// What `check` reports for the earlier version of a stack.
#[derive(Debug, Default)]
pub(crate) struct Earlier {
    pub findings: Tally,
    pub not_checked: NotChecked,
}

impl Earlier {
    /// Checks a stack that was loaded from the base.
    pub(crate) fn of(Loaded { inputs, mut sources, stack, .. }: Loaded) -> Self {
        let stack = Mutex::new(Some(stack));
        let context = Context { loaded: Some(&stack), ..inputs.context() };
        let analyzed = findings_of(vec![(&mut sources, context)]).pop().unwrap_or_default();
        let knows_nodes = inputs.cluster.as_ref().is_some_and(|it| !it.nodes.is_empty());
        let not_checked = inputs.not_checked(&analyzed.stack, &sources, knows_nodes);
        make_names_relative(&mut sources);
        Self { findings: Tally::of(&analyzed.report.findings, &sources), not_checked }
    }
}

/// Returns what a deploy of `inputs` runs into if `old` is what runs. That is an assumption, so these findings are at
/// most warnings, unless the settings raise them. `parsed` is the stack if it has been loaded.
pub(crate) fn consequences(
    inputs: &Inputs,
    parsed: Option<(Sources, Stack)>,
    old: &OldState,
) -> Vec<Finding> {
    // A running or saved swarm is better evidence, and the usual rules have used it.
    if inputs.context().running().is_some() {
        return Vec::new();
    }
    let scope = Scope { rules: Rules::AssumedChange, simulation: None };
    let found = judge_after(inputs, parsed, old, scope, None, |_, outcome, _| {
        let is_of_change = |it: &Finding| {
            it.origin == Origin::Change || rules::traits(it.rule).is_stricter_for_changes
        };
        let of_change = outcome
            .report
            .findings
            .iter()
            .filter(|it| is_of_change(it) && it.severity >= Severity::Warning);
        let of_nodes = outcome.concerns().into_iter().map(|it| it.finding);
        let of_nodes = of_nodes.filter(|it| !is_of_change(it) && inputs.cluster.is_some());
        of_change.chain(of_nodes).cloned().collect()
    });
    found.unwrap_or_default()
}

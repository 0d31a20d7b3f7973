//! Finds the variables that findings report as unset.

use rustc_hash::FxHashSet;
use std::collections::BTreeMap;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::id;

/// The rules that report unset variables.
const RULES: [&str; 2] = [id::UNSET_VARIABLE, id::REQUIRED_VARIABLE_MISSING];

/// The names of a stack's variables, indexed by the spans of their uses.
pub(super) struct VariableNames<'s> {
    by_place: BTreeMap<Span, &'s str>,
}

impl<'s> VariableNames<'s> {
    pub(super) fn of(stack: &'s Stack) -> Self {
        let mut by_place = BTreeMap::new();
        // Several uses can share a span if their exact positions are unknown. The first unset one
        // wins.
        for it in stack.variables.iter().rev() {
            if !it.is_set || !by_place.contains_key(&it.span) {
                by_place.insert(it.span, it.name.as_str());
            }
        }
        Self { by_place }
    }

    /// Returns the unset variable that a finding reports. Returns `None` for other findings, and
    /// for a misspelled name, which has its own fix.
    pub(super) fn name(&self, it: &Finding) -> Option<&'s str> {
        let is_about = RULES.contains(&it.rule) && it.fix.is_none();
        if is_about { self.by_place.get(&it.span).copied() } else { None }
    }

    /// Returns the unset variables that `findings` report, in order and without duplicates.
    pub(super) fn all<'a>(&self, findings: impl IntoIterator<Item = &'a Finding>) -> Vec<String> {
        let mut seen = FxHashSet::default();
        let names =
            findings.into_iter().filter_map(|it| self.name(it)).filter(|it| seen.insert(*it));
        names.map(str::to_owned).collect()
    }
}

//! Merges the findings about unset variables into one for each file and rule.
//!
//! The deploy often sets variables that the editor's environment lacks, so separate findings would
//! be noise.

use rustc_hash::{FxHashMap, FxHashSet};
use std::collections::BTreeMap;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Diagnostic;
use crate::rules::id;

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
    pub(super) fn name(&self, it: &Diagnostic) -> Option<&'s str> {
        let is_about = RULES.contains(&it.rule) && it.fix.is_none();
        is_about.then(|| self.by_place.get(&it.span).copied()).flatten()
    }

    /// Returns the unset variables that `findings` report, in order and without duplicates.
    pub(super) fn all<'a>(
        &self,
        findings: impl IntoIterator<Item = &'a Diagnostic>,
    ) -> Vec<String> {
        let mut seen = FxHashSet::default();
        let names =
            findings.into_iter().filter_map(|it| self.name(it)).filter(|it| seen.insert(*it));
        names.map(str::to_owned).collect()
    }

    /// Returns `findings` with those about unset variables merged by file and rule. Each merged
    /// finding is located at the most severe one of its group.
    pub(super) fn merge_unset(&self, findings: &[Diagnostic]) -> Vec<Diagnostic> {
        let mut groups: FxHashMap<(SourceId, &str), Vec<&Diagnostic>> = FxHashMap::default();
        for it in findings.iter().filter(|it| self.name(it).is_some()) {
            groups.entry((it.span.source, it.rule)).or_default().push(it);
        }
        let all = findings.iter().filter_map(|it| {
            let group = groups.get(&(it.span.source, it.rule)).map_or(&[][..], Vec::as_slice);
            if self.name(it).is_none() || group.len() < 2 {
                return Some(it.to_owned());
            }
            // `max_by_key` returns the last maximum, so reverse to get the first.
            let worst = group.iter().rev().max_by_key(|it| it.severity)?;
            std::ptr::eq(*worst, it).then(|| self.joined(it, group))
        });
        all.collect()
    }

    /// Builds one finding that summarizes `group`, at the location of `worst`.
    fn joined(&self, worst: &Diagnostic, group: &[&Diagnostic]) -> Diagnostic {
        let others: Vec<_> = group.iter().filter(|it| !std::ptr::eq(**it, worst)).collect();
        let name = |it: &Diagnostic| format!("`{}`", self.name(it).unwrap_or_default());
        let names: Vec<String> = others.iter().map(|it| name(it)).collect();
        let (first, more) = (name(worst), names.len());
        let variables = if more == 1 { "variable" } else { "variables" };
        let message = if worst.rule == RULES[0] {
            format!("{first} and {more} more {variables} are not set and have no default")
        } else {
            format!("{first} and {more} more required {variables} are not set")
        };
        let mut joined = Diagnostic::new(worst.rule, worst.severity, worst.span, message);
        joined.related.clone_from(&worst.related);
        joined.help(
            "export the variables before the deploy, or declare them as `given` in swarm-plan.toml",
        );
        joined.note(format!("Also not set: {}.", names.join(", ")));
        for note in worst.remarks() {
            joined.note(note);
        }
        for other in others {
            joined.related(other.span, name(other));
            joined.related.extend(other.related.iter().cloned());
        }
        joined
    }
}

//! The released list of rules, which is derived from the private one at compile time.

use crate::compat::rule::adapters::ADAPTERS;
use crate::compat::rule::{Check, Rule, Subjects};
use crate::rules::framework::rule as private;
use crate::rules::framework::rule::Absence;
use crate::rules::{self, BUILT_IN};

/// A rule and the source of its documentation.
#[derive(Debug)]
pub struct Entry {
    pub rule: &'static Rule,
    definition: &'static private::Rule,
}

/// Every rule, by id.
pub static ALL: &[Entry] = &ENTRIES;

static RULES: [Rule; BUILT_IN.len()] = {
    let mut rules = [Rule::USUAL; BUILT_IN.len()];
    let mut adapters = ADAPTERS;
    let mut index = 0;
    while index < rules.len() {
        let (own, others) = adapters.split_at(BUILT_IN[index].checks().len());
        rules[index] = released(&BUILT_IN[index], own);
        adapters = others;
        index += 1;
    }
    rules
};

static ENTRIES: [Entry; BUILT_IN.len()] = {
    const EMPTY: Entry = Entry { rule: &Rule::USUAL, definition: &private::Rule::DEFAULT };
    let mut entries = [EMPTY; BUILT_IN.len()];
    let mut index = 0;
    while index < entries.len() {
        entries[index] = Entry { rule: &RULES[index], definition: &BUILT_IN[index] };
        index += 1;
    }
    entries
};

const fn released(rule: &private::Rule, checks: &'static [Check]) -> Rule {
    Rule {
        id: rule.id,
        summary: rule.summary,
        group: rule.group,
        severity: rule.severity,
        preset: rule.preset,
        formerly: rule.formerly,
        covered_by: rule.covered_by,
        mark: rule.mark,
        is_of_absence: matches!(rule.absence, Absence::Common),
        check: match rule.check {
            private::Check::Several(_) => Check::Several(checks),
            _ => checks[0],
        },
    }
}

impl Entry {
    /// The rule's documentation in Markdown.
    pub fn documentation(&self) -> String {
        self.definition.documentation()
    }

    /// Returns the page of the manual, with one of the `reports` after each example that has a finding.
    #[doc(hidden)]
    pub fn page_with_reports(&self, reports: &[String]) -> String {
        self.definition.page_with_reports(reports)
    }

    /// Returns the URL of the rule's documentation.
    pub fn address(&self) -> String {
        self.definition.address()
    }
}

/// Returns the rules that check any of the given kinds of input, sorted by ID.
pub fn about(there: Subjects) -> impl Iterator<Item = &'static Rule> {
    RULES.iter().filter(move |it| Subjects::of(&it.check).intersects(there))
}

/// Returns the rule that has `id` as its current or former ID.
pub fn find(id: &str) -> Option<&'static Entry> {
    let current = rules::current(id);
    ALL.binary_search_by_key(&current, |it| it.rule.id).ok().map(|index| &ALL[index])
}

/// Returns whether a rule reports something missing that another file could provide.
pub fn is_of_absence(rule: &Rule) -> bool {
    rule.is_of_absence || rules::definition(rule.id).absence == Absence::Specific
}

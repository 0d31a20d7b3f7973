//! Which findings are told, and how loudly.

use rustc_hash::FxHashMap;

use crate::diagnostic::{Diagnostic, Severity};
use crate::found::{Found, Unlisted};
use crate::invisible;
use crate::rule::Group;
use crate::rules;
use crate::settings::Levels;
use crate::source::{SourceId, Sources};
use crate::stack::Stack;

/// The most syntax errors of one text that are told: the first ones cause the others.
const SYNTAX_ERRORS: usize = 10;

/// Of the errors of a text that could only be read in part, the first are told.
pub(super) fn keep_the_first(found: &mut Found, stack: &Stack) {
    found.listed_mut().sort_by_key(|it| it.span);
    let mut counts: FxHashMap<(SourceId, &str), usize> = FxHashMap::default();
    let rest = found.listed_mut().extract_if(.., |it| {
        if rules::find(it.rule).is_none_or(|it| it.rule.group != Group::Yaml) {
            return false;
        }
        let count = counts.entry((it.span.source, it.rule)).or_default();
        *count += 1;
        *count > SYNTAX_ERRORS
    });
    let rest: Vec<Unlisted> = rest.map(|it| Unlisted::from(&it)).collect();
    found.unlisted_mut().extend(rest);
    let uncounted = stack.files.iter().filter_map(|it| it.document.more_errors);
    let Some(rule) = rules::find(UNREADABLE).map(|it| it.rule) else { return };
    let more = uncounted.map(|(first, count)| Unlisted::of(rule.id, first, rule.severity, count));
    found.unlisted_mut().extend(more);
}

/// The rule about what cannot be read.
const UNREADABLE: &str = "yaml-syntax";

/// Names the invisible characters because of which Docker refuses a stack, or an inventory cannot be read.
pub(super) fn explain_invisible(found: &mut Found, sources: &Sources) {
    for it in found.listed_mut().iter_mut().filter(|it| !sources.get(it.span.source).is_ascii()) {
        let is_about_spelling = rules::find(it.rule).is_some_and(|of| match of.rule.group {
            Group::Yaml | Group::Compose | Group::References | Group::Swarm => {
                it.severity == Severity::Error
            }
            group => group == Group::Inventory,
        });
        if is_about_spelling {
            invisible::explain(it, sources);
        }
    }
}

/// Drops what another finding says about the same place already.
pub(super) fn drop_covered(found: &mut Found) {
    let is_first = |it: &&Diagnostic| rules::COVERED.iter().any(|(first, _)| *first == it.rule);
    let first = found.listed().iter().filter(is_first);
    let told: FxHashMap<_, _> = first.map(|it| ((it.rule, it.span), it.severity)).collect();
    found.listed_mut().retain(|it| {
        let mut covering = rules::COVERED.iter().filter(|(_, second)| *second == it.rule);
        !covering.any(|(first, _)| {
            told.get(&(*first, it.span)).is_some_and(|severity| *severity >= it.severity)
        })
    });
}

/// Gives a finding the severity that the settings want; false where they want none of it.
pub(super) fn adjust(rule: &str, severity: &mut Severity, levels: &Levels) -> bool {
    let default = rules::find(rule).map_or(*severity, |it| it.rule.severity);
    match levels.severity(rule, default, *severity) {
        Some(wanted) => {
            *severity = wanted;
            true
        }
        None => false,
    }
}

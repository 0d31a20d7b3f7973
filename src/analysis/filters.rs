//! Post-processes findings: limits syntax errors, drops redundant findings and applies severities.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;

use crate::analysis::settings::Levels;
use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::found::{Found, Unlisted};
use crate::rules::framework::invisible;
use crate::rules::framework::rule::Group;

/// The maximum number of YAML errors that are listed per file and rule. Later errors are usually
/// caused by the first ones.
const MAX_SYNTAX_ERRORS: usize = 10;

/// Lists only the first YAML errors of each file, and counts the rest.
pub(super) fn limit_syntax_errors(found: &mut Found, stack: &Stack) {
    found.listed_mut().sort_by_key(|it| it.span);
    let mut counts: FxHashMap<(SourceId, &str), usize> = FxHashMap::default();
    let rest = found.listed_mut().extract_if(.., |finding| {
        if rules::find(finding.rule).is_none_or(|it| it.rule.group != Group::Yaml) {
            return false;
        }
        let count = counts.entry((finding.span.source, finding.rule)).or_default();
        *count += 1;
        *count > MAX_SYNTAX_ERRORS
    });
    let rest: Vec<Unlisted> = rest.map(|it| Unlisted::from(&it)).collect();
    found.unlisted_mut().extend(rest);
    let uncounted = stack.files.iter().filter_map(|it| it.document.more_errors);
    let Some(rule) = rules::find(rules::id::YAML_SYNTAX).map(|it| it.rule) else { return };
    let more = uncounted.map(|(first, count)| Unlisted::of(rule.id, first, rule.severity, count));
    found.unlisted_mut().extend(more);
}

/// Points out invisible characters that make Docker refuse a stack or make an inventory invalid.
pub(super) fn explain_invisible(found: &mut Found, sources: &Sources) {
    for finding in
        found.listed_mut().iter_mut().filter(|it| !sources.get(it.span.source).is_ascii())
    {
        let is_about_spelling =
            rules::find(finding.rule).is_some_and(|entry| match entry.rule.group {
                Group::Yaml | Group::Compose | Group::References | Group::Swarm => {
                    finding.severity == Severity::Error
                }
                group => group == Group::Inventory,
            });
        if is_about_spelling {
            let cause = invisible::explain(finding, sources);
            // The parser's guess, such as a missing space, is about text that looks right.
            if let Some(cause) = cause.filter(|_| finding.rule == rules::id::YAML_SYNTAX) {
                finding.message = format!("YAML does not allow {cause} here");
            }
        }
    }
}

/// Drops a finding if a rule that covers it reports the same span with at least the same severity.
pub(super) fn drop_covered(found: &mut Found) {
    let is_first = |it: &&Diagnostic| rules::COVERED.iter().any(|(first, _)| *first == it.rule);
    let first = found.listed().iter().filter(is_first);
    let reported: FxHashMap<_, _> = first.map(|it| ((it.rule, it.span), it.severity)).collect();
    found.listed_mut().retain(|finding| {
        let mut covering = rules::COVERED.iter().filter(|(_, second)| *second == finding.rule);
        !covering.any(|(first, _)| {
            reported
                .get(&(*first, finding.span))
                .is_some_and(|severity| *severity >= finding.severity)
        })
    });
}

/// Applies the configured severity to a finding. Returns `false` if the settings disable it.
pub(super) fn apply_severity(rule: &str, severity: &mut Severity, levels: &Levels) -> bool {
    let default = rules::find(rule).map_or(*severity, |it| it.rule.severity);
    match levels.severity(rule, default, *severity) {
        Some(wanted) => {
            *severity = wanted;
            true
        }
        None => false,
    }
}

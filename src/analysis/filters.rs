//! Post-processes findings: limits syntax errors, explains invisible characters and drops redundant findings.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;

use crate::rules;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::framework::finding::Finding;
use crate::rules::framework::invisible;
use crate::rules::framework::rule::Group;

/// The maximum number of YAML errors that are listed per file and rule. Later errors are usually
/// caused by the first ones.
const MAX_SYNTAX_ERRORS: usize = 10;

/// Lists only the first YAML errors of each file, and counts the rest.
pub(super) fn limit_syntax_errors(findings: &mut Vec<Finding>, stack: &Stack) {
    findings.sort_by_key(|it| it.span);
    let mut counts: FxHashMap<(SourceId, &str), usize> = FxHashMap::default();
    for finding in findings.iter_mut() {
        if rules::find(finding.rule).is_some_and(|it| it.rule.group == Group::Yaml) {
            let count = counts.entry((finding.span.source, finding.rule)).or_default();
            *count += 1;
            if *count > MAX_SYNTAX_ERRORS {
                finding.unlisted.get_or_insert(1);
            }
        }
    }

    for (first, count) in stack.files.iter().filter_map(|it| it.document.more_errors) {
        let mut more =
            Finding::new(Diagnostic::new(rules::id::YAML_SYNTAX, Severity::Error, first, ""));
        more.unlisted = Some(count);
        findings.push(more);
    }
}

/// Replaces the YAML errors of a file that has Git's conflict markers by one that names the unfinished merge.
pub(super) fn explain_merges(findings: &mut Vec<Finding>, stack: &Stack, sources: &Sources) {
    for source in stack.files.iter().map(|it| it.source) {
        let is_of_syntax =
            |it: &Finding| it.span.source == source && it.rule == rules::id::YAML_SYNTAX;
        let Some(span) = super::conflicts::first_marker(source, sources) else { continue };

        if findings.iter().any(is_of_syntax) {
            findings.retain(|it| it.span.source != source);
            let message = "the file has an unresolved merge conflict";
            let mut found = Diagnostic::new(rules::id::YAML_SYNTAX, Severity::Error, span, message);
            found.help(
                "keep one version, and remove the lines with `<<<<<<<`, `=======` and `>>>>>>>`",
            );
            findings.push(Finding::new(found));
        }
    }
}

/// Points out invisible characters that make Docker refuse a stack or make an inventory invalid.
pub(super) fn explain_invisible(findings: &mut [Finding], sources: &Sources) {
    for finding in findings {
        if finding.unlisted.is_some()
            || sources.get(finding.span.source).is_ascii()
            || !is_about_spelling(finding)
        {
            continue;
        }

        let cause = invisible::explain(finding, sources);
        // The parser's guess, such as a missing space, is about text that looks right.
        if finding.rule == rules::id::YAML_SYNTAX
            && let Some(cause) = cause
        {
            finding.message = format!("YAML does not allow {cause} here");
        }
    }
}

fn is_about_spelling(finding: &Finding) -> bool {
    rules::find(finding.rule).is_some_and(|entry| match entry.rule.group {
        Group::Yaml | Group::Compose | Group::References | Group::Swarm => finding.is_certain,
        group => group == Group::Inventory,
    })
}

/// Drops a finding if a rule that covers it reports the same span with at least the same severity.
pub(super) fn drop_covered(findings: &mut Vec<Finding>) {
    let is_first = |it: &&Finding| rules::COVERED.iter().any(|(first, _)| *first == it.rule);
    let first = findings.iter().filter(is_first);
    let reported: FxHashMap<_, _> = first.map(|it| ((it.rule, it.span), it.severity)).collect();

    findings.retain(|finding| {
        let mut covering = rules::COVERED.iter().filter(|(_, second)| *second == finding.rule);
        !covering.any(|(first, _)| {
            reported
                .get(&(*first, finding.span))
                .is_some_and(|severity| *severity >= finding.severity)
        })
    });
}

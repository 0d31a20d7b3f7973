//! Post-processes findings: limits syntax errors, explains invisible characters and drops redundant findings.

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::stack::Stack;

use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{Group, Grouping};
use crate::rules::framework::{curly_quotes, invisible};

/// The maximum number of YAML errors that are listed per file and rule. Later errors are usually
/// caused by the first ones.
const MAX_SYNTAX_ERRORS: usize = 10;

/// Lists only the first YAML errors of each file, and counts the rest.
pub(super) fn limit_syntax_errors(findings: &mut Vec<Finding<Stated>>, stack: &Stack) {
    findings.sort_by_key(|it| it.span);
    let mut counts: FxHashMap<(SourceId, &str), usize> = FxHashMap::default();
    for finding in findings.iter_mut() {
        if rules::lookup(finding.rule).is_some_and(|it| it.group == Group::Yaml) {
            let count = counts.entry((finding.span.source, finding.rule)).or_default();
            *count += 1;
            if *count > MAX_SYNTAX_ERRORS {
                finding.unlisted.get_or_insert(1);
            }
        }
    }

    for (first, count) in stack.files.iter().filter_map(|it| it.document.more_errors) {
        let mut more = Finding::new(rules::id::YAML_SYNTAX, Severity::Error, first, "");
        more.unlisted = Some(count);
        findings.push(more);
    }
}

/// Replaces the YAML errors of a file that has Git's conflict markers by one that names the unfinished merge.
pub(super) fn explain_merges(
    findings: &mut Vec<Finding<Stated>>,
    stack: &Stack,
    sources: &Sources,
) {
    for source in stack.files.iter().map(|it| it.source) {
        let is_of_syntax =
            |it: &Finding<Stated>| it.span.source == source && it.rule == rules::id::YAML_SYNTAX;
        let Some(span) = super::conflicts::first_marker(source, sources) else { continue };

        if findings.iter().any(is_of_syntax) {
            findings.retain(|it| it.span.source != source);
            let message = "the file has an unresolved merge conflict";
            let mut found = Finding::new(rules::id::YAML_SYNTAX, Severity::Error, span, message);
            found.help(
                "keep one version, and remove the lines with `<<<<<<<`, `=======` and `>>>>>>>`",
            );
            findings.push(found);
        }
    }
}

/// Points out invisible characters and curly quotes that make Docker refuse a stack or make an inventory invalid.
pub(super) fn explain_invisible(findings: &mut [Finding], sources: &Sources) {
    for finding in findings {
        if finding.unlisted.is_some()
            || sources.get(finding.span.source).is_ascii()
            || !is_about_spelling(finding)
        {
            continue;
        }

        let cause = invisible::explain(finding, sources);
        if cause.is_none() && finding.severity == Severity::Error {
            curly_quotes::explain(finding, finding.rule == rules::id::YAML_SYNTAX, sources);
        }
        // The parser's guess, such as a missing space, is about text that looks right.
        if finding.rule == rules::id::YAML_SYNTAX
            && let Some(cause) = cause
        {
            finding.message = format!("YAML does not allow {cause} here");
        }
    }
}

fn is_about_spelling(finding: &Finding) -> bool {
    rules::lookup(finding.rule).is_some_and(|rule| match rule.group {
        Group::Yaml | Group::Compose | Group::References | Group::Swarm => finding.stage.is_certain,
        group => group == Group::Inventory,
    })
}

/// Moves each finding that another one makes redundant into the `covered` findings of that one.
pub(super) fn fold_covered(findings: &mut Vec<Finding>) {
    let coverers = coverers(findings);
    if coverers.iter().all(Option::is_none) {
        return;
    }

    let mut all: Vec<_> = std::mem::take(findings).into_iter().map(Some).collect();
    for index in (0..all.len()).filter(|it| coverers[*it].is_some()) {
        // The finding that covers it can be covered itself.
        let chain = std::iter::successors(coverers[index], |it| coverers[*it]);
        let top = chain.take(all.len()).last().unwrap_or(index);
        if let (Some(covered), Some(coverer)) = (all[index].take(), &mut all[top]) {
            coverer.stage.covered.push(covered);
        }
    }
    findings.extend(all.into_iter().flatten());
}

/// Returns the index of the finding that covers each finding. That is one of a more specific rule at the same span and
/// with at least the same severity, or the first about the same subject if the rule reports each subject once.
fn coverers(findings: &[Finding]) -> Vec<Option<usize>> {
    let can_cover = |it: &Finding| rules::COVERED.iter().any(|(first, _)| *first == it.rule);
    let candidates = findings.iter().enumerate().filter(|(_, it)| can_cover(it));
    let by_place: FxHashMap<_, _> = candidates.map(|(at, it)| ((it.rule, it.span), at)).collect();

    let mut by_subject = FxHashMap::default();
    let mut coverers = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let rules = rules::COVERED.iter().filter(|(_, second)| *second == finding.rule);
        let mut others = rules.filter_map(|(first, _)| by_place.get(&(*first, finding.span)));
        let mut coverer = others.find(|it| findings[**it].severity >= finding.severity).copied();

        if rules::definition(finding.rule).grouping == Grouping::OncePerSubject {
            let first = *by_subject.entry((finding.rule, &finding.subjects)).or_insert(index);
            coverer = coverer.or((first != index).then_some(first));
        }
        coverers.push(coverer);
    }
    coverers
}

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

/// Lists only the first findings of each YAML rule in each file, and counts the rest. Later errors usually follow from
/// the first ones.
///
/// A finding with `unlisted` set is not printed. It stands for that number of errors in a summary.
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

    // The parser has a limit of its own. One finding stands for the errors that it has omitted, and needs no message.
    for (first, count) in stack.files.iter().filter_map(|it| it.document.more_errors) {
        let mut more = Finding::new(rules::id::YAML_SYNTAX, Severity::Error, first, "");
        more.unlisted = Some(count);
        findings.push(more);
    }
}

/// If a stack file has Git's conflict markers and doesn't parse, replaces all its findings by one that names the
/// unfinished merge. They are about a mixture of two versions.
pub(super) fn explain_merges(
    findings: &mut Vec<Finding<Stated>>,
    stack: &Stack,
    sources: &Sources,
) {
    for source in stack.files.iter().map(|it| it.source) {
        let is_of_syntax =
            |it: &Finding<Stated>| it.span.source == source && it.rule == rules::id::YAML_SYNTAX;
        let Some(span) = super::conflicts::first_marker(source, sources) else { continue };

        // The replacement is a YAML error, so it would be wrong for a file that parses despite its markers.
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
        // A finding beyond its rule's limit is only counted, so nobody would see the explanation.
        if finding.unlisted.is_some() {
            continue;
        }
        // Neither kind of character is in ASCII, and they only explain findings about how something is written.
        if sources.get(finding.span.source).is_ascii() || !is_about_spelling(finding) {
            continue;
        }

        let cause = invisible::explain(finding, sources);
        // Curly quotes are legal in a value, so they are only blamed for an error that no invisible character explains.
        if cause.is_none() && finding.severity == Severity::Error {
            let is_of_syntax = finding.rule == rules::id::YAML_SYNTAX;
            curly_quotes::explain(finding, is_of_syntax, sources);
        }
        // Replace the parser's guess, such as a missing space. It would confuse, because the text looks right.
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

/// Removes each finding that another one makes redundant, such as a general finding at the place of a more specific
/// one. It is kept in the `covered` list of that other finding.
pub(super) fn fold_covered(findings: &mut Vec<Finding>) {
    let coverers = coverers(findings);
    if coverers.iter().all(Option::is_none) {
        return;
    }

    let mut all: Vec<_> = std::mem::take(findings).into_iter().map(Some).collect();
    for index in (0..all.len()).filter(|it| coverers[*it].is_some()) {
        // The finding that covers it can be covered itself, so follow the chain to its end. `take` guards against a
        // cycle.
        let chain = std::iter::successors(coverers[index], |it| coverers[*it]);
        let top = chain.take(all.len()).last().unwrap_or(index);
        if let (Some(covered), Some(coverer)) = (all[index].take(), &mut all[top]) {
            coverer.stage.covered.push(covered);
        }
    }
    findings.extend(all.into_iter().flatten());
}

/// Returns, for each finding, the index of the one that *covers* it, which means that it makes it redundant.
///
/// That is a finding of a more specific rule at the same span, with at least the same severity. For a rule that reports
/// each subject once, it can also be the first finding about the same subject.
fn coverers(findings: &[Finding]) -> Vec<Option<usize>> {
    let can_cover = |it: &Finding| rules::COVERED.iter().any(|(specific, _)| *specific == it.rule);
    let candidates = findings.iter().enumerate().filter(|(_, it)| can_cover(it));
    let by_place: FxHashMap<_, _> = candidates.map(|(at, it)| ((it.rule, it.span), at)).collect();

    let mut by_subject = FxHashMap::default();
    let mut coverers = Vec::new();
    for (index, finding) in findings.iter().enumerate() {
        let rules = rules::COVERED.iter().filter(|(_, general)| *general == finding.rule);
        let mut at_same_span =
            rules.filter_map(|(specific, _)| by_place.get(&(*specific, finding.span)));
        let mut coverer =
            at_same_span.find(|it| findings[**it].severity >= finding.severity).copied();

        if rules::definition(finding.rule).grouping == Grouping::OncePerSubject {
            let first = *by_subject.entry((finding.rule, &finding.subjects)).or_insert(index);
            coverer = coverer.or((first != index).then_some(first));
        }
        coverers.push(coverer);
    }
    coverers
}

//! Finds the suppression comments of a stack, and determines why some of them have no effect.

use std::collections::BTreeSet;

use swarm_plan_core::source::{Source, SourceId, Sources, Span};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::yaml::Comment;

use crate::analysis::Prepared;
use crate::rules;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{Rule, Subjects};
use crate::rules::framework::suppression::{self, Directive, Standing};

/// Returns the suppression comments in all stack files and env files, with former rule IDs replaced
/// by current ones.
pub(super) fn directives(sources: &Sources, stack: &Stack) -> Vec<Directive> {
    let mut found = Vec::new();
    for (id, source) in sources.all() {
        if !source.text.contains("swarm-plan:") {
            continue;
        }
        let file = stack.files.iter().find(|it| it.source == id);
        let comments = file.map(|it| it.document.comments.clone());
        let comments = comments.unwrap_or_else(|| env_file_comments(id, source));
        found.extend(suppression::directives(id, source, &comments));
    }
    for name in found.iter_mut().flat_map(|it| &mut it.names) {
        name.id = rules::current(&name.id).to_owned();
    }
    found
}

/// Returns the lines of an env file that begin with `#`.
fn env_file_comments(id: SourceId, source: &Source) -> Vec<Comment> {
    let lines = (0..source.lines()).map(|line| source.line_range(line));
    let comments = lines.filter_map(|range| {
        let text = &source.text[range.clone()];
        let indent = text.len() - text.trim_start().len();
        let span = Span::new(id, range.start + indent, range.end);
        text[indent..].starts_with('#').then_some(Comment { span, own_line: true })
    });
    comments.collect()
}

/// Removes and returns the findings that Docker refuses, because comments cannot silence them.
pub(super) fn take_refused(findings: &mut Vec<Finding>) -> Vec<Finding> {
    findings.extract_if(.., |it| rules::is_refusal(it.rule, it.severity)).collect()
}

/// Records for each unused rule name in the directives why it silenced nothing.
///
/// `refused` holds the findings that cannot be silenced. A directive for which `is_uncertain`
/// returns true is not marked as unused, because it may apply to unparsed lines or unknown values.
pub(super) fn classify_unused(
    directives: &mut [Directive],
    prepared: &Prepared,
    refused: &[Finding],
    line_of: impl Fn(Span) -> usize,
    is_uncertain: impl Fn(&Directive) -> bool,
) {
    let levels = prepared.context.request.levels;
    let places: BTreeSet<_> =
        refused.iter().map(|it| (it.span.source, it.rule, line_of(it.span))).collect();
    for directive in directives {
        let readable = directive.malformed.is_none();
        let uncertain = is_uncertain(directive);
        let (source, lines) = (directive.span.source, &directive.lines);
        for name in &mut directive.names {
            if name.standing == Standing::Used || !readable {
                continue;
            }
            let id = name.id.as_str();
            let is_refused = lines.start < lines.end
                && places
                    .range((source, id, lines.start)..(source, id, lines.end))
                    .next()
                    .is_some();
            name.standing = match rules::find(&name.id) {
                _ if is_refused => Standing::Powerless,
                None if rules::is_gone(&name.id) => Standing::Unjudged,
                None if levels.active_policies().iter().any(|it| it.declaration.id == id)
                    && !uncertain =>
                {
                    Standing::Unused
                }
                None if levels.policy_ids().any(|it| it == id) => Standing::Unjudged,
                None => Standing::Unknown,
                Some(it) if uncertain || !has_run(it.rule, prepared) => Standing::Unjudged,
                Some(_) => Standing::Unused,
            };
        }
    }
}

/// Whether a rule has had all that it can find something in. One about changes never has: which state the comment
/// was written for is not known.
fn has_run(rule: &Rule, Prepared { stack, context, .. }: &Prepared) -> bool {
    let needs = |subjects| Subjects::of(&rule.check).intersects(subjects);
    let lacks_images = || stack.services.iter().any(|it| stack.images.facts(it).is_none());
    !(context.request.levels.is_off(rule)
        || needs(Subjects::CHANGES)
        || needs(Subjects::CLUSTER) && context.inventory().known().is_none()
        || rules::traits(rule.id).needs_registry && lacks_images())
}

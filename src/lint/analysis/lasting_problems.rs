//! Finds the refusals in a partial stack that its unseen part cannot repair.
//!
//! Docker merges an override into the files before it, and so can replace most values. But it only appends to the
//! constraints of a service, and it never renames or drops a service.

use std::ops::Range;

use rustc_hash::FxHashMap;
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::refused::{NameFault, Refused};
use swarm_plan_core::stack::{Stack, StackProblem, StackProblemDetails};

use crate::deploy_tools::template_blocks::conditional_ranges;

/// Returns the problems for which Docker refuses a stack whatever its unseen files contain. This is for a *partial*
/// stack, of which we only have some files.
///
/// An override file can replace most values, but it cannot remove an invalid constraint or rename a service.
pub(super) fn find<'s>(stack: &'s Stack, sources: &Sources) -> Vec<&'s StackProblem> {
    // With `!override` or `!reset`, Compose can replace anything. So can a program that gets the files first.
    let is_merged_by_docker = !stack.tool.is_merged && stack.unknown.steps.is_empty();
    if stack.unknown.partial.is_none() || !is_merged_by_docker {
        return Vec::new();
    }

    let mut blocks: FxHashMap<SourceId, Vec<Range<usize>>> = FxHashMap::default();
    // Text in a block of a template, such as `{% if … %}`, may never reach Docker.
    let mut is_conditional = |span: Span| {
        let text = &sources.get(span.source).text;
        let ranges = blocks.entry(span.source).or_insert_with(|| conditional_ranges(text));
        let next = ranges.partition_point(|it| it.end <= span.start());
        ranges.get(next).is_some_and(|it| it.start <= span.start())
    };

    let mut lasting: Vec<_> = stack.problems.iter().filter(|it| outlasts_merge(it)).collect();
    lasting.retain(|problem| {
        let service = problem.service.as_ref().and_then(|it| stack.service(it));
        // The block can enclose the value, the alias that uses it, or the whole service.
        let mut places = [Some(problem.span), problem.via, service.map(|it| it.name.span())]
            .into_iter()
            .flatten();
        let written = sources.get(problem.span.source).text.get(problem.span.range());
        // Text such as `__ZONE__` may be replaced before the deploy. That is no excuse if the loader knows the
        // placeholder, because the value is then only refused if it stays invalid with a word in that place.
        let may_be_replaced =
            !stack.is_unknown(problem.span) && written.is_none_or(resembles_placeholder);
        !may_be_replaced && !places.any(&mut is_conditional)
    });
    lasting
}

fn outlasts_merge(problem: &StackProblem) -> bool {
    matches!(
        problem.fact,
        StackProblemDetails::Refused {
            reason: Refused::Constraint(_) | Refused::ServiceName(NameFault::Characters),
            ..
        }
    )
}

/// Whether a value has text such as `__ZONE__` or `<zone>`, or is a word in upper case.
fn resembles_placeholder(value: &str) -> bool {
    ["{{", "((", "[[", "#{", "__", "%", "@"].iter().any(|it| value.contains(it))
        || (value.contains('<') && value.contains('>'))
        || !value.contains(char::is_lowercase)
}

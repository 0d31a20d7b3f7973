//! Finds the host of a value in the text of its file.

use std::ops::Range;

use swarm_plan_core::source::{Sources, Span, ValueLocation};
use swarm_plan_core::stack::Stack;

use crate::behavior::calls::call::ServiceCall;

/// The size in bytes of the largest value in which a host is searched.
const MAX_SEARCHED: usize = 16 << 10;

/// Returns the span of the bytes `host` of a value. `None` if they come from a variable, or if it is not
/// certain which of several occurrences they are.
///
/// This lets a finding underline just `db` in `postgres://${USER}@db/shop`.
pub(super) fn span(
    value: &str,
    host: &Range<usize>,
    place: ValueLocation,
    sources: &Sources,
) -> Option<Span> {
    let file = &sources.get(place.span.source).text;
    let host_text = &value[host.clone()];
    let verbatim = place.part(host.start, host.end);
    if file.get(verbatim.range()) == Some(host_text) {
        return Some(verbatim);
    }

    // Escapes or variables have shifted the host, so it is searched for.
    let written =
        file.get(place.span.range()).filter(|it| it.len().max(value.len()) <= MAX_SEARCHED)?;
    let mut in_file = occurrences(written, host_text);
    let in_value = occurrences(value, host_text);
    let start = if in_file.len() == in_value.len() {
        // Both have the host equally often, so the occurrences are paired in order.
        let nth = in_value.iter().position(|it| *it == host.start)?;
        in_file[nth]
    } else {
        // The words of a command that is one string share its place. The characters around the host tell them apart.
        let before = value[..host.start].chars().last();
        let after = value[host.end..].chars().next();
        in_file.retain(|&offset| {
            before.is_none_or(|it| written[..offset].ends_with(it))
                && after.is_none_or(|it| written[offset + host_text.len()..].starts_with(it))
        });
        let [only] = in_file[..] else { return None };
        only
    };
    Some(place.span.part(start, start + host_text.len()))
}

/// Whether no variable of the stack file can change the scheme, the host or the port of a call. That is true of
/// `postgres://shop:${PASSWORD}@db:5432`, but not of `${HOST:-db}`, whose default the deploy can replace.
pub(super) fn is_literal(call: &ServiceCall, stack: &Stack, sources: &Sources) -> bool {
    if !call.place.is_interpolated() {
        return true;
    }
    // A call has no span if its host wasn't found in the text of the file.
    let Some(host) = call.span else { return false };
    let file = &sources.get(host.source).text;
    let before = file.get(call.place.span.start()..host.start()).unwrap_or_default();
    let after = file.get(host.end()..call.place.span.end()).unwrap_or_default();

    let is_in_variable = stack.variables.iter().any(|it| it.span.contains(host));
    let has_variable_port = after.starts_with(':')
        && after[1..].trim_start_matches(|it: char| it.is_ascii_digit()).starts_with('$');
    let has_scheme = call.scheme.is_empty() || before.contains(&format!("{}://", call.scheme));
    !is_in_variable && !has_variable_port && has_scheme
}

/// Returns the offsets at which `name` is a whole word that no variable extends.
fn occurrences(text: &str, name: &str) -> Vec<usize> {
    let is_of_name = |it: char| it.is_alphanumeric() || "._-${".contains(it);
    let is_whole = |at: &usize| {
        let before = &text[..*at];
        // `:-` precedes the default of a variable.
        (before.ends_with(":-") || !before.ends_with(|it| is_of_name(it) || it == '}'))
            && !text[at + name.len()..].starts_with(is_of_name)
    };
    text.match_indices(name).map(|(at, _)| at).filter(is_whole).collect()
}

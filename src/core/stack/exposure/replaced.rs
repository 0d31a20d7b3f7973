//! Values that look like credentials, but that are replaced before a program reads them.

use std::ops::Range;

use rustc_hash::FxHashMap;

use super::{Exposure, Section, has_shape};
use crate::source::{SourceId, Sources};
use crate::stack::{Stack, substitution_markers};

/// Removes the suspected credentials that are only placeholders, because something replaces them before they are used.
///
/// Either the deploy does, as for `{{ password }}`, or a container runs `sed` over a config when it starts. `scripts`
/// are the contents of the configs that run `sed`. The commands of the services are searched for it too.
pub(super) fn remove(
    found: &mut Vec<Exposure>,
    stack: &Stack,
    sources: &Sources,
    scripts: &[String],
) {
    if found.is_empty() {
        return;
    }

    let words = stack.services.iter().flat_map(|it| it.entrypoint.iter().chain(&it.command));
    let commands = words.flatten().map(|it| it.value.as_str());
    let scripts: Vec<&str> = commands.chain(scripts.iter().map(String::as_str)).collect();

    let mut marks_by_source: FxHashMap<SourceId, Vec<Range<usize>>> = FxHashMap::default();
    found.retain(|exposure| {
        let source = exposure.span.source;
        let range = exposure.span.range();
        let text = &sources.get(source).text;
        // These are the ranges of the file that the deploy replaces.
        let marks = marks_by_source.entry(source).or_insert_with(|| {
            substitution_markers::find(text, &stack.unknown.substitution_markers)
        });
        let is_marked = is_filled_in(text, &range, marks);

        let value = text.get(range).unwrap_or_default();
        let is_replaced_by_sed =
            exposure.section == Section::Config && scripts.iter().any(|it| substitutes(it, value));
        // A value with the format of a token, hash or private key is no placeholder, even if it gets
        // replaced.
        has_shape(&exposure.leak) || !(is_marked || is_replaced_by_sed)
    });
}

/// Whether one of the sorted `marks` of a text replaces a range, or a part of it.
fn is_filled_in(text: &str, range: &Range<usize>, marks: &[Range<usize>]) -> bool {
    let first = marks.partition_point(|mark| mark.end <= range.start);
    let mut overlapping = marks[first..].iter().take_while(|mark| mark.start < range.end);

    overlapping.any(|mark| {
        let covers_all = mark.start <= range.start && range.end <= mark.end;
        // A mark that is a plain word, such as `latest`, can occur in a password by chance.
        covers_all || !text[mark.clone()].chars().all(char::is_alphanumeric)
    })
}

/// Whether a script has a `sed` expression that replaces `value`, such as `s/value/…/`.
fn substitutes(script: &str, value: &str) -> bool {
    script.match_indices(value).any(|(at, _)| {
        let delimiter = script[at + value.len()..].chars().next();
        let before = delimiter.filter(|it| "/|#@!~,:".contains(*it));
        before.and_then(|it| script[..at].strip_suffix(it)).is_some_and(|it| it.ends_with('s'))
    })
}

//! Builds a [`Document`] from a node graph: the typed tree, errors, comments and anchors.

use std::ops::Range;

use crate::source::{SourceId, Span};
use crate::yaml::cursor::{break_width, is_blank};
use crate::yaml::decode::decode;
use crate::yaml::graph::{NodeGraph, UnknownAlias};
use crate::yaml::{Anchor, Comment, Document, Error, RepeatedKeys};

/// The longest anchor name that a help message repeats, in bytes.
const LONGEST_NAME: usize = 100;

/// Decodes `graph` into a document, and combines the errors of all stages so that the one that Docker prints
/// is first.
///
/// `syntax` holds the syntax errors. go-yaml also stops at an alias without an anchor, so
/// `aliases_before_error` says how many of those come before the first syntax error.
pub(super) fn document(
    source: SourceId,
    text: &str,
    graph: &NodeGraph,
    syntax: Vec<Error>,
    aliases_before_error: usize,
    repeated_keys: RepeatedKeys,
) -> Document {
    // The graph is incomplete because the file exceeds `MAX_NODES`. Report only that, and mark all of the content as
    // `guessed`, which means that the tree doesn't reliably show it.
    if let Some((start, end)) = graph.beyond {
        let message = "the file has more than a million keys, values or comments";
        let help = "split the file; swarm-plan does not read it, but Docker has no such limit";
        let errors = vec![Error::parser_limit(span(source, start, end), message, help)];
        return Document {
            errors,
            guessed: vec![span(source, 0, graph.end)],
            ..Document::default()
        };
    }

    let decoded = decode(graph, source, repeated_keys);
    let mut early_aliases: Vec<Error> =
        graph.unknown.iter().map(|alias| unknown_anchor(source, alias)).collect();
    let mut late_aliases = early_aliases.split_off(aliases_before_error.min(early_aliases.len()));
    let mut type_errors = decoded.errors;

    // On a line with a syntax error, other errors may be only its consequences, so they are dropped. The early aliases
    // are exempt: go-yaml meets them before the syntax error, so the first of them is what Docker prints.
    let broken = broken_lines(text, &syntax);
    let is_reliable = |error: &Error| !broken.iter().any(|line| line.contains(&error.span.start()));
    late_aliases.retain(is_reliable);
    type_errors.retain(is_reliable);

    // Docker reports all duplicate keys in one error, and `refusals` has its lines.
    let duplicates_message = (!decoded.refusals.is_empty())
        .then(|| format!("yaml: unmarshal errors:\n  {}", decoded.refusals.join("\n  ")));
    let mut duplicates = decoded.duplicates;
    duplicates.sort_by_key(|it| it.again);

    Document {
        root: decoded.root,
        // The groups are in the order of precedence. The first error stays first, and the others are sorted by
        // position.
        errors: in_order([early_aliases, syntax, late_aliases, type_errors]),
        more_errors: unlisted_errors(source, graph, decoded.more),
        guessed: Vec::new(),
        duplicates,
        duplicates_answer: duplicates_message,
        comments: comments(source, text, graph),
        anchors: anchors(source, graph),
        second_document: second_document(text, graph.end as usize)
            .map(|(start, end)| Span::new(source, start, end)),
    }
}

fn span(source: SourceId, start: u32, end: u32) -> Span {
    Span::new(source, start as usize, end as usize)
}

fn unknown_anchor(source: SourceId, alias: &UnknownAlias) -> Error {
    let problem = format!("unknown anchor '{}' referenced", alias.name);
    let help = if alias.name.len() > LONGEST_NAME {
        "define the anchor above, or quote the text".to_owned()
    } else {
        format!("define `&{}` above, or quote the text", alias.name)
    };
    Error::from_go_yaml(span(source, alias.start, alias.end), problem, Some(help))
}

/// Returns the first location and the total number of the errors that were omitted because there were too many.
///
/// It combines what two lists omit: the aliases without an anchor in `graph`, and the errors of decoding, whose omitted
/// part is `of_decoder`.
fn unlisted_errors(
    source: SourceId,
    graph: &NodeGraph,
    of_decoder: Option<(Span, usize)>,
) -> Option<(Span, usize)> {
    let (count, (start, end)) = graph.more_unknown;
    if count == 0 {
        return of_decoder;
    }

    let first = span(source, start, end);
    match of_decoder {
        Some((other, more)) => Some((first.min(other), count + more)),
        None => Some((first, count)),
    }
}

fn anchors(source: SourceId, graph: &NodeGraph) -> Vec<Anchor> {
    let anchors = graph.anchors.iter().map(|anchor| Anchor {
        name: anchor.name.to_owned(),
        span: span(source, anchor.start, anchor.end),
        uses: anchor.uses.iter().map(|&(start, end)| span(source, start, end)).collect(),
    });
    anchors.collect()
}

/// Returns the comments before the end of the document.
fn comments(source: SourceId, text: &str, graph: &NodeGraph) -> Vec<Comment> {
    let comments = graph.comments.iter().filter(|it| it.start < graph.end).map(|comment| {
        let before = text.get(..comment.start as usize).unwrap_or_default();
        let before = before.trim_end_matches([' ', '\t']);
        let own_line = before.is_empty()
            || before.ends_with(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}', '\u{feff}']);
        Comment { span: span(source, comment.start, comment.end), own_line }
    });
    comments.collect()
}

/// Keeps Docker's error first and sorts the others by position. `groups` must be in the order in
/// which go-yaml would report them: it stops at the first parse error, and resolves types only
/// after parsing.
fn in_order(groups: [Vec<Error>; 4]) -> Vec<Error> {
    let mut errors: Vec<Error> = groups.into_iter().flatten().collect();
    if let Some(rest) = errors.get_mut(1..) {
        rest.sort_by_key(|it| it.span);
    }
    errors
}

/// Returns the byte ranges of the lines with syntax errors. Other errors on those lines are
/// unreliable.
fn broken_lines(text: &str, syntax: &[Error]) -> Vec<Range<usize>> {
    let line = |error: &Error| {
        let (before, after) = text.split_at_checked(error.span.start()).unwrap_or((text, ""));
        let start = before.rfind('\n').map_or(0, |it| it + 1);
        start..before.len() + after.find('\n').unwrap_or(after.len()) + 1
    };
    syntax.iter().map(line).collect()
}

/// Returns the start of a second document that has content: its `---`, or else its first line.
///
/// Docker loads only the first document, which ends at the byte `end`. Comments and a trailing `---` after it
/// don't count, because nothing is lost by ignoring them.
fn second_document(text: &str, end: usize) -> Option<(usize, usize)> {
    let bytes = text.as_bytes();
    let mut at = end;
    let mut marker = None;

    while at < bytes.len() {
        let break_length = break_width(bytes, at);
        let rest = &bytes[at..];
        let line_length = || memchr::memchr(b'\n', rest).unwrap_or(rest.len());

        if break_length > 0 {
            at += break_length;
        } else if is_blank(bytes[at]) {
            at += 1;
        } else if rest.starts_with(b"#") {
            at += line_length();
        } else if rest.starts_with(b"---") {
            marker.get_or_insert((at, at + "---".len()));
            at += "---".len();
        } else if rest.starts_with(b"...") {
            at += "...".len();
        } else {
            return marker.or(Some((at, at + line_length())));
        }
    }
    None
}

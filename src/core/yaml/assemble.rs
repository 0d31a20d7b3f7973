//! Builds a [`Document`] from a node graph: the typed tree, errors, comments and anchors.

use std::ops::Range;

use crate::source::{SourceId, Span};
use crate::yaml::cursor::{break_width, is_blank};
use crate::yaml::decode::decode;
use crate::yaml::graph::Graph;
use crate::yaml::{Anchor, Comment, Document, Error};

/// The longest anchor name that a help message repeats, in bytes.
const LONGEST_NAME: usize = 100;

/// Builds the document for `graph`. `syntax` holds the syntax errors, and `known` is the number of
/// unknown aliases that come before the first of them.
pub(super) fn document(
    source: SourceId,
    text: &str,
    graph: &Graph,
    syntax: Vec<Error>,
    known: usize,
) -> Document {
    let span = |start: u32, end: u32| Span::new(source, start as usize, end as usize);
    if let Some((start, end)) = graph.beyond {
        let message = "the file has more than a million keys, values or comments";
        let help = "split the file; swarm-plan does not read it, but Docker has no such limit";
        let errors = vec![Error::parser_limit(span(start, end), message, help)];
        return Document { errors, guessed: vec![span(0, graph.end)], ..Document::default() };
    }
    let decoded = decode(graph, source);
    let unknown = graph.unknown.iter().map(|anchor| {
        let problem = format!("unknown anchor '{}' referenced", anchor.name);
        let help = if anchor.name.len() > LONGEST_NAME {
            "define the anchor above, or quote the text".to_owned()
        } else {
            format!("define `&{}` above, or quote the text", anchor.name)
        };
        Error::from_go_yaml(span(anchor.start, anchor.end), problem, Some(help))
    });
    let mut unknown: Vec<Error> = unknown.collect();
    let (count, (start, end)) = graph.more_unknown;
    let more = (count > 0).then(|| (span(start, end), count));
    let more_errors = match (decoded.more, more) {
        (Some((one, count)), Some((other, more))) => Some((one.min(other), count + more)),
        (one, other) => one.or(other),
    };
    let mut typing = decoded.errors;
    let broken = broken_lines(text, &syntax);
    let is_reliable = |it: &Error| !broken.iter().any(|line| line.contains(&it.span.start()));
    typing.retain(is_reliable);
    let later = unknown.split_off(known.min(unknown.len()));
    let later: Vec<Error> = later.into_iter().filter(is_reliable).collect();
    let anchors = graph.anchors.iter().map(|it| Anchor {
        name: it.name.to_owned(),
        span: span(it.start, it.end),
        uses: it.uses.iter().map(|&(start, end)| span(start, end)).collect(),
    });
    let comments = graph.comments.iter().filter(|it| it.start < graph.end).map(|comment| {
        let before = text.get(..comment.start as usize).unwrap_or_default();
        let before = before.trim_end_matches([' ', '\t']);
        let own_line = before.is_empty()
            || before.ends_with(['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}', '\u{feff}']);
        Comment { span: span(comment.start, comment.end), own_line }
    });
    let answer = (!decoded.refusals.is_empty())
        .then(|| format!("yaml: unmarshal errors:\n  {}", decoded.refusals.join("\n  ")));
    let mut duplicates = decoded.duplicates;
    duplicates.sort_by_key(|it| it.again);
    Document {
        root: decoded.root,
        errors: in_order([unknown, syntax, later, typing]),
        more_errors,
        guessed: Vec::new(),
        duplicates,
        duplicates_answer: answer,
        comments: comments.collect(),
        anchors: anchors.collect(),
        second_document: second_document(text, graph.end as usize)
            .map(|(start, end)| Span::new(source, start, end)),
    }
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
fn second_document(text: &str, end: usize) -> Option<(usize, usize)> {
    let bytes = text.as_bytes();
    let mut at = end;
    let mut marker = None;
    while at < bytes.len() {
        let width = break_width(bytes, at);
        let rest = &bytes[at..];
        if width > 0 || is_blank(bytes[at]) {
            at += width.max(1);
        } else if bytes[at] == b'#' {
            at += rest.iter().position(|&it| it == b'\n').unwrap_or(rest.len());
        } else if rest.starts_with(b"---") || rest.starts_with(b"...") {
            if bytes[at] == b'-' {
                marker = marker.or(Some((at, at + 3)));
            }
            at += 3;
        } else {
            let line = rest.iter().position(|&it| it == b'\n').unwrap_or(rest.len());
            return marker.or(Some((at, at + line)));
        }
    }
    None
}

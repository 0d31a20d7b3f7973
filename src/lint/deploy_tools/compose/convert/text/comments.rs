//! Marks each decision in the stack file with a `# DECIDE:` comment.

use std::collections::BTreeMap;

use swarm_plan_core::source::{SourceId, Sources};
use swarm_plan_core::yaml::{self, Node};
use textwrap::{Options, WordSplitter};

use crate::deploy_tools::compose::convert::converter::ComposeConverter;
use crate::deploy_tools::compose::convert::{ConversionNote, ConversionNoteKind};
use crate::deploy_tools::tree;
use crate::masking::escape::escape_control_chars;

/// The most lines of the original that a comment repeats.
const MAX_QUOTED: usize = 12;

/// The width in columns at which the text of a comment is wrapped.
const WIDTH: usize = 88;

/// Adds a `# DECIDE:` comment to the stack file `text` for each choice that the user must review, above the line that
/// it is about. It can quote lines of the Compose files. Equal messages for one line share a comment.
pub(super) fn add_decisions(text: &str, converter: &ComposeConverter) -> String {
    let root = yaml::parse(SourceId::default(), text).root;
    // For each line of the text, the messages above it with the lines that they quote.
    let mut comments: BTreeMap<usize, Vec<(&str, Vec<String>)>> = BTreeMap::new();
    for note in converter.notes.iter().filter(|it| it.kind == ConversionNoteKind::Decision) {
        let Some(start) = line_for(text, &root, &note.path) else { continue };
        let here = comments.entry(start).or_default();

        // Quote only Compose files, because a line of an env file may hold a password.
        let is_quoted = converter.compose_files.contains(&note.span.source);
        let quoted = if is_quoted {
            lines_to_quote(note, &text[start..], converter.sources)
        } else {
            Vec::new()
        };
        match here.iter_mut().find(|(message, _)| *message == note.message) {
            // Several notes can be about the same lines, which are quoted once.
            Some((_, lines)) if lines.ends_with(&quoted) => {}
            Some((_, lines)) => lines.extend(quoted),
            None => here.push((&note.message, quoted)),
        }
    }

    insert(
        text,
        comments.into_iter().map(|(start, messages)| (start, comment_lines(messages))).collect(),
    )
}

/// Writes each message as a `# DECIDE:` comment, with the lines that it quotes indented below it.
fn comment_lines(messages: Vec<(&str, Vec<String>)>) -> Vec<String> {
    let options = Options::new(WIDTH).word_splitter(WordSplitter::NoHyphenation).break_words(false);
    let mut lines = Vec::new();
    for (message, quoted) in messages {
        let text = format!("DECIDE: {message}");
        lines.extend(textwrap::wrap(&text, &options).into_iter().map(String::from));
        lines.extend(quoted.iter().map(|line| format!("  {line}")));
    }
    lines.iter().map(|line| format!("# {}", escape_control_chars(line.trim_end()))).collect()
}

/// Inserts comments above the lines that start at the given offsets, with the indentation of those.
pub(super) fn insert(text: &str, comments: BTreeMap<usize, Vec<String>>) -> String {
    let mut marked = String::new();
    let mut done = 0;
    for (start, lines) in comments {
        let rest = &text[start..];
        let indent = &rest[..rest.len() - rest.trim_start_matches(' ').len()];
        marked.push_str(&text[done..start]);
        marked.extend(lines.iter().flat_map(|it| [indent, it, "\n"]));
        done = start;
    }
    marked + &text[done..]
}

/// Returns the offset of the line in `text` above which a comment about the key at `path` belongs. `root` is the parsed
/// text.
///
/// If the key is gone or inherited, the first key that is written in its mapping stands in. If there is none, or the
/// key doesn't start its line, the nearest parent that does stands in.
pub(super) fn line_for(text: &str, root: &Node, path: &[String]) -> Option<usize> {
    let mut node = root;
    let mut found = None;
    // An empty path is about the whole file. It is looked up as a missing key, which gives the first one.
    for name in path.iter().map(String::as_str).chain(path.is_empty().then_some("")) {
        // What comes through an alias or `<<`, which `via` marks, is written elsewhere.
        let own = || {
            tree::entries(node).iter().filter(|it| it.key.via.is_none() && node.place.via.is_none())
        };
        let entry = own().find(|it| it.key.text == name);
        let Some(at) = entry.or_else(|| own().next()).map(|it| it.key.span.start()) else { break };

        let start = text[..at].rfind('\n').map_or(0, |it| it + 1);
        // The key doesn't start its line, as in `deploy: {replicas: 2}`.
        if !text[start..at].trim_start_matches(' ').is_empty() {
            break;
        }
        found = Some(start);
        let Some(entry) = entry else { break };
        node = &entry.node;
    }
    found
}

/// Returns the lines of the Compose file that a `note` is about, to be quoted in a comment. `below` is the text of the
/// stack file that will follow the comment.
fn lines_to_quote(note: &ConversionNote, below: &str, sources: &Sources) -> Vec<String> {
    let source = sources.get(note.span.source);
    let first = source.line_of(note.span.start());
    let last = source.line_of(note.span.end().saturating_sub(1)).max(first);
    let line = |number: usize| &source.text[source.line_range(number)];

    let indent = |it: &str| it.len() - it.trim_start_matches(' ').len();
    // The entry below the comment goes on through deeper lines, list items and comments.
    let is_inside = |(index, it): &(usize, &str)| {
        *index == 0 || indent(it) > indent(below) || it.trim_start().starts_with(['-', '#'])
    };
    let mut entry = below.lines().enumerate().take_while(is_inside);
    // A single line that this entry still has needs no quote.
    if first == last && entry.any(|(_, text)| text.trim() == line(first).trim()) {
        return Vec::new();
    }

    let lines =
        (first..=last).map(line).filter(|it| !it.trim_start().starts_with('#')).take(MAX_QUOTED);
    // Remove the indentation of the first line from all of them.
    lines.map(|it| it[indent(it).min(indent(line(first)))..].to_owned()).collect()
}

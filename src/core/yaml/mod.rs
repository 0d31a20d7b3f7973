//! A YAML parser for the dialect of go-yaml 3, the library that Docker uses. It keeps the location
//! of every key and value and recovers from errors. It knows nothing about stacks.
//!
//! `outline` divides the input into pieces and marks blocks and keys on them, `compose` builds a
//! node graph from the pieces, and `decode` builds the typed tree. After a syntax error, `recover`
//! repairs the input and the stages run again.
//!
//! Start with [`parse`]. The results of the three stages are defined in `piece`, `graph` and `node`.
//! `assemble` builds the [`Document`], and `advice` and `slip_advice` explain its syntax errors. `emit` and `format` write
//! YAML.

mod advice;
mod assemble;
mod compose;
mod cursor;
mod decode;
mod depth;
pub mod emit;
pub mod format;
mod graph;
mod lexeme;
pub mod line_shape;
mod node;
mod outline;
mod piece;
mod problem;
mod recover;
mod resolve;
mod slip_advice;
pub(crate) mod syntax;
mod trace;

pub use depth::{DEEP_STACK, deeply, usually};
pub(crate) use node::is_same;
pub use node::{Entry, Key, Map, Node, Timestamp, Value};
pub use slip_advice::TypingSlip;
pub use trace::{Step, trace};

use crate::sentence::Sentence;
use crate::source::{SourceId, Span};
use crate::yaml::compose::ParseEnd;
use crate::yaml::graph::{NodeGraph, UnknownAlias};
use crate::yaml::recover::SyntaxRecovery;

/// The size in bytes above which only the first syntax error of a file is reported, without a tree.
const MAX_RECOVERED: usize = 4 << 20;

/// Returns the keys and values that do not belong in a tree. It decides between the repairs of a typing slip.
pub type Schema<'s> = &'s dyn Fn(&Node) -> Vec<Span>;

/// A parsed YAML file. As in Docker, only the first document is read.
#[derive(Debug, Default)]
pub struct Document {
    /// The tree, or null for an empty file. After an error it holds the parts that were recovered.
    pub root: Node,
    /// The errors. The one that Docker reports comes first, and the others are sorted by position.
    pub errors: Vec<Error>,
    /// If too many errors were found, the location of the first omitted one and the number omitted.
    pub more_errors: Option<(Span, usize)>,
    /// The lines that could not be parsed as written, sorted by position. The tree omits them or
    /// holds a guess.
    pub guessed: Vec<Span>,
    /// The duplicate keys, sorted by position.
    pub duplicates: Vec<Duplicate>,
    /// Docker's complete error for the duplicate keys, assuming that there is no other error. It
    /// lists every pair, and repeats a pair for each alias that leads to it.
    pub duplicates_answer: Option<String>,
    /// Every comment of the first document.
    pub comments: Vec<Comment>,
    /// Every anchor of the first document, sorted by position.
    pub anchors: Vec<Anchor>,
    /// The start of a second document, which Docker ignores.
    pub second_document: Option<Span>,
}

/// An error in a YAML file.
#[derive(Clone, Debug)]
pub struct Error {
    pub span: Span,
    /// The message for users. It replaces go-yaml's message if that is unclear.
    pub message: String,
    /// Whether the message repeats a value, which may be a secret.
    pub repeats_value: bool,
    /// The complete error that Docker would print if this were the only one, such as `yaml: line 3:
    /// mapping values are not allowed in this context`.
    ///
    /// Empty if the error is only a limit of this parser: the depth, the number of values, or a
    /// size of 4 GiB.
    pub docker: String,
    /// Advice on how to fix the error.
    pub help: Option<String>,
    /// A related location with its label, such as the bracket that was not closed.
    pub related: Option<(Span, String)>,
    /// The edits that recovery applied, if they lose no content.
    pub repair: Option<Correction>,
    /// Whether the line might belong to the `|` or `>` block above it, so that no other repair is safe.
    pub may_be_text: bool,
}

/// Edits that fix a syntax error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Correction {
    /// A description of the edits, such as "close the quote".
    pub title: String,
    /// The ranges to replace and their replacements, sorted and non-overlapping.
    pub edits: Vec<(Span, String)>,
}

impl Error {
    /// Creates an error for a limit of this parser that Docker does not have.
    fn parser_limit(span: Span, message: impl Into<String>, help: impl Into<String>) -> Self {
        let message = message.into();
        let help = Some(help.into());
        let docker = String::new();
        Self {
            span,
            message,
            repeats_value: false,
            docker,
            help,
            related: None,
            repair: None,
            may_be_text: false,
        }
    }

    /// Creates an error with go-yaml's message.
    fn from_go_yaml(span: Span, problem: String, help: Option<String>) -> Self {
        let docker = format!("yaml: {problem}");
        Self {
            span,
            message: problem,
            repeats_value: false,
            docker,
            help,
            related: None,
            repair: None,
            may_be_text: false,
        }
    }

    /// Replaces the message for users, but keeps Docker's.
    fn with_message(self, message: &str) -> Self {
        Self { message: message.to_owned(), ..self }
    }

    /// Returns the message for users.
    pub fn message(&self) -> &Sentence {
        Sentence::of(&self.message)
    }

    /// Returns the error that Docker would print if this were the only one. It is empty if the
    /// error is only a limit of this parser.
    pub fn docker(&self) -> &Sentence {
        Sentence::of(&self.docker)
    }

    /// Returns advice on how to fix the error.
    pub fn help(&self) -> Option<&Sentence> {
        self.help.as_ref().map(Sentence::of)
    }

    /// Returns a related location with its label.
    pub fn related(&self) -> Option<(Span, &Sentence)> {
        self.related.as_ref().map(|(span, text)| (*span, Sentence::of(text)))
    }
}

impl Document {
    /// Returns Docker's complete error for the duplicate keys, assuming that there is no other
    /// error.
    pub(crate) fn duplicates_sentence(&self) -> Option<&Sentence> {
        self.duplicates_answer.as_ref().map(Sentence::of)
    }
}

/// A key that appears more than once in the same mapping.
#[derive(Clone, Debug)]
pub struct Duplicate {
    pub key: String,
    pub first: Span,
    pub again: Span,
    /// The 1-based line numbers of `again` and `first`, as in Docker's message.
    pub lines: (usize, usize),
}

/// What happens if a mapping has a key, or the merge key `<<`, more than once. [`Document::duplicates`] always lists it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RepeatedKeys {
    /// It is an error, as in Docker 28 and later. The tree has a guess at what was meant.
    Rejected,
    /// The last value replaces the others, as before Docker 28.
    LastWins,
    /// The tree has an entry for every value, so that all of them can be searched.
    AllKept,
}

/// A comment, from its `#` to the end of its line.
#[derive(Clone, Copy, Debug)]
pub struct Comment {
    pub span: Span,
    /// Whether only whitespace precedes the comment on its line.
    pub own_line: bool,
}

/// An anchor and the aliases that use it.
#[derive(Clone, Debug)]
pub struct Anchor {
    pub name: String,
    /// `&name`
    pub span: Span,
    /// Each `*name` that refers to this anchor.
    pub uses: Vec<Span>,
}

/// Parses `text`. This never fails: errors are returned in [`Document::errors`].
///
/// Docker stops at the first syntax error. To report the others and check the rest of the file, this repairs
/// a copy of the text and parses it again, until it is valid or recovery gives up. All spans refer to the
/// original.
pub fn parse(source: SourceId, text: &str) -> Document {
    parse_with(source, text, RepeatedKeys::Rejected, None)
}

/// Like [`parse()`], with a choice of what happens to repeated keys. With a `schema`, it recognizes more causes of a
/// syntax error.
pub(crate) fn parse_with(
    source: SourceId,
    text: &str,
    repeated_keys: RepeatedKeys,
    schema: Option<Schema>,
) -> Document {
    // The parser stores its offsets as `u32`.
    if u32::try_from(text.len()).is_err() {
        return too_large(source);
    }

    let (graph, end) = compose::compose(text);
    if end.failure.is_none() {
        return assemble::document(source, text, &graph, Vec::new(), 0, repeated_keys);
    }

    // go-yaml found these unknown aliases before the failure. Keep them, because a repair may
    // remove them.
    let early_unknown_aliases = graph.unknown;
    let mut repair = SyntaxRecovery::new(text, schema);
    // Each repair parses the text again, which would be too slow for a huge file. Report the error with an empty tree
    // instead, and mark the whole file as `guessed`, because the tree doesn't show its content.
    if text.len() > MAX_RECOVERED {
        repair.give_up(&end);
        let mut empty_graph = NodeGraph::default();
        empty_graph.end = text.len() as u32;
        let guessed = vec![Span::new(source, 0, text.len())];
        return Document {
            guessed,
            ..repaired(
                source,
                text,
                &repair,
                &end,
                empty_graph,
                early_unknown_aliases,
                repeated_keys,
            )
        };
    }

    repair.fix_failure(&end);
    loop {
        let (graph, end) = compose::compose(&repair.patch.text);
        // Build the graph in every round, so that the last round does not have to parse twice.
        if end.failure.is_none() || repair.is_over() {
            return repaired(
                source,
                text,
                &repair,
                &end,
                graph,
                early_unknown_aliases,
                repeated_keys,
            );
        }
        repair.fix_failure(&end);
    }
}

/// Returns the error for a text that exceeds a limit of this parser before Docker's own would reject it. Only a text
/// with many values or aliases has to be parsed for that.
pub fn exceeded_limit(source: SourceId, text: &str) -> Option<Error> {
    // Each of these characters can start a key and its value, and each alias can double the text.
    let separators = text.bytes().filter(|it| b"\n\r,:-?[{#".contains(it)).count();
    let aliases = u32::try_from(text.matches('*').count()).unwrap_or(u32::MAX);
    let expanded = text.len().saturating_mul(2_usize.saturating_pow(aliases));
    if 2 * separators < graph::MAX_NODES && expanded <= decode::MAX_REPEATED {
        return None;
    }

    let errors = parse(source, text).errors;
    let is_only_ours = errors.iter().all(|it| it.docker.is_empty());
    errors.into_iter().next().filter(|_| is_only_ours)
}

/// Like [`parse()`], but also accepts the `\u` surrogate pairs of JSON.
pub fn parse_json(source: SourceId, text: &str) -> Document {
    if u32::try_from(text.len()).is_ok() {
        let (graph, end) = compose::compose_json(text);
        if end.failure.is_none() {
            return assemble::document(source, text, &graph, Vec::new(), 0, RepeatedKeys::Rejected);
        }
    }
    parse(source, text)
}

/// Returns the slip without which the value at `span` would fit `schema`, if that value starts a line of `text`.
///
/// A slip can be valid YAML. For example, `replicas 2` is a string if no other key follows it.
pub fn slip_in_value(text: &str, span: Span, schema: Schema) -> Option<TypingSlip> {
    let (slip, edits) = recover::slip_in_value(text, span.range(), schema)?;
    Some(TypingSlip::new(span.source, text, slip, &edits))
}

/// Builds the document for a `text` with syntax errors from the `graph` of its repaired copy, with locations in `text`.
///
/// `end` says how parsing the copy ended. `early_aliases` are the aliases without an anchor before the first syntax
/// error. Docker stops at the first of them.
fn repaired<'t>(
    source: SourceId,
    text: &'t str,
    repair: &'t SyntaxRecovery,
    end: &ParseEnd,
    mut graph: NodeGraph<'t>,
    early_aliases: Vec<UnknownAlias<'t>>,
    repeated_keys: RepeatedKeys,
) -> Document {
    let errors = repair.faults.iter().map(|it| advice::explain(source, text, it)).collect();
    // Edits that change the length of the text shift the offsets after them.
    if repair.patch.moves() {
        graph.relocate(|at| repair.patch.original(at as usize) as u32);
    }
    // A repaired value may differ from what is written, so findings must not point at parts of it.
    graph.verify(text);

    // A repair may have removed early aliases. Restore them all, in place of those that the graph still has.
    let count = early_aliases.len();
    let last = early_aliases.last().map(|it| it.start);
    graph.unknown.retain(|alias| last.is_none_or(|start| alias.start > start));
    graph.unknown.splice(..0, early_aliases);

    let guessed =
        repair.guessed(text, end).into_iter().map(|it| Span::new(source, it.start, it.end));
    let guessed = guessed.collect();
    Document { guessed, ..assemble::document(source, text, &graph, errors, count, repeated_keys) }
}

fn too_large(source: SourceId) -> Document {
    let help = "split it; Docker has no such limit";
    let error = Error::parser_limit(Span::new(source, 0, 0), "the file is larger than 4 GiB", help);
    Document { errors: vec![error], ..Document::default() }
}

#[cfg(test)]
mod tests;

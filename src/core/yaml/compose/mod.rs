//! The second pass: checks the grammar of an outline, and builds the node graph.
//!
//! Docker accepts 10,000 levels of nesting, so nothing here is recursive. A list or mapping joins
//! its parent as soon as it starts, and the innermost open one then takes its next child.

mod collection;
mod grammar;
mod node;
mod walk;

use std::collections::HashMap;

use crate::yaml::graph::{Graph, MANY_NODES, MAX_NODES};
use crate::yaml::lexeme::Detail;
use crate::yaml::outline::{Extent, Outline};
use crate::yaml::piece::Kind;
use crate::yaml::problem::{Failure, ParseResult, Problem, Stage};
use collection::Collection;
use node::Position;
use walk::{Ahead, Outcome, Stop, Walk};

/// The reason why parsing stopped.
#[derive(Clone, Debug, Default)]
pub(super) struct ParseEnd {
    pub(super) failure: Option<Box<Failure>>,
    /// The last quoted scalar that spans several lines. Its closing quote may really be the opening
    /// quote of a later scalar.
    pub(super) long_quote: Option<(usize, usize)>,
}

/// Parses the first document. After a failure, the graph holds the nodes before it.
pub(super) fn compose(text: &str) -> (Graph<'_>, ParseEnd) {
    first_document(text, false)
}

/// Like [`compose`], but also accepts JSON's surrogate pairs.
pub(super) fn compose_json(text: &str) -> (Graph<'_>, ParseEnd) {
    first_document(text, true)
}

/// Returns the first error in the first document.
pub(super) fn first_failure(text: &str) -> Option<Box<Failure>> {
    Composer::new(text, Extent::FirstDocument, false).document().err()
}

fn first_document(text: &str, is_json: bool) -> (Graph<'_>, ParseEnd) {
    let mut composer = Composer::new(text, Extent::FirstDocument, is_json);
    let failure = composer.document().err();
    let Composer { mut graph, walk, .. } = composer;
    if failure.is_some() || graph.beyond.is_some() {
        graph.end = text.len() as u32;
    }

    let (mut outline, step) = walk.finish();
    // Beyond an error in the grammar, what looks like a quote or comment may be anything.
    if let Some(failure) = failure.as_ref().filter(|it| it.stage == Stage::Parser) {
        let quote = outline.long_quote.map(|(start, _)| start as u32);
        if quote.max(outline.comments.last().map(|it| it.start)) > Some(failure.at.at) {
            outline = Outline::of(text, Extent::Step(step), is_json);
        }
    }

    graph.comments = outline.comments;
    graph.beyond = graph.beyond.or(graph.comments.get(MAX_NODES).map(|it| (it.start, it.end)));
    (graph, ParseEnd { failure, long_quote: outline.long_quote })
}

/// Builds the documents of an input, one after the other.
pub(super) struct Composer<'t> {
    text: &'t str,
    walk: Walk<'t>,
    pub(super) graph: Graph<'t>,
    /// The lists and mappings that enclose the next node.
    open: Vec<Collection>,
    /// The prefixes that the current document's directives give to tag handles.
    handles: HashMap<&'t str, String>,
}

impl<'t> Composer<'t> {
    pub(super) fn new(text: &'t str, extent: Extent, is_json: bool) -> Self {
        let outline = Outline::of(text, extent, is_json);
        let mut graph = Graph::default();
        graph.nodes.reserve(outline.pieces.len().min(MANY_NODES));
        Self { text, walk: Walk::new(outline), graph, open: Vec::new(), handles: HashMap::new() }
    }

    /// Adds the next document to the graph. Returns `false` at the end of the input.
    pub(super) fn document(&mut self) -> ParseResult<bool> {
        let outcome = self.read_document();
        while !self.open.is_empty() {
            self.close(None);
        }

        match outcome {
            Ok(found) => Ok(found),
            Err(Stop::Failed(failure)) => Err(failure),
            Err(Stop::Full(start, end)) => {
                self.graph.beyond = Some((start, end));
                Ok(true)
            }
        }
    }

    /// Reads the next document into the graph. Returns `false` if there is none.
    fn read_document(&mut self) -> Outcome<bool> {
        let is_first = self.graph.root.is_none();
        // Skip any `...` that ends the previous document.
        while !is_first && self.walk.eat(Kind::Dots)?.is_some() {}

        match self.walk.ahead()? {
            Ahead::Piece(Kind::End) => {
                self.graph.end = self.walk.piece().start.at;
                return Ok(false);
            }
            // Only the first document may omit its `---`.
            ahead if is_first && !ahead.is_any(&[Kind::Directive, Kind::Dashes]) => {
                self.node(Position::Block)?;
            }
            _ => {
                self.preamble()?;
                let boundaries = [Kind::Directive, Kind::Dashes, Kind::Dots, Kind::End];
                if self.walk.ahead()?.is_any(&boundaries) {
                    self.empty(self.walk.piece().start)?;
                } else {
                    self.node(Position::Block)?;
                }
            }
        }

        self.fill_collections()?;
        // Looking ahead fails if Docker finds an error right after the document.
        self.walk.ahead()?;
        self.graph.end = self.walk.piece().start.at;
        Ok(true)
    }

    /// Reads the directives of a document, and its `---`.
    fn preamble(&mut self) -> Outcome<()> {
        self.handles.clear();
        let mut has_version = false;
        while self.walk.ahead()? == Ahead::Piece(Kind::Directive) {
            let problem = match self.walk.detail() {
                Some(Detail::Handle { handle, prefix }) => {
                    let is_repeated = self.handles.insert(handle, prefix).is_some();
                    is_repeated.then_some(Problem::SecondHandle)
                }
                _ if has_version => Some(Problem::SecondVersion),
                Some(Detail::Version { is_supported: true }) => {
                    has_version = true;
                    None
                }
                _ => Some(Problem::OtherVersion),
            };

            if let Some(problem) = problem {
                return Err(self.walk.unexpected(problem, None));
            }
            self.walk.advance();
        }

        match self.walk.eat(Kind::Dashes)? {
            Some(_) => Ok(()),
            None => Err(self.walk.unexpected(Problem::NoDocumentStart, None)),
        }
    }
}

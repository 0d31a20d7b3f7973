//! The second pass: checks the grammar of an outline, and builds the node graph.
//!
//! Docker accepts 10,000 levels of nesting, so nothing here is recursive. A list or mapping joins
//! its parent as soon as it starts, and the innermost open one then takes its next child.
//!
//! Start with `read_document`. `walk` supplies the pieces, `node` starts each node, and `collection` fills
//! lists and mappings by the table in `grammar`.

mod collection;
mod grammar;
mod node;
mod walk;

use std::collections::HashMap;

use crate::yaml::graph::{MANY_NODES, MAX_NODES, NodeGraph};
use crate::yaml::lexeme::PieceDetail;
use crate::yaml::outline::{OutlineExtent, YamlOutline};
use crate::yaml::piece::YamlPieceKind;
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage, ParseResult};
use collection::OpenCollection;
use node::NodePosition;
use walk::{ComposerResult, ComposerStop, Lookahead, OutlineCursor};

/// The reason why parsing stopped.
#[derive(Clone, Debug, Default)]
pub(super) struct ParseEnd {
    pub(super) failure: Option<Box<GoYamlError>>,
    /// The last quoted scalar that spans several lines. Its closing quote may really be the opening
    /// quote of a later scalar.
    pub(super) long_quote: Option<(usize, usize)>,
}

/// Parses the first document. After a failure, the graph holds the nodes before it.
pub(super) fn compose(text: &str) -> (NodeGraph<'_>, ParseEnd) {
    first_document(text, false)
}

/// Like [`compose`], but also accepts JSON's surrogate pairs.
pub(super) fn compose_json(text: &str) -> (NodeGraph<'_>, ParseEnd) {
    first_document(text, true)
}

/// Returns the first error in the first document.
pub(super) fn first_failure(text: &str) -> Option<Box<GoYamlError>> {
    Composer::new(text, OutlineExtent::FirstDocument, false).document().err()
}

/// Parses the first YAML document of `text`, the only one that Docker reads, into a graph of nodes with its comments.
/// Also returns the syntax error, if there is one. `is_json` allows JSON's surrogate pairs.
fn first_document(text: &str, is_json: bool) -> (NodeGraph<'_>, ParseEnd) {
    let mut composer = Composer::new(text, OutlineExtent::FirstDocument, is_json);
    let failure = composer.document().err();
    let Composer { mut graph, walk, .. } = composer;
    // After an error, or once the limit on nodes is exceeded (`beyond`), the document's real end is unknown.
    if failure.is_some() || graph.beyond.is_some() {
        graph.end = text.len() as u32;
    }

    let (mut outline, step) = walk.finish();
    // The `outline`, which is the list of tokens, can extend past an error in the grammar. What looks like a quote or
    // comment there may be anything, so if there is one, tokenize again, only as far as Docker had read at that `step`.
    if let Some(failure) = failure.as_ref().filter(|it| it.stage == GoYamlStage::Parser) {
        let last_quote = outline.long_quote.map(|(start, _)| start as u32);
        let last_comment = outline.comments.last().map(|it| it.start);
        if last_quote.max(last_comment).is_some_and(|start| start > failure.at.at) {
            outline = YamlOutline::of(text, OutlineExtent::Step(step), is_json);
        }
    }

    graph.comments = outline.comments;
    // Comments have the same limit as nodes.
    graph.beyond = graph.beyond.or(graph.comments.get(MAX_NODES).map(|it| (it.start, it.end)));
    (graph, ParseEnd { failure, long_quote: outline.long_quote })
}

/// Builds the documents of an input, one after the other.
pub(super) struct Composer<'t> {
    text: &'t str,
    walk: OutlineCursor<'t>,
    pub(super) graph: NodeGraph<'t>,
    /// The lists and mappings that enclose the next node.
    open: Vec<OpenCollection>,
    /// The prefixes that the current document's directives give to tag handles.
    handles: HashMap<&'t str, String>,
}

impl<'t> Composer<'t> {
    pub(super) fn new(text: &'t str, extent: OutlineExtent, is_json: bool) -> Self {
        let outline = YamlOutline::of(text, extent, is_json);
        let mut graph = NodeGraph::default();
        graph.nodes.reserve(outline.pieces.len().min(MANY_NODES));
        Self {
            text,
            walk: OutlineCursor::new(outline),
            graph,
            open: Vec::new(),
            handles: HashMap::new(),
        }
    }

    /// Parses the next YAML document into the graph. Returns `false` at the end of the input.
    pub(super) fn document(&mut self) -> ParseResult<bool> {
        let outcome = self.read_document();
        // An error can leave lists and mappings open. Close them, so that the nodes before it are usable.
        while !self.open.is_empty() {
            self.close(None);
        }

        match outcome {
            Ok(found) => Ok(found),
            Err(ComposerStop::Failed(failure)) => Err(failure),
            // Exceeding the limit on nodes is not a syntax error. Its location is kept and reported later.
            Err(ComposerStop::Full(start, end)) => {
                self.graph.beyond = Some((start, end));
                Ok(true)
            }
        }
    }

    /// Reads the next document into the graph. Returns `false` if there is none.
    ///
    /// A document can start with directives such as `%YAML 1.1` and a `---` (`Dashes`), and can end with `...`
    /// (`Dots`). `node` only starts the root, and `fill_collections` then reads everything inside it.
    fn read_document(&mut self) -> ComposerResult<bool> {
        let is_first = self.graph.root.is_none();
        // Skip any `...` that ends the previous document.
        while !is_first && self.walk.eat(YamlPieceKind::Dots)?.is_some() {}

        match self.walk.ahead()? {
            Lookahead::Piece(YamlPieceKind::End) => {
                self.graph.end = self.walk.piece().start.at;
                return Ok(false);
            }
            // Only the first document may omit its `---`.
            ahead
                if is_first
                    && !ahead.is_any(&[YamlPieceKind::Directive, YamlPieceKind::Dashes]) =>
            {
                self.node(NodePosition::Block)?;
            }
            _ => {
                self.preamble()?;
                let boundaries = [
                    YamlPieceKind::Directive,
                    YamlPieceKind::Dashes,
                    YamlPieceKind::Dots,
                    YamlPieceKind::End,
                ];
                // A document with nothing after its `---` is null.
                if self.walk.ahead()?.is_any(&boundaries) {
                    self.empty(self.walk.piece().start)?;
                } else {
                    self.node(NodePosition::Block)?;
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
    ///
    /// Like go-yaml, this refuses a second `%TAG` for the same handle, a second `%YAML`, and an unsupported
    /// version such as `%YAML 1.2`.
    fn preamble(&mut self) -> ComposerResult<()> {
        self.handles.clear();
        let mut has_version = false;
        while self.walk.ahead()? == Lookahead::Piece(YamlPieceKind::Directive) {
            let problem = match self.walk.detail() {
                Some(PieceDetail::Handle { handle, prefix }) => {
                    let is_repeated = self.handles.insert(handle, prefix).is_some();
                    is_repeated.then_some(GoYamlProblem::SecondHandle)
                }
                _ if has_version => Some(GoYamlProblem::SecondVersion),
                Some(PieceDetail::Version { is_supported: true }) => {
                    has_version = true;
                    None
                }
                _ => Some(GoYamlProblem::OtherVersion),
            };

            if let Some(problem) = problem {
                return Err(self.walk.unexpected(problem, None));
            }
            self.walk.advance();
        }

        match self.walk.eat(YamlPieceKind::Dashes)? {
            Some(_) => Ok(()),
            None => Err(self.walk.unexpected(GoYamlProblem::NoDocumentStart, None)),
        }
    }
}

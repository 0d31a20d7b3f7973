//! Reads the start of a node: its anchor and tag, and then a scalar, an alias or an opening.

use std::borrow::Cow;

use super::Composer;
use super::collection::OpenCollection;
use super::grammar::CollectionSyntax;
use super::walk::{ComposerResult, ComposerStop, Lookahead};
use crate::yaml::cursor::InputPosition;
use crate::yaml::graph::{GraphNodeId, GraphNodeShape, NONE};
use crate::yaml::lexeme::PieceDetail;
use crate::yaml::piece::{ScalarStyle, YamlPiece, YamlPieceKind};
use crate::yaml::problem::GoYamlProblem;

/// The prefix that `!!` stands for.
const STANDARD_TAGS: &str = "tag:yaml.org,2002:";

/// The place of a node, which decides the collections that may start there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NodePosition {
    /// The root, or an item of a list without brackets.
    Block,
    /// A key or value of a mapping without brackets. A list may have the mapping's own column.
    Entry,
    Brackets,
}

impl NodePosition {
    /// Returns the place of the children of a collection.
    pub(super) fn within(form: CollectionSyntax) -> Self {
        match form {
            CollectionSyntax::List | CollectionSyntax::FlushList => Self::Block,
            CollectionSyntax::Map => Self::Entry,
            CollectionSyntax::Brackets | CollectionSyntax::Braces | CollectionSyntax::Pair => {
                Self::Brackets
            }
        }
    }
}

/// The anchor and tag of a node.
#[derive(Default)]
struct Properties {
    anchor: Option<YamlPiece>,
    tag: Option<String>,
}

impl<'t> Composer<'t> {
    /// Adds the YAML node that starts at the next token, or *piece*, to the graph, and fails if none starts there. A
    /// list or mapping is only opened, and `fill_collections` reads its entries.
    ///
    /// `position` says what surrounds the node: an indented block can't start inside brackets, for example.
    #[inline]
    pub(super) fn node(&mut self, position: NodePosition) -> ComposerResult<()> {
        let ahead = self.walk.ahead()?;
        let mark = self.walk.piece().start;
        match ahead {
            Lookahead::Piece(YamlPieceKind::Alias) => {
                let YamlPiece { end, .. } = *self.walk.piece();
                let shape = self.graph.alias(self.name(self.walk.piece()), mark.at, end);
                self.walk.advance();
                self.add(shape, mark, mark.at, end)?;
            }
            Lookahead::Piece(YamlPieceKind::Anchor | YamlPieceKind::Tag) => {
                self.node_with_properties(position, mark)?;
            }
            _ => {
                if self.content(position, mark)?.is_none() {
                    return Err(self.walk.unexpected(GoYamlProblem::NoNode, Some(mark)));
                }
            }
        }
        Ok(())
    }

    fn node_with_properties(
        &mut self,
        position: NodePosition,
        mark: InputPosition,
    ) -> ComposerResult<()> {
        let Properties { anchor, tag } = self.properties(mark)?;
        let id = match self.content(position, mark)? {
            Some(id) => id,
            None => self.add(EMPTY, mark, self.walk.last_end(), self.walk.last_end())?,
        };
        let anchor = anchor.map(|it| (self.name(&it), it.start.at, it.end));
        self.graph.set_properties(id, anchor, tag);
        Ok(())
    }

    /// Reads at most one anchor and one tag, in either order, for the node that starts at `mark`.
    fn properties(&mut self, mark: InputPosition) -> ComposerResult<Properties> {
        let mut found = Properties::default();
        let mut written = None;
        loop {
            let ahead = self.walk.ahead()?;
            let piece = *self.walk.piece();
            match ahead {
                Lookahead::Piece(YamlPieceKind::Anchor) if found.anchor.is_none() => {
                    found.anchor = Some(piece);
                }
                Lookahead::Piece(YamlPieceKind::Tag) if written.is_none() => {
                    written = self.walk.detail().map(|it| (it, piece.start));
                }
                _ => break,
            }
            self.walk.advance();
        }

        if let Some((PieceDetail::Tag { handle, suffix }, at)) = written {
            let unknown = || ComposerStop::at(GoYamlProblem::UnknownHandle, Some(mark), at);
            found.tag = Some(self.expand(handle, &suffix).ok_or_else(unknown)?);
        }
        Ok(found)
    }

    /// Returns a tag in its short form, such as `!!str`, or `None` if its handle is not defined.
    fn expand(&self, handle: &str, suffix: &str) -> Option<String> {
        let prefix = match (self.handles.get(handle), handle) {
            (Some(prefix), _) => prefix,
            (None, "" | "!") => handle,
            (None, "!!") => STANDARD_TAGS,
            (None, _) => return None,
        };
        let tag = format!("{prefix}{suffix}");
        Some(tag.strip_prefix(STANDARD_TAGS).map(|it| format!("!!{it}")).unwrap_or(tag))
    }

    /// Adds the scalar or collection that comes next to the graph, and returns its ID. Returns `None` if none
    /// starts here.
    ///
    /// A collection is only opened, and `fill_collections` reads its entries. `position` says what surrounds the
    /// node: an indented block can't start inside brackets, for example. `mark` is the position that Docker's
    /// errors give for it.
    #[inline]
    fn content(
        &mut self,
        position: NodePosition,
        mark: InputPosition,
    ) -> ComposerResult<Option<GraphNodeId>> {
        let ahead = self.walk.ahead()?;
        let piece = *self.walk.piece();
        let form = match ahead {
            Lookahead::Piece(YamlPieceKind::Scalar(style)) => {
                let shape = self.scalar(&piece, style);
                self.walk.advance();
                return self.add(shape, mark, piece.start.at, piece.end).map(Some);
            }
            // A list whose dashes are in the same column as its key opens no block. The dash is not consumed,
            // because it also starts the first item.
            Lookahead::Piece(YamlPieceKind::Dash) if position == NodePosition::Entry => {
                return self.begin(CollectionSyntax::FlushList, mark, &piece).map(Some);
            }
            Lookahead::Piece(YamlPieceKind::OpenList) => CollectionSyntax::Brackets,
            Lookahead::Piece(YamlPieceKind::OpenMap) => CollectionSyntax::Braces,
            Lookahead::Block if position == NodePosition::Brackets => return Ok(None),
            Lookahead::Block if piece.kind == YamlPieceKind::Dash => CollectionSyntax::List,
            Lookahead::Block => CollectionSyntax::Map,
            _ => return Ok(None),
        };

        self.walk.advance();
        self.begin(form, mark, &piece).map(Some)
    }

    #[inline]
    fn scalar(&mut self, piece: &YamlPiece, style: ScalarStyle) -> GraphNodeShape<'t> {
        if let Some(PieceDetail::Text(text, verbatim)) = self.walk.detail() {
            return GraphNodeShape::Scalar { text, style, verbatim };
        }
        let quote = u32::from(style != ScalarStyle::Plain);
        let start = piece.start.at + quote;
        let end = piece.end - quote;
        let text = Cow::Borrowed(&self.text[start as usize..end as usize]);
        GraphNodeShape::Scalar { text, style, verbatim: Some(start) }
    }

    /// Returns the name of an anchor or alias.
    fn name(&self, piece: &YamlPiece) -> &'t str {
        &self.text[piece.start.at as usize + 1..piece.end as usize]
    }

    /// Adds a node that was left out, such as the value of `key:`. Docker reports it at `mark`.
    pub(super) fn empty(&mut self, mark: InputPosition) -> ComposerResult<()> {
        let at = self.walk.last_end();
        self.add(EMPTY, mark, at, at).map(drop)
    }

    /// Adds an empty list or mapping that starts at the token `first`, and makes it the parent of the nodes that
    /// follow. `form` says how it is written, and `mark` is the position that Docker's errors give for it.
    pub(super) fn begin(
        &mut self,
        form: CollectionSyntax,
        mark: InputPosition,
        first: &YamlPiece,
    ) -> ComposerResult<GraphNodeId> {
        let flow = form.is_flow();
        let shape = match form {
            CollectionSyntax::List | CollectionSyntax::FlushList | CollectionSyntax::Brackets => {
                GraphNodeShape::List { flow, first: NONE, len: 0 }
            }
            CollectionSyntax::Map | CollectionSyntax::Braces | CollectionSyntax::Pair => {
                GraphNodeShape::Map { flow, first: NONE, len: 0 }
            }
        };
        let start = first.start;
        let id = self.add(shape, mark, start.at, start.at)?;
        self.open.push(OpenCollection::new(id, form, start));
        Ok(id)
    }

    /// Adds a node to the innermost open collection, or else as the root.
    #[inline]
    fn add(
        &mut self,
        shape: GraphNodeShape<'t>,
        mark: InputPosition,
        start: u32,
        end: u32,
    ) -> ComposerResult<GraphNodeId> {
        let id = self.graph.add(shape, mark, start, end).ok_or(ComposerStop::Full(start, end))?;
        match self.open.last_mut() {
            Some(parent) => self.graph.link(&mut parent.children, id),
            None => self.graph.root = Some(id),
        }
        Ok(id)
    }
}

/// The shape of a node without content.
const EMPTY: GraphNodeShape =
    GraphNodeShape::Scalar { text: Cow::Borrowed(""), style: ScalarStyle::Plain, verbatim: None };

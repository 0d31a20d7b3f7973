//! Reads lists and mappings, by making the moves that the table in `grammar` prescribes.

use super::Composer;
use super::grammar::{CollectionSyntax, EmptyNodeLocation, GrammarMove, LastRead};
use super::node::NodePosition;
use super::walk::ComposerResult;
use crate::yaml::cursor::InputPosition;
use crate::yaml::graph::{Children, GraphNodeId};

/// A list or mapping that is still being read.
pub(super) struct OpenCollection {
    pub(super) children: Children,
    form: CollectionSyntax,
    start: InputPosition,
    after: LastRead,
}

impl OpenCollection {
    pub(super) fn new(id: GraphNodeId, form: CollectionSyntax, start: InputPosition) -> Self {
        let after =
            if form == CollectionSyntax::Pair { LastRead::KeyMark } else { LastRead::Start };
        Self { children: Children::of(id), form, start, after }
    }
}

impl Composer<'_> {
    /// Reads the entries of all open lists and mappings, until the outermost one is closed.
    ///
    /// Each round asks the table in `grammar` what the next token, or *piece*, means for the innermost collection. A
    /// nested collection is pushed on `self.open` instead of being read recursively, so deep nesting can't overflow the
    /// stack.
    pub(super) fn fill_collections(&mut self) -> ComposerResult<()> {
        // The last `-`, `?`, `:` or `,` that was passed, by which an omitted node is located.
        let mut punctuation = InputPosition::default();
        while let Some(innermost) = self.open.last_mut() {
            let form = innermost.form;
            let ahead = self.walk.ahead()?;
            let next = *self.walk.piece();

            match form.follow(innermost.after, ahead) {
                GrammarMove::Pass(after) => {
                    innermost.after = after;
                    punctuation = next.start;
                    self.walk.advance();
                }
                GrammarMove::Node(after) => {
                    innermost.after = after;
                    self.node(NodePosition::within(form))?;
                }
                // An omitted node, such as the value of `key:`, is null, and gets the position that go-yaml
                // gives it.
                GrammarMove::Empty(after, gap) => {
                    innermost.after = after;
                    let mark = match gap {
                        EmptyNodeLocation::AtLast => punctuation,
                        EmptyNodeLocation::AfterLast => punctuation.next(),
                        EmptyNodeLocation::AtNext => next.start,
                        // go-yaml loses the next token here, which is why Docker refuses `[? ]`.
                        EmptyNodeLocation::SwallowsNext => {
                            self.walk.advance();
                            next.start.next()
                        }
                    };
                    self.empty(mark)?;
                }
                // In `[a: b]`, the item is a mapping of one pair without braces.
                GrammarMove::OpenPair => {
                    innermost.after = LastRead::Entry;
                    self.walk.advance();
                    self.begin(CollectionSyntax::Pair, next.start, &next)?;
                }
                GrammarMove::Close => {
                    self.walk.advance();
                    self.close(form.is_flow().then_some(next.end));
                }
                // This collection has no end marker, so the piece is left for its parent.
                GrammarMove::Leave => self.close(None),
                GrammarMove::Refuse(problem) => {
                    return Err(self.walk.unexpected(problem, Some(innermost.start)));
                }
            }
        }
        Ok(())
    }

    /// Closes the innermost collection. `bracket` is the byte offset after its closing bracket.
    pub(super) fn close(&mut self, bracket: Option<u32>) {
        if let Some(collection) = self.open.pop() {
            self.graph.close(&collection.children, bracket);
        }
    }
}

//! Reads lists and mappings, by making the moves that the table in `grammar` prescribes.

use super::Composer;
use super::grammar::{After, Form, Gap, Move};
use super::node::Position;
use super::walk::Outcome;
use crate::yaml::cursor::Mark;
use crate::yaml::graph::{Children, Id};

/// A list or mapping that is still being read.
pub(super) struct Collection {
    pub(super) children: Children,
    form: Form,
    start: Mark,
    after: After,
}

impl Collection {
    pub(super) fn new(id: Id, form: Form, start: Mark) -> Self {
        let after = if form == Form::Pair { After::KeyMark } else { After::Start };
        Self { children: Children::of(id), form, start, after }
    }
}

impl Composer<'_> {
    /// Reads until no collection is open.
    pub(super) fn fill_collections(&mut self) -> Outcome<()> {
        // The last `-`, `?`, `:` or `,` that was passed, by which an omitted node is located.
        let mut punctuation = Mark::default();
        while let Some(innermost) = self.open.last_mut() {
            let form = innermost.form;
            let ahead = self.walk.ahead()?;
            let next = *self.walk.piece();

            match form.follow(innermost.after, ahead) {
                Move::Pass(after) => {
                    innermost.after = after;
                    punctuation = next.start;
                    self.walk.advance();
                }
                Move::Node(after) => {
                    innermost.after = after;
                    self.node(Position::within(form))?;
                }
                Move::Empty(after, gap) => {
                    innermost.after = after;
                    let mark = match gap {
                        Gap::AtLast => punctuation,
                        Gap::AfterLast => punctuation.next(),
                        Gap::AtNext => next.start,
                        Gap::SwallowsNext => {
                            self.walk.advance();
                            next.start.next()
                        }
                    };
                    self.empty(mark)?;
                }
                Move::OpenPair => {
                    innermost.after = After::Entry;
                    self.walk.advance();
                    self.begin(Form::Pair, next.start, &next)?;
                }
                Move::Close => {
                    self.walk.advance();
                    self.close(form.is_flow().then_some(next.end));
                }
                Move::Leave => self.close(None),
                Move::Refuse(problem) => {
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

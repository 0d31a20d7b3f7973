//! The punctuation of lists and mappings. Each form has a function that adds one more child to the
//! collection or closes it. In a mapping, keys and values alternate.

use super::Composer;
use super::node::Position;
use super::walk::{Ahead, Outcome};
use crate::yaml::cursor::Mark;
use crate::yaml::graph::{Children, Id};
use crate::yaml::piece::Kind;
use crate::yaml::problem::Problem;

/// The syntax of a collection.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Form {
    /// An indented list of `- item`.
    List,
    /// A list of `- item` at the column of the enclosing mapping.
    FlushList,
    /// An indented mapping of `key: value`.
    Map,
    /// `[item, item]`
    Brackets,
    /// `{key: value, key: value}`
    Braces,
    /// A single `key: value` as an item in brackets.
    Pair,
}

/// A list or mapping that is still being read.
pub(super) struct Collection {
    pub(super) children: Children,
    form: Form,
    start: Mark,
    /// Whether the last key in braces was a lone node, which no colon may follow.
    has_lone_key: bool,
}

impl Collection {
    pub(super) fn new(id: Id, form: Form, start: Mark) -> Self {
        Self { children: Children::of(id), form, start, has_lone_key: false }
    }
}

impl Composer<'_> {
    /// Reads until no collection is open.
    pub(super) fn fill_collections(&mut self) -> Outcome<()> {
        while let Some(innermost) = self.open.last_mut() {
            let (start, count) = (innermost.start, innermost.children.len);
            let has_lone_key = std::mem::take(&mut innermost.has_lone_key);
            match (innermost.form, count % 2 == 1) {
                (Form::Map, false) => self.block_key(start)?,
                (Form::Map, true) => self.block_value()?,
                (form @ (Form::List | Form::FlushList), _) => self.block_item(form, start)?,
                (Form::Brackets, _) => self.bracket_item(start, count)?,
                (Form::Braces, false) => self.brace_key(start, count)?,
                (Form::Braces, true) => self.brace_value(has_lone_key)?,
                (Form::Pair, false) if count == 0 => self.pair_key()?,
                (Form::Pair, false) => self.close(None),
                (Form::Pair, true) => self.pair_value()?,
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

    fn block_item(&mut self, form: Form, start: Mark) -> Outcome<()> {
        let Some(dash) = self.walk.eat(Kind::Dash)? else {
            if form == Form::List {
                return self.end_block(Problem::NoItem, start);
            }
            self.close(None);
            return Ok(());
        };
        let ahead = self.walk.ahead()?;
        if ahead.is_any(&[Kind::Dash, Kind::Dedent]) || form == Form::FlushList && ends_entry(ahead)
        {
            return self.empty(dash.start.next());
        }
        self.node(Position::Block)
    }

    fn block_key(&mut self, start: Mark) -> Outcome<()> {
        if !self.walk.ahead()?.is_key() {
            return self.end_block(Problem::NoKey, start);
        }
        self.after_block_indicator()
    }

    fn block_value(&mut self) -> Outcome<()> {
        if self.walk.ahead()? != Ahead::Piece(Kind::Colon) {
            return self.empty(self.walk.piece().start);
        }
        self.after_block_indicator()
    }

    /// Takes the step that introduces a key or value, and adds the node after it.
    #[inline]
    fn after_block_indicator(&mut self) -> Outcome<()> {
        let indicator = self.walk.piece().start;
        self.walk.advance();
        if ends_entry(self.walk.ahead()?) {
            return self.empty(indicator.next());
        }
        self.node(Position::Entry)
    }

    /// Closes the block that began at `start`, or reports `problem` if it does not end here.
    fn end_block(&mut self, problem: Problem, start: Mark) -> Outcome<()> {
        if self.walk.eat(Kind::Dedent)?.is_none() {
            return Err(self.walk.unexpected(problem, Some(start)));
        }
        self.close(None);
        Ok(())
    }

    /// Reads the comma after `count` children, and returns whether another child follows. If
    /// `closer` follows instead, closes the collection that began at `start`.
    fn has_more(&mut self, closer: Kind, start: Mark, count: u32) -> Outcome<bool> {
        let is_separated = count == 0 || self.walk.eat(Kind::Comma)?.is_some();
        if let Some(bracket) = self.walk.eat(closer)? {
            self.close(Some(bracket.end));
            return Ok(false);
        }
        if is_separated {
            return Ok(true);
        }
        let is_list = closer == Kind::CloseList;
        let problem = if is_list { Problem::OpenList } else { Problem::OpenMapping };
        Err(self.walk.unexpected(problem, Some(start)))
    }

    fn bracket_item(&mut self, start: Mark, count: u32) -> Outcome<()> {
        if !self.has_more(Kind::CloseList, start, count)? {
            return Ok(());
        }
        if !self.walk.ahead()?.is_key() {
            return self.node(Position::Brackets);
        }
        let first = *self.walk.piece();
        self.walk.advance();
        self.begin(Form::Pair, first.start, &first).map(drop)
    }

    fn pair_key(&mut self) -> Outcome<()> {
        if !self.walk.ahead()?.is_any(&[Kind::Colon, Kind::Comma, Kind::CloseList]) {
            return self.node(Position::Brackets);
        }
        // Docker loses the punctuation after an empty key, so it refuses `[? ]` but not `[? ]]`.
        let lost = self.walk.piece().start;
        self.walk.advance();
        self.empty(lost.next())
    }

    fn pair_value(&mut self) -> Outcome<()> {
        match self.walk.eat(Kind::Colon)? {
            Some(_) if !self.walk.ahead()?.is_any(&[Kind::Comma, Kind::CloseList]) => {
                self.node(Position::Brackets)
            }
            Some(colon) => self.empty(colon.start),
            None => self.empty(self.walk.piece().start),
        }
    }

    fn brace_key(&mut self, start: Mark, count: u32) -> Outcome<()> {
        if !self.has_more(Kind::CloseMap, start, count)? {
            return Ok(());
        }
        if self.walk.ahead()?.is_key() {
            self.walk.advance();
            return self.node_unless(&[Kind::Colon, Kind::Comma, Kind::CloseMap]);
        }
        if let Some(braces) = self.open.last_mut() {
            braces.has_lone_key = true;
        }
        self.node(Position::Brackets)
    }

    fn brace_value(&mut self, has_lone_key: bool) -> Outcome<()> {
        if self.walk.ahead()? != Ahead::Piece(Kind::Colon) || has_lone_key {
            return self.empty(self.walk.piece().start);
        }
        self.walk.advance();
        self.node_unless(&[Kind::Comma, Kind::CloseMap])
    }

    /// Adds the next node in braces, or an empty one if one of `ends` comes first.
    fn node_unless(&mut self, ends: &[Kind]) -> Outcome<()> {
        if self.walk.ahead()?.is_any(ends) {
            return self.empty(self.walk.piece().start);
        }
        self.node(Position::Brackets)
    }
}

/// Whether a key or value of a mapping without brackets cannot continue with `ahead`.
#[inline]
fn ends_entry(ahead: Ahead) -> bool {
    ahead.is_key() || ahead.is_any(&[Kind::Colon, Kind::Dedent])
}

//! Parser states for block lists and mappings.

use super::{Event, EventKind, Parser, State, event};
use crate::yaml::problem::Problem;
use crate::yaml::token::{Kind, ParseResult};

impl<'t> Parser<'t> {
    pub(super) fn block_item(&mut self, first: bool) -> ParseResult<Event<'t>> {
        if first {
            let start = self.start()?;
            self.opened.push(start);
            self.skip();
        }
        match self.kind()? {
            Kind::BlockEntry => {
                let mark = self.skip();
                let then = State::BlockItem { first: false };
                if matches!(self.kind()?, Kind::BlockEntry | Kind::BlockEnd) {
                    Ok(self.empty(then, mark))
                } else {
                    self.node_then(then, true, false)
                }
            }
            Kind::BlockEnd => self.close(EventKind::ListEnd),
            _ => self.fail_in_collection(Problem::NoItem),
        }
    }

    /// Parses an item of a list that has the same indentation as its parent key.
    pub(super) fn indentless_item(&mut self) -> ParseResult<Event<'t>> {
        if matches!(self.kind()?, Kind::BlockEntry) {
            let mark = self.skip();
            let then = State::IndentlessItem;
            return match self.kind()? {
                Kind::BlockEntry | Kind::Key | Kind::Value | Kind::BlockEnd => {
                    Ok(self.empty(then, mark))
                }
                _ => self.node_then(then, true, false),
            };
        }
        let mark = self.start()?;
        self.return_to_caller();
        Ok(event(EventKind::ListEnd, mark))
    }

    pub(super) fn block_key(&mut self, first: bool) -> ParseResult<Event<'t>> {
        if first {
            let start = self.start()?;
            self.opened.push(start);
            self.skip();
        }
        match self.kind()? {
            Kind::Key => {
                let mark = self.skip();
                if matches!(self.kind()?, Kind::Key | Kind::Value | Kind::BlockEnd) {
                    Ok(self.empty(State::BlockValue, mark))
                } else {
                    self.node_then(State::BlockValue, true, true)
                }
            }
            Kind::BlockEnd => self.close(EventKind::MapEnd),
            _ => self.fail_in_collection(Problem::NoKey),
        }
    }

    pub(super) fn block_value(&mut self) -> ParseResult<Event<'t>> {
        let then = State::BlockKey { first: false };
        if !matches!(self.kind()?, Kind::Value) {
            let mark = self.start()?;
            return Ok(self.empty(then, mark));
        }
        let mark = self.skip();
        if matches!(self.kind()?, Kind::Key | Kind::Value | Kind::BlockEnd) {
            Ok(self.empty(then, mark))
        } else {
            self.node_then(then, true, true)
        }
    }

    /// Consumes the current token as the end of the innermost collection.
    pub(super) fn close(&mut self, what: EventKind<'t>) -> ParseResult<Event<'t>> {
        let start = self.start()?;
        let end = self.skip().at;
        self.opened.pop();
        self.return_to_caller();
        Ok(Event { end, ..event(what, start) })
    }
}

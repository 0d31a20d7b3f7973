//! Parser states for lists and mappings in brackets.

use super::{Event, EventKind, Parser, State, event};
use crate::yaml::problem::Problem;
use crate::yaml::token::{Kind, ParseResult};

impl<'t> Parser<'t> {
    pub(super) fn flow_item(&mut self, first: bool) -> ParseResult<Event<'t>> {
        self.flow_separator(first, Problem::OpenList)?;
        let mark = self.start()?;
        match self.kind()? {
            Kind::FlowListEnd => self.close(EventKind::ListEnd),
            Kind::Key => {
                self.skip();
                self.state = State::PairKey;
                Ok(event(EventKind::MapStart { flow: true }, mark))
            }
            _ => self.node_then(State::FlowItem { first: false }, false, false),
        }
    }

    /// Consumes the opening bracket or a comma, but not a closing bracket.
    fn flow_separator(&mut self, first: bool, problem: Problem) -> ParseResult<()> {
        if first {
            let start = self.start()?;
            self.opened.push(start);
            self.skip();
            return Ok(());
        }
        let closes = problem == Problem::OpenList;
        match self.kind()? {
            Kind::FlowEntry => {
                self.skip();
                Ok(())
            }
            Kind::FlowListEnd if closes => Ok(()),
            Kind::FlowMapEnd if !closes => Ok(()),
            _ => self.fail_in_collection(problem),
        }
    }

    /// The key of a single pair inside a list, such as `[a: b]`.
    pub(super) fn pair_key(&mut self) -> ParseResult<Event<'t>> {
        if matches!(self.kind()?, Kind::Value | Kind::FlowEntry | Kind::FlowListEnd) {
            // go-yaml skips this token, so such a list always ends in an error.
            let mark = self.skip();
            return Ok(self.empty(State::PairValue, mark));
        }
        self.node_then(State::PairValue, false, false)
    }

    pub(super) fn pair_value(&mut self) -> ParseResult<Event<'t>> {
        let mark = self.start()?;
        if matches!(self.kind()?, Kind::Value) {
            self.skip();
            if !matches!(self.kind()?, Kind::FlowEntry | Kind::FlowListEnd) {
                return self.node_then(State::PairEnd, false, false);
            }
        }
        Ok(self.empty(State::PairEnd, mark))
    }

    pub(super) fn pair_end(&mut self) -> ParseResult<Event<'t>> {
        let mark = self.start()?;
        self.state = State::FlowItem { first: false };
        Ok(event(EventKind::MapEnd, mark))
    }

    pub(super) fn flow_key(&mut self, first: bool) -> ParseResult<Event<'t>> {
        self.flow_separator(first, Problem::OpenMapping)?;
        match self.kind()? {
            Kind::FlowMapEnd => self.close(EventKind::MapEnd),
            Kind::Key => {
                self.skip();
                let mark = self.start()?;
                match self.kind()? {
                    Kind::Value | Kind::FlowEntry | Kind::FlowMapEnd => {
                        Ok(self.empty(State::FlowValue, mark))
                    }
                    _ => self.node_then(State::FlowValue, false, false),
                }
            }
            _ => self.node_then(State::FlowNoValue, false, false),
        }
    }

    pub(super) fn flow_value(&mut self) -> ParseResult<Event<'t>> {
        let then = State::FlowKey { first: false };
        if matches!(self.kind()?, Kind::Value) {
            self.skip();
            if !matches!(self.kind()?, Kind::FlowEntry | Kind::FlowMapEnd) {
                return self.node_then(then, false, false);
            }
        }
        let mark = self.start()?;
        Ok(self.empty(then, mark))
    }

    /// A key without a colon has no value.
    pub(super) fn flow_no_value(&mut self) -> ParseResult<Event<'t>> {
        let mark = self.start()?;
        Ok(self.empty(State::FlowKey { first: false }, mark))
    }
}

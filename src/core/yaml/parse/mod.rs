//! Converts tokens to events with libyaml's grammar. There is one event per node, in source order.

mod block;
mod flow;

use std::borrow::Cow;

use crate::yaml::cursor::Mark;
use crate::yaml::problem::Problem;
use crate::yaml::scan::{CommentRange, Scanner};
use crate::yaml::token::{Failure, Kind, ParseResult, Scalar, Stage, Style, Token};

/// The full prefix of YAML's standard tags.
const YAML_TAG: &str = "tag:yaml.org,2002:";

/// A node, the end of a collection, or a document boundary.
#[derive(Debug)]
pub(super) struct Event<'t> {
    pub(super) what: EventKind<'t>,
    /// The start of the node as go-yaml reports it, including any anchor or tag.
    pub(super) mark: Mark,
    /// The byte offset of the content, after any anchor or tag.
    pub(super) start: u32,
    pub(super) end: u32,
    pub(super) properties: Option<Box<Properties<'t>>>,
}

#[derive(Debug)]
pub(super) enum EventKind<'t> {
    DocumentStart,
    DocumentEnd,
    StreamEnd,
    Alias(&'t str),
    Scalar(Scalar<'t>),
    ListStart { flow: bool },
    ListEnd,
    MapStart { flow: bool },
    MapEnd,
}

/// The anchor and tag of a node.
#[derive(Debug, Default)]
pub(super) struct Properties<'t> {
    pub(super) anchor: Option<(&'t str, u32, u32)>,
    /// The tag in its short form, such as `!!str`.
    pub(super) tag: Option<Cow<'t, str>>,
}

/// The parser's position in the grammar. `first` means that the opening token has not been
/// consumed.
#[derive(Clone, Copy, Debug)]
enum State {
    ImplicitDocument,
    Document,
    DocumentContent,
    DocumentEnd,
    Node { block: bool, indentless: bool },
    BlockItem { first: bool },
    IndentlessItem,
    BlockKey { first: bool },
    BlockValue,
    FlowItem { first: bool },
    PairKey,
    PairValue,
    PairEnd,
    FlowKey { first: bool },
    FlowValue,
    FlowNoValue,
    ParseEnd,
}

/// A pull parser that returns one event at a time.
#[derive(Debug)]
pub(super) struct Parser<'t> {
    scanner: Scanner<'t>,
    state: State,
    /// The states to return to after the current node.
    after: Vec<State>,
    /// The start of each open collection.
    opened: Vec<Mark>,
    handles: Vec<(&'t str, Cow<'t, str>)>,
    /// The end of the last consumed token.
    passed: u32,
}

impl<'t> Parser<'t> {
    /// Like [`Self::new`], but also accepts JSON's surrogate pairs.
    pub(super) fn for_json(text: &'t str) -> Self {
        let mut parser = Self::new(text);
        parser.scanner.allows_surrogate_pairs = true;
        parser
    }

    pub(super) fn new(text: &'t str) -> Self {
        Self {
            scanner: Scanner::new(text),
            state: State::ImplicitDocument,
            after: Vec::new(),
            opened: Vec::new(),
            handles: Vec::new(),
            passed: 0,
        }
    }

    pub(super) fn long_quote(&self) -> Option<(usize, usize)> {
        self.scanner.long_quote.map(|it| (it.0 as usize, it.1 as usize))
    }

    pub(super) fn into_comments(self) -> Vec<CommentRange> {
        self.scanner.comments
    }

    pub(super) fn next(&mut self) -> ParseResult<Event<'t>> {
        match self.state {
            State::ImplicitDocument => self.document_start(true),
            State::Document => self.document_start(false),
            State::DocumentContent => self.document_content(),
            State::DocumentEnd => self.document_end(),
            State::Node { block, indentless } => self.node(block, indentless),
            State::BlockItem { first } => self.block_item(first),
            State::IndentlessItem => self.indentless_item(),
            State::BlockKey { first } => self.block_key(first),
            State::BlockValue => self.block_value(),
            State::FlowItem { first } => self.flow_item(first),
            State::PairKey => self.pair_key(),
            State::PairValue => self.pair_value(),
            State::PairEnd => self.pair_end(),
            State::FlowKey { first } => self.flow_key(first),
            State::FlowValue => self.flow_value(),
            State::FlowNoValue => self.flow_no_value(),
            State::ParseEnd => Ok(event(EventKind::StreamEnd, Mark::default())),
        }
    }

    #[inline]
    fn peek(&mut self) -> ParseResult<&Token<'t>> {
        self.scanner.peek()
    }

    #[inline]
    fn kind(&mut self) -> ParseResult<&Kind<'t>> {
        Ok(&self.scanner.peek()?.kind)
    }

    #[inline]
    fn start(&mut self) -> ParseResult<Mark> {
        Ok(self.scanner.peek()?.start)
    }

    /// Consumes the token that `peek` returned.
    #[inline]
    fn take(&mut self) -> Option<Token<'t>> {
        let token = self.scanner.take()?;
        self.passed = token.end.at;
        Some(token)
    }

    /// Consumes the current token and returns its end.
    #[inline]
    fn skip(&mut self) -> Mark {
        let end = self.scanner.skip().unwrap_or_default();
        self.passed = end.at;
        end
    }

    #[inline]
    fn return_to_caller(&mut self) {
        self.state = self.after.pop().unwrap_or(State::ParseEnd);
    }

    /// Parses a node and then continues in the state `then`.
    fn node_then(&mut self, then: State, block: bool, indentless: bool) -> ParseResult<Event<'t>> {
        self.after.push(then);
        self.node(block, indentless)
    }

    /// Returns the event for an omitted value. `mark` is the position that go-yaml gives it.
    fn empty(&mut self, then: State, mark: Mark) -> Event<'t> {
        self.state = then;
        let scalar = Scalar { text: Cow::Borrowed(""), style: Style::Plain, verbatim: None };
        let at = self.passed;
        Event { what: EventKind::Scalar(scalar), mark, start: at, end: at, properties: None }
    }

    /// Returns an error at the current token.
    fn fail<T>(&mut self, problem: Problem, context: Option<Mark>) -> ParseResult<T> {
        let at = self.start()?;
        Err(Box::new(Failure { stage: Stage::Parser, problem, context, at }))
    }

    fn fail_in_collection<T>(&mut self, problem: Problem) -> ParseResult<T> {
        let context = self.opened.last().copied();
        self.fail(problem, context)
    }

    fn document_start(&mut self, implicit: bool) -> ParseResult<Event<'t>> {
        while !implicit && matches!(self.kind()?, Kind::DocumentEnd) {
            self.skip();
        }
        let start = self.start()?;
        match self.kind()? {
            Kind::StreamEnd => {
                self.state = State::ParseEnd;
                Ok(event(EventKind::StreamEnd, start))
            }
            Kind::Version(..) | Kind::TagDirective(..) | Kind::DocumentStart => {
                self.directives()?;
                self.explicit_document(start)
            }
            _ if implicit => {
                self.add_default_handles();
                self.after.push(State::DocumentEnd);
                self.state = State::Node { block: true, indentless: false };
                Ok(event(EventKind::DocumentStart, start))
            }
            _ => self.explicit_document(start),
        }
    }

    fn explicit_document(&mut self, start: Mark) -> ParseResult<Event<'t>> {
        self.add_default_handles();
        if !matches!(self.kind()?, Kind::DocumentStart) {
            return self.fail(Problem::NoDocumentStart, None);
        }
        self.skip();
        self.after.push(State::DocumentEnd);
        self.state = State::DocumentContent;
        Ok(event(EventKind::DocumentStart, start))
    }

    fn directives(&mut self) -> ParseResult<()> {
        let mut versioned = false;
        loop {
            match self.kind()?.clone() {
                Kind::Version(..) if versioned => {
                    return self.fail(Problem::SecondVersion, None);
                }
                Kind::Version(1, 1) => versioned = true,
                Kind::Version(..) => {
                    return self.fail(Problem::OtherVersion, None);
                }
                Kind::TagDirective(handle, prefix) => {
                    if self.handles.iter().any(|it| it.0 == handle) {
                        return self.fail(Problem::SecondHandle, None);
                    }
                    self.handles.push((handle, prefix));
                }
                _ => return Ok(()),
            }
            self.skip();
        }
    }

    fn add_default_handles(&mut self) {
        for (handle, prefix) in [("!", "!"), ("!!", YAML_TAG)] {
            if self.handles.iter().all(|it| it.0 != handle) {
                self.handles.push((handle, Cow::Borrowed(prefix)));
            }
        }
    }

    fn document_content(&mut self) -> ParseResult<Event<'t>> {
        let mark = self.start()?;
        match self.kind()? {
            Kind::Version(..)
            | Kind::TagDirective(..)
            | Kind::DocumentStart
            | Kind::DocumentEnd
            | Kind::StreamEnd => {
                self.after.pop();
                Ok(self.empty(State::DocumentEnd, mark))
            }
            _ => self.node(true, false),
        }
    }

    fn document_end(&mut self) -> ParseResult<Event<'t>> {
        let start = self.start()?;
        if matches!(self.kind()?, Kind::DocumentEnd) {
            self.skip();
        }
        self.handles.clear();
        self.state = State::Document;
        Ok(event(EventKind::DocumentEnd, start))
    }

    fn node(&mut self, block: bool, indentless: bool) -> ParseResult<Event<'t>> {
        let start = self.start()?;
        if let Kind::Alias(name) = *self.kind()? {
            let end = self.skip().at;
            self.return_to_caller();
            let what = EventKind::Alias(name);
            return Ok(Event { what, mark: start, start: start.at, end, properties: None });
        }
        let properties = self.properties(start)?;
        let token = self.peek()?;
        let (what, begin) = (&token.kind, token.start.at);
        let (what, next) = match what {
            Kind::BlockEntry if indentless => {
                (EventKind::ListStart { flow: false }, State::IndentlessItem)
            }
            Kind::Scalar(_) => return Ok(self.scalar(start, properties)),
            Kind::FlowListStart => {
                (EventKind::ListStart { flow: true }, State::FlowItem { first: true })
            }
            Kind::FlowMapStart => {
                (EventKind::MapStart { flow: true }, State::FlowKey { first: true })
            }
            Kind::BlockListStart if block => {
                (EventKind::ListStart { flow: false }, State::BlockItem { first: true })
            }
            Kind::BlockMapStart if block => {
                (EventKind::MapStart { flow: false }, State::BlockKey { first: true })
            }
            _ if properties.is_some() => {
                self.return_to_caller();
                let event = self.empty(self.state, start);
                return Ok(Event { properties, ..event });
            }
            _ => return self.fail(Problem::NoNode, Some(start)),
        };
        self.state = next;
        Ok(Event { what, mark: start, start: begin, end: begin, properties })
    }

    fn scalar(&mut self, mark: Mark, properties: Option<Box<Properties<'t>>>) -> Event<'t> {
        self.return_to_caller();
        match self.take() {
            Some(Token { kind: Kind::Scalar(scalar), start, end }) => Event {
                what: EventKind::Scalar(scalar),
                mark,
                start: start.at,
                end: end.at,
                properties,
            },
            _ => event(EventKind::StreamEnd, mark),
        }
    }

    /// Reads a tag and an anchor, in either order.
    fn properties(&mut self, node: Mark) -> ParseResult<Option<Box<Properties<'t>>>> {
        if !matches!(self.kind()?, Kind::Anchor(_) | Kind::Tag(..)) {
            return Ok(None);
        }
        let mut properties = Properties::default();
        let mut tag = None;
        loop {
            let start = self.start()?;
            match self.kind()? {
                &Kind::Anchor(name) if properties.anchor.is_none() => {
                    properties.anchor = Some((name, start.at, self.skip().at));
                }
                Kind::Tag(..) if tag.is_none() => tag = self.take(),
                _ => break,
            }
        }
        if let Some(Token { kind: Kind::Tag(handle, suffix), start: at, .. }) = tag {
            let Some(tag) = self.resolve_tag(handle, suffix) else {
                return Err(Box::new(Failure {
                    stage: Stage::Parser,
                    problem: Problem::UnknownHandle,
                    context: Some(node),
                    at,
                }));
            };
            properties.tag = Some(tag);
        }
        Ok(Some(Box::new(properties)))
    }

    fn resolve_tag(&self, handle: &str, suffix: Cow<'t, str>) -> Option<Cow<'t, str>> {
        let tag = if handle.is_empty() {
            suffix
        } else {
            let (_, prefix) = self.handles.iter().find(|it| it.0 == handle)?;
            Cow::Owned(format!("{prefix}{suffix}"))
        };
        Some(match tag.strip_prefix(YAML_TAG) {
            Some(name) => Cow::Owned(format!("!!{name}")),
            None => tag,
        })
    }
}

fn event(what: EventKind<'_>, mark: Mark) -> Event<'_> {
    Event { what, mark, start: mark.at, end: mark.at, properties: None }
}

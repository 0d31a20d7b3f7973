//! The scanner, which splits the input into tokens. It follows libyaml's rules for indentation and
//! for simple keys, which are recognized only when their colon is found.

mod block;
mod fetch;
mod plain;
mod property;
mod queue;
mod quoted;
mod space;

use self::queue::Queue;
use crate::yaml::cursor::{Cursor, Mark, first_unreadable};
use crate::yaml::problem::Problem;
use crate::yaml::token::{Failure, Kind, ParseResult, Stage, Token};

/// The maximum nesting depth of brackets, and separately of indentation.
const MAX_DEPTH: usize = 10_000;

/// The maximum distance from the start of a key to its colon, in characters.
const MAX_KEY: u32 = 1024;

/// A token that may turn out to be a key.
#[derive(Clone, Copy, Debug, Default)]
struct SimpleKey {
    possible: bool,
    /// Whether only a key is valid at this position.
    required: bool,
    /// The index of the token, counted from the start of the input.
    token: usize,
    mark: Mark,
}

/// The byte range of a comment.
#[derive(Clone, Copy, Debug)]
pub(super) struct CommentRange {
    pub(super) start: u32,
    pub(super) end: u32,
}

/// A scanner that returns one token at a time.
#[derive(Debug)]
pub(super) struct Scanner<'t> {
    input: Cursor<'t>,
    queue: Queue<'t>,
    /// The number of tokens that have been consumed.
    taken: usize,
    /// Whether the first queued token is final: no key token can be inserted before it.
    ready: bool,
    /// The column of the innermost block, or -1 outside all blocks.
    indent: i64,
    indents: Vec<i64>,
    /// The possible key of the block context, followed by one for each open bracket.
    keys: Vec<SimpleKey>,
    key_allowed: bool,
    ended: bool,
    /// Whether `\u` escapes may form surrogate pairs, which JSON allows and go-yaml does not.
    pub(super) allows_surrogate_pairs: bool,
    /// The offset at which go-yaml stops reading, and the offset of the forbidden character that
    /// causes it.
    unreadable: Option<(usize, usize)>,
    pub(super) comments: Vec<CommentRange>,
    /// The byte range of the last quoted scalar that spans several lines.
    pub(super) long_quote: Option<(u32, u32)>,
}

impl<'t> Scanner<'t> {
    pub(super) fn new(text: &'t str) -> Self {
        let unreadable = first_unreadable(text);
        Self {
            input: Cursor::new(text, unreadable.map_or(text.len(), |it| it.0)),
            queue: Queue::default(),
            taken: 0,
            ready: false,
            indent: -1,
            indents: Vec::new(),
            keys: vec![SimpleKey::default()],
            key_allowed: true,
            ended: false,
            allows_surrogate_pairs: false,
            unreadable,
            comments: Vec::new(),
            long_quote: None,
        }
    }

    /// Returns the next token without consuming it.
    #[inline]
    pub(super) fn peek(&mut self) -> ParseResult<&Token<'t>> {
        if !self.ready {
            self.fill()?;
        }
        match self.queue.front() {
            Some(token) => Ok(token),
            None => self.fail(Problem::NoToken, None),
        }
    }

    /// go-yaml scans two tokens ahead, and further while the first token may be a key.
    #[inline(never)]
    fn fill(&mut self) -> ParseResult<()> {
        while self.queue.len() < 3 || self.first_may_be_key()? {
            self.fetch()?;
        }
        self.ready = true;
        Ok(())
    }

    /// Consumes and returns the token that `peek` returned.
    pub(super) fn take(&mut self) -> Option<Token<'t>> {
        self.pass();
        self.queue.take()
    }

    /// Consumes the token that `peek` returned, and returns its end.
    #[inline]
    pub(super) fn skip(&mut self) -> Option<Mark> {
        self.pass();
        self.queue.skip()
    }

    #[inline]
    fn pass(&mut self) {
        self.ready = false;
        self.taken += 1;
    }

    fn first_may_be_key(&mut self) -> ParseResult<bool> {
        match self.queue.holder() {
            Some(level) if level < self.keys.len() => self.key_is_valid(level),
            _ => Ok(false),
        }
    }

    /// Marks the token with this index as no longer waiting for a key.
    fn release(&mut self, token: usize) {
        if let Some(at) = token.checked_sub(self.taken) {
            self.queue.release(at);
        }
    }

    /// Whether a possible key can still be followed by its colon.
    fn key_is_valid(&mut self, level: usize) -> ParseResult<bool> {
        let key = self.keys[level];
        if !key.possible {
            return Ok(false);
        }
        let here = self.input.mark();
        if key.mark.line < here.line || here.index - key.mark.index > MAX_KEY {
            if key.required {
                return self.fail(Problem::NoColon, Some(key.mark));
            }
            self.keys[level].possible = false;
            return Ok(false);
        }
        Ok(true)
    }

    /// Records that the next token may be a key.
    fn save_key(&mut self) -> ParseResult<()> {
        if self.key_allowed {
            let mark = self.input.mark();
            let required = !self.in_flow() && self.indent == i64::from(mark.column);
            self.drop_key()?;
            // Hold the token back until the key at the current bracket level is decided.
            self.queue.hold(self.queue.len(), self.keys.len() - 1);
            let token = self.taken + self.queue.len();
            if let Some(key) = self.keys.last_mut() {
                *key = SimpleKey { possible: true, required, token, mark };
            }
        }
        Ok(())
    }

    /// Discards the possible key at the current level. Fails if a key was required.
    fn drop_key(&mut self) -> ParseResult<()> {
        match self.keys.last_mut() {
            Some(key) if key.possible && key.required => {
                let mark = key.mark;
                self.fail(Problem::NoColon, Some(mark))
            }
            Some(key) if key.possible => {
                key.possible = false;
                let token = key.token;
                self.release(token);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn in_flow(&self) -> bool {
        self.keys.len() > 1
    }

    /// Opens a block if `mark` is indented more than the enclosing block.
    fn open_block(&mut self, mark: Mark, token: Option<usize>, kind: Kind<'t>) -> ParseResult<()> {
        let column = i64::from(mark.column);
        if self.in_flow() || self.indent >= column {
            return Ok(());
        }
        self.indents.push(self.indent);
        self.indent = column;
        if self.indents.len() > MAX_DEPTH {
            let mark = self.keys.last().map(|it| it.mark);
            return self.fail(Problem::TooDeep, mark);
        }
        self.insert(token, Token { kind, start: mark, end: mark });
        Ok(())
    }

    /// Closes all blocks that are indented more than `column`.
    fn close_blocks(&mut self, column: i64, mark: Mark) {
        while !self.in_flow() && self.indent > column {
            self.push(Kind::BlockEnd, mark, mark);
            self.indent = self.indents.pop().unwrap_or(-1);
        }
    }

    fn push(&mut self, kind: Kind<'t>, start: Mark, end: Mark) {
        self.queue.push(Token { kind, start, end });
    }

    /// Inserts a token before the one with index `before`, or at the end.
    fn insert(&mut self, before: Option<usize>, token: Token<'t>) {
        let end = self.queue.len();
        let at = before.and_then(|number| number.checked_sub(self.taken)).unwrap_or(end);
        self.queue.insert(at, token);
    }

    fn fail<T>(&self, problem: Problem, context: Option<Mark>) -> ParseResult<T> {
        let at = self.input.mark();
        let context = Some(context.unwrap_or(at));
        Err(Box::new(Failure { stage: Stage::Scanner, problem, context, at }))
    }
}

//! The scanner's lookahead queue.

use crate::yaml::cursor::Mark;
use crate::yaml::token::{Kind, Token};

/// Marks a token that is not waiting for a possible key.
const FREE: u32 = u32::MAX;

/// The number of consumed tokens that are removed from the vector in one batch.
const DRAIN_BATCH: usize = 16;

/// A queue of tokens. It rarely holds more than a few, so a vector is faster than `VecDeque`.
#[derive(Debug, Default)]
pub(super) struct Queue<'t> {
    /// The tokens. Those before index `first` have been consumed.
    tokens: Vec<Token<'t>>,
    first: usize,
    /// For each token, the level of the possible key that holds it back. As in go-yaml, this is not
    /// updated when a key expires. The vector may be shorter than `tokens`.
    held: Vec<u32>,
}

impl<'t> Queue<'t> {
    #[inline]
    pub(super) fn len(&self) -> usize {
        self.tokens.len() - self.first
    }

    #[inline]
    pub(super) fn front(&self) -> Option<&Token<'t>> {
        self.tokens.get(self.first)
    }

    pub(super) fn back(&self) -> Option<&Token<'t>> {
        self.tokens[self.first..].last()
    }

    #[inline]
    pub(super) fn push(&mut self, token: Token<'t>) {
        self.tokens.push(token);
    }

    /// Inserts a token at position `at`, or at the end if the queue is shorter.
    pub(super) fn insert(&mut self, at: usize, token: Token<'t>) {
        self.tokens.insert((self.first + at).min(self.tokens.len()), token);
    }

    #[inline]
    pub(super) fn take(&mut self) -> Option<Token<'t>> {
        let mark = Mark::default();
        let nothing = Token { kind: Kind::StreamEnd, start: mark, end: mark };
        let token = std::mem::replace(self.tokens.get_mut(self.first)?, nothing);
        self.pass();
        Some(token)
    }

    /// Drops the first token and returns its end. This is cheaper than `take`.
    #[inline]
    pub(super) fn skip(&mut self) -> Option<Mark> {
        let end = self.front()?.end;
        self.pass();
        Some(end)
    }

    #[inline]
    fn pass(&mut self) {
        self.first += 1;
        if self.first == DRAIN_BATCH {
            self.tokens.drain(..DRAIN_BATCH);
            self.held.drain(..DRAIN_BATCH.min(self.held.len()));
            self.first = 0;
        }
    }

    /// Returns the level of the possible key that holds back the first token.
    #[inline]
    pub(super) fn holder(&self) -> Option<usize> {
        self.held.get(self.first).filter(|it| **it != FREE).map(|it| *it as usize)
    }

    /// Holds back the token at position `at`, which may not be queued yet, for the key at level
    /// `key`.
    #[inline]
    pub(super) fn hold(&mut self, at: usize, key: usize) {
        let at = self.first + at;
        if self.held.len() <= at {
            self.held.resize(at + 1, FREE);
        }
        self.held[at] = key as u32;
    }

    /// Stops holding back the token at position `at`.
    #[inline]
    pub(super) fn release(&mut self, at: usize) {
        if let Some(level) = self.held.get_mut(self.first + at) {
            *level = FREE;
        }
    }
}

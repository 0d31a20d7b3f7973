//! Steps through the pieces of an outline and the marks on them.

use crate::yaml::cursor::Mark;
use crate::yaml::lexeme::Detail;
use crate::yaml::outline::Outline;
use crate::yaml::piece::{Kind, Piece};
use crate::yaml::problem::{Failure, Problem, Stage};

/// The reason why a document cannot be completed.
pub(super) enum Stop {
    Failed(Box<Failure>),
    /// The document is too large from this byte range on.
    Full(u32, u32),
}

impl Stop {
    /// Returns an error in the grammar, for a construct that began at `context`.
    #[cold]
    pub(super) fn at(problem: Problem, context: Option<Mark>, at: Mark) -> Self {
        Self::Failed(Box::new(Failure { stage: Stage::Parser, problem, context, at }))
    }
}

pub(super) type Outcome<T> = Result<T, Stop>;

/// The next step. The marks of a piece come before the piece itself.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ahead {
    /// The start of an indented block.
    Block,
    /// The start of a key without `?`.
    Key,
    Piece(Kind),
}

impl Ahead {
    #[inline]
    pub(super) fn is_any(self, kinds: &[Kind]) -> bool {
        matches!(self, Self::Piece(kind) if kinds.contains(&kind))
    }
}

/// A position in an outline. It clears the marks that it passes.
pub(super) struct Walk<'t> {
    outline: Outline<'t>,
    /// The index of the current piece.
    index: usize,
    /// The number of steps taken.
    step: usize,
}

impl<'t> Walk<'t> {
    pub(super) fn new(outline: Outline<'t>) -> Self {
        Self { outline, index: 0, step: 0 }
    }

    /// Returns the outline, and the number of steps taken.
    pub(super) fn finish(self) -> (Outline<'t>, usize) {
        (self.outline, self.step)
    }

    /// Returns the next step, or the reason why the outline has none.
    #[inline]
    pub(super) fn ahead(&self) -> Outcome<Ahead> {
        if self.step >= self.outline.steps {
            return Err(self.end());
        }
        Ok(match self.piece() {
            Piece { opens_block: true, .. } => Ahead::Block,
            Piece { is_key: true, .. } => Ahead::Key,
            piece => Ahead::Piece(piece.kind),
        })
    }

    #[cold]
    fn end(&self) -> Stop {
        let full = || Stop::Full(self.piece().start.at, self.piece().end);
        self.outline.failure.clone().map_or_else(full, Stop::Failed)
    }

    /// Returns the piece of the step that [`Self::ahead`] has returned.
    #[inline]
    pub(super) fn piece(&self) -> &Piece {
        &self.outline.pieces[self.index]
    }

    /// Returns the byte offset after the last piece that has been passed.
    pub(super) fn last_end(&self) -> u32 {
        self.outline.pieces[..self.index].last().map_or(0, |it| it.end)
    }

    /// Takes the detail of that piece out of the outline.
    #[inline]
    pub(super) fn detail(&mut self) -> Option<Detail<'t>> {
        let link = self.piece().link as usize;
        let detail = self.outline.details.get_mut(link)?;
        Some(std::mem::replace(detail, Detail::Text("".into(), None)))
    }

    /// Takes the step that [`Self::ahead`] has returned.
    #[inline]
    pub(super) fn advance(&mut self) {
        self.step += 1;
        let piece = &mut self.outline.pieces[self.index];
        if !(std::mem::take(&mut piece.opens_block) || std::mem::take(&mut piece.is_key)) {
            self.index += 1;
        }
    }

    /// Takes the next step if it is a piece of this kind, and returns the piece.
    #[inline]
    pub(super) fn eat(&mut self, kind: Kind) -> Outcome<Option<Piece>> {
        if self.ahead()? != Ahead::Piece(kind) {
            return Ok(None);
        }
        let piece = *self.piece();
        self.advance();
        Ok(Some(piece))
    }

    /// Returns an error at the current piece, for a construct that began at `context`.
    pub(super) fn unexpected(&self, problem: Problem, context: Option<Mark>) -> Stop {
        Stop::at(problem, context, self.piece().start)
    }
}

//! Steps through the pieces of an outline and the marks on them.

use crate::yaml::cursor::InputPosition;
use crate::yaml::lexeme::PieceDetail;
use crate::yaml::outline::YamlOutline;
use crate::yaml::piece::{YamlPiece, YamlPieceKind};
use crate::yaml::problem::{GoYamlError, GoYamlProblem, GoYamlStage};

/// The reason why a document cannot be completed.
pub(super) enum ComposerStop {
    Failed(Box<GoYamlError>),
    /// The document is too large from this byte range on.
    Full(u32, u32),
}

impl ComposerStop {
    /// Returns an error in the grammar, for a construct that began at `context`.
    #[cold]
    pub(super) fn at(
        problem: GoYamlProblem,
        context: Option<InputPosition>,
        at: InputPosition,
    ) -> Self {
        Self::Failed(Box::new(GoYamlError { stage: GoYamlStage::Parser, problem, context, at }))
    }
}

pub(super) type ComposerResult<T> = Result<T, ComposerStop>;

/// The next step. The marks of a piece come before the piece itself.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Lookahead {
    /// The start of an indented block.
    Block,
    /// The start of a key without `?`.
    Key,
    Piece(YamlPieceKind),
}

impl Lookahead {
    #[inline]
    pub(super) fn is_any(self, kinds: &[YamlPieceKind]) -> bool {
        matches!(self, Self::Piece(kind) if kinds.contains(&kind))
    }
}

/// A position in an outline. It clears the marks that it passes.
pub(super) struct OutlineCursor<'t> {
    outline: YamlOutline<'t>,
    /// The index of the current piece.
    index: usize,
    /// The number of steps taken.
    step: usize,
}

impl<'t> OutlineCursor<'t> {
    pub(super) fn new(outline: YamlOutline<'t>) -> Self {
        Self { outline, index: 0, step: 0 }
    }

    /// Returns the outline, and the number of steps taken.
    pub(super) fn finish(self) -> (YamlOutline<'t>, usize) {
        (self.outline, self.step)
    }

    /// Returns the next step, or the reason why the outline has none.
    #[inline]
    pub(super) fn ahead(&self) -> ComposerResult<Lookahead> {
        if self.step >= self.outline.steps {
            return Err(self.end());
        }
        Ok(match self.piece() {
            YamlPiece { opens_block: true, .. } => Lookahead::Block,
            YamlPiece { is_key: true, .. } => Lookahead::Key,
            piece => Lookahead::Piece(piece.kind),
        })
    }

    #[cold]
    fn end(&self) -> ComposerStop {
        let full = || ComposerStop::Full(self.piece().start.at, self.piece().end);
        self.outline.failure.clone().map_or_else(full, ComposerStop::Failed)
    }

    /// Returns the piece of the step that [`Self::ahead`] has returned.
    #[inline]
    pub(super) fn piece(&self) -> &YamlPiece {
        &self.outline.pieces[self.index]
    }

    /// Returns the byte offset after the last piece that has been passed.
    pub(super) fn last_end(&self) -> u32 {
        self.outline.pieces[..self.index].last().map_or(0, |it| it.end)
    }

    /// Takes the detail of that piece out of the outline.
    #[inline]
    pub(super) fn detail(&mut self) -> Option<PieceDetail<'t>> {
        let link = self.piece().link as usize;
        let detail = self.outline.details.get_mut(link)?;
        Some(std::mem::replace(detail, PieceDetail::Text("".into(), None)))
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
    pub(super) fn eat(&mut self, kind: YamlPieceKind) -> ComposerResult<Option<YamlPiece>> {
        if self.ahead()? != Lookahead::Piece(kind) {
            return Ok(None);
        }
        let piece = *self.piece();
        self.advance();
        Ok(Some(piece))
    }

    /// Returns an error at the current piece, for a construct that began at `context`.
    pub(super) fn unexpected(
        &self,
        problem: GoYamlProblem,
        context: Option<InputPosition>,
    ) -> ComposerStop {
        ComposerStop::at(problem, context, self.piece().start)
    }
}

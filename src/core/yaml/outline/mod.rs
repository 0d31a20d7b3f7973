//! The first pass: divides the input into a flat list of pieces, and marks on them where blocks
//! and keys start. It checks spelling and layout, but not whether the pieces form a tree.
//!
//! Start with the method `piece`, which reads one token. `gap` skips what lies between pieces, `layout`
//! tracks indentation and keys, and `horizon` has the main loop, which stops where Docker would.

mod gap;
mod horizon;
mod layout;

use crate::yaml::cursor::{InputCursor, InputPosition, first_unreadable};
use crate::yaml::lexeme::{PieceDetail, block, directive, finish_line, name, plain, quoted};
use crate::yaml::piece::{CommentRange, ScalarStyle, YamlPiece, YamlPieceKind};
use crate::yaml::problem::{GoYamlError, GoYamlProblem, ParseResult};
pub(super) use horizon::OutlineExtent;

/// The most pieces for which room is made in advance. A large text may be a single value.
const MANY_PIECES: usize = 1 << 18;

/// The pieces of an input, up to its first error in spelling or layout.
#[derive(Debug, Default)]
pub(super) struct YamlOutline<'t> {
    pub(super) pieces: Vec<YamlPiece>,
    pub(super) details: Vec<PieceDetail<'t>>,
    pub(super) comments: Vec<CommentRange>,
    /// The byte range of the last quoted scalar that spans several lines.
    pub(super) long_quote: Option<(usize, usize)>,
    /// The number of steps that the grammar may take before `failure` applies. See [`horizon`].
    pub(super) steps: usize,
    pub(super) failure: Option<Box<GoYamlError>>,
}

impl<'t> YamlOutline<'t> {
    /// Splits the `extent` of `text` into YAML tokens, or *pieces*, and marks where blocks and keys start. With
    /// `is_json`, it accepts JSON's surrogate pairs.
    pub(super) fn of(text: &'t str, extent: OutlineExtent, is_json: bool) -> Self {
        let unreadable = first_unreadable(text);
        // The capacity is only an estimate, of one token for six bytes.
        let pieces = Vec::with_capacity((text.len() / 6).min(MANY_PIECES) + 4);
        // go-yaml decodes its input in blocks of 512 bytes, and rejects a whole block if it has a control character.
        // The cursor therefore ends before that block.
        let cursor = InputCursor::new(text, unreadable.map_or(text.len(), |(block, _)| block));

        let outliner = Outliner {
            outline: Self { pieces, ..Self::default() },
            cursor,
            is_json,
            unreadable: unreadable.map(|(_, character)| character),
            columns: Vec::new(),
            brackets: Vec::new(),
            is_fresh: true,
            owes_colon: None,
            marks: 0,
            values: 0,
        };
        outliner.run(extent)
    }
}

/// The state of the pass.
struct Outliner<'t> {
    outline: YamlOutline<'t>,
    cursor: InputCursor<'t>,
    is_json: bool,
    /// The byte offset of the first control character. The cursor's input ends before it.
    unreadable: Option<usize>,
    /// The columns of the enclosing blocks.
    columns: Vec<u32>,
    /// The indexes of the brackets that are not closed yet.
    brackets: Vec<u32>,
    /// Whether an entry may start at the cursor, as at the start of a line or after a dash.
    is_fresh: bool,
    /// The index of a piece that is aligned with its block and thus must be a key, until its colon
    /// is found.
    owes_colon: Option<usize>,
    /// The number of marks for blocks and keys that have been set on pieces.
    marks: usize,
    /// The number of scalars, aliases and opening brackets. Each becomes a node.
    values: usize,
}

impl<'t> Outliner<'t> {
    /// Reads the next token, or *piece*, appends it to the outline, and returns its kind.
    #[inline]
    fn piece(&mut self) -> ParseResult<YamlPieceKind> {
        let before = self.cursor.mark();
        // Skip whitespace and comments.
        self.skip_gap();
        // The blocks that are indented more than this piece end before it.
        self.close_blocks(self.cursor.column() + 1, before);

        let kind = self.classify();
        if kind == Some(YamlPieceKind::End) {
            // As in go-yaml, the end of the input is at the start of a line.
            self.cursor.force_new_line();
        }
        let start = self.cursor.mark();
        let Some(kind) = kind else {
            return Err(GoYamlError::within(GoYamlProblem::CannotStart, start, &self.cursor));
        };

        // The boundary of a document ends all blocks.
        if matches!(
            kind,
            YamlPieceKind::Directive
                | YamlPieceKind::Dashes
                | YamlPieceKind::Dots
                | YamlPieceKind::End
        ) {
            self.close_blocks(0, start);
        }

        let mut piece = YamlPiece::new(kind, start);
        // `place` checks that the piece may stand here, and `spell` then reads its text.
        self.place(&mut piece)?;
        self.spell(&mut piece)?;
        self.outline.pieces.push(piece);
        self.trailing_comment(&piece);
        Ok(kind)
    }

    /// Returns the kind of the token, or *piece*, at the cursor, from its first characters. Returns `None` if none
    /// can start there, as at `@` or a tab.
    ///
    /// Outside brackets, `:` and `?` are punctuation only before whitespace, and otherwise start a plain scalar.
    /// The same always holds for `-`. `Dashes` is `---`, and `Dots` is `...`.
    #[inline]
    fn classify(&self) -> Option<YamlPieceKind> {
        let cursor = &self.cursor;
        let in_block = self.brackets.is_empty();
        Some(match cursor.byte() {
            0 => YamlPieceKind::End,
            b'-' if cursor.is_blank_or_end(1) => YamlPieceKind::Dash,
            b'-' if cursor.is_document_indicator() => YamlPieceKind::Dashes,
            b'.' if cursor.is_document_indicator() => YamlPieceKind::Dots,
            b':' if !in_block || cursor.is_blank_or_end(1) => YamlPieceKind::Colon,
            b'?' if !in_block || cursor.is_blank_or_end(1) => YamlPieceKind::Question,
            b',' => YamlPieceKind::Comma,
            b'[' => YamlPieceKind::OpenList,
            b']' => YamlPieceKind::CloseList,
            b'{' => YamlPieceKind::OpenMap,
            b'}' => YamlPieceKind::CloseMap,
            b'"' => YamlPieceKind::Scalar(ScalarStyle::DoubleQuoted),
            b'\'' => YamlPieceKind::Scalar(ScalarStyle::SingleQuoted),
            b'|' if in_block => YamlPieceKind::Scalar(ScalarStyle::Literal),
            b'>' if in_block => YamlPieceKind::Scalar(ScalarStyle::Folded),
            b'*' => YamlPieceKind::Alias,
            b'&' => YamlPieceKind::Anchor,
            b'!' => YamlPieceKind::Tag,
            b'%' if cursor.column() == 0 => YamlPieceKind::Directive,
            b'%' | b'|' | b'>' | b'@' | b'`' | b'\t' => return None,
            _ => YamlPieceKind::Scalar(ScalarStyle::Plain),
        })
    }

    /// Moves past the text of `piece`, and sets its end and its detail.
    ///
    /// The detail is what the range alone doesn't give, such as the value of a string with escapes.
    ///
    /// A piece is a token whose kind is already known. `margin` is the first column at which a scalar may continue
    /// on a later line.
    #[inline]
    fn spell(&mut self, piece: &mut YamlPiece) -> ParseResult<()> {
        let start = piece.start;
        let margin = self.margin();
        let cursor = &mut self.cursor;

        let (end, detail) = match piece.kind {
            YamlPieceKind::Scalar(ScalarStyle::Plain) => {
                let plain = plain::read(cursor, margin, !self.brackets.is_empty())?;
                // Reading a plain scalar also skips the whitespace after it. On a new line, a new entry may
                // start.
                self.is_fresh = plain.ends_line;
                (plain.end, plain.detail)
            }
            YamlPieceKind::Scalar(ScalarStyle::SingleQuoted | ScalarStyle::DoubleQuoted) => {
                let detail = quoted::read(cursor, self.is_json)?;
                // A string of several lines may really lack its closing quote. Recovery checks that if an
                // error follows.
                if cursor.line > start.line as usize {
                    self.outline.long_quote = Some((start.at as usize, cursor.at));
                }
                (cursor.at, detail)
            }
            YamlPieceKind::Scalar(ScalarStyle::Literal | ScalarStyle::Folded) => {
                self.block_scalar()?
            }
            YamlPieceKind::Alias | YamlPieceKind::Anchor => {
                name::anchor(cursor).map_err(|it| GoYamlError::within(it, start, cursor))?;
                (cursor.at, None)
            }
            YamlPieceKind::Tag => {
                let tag = name::tag(cursor).map_err(|it| GoYamlError::within(it, start, cursor))?;
                (cursor.at, Some(tag))
            }
            YamlPieceKind::Directive => {
                let detail =
                    directive::read(cursor).map_err(|it| GoYamlError::within(it, start, cursor))?;
                let end = cursor.at;
                if let Some(comment) = finish_line(cursor, start)? {
                    self.keep_comment(comment);
                }
                (end, Some(detail))
            }
            // Punctuation has one character, except for `---` and `...`.
            kind => {
                cursor.advance(if matches!(kind, YamlPieceKind::Dashes | YamlPieceKind::Dots) {
                    3
                } else {
                    1
                });
                (cursor.at, None)
            }
        };

        piece.end = end as u32;
        if let Some(detail) = detail {
            piece.link = self.outline.details.len() as u32;
            self.outline.details.push(detail);
        }
        Ok(())
    }

    fn block_scalar(&mut self) -> ParseResult<(usize, Option<PieceDetail<'t>>)> {
        let margin = self.margin();
        let header = block::header(&mut self.cursor)?;
        if let Some(comment) = header.comment {
            self.keep_comment(comment);
        }
        let (end, value) = block::body(&mut self.cursor, &header, margin)?;
        Ok((end, Some(value)))
    }

    /// Returns an error at the cursor, for a construct that began at `start`.
    #[expect(clippy::unnecessary_box_returns, reason = "the error of `ParseResult` is boxed")]
    fn failure(&self, problem: GoYamlProblem, start: InputPosition) -> Box<GoYamlError> {
        GoYamlError::within(problem, start, &self.cursor)
    }
}

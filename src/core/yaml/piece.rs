//! The pieces into which an outline divides the input.

use crate::yaml::cursor::InputPosition;

/// The syntax in which a scalar is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ScalarStyle {
    Plain,
    SingleQuoted,
    DoubleQuoted,
    Literal,
    Folded,
}

/// What a [`YamlPiece`] is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum YamlPieceKind {
    Scalar(ScalarStyle),
    /// `*name`
    Alias,
    /// `&name`
    Anchor,
    /// `!name`
    Tag,
    /// `-`
    Dash,
    /// `?`
    Question,
    /// `:`
    Colon,
    /// `,`
    Comma,
    /// `[`
    OpenList,
    /// `]`
    CloseList,
    /// `{`
    OpenMap,
    /// `}`
    CloseMap,
    /// A line that starts with `%`.
    Directive,
    /// `---`
    Dashes,
    /// `...`
    Dots,
    /// The end of an indented block. It has no width.
    Dedent,
    /// The end of the input. It has no width.
    End,
}

/// A scalar, a name or a punctuation mark, with the role that the layout gives it.
#[derive(Clone, Copy, Debug)]
pub(super) struct YamlPiece {
    pub(super) kind: YamlPieceKind,
    /// Whether a key without `?` may start here.
    pub(super) may_be_key: bool,
    /// Whether such a key does start here.
    pub(super) is_key: bool,
    /// Whether an indented block starts here: a list at a dash, and otherwise a mapping.
    pub(super) opens_block: bool,
    pub(super) start: InputPosition,
    /// The byte offset after the piece.
    pub(super) end: u32,
    /// For a closing bracket, the index of the opening one. For other pieces, the index of their
    /// detail. [`NO_LINK`] if there is none.
    pub(super) link: u32,
}

/// The value of [`YamlPiece::link`] that refers to nothing.
pub(super) const NO_LINK: u32 = u32::MAX;

impl YamlPiece {
    /// Creates a piece without a width or a role.
    #[inline]
    pub(super) fn new(kind: YamlPieceKind, start: InputPosition) -> Self {
        Self {
            kind,
            may_be_key: false,
            is_key: false,
            opens_block: false,
            start,
            end: start.at,
            link: NO_LINK,
        }
    }

    /// Whether the piece covers any text.
    pub(super) fn is_written(&self) -> bool {
        self.end > self.start.at
    }
}

/// The byte range of a comment, from its `#` to the end of its line.
#[derive(Clone, Copy, Debug)]
pub(super) struct CommentRange {
    pub(super) start: u32,
    pub(super) end: u32,
}

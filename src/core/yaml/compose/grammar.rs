//! What may follow what in a list or mapping.
//!
//! All forms are a series of entries, and differ only in the punctuation around their nodes:
//!
//! ```text
//! List       ( "-" node? )* dedent
//! FlushList  ( "-" node? )*
//! Map        pair* dedent
//! Brackets   "[" ( node | Pair ),* "]"
//! Braces     "{" ( node | pair ),* "}"
//! Pair       pair
//!
//! pair       key-mark node? ( ":" node? )?
//! ```
//!
//! A key mark is a `?`, or the mark that the outline puts on a key without one.

use super::walk::Lookahead;
use crate::yaml::piece::YamlPieceKind;
use crate::yaml::problem::GoYamlProblem;

/// The syntax of a collection.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CollectionSyntax {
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

/// What a collection has read last.
#[derive(Clone, Copy)]
pub(super) enum LastRead {
    /// Its opening, or a comma.
    Start,
    Dash,
    KeyMark,
    Key,
    /// A key in braces without a key mark, which cannot have a value.
    LoneKey,
    Colon,
    /// A whole item, or a key and its value.
    Entry,
}

/// What the next step is to a collection.
#[derive(Clone, Copy)]
enum Next {
    Dash,
    KeyMark,
    Colon,
    Comma,
    /// The bracket or dedent that fits the collection.
    End,
    Other,
}

/// Where Docker reports a node that is left out.
#[derive(Clone, Copy)]
pub(super) enum EmptyNodeLocation {
    /// At the punctuation before it.
    AtLast,
    /// Right after that punctuation.
    AfterLast,
    /// At the step after it.
    AtNext,
    /// Right after that step, which is lost. So Docker refuses `[? ]`, but not `[? ]]`.
    SwallowsNext,
}

/// How a collection continues. A [`LastRead`] is what it has read then.
#[derive(Clone, Copy)]
pub(super) enum GrammarMove {
    /// The step is punctuation.
    Pass(LastRead),
    /// The step must start a child.
    Node(LastRead),
    /// A child is left out before the step.
    Empty(LastRead, EmptyNodeLocation),
    /// The step starts an item of the form [`CollectionSyntax::Pair`].
    OpenPair,
    /// The step is the last of the collection.
    Close,
    /// The collection has ended before the step.
    Leave,
    Refuse(GoYamlProblem),
}

impl CollectionSyntax {
    /// Whether the collection is in brackets or braces.
    pub(super) fn is_flow(self) -> bool {
        matches!(self, Self::Brackets | Self::Braces | Self::Pair)
    }

    /// Looks up how a collection of this form continues. The first row that fits applies.
    ///
    /// A row has what was read last, the syntax of the collection, and what comes next. A `FlushList` has its
    /// dashes in the same column as its key, and a `Pair` is the `a: b` in `[a: b]`. `KeyMark` is the start
    /// of a key, and `LoneKey` is a key without a colon, as in `{a}`. The moves carry the next value of
    /// `after`.
    #[inline]
    #[rustfmt::skip]
    #[expect(clippy::match_same_arms, reason = "a table with one row for each case")]
    pub(super) fn follow(self, after: LastRead, ahead: Lookahead) -> GrammarMove {
        use LastRead::{Colon, Dash, Entry, Key, KeyMark, LoneKey, Start};
        use CollectionSyntax::{Braces, Brackets, FlushList, List, Map, Pair};
        use GrammarMove::{Close, Empty, Leave, Node, OpenPair, Pass, Refuse};

        match (after, self, self.classify(ahead)) {
            (Start | Entry, List | FlushList,  Next::Dash)    => Pass(Dash),
            (Start | Entry, Map,               Next::KeyMark) => Pass(KeyMark),
            (Start | Entry, FlushList | Pair,  _)             => Leave,
            (Start | Entry, _,                 Next::End)     => Close,
            (Start | Entry, List,              _)             => Refuse(GoYamlProblem::NoItem),
            (Start | Entry, Map,               _)             => Refuse(GoYamlProblem::NoKey),
            (Start,         Brackets,          Next::KeyMark) => OpenPair,
            (Start,         Brackets,          _)             => Node(Entry),
            (Start,         Braces,            Next::KeyMark) => Pass(KeyMark),
            (Start,         Braces,            _)             => Node(LoneKey),
            (Entry,         Brackets | Braces, Next::Comma)   => Pass(Start),
            (Entry,         Brackets,          _)             => Refuse(GoYamlProblem::OpenList),
            (Entry,         Braces,            _)             => Refuse(GoYamlProblem::OpenMapping),
            (Key,           _,                 Next::Colon)   => Pass(Colon),
            (Key | LoneKey, _,                 _)             => Empty(Entry, EmptyNodeLocation::AtNext),

            (Dash,    _,         Next::End | Next::Dash)                  => Empty(Entry, EmptyNodeLocation::AfterLast),
            (Dash,    FlushList, Next::Colon | Next::KeyMark)             => Empty(Entry, EmptyNodeLocation::AfterLast),
            (Dash,    _,         _)                                       => Node(Entry),
            (KeyMark, Map,       Next::End | Next::Colon | Next::KeyMark) => Empty(Key, EmptyNodeLocation::AfterLast),
            (KeyMark, Braces,    Next::End | Next::Colon | Next::Comma)   => Empty(Key, EmptyNodeLocation::AtNext),
            (KeyMark, Pair,      Next::End | Next::Colon | Next::Comma)   => Empty(Key, EmptyNodeLocation::SwallowsNext),
            (KeyMark, _,         _)                                       => Node(Key),
            (Colon,   Map,       Next::End | Next::Colon | Next::KeyMark) => Empty(Entry, EmptyNodeLocation::AfterLast),
            (Colon,   Braces,    Next::End | Next::Comma)                 => Empty(Entry, EmptyNodeLocation::AtNext),
            (Colon,   Pair,      Next::End | Next::Comma)                 => Empty(Entry, EmptyNodeLocation::AtLast),
            (Colon,   _,         _)                                       => Node(Entry),
        }
    }

    #[inline]
    fn classify(self, ahead: Lookahead) -> Next {
        match (ahead, self) {
            (Lookahead::Key | Lookahead::Piece(YamlPieceKind::Question), _) => Next::KeyMark,
            (Lookahead::Piece(YamlPieceKind::Dash), _) => Next::Dash,
            (Lookahead::Piece(YamlPieceKind::Colon), _) => Next::Colon,
            (Lookahead::Piece(YamlPieceKind::Comma), _) => Next::Comma,
            (Lookahead::Piece(YamlPieceKind::Dedent), Self::List | Self::FlushList | Self::Map)
            | (Lookahead::Piece(YamlPieceKind::CloseList), Self::Brackets | Self::Pair)
            | (Lookahead::Piece(YamlPieceKind::CloseMap), Self::Braces) => Next::End,
            _ => Next::Other,
        }
    }
}

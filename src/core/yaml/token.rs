//! Tokens and syntax errors.

use std::borrow::Cow;

use crate::yaml::cursor::Mark;
use crate::yaml::problem::Problem;

/// The syntax in which a scalar is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    SingleQuoted,
    DoubleQuoted,
    Literal,
    Folded,
}

#[derive(Clone, Debug)]
pub(super) struct Token<'t> {
    pub(super) kind: Kind<'t>,
    pub(super) start: Mark,
    pub(super) end: Mark,
}

#[derive(Clone, Debug)]
pub(super) enum Kind<'t> {
    StreamEnd,
    /// `%YAML 1.1`
    Version(u8, u8),
    /// `%TAG handle prefix`
    TagDirective(&'t str, Cow<'t, str>),
    DocumentStart,
    DocumentEnd,
    BlockListStart,
    BlockMapStart,
    BlockEnd,
    FlowListStart,
    FlowListEnd,
    FlowMapStart,
    FlowMapEnd,
    /// `-`
    BlockEntry,
    /// `,`
    FlowEntry,
    /// `?`, or a zero-width token before a simple key.
    Key,
    /// `:`
    Value,
    Alias(&'t str),
    Anchor(&'t str),
    /// The handle and the suffix. The handle is empty if the suffix is the whole tag.
    Tag(&'t str, Cow<'t, str>),
    Scalar(Scalar<'t>),
}

/// A scalar's text, folded and unescaped.
#[derive(Clone, Debug)]
pub(super) struct Scalar<'t> {
    pub(super) text: Cow<'t, str>,
    pub(super) style: Style,
    /// The byte offset at which `text` appears unchanged in the input, if it does.
    pub(super) verbatim: Option<u32>,
}

/// The stage of go-yaml that failed. It affects the reported line number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    Reader,
    Scanner,
    Parser,
}

/// A syntax error as go-yaml reports it.
#[derive(Clone, Debug)]
pub(super) struct Failure {
    pub(super) stage: Stage,
    pub(super) problem: Problem,
    /// The start of the construct that was being read.
    pub(super) context: Option<Mark>,
    pub(super) at: Mark,
}

impl Failure {
    /// Returns the error that Docker prints.
    pub(super) fn docker(&self) -> String {
        let context = self.context.map_or(0, |it| it.line);
        let line = if context > 0 { context } else { self.at.line };
        let shift = u32::from(self.stage == Stage::Scanner);
        match (self.stage, line) {
            (Stage::Reader, _) | (_, 0) => format!("yaml: {}", self.problem),
            _ => format!("yaml: line {}: {}", line + shift, self.problem),
        }
    }
}

pub(super) type ParseResult<T> = Result<T, Box<Failure>>;

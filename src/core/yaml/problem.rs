//! The syntax errors of go-yaml, with its exact messages.

use crate::yaml::cursor::{InputCursor, InputPosition};

/// The kind of a syntax error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum GoYamlProblem {
    #[error("did not find expected comment or line break")]
    NoCommentOrBreak,
    #[error("found an indentation indicator equal to 0")]
    IndentationOfZero,
    #[error("found a tab character where an indentation space is expected")]
    TabForIndentation,
    #[error("found unexpected document indicator")]
    DocumentInQuotes,
    #[error("found unexpected end of stream")]
    EndInQuotes,
    #[error("found unknown escape character")]
    UnknownEscape,
    #[error("did not find expected hexdecimal number")]
    NoHexadecimalNumber,
    #[error("found invalid Unicode character escape code")]
    InvalidCharacterCode,
    #[error("did not find expected alphabetic or numeric character")]
    NoAnchorName,
    #[error("did not find the expected '>'")]
    OpenTag,
    #[error("did not find expected whitespace or line break")]
    NoBlankOrBreak,
    #[error("did not find expected '!'")]
    NoTagHandle,
    #[error("did not find expected tag URI")]
    NoTagUri,
    #[error("did not find URI escaped octet")]
    NoEscapedOctet,
    #[error("found an incorrect leading UTF-8 octet")]
    WrongLeadingOctet,
    #[error("found an incorrect trailing UTF-8 octet")]
    WrongTrailingOctet,
    #[error("could not find expected directive name")]
    NoDirectiveName,
    #[error("found unexpected non-alphabetical character")]
    WrongDirectiveName,
    #[error("found unknown directive name")]
    UnknownDirective,
    #[error("did not find expected digit or '.' character")]
    NoDigitOrDot,
    #[error("found extremely long version number")]
    LongVersion,
    #[error("did not find expected version number")]
    NoVersion,
    #[error("did not find expected whitespace")]
    NoBlank,
    #[error("found a tab character that violates indentation")]
    TabInText,
    #[error("could not find expected ':'")]
    NoColon,
    #[error("exceeded max depth of 10000")]
    TooDeep,
    #[error("control characters are not allowed")]
    ControlCharacter,
    #[error("found character that cannot start any token")]
    CannotStart,
    #[error("block sequence entries are not allowed in this context")]
    NoListHere,
    #[error("mapping keys are not allowed in this context")]
    NoKeyHere,
    #[error("mapping values are not allowed in this context")]
    NoValueHere,
    #[error("did not find expected '-' indicator")]
    NoItem,
    #[error("did not find expected key")]
    NoKey,
    #[error("did not find expected <document start>")]
    NoDocumentStart,
    #[error("found duplicate %YAML directive")]
    SecondVersion,
    #[error("found incompatible YAML document")]
    OtherVersion,
    #[error("found duplicate %TAG directive")]
    SecondHandle,
    #[error("did not find expected node content")]
    NoNode,
    #[error("found undefined tag handle")]
    UnknownHandle,
    #[error("did not find expected ',' or ']'")]
    OpenList,
    #[error("did not find expected ',' or '}}'")]
    OpenMapping,
}

/// The stage of go-yaml that failed. It affects the reported line number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum GoYamlStage {
    Reader,
    Scanner,
    Parser,
}

/// A syntax error as go-yaml reports it.
#[derive(Clone, Debug)]
pub(super) struct GoYamlError {
    pub(super) stage: GoYamlStage,
    pub(super) problem: GoYamlProblem,
    /// The start of the construct that was being read.
    pub(super) context: Option<InputPosition>,
    pub(super) at: InputPosition,
}

impl GoYamlError {
    /// Creates an error in spelling or layout at `cursor`, for a construct that began at `start`.
    #[cold]
    #[expect(clippy::unnecessary_box_returns, reason = "the error of `ParseResult` is boxed")]
    pub(super) fn within(
        problem: GoYamlProblem,
        start: InputPosition,
        cursor: &InputCursor,
    ) -> Box<Self> {
        Box::new(Self {
            stage: GoYamlStage::Scanner,
            problem,
            context: Some(start),
            at: cursor.mark(),
        })
    }

    /// Returns the error that Docker prints.
    pub(super) fn docker(&self) -> String {
        let context = self.context.map_or(0, |it| it.line);
        let line = if context > 0 { context } else { self.at.line };
        let shift = u32::from(self.stage == GoYamlStage::Scanner);
        match (self.stage, line) {
            (GoYamlStage::Reader, _) | (_, 0) => format!("yaml: {}", self.problem),
            _ => format!("yaml: line {}: {}", line + shift, self.problem),
        }
    }
}

pub(super) type ParseResult<T> = Result<T, Box<GoYamlError>>;

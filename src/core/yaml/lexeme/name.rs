//! Reads anchors, aliases and tags. After an error, the cursor is at the offending character.

use super::PieceDetail;
use crate::yaml::cursor::{InputCursor, is_name};
use crate::yaml::problem::GoYamlProblem;

/// Returns `problem` unless the condition holds.
pub(super) fn require(condition: bool, problem: GoYamlProblem) -> Result<(), GoYamlProblem> {
    if condition { Ok(()) } else { Err(problem) }
}

/// Reads `&name` or `*name`.
pub(in crate::yaml) fn anchor(cursor: &mut InputCursor) -> Result<(), GoYamlProblem> {
    cursor.advance(1);
    let name = cursor.take_while(is_name);
    let is_complete = cursor.is_blank_or_end(0) || b",]}:?%@`".contains(&cursor.byte());
    require(!name.is_empty() && is_complete, GoYamlProblem::NoAnchorName)
}

/// Reads a YAML tag: `!<uri>`, `!handle!suffix`, `!suffix` or `!`. Whitespace or the end of the input must follow.
///
/// The *handle*, such as the `!!` of `!!str`, stands for a prefix. `!<uri>` and a lone `!` are complete as they are, so
/// their handle is empty.
pub(in crate::yaml) fn tag<'t>(
    cursor: &mut InputCursor<'t>,
) -> Result<PieceDetail<'t>, GoYamlProblem> {
    let (handle, suffix) = if cursor.eat("!<") {
        let whole = uri(cursor)?;
        require(cursor.eat(">"), GoYamlProblem::OpenTag)?;
        ("", whole)
    } else {
        match handle(cursor) {
            "!" if !is_uri(cursor.byte()) => ("", "!".to_owned()),
            handle => (handle, uri(cursor)?),
        }
    };
    require(cursor.is_blank_or_end(0), GoYamlProblem::NoBlankOrBreak)?;
    Ok(PieceDetail::Tag { handle, suffix })
}

/// Reads `!name!` or `!!`, or else only the `!` at the cursor.
pub(super) fn handle<'t>(cursor: &mut InputCursor<'t>) -> &'t str {
    let start = cursor.at;
    let name = cursor.rest().iter().skip(1).take_while(|&&it| is_name(it)).count();
    cursor.advance(if cursor.peek(name + 1) == b'!' { name + 2 } else { 1 });
    cursor.since(start)
}

/// Reads the URI in a YAML tag, such as the `tag:yaml.org,2002:str` of `!<tag:yaml.org,2002:str>`, and decodes its
/// `%` escapes.
///
/// Like go-yaml, it fails if the URI is empty, or if the escapes don't form whole UTF-8 sequences.
pub(super) fn uri(cursor: &mut InputCursor) -> Result<String, GoYamlProblem> {
    require(is_uri(cursor.byte()), GoYamlProblem::NoTagUri)?;
    let mut bytes = Vec::new();
    // The number of bytes that the current UTF-8 sequence still needs.
    let mut missing = 0;
    while missing > 0 || is_uri(cursor.byte()) {
        if missing == 0 && cursor.byte() != b'%' {
            bytes.extend(cursor.take_while(|it| it != b'%' && is_uri(it)).bytes());
            continue;
        }

        require(cursor.byte() == b'%', GoYamlProblem::NoEscapedOctet)?;
        let byte = cursor.hexadecimal(1, 2).ok_or(GoYamlProblem::NoEscapedOctet)? as u8;

        // In UTF-8, the leading ones of a first byte give the length. Each further byte has one.
        missing = match (missing, byte.leading_ones()) {
            (0, 0) => 0,
            (0, length @ 2..=4) => length - 1,
            (0, _) => return Err(GoYamlProblem::WrongLeadingOctet),
            (_, 1) => missing - 1,
            _ => return Err(GoYamlProblem::WrongTrailingOctet),
        };
        bytes.push(byte);
        cursor.advance("%XX".len());
    }
    Ok(String::from_utf8_lossy(&bytes).into_owned())
}

fn is_uri(byte: u8) -> bool {
    is_name(byte) || b"!$%&'()*+,./:;=?@[]~".contains(&byte)
}

//! Reads the `%YAML` and `%TAG` lines before a document.

use super::PieceDetail;
use super::name::{handle, require, uri};
use crate::yaml::cursor::{InputCursor, is_name};
use crate::yaml::problem::GoYamlProblem;

/// The most digits in either part of a version.
const MAX_DIGITS: usize = 2;

/// Reads a directive up to the end of its last argument.
pub(in crate::yaml) fn read<'t>(
    cursor: &mut InputCursor<'t>,
) -> Result<PieceDetail<'t>, GoYamlProblem> {
    cursor.advance(1);
    let arguments = match (cursor.take_while(is_name), cursor.is_blank_or_end(0)) {
        ("", _) => return Err(GoYamlProblem::NoDirectiveName),
        (_, false) => return Err(GoYamlProblem::WrongDirectiveName),
        ("YAML", _) => version,
        ("TAG", _) => handle_and_prefix,
        _ => return Err(GoYamlProblem::UnknownDirective),
    };
    cursor.skip_blanks();
    arguments(cursor)
}

fn version<'t>(cursor: &mut InputCursor<'t>) -> Result<PieceDetail<'t>, GoYamlProblem> {
    let major = number(cursor)?;
    require(cursor.eat("."), GoYamlProblem::NoDigitOrDot)?;
    Ok(PieceDetail::Version { is_supported: (major, number(cursor)?) == (1, 1) })
}

fn number(cursor: &mut InputCursor) -> Result<u8, GoYamlProblem> {
    let start = cursor.at;
    let digits = cursor.rest().iter().take_while(|it| it.is_ascii_digit()).count();
    cursor.advance(digits.min(MAX_DIGITS));
    require(digits <= MAX_DIGITS, GoYamlProblem::LongVersion)?;
    cursor.since(start).parse().map_err(|_| GoYamlProblem::NoVersion)
}

fn handle_and_prefix<'t>(cursor: &mut InputCursor<'t>) -> Result<PieceDetail<'t>, GoYamlProblem> {
    require(cursor.byte() == b'!', GoYamlProblem::NoTagHandle)?;
    let handle = handle(cursor);
    require(handle != "!" || cursor.take_while(is_name).is_empty(), GoYamlProblem::NoTagHandle)?;
    require(cursor.is_blank(0), GoYamlProblem::NoBlank)?;
    cursor.skip_blanks();
    let prefix = uri(cursor)?;
    require(cursor.is_blank_or_end(0), GoYamlProblem::NoBlankOrBreak)?;
    Ok(PieceDetail::Handle { handle, prefix })
}

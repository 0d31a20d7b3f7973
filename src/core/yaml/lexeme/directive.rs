//! Reads the `%YAML` and `%TAG` lines before a document.

use super::Detail;
use super::name::{handle, require, uri};
use crate::yaml::cursor::{Cursor, is_name};
use crate::yaml::problem::Problem;

/// The most digits in either part of a version.
const MAX_DIGITS: usize = 2;

/// Reads a directive up to the end of its last argument.
pub(in crate::yaml) fn read<'t>(cursor: &mut Cursor<'t>) -> Result<Detail<'t>, Problem> {
    cursor.advance(1);
    let arguments = match (cursor.take_while(is_name), cursor.is_blank_or_end(0)) {
        ("", _) => return Err(Problem::NoDirectiveName),
        (_, false) => return Err(Problem::WrongDirectiveName),
        ("YAML", _) => version,
        ("TAG", _) => handle_and_prefix,
        _ => return Err(Problem::UnknownDirective),
    };
    cursor.skip_blanks();
    arguments(cursor)
}

fn version<'t>(cursor: &mut Cursor<'t>) -> Result<Detail<'t>, Problem> {
    let major = number(cursor)?;
    require(cursor.eat("."), Problem::NoDigitOrDot)?;
    Ok(Detail::Version { is_supported: (major, number(cursor)?) == (1, 1) })
}

fn number(cursor: &mut Cursor) -> Result<u8, Problem> {
    let start = cursor.at;
    let digits = cursor.rest().iter().take_while(|it| it.is_ascii_digit()).count();
    cursor.advance(digits.min(MAX_DIGITS));
    require(digits <= MAX_DIGITS, Problem::LongVersion)?;
    cursor.since(start).parse().map_err(|_| Problem::NoVersion)
}

fn handle_and_prefix<'t>(cursor: &mut Cursor<'t>) -> Result<Detail<'t>, Problem> {
    require(cursor.byte() == b'!', Problem::NoTagHandle)?;
    let handle = handle(cursor);
    require(handle != "!" || cursor.take_while(is_name).is_empty(), Problem::NoTagHandle)?;
    require(cursor.is_blank(0), Problem::NoBlank)?;
    cursor.skip_blanks();
    let prefix = uri(cursor)?;
    require(cursor.is_blank_or_end(0), Problem::NoBlankOrBreak)?;
    Ok(Detail::Handle { handle, prefix })
}

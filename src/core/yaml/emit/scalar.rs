//! Writes strings as plain, quoted or literal block scalars, with go-yaml's choice of style.

use std::fmt::Write;

use super::pad;
use crate::yaml::resolve;

/// The longest key, in bytes, that is written without the explicit `?` indicator.
const LONGEST_KEY: usize = 128;

/// The characters that go-yaml treats as line breaks.
const BREAKS: [char; 5] = ['\n', '\r', '\u{85}', '\u{2028}', '\u{2029}'];

/// Whether a key can be written on the same line as its colon.
pub(super) fn is_simple_key(value: &str) -> bool {
    value.len() <= LONGEST_KEY && !value.contains(BREAKS)
}

/// Writes a string in the style that go-yaml chooses, so that the output matches `docker stack config`. `indent` is the
/// indentation of its continuation lines.
///
/// The first style that applies wins. Text of several lines becomes a `|` block, unless it is unprintable or a line
/// ends in a space. Double quotes are for text that needs escapes, or that would be read as another type, such as
/// `"80"`. Other text has no quotes if YAML allows that, and otherwise single quotes, as in `'*.log'`.
pub(super) fn write(value: &str, indent: usize, out: &mut String) {
    let printable = value.chars().all(|c| c == '\t' || is_printable(c));
    let fits_block = value.contains('\n')
        && printable
        && !value.ends_with(' ')
        && !has_space_before_break(value);

    if fits_block {
        block(value, indent, out);
    } else if !printable || value.contains(['\n', '\t']) || needs_quotes_for_type(value) {
        double(value, out);
    } else if value.contains(BREAKS) {
        // Only Unicode line breaks are left here. A space next to one survives only in double quotes.
        if has_space_before_break(value) || has_space_after_break(value) {
            double(value, out);
        } else {
            folded(value, indent, out);
        }
    } else if is_plain(value) {
        out.push_str(value);
    } else {
        out.push('\'');
        out.push_str(&value.replace('\'', "''"));
        out.push('\'');
    }
}

fn has_space_before_break(value: &str) -> bool {
    value.match_indices(BREAKS).any(|(offset, _)| value[..offset].ends_with(' '))
}

fn has_space_after_break(value: &str) -> bool {
    value.split(BREAKS).skip(1).any(|line| line.starts_with(' '))
}

/// Writes a string as a YAML `|` block, with its lines at the column `indent`. As in go-yaml, a leading line break of
/// the string also ends the header line, and so is lost.
fn block(value: &str, indent: usize, out: &mut String) {
    let body = value.trim_end_matches('\n');
    out.push('|');
    // A parser infers the indentation from the first line. If that is empty or starts with a space, state it: two
    // spaces.
    if value.starts_with(' ') || value.starts_with(BREAKS) {
        out.push('2');
    }
    // By default, a block ends with one line break after its text. `-` means none, and `+` keeps all of them.
    match value.len() - body.len() {
        0 => out.push('-'),
        1 if !body.is_empty() => {}
        _ => out.push('+'),
    }

    // The caller writes the last line break.
    let text = value.trim_suffix('\n');
    if !value.starts_with(BREAKS) {
        out.push('\n');
    }
    let indents_first_line = true;
    lines(text, indent, indents_first_line, out);
}

/// Writes a string with each line indented that is not empty. The first line is indented only if
/// `begins` is set.
fn lines(value: &str, indent: usize, begins: bool, out: &mut String) {
    for (index, line) in value.split_inclusive(BREAKS).enumerate() {
        if (begins || index > 0) && !line.starts_with(BREAKS) {
            pad(indent, out);
        }
        out.push_str(line);
    }
}

/// Writes a single-quoted scalar that spans several lines.
fn folded(value: &str, indent: usize, out: &mut String) {
    out.push('\'');
    lines(&value.replace('\'', "''"), indent, false, out);
    out.push('\'');
}

/// Whether a string needs quotes to keep its type. `<<` does not, because it has no meaning as a
/// value.
fn needs_quotes_for_type(value: &str) -> bool {
    value != "<<" && reads_as_other(value)
}

/// go-yaml treats characters outside the Basic Multilingual Plane as unprintable.
fn is_printable(c: char) -> bool {
    match c {
        '\n' => true,
        '\u{fffe}' | '\u{ffff}' | '\u{feff}' => false,
        c => !c.is_control() && (c as u32) < 0x1_0000,
    }
}

/// Whether this parser or a YAML 1.1 parser would read the plain scalar as something other than a
/// string.
pub(crate) fn reads_as_other(value: &str) -> bool {
    const BOOLEANS: [&str; 22] = [
        "y", "Y", "yes", "Yes", "YES", "on", "On", "ON", "n", "N", "no", "No", "NO", "off", "Off",
        "OFF", "true", "True", "TRUE", "false", "False", "FALSE",
    ];
    let other = resolve::plain_tag(value) != resolve::TEXT;
    other || BOOLEANS.contains(&value) || is_base_60(value)
}

/// Whether the string is a YAML 1.1 base-60 number, such as `1:30`.
fn is_base_60(value: &str) -> bool {
    let digits = value.strip_prefix(['-', '+']).unwrap_or(value);
    let (head, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let mut parts = head.split(':');
    let is_number = |it: &str| it.chars().all(|c| c.is_ascii_digit() || c == '_');
    let first = parts.next().unwrap_or_default();
    let rest: Vec<&str> = parts.collect();

    let sixty = |it: &&str| matches!(it.as_bytes(), [b'0'..=b'9'] | [b'0'..=b'5', b'0'..=b'9']);
    first.starts_with(|c: char| c.is_ascii_digit())
        && is_number(first)
        && !rest.is_empty()
        && rest.iter().all(sixty)
        && is_number(fraction)
}

/// Whether the syntax allows the string without quotes in block context.
fn is_plain(value: &str) -> bool {
    let Some(first) = value.chars().next() else { return false };
    let second = value.chars().nth(1);
    let starts = match first {
        '#' | ',' | '[' | ']' | '{' | '}' | '&' | '*' | '!' | '|' | '>' | '\'' | '"' | '%'
        | '@' | '`' | ' ' => false,
        '-' | '?' | ':' => second.is_some_and(|c| c != ' '),
        _ => true,
    };

    let document = value.starts_with("---") || value.starts_with("...");
    starts
        && !document
        && !value.ends_with(' ')
        && !value.ends_with(':')
        && !value.contains(": ")
        && !value.contains(" #")
}

/// Writes a string in double quotes, with escapes.
///
/// The escapes are those that go-yaml writes, so that the output matches `docker stack config`. `\N`, `\_`, `\L`
/// and `\P` are YAML's names for the next-line character, the no-break space, and the line and paragraph
/// separators.
pub(super) fn double(value: &str, out: &mut String) {
    // go-yaml escapes every character of a string that starts with a byte order mark.
    let starts_with_bom = value.starts_with('\u{feff}');
    out.push('"');
    for c in value.chars() {
        match c {
            '"' => out.push_str("\\\""),
            '\\' => out.push_str("\\\\"),
            '\n' => out.push_str("\\n"),
            '\t' => out.push_str("\\t"),
            '\r' => out.push_str("\\r"),
            '\0' => out.push_str("\\0"),
            '\u{7}' => out.push_str("\\a"),
            '\u{8}' => out.push_str("\\b"),
            '\u{b}' => out.push_str("\\v"),
            '\u{c}' => out.push_str("\\f"),
            '\u{1b}' => out.push_str("\\e"),
            '\u{85}' => out.push_str("\\N"),
            '\u{a0}' if starts_with_bom => out.push_str("\\_"),
            '\u{2028}' => out.push_str("\\L"),
            '\u{2029}' => out.push_str("\\P"),
            c if is_printable(c) && !starts_with_bom => out.push(c),
            c if (c as u32) <= 0xff => {
                let _ = write!(out, "\\x{:02X}", c as u32);
            }
            c if (c as u32) <= 0xffff => {
                let _ = write!(out, "\\u{:04X}", c as u32);
            }
            c => {
                let _ = write!(out, "\\U{:08X}", c as u32);
            }
        }
    }
    out.push('"');
}

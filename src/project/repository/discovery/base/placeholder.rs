//! Strings with parts that are unknown until the deploy, such as the first argument of a script.
//!
//! An unknown part is embedded in the string between two private-use characters, so that such
//! strings can be split and joined like any other.

use std::borrow::Cow;

const VARIABLE: char = '\u{F0000}';
const CONTENT: char = '\u{F0001}';
const STREAM: char = '\u{F0002}';
const DEFAULT: char = '\u{F0003}';
const END: char = '\u{F0004}';

/// A known or unknown part of a string.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StringPart<'t> {
    Known(&'t str),
    /// The value of a variable, with its name and its default.
    Variable(&'t str, Option<&'t str>),
    /// The contents of the file at this path.
    Content(&'t str),
    /// A part of the contents of the file at this path.
    Excerpt(&'t str),
    /// The output of a program, identified by its index.
    Stream(usize),
}

/// Returns a placeholder for a variable's value. A default that is empty or itself unknown is
/// dropped.
pub(crate) fn variable(name: &str, default: Option<&str>) -> String {
    // Sanitize the name, because the placeholder can end up in text that is parsed as a script.
    let is_safe = |it: char| it == '_' || it.is_alphanumeric() || ".-%#*@/:".contains(it);
    let mut text = String::with_capacity(name.len() + 8);
    text.push(VARIABLE);
    text.extend(name.chars().map(|it| if is_safe(it) { it } else { '_' }));
    if let Some(default) = default.filter(|it| is_known(it) && !it.is_empty()) {
        text.push(DEFAULT);
        text.push_str(default);
    }
    text.push(END);
    text
}

/// Returns a placeholder for an unknown value that has no name.
pub(crate) fn unknown() -> String {
    variable("", None)
}

pub(crate) fn content(path: &str) -> String {
    if is_known(path) { format!("{CONTENT}{path}{END}") } else { unknown() }
}

pub(crate) fn excerpt(path: &str) -> String {
    if is_known(path) { format!("{CONTENT}{path}{DEFAULT}{END}") } else { unknown() }
}

pub(crate) fn stream(number: usize) -> String {
    format!("{STREAM}{number}{END}")
}

pub(crate) fn is_known(text: &str) -> bool {
    text.is_ascii() || first_placeholder(text).is_none()
}

/// Returns the byte offset of the first unknown part.
fn first_placeholder(text: &str) -> Option<usize> {
    /// The first byte of all our private-use characters in UTF-8. Searching for it saves decoding the text.
    const LEADING_BYTE: u8 = 0xf3;

    let start = text.as_bytes().iter().position(|it| *it == LEADING_BYTE)?;
    Some(start + text[start..].find([VARIABLE, CONTENT, STREAM])?)
}

/// Splits a string into its known parts, and the *placeholders* for values that are unknown until the deploy.
///
/// A placeholder starts with a private-use character that gives its kind, such as [`VARIABLE`], and ends with [`END`].
pub(crate) fn parts(text: &str) -> Vec<StringPart<'_>> {
    let mut parts = Vec::new();
    let mut rest = text;
    while let Some(start) = first_placeholder(rest) {
        if start > 0 {
            parts.push(StringPart::Known(&rest[..start]));
        }

        let kind = rest[start..].chars().next();
        // The opening characters of all kinds have the same length.
        let inner = &rest[start + VARIABLE.len_utf8()..];
        let end = inner.find(END).unwrap_or(inner.len());
        parts.push(unknown_part(kind, &inner[..end]));
        rest = inner.get(end + END.len_utf8()..).unwrap_or_default();
    }

    if !rest.is_empty() {
        parts.push(StringPart::Known(rest));
    }
    parts
}

/// Decodes a placeholder from its opening character `kind`, and the text up to its [`END`].
fn unknown_part(kind: Option<char>, text: &str) -> StringPart<'_> {
    match kind {
        Some(CONTENT) => {
            text.strip_suffix(DEFAULT).map_or(StringPart::Content(text), StringPart::Excerpt)
        }
        Some(STREAM) => StringPart::Stream(text.parse().unwrap_or(usize::MAX)),
        _ => match text.split_once(DEFAULT) {
            Some((name, default)) => StringPart::Variable(name, Some(default)),
            None => StringPart::Variable(text, None),
        },
    }
}

/// Replaces each variable with its default. Returns `None` if any part remains unknown.
pub(crate) fn settled(text: &str) -> Option<Cow<'_, str>> {
    if is_known(text) {
        return Some(Cow::Borrowed(text));
    }
    let known = parts(text).into_iter().map(|it| match it {
        StringPart::Known(it) | StringPart::Variable(_, Some(it)) => Some(it),
        _ => None,
    });
    known.collect::<Option<String>>().map(Cow::Owned)
}

/// Formats the string for a message, with `*` for each unknown part.
pub(crate) fn display_with_wildcards(text: &str) -> String {
    let parts =
        parts(text).into_iter().map(|it| if let StringPart::Known(it) = it { it } else { "*" });
    parts.collect()
}

/// Renumbers the placeholders of positional arguments in a string, as the shell's `shift` does: `$2` becomes `$1`.
///
/// The dropped `$1` becomes `$shifted1`, and `$shifted2` after the next `shift`, so that it is not confused with
/// another argument.
pub(crate) fn after_shift(text: &str) -> String {
    const DROPPED: &str = "shifted";

    // `VARIABLE` opens a placeholder, so each piece after the first starts with the name of a variable.
    let mut pieces = text.split(VARIABLE);
    let mut shifted = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let name = piece.strip_prefix(DROPPED).unwrap_or(piece);
        let rest = name.trim_start_matches(|it: char| it.is_ascii_digit());
        shifted.push(VARIABLE);
        let renumbered = match name[..name.len() - rest.len()].parse::<u16>().map(u32::from) {
            Ok(times) if piece.starts_with(DROPPED) => format!("{DROPPED}{}{rest}", times + 1),
            Ok(1) => format!("{DROPPED}1{rest}"),
            Ok(number @ 2..) => format!("{}{rest}", number - 1),
            _ => piece.to_owned(),
        };
        shifted += &renumbered;
    }
    shifted
}

/// Replaces the variables that are listed in `values`.
pub(crate) fn bind(text: &str, values: &[(String, String)]) -> String {
    if values.is_empty() {
        return text.to_owned();
    }
    resolve(text, |name| values.iter().find(|(key, _)| key == name).map(|(_, value)| value.clone()))
}

/// Fills in the placeholders of the variables for which `value` returns a result. All other unknown parts of the string
/// are encoded again as they were.
pub(crate) fn resolve(text: &str, value: impl Fn(&str) -> Option<String>) -> String {
    if is_known(text) {
        return text.to_owned();
    }

    let pieces = parts(text).into_iter().map(|it| match it {
        StringPart::Known(it) => it.to_owned(),
        StringPart::Variable(name, default) => {
            // An empty name stands for an unknown value that is not a variable.
            let value = if name.is_empty() { None } else { value(name) };
            value.unwrap_or_else(|| variable(name, default))
        }
        StringPart::Content(path) => content(path),
        StringPart::Excerpt(path) => excerpt(path),
        StringPart::Stream(number) => stream(number),
    });
    pieces.collect()
}

//! Interpolates a text for the credential search, and maps offsets in the result back to the
//! source. `$$` is unescaped, defaults are substituted, and other variables become a marker.
//! A `$name` that looks like a part of a password is kept as text.

use std::borrow::Cow;
use std::ops::Range;

use crate::secret::dollar::is_stray;

/// The marker that replaces a variable without a default.
pub(super) const UNKNOWN: char = '\u{fffc}';

/// The maximum length of a `${…}` expression, in bytes. Longer ones are kept as literal text.
const LONGEST: usize = 2048;

/// The maximum depth of nested defaults. Deeper ones become [`UNKNOWN`].
const NESTING: usize = 4;

/// An interpolated text with a map back to its source.
#[derive(Debug)]
pub(super) struct InterpolatedText<'a> {
    pub text: Cow<'a, str>,
    /// Whether the source is a shell script.
    pub is_script: bool,
    /// The source map. Empty if `text` is identical to the source.
    pieces: Vec<Piece>,
}

/// A contiguous part of the interpolated text and its origin.
#[derive(Clone, Copy, Debug, Default)]
struct Piece {
    /// The start offset in the interpolated text.
    at: usize,
    /// The start offset in the source.
    raw: usize,
    /// The source length of the variable that this piece replaces, or zero for literal text.
    stands_for: usize,
    in_default: bool,
}

/// The syntax that a dollar sign introduces.
enum Reference<'a> {
    Escape,
    /// `end` is the offset after the expression, and `default` is the default's offset and text.
    Variable {
        end: usize,
        default: Option<(usize, &'a str)>,
    },
    None,
}

impl<'a> InterpolatedText<'a> {
    /// Interpolates `raw` by the rules for stack files.
    pub(super) fn interpolated(raw: &'a str) -> Self {
        Self::read(raw, true)
    }

    /// Interpolates only `${…}`, leaving `$NAME` and `$$` unchanged.
    pub(super) fn plain(raw: &'a str) -> Self {
        Self::read(raw, false)
    }

    /// Like [`plain`](Self::plain), but also marks everything else that a shell expands: `$name`,
    /// `$1`, `${name%suffix}` and the start of a command in backticks. The contents of command
    /// substitutions are kept, because they can contain credentials.
    pub(super) fn script(raw: &'a str) -> Self {
        let mut builder = Builder { text: String::new(), pieces: Vec::new(), interpolated: false };
        let mut copied = 0;
        for (expansion, is_marked) in shell_expansions(raw) {
            builder.add(&raw[copied..expansion.start], copied, 0);
            if is_marked {
                builder.unknown(expansion.start, expansion.len(), 0);
            }
            copied = expansion.end;
        }
        builder.add(&raw[copied..], copied, 0);
        Self { text: Cow::Owned(builder.text), is_script: true, pieces: builder.pieces }
    }

    /// Wraps `raw` without interpolating it.
    pub(super) fn verbatim(raw: &'a str) -> Self {
        Self { text: Cow::Borrowed(raw), is_script: false, pieces: Vec::new() }
    }

    fn read(raw: &'a str, interpolated: bool) -> Self {
        if !raw.contains('$') {
            return Self::verbatim(raw);
        }
        let mut it = Builder { text: String::new(), pieces: Vec::new(), interpolated };
        it.add(raw, 0, 0);
        Self { text: Cow::Owned(it.text), is_script: false, pieces: it.pieces }
    }

    fn piece(&self, at: usize) -> Piece {
        let next = self.pieces.partition_point(|it| it.at <= at);
        self.pieces.get(next.saturating_sub(1)).copied().unwrap_or_default()
    }

    fn raw(&self, at: usize) -> usize {
        let piece = self.piece(at);
        if piece.stands_for > 0 { piece.raw } else { piece.raw + (at - piece.at) }
    }

    /// Maps a range of the interpolated text to its range in the source.
    pub(super) fn range(&self, range: &Range<usize>) -> Range<usize> {
        let start = self.raw(range.start);
        if range.is_empty() {
            return start..start;
        }
        let last = range.end - 1;
        let piece = self.piece(last);
        let end =
            if piece.stands_for > 0 { piece.raw + piece.stands_for } else { self.raw(last) + 1 };
        start..end.max(start)
    }

    /// Maps an offset in the source to the interpolated text. One in a variable maps to the end of its replacement.
    pub(super) fn offset_of(&self, raw: usize) -> usize {
        let next = self.pieces.partition_point(|it| it.raw <= raw);
        let end = self.pieces.get(next).map_or(self.text.len(), |it| it.at);
        let offset = match self.pieces.get(next.wrapping_sub(1)) {
            Some(piece) if piece.stands_for > 0 && raw > piece.raw => end,
            Some(piece) => piece.at + (raw - piece.raw),
            None => raw,
        };
        self.text.floor_char_boundary(offset.min(end))
    }

    /// Whether a range begins in the default of a variable.
    pub(super) fn in_default(&self, range: &Range<usize>) -> bool {
        self.piece(range.start).in_default
    }
}

struct Builder {
    text: String,
    pieces: Vec<Piece>,
    interpolated: bool,
}

impl Builder {
    /// Appends `text` with each variable replaced by its default, or else marked as unknown. `base` is the offset of
    /// `text` in the source, and `depth` is the number of defaults around it.
    ///
    /// Defaults are kept because they can leak a credential, as in `${DB_PASSWORD:-hunter2}`.
    fn add(&mut self, text: &str, base: usize, depth: usize) {
        let mut from = 0;
        while let Some(dollar) = text[from..].find('$').map(|at| from + at) {
            self.literal(&text[from..dollar], base + from, depth);
            from = match reference(&text[dollar..], self.interpolated) {
                Reference::Escape => {
                    // The second dollar sign is the one that stays.
                    self.literal(&text[dollar + 1..dollar + 2], base + dollar + 1, depth);
                    dollar + 2
                }
                Reference::Variable { end, default } if !is_stray(text, dollar) => {
                    // `NESTING` bounds the recursion. A default that is nested deeper counts as unknown.
                    match default {
                        Some((at, default)) if depth < NESTING => {
                            self.add(default, base + dollar + at, depth + 1);
                        }
                        _ => self.unknown(base + dollar, end, depth),
                    }
                    dollar + end
                }
                // The `$` starts no variable, or looks like a part of a password.
                Reference::Variable { .. } | Reference::None => {
                    self.literal("$", base + dollar, depth);
                    dollar + 1
                }
            };
        }
        self.literal(&text[from..], base + from, depth);
    }

    fn literal(&mut self, text: &str, raw: usize, depth: usize) {
        if !text.is_empty() {
            let at = self.text.len();
            self.pieces.push(Piece { at, raw, stands_for: 0, in_default: depth > 0 });
            self.text.push_str(text);
        }
    }

    fn unknown(&mut self, raw: usize, length: usize, depth: usize) {
        let at = self.text.len();
        self.pieces.push(Piece { at, raw, stands_for: length, in_default: depth > 0 });
        self.text.push(UNKNOWN);
    }
}

/// Returns the byte ranges of the backticks in a shell script, and of parameters such as `$name` and `$1`.
/// A value with these is computed, so `PASSWORD=$1` is no leak. `PASSWORD='Harbor$1x'` is one, so quotes are tracked.
///
/// Each range comes with whether to replace it with the marker of an unknown value. A closing backtick is just dropped,
/// because the opening one has marked the command.
fn shell_expansions(script: &str) -> Vec<(Range<usize>, bool)> {
    let bytes = script.as_bytes();
    let mut expansions = Vec::new();
    let mut quote = None;
    let mut in_backticks = false;
    let mut at = 0;

    while let Some(&byte) = bytes.get(at) {
        let mut end = at + 1;
        match (byte, quote) {
            // An apostrophe in a comment or a here-document must not affect later lines.
            (b'\n', _) => {
                quote = None;
                in_backticks = false;
            }
            _ if quote == Some(byte) => quote = None,
            // Nothing expands in single quotes.
            (_, Some(b'\'')) => {}
            (b'\'' | b'"', None) => quote = Some(byte),
            (b'\\', _) => end += 1,
            (b'`', _) => {
                in_backticks = !in_backticks;
                expansions.push((at..end, in_backticks));
            }
            (b'$', _) => {
                // `Builder::add` handles `${NAME}` and keeps its default. That leaves `$name`, `$1` and
                // `${name%suffix}`.
                if let Reference::Variable { end: length, .. } = reference(&script[at..], false) {
                    end = at + length;
                } else if let Some(length) = parameter_length(&bytes[at..]) {
                    end = at + length;
                    expansions.push((at..end, true));
                }
            }
            _ => {}
        }
        at = end;
    }
    expansions
}

/// Returns the length of the shell parameter at the start of `bytes`, including its `$`.
fn parameter_length(bytes: &[u8]) -> Option<usize> {
    match bytes.get(1)? {
        b'{' => closing_brace(bytes).map(|close| close + 1),
        b'0'..=b'9' | b'@' | b'*' => Some(2),
        _ => Some(1 + name_length(&bytes[1..])).filter(|it| *it > 1),
    }
}

/// Parses the escape or variable at the start of `text`, which must begin with `$`.
///
/// `interpolated` says that Docker substitutes variables in this text, so that `$$` and `$NAME` count too. In
/// other text, such as a config file, only `${NAME}` and its forms with an operator do.
fn reference(text: &str, interpolated: bool) -> Reference<'_> {
    let bytes = text.as_bytes();
    match bytes.get(1) {
        Some(b'$') if interpolated => Reference::Escape,
        Some(b'{') => {
            let name_start = "${".len();
            let name_end = name_start + name_length(&bytes[name_start..]);
            let has_brace_or_operator = bytes.get(name_end).is_some_and(|it| b"}:-?+".contains(it));
            if name_end == name_start || !has_brace_or_operator {
                return Reference::None;
            }

            let Some(close) = closing_brace(bytes) else { return Reference::None };
            let default = default_of(text, name_end, close);
            Reference::Variable { end: close + 1, default }
        }
        Some(_) if interpolated => {
            let name = name_length(&bytes[1..]);
            if name == 0 {
                return Reference::None;
            }
            // Docker also accepts an operator without braces. Its argument ends at the next `}`.
            let end = text.find('}').unwrap_or(text.len());
            match default_of(text, 1 + name, end) {
                Some(default) => Reference::Variable { end, default: Some(default) },
                None => Reference::Variable { end: 1 + name, default: None },
            }
        }
        _ => Reference::None,
    }
}

/// Returns the offset and text of the default of a variable whose name ends at `from`. An error
/// message after `?` is ignored, even though Docker treats one with a dash as a default.
fn default_of(text: &str, from: usize, end: usize) -> Option<(usize, &str)> {
    let rest = text.get(from..end)?;
    let operator = if rest.starts_with(":-") { 2 } else { usize::from(rest.starts_with('-')) };
    (operator > 0).then(|| (from + operator, &rest[operator..]))
}

/// Returns the length of the variable name at the start of `bytes`, or zero if there is none.
pub(super) fn name_length(bytes: &[u8]) -> usize {
    match bytes.first() {
        Some(first) if first.is_ascii_alphabetic() || *first == b'_' => {
            bytes.iter().take_while(|it| it.is_ascii_alphanumeric() || **it == b'_').count()
        }
        _ => 0,
    }
}

/// Returns the offset of the brace that matches the `${` at the start of `bytes`. Docker stops at
/// the first `}`, but the author of a nested variable intended the matching one.
fn closing_brace(bytes: &[u8]) -> Option<usize> {
    let mut open = 0_usize;
    for (at, byte) in bytes.iter().enumerate().skip(1).take(LONGEST) {
        match byte {
            b'{' => open += 1,
            b'}' => {
                open -= 1;
                if open == 0 {
                    return Some(at);
                }
            }
            _ => {}
        }
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{InterpolatedText, UNKNOWN};

    #[test]
    fn dollar_signs_are_read_as_docker_reads_them() {
        for (raw, text) in [
            ("plain", "plain".to_owned()),
            ("a$$b", "a$b".to_owned()),
            ("${A}", UNKNOWN.to_string()),
            ("$A:$B", format!("{UNKNOWN}:{UNKNOWN}")),
            ("${A:-x}y", "xy".to_owned()),
            ("${A-x}", "x".to_owned()),
            ("$A-x y", "x y".to_owned()),
            ("${A:?set a-b}", UNKNOWN.to_string()),
            ("${A:-${B:-x}}", "x".to_owned()),
            ("${A:-}", String::new()),
            ("$(cat x) $1", "$(cat x) $1".to_owned()),
            ("${", "${".to_owned()),
        ] {
            assert_eq!(InterpolatedText::interpolated(raw).text, text, "{raw}");
        }
        assert_eq!(InterpolatedText::plain("$A$$${B}").text, format!("$A$${UNKNOWN}"));
    }

    #[test]
    fn ranges_map_back_to_the_source() {
        for (raw, part, written, in_default) in [
            ("plain", "lai", "lai", false),
            ("u:$$2y$$x", "$2y$x", "$2y$$x", false),
            ("u:${P:-word}@h", "word", "word", true),
            ("u:${P:-word}@h", "u:word@h", "u:${P:-word}@h", false),
            ("a${B}c", "a\u{fffc}c", "a${B}c", false),
            ("a${B}", "\u{fffc}", "${B}", false),
        ] {
            let it = InterpolatedText::interpolated(raw);
            let at = it.text.find(part).expect(part);
            let range = at..at + part.len();
            assert_eq!(&raw[it.range(&range)], written, "{raw}");
            assert_eq!(it.in_default(&range), in_default, "{raw}");
        }
    }
}

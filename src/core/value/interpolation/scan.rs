//! Finds each `$NAME`, `${NAME}`, `$$` and stray `$` in a string.

use std::ops::Range;

/// The syntax that a `$` introduces.
pub(super) enum DollarSyntax {
    /// `$$`, an escaped dollar sign.
    Dollar,
    /// A variable with an optional operator. `name_end` is the offset after its name.
    Expression { expression: Range<usize>, name_end: usize, braced: bool },
    /// Invalid syntax. The match covers only the `$`.
    Invalid,
}

/// Iterates over the `$` signs of a string, in linear time.
pub(super) struct DollarScanner<'a> {
    text: &'a str,
    at: usize,
    /// The result of the last search for `}`, cached so that scanning stays linear.
    brace: Option<usize>,
}

impl<'a> DollarScanner<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Self { text, at: 0, brace: None }
    }

    fn rest(&self, from: usize) -> &'a str {
        self.text.get(from..).unwrap_or_default()
    }

    /// Parses the variable at `start`, after a `$` or `${`, with any operator such as `:-default` or `?message`.
    /// Returns the range of both and the end of the name, or `None` if no name starts there.
    ///
    /// Docker accepts an operator without braces too, as in `$TAG:-latest`. Its argument extends to the next `}` or the
    /// end of the string.
    fn expression(&mut self, start: usize) -> Option<(Range<usize>, usize)> {
        let rest = self.rest(start);
        let length = rest
            .char_indices()
            .find(|(at, c)| !(is_letter(*c) || (*at > 0 && c.is_ascii_digit())))
            .map_or(rest.len(), |(at, _)| at);
        if length == 0 {
            return None;
        }
        let name_end = start + length;
        let after = self.rest(name_end);
        let has_operator = after.trim_prefix(':').starts_with(['-', '?']);
        let end = if has_operator { self.next_brace(name_end) } else { name_end };
        Some((start..end, name_end))
    }

    /// Returns the offset of the first `}` at or after `from`, or the length of the string.
    fn next_brace(&mut self, from: usize) -> usize {
        let known = self.brace.filter(|it| *it >= from);
        let brace = known
            .unwrap_or_else(|| self.rest(from).find('}').map_or(self.text.len(), |it| from + it));
        self.brace = Some(brace);
        brace
    }

    /// Reads what follows a `$`, from the offset `start`. Returns its end and its kind, unless it is invalid.
    fn after_dollar(&mut self, start: usize) -> Option<(usize, DollarSyntax)> {
        match self.text.as_bytes().get(start) {
            Some(b'$') => Some((start + 1, DollarSyntax::Dollar)),
            Some(b'{') => {
                let (expression, name_end) = self.expression(start + 1)?;
                if !self.rest(expression.end).starts_with('}') {
                    return None;
                }
                let end = expression.end + 1;
                Some((end, DollarSyntax::Expression { expression, name_end, braced: true }))
            }
            _ => {
                let (expression, name_end) = self.expression(start)?;
                let end = expression.end;
                Some((end, DollarSyntax::Expression { expression, name_end, braced: false }))
            }
        }
    }
}

impl Iterator for DollarScanner<'_> {
    type Item = (Range<usize>, DollarSyntax);

    fn next(&mut self) -> Option<Self::Item> {
        let start = self.at + self.rest(self.at).find('$')?;
        let after = start + 1;
        let (end, found) = self.after_dollar(after).unwrap_or((after, DollarSyntax::Invalid));

        self.at = end;
        Some((start..end, found))
    }
}

/// Whether `c` can start a name. Go's case-insensitive matching also accepts `ſ` and the Kelvin
/// sign.
fn is_letter(c: char) -> bool {
    c.is_ascii_alphabetic() || matches!(c, '_' | '\u{17f}' | '\u{212a}')
}

//! Scans single-quoted and double-quoted scalars.

use std::borrow::Cow;

use super::Scanner;
use super::plain::Breaks;
use crate::yaml::cursor::Mark;
use crate::yaml::problem::Problem;
use crate::yaml::token::{Kind, ParseResult, Scalar, Style};

impl Scanner<'_> {
    pub(super) fn fetch_quoted(&mut self) -> ParseResult<()> {
        self.save_key()?;
        self.key_allowed = false;
        let start = self.input.mark();
        let quote = self.input.byte();
        let style = if quote == b'"' { Style::DoubleQuoted } else { Style::SingleQuoted };
        self.input.advance(1);
        let inside = self.input.mark().at;
        let (text, verbatim) = match self.simple_quoted_width(quote) {
            Some(width) => {
                self.input.advance(width);
                (Cow::Borrowed(self.input.since(inside as usize)), Some(inside))
            }
            None => (Cow::Owned(self.read_quoted(quote, start)?), None),
        };
        self.input.advance(1);
        if self.input.line > start.line as usize {
            self.long_quote = Some((start.at, self.input.mark().at));
        }
        let scalar = Scalar { text, style, verbatim };
        self.push(Kind::Scalar(scalar), start, self.input.mark());
        Ok(())
    }

    /// Returns the length up to the closing quote if there are no escapes or line breaks before it.
    fn simple_quoted_width(&self, quote: u8) -> Option<usize> {
        let rest = self.input.rest();
        let width = rest.iter().enumerate().position(|(at, &byte)| match byte {
            b'\n' | b'\r' => true,
            b'\\' => quote == b'"',
            0xC2 | 0xE2 => self.input.break_width(at) > 0,
            _ => byte == quote,
        })?;
        let ends = rest[width] == quote && (quote == b'"' || rest.get(width + 1) != Some(&quote));
        ends.then_some(width)
    }

    fn read_quoted(&mut self, quote: u8, start: Mark) -> ParseResult<String> {
        let mut text = String::new();
        loop {
            if self.input.is_document_indicator() {
                return self.fail(Problem::DocumentInQuotes, Some(start));
            }
            if self.input.is_at_end() {
                return self.fail(Problem::EndInQuotes, Some(start));
            }
            let mut breaks = self.read_quoted_word(quote, start, &mut text)?;
            if self.input.byte() == quote {
                return Ok(text);
            }
            let gap = self.input.at;
            loop {
                self.input.skip_blanks();
                if !self.input.is_break() {
                    break;
                }
                breaks.push(self.input.skip_break());
            }
            if breaks.is_empty() {
                text.push_str(self.input.since(gap));
            } else {
                breaks.fold_into(&mut text);
            }
        }
    }

    /// Reads up to the next whitespace or the closing quote.
    fn read_quoted_word(
        &mut self,
        quote: u8,
        start: Mark,
        text: &mut String,
    ) -> ParseResult<Breaks> {
        loop {
            let rest = self.input.rest();
            let mut width = 0;
            while let Some(&byte) = rest.get(width) {
                let stop = match byte {
                    b' ' | b'\t' | b'\n' | b'\r' => true,
                    0xC2 | 0xE2 => self.input.break_width(width) > 0,
                    b'\\' => quote == b'"',
                    _ => byte == quote,
                };
                if stop {
                    break;
                }
                width += 1;
            }
            let word = self.input.at;
            self.input.advance(width);
            text.push_str(self.input.since(word));
            match self.input.byte() {
                b'\'' if quote == b'\'' && self.input.peek(1) == b'\'' => {
                    text.push('\'');
                    self.input.advance(2);
                }
                b'\\' if quote == b'"' => {
                    if self.input.break_width(1) > 0 {
                        self.input.advance(1);
                        self.input.skip_break();
                        return Ok(Breaks::escaped());
                    }
                    text.push(self.read_escape(start)?);
                }
                _ => return Ok(Breaks::default()),
            }
        }
    }

    fn read_escape(&mut self, start: Mark) -> ParseResult<char> {
        let digits = match self.input.peek(1) {
            b'x' => 2,
            b'u' => 4,
            b'U' => 8,
            other => {
                let Some(character) = escaped(other) else {
                    return self.fail(Problem::UnknownEscape, Some(start));
                };
                self.input.advance(2);
                return Ok(character);
            }
        };
        self.input.advance(2);
        let mut code: u32 = 0;
        for ahead in 0..digits {
            let Some(digit) = char::from(self.input.peek(ahead)).to_digit(16) else {
                return self.fail(Problem::NoHexadecimalNumber, Some(start));
            };
            code = code << 4 | digit;
        }
        if let Some(character) = char::from_u32(code) {
            self.input.advance(digits);
            return Ok(character);
        }
        let Some(character) = self.surrogate_pair(code).filter(|_| self.allows_surrogate_pairs)
        else {
            return self.fail(Problem::InvalidCharacterCode, Some(start));
        };
        self.input.advance(digits + 6);
        Ok(character)
    }

    /// Combines the high surrogate `first` with the `\u` escape that follows it.
    fn surrogate_pair(&self, first: u32) -> Option<char> {
        if [self.input.peek(4), self.input.peek(5)] != *b"\\u" {
            return None;
        }
        let digit = |ahead| char::from(self.input.peek(ahead)).to_digit(16);
        let second = (6..10).try_fold(0, |code, ahead| Some(code << 4 | digit(ahead)?))?;
        char::decode_utf16([first as u16, second as u16]).next()?.ok()
    }
}

/// Returns the character for a one-letter escape. go-yaml does not support `\/` from YAML 1.2.
fn escaped(byte: u8) -> Option<char> {
    Some(match byte {
        b'0' => '\0',
        b'a' => '\u{7}',
        b'b' => '\u{8}',
        b't' | b'\t' => '\t',
        b'n' => '\n',
        b'v' => '\u{B}',
        b'f' => '\u{C}',
        b'r' => '\r',
        b'e' => '\u{1B}',
        b' ' | b'"' | b'\'' | b'\\' => char::from(byte),
        b'N' => '\u{85}',
        b'_' => '\u{A0}',
        b'L' => '\u{2028}',
        b'P' => '\u{2029}',
        _ => return None,
    })
}

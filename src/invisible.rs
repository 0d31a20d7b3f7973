//! Characters that look like a space, or like nothing, and that YAML and TOML take for letters. They come
//! with text that is copied from web pages and chats.

use std::fmt;

use crate::diagnostic::Diagnostic;
use crate::source::{Sources, Span};

/// Longer lines, in bytes, are written by programs and not searched.
const LONGEST: usize = 2_000;

/// Such a character in a text. It prints as `a no-break space (U+00A0)`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Invisible {
    /// The character's bytes.
    pub(crate) span: Span,
    character: char,
}

impl Invisible {
    /// The first one that explains an error at this place: in the indentation of its line, or in the place's
    /// first line. A space between two words is taken to be meant.
    pub(crate) fn at(sources: &Sources, place: Span) -> Option<Self> {
        let source = sources.get(place.source);
        let range = source.line_range(source.line_of(place.start()));
        let line = Some(&source.text[range.clone()]).filter(|it| it.len() <= LONGEST)?;
        let mut all = line.char_indices().filter(|it| is_space(it.1) || has_no_width(it.1));
        all.find_map(|(at, character)| {
            let (before, after) = (line[..at].trim(), line[at..].trim());
            let separates = before.ends_with([':', '-', ',', '='])
                || after.is_empty()
                || after.starts_with([':', '=', '#']);
            let start = range.start + at;
            let is_there = (place.start()..=place.end()).contains(&start);
            let span = Span::new(place.source, start, start + character.len_utf8());
            let is_byte_order_mark = (start, character) == (0, '\u{feff}');
            let explains = before.is_empty() || is_there && (separates || has_no_width(character));
            (explains && !is_byte_order_mark).then_some(Self { span, character })
        })
    }

    /// What to do about it.
    pub(crate) fn help(self) -> String {
        let code = u32::from(self.character);
        if is_space(self.character) {
            format!("replace each U+{code:04X} with a normal space")
        } else {
            format!("remove each U+{code:04X}")
        }
    }
}

impl fmt::Display for Invisible {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match self.character {
            '\u{a0}' | '\u{202f}' => "a no-break space",
            it if is_space(it) => "a special space",
            _ => "an invisible character",
        };
        write!(f, "{name} (U+{:04X})", u32::from(self.character))
    }
}

/// Names such a character as the cause of an error, if there is one. The error's own help and fix go: they
/// would remove a key that is right, or leave the character in.
pub(crate) fn explain(error: &mut Diagnostic, sources: &Sources) {
    if let Some(it) = Invisible::at(sources, error.span) {
        error.related(it.span, format!("this is {it}")).help(it.help());
        error.fix = None;
    }
}

fn is_space(it: char) -> bool {
    matches!(it, '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}')
}

/// Whether a character looks like nothing. Joiners are left out: emoji and some scripts need them.
pub(crate) fn has_no_width(it: char) -> bool {
    matches!(it, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
}

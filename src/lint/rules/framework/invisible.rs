//! Detects characters that look like a space or are invisible, but that YAML and TOML treat as
//! content. They usually come from text copied from web pages and chats.

use std::fmt;

use swarm_plan_core::source::{Sources, Span};

use crate::rules::framework::finding::Finding;

/// The maximum length in bytes of a line that is searched. Longer lines are machine-generated.
const MAX_LINE_LENGTH: usize = 2_000;

/// An invisible character in a source file. It displays like `a no-break space (U+00A0)`.
#[derive(Clone, Copy, Debug)]
pub struct InvisibleCharacter {
    /// The location of the character.
    pub span: Span,
    character: char,
}

impl InvisibleCharacter {
    /// Finds the first invisible character that explains an error at `place`. It must be in the
    /// line's indentation or in the first line of the span. A special space between two words is
    /// assumed to be intentional.
    pub fn at(sources: &Sources, place: Span) -> Option<Self> {
        let source = sources.get(place.source);
        let range = source.line_range(source.line_of(place.start()));
        let line = Some(&source.text[range.clone()]).filter(|it| it.len() <= MAX_LINE_LENGTH)?;

        let mut all = line.char_indices().filter(|&(_, it)| is_space(it) || has_no_width(it));
        all.find_map(|(at, character)| {
            let before = line[..at].trim();
            let after = line[at..].trim();
            // Next to punctuation or at the end of the line, a special space stands where the syntax expects a normal
            // one, as after the colon in `image: nginx`.
            let separates = before.ends_with([':', '-', ',', '='])
                || after.is_empty()
                || after.starts_with([':', '=', '#']);

            let start = range.start + at;
            let is_in_place = (place.start()..=place.end()).contains(&start);
            let span = Span::new(place.source, start, start + character.len_utf8());
            // A byte order mark at the start of the file is valid.
            let is_byte_order_mark = (start, character) == (0, '\u{feff}');
            let is_in_indentation = before.is_empty();
            let explains =
                is_in_indentation || (is_in_place && (separates || has_no_width(character)));
            (explains && !is_byte_order_mark).then_some(Self { span, character })
        })
    }

    /// Returns advice on how to fix the character.
    pub fn help(self) -> String {
        let code = u32::from(self.character);
        if is_space(self.character) {
            format!("replace each U+{code:04X} with a normal space")
        } else {
            format!("remove each U+{code:04X}")
        }
    }
}

impl fmt::Display for InvisibleCharacter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = match self.character {
            '\u{a0}' | '\u{202f}' => "a no-break space",
            it if is_space(it) => "a special space",
            _ => "an invisible character",
        };
        write!(f, "{name} (U+{:04X})", u32::from(self.character))
    }
}

/// Points an error to the invisible character that causes it, if there is one, and returns it. The
/// original help and fix are dropped, because they would remove a correct key or keep the character.
pub fn explain(error: &mut Finding, sources: &Sources) -> Option<InvisibleCharacter> {
    let invisible = InvisibleCharacter::at(sources, error.span)?;
    error.related(invisible.span, format!("this is {invisible}")).help(invisible.help());
    error.fix = None;
    Some(invisible)
}

fn is_space(character: char) -> bool {
    matches!(character, '\u{a0}' | '\u{2000}'..='\u{200a}' | '\u{202f}' | '\u{205f}' | '\u{3000}')
}

/// Whether a character is invisible. Joiners are excluded, because emoji and some scripts need
/// them.
pub(crate) fn has_no_width(character: char) -> bool {
    matches!(character, '\u{ad}' | '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{2060}' | '\u{feff}')
}

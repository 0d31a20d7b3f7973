//! The reasons why a template is not read to its end, and Docker's messages for them.

use crate::stack::refused::{TemplateFault, TemplateFaultKind};
use crate::value::quote::quote;
use crate::value::template::word::{Class, Flaw, Word};

/// The reason why reading stopped. Offsets are in bytes from the start of the template.
pub(super) enum Stop {
    /// The words are in an order that has no meaning.
    Syntax {
        at: usize,
        message: String,
    },
    UnknownFunction {
        at: usize,
        name: String,
    },
    /// A word is invalid in itself.
    Invalid {
        at: usize,
        flaw: Flaw,
        text: String,
    },
}

impl Stop {
    pub(super) fn syntax(word: &Word, message: impl Into<String>) -> Self {
        Self::Syntax { at: word.at, message: message.into() }
    }

    /// Refuses a word that cannot stand in `context`, which is Docker's name for the construct.
    pub(super) fn unexpected(word: &Word, context: &str) -> Self {
        let Word { class, at, text } = *word;
        let shown = match class {
            Class::Invalid(flaw) => return Self::Invalid { at, flaw, text: text.to_owned() },
            Class::Keyword | Class::Dot | Class::Nil => format!("<{text}>"),
            _ if text.len() > 10 => quote(&text.chars().take(10).collect::<String>()) + "...",
            _ => quote(text),
        };
        Self::syntax(word, format!("unexpected {shown} in {context}"))
    }

    /// Returns Docker's error. The latest action starts at the offset `action`.
    pub(super) fn fault(self, template: &str, action: usize) -> TemplateFault {
        let line = |at: usize| 1 + template[..at].matches('\n').count();
        let (at, kind, message) = match self {
            Self::Syntax { at, message } => (at, TemplateFaultKind::Syntax, message),
            Self::UnknownFunction { at, name } => {
                let message = format!("function {} not defined", quote(&name));
                (at, TemplateFaultKind::UnknownFunction, message)
            }
            Self::Invalid { at, flaw, text } => {
                let origin = match (line(action), flaw) {
                    (first, _) if first == line(at) => String::new(),
                    (first, Flaw::OpenAction) => format!(" started at expansion:{first}"),
                    (first, _) => format!(" in action started at expansion:{first}"),
                };
                (at, TemplateFaultKind::Syntax, describe(flaw, &text) + &origin)
            }
        };

        TemplateFault::new(kind, format!("template: expansion:{}: {message}", line(at)))
    }
}

fn describe(flaw: Flaw, text: &str) -> String {
    let fixed = match flaw {
        Flaw::AfterName(c) => return format!("bad character {}", code_point(c)),
        Flaw::Character(c) => {
            return format!("unrecognized character in action: {}", code_point(c));
        }
        Flaw::Number => return format!("bad number syntax: {}", quote(text)),
        Flaw::LoneColon => "expected :=",
        Flaw::OpenQuote('"') => "unterminated quoted string",
        Flaw::OpenQuote('`') => "unterminated raw quoted string",
        Flaw::OpenQuote(_) => "unterminated character constant",
        Flaw::OpenParenthesis => "unclosed left paren",
        Flaw::ExtraParenthesis => "unexpected right paren",
        Flaw::OpenComment => "unclosed comment",
        Flaw::AfterComment => "comment ends before closing delimiter",
        Flaw::OpenAction => "unclosed action",
    };
    fixed.to_owned()
}

/// Formats a character as in `U+002A '*'`. A control character has only its number.
fn code_point(c: char) -> String {
    let shown = if c.is_control() { String::new() } else { format!(" '{c}'") };
    format!("U+{:04X}{shown}", u32::from(c))
}

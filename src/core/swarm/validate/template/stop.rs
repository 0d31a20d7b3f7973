//! The reasons why a template is not read to its end, and Docker's messages for them.

use crate::stack::refused::{TemplateFault, TemplateFaultKind};
use crate::value::quote::go_quote;
use crate::value::template::word::{TemplateWord, TemplateWordError, TemplateWordKind};

/// The reason why reading stopped. Offsets are in bytes from the start of the template.
pub(super) enum TemplateStop {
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
        flaw: TemplateWordError,
        text: String,
    },
}

impl TemplateStop {
    pub(super) fn syntax(word: &TemplateWord, message: impl Into<String>) -> Self {
        Self::Syntax { at: word.at, message: message.into() }
    }

    /// Refuses a word that cannot stand in `context`, which is Docker's name for the construct.
    pub(super) fn unexpected(word: &TemplateWord, context: &str) -> Self {
        let TemplateWord { class, at, text } = *word;
        let shown = match class {
            TemplateWordKind::Invalid(flaw) => {
                return Self::Invalid { at, flaw, text: text.to_owned() };
            }
            TemplateWordKind::Keyword | TemplateWordKind::Dot | TemplateWordKind::Nil => {
                format!("<{text}>")
            }
            _ if text.len() > 10 => go_quote(&text.chars().take(10).collect::<String>()) + "...",
            _ => go_quote(text),
        };
        Self::syntax(word, format!("unexpected {shown} in {context}"))
    }

    /// Returns Docker's error for a `template` that can't be parsed. `action` is the offset of the latest `{{ }}` that
    /// is not a comment, and `expansion` is the name that Swarm gives every template.
    pub(super) fn fault(self, template: &str, action: usize) -> TemplateFault {
        let line = |at: usize| 1 + template[..at].matches('\n').count();
        let (at, kind, message) = match self {
            Self::Syntax { at, message } => (at, TemplateFaultKind::Syntax, message),
            Self::UnknownFunction { at, name } => {
                let message = format!("function {} not defined", go_quote(&name));
                (at, TemplateFaultKind::UnknownFunction, message)
            }
            Self::Invalid { at, flaw, text } => {
                // If an invalid token is on a later line than `action`, Go's message names both lines.
                let origin = match (line(action), flaw) {
                    (first, _) if first == line(at) => String::new(),
                    (first, TemplateWordError::OpenAction) => {
                        format!(" started at expansion:{first}")
                    }
                    (first, _) => format!(" in action started at expansion:{first}"),
                };
                (at, TemplateFaultKind::Syntax, describe(flaw, &text) + &origin)
            }
        };

        TemplateFault::new(kind, format!("template: expansion:{}: {message}", line(at)))
    }
}

/// Returns the message that Go's `text/template` has for the invalid token `text`.
fn describe(flaw: TemplateWordError, text: &str) -> String {
    let fixed = match flaw {
        TemplateWordError::AfterName(c) => return format!("bad character {}", code_point(c)),
        TemplateWordError::Character(c) => {
            return format!("unrecognized character in action: {}", code_point(c));
        }
        TemplateWordError::Number => return format!("bad number syntax: {}", go_quote(text)),
        TemplateWordError::LoneColon => "expected :=",
        TemplateWordError::OpenQuote('"') => "unterminated quoted string",
        TemplateWordError::OpenQuote('`') => "unterminated raw quoted string",
        TemplateWordError::OpenQuote(_) => "unterminated character constant",
        TemplateWordError::OpenParenthesis => "unclosed left paren",
        TemplateWordError::ExtraParenthesis => "unexpected right paren",
        TemplateWordError::OpenComment => "unclosed comment",
        TemplateWordError::AfterComment => "comment ends before closing delimiter",
        TemplateWordError::OpenAction => "unclosed action",
    };
    fixed.to_owned()
}

/// Formats a character as in `U+002A '*'`. A control character has only its number.
fn code_point(c: char) -> String {
    let shown = if c.is_control() { String::new() } else { format!(" '{c}'") };
    format!("U+{:04X}{shown}", u32::from(c))
}

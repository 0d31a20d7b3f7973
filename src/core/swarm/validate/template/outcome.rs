//! What an expression gives for the sample task, and Docker's messages if that is not a value.

use super::value::TemplateValue;
use crate::stack::refused::{TemplateFault, TemplateFaultKind, TemplateMisuse};
use crate::value::quote::go_quote;
use crate::value::template::word::{TemplateWord, TemplateWordKind};

/// The result of an expression. A problem counts only if the expressions around it use the result.
#[derive(Clone)]
pub(super) struct ExpressionResult<'w> {
    pub(super) value: Result<TemplateValue, ExpressionError<'w>>,
    /// The last part of the expression that Docker looks at. It reports a problem there, even one
    /// that arises further out.
    pub(super) place: ActionLocation<'w>,
}

/// The part of an action that a message points to.
#[derive(Clone, Copy)]
pub(super) struct ActionLocation<'w> {
    /// The byte offset in the template.
    pub(super) at: usize,
    pub(super) words: &'w [TemplateWord<'w>],
}

/// The reason why an expression has no value.
#[derive(Clone)]
pub(super) enum ExpressionError<'w> {
    /// The Go type `of` has no such field.
    NoField { name: &'w str, of: &'static str },
    /// There is no label with this name.
    NoKey(&'w str),
    /// A function gets too few or too many arguments. With `more`, it takes more than `least`.
    Count { name: &'w str, least: usize, more: bool, given: usize },
    /// These words get arguments, but are not a function.
    NotFunction(&'w [TemplateWord<'w>]),
    /// The field with this name gets arguments.
    NotMethod(&'w str),
    /// `nil` is not an argument.
    Nil,
    /// A function or an action cannot work with its values. Holds Docker's message.
    Misuse(TemplateMisuse, String),
}

impl<'w> ExpressionResult<'w> {
    /// Looks up `fields` in the value, one after the other.
    pub(super) fn select(self, fields: &'w [TemplateWord<'w>]) -> Self {
        let select = |value| {
            fields.iter().try_fold(value, |it: TemplateValue, word| it.field(&word.text[1..]))
        };
        Self { value: self.value.and_then(select), ..self }
    }

    /// Returns the value of an expression in `template`, or the error with which Docker refuses it, such as for
    /// `{{.Node.Name}}`. The message has the format of Go's `text/template`, in which `expansion` is the name that
    /// Swarm gives every template.
    pub(super) fn report(self, template: &str) -> Result<TemplateValue, TemplateFault> {
        self.value.map_err(|problem| {
            let before = &template[..self.place.at];
            let line = 1 + before.matches('\n').count();
            let column = before.rsplit('\n').next().map_or(0, str::len);
            let misuse = if let ExpressionError::Misuse(it, _) = problem { Some(it) } else { None };
            let mut expression = spell(self.place.words);
            let problem = problem.describe();
            // For `{{template "x"}}`, Go quotes the whole action with its double braces.
            if misuse == Some(TemplateMisuse::UndefinedTemplate) {
                expression = format!("{{{{{expression}}}}}");
            }

            let message = format!(
                "template: expansion:{line}:{column}: executing \"expansion\" at <{expression}>: {problem}"
            );
            TemplateFault::new(TemplateFaultKind::NoValue { expression }, message).with_misuse(misuse)
        })
    }
}

impl ExpressionError<'_> {
    /// Returns the message that Go's `text/template` has for this error.
    fn describe(self) -> String {
        match self {
            Self::NoField { name, of } => format!("can't evaluate field {name} in type {of}"),
            Self::NoKey(name) => format!("map has no entry for key {}", go_quote(name)),
            Self::Count { name, least, more, given } => {
                let bound = if more { "at least " } else { "" };
                format!("wrong number of args for {name}: want {bound}{least} got {given}")
            }
            Self::NotFunction(words) => {
                format!("can't give argument to non-function {}", spell(words))
            }
            Self::NotMethod(name) => {
                format!("{name} has arguments but cannot be invoked as function")
            }
            Self::Misuse(_, message) => message,
            Self::Nil => "nil is not a command".to_owned(),
        }
    }
}

/// Formats the tokens of a template expression as Go quotes them in an error: with single spaces, and without a `|`
/// that ends a pipeline.
fn spell(words: &[TemplateWord]) -> String {
    use TemplateWordKind::{Assignment, Close, Comma, Open, Pipe};

    let mut text = String::new();
    for (index, word) in words.iter().enumerate() {
        if word.class == Pipe && words.get(index + 1).is_none_or(|it| it.class == Close) {
            continue;
        }

        let needs_space =
            words[..index].last().is_some_and(|last| match (last.class, word.class) {
                (Open, _) | (_, Close | Comma) => false,
                (Pipe | Assignment, _) => true,
                // A chain of fields such as `.Node.ID` has several tokens, but no spaces.
                _ => !last.is_followed_by_field(word),
            });
        text.extend([if needs_space { " " } else { "" }, word.text]);
    }
    text
}

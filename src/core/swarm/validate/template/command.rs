//! Combines the outcomes of terms into the outcome of a command.

use super::function;
use super::outcome::{ActionLocation, ExpressionError, ExpressionResult};
use super::scope::TemplateScope;
use super::value::TemplateValue;
use crate::value::template::word::{TemplateWord, TemplateWordKind};

/// A value or function with the fields that are attached to it.
pub(super) struct TemplateTerm<'w> {
    /// At least one word.
    pub(super) words: &'w [TemplateWord<'w>],
    /// The outcome if the term gets no arguments.
    pub(super) outcome: ExpressionResult<'w>,
}

impl TemplateTerm<'_> {
    /// Whether the term has no fields and takes no arguments.
    pub(super) fn is_literal(&self) -> bool {
        use TemplateWordKind::{Bool, Character, Dot, Nil, Number, Text};
        matches!(self.words[0].class, Bool | Character | Dot | Nil | Number | Text)
    }

    /// Whether the term is a function that evaluates all its arguments.
    pub(super) fn uses_arguments(&self) -> bool {
        matches!(self.words, [only] if only.class == TemplateWordKind::Function && function::is_eager(only.text))
    }
}

/// Returns the outcome of the command that consists of `head` and `arguments`.
///
/// `piped` is the value of the previous command. `before` is the place where that command ended, or
/// else the whole `pipeline`.
///
/// Only a function takes arguments: `len .Node.ID` is a call, but `.Node.ID 1` is an error. Places are tracked
/// because Go's messages quote the part of the template that it evaluated last.
pub(super) fn outcome<'w>(
    head: &TemplateTerm<'w>,
    arguments: &[TemplateTerm<'w>],
    piped: Option<&TemplateValue>,
    before: ActionLocation<'w>,
    pipeline: ActionLocation<'w>,
    scope: &mut TemplateScope,
) -> ExpressionResult<'w> {
    let is_alone = arguments.is_empty() && piped.is_none();
    let refuse = |problem, place| ExpressionResult { value: Err(problem), place };
    let ExpressionResult { value, place } = head.outcome.clone();

    match head.words {
        // Go accepts `nil` as an argument, but not as a command of its own.
        [only] if is_alone && only.class == TemplateWordKind::Nil => {
            refuse(ExpressionError::Nil, place)
        }
        _ if is_alone => ExpressionResult { value, place },
        [only] if only.class == TemplateWordKind::Function => {
            // Cut this command out of the pipeline, so that an error can quote the whole call.
            let end = arguments.last().and_then(|it| it.words.last()).unwrap_or(only).end();
            let word_index_at = |offset: usize| pipeline.words.partition_point(|it| it.at < offset);
            let command = ActionLocation {
                at: only.at,
                words: &pipeline.words[word_index_at(only.at)..word_index_at(end)],
            };
            call(only.text, command, arguments, piped, scope)
        }
        // A field with arguments would have to be a method. That can't be ruled out for an unknown value, and an
        // earlier error takes precedence.
        [.., last] if last.class == TemplateWordKind::Field => match value {
            Ok(TemplateValue::Unknown) | Err(_) => ExpressionResult { value, place },
            Ok(_) => refuse(ExpressionError::NotMethod(&last.text[1..]), place),
        },
        // A pipeline in parentheses.
        [_, inside @ .., _] => refuse(ExpressionError::NotFunction(inside), before),
        words => refuse(ExpressionError::NotFunction(words), place),
    }
}

/// Evaluates a call of the Go template function `name`, such as `printf "%s" .Node.ID`. `piped` is the value from
/// before a `|`, which becomes the last argument.
///
/// `command` is the location of the whole call. The result has a location too, because Go's errors quote the part
/// of the template that it evaluated last.
pub(super) fn call<'w>(
    name: &'w str,
    command: ActionLocation<'w>,
    arguments: &[TemplateTerm<'w>],
    piped: Option<&TemplateValue>,
    scope: &mut TemplateScope,
) -> ExpressionResult<'w> {
    let place = ActionLocation { words: &command.words[..1], ..command };
    let count = arguments.len() + usize::from(piped.is_some());
    if let Err(problem) = function::check_count(name, count) {
        return ExpressionResult { value: Err(problem), place };
    }

    // `and` stops at the first argument that may be false, and `or` at the first that may be true.
    let may_decide = |argument: &TemplateTerm| {
        let truth = argument.outcome.value.as_ref().ok().and_then(TemplateValue::truth);
        !function::is_eager(name) && truth != Some(name == "and")
    };
    let (evaluated, piped) = match arguments.iter().position(may_decide) {
        Some(last) => (&arguments[..=last], None),
        None => (arguments, piped),
    };
    if let Some(failed) = evaluated.iter().find(|it| it.outcome.value.is_err()) {
        return failed.outcome.clone();
    }

    let values: Vec<_> = evaluated.iter().flat_map(|it| &it.outcome.value).chain(piped).collect();
    let value = function::result(name, &values, scope);
    // A failed call is reported at the whole command. After a successful one, the place stays at the last
    // argument that was evaluated.
    let last_read = evaluated.last().map_or(place, |it| it.outcome.place);
    ExpressionResult { place: if value.is_ok() { last_read } else { command }, value }
}

//! Combines the outcomes of terms into the outcome of a command.

use super::function;
use super::outcome::{Outcome, Place, Problem};
use super::scope::Scope;
use super::value::Value;
use crate::value::template::word::{Class, Word};

/// A value or function with the fields that are attached to it.
pub(super) struct Term<'w> {
    /// At least one word.
    pub(super) words: &'w [Word<'w>],
    /// The outcome if the term gets no arguments.
    pub(super) outcome: Outcome<'w>,
}

impl Term<'_> {
    /// Whether the term has no fields and takes no arguments.
    pub(super) fn is_literal(&self) -> bool {
        use Class::{Bool, Character, Dot, Nil, Number, Text};
        matches!(self.words[0].class, Bool | Character | Dot | Nil | Number | Text)
    }

    /// Whether the term is a function that evaluates all its arguments.
    pub(super) fn uses_arguments(&self) -> bool {
        matches!(self.words, [only] if only.class == Class::Function && function::is_eager(only.text))
    }
}

/// Returns the outcome of the command that consists of `head` and `arguments`.
///
/// `piped` is the value of the previous command. `before` is the place where that command ended, or
/// else the whole `pipeline`.
pub(super) fn outcome<'w>(
    head: &Term<'w>,
    arguments: &[Term<'w>],
    piped: Option<&Value>,
    before: Place<'w>,
    pipeline: Place<'w>,
    scope: &mut Scope,
) -> Outcome<'w> {
    let is_alone = arguments.is_empty() && piped.is_none();
    let refuse = |problem, place| Outcome { value: Err(problem), place };
    let Outcome { value, place } = head.outcome.clone();
    match head.words {
        [only] if is_alone && only.class == Class::Nil => refuse(Problem::Nil, place),
        _ if is_alone => Outcome { value, place },
        [only] if only.class == Class::Function => {
            let end = arguments.last().and_then(|it| it.words.last()).unwrap_or(only).end();
            let index = |offset: usize| pipeline.words.partition_point(|it| it.at < offset);
            let command = Place { at: only.at, words: &pipeline.words[index(only.at)..index(end)] };
            call(only.text, command, arguments, piped, scope)
        }
        [.., last] if last.class == Class::Field => match value {
            Ok(Value::Unknown) | Err(_) => Outcome { value, place },
            Ok(_) => refuse(Problem::NotMethod(&last.text[1..]), place),
        },
        [_, inside @ .., _] => refuse(Problem::NotFunction(inside), before),
        words => refuse(Problem::NotFunction(words), place),
    }
}

/// Returns the outcome of the function `name`, with which `command` starts. `piped` is its last argument.
pub(super) fn call<'w>(
    name: &'w str,
    command: Place<'w>,
    arguments: &[Term<'w>],
    piped: Option<&Value>,
    scope: &mut Scope,
) -> Outcome<'w> {
    let place = Place { words: &command.words[..1], ..command };
    let count = arguments.len() + usize::from(piped.is_some());
    let start =
        Outcome { value: function::check_count(name, count).map(|()| Value::Unknown), place };
    // `and` and `or` go on only while the result is open.
    let may_decide = |it: &Term| {
        !function::is_eager(name)
            && it.outcome.value.as_ref().ok().and_then(Value::truth) != Some(name == "and")
    };
    let last = arguments.iter().position(may_decide);
    let (used, piped) = last.map_or((arguments, piped), |last| (&arguments[..=last], None));
    let outcomes = || std::iter::once(&start).chain(used.iter().map(|it| &it.outcome));
    outcomes().find(|it| it.value.is_err()).cloned().unwrap_or_else(|| {
        let values = used.iter().flat_map(|it| &it.outcome.value).chain(piped);
        let value = function::result(name, &values.collect::<Vec<_>>(), scope);
        let place = outcomes().last().filter(|_| value.is_ok()).map_or(command, |it| it.place);
        Outcome { value, place }
    })
}

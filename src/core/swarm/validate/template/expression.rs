//! Reads a pipeline and finds its outcome, in one pass and without recursion.
//!
//! ```text
//! pipeline = [ variable [ "," variable ] ( "=" | ":=" ) ] command { "|" command } [ "|" ]
//! command  = term { blank term }
//! term     = literal | ( field | variable | function | "(" pipeline ")" ) { field }
//! ```

use super::command::{self, Term};
use super::outcome::{Outcome, Place};
use super::scope::Scope;
use super::stop::Stop;
use super::value::Value;
use super::{function, literal};
use crate::value::quote::quote;
use crate::value::template::word::{Class, Word};

/// The most parentheses that can be open at once. Engines before 29 may accept more.
const MAX_PARENTHESES: usize = 10_000;

/// Reads the pipeline that reaches to the end of an action.
///
/// `context` is Docker's name for the construct that has the pipeline. The variables that it declares
/// are added to `scope`.
pub(super) fn read<'w, 'a>(
    mut words: &'w [Word<'a>],
    context: &'a str,
    scope: &mut Scope<'a>,
) -> Result<Outcome<'w>, Stop> {
    let mut draft = Draft::start(&mut words, context, true, scope)?;
    // The pipelines around `draft`, each with the words from the `(` that interrupted it.
    let mut outer: Vec<(Draft, &[Word])> = Vec::new();
    loop {
        let rest = words;
        let term = take_term(&mut words);
        // An action ends with `}}` or an invalid word, and both leave the loop.
        let word = &term[0];
        let fields = &term[1..];
        // Two terms need a space between them.
        let is_apart = draft.last_word().is_none_or(|it| it.end() < word.at);

        match word.class {
            Class::End => return draft.finish(rest, scope),
            Class::Pipe if !draft.terms.is_empty() => draft.end_command(),
            Class::Open if is_apart && outer.len() == MAX_PARENTHESES => {
                return Err(Stop::syntax(word, "max expression depth exceeded"));
            }
            Class::Open if is_apart => {
                let is_used = draft.is_used && draft.terms.first().is_none_or(Term::uses_arguments);
                let inner = Draft::start(&mut words, "parenthesized pipeline", is_used, scope)?;
                outer.push((std::mem::replace(&mut draft, inner), rest));
            }
            Class::Close => {
                let (around, open) = outer.pop().ok_or_else(|| draft.unexpected(word))?;
                let inner = std::mem::replace(&mut draft, around).finish(rest, scope)?;
                // The inner pipeline becomes one term of the outer one, as in `(.Node).ID`.
                let term = Term { words: before(open, words), outcome: inner.select(fields) };
                draft.terms.push(term);
            }
            _ => {
                let term = if is_apart { simple_term(term, scope)? } else { None };
                draft.terms.push(term.ok_or_else(|| draft.unexpected(word))?);
            }
        }
    }
}

/// Removes the first word, and the fields that are attached to it if it ends a value.
fn take_term<'w, 'a>(words: &mut &'w [Word<'a>]) -> &'w [Word<'a>] {
    let joins = |left: &Word, right: &Word| {
        !matches!(left.class, Class::Open | Class::Pipe) && left.is_followed_by_field(right)
    };
    let term = words.chunk_by(joins).next().unwrap_or_default();
    *words = &words[term.len()..];
    term
}

/// Returns `words` without their end `rest`.
fn before<'w, 'a>(words: &'w [Word<'a>], rest: &[Word]) -> &'w [Word<'a>] {
    &words[..words.len() - rest.len()]
}

/// A pipeline whose end has not been reached.
struct Draft<'w, 'a> {
    context: &'a str,
    /// The words from the start of the pipeline to the end of the action.
    words: &'w [Word<'a>],
    /// The variables that get the result, with the punctuation after each.
    declaration: &'w [Word<'a>],
    /// Whether it is certain that the pipelines around this one evaluate it.
    is_used: bool,
    commands: Vec<Vec<Term<'w>>>,
    /// The terms of the last command.
    terms: Vec<Term<'w>>,
}

impl<'w, 'a> Draft<'w, 'a> {
    /// Starts a pipeline, and removes the declaration of its variables from `rest`.
    fn start(
        rest: &mut &'w [Word<'a>],
        context: &'a str,
        is_used: bool,
        scope: &mut Scope<'a>,
    ) -> Result<Self, Stop> {
        let words = *rest;
        let (declaration, pipeline) = words.split_at(declaration_length(words, context)?);
        *rest = pipeline;

        // Variables alternate with `,` or the assignment sign.
        for variable in declaration.iter().step_by(2) {
            scope.names.declare(variable.text, ());
        }
        Ok(Self { context, words, declaration, is_used, commands: Vec::new(), terms: Vec::new() })
    }

    /// Returns the last word of the last command, unless that has ended.
    fn last_word(&self) -> Option<&Word<'w>> {
        self.terms.last()?.words.last()
    }

    fn end_command(&mut self) {
        if !self.terms.is_empty() {
            self.commands.push(std::mem::take(&mut self.terms));
        }
    }

    /// Ends the pipeline before the words `rest`. Fails if it is empty, or passes a value to a
    /// literal.
    fn finish(mut self, rest: &[Word], scope: &mut Scope<'a>) -> Result<Outcome<'w>, Stop> {
        self.end_command();
        let Some((first, later)) = self.commands.split_first() else {
            return Err(Stop::syntax(&rest[0], format!("missing value for {}", self.context)));
        };
        if let Some(index) = later.iter().position(|it| it[0].is_literal()) {
            // Stages count from 1, and `later` starts with the second.
            let message = format!("non executable command in pipeline stage {}", index + 2);
            return Err(Stop::syntax(&rest[0], message));
        }

        // Each command gets the result of the one before it, until one fails.
        let whole = Place { at: self.words[0].at, words: before(self.words, rest) };
        let mut outcome = command::outcome(&first[0], &first[1..], None, whole, whole, scope);
        for terms in later {
            let Ok(piped) = &outcome.value else { break };
            outcome =
                command::outcome(&terms[0], &terms[1..], Some(piped), outcome.place, whole, scope);
        }
        self.store_variables(&outcome, scope);
        Ok(outcome)
    }

    /// Gives the variables of the declaration the pipeline's value, if it is certain to be evaluated.
    fn store_variables(&self, outcome: &Outcome, scope: &mut Scope<'a>) {
        let assigns = self.declaration.last().is_some_and(|it| it.text == "=");
        for variable in self.declaration.iter().step_by(2) {
            let value = match &outcome.value {
                Ok(value) if self.is_used => value.clone(),
                _ => Value::Unknown,
            };
            scope.store(variable.text, value, assigns);
        }
    }

    fn unexpected(&self, word: &Word) -> Stop {
        Stop::unexpected(word, if self.terms.is_empty() { self.context } else { "operand" })
    }
}

/// Returns the number of words in a leading `$a :=` or `$a, $b :=`. Only `range` may declare two variables.
fn declaration_length(words: &[Word], context: &str) -> Result<usize, Stop> {
    use Class::{Assignment, Comma, End, Variable};

    let too_many = |comma| Stop::syntax(comma, format!("too many declarations in {context}"));
    let class = |index: usize| words.get(index).map_or(End, |it| it.class);
    match [0, 1, 2, 3].map(class) {
        [Variable, Comma, ..] if context != "range" => Err(too_many(&words[1])),
        [Variable, Comma, Variable, Comma] => Err(too_many(&words[3])),
        [Variable, Comma, Variable, Assignment] => Ok(4),
        [Variable, Assignment, ..] | [Variable, Comma, Variable | End, _] => Ok(2),
        [Variable, Comma, ..] => {
            Err(Stop::syntax(&words[1], "range can only initialize variables"))
        }
        _ => Ok(0),
    }
}

/// Returns the term of a word and its fields, or `None` if the word is not a value. Fails for an
/// undefined name or an invalid literal.
fn simple_term<'w>(words: &'w [Word<'w>], scope: &mut Scope) -> Result<Option<Term<'w>>, Stop> {
    let word = &words[0];
    let fields = &words[1..];
    let Word { class, at, text } = *word;
    let refuse = |message: String| Stop::syntax(word, message);
    // Docker locates a term with fields at the first of them.
    let place = Place { at: fields.first().map_or(at, |it| it.at), words };
    let known = |value: Option<&Value>| Outcome {
        value: Ok(value.cloned().unwrap_or(Value::Unknown)),
        place,
    };

    let outcome = match class {
        Class::Nil => known(None),
        Class::Bool => known(Some(&Value::Bool(text == "true"))),
        Class::Dot => known(scope.branch.dot.as_ref()),
        Class::Field => known(scope.branch.dot.as_ref()).select(&words[..1]),
        Class::Variable if scope.names.get(text).is_some() => known(scope.values.get(text)),
        Class::Variable => return Err(refuse(format!("undefined variable {}", quote(text)))),
        Class::Function if function::exists(text) => {
            command::call(text, Place { at, words: &words[..1] }, &[], None, scope)
        }
        Class::Function => return Err(Stop::UnknownFunction { at, name: text.to_owned() }),
        Class::Number => {
            literal::check_number(text).map_err(refuse)?;
            // Other spellings, such as the octal `010`, stay unknown.
            let decimal = text.parse::<i64>().ok().filter(|it| it.to_string() == text);
            known(decimal.map(Value::Integer).as_ref())
        }
        Class::Character => literal::check_character(text).map(|()| known(None)).map_err(refuse)?,
        Class::Text => match literal::unquote(text) {
            Some(content) => known(Some(&Value::Text(content.into()))),
            None => return Err(refuse("invalid syntax".to_owned())),
        },
        _ => return Ok(None),
    };

    let term = Term { words, outcome: outcome.select(fields) };
    if term.is_literal()
        && let Some(last) = fields.last()
    {
        return Err(Stop::syntax(last, format!("unexpected . after term {}", quote(text))));
    }
    Ok(Some(term))
}

//! Reads a pipeline and finds its outcome, in one pass and without recursion.
//!
//! ```text
//! pipeline = [ variable [ "," variable ] ( "=" | ":=" ) ] command { "|" command } [ "|" ]
//! command  = term { blank term }
//! term     = literal | ( field | variable | function | "(" pipeline ")" ) { field }
//! ```

use super::command::{self, TemplateTerm};
use super::outcome::{ActionLocation, ExpressionResult};
use super::scope::TemplateScope;
use super::stop::TemplateStop;
use super::value::TemplateValue;
use super::{function, literal};
use crate::value::quote::go_quote;
use crate::value::template::word::{TemplateWord, TemplateWordKind};

/// The most parentheses that can be open at once. Engines before 29 may accept more.
const MAX_PARENTHESES: usize = 10_000;

/// Reads the pipeline that reaches to the end of an action.
///
/// `context` is Docker's name for the construct that has the pipeline. The variables that it declares
/// are added to `scope`.
///
/// A pipeline such as `.Node.ID | printf "%s"` is collected in `draft`, term by term. A `(` suspends it and
/// starts another, on an explicit stack, so that deep nesting can't overflow the call stack.
pub(super) fn read<'w, 'a>(
    mut words: &'w [TemplateWord<'a>],
    context: &'a str,
    scope: &mut TemplateScope<'a>,
) -> Result<ExpressionResult<'w>, TemplateStop> {
    let mut draft = Draft::start(&mut words, context, true, scope)?;
    // The pipelines around `draft`, each with the words from the `(` that interrupted it.
    let mut outer: Vec<(Draft, &[TemplateWord])> = Vec::new();
    loop {
        let rest = words;
        let term = take_term(&mut words);
        // An action ends with `}}` or an invalid word, and both leave the loop.
        let word = &term[0];
        let fields = &term[1..];
        // Two terms need a space between them.
        let is_apart = draft.last_word().is_none_or(|it| it.end() < word.at);

        match word.class {
            TemplateWordKind::End => return draft.finish(rest, scope),
            TemplateWordKind::Pipe if !draft.terms.is_empty() => draft.end_command(),
            TemplateWordKind::Open if is_apart && outer.len() == MAX_PARENTHESES => {
                return Err(TemplateStop::syntax(word, "max expression depth exceeded"));
            }
            TemplateWordKind::Open if is_apart => {
                // Whether the inner pipeline is certain to be evaluated, so that its assignments count. That is not so
                // for an argument of `and` or `or`, which may stop before it.
                let is_used =
                    draft.is_used && draft.terms.first().is_none_or(TemplateTerm::uses_arguments);
                let inner = Draft::start(&mut words, "parenthesized pipeline", is_used, scope)?;
                outer.push((std::mem::replace(&mut draft, inner), rest));
            }
            TemplateWordKind::Close => {
                let (around, open) = outer.pop().ok_or_else(|| draft.unexpected(word))?;
                let inner = std::mem::replace(&mut draft, around).finish(rest, scope)?;
                // The inner pipeline becomes one term of the outer one, as in `(.Node).ID`.
                let term =
                    TemplateTerm { words: before(open, words), outcome: inner.select(fields) };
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
fn take_term<'w, 'a>(words: &mut &'w [TemplateWord<'a>]) -> &'w [TemplateWord<'a>] {
    let joins = |left: &TemplateWord, right: &TemplateWord| {
        !matches!(left.class, TemplateWordKind::Open | TemplateWordKind::Pipe)
            && left.is_followed_by_field(right)
    };
    let term = words.chunk_by(joins).next().unwrap_or_default();
    *words = &words[term.len()..];
    term
}

/// Returns `words` without their end `rest`.
fn before<'w, 'a>(words: &'w [TemplateWord<'a>], rest: &[TemplateWord]) -> &'w [TemplateWord<'a>] {
    &words[..words.len() - rest.len()]
}

/// A pipeline whose end has not been reached.
struct Draft<'w, 'a> {
    context: &'a str,
    /// The words from the start of the pipeline to the end of the action.
    words: &'w [TemplateWord<'a>],
    /// The variables that get the result, with the punctuation after each.
    declaration: &'w [TemplateWord<'a>],
    /// Whether it is certain that the pipelines around this one evaluate it.
    is_used: bool,
    commands: Vec<Vec<TemplateTerm<'w>>>,
    /// The terms of the last command.
    terms: Vec<TemplateTerm<'w>>,
}

impl<'w, 'a> Draft<'w, 'a> {
    /// Starts to read a pipeline of a Go template. If the words in `rest` begin with a declaration such as `$a :=`,
    /// removes it and adds its variables to `scope`.
    ///
    /// `context` names the construct that has the pipeline, such as `if`. `is_used` says that the pipelines around this
    /// one are certain to evaluate it.
    fn start(
        rest: &mut &'w [TemplateWord<'a>],
        context: &'a str,
        is_used: bool,
        scope: &mut TemplateScope<'a>,
    ) -> Result<Self, TemplateStop> {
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
    fn last_word(&self) -> Option<&TemplateWord<'w>> {
        self.terms.last()?.words.last()
    }

    fn end_command(&mut self) {
        if !self.terms.is_empty() {
            self.commands.push(std::mem::take(&mut self.terms));
        }
    }

    /// Ends a pipeline of a Go template, such as `.Node.ID | printf "%s"`, and evaluates its commands from left to
    /// right. `rest` has the words after it, starting with `}}` or `)`.
    ///
    /// An empty pipeline, or one that pipes into a literal, is a syntax error. An error during evaluation is a part
    /// of the result instead, because it counts only if the value is used.
    fn finish(
        mut self,
        rest: &[TemplateWord],
        scope: &mut TemplateScope<'a>,
    ) -> Result<ExpressionResult<'w>, TemplateStop> {
        self.end_command();
        let Some((first, later)) = self.commands.split_first() else {
            return Err(TemplateStop::syntax(
                &rest[0],
                format!("missing value for {}", self.context),
            ));
        };
        if let Some(index) = later.iter().position(|it| it[0].is_literal()) {
            // Stages count from 1, and `later` starts with the second.
            let message = format!("non executable command in pipeline stage {}", index + 2);
            return Err(TemplateStop::syntax(&rest[0], message));
        }

        // Each command gets the result of the one before it, until one fails.
        let whole = ActionLocation { at: self.words[0].at, words: before(self.words, rest) };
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
    fn store_variables(&self, outcome: &ExpressionResult, scope: &mut TemplateScope<'a>) {
        let assigns = self.declaration.last().is_some_and(|it| it.text == "=");
        for variable in self.declaration.iter().step_by(2) {
            let value = match &outcome.value {
                Ok(value) if self.is_used => value.clone(),
                _ => TemplateValue::Unknown,
            };
            scope.store(variable.text, value, assigns);
        }
    }

    fn unexpected(&self, word: &TemplateWord) -> TemplateStop {
        TemplateStop::unexpected(word, if self.terms.is_empty() { self.context } else { "operand" })
    }
}

/// Returns the number of words in the `$a :=`, `$a =` or `$a, $b :=` with which a pipeline of a Go template starts, or
/// 0 if there is none. `context` names the construct that has the pipeline. Only `range` may declare two variables.
fn declaration_length(words: &[TemplateWord], context: &str) -> Result<usize, TemplateStop> {
    use TemplateWordKind::{Assignment, Comma, End, Variable};

    let too_many =
        |comma| TemplateStop::syntax(comma, format!("too many declarations in {context}"));
    let class = |index: usize| words.get(index).map_or(End, |it| it.class);
    match [0, 1, 2, 3].map(class) {
        [Variable, Comma, ..] if context != "range" => Err(too_many(&words[1])),
        [Variable, Comma, Variable, Comma] => Err(too_many(&words[3])),
        [Variable, Comma, Variable, Assignment] => Ok(4),
        // In `range $a, $b` without `:=`, only `$a,` is the declaration, and the rest is read as the pipeline.
        [Variable, Assignment, ..] | [Variable, Comma, Variable | End, _] => Ok(2),
        [Variable, Comma, ..] => {
            Err(TemplateStop::syntax(&words[1], "range can only initialize variables"))
        }
        _ => Ok(0),
    }
}

/// Evaluates one operand of a Go template, such as `.Node.ID`, `$name` or `"text"`. `words` has its first word, and
/// the fields that are attached to it.
///
/// Returns `None` if the word can't start an operand, and a syntax error for an undefined name or an invalid
/// literal. A value that is not modeled is `Unknown`, which is accepted.
fn simple_term<'w>(
    words: &'w [TemplateWord<'w>],
    scope: &mut TemplateScope,
) -> Result<Option<TemplateTerm<'w>>, TemplateStop> {
    let word = &words[0];
    let fields = &words[1..];
    let TemplateWord { class, at, text } = *word;
    let refuse = |message: String| TemplateStop::syntax(word, message);
    // Docker locates a term with fields at the first of them.
    let place = ActionLocation { at: fields.first().map_or(at, |it| it.at), words };
    let with_value = |value: Option<&TemplateValue>| ExpressionResult {
        value: Ok(value.cloned().unwrap_or(TemplateValue::Unknown)),
        place,
    };

    let outcome = match class {
        TemplateWordKind::Nil => with_value(None),
        TemplateWordKind::Bool => with_value(Some(&TemplateValue::Bool(text == "true"))),
        TemplateWordKind::Dot => with_value(scope.branch.dot.as_ref()),
        TemplateWordKind::Field => with_value(scope.branch.dot.as_ref()).select(&words[..1]),
        TemplateWordKind::Variable if scope.names.get(text).is_some() => {
            with_value(scope.values.get(text))
        }
        TemplateWordKind::Variable => {
            return Err(refuse(format!("undefined variable {}", go_quote(text))));
        }
        // Call it without arguments for now. If some follow, `command::outcome` calls it again.
        TemplateWordKind::Function if function::exists(text) => {
            command::call(text, ActionLocation { at, words: &words[..1] }, &[], None, scope)
        }
        TemplateWordKind::Function => {
            return Err(TemplateStop::UnknownFunction { at, name: text.to_owned() });
        }
        TemplateWordKind::Number => {
            literal::check_number(text).map_err(refuse)?;
            // Other spellings, such as the octal `010`, stay unknown.
            let decimal = text.parse::<i64>().ok().filter(|it| it.to_string() == text);
            with_value(decimal.map(TemplateValue::Integer).as_ref())
        }
        TemplateWordKind::Character => {
            literal::check_character(text).map(|()| with_value(None)).map_err(refuse)?
        }
        TemplateWordKind::Text => match literal::unquote(text) {
            Some(content) => with_value(Some(&TemplateValue::Text(content.into()))),
            None => return Err(refuse("invalid syntax".to_owned())),
        },
        _ => return Ok(None),
    };

    let term = TemplateTerm { words, outcome: outcome.select(fields) };
    // A literal has no fields, so `"a".Name` is a syntax error.
    if term.is_literal()
        && let Some(last) = fields.last()
    {
        return Err(TemplateStop::syntax(
            last,
            format!("unexpected . after term {}", go_quote(text)),
        ));
    }
    Ok(Some(term))
}

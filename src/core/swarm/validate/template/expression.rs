//! Builds a pipeline from the words of an action, in one pass and without recursion.
//!
//! ```text
//! pipeline = [ variable [ "," variable ] ( "=" | ":=" ) ] command { "|" command } [ "|" ]
//! command  = term { blank term }
//! term     = literal | ( field | variable | function | "(" pipeline ")" ) { field }
//! ```

use super::node::{Command, Operand, OperandKind, Pipeline};
use super::scope::{Scope, check_depth};
use super::stop::Stop;
use super::{function, literal};
use crate::value::quote::quote;
use crate::value::template::word::{Class, Word};

/// Reads the pipeline that reaches to the end of an action.
///
/// `context` is Docker's name for the construct that has the pipeline, and `depth` is the number of
/// blocks around it. The variables that it declares are added to `scope`.
pub(super) fn read<'a>(
    mut words: &[Word<'a>],
    context: &'a str,
    scope: &mut Scope<'a>,
    depth: usize,
) -> Result<Pipeline, Stop> {
    let mut draft = Draft::start(&mut words, context, scope)?;
    // The pipelines around `draft`, each with the offset of the `(` that interrupted it.
    let mut outer: Vec<(Draft, usize)> = Vec::new();
    while let Some((word, fields)) = take_term(&mut words) {
        let end = fields.last().unwrap_or(word).end();
        let is_apart = draft.operands.is_empty() || draft.end < word.at;
        match word.class {
            Class::End => return draft.finish(word),
            Class::Pipe if !draft.operands.is_empty() => draft.end_command(),
            Class::Open if is_apart => {
                check_depth(depth + outer.len())?;
                let inner = Draft::start(&mut words, "parenthesized pipeline", scope)?;
                outer.push((std::mem::replace(&mut draft, inner), word.at));
            }
            Class::Close => {
                let (around, at) = outer.pop().ok_or_else(|| draft.unexpected(word))?;
                let inner = std::mem::replace(&mut draft, around).finish(word)?;
                draft.push(Operand { at, what: OperandKind::Pipeline(inner) }, fields, end)?;
            }
            _ => {
                let what = if is_apart { value(word, scope)? } else { None };
                let what = what.ok_or_else(|| draft.unexpected(word))?;
                draft.push(Operand { at: word.at, what }, fields, end)?;
            }
        }
    }
    // An action ends with `}}` or an invalid word, and both leave the loop.
    Err(Stop::TooComplex)
}

/// Removes the first word, and the fields that are attached to it if it ends a value.
fn take_term<'w, 'a>(words: &mut &'w [Word<'a>]) -> Option<(&'w Word<'a>, &'w [Word<'a>])> {
    let joins = |left: &Word, right: &Word| {
        !matches!(left.class, Class::Open | Class::Pipe) && left.is_followed_by_field(right)
    };
    let term = words.chunk_by(joins).next()?;
    *words = &words[term.len()..];
    term.split_first()
}

/// A pipeline whose end has not been reached.
struct Draft<'a> {
    context: &'a str,
    pipeline: Pipeline,
    /// The operands of the last command.
    operands: Vec<Operand>,
    /// The byte offset after the last operand.
    end: usize,
}

impl<'a> Draft<'a> {
    /// Starts a pipeline, and removes the declaration of its variables from `words`.
    fn start(
        words: &mut &[Word<'a>],
        context: &'a str,
        scope: &mut Scope<'a>,
    ) -> Result<Self, Stop> {
        use Class::{Assignment, Comma, End, Variable};

        let mut pipeline =
            Pipeline { at: words.first().map_or(0, |it| it.at), ..Pipeline::default() };
        let too_many = |comma| Stop::syntax(comma, format!("too many declarations in {context}"));
        let class = |index: usize| words.get(index).map_or(End, |it| it.class);
        let length = match [0, 1, 2, 3].map(class) {
            [Variable, Comma, ..] if context != "range" => return Err(too_many(&words[1])),
            [Variable, Comma, Variable, Comma] => return Err(too_many(&words[3])),
            [Variable, Comma, Variable, Assignment] => 4,
            [Variable, Assignment, ..] | [Variable, Comma, Variable | End, _] => 2,
            [Variable, Comma, ..] => {
                return Err(Stop::syntax(&words[1], "range can only initialize variables"));
            }
            _ => 0,
        };
        let (declaration, rest) = words.split_at(length);
        *words = rest;
        pipeline.assigns = declaration.last().is_some_and(|it| it.text == "=");
        for variable in declaration.iter().step_by(2) {
            scope.declare(variable.text)?;
            pipeline.variables.push(variable.text.to_owned());
        }
        Ok(Self { context, pipeline, operands: Vec::new(), end: 0 })
    }

    /// Adds an operand with the `fields` that follow it, up to the byte offset `end`.
    fn push(&mut self, operand: Operand, fields: &[Word], end: usize) -> Result<(), Stop> {
        self.operands.push(with_fields(operand, fields)?);
        self.end = end;
        Ok(())
    }

    fn end_command(&mut self) {
        if !self.operands.is_empty() {
            self.pipeline.commands.push(Command(std::mem::take(&mut self.operands)));
        }
    }

    /// Ends the pipeline at the word `last`. Fails if it is empty, or passes a value to a literal.
    fn finish(mut self, last: &Word) -> Result<Pipeline, Stop> {
        self.end_command();
        let Some((_, later)) = self.pipeline.commands.split_first() else {
            return Err(Stop::syntax(last, format!("missing value for {}", self.context)));
        };
        match later.iter().position(|it| it.0.first().is_some_and(is_literal)) {
            Some(index) => {
                let message = format!("non executable command in pipeline stage {}", index + 2);
                Err(Stop::syntax(last, message))
            }
            None => Ok(self.pipeline),
        }
    }

    fn unexpected(&self, word: &Word) -> Stop {
        Stop::unexpected(word, if self.operands.is_empty() { self.context } else { "operand" })
    }
}

/// Whether the operand has no fields and takes no arguments.
fn is_literal(operand: &Operand) -> bool {
    use OperandKind::{Bool, Dot, Nil, Number, Text};
    matches!(operand.what, Dot | Nil | Bool(_) | Number(_) | Text(..))
}

/// Returns what a word stands for, or `None` if it is not a value. Fails for an undefined name or
/// an invalid literal.
fn value(word: &Word, scope: &Scope) -> Result<Option<OperandKind>, Stop> {
    let text = word.text.to_owned();
    let refuse = |message: String| Err(Stop::syntax(word, message));
    let is_one_character = || literal::unquote(&text).is_some_and(|it| it.chars().count() == 1);
    Ok(Some(match word.class {
        Class::Dot => OperandKind::Dot,
        Class::Nil => OperandKind::Nil,
        Class::Bool => OperandKind::Bool(text),
        Class::Field => OperandKind::Field(vec![text[1..].to_owned()]),
        Class::Variable if scope.has(&text) => OperandKind::Variable(vec![text]),
        Class::Variable => return refuse(format!("undefined variable {}", quote(&text))),
        Class::Function if function::exists(&text) => OperandKind::Function(text),
        Class::Function => return Err(Stop::UnknownFunction { at: word.at, name: text }),
        Class::Number if literal::is_number(&text) => OperandKind::Number(text),
        Class::Number => return refuse(format!("illegal number syntax: {}", quote(&text))),
        Class::Character if is_one_character() => OperandKind::Number(text),
        Class::Character => return refuse(format!("malformed character constant: {text}")),
        Class::Text => match literal::unquote(&text) {
            Some(content) => OperandKind::Text(text, content),
            None => return refuse("invalid syntax".to_owned()),
        },
        _ => return Ok(None),
    }))
}

/// Appends `fields` to an operand. Docker then locates the operand at the first of them.
fn with_fields(mut operand: Operand, fields: &[Word]) -> Result<Operand, Stop> {
    let Some((first, last)) = fields.first().zip(fields.last()) else { return Ok(operand) };
    if is_literal(&operand) {
        let term = quote(&operand.to_string());
        return Err(Stop::syntax(last, format!("unexpected . after term {term}")));
    }
    let names = fields.iter().map(|it| it.text[1..].to_owned());
    if let OperandKind::Field(path) | OperandKind::Variable(path) = &mut operand.what {
        path.extend(names);
        return Ok(Operand { at: first.at, ..operand });
    }
    Ok(Operand { at: first.at, what: OperandKind::Chain(Box::new(operand), names.collect()) })
}

//! Substitutes variables such as `${TAG:-latest}` in a string, including Docker's quirks.
//!
//! Start with [`substitute`], which evaluates the expressions that `scan` finds.

mod scan;

use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use scan::{DollarScanner, DollarSyntax};

use crate::value::quote::go_quote;

/// The result of interpolating a string, and the variables that it uses.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Substitution {
    pub result: Result<String, Error>,
    /// Every use of a variable, in source order.
    pub uses: Vec<VariableUse>,
    /// Errors that Docker discards because a later expression succeeds or fails. Each failed
    /// expression becomes an empty string.
    pub lost: Vec<Error>,
    /// Whether the result differs from the input. Docker converts a string to a number or boolean
    /// only if it does.
    pub changed: bool,
    /// Whether any variable has neither a value nor a default.
    pub unset: bool,
}

/// One use of a variable in a string.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VariableUse {
    /// The name that Docker looks up. It can be surprising if there are two operators: `${V:?a-b}`
    /// is the variable `V:?a` with the default `b`.
    pub name: String,
    /// The name up to the first operator.
    pub written: String,
    /// The byte range of the whole expression, including the `$`.
    pub range: Range<usize>,
    /// The byte range of [`VariableUse::written`].
    pub name_range: Range<usize>,
    pub operator: Option<Operator>,
    /// The default or the error message after the operator.
    pub argument: String,
    /// Whether the expression has braces. Without them, an operator's argument extends to the next
    /// `}`.
    pub braced: bool,
    /// Whether the variable is set, even to an empty string.
    pub set: bool,
}

/// The operator that handles a variable without a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    /// `:-`: a default for an unset or empty variable.
    DefaultIfEmpty,
    /// `-`: a default for an unset variable.
    DefaultIfUnset,
    /// `:?`: an unset or empty variable is refused.
    RequireNonEmpty,
    /// `?`: an unset variable is refused.
    RequireSet,
}

impl Operator {
    /// All operators, in the order in which Docker searches an expression for them.
    const ALL: [Self; 4] =
        [Self::DefaultIfEmpty, Self::DefaultIfUnset, Self::RequireNonEmpty, Self::RequireSet];

    /// Returns the operator as it is written, such as `:-`.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::DefaultIfEmpty => ":-",
            Self::DefaultIfUnset => "-",
            Self::RequireNonEmpty => ":?",
            Self::RequireSet => "?",
        }
    }
}

/// An interpolation error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Error {
    pub kind: ErrorKind,
    /// The byte range of the failed expression.
    pub range: Range<usize>,
}

/// The kind of an interpolation error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ErrorKind {
    /// A `$` that is not escaped and does not start a valid expression. Docker prints the whole
    /// string.
    Format { text: Arc<str> },
    /// A required variable has no value.
    Required { name: String, message: String },
}

impl Error {
    /// Returns Docker's message for the value at `path`, such as `services.web.image`. A list item
    /// is written as `[]`.
    pub fn message(&self, path: &str) -> String {
        let shown = go_quote(&self.to_string());
        format!(
            "invalid interpolation format for {path}: {shown}; you may need to escape any $ with another $"
        )
    }
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.kind {
            ErrorKind::Format { text } => f.write_str(text),
            ErrorKind::Required { name, message } => {
                write!(f, "required variable {name} is missing a value: {message}")
            }
        }
    }
}

/// Substitutes the variables in `text`. `lookup` returns a variable's value, or `None` if it is
/// unset.
///
/// An error doesn't end the scan, because Docker forgets it if another expression follows: `${A:?} ${B}`
/// succeeds even if `A` is unset. Such errors are returned in `lost`.
pub fn substitute(text: &str, lookup: &dyn Fn(&str) -> Option<String>) -> Substitution {
    let mut uses = Vec::new();
    let mut lost = Vec::new();
    let mut result = String::new();
    let mut copied = 0;

    // Docker keeps only the error of the last expression. `$$` is not an expression.
    let mut error: Option<Error> = None;
    // One copy of the text, which all errors about its format share.
    let mut shared_text: Option<Arc<str>> = None;

    for (range, found) in DollarScanner::new(text) {
        result.push_str(text.get(copied..range.start).unwrap_or_default());
        copied = range.end;
        let outcome = match found {
            DollarSyntax::Dollar => {
                result.push('$');
                continue;
            }
            DollarSyntax::Expression { expression, name_end, braced } => {
                let (variable, outcome) = evaluate(text, expression, name_end, lookup);
                uses.push(VariableUse { range: range.clone(), braced, ..variable });
                outcome
            }
            DollarSyntax::Invalid => {
                let text = shared_text.get_or_insert_with(|| Arc::from(text)).clone();
                Err(ErrorKind::Format { text })
            }
        };

        lost.extend(error.take());
        match outcome {
            Ok(value) => result.push_str(&value),
            Err(kind) => error = Some(Error { kind, range }),
        }
    }

    result.push_str(text.get(copied..).unwrap_or_default());
    let changed = error.is_none() && result != text;
    // Only a plain use such as `${TAG}` counts, which Docker replaces with nothing. An operator says what to do if the
    // variable is unset.
    let unset = uses.iter().any(|it| !it.set && it.operator.is_none());
    Substitution { result: error.map_or(Ok(result), Err), uses, lost, changed, unset }
}

/// Evaluates one expression, such as the `TAG:-latest` of `${TAG:-latest}`. Returns a record of the use, and
/// the text to insert or the error of a required variable. `expression` and `name_end` are offsets in `text`.
fn evaluate(
    text: &str,
    expression: Range<usize>,
    name_end: usize,
    lookup: &dyn Fn(&str) -> Option<String>,
) -> (VariableUse, Result<String, ErrorKind>) {
    let name_range = expression.start..name_end;
    let written = text.get(name_range.clone()).unwrap_or_default().to_owned();
    let whole = text.get(expression).unwrap_or_default();
    let (name, operator, argument) = split_at_operator(whole);

    let value = lookup(name);
    let set = value.is_some();
    let treats_empty_as_unset =
        matches!(operator, Some(Operator::DefaultIfEmpty | Operator::RequireNonEmpty));
    let value = value.filter(|it| !(treats_empty_as_unset && it.is_empty()));

    let variable = VariableUse {
        name: name.to_owned(),
        written,
        // The caller sets `range` and `braced`.
        range: 0..0,
        name_range,
        operator,
        argument: argument.to_owned(),
        braced: false,
        set,
    };

    let outcome = match (value, operator) {
        (Some(value), _) => Ok(value),
        (None, Some(Operator::RequireNonEmpty | Operator::RequireSet)) => {
            Err(ErrorKind::Required { name: name.to_owned(), message: argument.to_owned() })
        }
        // The argument is the default. Without an operator it is empty, which is what Docker inserts.
        (None, _) => Ok(argument.to_owned()),
    };
    (variable, outcome)
}

/// Splits `TAG:-latest` into its name, operator and argument. The order of [`Operator::ALL`] decides between
/// several operators, and not their position.
fn split_at_operator(expression: &str) -> (&str, Option<Operator>, &str) {
    for operator in Operator::ALL {
        if let Some((name, argument)) = expression.split_once(operator.as_str()) {
            return (name, Some(operator), argument);
        }
    }
    (expression, None, "")
}

#[cfg(test)]
mod tests;

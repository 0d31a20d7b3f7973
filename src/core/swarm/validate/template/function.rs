//! The functions that placeholders can call: Go's built-in ones and Swarm's `join`.

use super::outcome::ExpressionError;
use super::scope::TemplateScope;
use super::value::TemplateValue;
use crate::stack::refused::TemplateMisuse;

/// A function and how many arguments it takes.
struct Function {
    name: &'static str,
    least: usize,
    /// Whether the function accepts more than `least` arguments.
    more: bool,
}

const fn function(name: &'static str, least: usize, more: bool) -> Function {
    Function { name, least, more }
}

const FUNCTIONS: [Function; 20] = [
    function("and", 1, true),
    function("call", 1, true),
    function("eq", 1, true),
    function("ge", 2, false),
    function("gt", 2, false),
    function("html", 0, true),
    function("index", 1, true),
    function("join", 0, true),
    function("js", 0, true),
    function("le", 2, false),
    function("len", 1, false),
    function("lt", 2, false),
    function("ne", 2, false),
    function("not", 1, false),
    function("or", 1, true),
    function("print", 0, true),
    function("printf", 1, true),
    function("println", 0, true),
    function("slice", 1, true),
    function("urlquery", 0, true),
];

pub(super) fn exists(name: &str) -> bool {
    FUNCTIONS.iter().any(|it| it.name == name)
}

/// Whether the function evaluates all its arguments. `and` and `or` may stop early.
pub(super) fn is_eager(name: &str) -> bool {
    !matches!(name, "and" | "or")
}

/// Fails if the function does not accept the `given` number of arguments.
pub(super) fn check_count(name: &str, given: usize) -> Result<(), ExpressionError<'_>> {
    match FUNCTIONS.iter().find(|it| it.name == name) {
        Some(&Function { least, more, .. }) if given < least || (given > least && !more) => {
            Err(ExpressionError::Count { name, least, more, given })
        }
        _ => Ok(()),
    }
}

/// Evaluates the Go template function `name` with these arguments, to find the calls that make the manager refuse a
/// service, such as `eq 1 "a"`.
///
/// Only common cases are modeled, and the others give `Unknown`. The errors have Go's wording. The caller has
/// checked the number of arguments.
pub(super) fn result<'w>(
    name: &str,
    arguments: &[&TemplateValue],
    scope: &mut TemplateScope,
) -> Result<TemplateValue, ExpressionError<'w>> {
    let refuse =
        |misuse, why| ExpressionError::Misuse(misuse, format!("error calling {name}: {why}"));
    match (name, arguments) {
        ("eq" | "ge" | "gt" | "le" | "lt" | "ne", [first, others @ ..]) => {
            compare(name, first, others).map_err(|why| refuse(TemplateMisuse::Comparison, why))
        }
        ("slice", [TemplateValue::Text(text), bounds @ ..]) => {
            slice(text, bounds, scope).map_err(|why| refuse(TemplateMisuse::Index, why))
        }
        ("index", [TemplateValue::Text(text), index]) => {
            let at = position(text, index).map_err(|why| refuse(TemplateMisuse::Index, why))?;
            // The length is a valid bound for `slice`, but not a valid index.
            if at == Some(text.len()) {
                return Err(refuse(
                    TemplateMisuse::Index,
                    "reflect: string index out of range".to_owned(),
                ));
            }
            Ok(TemplateValue::Unknown)
        }
        ("len", [TemplateValue::Text(text)]) => {
            Ok(text.len().try_into().map_or(TemplateValue::Unknown, TemplateValue::Integer))
        }
        // The caller has dropped the arguments after the one that decides.
        ("and" | "or", [.., last]) => Ok((*last).clone()),
        ("not", [value]) => {
            Ok(value.truth().map_or(TemplateValue::Unknown, |it| TemplateValue::Bool(!it)))
        }
        _ => Ok(evaluate_text_function(name, arguments, scope)),
    }
}

/// Evaluates a comparison of a Go template, such as `eq .Node.Hostname "a" "b"`, which is true if it holds for any
/// of the `others`. `name` is `eq`, `ne`, `lt`, `le`, `gt` or `ge`.
///
/// Returns Go's error for types that can't be compared, and `Unknown` for values that are not modeled.
fn compare(
    name: &str,
    first: &TemplateValue,
    others: &[&TemplateValue],
) -> Result<TemplateValue, String> {
    use TemplateValue::{Bool, Integer, Text};

    if others.is_empty() {
        return Err("missing argument for comparison".to_owned());
    }

    for other in others {
        let order = match (first, other) {
            (Text(left), Text(right)) => left.cmp(right),
            (Integer(left), Integer(right)) => left.cmp(right),
            (Bool(left), Bool(right)) if matches!(name, "eq" | "ne") => left.cmp(right),
            (Bool(_), Bool(_)) => return Err("invalid type for comparison".to_owned()),
            (Bool(_) | Integer(_) | Text(_), Bool(_) | Integer(_) | Text(_)) => {
                let left = first.go_type();
                let right = other.go_type();
                return Err(format!("incompatible types for comparison: {left} and {right}"));
            }
            _ => return Ok(TemplateValue::Unknown),
        };

        let holds = match name {
            "eq" => order.is_eq(),
            "ge" => order.is_ge(),
            "gt" => order.is_gt(),
            "le" => order.is_le(),
            "lt" => order.is_lt(),
            _ => order.is_ne(),
        };
        if holds {
            return Ok(Bool(true));
        }
    }

    Ok(Bool(false))
}

/// Evaluates Go's template function `slice`, as in `{{slice .Service.Name 0 3}}`. The `bounds` are byte offsets, and
/// default to the start and the end of `text`.
///
/// Returns Go's error for invalid bounds, and `Unknown` if the result is not computed.
fn slice(
    text: &str,
    bounds: &[&TemplateValue],
    scope: &mut TemplateScope,
) -> Result<TemplateValue, String> {
    let bound = |index: usize, default| {
        bounds.get(index).map_or(Ok(Some(default)), |it| position(text, it))
    };
    match (bound(0, 0)?, bound(1, text.len())?) {
        (Some(start), Some(end)) if start > end => {
            Err(format!("invalid slice index: {start} > {end}"))
        }
        (Some(start), Some(end)) if bounds.len() <= 2 => {
            // `join` copies the part within the template's memory limit.
            let part = text.get(start..end).and_then(|it| scope.join(&[it], ""));
            Ok(part.map_or(TemplateValue::Unknown, TemplateValue::Text))
        }
        // A bound is unknown, or there is a third one, which is not modeled.
        _ => Ok(TemplateValue::Unknown),
    }
}

/// Reads a byte offset in `text` or at its end. Returns `None` if it is unknown.
fn position(text: &str, index: &TemplateValue) -> Result<Option<usize>, String> {
    match index {
        TemplateValue::Unknown => Ok(None),
        TemplateValue::Integer(number) => match usize::try_from(*number) {
            Ok(at) if at <= text.len() => Ok(Some(at)),
            _ => Err(format!("index out of range: {number}")),
        },
        other => Err(format!("cannot index slice/array with type {}", other.go_type())),
    }
}

/// Evaluates the Go template functions that build or look up a string: `index`, `join` and `print`. Calls that are not
/// modeled, such as `print` with a number, give `Unknown`.
fn evaluate_text_function(
    name: &str,
    arguments: &[&TemplateValue],
    scope: &mut TemplateScope,
) -> TemplateValue {
    let strings: Option<Vec<&str>> = arguments
        .iter()
        .map(|it| if let TemplateValue::Text(text) = it { Some(&**text) } else { None })
        .collect();

    let text = match (name, arguments, strings.as_deref()) {
        // Without a key, Go's `index` returns its argument.
        ("index", [only], _) => return (*only).clone(),
        // The manager validates templates against a sample service without labels, so every lookup gives an empty
        // string.
        ("index", [TemplateValue::Labels, TemplateValue::Text(_)], _) => Some("".into()),
        ("join", _, Some([separator, parts @ ..])) => scope.join(parts, separator),
        ("print", _, Some(parts)) => scope.join(parts, ""),
        _ => None,
    };
    text.map_or(TemplateValue::Unknown, TemplateValue::Text)
}

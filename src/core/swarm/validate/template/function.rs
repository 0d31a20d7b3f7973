//! The functions that placeholders can call: Go's built-in ones and Swarm's `join`.

use super::outcome::Problem;
use super::scope::Scope;
use super::value::Value;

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
pub(super) fn check_count(name: &str, given: usize) -> Result<(), Problem<'_>> {
    match FUNCTIONS.iter().find(|it| it.name == name) {
        Some(&Function { least, more, .. }) if given < least || (given > least && !more) => {
            Err(Problem::Count { name, least, more, given })
        }
        _ => Ok(()),
    }
}

/// Returns the result of a function, as far as it is modeled.
pub(super) fn result(name: &str, arguments: &[&Value], scope: &mut Scope) -> Value {
    let strings: Option<Vec<&str>> = arguments
        .iter()
        .map(|it| if let Value::Text(text) = it { Some(&**text) } else { None })
        .collect();
    let text = match (name, arguments, strings.as_deref()) {
        ("index", [only], _) => return (*only).clone(),
        // The sample service has no labels, so every lookup gives an empty string.
        ("index", [Value::Labels, Value::Text(_)], _) => Some("".into()),
        ("join", _, Some([separator, parts @ ..])) => scope.join(parts, separator),
        ("print", _, Some(parts)) => scope.join(parts, ""),
        _ => None,
    };
    text.map_or(Value::Unknown, Value::Text)
}

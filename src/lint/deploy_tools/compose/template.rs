//! Text with variables, as Compose reads it.

use std::collections::BTreeMap;

use crate::deploy_tools::compose::variables::{MAX_DEPTH, closing_brace};

pub(in crate::deploy_tools) type ComposeVariables = BTreeMap<String, String>;

/// The variable that only Compose sets.
pub(in crate::deploy_tools) const PROJECT: &str = "COMPOSE_PROJECT_NAME";

pub(in crate::deploy_tools) enum InterpolationPart<'t> {
    /// Characters that stand for themselves. A dollar sign is not doubled.
    Text(&'t str),
    Variable(VariableReference<'t>),
}

/// `$NAME`, or `${NAME}` with an optional operator and its argument.
pub(in crate::deploy_tools) struct VariableReference<'t> {
    pub(in crate::deploy_tools) name: &'t str,
    pub(in crate::deploy_tools) is_braced: bool,
    /// One of `-`, `+` and `?`, with or without a leading colon, or empty.
    pub(in crate::deploy_tools) operator: &'t str,
    pub(in crate::deploy_tools) argument: Vec<InterpolationPart<'t>>,
}

impl VariableReference<'_> {
    /// Returns whether the operator regards this value as set.
    pub(in crate::deploy_tools) fn accepts(&self, value: Option<&String>) -> bool {
        value.is_some_and(|it| !it.is_empty() || !self.operator.starts_with(':'))
    }

    /// Returns whether the argument takes the place of this value.
    pub(in crate::deploy_tools) fn uses_argument(&self, value: Option<&String>) -> bool {
        self.operator.ends_with(if self.accepts(value) { '+' } else { '-' })
    }
}

/// Splits a text into its parts. Returns `None` if Compose refuses an expression.
pub(in crate::deploy_tools) fn parse(text: &str) -> Option<Vec<InterpolationPart<'_>>> {
    parse_nested(text, 0)
}

/// Splits text into literal parts and variables, as Compose does. Returns `None` for a `${…}` that is invalid or nested
/// too deeply.
///
/// `depth` is the number of variables around the text, such as 1 for the default in `${A:-${B}}`. It limits the
/// recursion.
fn parse_nested(mut text: &str, depth: usize) -> Option<Vec<InterpolationPart<'_>>> {
    let mut parts = Vec::new();
    while let Some((before, after)) = text.split_once('$') {
        parts.push(InterpolationPart::Text(before));
        let (name, rest) = split_name(after);

        if after.starts_with('{') {
            // If the braces are unbalanced, as in `${A:-{x}`, the variable ends at the last closing one.
            let end = closing_brace(after).or_else(|| after.rfind('}'))?;
            parts.push(InterpolationPart::Variable(parse_braced(&after[1..end], depth)?));
            text = &after[end + 1..];
        } else if name.is_empty() {
            // Both `$$` and a lone `$` stand for a dollar sign.
            parts.push(InterpolationPart::Text("$"));
            text = after.trim_prefix('$');
        } else {
            let variable =
                VariableReference { name, is_braced: false, operator: "", argument: Vec::new() };
            parts.push(InterpolationPart::Variable(variable));
            text = rest;
        }
    }
    parts.push(InterpolationPart::Text(text));
    Some(parts)
}

/// Parses what is between the braces of a variable, such as `NAME:-default`.
fn parse_braced(expression: &str, depth: usize) -> Option<VariableReference<'_>> {
    let (name, rest) = split_name(expression);
    if name.is_empty() || depth > MAX_DEPTH {
        return None;
    }

    let operator = if rest.is_empty() {
        ""
    } else {
        [":-", ":+", ":?", "-", "+", "?"].into_iter().find(|it| rest.starts_with(it))?
    };
    let argument = parse_nested(&rest[operator.len()..], depth + 1)?;
    Some(VariableReference { name, is_braced: true, operator, argument })
}

/// Splits a text after the name of a variable at its start, which may be empty.
fn split_name(text: &str) -> (&str, &str) {
    if text.starts_with(|it: char| it.is_ascii_digit()) {
        return ("", text);
    }
    text.split_at(
        text.find(|it: char| !it.is_ascii_alphanumeric() && it != '_').unwrap_or(text.len()),
    )
}

/// Returns whether a shell can export a variable of this name.
pub(in crate::deploy_tools) fn is_name(text: &str) -> bool {
    let (name, rest) = split_name(text);
    !name.is_empty() && rest.is_empty()
}

/// Interpolates the `parts` of a parsed text as Compose does. Fails with the name of a required variable that has no
/// value, as in `${TOKEN:?}`.
pub(in crate::deploy_tools) fn evaluate<'t>(
    parts: &[InterpolationPart<'t>],
    variables: &ComposeVariables,
) -> Result<String, &'t str> {
    let mut result = String::new();
    for part in parts {
        match part {
            InterpolationPart::Text(text) => result.push_str(text),
            InterpolationPart::Variable(it) => match variables.get(it.name) {
                // The result is the `x` of `${A:-x}` if `A` has no value, or of `${A:+x}` if it has one.
                value if it.uses_argument(value) => result += &evaluate(&it.argument, variables)?,
                value if it.operator.ends_with('?') && !it.accepts(value) => return Err(it.name),
                value => result.push_str(value.map_or("", String::as_str)),
            },
        }
    }
    Ok(result)
}

/// Returns the present value of a text. It is empty if Compose refuses the text.
pub(in crate::deploy_tools) fn value(text: &str, variables: &ComposeVariables) -> String {
    parse(text).and_then(|it| evaluate(&it, variables).ok()).unwrap_or_default()
}

/// Returns the names of all variables, including nested ones.
pub(in crate::deploy_tools) fn names<'t>(parts: &[InterpolationPart<'t>]) -> Vec<&'t str> {
    let mut found = Vec::new();
    for part in parts {
        if let InterpolationPart::Variable(variable) = part {
            found.push(variable.name);
            found.extend(names(&variable.argument));
        }
    }
    found
}

/// Like [`names`], for a text.
pub(in crate::deploy_tools) fn names_in(text: &str) -> Vec<&str> {
    parse(text).map_or_default(|it| names(&it))
}

/// Returns a text whose value is `value`.
pub(in crate::deploy_tools) fn escape(value: &str) -> String {
    value.replace('$', "$$")
}

/// Turns parsed `parts` back into text in the syntax of a Compose file, and replaces only the variables in `known`.
/// With `HOST=db` in it, `${HOST}:${PORT}` becomes `db:${PORT}`.
///
/// The texts in `known` can themselves refer to `variables`. Those references stay, and are only evaluated to decide
/// whether the `x` of `${HOST:-x}` or `${HOST:+x}` is the result.
pub(in crate::deploy_tools) fn inline(
    parts: &[InterpolationPart],
    known: &ComposeVariables,
    variables: &ComposeVariables,
) -> String {
    let part = |part: &InterpolationPart| match part {
        InterpolationPart::Text(text) => escape(text),
        InterpolationPart::Variable(it) => {
            let argument = inline(&it.argument, known, variables);
            match known.get(it.name) {
                None => format!("${{{}{}{argument}}}", it.name, it.operator),
                Some(text) if it.uses_argument(Some(&value(text, variables))) => argument,
                Some(text) => text.clone(),
            }
        }
    };
    parts.iter().map(part).collect()
}

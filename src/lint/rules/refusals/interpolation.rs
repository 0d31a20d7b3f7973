//! Messages and fixes for dollar signs that do not start a valid expression.

use swarm_plan_core::source::Span;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::RuleContext;
use crate::rules::refusals::{FindingWording, words};
use crate::rules::shared::dollars::{PasswordHash, doubled};

/// Words the finding for a `$` that Docker can't parse as a variable, which makes it reject the file.
///
/// The advice depends on what was probably meant: a password hash, a variable that lacks its `}`, a syntax that only
/// Compose has, or else a plain dollar sign, which must be written as `$$`.
pub(super) fn expression(span: Span, expression: &str, context: &RuleContext) -> FindingWording {
    if let Some(hash) = PasswordHash::around(span, context) {
        let patch = doubled(hash.span, context);
        let message = "Docker reads `$` in a password hash as a variable, and rejects the result";
        return words(message, hash.help())
            .at(hash.span)
            .fix(Patch::risky(patch, "double the dollar signs"));
    }

    if let Some(name) = unclosed(span, context) {
        let end = span.start() + "${".len() + name.len();
        let end = Span::new(span.source, end, end);
        let message = format!("{} has no closing `}}`", backticked(&format!("${{{name}")));
        return words(message, format!("write {}", backticked_snippet(&format!("${{{name}}}"))))
            .fix(Patch::risky(Some(Patch::raw(end, "}")), "add the missing `}`"));
    }

    if let Some(words) = meant_as_variable(span, expression, context) {
        return words;
    }

    // The expression may hold a secret, which an edit must not repeat. So the fix only inserts a `$` before it.
    let start = Span::new(span.source, span.start(), span.start());
    let patch = context.text(span).starts_with('$').then(|| Patch::raw(start, "$"));
    words(wording(expression), "write `$$` if the container needs a dollar sign")
        .fix(Patch::risky(patch, "write `$$`"))
}

/// Describes an invalid expression that was probably meant as a variable of the stack file. The usual advice to write
/// `$$` would turn it into plain text. `dollar` starts at its `$`.
///
/// There are two such cases: Compose's `${DEBUG:+-v}`, which `docker stack deploy` lacks, and a default without its
/// dash, as in `${PORT:8080}`. Returns `None` for other expressions, which may be meant for a shell in the container.
fn meant_as_variable(
    dollar: Span,
    expression: &str,
    context: &RuleContext,
) -> Option<FindingWording> {
    let inside = context.whole_text(dollar).get(dollar.start()..)?.strip_prefix("${")?;
    let name_length = inside.find(|c: char| c != '_' && !c.is_ascii_alphanumeric())?;
    let (name, rest) = inside.split_at(name_length);
    if !name.starts_with(|c: char| c == '_' || c.is_ascii_alphabetic()) {
        return None;
    }

    if rest.starts_with('+') || rest.starts_with(":+") {
        let help = Help::from("write the resulting value")
            .or("set it in a new variable; only Compose supports this syntax");
        return Some(words(wording(expression), help));
    }

    let (argument, _) = rest.strip_prefix(':')?.split_once('}')?;
    // Leave out the forms that a shell has: `${NAME:=value}`, and substrings such as `${NAME: -2}`, `${NAME:(-2)}`,
    // `${NAME:$START}`, `${NAME::8}` and `${NAME:0:8}`.
    let is_offset = argument.chars().all(|c| c.is_ascii_digit() || ":-".contains(c));
    let has_offset_and_length = is_offset && argument.contains(':');
    if argument.starts_with(['=', ' ', '(', '$', ':']) || has_offset_and_length {
        return None;
    }

    let colon = dollar.start() + "${".len() + name.len();
    let after = Span::new(dollar.source, colon + 1, colon + 1);
    // The fix inserts the dash. A number of up to 2 characters, as in `${NAME:8}`, gets no fix, because it can just as
    // well be a shell's offset. A longer one, such as `8080`, is taken for a default.
    let patch = (!is_offset || argument.len() > 2).then(|| Patch::raw(after, "-"));
    let help = "write `:-` before a default, or `$$` if the expression is for a shell";
    Some(words(wording(expression), help).fix(Patch::risky(patch, "write `:-`")))
}

/// Returns the variable name after a `${` that has no closing brace.
fn unclosed<'a>(dollar: Span, context: &RuleContext<'a>) -> Option<&'a str> {
    let rest = context.whole_text(dollar).get(dollar.start()..)?.strip_prefix("${")?;
    let line = rest.lines().next()?;
    let name =
        &line[..line.find(|c: char| c != '_' && !c.is_ascii_alphanumeric()).unwrap_or(line.len())];

    let is_name = name.starts_with(|c: char| c == '_' || c.is_ascii_alphabetic());
    let after = &line[name.len()..];
    // After an operator, we cannot tell where the value ends and the brace belongs.
    let has_value = after.starts_with([':', '-', '?', '+']);
    let is_closed = after.split(['$', '"', '\'']).next().is_some_and(|it| it.contains('}'));
    (context.text(dollar) == "$" && is_name && !has_value && !is_closed).then_some(name)
}

/// Describes an invalid expression. The message names the operator but never the value, which may
/// be a secret.
fn wording(expression: &str) -> String {
    let Some(inside) = expression.strip_prefix("${") else {
        return "`$` does not start a variable".to_owned();
    };

    let is_name = |c: char| c == '_' || c.is_ascii_alphanumeric();
    let name = &inside[..inside.find(|c| !is_name(c)).unwrap_or(inside.len())];
    let operator = inside[name.len()..].trim_start_matches(':').chars().next();

    match operator {
        _ if name.is_empty() => "`${` is not followed by the name of a variable".to_owned(),
        _ if name.starts_with(|c: char| c.is_ascii_digit()) => {
            "the name of a variable cannot start with a digit".to_owned()
        }
        Some('}') | None => format!("`${{{name}` needs a default, a message or a closing `}}`"),
        Some(operator) => format!("Docker does not support `{operator}` after `${{{name}`"),
    }
}

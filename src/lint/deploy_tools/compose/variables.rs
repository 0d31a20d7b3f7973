//! The expressions that Compose interpolates and Docker does not.

use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::yaml::Node;

use crate::deploy_tools::tree;

/// The maximum depth of nested expressions.
pub(super) const MAX_DEPTH: usize = 16;

/// Rewrites `${A:+b}`, nested expressions and lone dollar signs, so that the interpolation of Docker gives
/// the result of Compose. Returns whether anything changed.
pub(super) fn simplify(root: &mut Node, environment: &Environment) -> bool {
    let mut is_changed = false;
    tree::for_each_scalar(root, &mut |node| {
        let Some(text) = node.as_text().filter(|it| it.contains('$')) else { return };
        let simple = simplify_text(text, environment, 0);
        if simple != text {
            tree::set_text(node, simple);
            is_changed = true;
        }
    });
    is_changed
}

/// Rewrites the variables in `text` so that Docker's interpolation gives the result of Compose's, which also supports
/// forms such as `${A:-${B}}`. This lets Docker's loader stand in for `docker compose config`.
///
/// `depth` counts the enclosing `${…}`, to limit the recursion.
fn simplify_text(text: &str, environment: &Environment, depth: usize) -> String {
    let mut simple = String::new();
    let mut rest = text;
    while let Some((before, after)) = rest.split_once('$') {
        simple.push_str(before);
        rest = after;

        if let Some(after) = rest.strip_prefix('$') {
            simple.push_str("$$");
            rest = after;
        } else if rest.starts_with('{') {
            let Some(end) = closing_brace(rest) else { return simple + "$" + rest };
            // Compose fails for `${A:?}` without a value. Docker forgets that error if another variable follows, so
            // keep only the failing one.
            if is_missing(&rest[1..end], environment) && rest[end..].contains('$') {
                return format!("${}", &rest[..=end]);
            }
            simple.push_str(&simplify_expression(&rest[1..end], environment, depth));
            rest = &rest[end + 1..];
        } else if rest.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_') {
            simple.push('$');
        } else {
            // Compose keeps a lone `$`, which Docker needs escaped.
            simple.push_str("$$");
        }
    }
    simple + rest
}

/// Returns whether the text between `${` and `}` requires a variable that certainly has no value.
fn is_missing(inner: &str, environment: &Environment) -> bool {
    let Some((name, _)) = inner.split_once('?') else { return false };
    let (name, needs_value) = name.strip_suffix(':').map_or((name, false), |it| (it, true));
    let is_open = environment.unknown().variables || environment.given().holds(name);
    name.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
        && environment
            .get(name)
            .map_or(!is_open && !environment.given().others, |it| needs_value && it.is_empty())
}

/// Turns the `inner` text of a `${…}` into something that Docker interpolates as Compose would. Docker has neither `:+`
/// nor nested variables, so those are decided here. Any other expression stays as it is.
///
/// | Expression | If `A` has a value | Otherwise |
/// |---|---|---|
/// | `${A:+debug}` | `debug` | Nothing |
/// | `${A:-${B}}` | `${A}` | `${B}` |
fn simplify_expression(inner: &str, environment: &Environment, depth: usize) -> String {
    let end = inner.find(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    let (name, rest) = inner.split_at(end.unwrap_or(inner.len()));
    let operator = rest.trim_prefix(':');
    // With a colon, an empty variable counts as unset. One that only the deploy gives is assumed to have a value.
    let has_value = match environment.get(name) {
        Some(value) => !value.is_empty() || !rest.starts_with(':'),
        None => environment.given().names.contains(name),
    };

    let argument = || simplify_text(&operator[1..], environment, depth + 1);
    match operator.chars().next() {
        _ if depth >= MAX_DEPTH => format!("${{{inner}}}"),
        Some('+') if has_value => argument(),
        Some('+') => String::new(),
        Some('-') if operator.contains('$') && has_value => format!("${{{name}}}"),
        Some('-') if operator.contains('$') => argument(),
        _ => format!("${{{inner}}}"),
    }
}

/// Returns the offset of the brace that closes the one at the start of `text`.
pub(super) fn closing_brace(text: &str) -> Option<usize> {
    let mut depth = 0_usize;
    text.bytes().position(|byte| {
        depth = depth + usize::from(byte == b'{') - usize::from(byte == b'}');
        depth == 0
    })
}

/// Splits a port or a mount at the colons that are not inside a variable. Returns at least one field.
pub(super) fn fields(text: &str) -> Vec<&str> {
    let mut depth = 0_usize;
    let is_separator = |character: char| {
        depth =
            (depth + usize::from(character == '{')).saturating_sub(usize::from(character == '}'));
        character == ':' && depth == 0
    };
    text.split(is_separator).collect()
}

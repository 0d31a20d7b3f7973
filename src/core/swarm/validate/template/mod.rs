//! Validates placeholders such as `{{.Node.Hostname}}` as the manager does, by expanding them for a
//! sample node and task.
//!
//! Only the common subset of Go's templates is evaluated. Anything else is accepted, with an
//! unknown result.

mod blocks;
mod eval;
mod expression;
mod function;
mod literal;
mod node;
mod scope;
mod stop;
mod value;

#[cfg(test)]
mod tests;

use crate::stack::refused::TemplateFault;

/// Expands the placeholders in `text`. Returns `Ok(None)` if the result is unknown. Errors have
/// Go's message.
pub(crate) fn expand(text: &str) -> Result<Option<String>, TemplateFault> {
    if !text.contains("{{") {
        return Ok(Some(text.to_owned()));
    }
    match blocks::read(text)? {
        Some(nodes) => eval::run(text, &nodes),
        None => Ok(None),
    }
}

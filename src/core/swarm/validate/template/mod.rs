//! Validates placeholders such as `{{.Node.Hostname}}` as the manager does, by expanding them for a
//! sample node and task.
//!
//! Only the common subset of Go's templates is evaluated. Anything else is accepted, with an
//! unknown result.

mod eval;
mod function;
mod literal;
mod node;
mod parse;
mod pipeline;
mod reader;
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
    match parse::parse(text) {
        Ok(nodes) => eval::run(text, &nodes),
        Err(reader::Stop::Refused(fault)) => Err(fault),
        Err(reader::Stop::LimitExceeded) => Ok(None),
    }
}

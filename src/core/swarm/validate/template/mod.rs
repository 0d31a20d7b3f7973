//! Validates placeholders such as `{{.Node.Hostname}}` as the manager does, by expanding them for a
//! sample node and task.
//!
//! Only the common subset of Go's templates is evaluated. Anything else is accepted, with an
//! unknown result.
//!
//! The sample never changes, so each part of a template gets its value as soon as it is read, and no
//! syntax tree is built. Docker reports a syntax error anywhere before a value that is missing.
//!
//! Start with `blocks`, which follows the *actions*, the parts between `{{` and `}}`. `expression` reads the
//! *pipeline* in an action, which is a list of *commands* separated by `|`. `command` evaluates one of those
//! from its *terms*, such as `.Node.ID` or `"text"`, with the help of `function`.

mod blocks;
mod command;
mod expression;
mod function;
mod literal;
mod outcome;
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
    blocks::expand(text)
}

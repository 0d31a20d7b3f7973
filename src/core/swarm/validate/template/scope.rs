//! The variables that an action can use, and the limits on the size of a template.

use super::stop::Stop;

/// The most blocks and parentheses that can be open at once. Evaluation recurses for each.
const MAX_DEPTH: usize = 60;

/// The most variables that can be visible at once. Each use of a variable searches all of them.
const MAX_VARIABLES: usize = 200;

/// The declared variables, from the outermost block to the innermost.
#[derive(Debug)]
pub(super) struct Scope<'a>(Vec<&'a str>);

impl<'a> Scope<'a> {
    /// Returns the scope at the start of a template, which has only `$`.
    pub(super) fn new() -> Self {
        Self(vec!["$"])
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.0.contains(&name)
    }

    /// Adds a variable. Fails if there are too many.
    pub(super) fn declare(&mut self, name: &'a str) -> Result<(), Stop> {
        self.0.push(name);
        if self.0.len() > MAX_VARIABLES { Err(Stop::TooComplex) } else { Ok(()) }
    }

    /// Returns the number of variables, for [`Self::keep`].
    pub(super) fn size(&self) -> usize {
        self.0.len()
    }

    /// Forgets all but the first `size` variables.
    pub(super) fn keep(&mut self, size: usize) {
        self.0.truncate(size);
    }
}

/// Fails if no further block or parenthesis can be opened inside `depth` others.
pub(super) fn check_depth(depth: usize) -> Result<(), Stop> {
    if depth < MAX_DEPTH { Ok(()) } else { Err(Stop::TooComplex) }
}

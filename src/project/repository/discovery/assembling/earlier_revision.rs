//! Matches a stack with its counterpart in an earlier revision of the repository.

use std::path::Path;

use crate::repository::discovery::assembling::default_name::default_stack_name;
use crate::repository::discovery::base::stack_definition::StackDefinition;
use crate::repository::discovery::project::Project;

/// Returns the name of a stack, which is inferred from its path by default. The stack's paths are
/// relative to `root`.
pub fn name_of(root: &Path, stack: &StackDefinition) -> Option<String> {
    stack.name.clone().or_else(|| {
        let file = root.join(stack.files.first()?);
        Some(default_stack_name(file.parent()?, Some(&file)))
    })
}

impl Project {
    /// Finds the earlier version of the stack that now has this name and these files. `among` lists
    /// the indexes of the candidates in `self.stacks`, and the result is an index into `among`.
    pub fn earlier(&self, among: &[usize], name: Option<&str>, files: &[String]) -> Option<usize> {
        let candidates = || among.iter().map(|at| &self.stacks[*at]);
        let has_name = |stack: &StackDefinition| name_of(&self.root, stack).as_deref() == name;

        // Files alone match only a stack that has no explicit name.
        candidates()
            .position(|it| has_name(it) && it.files == files)
            .or_else(|| candidates().position(has_name))
            .or_else(|| candidates().position(|it| it.files == files && it.name.is_none()))
    }
}

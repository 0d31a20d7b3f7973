//! Matches a stack with its counterpart in an earlier revision of the repository.

use std::path::Path;

use crate::repository::discovery::{Deployment, Project};
use crate::repository::disk::stack_name;

/// Returns the name of a stack, which defaults to the name of its directory. The stack's paths are
/// relative to `root`.
pub fn name_of(root: &Path, stack: &Deployment) -> Option<String> {
    let folder = stack.files.first().map(|it| root.join(it));
    let folder = folder.as_deref().and_then(Path::parent);
    stack.name.clone().or_else(|| folder.map(stack_name))
}

impl Project {
    /// Finds the earlier version of the stack that now has this name and these files. `among` lists
    /// the indexes of the candidates in `self.stacks`, and the result is an index into `among`.
    pub fn earlier(&self, among: &[usize], name: Option<&str>, files: &[String]) -> Option<usize> {
        let was = |at: &usize| {
            let it = &self.stacks[*at];
            // Compare names and files separately. Files alone match only a stack that has no
            // explicit name.
            (name_of(&self.root, it).as_deref() == name, it.files == files)
        };
        let best = among.iter().position(|it| was(it) == (true, true));
        let best = best.or_else(|| among.iter().position(|it| was(it).0));
        best.or_else(|| among.iter().position(|it| was(it).1 && self.stacks[*it].name.is_none()))
    }
}

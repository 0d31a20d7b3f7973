//! Reads the `.env` beside a stack file, which Compose loads and `docker stack deploy` ignores.

use std::path::Path;

use swarm_plan_core::source::{LARGEST_CONFIG, read_within};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::value::env_file;

use crate::deploy_tools::Tool;
use crate::rules::framework::rule::RuleContext;

/// Returns the names that `.env` sets, if the stack uses a variable that is not set, and the deploy does not load that file.
pub(super) fn ignored_names(stack: &Stack, context: &RuleContext) -> Vec<String> {
    if stack.variables.iter().all(|it| it.is_set) {
        return Vec::new();
    }
    let path = Path::new(&stack.working_dir).join(".env");
    let bytes = read_within(LARGEST_CONFIG, &path, context.files());
    let bytes = bytes.filter(|_| !may_be_loaded(&path, stack, context));
    let lines = bytes.and_then(|it| env_file::parse(&it).ok()).unwrap_or_default();
    // A line that the deploy misreads has been loaded.
    let is_misread = |name: &String| stack.tool.misread_lines.iter().any(|it| it.name == *name);
    lines.into_iter().map(|it| it.name).filter(|it| !is_misread(it)).collect()
}

/// Whether the deploy might load the file although we have no values from it: Git ignores it, or the script exports
/// variables whose names it computes.
fn may_be_loaded(path: &Path, stack: &Stack, context: &RuleContext) -> bool {
    let method = context.surroundings.method;
    let has_computed_exports = method.tool == Some(Tool::Docker)
        && context.surroundings.gives_other_variables()
        && method.exported_absent_files().next().is_none();
    let is_named = |root: &Path| method.exported_absent_files().any(|it| root.join(it) == path);
    has_computed_exports || stack.unknown.files.repository.as_deref().is_some_and(is_named)
}

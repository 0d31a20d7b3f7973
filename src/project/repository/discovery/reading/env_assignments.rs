//! Finds the line of an env file that sets each variable.

use std::collections::BTreeMap;

use swarm_plan_lint::deploy_tools::shell_file;

use crate::repository::discovery::base::tree::Tree;

/// The file and the one-based line in which each variable is assigned.
pub(crate) type Assignments = BTreeMap<String, (String, usize)>;

/// Returns the variables that some env files assign.
pub(crate) fn assignments<'a>(
    tree: &Tree,
    files: impl IntoIterator<Item = &'a String>,
) -> Assignments {
    let mut found = BTreeMap::new();
    for file in files {
        let text = tree.text(file).unwrap_or_default();
        let assignments = shell_file::as_meant(&text).assignments;
        found.extend(assignments.into_iter().map(|it| (it.name, (file.clone(), it.line))));
    }
    found
}

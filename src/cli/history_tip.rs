//! Leads a new user to `diff --last`, which shows what `diff` is good for without waiting for a bad change.

use std::io::{self, IsTerminal};
use std::path::Path;

use swarm_plan_project::repository::disk::history;

/// Returns the suggestion, if a person reads the output and the repository around `directory` has commits.
pub(super) fn suggestion(directory: &Path) -> Option<&'static str> {
    (io::stdout().is_terminal() && history::commit_of(directory, "HEAD").is_some())
        .then_some("To see what your last commits did, run `swarm-plan diff --last 10`.")
}

//! Recognizes the edits of a document that cannot change which stacks are found.

use std::path::Path;

use crate::repository::discovery::{Origin, deployed_by};

/// Whether the commands in a file are only examples.
pub(crate) fn is_document(path: &Path) -> bool {
    let origin = Origin::Deployed { path: path.to_string_lossy().replace('\\', "/"), line: 1 };
    deployed_by(&origin).is_none()
}

/// Whether two versions of a document differ only in their prose.
pub(crate) fn has_same_commands(old: &[u8], new: &[u8]) -> bool {
    let (Ok(old), Ok(new)) = (str::from_utf8(old), str::from_utf8(new)) else { return false };
    // This word decides whether a `docker compose up` counts.
    let has_both = |it: &str| it.contains("compose ") && it.to_ascii_lowercase().contains("swarm");
    commands(old).eq(commands(new)) && has_both(old) == has_both(new)
}

/// Returns the lines that may have a command.
fn commands(text: &str) -> impl Iterator<Item = &str> {
    let mut is_fenced = false;
    text.lines().filter(move |line| {
        let start = line.trim_start();
        let is_fence = |mark: &&str| start.strip_prefix(mark).is_some_and(|it| !it.contains(mark));
        is_fenced ^= ["```", "~~~"].iter().any(is_fence);

        is_fenced
            || line.starts_with("    ")
            || line.starts_with('\t')
            || ["docker", "compose ", "stack deploy", "stack up", "cd "]
                .iter()
                .any(|it| line.contains(it))
    })
}

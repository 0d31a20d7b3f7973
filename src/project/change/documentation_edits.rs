//! Recognizes the edits of a document that cannot change which stacks are found.

use std::path::Path;

use swarm_plan_core::source::{FileKind, has_replaced_bytes};

use crate::repository::discovery::{Origin, deployed_by};

/// Whether the commands in a file are only examples.
pub fn is_document(path: &Path) -> bool {
    let origin = Origin::Deployed { path: path.to_string_lossy().replace('\\', "/"), line: 1 };
    deployed_by(&origin).is_none()
}

/// Whether two versions of a document differ only in their prose.
pub fn has_same_commands(old: &[u8], new: &[u8]) -> bool {
    let (Ok(old), Ok(new)) = (FileKind::Other.decode(old), FileKind::Other.decode(new)) else {
        return false;
    };
    // Two different bytes can have the same replacement.
    if commands(&old).any(has_replaced_bytes) {
        return false;
    }
    // This word decides whether a `docker compose up` counts.
    let has_both = |it: &str| it.contains("compose ") && it.to_ascii_lowercase().contains("swarm");
    commands(&old).eq(commands(&new)) && has_both(&old) == has_both(&new)
}

/// Returns the lines of a document that may have a command: those in fenced or indented code blocks, and those that
/// mention a command, such as "Then run `docker stack deploy`".
fn commands(text: &str) -> impl Iterator<Item = &str> {
    const COMMAND_WORDS: [&str; 5] = ["docker", "compose ", "stack deploy", "stack up", "cd "];

    let mut is_in_fenced_block = false;
    text.lines().filter(move |line| {
        if is_fence(line) {
            is_in_fenced_block = !is_in_fenced_block;
        }
        let is_indented = line.starts_with("    ") || line.starts_with('\t');
        is_in_fenced_block || is_indented || COMMAND_WORDS.iter().any(|word| line.contains(word))
    })
}

/// Whether a line opens or closes a fenced code block. A line that repeats the mark does both, so it doesn't count.
fn is_fence(line: &str) -> bool {
    let line = line.trim_start();
    let starts_with_only =
        |mark: &str| line.strip_prefix(mark).is_some_and(|it| !it.contains(mark));
    starts_with_only("```") || starts_with_only("~~~")
}

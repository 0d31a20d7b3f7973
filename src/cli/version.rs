//! The version that `--version`, the debug log and the crash message show.

use std::sync::OnceLock;

const RELEASE: &str = env!("CARGO_PKG_VERSION");

static WITH_COMMIT: OnceLock<String> = OnceLock::new();

/// Returns the start of the second word in the last line of a reflog, whose lines are `OLD NEW AUTHOR …`.
///
/// The executable calls this in a constant, so that it does not contain the whole reflog.
pub const fn last_commit(reflog: &[u8]) -> Option<[u8; 8]> {
    let mut start = reflog.len().saturating_sub(1);
    while start > 0 && reflog[start - 1] != b'\n' {
        start -= 1;
    }

    let (_, mut line) = reflog.split_at(start);
    while let [first, rest @ ..] = line {
        if *first == b' ' {
            return rest.first_chunk().copied();
        }
        line = rest;
    }
    None
}

/// Adds a commit to the version. The executable passes it in, so that a new commit does not recompile the library.
pub fn set_commit(commit: &str) {
    WITH_COMMIT.get_or_init(|| format!("{RELEASE} ({commit})"));
}

/// Returns the version, followed by the commit if it is known.
pub(super) fn text() -> &'static str {
    WITH_COMMIT.get().map_or(RELEASE, String::as_str)
}

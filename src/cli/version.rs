//! The version that `--version`, the debug log and the crash message show.

use std::sync::OnceLock;

const RELEASE: &str = env!("CARGO_PKG_VERSION");

static WITH_COMMIT: OnceLock<String> = OnceLock::new();

/// Adds a commit to the version. The executable passes it in, so that a new commit does not recompile the library.
#[doc(hidden)]
pub fn set_commit(commit: &str) {
    WITH_COMMIT.get_or_init(|| format!("{RELEASE} ({commit})"));
}

/// Returns the version, followed by the commit if it is known.
pub(super) fn text() -> &'static str {
    WITH_COMMIT.get().map_or(RELEASE, String::as_str)
}

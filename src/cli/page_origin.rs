//! Says when an HTML page was made, and from which commit. People keep and share these pages.

use std::path::Path;

use crate::repository::disk::{Checkout, clock, history};

/// Returns a phrase such as `planned on 2026-03-01 in the working tree of commit 3f9c21ab`.
pub(super) fn describe(verb: &str, checkout: &Checkout) -> String {
    let source = match checkout {
        Checkout::Side(tree) => tree.commit().map(|commit| format!(" at commit {commit:.8}")),
        _ => history::commit_of(Path::new("."), "HEAD")
            .map(|commit| format!(" in the working tree of commit {commit:.8}")),
    };
    format!("{verb} on {}{}", clock::today(), source.unwrap_or_default())
}

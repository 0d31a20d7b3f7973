//! Says when an HTML page was made and from which commit, but not in which directory. People keep and share these pages.

use std::path::Path;

use swarm_plan_project::repository::disk::{Checkout, clock, history};

/// Returns a phrase such as `planned on 2026-03-01 in the working tree of commit 3f9c21ab`.
pub(super) fn describe(verb: &str, checkout: &Checkout) -> String {
    let source = match checkout {
        Checkout::Side(tree) => tree.commit().map(|commit| format!(" at commit {commit:.8}")),
        _ => history::commit_of(Path::new("."), "HEAD")
            .map(|commit| format!(" in the working tree of commit {commit:.8}")),
    };
    format!("{verb} on {}{}", clock::today(), source.unwrap_or_default())
}

/// Makes the paths below the working directory relative: in `/home/ann/shop`, `/home/ann/shop/data` becomes `./data`.
pub(super) fn with_relative_paths(page: &str) -> String {
    let directory = std::env::current_dir().unwrap_or_default();
    // A directory such as `/data` reveals nothing, and is also a common path in containers.
    if directory.components().count() < 3 {
        return page.to_owned();
    }
    ['"', ' ', '`', '\n'].iter().fold(page.to_owned(), |page, before| {
        page.replace(&format!("{before}{}/", directory.display()), &format!("{before}./"))
    })
}

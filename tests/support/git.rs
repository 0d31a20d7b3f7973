//! Git repositories for tests.

use std::path::Path;
use std::process::Command;

use crate::support::Repository;

/// Runs Git in a directory, and panics if it fails.
pub fn git(folder: &Path, args: &[&str]) {
    let who = ["-c", "user.name=t", "-c", "user.email=t@example.org", "-c", "commit.gpgsign=false"];
    let output = Command::new("git").args(who).args(args).current_dir(folder).output().unwrap();
    assert!(output.status.success(), "git {args:?}: {output:?}");
}

/// Commits all changes.
pub fn commit(folder: &Path) {
    git(folder, &["add", "--all"]);
    git(folder, &["commit", "--quiet", "--message", "next"]);
}

/// Creates a repository whose branch `main` has one commit with these files.
pub fn repository(files: &[(&str, &str)]) -> Repository {
    let folder = Repository::with(files);
    git(folder.path(), &["init", "--quiet", "--initial-branch", "main"]);
    commit(folder.path());
    folder
}

impl Repository {
    pub fn commit(&self) {
        commit(self.path());
    }
}

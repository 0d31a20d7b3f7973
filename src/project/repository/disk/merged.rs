//! Asks Git whether `HEAD` has the changes of a branch whose commits it lacks, as after a squash or a rebase.
//!
//! No command writes an object, and a partial clone fetches none.

use std::path::Path;

use crate::repository::disk::git::command;
use crate::repository::disk::git_process;

/// The most files of a branch that are compared, so that they fit on a command line.
const MAX_FILES: usize = 500;

/// The options of `diff-tree` for a patch that does not depend on the configuration. It needs the lines around an edit:
/// `patch-id` ignores line numbers, so the same edit in another service would count as merged.
const PATCH: [&str; 5] = ["diff-tree", "--patch", "--no-renames", "--no-ext-diff", "--no-textconv"];

/// Whether `HEAD` certainly has the changes that lead from the commit `fork` to the commit `tip`.
pub(crate) fn is_merged(root: &Path, fork: &str, tip: &str) -> bool {
    let branch = Branch { root, fork, tip };
    branch.is_squashed() == Some(true) || branch.is_rebased() == Some(true)
}

/// The commits of a branch. Each answer is `None` if Git fails.
struct Branch<'a> {
    root: &'a Path,
    fork: &'a str,
    tip: &'a str,
}

impl Branch<'_> {
    /// Whether the branch from `fork` to `tip` was squashed into `HEAD`: one commit of `HEAD` has the branch's version
    /// of all files that the branch changes, or has the same patch. Returns `None` if Git fails.
    fn is_squashed(&self) -> Option<bool> {
        let Self { fork, tip, .. } = *self;
        let changed = self.ask(&["diff-tree", "-r", "-z", "--name-only", fork, tip], &[], "")?;
        let files: Vec<_> = changed.split_terminator('\0').collect();
        // A branch without changes counts as squashed. One whose files might not fit on a command line does not.
        if files.is_empty() || files.len() > MAX_FILES {
            return Some(files.is_empty());
        }
        // These are the commits of `HEAD` since the fork that change one of the files.
        let later =
            self.ask(&["rev-list", "--full-history", "HEAD", &format!("^{fork}")], &files, "")?;

        // Git compares the two commits of each line. If they differ, it prints the first one, and then a line that
        // starts with `:` for each file. So a commit that it leaves out has the branch's version of all files.
        let pairs: String = later.lines().flat_map(|it| [it, " ", tip, "\n"]).collect();
        let differing = self.ask(&["diff-tree", "--stdin", "-r", "--raw"], &files, &pairs)?;
        if differing.lines().filter(|it| !it.starts_with(':')).count() < later.lines().count() {
            return Some(true);
        }

        // The main branch can have edited other lines of the same files before the merge.
        let own = self.patch_ids(&[fork, tip], &files, "")?;
        let of_head = self.patch_ids(&["--stdin"], &files, &later)?;
        Some(own.iter().any(|it| of_head.contains(it)))
    }

    /// Whether `HEAD` has a commit with the same patch for each of the branch's.
    fn is_rebased(&self) -> Option<bool> {
        let commits = self.ask(&["cherry", "HEAD", self.tip, self.fork], &[], "")?;
        Some(!commits.is_empty() && commits.lines().all(|it| it.starts_with('-')))
    }

    /// Returns the IDs of the patches that `diff-tree` makes for some `files` from its `operands` and its `input`.
    fn patch_ids(&self, operands: &[&str], files: &[&str], input: &str) -> Option<Vec<String>> {
        let patches = self.ask(&[&PATCH, operands].concat(), files, input)?;
        let ids = self.ask(&["patch-id", "--stable"], &[], &patches)?;
        Some(ids.lines().filter_map(|it| Some(it.split_once(' ')?.0.to_owned())).collect())
    }

    /// Runs Git, limited to some `files` if there are any, with this text on standard input.
    fn ask(&self, arguments: &[&str], files: &[&str], input: &str) -> Option<String> {
        let mut git = command(self.root);
        git.args(["--literal-pathspecs", "-c", "protocol.allow=never"]).args(arguments);
        if !files.is_empty() {
            git.arg("--").args(files);
        }
        let output = git_process::output_for(git, input).ok().filter(|it| it.status.success())?;
        Some(String::from_utf8_lossy(&output.stdout).into_owned())
    }
}

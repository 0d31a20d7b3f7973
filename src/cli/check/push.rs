//! Finds the commits of a push, in Git's hook `pre-push` or under pre-commit.

use std::path::Path;
use std::{env, io};

use crate::cli::check::process::RunningProcess;
use crate::repository::disk::{ask_git, history};

/// The most programs between Git and this one, such as shells, husky and npm.
const MAX_WRAPPERS: usize = 12;

/// The commits that a push adds to a branch, or the range of `pre-commit run`.
#[derive(Clone, Debug)]
pub(super) struct Push {
    /// The last revision.
    pub tip: String,
    /// The revision before the first one; `None` if the remote has no commit of the branch.
    pub old_tip: Option<String>,
    remote: Option<String>,
}

/// How Git's hook `pre-push` has started this program.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PushHook {
    /// With `exec`, so that standard input belongs to this program.
    Direct,
    /// From a script whose later commands, such as `git lfs pre-push`, need its standard input.
    Wrapped,
}

/// Returns a variable of the process, unless it is empty.
pub(super) fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|it| !it.is_empty())
}

impl PushHook {
    /// Returns `None` unless `git push` has started this program.
    pub(super) fn detect() -> Option<Self> {
        // Git sets this for all its children.
        variable("GIT_EXEC_PATH")?;

        let mut ancestors = RunningProcess::ancestors().take(MAX_WRAPPERS).enumerate();
        let (wrappers, git) = ancestors.find(|(_, it)| it.is_git())?;
        let hook = if wrappers == 0 { Self::Direct } else { Self::Wrapped };
        (subcommand(&git.words) == Some("push")).then_some(hook)
    }

    /// Returns the first branch that gets new commits. Without Git's list, that is the current branch.
    pub(super) fn read(self, root: &Path) -> Option<Push> {
        if self == Self::Wrapped {
            return Push::between(root, "@{push}", "HEAD");
        }

        // `<local ref> <local hash> <remote ref> <remote hash>`
        io::read_to_string(io::stdin()).ok()?.lines().find_map(|line| {
            let words: Vec<_> = line.split(' ').collect();
            let [.., tip, _, old_tip] = words[..] else { return None };
            Push::between(root, old_tip, tip)
        })
    }
}

/// Returns the first word after the options in a command line of Git.
fn subcommand(words: &[String]) -> Option<&str> {
    let mut words = words.iter().skip(1);
    loop {
        let word = words.next()?.as_str();
        if matches!(word, "-c" | "-C" | "--git-dir" | "--work-tree") {
            words.next();
        } else if !word.starts_with('-') {
            return Some(word);
        }
    }
}

impl Push {
    /// Reads the variables of pre-commit. Returns `None` during a commit.
    pub(super) fn of_pre_commit() -> Option<Self> {
        Some(Self {
            tip: variable("PRE_COMMIT_TO_REF").or_else(|| variable("PRE_COMMIT_LOCAL_BRANCH"))?,
            old_tip: variable("PRE_COMMIT_FROM_REF"),
            remote: variable("PRE_COMMIT_REMOTE_NAME"),
        })
    }

    /// Returns the push that moves a remote branch from the revision `old_tip` to `tip`. Returns `None` if it deletes
    /// the branch, or has no new commit.
    fn between(root: &Path, old_tip: &str, tip: &str) -> Option<Self> {
        let tip = history::commit_of(root, tip)?;
        let mut old_tip = history::commit_of(root, old_tip);
        if old_tip.as_ref() == Some(&tip) {
            return None;
        }

        // A new or replaced branch starts at the last commit that some remote has.
        old_tip.take_if(|old_tip| history::shared_commits(root, &[old_tip, &tip]).is_none());
        if old_tip.is_none() {
            let commits = ask_git(root, &["rev-list", "--boundary", &tip, "--not", "--remotes"])?;
            if commits.is_empty() {
                return None;
            }
            // `--boundary` marks the commit before the unpushed ones with `-`.
            old_tip = commits.lines().find_map(|it| it.strip_prefix('-')).map(str::to_owned);
        }
        Some(Self { tip, old_tip, remote: Some("origin".to_owned()) })
    }

    /// Returns the last commits of the push that the remote already has, which the hook compares the push with.
    ///
    /// Besides the old tip of the branch, these can be in the remote's default branch. After `git merge main`, the
    /// findings that came from `main` must not count as new.
    pub(super) fn bases(&self, root: &Path) -> Option<Vec<String>> {
        let tip = history::commit_of(root, &self.tip)?;
        let old_tip = history::commit_of(root, self.old_tip.as_ref()?)?;
        let remote = self.remote.as_deref().unwrap_or("origin");
        let default_branch = ["HEAD", "main", "master", "trunk"].iter().find_map(|branch| {
            history::commit_of(root, &format!("refs/remotes/{remote}/{branch}"))
        });

        // If the default branch already contains the range, comparing with it would leave nothing to check. A push has
        // a remote, and the range of `pre-commit run --from-ref` has none.
        let end_of_range = if self.remote.is_some() { &tip } else { &old_tip };
        let contains_range = |branch: &String| {
            history::shared_commits(root, &[branch, end_of_range])
                .is_some_and(|it| it.contains(end_of_range))
        };
        let other_base = default_branch.filter(|it| !contains_range(it));
        history::shared_commits(root, &[&tip, &old_tip, other_base.as_ref().unwrap_or(&old_tip)])
    }
}

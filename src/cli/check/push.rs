//! Finds the commits of a push, in Git's hook `pre-push` or under pre-commit.

use std::collections::BTreeSet;
use std::io;
use std::path::Path;

use swarm_plan_project::repository::disk::{ask_git, history};

use crate::cli::check::process::RunningProcess;
use crate::cli::check::push_command::PushCommand;
use crate::cli::ci_base::event::variable;

/// The most programs between Git and this one, such as shells, husky and npm.
const MAX_WRAPPERS: usize = 12;

/// The commits that a push adds to a branch, or the range of `pre-commit run`.
#[derive(Clone, Debug)]
pub(super) struct Push {
    /// The branch or tag, as the user calls it.
    pub name: String,
    /// Whether pre-commit has described it, so that the file names which it passes belong to it.
    pub is_from_pre_commit: bool,
    /// The last revision.
    pub tip: String,
    /// The revision before the first one; `None` if the remote has no commit of the branch.
    pub old_tip: Option<String>,
    remote: Option<String>,
}

/// How Git's hook `pre-push` has started this program.
pub(super) enum PushHook {
    /// With `exec`, so that standard input belongs to this program.
    Direct,
    /// From a script whose later commands, such as `git lfs pre-push`, need its standard input.
    Wrapped(PushCommand),
}

fn short_name(reference: &str) -> String {
    reference.trim_start_matches("refs/heads/").trim_start_matches("refs/tags/").to_owned()
}

impl PushHook {
    /// Returns `None` unless `git push` has started this program.
    pub(super) fn detect() -> Option<Self> {
        // Git sets this for all its children.
        variable("GIT_EXEC_PATH")?;

        let mut ancestors = RunningProcess::ancestors().take(MAX_WRAPPERS).enumerate();
        let (wrappers, git) = ancestors.find(|(_, it)| it.is_git())?;
        let command = PushCommand::parse(&git.words)?;
        Some(if wrappers == 0 { Self::Direct } else { Self::Wrapped(command) })
    }

    /// Returns what a `pre-push` hook has to check: a push for each branch or tag that gets new commits. If several get
    /// the same commits, only the first is kept.
    pub(super) fn read(self, root: &Path) -> Vec<Push> {
        let mut pushes: Vec<_> = match self {
            Self::Direct => {
                // Git writes a line for each to standard input: `<local ref> <local hash> <remote ref> <remote hash>`.
                let list = io::read_to_string(io::stdin()).unwrap_or_default();
                let pushes = list.lines().filter_map(|line| {
                    let words: Vec<_> = line.split(' ').collect();
                    let [name, .., tip, _, old_tip] = words[..] else { return None };
                    Push::between(root, name, old_tip, tip)
                });
                pushes.collect()
            }
            // Later commands of the hook's script may need standard input, so use the command line of `git push`.
            Self::Wrapped(command) => {
                let references = command.references(root).into_iter();
                references
                    .filter_map(|it| Push::between(root, &it.source, &it.tracking, &it.source))
                    .collect()
            }
        };

        let mut seen = BTreeSet::new();
        pushes.retain(|it| seen.insert((it.tip.clone(), it.old_tip.clone())));
        pushes
    }
}

impl Push {
    /// Reads the variables of pre-commit. Returns `None` during a commit.
    pub(super) fn of_pre_commit() -> Option<Self> {
        let branch = variable("PRE_COMMIT_LOCAL_BRANCH");
        let tip = variable("PRE_COMMIT_TO_REF").or_else(|| branch.clone())?;
        Some(Self {
            name: short_name(branch.as_ref().unwrap_or(&tip)),
            is_from_pre_commit: true,
            tip,
            old_tip: variable("PRE_COMMIT_FROM_REF"),
            remote: variable("PRE_COMMIT_REMOTE_NAME"),
        })
    }

    /// Returns this push, which pre-commit has described, and those of the other references of the same command.
    /// pre-commit runs its hooks only for the first.
    pub(super) fn with_others(self, root: &Path) -> Vec<Self> {
        let mut all = match PushHook::detect() {
            Some(hook @ PushHook::Wrapped(_)) => hook.read(root),
            _ => Vec::new(),
        };
        let tip = history::commit_of(root, &self.tip);
        // With one reference, pre-commit knows better which it is.
        let has_several = all.len() > 1;
        all.retain(|it| has_several && Some(&it.tip) != tip.as_ref());
        all.insert(0, self);
        all
    }

    /// Returns the push of the reference `name` that moves a remote branch from the revision `old_tip` to `tip`.
    /// Returns `None` if it deletes the branch, doesn't move it, or creates it at a commit that a remote has.
    fn between(root: &Path, name: &str, old_tip: &str, tip: &str) -> Option<Self> {
        let tip = history::commit_of(root, tip)?;
        let mut old_tip = history::commit_of(root, old_tip);
        if old_tip.as_ref() == Some(&tip) {
            return None;
        }

        // A new branch has no old tip, and one that shares no history with its old tip has no usable one. Both start at
        // the last commit that some remote has, if there is one.
        old_tip.take_if(|old_tip| history::shared_commits(root, &[old_tip, &tip]).is_none());
        if old_tip.is_none() {
            let commits = ask_git(root, &["rev-list", "--boundary", &tip, "--not", "--remotes"])?;
            if commits.is_empty() {
                return None;
            }
            // `--boundary` marks the commit before the unpushed ones with `-`.
            old_tip = commits.lines().find_map(|it| it.strip_prefix('-')).map(str::to_owned);
        }
        Some(Self {
            name: short_name(name),
            is_from_pre_commit: false,
            tip,
            old_tip,
            remote: Some("origin".to_owned()),
        })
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

        // Don't compare with the default branch if that would hide commits that have to be checked. In a push, it hides
        // all of them if it contains the tip. `pre-commit run --from-ref A --to-ref B` has no remote, and asks for its
        // whole range, so the branch must not contain `A`.
        let limit = if self.remote.is_some() { &tip } else { &old_tip };
        let contains_limit = |branch: &String| {
            history::shared_commits(root, &[branch, limit]).is_some_and(|it| it.contains(limit))
        };
        let other_base = default_branch.filter(|it| !contains_limit(it));
        history::shared_commits(root, &[&tip, &old_tip, other_base.as_ref().unwrap_or(&old_tip)])
    }
}

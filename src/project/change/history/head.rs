//! The facts about a clone and its `HEAD` that all stacks of a repository share.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use swarm_plan_lint::behavior::running_commit::{CommitLabel, HistoryGap};

use crate::deploy::StackDeploy;
use crate::repository::discovery;
use crate::repository::disk::history::{self, CommitRange};
use crate::repository::disk::{self, Disk};

/// The commit that is checked out. Git is asked for each fact on first use.
pub(super) struct HeadCommit {
    root: PathBuf,
    /// It comes with its full hash.
    commit: OnceLock<Option<(CommitLabel, String)>>,
    has_descendants: OnceLock<Option<bool>>,
    contains_all_commits: OnceLock<bool>,
    is_shallow: OnceLock<bool>,
    failure: OnceLock<HistoryGap>,
}

impl HeadCommit {
    /// Returns `HEAD` of the repository at the absolute path `root`. All callers in the process share one value, whose
    /// fields start empty and are filled from Git on first use.
    pub(super) fn of(root: &Path) -> Arc<Self> {
        static KNOWN: Mutex<BTreeMap<PathBuf, Arc<HeadCommit>>> = Mutex::new(BTreeMap::new());

        let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        let head = known.entry(root.to_owned()).or_insert_with_key(|root| {
            let (commit, has_descendants, contains_all_commits, is_shallow, failure) =
                Default::default();
            Arc::new(Self {
                root: root.clone(),
                commit,
                has_descendants,
                contains_all_commits,
                is_shallow,
                failure,
            })
        });
        Arc::clone(head)
    }

    /// Returns the commit whose age the files of a deploy have, or `None` if they are outside any repository. A file that
    /// a job renders or pipes in is as old as the commit that is checked out.
    pub(super) fn of_deploy(deploy: &StackDeploy) -> Option<Arc<Self>> {
        let directory = if deploy.is_repeatable() {
            deploy.directory().ok()?
        } else {
            disk::absolute(".".as_ref()).ok()?
        };
        let root = discovery::root_of(&directory, &Disk);
        let has_files = deploy.source.exported.is_none();
        (has_files && disk::is_repository(&root)).then(|| Self::of(&root))
    }

    fn commit(&self) -> Option<&(CommitLabel, String)> {
        self.commit.get_or_init(|| history::head_commit(&self.root)).as_ref()
    }

    /// Returns the full hash of `HEAD`, or `None` if there is no commit yet or Git fails.
    pub(super) fn hash(&self) -> Option<&str> {
        self.commit().map(|(_, hash)| hash.as_str())
    }

    /// When it was committed, as the time since 1970.
    pub(super) fn time(&self) -> Option<Duration> {
        self.commit().map(|(commit, _)| commit.time)
    }

    /// Whether a branch or a reflog has a later commit that contains it. Returns `None` if Git fails.
    pub(super) fn has_descendants(&self) -> Option<bool> {
        *self.has_descendants.get_or_init(|| {
            let first = history::commits_changing(&self.root, CommitRange::Descendants, &[], 1)?;
            Some(!first.is_empty())
        })
    }

    /// Whether the clone is whole, and certainly has no commit that it lacks.
    pub(super) fn contains_all_commits(&self) -> bool {
        *self.contains_all_commits.get_or_init(|| {
            let first = history::commits_changing(&self.root, CommitRange::BeyondHead, &[], 1);
            first.is_some_and(|it| it.is_empty()) && !self.is_shallow()
        })
    }

    /// Whether the clone lacks older commits.
    pub(super) fn is_shallow(&self) -> bool {
        *self.is_shallow.get_or_init(|| history::is_shallow(&self.root))
    }

    /// Returns why a stack of this repository has no committed versions.
    pub(super) fn why_no_versions(&self) -> HistoryGap {
        let does_git_work = self.commit().is_some() || history::is_unborn(&self.root);
        if does_git_work { HistoryGap::OutsideGit } else { self.why_git_failed() }
    }

    /// Returns the reason for a question that Git has failed to answer.
    pub(super) fn why_git_failed(&self) -> HistoryGap {
        const UNREADABLE: &str = "git cannot read the history";

        let reason =
            self.failure.get_or_init(|| match history::why_unusable(&self.root, UNREADABLE) {
                Some(message) => HistoryGap::GitFails(message),
                None if history::is_partial(&self.root) => HistoryGap::PartialClone,
                None => HistoryGap::GitFails(format!("{UNREADABLE}; run `git fsck`")),
            });
        reason.clone()
    }
}

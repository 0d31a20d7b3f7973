//! The answer to "which commit is running?", on which reverts, stale jobs and changes by hand all rest.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use swarm_plan_core::stack::committed_value::CommittedValue;
use swarm_plan_core::swarm::spec::ServiceSpec;

/// A commit, as reports name it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommitLabel {
    /// The short hash.
    pub id: String,
    pub day: String,
    /// When it was committed, as the time since 1970.
    pub time: Duration,
}

/// The commit from which a running service or config was deployed, and how it relates to `HEAD`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunningCommit {
    /// `HEAD` itself, or a commit that it contains.
    Ancestor(CommitLabel),
    /// A commit that contains `HEAD`.
    Descendant(CommitLabel),
    OtherBranch(CommitLabel),
    /// The whole history was searched, so someone has changed it by hand.
    NoCommit,
    Unknown(HistoryGap),
}

/// Why a search that has found no commit proves nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HistoryGap {
    ShallowClone,
    /// A partial clone cannot fetch the files of other commits.
    PartialClone,
    /// The stack files, or some of its values, are not stored in Git.
    OutsideGit,
    /// A CI job has the files, but no repository, as after a download of an archive.
    JobWithoutRepository,
    /// Only this many commits were searched.
    SearchCut(usize),
    /// Git is missing or fails. The message has the cure, if one is known.
    GitFails(String),
}

impl HistoryGap {
    /// Returns the reason and its cure, if the fault lies with the clone or with Git.
    pub fn with_cure(&self) -> Option<&str> {
        match self {
            Self::ShallowClone => Some("the clone is shallow; run `git fetch --unshallow`"),
            Self::PartialClone => {
                Some("the partial clone cannot reach its remote; clone without `--filter`")
            }
            Self::JobWithoutRepository => {
                Some("the job has no Git history; install Git before the checkout")
            }
            Self::GitFails(message) => Some(message),
            Self::OutsideGit | Self::SearchCut(_) => None,
        }
    }

    /// Whether Git should have answered. In contrast, a shallow clone lacks older commits on purpose.
    pub(crate) fn is_fault_of_job(&self) -> bool {
        matches!(self, Self::PartialClone | Self::JobWithoutRepository | Self::GitFails(_))
    }
}

/// What the Git history says about a running service or config.
#[derive(Clone, Debug)]
pub struct ServiceHistory {
    pub commit: RunningCommit,
    /// The commit of another branch that its image is named after, if only the specs of that are known to be in `HEAD`.
    pub unmerged_commit: Option<CommitLabel>,
    /// Whether it also differs from that commit in values that Git does not store.
    pub differs_outside_git: bool,
    /// The API paths of the fields, except for the image, in which it differs from the commit that is most like it.
    /// `None` if the history cannot tell.
    pub uncommitted_fields: Option<BTreeSet<String>>,
    /// Whether a commit has the running image. `None` if the history cannot tell.
    pub has_image: Option<bool>,
    /// The values that commits give to its variables, except for secrets. Running values that fit none of them
    /// stay hashed, because any of them could be a password that was never in the repository.
    pub committed_values: BTreeSet<CommittedValue>,
    /// Whether no commit matches it, and `HEAD` would undo an update that is later than that commit.
    pub is_newer_by_date: bool,
    /// Its versions before each of the recent commits that it runs, newest first.
    pub earlier_versions: Vec<EarlierVersion>,
}

impl ServiceHistory {
    /// Returns the history of a service that could not be compared with any commit.
    pub fn unknown(reason: HistoryGap) -> Self {
        Self {
            commit: RunningCommit::Unknown(reason),
            unmerged_commit: None,
            differs_outside_git: false,
            uncommitted_fields: None,
            has_image: None,
            committed_values: BTreeSet::new(),
            is_newer_by_date: false,
            earlier_versions: Vec::new(),
        }
    }

    /// Says where the running version of a service comes from, if that is known.
    pub fn sentence(&self) -> Option<String> {
        // If a value from an ignored env file differs, the commit alone did not produce what runs.
        if self.differs_outside_git {
            return None;
        }
        match &self.commit {
            RunningCommit::Ancestor(commit)
            | RunningCommit::Descendant(commit)
            | RunningCommit::OtherBranch(commit) => {
                Some(format!("It runs revision {} of {}.", commit.id, commit.day))
            }
            RunningCommit::NoCommit => {
                Some("It was changed by hand: no commit has the running value.".to_owned())
            }
            RunningCommit::Unknown(HistoryGap::SearchCut(count)) => {
                Some(format!("None of the last {count} revisions has the running value."))
            }
            RunningCommit::Unknown(_) => None,
        }
    }

    /// Whether it has a value that no commit is known to have.
    pub fn may_be_changed_by_hand(&self) -> bool {
        self.has_image == Some(false)
            || self.uncommitted_fields.as_ref().is_none_or(|it| !it.is_empty())
    }

    /// Stops counting a running value as changed by hand if the commits explain it for an `other` environment of the
    /// stack.
    ///
    /// The swarm might run that environment: with the variables of staging, the values of production look like manual
    /// changes.
    pub fn excuse(&mut self, other: &Self) {
        match (&mut self.uncommitted_fields, &other.uncommitted_fields) {
            // A field is only uncommitted if neither environment explains it.
            (Some(own), Some(unexplained)) => own.retain(|it| unexplained.contains(it)),
            // This history cannot tell, but the other one explains every field.
            (own @ None, Some(unexplained)) if unexplained.is_empty() => {
                *own = Some(BTreeSet::new());
            }
            _ => {}
        }
        if other.has_image == Some(true) {
            self.has_image = Some(true);
        }
        // `NoCommit` claims a change by hand, but the difference may only be the choice of environment.
        if self.commit == RunningCommit::NoCommit && other.commit != RunningCommit::NoCommit {
            self.commit = RunningCommit::Unknown(HistoryGap::OutsideGit);
        }
    }

    /// Whether it runs a commit that `HEAD` doesn't contain.
    pub(crate) fn is_beyond_head(&self) -> bool {
        matches!(self.commit, RunningCommit::Descendant(_) | RunningCommit::OtherBranch(_))
    }
}

/// The histories of services and configs, by their names in the swarm.
pub type ServiceHistories = BTreeMap<String, ServiceHistory>;

/// A service as it was committed before a recent commit that runs. Settings are named by their paths in the API.
#[derive(Clone, Debug)]
pub struct EarlierVersion {
    /// It has `${NAME}` for each value that Git does not store.
    pub spec: ServiceSpec,
    /// The settings that the running commits have changed since, except for those whose value one of them took back.
    pub updated: BTreeSet<String>,
    /// The settings that each of those commits has changed.
    pub updated_by_commit: Vec<BTreeSet<String>>,
    /// The settings in which `HEAD` differs from it. `None` if the files have uncommitted edits.
    pub differing_in_head: Option<BTreeSet<String>>,
}

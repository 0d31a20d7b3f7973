//! The facts about `HEAD` that all stacks of a repository share.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};
use std::time::Duration;

use crate::repository::disk::history::{descendants_of_head, time_of_head};

/// The commit that is checked out. Git is asked for each fact on first use.
pub(super) struct HeadCommit {
    root: PathBuf,
    time: OnceLock<Option<Duration>>,
    has_descendants: OnceLock<bool>,
}

impl HeadCommit {
    /// Returns `HEAD` of the repository at the absolute path `root`.
    pub(super) fn of(root: &Path) -> Arc<Self> {
        static KNOWN: Mutex<BTreeMap<PathBuf, Arc<HeadCommit>>> = Mutex::new(BTreeMap::new());

        let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        let head = known.entry(root.to_owned()).or_insert_with_key(|root| {
            let root = root.clone();
            Arc::new(Self { root, time: OnceLock::new(), has_descendants: OnceLock::new() })
        });
        Arc::clone(head)
    }

    /// When it was committed, as the time since 1970. Returns `None` if there is no such commit.
    pub(super) fn time(&self) -> Option<Duration> {
        *self.time.get_or_init(|| time_of_head(&self.root))
    }

    /// Whether a branch or a reflog has a later commit that contains it.
    pub(super) fn has_descendants(&self) -> bool {
        *self.has_descendants.get_or_init(|| !descendants_of_head(&self.root, &[], 1).is_empty())
    }
}

//! Finds the commits whose hashes are the tags of running images, as after a deploy with `TAG: ${{ github.sha }}`.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::build::tag_of;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_lint::behavior::running_commit::{CommitLabel, RunningCommit};

use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::repository::disk::history::{commits_with_prefixes, is_referenced, shared_commits};
use crate::repository::disk::merged::is_merged;

/// The length to which Git abbreviates a hash.
const SHORTEST_HASH: usize = 7;

/// A commit that a running image is named after.
pub(super) struct TaggedCommit {
    pub commit: RunningCommit,
    pub version: Arc<CommittedVersion>,
    /// The last commit that it shares with `HEAD`.
    pub merge_base: String,
    hash: String,
    is_merged: OnceCell<bool>,
}

impl TaggedCommit {
    /// Returns the commits whose hashes are in the image tags of these `services`, as in `app:sha-1a2b3c4`, each with
    /// its relation to `HEAD`.
    pub(super) fn all<'a>(
        services: impl Iterator<Item = &'a RunningService>,
        versions: &StackVersions,
    ) -> Vec<Self> {
        let prefixes: BTreeSet<&str> = services.flat_map(possible_hashes).collect();
        if prefixes.is_empty() {
            return Vec::new();
        }

        // If Git fails, no commit counts as tagged, and the caller goes on to compare specs with the history.
        let commits = commits_with_prefixes(versions.root(), &prefixes).into_iter().flatten();
        let tagged = commits.filter_map(|(label, hash)| {
            let version = versions.at(&label.id)?;
            let head = versions.head.hash()?;
            // In a shallow clone, the commit and `HEAD` may have no common ancestor.
            let merge_base = shared_commits(versions.root(), &[&hash, head])?.into_iter().next()?;
            let commit = if merge_base == hash {
                RunningCommit::Ancestor(label)
            } else if merge_base == head {
                RunningCommit::Descendant(label)
            } else if is_referenced(versions.root(), &hash) {
                RunningCommit::OtherBranch(label)
            } else {
                // No branch or tag has the commit. It was probably replaced, as by `git commit --amend`, so ignore it.
                return None;
            };
            Some(Self { commit, version, merge_base, hash, is_merged: OnceCell::new() })
        });
        tagged.collect()
    }

    /// Returns it if it is of another branch, whose changes `HEAD` of the repository at `root` might lack.
    ///
    /// The branch counts as merged if a commit of `HEAD` has its version of every file that it changed, or the same patches.
    pub(super) fn if_unmerged(&self, root: &Path) -> Option<&CommitLabel> {
        let RunningCommit::OtherBranch(commit) = &self.commit else { return None };
        let is_merged =
            self.is_merged.get_or_init(|| is_merged(root, &self.merge_base, &self.hash));
        (!is_merged).then_some(commit)
    }

    /// Whether the image of this `service` is named after it.
    pub(super) fn is_tag_of(&self, service: &RunningService) -> bool {
        possible_hashes(service).any(|it| self.hash.starts_with(it))
    }
}

/// Returns the parts of the tag that was last deployed which can be hashes, as in `sha-1a2b3c4`.
fn possible_hashes(service: &RunningService) -> impl Iterator<Item = &str> {
    let tag = service.spec.labels.get(IMAGE_LABEL).map(|it| tag_of(it));
    let parts = tag.into_iter().flat_map(|it| it.split(['-', '_', '.']));
    parts.filter(|it| it.len() >= SHORTEST_HASH && it.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

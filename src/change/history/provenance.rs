//! Finds the commit that a running service was deployed from, and the fields in which it differs from that commit.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::Cluster;

use crate::change::history::comparison::{CommitComparison, ComparedSwarm, ImageMatch};
use crate::change::history::recent::CommitLabel;
use crate::change::history::stale::ServiceTimeline;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::models::manual_change::ServiceHistory;

/// The source of the running version of a service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Origin {
    /// The files are not tracked by Git, or the clone lacks their history.
    #[default]
    Unknown,
    /// The service matches this revision, which was committed on `day`.
    Revision { id: String, day: String },
    /// The service matches no revision of the files.
    ByHand,
    /// The service matches none of this many recent revisions. Older ones were not searched.
    NotIn(usize),
}

/// What the history says about one running service or config.
pub(crate) struct Provenance {
    pub origin: Origin,
    pub(super) history: ServiceHistory,
}

/// Looks for the commits whose deploys gave the services and configs with these `names` their state in `swarm`. `deploy`
/// must have read that swarm, which says when each service was updated.
pub(crate) fn search(
    deploy: &StackDeploy,
    swarm: &Cluster,
    names: &[&str],
) -> BTreeMap<String, Provenance> {
    let Some(versions) = StackVersions::of(deploy) else { return BTreeMap::new() };
    let swarm = ComparedSwarm::new(swarm, &deploy.stack_name());

    let provenance_of = |name: &str| {
        let mut best = BestMatch::default();
        let timeline = ServiceTimeline::new(name, deploy, &swarm, Some(&versions));
        // In the job of an older commit, the swarm runs a later one.
        for version in timeline.later_versions().chain(versions.ancestors()) {
            best.add_version(&version, name, &swarm);
            if best.exact.is_some() {
                break;
            }
        }
        best.into_provenance(|| versions.origin_of_unmatched())
    };
    names.iter().map(|name| ((*name).to_owned(), provenance_of(name))).collect()
}

/// The commits so far that are most like a running service or config.
#[derive(Default)]
struct BestMatch {
    exact: Option<CommitLabel>,
    /// The smallest number of differing fields, and the fields that differ in every commit with that number.
    closest: Option<(usize, BTreeSet<String>)>,
    /// The newest commit with the running image.
    with_image: Option<CommitLabel>,
    has_unknown_image: bool,
    has_reached_deployed_image: bool,
    differs_outside_git: bool,
    /// See [`ServiceHistory::committed_values`].
    committed_values: BTreeSet<String>,
}

impl BestMatch {
    fn add_version(&mut self, version: &CommittedVersion, name: &str, swarm: &ComparedSwarm) {
        if let Some(comparison) = version.compare(swarm).get(name) {
            self.add_commit(comparison, &version.commit);
        }
    }

    /// Takes one `commit` into account in the search for the commit from which a running service was deployed.
    /// `comparison` says how the service differs from it. Commits are added from the newest to the oldest, until
    /// `exact` is set.
    ///
    /// There are three results. `exact` is a commit that matches the service. `with_image` is the newest commit with
    /// the running image. `keep_closest` remembers the differing fields of the nearest match: if no commit matches,
    /// those fields were probably changed by hand, as with `docker service scale`.
    fn add_commit(&mut self, comparison: &CommitComparison, commit: &CommitLabel) {
        let CommitComparison { image, may_be_last_deploy, differs_outside_git, .. } = *comparison;
        // The plain values of all commits are collected, so that a report can show them instead of their hashes.
        self.committed_values.extend(comparison.committed_values.clone());
        match image {
            ImageMatch::Same if self.with_image.is_none() => self.with_image = Some(commit.clone()),
            ImageMatch::Unknown => self.has_unknown_image = true,
            ImageMatch::Same | ImageMatch::Other => {}
        }

        let is_exact = comparison.is_exact();
        if is_exact {
            self.exact = Some(commit.clone());
            self.differs_outside_git = differs_outside_git;
        }

        // Not every commit may count as the nearest match: a service that was scaled to 1 by hand is not explained by
        // an old release that also had one replica. `may_be_last_deploy` says that the commit might have the image that
        // `docker stack deploy` last sent. Once the search has passed such a commit, older ones with another image are
        // *superseded*, and are skipped. Newer ones still count, because an undo can restore an old image and keep
        // their settings.
        let is_superseded = self.has_reached_deployed_image && !may_be_last_deploy;
        self.has_reached_deployed_image |= may_be_last_deploy;
        if is_exact || !is_superseded {
            self.keep_closest(comparison.other_fields.clone());
        }
    }

    fn keep_closest(&mut self, fields: BTreeSet<String>) {
        match &mut self.closest {
            Some((count, _)) if *count < fields.len() => {}
            Some((count, known)) if *count == fields.len() => {
                known.retain(|it| fields.contains(it));
            }
            _ => self.closest = Some((fields.len(), fields)),
        }
    }

    /// Ends the search. `unmatched` returns the origin of a service that no commit explains.
    ///
    /// The history only says that a field or the image was never committed if all of it was searched. Finding a value
    /// is proof in any clone, but not finding it means nothing in a shallow one.
    fn into_provenance(self, unmatched: impl FnOnce() -> Origin) -> Provenance {
        let differing_fields = self.closest.map(|(_, fields)| fields);
        let found_fields = differing_fields.as_ref().is_some_and(BTreeSet::is_empty);
        let found_image = self.with_image.is_some();

        // After an undo, the image comes from one commit and the settings from another. The image then names the origin.
        let commit = if found_fields { self.exact.or(self.with_image) } else { self.exact };
        let origin =
            commit.map_or_else(unmatched, |CommitLabel { id, day }| Origin::Revision { id, day });

        let is_search_complete = origin != Origin::Unknown && differing_fields.is_some();
        let are_fields_decided = found_fields || is_search_complete;
        let is_image_decided = found_image || (is_search_complete && !self.has_unknown_image);
        let history = ServiceHistory {
            uncommitted_fields: if are_fields_decided { differing_fields } else { None },
            has_image: is_image_decided.then_some(found_image),
            committed_values: self.committed_values,
        };

        // A value from an ignored env file differs, so the commit alone did not produce what runs.
        let origin = if self.differs_outside_git { Origin::Unknown } else { origin };
        Provenance { origin, history }
    }
}

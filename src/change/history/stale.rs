//! Decides whether a running service is newer than the commit that is being deployed, as when someone runs the job of
//! an older commit again.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use swarm_plan_core::cluster::Cluster;

use crate::analysis::history::UpdatedService;
use crate::change::history::comparison::{CommitComparison, ComparedSwarm};
use crate::change::history::head::HeadCommit;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::models::manual_change::IMAGE_PATH;
use crate::models::revert::NewerInSwarm;
use crate::repository::discovery;
use crate::repository::disk::history::LaterCommit;
use crate::repository::disk::{self, Disk};

/// Returns those of the `services` of a deploy that are newer in the `swarm` than in `HEAD`, by their names.
pub(super) fn newer_in_swarm(
    deploy: &StackDeploy,
    swarm: &Cluster,
    services: &[UpdatedService],
) -> BTreeMap<String, NewerInSwarm> {
    let Some(head) = head_of(deploy) else { return BTreeMap::new() };
    // Most deploys undo nothing, and are of the newest commit.
    if services.iter().all(|it| it.restored.is_empty()) && !head.has_descendants() {
        return BTreeMap::new();
    }

    let versions = StackVersions::of(deploy);
    let running = ComparedSwarm::new(swarm, &deploy.stack_name());
    let earlier = LazyCell::new(|| with_previous_specs(swarm));
    let earlier = LazyCell::new(|| ComparedSwarm::new(&earlier, &deploy.stack_name()));

    let mut newer = BTreeMap::new();
    for UpdatedService { name, restored } in services {
        let timeline = ServiceTimeline::new(name, deploy, &running, versions.as_deref());
        let evidence = timeline.later_commit().map(NewerInSwarm::LaterCommit).or_else(|| {
            (!restored.is_empty() && timeline.is_newer_by_date()).then_some(NewerInSwarm::LaterDate)
        });
        if let Some(evidence) = evidence
            && !timeline.is_restored_by_edit(restored, &earlier)
        {
            newer.insert((*name).to_owned(), evidence);
        }
    }
    newer
}

/// Returns the commit whose age the files of a deploy have, or `None` if they are outside any repository. A file that
/// a job renders or pipes in is as old as the commit that is checked out.
fn head_of(deploy: &StackDeploy) -> Option<Arc<HeadCommit>> {
    let directory = if deploy.is_repeatable() {
        deploy.directory().ok()?
    } else {
        disk::absolute(".".as_ref()).ok()?
    };
    let root = discovery::root_of(&directory, &Disk);
    let has_files = deploy.source.exported.is_none();
    (has_files && disk::is_repository(&root)).then(|| HeadCommit::of(&root))
}

/// Returns the swarm with each service as it was before its last update.
fn with_previous_specs(swarm: &Cluster) -> Cluster {
    let mut swarm = swarm.clone();
    for service in swarm.running.iter_mut().flat_map(|it| it.services.values_mut()) {
        if let Some(previous) = service.previous.take() {
            service.spec = previous;
        }
    }
    swarm
}

/// The last update of a running service, and the commits before and after it.
pub(super) struct ServiceTimeline<'a> {
    name: &'a str,
    swarm: &'a ComparedSwarm<'a>,
    /// When the service was updated, as the time since 1970, if the swarm says so.
    updated_at: Option<Duration>,
    head: Option<Arc<HeadCommit>>,
    /// `None` if Git does not store the stack files.
    versions: Option<&'a StackVersions>,
}

impl<'a> ServiceTimeline<'a> {
    /// Takes the service with this `name` in the `swarm`, and the `versions` of the stack of its `deploy`.
    pub(super) fn new(
        name: &'a str,
        deploy: &StackDeploy,
        swarm: &'a ComparedSwarm<'a>,
        versions: Option<&'a StackVersions>,
    ) -> Self {
        let updated_at = deploy.swarm.inventory.reported.updated_at.get(name).copied();
        Self { name, swarm, updated_at, head: head_of(deploy), versions }
    }

    /// Returns the versions after `HEAD` that the last update can have deployed, newest first.
    pub(super) fn later_versions(&self) -> impl DoubleEndedIterator<Item = Arc<CommittedVersion>> {
        let descendants = self.versions.map_or(&[][..], StackVersions::descendants);
        // A rebase gives new dates to commits that are deployed already. If `HEAD` seems to be later than the update,
        // but neither it nor an ancestor explains what runs, the dates therefore rule nothing out. Neither do they for
        // a service that was never updated, and so has no date.
        let lacks_order = self.updated_at.is_none() || self.is_head_after_update();
        let are_dates_doubtful = !descendants.is_empty() && lacks_order && !self.matches_ancestor();
        let precedes_update = move |commit: &&LaterCommit| {
            are_dates_doubtful || self.updated_at.is_some_and(|it| commit.time <= it)
        };
        descendants.iter().filter(precedes_update).filter_map(|it| self.versions?.later(it))
    }

    /// Returns the first commit after `HEAD` that has what runs, unless `HEAD` has that too.
    fn later_commit(&self) -> Option<String> {
        let is_running = |version: &Arc<CommittedVersion>| {
            version.compare(self.swarm).get(self.name).is_some_and(CommitComparison::is_exact)
        };
        let later = self.later_versions().rev().find(is_running)?;
        let matches_head = self.versions?.ancestors().next().is_some_and(|it| self.matches(&it));
        (!matches_head).then(|| later.commit.id.clone())
    }

    /// Whether the update followed `HEAD`, and no commit up to `HEAD` explains it.
    fn is_newer_by_date(&self) -> bool {
        let are_dates_known =
            self.updated_at.is_some() && self.head.as_ref().is_some_and(|it| it.time().is_some());
        are_dates_known && !self.is_head_after_update() && !self.matches_ancestor()
    }

    fn is_head_after_update(&self) -> bool {
        let times = self.updated_at.and_then(|update| Some((self.head.as_ref()?.time()?, update)));
        // Git keeps only whole seconds.
        times.is_some_and(|(commit, update)| commit.as_secs() >= update.as_secs())
    }

    fn matches_ancestor(&self) -> bool {
        self.versions.into_iter().flat_map(StackVersions::ancestors).any(|it| self.matches(&it))
    }

    /// Whether the last update can have deployed this `version`, with other values for its variables.
    fn matches(&self, version: &CommittedVersion) -> bool {
        let service = self.swarm.cluster.running.as_ref().and_then(|it| it.services.get(self.name));
        let update = service.and_then(|it| Some((it.previous.as_ref()?, &it.spec)));
        version.compare(self.swarm).get(self.name).is_some_and(CommitComparison::is_exact)
            && update.is_none_or(|(previous, spec)| version.texts().explains_update(previous, spec))
    }

    /// Whether uncommitted edits, and not `HEAD`, give the `restored` settings the values that they have in the
    /// `earlier` swarm. The image does not count, because many jobs write its tag into the file.
    fn is_restored_by_edit(&self, restored: &BTreeSet<String>, earlier: &ComparedSwarm) -> bool {
        let mut settings = restored.iter().filter(|it| *it != IMAGE_PATH).peekable();
        let head = settings.peek().and_then(|_| self.versions?.ancestors().next());
        head.is_some_and(|head| {
            let comparisons = head.compare(earlier);
            let differing = comparisons.get(self.name).map(|it| &it.other_fields);
            settings.all(|path| differing.is_some_and(|it| it.contains(path)))
        })
    }
}

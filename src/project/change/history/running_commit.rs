//! Finds the commit that each service of a stack runs.
//!
//! The tag of an image is the best evidence. Otherwise, the running spec is compared with the commits in the order of
//! `StackSearch::candidates`, and the first match wins.

use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::iter::once_with;
use std::sync::Arc;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_lint::analysis::history::AskedService;
use swarm_plan_lint::behavior::manual_change::IMAGE_PATH;
use swarm_plan_lint::behavior::running_commit::{
    CommitLabel, HistoryGap, RunningCommit, ServiceHistories, ServiceHistory,
};

use crate::change::history::best_match::BestMatch;
use crate::change::history::comparison::{CommitComparison, ComparedSwarm};
use crate::change::history::earlier_versions::before_recent_commits;
use crate::change::history::head::HeadCommit;
use crate::change::history::recent::MAX_REVISIONS;
use crate::change::history::tagged::TaggedCommit;
use crate::change::history::update_dates::UpdateDates;
use crate::change::history::versions::{CommittedVersion, StackVersions};
use crate::deploy::StackDeploy;
use crate::repository::discovery::{is_repository, root_of};
use crate::repository::disk::history::CommitRange;
use crate::repository::disk::{Disk, absolute};

/// A commit that a service might run, and the stack as it deploys it.
type Candidate = (RunningCommit, Arc<CommittedVersion>);

/// Looks for the commits whose deploys gave these `services` or configs their state in `swarm`. `deploy` must have read
/// that swarm, which says when each service was updated.
///
/// The swarm might run another environment of the stack. Compared with `staging`, the values of `prod` would look like
/// manual changes, so a value does not count as one if any of those environments explains it.
pub fn find(
    deploy: &StackDeploy,
    variables: &Environment,
    swarm: &Cluster,
    services: &[AskedService],
) -> ServiceHistories {
    let mut histories = find_in_environment(deploy, variables, swarm, services);
    for other in deploy.other_environments() {
        // Each search is slow, so stop once no value is left to explain.
        if !histories.values().any(ServiceHistory::may_be_changed_by_hand) {
            break;
        }
        for (name, explanation) in find_in_environment(&other, variables, swarm, services) {
            histories.entry(name).and_modify(|it| it.excuse(&explanation));
        }
    }
    histories
}

/// Looks for the commits that these `services` run in `swarm`, assuming that they were deployed as `deploy` describes.
/// The environment's `variables` show whether this is a CI job.
fn find_in_environment(
    deploy: &StackDeploy,
    variables: &Environment,
    swarm: &Cluster,
    services: &[AskedService],
) -> ServiceHistories {
    // If the deploy only releases new images, all that matters is whether a service runs a commit that `HEAD` lacks.
    // The slow search is skipped if the clone is not shallow, and has no such commit.
    let is_newest = || HeadCommit::of_deploy(deploy).is_some_and(|it| it.contains_all_commits());
    if services.iter().all(|it| it.is_plain_release) && is_newest() {
        return ServiceHistories::new();
    }
    let Some(versions) = StackVersions::of(deploy) else {
        return histories_without_commits(deploy, variables, services);
    };

    let stack = deploy.stack_name();
    let running = swarm.running.iter().flat_map(|it| it.services_of(&stack));
    let search = StackSearch {
        deploy,
        tagged: TaggedCommit::all(running.map(|(_, service)| service), &versions),
        versions: &versions,
        swarm: ComparedSwarm::new(swarm, &stack),
        before_updates: OnceCell::new(),
    };
    services.iter().map(|it| (it.name.to_owned(), search.history_of(it))).collect()
}

/// Returns what is known about the `services` of a stack whose files have no history in Git. Their commits stay
/// unknown, but the dates can still show that the deploy would undo a newer update.
fn histories_without_commits(
    deploy: &StackDeploy,
    variables: &Environment,
    services: &[AskedService],
) -> ServiceHistories {
    let head = HeadCommit::of_deploy(deploy);
    // The files might be outdated if this is a CI job, which can be a rerun for an old commit. Assume that someone who
    // edits files without Git has the newest ones.
    let is_job = ["CI", "GITHUB_WORKSPACE"].iter().any(|it| variables.contains_key(*it));
    // That doubt only remains if the job has no repository at all, and has not exported the files from the running
    // stack. Assume that a job that runs in a repository has generated any files outside it.
    let runs_in_repository =
        || absolute(".".as_ref()).is_ok_and(|it| is_repository(&root_of(&it, &Disk), &Disk));
    let is_job_without_repository =
        is_job && head.is_none() && deploy.source.exported.is_none() && !runs_in_repository();
    let reason = head.as_ref().map_or(HistoryGap::OutsideGit, |it| it.why_no_versions());
    let histories = services.iter().map(|service| {
        // Outdated files would return settings to their values before the service's last update.
        let undoes_last_update = !service.restored.is_empty();
        let is_newer_by_date = undoes_last_update
            && UpdateDates::of(service.name, deploy, head.as_deref()).follows_head();
        let reason = if is_job_without_repository && undoes_last_update {
            HistoryGap::JobWithoutRepository
        } else {
            reason.clone()
        };
        let history = ServiceHistory { is_newer_by_date, ..ServiceHistory::unknown(reason) };
        (service.name.to_owned(), history)
    });
    histories.collect()
}

/// The search for the commits of one stack. Its services share the versions and the tagged commits.
struct StackSearch<'a> {
    deploy: &'a StackDeploy,
    versions: &'a StackVersions,
    swarm: ComparedSwarm<'a>,
    tagged: Vec<TaggedCommit>,
    /// The swarm with each service as it was before its last update.
    before_updates: OnceCell<Cluster>,
}

impl StackSearch<'_> {
    /// Finds the commit that one `service` runs: by the tags of the stack's images, or else by comparing specs. Also
    /// collects what tells a deliberate revert from a job for an outdated commit.
    fn history_of(&self, service: &AskedService) -> ServiceHistory {
        let name = service.name;
        let dates = UpdateDates::of(name, self.deploy, Some(&self.versions.head));

        let mut best = BestMatch::default();
        let found =
            self.by_tag(name, dates, &mut best).or_else(|| self.by_specs(name, dates, &mut best));
        // Even if no commit matches, the checkout counts as outdated if the deploy undoes an update that is later than
        // `HEAD`. That does not hold if the user's uncommitted edits are what undoes it.
        let undoes_last_update = !service.restored.is_empty();
        let is_newer_by_date = found.is_none()
            && undoes_last_update
            && dates.follows_head()
            && !self.is_restored_by_edit(name, &service.restored);
        let found = found.unwrap_or_else(|| self.without_match(name, &best));
        let mut history = ServiceHistory { is_newer_by_date, ..best.into_history(found) };

        // Even if the specs match an ancestor, the image can have code from an unmerged branch, such as a hotfix.
        if matches!(history.commit, RunningCommit::Ancestor(_)) {
            let is_own =
                |it: &&TaggedCommit| self.service(name).is_some_and(|own| it.is_tag_of(own));
            let mut own = self.tagged.iter().filter(is_own);
            history.unmerged_commit =
                own.find_map(|it| it.if_unmerged(self.versions.root())).cloned();
        }
        // To recognize a revert of recent commits, the rules need the versions before them.
        if service.may_revert_commit
            && let RunningCommit::Ancestor(commit) = &history.commit
            && let Some(now) = self.deploy.swarm.inventory.reported.read_at
        {
            let earlier = before_recent_commits(name, commit, now, &self.swarm, self.versions);
            history.earlier_versions = earlier.unwrap_or_default();
        }
        history
    }

    /// Finds the commit that the service `name` runs among those whose hash is an image tag, as in `app:1a2b3c4`. The
    /// commit's spec must match the running one. Each comparison is recorded in `best`.
    fn by_tag(
        &self,
        name: &str,
        dates: UpdateDates,
        best: &mut BestMatch,
    ) -> Option<RunningCommit> {
        let is_own =
            |tagged: &&TaggedCommit| self.service(name).is_some_and(|it| tagged.is_tag_of(it));
        // Try the service's own tag first. A service with an image such as `redis:7` relies on the tags of the others.
        let (own, of_other_services): (Vec<_>, Vec<_>) = self.tagged.iter().partition(is_own);
        let mut all = own.into_iter().chain(of_other_services);
        let tagged = all.find(|it| self.compare(name, &it.commit, &it.version, best))?;

        let better = match &tagged.commit {
            // An image that is built only if the code changes keeps its tag, so a later commit can be what runs.
            RunningCommit::Ancestor(_) => self.descendant_instead_of_head(name, dates),
            // After a squash merge, the tagged commit seems to be unmerged, although an ancestor has the same specs.
            RunningCommit::OtherBranch(_) => {
                self.ancestor_like(tagged).map(RunningCommit::Ancestor)
            }
            _ => None,
        };
        better.or_else(|| Some(tagged.commit.clone()))
    }

    /// Returns the first descendant from before the last update of a service that matches it, unless `HEAD` does too.
    fn descendant_instead_of_head(&self, name: &str, dates: UpdateDates) -> Option<RunningCommit> {
        let matches = |version: Arc<CommittedVersion>| {
            version.compare(&self.swarm).get(name).is_some_and(CommitComparison::is_exact)
        };
        let mut deployable =
            self.versions.descendants()?.iter().rev().filter(|it| dates.follows(it));
        let commit = deployable.find(|it| self.versions.at(&it.id).is_some_and(matches))?;
        let is_head = self.versions.of_head().is_some_and(matches);
        (!is_head).then(|| RunningCommit::Descendant(commit.clone()))
    }

    /// Returns the newest ancestor of `HEAD` that explains all running services that a commit of another branch does.
    /// Those before the start of that branch don't count, because it can have gone back to one of them.
    fn ancestor_like(&self, other: &TaggedCommit) -> Option<CommitLabel> {
        let comparisons = other.version.compare(&self.swarm);
        let explained = || comparisons.iter().filter(|(_, it)| it.is_exact());
        let explains_all = |version: Arc<CommittedVersion>| {
            let own = version.compare(&self.swarm);
            explained().all(|(name, _)| own.get(name).is_some_and(CommitComparison::is_exact))
        };

        let since = self.versions.commits_in(CommitRange::Since(&other.merge_base))?;
        let at_start = self.versions.commits_in(CommitRange::MainLineOf(&other.merge_base))?;
        let mut ancestors = since.into_iter().chain(at_start.into_iter().take(1));
        ancestors.find(|it| self.versions.at(&it.id).is_some_and(explains_all))
    }

    /// Returns the first of the [`Self::candidates`] that the last update can have deployed.
    fn by_specs(
        &self,
        name: &str,
        dates: UpdateDates,
        best: &mut BestMatch,
    ) -> Option<RunningCommit> {
        let (commit, _) = self.candidates(dates).find(|(commit, version)| {
            self.compare(name, commit, version, best) && self.explains_update(name, version)
        })?;
        Some(commit)
    }

    /// Returns the commits that a service can run, the likeliest first. `dates` says when it was last updated.
    ///
    /// The order is: `HEAD`, its descendants from before that update, its ancestors, the descendants whose dates can't
    /// be trusted, and the commits of other branches. Git is asked for each group on first use.
    fn candidates(&self, dates: UpdateDates) -> impl Iterator<Item = Candidate> {
        let versions = self.versions;
        let ancestors =
            || versions.ancestors().map(|(it, version)| (RunningCommit::Ancestor(it), version));
        let open = |relation: fn(CommitLabel) -> RunningCommit| {
            move |it: &CommitLabel| Some((relation(it.clone()), versions.at(&it.id)?))
        };
        // Descendants are tried oldest first, because the oldest match is the commit that introduced what runs.
        let descendants =
            || once_with(|| versions.descendants()).flatten().flat_map(|it| it.iter().rev());

        let of_head = ancestors().take(1);
        let before_update = descendants().filter(move |it| dates.follows(it));
        // If Git cannot list the descendants, one of them may be a better match than any ancestor.
        let earlier = ancestors().skip(1).take_while(|_| versions.descendants().is_some());
        // A rebase gives new dates to commits that are deployed already. So if even `HEAD` seems to be later than the
        // update, the dates rule no descendant out.
        let redated = descendants().filter(move |it| !dates.follows(it) && !dates.follows_head());
        let unmerged = once_with(|| versions.other_branches()).flatten().flatten();
        // The update cannot have deployed a commit that was made after it.
        let unmerged = unmerged.filter(move |it| !dates.precedes(it)).take(MAX_REVISIONS);

        of_head
            .chain(before_update.filter_map(open(RunningCommit::Descendant)))
            .chain(earlier)
            .chain(redated.filter_map(open(RunningCommit::Descendant)))
            .chain(unmerged.filter_map(open(RunningCommit::OtherBranch)))
    }

    /// Returns the answer for a service that no commit matches.
    fn without_match(&self, name: &str, best: &BestMatch) -> RunningCommit {
        match self.versions.why_incomplete() {
            Some(HistoryGap::SearchCut(_)) if self.has_reached_last_deploy(name, best) => {
                RunningCommit::NoCommit
            }
            Some(reason) => RunningCommit::Unknown(reason),
            None => RunningCommit::NoCommit,
        }
    }

    /// Whether a search that stopped at its limit has gone back as far as the last deploy of the service `name`, so
    /// that older commits don't matter. `best` has the closest matches so far. Any one of three signs is enough.
    fn has_reached_last_deploy(&self, name: &str, best: &BestMatch) -> bool {
        // The image's tag is the hash of a commit, as in `app:1a2b3c4`, which names the last deploy.
        let is_tagged = |service| self.tagged.iter().any(|it| it.is_tag_of(service));
        // The oldest commit that was read lacks the service, or is less like it than a newer one.
        let has_passed_closest = || {
            let oldest = self.versions.ancestors().last().map(|(_, it)| it.compare(&self.swarm));
            oldest.is_some_and(|all| all.get(name).is_none_or(|it| best.is_closer_than(it)))
        };
        // A commit matches the service as it was before its last update, so only that update is unexplained.
        let explains_previous_spec = || {
            let earlier = self.swarm_before_updates();
            let is_exact = |(_, version): (_, Arc<CommittedVersion>)| {
                version.compare(&earlier).get(name).is_some_and(CommitComparison::is_exact)
            };
            self.versions.ancestors().any(is_exact)
        };
        self.service(name).is_some_and(is_tagged)
            || has_passed_closest()
            || explains_previous_spec()
    }

    /// Whether uncommitted edits, and not `HEAD`, give the `restored` settings their values before the last update. The
    /// image does not count, because many jobs write its tag into the file.
    fn is_restored_by_edit(&self, name: &str, restored: &BTreeSet<String>) -> bool {
        let mut settings = restored.iter().filter(|it| *it != IMAGE_PATH).peekable();
        settings.peek().and_then(|_| self.versions.of_head()).is_some_and(|head| {
            let comparisons = head.compare(&self.swarm_before_updates());
            let differing = comparisons.get(name).map(|it| &it.other_fields);
            settings.all(|path| differing.is_some_and(|it| it.contains(path)))
        })
    }

    /// Adds a `version` to the `best` matches of a service, and returns whether it matches.
    fn compare(
        &self,
        name: &str,
        commit: &RunningCommit,
        version: &CommittedVersion,
        best: &mut BestMatch,
    ) -> bool {
        version.compare(&self.swarm).get(name).is_some_and(|comparison| {
            best.add_commit(comparison, commit);
            comparison.is_exact()
        })
    }

    /// Whether other values for the variables of a `version` are enough to explain the last update of a service.
    fn explains_update(&self, name: &str, version: &CommittedVersion) -> bool {
        let update = self.service(name).and_then(|it| Some((it.previous.as_ref()?, &it.spec)));
        update.is_none_or(|(previous, spec)| version.texts().explains_update(previous, spec))
    }

    fn service(&self, name: &str) -> Option<&RunningService> {
        self.swarm.cluster.running.as_ref()?.service(name)
    }

    fn swarm_before_updates(&self) -> ComparedSwarm<'_> {
        let swarm = self.before_updates.get_or_init(|| {
            let mut swarm = self.swarm.cluster.clone();
            for service in swarm.running.iter_mut().flat_map(|it| it.services.values_mut()) {
                if let Some(previous) = service.previous.take() {
                    service.spec = previous;
                }
            }
            swarm
        });
        ComparedSwarm::new(swarm, &self.deploy.stack_name())
    }
}

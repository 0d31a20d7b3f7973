//! The questions about a running swarm that only the Git history can answer.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Debug;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome};
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::stack::running_text::RunningTexts;

use crate::analysis::PreparedDeploy;
use crate::models::manual_change::ServiceHistories;
use crate::models::revert::{NewerInSwarm, Revert, Reverts};

/// The other revisions of a stack.
pub(crate) trait RevisionHistory: Debug + Sync {
    /// Compares the `services` of a swarm, given by their full names, with the revisions.
    fn of_services(&self, swarm: &Cluster, services: &[&str]) -> ServiceHistories;

    /// Returns those of the `services` that were updated from newer files than those of the deploy, by their names.
    fn newer_in_swarm(
        &self,
        swarm: &Cluster,
        services: &[UpdatedService],
    ) -> BTreeMap<String, NewerInSwarm>;

    /// Whether it is certain that no revision gives the service with this `key` an `image`, unless the deploy supplies one
    /// of these `variables`.
    fn lacks_image(&self, key: &str, image: &str, variables: &BTreeSet<String>) -> bool;

    /// Adds the commits that the running `texts` can have come from, and makes their text public in `private`.
    fn add_commits(&self, texts: &mut RunningTexts, private: &mut PrivateText);
}

/// A running service that a deploy changes, or that its files lack.
pub(crate) struct UpdatedService<'a> {
    /// Its name in the swarm.
    pub name: &'a str,
    /// The API paths of the settings that return to their values before its last update.
    pub restored: BTreeSet<String>,
}

/// Finds the services whose last update the deploy in `diff` undoes, and those for which its files are out of date.
pub(super) fn reverts(prepared: &PreparedDeploy, diff: &Diff) -> Reverts {
    if !diff.running.is_real_swarm() {
        return Reverts::default();
    }

    let mut undone = BTreeMap::new();
    let mut updated = Vec::new();
    for change in diff.changes().filter(|it| is_edited_service(it)) {
        let Some(key) = &change.key else { continue };
        let revert = Revert::of(key, diff, &prepared.stack);
        let restored = revert.as_ref().map(Revert::restored).unwrap_or_default();
        updated.push(UpdatedService { name: &change.name, restored });
        undone.extend(revert.map(|it| (key.clone(), it)));
    }
    // A later commit can also have added a service, which the files of a stale job then lack.
    let sent: BTreeSet<&str> = diff.specs.services.values().map(|it| it.name.as_str()).collect();
    for (name, _) in diff.running.services_of(diff.name).filter(|(name, _)| !sent.contains(name)) {
        updated.push(UpdatedService { name, restored: BTreeSet::new() });
    }

    let context = &prepared.context;
    let asked = context.request.cluster.zip(context.history).filter(|_| !updated.is_empty());
    let newer = asked.map(|(swarm, history)| history.newer_in_swarm(swarm, &updated));
    Reverts::new(undone, newer.unwrap_or_default(), diff)
}

/// Whether a change certainly edits a service that exists.
fn is_edited_service(change: &Change) -> bool {
    change.object == Object::Service
        && change.outcome != Outcome::Create
        && change.fields.iter().any(|it| it.outcome != Outcome::Unknown || it.note.is_some())
}

//! The questions about a running swarm that only the Git history can answer.

use std::collections::BTreeSet;
use std::fmt::Debug;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::name_variables::NameVariable;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, changed_paths};
use swarm_plan_core::private::PrivateText;
use swarm_plan_core::stack::committed_value::CommittedValue;
use swarm_plan_core::stack::running_text::RunningTexts;

use crate::analysis::{JudgmentScope, PreparedDeploy, RulesToRun};
use crate::behavior::manual_change::{IMAGE_PATH, candidates};
use crate::behavior::revert::{Revert, Reverts, recent_update};
use crate::behavior::running_commit::ServiceHistories;
use crate::rules;

/// The other revisions of a stack.
pub trait RevisionHistory: Debug + Sync {
    /// Finds the commit that each of the `services` runs in a `swarm`.
    fn running_commits(&self, swarm: &Cluster, services: &[AskedService]) -> ServiceHistories;

    /// Returns whether a revision gives the service with this `key` an `image` if the deploy supplies none of these
    /// `variables`.
    fn source_of_image(&self, key: &str, image: &str, variables: &BTreeSet<String>) -> ImageSource;

    /// Whether an image or a host already had this `variable` when the running `services` that use it were last deployed.
    fn has_deployed(&self, variable: &NameVariable, services: &[String]) -> bool;

    /// Returns the values that the last few commits give to the variables of the service with this `key`.
    fn recent_values(&self, key: &str) -> BTreeSet<CommittedValue>;

    /// Whether there is a repository, and it is no shallow clone.
    fn is_complete(&self) -> bool;

    /// Adds the commits that the running `texts` can have come from, and makes their text public in `private`.
    fn add_commits(&self, texts: &mut RunningTexts, private: &mut PrivateText);
}

/// A running service or config whose commit is wanted.
pub struct AskedService<'a> {
    /// Its name in the swarm.
    pub name: &'a str,
    /// The API paths of the settings that the deploy returns to their values before its last update.
    pub restored: BTreeSet<String>,
    /// Whether it was updated recently, and the deploy changes more than its image.
    pub may_revert_commit: bool,
    /// Whether it only gets a new image, so that it matters only if it runs a commit that `HEAD` lacks.
    pub is_plain_release: bool,
}

impl<'a> AskedService<'a> {
    /// Asks only for its commit.
    pub fn named(name: &'a str) -> Self {
        Self { name, restored: BTreeSet::new(), may_revert_commit: false, is_plain_release: false }
    }
}

/// The source of a running image's tag.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ImageSource {
    Commit,
    /// The whole history has no commit with that image.
    Variable,
    Unknown,
}

/// Looks up in Git which commit each of the [`asked_services`] was deployed from. Also returns the *reverts*: the
/// earlier updates that the deploy in `diff` undoes.
pub(super) fn search(
    prepared: &PreparedDeploy,
    diff: &Diff,
    scope: JudgmentScope,
) -> (ServiceHistories, Reverts) {
    // If the old state only comes from earlier stack files, there is no running service to trace.
    if !diff.running.is_real_swarm() {
        return Default::default();
    }

    let context = &prepared.context;
    let services = asked_services(prepared, diff, scope);
    // Without a repository, or a service to look up, no commit is known.
    let asked = context.request.cluster.zip(context.history).filter(|_| !services.is_empty());
    let mut histories =
        asked.map_or_default(|(swarm, history)| history.running_commits(swarm, &services));
    let edited =
        diff.changes().filter(|it| is_edited_service(it)).filter_map(|it| it.key.as_deref());
    let reverts = Reverts::new(edited, &histories, diff, &prepared.stack);

    // A running value that the closest commit lacks, one of the `uncommitted_fields`, is taken for a manual change.
    // That is wrong if a recent `docker stack deploy` has set it, as from a commit that this clone lacks.
    for (key, revert) in reverts.recent_releases() {
        let history = histories.get_mut(&diff.specs.services[key].name);
        if let Some(fields) = history.and_then(|it| it.uncommitted_fields.as_mut()) {
            fields.retain(|field| !revert.restores(|path| path == field));
        }
    }
    (histories, reverts)
}

/// Returns the names of the running services that only a descendant of `HEAD` or another branch has.
pub(super) fn added_beyond_head(histories: &ServiceHistories, diff: &Diff) -> Vec<String> {
    let is_sent = |name: &str| diff.specs.services.values().any(|it| it.name == name);
    let added = histories.iter().filter(|(name, it)| it.is_beyond_head() && !is_sent(name));
    added.map(|(name, _)| name.clone()).collect()
}

/// Returns the running services whose commits have to be looked up in Git, among those that the deploy in `diff` edits
/// or that its files lack. The search is slow, so each entry says what is needed about it.
fn asked_services<'d>(
    prepared: &PreparedDeploy,
    diff: &'d Diff,
    scope: JudgmentScope,
) -> Vec<AskedService<'d>> {
    let edited = diff.changes().filter(|it| is_edited_service(it)).filter_map(|change| {
        let key = change.key.as_ref()?;
        let (running, new) =
            diff.running.service(&change.name).zip(diff.specs.services.get(key))?;
        let revert = Revert::of_last_update(running, new, &prepared.stack);
        let edits_setting = changed_paths(&running.spec, new).iter().any(|it| it != IMAGE_PATH);
        Some(AskedService {
            name: &change.name,
            // Only the image changes, and that neither undoes the last update nor overwrites a change that may have
            // been made by hand.
            is_plain_release: revert.is_none()
                && !edits_setting
                && candidates(change, diff).is_empty(),
            // The settings that the deploy returns to their values before the service's last update.
            restored: revert.as_ref().map_or_default(Revert::restored),
            // Other settings that change soon after an update may undo the commit that was deployed then.
            may_revert_commit: recent_update(running, &prepared.stack).is_some() && edits_setting,
        })
    });

    // A few rules, such as `manual-change-overwritten`, need the commit of every edited service. If none of them runs,
    // an edited service is only looked up if the deploy may revert it.
    let levels = prepared.context.request.levels;
    let needs_all_commits = matches!(scope.rules, RulesToRun::All | RulesToRun::Plan)
        && rules::ABOUT_RUNNING_COMMIT.iter().any(|it| !levels.disables(it));
    let edited =
        edited.filter(|it| needs_all_commits || it.may_revert_commit || !it.restored.is_empty());

    // A later commit can also have added a service, which a CI job for an older commit then lacks.
    let sent: BTreeSet<&str> = diff.specs.services.values().map(|it| it.name.as_str()).collect();
    let lacking = diff.running.services_of(diff.name).filter(|(name, _)| !sent.contains(name));
    edited.chain(lacking.map(|(name, _)| AskedService::named(name))).collect()
}

/// Whether a change certainly edits a service that exists.
fn is_edited_service(change: &Change) -> bool {
    change.object == Object::Service
        && change.outcome != Outcome::Create
        && change.fields.iter().any(|it| it.outcome != Outcome::Unknown || it.note.is_some())
}

//! Decides which steps a release has, and in which order.

use std::collections::BTreeSet;
use std::iter::once;

use rustc_hash::FxHashMap;
use swarm_plan_core::cluster::UpdateState;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::{image_repository_name, is_official};
use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::framework::restore::{Restore, Restores};
use swarm_plan_lint::rules::shared::order::Dependencies;
use swarm_plan_lint::rules::shared::removal::heirs;

use crate::review::release::ReleaseFacts;

/// Docker's default `stop_grace_period`, in seconds.
const STOP_GRACE_PERIOD: i64 = 10;

/// The seconds that a node may take to hear of a removal, and to kill a task.
const STOP_MARGIN: i64 = 5;

/// A step before it is put into words.
pub(super) enum Step<'a> {
    /// Deploys the services with these keys.
    Deploy(Vec<&'a str>),
    /// Sends the unchanged services with these keys again, so that they get the current registry login.
    RenewLogins(Vec<&'a str>),
    /// Waits until the writers of these databases have stopped.
    AwaitDump(Vec<&'a Restore>),
    /// Creates the lock of a database, with this content.
    Lock { database: &'a str, content: &'a str },
    /// Waits until the locks of these databases are gone.
    AwaitRestore(Vec<&'a Restore>),
    /// Removes the lock of this database, which has gone back to its old storage.
    Unlock(&'a str),
    Remove {
        specs: Vec<&'a ServiceSpec>,
        /// Whether it makes room for a service of the next step.
        is_for_heir: bool,
        /// How long to wait for their tasks to stop. `docker service rm` returns before they have.
        seconds: Option<i64>,
    },
}

impl<'a> Step<'a> {
    /// Returns the keys of the services whose specs it sends.
    pub(super) fn sent_keys(&self) -> &[&'a str] {
        match self {
            Self::Deploy(keys) | Self::RenewLogins(keys) => keys,
            Self::AwaitDump(_)
            | Self::Lock { .. }
            | Self::AwaitRestore(_)
            | Self::Unlock(_)
            | Self::Remove { .. } => &[],
        }
    }
}

/// Returns the steps that deploy the `updated` services in an `order`, with the removals and the waits between them.
///
/// If a database with callers will start without its data, a person has to restore it. Until then, that restore is
/// `pending`, and a *lock*, which is a config, holds back the callers. It is `abandoned` if the deploy goes back to the
/// old storage.
pub(super) fn in_order<'a>(
    updated: &BTreeSet<&'a str>,
    order: &Dependencies,
    facts: ReleaseFacts<'a>,
) -> Vec<Step<'a>> {
    let diff = facts.diff;
    // Maps the name of a service in the swarm, such as `shop_db`, to its key in the stack file.
    let keys: FxHashMap<&str, &str> =
        diff.specs.services.iter().map(|(key, it)| (&*it.name, &**key)).collect();
    let Restores { pending, abandoned } = facts.restores();
    let awaits_restore = |name: &str| pending.iter().any(|it| it.database == name);
    // A service also gets a step if its tag may have moved. A database that awaits its restore is exempt, because a new
    // lookup of its tag could restart it in the middle of that.
    let moving = with_moving_tags(facts).filter(|it| !awaits_restore(it));
    let mut released: BTreeSet<&str> = updated.iter().copied().chain(moving).collect();
    // If only secrets or configs change, some service has to be deployed to send them.
    if released.is_empty() {
        released.extend(carrier_of_objects(diff));
    }

    let mut pruned = pruned(diff);
    let mut deploy = |services: &BTreeSet<&'a str>| {
        let mut steps = Vec::new();
        for names in order.steps(services) {
            // An old service whose port or volume this step needs has to go first.
            steps.extend(removal_for_heirs(&names, &mut pruned, diff));
            steps.push(Step::Deploy(names.iter().filter_map(|it| keys.get(it).copied()).collect()));
            // Once a database is back on its old storage, its lock can go.
            let returned = abandoned.iter().filter(|it| names.contains(&&*it.returning));
            steps.extend(returned.map(|it| Step::Unlock(&it.database)));
        }
        steps
    };

    // The services that need a database come after its restore, but the database itself is deployed before.
    let (held_back, free): (BTreeSet<&str>, _) = released.iter().copied().partition(|name| {
        !awaits_restore(name) && pending.iter().any(|it| waits_for(name, it, order))
    });
    // The release waits for each restore in this stack, and for one in another stack only if it holds a service back.
    let awaited = pending.iter().filter(|restore| {
        keys.contains_key(&*restore.database)
            || held_back.iter().any(|it| waits_for(it, restore, order))
    });
    let awaited: Vec<_> = awaited.collect();

    let mut steps = before_deploys(&released, facts);
    steps.extend(deploy(&free));
    steps.extend((!awaited.is_empty()).then_some(Step::AwaitRestore(awaited)));
    steps.extend(deploy(&held_back));
    // Remove the other old services last, so that they answer requests until the new version has taken over.
    if !pruned.is_empty() {
        steps.push(Step::Remove { specs: pruned, is_for_heir: false, seconds: None });
    }
    // With `--with-registry-auth`, a script also renews the login of the other services that need it.
    let with_old_logins = with_old_logins(&released, facts);
    if !with_old_logins.is_empty() {
        steps.push(Step::RenewLogins(with_old_logins));
    }
    steps
}

/// Returns the steps that precede all deploys if a database leaves its data behind: waiting for a dump, and creating or
/// removing *locks*. A lock is a config that holds back the callers of a database until a person has restored its data.
///
/// `released` has the names of the services that the later steps deploy.
fn before_deploys<'a>(released: &BTreeSet<&str>, facts: ReleaseFacts<'a>) -> Vec<Step<'a>> {
    let Restores { pending, abandoned } = facts.restores();
    let mut steps = Vec::new();
    // A dump is only complete once no service writes to the database.
    if pending.iter().any(Restore::waits_for_writers) {
        steps.push(Step::AwaitDump(pending.iter().filter(|it| it.needs_dump).collect()));
    }

    // Create the missing locks first, so that they exist even if the job is killed right after it has replaced the
    // database. That needs a real swarm, because a comparison with Git cannot know whether a lock exists.
    if facts.diff.running.is_real_swarm() {
        let locks = pending.iter().filter_map(|it| {
            Some(Step::Lock { database: &it.database, content: it.new_lock.as_ref()? })
        });
        steps.extend(locks);
    }
    // A restore is abandoned if its database goes back to the old storage. The lock is removed after the deploy of that
    // service, or here if no step deploys it.
    let unmoved = abandoned.iter().filter(|it| !released.contains(&*it.returning));
    steps.extend(unmoved.map(|it| Step::Unlock(&it.database)));
    steps
}

/// Whether the `order` puts the service with this `name` after the database of a `restore`, or after one of its callers.
fn waits_for(name: &str, restore: &Restore, order: &Dependencies) -> bool {
    restore.callers.contains(name)
        || order.follows_any(name, |it| it == restore.database || restore.callers.contains(it))
}

/// Returns the keys of the services that are not `released`, but that a script has to give the current registry login.
///
/// With `--with-registry-auth`, Docker stores that login in every service. Once the old one expires, a node can no longer
/// pull the image.
fn with_old_logins<'a>(released: &BTreeSet<&str>, facts: ReleaseFacts<'a>) -> Vec<&'a str> {
    let ReleaseFacts { diff, inputs, script_swarm, .. } = facts;
    if script_swarm.is_none() || inputs.deploy.flags().with_registry_auth != Some(true) {
        return Vec::new();
    }

    // Renewing a login updates the service. Leave it alone if that would run a job again, resume a paused update, or
    // erase the record of a rollback.
    let is_settled = |service: &RunningService| {
        !service.spec.mode.is_job()
            && matches!(service.update, UpdateState::None | UpdateState::Completed)
    };
    // A released service gets the login with its deploy, and Docker's official images are public.
    let needs_login = |spec: &ServiceSpec| {
        !released.contains(&*spec.name)
            && !is_official(image_repository_name(&spec.task_template.container_spec.image))
            && diff.running.service(&spec.name).is_some_and(is_settled)
    };
    diff.specs
        .services
        .iter()
        .filter(|(_, spec)| needs_login(spec))
        .map(|(key, _)| &**key)
        .collect()
}

/// Returns the running services whose tags the deploy looks up again, although this run hasn't.
fn with_moving_tags(facts: ReleaseFacts<'_>) -> impl Iterator<Item = &str> {
    let ReleaseFacts { change, diff, inputs, .. } = facts;
    let stack = &change.prepared.stack;
    let looks_up_tags = diff.running.is_real_swarm() && inputs.deploy.flags().resolves(false);
    let unseen =
        stack.services.iter().filter(move |it| looks_up_tags && stack.images.facts(it).is_none());
    let specs = unseen.filter_map(|it| diff.specs.services.get(&it.name.value));
    specs.filter(|it| !it.task_template.container_spec.image.contains('@')).map(|it| &*it.name)
}

/// Returns a service to deploy if only secrets or configs change. Each step sends all of those, but needs a service.
fn carrier_of_objects<'a>(diff: &Diff<'a>) -> Option<&'a str> {
    let mut objects =
        diff.changes().filter(|it| matches!(it.object, Object::Secret | Object::Config));
    objects.find(|it| it.outcome >= Outcome::InPlace && !it.is_unread())?;
    diff.specs.services.values().next().map(|it| &*it.name)
}

/// Returns the services that `--prune` removes.
fn pruned<'a>(diff: &Diff<'a>) -> Vec<&'a ServiceSpec> {
    let removed =
        diff.changes().filter(|it| it.object == Object::Service && it.outcome == Outcome::Delete);
    removed.filter_map(|it| diff.running.service(&it.name)).map(|it| &it.spec).collect()
}

/// Returns the step that makes room for the services with these `names`, which the next step deploys.
///
/// `pruned` has the old services that `--prune` removes. An *heir* of one needs its published port or its storage, and
/// so cannot start beside it. Each old service with an heir among `names` moves from `pruned` into the step.
fn removal_for_heirs<'a>(
    names: &[&str],
    pruned: &mut Vec<&'a ServiceSpec>,
    diff: &Diff<'a>,
) -> Option<Step<'a>> {
    let heirs_in_step = |old: &ServiceSpec| {
        heirs(old, diff.specs, diff.running)
            .into_iter()
            .filter(|it| names.contains(&&*it.spec.name))
            .collect::<Vec<_>>()
    };
    let specs: Vec<_> = pruned.extract_if(.., |it| !heirs_in_step(it).is_empty()).collect();
    // `docker service rm` returns before the tasks have stopped, so wait if an heir needs their storage or host port.
    let awaited =
        specs.iter().filter(|it| heirs_in_step(it).iter().any(|heir| heir.waits_for_tasks));
    let seconds = awaited.map(|it| seconds_to_stop(it)).max();
    (!specs.is_empty()).then_some(Step::Remove { specs, is_for_heir: true, seconds })
}

/// Returns the time after which the tasks of a removed service are gone.
fn seconds_to_stop(spec: &ServiceSpec) -> i64 {
    let nanoseconds = spec.task_template.container_spec.stop_grace_period;
    nanoseconds.map_or(STOP_GRACE_PERIOD, |it| it.max(0) / 1_000_000_000) + STOP_MARGIN
}

/// Returns the findings of the deploy, including those that comments accept.
fn all_findings(facts: ReleaseFacts<'_>) -> impl Iterator<Item = &Finding> {
    let report = &facts.change.outcome.report;
    let all = report.findings.iter().chain(report.silenced.iter().map(|it| &it.finding));
    all.flat_map(|it| once(it).chain(&it.stage.parts))
}

/// Returns the names of the services that have left the stack file, and that keep running for lack of `--prune`.
pub(super) fn left_running(facts: ReleaseFacts<'_>) -> Vec<&str> {
    let orphans =
        all_findings(facts).filter(|it| RuleTopic::of(it.rule) == RuleTopic::OrphanedService);
    let names: BTreeSet<_> =
        orphans.filter_map(Finding::removed_service).map(String::as_str).collect();
    names.into_iter().collect()
}

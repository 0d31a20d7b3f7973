//! Detects a change that will make a service start without its existing data.
//!
//! ## Why
//!
//! Docker never moves data between volumes or nodes. If you rename a local volume, or move its service to another node
//! or stack, Docker creates a new, empty volume. A database then starts as if it had just been installed.
//!
//! ## Example
//!
//! This change renames the volume `data` to `pgdata`. In the stack `shop`, their full names are `shop_data` and
//! `shop_pgdata`.
//!
//! ```yaml old.yml
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [pgdata:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {pgdata: {}}
//! ```
//!
//! ## Fix
//!
//! Keep the volume's old name, or copy the data from `shop_data` to `shop_pgdata` before you deploy:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ## Details
//!
//! The rule also reports data that was in a bind mount or in the container, and a variable or option whose directory
//! leaves its mount. `diff --live` reports a new stack with the same services and volumes as a running one that your
//! repository no longer deploys, unless a variable gives its name.
//!
//! Moving a mounted directory of committed files with `git mv`, such as Grafana's dashboards, leaves nothing behind. The
//! rule still warns if the target is the image's data directory itself, if an ignore rule points into the directory, or
//! if Git has a database file there, or only a placeholder such as `.gitkeep`. Plain `check --live` warns in any case.
//!
//! Even a restart can move a service to another node, if its constraints match several. Swarm still counts the old task
//! when it places the new one, so the other nodes look less busy.
//!
//! With `--live`, the rule checks whether the service can still run on the node where it last ran. That also finds a
//! constraint that you change while this node is down, and a node label that someone has moved. If the service has
//! already left its data, the warning doesn't count as new, so it doesn't stop a deploy job. It remains until you
//! add the suggested ignore comment, or Swarm's list of tasks no longer shows where the data began. Swarm keeps five
//! tasks, so with a full list, the rule warns only if the running task is the first on its node.
//!
//! If you are reverting a change like the one above, don't copy anything, because the earlier volume still has its
//! data. With `--live`, the finding is info-level if your change undoes the last deployment.
//!
//! If a database with callers leaves its data behind, the [steps of a release](../deploying.md#stopping-for-a-restore)
//! stop for its restore, even if a comment accepts the finding. While the lock for that restore exists, the rule warns about
//! a deployment without `--script`, which would start the callers.
//!
//! This rule needs an earlier version to compare with, as in `diff`, the hook, the editor and `check --live`.
//!
//! ## Source
//!
//! [Volumes with a service](https://docs.docker.com/engine/storage/volumes/#start-a-service-with-volumes).

mod home;
mod locked;
mod moved;
mod replaced;
mod restart;
mod returns;
mod reverted;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::image_repository_name;
use swarm_plan_core::plan::diff::{Change, Diff, Object, Outcome, Remark};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::neighborhood::StackName;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::namespace::Namespace;

use crate::behavior::revert::{RECENT, before_last_update};
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};
use crate::rules::shared::data::data_mounts;
use crate::rules::shared::restore_lock::RestoreLock;
use crate::rules::shared::restores::returning_service;
use crate::rules::storage::data_left_behind::home::DataHomes;

pub(crate) const RULE: Rule = Rule {
    id: "data-left-behind",
    summary: "service starts without its data after this change",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Change(check), Check::Placement(restart::of_listed_tasks)]),
    can_be_info: true,
    tags: &[RuleTag::CutsServiceOff],
    in_change: ChangeRole::Intentional,
    in_table: Some("might start without its data"),
    ..Rule::DEFAULT
};

/// Looks for the two ways in which a deploy separates a service from its data: it mounts other storage, or its task
/// starts on another node.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    // A service that returns to the storage in its lock leaves nothing behind: its callers have been held back.
    let mut returning = Vec::new();
    for lock in RestoreLock::all(diff.running, diff.specs) {
        match returning_service(lock, diff) {
            Some(spec) => returning.push(&spec.name),
            None => locked::check(lock, diff, deployment.stack, context),
        }
    }

    for change in
        diff.changes().filter(|it| it.object == Object::Service && !returning.contains(&&it.name))
    {
        let Some(key) = &change.key else { continue };
        let Some(new) = diff.specs.services.get(key) else { continue };
        let Some(service) = deployment.stack.service(key) else { continue };
        // Docker rejects this change, so the service stays as it is.
        if change.outcome == Outcome::Fails {
            continue;
        }

        // Find the running service that this one continues. It has the same name or was renamed, or it has left another
        // stack, or else it is a removed service with the same program whose data nothing mounts any more.
        let previous = predecessor(change, diff)
            .or_else(|| in_other_stack(key, new, diff, deployment.stack, &context.change_facts()))
            .or_else(|| replaced_service(new, diff));
        // The first way: the service no longer mounts the storage with its data.
        if let Some(old) = previous {
            replaced::check(change, old, new, service, diff, context);
        }

        // The second way: its task leaves the node with the data. That node is the one of the running service that has
        // the same local volume, which need not be `previous`.
        let Some(old) = volume_writer(new, previous, diff).or(previous) else { continue };
        // At most one of these explanations is used, from the most specific to the least: a return to an earlier node,
        // a move off the node with the data, and a restart that merely might move the task. For a move, `DataHomes` has
        // the nodes on which the tasks have run. If they are unknown, the constraints are compared instead.
        let is_reported = returns::to_earlier_node(change, old, service, deployment, context)
            || match DataHomes::find(old, new, service, deployment) {
                Some(homes) => homes.check(change, context),
                None => moved::by_constraint(change, old, new, service, deployment, context),
            };
        if !is_reported {
            restart::of_change(change, old, service, deployment, context);
        }
    }
}

/// Whether the last update of a `service` is recent, and has left its data behind.
pub(crate) fn has_just_moved(service: &RunningService, stack: &Stack) -> bool {
    before_last_update(service, stack).is_some_and(|(previous, age)| {
        age <= RECENT
            && (replaced::leaves_data(previous, &service.spec)
                || moved::leaves_data(previous, &service.spec))
    })
}

/// Returns a running service that has one of the local volumes of `new`, preferably its `own` predecessor.
fn volume_writer<'a>(
    new: &ServiceSpec,
    own: Option<&'a ServiceSpec>,
    diff: &Diff<'a>,
) -> Option<&'a ServiceSpec> {
    // Without a local volume, there is no need to visit the services of the swarm.
    local_volumes(new).next()?;

    let shares_volume = |old: &&ServiceSpec| {
        local_volumes(new).any(|it| local_volumes(old).any(|old| old.source == it.source))
    };
    let others = diff.running.services.values().map(|it| &it.spec);
    own.into_iter().chain(others).find(shares_volume)
}

/// Returns the spec of the running service, following a rename.
fn predecessor<'a>(change: &Change, diff: &Diff<'a>) -> Option<&'a ServiceSpec> {
    let renamed = change.remarks.iter().find_map(|remark| match remark {
        Remark::RenamedFrom { old, .. } => Some(old),
        _ => None,
    });
    diff.running.service(renamed.unwrap_or(&change.name)).map(|it| &it.spec)
}

/// Returns the service that has left this stack, and whose place the `new` one probably takes.
///
/// If `db` becomes `till_db` together with its volume and its network, too much differs for `diff` to call it a rename.
/// But it is the same program with data at the same path, and no service gets the old data.
fn replaced_service<'a>(new: &ServiceSpec, diff: &Diff<'a>) -> Option<&'a ServiceSpec> {
    // Without a mount for data, there is no need to visit the services of the swarm.
    data_mounts(new).next()?;

    let specs = || diff.specs.services.values();
    let is_still_mounted = |source: &str| {
        specs().flat_map(|it| &it.task_template.container_spec.mounts).any(|it| it.source == source)
    };
    let has_left_stack = |old: &ServiceSpec| {
        old.labels.get(NAMESPACE_LABEL) == new.labels.get(NAMESPACE_LABEL)
            && specs().all(|it| it.name != old.name)
    };
    let leaves_data_at_same_path = |old: &ServiceSpec| {
        data_mounts(old).any(|data| {
            data_mounts(new).any(|it| it.target == data.target) && !is_still_mounted(&data.source)
        })
    };
    let is_replaced = |old: &&ServiceSpec| {
        let [old_program, new_program] =
            [*old, new].map(|it| image_repository_name(&it.task_template.container_spec.image));
        old_program == new_program && has_left_stack(old) && leaves_data_at_same_path(old)
    };
    let candidates = diff.running.services.values().map(|it| &it.spec).filter(is_replaced);
    // If several fit, take the one with the most similar name.
    candidates.min_by_key(|old| strsim::levenshtein(&old.name, &new.name))
}

/// Returns the running service that has moved here from another stack, such as `shop_db` for a new `store_db`. It must
/// have the same `key`, and the same program or a volume with the same key and target.
fn in_other_stack<'a>(
    key: &str,
    new: &ServiceSpec,
    diff: &Diff<'a>,
    stack: &Stack,
    facts: &ChangeFacts,
) -> Option<&'a ServiceSpec> {
    let program =
        |it: &ServiceSpec| image_repository_name(&it.task_template.container_spec.image).to_owned();
    diff.running.services.values().map(|it| &it.spec).find(|old| {
        let Some(old_stack) = old.name.strip_suffix(key).and_then(|it| it.strip_suffix('_')) else {
            return false;
        };
        // A project that gets a new name may rename its images too. Its volumes then still have the same keys and
        // targets, as `shop_data` and `store_data` do.
        let has_same_volume = data_mounts(old).any(|before| {
            let volume_key = Namespace(old_stack).key_of(&before.source);
            volume_key.is_some()
                && data_mounts(new).any(|it| {
                    it.target == before.target
                        && Namespace(diff.name).key_of(&it.source) == volume_key
                })
        });
        let is_in_other_stack = old
            .labels
            .get(NAMESPACE_LABEL)
            .is_some_and(|it| it == old_stack && old_stack != diff.name);
        let is_same_service = || program(old) == program(new) || has_same_volume;
        // If the other stack still deploys the service, the new one is a second copy, and nothing has moved.
        let is_abandoned = || {
            facts.abandoned_stack.as_deref() == Some(old_stack)
                || has_left(key, old_stack, diff, stack)
        };
        is_in_other_stack && is_same_service() && is_abandoned()
    })
}

/// Whether the running service with this key is no longer in the files of the stack `owner`.
fn has_left(key: &str, owner: &str, diff: &Diff, stack: &Stack) -> bool {
    // Of other stacks, a revision has only the services that have left them.
    if !diff.running.is_real_swarm() {
        return true;
    }

    let mut files = stack.neighborhood().stacks(StackName(owner.to_owned())).peekable();
    files.peek().is_some()
        && files.flat_map(|(other, _)| &other.services).all(|it| it.service.name.value != key)
}

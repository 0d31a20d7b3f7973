//! Finds the databases that somebody has to fill before a release can go on.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::TaskState;
use swarm_plan_core::cluster::running::{DeployedState, RunningService, belongs_to_stack};
use swarm_plan_core::image::Kind;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime::{self, Lifetime};
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::finding::{Finding, LeftData};
use crate::rules::framework::restore::{AbandonedRestore, Restore, Restores, Writer};
use crate::rules::shared::clusters::store;
use crate::rules::shared::order::Dependencies;
use crate::rules::shared::restore_lock::{RestoreLock, UNKNOWN_STORAGE, content_of_lock};

/// Finds the callers of the databases of one deploy.
pub(crate) struct DatabaseCallers<'a> {
    pub diff: &'a Diff<'a>,
    pub facts: &'a ChangeFacts,
    pub dependencies: &'a Dependencies,
}

impl DatabaseCallers<'_> {
    /// Returns the names of the services that call a `database`, or probably do, now or after the deploy. They have to
    /// wait while its data is restored.
    pub(crate) fn of(&self, database: &str) -> BTreeSet<String> {
        let Self { diff, facts, dependencies } = *self;
        // The stack files show the callers in this stack.
        let mut callers: BTreeSet<_> = dependencies.users_of(database).map(str::to_owned).collect();
        // Rules can't read the variables of other stacks, so `facts` has the running callers from the whole swarm.
        callers.extend(facts.database_callers.get(database).into_iter().flatten().cloned());
        if let Some(running) = diff.running.service(database) {
            let specs = diff
                .running
                .services
                .values()
                .map(|it| &it.spec)
                .chain(diff.specs.services.values());
            callers.extend(
                specs.filter(|it| lifetime::calls(it, &running.spec)).map(|it| it.name.clone()),
            );
        }
        callers
    }
}

impl Restores {
    /// Finds the databases whose callers have to wait for a restore, because this deploy or an earlier one leaves their
    /// data behind, and the restores that this deploy gives up. A *lock* is a Docker config that records such a wait in
    /// the swarm.
    ///
    /// `findings` include those that ignore comments accept. `dependencies` is a closure because it is slow, and most
    /// deploys don't need it.
    pub(crate) fn of<'a>(
        findings: impl Iterator<Item = &'a Finding>,
        facts: &ChangeFacts,
        diff: &Diff,
        stack: &Stack,
        dependencies: impl FnOnce() -> Dependencies,
    ) -> Self {
        let mut by_database = moved_databases(findings, diff, stack);
        let locks = RestoreLock::all(diff.running, diff.specs);
        if by_database.is_empty() && locks.is_empty() {
            return Self::default();
        }

        let callers = DatabaseCallers { diff, facts, dependencies: &dependencies() };
        let mut restores = Self::default();
        // First the restores for which an earlier deploy has created a lock.
        for lock in locks {
            let database = lock.database;
            if let Some(spec) = returning_service(lock, diff) {
                // The deploy goes back to the old storage, so there is nothing to restore.
                by_database.remove(spec.name.as_str());
                restores.abandoned.push(AbandonedRestore {
                    database: database.to_owned(),
                    returning: spec.name.clone(),
                });
            } else {
                // If this deploy moves the database again, the lock stays, with its record of the first storage. A new
                // dump is needed only if the database may still run on that storage.
                let moved = by_database.remove(database);
                let needs_dump = moved.as_ref().is_some_and(|it| lock.may_record(it.old));
                restores.pending.push(Restore {
                    needs_dump,
                    can_return: lock.has_record(),
                    ..Restore::new(database, moved.as_ref(), &callers)
                });
            }
        }
        // The other moved databases need a new lock, but only if they have callers to hold back.
        for (database, moved) in &by_database {
            let restore = Restore::new(database, Some(moved), &callers);
            if !restore.callers.is_empty() {
                let content = content_of_lock(moved.old, moved.new);
                restores.pending.push(Restore {
                    can_return: content != UNKNOWN_STORAGE,
                    new_lock: Some(content),
                    needs_dump: true,
                    ..restore
                });
            }
        }

        // Locks of other stacks' databases matter only if this deploy has one of their callers.
        let is_deployed = |name: &String| diff.specs.services.values().any(|it| it.name == *name);
        restores
            .pending
            .retain(|it| is_deployed(&it.database) || it.callers.iter().any(is_deployed));
        restores
    }
}

impl Restore {
    /// Describes the restore of a `database`, with the services that could write to it in the meantime. `moved` is the
    /// update that leaves its data behind, if this deploy has it. `Restores::of` fills in the fields about lock and
    /// dump.
    fn new(database: &str, moved: Option<&DatabaseMove>, all_callers: &DatabaseCallers) -> Self {
        let mut callers = all_callers.of(database);
        // After a rename, the writers still call the old name.
        callers.extend(moved.iter().flat_map(|it| all_callers.of(&it.old.name)));

        let mut writers = Vec::new();
        let mut unscalable_callers = Vec::new();
        for service in callers.iter().filter_map(|it| all_callers.diff.running.service(it)) {
            let name = service.spec.name.clone();
            let has_task = service
                .tasks
                .iter()
                .flat_map(|it| &it.all)
                .any(|it| it.state == TaskState::Running);
            // A *writer* can be stopped by scaling it to 0. Other callers, such as jobs and global services, are listed
            // as unscalable only while they have a running task.
            match replicas_of_writer(service, all_callers.diff.running) {
                Some(replicas) => writers.push(Writer { name, replicas, has_task }),
                None if has_task => unscalable_callers.push(name),
                None => {}
            }
        }

        let data = moved.map(|it| it.data.clone());
        Self {
            database: database.to_owned(),
            data,
            new_lock: None,
            needs_dump: false,
            can_return: false,
            callers,
            writers,
            unscalable_callers,
        }
    }

    /// Whether the data could still change after a dump.
    pub fn waits_for_writers(&self) -> bool {
        self.needs_dump && self.writers.iter().any(|it| it.replicas > 0 || it.has_task)
    }
}

/// Returns the service with which a deploy gives up the restore that has this `lock`. Only the stack of the database can.
pub(crate) fn returning_service<'a>(lock: RestoreLock, diff: &Diff<'a>) -> Option<&'a ServiceSpec> {
    let is_own = diff
        .running
        .service(lock.database)
        .is_none_or(|it| belongs_to_stack(&it.spec.labels, diff.name));
    // If somebody has started the writers in spite of the lock, the new storage has data that a return would lose.
    let has_new_data = diff.running.service(lock.database).is_some_and(|database| {
        let mut callers =
            diff.running.services.values().filter(|it| lifetime::calls(&it.spec, &database.spec));
        !lock.records(&database.spec)
            && callers.any(|it| replicas_of_writer(it, diff.running) > Some(0))
    });
    if is_own && !has_new_data { lock.returning_service(diff.specs) } else { None }
}

/// Returns the replicas of a caller in a `swarm`, unless it cannot be scaled to 0, ends by itself, or is a database too.
fn replicas_of_writer(service: &RunningService, swarm: &DeployedState) -> Option<u64> {
    let Mode::Replicated(mode) = &service.spec.mode else { return None };
    let all = swarm.services.values().map(|it| &it.spec);
    let is_writer =
        !service.is_database() && Lifetime::of_spec(&service.spec, all) != Lifetime::OneShot;
    is_writer.then(|| mode.replicas.unwrap_or(1))
}

/// An update after which a database lacks its data.
struct DatabaseMove<'a> {
    old: &'a ServiceSpec,
    new: &'a ServiceSpec,
    data: LeftData,
}

/// Returns the databases that leave their data behind according to the `findings`, by their new names in the swarm.
fn moved_databases<'a, 'f>(
    findings: impl Iterator<Item = &'f Finding>,
    diff: &Diff<'a>,
    stack: &Stack,
) -> BTreeMap<&'a str, DatabaseMove<'a>> {
    // Findings with a shared cause are joined into one, which keeps them as its `parts`.
    let parts = findings.flat_map(|it| std::iter::once(it).chain(&it.stage.parts));
    let moved = parts.filter_map(|finding| {
        let (key, data) = finding.service.as_ref().zip(finding.left_data())?;
        // Other stores, such as caches and queues, don't count.
        store(stack.service(key)?).filter(|it| it.kind == Kind::Database)?;
        // The owner of the data has another name if the service is renamed.
        let old = &diff.running.service(&data.owner)?.spec;
        Some(DatabaseMove { old, new: diff.specs.services.get(key)?, data: data.clone() })
    });

    let mut by_database = BTreeMap::new();
    for database in moved {
        by_database.entry(database.new.name.as_str()).or_insert(database);
    }
    by_database
}

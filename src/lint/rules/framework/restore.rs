//! The restores of databases that a release waits for. `shared::restores` finds them.

use std::collections::BTreeSet;

use crate::rules::framework::finding::LeftData;

/// What a deploy has to do with restores.
#[derive(Clone, Debug, Default)]
pub struct Restores {
    /// The databases that hold back their callers.
    pub pending: Vec<Restore>,
    pub abandoned: Vec<AbandonedRestore>,
}

/// A database with callers that will start without its data, or that has a lock.
#[derive(Clone, Debug)]
pub struct Restore {
    /// Its name in the swarm. It can belong to another stack.
    pub database: String,
    /// What this deploy leaves behind. `None` if an earlier one has moved the database.
    pub data: Option<LeftData>,
    /// The content of the lock to create. `None` if the lock exists.
    pub new_lock: Option<String>,
    /// Whether the database still runs on its old storage, so that its writers have to stop for the dump.
    pub needs_dump: bool,
    /// Whether a revert would bring the old data back.
    pub can_return: bool,
    /// The services that call it now or after the deploy, in any stack.
    pub callers: BTreeSet<String>,
    pub writers: Vec<Writer>,
    /// The other callers that have a running task, such as jobs and global services.
    pub unscalable_callers: Vec<String>,
}

/// A replicated caller of a database.
#[derive(Clone, Debug)]
pub struct Writer {
    pub name: String,
    pub replicas: u64,
    /// Whether it has a running task on a node that is up. `docker service scale` returns before that has ended.
    pub has_task: bool,
}

/// A lock that is no longer needed, because the deploy goes back to the old storage.
#[derive(Clone, Debug)]
pub struct AbandonedRestore {
    /// The name of the service that has the lock.
    pub database: String,
    /// The name of the service that gets the old storage.
    pub returning: String,
}

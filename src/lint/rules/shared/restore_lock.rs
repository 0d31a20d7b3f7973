//! The lock that holds back the callers of a database until somebody has restored its data.
//!
//! It is a Docker config, so that it outlasts the deploy job, and every clone sees it. Its name and its content are
//! stored in users' swarms, and must not change.

use swarm_plan_core::cluster::running::{Content, DeployedState};
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};
use swarm_plan_core::unused::RESTORE_LOCK_SUFFIX;
use swarm_plan_core::value::sha256::sha256;

use crate::rules::shared::data::{DataDirectory, data_mounts, storage};

/// The most characters in the name of a config.
const MAX_NAME: usize = 64;

/// The digits of the hash that tells two shortened names apart.
const NAME_HASH_DIGITS: usize = 8;

/// The content of a lock whose old storage cannot be told from the new one, or ends with its task.
pub(super) const UNKNOWN_STORAGE: &str = "old-storage=unknown";

/// A lock that exists.
#[derive(Clone, Copy)]
pub(crate) struct RestoreLock<'a> {
    /// The name of the service that it is for.
    pub database: &'a str,
    content: &'a Content,
}

impl<'a> RestoreLock<'a> {
    /// Returns the locks of the services that are `running`, or that a deploy of these `specs` creates.
    pub(crate) fn all(running: &'a DeployedState, specs: &'a Specs) -> Vec<Self> {
        if !running.configs.iter().any(|(name, _)| name.ends_with(RESTORE_LOCK_SUFFIX)) {
            return Vec::new();
        }
        let created = specs.services.values().filter(|it| running.service(&it.name).is_none());
        let services = running.services.values().map(|it| &it.spec).chain(created);
        let locks = services.filter_map(|spec| {
            Some(Self {
                database: &spec.name,
                content: &running.configs.get(&name_of_lock(&spec.name))?.content,
            })
        });
        locks.collect()
    }

    /// Whether a `spec` keeps its data where the database did when the lock was created.
    pub(crate) fn records(self, spec: &ServiceSpec) -> bool {
        self.has_content(&storage_record(spec))
    }

    /// Whether the data may still be where the running `spec` has it, so that it may have changed since the dump.
    pub(crate) fn may_record(self, spec: &ServiceSpec) -> bool {
        self.records(spec) || !self.has_record()
    }

    /// Whether it names a storage to which the database could return.
    pub(crate) fn has_record(self) -> bool {
        !self.has_content(UNKNOWN_STORAGE)
    }

    /// Returns the service that a deploy of these `specs` takes back to the old storage. After the revert of a rename, it
    /// has another name than the database.
    pub(crate) fn returning_service(self, specs: &Specs) -> Option<&ServiceSpec> {
        match specs.services.values().find(|it| it.name == self.database) {
            Some(own) => self.records(own).then_some(own),
            None => specs
                .services
                .values()
                .find(|it| data_mounts(it).next().is_some() && self.records(it)),
        }
    }

    /// Compares hashes, because a snapshot has no more than that. The script ends the content with a line break.
    fn has_content(self, line: &str) -> bool {
        matches!(self.content, Content::Hash(hash, _) if *hash == sha256(format!("{line}\n").as_bytes()))
    }
}

/// Returns the name of the lock of a `service`, such as `shop_db.awaits-restore`.
pub fn name_of_lock(service: &str) -> String {
    let room = MAX_NAME - RESTORE_LOCK_SUFFIX.len();
    if service.len() <= room {
        return format!("{service}{RESTORE_LOCK_SUFFIX}");
    }
    let start: String = service.chars().take(room - NAME_HASH_DIGITS - 1).collect();
    format!("{start}-{:.NAME_HASH_DIGITS$}{RESTORE_LOCK_SUFFIX}", sha256(service.as_bytes()))
}

/// Returns the line in the lock for a move from an `old` spec to a `new` one.
pub(super) fn content_of_lock(old: &ServiceSpec, new: &ServiceSpec) -> String {
    // A drained node moves a task although the spec names the same place. The next job would take that for a revert.
    let record = storage_record(old);
    let has_volume = DataDirectory::of(old)
        .map_or_else(|| data_mounts(old).next().is_some(), |it| it.location().is_some());
    if has_volume && record != storage_record(new) { record } else { UNKNOWN_STORAGE.to_owned() }
}

/// Identifies the place of a service's data. It is a hash, because a path can be private.
fn storage_record(spec: &ServiceSpec) -> String {
    let mut parts: Vec<_> = match DataDirectory::of(spec) {
        Some(directory) => directory.location().into_iter().collect(),
        None => data_mounts(spec).map(|it| storage(it).to_owned()).collect(),
    };
    // Each node has its own volume of that name.
    let constraints = spec.task_template.placement.iter().flat_map(|it| &it.constraints);
    parts.extend(constraints.map(|it| it.replace(' ', "")));
    parts.sort();
    format!("old-storage={}", sha256(parts.join("\n").as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::name_of_lock;

    #[test]
    fn long_names_fit_a_config_and_stay_distinct() {
        assert_eq!(name_of_lock("shop_db"), "shop_db.awaits-restore");
        let [one, other] = ["1", "2"].map(|end| name_of_lock(&format!("{}{end}", "a".repeat(62))));
        assert_eq!(one.len(), 64);
        assert_ne!(one, other);
    }
}

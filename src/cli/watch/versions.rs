//! Tells which services a command has written to.

use std::collections::BTreeSet;

use rustc_hash::FxHashMap;
use serde_json::Value;
use swarm_plan_core::watch::WatchedService;

/// The services of a swarm at one moment.
pub(super) struct ServicesSnapshot {
    pub services: Vec<WatchedService>,
    by_id: FxHashMap<String, Version>,
}

struct Version {
    index: u64,
    /// When its last update began. Each deploy clears this.
    update_started_at: Option<String>,
}

impl ServicesSnapshot {
    /// Reads the items of `GET /services`.
    pub(super) fn read(values: &[Value]) -> Self {
        let mut services = Vec::new();
        let mut by_id = FxHashMap::default();
        for value in values {
            let Some(service) = WatchedService::read(value) else { continue };
            let update_started_at = value["UpdateStatus"]["StartedAt"].as_str().map(str::to_owned);
            by_id.insert(service.id.clone(), Version { index: service.version, update_started_at });
            services.push(service);
        }
        Self { services, by_id }
    }

    pub(super) fn has(&self, service: &WatchedService) -> bool {
        self.by_id.contains_key(&service.id)
    }

    /// Returns the names of all services but the `followed` ones.
    pub(super) fn names_except(&self, followed: &[WatchedService]) -> BTreeSet<&str> {
        let mut names: BTreeSet<&str> = self.services.iter().map(|it| &*it.name).collect();
        for service in followed {
            names.remove(service.name.as_str());
        }
        names
    }

    /// Whether someone has created or updated a service since `before`. Its version also rises when
    /// Swarm pauses, completes or rolls back an earlier update.
    pub(super) fn is_written_since(&self, before: &Self, service: &WatchedService) -> bool {
        let both = before.by_id.get(&service.id).zip(self.by_id.get(&service.id));
        both.is_none_or(|(old, new)| {
            old.index != new.index
                && (old.update_started_at.is_none()
                    || old.update_started_at != new.update_started_at)
        })
    }
}

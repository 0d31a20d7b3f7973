//! Raft quorum: more than half of all managers must be reachable.

use crate::cluster::Cluster;
use crate::cluster::quorum::{FailureDomain, WeakSpot};
use crate::value::constraint::Role;
use std::collections::BTreeMap;

/// The managers of a cluster. If the inventory lists none, the quorum is assumed to hold.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Quorum {
    /// The node indices of all managers.
    pub managers: Vec<u32>,
    /// The node indices of the reachable managers.
    pub reachable: Vec<u32>,
    /// The reachable managers in each zone.
    pub zones: BTreeMap<String, Vec<u32>>,
    /// The reachable managers on each physical host.
    pub hosts: BTreeMap<String, Vec<u32>>,
}

impl Quorum {
    /// Collects the managers of a cluster.
    pub fn of(cluster: &Cluster) -> Self {
        let mut quorum = Self::default();
        for (index, node) in (0_u32..).zip(&cluster.nodes) {
            if node.role.value != Role::Manager {
                continue;
            }

            quorum.managers.push(index);
            if node.is_reachable() {
                quorum.reachable.push(index);
                for (name, all) in
                    [(&node.zone, &mut quorum.zones), (&node.host, &mut quorum.hosts)]
                {
                    if let Some(name) = name {
                        all.entry(name.value.clone()).or_default().push(index);
                    }
                }
            }
        }
        quorum
    }

    /// Returns the number of managers that form a quorum.
    pub fn needed(&self) -> usize {
        self.managers.len() / 2 + 1
    }

    /// Whether enough managers are reachable.
    pub fn is_kept(&self) -> bool {
        self.is_kept_with(self.reachable.len())
    }

    fn is_kept_with(&self, reachable: usize) -> bool {
        self.managers.is_empty() || reachable >= self.needed()
    }

    /// Returns how many more managers can be lost without losing the quorum.
    pub fn spare(&self) -> usize {
        self.reachable.len().saturating_sub(self.needed())
    }

    /// Returns the number of reachable managers after losing these nodes.
    pub fn without(&self, lost: &[u32]) -> usize {
        self.reachable.iter().filter(|it| !lost.contains(it)).count()
    }

    /// Whether the quorum holds after losing these nodes.
    pub fn survives(&self, lost: &[u32]) -> bool {
        self.is_kept_with(self.without(lost))
    }

    /// Returns the zones whose loss would break the quorum.
    pub fn deciding_zones(&self) -> impl Iterator<Item = &str> {
        self.zones
            .iter()
            .filter(|(_, managers)| self.decide(managers))
            .map(|(zone, _)| zone.as_str())
    }

    /// Whether the quorum holds now but would break without these managers.
    pub fn decide(&self, managers: &[u32]) -> bool {
        self.is_kept() && !self.survives(managers)
    }

    /// Returns the zones and hosts that have several managers, and whose failure breaks the quorum.
    pub fn weak_spots(&self) -> Vec<WeakSpot<'_>> {
        let mut spots = Vec::new();
        for (domain, all) in
            [(FailureDomain::Zone, &self.zones), (FailureDomain::Host, &self.hosts)]
        {
            for (name, managers) in all {
                if managers.len() > 1 && self.decide(managers) {
                    spots.push(WeakSpot { domain, name, managers });
                }
            }
        }
        spots
    }

    /// Returns the hosts that run more than one reachable manager.
    pub fn shared_hosts(&self) -> impl Iterator<Item = (&str, &[u32])> {
        let shared = self.hosts.iter().filter(|(_, managers)| managers.len() > 1);
        shared.map(|(name, managers)| (name.as_str(), managers.as_slice()))
    }
}

#[cfg(test)]
mod tests {
    use super::Quorum;

    #[test]
    fn quorum_needs_more_than_half_of_the_managers() {
        for (managers, needed, spare) in
            [(1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2), (6, 4, 2), (7, 4, 3)]
        {
            let all: Vec<u32> = (0..managers).collect();
            let quorum = Quorum { managers: all.clone(), reachable: all, ..Quorum::default() };
            assert_eq!((quorum.needed(), quorum.spare()), (needed, spare), "{managers}");
            assert!(quorum.survives(&(0..spare as u32).collect::<Vec<_>>()));
            assert!(!quorum.survives(&(0..=spare as u32).collect::<Vec<_>>()));
        }
    }
}

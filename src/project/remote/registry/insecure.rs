//! The registries that the Docker daemon of this machine may reach without TLS.

use std::fs;
use std::net::IpAddr;
use std::path::PathBuf;

use serde_json::Value;
use swarm_plan_core::value::constraint::Address;

/// The entries of `insecure-registries`: hosts with their port, and ranges of IPv4 addresses.
pub(super) struct InsecureRegistries(Vec<String>);

impl InsecureRegistries {
    /// Reads `daemon.json` in each of Docker's directories.
    pub(super) fn new(directories: &[PathBuf]) -> Self {
        let entries = |directory: &PathBuf| -> Option<Vec<String>> {
            let json = fs::read(directory.join("daemon.json")).ok()?;
            let config: Value = serde_json::from_slice(&json).ok()?;
            serde_json::from_value(config.get("insecure-registries")?.clone()).ok()
        };
        Self(directories.iter().filter_map(entries).flatten().collect())
    }

    /// Returns whether a registry, such as `10.0.0.5:5000`, is listed.
    pub(super) fn contains(&self, authority: &str) -> bool {
        self.0.iter().any(|entry| {
            entry.trim_start_matches("http://") == authority || in_range(entry, authority)
        })
    }
}

/// Returns whether the host is an IPv4 address in a range such as `10.0.0.0/8`.
pub(super) fn in_range(range: &str, authority: &str) -> bool {
    let Some(Address::Network(range)) = Address::read(range) else { return false };
    let host = authority.split(':').next().unwrap_or_default();
    host.parse().is_ok_and(|address: IpAddr| range.contains(&address))
}

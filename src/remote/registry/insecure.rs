//! The registries that the Docker daemon of this machine may reach without TLS.

use std::fs;
use std::net::Ipv4Addr;
use std::path::PathBuf;

use serde_json::Value;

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
            entry.trim_start_matches("http://") == authority
                || in_range(entry, authority) == Some(true)
        })
    }
}

/// Returns whether the host is in a range such as `10.0.0.0/8`, or `None` unless both are IPv4.
pub(super) fn in_range(range: &str, authority: &str) -> Option<bool> {
    let (network, length) = range.split_once('/')?;
    let address: Ipv4Addr = authority.split(':').next()?.parse().ok()?;
    let difference = address.to_bits() ^ network.parse::<Ipv4Addr>().ok()?.to_bits();
    Some(difference.leading_zeros() >= length.parse().ok()?)
}

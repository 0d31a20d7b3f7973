//! Specs that the client and the managers accept, but whose tasks are rejected by nodes.

use std::fmt;
use std::net::IpAddr;
use std::path::Path;

use crate::source::normalize_path;
use crate::swarm::spec::ServiceSpec;
use crate::value::path::is_windows_absolute;
use crate::value::{capability, signal};

/// The smallest memory limit of a container, in bytes.
pub const LEAST_MEMORY: i64 = 6 << 20;

/// The special address in `extra_hosts` that refers to the node itself.
pub const HOST_GATEWAY: &str = "host-gateway";

/// The reason why every Linux node rejects the tasks of a service. Displays as Docker's message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Rejection {
    StopSignal(String),
    Capability(String),
    /// A working directory that is not absolute.
    WorkingDirectory(String),
    /// An extra host without an IP address.
    Address(String),
    /// A memory limit below [`LEAST_MEMORY`].
    Memory,
    /// A mount whose target is `/`.
    MountTarget,
    /// A CPU limit that exceeds every node. Holds the number of CPUs of the largest node.
    Cpus(i64),
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::StopSignal(signal) => write!(f, "invalid signal: {signal}"),
            Self::Capability(name) => write!(f, "unknown capability: \"{name}\""),
            Self::WorkingDirectory(path) => {
                write!(
                    f,
                    "the working directory '{path}' is invalid, it needs to be an absolute path"
                )
            }
            Self::Address(address) => write!(f, "invalid IP address in add-host: \"{address}\""),
            Self::Memory => f.write_str("Minimum memory limit allowed is 6MB"),
            Self::MountTarget => f.write_str("invalid specification: destination can't be '/'"),
            Self::Cpus(most) => write!(
                f,
                "range of CPUs is from 0.01 to {most}.00, as there are only {most} CPUs available"
            ),
        }
    }
}

/// The first reason why every Linux node rejects the tasks of a service.
///
/// The manager accepts these values, except for a memory limit below 4 MiB. With `working_dir: app`, for example, the
/// deploy succeeds, but no container can be created.
pub fn rejection(spec: &ServiceSpec) -> Option<Rejection> {
    let container = &spec.task_template.container_spec;
    if !signal::is_known(&container.stop_signal) {
        return Some(Rejection::StopSignal(container.stop_signal.clone()));
    }

    let mut capabilities = container.capability_add.iter().chain(&container.capability_drop);
    if let Some(name) = capabilities.find(|it| !capability::is_known(it)) {
        return Some(Rejection::Capability(name.clone()));
    }

    let dir = &container.dir;
    // A path such as `C:\app` is valid on a Windows node, so it is not reported.
    if !dir.is_empty() && !dir.starts_with('/') && !is_windows_absolute(dir) {
        return Some(Rejection::WorkingDirectory(dir.clone()));
    }

    // The spec has `extra_hosts` in the form of `/etc/hosts`: the address, a space and the name.
    let mut hosts = container.hosts.iter().filter_map(|it| it.rsplit_once(' '));
    if let Some((address, _)) = hosts.find(|(address, _)| !is_address(address)) {
        return Some(Rejection::Address(address.to_owned()));
    }
    // A mount can't replace the container's whole file system at `/`.
    if container.mounts.iter().any(|it| is_root(&it.target)) {
        return Some(Rejection::MountTarget);
    }

    let limits = spec.task_template.resources.as_ref().and_then(|it| it.limits.as_ref());
    let memory = limits.map_or(0, |it| it.memory_bytes);
    // A limit of 0 means that there is none.
    (1..LEAST_MEMORY).contains(&memory).then_some(Rejection::Memory)
}

/// Whether a node accepts `text` as the address of an extra host. Placeholders are accepted,
/// because they are expanded on the node.
pub fn is_address(text: &str) -> bool {
    let text = text.trim();
    text == HOST_GATEWAY || text.contains("{{") || text.parse::<IpAddr>().is_ok()
}

/// Whether a mount would replace the whole file system of a container.
pub fn is_root(target: &str) -> bool {
    target.starts_with('/') && normalize_path(Path::new(target)) == Path::new("/")
}

/// Whether the service's CPU limit exceeds `nano_cpus`, so that a node of that size rejects its
/// tasks.
pub(crate) fn has_too_few_cpus(nano_cpus: i64, spec: &ServiceSpec) -> bool {
    let limits = spec.task_template.resources.as_ref().and_then(|it| it.limits.as_ref());
    limits.is_some_and(|it| it.nano_cpus > nano_cpus)
}

#[cfg(test)]
mod tests {
    use super::{Rejection, has_too_few_cpus, rejection};
    use crate::swarm::spec::ServiceSpec;

    fn spec(template: &str) -> ServiceSpec {
        serde_json::from_str(&format!("{{\"TaskTemplate\": {template}}}")).expect("a spec")
    }

    #[test]
    fn nodes_reject_invalid_container_settings() {
        for (template, reason) in [
            (r#"{"ContainerSpec": {"StopSignal": "SIGQIUT"}}"#, "invalid signal: SIGQIUT"),
            (
                r#"{"ContainerSpec": {"Hosts": ["printer.example.com printer"]}}"#,
                "invalid IP address in add-host: \"printer.example.com\"",
            ),
            (
                r#"{"ContainerSpec": {"Mounts": [{"Target": "/"}]}}"#,
                "invalid specification: destination can't be '/'",
            ),
            (
                r#"{"Resources": {"Limits": {"MemoryBytes": 5242880}}}"#,
                "Minimum memory limit allowed is 6MB",
            ),
        ] {
            let found = rejection(&spec(template)).map(|it| it.to_string());
            assert_eq!(found.as_deref(), Some(reason), "{template}");
        }
    }

    #[test]
    fn ordinary_services_are_accepted() {
        let template = r#"{
            "ContainerSpec": {
                "StopSignal": "SIGQUIT", "Dir": "/srv", "CapabilityAdd": ["CAP_NET_ADMIN"],
                "Hosts": ["192.0.2.1 printer", "host-gateway node"], "Mounts": [{"Target": "/data"}]
            },
            "Resources": {"Limits": {"MemoryBytes": 6291456, "NanoCPUs": 2000000000}}
        }"#;
        let spec = spec(template);
        assert_eq!(rejection(&spec), None::<Rejection>);
        assert!(has_too_few_cpus(1_000_000_000, &spec));
        assert!(!has_too_few_cpus(2_000_000_000, &spec));
    }
}

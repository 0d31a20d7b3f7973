//! Finds the data that a task stores only on its own node.

use crate::swarm::spec::{Mount, ServiceSpec};

/// System directories. A bind mount of one holds devices, sockets or settings rather than service
/// data.
const SYSTEM_DIRECTORIES: [&str; 6] = ["/dev", "/etc", "/proc", "/run", "/sys", "/var/run"];

/// Returns the writable volumes and directories that stay on a node when a task moves away.
pub(super) fn left_behind(spec: &ServiceSpec) -> Vec<String> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    let mut found: Vec<String> =
        mounts.filter(|it| is_local_data(it)).map(|it| it.source.clone()).collect();
    found.sort();
    found.dedup();
    found
}

/// Returns the mounts of writable volumes that exist separately on each node, except those whose
/// name is a template, which are meant to.
pub fn local_volumes(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    mounts.filter(|it| it.kind == "volume" && is_local_data(it) && !it.source.contains("{{"))
}

fn is_local_data(mount: &Mount) -> bool {
    if mount.read_only || mount.source.is_empty() {
        return false;
    }
    match mount.kind.as_str() {
        "volume" => {
            let options = mount.volume_options.as_ref();
            let Some(driver) = options.and_then(|it| it.driver_config.as_ref()) else {
                return true;
            };
            // The local driver can also mount a network file system.
            let kind = driver.options.get("type").map_or("", String::as_str);
            matches!(driver.name.as_str(), "" | "local")
                && !["nfs", "nfs4", "cifs", "glusterfs", "ceph"].contains(&kind)
        }
        "bind" => {
            let below = |directory: &str| {
                mount
                    .source
                    .strip_prefix(directory)
                    .is_some_and(|it| it.is_empty() || it.starts_with('/'))
            };
            mount.source != "/" && !SYSTEM_DIRECTORIES.into_iter().any(below)
        }
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::left_behind;
    use crate::swarm::spec::ServiceSpec;
    use serde_json::json;

    #[test]
    fn only_writable_local_mounts_are_left_behind() {
        let mounts = json!([
            { "Type": "volume", "Source": "data", "Target": "/data" },
            { "Type": "volume", "Source": "read", "Target": "/read", "ReadOnly": true },
            { "Type": "volume", "Target": "/anonymous" },
            { "Type": "volume", "Source": "nfs", "Target": "/nfs", "VolumeOptions": {
                "DriverConfig": { "Name": "local", "Options": { "type": "nfs" } } } },
            { "Type": "volume", "Source": "far", "Target": "/far", "VolumeOptions": {
                "DriverConfig": { "Name": "rexray" } } },
            { "Type": "bind", "Source": "/srv/files", "Target": "/files" },
            { "Type": "bind", "Source": "/var/run/docker.sock", "Target": "/sock" },
            { "Type": "bind", "Source": "/run", "Target": "/run" },
            { "Type": "tmpfs", "Target": "/tmp" }
        ]);
        let spec = json!({ "TaskTemplate": { "ContainerSpec": { "Mounts": mounts } } });
        let spec: ServiceSpec = serde_json::from_value(spec).unwrap_or_default();
        assert_eq!(left_behind(&spec), ["/srv/files", "data"]);
    }
}

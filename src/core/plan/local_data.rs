//! Finds the data that a task stores only on its own node.

use crate::swarm::spec::{Mount, ServiceSpec};
use crate::value::keyword::MountType;
use crate::value::shared_paths::SharedPaths;

/// System directories. A bind mount of one holds devices, sockets or settings rather than service
/// data.
const SYSTEM_DIRECTORIES: [&str; 6] = ["/dev", "/etc", "/proc", "/run", "/sys", "/var/run"];

/// Returns the writable volumes and directories that stay on a node when a task moves away.
#[doc(hidden)]
pub fn left_behind(spec: &ServiceSpec, shared: &SharedPaths) -> Vec<String> {
    let mounts = spec.task_template.container_spec.mounts.iter().filter(|it| is_local_data(it));
    let places = mounts.map(|it| host_directory(it).unwrap_or(&it.source));
    let mut found: Vec<String> = places.filter(|it| !shared.holds(it)).map(str::to_owned).collect();
    found.sort();
    found.dedup();
    found
}

/// Returns the mounts of writable volumes that exist separately on each node, except those whose
/// name is a template, which are meant to.
pub fn local_volumes(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    mounts
        .filter(|it| host_directory(it).is_none() && is_local_data(it) && !it.source.contains("{{"))
}

/// Returns the path on the node that a bind mount, or a volume with `o: bind`, mounts.
#[doc(hidden)]
pub fn host_directory(mount: &Mount) -> Option<&str> {
    if mount.has_type(MountType::Bind) {
        return Some(&mount.source);
    }
    let driver = mount.volume_options.as_ref()?.driver_config.as_ref()?;
    let is_bind =
        driver.options.get("o")?.split(',').any(|it| matches!(it.trim(), "bind" | "rbind"));
    let is_local = matches!(driver.name.as_str(), "" | "local");
    if is_bind && is_local { driver.options.get("device").map(String::as_str) } else { None }
}

/// Whether a path of a node is its root, or is in one of its system directories.
#[doc(hidden)]
pub fn is_system_path(path: &str) -> bool {
    let below = |directory: &str| {
        path.strip_prefix(directory).is_some_and(|it| it.is_empty() || it.starts_with('/'))
    };
    path == "/" || SYSTEM_DIRECTORIES.into_iter().any(below)
}

fn is_local_data(mount: &Mount) -> bool {
    if mount.read_only || mount.source.is_empty() {
        return false;
    }
    if let Some(path) = host_directory(mount) {
        return !is_system_path(path);
    }

    let driver = mount.volume_options.as_ref().and_then(|it| it.driver_config.as_ref());
    mount.has_type(MountType::Volume)
        && driver.is_none_or(|driver| {
            // The local driver can also mount a network file system.
            let kind = driver.options.get("type").map_or("", String::as_str);
            matches!(driver.name.as_str(), "" | "local")
                && !["nfs", "nfs4", "cifs", "glusterfs", "ceph"].contains(&kind)
        })
}

#[cfg(test)]
mod tests {
    use super::{SharedPaths, left_behind};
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
            { "Type": "volume", "Source": "bound", "Target": "/bound", "VolumeOptions": {
                "DriverConfig": { "Options": { "o": "bind", "device": "/mnt/bound" } } } },
            { "Type": "bind", "Source": "/run", "Target": "/run" },
            { "Type": "tmpfs", "Target": "/tmp" }
        ]);
        let spec = json!({ "TaskTemplate": { "ContainerSpec": { "Mounts": mounts } } });
        let spec: ServiceSpec = serde_json::from_value(spec).unwrap_or_default();
        let mut shared = SharedPaths::NONE;
        assert_eq!(left_behind(&spec, &shared), ["/mnt/bound", "/srv/files", "data"]);
        shared.add("/mnt");
        shared.add("/srv/files");
        assert_eq!(left_behind(&spec, &shared), ["data"]);
    }
}

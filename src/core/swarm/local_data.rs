//! Defines which mounts hold data, and which of that data exists only on the node of a task.
//!
//! The storage rules, the node failures of `plan`, `--maintenance` and `diff` all use these definitions.

use crate::image::drives::Drives;
use crate::image::{self, RecognizedImage};
use crate::swarm::spec::{Mount, ServiceSpec};
pub use crate::value::file_system::network_file_system;
use crate::value::keyword::MountType;
use crate::value::shared_paths::SharedPaths;

/// Directories of the operating system. They hold its devices, sockets, logs or settings, and no data of a service.
const SYSTEM_DIRECTORIES: [&str; 12] = [
    "/dev",
    "/etc",
    "/lib/modules",
    "/proc",
    "/run",
    "/sys",
    "/tmp",
    "/usr/share/zoneinfo",
    "/var/lib/containerd",
    "/var/lib/docker/containers",
    "/var/log",
    "/var/run",
];

/// The ends of the names of single files that hold data. Other mounted files are configuration.
const DATA_FILES: [&str; 4] = [".db", ".sqlite", ".sqlite3", "acme.json"];

/// The names of directories in which programs keep what their users have made.
const DATA_DIRECTORIES: [&str; 8] =
    ["attachments", "data", "database", "db", "files", "media", "storage", "uploads"];

/// Directories with packages that come with the image. Docker copies them into a new volume.
const PACKAGES: &[&str] =
    &[".venv", "bower_components", "node_modules", "site-packages", "vendor", "venv"];

/// Returns the writable mounts in which a service keeps something that it cannot recreate.
///
/// A named volume exists to keep files, so it counts unless it is at a path such as `/tmp`. Most bind mounts supply
/// configuration or a socket, so one counts only if its path suggests data, as `/srv/shop:/var/lib/mysql` does.
pub fn data_mounts(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    let mounts = spec.task_template.container_spec.mounts.iter();
    mounts.filter(|it| !it.read_only && !it.source.is_empty()).filter(|mount| {
        match mount.mount_type() {
            Some(MountType::Volume) => !is_scratch(&mount.target),
            Some(MountType::Bind) => is_bound_data(mount, spec),
            _ => false,
        }
    })
}

/// Guesses from its paths whether a bind mount holds data of the service, instead of configuration or a socket.
fn is_bound_data(mount: &Mount, spec: &ServiceSpec) -> bool {
    // A target such as `/uploads`, or the data directory of the image's program, counts whatever the source is.
    if is_data_directory(&mount.target, &data_paths(spec)) {
        return true;
    }
    // A source such as `/etc` belongs to the node, and a target such as `/tmp` is for temporary files.
    if is_system_path(&mount.source) || is_scratch(&mount.target) {
        return false;
    }

    let target = mount.target.trim_end_matches('/');
    // A single file is configuration, unless it has a name such as `app.db`.
    if has_extension(target) {
        return is_data_file(target);
    }
    // A program's own directory has its data, as in `/pulsar/data/bookkeeper`. Skip the root and the top directory,
    // because `/data/movies` is often a shared library.
    let is_below_own_data = target.split('/').skip(2).any(|it| it == "data");
    // Programs keep their state below `/var/lib`, and the images of LinuxServer.io in `/config`.
    let is_state_directory = path_contains("/var/lib", target) || target == "/config";
    // The name of the source can also show it, as in `/srv/shop/data:/app/state`.
    is_below_own_data || is_state_directory || is_data_directory(&mount.source, &[])
}

/// Returns the directories in which the program of a service can keep its data.
fn data_paths(spec: &ServiceSpec) -> Vec<&str> {
    let known = image::recognize_image(&spec.task_template.container_spec.image);
    let usual = known.iter().flat_map(|it| it.product.data).map(|(_, path)| *path);
    usual.chain(known.as_ref().and_then(|it| moved_directory(spec, it))).collect()
}

/// Whether a mount at `target` has the whole data directory of a known program, and not just a folder in it.
pub fn covers_data_directory(target: &str, spec: &ServiceSpec) -> bool {
    let target = target.trim_end_matches('/');
    // An image with another name can be built from a known one.
    let of_base = image::keeping(target).into_iter().flat_map(|it| it.product.data);
    let mut paths = data_paths(spec).into_iter().chain(of_base.map(|(_, path)| *path));
    paths.any(|path| path_contains(target, path))
}

/// Whether the name of a file says that a program writes its data there, as `app.db` does.
pub fn is_data_file(path: &str) -> bool {
    DATA_FILES.iter().any(|it| path.ends_with(it))
}

/// Returns the directory that a variable such as `PGDATA` names, or else the command.
pub fn moved_directory<'a>(spec: &'a ServiceSpec, known: &RecognizedImage) -> Option<&'a str> {
    const UNKNOWN: &str = "${unknown}";

    let container = &spec.task_template.container_spec;
    let mut variables = container.env.iter().filter_map(|it| it.split_once('='));
    let moved = variables.find(|(name, _)| known.program().moved_by.iter().any(|it| it == name));
    if let Some((_, value)) = moved {
        return Some(if value.starts_with('/') { value } else { UNKNOWN });
    }

    let items = container.command.iter().chain(&container.args).map(String::as_str);
    Some(Drives::of(known.program(), items)?.single().unwrap_or(UNKNOWN))
}

/// Whether a directory of a container has a name for data, or overlaps the `paths` in which its program keeps it.
pub fn is_data_directory(target: &str, paths: &[&str]) -> bool {
    let target = target.trim_end_matches('/');
    paths.iter().any(|path| {
        path_contains(target, path) || (path_contains(path, target) && !has_extension(target))
    }) || image::keeping(target).is_some()
        || target.rsplit('/').next().is_some_and(|it| DATA_DIRECTORIES.contains(&it))
}

/// Whether a directory of a container is for temporary files, sockets or packages. Some programs keep data below `/tmp`.
pub fn is_scratch(target: &str) -> bool {
    matches!(target.trim_end_matches('/'), "/tmp" | "/var/tmp")
        || path_contains("/run", target)
        || path_contains("/var/run", target)
        || target.rsplit('/').next().is_some_and(|it| PACKAGES.contains(&it))
}

/// Whether the path `inner` is `outer`, or is below it.
pub fn path_contains(outer: &str, inner: &str) -> bool {
    let outer = outer.trim_end_matches('/');
    inner.strip_prefix(outer).is_some_and(|it| it.is_empty() || it.starts_with('/'))
}

fn has_extension(path: &str) -> bool {
    path.rsplit('/').next().is_some_and(|it| it.contains('.'))
}

/// Returns the writable volumes and directories that stay on a node when a task moves away.
pub fn node_local_storage(spec: &ServiceSpec, shared: &SharedPaths) -> Vec<String> {
    let mounts = data_mounts(spec).filter(|it| is_on_node(it));
    let places = mounts.map(|it| host_directory(it).unwrap_or(&it.source));
    let mut found: Vec<String> =
        places.filter(|it| !shared.contains_path(it)).map(str::to_owned).collect();
    found.sort();
    found.dedup();
    found
}

/// Whether an item of [`node_local_storage`] is a named volume, and not a path of the node.
pub(crate) fn is_named_volume(storage: &str, spec: &ServiceSpec) -> bool {
    let mut mounts = spec.task_template.container_spec.mounts.iter();
    mounts.any(|it| it.source == storage && host_directory(it).is_none())
}

/// Returns the mounts of writable volumes that exist separately on each node, except those whose
/// name is a template, which are meant to.
pub fn local_volumes(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    data_mounts(spec)
        .filter(|it| host_directory(it).is_none() && is_on_node(it) && !it.source.contains("{{"))
}

/// Returns the path on the node that a bind mount, or a volume with `o: bind`, mounts.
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
pub fn is_system_path(path: &str) -> bool {
    // A path below `/var/lib/docker/volumes` has the data of one volume.
    matches!(path.trim_end_matches('/'), "" | "/var/lib/docker" | "/var/lib/docker/volumes")
        || SYSTEM_DIRECTORIES.iter().any(|it| path_contains(it, path))
}

/// Whether a path in a container is in a directory whose content a new task does not need, such as `/var/cache`.
pub fn is_transient(path: &str) -> bool {
    let directories = ["/run", "/tmp", "/var/cache", "/var/log", "/var/run", "/var/tmp"];
    directories.iter().any(|it| path_contains(it, path))
}

/// Whether the files of a mount are on the node, and not on a file server.
fn is_on_node(mount: &Mount) -> bool {
    if host_directory(mount).is_some() {
        return true;
    }

    let driver = mount.volume_options.as_ref().and_then(|it| it.driver_config.as_ref());
    mount.has_type(MountType::Volume)
        && driver.is_none_or(|driver| {
            // The local driver can also mount a network file system.
            let kind = driver.options.get("type").map_or("", String::as_str);
            matches!(driver.name.as_str(), "" | "local") && network_file_system(kind).is_none()
        })
}

#[cfg(test)]
mod tests {
    use super::{SharedPaths, node_local_storage};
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
            { "Type": "bind", "Source": "/lib/modules", "Target": "/lib/modules" },
            { "Type": "bind", "Source": "/srv/nginx.conf", "Target": "/etc/nginx/nginx.conf" },
            { "Type": "volume", "Source": "packages", "Target": "/app/node_modules" },
            { "Type": "tmpfs", "Target": "/tmp" }
        ]);
        let spec = json!({ "TaskTemplate": { "ContainerSpec": { "Mounts": mounts } } });
        let spec: ServiceSpec = serde_json::from_value(spec).unwrap_or_default();
        let mut shared = SharedPaths::NONE;
        assert_eq!(node_local_storage(&spec, &shared), ["/mnt/bound", "/srv/files", "data"]);
        shared.add("/mnt");
        shared.add("/srv/files");
        assert_eq!(node_local_storage(&spec, &shared), ["data"]);
    }
}

//! Reads the settings files that services mount, to tell whether one of them names a new port.

use std::collections::BTreeMap;
use std::path::Path;

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Files;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::mounts::file_extension;

/// The keys of a service that can send something to another port.
const KEYS_WITH_PORTS: [&str; 7] =
    ["command", "configs", "deploy.labels", "entrypoint", "environment", "healthcheck", "ports"];

/// The extensions of the files that are read in a mounted directory.
const SETTINGS: [&str; 9] =
    ["cfg", "cnf", "conf", "ini", "properties", "toml", "xml", "yaml", "yml"];

/// The most files that are read for one service.
const MAX_FILES: usize = 32;

/// The size of the largest file that is read, in bytes.
const MAX_SIZE: u64 = 128 * 1024;

/// Returns the texts of the configs and bind mounts from the repository, by the key of their service. Reads nothing
/// for a change that cannot affect a port, such as a new tag.
pub(super) fn read(diff: &Diff, stack: &Stack, disk: &dyn Files) -> BTreeMap<String, Vec<String>> {
    let mut fields = diff.changes().flat_map(|it| &it.fields);
    if !fields.any(|field| KEYS_WITH_PORTS.iter().any(|it| field.name.starts_with(it))) {
        return BTreeMap::new();
    }
    stack.services.iter().map(|it| (it.name.value.clone(), of_service(it, stack, disk))).collect()
}

/// Returns the texts of the files that a service mounts from the repository, so that they can be searched for a port.
/// Of a mounted directory, it reads only the files that look like settings, and no subdirectories. `MAX_FILES` and
/// `MAX_SIZE` limit what is read.
fn of_service(service: &Service, stack: &Stack, disk: &dyn Files) -> Vec<String> {
    let mut paths = Vec::new();
    for mount in ContainerMounts::of(service, stack).all {
        let Some(source) = mount.source.map(Path::new) else { continue };
        let mut names = if mount.is_file { Vec::new() } else { disk.file_names(source) };
        // A bind mount without entries may be a single file.
        if names.is_empty() {
            paths.push(source.to_owned());
        }
        names.retain(|name| file_extension(name).is_some_and(|it| SETTINGS.contains(&it)));
        paths.extend(names.iter().map(|it| source.join(it)));
    }

    // A file that cannot be read just mentions no port.
    let small = paths
        .iter()
        .take(MAX_FILES)
        .filter(|path| disk.size(path).is_ok_and(|size| size <= MAX_SIZE));
    small.flat_map(|it| disk.read(it)).map(|it| String::from_utf8_lossy(&it).into_owned()).collect()
}

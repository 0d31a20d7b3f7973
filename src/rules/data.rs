//! Where a service keeps its data. Each side of a change is asked on its own, because the image can change too.

use swarm_plan_core::image::{self, Known};
use swarm_plan_core::plan::host_directory;
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};

use crate::rules::mounts::{ending, holds};

/// The names of directories in which programs keep what their users have made.
const DATA_DIRECTORIES: [&str; 8] =
    ["attachments", "data", "database", "db", "files", "media", "storage", "uploads"];

/// The directory in which a known program keeps its data.
pub(super) struct DataDirectory<'a> {
    /// Its path in the container.
    pub path: &'a str,
    /// The volume or bind mount that holds it; `None` if it is in the task.
    pub mount: Option<&'a Mount>,
}

impl<'a> DataDirectory<'a> {
    /// Returns `None` if the program or its directory is not known, or its data can be lost without harm.
    pub(super) fn of(spec: &'a ServiceSpec) -> Option<Self> {
        let container = &spec.task_template.container_spec;
        let known = image::known(&container.image).filter(Known::is_keeper)?;
        let path = moved_directory(spec, &known).or_else(|| known.data())?.trim_end_matches('/');
        let above =
            lasting(spec).filter(|it| holds(&it.target, path)).max_by_key(|it| it.target.len());
        let mount = above.or_else(|| lasting(spec).find(|it| holds(path, &it.target)));
        // An option or a configuration file can name the directory of another mount.
        let may_be_elsewhere = container
            .args
            .iter()
            .chain(&container.command)
            .any(|it| it.contains('/') && it != path)
            || !container.configs.is_empty() && lasting(spec).next().is_some()
            || container.mounts.iter().any(|it| it.target.contains('$'))
            || known.program().data.iter().any(|it| it.path == path && it.is_optional);
        (!path.contains('$') && (mount.is_some() || !may_be_elsewhere))
            .then_some(Self { path, mount })
    }

    /// Returns the volume or the directory of the node, followed by the path of the data in it.
    pub(super) fn location(&self) -> Option<String> {
        let mount = self.mount?;
        let inside = self.path.strip_prefix(mount.target.trim_end_matches('/')).unwrap_or_default();
        Some(format!("{}{inside}", storage(mount)))
    }
}

/// Returns the directory that a variable such as `PGDATA` names.
fn moved_directory<'a>(spec: &'a ServiceSpec, known: &Known) -> Option<&'a str> {
    let mut variables =
        spec.task_template.container_spec.env.iter().filter_map(|it| it.split_once('='));
    let moved = variables.find(|(name, _)| known.program().moved_by.iter().any(|it| it == name));
    moved.map(|(_, value)| if value.starts_with('/') { value } else { "${unknown}" })
}

/// Returns the writable mounts that outlast a task.
fn lasting(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    spec.task_template
        .container_spec
        .mounts
        .iter()
        .filter(|it| !it.read_only && !it.source.is_empty())
}

/// Returns the directory or the volume that holds the files of a mount.
pub(super) fn storage(mount: &Mount) -> &str {
    host_directory(mount).unwrap_or(&mount.source).trim_end_matches('/')
}

/// Returns the mounts with data: all volumes, and the bind mounts of data directories. Most other bind mounts hold
/// configuration or sockets.
pub(super) fn data_mounts(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    let known = image::known(&spec.task_template.container_spec.image);
    let usual = known.iter().flat_map(|it| it.product.data).map(|(_, path)| *path);
    let paths: Vec<&str> =
        usual.chain(known.as_ref().and_then(|it| moved_directory(spec, it))).collect();
    lasting(spec).filter(move |mount| {
        let target = mount.target.trim_end_matches('/');
        let is_data = paths
            .iter()
            .any(|path| holds(target, path) || holds(path, target) && ending(target).is_none())
            || image::keeping(target).is_some()
            || target.rsplit('/').next().is_some_and(|it| DATA_DIRECTORIES.contains(&it));
        mount.kind == "volume" || mount.kind == "bind" && is_data
    })
}

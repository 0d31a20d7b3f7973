//! The text files of the repository that a service gets as configs or bind mounts.

use std::collections::BTreeMap;

use swarm_plan_core::source::{Files, ValueLocation, decode_lossy};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::calls::config::mounts::ContainerMounts;
use crate::behavior::calls::config::{mounted, read_bytes};

/// A file that a service mounts, with its text.
pub(crate) struct MountedText<'a> {
    /// The absolute path in the repository.
    pub path: String,
    /// The path in the container at which the file, or a directory above it, is mounted.
    pub mount_target: String,
    pub text: &'a str,
    /// The location of the config or the mount in the service.
    pub place: ValueLocation,
}

impl MountedText<'_> {
    /// Returns the name of the file in the repository.
    pub(crate) fn name(&self) -> &str {
        self.path.rsplit(['/', '\\']).next().unwrap_or(&self.path)
    }
}

/// Reads the single text files that the services of a stack mount, except those in its `config_texts`.
pub(crate) fn read(stack: &Stack, disk: &dyn Files) -> BTreeMap<String, String> {
    let mounts = stack.services.iter().flat_map(|it| ContainerMounts::of(it, stack).all);
    let mut paths: Vec<&str> = mounts.filter_map(|it| it.source).collect();
    paths.sort_unstable();
    paths.dedup();
    paths.retain(|it| !stack.context.config_texts.contents.contains_key(*it));

    let text_at = |path: &str| {
        let text = decode_lossy(&read_bytes(path, disk)?);
        (!text.contains('\0')).then(|| (path.to_owned(), text))
    };
    paths.into_iter().filter_map(text_at).collect()
}

/// Returns the readable text files of the repository that a service gets as configs or bind mounts. Of a mounted
/// directory, it has only the files that a known program such as nginx loads.
pub(crate) fn of_service<'a>(service: &Service, stack: &'a Stack) -> Vec<MountedText<'a>> {
    let of_programs = mounted(service, stack).into_iter().map(|(file, text)| MountedText {
        path: file.path,
        mount_target: file.mount_target,
        text,
        place: file.place,
    });
    let mut texts: Vec<_> = of_programs.collect();

    // Add the files that are mounted one by one, unless they are already listed. Each text is in one of two caches.
    let context = &stack.context;
    for mount in ContainerMounts::of(service, stack).all {
        let Some(path) = mount.source else { continue };
        let text =
            context.mounted_texts.get(path).or_else(|| context.config_texts.contents.get(path));
        if let Some(text) = text.filter(|_| texts.iter().all(|it| it.path != path)) {
            let path = path.to_owned();
            texts.push(MountedText { path, mount_target: mount.target, text, place: mount.place });
        }
    }
    texts
}

//! Where a service keeps its data. Each side of a change is asked on its own, because the image can change too.

use std::borrow::Cow;
use std::net::IpAddr;

use swarm_plan_core::cluster::UpdateState;
use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image::upgrade::VersionJump;
use swarm_plan_core::image::{self, RecognizedImage};
pub use swarm_plan_core::plan::{data_mounts, is_data_directory, is_scratch};
use swarm_plan_core::plan::{host_directory, moved_directory};
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};
use swarm_plan_core::value::day::Day;

use crate::behavior::mounts::path_contains;

/// The directory in which a known program keeps its data.
pub struct DataDirectory<'a> {
    /// Its path in the container.
    pub path: &'a str,
    /// The volume or bind mount that holds it; `None` if it is in the task.
    pub mount: Option<&'a Mount>,
}

impl<'a> DataDirectory<'a> {
    /// Finds the data directory of a service's program, such as `/var/lib/mysql`, and the mount that holds it. Returns
    /// `None` if the program or the place of its data is not known, or its data can be lost without harm.
    pub fn of(spec: &'a ServiceSpec) -> Option<Self> {
        let container = &spec.task_template.container_spec;
        let known = image::recognize_image(&container.image).filter(RecognizedImage::is_keeper)?;
        // A variable such as `PGDATA` overrides the default directory.
        let path = moved_directory(spec, &known).or_else(|| known.data())?.trim_end_matches('/');
        // A `$` marks a directory that is not known, as when it comes from an unknown variable.
        if path.contains('$') {
            return None;
        }

        // Take the innermost mount that contains the directory, or else one of a subdirectory.
        let above = lasting_mounts(spec)
            .filter(|it| path_contains(&it.target, path))
            .max_by_key(|it| it.target.len());
        let mount =
            above.or_else(|| lasting_mounts(spec).find(|it| path_contains(path, &it.target)));
        if mount.is_some() {
            return Some(Self { path, mount });
        }

        // Without a mount, the data seems to be in the task. Give up if it may be elsewhere after all.
        let mut arguments = container.args.iter().chain(&container.command);
        let names_other_path = arguments.any(|it| it.contains('/') && it != path);
        let config_may_name_mount =
            !container.configs.is_empty() && lasting_mounts(spec).next().is_some();
        let has_unknown_target = container.mounts.iter().any(|it| it.target.contains('$'));
        // The program uses an optional directory only if its settings ask for that.
        let is_optional = known.program().data.iter().any(|it| it.path == path && it.is_optional);
        let may_be_elsewhere =
            names_other_path || config_may_name_mount || has_unknown_target || is_optional;
        (!may_be_elsewhere).then_some(Self { path, mount: None })
    }

    /// Whether both have the same files. A volume on a file server keeps them under a new name.
    pub(crate) fn has_location_of(&self, other: &Self) -> bool {
        let on_server = |it: &Self| {
            let mount = it.mount?;
            let (server, device) = share(mount)?;
            Some((server.map(str::to_owned), it.location()?.replacen(storage(mount), device, 1)))
        };
        let is_repaired = self.mount.zip(other.mount).is_some_and(|(before, after)| {
            repairs_share(before, after)
                && self.path.strip_prefix(&before.target) == other.path.strip_prefix(&after.target)
        });
        self.location() == other.location()
            || is_repaired
            || on_server(self).is_some_and(|it| Some(it) == on_server(other))
    }

    /// Returns the volume or the directory of the node, followed by the path of the data in it.
    pub fn location(&self) -> Option<String> {
        let mount = self.mount?;
        let inside = self.path.strip_prefix(mount.target.trim_end_matches('/')).unwrap_or_default();
        Some(format!("{}{inside}", storage(mount)))
    }
}

/// Returns the writable mounts that outlast a task.
fn lasting_mounts(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
    spec.task_template
        .container_spec
        .mounts
        .iter()
        .filter(|it| !it.read_only && !it.source.is_empty())
}

/// Whether the next task finds the files of a mount. It doesn't in memory, or in a volume that is named after the task.
pub(crate) fn reaches_next_task(mount: &Mount) -> bool {
    let driver = mount.volume_options.as_ref().and_then(|it| it.driver_config.as_ref());
    let file_system = driver.and_then(|it| it.options.get("type"));
    let is_in_memory = file_system.is_some_and(|it| matches!(it.as_str(), "ramfs" | "tmpfs"));
    let is_per_task = [".Task.ID", ".Task.Name"].iter().any(|it| mount.source.contains(it));
    !mount.source.is_empty() && !is_in_memory && !is_per_task
}

/// Returns the directory or the volume that holds the files of a mount.
pub fn storage(mount: &Mount) -> &str {
    host_directory(mount).unwrap_or(&mount.source).trim_end_matches('/')
}

/// Whether the program of the `new` spec finds the files that the one of the `old` spec has written.
pub fn gets_same_data(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    let Some((old_data, new_data)) = DataDirectory::of(old).zip(DataDirectory::of(new)) else {
        // The directory is not known, so each mount with data has to stay.
        return data_mounts(old).next().is_some()
            && data_mounts(old)
                .all(|before| lasting_mounts(new).any(|it| storage(it) == storage(before)));
    };
    // A `path` is in the container, and a location is in the volume or on the node. Data in the task has no location,
    // and ends with it.
    let Some((before, after)) = old_data.location().zip(new_data.location()) else { return false };

    // One directory can be inside the other, both in the container and in the volume. For example, PostgreSQL 18 has
    // `/var/lib/postgresql`, and looks for the files of 17 in `data` below it. Such directories count as the same,
    // unless a variable such as `PGDATA` changes too.
    let is_below = old_data
        .path
        .strip_prefix(new_data.path)
        .is_some_and(|it| before == format!("{after}{it}"));
    let is_above = new_data
        .path
        .strip_prefix(old_data.path)
        .is_some_and(|it| after == format!("{before}{it}"));
    old_data.has_location_of(&new_data)
        || ((is_below || is_above) && chosen_directory(old) == chosen_directory(new))
}

/// Returns the data directory that the variables of a known program choose.
pub(crate) fn chosen_directory(spec: &ServiceSpec) -> Option<&str> {
    moved_directory(spec, &image::recognize_image(&spec.task_template.container_spec.image)?)
}

/// Returns why the image `new` does not start with the data of the image `old`. `day` is that of the deploy,
/// which decides what `latest` means. `None` stands for today.
pub fn major_jump(old: &str, new: &str, day: Option<Day>) -> Option<VersionJump> {
    let was = image::recognize_image(old)?;
    let is = image::recognize_image(new)?.as_of(day);
    if was.program().origin() != is.program().origin() {
        return None;
    }

    let from = image::parse_tag_version(was.tag?);
    let to = match is.newest() {
        // `latest` may be newer than the table says, so it is never a step back.
        Some(newest) => vec![newest.max(*from.first()?)],
        None => image::parse_tag_version(is.tag?),
    };
    is.program().upgrade.as_ref()?.jump(&from, &to)
}

/// Returns the version of a running service that last wrote its data. That is the current one, unless it has never
/// started because it cannot read the data, as after a change from `postgres:16` to `postgres:17`.
pub fn data_writer(service: &RunningService) -> Cow<'_, ServiceSpec> {
    let current = &service.spec;
    let is_unreadable = |earlier: &ServiceSpec| {
        let [old, new] = [earlier, current].map(|it| &it.task_template.container_spec.image);
        gets_same_data(earlier, current) && major_jump(old, new, None).is_some()
    };
    before_failed_release(service).filter(is_unreadable).map_or(Cow::Borrowed(current), Cow::Owned)
}

/// Returns the version before the current one, if the current one has never worked.
pub(crate) fn before_failed_release(service: &RunningService) -> Option<ServiceSpec> {
    let versions = service.versions();
    if !versions.has_never_worked() {
        return None;
    }

    match versions.last_good() {
        Some(good) => Some(service.made_from(good)),
        // Swarm also forgets the good tasks of a version that fails months later, but its update is not paused.
        None => service.previous.clone().filter(|_| service.update == UpdateState::Paused),
    }
}

/// Returns the `addr` option and the device of a volume whose files are on a server, whatever its name is.
pub fn share(mount: &Mount) -> Option<(Option<&str>, &str)> {
    let options = &mount.volume_options.as_ref()?.driver_config.as_ref()?.options;
    let server = options.get("o").and_then(|mount_options| {
        mount_options.split(',').find(|option| option.starts_with("addr="))
    });
    Some((server, options.get("device")?))
}

/// Whether a volume `after` only adds the server to a network volume `before` that has no `addr`.
pub(crate) fn repairs_share(before: &Mount, after: &Mount) -> bool {
    let (Some((None, old_device)), Some((option, device))) = (share(before), share(after)) else {
        return false;
    };
    if old_device.starts_with(':') {
        return device.ends_with(old_device);
    }

    let Some(address) = option.and_then(|it| it.strip_prefix("addr=")) else { return false };
    let Some((host, directory)) = host_and_directory(old_device) else { return false };
    let Some((new_host, new_directory)) = host_and_directory(device) else { return false };
    // A name in the device may resolve to the new address, but another address is another server.
    let is_same_server = host == address || (host == new_host && host.parse::<IpAddr>().is_err());
    is_same_server && directory == new_directory
}

/// Splits a device such as `nas:/tank/scans` or `//nas/scans`. The host of `:/tank/scans` is empty.
fn host_and_directory(device: &str) -> Option<(&str, &str)> {
    let (host, directory) = match device.strip_prefix("//") {
        Some(share) => share.split_once('/')?,
        None => device.split_once(":/")?,
    };
    Some((host.trim_matches(['[', ']']), directory.trim_end_matches('/')))
}

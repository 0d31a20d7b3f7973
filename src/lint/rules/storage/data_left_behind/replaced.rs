//! Finds data that a service no longer looks for where it is.

use std::borrow::Cow;

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::image;
use swarm_plan_core::plan::covers_data_directory;
use swarm_plan_core::plan::diff::{Change, Diff};
use swarm_plan_core::source::{Named, Span};
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::placeholder::may_be_same_path;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};

use crate::behavior::message_format::{backticked, backticked_path};
use crate::behavior::mounts::path_contains;
use crate::behavior::service_update::ServiceUpdate;
use crate::behavior::unmounted_paths::UnmountedPath;
use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{DataDestination, Help, LeftData};
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::data::{
    DataDirectory, chosen_directory, data_mounts, gets_same_data, major_jump, repairs_share, share,
    storage,
};
use crate::rules::storage::data_left_behind::reverted::RevertedMove;

/// Data that stays behind.
struct Loss<'a> {
    /// The volume or directory that has the data.
    storage: String,
    /// Whether that directory is in the task, and on no mount.
    is_in_task: bool,
    /// The mount in which the service now looks.
    after: Option<&'a Mount>,
    /// The volume or directory in which it now looks, unless that is in the task.
    destination: Option<String>,
    /// The end of the message.
    reason: String,
    help: Help,
}

impl Loss<'_> {
    fn left_data(&self, owner: &str) -> LeftData {
        LeftData {
            owner: owner.to_owned(),
            storage: (!self.is_in_task).then(|| self.storage.clone()),
            destination: self
                .destination
                .clone()
                .map_or(DataDestination::Task, DataDestination::Storage),
        }
    }
}

/// Reports the data of the `old` spec that the `new` one does not find.
///
/// For example, changing `db:/data` to `db2:/data` mounts an empty volume. If no mount is replaced, the program may
/// still look in another directory than before.
pub(super) fn check(
    change: &Change,
    old: &ServiceSpec,
    new: &ServiceSpec,
    service: &Named<Service>,
    diff: &Diff,
    context: &mut RuleContext,
) {
    let old = &*without_moved_files(old, new, &context.change_facts());
    let has_unknown_mount = may_hold_data_in_unknown_mount(old, new, service);
    let mut losses = replaced_mounts(old, new);
    // A mount that seems to be gone may just be missing from the spec, because a variable decides its type.
    losses.retain(|loss| loss.after.is_some() || !has_unknown_mount);

    // A spec can omit a mount with an unknown variable, such as `${DATA}:/data`. For the old spec, `${` in the old
    // value of a mount is taken as a sign of that.
    let is_old_incomplete = change.fields.iter().any(|field| {
        let old = field.old.as_ref().and_then(|it| it.as_str());
        field.path.contains(".Mounts[") && old.is_some_and(|it| it.contains("${"))
    });
    // If no mount is lost, the data directory may still have moved, as after a change of `PGDATA`. That test needs all
    // mounts of both versions, or the directory could look unmounted although it isn't.
    if losses.is_empty() && !has_unknown_mount && !is_old_incomplete {
        let update = ServiceUpdate { change, service, old, new };
        losses.extend(
            moved_directory(old, new).or_else(|| unmounted_directory(update, context.stack()?)),
        );
    }

    // If `old` is in another stack, it is only a guess that this service succeeds it, so the message has an "if".
    let subject = if old.labels.get(NAMESPACE_LABEL) == new.labels.get(NAMESPACE_LABEL) {
        backticked(&service.name.value)
    } else {
        format!("if {} has moved here, it", backticked(&old.name))
    };
    let running = diff.running.service(&old.name);
    for loss in losses {
        // Going back to earlier storage is no empty start. If the current storage was never used, nothing is lost
        // at all.
        let reverted = running.and_then(|it| reverted_move(it, new, &loss));
        let left_data = loss.left_data(&old.name);
        let (message, help) = match (reverted, &loss.destination) {
            (Some(RevertedMove::NeverUsed), _) => continue,
            (Some(_), Some(destination)) => describe_return(&subject, &loss.storage, destination),
            _ => (format!("{subject} will start without its data{}", loss.reason), loss.help),
        };

        // Undoing the last deploy on purpose is only info. `may_revert` is false if the return to the earlier storage
        // may be an accident, as when the CI job of an older commit runs again.
        let undoes_last_deploy = reverted == Some(RevertedMove::Latest)
            && loss.destination.is_some()
            && context.change_facts().running.reverts.may_revert(&service.name.value);
        let finding = context
            .draft()
            .with_acceptance_keys([loss.storage])
            .downgrade_if(undoes_last_deploy, Severity::Info)
            .report(span(loss.after, service), message);
        finding.service = Some(service.name.value.clone());
        finding.help(help);
        finding.add_facts([left_data.into()]);
    }
}

/// Whether an update from `old` to `new` has left data in other storage.
pub(super) fn leaves_data(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    !replaced_mounts(old, new).is_empty() || moved_directory(old, new).is_some()
}

/// Returns the `old` spec as if its bind mounts already had the directories to which Git has moved their files. After
/// `git mv conf config`, changing the source from `./conf` to `./config` then doesn't count as a loss of data.
fn without_moved_files<'a>(
    old: &'a ServiceSpec,
    new: &ServiceSpec,
    facts: &ChangeFacts,
) -> Cow<'a, ServiceSpec> {
    let new_mounts = &new.task_template.container_spec.mounts;
    let mut spec = Cow::Borrowed(old);
    for (index, mount) in old.task_template.container_spec.mounts.iter().enumerate() {
        // The new spec must mount the new directory. A data directory doesn't count, because the program adds files to
        // it that Git doesn't move.
        if let Some(source) = facts.moved_directories.get(&mount.source)
            && new_mounts.iter().any(|it| it.source == *source)
            && !covers_data_directory(&mount.target, old)
        {
            spec.to_mut().task_template.container_spec.mounts[index].source.clone_from(source);
        }
    }
    spec
}

/// Returns the earlier change that a loss reverts, if any.
fn reverted_move(running: &RunningService, new: &ServiceSpec, loss: &Loss) -> Option<RevertedMove> {
    let losses = |from: &ServiceSpec, to: &ServiceSpec| -> Vec<String> {
        let all = replaced_mounts(from, to).into_iter().chain(moved_directory(from, to));
        all.map(|it| it.storage).collect()
    };

    // A version uses some storage if switching to that version would not lose it.
    let is_origin = |spec: &ServiceSpec| !losses(&running.spec, spec).contains(&loss.storage);
    let is_destination = |spec: &ServiceSpec| {
        !is_origin(spec)
            && loss.destination.as_ref().is_none_or(|it| !losses(new, spec).contains(it))
    };
    RevertedMove::find(running, is_origin, is_destination)
}

/// Returns the message and the help for a service that goes back to its earlier data.
fn describe_return(subject: &str, current: &str, earlier: &str) -> (String, Help) {
    let [current, earlier] = [current, earlier].map(backticked_path);
    (
        format!(
            "{subject} will return to its data in {earlier}; what it has written since stays in {current}"
        ),
        format!("save what you need from {current}, but do not overwrite {earlier}").into(),
    )
}

/// Whether the `new` spec omits a mount, or has a variable for its target, which is not known to be elsewhere than the data.
fn may_hold_data_in_unknown_mount(old: &ServiceSpec, new: &ServiceSpec, service: &Service) -> bool {
    let mut places: Vec<_> = data_mounts(old).map(|it| it.target.as_str()).collect();
    places.extend(DataDirectory::of(new).map(|it| it.path));

    service.volumes.iter().any(|mount| {
        let target = text(mount.target.as_ref());
        let is_elsewhere = target.starts_with('/')
            && !target.contains('$')
            && !places.iter().any(|it| path_contains(it, target) || path_contains(target, it));
        let is_sent = new.task_template.container_spec.mounts.iter().any(|it| it.target == target);
        (has_unknown(&mount.target) || (has_unknown(&mount.source) && !is_sent)) && !is_elsewhere
    })
}

/// Returns the line of a mount, or else the key above it.
fn span(mount: Option<&Mount>, service: &Named<Service>) -> Span {
    // A finding at a variable would count as depending on its value.
    let written = mount.filter(|it| !it.source.contains('$')).and_then(|mount| {
        service.volumes.iter().find(|it| text(it.target.as_ref()) == mount.target)
    });
    written.map_or(service.name.span(), |it| it.place.span)
}

/// Returns a loss for each volume or directory with data that the `old` spec mounts and the `new` one doesn't, as when
/// `db:/data` becomes `db2:/data`.
fn replaced_mounts<'a>(old: &ServiceSpec, new: &'a ServiceSpec) -> Vec<Loss<'a>> {
    let new_mounts = &new.task_template.container_spec.mounts;
    let old_directory = DataDirectory::of(old);
    let new_directory = directory_after(old, new);
    let keeps_location = old_directory
        .as_ref()
        .zip(new_directory.as_ref())
        .is_some_and(|(from, to)| from.has_location_of(to));

    let mut losses = Vec::new();
    for before in data_mounts(old) {
        // The main mount holds the program's data directory. It may change, as long as the directory stays in the
        // same storage.
        let is_main = old_directory.as_ref().is_some_and(|it| it.mount == Some(before));
        let is_still_mounted = new_mounts.iter().any(|it| mounts_same_storage(before, it));
        if is_still_mounted || (is_main && keeps_location) {
            continue;
        }

        // A new version can keep its data at another target, so the target alone may not find the replacement.
        let successor = if is_main { new_directory.as_ref().and_then(|it| it.mount) } else { None };
        let after = new_mounts.iter().find(|it| it.target == before.target).or(successor);

        // Unknown variables may hide that the source is the same. Without a replacement, any mount may have it.
        let may_be_still_mounted = match after {
            Some(after) => may_expand_to_same_path(before, after),
            None => new_mounts.iter().any(|it| may_expand_to_same_path(before, it)),
        };
        if may_be_still_mounted {
            continue;
        }

        let mut loss = lost_mount(before, after);
        if is_main {
            advise_migration(&mut loss, old, new);
        }
        losses.push(loss);
    }
    losses
}

/// Returns the data directory of the `new` spec, without a mount that only seems to hold it.
///
/// For example, the `old` spec mounts one volume at `/data` and another at `/data/backups`. If the first is removed,
/// the second is the only mount in the data directory, but copying the data there would not restore it.
fn directory_after<'a>(old: &ServiceSpec, new: &'a ServiceSpec) -> Option<DataDirectory<'a>> {
    let mut directory = DataDirectory::of(new)?;
    let Some(old_main) = DataDirectory::of(old).and_then(|it| it.mount) else {
        return Some(directory);
    };

    let path = directory.path;
    let old_mounts = &old.task_template.container_spec.mounts;
    directory.mount.take_if(|mount| {
        let is_of_subfolder = !path_contains(&mount.target, path);
        let continues_main = mount.target == old_main.target || mount.source == old_main.source;
        let was_mounted = old_mounts.iter().any(|it| it.target == mount.target);
        is_of_subfolder && !continues_main && was_mounted
    });
    Some(directory)
}

/// Replaces the advice to copy a database's files if the new image cannot read them, as when
/// `postgres:15` becomes `postgres:17` with a new volume.
fn advise_migration(loss: &mut Loss, old: &ServiceSpec, new: &ServiceSpec) {
    let [old_image, new_image] = [old, new].map(|it| &it.task_template.container_spec.image);
    let Some(jump) = major_jump(old_image, new_image, None) else { return };
    let Some(destination) = &loss.destination else { return };

    let (source, destination) = (backticked_path(&loss.storage), backticked_path(destination));
    loss.reason = format!(", unless you migrate it from {source} to {destination}");
    // `skipped` is the first required version that an upgrade leaves out. Without one, as for PostgreSQL or a
    // downgrade, the data needs a dump.
    loss.help = match jump.skipped {
        Some(step) => format!(
            "keep {source}, and deploy version {step} first to upgrade the data{}",
            jump.then_finalize()
        )
        .into(),
        None => {
            format!("dump the data before the deploy, then restore it into {destination}").into()
        }
    };
}

/// Whether two mounts use the same volume, directory or network share. A share is assumed to stay the same if the new
/// mount has the same target, and an unknown variable in its driver options.
fn mounts_same_storage(before: &Mount, after: &Mount) -> bool {
    // An existing volume keeps its directory, even if the options name another one.
    let is_same_source = after.source == before.source || storage(after) == storage(before);
    let is_same_share =
        || share(after).is_some_and(|it| Some(it) == share(before)) || repairs_share(before, after);
    let is_share_now_unknown =
        || after.target == before.target && share(before).is_some() && has_unknown_option(after);
    is_same_source || is_same_share() || is_share_now_unknown()
}

/// Whether some values of the unknown variables give two mounts the same source, as with `/srv/db` and `${ROOT}/db`.
fn may_expand_to_same_path(before: &Mount, after: &Mount) -> bool {
    may_be_same_path(&before.source, &after.source)
        || may_be_same_path(storage(before), storage(after))
}

/// Describes the data that stays behind in the mount `before`. `after` is the mount that takes its place, if any.
fn lost_mount<'a>(before: &Mount, after: Option<&'a Mount>) -> Loss<'a> {
    let source = backticked_path(&before.source);
    // A mount without a source, such as an anonymous volume, is no place to copy the data to.
    let reason = match after.filter(|it| !it.source.is_empty()) {
        Some(after) => {
            format!(
                ", unless you have copied it from {source} to {}",
                backticked_path(&after.source)
            )
        }
        None => format!(": it no longer mounts {source}"),
    };
    Loss {
        storage: before.source.clone(),
        is_in_task: false,
        after,
        destination: after.map(|it| it.source.clone()).filter(|it| !it.is_empty()),
        reason,
        help: Help::from(format!("keep {source}"))
            .or("copy the data before the deploy if the destination is empty"),
    }
}

/// Finds data that a change leaves behind although it replaces no mount. Either the data was in the task's own file
/// system, or the program now looks in another directory, as after a change of `PGDATA`.
///
/// A directory's `path` is in the container, and its `location` is in the volume or on the node. Returns `None` if the
/// location stays the same.
fn moved_directory<'a>(old: &ServiceSpec, new: &'a ServiceSpec) -> Option<Loss<'a>> {
    let old_directory = DataDirectory::of(old)?;
    let new_directory = directory_after(old, new)?;
    // Other rules report what a new version or another program does to the data.
    if is_other_version(old, new) {
        return None;
    }

    let is_same_mount = old_directory
        .mount
        .zip(new_directory.mount)
        .is_some_and(|(a, b)| (&a.source, &a.target) == (&b.source, &b.target));
    let is_unchanged = is_same_mount && old_directory.path == new_directory.path;
    if is_unchanged || old_directory.has_location_of(&new_directory) {
        return None;
    }

    // A directory without a location is on no mount.
    let (reason, help): (_, Help) = match (old_directory.location(), new_directory.location()) {
        // Unknown variables may make the two locations the same.
        (Some(old), Some(new)) if may_be_same_path(&old, &new) => return None,
        (None, _) => (
            ": the data is in the old task, and the new mount is empty".to_owned(),
            format!(
                "copy {} out of the running task before the deploy",
                backticked_path(old_directory.path)
            )
            .into(),
        ),
        (Some(old), new) => (
            format!(
                ": the data is in {}, but it now looks in {}",
                backticked_path(&old),
                backticked_path(new.as_deref().unwrap_or(new_directory.path))
            ),
            Help::from("keep its directory and the target of its mount")
                .or("copy the data before the deploy if the destination is empty"),
        ),
    };

    let storage = old_directory.location().unwrap_or_else(|| old_directory.path.to_owned());
    Some(Loss {
        storage,
        is_in_task: old_directory.location().is_none(),
        after: new_directory.mount,
        destination: new_directory.location(),
        reason,
        help,
    })
}

/// Finds a directory that a variable or an option of any program names, and that is no longer on a mount.
fn unmounted_directory<'a>(update: ServiceUpdate, stack: &Stack) -> Option<Loss<'a>> {
    let path =
        UnmountedPath::all(update, stack).into_iter().find(UnmountedPath::is_writable_directory)?;
    let source = &path.old_mount?.source;
    let setting = backticked(&path.setting.name);
    Some(Loss {
        storage: source.clone(),
        is_in_task: false,
        after: None,
        destination: None,
        reason: format!(
            ": {setting} names {}, which will not be on a mount",
            backticked_path(&path.setting.value)
        ),
        help: format!("point {setting} to where {} is mounted", backticked_path(source)).into(),
    })
}

/// Whether the image has another program, or only a new version. Other rules report what that alone does to the data.
fn is_other_version(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    let [before, after] = [old, new].map(|it| &it.task_template.container_spec);
    let is_only_image =
        before.mounts == after.mounts && chosen_directory(old) == chosen_directory(new);
    let is_upgrade = before.image != after.image && (is_only_image || gets_same_data(old, new));

    let [old_program, new_program] = [before, after]
        .map(|container| image::recognize_image(&container.image).map(|it| it.program().origin()));
    is_upgrade || old_program != new_program
}

/// Whether an option of the volume's driver has a variable whose value is not known.
fn has_unknown_option(mount: &Mount) -> bool {
    let driver = mount.volume_options.as_ref().and_then(|it| it.driver_config.as_ref());
    driver.is_some_and(|driver| driver.options.values().any(|value| value.contains('$')))
}

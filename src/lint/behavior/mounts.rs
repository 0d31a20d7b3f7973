//! Queries about mounts and their volumes that several rules share.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::image::drives::Drives;
use swarm_plan_core::image::quirks::sqlite_path;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::{
    FieldValue, could_be_anything, could_start_with, has_unknown, known_items, known_start,
};
use swarm_plan_core::stack::model::{Mount, Text, is_true, text};
use swarm_plan_core::stack::{Service, Stack, Volume};
use swarm_plan_core::value::keyword::MountType;

pub(crate) use crate::behavior::calls::config::mounts::path_contains;
use crate::behavior::services::{
    command_line, has_unknown_variable, known_env_value, resolved_image_text,
};

/// Returns the top-level declaration of a volume.
pub(crate) fn find_volume_declaration<'a>(
    stack: &'a Stack,
    name: &str,
) -> Option<&'a Named<Volume>> {
    stack.volumes.iter().find(|it| it.name.value == name)
}

/// Returns the volume's name if the mount uses a volume that is local to each node. Returns `None`
/// for external volumes, those that may be shared between nodes, and those that mount a directory.
pub(crate) fn local_volume<'a>(mount: &'a Mount, stack: &Stack) -> Option<&'a Text> {
    let source = volume_source(mount)?;
    let volume = find_volume_declaration(stack, &source.value).filter(|it| !may_be_per_task(it))?;
    let plain = volume.driver_opts.as_ref().is_none_or(Vec::is_empty);
    let driver = text(volume.driver.as_ref());
    let is_local = plain && matches!(driver, "" | "local") && !is_true(&volume.external);
    (is_local && volume.cluster_spec.is_none()).then_some(source)
}

/// Returns whether a volume's name may be a template, which gives each task or node its own volume.
pub(crate) fn may_be_per_task(volume: &Volume) -> bool {
    volume.name.as_ref().is_some_and(|it| it.contains("{{") || could_be_anything(it))
}

/// Returns the name of the volume that a mount uses, unless it is anonymous, unknown or a template.
pub(crate) fn volume_source(mount: &Mount) -> Option<&Text> {
    known_source(mount, MountType::Volume)
}

/// Returns the source of a mount of one type, unless it is empty, unknown or a template.
fn known_source(mount: &Mount, kind: MountType) -> Option<&Text> {
    let FieldValue::Known(source) = FieldValue::of(&mount.source) else { return None };
    let is_one = !source.is_empty() && !source.contains("{{");
    (is_one && mount.has_type(kind)).then_some(source)
}

/// Returns the letter before a colon that Docker reads as a Windows drive in a short-syntax mount.
pub(crate) fn drive(mount: &Mount) -> Option<&str> {
    // An unset variable may have emptied a longer name. An unknown one keeps its `${NAME}`.
    let is_complete =
        !mount.place.is_unset() || mount.target.as_ref().and_then(known_start).is_some();
    if !mount.short || !is_complete {
        return None;
    }

    let written = mount.source.as_ref().or(mount.target.as_ref())?;
    let (letter, _) = written.value.split_once(":/")?;
    (letter.len() == 1).then_some(letter)
}

/// Returns the host path of a bind mount, unless it is unknown or a template.
pub(crate) fn bind_source(mount: &Mount) -> Option<&Text> {
    known_source(mount, MountType::Bind)
}

/// Returns the drives that the command of a service names, unless a variable replaces them.
pub(crate) fn drives<'a>(service: &'a Service, known: &RecognizedImage) -> Option<Drives<'a>> {
    let drives = Drives::of(known.program(), command_line(service).map(|it| it.as_str()))?;
    let is_moved =
        service.environment.iter().any(|it| known.program().moved_by.contains(&it.name.value));
    (!is_moved).then_some(drives)
}

/// Returns the directories in which a known image may keep its data.
pub(crate) fn data_paths<'a>(service: &'a Service, known: &RecognizedImage) -> Vec<&'a str> {
    if let Some(Drives::Directories(paths)) = drives(service, known) {
        return paths;
    }
    let moved = known.program().moved_by.iter().filter_map(|it| known_env_value(service, it));
    let moved = moved.map(|it| it.value.as_str()).filter(|it| it.starts_with('/'));
    known.product.data.iter().map(|(_, path)| *path).chain(moved).collect()
}

/// Returns the writable mount that holds the data of a known image.
pub(crate) fn data_mount<'a>(service: &'a Service, known: &RecognizedImage) -> Option<&'a Mount> {
    let paths = data_paths(service, known);
    let holds_data = |mount: &&Mount| {
        let target = text(mount.target.as_ref()).trim_end_matches('/');
        let lasts = matches!(mount.mount_type(), Some(MountType::Volume | MountType::Bind));
        lasts
            && mount.source.is_some()
            && is_writable(mount)
            && paths.iter().any(|path| path_contains(target, path) || path_contains(path, target))
    };

    // A mount inside another one replaces it there, as a local volume inside a shared directory does.
    let innermost = known.data().and_then(|it| innermost_mount(service, it));
    innermost.into_iter().chain(&service.volumes).find(holds_data)
}

/// Returns whether two concurrent tasks can corrupt the data of a known image. Applications with an
/// embedded database are exempt if they may be configured to use a database server.
pub(crate) fn has_one_writer(service: &Service, known: &RecognizedImage) -> bool {
    let names_database = |it: &str| it.contains("DATABASE") || it.contains("DB_");
    let is_settings = |it: &Text| file_extension(&it.value) == Some("ini");
    let targets = service.volumes.iter().filter_map(|it| it.target.as_ref());
    let may_have_server = service.environment.iter().any(|it| names_database(&it.name.value))
        || !service.env_file.is_empty()
        || has_unknown_variable(service)
        || targets
            .chain(service.configs.iter().filter_map(|it| it.target.as_ref()))
            .any(is_settings);
    known.product.single_writer && (known.program().sqlite.is_none() || !may_have_server)
}

/// Whether a second copy of a program starts on data that is in use. Redis takes no lock, and SQLite locks only for
/// one transaction at a time.
pub(crate) fn starts_on_used_data(known: &RecognizedImage) -> bool {
    known.program().takes_no_lock || known.program().sqlite.is_some()
}

/// Returns the path at which a well-known image keeps its SQLite database, unless a variable selects another database.
pub(crate) fn builtin_sqlite_path(service: &Service) -> Option<&str> {
    let variables =
        service.environment.iter().map(|it| (it.name.value.as_str(), text(it.value.as_ref())));
    sqlite_path(&resolved_image_text(service)?.value, variables)
}

/// Returns the innermost of the mounts that contain `path`, which hides the others.
pub(crate) fn innermost_mount<'a>(service: &'a Service, path: &str) -> Option<&'a Mount> {
    let mounts = service.volumes.iter().filter(|it| path_contains(text(it.target.as_ref()), path));
    mounts.max_by_key(|it| text(it.target.as_ref()).len())
}

/// Returns the extension of a file name.
pub(crate) fn file_extension(path: &str) -> Option<&str> {
    let name = path.rsplit('/').next()?;
    name.rsplit_once('.').map(|(_, ending)| ending)
}

/// The value of a driver option of the `local` volume behind a mount.
pub(crate) fn volume_option<'a>(mount: &Mount, stack: &'a Stack, name: &str) -> Option<&'a Text> {
    let volume = find_volume_declaration(stack, &volume_source(mount)?.value)?;
    if !matches!(text(volume.driver.as_ref()), "" | "local") {
        return None;
    }
    let options = volume.driver_opts.as_ref()?;
    options.iter().find(|it| it.name.value == name).map(|it| &it.value)
}

/// Whether the option `o` of the volume behind a mount contains a flag.
fn has_volume_flag(mount: &Mount, stack: &Stack, flag: &str) -> bool {
    text(volume_option(mount, stack, "o")).split(',').any(|it| it.trim() == flag)
}

/// The directory of the node that a volume with `o: bind` mounts.
pub(crate) fn bound_directory<'a>(mount: &Mount, stack: &'a Stack) -> Option<&'a Text> {
    let is_bind = has_volume_flag(mount, stack, "bind") || has_volume_flag(mount, stack, "rbind");
    if is_bind { volume_option(mount, stack, "device") } else { None }
}

/// Returns the host path that a mount exposes, directly or through a volume with `o: bind`.
pub(crate) fn host_path<'a>(mount: &'a Mount, stack: &'a Stack) -> Option<&'a Text> {
    bind_source(mount).or_else(|| known_items(bound_directory(mount, stack)).next())
}

/// Whether the mount, or the volume behind it, is read-only.
pub(crate) fn is_read_only(mount: &Mount, stack: &Stack) -> bool {
    is_true(&mount.read_only) || has_volume_flag(mount, stack, "ro")
}

/// Whether a mount is certain to lack the flag `read_only`.
pub(crate) fn is_writable(mount: &Mount) -> bool {
    !FieldValue::of(&mount.read_only).may_be(|it| *it)
}

/// Whether a mount whose target is unknown could be at a path, above it or under it.
pub(crate) fn could_mount(service: &Service, path: &str) -> bool {
    service.volumes.iter().flat_map(|it| &it.target).any(|it| could_start_with(it, path))
}

/// Whether the target of a mount or config is unknown, so that the service may have any file.
pub(crate) fn has_unknown_target(service: &Service) -> bool {
    let configs = service.configs.iter().filter_map(|it| it.target.as_ref().or(it.source.as_ref()));
    has_unknown(service.volumes.iter().flat_map(|it| &it.target).chain(configs))
}

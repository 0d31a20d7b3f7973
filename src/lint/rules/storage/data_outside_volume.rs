//! Detects an application whose data directory isn't stored in a volume that survives restarts.
//!
//! ## Why
//!
//! Swarm creates a new container after every update or failure. The new container starts without the old
//! container's files, and Swarm eventually deletes the old container.
//!
//! Losing the data can also be a security risk. For example, an empty Portainer lets its first visitor create the
//! administrator account.
//!
//! ## Example
//!
//! PostgreSQL 17 needs its volume at `/var/lib/postgresql/data`. Mounting the parent directory isn't enough:
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Back up the data in the running container first, because deploying the fix will replace that container. Then
//! mount the volume at the image's data directory, and restore the backup:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy: {placement: {constraints: [node.labels.db == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! The finding is info-level if the application can work without its data, such as a Grafana instance that is
//! provisioned from files, or a registry with its own config file, which might select a bucket.
//!
//! ## Source
//!
//! The `VOLUME` lines of the images. A volume at a parent directory does not contain the data,
//! because Docker creates a separate volume for the path in the image.

use swarm_plan_core::image::drives::Drives;
use swarm_plan_core::image::program::Data;
use swarm_plan_core::image::{Kind, RecognizedImage};
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::{Text, text};
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::files::may_exist;
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{
    could_mount, drives, has_one_writer, has_unknown_target, path_contains,
};
use crate::behavior::services::{
    backticked_name, command_line, has_unknown_option, has_unknown_variable, known_env_value,
    recognized_image, service_report_location,
};
use crate::rules::advice::{SuggestedAction, mount_volume_at};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::image::image_data_path_moved;

pub(crate) const RULE: Rule = Rule {
    id: "data-outside-volume",
    summary: "data is not on a volume",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    covered_by: &[image_data_path_moved::RULE.id],
    absence: Absence::Common,
    can_be_info: true,
    tags: &[RuleTag::NeedsRegistry],
    in_change: ChangeRole::EachRestart,
    in_table: Some("a restart loses its data"),
    ..Rule::DEFAULT
};

/// Reports a known program whose data no mount keeps, so that each new task starts without it.
///
/// The data directory can come from the command (*drives*, as in MinIO's `server /data`), from a variable such as
/// `PGDATA`, or from the image's default. The service is skipped if its data may be somewhere else.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(known) = recognized_image(service).filter(RecognizedImage::is_keeper) else { return };
    // The directory can depend on the version, and the date decides which one `latest` is.
    let known = known.as_of(stack.today);

    // Our table has no data directory for some cluster stores, such as etcd. Any mount may then hold the data.
    if known.product.kind == Kind::Quorum
        && known.product.data.is_empty()
        && service.volumes.is_empty()
    {
        report_without_volumes(service, stack, context);
    } else if let Some(drives) = drives(service, &known) {
        check_drives(service, &known, &drives, stack, context);
    } else if let Some(path) = known.data()
        && !declares_other_version(service, &known, path, stack)
        && !may_keep_data_elsewhere(service, &known, path)
        && !uses_other_storage(service, &known)
    {
        let mut variables = service.environment.iter().map(|it| &it.name.value);
        match variables.find(|it| known.program().moved_by.contains(it)) {
            Some(variable) => {
                let Some(path) = known_env_value(service, variable) else { return };
                check_moved_directory(service, &known, (path, path.place), stack, context);
            }
            None => check_directories(service, &known, path, stack, context),
        }
    }
}

fn report_without_volumes(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let message = format!(
        "the data of {} is not on a volume, so each new task will start without it",
        backticked_name(service)
    );
    context.report(service_report_location(service), message).help(
        SuggestedAction::AddVolume(service, stack)
            .help_with_caveats("mount a named volume at its data directory"),
    );
}

/// Whether the image declares the data directory of another version, which `anonymous-volume` checks.
fn declares_other_version(
    service: &Named<Service>,
    known: &RecognizedImage,
    path: &str,
    stack: &Stack,
) -> bool {
    let declared = stack.images.config(service).map_or(&[][..], |it| &it.volumes);
    let is_declared = |path: &str| declared.iter().any(|it| it.trim_end_matches('/') == path);
    !is_declared(path) && known.product.data.iter().any(|(_, other)| is_declared(other))
}

/// Whether a command, a variable or a config file may put the data elsewhere than in `path`.
fn may_keep_data_elsewhere(service: &Service, known: &RecognizedImage, path: &str) -> bool {
    // The variables that the table lists are followed instead.
    let is_followed = |name: &String| known.program().moved_by.contains(name);
    let has_unknown_setting = has_unknown_option(service) || has_unknown_variable(service);
    let command_may_move_data = || {
        service.command.iter().flatten().any(|it| may_move(&it.value, path))
            || service.entrypoint.as_deref().is_some_and(|it| !ends_as_usual(it))
    };
    let variable_may_move_data = || {
        service.environment.iter().any(|it| is_about_data(&it.name) && !is_followed(&it.name.value))
    };
    let moved = has_unknown_setting || command_may_move_data() || variable_may_move_data();

    // An application with a database server keeps its data there.
    moved || (known.product.single_writer && !has_one_writer(service, known))
}

/// Whether a variable replaces the data directory with a storage such as a bucket.
fn uses_other_storage(service: &Service, known: &RecognizedImage) -> bool {
    let storage = &known.program().other_storage;
    service.environment.iter().any(|it| {
        let selects_it = it.name.value == storage.variable
            && storage.values.iter().any(|value| value == text(it.value.as_ref()));
        selects_it || storage.configured_by(&it.name).is_some()
    })
}

/// Reports the *drives* that no mount keeps. Those are the data directories in a command, as in MinIO's `server /data`.
fn check_drives(
    service: &Named<Service>,
    known: &RecognizedImage,
    drives: &Drives,
    stack: &Stack,
    context: &mut RuleContext,
) {
    // No drive is checked if one is not a plain absolute path, such as a URL or the range `/disk{1...4}`.
    let Drives::Directories(paths) = drives else { return };
    // A variable can override the directories of the command, and an env file that wasn't read may set it.
    if has_unknown_variable(service) {
        return;
    }

    for &path in paths {
        // The image's default directory has its usual check. Any other is reported at the argument that names it.
        if known.data() == Some(path) {
            check_directories(service, known, path, stack, context);
        } else if let Some(item) = command_line(service).filter(|it| it.contains(path)).last() {
            check_moved_directory(service, known, (path, item.place), stack, context);
        }
    }
}

/// Reports a data directory that a setting chooses, such as `PGDATA: /pgdata`, if no mount keeps it. `place` is that of
/// the setting.
///
/// It is only info if the program may create its data from mounted files at each start (`is_provisioned`).
fn check_moved_directory(
    service: &Named<Service>,
    known: &RecognizedImage,
    (path, place): (&str, ValueLocation),
    stack: &Stack,
    context: &mut RuleContext,
) {
    // MinIO also takes URLs, lists and patterns such as `/disk{1...4}`.
    let is_one_directory = path.starts_with('/') && !path.contains([' ', '{']);
    let data = known.program().data.iter().find(|it| known.data() == Some(it.path.as_str()));
    // If the path is inside the image's own `VOLUME`, Docker mounts an anonymous volume there. That hides the mounts of
    // parent directories. `is_plain` means that the image declares no `VOLUME` at its data directory.
    let own_volume = data.filter(|it| !it.is_plain && path_contains(&it.path, path));
    let is_visible = |target: &&Text| own_volume.is_none_or(|it| path_contains(&it.path, target));
    let may_be_kept = mount_targets(service)
        .filter(is_visible)
        .any(|it| path_contains(it, path) || path_contains(path, it))
        || could_mount(service, path)
        || has_unknown_target(service);
    if is_one_directory && !may_be_kept {
        context
            .draft()
            .assuming_if(is_provisioned(service, known), Assumption::Possible)
            .report(place, not_on_volume(path))
            .help(
                SuggestedAction::AddVolume(service, stack).help_with_caveats(mount_volume_at(path)),
            );
    }
}

fn not_on_volume(path: &str) -> String {
    format!("{} is not on a volume, so each new task will start without the data", backticked(path))
}

/// Reports the data directories of a known program that no mount keeps, such as `/var/lib/mysql` for `mysql`. Each new
/// task then starts without the data. `path` is the main directory for this version of the image.
///
/// It is only info if the program may not use the directory, or may create its data from mounted files at each start.
fn check_directories(
    service: &Named<Service>,
    known: &RecognizedImage,
    path: &str,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let program = known.program();
    let Some(data) = program.data.iter().find(|it| it.path == path) else { return };

    let is_kept = |path: &str| {
        // A mount at a parent directory only helps if the image declares no `VOLUME` at the path (`is_plain`).
        let is_in_mount = data.is_plain && mount_above(service, path).is_some();
        let has_mount_below = mount_targets(service)
            .any(|target| path_contains(path, target) && may_hold_data(target, data, known));
        is_in_mount || has_mount_below || could_mount(service, path)
    };

    // If a version has several alternative directories, keeping any of them will do. Each of `more_data` is needed too.
    let has_data = program.data.iter().any(|it| it.since == data.since && is_kept(&it.path));
    let mut lost = if has_data { Vec::new() } else { vec![path] };
    lost.extend(program.more_data.iter().map(String::as_str).filter(|it| !is_kept(it)));
    let Some(path) = lost.first() else { return };

    let may_have_other_storage =
        program.other_storage.files.iter().any(|it| may_exist(service, it));
    let may_need_no_data =
        data.is_optional || may_have_other_storage || is_provisioned(service, known);
    // Point at a mount that was probably meant for the data: one at a parent directory, or one at the data directory
    // of another variant of the image (`former_data`).
    let is_former =
        |target: &&Text| program.former_data.as_deref() == Some(target.trim_end_matches('/'));
    let misplaced = mount_above(service, path).or_else(|| mount_targets(service).find(is_former));
    let at = misplaced.map_or_else(|| service_report_location(service), |it| it.place);
    let places: Vec<_> = lost.iter().map(|it| backticked(it)).collect();
    let message = not_on_volume(path);
    context.draft().assuming_if(may_need_no_data, Assumption::Possible).report(at, message).help(
        SuggestedAction::AddVolume(service, stack)
            .help_with_caveats(format!("mount a named volume at {}", places.join(", and one at "))),
    );
}

/// Whether a mount in the directory of the `data` may hold the part that matters. For PostgreSQL 18, one at
/// `/var/lib/postgresql/backups` does not.
fn may_hold_data(target: &str, data: &Data, known: &RecognizedImage) -> bool {
    let Some(holder) = &data.holder else { return true };
    // The directory of the data is not known without the version, if it depends on that.
    let major = known.major().or(known.newest()).unwrap_or_default();
    let holder = format!("{}/{}", data.path, holder.replace("{major}", &major.to_string()));
    // `image-data-path-moved` reports a mount at the directory of an earlier version.
    let is_former = known.program().data.iter().any(|it| it.path == target.trim_end_matches('/'));
    is_former || path_contains(target, &holder)
}

fn mount_targets(service: &Service) -> impl Iterator<Item = &Text> {
    service.volumes.iter().filter_map(|it| it.target.as_ref())
}

/// Returns the target of the first mount that contains `path`.
fn mount_above<'a>(service: &'a Service, path: &str) -> Option<&'a Text> {
    mount_targets(service).find(|target| path_contains(target, path))
}

/// Whether the program may get files from which it creates its data at each start.
fn is_provisioned(service: &Service, known: &RecognizedImage) -> bool {
    let Some(directory) = &known.program().provisioning else { return false };
    if known.is_copy() {
        return true;
    }

    let configs = service.configs.iter().filter_map(|it| it.target.as_ref());
    let mut targets = mount_targets(service).chain(configs);
    targets.any(|target| path_contains(directory, target) || path_contains(target, directory))
}

/// Returns whether a word of the command might move the data: it names a directory, a configuration
/// file or a script. The default `path` itself does not count.
fn may_move(word: &str, path: &str) -> bool {
    const SIGNS: &[&str] = &["data", "dbpath", "conf", "defaults", "dir", " "];
    let word = word.to_lowercase();
    let is_elsewhere = word.starts_with("tcp://") || word.contains("/run/secrets/");
    let is_sign = word.starts_with("-d") || SIGNS.iter().any(|it| word.contains(it));
    word != path && (is_sign || (word.contains('/') && !is_elsewhere))
}

/// Returns whether a custom entrypoint calls the image's own, or runs `command`, and has no option for the data
/// directory.
fn ends_as_usual(entrypoint: &[Text]) -> bool {
    const SIGNS: &[&str] = &["--data", "data-dir", "datadir", "dbpath", "pgdata"];
    let text = |it: &Text| it.value.to_lowercase();
    entrypoint
        .iter()
        .any(|it| it.contains("docker-entrypoint.sh") || it.contains(r#"exec "$0" "$@""#))
        && !entrypoint.iter().any(|it| SIGNS.iter().any(|sign| text(it).contains(sign)))
}

/// Whether a variable is about data: `PGDATA`, not `MYSQL_DATABASE`.
fn is_about_data(variable: &str) -> bool {
    const SIGNS: &[&str] = &["DATA", "LOG_DIR"];
    let variable = variable.to_uppercase().replace("DATABASE", "");
    SIGNS.iter().any(|it| variable.contains(it))
}

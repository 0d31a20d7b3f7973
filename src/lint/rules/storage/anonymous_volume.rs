//! Detects an anonymous volume, whose data won't carry over to the next task.
//!
//! ## Why
//!
//! If a volume has no name, Docker creates a new, empty one for every task, so the service loses its data with each
//! update. The old volumes stay on the nodes and fill up their disks.
//!
//! The same happens if the image declares a `VOLUME` and the service doesn't mount anything at that path.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: [/srv/data]
//! ```
//!
//! ## Fix
//!
//! Give the volume a name, and declare it under the top-level `volumes` key. Add a constraint as well, to keep the
//! service on the node that has the data:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["data:/srv/data"]
//!     deploy: {placement: {constraints: [node.labels.data == true]}}
//! volumes:
//!   data: {}
//! ```
//!
//! ## Details
//!
//! Temporary directories aren't reported. If the service is `read_only`, the rule only reports directories that are
//! known to hold data.
//!
//! ## Source
//!
//! Docker's manual, "Volumes": named and anonymous volumes.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::plan::is_transient;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Mount, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::mounts::{could_mount, data_paths, find_volume_declaration, path_contains};
use crate::behavior::services::{known_replica_count, recognized_image, service_report_location};
use crate::rules::advice::{SuggestedAction, mount_volume_at};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    ChangeRole, Check, Group, Rule, RuleContext, RuleImpact, RuleTag,
};
use crate::rules::shared::data::{is_data_directory, is_scratch};
use crate::rules::storage::windows_path::may_be_for_windows;

pub(crate) const RULE: Rule = Rule {
    id: "anonymous-volume",
    summary: "volume has no name",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_image)]),
    covered_by: &[crate::rules::refusals::DUPLICATE_MOUNT_TARGET.id],
    can_be_info: true,
    tags: &[RuleTag::NeedsRegistry],
    in_change: ChangeRole::EachRestart,
    in_table: Some("a restart empties its volume"),
    ..Rule::DEFAULT
};

/// Reports each `VOLUME` of the image at which the service mounts nothing. Docker creates an anonymous volume there for
/// each task, so the files don't survive an update.
///
/// It is only info, unless a mount at a parent directory suggests that the user wants to keep them. Paths for temporary
/// files are skipped.
fn check_image(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let Some(config) = stack.images.config(service) else { return };
    let targets = || service.volumes.iter().filter_map(|it| it.target.as_ref());
    // `data-outside-volume` reports the data directory of a known product.
    let keeper = recognized_image(service).filter(RecognizedImage::is_keeper);
    let data = keeper.and_then(|it| it.as_of(stack.today).data());

    for path in config.volumes.iter().map(|it| it.trim_end_matches('/')) {
        // A mount at the path or below it may hold the files that matter, and so may one whose target has an unknown
        // variable (`could_mount`). A mount above it doesn't, because Docker mounts the anonymous volume on top.
        let is_mounted = could_mount(service, path) || targets().any(|it| path_contains(path, it));
        if is_mounted || data == Some(path) || is_transient(path) {
            continue;
        }

        let parent = targets().find(|it| path_contains(&it.value, path));
        let place = parent.map_or_else(|| service_report_location(service), |it| it.place);
        let finding = context
            .draft()
            .assuming_if(parent.is_none(), Assumption::Possible)
            .report(place, format!("each new task will start with an empty {}", backticked(path)));
        finding.help(
            SuggestedAction::AddVolume(service, stack).help_with_caveats(mount_volume_at(path)),
        );
        finding.note(
            "The image declares a `VOLUME` there, so Docker creates a new volume for each task.",
        );
        if parent.is_some() {
            finding.note("A mount at a parent directory does not contain this volume.");
        }
    }
}

/// Reports a volume without a name, such as `- /data`, unless its path suggests temporary files. Docker creates a new,
/// empty one for each task.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in &service.volumes {
        // A mount with a variable that has no value (`is_unset`), such as `${VOLUME}:/data`, may only seem to lack a
        // name, and is skipped.
        let is_unnamed = !FieldValue::of(&mount.source).may_be(|it| !it.is_empty());
        let is_volume = mount.has_type(MountType::Volume);
        if !is_volume || !is_unnamed || mount.place.is_unset() {
            continue;
        }

        let target = text(mount.target.as_ref());
        // Docker takes the one-letter name in `a:/data` for a Windows drive, so the whole text becomes the target of a
        // volume without a name. That needs other advice than the general finding below.
        if mount.short && target.get(1..).is_some_and(|it| it.starts_with(":/")) {
            // `windows-path` reports it if the stack declares the volume `a`, or if the service is for Linux. This rule
            // takes the remaining case.
            let drive = &target[..1];
            if find_volume_declaration(stack, drive).is_none() && may_be_for_windows(service) {
                report_drive(mount, drive, context);
            }
            continue;
        }

        // Two kinds of paths are skipped. Some are always disposable (`is_scratch`), such as `/tmp`. Others probably
        // are, unless the program is known to keep data there: transient ones, such as `/var/cache`, and any
        // path of a `read_only` service, which needs a volume wherever it writes.
        let may_be_scratch = is_true(&service.read_only) || is_transient(target);
        let is_disposable = may_be_scratch && !holds_data(service, target);
        if is_scratch(target) || is_disposable {
            continue;
        }

        context
            .report(
                mount.place,
                format!("each new task will start with an empty {}", backticked(target)),
            )
            .note("The mount has no volume name, so Docker creates a new volume for each task.")
            .help(help(service, target, stack));
    }
}

fn report_drive(mount: &Mount, drive: &str, context: &mut RuleContext) {
    let message = format!(
        "Docker reads {} as a Windows drive, not as a volume",
        backticked(&format!("{drive}:"))
    );
    context
        .report(mount.place, message)
        .help("give the volume a name with 2 or more letters")
        .note("Docker mounts a new volume without a name at this path.");
}

/// Whether a directory of a service is known to hold data.
fn holds_data(service: &Service, target: &str) -> bool {
    let paths = recognized_image(service).map_or_default(|it| data_paths(service, &it));
    is_data_directory(target, &paths)
}

/// Returns the help that gives the anonymous volume at `target` a name, such as `web-data` for `/data` in `web`.
///
/// The name must not be declared yet, because two users of one volume would share its files.
fn help(service: &Named<Service>, target: &str, stack: &Stack) -> Help {
    let directory = target.rsplit(|it: char| !it.is_ascii_alphanumeric()).find(|it| !it.is_empty());
    let mut name = format!("{}-{}", service.name.value, directory.unwrap_or("data"));
    while find_volume_declaration(stack, &name).is_some() {
        name.push_str("-2");
    }

    // With `read_only`, such a mount often only makes the image's own files writable. A named volume would keep the
    // old ones after an upgrade.
    let condition =
        if is_true(&service.read_only) { " only if it holds no files of the image" } else { "" };
    // Replicas on one node would share a volume that they each had for themselves.
    let per_task = if known_replica_count(service).is_some_and(|it| it > 1) {
        format!(" with {}", backticked_snippet(&format!("name: '{name}-{{{{.Task.Slot}}}}'")))
    } else {
        String::new()
    };
    SuggestedAction::AddVolume(service, stack).help_with_caveats(format!(
        "name the volume{condition}, such as {}, and add it to the top-level `volumes`{per_task}",
        backticked_snippet(&format!("{name}:{target}"))
    ))
}

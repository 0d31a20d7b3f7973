//! Reports volumes whose one-letter name Docker reads as a Windows drive.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{drive, find_volume_declaration};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{FailureScope, RuleContext};
use crate::rules::storage::windows_path::path::may_be_for_windows;

/// Reports a mount such as `d:/data`, where Docker takes a volume name of one letter for a Windows drive.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in &service.volumes {
        let Some(name) = drive(mount) else { continue };
        let declared = find_volume_declaration(stack, name);
        let is_on_linux = !may_be_for_windows(service);
        // In `d:/data`, Docker takes the whole text for the target, so there is no source. Linux rejects that target.
        // In `d:/data:/data`, the source is `d:/data`.
        let is_rejected_target = is_on_linux && mount.source.is_none();
        // The user may really mean a drive. So report only if the stack declares a volume with that letter as its name,
        // or if the mount can't work as it is.
        if declared.is_none() && !is_rejected_target {
            continue;
        }

        let message = format!(
            "Docker reads {} as a Windows drive, not as the volume {}",
            backticked(&format!("{name}:")),
            backticked(name)
        );
        // A Windows node may accept the path, so only on Linux do the tasks surely fail.
        let stops = if is_on_linux { FailureScope::Tasks } else { FailureScope::Nothing };
        let finding = context.draft().with_failure_scope(stops).report(mount.place, message);
        if is_on_linux {
            finding.note("A Linux node will reject each task, because that path is not absolute.");
        }

        // A declaration shows that the volume was meant, which makes this an error.
        if let Some(volume) = declared {
            finding
                .related(volume.name.span(), "this volume is not mounted")
                .help(
                    Help::from("give the volume a longer name")
                        .or("use the long form of the mount"),
                )
                .at_least(Severity::Error);
        } else {
            finding.help("give the volume a longer name, and add it to the top-level `volumes`");
        }
    }
}

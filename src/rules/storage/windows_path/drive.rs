//! Reports volumes whose one-letter name Docker reads as a Windows drive.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Findings;
use crate::rules::mounts::{drive, volume};
use crate::rules::words::code;

pub(super) fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    for mount in &service.volumes {
        let Some(name) = drive(mount) else { continue };
        if let Some(volume) = volume(stack, name) {
            found
                .report(
                    mount.place,
                    format!(
                        "Docker reads {} as a Windows drive, not as the volume {}",
                        code(&format!("{name}:")),
                        code(name)
                    ),
                )
                .related(volume.name.span(), "this volume is not mounted")
                .help("give the volume a longer name, or use the long form of the mount")
                .at_least(Severity::Error);
        }
    }
}

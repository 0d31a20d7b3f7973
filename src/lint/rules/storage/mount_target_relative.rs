//! Detects a mount whose path in the container isn't absolute.
//!
//! ## Why
//!
//! `docker stack deploy` accepts a relative target, but nodes can't create a container with one, so none of the
//! service's tasks will start.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes:
//!       - type: tmpfs
//!         target: cache
//! ```
//!
//! ## Fix
//!
//! Start the target with `/`.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes:
//!       - type: tmpfs
//!         target: /cache
//! ```
//!
//! ## Source
//!
//! Moby, `volume/mounts/linux_parser.go`: `mount path must be absolute`. Reported in
//! docker/compose#6811.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::Mount;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::keyword::MountType;
use swarm_plan_core::value::path::is_windows_absolute;

use crate::behavior::message_format::{backticked, backticked_snippet};
use crate::behavior::services::backticked_name;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "mount-target-relative",
    summary: "path in the container is not absolute",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a mount whose path in the container isn't absolute, such as `target: data`. The deploy accepts it, but no
/// node can create the container.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    // The target of a Windows named pipe is not a path of the file system.
    let has_known_path =
        |mount: &&Mount| !mount.has_type(MountType::NamedPipe) && !mount.place.is_unset();
    for mount in service.volumes.iter().filter(has_known_path) {
        let FieldValue::Known(target) = FieldValue::of(&mount.target) else {
            continue;
        };
        let path = target.value.as_str();
        // A template placeholder can become anything.
        if path.is_empty() || path.starts_with(['/', '{']) || is_windows_absolute(path) {
            continue;
        }

        let absolute = format!("/{}", path.trim_start_matches("./"));
        let fix = Patch::part(target.place, &(0..path.len()), &absolute);
        let message = format!(
            "{} cannot start, because the path {} is not absolute",
            backticked_name(service),
            backticked(path)
        );
        context
            .report(target, message)
            .help(format!("write {}", backticked_snippet(&absolute)))
            .fix(Patch::risky(fix, "write an absolute path"));
    }
}

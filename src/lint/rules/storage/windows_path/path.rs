//! Reports Windows paths in services that run on Linux nodes.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::bind_source;
use crate::behavior::services::may_be_on_windows;
use crate::rules::framework::rule::RuleContext;

/// Reports a bind mount of a Windows path, such as `C:\data:/data`, in a service for Linux nodes.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    if may_be_for_windows(service) {
        return;
    }

    for mount in &service.volumes {
        let Some(source) = bind_source(mount) else { continue };
        let target = text(mount.target.as_ref());
        // A target with a drive shows that the container is meant for Windows.
        if starts_with_drive(&source.value) && !starts_with_drive(target) {
            context
                .report(source, format!("no Linux node has the path {}", backticked(&source.value)))
                .note("A Linux node will reject each task.")
                .help("write a path that the nodes have, such as `/srv/data`");
        }
    }
}

fn starts_with_drive(path: &str) -> bool {
    matches!(path.as_bytes(), [letter, b':', b'\\' | b'/', ..] if letter.is_ascii_alphabetic())
}

/// Whether a service has a constraint or a key that can mean Windows nodes.
pub(in crate::rules) fn may_be_for_windows(service: &Service) -> bool {
    may_be_on_windows(service) || service.isolation.is_some() || service.credential_spec.is_some()
}

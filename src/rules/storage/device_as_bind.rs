//! Device of the node is mounted as a file.
//!
//! ## Why
//!
//! The container can see the device but cannot open it: `Operation not permitted`. A mount does not
//! give the permission to use a device, and Swarm ignores `devices`, which would.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   hub:
//!     image: example/hub:1.0
//!     volumes: ["/dev/ttyUSB0:/dev/ttyUSB0"]
//! ```
//!
//! ## Fix
//!
//! Run the container outside of the stack with `docker run --device`, and let the stack connect to
//! it over the network. For a GPU, use the runtime of the node and reserve it:
//!
//! ```yaml good
//! services:
//!   model:
//!     image: example/model:1.0
//!     deploy:
//!       resources:
//!         reservations:
//!           generic_resources: [{discrete_resource_spec: {kind: gpu, value: 1}}]
//! ```
//!
//! ## Source
//!
//! moby/swarmkit#1244.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::mounts::{bind_source, holds};
use crate::models::services::named;
use crate::models::words::code;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

/// Entries of `/dev` that every container may use, or that are not devices.
const ALLOWED: &[&str] = &[
    "console",
    "disk",
    "fd",
    "full",
    "hugepages",
    "log",
    "mqueue",
    "net",
    "null",
    "ptmx",
    "pts",
    "random",
    "shm",
    "stderr",
    "stdin",
    "stdout",
    "tty",
    "urandom",
    "zero",
];

/// The advice for services that need a device.
pub(crate) const INSTEAD: &str = "remove the device if the application works without it\n\
     or use `generic_resources` for an NVIDIA GPU\n\
     or use `docker run --device`";

pub(crate) const RULE: Rule = Rule {
    id: "device-as-bind",
    summary: "device of the node is mounted as a file",
    group: Group::Storage,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Service(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_NOTHING;

fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for source in service.volumes.iter().filter_map(bind_source) {
        if is_device(&source.value) {
            let message =
                format!("{} cannot open the device {}", named(service), code(&source.value));
            found
                .report(source, message)
                .note("A mount does not give the permission to use a device.")
                .help(SuggestedAction::LeaveSwarm.advise(INSTEAD));
        }
    }
}

fn is_device(path: &str) -> bool {
    let Some(name) = path.strip_prefix("/dev/") else { return false };
    !name.is_empty() && !ALLOWED.iter().any(|it| holds(it, name))
}

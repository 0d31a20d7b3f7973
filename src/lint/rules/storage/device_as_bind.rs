//! Detects a device of the node that is mounted like a file.
//!
//! ## Why
//!
//! A bind mount makes the device visible in the container, but doesn't grant permission to use it, so opening it
//! fails with `Operation not permitted`. The `devices` key would grant that permission, but Swarm ignores it.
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
//! A Swarm service can't open the device itself. For a serial port like this one, run a program such as `ser2net` on
//! the node to share the port over TCP. Then remove the mount, and give the application that address. The name and the
//! form of the setting depend on your application.
//!
//! ```yaml good
//! services:
//!   hub:
//!     image: example/hub:1.0
//!     environment:
//!       SERIAL_PORT: tcp://192.0.2.10:3333
//! ```
//!
//! If the application has to open the device itself, run it outside the stack with `docker run --device`. An NVIDIA GPU is an
//! exception: a node can offer it as a generic resource, which a service reserves with `generic_resources`.
//!
//! ## Source
//!
//! moby/swarmkit#1244.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{bind_source, path_contains};
use crate::behavior::services::backticked_name;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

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

/// The steps that give a service an NVIDIA GPU.
const RESERVE_GPU: [&str; 2] = [
    "in the node's `daemon.json`, set `default-runtime` to `nvidia`, and list the GPU under \
     `node-generic-resources`",
    "replace the device with `generic_resources` under `deploy.resources.reservations`",
];

pub(crate) const RULE: Rule = Rule {
    id: "device-as-bind",
    summary: "device of the node is mounted as a file",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for source in service.volumes.iter().filter_map(bind_source) {
        if is_device(&source.value) {
            let message = format!(
                "{} cannot open the device {}",
                backticked_name(service),
                backticked(&source.value)
            );
            context
                .report(source, message)
                .note("A mount does not give the permission to use a device.")
                .help(help(&source.value));
        }
    }
}

/// Returns the help for a service that needs the device with this `path` on its node.
pub(crate) fn help(path: &str) -> Help {
    let name = path.trim_prefix("/dev/");
    if name.starts_with("nvidia") {
        return Help::in_steps("reserve the GPU instead", RESERVE_GPU);
    }

    let is_serial = ["tty", "serial/"].iter().any(|it| name.starts_with(it));
    let within_swarm = if is_serial {
        let steps = [
            "run `ser2net` on its node, on an address of that node, with the device's baud rate and without a banner",
            "let only the nodes reach its port, because it has no login",
            "replace the device with that address and port in the application; only one task can connect at a time",
        ];
        Help::in_steps("share the serial port over TCP", steps)
            .provided("the application supports that")
    } else {
        Help::from("remove the device").provided("the application works without it")
    };
    within_swarm
        .or(SuggestedAction::LeaveSwarm.help_with_caveats(Help::naming(&backticked(path), |it| {
            format!("run this container outside the stack, with `docker run --device` for {it}")
        })))
}

fn is_device(path: &str) -> bool {
    let Some(name) = path.strip_prefix("/dev/") else { return false };
    !name.is_empty() && !ALLOWED.iter().any(|it| path_contains(it, name))
}

//! Nodes cannot create a volume with these options.
//!
//! ## Why
//!
//! Every node rejects the tasks that use the volume. The `local` driver has only the options `type`, `device`,
//! `o` and `size`. It needs `type` and `device` together, and both for `o`.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   archive:
//!     image: example/archive:2.2
//!     volumes: ["papers:/papers"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! volumes:
//!   papers:
//!     driver_opts: {o: bind, device: /srv/papers}
//! ```
//!
//! ## Fix
//!
//! ```yaml good
//! services:
//!   archive:
//!     image: example/archive:2.2
//!     volumes: ["papers:/papers"]
//!     deploy: {placement: {constraints: [node.hostname == data1]}}
//! volumes:
//!   papers:
//!     driver_opts: {type: none, o: bind, device: /srv/papers}
//! ```
//!
//! ## Source
//!
//! Moby, `volume/local/local_unix.go`: "missing required option" and "invalid option"; "port not allowed in CIFS
//! device URL".

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::{Text, is_true, text};
use swarm_plan_core::stack::{Stack, Volume};

use crate::models::words::{code, did_you_mean};
use crate::rules::advice::Action;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Findings, Group, Preset, Rule, Traits};

pub(crate) const RULE: Rule = Rule {
    id: "volume-options-refused",
    summary: "nodes cannot create a volume with these options",
    group: Group::Storage,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(check),
    covered_by: &[super::nfs_volume_options::RULE.id],
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits { suggests_spelling: true, ..Traits::STOPS_TASKS };

/// The options of the `local` driver.
const KNOWN: &[&str] = &["device", "o", "size", "type"];

/// Options, each with the other options that it requires.
const NEEDS: &[(&str, &[&str])] =
    &[("o", &["type", "device"]), ("device", &["type"]), ("type", &["device"])];

fn check(stack: &Stack, found: &mut Findings) {
    for volume in stack.volumes.iter().filter(|it| is_local(it)) {
        let options = volume.driver_opts.as_deref().unwrap_or_default();
        let option = |name: &str| options.iter().find(|it| it.name.value == name);
        for it in options.iter().filter(|it| !KNOWN.contains(&it.name.value.as_str())) {
            let help = did_you_mean(&it.name.value, KNOWN.iter().copied());
            found
                .report(
                    it.name.place,
                    format!("the `local` driver has no option {}", code(&it.name.value)),
                )
                .help(Action::EditVolume.advise(
                    help.unwrap_or_else(|| "remove it, or name the `driver` that has it".into()),
                ));
        }
        let is_share =
            option("type").is_some_and(|it| matches!(&*it.value.value, "nfs" | "nfs4" | "cifs"));
        let missing = NEEDS.iter().find_map(|(name, needed)| {
            let written = option(name)?;
            let missing = needed.iter().find(|it| option(it).is_none())?;
            Some((written, *missing))
        });
        // `nfs-volume-options` gives more specific advice for file servers.
        if let Some((written, missing)) = missing.filter(|it| !is_share || it.1 == "type") {
            let own = &written.name.value;
            found
                .report(
                    written.name.place,
                    format!("nodes refuse the volume option {} without `{missing}`", code(own)),
                )
                .help(Action::EditVolume.advise(match missing {
                    "type" => "add `type`, which is `none` for a directory of the node",
                    _ => "add `device`, the directory or the address to mount",
                }));
        }
        let share =
            option("device").filter(|_| option("type").is_some_and(|it| it.value.value == "cifs"));
        if let Some(port) = share.and_then(|it| port(&it.value)) {
            found
                .report(
                    share.map(|it| it.value.place).unwrap_or_default(),
                    format!("nodes refuse a port in the address of a CIFS volume, here {port}"),
                )
                .help(Action::EditVolume.advise(format!("write the port in `o`: `port={port}`")));
        }
    }
}

fn is_local(volume: &Named<Volume>) -> bool {
    matches!(text(volume.driver.as_ref()), "" | "local") && !is_true(&volume.external)
}

/// The port in an address such as `//files:1445/inbox`.
fn port(address: &Text) -> Option<&str> {
    let host = address.value.split_once("//")?.1.split('/').next()?;
    let port = host.rsplit_once(':')?.1;
    (!port.is_empty() && port.bytes().all(|it| it.is_ascii_digit())).then_some(port)
}

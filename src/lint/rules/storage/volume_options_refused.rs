//! Detects volume options that Docker's `local` driver will reject.
//!
//! ## Why
//!
//! The `local` driver only supports the options `type`, `device`, `o` and `size`. You must set `type` and `device`
//! together, and `o` requires both of them. If the options are invalid, every node rejects the tasks that use the
//! volume.
//!
//! ## Example
//!
//! This volume is meant to use the node's directory `/srv/papers`. It sets `o` and `device`, but not `type`.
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
//! Add the missing `type`. To mount a directory of the node, use `type: none`:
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
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::Text;

use crate::behavior::message_format::{backticked, did_you_mean};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};
use crate::rules::storage::nfs_volume_options::is_local;

pub(crate) const RULE: Rule = Rule {
    id: "volume-options-refused",
    summary: "nodes cannot create a volume with these options",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Stack(check),
    covered_by: &[super::nfs_volume_options::RULE.id],
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// The options of the `local` driver.
const KNOWN: &[&str] = &["device", "o", "size", "type"];

/// Options, each with the other options that it requires.
const NEEDS: &[(&str, &[&str])] =
    &[("o", &["type", "device"]), ("device", &["type"]), ("type", &["device"])];

fn check(stack: &Stack, context: &mut RuleContext) {
    for volume in stack.volumes.iter().filter(|it| is_local(it)) {
        let options = volume.driver_opts.as_deref().unwrap_or_default();
        check_unknown(options, context);
        check_missing(options, context);
        check_cifs_port(options, context);
    }
}

fn option<'a>(options: &'a [Named<Text>], name: &str) -> Option<&'a Named<Text>> {
    options.iter().find(|it| it.name.value == name)
}

fn check_unknown(options: &[Named<Text>], context: &mut RuleContext) {
    for unknown in options.iter().filter(|it| !KNOWN.contains(&it.name.value.as_str())) {
        let help = did_you_mean(&unknown.name.value, KNOWN.iter().copied());
        let message =
            format!("the `local` driver has no option {}", backticked(&unknown.name.value));
        context.report(unknown.name.place, message).help(
            SuggestedAction::EditVolume.help_with_caveats(
                help.unwrap_or_else(|| "remove it, or specify the `driver` that has it".into()),
            ),
        );
    }
}

/// Reports at most one option in `driver_opts` that lacks another which it requires, such as `o` without `type`.
fn check_missing(options: &[Named<Text>], context: &mut RuleContext) {
    let missing = NEEDS.iter().find_map(|(name, needed)| {
        let written = option(options, name)?;
        let missing = needed.iter().find(|it| option(options, it).is_none())?;
        Some((written, *missing))
    });
    let Some((written, missing)) = missing else { return };

    // `nfs-volume-options` gives more specific advice for file servers.
    let is_share = option(options, "type")
        .is_some_and(|it| matches!(&*it.value.value, "nfs" | "nfs4" | "cifs"));
    if is_share {
        return;
    }

    let own = &written.name.value;
    let message =
        format!("nodes will reject the volume option {} without `{missing}`", backticked(own));
    context.report(written.name.place, message).help(
        SuggestedAction::EditVolume.help_with_caveats(match missing {
            "type" => "add `type`, which is `none` for a directory of the node",
            _ => "add `device`, the directory or the address to mount",
        }),
    );
}

fn check_cifs_port(options: &[Named<Text>], context: &mut RuleContext) {
    let is_cifs = option(options, "type").is_some_and(|it| it.value.value == "cifs");
    if is_cifs
        && let Some(share) = option(options, "device")
        && let Some(port) = port(&share.value)
    {
        let message =
            format!("nodes will reject a port in the address of a CIFS volume, here {port}");
        context.report(share.value.place, message).help(
            SuggestedAction::EditVolume
                .help_with_caveats(format!("write the port in `o`: `port={port}`")),
        );
    }
}

/// The port in an address such as `//files:1445/inbox`.
fn port(address: &Text) -> Option<&str> {
    let (_, rest) = address.value.split_once("//")?;
    let (_, port) = rest.split('/').next()?.rsplit_once(':')?;
    (!port.is_empty() && port.bytes().all(|it| it.is_ascii_digit())).then_some(port)
}

//! Detects an NFS or CIFS volume with a missing or unsafe option.
//!
//! ## Why
//!
//! To mount an NFS share, Docker needs two entries in `driver_opts`: the exported path in `device`, and the server's
//! address in `o`, which holds the mount options. If either is missing, no node can mount the volume, and every task is
//! rejected.
//!
//! The mount option `soft` is unsafe because it makes writes fail when the server is slow, and many applications ignore
//! such errors.
//!
//! ## Example
//!
//! This volume doesn't say which server has the share.
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["data:/srv"]
//! volumes:
//!   data:
//!     driver_opts: {type: nfs, device: ":/data"}
//! ```
//!
//! ## Fix
//!
//! Add `o` with the server's address. This example also sets the NFS version, and uses `hard` rather than `soft`, so
//! that applications wait for a slow server.
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["data:/srv"]
//! volumes:
//!   data:
//!     driver_opts:
//!       type: nfs
//!       o: addr=10.0.0.9,nfsvers=4.2,hard
//!       device: ":/data"
//! ```
//!
//! ## Details
//!
//! The finding about `soft` is info-level if no service can write to the volume.
//!
//! With `type: nfs4`, `addr` must be an IP address, because Docker only resolves hostnames for `type: nfs`.
//!
//! For CIFS, `credentials=FILE` doesn't work. Only the `mount.cifs` program reads that option, and Docker doesn't
//! run it.
//!
//! ## Source
//!
//! The Engine's `local` driver (`volume/local/local_unix.go`); the manual page nfs(5). Reported in docker/cli#2802
//! and moby/moby#31365.

use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::Volume;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Text, is_true, text};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{is_read_only, is_writable, volume_source};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::framework::shared_cause::SharedCause;

pub(crate) const RULE: Rule = Rule {
    id: "nfs-volume-options",
    summary: "volume on a file server has a missing or unsafe option",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Stack(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Checks the `driver_opts` of each volume that the `local` driver mounts from an NFS or CIFS server.
///
/// `device` names the share, and `o` has the mount options, such as `addr=10.0.0.2,nfsvers=4`. If the volume can't be
/// mounted, the nodes reject every task that uses it.
fn check(stack: &Stack, context: &mut RuleContext) {
    for volume in stack.volumes.iter().filter(|it| is_local(it)) {
        let Some(options) = &volume.driver_opts else { continue };
        let option =
            |name: &str| options.iter().find(|it| it.name.value == name).map(|it| &it.value);
        let Some(kind) = option("type") else { continue };
        let is_nfs = matches!(kind.value.as_str(), "nfs" | "nfs4");
        if !is_nfs && kind.value != "cifs" {
            continue;
        }

        let name = backticked(&volume.name.value);
        if option("device").is_none() {
            let message =
                format!("no node can mount the volume {name}, because `device` is missing");
            context.report(kind.place, message).help(
                SuggestedAction::EditVolume
                    .help_with_caveats("add `device`, such as `device: \":/data\"`"),
            );
        }

        if is_nfs {
            check_nfs(kind, option("o"), &name, context);
            if let Some(options) = option("o") {
                check_soft(options, &volume.name, stack, context);
            }
        } else if let Some(options) = option("o")
            && !FieldValue::of(options).is_unknown()
        {
            check_credentials_file(options, &name, context);
        }
    }
}

/// Reports an NFS volume whose mount `options`, the `o` of its `driver_opts`, lack a usable server address in `addr=`.
/// Docker resolves a host name there for `type: nfs`, but not for `type: nfs4`.
///
/// `kind` is the value of `type`, and `name` is the volume's name in backticks.
fn check_nfs(kind: &Text, options: Option<&Text>, name: &str, context: &mut RuleContext) {
    let no_server =
        || format!("no node can mount the volume {name}, because it has no server address");
    let resolves_names = kind.value == "nfs";
    let server = if resolves_names { "SERVER" } else { "IP_ADDRESS" };
    let Some(options) = options else {
        let help = format!("add `o: addr={server},nfsvers=4.2`");
        context
            .report(kind.place, no_server())
            .help(SuggestedAction::EditVolume.help_with_caveats(help));
        return;
    };
    if FieldValue::of(options).is_unknown() {
        return;
    }

    match options.value.split(',').find_map(|it| it.strip_prefix("addr=")) {
        None => {
            let help = format!("add `addr={server}` to `o`");
            context
                .report(options.place, no_server())
                .help(SuggestedAction::EditVolume.help_with_caveats(help));
        }
        Some(address) if !resolves_names && is_host_name(address) => {
            let has_version = options.value.contains("vers=");
            let version = if has_version { "" } else { ", and add `nfsvers=4` to `o`" };
            let message = format!(
                "no node can mount the volume {name}, because Docker does not look up {} for `nfs4`",
                backticked(address)
            );
            context.report(kind.place, message).help(
                SuggestedAction::EditVolume.help_with_caveats(format!("use `type: nfs`{version}")),
            );
        }
        Some(_) => {}
    }
}

/// Whether the address of a server is a name. An IPv6 address has colons.
fn is_host_name(address: &str) -> bool {
    address.contains(char::is_alphabetic) && !address.contains([':', '{'])
}

/// Reports `soft` among the mount `options` of an NFS volume. With it, an operation fails if the server is slow, and
/// many applications ignore a failed write. It is only info if no service can write to the volume.
fn check_soft(options: &Text, volume: &str, stack: &Stack, context: &mut RuleContext) {
    if !options.value.split(',').any(|it| it == "soft") {
        return;
    }

    let (severity, message, note): (_, fn(&str) -> String, _) = if has_writer(volume, stack) {
        (
            Severity::Warning,
            |names| format!("writes to {names} will fail if the NFS server is slow"),
            "`soft` makes NFS report an error instead of waiting. Many applications ignore it and lose data.",
        )
    } else {
        (
            Severity::Info,
            |names| format!("reads from {names} will fail if the NFS server is slow"),
            "`soft` makes NFS report an error instead of waiting.",
        )
    };

    context
        .draft()
        .downgrade_to(severity)
        // All such volumes of one severity are combined into one finding, for which `message` gets their names.
        .caused_by(SharedCause {
            key: format!("soft {}", severity.word()),
            affected: volume.to_owned(),
            message,
        })
        .report_known_part(options.place, message(&format!("the volume {}", backticked(volume))))
        .note(note)
        .help(SuggestedAction::EditVolume.help_with_caveats("replace `soft` with `hard`"))
        .fix(Patch::risky(with_hard(options), "use `hard`"));
}

/// Whether a service mounts the volume, and neither the mount nor the volume is read-only.
fn has_writer(volume: &str, stack: &Stack) -> bool {
    let mounts = stack.services.iter().flat_map(|it| &it.volumes);
    mounts
        .filter(|mount| volume_source(mount).is_some_and(|it| it.value == volume))
        .any(|mount| is_writable(mount) && !is_read_only(mount, stack))
}

/// Returns the patch that replaces `soft` with `hard`.
fn with_hard(options: &Text) -> Option<Patch> {
    if FieldValue::of(options).is_unknown() {
        return None;
    }

    let earlier_words = options.value.split(',').take_while(|it| *it != "soft");
    let start: usize = earlier_words.map(|it| it.len() + ",".len()).sum();
    Patch::part(options.place, &(start..start + "soft".len()), "hard")
}

/// Reports `credentials=FILE` among the mount `options` of a CIFS volume, because Docker doesn't read that file.
/// Options that also have a password or `guest` are accepted.
fn check_credentials_file(options: &Text, volume: &str, context: &mut RuleContext) {
    let has = |names: &[&str]| {
        let mut written = options.value.split(',').filter_map(|it| it.split('=').next());
        written.any(|it| names.contains(&it.trim()))
    };
    if !has(&["credentials", "cred"]) || has(&["password", "pass", "guest"]) {
        return;
    }

    let message = format!("no node can mount the volume {volume} with a credentials file");
    context
        .report(options, message)
        .note("Only `mount.cifs` reads that file, and Docker does not run it.")
        .help(SuggestedAction::EditVolume.help_with_caveats(
            Help::from("use `username=USER,password=${PASSWORD}`").or(
                "mount the share on each node (see `swarm-plan rules secret-in-driver-option`)",
            ),
        ));
}

/// Whether the stack creates a volume with the `local` driver, which mounts what its options describe.
pub(super) fn is_local(volume: &Volume) -> bool {
    matches!(text(volume.driver.as_ref()), "" | "local") && !is_true(&volume.external)
}

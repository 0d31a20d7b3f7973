//! Detects a change to a volume's driver or options that won't apply to the existing volume.
//!
//! ## Why
//!
//! Each node creates a volume when a task first needs it, and never updates it afterwards. New tasks on that node
//! keep using the old driver and options, such as a file server's old address.
//!
//! ## Example
//!
//! This change switches a volume that is already deployed from NFS version 4.1 to 4.2.
//!
//! ```yaml old.yml
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [files:/files]
//! volumes:
//!   files:
//!     driver_opts: {type: nfs, o: "addr=10.0.0.8,nfsvers=4.1", device: ":/files"}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [files:/files]
//! volumes:
//!   files:
//!     driver_opts: {type: nfs, o: "addr=10.0.0.8,nfsvers=4.2", device: ":/files"}
//! ```
//!
//! ## Fix
//!
//! Give the volume a new name, so that the nodes create it with the new options. In this example, the files stay on
//! the NFS server. A volume that stores its files on the node would start empty, so you would need to copy them
//! first:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     volumes: [files-2:/files]
//! volumes:
//!   files-2:
//!     driver_opts: {type: nfs, o: "addr=10.0.0.8,nfsvers=4.2", device: ":/files"}
//! ```
//!
//! ## Source
//!
//! Moby, `volume/service/store.go`. Docker returns an existing volume without changes.

use rustc_hash::FxHashSet;
use swarm_plan_core::plan::diff::{Diff, FieldNote};

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{find_volume_declaration, volume_source};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};

pub(crate) const RULE: Rule = Rule {
    id: "volume-options-frozen",
    summary: "nodes keep the old options of an existing volume",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Change(check),
    ..Rule::DEFAULT
};

/// Reports each volume whose options change, once for all its services. Docker only applies the options when it
/// creates the volume on a node.
fn check(diff: &Diff, deployment: &StackOnCluster, context: &mut RuleContext) {
    let facts = context.change_facts();
    let mut reported = FxHashSet::default();
    for change in diff.changes() {
        let kept = change.fields.iter().filter(|it| it.note == Some(FieldNote::VolumeKept));
        let changed_fields: Vec<&str> = kept.map(|it| it.path.as_str()).collect();
        let service = change.key.as_ref().and_then(|it| deployment.stack.service(it));

        for mount in service.iter().flat_map(|it| &it.volumes) {
            let target = mount.target.as_ref().map_or("", |it| it.value.as_str());
            // The path of a changed field names its mount by the target, as in `Mounts[/data]`.
            let of_mount = |path: &str| path.contains(&format!("[{target}]"));
            let is_changed = changed_fields.iter().any(|it| of_mount(it));
            // The nodes still have the options from before the last deploy.
            let is_reverted = || {
                let revert = change.key.as_ref().and_then(|it| facts.running.reverts.of(it));
                revert.is_some_and(|it| it.restores(of_mount))
            };
            if !is_changed || is_reverted() {
                continue;
            }

            let Some(source) = volume_source(mount) else { continue };
            let Some(volume) = find_volume_declaration(deployment.stack, &source.value) else {
                continue;
            };
            if reported.insert(&source.value) {
                let name = backticked(&source.value);
                let message =
                    format!("nodes that already have the volume {name} will keep its old options");
                context.report(volume.name.place, message).help(
                    SuggestedAction::RecreateVolume(mount, deployment.stack)
                        .help_with_caveats("give the volume a new name")
                        .or("keep the old options"),
                );
            }
        }
    }
}

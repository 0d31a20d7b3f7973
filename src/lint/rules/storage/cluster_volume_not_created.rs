//! Detects a cluster volume that the stack expects Docker to create, or mounts with the wrong type.
//!
//! ## Why
//!
//! A cluster volume is storage that Swarm manages for all nodes through a CSI plugin. Unlike an ordinary volume, it
//! isn't created when you deploy the stack, so tasks that need it stay pending until you create it.
//!
//! You must also mount a cluster volume with `type: cluster`. Otherwise, each node creates an empty local volume
//! instead.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   vault:
//!     image: example/vault:3.0
//!     volumes: [{type: cluster, source: vault-data, target: /data}]
//! volumes:
//!   vault-data: {driver: csi-store}
//! ```
//!
//! ## Fix
//!
//! Create the volume with `docker volume create --type mount --driver csi-store vault-data`, and declare it as
//! external. Don't omit `--type`, or the command will only create a volume on one node.
//!
//! ```yaml good
//! services:
//!   vault:
//!     image: example/vault:3.0
//!     volumes: [{type: cluster, source: vault-data, target: /data}]
//! volumes:
//!   vault-data: {external: true}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Swarm cluster volumes"; moby/swarmkit#3207; moby/moby#49257.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::model::{Mount, is_true};
use swarm_plan_core::stack::{Object, Service, Stack, Volume};
use swarm_plan_core::value::keyword::MountType;

use crate::behavior::message_format::backticked;
use crate::behavior::mounts::find_volume_declaration;
use crate::deploy_tools::command::SuggestedCommand;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, Group, Rule, RuleContext, RuleImpact, RuleTag, StackOnCluster,
};

pub(crate) const RULE: Rule = Rule {
    id: "cluster-volume-not-created",
    summary: "service uses a cluster volume that no deploy creates",
    group: Group::Storage,
    severity: Severity::Error,
    impact: RuleImpact::StopsTasks,
    check: Check::Several(&[Check::Service(check_own), Check::Placement(check_external)]),
    tags: &[RuleTag::NamesInventoryItem],
    ..Rule::DEFAULT
};

/// Returns the declaration of the volume that a mount uses.
fn declared_volume<'a>(mount: &Mount, stack: &'a Stack) -> Option<&'a Named<Volume>> {
    find_volume_declaration(stack, &mount.source.as_ref()?.value)
}

/// Reports `type: cluster` mounts of volumes that aren't external. `docker stack deploy` doesn't create such a volume.
fn check_own(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    for mount in service.volumes.iter().filter(|it| it.has_type(MountType::Cluster)) {
        let Some(volume) = declared_volume(mount, stack).filter(|it| !is_true(&it.external)) else {
            continue;
        };

        // The suggested command has a placeholder for a missing driver, and for a value from an unknown variable.
        let driver = known_items(&volume.value.driver).next().map_or("DRIVER", |it| &it.value);
        let name = match &volume.value.name {
            Some(_) => known_items(&volume.value.name).next().map_or("NAME", |it| &it.value),
            None => &volume.name.value,
        };
        let create = SuggestedCommand::create(&context.swarm_selection(), Object::Volume)
            .option("--driver", driver)
            .argument(name);

        let message =
            format!("Docker will not create the cluster volume {}", backticked(&volume.name.value));
        context
            .report(mount.place, message)
            .related(volume.name.span(), "declared here")
            .help(format!("run `{create}`, and replace `driver` with `external: true`"));
    }
}

/// Reports `type: volume` mounts of external volumes that the inventory lists with the driver of a cluster volume.
fn check_external(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    for mount in service.volumes.iter().filter(|it| it.has_type(MountType::Volume)) {
        let external = declared_volume(mount, deployment.stack).filter(|it| is_true(&it.external));
        let Some(volume) = external else { continue };
        let name = volume.value.name.as_ref().map_or(&volume.name.value, |it| &it.value);
        let mut known = deployment.cluster.volumes.iter().flatten();
        // A cluster volume has a CSI plugin as its driver. An entry without one may be an ordinary volume.
        let is_plain = |driver: &str| matches!(driver, "" | "local");
        if !known.any(|it| it.name.value == *name && !is_plain(&it.driver)) {
            continue;
        }

        let message =
            format!("each node will create an empty volume instead of using {}", backticked(name));
        context
            .report(mount.place, message)
            .note("This is a cluster volume. Only a mount of the type `cluster` can use it.")
            .help("write the mount in the long form with `type: cluster`");
    }
}

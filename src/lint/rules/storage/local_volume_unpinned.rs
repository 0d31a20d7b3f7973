//! Detects a service that stores data in a local volume but can be scheduled on other nodes.
//!
//! ## Why
//!
//! A local volume exists on a single node, and Swarm doesn't move it with the task. If an update or a failure moves
//! the task to another node, Docker creates a new, empty volume there. The service then starts without its data,
//! which remains on the old node.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//! volumes:
//!   data: {}
//! ```
//!
//! ## Fix
//!
//! Label the node that has the data with `docker node update --label-add db=true NODE`. Then add a placement
//! constraint to keep the service on that node:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17
//!     volumes: ["data:/var/lib/postgresql/data"]
//!     deploy:
//!       placement:
//!         constraints: [node.labels.db == true]
//! volumes:
//!   data: {}
//! ```
//!
//! Alternatively, move the data to storage that every node can reach, such as an NFS volume. Define it in the stack
//! file, because `docker volume create` creates it on only one node.
//!
//! ## Source
//!
//! Docker's manual, "Volumes". The `local` driver keeps a volume on one node, and Swarm creates an
//! empty one on each other node.

use swarm_plan_core::image::Kind;
use swarm_plan_core::image::build::ScriptedVolume;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::nodes::SwarmNodes;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::constraints::has_invalid_constraint;
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{data_mount, is_writable, local_volume};
use crate::behavior::mounts::{find_volume_declaration, may_be_per_task, volume_source};
use crate::behavior::services::{backticked_name, known_replica_count, recognized_image};
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{
    Absence, Check, Group, Grouping, Rule, RuleContext, RuleImpact,
};
use swarm_plan_core::stack::model::{Mount, Text, is_true, text};

pub(crate) const RULE: Rule = Rule {
    id: "local-volume-unpinned",
    summary: "volume is on one node, but its service can run on others",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Service(check), Check::Service(check_scripted)]),
    covered_by: &[super::volume_shared_by_services::RULE.id],
    absence: Absence::Common,
    grouping: Grouping::Alike,
    can_be_info: true,
    in_table: Some("can move away from its data"),
    ..Rule::DEFAULT
};

/// Reports a service that keeps data in a local volume, although Swarm can start its next task on another node.
fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let nodes = &stack.context.nodes;
    let can_move = nodes.has_several_nodes_for(service);
    // If the nodes are known, a service with constraints is left to `local-volume-on-several-nodes`. That rule covers
    // neither external volumes nor those of a replica slot.
    let is_left_to_other_rule =
        matches!(nodes, SwarmNodes::Known { .. }) && !service.constraints().is_empty();
    // An invalid constraint may be meant to pin the service, so don't ask for another.
    if can_move == HoldsOnNodes::No || is_left_to_other_rule || has_invalid_constraint(service) {
        return;
    }

    // Caches and proxies can recreate their files.
    let known = recognized_image(service)
        .filter(|it| !matches!(it.product.kind, Kind::Cache | Kind::Proxy));
    let data = known.and_then(|it| data_mount(service, &it));
    // `assumption` is set for an external volume, whose driver is unknown.
    let Some((volume, assumption)) = volume_left_behind(service, data, stack) else { return };

    let message = format!(
        "if {} starts on another node, its volume {} will be empty there",
        backticked_name(service),
        backticked(&volume.value)
    );
    // For an unknown image, the volume may hold only files that can be recreated.
    let finding = context
        .draft_assuming_nodes(can_move)
        .assuming(assumption)
        .assuming_if(data.is_none(), Assumption::Possible)
        .report(volume, message);
    finding.note("Each node has its own local volumes, so the data stays behind.");

    let help = if known_replica_count(service) == Some(1) {
        "add a `node.hostname` constraint for the node that has the data"
    } else {
        // One constraint would take the other replicas away from their volumes.
        "split it into one service for each replica, with the name of its volume and a constraint for its node"
    };
    let with_alternative = |help: &str| Help::from(help).or_maybe(single_node_choice(stack));
    finding.help(with_alternative(help));
    if known_replica_count(service) == Some(1) {
        finding.help_before_first_deploy(with_alternative("add a `node.hostname` constraint"));
    }
}

/// Reports an NFS or SMB volume that the deploy script creates on one node, although the service can run on another.
fn check_scripted(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    let mut mounts = service.volumes.iter().filter_map(volume_source);
    let Some((volume, command)) = mounts.find_map(|it| Some((it, creating_command(it, stack)?)))
    else {
        return;
    };
    // Assume that the script creates the volume on the manager that deploys.
    let nodes = &stack.context.nodes;
    let can_leave = if nodes.force_off_manager(service) {
        HoldsOnNodes::Yes
    } else {
        nodes.has_several_nodes_for(service)
    };
    // An invalid constraint may be meant to pin the service.
    if can_leave == HoldsOnNodes::No || has_invalid_constraint(service) {
        return;
    }

    let message = format!(
        "{} creates {} on only one node, but {} can run on others",
        command.location,
        backticked(&command.name),
        backticked_name(service)
    );
    let help = Help::from(
        "replace `external` with the options of that command as `driver_opts`, and use a new name",
    )
    .or("run that command on every node, after removing any local volume of this name")
    .with_caveat(
        "Tasks on other nodes may have written to local volumes, so save those files first.",
    );
    // Someone may have created it on the other nodes by hand.
    context
        .draft_assuming_nodes(can_leave)
        .assuming(Assumption::Likely)
        .report(volume, message)
        .note("Each other node creates an empty local volume with this name.")
        .help(help);
}

/// Returns the command with which the deploy creates the external volume of a mount on one node.
fn creating_command<'a>(source: &Text, stack: &'a Stack) -> Option<&'a ScriptedVolume> {
    let commands = &stack.context.builds.network_volumes;
    if commands.is_empty() {
        return None;
    }
    let volume =
        find_volume_declaration(stack, &source.value).filter(|it| is_true(&it.external))?;
    let name = volume.value.name.as_ref().unwrap_or(source);
    commands.iter().find(|it| it.name == name.value)
}

/// Returns a volume that stays on its node when a task of `service` moves, and what this assumes. It prefers `data`,
/// the mount of the data directory of a known image.
///
/// Several replicas only count if each has its own volume, as with `name: "data-{{.Task.Slot}}"`. Replicas that use
/// one local volume are left to `local-volume-many-replicas`.
fn volume_left_behind<'a>(
    service: &'a Service,
    data: Option<&'a Mount>,
    stack: &'a Stack,
) -> Option<(&'a Text, Option<Assumption>)> {
    match (
        data.and_then(|it| external_or_per_slot_volume(it, stack)),
        known_replica_count(service)?,
    ) {
        // The stack file doesn't show the driver of an external volume.
        (Some((volume, Own::External)), 1) => Some((volume, Some(Assumption::LocalDriver))),
        (Some((volume, Own::PerSlot)), 1..) => Some((volume, None)),
        // Otherwise, any local volume that the only replica can write to may have data.
        (None, 1) => {
            let written = service.volumes.iter().filter(|it| is_writable(it));
            let local = data.into_iter().chain(written).find_map(|it| local_volume(it, stack));
            Some((local?, None))
        }
        _ => None,
    }
}

/// Returns the option for a swarm that is assumed to have one node. A constraint or a network volume would end that
/// assumption, and turn other findings into warnings.
pub(super) fn single_node_choice(stack: &Stack) -> Option<Help> {
    let may_be_single = matches!(stack.context.nodes.are_several(), HoldsOnNodes::WithMoreNodes(_));
    let action =
        "list it in `nodes.yml`; with more nodes, other local mounts have the same problem";
    may_be_single.then(|| Help::from(action).provided("there is only one node"))
}

/// A volume that [`local_volume`] does not cover, and that also stays on its node.
enum Own {
    /// Each slot has one, and a slot can move to another node.
    PerSlot,
    /// It is created by hand, usually with the `local` driver.
    External,
}

/// Returns the volume of a `mount` if it is external or exists once for each replica slot, and probably stays on its
/// node. [`local_volume`] covers neither kind.
fn external_or_per_slot_volume<'a>(mount: &'a Mount, stack: &Stack) -> Option<(&'a Text, Own)> {
    let source = volume_source(mount)?;
    let volume = find_volume_declaration(stack, &source.value)?;
    // Driver options, other drivers and cluster volumes can all give several nodes the same data.
    let is_plain = volume.driver_opts.as_ref().is_none_or(Vec::is_empty)
        && matches!(text(volume.driver.as_ref()), "" | "local")
        && volume.cluster_spec.is_none();
    let name = text(volume.value.name.as_ref());

    match (is_true(&volume.external), may_be_per_task(volume)) {
        // `group:NAME` selects a cluster volume.
        _ if !is_plain || name.starts_with("group:") => None,
        (false, true) if name.contains(".Task.Slot") => Some((source, Own::PerSlot)),
        // `check_scripted` reports a network volume that the deploy script creates.
        (true, false) if creating_command(source, stack).is_none() => Some((source, Own::External)),
        _ => None,
    }
}

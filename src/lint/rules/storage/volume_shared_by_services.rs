//! Detects services that share a local volume but can run on different nodes.
//!
//! ## Why
//!
//! Each node has its own local volumes. If Swarm places the services on different nodes, they get separate volumes
//! with the same name, and neither service sees the files that the other writes. A backup that is pinned away from
//! its database saves an empty volume.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["uploads:/srv/uploads"]
//!   web:
//!     image: nginx:1.27
//!     volumes: ["uploads:/usr/share/nginx/html:ro"]
//! volumes:
//!   uploads: {}
//! ```
//!
//! ## Fix
//!
//! Label a single node with `docker node update --label-add uploads=true NODE`, and constrain both services to that
//! node:
//!
//! ```yaml good
//! services:
//!   app:
//!     image: example/shop:4.2
//!     volumes: ["uploads:/srv/uploads"]
//!     deploy: {placement: {constraints: [node.labels.uploads == true]}}
//!   web:
//!     image: nginx:1.27
//!     volumes: ["uploads:/usr/share/nginx/html:ro"]
//!     deploy: {placement: {constraints: [node.labels.uploads == true]}}
//! volumes:
//!   uploads: {}
//! ```
//!
//! Alternatively, move the files to storage that every node can reach, such as an NFS volume.
//!
//! ## Source
//!
//! Docker's manual, "Volumes".

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::Service;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::model::{Mount, is_true, text};
use swarm_plan_core::stack::nodes::{HoldsOnNodes, SwarmNodes};
use swarm_plan_core::value::constraint::{Constraint, Key, Operator};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::{backticked, backticked_short_list};
use crate::behavior::mounts::{is_writable, local_volume};
use crate::behavior::services::{may_be_global, needs_several_nodes};
use crate::rules::advice::{SuggestedAction, Workload};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;
use std::collections::BTreeMap;

pub(crate) const RULE: Rule = Rule {
    id: "volume-shared-by-services",
    summary: "services on different nodes do not share a local volume",
    group: Group::Storage,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Stack(check), Check::Cluster(check_on_nodes)]),
    can_be_info: true,
    in_table: Some("its shared volume is local"),
    ..Rule::DEFAULT
};

/// A service and how it mounts the volume.
struct VolumeUser<'a> {
    service: &'a Named<Service>,
    mount: &'a Mount,
}

impl VolumeUser<'_> {
    fn moves(&self, stack: &Stack) -> HoldsOnNodes {
        stack.context.nodes.has_several_nodes_for(self.service)
    }

    fn may_be_global(&self) -> bool {
        may_be_global(self.service)
    }

    fn only_reads(&self, volume: &str) -> bool {
        let mounts = self.service.volumes.iter();
        mounts.filter(|it| text(it.source.as_ref()) == volume).all(|it| is_true(&it.read_only))
    }

    fn place(&self) -> ValueLocation {
        self.mount.source.as_ref().map_or(self.mount.place, |it| it.place)
    }
}

fn check(stack: &Stack, context: &mut RuleContext) {
    for (volume, users) in users_by_volume(stack) {
        let is_written = users.iter().any(|it| is_writable(it.mount));
        if users.len() > 1 && is_written && !are_meant_to_meet(&users, stack) {
            report(volume, &users, stack, context);
        }
    }
    if !matches!(stack.context.nodes, SwarmNodes::Known { .. }) {
        check_readers(stack, &have_opposite_constraints, context);
    }
}

fn check_on_nodes(deployment: &StackOnCluster, context: &mut RuleContext) {
    let have_no_common_node = |one: &Named<Service>, other: &Named<Service>| {
        let [one, other] =
            [one, other].map(|it| nodes_matching_constraints(it, deployment.cluster));
        let is_common =
            |node: &&Named<Node>| other.iter().any(|it| it.name.value == node.name.value);
        // Another rule reports a service without any node.
        !one.is_empty() && !other.is_empty() && !one.iter().any(is_common)
    };
    if matches!(deployment.stack.context.nodes, SwarmNodes::Known { .. }) {
        check_readers(deployment.stack, &have_no_common_node, context);
    }
}

/// Reports each service that only reads a local volume, but never runs on the node of a writer, such as a backup that
/// is pinned away from its database. `are_apart` tells whether two services have no node in common.
///
/// Writers that are apart are no mistake, because the members of a cluster can use one name for their own data.
fn check_readers(
    stack: &Stack,
    are_apart: &dyn Fn(&Named<Service>, &Named<Service>) -> bool,
    context: &mut RuleContext,
) {
    for (volume, users) in users_by_volume(stack) {
        let (readers, writers): (Vec<_>, Vec<_>) =
            users.iter().partition(|it| it.only_reads(volume));
        // If the users are not placed to share the volume, `check` reports it instead.
        if readers.is_empty() || writers.is_empty() || !are_meant_to_meet(&users, stack) {
            continue;
        }
        for reader in readers {
            if writers.iter().all(|it| are_apart(reader.service, it.service)) {
                report_reader(volume, reader, writers[0], stack, context);
            }
        }
    }
}

/// Whether no node can meet the constraints of both services, as with two values of `node.hostname`.
fn have_opposite_constraints(one: &Named<Service>, other: &Named<Service>) -> bool {
    let exclude_each_other = |one: &Constraint, other: &Constraint| {
        let has_same_value = one.value.text.eq_ignore_ascii_case(&other.value.text);
        let is_opposite = match (one.operator, other.operator) {
            (Operator::Equal, Operator::Equal) => !has_same_value,
            (Operator::NotEqual, Operator::NotEqual) => false,
            _ => has_same_value,
        };
        // An address can be in a subnet.
        one.key == other.key && one.key != Key::Ip && is_opposite
    };
    let [one, other] = [one, other].map(parsed_constraints);
    one.iter().any(|own| other.iter().any(|it| exclude_each_other(own.constraint, it.constraint)))
}

/// Reports a service that reads a local `volume`, but can never run on the node of the `writer`.
fn report_reader(
    volume: &str,
    reader: &VolumeUser,
    writer: &VolumeUser,
    stack: &Stack,
    context: &mut RuleContext,
) {
    let [reader_name, writer_name] = [reader, writer].map(|it| backticked(&it.service.name.value));
    let message = format!(
        "{reader_name} will see an empty volume {}, because it never runs on the node of {writer_name}",
        backticked(volume)
    );
    let share = SuggestedAction::ReplaceMount.help_with_caveats(SHARE);
    // Don't suggest moving the reader to the writer's only node if its replicas don't fit on one.
    let help = if needs_several_nodes(reader.service) && writer.moves(stack) == HoldsOnNodes::No {
        share
    } else {
        SuggestedAction::Move(Workload::of(reader.service, stack))
            .help_with_caveats(format!(
                "give {reader_name} the placement constraints of {writer_name}"
            ))
            .or(share)
    };

    let finding = context.report(reader.place(), message);
    finding.service = Some(reader.service.name.value.clone());
    finding.related(writer.mount.place.span, "written here").help(help);
}

/// Returns the services that use each local volume, each with its first mount of it.
fn users_by_volume(stack: &Stack) -> BTreeMap<&str, Vec<VolumeUser<'_>>> {
    let mut users: BTreeMap<&str, Vec<VolumeUser>> = BTreeMap::new();
    for service in &stack.services {
        for mount in &service.volumes {
            let Some(volume) = local_volume(mount, stack) else { continue };
            let list = users.entry(volume.value.as_str()).or_default();
            if list.last().is_none_or(|it| it.service.name.value != service.name.value) {
                list.push(VolumeUser { service, mount });
            }
        }
    }
    users
}

/// Whether the users of a volume are placed so that they can share it.
fn are_meant_to_meet(users: &[VolumeUser], stack: &Stack) -> bool {
    // A global service can use a volume to offer a socket or similar to readers on the same
    // node.
    let is_offered = users.iter().any(|it| it.may_be_global() && !is_true(&it.mount.read_only))
        && users.iter().all(|it| it.may_be_global() || !is_writable(it.mount));

    users.iter().all(|it| it.moves(stack) == HoldsOnNodes::No)
        || is_offered
        || users.iter().all(VolumeUser::may_be_global)
}

const SHARE: &str = "use a volume with a new name that every node can reach, such as an NFS share";

/// Returns the advice to keep all users of a volume on one node, which is that of the `pinned` user if there is one.
fn pin_together(pinned: Option<&VolumeUser>) -> String {
    match pinned.filter(|it| !it.service.constraints().is_empty()) {
        Some(user) => {
            format!(
                "give them all the placement constraints of {}",
                backticked(&user.service.name.value)
            )
        }
        None => "keep them all on the node that has the data, with a constraint such as \
                 `node.hostname == NODE`"
            .to_owned(),
    }
}

/// Reports a local `volume` that several services mount, although they can run on different nodes. Each node has its
/// own volume of that name, so they wouldn't see each other's files.
///
/// The finding is at the mount of a service that can change nodes. It also points at the mount of one that is pinned to
/// a node, or else of another that can move.
fn report(volume: &str, users: &[VolumeUser], stack: &Stack, context: &mut RuleContext) {
    let (pinned, movable): (Vec<&VolumeUser>, Vec<&VolumeUser>) =
        users.iter().partition(|it| it.moves(stack) == HoldsOnNodes::No);
    let (place, other) = match (pinned.as_slice(), movable.as_slice()) {
        ([], [first, second, ..]) => (second.place(), first.mount),
        ([pinned, ..], [first, ..]) => (first.place(), pinned.mount),
        _ => return,
    };

    let names = backticked_short_list(users.iter().map(|it| it.service.name.value.as_str()));
    let message = format!(
        "{names} share the volume {} only if they run on the same node",
        backticked(volume)
    );
    let help = if users.iter().any(VolumeUser::may_be_global) {
        SuggestedAction::ReplaceMount
            .help_with_caveats(format!("{SHARE}, because a global service runs on all nodes"))
    } else if let Some(spread) = users.iter().find(|it| needs_several_nodes(it.service)) {
        let name = backticked(&spread.service.name.value);
        SuggestedAction::ReplaceMount.help_with_caveats(format!(
            "{SHARE}, because the replicas of {name} do not fit on one node"
        ))
    } else {
        SuggestedAction::ReplaceMount
            .help_with_caveats(Help::from(pin_together(pinned.first().copied())).or(SHARE))
    };

    context
        .draft_assuming_nodes(
            users.iter().map(|it| it.moves(stack)).max().unwrap_or(HoldsOnNodes::No),
        )
        .report(place, message)
        .related(other.place.span, "also mounted here")
        .help(help);
}

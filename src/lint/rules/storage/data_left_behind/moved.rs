//! Finds data that stays on a node which a new constraint excludes.

use swarm_plan_core::plan::diff::{Change, FieldNote, Outcome};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::source::{Named, Span, Spanned};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{Mode, Mount, ServiceSpec};
use swarm_plan_core::value::constraint::{Constraint, Operator};

use crate::behavior::constraints::{constraints, pins};
use crate::behavior::message_format::backticked;
use crate::behavior::mounts::{data_mount, host_path, local_volume};
use crate::behavior::services;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::finding::LeftData;
use crate::rules::framework::rule::{RuleContext, StackOnCluster};
use crate::rules::shared::data::is_scratch;

/// Reports a change of constraints that moves a service away from the node with its local volume or data directory.
/// Returns whether it reported anything.
///
/// This compares only the `old` and the `new` constraints. It is the fallback if the swarm doesn't show on which nodes
/// the tasks have run, or can run.
pub(super) fn by_constraint(
    change: &Change,
    old: &ServiceSpec,
    new: &ServiceSpec,
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) -> bool {
    let stack = deployment.stack;
    let before = constraints(old);
    let after = constraints(new);
    let Some(added) = AddedConstraints::between(old, new, service) else { return false };
    let Some(NodeStorage { name, kind, note }) = node_storage(old, new, service, stack) else {
        return false;
    };
    // The tasks of a global service don't move, and neither do those in a swarm of one node.
    if matches!(new.mode, Mode::Global(_)) || stack.context.nodes.are_several() == HoldsOnNodes::No
    {
        return false;
    }

    // A change from `node.hostname == a` to `node.hostname == b` is certain to move the task (`excludes_old_node`). A
    // constraint that doesn't contradict the old ones may still allow its node. It is then reported only if the update
    // of the same service may move a task (`may_leave`). For a service with a new name, the caller checks the restart
    // instead.
    let excludes_old_node = excludes_nodes(&before, &after);
    let may_leave = old.name == new.name && may_move_tasks(change);
    if !excludes_old_node && !may_leave {
        return false;
    }

    let verb = if excludes_old_node { "will start" } else { "might start" };
    let message = format!(
        "{} {verb} on another node without its data: the {kind} {} stays where it is",
        backticked(&service.name.value),
        backticked(name)
    );

    let knows_tasks = deployment.diff.is_some_and(|it| it.running.is_real_swarm());
    // Pinning a service to a node for the first time is the usual way to keep it with its data. Without the running
    // tasks, only the operator knows whether the constraint names the right node, so the finding is just info
    // (`Possible`).
    let gets_first_pin = !before.iter().any(pins) && after.iter().any(pins);
    let is_repair = gets_first_pin && !excludes_old_node && !knows_tasks;
    let finding = context
        .draft()
        .with_acceptance_keys(added.destinations)
        .assuming_if(is_repair, Assumption::Possible)
        .report(added.span, message);
    finding.service = Some(service.name.value.clone());
    finding.note(note);
    finding.help(format!("copy the {kind} to the new node before the deploy"));
    finding.add_facts(excludes_old_node.then(|| LeftData::on_node(name, &old.name).into()));
    true
}

/// Whether an update from `old` to `new` has left a local volume on another node.
pub(super) fn leaves_data(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    local_volumes(old).any(|it| !is_scratch(&it.target))
        && excludes_nodes(&constraints(old), &constraints(new))
}

/// Whether no node that meets the constraints `before` can meet those `after`.
fn excludes_nodes(before: &[Constraint], after: &[Constraint]) -> bool {
    after.iter().any(|new| before.iter().any(|old| contradicts(old, new)))
}

/// The constraints that a new version of a service adds.
pub(super) struct AddedConstraints {
    /// The location of the first.
    pub span: Span,
    /// The words by which a comment accepts them.
    pub destinations: Vec<String>,
}

impl AddedConstraints {
    /// Returns the placement constraints that the `new` spec has and the `old` one lacks, or `None` if there are none.
    /// Their `destinations`, such as `w2` for `node.hostname == w2`, are what an ignore comment has to name.
    pub(super) fn between(
        old: &ServiceSpec,
        new: &ServiceSpec,
        service: &Named<Service>,
    ) -> Option<Self> {
        let before = constraints(old);
        let after = constraints(new);
        let is_added = |constraint: &Constraint| !before.iter().any(|old| is_same(old, constraint));

        let first = after.iter().position(is_added)?;
        // Assume that the index is the same in the stack file, although `after` lacks unknown and invalid constraints.
        let written = service.deploy.as_ref().and_then(|it| it.placement.constraints.get(first));
        Some(Self {
            span: written.map_or(service.name.span(), Spanned::span),
            destinations: after.iter().filter(|it| is_added(it)).map(destination).collect(),
        })
    }
}

/// Whether a change may replace tasks, and is not known to leave all on their nodes.
fn may_move_tasks(change: &Change) -> bool {
    let moves = change.fields.iter().find_map(|field| match field.note {
        Some(FieldNote::Moves(count)) => Some(count > 0),
        _ => None,
    });
    change.outcome >= Outcome::Unknown && moves != Some(false)
}

/// A volume or a directory that each node has for itself, as a finding describes it.
pub(super) struct NodeStorage<'a> {
    pub name: &'a str,
    pub kind: &'static str,
    pub note: &'static str,
}

/// Returns the storage that would stay behind if the service moved to another node: a local volume, or else a data
/// directory on the node. It only counts if the `old` spec could already write to it.
pub(super) fn node_storage<'a>(
    old: &ServiceSpec,
    new: &ServiceSpec,
    service: &'a Named<Service>,
    stack: &'a Stack,
) -> Option<NodeStorage<'a>> {
    // A mount continues a writable old one if it has the same target or the same source.
    let mut kept_mounts = service.volumes.iter().filter(|mount| {
        let target = text(mount.target.as_ref());
        let source = mounts(new).iter().find(|it| it.target == target).map(|it| &it.source);
        let is_predecessor =
            |it: &Mount| !it.read_only && (it.target == target || Some(&it.source) == source);
        !is_scratch(target) && mounts(old).iter().any(is_predecessor)
    });
    if let Some(volume) = kept_mounts.clone().find_map(|it| local_volume(it, stack)) {
        let note = "Each node has its own local volume of this name, and a new one is empty.";
        return Some(NodeStorage { name: volume, kind: "volume", note });
    }

    // A bind mount counts only if it is the data directory of a known program, and the nodes don't share it.
    let data = data_mount(service, &services::recognized_image(service)?)?;
    let directory = host_path(kept_mounts.find(|it| std::ptr::eq(*it, data))?, stack)?;
    if stack.context.inventory.shared_paths.contains_path(&directory.value) {
        return None;
    }

    let note = "If all nodes mount it, list it under `shared-paths` in `nodes.yml`.";
    Some(NodeStorage { name: directory, kind: "directory", note })
}

fn mounts(spec: &ServiceSpec) -> &[Mount] {
    &spec.task_template.container_spec.mounts
}

/// Returns the word by which a comment accepts a new constraint: its node, or else the whole constraint.
fn destination(constraint: &Constraint) -> String {
    let key = &constraint.key_part.text;
    let value = &constraint.value.text;
    match constraint.operator {
        Operator::Equal if key == "node.hostname" => value.clone(),
        Operator::Equal => format!("{key}=={value}"),
        Operator::NotEqual => format!("{key}!={value}"),
    }
}

fn has_same_value(one: &Constraint, other: &Constraint) -> bool {
    one.value.text.eq_ignore_ascii_case(&other.value.text)
}

fn is_same(one: &Constraint, other: &Constraint) -> bool {
    one.key == other.key && one.operator == other.operator && has_same_value(one, other)
}

/// Whether no node can meet both constraints.
fn contradicts(old: &Constraint, new: &Constraint) -> bool {
    if old.key != new.key {
        return false;
    }

    match (old.operator, new.operator) {
        (Operator::Equal, Operator::Equal) => !has_same_value(old, new),
        (old_operator, new_operator) => old_operator != new_operator && has_same_value(old, new),
    }
}

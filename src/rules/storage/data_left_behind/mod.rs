//! Service starts without its data after this change.
//!
//! ## Why
//!
//! If a local volume gets another name, node or stack, Docker creates a new, empty one,
//! and a database starts as if it were new.
//! The same happens if its data was in a bind mount or in the task, or if it now looks in another directory.
//!
//! Every restart can be such a move: the old task still counts on its node, so another node that
//! matches the constraints looks emptier to Swarm.
//!
//! ## Example
//!
//! ```yaml old.yml
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! ```yaml bad
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [pgdata:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {pgdata: {}}
//! ```
//!
//! ## Fix
//!
//! Copy the data before the deploy, or keep the old volume:
//!
//! ```yaml good
//! services:
//!   db:
//!     image: postgres:17.2
//!     volumes: [data:/var/lib/postgresql/data]
//!     deploy: {placement: {constraints: [node.hostname == db-1]}}
//! volumes: {data: {}}
//! ```
//!
//! This rule compares two states, so a plain `check` does not report the change. The hook, the editor and `diff` do, and so
//! does `check` with `--new`, `--live` or a snapshot.
//!
//! ## Source
//!
//! [Volumes with a service](https://docs.docker.com/engine/storage/volumes/#start-a-service-with-volumes).

mod replaced;
mod restart;
mod returns;

use swarm_plan_core::image::repository;
use swarm_plan_core::plan::diff::{Change, Diff, FieldNote, Object, Outcome, Remark};
use swarm_plan_core::plan::local_volumes;
use swarm_plan_core::source::{Named, Spanned};
use swarm_plan_core::stack::model::text;
use swarm_plan_core::stack::neighborhood::StackName;
use swarm_plan_core::stack::nodes::Holds;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;
use swarm_plan_core::swarm::spec::{Mode, Mount, ServiceSpec};
use swarm_plan_core::value::constraint::{Constraint, Operator};

use crate::models::constraints::{constraints, pins};
use crate::models::mounts::{data_mount, host_path, local_volume};
use crate::models::services;
use crate::models::words::code;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Deployment, Findings, Group, Preset, Rule, Traits};
use crate::rules::shared::data::is_scratch;

pub(crate) const RULE: Rule = Rule {
    id: "data-left-behind",
    summary: "service starts without its data after this change",
    group: Group::Storage,
    severity: Severity::Warning,
    preset: Preset::Default,
    check: Check::Several(&[Check::Change(check), Check::Placement(restart::of_listed_tasks)]),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits =
    Traits { can_be_info: true, can_be_planned: true, ..Traits::BREAKS };

fn check(diff: &Diff, deployment: &Deployment, found: &mut Findings) {
    for change in diff.changes().filter(|it| it.object == Object::Service) {
        let Some(key) = &change.key else { continue };
        let (Some(new), Some(service)) =
            (diff.specs.services.get(key), deployment.stack.service(key))
        else {
            continue;
        };
        if change.outcome == Outcome::Fails {
            continue;
        }
        let own =
            predecessor(change, diff).or_else(|| in_other_stack(key, new, diff, deployment.stack));
        if let Some(old) = own {
            replaced::check(change, old, new, service, found);
        }
        // Data belongs to a volume, whichever service has written it.
        let shares_volume = |old: &&ServiceSpec| {
            local_volumes(new).any(|it| local_volumes(old).any(|old| old.source == it.source))
        };
        let others = diff.running.services.values().map(|it| &it.spec);
        let mut writers =
            own.into_iter().chain(others.take_while(|_| local_volumes(new).next().is_some()));
        let Some(old) = writers.find(shares_volume).or(own) else { continue };
        if !returns::to_earlier_node(change, old, service, deployment, found)
            && !moved(change, (old, new), service, deployment, found)
        {
            restart::of_change(change, old, service, deployment, found);
        }
    }
}

/// Returns the spec of the running service, following a rename.
fn predecessor<'a>(change: &Change, diff: &Diff<'a>) -> Option<&'a ServiceSpec> {
    let renamed = change.remarks.iter().find_map(|remark| match remark {
        Remark::RenamedFrom { old, .. } => Some(old),
        _ => None,
    });
    diff.running.services.get(renamed.unwrap_or(&change.name)).map(|it| &it.spec)
}

/// Returns the service with the same key and program that has left another stack.
fn in_other_stack<'a>(
    key: &str,
    new: &ServiceSpec,
    diff: &Diff<'a>,
    stack: &Stack,
) -> Option<&'a ServiceSpec> {
    let program = |it: &ServiceSpec| repository(&it.task_template.container_spec.image).to_owned();
    diff.running.services.values().map(|it| &it.spec).find(|old| {
        let Some(owner) = old.name.strip_suffix(key).and_then(|it| it.strip_suffix('_')) else {
            return false;
        };
        // Of other stacks, a revision has only the services that have left them.
        let has_left = || {
            let mut files = stack.neighborhood().stacks(StackName(owner.to_owned())).peekable();
            !diff.running.is_whole
                || files.peek().is_some()
                    && files.flat_map(|it| &it.0.services).all(|it| it.service.name.value != key)
        };
        old.labels.get(NAMESPACE_LABEL).is_some_and(|it| it == owner && owner != diff.name)
            && program(old) == program(new)
            && has_left()
    })
}

fn mounts(spec: &ServiceSpec) -> &[Mount] {
    &spec.task_template.container_spec.mounts
}

/// Reports a local volume or a data directory that stays on a node which the new constraints exclude. Returns whether it did.
fn moved(
    change: &Change,
    (old, new): (&ServiceSpec, &ServiceSpec),
    service: &Named<Service>,
    deployment: &Deployment,
    found: &mut Findings,
) -> bool {
    let stack = deployment.stack;
    let knows_tasks = deployment.diff.is_some_and(|it| it.running.is_whole);
    let before = constraints(old);
    let after = constraints(new);
    let Some(added) = after.iter().position(|it| !before.iter().any(|old| is_same(old, it))) else {
        return false;
    };
    let kept = service.volumes.iter().filter(|mount| {
        let target = text(mount.target.as_ref());
        let source = mounts(new).iter().find(|it| it.target == target).map(|it| &it.source);
        let is_old =
            |it: &Mount| !it.read_only && (it.target == target || Some(&it.source) == source);
        !is_scratch(target) && mounts(old).iter().any(is_old)
    });
    let data = services::known(service).and_then(|known| data_mount(service, &known));
    let directory = data.filter(|data| kept.clone().any(|it| std::ptr::eq(it, *data)));
    let directory = directory.and_then(|it| host_path(it, stack));
    let directory = directory.filter(|it| !stack.surroundings.shared_paths.holds(&it.value));
    let volume = kept.clone().find_map(|it| local_volume(it, stack));
    let Some(storage) = volume.or(directory) else { return false };
    if matches!(new.mode, Mode::Global(_)) || stack.surroundings.nodes.are_several() == Holds::No {
        return false;
    }
    let excludes = after.iter().any(|new| before.iter().any(|old| contradicts(old, new)));
    let moves = change.fields.iter().find_map(|field| match field.note {
        Some(FieldNote::Moves(count)) => Some(count > 0),
        _ => None,
    });
    let verb = match (excludes, moves) {
        (true, _) => "starts",
        (false, _) if change.outcome < Outcome::Unknown || old.name != new.name => return false,
        (false, Some(false)) => return false,
        (false, _) => "might start",
    };
    let kind = if volume.is_some() { "volume" } else { "directory" };
    let message = format!(
        "{} {verb} on another node without its data: the {kind} {} stays where it is",
        code(&service.name.value),
        code(&storage.value)
    );
    let written = service.deploy.as_ref().and_then(|it| it.placement.constraints.get(added));
    // Any restart could have moved the service, and only its operator knows where it is.
    let is_repair = !excludes && !knows_tasks && !before.iter().any(pins) && after.iter().any(pins);
    let finding = found
        .draft()
        .giving_up(
            after.iter().filter(|it| !before.iter().any(|old| is_same(old, it))).map(destination),
        )
        .assuming_if(is_repair, Assumption::Possible)
        .report(written.map_or(service.name.span(), Spanned::span), message);
    finding.service = Some(service.name.value.clone());
    finding.note(match volume {
        Some(_) => "Each node has its own local volume of this name, and a new one is empty.",
        None => "If all nodes mount it, list it under `shared-paths` in `nodes.yml`.",
    });
    finding.help(format!("copy the {kind} to the new node before the deploy"));
    true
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
    old.key == new.key
        && match (old.operator, new.operator) {
            (Operator::Equal, Operator::Equal) => !has_same_value(old, new),
            (old_operator, new_operator) => {
                old_operator != new_operator && has_same_value(old, new)
            }
        }
}

//! Detects conflicts with ports that running services already publish.
//!
//! Docker updates the services of a stack in random order, and the manager rejects a port as long
//! as another service still publishes it.

use std::collections::{BTreeMap, BTreeSet};

use crate::plan::diff::services::ServicePair;
use crate::plan::diff::steps::DiffContext;
use crate::plan::diff::{Change, Outcome, Remark};
use crate::stack::Stack;
use crate::stack::refused::Refused;
use crate::swarm::spec::{PortConfig, ServiceSpec};
use crate::swarm::unknown::ports::{UNKNOWN_NUMBER, VariablePort};
use crate::value::namespace::Namespace;

/// Marks services as failing if they wait for each other's ports in a cycle, as when `web` and `api` swap the ports 80
/// and 8080. Whichever Docker updates first finds its port still taken.
pub(super) fn refuse_swaps(changes: &mut [Change]) {
    let waits: BTreeMap<String, BTreeSet<String>> =
        changes.iter().map(|it| (it.name.clone(), direct_waits(it))).collect();

    // A service that waits for a port is already marked as one that may fail. A cycle makes that certain.
    for change in changes.iter_mut().filter(|it| it.may_fail()) {
        let waits_for_itself =
            transitive_waits(&change.name, &waits).contains(change.name.as_str());
        if !waits_for_itself {
            continue;
        }

        change.outcome = Outcome::Fails;
        change.is_port_taken = true;
        for note in &mut change.remarks {
            // The service can also wait for ports outside the cycle, whose remarks stay.
            if let Remark::PortFreed { port, by } = note
                && transitive_waits(by, &waits).contains(change.name.as_str())
            {
                *note = Remark::PortSwapped { port: port.clone(), by: by.clone() };
            }
        }
    }
}

/// Withdraws the doubt about the ports that move, for a deploy in steps. Their holders are updated first.
pub(super) fn accept_moves(changes: &mut [Change]) {
    for change in changes.iter_mut().filter(|it| it.may_fail() && !direct_waits(it).is_empty()) {
        change.message = None;
    }
}

/// Returns the services that must release a port before this change can succeed.
fn direct_waits(change: &Change) -> BTreeSet<String> {
    let holders = change.remarks.iter().filter_map(|remark| match remark {
        Remark::PortFreed { by, .. } => Some(by.clone()),
        _ => None,
    });
    holders.collect()
}

/// Returns the services whose ports `name` waits for, directly or transitively.
fn transitive_waits<'a>(
    name: &str,
    waits: &'a BTreeMap<String, BTreeSet<String>>,
) -> BTreeSet<&'a str> {
    let mut found = BTreeSet::new();
    let mut next: Vec<&str> = waits.get(name).into_iter().flatten().map(String::as_str).collect();
    while let Some(it) = next.pop() {
        if found.insert(it) {
            next.extend(waits.get(it).into_iter().flatten().map(String::as_str));
        }
    }
    found
}

/// Returns the manager's error if a running service keeps a port that `new` needs. If the deploy
/// itself releases the port, adds a remark to `change` instead.
///
/// For example, port 80 moves from `web` to `proxy`. Docker deploys services in random order, so that fails
/// only if `proxy` comes first. `pair` is `None` if the service is being created.
pub(super) fn taken(
    context: &DiffContext,
    new: &ServiceSpec,
    pair: Option<&ServicePair>,
    change: &mut Change,
) -> Option<String> {
    // The manager checks the ports of an existing service only if they change.
    if pair.is_some_and(|it| !it.changes_ports()) {
        return None;
    }

    let request = &context.request;
    let verb = if pair.is_some() { "update" } else { "create" };
    let mut first_error = None;
    let mut conflicting_services = BTreeSet::new();
    let ports = new.endpoint_spec.iter().flat_map(|it| &it.ports);
    // With a published port of 0, Docker chooses a free one.
    for port in ports.filter(|it| it.published_port != 0) {
        let publishers = context.ports.get(&(port.published_port, port.transport()));
        for other in publishers.into_iter().flatten().filter(|it| it.name != new.name) {
            let name = other.name.as_str();
            let Some(held) = conflicting_port(other, port) else { continue };
            // Each other service is judged once, by its first conflicting port.
            let is_first_conflict = conflicting_services.insert(name);
            // `--prune` removes services before any is created or updated, so their ports are free in time.
            let is_pruned = request.prune && context.removed_services.contains(&name);
            if !is_first_conflict || is_pruned {
                continue;
            }

            let after_deploy =
                context.keys.get(name).and_then(|key| request.specs.services.get(*key));
            let error = in_use(port, held, name, &request.running.services[name].id);
            // If the deploy also updates the other service so that it gives up the port, the error depends on which of
            // the two comes first. Otherwise it is certain.
            let is_released = after_deploy.is_some_and(|it| conflicting_port(it, port).is_none());
            if is_released {
                let prefix = "Error response from daemon";
                let message = format!("failed to {verb} service {}: {prefix}: {error}", new.name);
                let port = format!("{}/{}", port.published_port, port.transport());
                note_released_port(change, port, name, message);
            } else {
                first_error.get_or_insert(error);
            }
        }
    }

    first_error
}

/// Returns the manager's error if the service `key` takes a port such as `${PORT}:80` that another service keeps. If
/// the deploy itself releases the port, adds a remark to `change` instead, as [`taken`] does for known numbers.
///
/// The number is unknown, so ports are compared as they are written. That needs the `earlier` stack files, and assumes
/// that the variable keeps its value.
pub(super) fn taken_by_variable(
    context: &DiffContext,
    key: &str,
    change: &mut Change,
) -> Option<String> {
    let request = &context.request;
    let earlier = request.running.facts.stack.as_deref()?;
    // Without unknown variables, the earlier files have no such port.
    if earlier.unknown_values.names.is_empty() {
        return None;
    }
    let holds = |stack: &Stack, key: &str, port: &VariablePort| {
        let ports = stack.service(key).map_or_default(|it| VariablePort::all(it, stack));
        ports.iter().any(|it| it.conflicts_with(port))
    };

    let ports = VariablePort::all(request.stack.service(key)?, request.stack);
    // Assume that a port which the service already has is not also another's.
    for port in ports.iter().filter(|it| !holds(earlier, key, it)) {
        let keys = earlier.services.iter().map(|it| it.name.value.as_str());
        for holder in keys.filter(|it| holds(earlier, it, port)) {
            let name = Namespace(request.name).qualify(holder);
            // `--prune` removes services before any is created or updated, so their ports are free in time.
            let is_pruned = request.prune && context.removed_services.contains(&name.as_str());
            if is_pruned || !request.running.services.contains_key(&name) {
                continue;
            }

            let reason = Refused::PortTaken {
                port: UNKNOWN_NUMBER,
                by: name.clone(),
                is_mesh: port.is_ingress,
            };
            let error = format!("rpc error: code = InvalidArgument desc = {reason}");
            // If the deploy also updates the holder so that it gives up the port, the error depends on which of the two
            // comes first. Otherwise it is certain.
            let is_released =
                request.stack.service(holder).is_some() && !holds(request.stack, holder, port);
            if !is_released {
                return Some(error);
            }
            let verb = if change.outcome == Outcome::Create { "create" } else { "update" };
            let message = format!(
                "failed to {verb} service {}: Error response from daemon: {error}",
                change.name
            );
            note_released_port(
                change,
                format!("{}/{}", port.published, port.transport),
                &name,
                message,
            );
        }
    }
    None
}

/// Notes that `change` fails with `message`, unless Docker updates the port's `holder` first.
fn note_released_port(change: &mut Change, port: String, holder: &str, message: String) {
    change.remarks.push(Remark::PortFreed { port, by: holder.to_owned() });
    change.outcome = change.outcome.max(Outcome::Unknown);
    *change = change.clone().with_message(Some(message.into()));
}

fn in_use(port: &PortConfig, held: &PortConfig, name: &str, id: &str) -> String {
    let how = if held.is_ingress() { "an ingress port" } else { "a host-published port" };
    let id = if id.is_empty() { "<service-id>" } else { id };
    let number = port.published_port;
    format!(
        "rpc error: code = InvalidArgument desc = port '{number}' is already in use by service \
         '{name}' ({id}) as {how}"
    )
}

/// Returns the port of `other` that conflicts with `port`. Two ports in host mode do not conflict.
fn conflicting_port<'s>(other: &'s ServiceSpec, port: &PortConfig) -> Option<&'s PortConfig> {
    let mut ports = other.endpoint_spec.iter().flat_map(|it| &it.ports);
    ports.find(|it| {
        it.published_port == port.published_port
            && it.transport() == port.transport()
            && (it.is_ingress() || port.is_ingress())
    })
}

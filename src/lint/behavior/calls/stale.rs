//! Finds the calls that only old tasks make, to a port or a name that the same deploy takes away.
//!
//! The new versions agree with each other, so nothing is wrong after the deploy. But Swarm updates the caller and the
//! server at the same time, and requests fail until both updates have ended.

use swarm_plan_core::plan::diff::{Diff, Object, Outcome};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::behavior::calls::broken::{lost_names, names};
use crate::behavior::calls::config::config_files;
use crate::behavior::calls::{self, AddressRole, ServiceCall};
use crate::behavior::listening::ServicePorts;
use crate::behavior::service_update::ServiceUpdate;

/// An address that the old tasks of a service call, and that stops answering during the deploy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StaleCall {
    /// The key of the calling service.
    pub caller: String,
    pub lost: LostAddress,
}

/// What goes away. The old port is not recorded, because it can be the value of a running variable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LostAddress {
    /// A port of the service with this key.
    PortOf(String),
    /// The name or an alias of a service.
    Name(String),
}

impl StaleCall {
    /// Whether requests of or to the service with this key fail.
    pub fn concerns(&self, key: &str) -> bool {
        self.caller == key || matches!(&self.lost, LostAddress::PortOf(server) if server == key)
    }
}

/// Returns the calls that fail during a deploy, because the old tasks of a service still use a name or a port that the
/// same deploy takes away.
///
/// For example, `api` moves from port 80 to 8080, and `web` gets the new port. Swarm updates both at once, so old tasks
/// of `web` call port 80 of new tasks of `api`. `earlier` is the old version of the stack, if it comes from files and
/// not from a swarm.
pub fn of_deploy(diff: &Diff, stack: &Stack, earlier: Option<&Stack>) -> Vec<StaleCall> {
    // Only look at the services that restart with new settings, so that their old and new tasks differ.
    let mut restarts = ServiceUpdate::all(diff, stack);
    restarts.retain(|it| it.change.outcome == Outcome::Restart && it.is_edited());
    if restarts.is_empty() {
        return Vec::new();
    }

    // Collect the names that go away while old tasks still run.
    let mut lost_names = lost_names(diff);
    lost_names.retain(|lost| {
        // Without `--prune`, a service that leaves the file keeps running, and keeps its names.
        let keeps_running =
            diff.left.iter().any(|it| it.object == Object::Service && it.name == lost.service);
        // A deploy in ordered steps prunes a service only after its callers are updated.
        let is_pruned_last = diff.specs.facts.is_in_steps
            && diff.changes().any(|it| it.outcome == Outcome::Delete && it.name == lost.service);
        !keeps_running && !is_pruned_last
    });

    let mut stale = Vec::new();
    for caller in &restarts {
        for call in dropped_calls(*caller, stack, earlier) {
            // Only the old tasks make this call. `tasks.api` needs the same name as `api`.
            let host = call.host.trim_start_matches("tasks.");
            let reaches = |network: &str, name: &str| {
                name.eq_ignore_ascii_case(host) && is_on(caller.old, network)
            };
            // Either the name goes away, or it belongs to another service that stops listening on the port.
            let lost = if let Some(lost) = lost_names.iter().find(|it| reaches(it.network, it.name))
            {
                Some(LostAddress::Name(lost.name.to_owned()))
            } else {
                let server = restarts
                    .iter()
                    .find(|it| names(it.old).any(|(network, name)| reaches(network, name)));
                let server = server.filter(|it| {
                    it.old.name != caller.old.name && loses_port(**it, &call, stack, earlier)
                });
                server.map(|it| LostAddress::PortOf(it.service.name.value.clone()))
            };
            stale.extend(
                lost.map(|lost| StaleCall { caller: caller.service.name.value.clone(), lost }),
            );
        }
    }
    stale
}

fn is_on(spec: &ServiceSpec, network: &str) -> bool {
    spec.task_template.networks.iter().any(|it| it.target == network)
}

/// Returns the connections that the old version of a service makes, and the new one does not. `earlier` is the old
/// version of the stack, if its files are known.
fn dropped_calls(
    update: ServiceUpdate,
    stack: &Stack,
    earlier: Option<&Stack>,
) -> Vec<ServiceCall> {
    let old = update.earlier_service();
    // `old` is rebuilt from a spec and has no mounts, so config files such as `nginx.conf` come from the earlier stack.
    // Without that, only the variables, the command and the health check of the old version are read.
    let with_files = earlier.and_then(|it| Some((it.service(&update.service.name)?, it)));
    let (with_mounts, old_stack) = with_files.unwrap_or((&old, stack));
    let mut dropped = calls::unresolved(&old, with_mounts, old_stack);
    dropped.retain(|it| it.role == AddressRole::Connect);

    if !dropped.is_empty() {
        let kept = calls::unresolved(update.service, update.service, stack);
        dropped.retain(|old| !kept.iter().any(|new| new.host == old.host && new.port == old.port));
    }
    dropped
}

/// Whether a server is known to listen on the port of a call before its update, and no longer known to after it.
/// `earlier` is the old version of the stack, if its files are known.
fn loses_port(
    server: ServiceUpdate,
    call: &ServiceCall,
    stack: &Stack,
    earlier: Option<&Stack>,
) -> bool {
    let Some(port) = call.port.map(u32::from) else { return false };
    let files = config_files(server.service, stack);
    // A file such as `nginx.conf` can open ports too. If the old files aren't known, they are taken to be unchanged.
    let old_files =
        earlier.and_then(|it| Some(config_files(it.service(&server.service.name)?, it)));

    let before =
        ServicePorts::of(&server.earlier_service(), old_files.as_ref().unwrap_or(&files), stack);
    before.listens_on(port) && !ServicePorts::of(server.service, &files, stack).listens_on(port)
}

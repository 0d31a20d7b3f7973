//! Advice that removes, restarts or moves something.
//!
//! Such advice is an [`Action`], and [`Action::losses`] says what following it would cost. [`Action::advise`] prints it
//! with that cost, and [`Action::offer`] withholds it unless it costs nothing. `tests/advice.rs` fails for a help that
//! goes around them.

mod loss;
mod nodes;
mod rename;
mod workload;

pub(crate) use loss::Loss;
pub(crate) use nodes::{NodeChange, label_command, misspelled_label};
pub(crate) use rename::new_name;
pub(crate) use workload::Workload;

use std::collections::BTreeSet;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::source::{Named, Place};
use swarm_plan_core::stack::field::Field;
use swarm_plan_core::stack::model::{Mount, Port};
use swarm_plan_core::stack::{Object, Service, Stack};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::watch::Rollback;

use crate::rules::calls::published::PublishedPort;
use crate::rules::framework::rule::Findings;
use crate::rules::services::may_be_global;

/// Something that a report tells people to do, and that can cost them data, tasks or callers.
#[derive(Debug)]
pub(crate) enum Action<'a> {
    /// Remove a service that has left its stack.
    Remove(Workload),
    /// Remove a service, which the next deploy creates again.
    Recreate(Workload),
    /// Remove a stack that no file deploys any more.
    RemoveStack,
    /// Deploy a stack with `--prune`.
    Prune(&'a Stack),
    /// Replace the tasks of a service.
    Restart(Workload),
    /// Return a service to its previous spec.
    RollBack { service: &'a str, rollback: &'a Rollback },
    /// Give a service a constraint that may exclude its node.
    Move(Workload),
    /// Run fewer tasks of a service.
    ScaleDown(Workload),
    /// Like `ScaleDown`, to 1 replica, whatever the mode of the service is.
    RunOne(&'a Named<Service>, &'a Stack),
    /// Mount a volume at a path whose files are in the task so far.
    AddVolume,
    /// Keep the files of a mount in another place.
    ReplaceMount,
    /// Create the volume of a mount again, with the same driver and device.
    RecreateVolume(&'a Mount, &'a Stack),
    /// Change the options of a network, which Docker does not update.
    EditNetwork,
    /// Change the options of a volume whose files are on a server or in a directory.
    EditVolume,
    /// Change a file that may be a config.
    EditConfig,
    /// Change the content of a config or a secret.
    EditContent(Object),
    /// Change `deploy.mode`.
    ChangeMode,
    /// Run a service on every node.
    RunEverywhere(&'a Service),
    /// Take a service out of its stack file.
    LeaveStack,
    /// Stop publishing a port.
    ClosePort(&'a Port, &'a Findings<'a>),
    /// Take a port from a running service, so that the deploy can give it to another.
    FreePort,
    /// Make updates stop a task first. Holds the place of the order that is written.
    StopFirst(Place),
    /// Change the nodes with these indexes, in a swarm with these services.
    ChangeNodes {
        change: NodeChange<'a>,
        nodes: &'a [u32],
        cluster: &'a Cluster,
        services: Vec<&'a ServiceSpec>,
    },
}

impl Action<'_> {
    /// Returns what the action would cost, as far as the model shows it.
    pub(crate) fn losses(&self) -> Vec<Loss> {
        let mut losses = Vec::new();
        match self {
            Self::Remove(service) => losses.extend(service.data_in_task()),
            Self::Recreate(service) => {
                losses.push(Loss::DownUntilDeploy(service.name.clone()));
                losses.extend(service.data_in_task().or_else(|| service.data_of_unpinned()));
            }
            Self::Prune(stack) => {
                losses.extend(stack.unknown.namesake.clone().map(Loss::ServicesOf));
            }
            Self::Restart(service) => losses.extend(service.data_of_unpinned()),
            Self::RollBack { service, rollback } => {
                if rollback.changes_order {
                    losses.push(Loss::StopsFirst {
                        service: (*service).to_owned(),
                        is_down: rollback.stops_all_tasks,
                    });
                }
            }
            Self::Move(service) => losses.extend(service.local_data.clone().map(Loss::DataOnNode)),
            Self::ScaleDown(service) => losses.extend(service.data_of_replicas()),
            Self::RunOne(service, stack) => {
                losses.extend(may_be_global(service).then_some(Loss::Mode));
                losses.extend(Workload::of(service, stack).data_of_replicas());
            }
            Self::EditNetwork => losses.push(Loss::Name(Object::Network)),
            Self::EditVolume => losses.push(Loss::Name(Object::Volume)),
            Self::EditConfig => losses.push(Loss::Name(Object::Config)),
            Self::EditContent(object) => losses.push(Loss::Name(*object)),
            Self::ChangeMode => losses.push(Loss::Mode),
            Self::RunEverywhere(service) => {
                losses.extend((!may_be_global(service)).then_some(Loss::Mode));
            }
            Self::LeaveStack => losses.push(Loss::Orphan),
            Self::RemoveStack => losses.push(Loss::Stack),
            Self::FreePort => losses.push(Loss::PortUntilDeploy),
            Self::AddVolume => losses.push(Loss::FilesOfTask),
            Self::ReplaceMount => losses.push(Loss::FilesOfMount),
            Self::RecreateVolume(mount, stack) => {
                losses.extend(workload::owns_files(mount, stack).then_some(Loss::FilesOfMount));
            }
            Self::ClosePort(port, found) => losses.push(Loss::Callers(callers(port, found))),
            Self::StopFirst(order) => losses.extend(order.via.map(|_| Loss::SharedAnchor)),
            Self::ChangeNodes { change, nodes, cluster, services } => {
                losses.extend(change.loss(nodes, cluster, services));
            }
        }
        losses
    }

    /// Returns `advice`, which tells people to take the action, followed by its cost.
    pub(crate) fn advise(&self, advice: impl Into<String>) -> String {
        self.losses().iter().fold(advice.into(), |text, loss| format!("{text}; {loss}"))
    }

    /// Returns `advice`, unless the action has a cost. For a fix, and for advice that has an alternative.
    pub(crate) fn offer<T>(&self, advice: T) -> Option<T> {
        self.losses().is_empty().then_some(advice)
    }
}

/// Returns the services that call a published port at a node.
fn callers(port: &Port, found: &Findings) -> Vec<String> {
    let (Some(stack), Field::Known(published), Some(target)) =
        (found.stack(), Field::of(&port.published), &port.target)
    else {
        return Vec::new();
    };
    let port = PublishedPort { published: published.value, target: target.value, nodes: &[] };
    let names: BTreeSet<_> =
        port.users(stack, found.calls()).iter().map(|it| it.service.full_name()).collect();
    names.into_iter().collect()
}

//! What `watch` says about a deploy besides its result.

use std::collections::BTreeMap;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::host_ports::HostPortMove;
use swarm_plan_core::plan::moved::MovedTask;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;

use crate::output::service_note::host_port_move;
use crate::review::text::join_abbreviated;

/// A remark that does not change the exit code.
#[derive(Clone, Debug)]
pub(crate) enum WatchNote {
    /// Swarm rolled back the last update of these services, to the version that the files have.
    RolledBack(Vec<String>),
    Moved(MovedTask),
    /// Ports in host mode of this service are now on other nodes.
    MovedPorts(String, HostPortMove),
    /// A task of this service exited with 0 after so many milliseconds that it may be a server.
    Ended(String, u64),
    /// Swarm may no longer try to place a pending task of this service. The advice replaces it.
    Forgotten {
        service: String,
        restart: String,
    },
    /// The paused node with this id keeps old tasks of these global services. `activate` is the command that ends that.
    PausedNode {
        node: String,
        services: Vec<String>,
        activate: SuggestedCommand,
    },
    /// The managers with these host names are down.
    LostManagers(Vec<String>),
    /// The node with this host name is down, and had tasks of these services, which have not converged.
    DeadNode {
        node: String,
        services: Vec<String>,
    },
    /// These stacks and services changed while the command ran, but it does not deploy them.
    Foreign(Vec<String>),
    /// Like [`Self::Foreign`], for those that it may deploy. They are followed.
    Unattributed(Vec<String>),
}

impl WatchNote {
    /// Whether it says that the deploy has left a risk behind.
    pub(super) fn is_risk(&self) -> bool {
        matches!(
            self,
            Self::Moved(_)
                | Self::MovedPorts(..)
                | Self::Ended(..)
                | Self::LostManagers(_)
                | Self::PausedNode { .. }
        )
    }

    /// Returns the note as sentences. `nodes` has the host names by id.
    pub(super) fn text(&self, nodes: &BTreeMap<String, String>) -> String {
        match self {
            Self::RolledBack(services) => {
                format!(
                    "The last update of {} was rolled back to this version.",
                    join_abbreviated(services)
                )
            }
            Self::Ended(service, age) => format!(
                "{service} exited with 0 after {}, and Swarm will not restart it. If it should \
                 keep running, set `deploy.restart_policy.condition` to `any`.",
                // `age` is in milliseconds. Round it down to whole seconds.
                format_duration(age / 1000 * 1000)
            ),
            Self::Forgotten { service, restart } => format!(
                "Swarm might have forgotten the pending task of {service}, and another deploy \
                 will not start it. Once a node can take it, {restart}."
            ),
            Self::PausedNode { node, services, activate } => {
                let name = nodes.get(node).unwrap_or(node);
                format!(
                    "The paused node {name} still runs an old version of {}. Swarm will update \
                     it after you run `{}`.",
                    join_abbreviated(services),
                    activate.clone().argument(name)
                )
            }
            Self::LostManagers(names) => match names.as_slice() {
                [name] => format!("The manager {name} is down."),
                _ => format!("The managers {} are down.", join_abbreviated(names)),
            },
            Self::DeadNode { node, services } => {
                format!("The node {node} is down, and had tasks of {}.", join_abbreviated(services))
            }
            Self::Foreign(names) => format!(
                "Not watched: {}, which changed at the same time but might not be part of this deploy.",
                join_abbreviated(names)
            ),
            Self::Unattributed(names) => format!(
                "Someone else might have changed {}, so no rollback is suggested. To get \
                 rollback commands, pass the stack name before `--`.",
                join_abbreviated(names)
            ),
            Self::MovedPorts(service, moved) => {
                host_port_move(moved, &format!("of {service} moved"))
            }
            Self::Moved(MovedTask { service, volume, from, to }) => {
                let constraint = match nodes.get(from) {
                    Some(host) => format!("node.hostname == {host}"),
                    None => format!("node.id == {from}"),
                };
                let [from, to] = [from, to].map(|id| nodes.get(id).unwrap_or(id));
                format!(
                    "{service} moved from {from} to {to}, and the data of its volume {volume} \
                     stayed on {from}. Add the constraint `{constraint}` to move the service \
                     back."
                )
            }
        }
    }
}

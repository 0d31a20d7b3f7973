//! What following a piece of advice costs, and its wording.

use std::fmt;

use swarm_plan_core::stack::Object;

use crate::rules::words::{code, path, together};

/// One cost of an action. It is displayed as a clause that follows the advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Loss {
    /// This service has no task until the next deploy.
    DownUntilDeploy(String),
    /// The service has to be removed, because Swarm cannot change its mode.
    Mode,
    /// An object that exists cannot change, so it needs a new name.
    Name(Object),
    /// The old service runs next to its replacement.
    Orphan,
    /// Tasks stop before their replacements start, unlike in an update.
    StopsFirst { service: String, is_down: bool },
    /// The services of this file are removed.
    ServicesOf(String),
    /// All services of a stack stop.
    Stack,
    /// Nothing answers on a port until the next deploy.
    PortUntilDeploy,
    /// These services have no node left.
    Tasks(Vec<String>),
    /// This volume or directory stays on a node that the service has to leave.
    DataOnNode(String),
    /// Nothing keeps the next task on the node that has this volume or directory.
    DataOfUnpinned(String),
    /// Each replica has data of its own, and Swarm chooses which of them stop.
    DataOfReplicas,
    /// The data of this service is in its task.
    DataInTask(String),
    /// A new volume lacks the files that the running task has.
    FilesOfTask,
    /// A new volume lacks the files of the mount that it replaces.
    FilesOfMount,
    /// Clients of a published port are cut off. Holds those that are services; the files show no others.
    Callers(Vec<String>),
    /// The edit also changes the other users of a YAML anchor.
    SharedAnchor,
}

impl fmt::Display for Loss {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = |names: &[String]| together(names.iter().map(String::as_str));
        match self {
            Self::DownUntilDeploy(service) => {
                write!(f, "{} is down until the deploy", code(service))
            }
            Self::Mode => f.write_str(
                "to change its `mode`, a deployed service has to be removed, and is down until the deploy",
            ),
            Self::StopsFirst { service, is_down: true } => {
                write!(f, "{service} is down meanwhile, because its rollback is stop-first")
            }
            Self::StopsFirst { service, is_down: false } => {
                write!(f, "{service} has fewer tasks meanwhile, because its rollback is stop-first")
            }
            Self::ServicesOf(file) => write!(f, "that also removes the services of {}", path(file)),
            Self::Name(object) => write!(f, "a {} that is already deployed needs a new name for that", object.word()),
Self::Orphan => f.write_str("a service that leaves the file keeps running until you remove it"),
Self::Stack => f.write_str("removing a stack stops all its services, and keeps their volumes"),
Self::PortUntilDeploy => f.write_str("it is closed until then"),
Self::Tasks(services) => write!(f, "that leaves no node for {}", names(services)),
            Self::DataOnNode(storage) => {
                write!(f, "if that moves the service, copy the data in {} first", path(storage))
            }
            Self::DataOfUnpinned(storage) => write!(
                f,
                "first pin it to the node that has {}, or it can start without its data",
                path(storage)
            ),
            Self::DataOfReplicas => f.write_str(
                "save the data of each replica first, because Swarm chooses which ones stop",
            ),
            Self::DataInTask(service) => {
                write!(f, "save the data of {} first, because it is not on a volume", code(service))
            }
            Self::FilesOfTask => {
                f.write_str("it starts empty, so first copy the data out of a running task")
            }
            Self::FilesOfMount => f.write_str("the new place starts empty, so copy the data first"),
            Self::Callers(services) if services.is_empty() => {
                f.write_str("without the port, only services on its networks can connect")
            }
            Self::Callers(services) => write!(
                f,
                "closing the port cuts off {}, so change the address there first",
                names(services)
            ),
            Self::SharedAnchor => f.write_str(
                "set it in this service, because an edit of the anchor changes all its users",
            ),
        }
    }
}

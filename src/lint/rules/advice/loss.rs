//! What following a piece of advice costs, and its wording.

use std::fmt;

use swarm_plan_core::plural::{format_count, plural};
use swarm_plan_core::stack::Object;

use crate::behavior::message_format::{backticked, backticked_path, backticked_short_list};
use crate::rules::advice::dependents;
use crate::rules::framework::finding::{CostRole, Help};

/// One cost of an action. It is displayed as a clause that follows the advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionCost {
    /// The service has no task until the next deploy.
    DownUntilDeploy,
    /// Requests fail from the removal of a service until its replacement runs.
    DownUntilReplaced,
    /// The service has to be removed, because Swarm cannot change its mode.
    Mode,
    /// An object that exists cannot change, so it needs a new name.
    Name(Object),
    /// Swarm does not see the edit of a file in a bind mount.
    NeedsRestart,
    /// Other clones no longer have a file that has left Git.
    FileOfClones,
    /// The same for this number of env files, which only the deploy and scripts read.
    EnvFilesOfClones(usize),
    /// The old service runs next to its replacement.
    Orphan,
    /// Tasks stop before their replacements start, unlike in an update.
    StopsFirst { service: String, is_down: bool },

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
    /// These services call a name that goes away.
    CallersOfName(Vec<String>),
    /// Clients that send no password are refused.
    AnonymousClients,
    /// The callers of a database would start before it has its data.
    EmptyDatabase,
    /// The service does not work without these further settings.
    Needs(Vec<&'static str>),
    /// The only task stops before its replacement starts.
    DownInUpdate,
    /// A plain container has nothing that the stack gave the service.
    PartsOfStack,
    /// The edit also changes the other users of a YAML anchor. Holds the key to copy.
    SharedAnchor(&'static str),
    /// A service is on the default network only as long as it lists none.
    DefaultNetwork,
    /// Older Engines register an alias only with the first task of its service.
    AliasOfRunningService,
    /// These addresses or routers no longer answer.
    Routes(Vec<String>),
    /// These callers and routes get no answer while a service is down.
    Dependents { callers: Vec<String>, routes: Vec<String> },
    /// This port in host mode leaves the address of its node.
    Address(u32),
    /// Too few of the managers are left.
    Quorum { left: usize, managers: usize },
    /// All tasks of the service are replaced at the same time.
    AllTasks,
    /// The tasks of a node stop.
    TasksOfNode,
    /// So many tasks do not run again by themselves.
    TasksForGood(usize),
    /// These volumes and directories stay on a drained node. That is `None` if the plan has only assumed it.
    DataOnDrained { node: Option<String>, places: Vec<String>, has_volume: bool },
    /// The data is in the format of this major version.
    DataOfVersion(u32),
    /// The files that were written so far stay in the old volume.
    FilesOfOldVolume,
    /// A service, a volume or a stack file needs the object.
    Object,
    /// All that the managers store is gone.
    Swarm,
}

impl ActionCost {
    /// Returns where a help shows this cost of following its advice: as a note about data (`DataCaveat`), as a step to
    /// take first (`Preparation`) or in addition (`Step`), or as a clause on its line (`Precondition`, `Consequence`).
    fn role(&self) -> CostRole {
        match self {
            Self::DataOnNode(_)
            | Self::DataOfUnpinned(_)
            | Self::DataOfReplicas
            | Self::DataInTask(_)
            | Self::DataOnDrained { .. }
            | Self::DataOfVersion(_)
            | Self::FilesOfTask
            | Self::FilesOfMount
            | Self::FilesOfOldVolume => CostRole::DataCaveat,
            Self::AnonymousClients | Self::EmptyDatabase | Self::FileOfClones => {
                CostRole::Preparation
            }
            Self::EnvFilesOfClones(_) => CostRole::Precondition,
            Self::AliasOfRunningService
            | Self::DefaultNetwork
            | Self::Mode
            | Self::Name(_)
            | Self::Needs(_)
            | Self::NeedsRestart
            | Self::Orphan
            | Self::SharedAnchor(_) => CostRole::Step,
            _ => CostRole::Consequence,
        }
    }

    /// Adds it to each option of a `help`.
    pub(super) fn added_to(&self, help: Help) -> Help {
        let role = self.role();
        let text = if role == CostRole::DataCaveat { self.sentence() } else { self.to_string() };
        if self.needs_deployed_service() {
            help.with_cost_if_deployed(role, &text)
        } else {
            help.with_cost(role, &text)
        }
    }

    /// Whether it is about the tasks, the data or the clients that a service only has once it is deployed.
    fn needs_deployed_service(&self) -> bool {
        match self {
            Self::Callers(services) => services.is_empty(),
            _ => matches!(self, Self::FilesOfTask | Self::AnonymousClients | Self::NeedsRestart),
        }
    }

    /// Whether it lasts after a drained node is back. The nodes may share a directory, but not a volume.
    pub fn outlasts_drain(&self) -> bool {
        matches!(self, Self::DataOnDrained { has_volume: true, .. } | Self::TasksForGood(_))
    }

    /// Returns it as a sentence of its own.
    pub fn sentence(&self) -> String {
        let mut text = format!("{self}.");
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        text
    }
}

impl fmt::Display for ActionCost {
    /// Words what following a piece of advice would cost, as a clause that is added to that advice.
    ///
    /// For example, the advice to remove and recreate a service ends with "`shop_web` will be down until the deploy". A
    /// clause starts in lowercase and has no period, because `with_clause` puts it after a semicolon, and `sentence`
    /// turns it into a note.
    #[expect(clippy::too_many_lines, reason = "a table with one sentence for each variant")]
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let names = |names: &[String]| backticked_short_list(names.iter().map(String::as_str));
        let text: &str = match self {
            Self::DownUntilDeploy => "the service will be down until the deploy",
            Self::DownUntilReplaced => "it will be down until its replacement has started",
            Self::Mode => {
                "to change `deploy.mode`, a deployed service has to be removed, and will be down \
                 until the deploy"
            }
            Self::StopsFirst { service, is_down } => &format!(
                "{service} {} meanwhile, because its rollback is stop-first",
                if *is_down { "will be down" } else { "will have fewer tasks" }
            ),

            Self::Name(Object::Network) => {
                "a network that is already deployed needs a new name for this change, in every \
                 stack and Traefik option that uses it"
            }
            // Not every `version` of the file allows a `name`.
            Self::Name(Object::Volume) => {
                "a volume that is already deployed needs a new name for this change, so change its \
                 key, or its `name` if it has one"
            }
            Self::Name(object) => &format!(
                "a {} that is already deployed needs a new name for this change",
                object.word()
            ),
            Self::NeedsRestart => "a deploy does not reload a mounted file, so restart the service",
            Self::Orphan => {
                "a service that is removed from the stack file keeps running until you remove \
                 it from the swarm"
            }
            Self::Stack => "removing a stack stops all its services, and keeps their volumes",
            Self::PortUntilDeploy => "the port will be closed until then",
            Self::Tasks(services) => &format!("that will leave no node for {}", names(services)),
            Self::DataOnNode(storage) => &format!(
                "if the service moves, copy the data in {} first",
                backticked_path(storage)
            ),
            Self::DataOfUnpinned(storage) => &format!(
                "first pin the service to the node that has {}, or it might start without its data",
                backticked_path(storage)
            ),
            Self::DataOfReplicas => {
                "save the data of each replica first, because Swarm chooses which ones stop"
            }
            Self::DataInTask(service) => &format!(
                "save the data of {} first, because it is not on a volume",
                backticked(service)
            ),
            Self::FilesOfTask => {
                "a new volume will start empty, so first copy the data out of a running task"
            }
            Self::FilesOfMount => "a new location will start empty, so copy the data first",
            Self::Callers(services) if services.is_empty() => {
                "clients outside the swarm will then be cut off, and only services on its networks \
                 can connect"
            }
            Self::Callers(services) => &format!(
                "closing the port will cut off {} and all clients outside the swarm, so change \
                 their address first",
                names(services)
            ),
            Self::CallersOfName(services) => &format!("that will cut off {}", names(services)),
            Self::FileOfClones => {
                "first supply the file in another way to any script, CI job or Compose file that reads it from Git"
            }
            Self::EnvFilesOfClones(1) => "once your deploy and scripts get it from elsewhere",
            Self::EnvFilesOfClones(_) => "once your deploy and scripts get them from elsewhere",
            Self::EmptyDatabase => {
                "restore the data first, or the callers will use an empty database"
            }
            Self::AnonymousClients => {
                "give the credentials to the clients first, or they will be rejected"
            }
            Self::Needs(all) => &format!("the service then also needs {}", all.join(" and ")),
            Self::DownInUpdate => "its only task will then be down during each update",
            Self::PartsOfStack => {
                "that container will not have the networks, volumes and routes of the stack"
            }
            Self::SharedAnchor(key) => &format!(
                "copy `{key}` to this service, because editing the anchor changes every \
                 service that uses it"
            ),
            Self::Routes(all) => {
                &format!("that will take down the {} {}", plural(all.len(), "route"), names(all))
            }
            Self::Dependents { callers, routes } => {
                &format!("affects {}", dependents::describe(callers, routes, 1))
            }
            Self::Address(port) => {
                &format!("on another node, port {port} will have a different IP address")
            }
            Self::Quorum { left, managers } => &format!(
                "no quorum during the reboot ({left} of {}): tasks on other nodes keep running, but \
                 Swarm replaces none and accepts no command",
                format_count(*managers, "manager")
            ),
            Self::DefaultNetwork => {
                "also list `default` under `networks`, or the service will leave that network"
            }
            Self::AliasOfRunningService => {
                "before Docker 29.5, stop all tasks of the service once, or a new alias will not resolve"
            }
            Self::AllTasks => "that will replace all its tasks at the same time",
            Self::TasksOfNode => {
                "updating Docker stops the tasks on the node, so see `swarm-plan plan \
                 --maintenance` first"
            }
            Self::TasksForGood(1) => "1 task will not return",
            Self::TasksForGood(tasks) => &format!("{tasks} tasks will not return"),
            Self::DataOnDrained { node, places, has_volume } => &format!(
                "the data in {} will stay on {}{}: add a constraint for that node first",
                names(places),
                node.as_deref().unwrap_or("whichever node runs it now"),
                if *has_volume { "" } else { ", unless the nodes share it" }
            ),
            Self::DataOfVersion(major) => &format!(
                "a newer version might not read the files of version {major}, so dump the data first"
            ),
            Self::FilesOfOldVolume => "copy the data that is in the old volume first",
            Self::Object => "something still needs it",
            Self::Swarm => "a new swarm has none of the services, secrets and configs",
        };
        f.write_str(text)
    }
}

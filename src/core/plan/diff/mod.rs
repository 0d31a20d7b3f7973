//! Computes what `docker stack deploy` would change in a running swarm: each step in Docker's
//! order, with the effect of each changed field.
//!
//! This module returns only data. Messages are written by `rules` and `output` in the higher crates.
//!
//! Start with `steps`, which calls `objects` for networks, secrets and configs, and `update` for services. For
//! a service that already runs, `normal` makes the two specs comparable, `compare` finds their differences,
//! `unknown` sets the uncertain ones apart, and `services` gives each its name and effect. `tasks` then counts
//! the tasks that are replaced.

mod compare;
mod leftovers;
mod normal;
mod objects;
mod place;
mod ports;
mod removal;
mod rename;
mod retry;
mod reveal;
mod services;
mod steps;
mod tasks;
mod unknown;
mod update;
mod users;

pub use retry::{Retry, RetryKind};
pub use reveal::revealed;
pub(crate) use services::changed_keys;
pub use services::changed_paths;

pub use compare::{Difference, Keyed};

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cluster::Cluster;
use crate::cluster::running::DeployedState;
use crate::plan::effect::Unit;
use crate::plan::host_ports::HostPortMove;
use crate::sentence::Sentence;
use crate::source::Span;
use crate::stack::Stack;
use crate::swarm::manager::is_from_guessed_name;
use crate::swarm::spec::Specs;
use crate::swarm::validate::{Refused, SpecRefusal};

/// The input of [`diff`].
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    /// The stack's name.
    pub name: &'a str,
    /// The loaded stack, including its problems.
    pub stack: &'a Stack,
    /// The specs that the deploy sends, including the contents of secrets and configs.
    pub specs: &'a Specs,
    pub running: &'a DeployedState,
    /// Whether the deploy removes services that are no longer in the stack file.
    pub prune: bool,
    /// The nodes and their current tasks, if known.
    pub cluster: Option<&'a Cluster>,
}

impl Request<'_> {
    /// Returns the first of the manager's `refusals` of an object that is certain to happen in the real deploy. It must
    /// depend neither on an unknown `${NAME}` nor on a stack name that we have only guessed.
    fn first_certain(
        &self,
        refusals: Vec<SpecRefusal>,
        name: &str,
        labels: &BTreeMap<String, String>,
    ) -> Option<SpecRefusal> {
        // Another stack file or an earlier step of the deploy may repair the object.
        if !self.stack.unknown.reaches_docker_unchanged() {
            return None;
        }

        let unknown = &self.stack.unknown_values;
        refusals.into_iter().find(|refusal| {
            // The message about an invalid name doesn't quote it, so the name itself is searched for variables.
            let is_of_name =
                matches!(refusal.reason, Refused::ObjectName(..)) && unknown.occur_in(name);
            let depends_on_variable = is_of_name || unknown.occur_in(&refusal.to_string());
            !depends_on_variable && !is_from_guessed_name(self.stack, refusal, name, labels)
        })
    }
}

/// Everything that a deploy would change.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Diff<'a> {
    pub name: &'a str,
    pub running: &'a DeployedState,
    /// The specs that the deploy sends.
    pub specs: &'a Specs,
    /// All five steps, in Docker's order.
    pub steps: Vec<DiffStep>,
    /// The point at which the deploy fails, or `None` if Docker rejects nothing.
    pub halt: Option<Halt>,
    /// The objects that are no longer in the stack file but stay in the swarm.
    pub left: Vec<Left>,
    /// The volumes that no service uses after the deploy.
    pub volumes: Vec<KeptVolume>,
    /// The number of services whose image has no digest. Their tags may have moved in the registry.
    pub tags: usize,
}

/// One step of a deploy.
#[derive(Clone, Debug)]
pub struct DiffStep {
    pub stage: Stage,
    /// The changes, sorted by name. Docker applies them in random order, except when pruning.
    pub changes: Vec<Change>,
}

/// The stages of a deploy, in Docker's order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    Prune,
    Networks,
    Secrets,
    Configs,
    Services,
}

impl Stage {
    /// All stages, in order.
    pub const ALL: [Self; 5] =
        [Self::Prune, Self::Networks, Self::Secrets, Self::Configs, Self::Services];

    /// Returns the stage's name in lowercase, such as `networks`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Prune => "prune",
            Self::Networks => "networks",
            Self::Secrets => "secrets",
            Self::Configs => "configs",
            Self::Services => "services",
        }
    }
}

/// A kind of Swarm object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Object {
    Service,
    Network,
    Secret,
    Config,
}

impl Object {
    /// Returns the kind's name in lowercase, such as `service`.
    pub fn word(self) -> &'static str {
        match self {
            Self::Service => "service",
            Self::Network => "network",
            Self::Secret => "secret",
            Self::Config => "config",
        }
    }
}

impl Change {
    /// Returns Docker's error message if it rejects the change or might reject it.
    pub fn message(&self) -> Option<&Sentence> {
        self.message.as_ref().map(Sentence::of)
    }

    /// Sets Docker's error message.
    fn with_message(self, message: Option<Sentence>) -> Self {
        Self { message: message.map(Into::into), ..self }
    }

    /// Whether the outcome is unknown only because the content of a secret or config is
    /// unavailable.
    pub fn is_unread(&self) -> bool {
        let mut unknown = self.fields.iter().filter(|it| it.outcome == Outcome::Unknown).peekable();
        self.outcome == Outcome::Unknown
            && unknown.peek().is_some()
            && unknown.all(|it| it.note == Some(FieldNote::ContentUnknown))
    }

    /// Whether Docker might reject the change, although that is not certain.
    pub fn may_fail(&self) -> bool {
        self.outcome != Outcome::Fails && self.message.is_some()
    }

    /// Returns how many tasks of a service the deploy replaces, or `None` if that is unknown or
    /// does not apply.
    pub fn replaced(&self) -> Option<u64> {
        match self.outcome {
            _ if self.object != Object::Service => None,
            Outcome::None | Outcome::Ignored | Outcome::InPlace | Outcome::Scale => Some(0),
            Outcome::Restart => self.replacing.or(self.tasks),
            Outcome::Unknown | Outcome::Create | Outcome::Delete | Outcome::Fails => None,
        }
    }
}

/// The effect of a deploy on an object or field, ordered from least to most significant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outcome {
    /// Nothing changes.
    None,
    /// Docker ignores the change.
    Ignored,
    /// The change is applied without affecting any task.
    InPlace,
    /// Tasks are added or removed.
    Scale,
    /// The effect cannot be predicted.
    Unknown,
    Create,
    /// Tasks are replaced.
    Restart,
    Delete,
    /// Docker rejects the change.
    Fails,
}

impl Outcome {
    /// Returns the name that the JSON output uses, such as `in_place`.
    pub fn word(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::Ignored => "ignored",
            Self::InPlace => "in_place",
            Self::Scale => "scale",
            Self::Unknown => "unknown",
            Self::Create => "create",
            Self::Restart => "restart",
            Self::Delete => "delete",
            Self::Fails => "fails",
        }
    }
}

/// The effect of a deploy on one object.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Change {
    pub object: Object,
    /// The object's full name in the swarm.
    pub name: String,
    /// The object's key in the stack file.
    pub key: Option<String>,
    pub outcome: Outcome,
    pub fields: Vec<Field>,
    /// Docker's error message if it rejects the change or might reject it.
    pub message: Option<String>,
    /// Whether Docker rejects the change because another service publishes the same port.
    pub is_port_taken: bool,
    /// The kind and the name of the external secret or config for whose lack Docker rejects a service.
    #[doc(hidden)]
    pub missing_object: Option<(crate::stack::Object, String)>,
    pub remarks: Vec<Remark>,
    /// The variables with unknown values that decide whether a service changes.
    #[doc(hidden)]
    pub depends_on: BTreeSet<String>,
    /// The object's location in the stack file.
    pub span: Option<Span>,
    /// The service's current number of tasks, or the desired number for a new service. `None` if
    /// unknown.
    pub tasks: Option<u64>,
    /// The number of tasks that the update replaces, if known.
    replacing: Option<u64>,
}

/// A changed field.
#[derive(Clone, Debug)]
pub struct Field {
    /// The field's path in the Engine API.
    pub path: String,
    /// The field's name in a stack file.
    pub name: String,
    pub old: Option<Value>,
    pub new: Option<Value>,
    pub unit: Unit,
    /// Whether the items were only reordered.
    pub is_order: bool,
    pub outcome: Outcome,
    pub note: Option<FieldNote>,
    /// The field's location in the stack file.
    pub span: Option<Span>,
}

/// Additional information about a change.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Remark {
    /// Every deploy runs a job again.
    RunsAgain,
    /// The deploy overwrites the previous spec, so a rollback can no longer restore `image`.
    RollbackLost { image: String },
    /// The service appears to be `old` under a new name. `runs_on` is set if `old` is not pruned.
    RenamedFrom { old: String, runs_on: bool },
    /// The object belongs to another stack or to no stack, and this stack takes it over.
    TakenOver,
    /// The service `by` releases the port in this deploy. Docker updates services in random order,
    /// so the port may still be taken.
    PortFreed { port: String, by: String },
    /// This service and `by` each need a port that the other releases. Docker rejects whichever it
    /// updates first.
    PortSwapped { port: String, by: String },
    /// The last update was paused. The deploy starts a new one.
    WasPaused,
    /// The deploy resumes an unfinished update. `tasks` is the number of tasks on the old version.
    Resumes { tasks: u64 },
    /// Like `Resumes`, but the number of tasks on the old version is unknown.
    MayResume,
    /// This number of tasks already run the new version and are kept.
    Stays { tasks: u64 },
    /// Some tasks are not running now, and the deploy does not fix that. `error` is Docker's
    /// message.
    NotRunning { running: u64, tasks: u64, error: Option<String> },
    /// The swarm's Docker version does not support the field and ignores it.
    PassedOver { field: &'static str, docker: &'static str },
    /// Access was denied, so it is unknown whether the object exists.
    Unseen,
    /// Like `Unseen`, for a network. The networks of the running services are also unknown.
    UnseenNetwork,
    /// Another config or secret of the stack has the same content, and its name contains this one's
    /// key.
    SameContent { name: String },
    /// The services that use the config or secret.
    UsedBy { services: Vec<String> },
    /// New constraints start and stop tasks of a global service. The other tasks keep running.
    GlobalTasks { started: u64, stopped: u64 },
    /// Like `GlobalTasks`, but the nodes or tasks are unknown.
    GlobalTasksUnknown,
    /// New constraints take ports in host mode to other nodes.
    HostPortMoves(HostPortMove),
    /// A global service matches no node after the deploy.
    NoNode,
    /// The last update was rolled back, and its version is unknown.
    RolledBack,
    /// The last release has failed, and an untried version replaces the old tasks that are left.
    StopsLastWorkingTask,
    /// The deploy starts tasks of a version that has failed.
    Retry(Retry),
    /// The deploy discards the previous spec, which has the same image and differs in these keys.
    RollbackOfKeysLost { keys: Vec<String> },
    /// The stack is removed before the deploy, so all tasks stop until the service is created again.
    RemovedFirst,
    /// The stack file no longer has the digest, so the image is whatever its tag points to.
    Unpinned,
    /// The client cannot look up the image, so it sends the tag without the digest that runs.
    WithoutDigest,
}

impl Remark {
    /// Whether it is about the course of a service's update. Reports print those after the others.
    pub fn is_about_update(&self) -> bool {
        matches!(
            self,
            Self::GlobalTasks { .. }
                | Self::GlobalTasksUnknown
                | Self::HostPortMoves(_)
                | Self::NoNode
                | Self::RolledBack
                | Self::StopsLastWorkingTask
                | Self::Retry(_)
                | Self::RollbackOfKeysLost { .. }
                | Self::Unpinned
        )
    }
}

/// The reason for a field's outcome, if it is not obvious.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldNote {
    /// The service was scaled manually. Only the history of the files shows that, so [`diff`] does not set it.
    ScaledByHand,
    /// The file omits `replicas`, which means one replica.
    ReplicasUnsaid,
    /// The value equals the default, but adding or removing it still replaces the tasks.
    Default,
    /// Existing volumes keep their driver and options.
    VolumeKept,
    /// The label is a container label. A label under `deploy` would change without a restart.
    ContainerLabel,
    /// Changed ports do not replace tasks if the placement changes in the same update.
    BesidePlacement,
    /// The change applies only to new tasks. No existing task moves.
    NewTasksOnly,
    /// Only this number of tasks is replaced: those on nodes that fail the new constraints.
    Moves(u64),
    /// Like `Moves`, but the nodes of the tasks are unknown.
    MovesUnknown,
    /// Networks are never updated.
    NetworkKept,
    /// Only the labels of a secret or config can be updated.
    ObjectKept,
    /// The old content is unknown. The deploy fails if it differs from the new content.
    ContentUnknown,
}

/// The point at which a deploy fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Halt {
    pub stage: Stage,
    /// Whether it fails before making any change in this stage.
    pub before: bool,
}

/// An object that is no longer in the stack file but stays in the swarm.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Left {
    pub object: Object,
    pub name: String,
}

/// A named volume that no service uses any more. It and its data stay on the nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeptVolume {
    pub name: String,
    /// The service that used it.
    pub service: String,
}

/// Compares a stack with the running swarm. The result is deterministic.
pub fn diff<'a>(request: &Request<'a>) -> Diff<'a> {
    if request.specs.facts.removes_stack {
        return removal::diff(request);
    }
    steps::DiffContext::new(request).diff()
}

/// Returns the diff of a stack that needs no deploy, because `running` is what `specs` deploy.
pub fn unchanged<'a>(name: &'a str, specs: &'a Specs, running: &'a DeployedState) -> Diff<'a> {
    steps::unchanged(name, specs, running)
}

impl Diff<'_> {
    /// Returns the changes of all steps, in order.
    pub fn changes(&self) -> impl Iterator<Item = &Change> {
        // Collect first, so that the nested iterators are not monomorphized again for every caller.
        let all: Vec<_> = self.steps.iter().flat_map(|it| &it.changes).collect();
        all.into_iter()
    }

    /// Whether no change is certain to fail. The deploy [may still stop](Self::may_stop).
    pub fn succeeds(&self) -> bool {
        self.halt.is_none()
    }

    /// Returns the changes that might make the deploy fail.
    pub fn may_stop(&self) -> impl Iterator<Item = &Change> {
        self.changes().filter(|it| !it.is_unread() && it.may_fail())
    }

    /// Whether the deploy makes no known change.
    pub fn is_empty(&self) -> bool {
        self.changes().all(|it| it.outcome <= Outcome::Ignored || it.is_unread())
    }

    /// Returns the number of objects with each outcome.
    pub fn counts(&self) -> BTreeMap<Outcome, usize> {
        let mut counts = BTreeMap::new();
        for it in self.changes() {
            *counts.entry(it.outcome).or_default() += 1;
        }
        counts
    }

    /// Returns how much of a stage is applied before the deploy ends.
    pub fn reach(&self, stage: Stage) -> Reach {
        match self.halt {
            Some(halt) if halt.stage < stage || (halt.stage == stage && halt.before) => Reach::Not,
            Some(halt) if halt.stage == stage => Reach::Part,
            _ => Reach::All,
        }
    }
}

/// The extent to which a stage is applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reach {
    All,
    /// Changes are applied in random order until Docker rejects one.
    Part,
    Not,
}

//! One service of a plan and its tasks.

use crate::plan::OneShot;
use crate::plan::Why;
use crate::scheduler::{Scheduled, Task, TaskDisposition};
use crate::sentence::Sentence;
use crate::swarm::node::Rejection;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;

/// A service and the final placement of its tasks.
#[derive(Clone, Debug)]
pub struct PlannedService<'a> {
    /// The service's full name in the swarm.
    pub name: &'a str,
    /// The service's key in the stack file, or `None` if it is not part of the stack.
    pub key: Option<&'a str>,
    pub spec: &'a ServiceSpec,
    /// The tasks, sorted by slot and then by node.
    pub tasks: Vec<Task>,
    /// Swarm's message for the pending tasks that are not bound to a node, or for a missing image.
    pub message: Option<String>,
    /// Whether Swarm's random choices could distribute the tasks differently.
    pub varies: bool,
    /// The number of replicas that are omitted from `tasks` because the plan is too large.
    pub beyond: u64,
    /// The changes that the deploy makes, or `None` if the service is new or not part of the stack.
    pub change: Option<ServiceChange>,
    /// Set if the deploy leaves the tasks unchanged but some of them are not running now.
    pub down: Option<Down>,
    /// The reasons for the placement. `None` outside the stack and in abridged plans.
    pub why: Option<Why>,
    /// The reason that nodes refuse to create the service's containers, if they do.
    pub rejected: Option<Rejection>,
}

/// The running and desired task counts of a service that is not fully running.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Down {
    pub running: u64,
    pub tasks: u64,
    /// Docker's error message for a failed task, if there is one.
    pub error: Option<String>,
}

/// The changes that a deploy makes to a running service.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ServiceChange {
    /// The stack file keys whose values change. Service labels and update settings are omitted,
    /// because they do not affect tasks.
    pub fields: Vec<&'static str>,
    /// The image before the deploy.
    pub image: String,
    /// The number of tasks that are replaced.
    pub replaced: usize,
    /// Whether the running service is only partly known, so that there may be other changes.
    pub is_partly_known: bool,
    /// Swarm's error message if it rejects the change. The service then stays unchanged and the
    /// deploy fails.
    pub refused: Option<&'static str>,
}

impl<'a> PlannedService<'a> {
    /// Returns Swarm's message for the pending tasks that are not bound to a node.
    pub fn sentence(&self) -> Option<&Sentence> {
        self.message.as_ref().map(Sentence::of)
    }

    pub(super) fn set_message(&mut self, sentence: Option<Sentence>) {
        self.message = sentence.map(Into::into);
    }

    /// Starts a service of the plan from the scheduler's result. Later steps of planning fill in the other fields.
    pub(super) fn of(scheduled: &Scheduled, spec: &'a ServiceSpec) -> Self {
        Self {
            name: &spec.name,
            key: None,
            spec,
            tasks: scheduled.tasks.clone(),
            message: scheduled.sentence().map(String::from),
            varies: false,
            // The replicas that `tasks` omits because the plan is too large.
            beyond: scheduled.beyond,
            change: None,
            down: None,
            why: None,
            rejected: None,
        }
    }

    /// Returns the desired number of concurrent tasks.
    pub fn wanted(&self) -> u64 {
        match &self.spec.mode {
            Mode::Replicated(it) => it.replicas.unwrap_or(1),
            _ => (self.running() + self.missing()) as u64 + self.beyond,
        }
    }

    /// Returns the number of tasks that have a node.
    pub fn running(&self) -> usize {
        self.tasks.iter().filter(|it| is_running(it)).count()
    }

    /// Returns the number of desired tasks that do not run. The extra task of a stuck `start-first`
    /// update does not count, because the old task in its slot is still running.
    pub fn missing(&self) -> usize {
        if self.waiting() == 0 {
            return 0;
        }
        // Tasks of global services have a node instead of a slot.
        let place = |it: &Task| (it.slot, if it.slot.is_none() { it.node } else { None });
        let running: FxHashSet<_> =
            self.tasks.iter().filter(|it| is_running(it)).map(place).collect();
        let waiting = self.tasks.iter().filter(|it| is_pending(it));
        waiting.filter(|it| !running.contains(&place(it))).count()
    }

    /// Returns the number of pending tasks, including those of a stuck update.
    pub fn waiting(&self) -> usize {
        self.tasks.iter().filter(|it| is_pending(it)).count()
    }

    /// Returns Swarm's message for `task`, or `None` if it is not pending.
    pub fn sentence_of(&self, task: &Task) -> Option<Sentence> {
        task.fate.message(self.message.as_deref()).map(Sentence::from)
    }

    /// Returns the number of replaced tasks if the file changes nothing but the deploy resumes an
    /// unfinished update.
    pub fn resumes(&self) -> Option<usize> {
        let change = self.change.as_ref().filter(|it| it.fields.is_empty() && it.replaced > 0)?;
        (!self.spec.mode.is_job()).then_some(change.replaced)
    }

    /// Whether Swarm rejects the update of this service.
    pub fn is_refused(&self) -> bool {
        self.change.as_ref().is_some_and(|it| it.refused.is_some())
    }

    /// Returns in which way its tasks are meant to end, if they are. `all` are the services that might connect to it.
    pub fn one_shot(&self, all: &[Self]) -> Option<OneShot> {
        OneShot::of(self.spec, all.iter().map(|it| it.spec))
    }

    /// Returns the key in the stack file, or the full name for a service outside the stack.
    pub fn short_name(&self) -> &'a str {
        self.key.unwrap_or(self.name)
    }

    /// Returns `replicated`, `global`, `replicated-job` or `global-job`.
    pub fn mode(&self) -> &'static str {
        self.spec.mode.kind().as_str()
    }
}

/// Whether a task is running after the deploy.
pub fn is_running(task: &Task) -> bool {
    matches!(task.fate, TaskDisposition::Kept | TaskDisposition::Placed)
}

/// Whether a task stays pending.
pub fn is_pending(task: &Task) -> bool {
    matches!(task.fate, TaskDisposition::Pending(..))
}

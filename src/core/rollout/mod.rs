//! Simulates rolling updates in virtual time, with a model of SwarmKit's updater, orchestrators,
//! restart supervisor and agents. The inputs are specs, nodes and assumptions about containers.
//!
//! `state` holds the managers' state and queues an event for each change. `run` is the event loop:
//! it delivers these events through `observe` until nothing is left to do, and then advances the
//! `clock`. The result is a [`Timeline`].
//!
//! A task's [`SlotOrNode`] is its slot, or its node if the service is global. All times are in
//! milliseconds.
//!
//! Start with `scenario`, the input, and `RolloutRun` in `run`, which lists the file of each component.
//! `settled` runs many simulations from one initial state, and `dead_end` interprets their results.
//!
//! [`Timeline`]: crate::rollout::Timeline
//! [`SlotOrNode`]: crate::rollout::SlotOrNode

mod agent;
mod claims;
mod clock;
mod conflict_index;
mod container;
mod control;
mod crash_loop;
mod dead_end;
mod dirty;
mod enforce;
mod global;
mod job;
mod observe;
mod queues;
mod reaper;
mod replicated;
mod restart;
mod run;
mod scenario;
mod scheduling;
mod settled;
mod state;
mod task;
#[cfg(test)]
#[expect(clippy::unwrap_used, reason = "a test may panic")]
mod tests;
mod timeline;
mod updater;

pub use crate::cluster::update_state::UpdateState;
pub use container::{Behaviour, Containers, Fault, FaultKind};
pub use dead_end::{DeadEnd, DeadEndKind, PATIENCE, dead_ends};
pub use dirty::{EffectOnTasks, effect};
pub(crate) use run::play_on;
pub use run::{play, play_by};
pub use scenario::{Action, Older, Scenario, ScenarioAction, Start, listed, running};
pub use settled::Settled;
pub use timeline::{
    Event, Left, RolloutEventKind, RolloutSummary, SlotOrNode, Status, Stuck, TaskName, Timeline,
};

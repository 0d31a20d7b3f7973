//! The nodes without any task: read once, and shared by all deploys that are tried on them.

use crate::cluster::Cluster;
use crate::scheduler::choice::Choice;
use crate::scheduler::run::Run;
use crate::scheduler::schedule::{Options, Schedule};
use crate::scheduler::state::State;
use crate::swarm::spec::ServiceSpec;

/// A cluster, and what the scheduler makes of its nodes.
#[derive(Clone)]
pub(crate) struct Bare<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(super) state: State<'a>,
}

impl<'a> Bare<'a> {
    pub(crate) fn of(cluster: &'a Cluster) -> Self {
        Self { cluster, state: State::new(cluster) }
    }

    /// What [`schedule`](crate::scheduler::schedule) says with this order among equals, but for the ties of
    /// tasks.
    pub(crate) fn try_out(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
        choice: Choice,
    ) -> Schedule<'a> {
        let mut run = Run::new(services, self.clone(), options, choice);
        run.tells_ties = false;
        run.deploy(options)
    }
}

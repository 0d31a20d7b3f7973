//! The nodes without any task: read once, and shared by all deploys that are tried on them.

use crate::cluster::Cluster;
use crate::scheduler::choice::Choice;
use crate::scheduler::demand::Demand;
use crate::scheduler::run::Run;
use crate::scheduler::schedule::{Options, Schedule};
use crate::scheduler::state::State;
use crate::swarm::spec::ServiceSpec;
use rustc_hash::FxHashMap;
use std::ptr;
use std::sync::Arc;

/// A cluster, and what the scheduler makes of its nodes.
#[derive(Clone)]
pub(crate) struct Bare<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(super) state: State<'a>,
    /// What services ask for, by the addresses of their specs.
    demands: Arc<FxHashMap<usize, Arc<Demand<'a>>>>,
}

impl<'a> Bare<'a> {
    pub(crate) fn of(cluster: &'a Cluster) -> Self {
        Self { cluster, state: State::new(cluster), demands: Arc::default() }
    }

    /// The same for many deploys of these services, all with the networks of these options.
    pub(crate) fn with(
        cluster: &'a Cluster,
        services: &[&'a ServiceSpec],
        options: &'a Options,
    ) -> Self {
        let (mut state, mut demands) = (State::new(cluster), FxHashMap::default());
        for &spec in services {
            let demand = Demand::of(spec, &options.networks);
            state.prepare(&demand);
            demands.insert(ptr::from_ref(spec).addr(), Arc::new(demand));
        }
        Self { cluster, state, demands: Arc::new(demands) }
    }

    /// The same services on other nodes.
    pub(crate) fn on(&self, cluster: &'a Cluster) -> Self {
        Self { cluster, state: State::new(cluster), demands: self.demands.clone() }
    }

    /// The same services on the same nodes, on which other tasks run.
    pub(crate) fn later(&self, cluster: &'a Cluster) -> Self {
        Self { cluster, ..self.clone() }
    }

    /// What a service asks for.
    pub(super) fn demand(&self, spec: &'a ServiceSpec, options: &'a Options) -> Arc<Demand<'a>> {
        let known = self.demands.get(&ptr::from_ref(spec).addr());
        known.cloned().unwrap_or_else(|| Arc::new(Demand::of(spec, &options.networks)))
    }

    /// What [`schedule`](crate::scheduler::schedule) says, but for the ties of tasks.
    pub(crate) fn schedule(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
    ) -> Schedule<'a> {
        self.try_out(services, options, Choice::ByName).finish()
    }

    /// The same with this order among equals, and without a list of the tasks.
    pub(crate) fn try_out(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
        choice: Choice,
    ) -> Run<'a> {
        let mut run = Run::new(services, self.clone(), options, choice);
        run.tells_ties = false;
        run.deploy(options)
    }
}

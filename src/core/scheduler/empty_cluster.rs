//! The scheduler state of a cluster without tasks, computed once and shared by simulated deploys.

use crate::cluster::Cluster;
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::demand::Demand;
use crate::scheduler::run::SchedulerRun;
use crate::scheduler::schedule::{Options, Schedule};
use crate::scheduler::search::SchedulingTrial;
use crate::scheduler::state::State;
use crate::swarm::spec::ServiceSpec;
use rustc_hash::FxHashMap;
use std::ptr;
use std::sync::Arc;

/// A cluster with its initial scheduler state. Cloning it is cheaper than building it again.
#[derive(Clone)]
pub(crate) struct EmptyCluster<'a> {
    pub(crate) cluster: &'a Cluster,
    pub(super) state: State<'a>,
    /// The precomputed demand of each service, keyed by the address of its spec.
    demands: Arc<FxHashMap<usize, Arc<Demand<'a>>>>,
}

impl<'a> EmptyCluster<'a> {
    pub(crate) fn new(cluster: &'a Cluster) -> Self {
        Self { cluster, state: State::new(cluster), demands: Arc::default() }
    }

    /// Like [`Self::new`], but also precomputes the demands and filter results of `services`. All
    /// later deploys must use the same `options.networks`.
    pub(crate) fn for_services(
        cluster: &'a Cluster,
        services: &[&'a ServiceSpec],
        options: &'a Options,
    ) -> Self {
        let mut state = State::new(cluster);
        let mut demands = FxHashMap::default();
        for &spec in services {
            let demand = Demand::of(spec, &options.networks);
            state.prepare(&demand);
            demands.insert(ptr::from_ref(spec).addr(), Arc::new(demand));
        }
        Self { cluster, state, demands: Arc::new(demands) }
    }

    /// Returns the state for a cluster with different nodes, and keeps the precomputed demands.
    pub(crate) fn with_nodes_of(&self, cluster: &'a Cluster) -> Self {
        Self { cluster, state: State::new(cluster), demands: self.demands.clone() }
    }

    /// Returns the state for a cluster that has the same nodes but different tasks.
    pub(crate) fn with_tasks_of(&self, cluster: &'a Cluster) -> Self {
        Self { cluster, ..self.clone() }
    }

    /// Returns the demand of a service, precomputed if possible.
    pub(super) fn demand(&self, spec: &'a ServiceSpec, options: &'a Options) -> Arc<Demand<'a>> {
        let known = self.demands.get(&ptr::from_ref(spec).addr());
        known.cloned().unwrap_or_else(|| Arc::new(Demand::of(spec, &options.networks)))
    }

    /// Like [`schedule`](crate::scheduler::schedule()), but does not count ties.
    pub(crate) fn schedule(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
    ) -> Schedule<'a> {
        self.try_out(services, options, TieBreaker::ByName).finish()
    }

    /// Simulates a deploy as in `trial`. Does not count ties or list the tasks.
    pub(crate) fn replay(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
        trial: &SchedulingTrial,
    ) -> SchedulerRun<'a> {
        let mut run = SchedulerRun::new(services, self.clone(), options, TieBreaker::ByName);
        run.counts_ties = false;
        run.replay(trial, options)
    }

    /// Simulates a deploy that breaks ties with `choice`. Does not count ties or list the tasks.
    pub(crate) fn try_out(
        &self,
        services: &[&'a ServiceSpec],
        options: &'a Options,
        choice: TieBreaker,
    ) -> SchedulerRun<'a> {
        let mut run = SchedulerRun::new(services, self.clone(), options, choice);
        run.counts_ties = false;
        run.deploy(options)
    }
}

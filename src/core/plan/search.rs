//! Runs the placement search for the stacks of a swarm.

use crate::cluster::Cluster;
use crate::plan::assumptions::{Assumptions, TaskConditions};
use crate::plan::deploy::DeployInput;
use crate::plan::{DeployedStacks, place};
use crate::scheduler::{
    Deploy, DeployPosition, Options, PlacementSearch, Schedule, SchedulingTrial, SearchSpace,
};
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::{ServiceSpec, Specs};

impl<'a> DeployedStacks<'a> {
    /// Searches for an order of the services, and a choice of nodes, with which all tasks can run.
    /// `specs` has the networks and the facts of all stacks.
    pub fn search(&self, specs: &Specs, cluster: &Cluster) -> PlacementSearch {
        let (options, facts) = (self.options(specs, cluster), &specs.facts);
        search(&self.specs(), &self.positions(facts), cluster, &options, facts)
    }

    /// Places the new tasks as in the best trial of `search`.
    pub fn schedule(
        &self,
        search: &PlacementSearch,
        cluster: &'a Cluster,
        options: &'a Options,
    ) -> Schedule<'a> {
        search.best_trial().schedule(&self.specs(), cluster, options)
    }

    /// Returns a *trial* of the stacks, which is an order of their services with a choice of nodes, that leaves room
    /// for the `upcoming` services of a later deploy.
    ///
    /// Returns `None` unless there are such services, and the search finds both a trial that fits all tasks and one
    /// that doesn't.
    pub(super) fn trial_with_room_for(
        &self,
        upcoming: &[ServiceSpec],
        cluster: &Cluster,
        options: &Options,
        facts: &SpecFacts,
    ) -> Option<SchedulingTrial> {
        if upcoming.is_empty() {
            return None;
        }

        // Search as if the upcoming services were one more stack, and all stacks were deployed in a known order.
        let mut services: Vec<Vec<(&str, &ServiceSpec)>> = self.services.clone();
        services.push(upcoming.iter().map(|spec| (spec.name.as_str(), spec)).collect());
        let all = DeployedStacks { sequences: vec![0; services.len()], services };
        let options = Options { deploy: Deploy::Sequential, ..options.clone() };
        let found = search(&all.specs(), &all.positions(facts), cluster, &options, facts);
        let all_can_fit = found.best_pending().is_empty();
        if !all_can_fit || !found.has_worse_trial() {
            return None;
        }

        // The upcoming services have the highest indexes, and are not deployed yet.
        let own_services = self.specs().len();
        let mut trial = found.best_trial().clone();
        trial.steps.retain(|(index, _)| *index < own_services);
        Some(trial)
    }
}

/// Searches for the order of the `wanted` services that leaves the fewest tasks pending, and for a worse one.
///
/// Docker deploys services in random order, so on a nearly full swarm the result depends on luck. Each *trial* is
/// one order, with one way to break ties between nodes. Trials simulate the rolling updates only if the deploy
/// replaces or removes tasks, because that is much slower. `positions` says where each service belongs in the
/// sequence of deployed stacks.
pub(super) fn search(
    wanted: &[&ServiceSpec],
    positions: &[DeployPosition],
    cluster: &Cluster,
    options: &Options,
    facts: &SpecFacts,
) -> PlacementSearch {
    let space = SearchSpace::new(wanted, positions, cluster, options);
    // Without existing tasks, there is nothing to replace or remove.
    if !cluster.has_tasks() {
        return space.search();
    }
    if space.has_room_for_any_update() {
        // The order doesn't matter, so the result needs no trials.
        return PlacementSearch::default();
    }

    let conditions = TaskConditions::new(Assumptions::default(), facts);
    // A service whose update the manager refuses keeps its old spec.
    let (wanted, existing) = place::accepted_specs(wanted, cluster, conditions);
    let deploy = DeployInput { wanted: &wanted, existing: &existing, cluster, options, conditions };
    // This is also empty if the deploy is too large to simulate its updates.
    let updated = deploy.simulated_updates();
    if updated.is_empty() && !space.removes_tasks() {
        return space.search();
    }

    space.search_with_updates(&updated, &|trial| {
        place::blocked_tasks(&DeployInput {
            conditions: TaskConditions { trial, ..conditions },
            ..deploy
        })
    })
}

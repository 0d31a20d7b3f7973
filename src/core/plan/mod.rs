//! Predicts the result of a deploy: where each task runs, which tasks stay pending and how to fix
//! that, the load on each node, and what happens when nodes fail.
//!
//! Start with [`plan`]. It places the tasks, simulates the rolling updates and jobs, simulates the
//! loss of nodes, and checks the results against the [`Policy`]. This module returns only data;
//! messages are written by `output` in the main crate.
//!
//! `planner` has those steps. First, `search` chooses an order of the services, and `place` computes the final
//! tasks. If tasks are replaced, `existing` compares the specs and `deploy` simulates the rollout. The result
//! is the *settled* cluster: the swarm as it is once the deploy has ended.
//!
//! The other files each answer a question about that result. `pending` and `explain_placement` explain it. `load`,
//! `capacity` and `address` measure it. `update_simulation`, `job`, `failure` and `maintenance` simulate events on it.
//! `fix`, `order` and `update_fixes` look for remedies. The folder `diff` is separate: it lists what a deploy
//! changes, not where the tasks go.
//!
//! [`plan`]: crate::plan::plan
//! [`Policy`]: crate::plan::Policy

mod address;
mod after_loss;
mod assume;
mod assumptions;
mod budget;
mod capacity;
mod crash;
mod deploy;
pub mod diff;
pub mod effect;
mod existing;
mod explain_placement;
mod failure;
pub mod failure_effect;
mod fix;
mod frozen;
pub mod host_ports;
mod job;
mod load;
mod lookup;
pub mod maintenance;
pub mod moved;
pub mod needs;
mod one_shot;
mod order;
mod order_dependent_recovery;
mod pending;
mod place;
mod planner;
mod policy;
mod problem;
mod quorum;
mod rejected;
mod search;
mod service;
mod spec_texts;
pub mod spreading;
mod stacks;
mod stored_spec;
mod subnet;
#[cfg(test)]
mod tests;
mod timeline_index;
pub mod undo;
mod unhealthy;
mod update;
mod update_fixes;
mod update_simulation;
mod what_if;

pub use crate::scheduler::PendingCause;
pub use crate::swarm::local_data::{
    covers_data_directory, data_mounts, host_directory, is_data_directory, is_data_file,
    is_scratch, is_system_path, is_transient, local_volumes, moved_directory, network_file_system,
    node_local_storage, path_contains,
};
pub use address::AddressUsage;
pub use address::Addresses;
pub(crate) use address::INGRESS;
pub use after_loss::after_loss;
pub use assume::assume;
pub use assume::hash_assumed_values;
pub use assumptions::{Assumptions, WITHDRAWAL, usual};
pub use budget::too_many_tasks;
pub use capacity::{Bottleneck, Capacity};
pub use crash::Crash;
pub use deploy::refusal;
pub use deploy::replaces_all_tasks;
pub use explain_placement::{Spread, Why};
pub use failure::{DisplacedTask, Failure, Hit, Lost, Outcome};
pub use fix::{Fix, Remedy};
pub use frozen::FrozenPlan;
pub use job::Job;
pub use load::{Load, Share};
pub use one_shot::OneShot;
pub use order::Waits;
pub use pending::{Pending, Reason, grouped};
pub use policy::{Breach, Policy, Survive};
pub use problem::{Cause, PlanProblem};
pub use quorum::Quorum;
pub use service::{Down, PlannedService, ServiceChange, is_pending, is_running};
pub use stacks::{DeployedStacks, can_compete, reserves};
pub use subnet::subnet_size;
pub use unhealthy::unhealthy_release;
pub use update::{Happens, TaskEvent, Track, Update};
pub use what_if::{WhatIf, add_nodes};

use crate::cluster::Cluster;
use crate::cluster::running::shortfall::matching_nodes;
use crate::plan::assumptions::TaskConditions;
use crate::plan::planner::Planner;
use crate::scheduler::{self, OrderMatters, PlacementSearch, SchedulingTrial};
use crate::swarm::facts::SpecFacts;
use crate::swarm::spec::{Mode, ServiceSpec, Specs};

/// The input of [`plan`].
#[derive(Clone, Copy, Debug)]
pub struct Request<'a> {
    /// The stack's name.
    pub stack: &'a str,
    pub specs: &'a Specs,
    pub cluster: &'a Cluster,
    /// The availability requirements to check.
    pub policy: &'a Policy,
    /// The nodes to take down or drain after the deploy.
    pub what_if: &'a WhatIf,
    pub assumptions: Assumptions,
}

/// The predicted result of a deploy.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Plan<'a> {
    pub stack: &'a str,
    pub cluster: &'a Cluster,
    /// The facts that came with the specs.
    pub facts: &'a SpecFacts,
    /// The stack's services sorted by name, followed by the other services in the swarm.
    pub services: Vec<PlannedService<'a>>,
    /// The load on each node, in the order of the cluster's nodes.
    pub loads: Vec<Load>,
    /// The services that have pending tasks.
    pub pending: Vec<Pending>,
    /// A better and a worse order of deploying the services, if the order affects how many tasks
    /// fit.
    pub order: Option<OrderMatters>,
    /// The reason that a task stays pending in the worse order.
    pub order_waits: Option<Waits>,
    /// The fixes that make the order irrelevant.
    pub order_remedies: Vec<Remedy>,
    pub quorum: Quorum,
    /// The result of losing each node, zone, host and pair of managers.
    pub failures: Vec<Failure>,
    /// The number of failures that were skipped because the cluster is too large.
    pub failures_left_out: usize,
    /// The result of losing the nodes in [`Request::what_if`].
    pub what_if: Option<Failure>,
    /// The address usage of the stack's overlay networks.
    pub addresses: Vec<Addresses>,
    /// The capacity for scaling up each replicated service of the stack.
    pub capacities: Vec<Capacity>,
    /// The simulated rolling update of each service.
    pub updates: Vec<Update>,
    /// The simulated run of each job of the stack.
    pub jobs: Vec<Job>,
    pub assumptions: Assumptions,
    /// The violations of the policy.
    pub breaches: Vec<Breach>,
    /// Whether the plan skips the slower simulations, as it does for very
    /// large clusters.
    pub is_abridged: bool,
}

/// Plans a deploy. The result is deterministic.
pub fn plan<'a>(request: &Request<'a>) -> Plan<'a> {
    let stacks = DeployedStacks::one(request.specs);
    let search = stacks.search(request.specs, request.cluster);
    full(request, &stacks, &search, &|_| true, &|_| {})
}

/// Computes a whole plan: places the tasks, simulates updates and the loss of nodes, and checks the policy. Unlike
/// [`plan`], it can plan several `stacks` that share a swarm. The specs of the request supply the networks
/// and the facts of all.
///
/// `search` has the best order in which to deploy the services. `is_shown` takes the full name of a service, and says
/// whether to simulate its update and to report an order that harms it. `watch` receives the progress. For a very large
/// swarm the plan is *abridged*: it skips the slower simulations.
pub fn full<'a>(
    request: &Request<'a>,
    stacks: &DeployedStacks<'a>,
    search: &PlacementSearch,
    is_shown: &dyn Fn(&str) -> bool,
    watch: &dyn Fn(Progress),
) -> Plan<'a> {
    watch(Progress { stage: PlanningStage::Placing, done: 0, of: 0 });
    let planner = Planner::new(request, stacks, search);
    let mut placed = planner.place();
    let mut plan = Plan { is_abridged: planner::is_too_large(&placed), ..Plan::empty(request) };

    if !plan.is_abridged {
        planner.mark_varying_services(&mut placed);
    }
    planner.explain_order(&placed, &mut plan, is_shown);
    planner.analyze_placement(&mut placed, &mut plan, is_shown, watch);
    // This drops the simulated updates of services whose tasks the nodes reject, so it must follow them.
    planner.record_rejections(&mut placed, &mut plan);
    planner.simulate_losses(&placed, &mut plan, watch);

    let Request { policy, cluster, .. } = *request;
    let services = placed.services;
    let breaches = policy::breaches(policy, cluster, &services, &plan.failures, &plan.updates);
    Plan { services, breaches, ..plan }
}

/// Plans a deploy like [`full`], but after placing the tasks runs only the step that finds why some get no node, and
/// which changes would help. `shortage` says when they get none. Lint rules take their suggestions from the result.
pub fn with_remedies<'a>(
    request: &Request<'a>,
    stacks: &DeployedStacks<'a>,
    search: &PlacementSearch,
    shortage: Shortage,
    is_shown: &dyn Fn(&str) -> bool,
) -> Plan<'a> {
    let planner = Planner::new(request, stacks, search);
    let mut placed = planner.place();
    // An abridged plan would skip the search for remedies.
    let mut plan = Plan { is_abridged: false, ..Plan::empty(request) };
    match shortage {
        Shortage::Now => planner.explain_pending(&placed, &mut plan),
        Shortage::InUpdate => planner.analyze_placement(&mut placed, &mut plan, is_shown, &|_| {}),
        Shortage::InSomeOrders => planner.explain_order(&placed, &mut plan, is_shown),
    }
    Plan { services: placed.services, ..plan }
}

/// When tasks find no node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shortage {
    /// They stay pending after the deploy.
    Now,
    /// The extra task of a `start-first` update waits forever.
    InUpdate,
    /// They stay pending if Docker creates the services in an unlucky order.
    InSomeOrders,
}

/// Returns `cluster` with the services and tasks that it has after `stacks` are deployed. `specs` has their
/// networks and facts.
///
/// If possible, the tasks are placed so that the `upcoming` services of a later deploy fit too. A *trial* is one
/// order of the services, with one way to break ties between nodes. `known_search` is the result of
/// [`DeployedStacks::search`], if the caller has it.
pub fn after_deploys(
    stacks: &DeployedStacks,
    specs: &Specs,
    cluster: Cluster,
    upcoming: &[ServiceSpec],
    known_search: Option<&PlacementSearch>,
) -> Cluster {
    let wanted = stacks.specs();
    let options = stacks.options(specs, &cluster);
    let facts = &specs.facts;
    let place_as_in = |trial: &SchedulingTrial| {
        let conditions = TaskConditions { assumptions: Assumptions::default(), facts, trial };
        place::place(&wanted, &cluster, &options, conditions)
    };

    let preferred = stacks.trial_with_room_for(upcoming, &cluster, &options, facts);
    let mut placed = place_as_in(&preferred.unwrap_or_default());
    // Pending tasks may be due to an unlucky order. The search for a better one is slow, so it runs only then.
    if placed.services.iter().any(|service| service.waiting() > 0) {
        placed = match known_search {
            Some(search) => place_as_in(search.best_trial()),
            None => place_as_in(stacks.search(specs, &cluster).best_trial()),
        };
    }

    let services = placed.settled.services;
    let tasks = placed.settled.tasks;
    Cluster { services, tasks, ..cluster }
}

impl<'a> Plan<'a> {
    /// Returns a plan without services, whose only result is the quorum. It is marked as abridged, which says that the
    /// slower simulations are missing.
    fn empty(request: &Request<'a>) -> Self {
        Self {
            stack: request.stack,
            cluster: request.cluster,
            facts: &request.specs.facts,
            services: Vec::new(),
            loads: Vec::new(),
            pending: Vec::new(),
            order: None,
            order_waits: None,
            order_remedies: Vec::new(),
            quorum: Quorum::of(request.cluster),
            failures: Vec::new(),
            failures_left_out: 0,
            what_if: None,
            addresses: Vec::new(),
            capacities: Vec::new(),
            updates: Vec::new(),
            jobs: Vec::new(),
            assumptions: request.assumptions,
            breaches: Vec::new(),
            is_abridged: true,
        }
    }

    /// Returns the swarm in which the tasks run as planned.
    #[doc(hidden)]
    pub fn settled_cluster(&self) -> Cluster {
        place::settled_cluster(&self.services, self.cluster, &std::collections::BTreeMap::new())
    }

    /// Returns the deployed global services that match no node, and so have no task.
    #[doc(hidden)]
    pub fn without_node(&self) -> impl Iterator<Item = &PlannedService<'_>> {
        let global = self.services.iter().filter(|it| matches!(it.spec.mode, Mode::Global(_)));
        global.filter(|it| {
            it.key.is_some() && it.wanted() == 0 && matching_nodes(it.spec, self.cluster) == 0
        })
    }

    /// Returns the name of the node at `index`, or an empty string if there is no such node.
    pub fn node(&self, index: u32) -> &str {
        self.cluster.nodes.get(index as usize).map_or("", |it| it.name.value.as_str())
    }
}

/// Plans only the placement of tasks and the updates that the deploy itself makes, in the best
/// order. Unlike [`plan`], it skips node failures, remedies, future updates and crash
/// simulations. The arguments are those of [`full`].
pub fn brief<'a>(
    request: &Request<'a>,
    stacks: &DeployedStacks<'a>,
    search: &PlacementSearch,
) -> Plan<'a> {
    let planner = Planner::new(request, stacks, search);
    let placed = planner.place();

    let all = placed.specs();
    let schedule = scheduler::schedule(&all, &placed.settled, &planner.options);
    let pending = pending::pending(&placed, &schedule, None);
    drop(schedule);

    let updates = update_simulation::of_deploy(&placed);
    Plan { services: placed.services, pending, updates, ..Plan::empty(request) }
}

/// The current stage of planning, and how many of its items are done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress {
    pub stage: PlanningStage,
    pub done: usize,
    /// The total number of items, or 0 if it is unknown.
    pub of: usize,
}

/// The slow stages of planning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlanningStage {
    /// Placing the tasks.
    Placing,
    /// Simulating the update of each service.
    Updates,
    /// Simulating each loss of nodes.
    Losses,
}

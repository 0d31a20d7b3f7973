//! Simulates the loss of nodes. Only the tasks of the lost nodes are rescheduled.

use crate::cluster::{Cluster, TaskState};
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::existing::{ExistingTask, MAX_TASKS, is_restarted};
use crate::scheduler::explain::no_suitable_node;
use crate::scheduler::filter::ADMITTED;
use crate::scheduler::group::RejectionCounts;
use crate::scheduler::node_state::NodeState;
use crate::scheduler::run::{NewTask, SchedulerRun, SchedulerService};
use crate::scheduler::schedule::Options;
use crate::scheduler::state::Live;
use crate::scheduler::volumes::Volumes;
use crate::scheduler::{filters, orchestrate};
use crate::sentence::Sentence;
use crate::swarm::spec::{Mode, ServiceSpec};
use rustc_hash::FxHashSet;
use std::collections::{BTreeMap, BTreeSet};

/// A running cluster on which node losses are simulated. The state is restored after each loss, so
/// the simulations are independent.
pub struct NodeLossSimulator<'a> {
    run: SchedulerRun<'a>,
    /// The state to restore after a loss, together with `volumes` and `live`.
    nodes: Vec<NodeState<'a>>,
    volumes: Volumes<'a>,
    live: Vec<Live>,
    /// The live tasks on each node, as `(service index, task index)`.
    tasks: Vec<Vec<(usize, usize)>>,
    /// The services that gain or lose tasks even if no node is lost.
    unsettled: BTreeSet<usize>,
}

/// The replacement for a task whose node is lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Next {
    /// The replacement is placed on this node.
    On(u32),
    /// The replacement stays pending.
    Waits(Waiting),
}

/// A replacement that no node accepts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Waiting {
    /// Swarm's error message for the task.
    pub message: Sentence,
    pub cause: PendingCause,
    /// Whether some node turns it away because of its reservations, although it has an eligible node.
    pub lacks_resources: bool,
    /// Whether `max_replicas_per_node` rejected any node.
    pub is_limited: bool,
}

/// Why no node accepts the replacement of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PendingCause {
    NoEligibleNode,
    /// Another task has one of its ports in host mode.
    HostPort,
    /// The nodes have reached its `max_replicas_per_node`.
    ReplicaLimit,
    /// The nodes lack the CPUs, the memory or a generic resource that it reserves.
    Resources,
    /// Its cluster volume is not available on the nodes.
    Volume,
}

impl Waiting {
    /// Explains why the replacement of a task stays pending. `refused` has the number of nodes that each of the
    /// scheduler's filters rejected. `has_eligible_node` says whether any remaining node would suit the task if it
    /// had room.
    fn new(refused: &RejectionCounts, has_eligible_node: bool) -> Self {
        // Different nodes can refuse for different reasons, so these two are recorded besides the main `cause`.
        let is_limited = refused[filters::MAX_REPLICAS] > 0;
        let lacks_resources = has_eligible_node && refused[filters::RESOURCES] > 0;
        // Swarm tests resources before constraints, so its message can blame the memory of a node that the task could
        // not use anyway. Ports and the limit of replicas are tested after both, and therefore take precedence.
        let cause = if !has_eligible_node {
            PendingCause::NoEligibleNode
        } else if refused[filters::HOST_PORT] > 0 {
            PendingCause::HostPort
        } else if is_limited {
            PendingCause::ReplicaLimit
        } else if lacks_resources {
            PendingCause::Resources
        } else {
            // This is the only other filter that can reject an eligible node.
            PendingCause::Volume
        };
        Self { message: no_suitable_node(refused), cause, lacks_resources, is_limited }
    }
}

impl<'a> NodeLossSimulator<'a> {
    /// Prepares the simulation. `cluster` must list the tasks of all services.
    pub fn new(services: &[&'a ServiceSpec], cluster: &'a Cluster, options: &'a Options) -> Self {
        Self::in_order(services, cluster, options, TieBreaker::ByName)
    }

    /// Prepares to simulate losses of nodes in `cluster`. `choice` decides the order of the services.
    ///
    /// The cluster's tasks are put on their nodes once, and every loss starts from that state. A service is
    /// *unsettled* if it may gain or lose tasks even without a loss, so it has to be scheduled in each of them.
    pub(crate) fn in_order(
        services: &[&'a ServiceSpec],
        cluster: &'a Cluster,
        options: &'a Options,
        choice: TieBreaker,
    ) -> Self {
        let mut run = SchedulerRun::new(services, EmptyCluster::new(cluster), options, choice);
        // Index the live tasks by node, so that a loss need not scan all tasks.
        let mut tasks = vec![Vec::new(); cluster.nodes.len()];
        for (service, entry) in run.services.iter().enumerate() {
            for (task, old) in entry.old.iter().enumerate().filter(|(_, old)| old.live) {
                tasks[old.node as usize].push((service, task));
            }
        }

        let unsettled = (0..run.services.len()).filter(|&it| is_unsettled(&mut run, it)).collect();
        // A loss needs only the chosen nodes, not the equally good alternatives.
        run.counts_ties = false;
        run.state.lost = vec![false; cluster.nodes.len()];
        Self {
            // These copies are the state to which `lose` returns after each loss.
            nodes: run.state.nodes.clone(),
            volumes: run.state.volumes.clone(),
            live: run.services.iter().map(|it| it.live.clone()).collect(),
            run,
            tasks,
            unsettled,
        }
    }

    /// Returns the replacements for the tasks on the `lost` nodes, keyed by service index and slot.
    /// Tasks that are not replaced are omitted.
    ///
    /// The nodes and tasks are restored afterwards, so one instance can simulate many independent losses.
    pub fn lose(&mut self, lost: &[u32]) -> BTreeMap<(usize, u64), Next> {
        let lost_tasks = self.mark_lost(lost);
        // An unsettled service has work left even without a loss, and can compete for the same room.
        let affected: BTreeSet<_> = lost_tasks.keys().chain(&self.unsettled).collect();

        // Create the pending tasks. A settled service needs only the slots that it has lost.
        for &service in affected {
            if self.unsettled.contains(&service) {
                self.run.reconcile(service);
                // `nodes` has the nodes that lack a task of a global service. Reconciling doesn't know which are lost.
                let nodes = &mut self.run.services[service].nodes;
                nodes.retain(|it| !self.run.state.lost[*it as usize]);
            } else {
                let slots = self.slots(service, &lost_tasks[&service]);
                self.run.set_pending(service, slots, Vec::new());
            }
        }

        self.run.place_all();
        // Reset the limit on new tasks for the next loss.
        self.run.room = MAX_TASKS;

        let mut replacements = BTreeMap::new();
        for &service in lost_tasks.keys() {
            self.collect_replacements(service, &mut replacements);
        }
        self.restore(lost, &lost_tasks);
        replacements
    }

    /// Marks the nodes as lost. Returns the indexes of their tasks for each service index.
    fn mark_lost(&mut self, lost: &[u32]) -> BTreeMap<usize, Vec<usize>> {
        let mut lost_tasks: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for &node in lost {
            self.run.state.lost[node as usize] = true;
            self.run.state.rejection_cache.touch(node);
            for &(service, task) in &self.tasks[node as usize] {
                let entry = &mut self.run.services[service];
                // The orchestrator for replicated jobs does not watch node events.
                if !matches!(entry.spec.mode, Mode::ReplicatedJob(_)) {
                    entry.old[task].live = false;
                    entry.live.forget(node);
                    lost_tasks.entry(service).or_default().push(task);
                }
            }
        }
        lost_tasks
    }

    /// Returns the sorted slots of those lost `tasks` that Swarm replaces.
    fn slots(&self, service: usize, tasks: &[usize]) -> Vec<u64> {
        let entry = &self.run.services[service];
        let is_followed = matches!(entry.spec.mode, Mode::Replicated(_))
            && is_restarted(entry.spec, TaskState::Running);
        if !is_followed {
            return Vec::new();
        }

        let mut slots: Vec<u64> = tasks.iter().map(|&task| entry.old[task].slot).collect();
        slots.sort_unstable();
        slots
    }

    /// Adds to `next` what became of each new task of a service after a node was lost: its node, or the reason why it
    /// stays pending. The keys are the index of the service and the slot.
    fn collect_replacements(&mut self, service: usize, next: &mut BTreeMap<(usize, u64), Next>) {
        let entry = &self.run.services[service];
        for NewTask { slot, held, .. } in &entry.placed {
            // A task of a global service has no slot, and replaces nothing.
            next.extend(slot.map(|slot| ((service, slot), Next::On(held.node))));
        }
        // `slots` has the tasks that found no node.
        if entry.slots.is_empty() {
            return;
        }

        // A remaining node is eligible if it passes the filters that don't depend on its load, such as constraints.
        let filter_results = self.run.state.filter_results(&entry.demand);
        let mut nodes = filter_results.first_failure.iter().zip(&self.run.state.lost);
        let has_eligible_node =
            nodes.any(|(static_failure, is_lost)| *static_failure == ADMITTED && !is_lost);
        let waits = Next::Waits(Waiting::new(&entry.refused, has_eligible_node));
        next.extend(entry.slots.iter().map(|&slot| ((service, slot), waits.clone())));
    }

    /// Undoes a simulated loss of the `lost` nodes, so that the next one starts from the same state. `lost_tasks` has
    /// the indexes of their tasks for each service index.
    fn restore(&mut self, lost: &[u32], lost_tasks: &BTreeMap<usize, Vec<usize>>) {
        for &node in lost {
            self.run.state.lost[node as usize] = false;
            // The cache may have recorded that the lost node refuses every task.
            self.run.state.rejection_cache.touch(node);
        }

        for (&service, tasks) in lost_tasks {
            for &task in tasks {
                let entry = &mut self.run.services[service];
                let old = &mut entry.old[task];
                old.live = true;
                entry.live.restore(old.node, &self.live[service]);
            }
        }

        // Remove the replacements. An *unsettled* service can gain or lose tasks in any loss, so it is reset too.
        for service in lost_tasks.keys().chain(&self.unsettled.clone()) {
            self.reset(*service);
        }
    }

    /// Undoes what one simulated loss did to a service: it removes the tasks that were placed, brings back the
    /// surplus ones that were shut down, and clears the pending ones. The affected nodes get their saved state again.
    fn reset(&mut self, service: usize) {
        let SchedulerService { live, placed, old, surplus, .. } = &mut self.run.services[service];
        let placed = std::mem::take(placed);
        let surplus = std::mem::take(surplus);

        let changed =
            placed.iter().map(|it| it.held.node).chain(surplus.iter().map(|it| old[*it].node));
        for node in changed {
            live.restore(node, &self.live[service]);
            self.run.state.rejection_cache.touch(node);
            self.run.state.load_index.touch(node);
            self.run.state.nodes[node as usize].clone_from(&self.nodes[node as usize]);
        }

        // `own` has the cluster volumes and named resources of a task. Without any, no volume was attached.
        if placed.iter().any(|it| it.held.own.is_some()) {
            self.run.state.volumes.clone_from(&self.volumes);
        }
        self.run.set_pending(service, Vec::new(), Vec::new());
    }
}

/// Whether a service may gain or lose tasks even if none of its nodes is lost, or has a slot with several live tasks.
/// Such a service must be reconciled in full for every simulated loss.
fn is_unsettled(run: &mut SchedulerRun, index: usize) -> bool {
    let SchedulerService { spec, demand, old, live, .. } = &run.services[index];
    let work = orchestrate::work(spec, demand, old, run.cluster, MAX_TASKS);
    // A loss frees no resources, so missing replicas stay pending if every node rejects them already.
    // `rejection_counts` returns `None` unless that is certain.
    if !work.slots.is_empty() {
        run.state.cache_rejections(demand);
        if run.state.rejection_counts(demand, live).is_none() {
            return true;
        }
    }

    let has_slots = !spec.mode.is_per_node();
    let mut taken = FxHashSet::default();
    // A slot can have two live tasks, as during a `start-first` update. Losing one of them then needs no replacement.
    let is_double = |it: &ExistingTask| it.live && !taken.insert(it.slot);
    // `work.nodes` has the nodes that lack their task of a global service.
    let accepts_task = |&node: &u32| run.state.first_refusal(demand, live, node).is_none();
    !work.surplus.is_empty()
        || work.nodes.iter().any(accepts_task)
        || (has_slots && old.iter().any(is_double))
}

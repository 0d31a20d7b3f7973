//! Finds small changes that let pending tasks be placed, and verifies them by simulation.

use crate::cluster::{Availability, Cluster, Node};
use crate::plan::assumptions::TaskConditions;
use crate::plan::pending::Reason;
use crate::plan::place;
use crate::plan::service::PlannedService;
use crate::scheduler::{EmptyCluster, FILTERS, Options, UnmetNodeRequirement};
use crate::source::{Named, Spanned, ValueLocation};
use crate::swarm::node::has_too_few_cpus;
use crate::swarm::spec::{Mode, Reservations, ServiceSpec};
use crate::swarm::unknown::ServiceUnknowns;
use crate::value::constraint::{self, Key, Operator};

/// A fix and its result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub fix: Fix,
    /// The number of the service's tasks that are still pending with the fix.
    pub leaves: usize,
}

/// A change to the swarm or the stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fix {
    /// Set the availability of the nodes to `active`.
    Activate { nodes: Vec<u32> },
    /// Add the labels to the nodes.
    Label { nodes: Vec<u32>, labels: Vec<(String, String)> },
    /// Lower the CPU reservation to `most`, in billionths of a CPU.
    Cpus { now: i64, most: i64 },
    /// Lower the memory reservation to `most` bytes.
    Memory { now: i64, most: i64 },
    /// Raise `max_replicas_per_node` to `least`.
    MaxReplicas { now: u64, least: u64 },
    /// Add `count` copies of the node with index `like`.
    Nodes { count: usize, like: u32 },
    /// Lower the number of replicas to `most`.
    Replicas { now: u64, most: u64 },
    /// Lower the number of replicas of another service, given as an index into the plan's services.
    OtherReplicas { service: usize, now: u64, most: u64 },
    /// Update with `stop-first`. At least `least` of the `of` tasks then keep running.
    StopFirst { least: u64, of: u64 },
    /// Replace one task at a time.
    OneAtATime,
    /// Keep another service off a node.
    KeepOff { service: usize, node: u32 },
    /// Like `Cpus`, for the service with this index.
    CpusOf { service: usize, now: i64, most: i64 },
    /// Like `Memory`, for the service with this index.
    MemoryOf { service: usize, now: i64, most: i64 },
    /// Deploy a service before the others.
    DeployFirst { service: usize },
}

/// The maximum number of nodes that a fix changes or adds.
const MAX_NODES: usize = 5;

/// Tries fixes for pending tasks by placing the stack again with each of them.
pub(super) struct PendingFixes<'a> {
    wanted: &'a [&'a ServiceSpec],
    empty: EmptyCluster<'a>,
    options: &'a Options,
    conditions: TaskConditions<'a>,
}

/// The granularity of a suggested CPU reservation: 0.01 CPUs, in nano-CPUs.
pub(super) const CPU_STEP: i64 = 10_000_000;

/// The granularity of a suggested memory reservation: 16 MiB, in bytes.
pub(super) const MEMORY_STEP: i64 = 16 << 20;

impl<'a> PendingFixes<'a> {
    pub(super) fn new(
        wanted: &'a [&'a ServiceSpec],
        cluster: &'a Cluster,
        options: &'a Options,
        conditions: TaskConditions<'a>,
    ) -> Self {
        Self {
            wanted,
            empty: EmptyCluster::for_services(cluster, wanted, options),
            options,
            conditions,
        }
    }

    /// Returns the fixes that help a service with pending tasks, sorted by the number of tasks that each `leaves`
    /// pending. `reasons` say why the nodes refuse them.
    pub(super) fn remedies(&self, service: &PlannedService, reasons: &[Reason]) -> Vec<Remedy> {
        let mut remedies: Vec<Remedy> = Vec::new();
        let before = service.waiting();
        remedies.extend(self.activate(service, reasons));
        remedies.extend(self.add_labels(service, reasons));
        remedies.extend(self.lower_reservations(service, reasons));
        remedies.extend(self.raise_max_replicas(service, reasons));
        remedies.extend(self.add_nodes(service, reasons));
        remedies.retain(|it| it.leaves < before);

        // Scaling down to the running tasks helps only if they also fit with the new spec. After a stalled update,
        // they can still have the old one.
        if self.fit_after_update(service) {
            remedies.extend(fewer_replicas(service));
        }
        remedies.sort_by_key(|it| it.leaves);
        remedies
    }

    /// Whether the running tasks of a service would also fit with its new spec. An update can have stalled before them.
    fn fit_after_update(&self, service: &PlannedService) -> bool {
        if service.change.is_none() {
            return true;
        }

        let mut spec = service.spec.clone();
        let Mode::Replicated(mode) = &mut spec.mode else { return true };
        mode.replicas = Some(service.running() as u64);
        self.count_pending(service.name, Some(&spec), &self.empty) == 0
    }

    /// Returns the number of pending tasks of service `name` on this cluster, optionally with a
    /// changed spec.
    fn count_pending(&self, name: &str, spec: Option<&ServiceSpec>, empty: &EmptyCluster) -> usize {
        let (own, _) = self.pending(name, spec, empty);
        own
    }

    /// Like [`Self::count_pending`], and also returns the number of pending tasks of other services.
    fn pending(
        &self,
        name: &str,
        spec: Option<&ServiceSpec>,
        empty: &EmptyCluster,
    ) -> (usize, usize) {
        let wanted: Vec<&ServiceSpec> = self
            .wanted
            .iter()
            .map(|it| spec.filter(|spec| spec.name == it.name).unwrap_or(it))
            .collect();
        place::waiting(name, &wanted, empty, self.options, self.conditions)
    }

    fn activate(&self, service: &PlannedService, reasons: &[Reason]) -> Option<Remedy> {
        let nodes =
            nodes_that_lack(reasons, |it| matches!(it, UnmetNodeRequirement::Active { .. }));
        self.change_nodes(service, &nodes, |node| {
            node.availability.value = Availability::Active;
        })
        .map(|(nodes, leaves)| Remedy { fix: Fix::Activate { nodes }, leaves })
    }

    /// Suggests labeling nodes that refuse the pending tasks only because of constraints such as
    /// `node.labels.disk == ssd`. Each of the `reasons` is a group of nodes that refuse them for the same causes.
    fn add_labels(&self, service: &PlannedService, reasons: &[Reason]) -> Option<Remedy> {
        let missing_label = |requirement: &UnmetNodeRequirement| match requirement {
            UnmetNodeRequirement::Constraint { text } => label(text),
            _ => None,
        };
        let mut nodes = nodes_that_lack(reasons, |it| missing_label(it).is_some());
        // The fix gives all its nodes the same labels, so it uses only the first such group.
        let first = reasons.iter().find(|it| it.nodes.first() == nodes.first())?;
        let lacks = first.refusals.iter().flat_map(|it| &it.lacks);
        let labels: Vec<(String, String)> = lacks.filter_map(missing_label).collect();

        nodes.retain(|it| first.nodes.contains(it));
        // Prefer nodes on which no existing label would be overwritten.
        nodes.sort_by_key(|index| {
            let node = &self.empty.cluster.nodes[*index as usize];
            let overwrites = labels.iter().any(|(name, _)| node.labels.contains_key(name));
            (overwrites, *index)
        });

        let (nodes, leaves) =
            self.change_nodes(service, &nodes, |node| node.labels.extend(labels.iter().cloned()))?;
        Some(Remedy { fix: Fix::Label { nodes, labels }, leaves })
    }

    /// Finds how many nodes need a `change`, such as a new label, so that the pending tasks of `service` can be placed.
    ///
    /// `nodes` are indexes into the cluster, in order of preference. The change is applied to one after another in a
    /// copy of the cluster, up to `MAX_NODES`, and the placement is simulated each time. Returns the shortest prefix of
    /// `nodes` with the best result, and the number of tasks that stay pending. Returns `None` if `nodes` is empty.
    fn change_nodes(
        &self,
        service: &PlannedService,
        nodes: &[u32],
        change: impl Fn(&mut Node),
    ) -> Option<(Vec<u32>, usize)> {
        if nodes.is_empty() {
            return None;
        }

        let mut cluster = self.empty.cluster.clone();
        let mut best = None;
        for (last_changed, node) in nodes.iter().take(MAX_NODES).enumerate() {
            change(&mut cluster.nodes[*node as usize].value);
            let still_pending =
                self.count_pending(service.name, None, &self.empty.with_nodes_of(&cluster));
            if best.as_ref().is_none_or(|(_, least)| still_pending < *least) {
                best = Some((nodes[..=last_changed].to_vec(), still_pending));
            }
            if still_pending == 0 {
                break;
            }
        }
        best
    }

    /// Suggests the largest CPU or memory reservation with which all tasks fit.
    fn lower_reservations(&self, service: &PlannedService, reasons: &[Reason]) -> Vec<Remedy> {
        let resources = service.spec.task_template.resources.as_ref();
        let Some(reserved) = resources.and_then(|it| it.reservations.as_ref()) else {
            return Vec::new();
        };

        let lacks = || reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
        let mut remedies = Vec::new();
        if lacks().any(|it| matches!(it, UnmetNodeRequirement::Cpus { .. })) {
            let set = |it: &mut Reservations, most| it.nano_cpus = most;
            let now = reserved.nano_cpus;
            if let Some(most) = self.largest_reservation(service, now, CPU_STEP, set) {
                remedies.push(Remedy { fix: Fix::Cpus { now, most }, leaves: 0 });
            }
        }
        if lacks().any(|it| matches!(it, UnmetNodeRequirement::Memory { .. })) {
            let set = |it: &mut Reservations, most| it.memory_bytes = most;
            let now = reserved.memory_bytes;
            if let Some(most) = self.largest_reservation(service, now, MEMORY_STEP, set) {
                remedies.push(Remedy { fix: Fix::Memory { now, most }, leaves: 0 });
            }
        }
        remedies
    }

    /// Returns the largest multiple of `step` below the reservation `now` with which all tasks of the service fit, and
    /// no more tasks of other services stay pending. `set` writes the amount to the CPU or memory reservation.
    fn largest_reservation(
        &self,
        service: &PlannedService,
        now: i64,
        step: i64,
        set: impl Fn(&mut Reservations, i64),
    ) -> Option<i64> {
        let (_, others_before) = self.pending(service.name, None, &self.empty);
        largest_fitting(now, step, |most| {
            let mut spec = service.spec.clone();
            let resources = spec.task_template.resources.as_mut();
            if let Some(it) = resources.and_then(|it| it.reservations.as_mut()) {
                set(it, most);
            }
            let (own, others) = self.pending(service.name, Some(&spec), &self.empty);
            own == 0 && others <= others_before
        })
    }

    /// Tries a few higher values of `max_replicas_per_node` if a node refuses a task because of that limit. Suggests
    /// the lowest of them that leaves the fewest tasks pending.
    fn raise_max_replicas(&self, service: &PlannedService, reasons: &[Reason]) -> Option<Remedy> {
        /// How many higher limits are tried. Each one places the whole stack again.
        const MAX_INCREASE: u64 = 8;

        let mut lacks = reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
        let now = lacks.find_map(|it| match it {
            UnmetNodeRequirement::MaxReplicas { limit } => Some(*limit),
            _ => None,
        })?;

        let mut best: Option<Remedy> = None;
        // A limit above the number of replicas can't help any further.
        for least in now + 1..=now.saturating_add(MAX_INCREASE).min(service.wanted()) {
            let mut spec = service.spec.clone();
            spec.task_template.placement.as_mut()?.max_replicas = least;
            let leaves = self.count_pending(service.name, Some(&spec), &self.empty);
            if best.as_ref().is_none_or(|it| leaves < it.leaves) {
                best = Some(Remedy { fix: Fix::MaxReplicas { now, least }, leaves });
            }
            if leaves == 0 {
                break;
            }
        }
        best
    }

    /// Suggests new nodes for a `service` with pending tasks, as copies of the largest node that is eligible but full.
    /// `reasons` say why the existing nodes refuse the tasks.
    ///
    /// Returns the smallest number of copies that leaves the fewest tasks pending, or `None` if no node is worth
    /// copying. In the result, `like` is the index of the copied node, and `leaves` is the number of tasks that stay
    /// pending.
    fn add_nodes(&self, service: &PlannedService, reasons: &[Reason]) -> Option<Remedy> {
        // A filter that `changes` depends on the node's tasks, as free memory does. An empty copy can pass it.
        let is_full =
            |reason: &&Reason| reason.refusals.iter().all(|it| FILTERS[it.filter].changes);
        let nodes = reasons.iter().filter(is_full).flat_map(|it| &it.nodes);
        let like = largest_node(self.empty.cluster, nodes.copied())?;
        // The simulation would miss a CPU limit above the node's size, or a constraint with an unknown host name.
        if !can_use_copy_of(&self.empty.cluster.nodes[like as usize], service.spec, self.conditions)
        {
            return None;
        }

        let mut cluster = self.empty.cluster.clone();
        let mut best: Option<Remedy> = None;
        // More nodes than pending tasks can't help.
        for count in 1..=service.waiting().min(MAX_NODES) {
            cluster.nodes.push(copy_of_node(&self.empty.cluster.nodes[like as usize], count));
            let leaves =
                self.count_pending(service.name, None, &self.empty.with_nodes_of(&cluster));
            if best.as_ref().is_none_or(|it| leaves < it.leaves) {
                best = Some(Remedy { fix: Fix::Nodes { count, like }, leaves });
            }
            if leaves == 0 {
                break;
            }
        }
        best
    }
}

/// Suggests lowering the replicas to the number that runs. This fix needs no simulation.
pub(super) fn fewer_replicas(service: &PlannedService) -> Option<Remedy> {
    let is_own = service.key.is_some() && matches!(service.spec.mode, Mode::Replicated(_));
    let now = service.wanted();
    let most = service.running() as u64;
    let fix = Fix::Replicas { now, most };
    (is_own && (1..now).contains(&most)).then_some(Remedy { fix, leaves: 0 })
}

/// Returns the largest multiple of `step` below `now` that `fits`, or `None` if even one step does
/// not. The binary search assumes that if an amount fits, every smaller one does.
pub(super) fn largest_fitting(now: i64, step: i64, fits: impl Fn(i64) -> bool) -> Option<i64> {
    // Both count steps: `low` fits, and `high` is too much.
    let mut low = 1;
    let mut high = now / step + i64::from(now % step > 0);
    if high <= low || !fits(low * step) {
        return None;
    }

    while low + 1 < high {
        let middle = low + (high - low) / 2;
        if fits(middle * step) { low = middle } else { high = middle }
    }
    Some(low * step)
}

/// Returns the nodes that reject the task only for reasons that match the predicate.
fn nodes_that_lack(reasons: &[Reason], is: impl Fn(&UnmetNodeRequirement) -> bool) -> Vec<u32> {
    let only = |reason: &&Reason| {
        let mut lacks = reason.refusals.iter().flat_map(|refusal| &refusal.lacks).peekable();
        lacks.peek().is_some() && lacks.all(&is)
    };
    reasons.iter().filter(only).flat_map(|it| it.nodes.iter().copied()).collect()
}

/// Returns the label that satisfies a `node.labels.NAME == value` constraint.
fn label(text: &str) -> Option<(String, String)> {
    let it = constraint::read(text).ok().filter(|it| it.operator == Operator::Equal)?;
    match it.key {
        Key::NodeLabel(name) => Some((name, it.value.text)),
        _ => None,
    }
}

/// Returns the one of `nodes` with the most memory, and then the most CPUs. The first wins a tie.
pub(super) fn largest_node(cluster: &Cluster, nodes: impl Iterator<Item = u32>) -> Option<u32> {
    let amount = |known: &Option<Spanned<i64>>| known.as_ref().map_or(i64::MAX, |it| it.value);
    nodes.max_by_key(|&index| {
        let node = &cluster.nodes[index as usize];
        (amount(&node.memory_bytes), amount(&node.nano_cpus), std::cmp::Reverse(index))
    })
}

/// Returns a copy of `node` that is named `new-<number>`.
pub(super) fn copy_of_node(node: &Named<Node>, number: usize) -> Named<Node> {
    let name = Spanned::new(format!("new-{number}"), ValueLocation::default());
    let value = Node {
        id: name.clone(),
        hostname: name.clone(),
        address: Spanned::default(),
        ..node.value.clone()
    };
    Named { name, value }
}

/// Whether a service could run on a new node like this one, as far as the scheduler cannot tell. It neither compares CPU
/// limits with the size of a node, nor sees the constraint `node.hostname == ${DB_NODE}`.
pub(super) fn can_use_copy_of(node: &Node, spec: &ServiceSpec, conditions: TaskConditions) -> bool {
    let is_too_small = node.nano_cpus.as_ref().is_some_and(|it| has_too_few_cpus(it.value, spec));
    let unknown = conditions.facts.of(spec).unknown.as_ref();
    !is_too_small && !unknown.is_some_and(ServiceUnknowns::names_one_node)
}

#[cfg(test)]
mod tests {
    use super::largest_fitting;

    #[test]
    fn the_last_step_below_the_present_amount_is_tried() {
        assert_eq!(largest_fitting(35, 10, |it| it <= 32), Some(30));
        assert_eq!(largest_fitting(15, 10, |it| it <= 12), Some(10));
        assert_eq!(largest_fitting(30, 10, |it| it <= 29), Some(20));
        assert_eq!(largest_fitting(10, 10, |it| it <= 9), None);
    }
}

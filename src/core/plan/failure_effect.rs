//! What the loss of nodes means for the services of a swarm and their clients.
//!
//! A [`Failure`] has the fate of each task. [`FailureModel`] adds who needs which service, and which placements are only
//! a guess. The table of nodes, `--down`, `--drain`, `--maintenance`, `survive` and the page all read it.

use std::collections::{BTreeMap, BTreeSet};

use rustc_hash::FxHashSet;

use crate::cluster::TaskState;
use crate::cluster::running::shortfall::{constraints, matches};
use crate::plan::needs::{self, KnownLinks, Links};
use crate::plan::{
    Breach, DisplacedTask, Failure, Hit, Lost, Outcome, Plan, PlannedService, reserves,
};
use crate::scheduler::is_restarted;
use crate::shared::Shared;
use crate::swarm::local_data::node_local_storage;

/// What a failure does to one service, from the worst to the mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Outage {
    WithoutData,
    /// It leaves a directory behind, which might be on shared storage.
    WithoutHostPath,
    NotRestarted,
    UntilNodeReturns,
    /// No task runs until Swarm has replaced them.
    UntilReplaced,
    /// Some tasks keep running, but the lost ones find no node.
    FewerTasks,
}

impl Outage {
    /// Returns the worst thing that a loss of nodes does to one service, or `None` if that counts as no outage.
    ///
    /// `hit` has the service's numbers of running tasks: `before` the loss, `at_once` when it happens, and `after`
    /// Swarm has replaced what it can.
    fn of(plan: &Plan, failure: &Failure, hit: &Hit) -> Option<Self> {
        let mode = &plan.services[hit.service].spec.mode;
        let moves = failure.moves_of(hit.service);
        Some(match hit.after {
            // A job is meant to end, so it has no downtime.
            _ if mode.is_job() => return None,
            // A replacement starts without the data in a named volume or a bind mount of the lost node.
            _ if moves.iter().any(|it| plan.starts_with_empty_volume(it)) => Self::WithoutData,
            _ if moves.iter().any(DisplacedTask::leaves_data) => Self::WithoutHostPath,
            // The service stays down, because its restart policy allows no replacement, or none can be scheduled.
            0 if moves.iter().any(|it| it.outcome == Outcome::NotRestarted) => Self::NotRestarted,
            0 => Self::UntilNodeReturns,
            // All its tasks were on the lost nodes, but replacements start.
            _ if hit.at_once == 0 => Self::UntilReplaced,
            // Fewer tasks run than before. That says nothing about the service if the managers have lost their quorum
            // and replace no task at all. A global service is expected to lose its task with the node.
            after if after < hit.before && failure.has_quorum && !mode.is_per_node() => {
                Self::FewerTasks
            }
            _ => return None,
        })
    }
}

impl DisplacedTask {
    /// Whether it is replaced on a node that lacks its data.
    pub fn leaves_data(&self) -> bool {
        matches!(self.outcome, Outcome::To(_)) && !self.left_behind.is_empty()
    }
}

/// A service whose tasks are all on one node, which the plan has chosen among several.
#[derive(Clone, Debug)]
pub struct GuessedPlacement {
    /// The sorted nodes on which it can be.
    nodes: Vec<u32>,
    pub has_data: bool,
    /// Whether Swarm would not replace it: because of its restart policy, or of a constraint with an unknown value.
    pub stays_down: bool,
}

impl GuessedPlacement {
    /// Describes a service that runs on one node, if the plan could only guess which. The loss of any of its possible
    /// nodes might then hit it. Only single replicas and services pinned by an unknown value are considered.
    fn of(service: &PlannedService, plan: &Plan) -> Option<Self> {
        let candidates = &service.why.as_ref()?.candidates;
        let assumed = &plan.facts.of(service.spec).assumed_constraints;
        // Two cases are considered. A constraint such as `node.hostname == ${DB_NODE}` pins all tasks to one node, and
        // the simulation has assumed its value. Or the service has a single replica.
        let is_pinned = !assumed.is_empty() && candidates.len() == 1;
        let is_single = service.wanted() == 1 && !service.spec.mode.is_per_node();
        if !(is_single || is_pinned) {
            return None;
        }
        // A service that doesn't run has no task to lose. Assume the same for one that ends, as a migration does.
        if service.running() == 0 || service.one_shot(&plan.services).is_some() {
            return None;
        }

        let mut nodes = if assumed.is_empty() {
            candidates.clone()
        } else {
            nodes_for_any_value(service, assumed, plan)
        };
        nodes.retain(|node| is_large_enough(*node, service, plan));
        nodes.sort_unstable();
        // Swarm can't move a pinned service, and doesn't replace a task with `condition: none`.
        let stays_down = is_pinned || !is_restarted(service.spec, TaskState::Running);
        let has_data =
            !node_local_storage(service.spec, &plan.cluster.facts.shared_paths).is_empty();
        (nodes.len() > 1).then_some(Self { nodes, has_data, stays_down })
    }

    /// Whether the service would not recover from the loss of its real node.
    pub fn is_at_risk(&self) -> bool {
        self.has_data || self.stays_down
    }
}

/// Returns the CPUs, the memory and the number of generic resources that each task of a service reserves.
fn reservations(service: &PlannedService) -> [i64; 3] {
    let reserved =
        service.spec.task_template.resources.as_ref().and_then(|it| it.reservations.as_ref());
    reserved.map_or([0; 3], |it| [it.nano_cpus, it.memory_bytes, it.generic_resources.len() as i64])
}

/// Whether a task of the service would fit on a node that runs nothing else.
fn is_large_enough(node: u32, service: &PlannedService, plan: &Plan) -> bool {
    let [cpus, memory, _] = reservations(service);
    let load = &plan.loads[node as usize];
    load.cpus.total.is_none_or(|it| it >= cpus) && load.memory.total.is_none_or(|it| it >= memory)
}

/// Whether one of the `rivals` may be to blame that a task of `service` finds no room after a `failure`. A report about
/// the rivals then mentions that service too. All are indexes into the plan's services.
fn is_crowded_out(service: usize, rivals: &[usize], plan: &Plan, failure: &Failure) -> bool {
    let lacks_resources =
        || failure.moves_of(service).iter().any(|it| it.outcome.lacks_resources());
    if rivals.is_empty() || !lacks_resources() {
        return false;
    }

    let waiting = &plan.services[service];
    let could_use = |node: u32| {
        !failure.nodes.contains(&node)
            && is_large_enough(node, waiting, plan)
            && matches(&plan.cluster.nodes[node as usize], constraints(waiting.spec))
    };
    rivals.iter().any(|&index| {
        let rival = &plan.services[index];
        let mut amounts = reservations(rival).into_iter().zip(reservations(waiting));
        let new_nodes = failure.moves_of(index).iter().filter_map(|it| match it.outcome {
            Outcome::To(node) => Some(node),
            _ => None,
        });
        // The rival must reserve the same kind of resource, such as memory, on a node that the waiting task could use.
        amounts.any(|(held, needed)| held > 0 && needed > 0)
            && rival.tasks.iter().filter_map(|it| it.node).chain(new_nodes).any(could_use)
    })
}

/// Returns the nodes that a service can run on if its `assumed` constraints get other values.
fn nodes_for_any_value(service: &PlannedService, assumed: &[String], plan: &Plan) -> Vec<u32> {
    let known: Vec<_> =
        constraints(service.spec).iter().filter(|it| !assumed.contains(it)).cloned().collect();
    let labels =
        || assumed.iter().filter_map(|it| it.strip_prefix("node.labels.")?.split(' ').next());
    let nodes = (0..).zip(&plan.cluster.nodes);
    let eligible = nodes.filter(|(_, node)| {
        node.is_ready() && matches(node, &known) && labels().all(|it| node.labels.contains_key(it))
    });
    eligible.map(|(index, _)| index).collect()
}

/// The effect of one failure. Services are indexes into those of the plan.
#[derive(Clone, Debug, Default)]
pub struct FailureEffect<'m> {
    pub outages: BTreeMap<usize, Outage>,
    /// The proxies that stop, if some service has no other.
    pub stopped_proxies: BTreeSet<usize>,
    /// Whether every route goes through those proxies.
    pub stops_all_routes: bool,
    /// The ports in host mode that stop answering on the lost nodes, by service.
    pub closed_ports: BTreeMap<usize, BTreeSet<u32>>,
    /// The services that the plan has elsewhere, but that might be on the lost nodes.
    pub possible: BTreeMap<usize, &'m GuessedPlacement>,
    /// Whether a service stops that the selected stacks do not need.
    pub stops_unrelated: bool,
}

impl FailureEffect<'_> {
    /// Returns the services that have no task once Swarm has replaced what it can.
    pub fn staying_down(&self) -> Vec<usize> {
        let is_lasting =
            |it: &Outage| matches!(it, Outage::NotRestarted | Outage::UntilNodeReturns);
        self.outages.iter().filter(|(_, it)| is_lasting(it)).map(|(service, _)| *service).collect()
    }
}

/// What all failures of one swarm have in common.
#[derive(Clone, Debug, Default)]
pub struct FailureModel {
    /// One for each service of the plan.
    links: Shared<Vec<Links>>,
    guessed: BTreeMap<usize, GuessedPlacement>,
    /// The services whose tasks neither the inventory nor the swarm lists.
    unlisted: BTreeSet<usize>,
    /// The services that are not selected, and that no selected one needs.
    unrelated: BTreeSet<usize>,
    /// The failures that stop one of those.
    stopping_unrelated: BTreeSet<Lost>,
}

impl FailureModel {
    /// Takes the plan of a whole swarm, before it is narrowed to some stacks.
    pub fn new(plan: &Plan, links: &KnownLinks) -> Self {
        let listed: FxHashSet<_> =
            plan.cluster.tasks.iter().flatten().map(|it| it.service.value.as_str()).collect();
        let unlisted = plan.services.iter().enumerate().filter(|(_, it)| !listed.contains(it.name));
        let guessed = unlisted
            .clone()
            .filter_map(|(index, it)| Some((index, GuessedPlacement::of(it, plan)?)));
        Self {
            links: needs::links(&plan.services, links).into(),
            unlisted: unlisted.map(|(index, _)| index).collect(),
            guessed: guessed.collect(),
            ..Self::default()
        }
    }

    /// Narrows the simulated node failures of a plan to what concerns the services with these full `names`, for a
    /// report about only some stacks of a swarm. The services that they need, such as a database, concern them too.
    pub fn select(&mut self, plan: &mut Plan, names: &FxHashSet<&str>) {
        let selected: BTreeSet<_> =
            (0..plan.services.len()).filter(|it| names.contains(plan.services[*it].name)).collect();
        let concerned = self.with_needs(&selected);
        self.unrelated = (0..plan.services.len()).filter(|it| !concerned.contains(it)).collect();
        self.guessed.retain(|it, _| concerned.contains(it));

        // Take the failures out, so that they can be edited while the rest of the plan is read.
        let mut failures = std::mem::take(&mut plan.failures);
        let mut what_if = plan.what_if.take();
        // A selected service with reservations can take the room that the replacement of another's task needs.
        let rivals: Vec<_> =
            selected.iter().copied().filter(|it| reserves(plan.services[*it].spec)).collect();
        for failure in failures.iter_mut().chain(&mut what_if) {
            // A hit is a service that has tasks on the lost nodes. With merely fewer tasks, it keeps serving.
            let stops = |hit: &Hit| {
                Outage::of(plan, failure, hit).is_some_and(|it| it != Outage::FewerTasks)
            };
            let is_needed_and_unreachable = |hit: &Hit| {
                concerned.contains(&hit.service)
                    && (stops(hit) || has_only_closed_ports(plan, failure, hit))
            };
            // Another service is shown only if a selected one may take its room, or needs it and can't reach it.
            let (kept, omitted): (Vec<&Hit>, Vec<&Hit>) = failure.hits.iter().partition(|&hit| {
                selected.contains(&hit.service)
                    || is_crowded_out(hit.service, &rivals, plan, failure)
                    || is_needed_and_unreachable(hit)
            });

            // Remember if an omitted service stops or loses a host port, so that the failure doesn't look harmless.
            let has_host_ports = |hit: &Hit| !host_ports(&plan.services[hit.service]).is_empty();
            if omitted.into_iter().any(|hit| stops(hit) || has_host_ports(hit)) {
                self.stopping_unrelated.insert(failure.lost.clone());
            }

            let shown: FxHashSet<usize> = kept.iter().map(|it| it.service).collect();
            failure.moves.retain(|it| shown.contains(&it.service));
            failure.hits.retain(|it| shown.contains(&it.service));
        }

        // A failure that only harms omitted services doesn't violate the `survive` setting of this report.
        plan.breaches.retain(
            |it| !matches!(it, Breach::Failure { failure, .. } if failures[*failure].is_survived()),
        );
        plan.failures = failures;
        plan.what_if = what_if;
    }

    /// Returns these services with their proxies, what their routes need, and all that they call, also through others. A
    /// proxy keeps its routes without what it calls itself, such as the Docker API.
    pub fn with_needs(&self, services: &BTreeSet<usize>) -> BTreeSet<usize> {
        let direct =
            services.iter().flat_map(|it| self.callees_of(*it)).chain(services.iter().copied());
        let mut needed = self.reachable(direct.collect(), |it| it.callees.iter());
        // One proxy can be behind another.
        needed.extend(self.reachable(services.clone(), |it| it.proxies.iter()));
        needed
    }

    /// Returns the `found` services, and all that one kind of link leads to from them.
    fn reachable<'m, I: Iterator<Item = &'m usize>>(
        &'m self,
        mut found: BTreeSet<usize>,
        follow: impl Fn(&'m Links) -> I,
    ) -> BTreeSet<usize> {
        let mut open: Vec<_> = found.iter().copied().collect();
        while let Some(service) = open.pop() {
            let next = self.links.get(service).into_iter().flat_map(&follow);
            open.extend(next.filter(|it| found.insert(**it)));
        }
        found
    }

    /// Returns the services that a service calls itself, or that its routes need.
    pub fn callees_of(&self, service: usize) -> impl Iterator<Item = usize> {
        self.links
            .get(service)
            .into_iter()
            .flat_map(|it| it.callees.union(&it.route_needs))
            .copied()
    }

    /// Returns the services that call a service themselves, or whose routes need it.
    pub fn callers_of(&self, service: usize) -> impl Iterator<Item = usize> {
        self.links.get(service).into_iter().flat_map(|it| &it.callers).copied()
    }

    /// Returns the proxies that can forward the routes of a service.
    pub fn proxies_of(&self, service: usize) -> &[usize] {
        self.links.get(service).map_or(&[], |it| &it.proxies)
    }

    /// Returns the facts about a service whose node is only the plan's choice.
    pub fn guessed(&self, service: usize) -> Option<&GuessedPlacement> {
        self.guessed.get(&service)
    }

    /// Whether the nodes of a service come from the simulation, and not from a list of its real tasks.
    pub fn has_assumed_nodes(&self, service: usize) -> bool {
        self.unlisted.contains(&service)
    }

    /// Returns what a loss of nodes means for clients, such as which services stop, which host ports close, and which
    /// reverse proxies go down. `failure` is one of the plan's failures, its `what_if`, or a step of its maintenance.
    pub fn effect(&self, plan: &Plan, failure: &Failure) -> FailureEffect<'_> {
        let mut effect = FailureEffect {
            stops_unrelated: self.stopping_unrelated.contains(&failure.lost),
            ..FailureEffect::default()
        };
        // A hit is a service that has tasks on the lost nodes.
        for hit in &failure.hits {
            effect.outages.extend(Outage::of(plan, failure, hit).map(|it| (hit.service, it)));
            let ports = host_ports(&plan.services[hit.service]);
            effect.closed_ports.extend((!ports.is_empty()).then_some((hit.service, ports)));
        }

        // A service behind proxies is cut off if the loss takes every task of all of them. `unrelated` services are
        // those that the stacks of the report neither have nor need.
        let is_down = |service: &usize| failure.hit_of(*service).is_some_and(|it| it.at_once == 0);
        let routed = self
            .links
            .iter()
            .enumerate()
            .filter(|(index, it)| !it.proxies.is_empty() && !self.unrelated.contains(index));
        let (cut_off, reachable): (Vec<_>, Vec<_>) =
            routed.map(|(_, it)| &it.proxies).partition(|it| it.iter().all(is_down));
        effect.stops_all_routes = !cut_off.is_empty() && reachable.is_empty();
        effect.stopped_proxies = cut_off.into_iter().flatten().copied().collect();

        // If the plan has only guessed the node of a service, it may really be on a lost one.
        for (service, guessed) in &self.guessed {
            if failure.hit_of(*service).is_none()
                && failure.nodes.iter().any(|it| guessed.nodes.binary_search(it).is_ok())
            {
                effect.possible.insert(*service, guessed);
            }
        }
        effect
    }

    /// Returns the services that would not recover from `--down` or `--drain` if they were on those nodes, as they can be.
    pub fn possible_losses(&self, plan: &Plan) -> Vec<usize> {
        let possible = plan.what_if.iter().flat_map(|it| self.effect(plan, it).possible);
        possible.filter(|(_, it)| it.is_at_risk()).map(|(service, _)| service).collect()
    }
}

/// Whether a service loses a port in host mode, and leaves no task pending.
fn has_only_closed_ports(plan: &Plan, failure: &Failure, hit: &Hit) -> bool {
    !host_ports(&plan.services[hit.service]).is_empty()
        && !failure
            .moves_of(hit.service)
            .iter()
            .any(|it| matches!(it.outcome, Outcome::Pending(..)))
}

/// Returns the ports that a service publishes in host mode.
pub fn host_ports(service: &PlannedService) -> BTreeSet<u32> {
    let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    ports
        .filter(|it| !it.is_ingress() && it.published_port > 0)
        .map(|it| it.published_port)
        .collect()
}

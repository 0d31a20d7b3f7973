//! Simulates the deploys of some stacks on their nodes. Each part is computed once, when it is first read.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::{Arc, OnceLock};

use rustc_hash::FxHashSet;
use self_cell::self_cell;
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{
    self, Assumptions, DeployedStacks, FrozenPlan, Plan, Policy, Progress, Survive, WhatIf,
};
use swarm_plan_core::rollout::{DeadEnd, DeadEndKind};
use swarm_plan_core::scheduler::{self, PlacementSearch, Schedule, TaskDisposition};
use swarm_plan_core::swarm::facts::SpecFacts;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};
use swarm_plan_core::value::inventory_facts::InventoryFacts;

use crate::analysis::assumed_constraints;
use crate::analysis::removed_services;
use crate::analysis::swarm::SwarmMember;
use crate::analysis::swarm::links::{self, StackLinks};

/// A stack in a simulation.
#[derive(Clone, Debug)]
pub(super) struct SimulatedStack {
    pub member: Arc<SwarmMember>,
    /// Whether it includes the services whose unknown values decide how much room they take.
    pub includes_unknown_sizes: bool,
    /// Whether its rows are read. Otherwise it only takes room, and its updates are not simulated.
    pub is_shown: bool,
    /// Only stacks with the same number are known to be deployed in the order of their parts.
    pub sequence: usize,
}

impl SimulatedStack {
    /// Whether both stacks ask the same of the scheduler, as they do if only a variable of a container differs.
    fn is_scheduled_like(&self, other: &Self) -> bool {
        let (own, theirs) = (&self.member, &other.member);
        let has_same_demands = || {
            own.uncertain == theirs.uncertain
                && own.removed == theirs.removed
                && own.specs.networks == theirs.specs.networks
                && own.specs.external_networks == theirs.specs.external_networks
                && scheduled_parts(&own.specs).eq(scheduled_parts(&theirs.specs))
        };
        self.includes_unknown_sizes == other.includes_unknown_sizes
            && self.sequence == other.sequence
            && (Arc::ptr_eq(own, theirs) || has_same_demands())
    }
}

/// Returns each service as the scheduler sees it, and whether it is scaled up after the deploy. Of a container, only
/// the mounts matter.
fn scheduled_parts(specs: &Specs) -> impl Iterator<Item = (ServiceSpec, bool)> {
    specs.services.values().map(|spec| {
        let mut scheduled = spec.clone();
        let container = &mut scheduled.task_template.container_spec;
        container.mounts = std::mem::take(container).mounts;
        (scheduled, specs.facts.of(spec).is_scaled_up)
    })
}

/// The stacks and the nodes of a simulation.
struct Input {
    /// In the order of their deploys.
    parts: Vec<SimulatedStack>,
    /// The name of the only stack, or the number of the stacks.
    title: String,
    /// The swarm without the services that the deploys remove first.
    cluster: Cluster,
    /// The networks and the facts of all stacks, without their services.
    networks: Specs,
    /// The `survive` and `min-available` settings of all stacks.
    policy: Policy,
    options: OnceLock<scheduler::Options>,
    search: OnceLock<PlacementSearch>,
    /// The swarm after all deploys, if the schedule needs it.
    end: OnceLock<Cluster>,
    /// The swarm with the tasks of the brief plan.
    settled: OnceLock<Cluster>,
    /// The links in the files of the stacks that run, but are not deployed from those files.
    running_links: Vec<Arc<StackLinks>>,
}

self_cell!(
    struct OwnedSchedule {
        owner: Arc<Input>,
        #[covariant]
        dependent: Schedule,
    }
);

self_cell!(
    struct OwnedPlan {
        owner: Arc<Input>,
        #[not_covariant]
        dependent: FrozenPlan,
    }
);

/// The one simulation of a set of stacks. All rules and commands share it, so they agree on where tasks will run.
pub struct Simulation {
    input: Arc<Input>,
    schedule: OnceLock<OwnedSchedule>,
    final_schedule: OnceLock<OwnedSchedule>,
    addresses: OnceLock<plan::AddressUsage>,
    brief: OnceLock<OwnedPlan>,
    full: OnceLock<OwnedPlan>,
    /// Like `full`, with the times of `--assume`.
    timed: OnceLock<OwnedPlan>,
    /// One for each kind of [`plan::Shortage`].
    remedies: [OnceLock<OwnedPlan>; 3],
    ending: OnceLock<Ending>,
    failure_model: OnceLock<FailureModel>,
    excess: OnceLock<Option<String>>,
}

/// The facts that spare each stack of a sound swarm its own copy of the plan.
#[derive(Clone, Copy)]
pub(super) struct Ending {
    pub succeeds: bool,
    /// Whether tasks are replaced, and some task stays pending.
    has_stuck_update: bool,
    /// Whether running tasks are replaced or removed.
    stops_tasks: bool,
}

impl fmt::Debug for Simulation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Simulation").field(&self.input.title).finish()
    }
}

const NO_FAILURE: &WhatIf = &WhatIf::new(Vec::new(), Vec::new());

impl Simulation {
    /// Sets up the simulation of one swarm. `parts` are its stacks in the order of their deploys, and `before` is the
    /// swarm before the first.
    ///
    /// All stacks are scheduled together, because they compete for the same nodes. The simulation starts without the
    /// services that the deploys remove, and without the finished tasks of jobs that run again. Nothing is scheduled
    /// yet: each result is computed on first use.
    pub(super) fn new(
        parts: Vec<SimulatedStack>,
        before: &Cluster,
        running_links: &[Arc<StackLinks>],
    ) -> Self {
        let members = || parts.iter().map(|it| &it.member);
        let removed = members().flat_map(|it| &it.removed).cloned().collect();
        let jobs = members().flat_map(|it| &it.jobs).cloned().collect();
        let mut cluster = removed_services::without(before, &removed, &jobs).into_owned();
        // Facts such as the paths that all nodes share come from the inventories of all stacks, and replace those of
        // `before`.
        cluster.facts = joint_inventory(&parts);
        let networks = joint_networks(&parts);
        // Give constraints such as `node.hostname == ${DB_NODE}` the values with which the tasks fit best, so that a
        // wrong guess doesn't cause a shortage.
        let parts = assumed_constraints::with_values(parts, &cluster, |it| {
            shortage(it, &networks, &cluster)
        });
        let networks = networks.with_facts(joint_facts(&parts));

        let input = Arc::new(Input {
            title: title(parts.iter().map(|it| it.member.name.as_str())),
            cluster,
            networks,
            policy: joint_policy(&parts, before),
            parts,
            options: OnceLock::new(),
            search: OnceLock::new(),
            end: OnceLock::new(),
            settled: OnceLock::new(),
            running_links: running_links.to_vec(),
        });

        Self {
            input,
            schedule: OnceLock::new(),
            final_schedule: OnceLock::new(),
            addresses: OnceLock::new(),
            brief: OnceLock::new(),
            full: OnceLock::new(),
            timed: OnceLock::new(),
            remedies: Default::default(),
            ending: OnceLock::new(),
            failure_model: OnceLock::new(),
            excess: OnceLock::new(),
        }
    }

    /// Takes over the search of `other`, a simulation on the same nodes, if its result would be the same.
    ///
    /// Most fixes edit only a container, such as its variables or its health check. Searching the whole swarm again for
    /// each fixed stack would take quadratic time.
    pub(super) fn with_search_of(self, other: &Self) -> Self {
        let (parts, other_parts) = (&self.input.parts, &other.input.parts);
        // Over running tasks, an edited container starts an update, which needs room.
        let is_same = !self.cluster().has_tasks()
            && parts.len() == other_parts.len()
            && parts.iter().zip(other_parts).all(|(own, other)| own.is_scheduled_like(other));
        if is_same && other.excess().is_none() {
            self.input.search.get_or_init(|| other.search().clone());
        }
        self
    }

    /// The swarm without the services that the deploys remove first.
    pub fn cluster(&self) -> &Cluster {
        &self.input.cluster
    }

    /// The orders of the services that were tried. The schedule and the plans use the best one.
    pub fn search(&self) -> &PlacementSearch {
        self.input.search()
    }

    /// Where each task runs once the deploys and their updates have ended, and the room that is left then.
    pub fn final_schedule(&self) -> &Schedule<'_> {
        if !self.simulates_running_tasks() || !self.ending().stops_tasks {
            return self.schedule();
        }
        let schedule = || {
            OwnedSchedule::new(Arc::clone(&self.input), |input| {
                let settled = input.settled.get_or_init(|| self.brief_plan().settled_cluster());
                scheduler::schedule(&input.stacks().specs(), settled, input.options())
            })
        };
        self.final_schedule.get_or_init(schedule).borrow_dependent()
    }

    /// Whether tasks run before the deploys, and there are few enough for a plan.
    fn simulates_running_tasks(&self) -> bool {
        self.cluster().has_tasks() && self.excess().is_none()
    }

    /// The placement of the new tasks. Running tasks keep their nodes unless an update is stuck, even if the deploy
    /// replaces them. [`Self::final_schedule`] has their new nodes.
    pub fn schedule(&self) -> &Schedule<'_> {
        let schedule = || OwnedSchedule::new(Arc::clone(&self.input), |input| self.place(input));
        self.schedule.get_or_init(schedule).borrow_dependent()
    }

    /// Assigns the tasks of all stacks to nodes. Running tasks keep theirs, unless an update gets stuck: the result
    /// then shows the swarm as the deploys leave it, with the tasks that stay pending.
    fn place<'a>(&self, input: &'a Input) -> Schedule<'a> {
        // One pass of the scheduler keeps the running tasks, so it misses an update that gets stuck.
        let is_stuck = self.simulates_running_tasks() && self.ending().has_stuck_update;

        let stacks = input.stacks();
        let options = input.options();
        let one_pass = stacks.schedule(input.search(), &input.cluster, options);
        // Computing the final swarm is slow, and needless if the pending tasks are all in stacks that are not reported.
        if !is_stuck || self.only_other_stacks_wait(&one_pass) {
            return one_pass;
        }

        // Schedule again, on the swarm as it is after all deploys.
        let end = input.end.get_or_init(|| self.result(&[]));
        let mut schedule = scheduler::schedule(&stacks.specs(), end, options);

        // That swarm has one spec for each service, but the tasks of a stuck update have two. So where the simulated
        // update lacks more tasks than the schedule, its result is taken.
        for (scheduled, planned) in schedule.services.iter_mut().zip(self.brief_plan().services) {
            if scheduled.name == planned.name && planned.missing() > scheduled.pending() {
                scheduled.tasks = planned.tasks;
                scheduled.message = planned.message;
            }
        }
        schedule
    }

    /// Whether the deploys end with the same pending tasks as `one_pass`, all in stacks that are not
    /// shown. No finding describes those tasks, so the slow computation of the final swarm can be skipped.
    fn only_other_stacks_wait(&self, one_pass: &Schedule) -> bool {
        let shown = self.input.shown_services();
        one_pass.services.iter().zip(self.brief_plan().services).all(|(scheduled, planned)| {
            scheduled.name == planned.name
                && scheduled.pending() == planned.waiting()
                && (planned.waiting() == 0 || !shown.contains(planned.name))
        })
    }

    /// How the deploys of all stacks end.
    pub(super) fn ending(&self) -> Ending {
        *self.ending.get_or_init(|| {
            let plan = self.brief_plan();
            let has_pending = plan.services.iter().any(|it| it.waiting() > 0);
            let mut tasks = plan.services.iter().flat_map(|it| &it.tasks);
            Ending {
                succeeds: plan.succeeds(),
                stops_tasks: !plan.updates.is_empty()
                    || tasks.any(|it| it.fate == TaskDisposition::Removed),
                has_stuck_update: has_pending && !plan.updates.is_empty(),
            }
        })
    }

    /// The addresses that the scheduled tasks use.
    pub(super) fn addresses(&self) -> &plan::AddressUsage {
        self.addresses.get_or_init(|| plan::AddressUsage::of(self.schedule()))
    }

    /// The placement, and the updates that the deploys themselves make.
    pub(super) fn brief_plan(&self) -> Plan<'_> {
        let plan = || {
            OwnedPlan::new(Arc::clone(&self.input), |input| {
                let request = input.request(NO_FAILURE, Assumptions::default());
                plan::brief(&request, &input.stacks(), input.search()).freeze()
            })
        };
        self.brief.get_or_init(plan).with_dependent(|_, plan| plan.thaw())
    }

    /// The links between the services of its whole `plan`.
    pub(super) fn failure_model(&self, plan: &Plan) -> &FailureModel {
        self.failure_model.get_or_init(|| {
            let deployed = self.input.parts.iter().filter_map(|it| it.member.links.as_ref());
            FailureModel::new(plan, &links::of_swarm(plan, deployed, &self.input.running_links))
        })
    }

    /// Returns its whole `plan` as it is after `--down` or `--drain`, with the updates of the `shown` services.
    pub(super) fn after_loss<'a>(
        &self,
        plan: &Plan<'a>,
        shown: &FxHashSet<&str>,
    ) -> Option<Plan<'a>> {
        let request = self.input.request(NO_FAILURE, plan.assumptions);
        let is_shown = |name: &str| shown.contains(name);
        let mut after = plan::after_loss(plan, &request, &self.input.stacks(), &is_shown)?;
        after.keep(shown);
        Some(after)
    }

    /// The whole plan, with the usual times.
    pub(super) fn plan(&self) -> Plan<'_> {
        self.shared_plan(Assumptions::default(), |_| true)
    }

    /// Returns a plan that also has the remedies for tasks that find no node, so that a finding can suggest one that
    /// was tried. `shortage` says when they find none: after the deploy, during a `start-first` update, or in an
    /// unlucky order. Returns `None` if the swarm is too large to try any remedy.
    pub(super) fn remedies(&self, shortage: plan::Shortage) -> Option<Plan<'_>> {
        /// The most nodes and tasks together. Each remedy that is tried places all tasks again.
        const MAX_SIZE: usize = 2_000;

        let tasks: usize = self.schedule().services.iter().map(|it| it.tasks.len()).sum();
        if tasks + self.cluster().nodes.len() > MAX_SIZE {
            return None;
        }

        let build_plan = || {
            OwnedPlan::new(Arc::clone(&self.input), |input| {
                let shown = input.shown_services();
                let request = input.request(NO_FAILURE, Assumptions::default());
                let is_shown = |name: &str| shown.contains(name);
                plan::with_remedies(&request, &input.stacks(), input.search(), shortage, &is_shown)
                    .freeze()
            })
        };
        // One plan is cached for each kind of shortage. A plan borrows from its input, so `OwnedPlan` holds both.
        Some(
            self.remedies[shortage as usize]
                .get_or_init(build_plan)
                .with_dependent(|_, plan| plan.thaw()),
        )
    }

    /// Returns why the update that the deploy starts for a service waits forever, although all its old tasks run.
    pub(super) fn stuck_update(&self, service: &str) -> Option<DeadEnd> {
        if !self.simulates_running_tasks() || self.ending().succeeds {
            return None;
        }

        let plan = self.brief_plan();
        let index = plan.place_of(service).filter(|it| plan.services[*it].missing() == 0)?;
        let update = plan.update_of(index).filter(|it| it.never_ends())?;
        update.dead_ends.iter().find(|it| it.kind != DeadEndKind::Overlap).cloned()
    }

    /// The whole plan, with the times and the failure that the user names.
    pub(super) fn plan_with<'a>(
        &'a self,
        what_if: &'a WhatIf,
        assumptions: Assumptions,
        watch: &dyn Fn(Progress),
    ) -> Plan<'a> {
        self.input.plan(what_if, assumptions, watch)
    }

    /// Returns the plan of the whole swarm, which is cached so that all its stacks share one simulation. `assumptions`
    /// are the durations that the files don't give, such as that of pulling an image.
    ///
    /// The result may lack the updates of the services that are not `wanted`, which saves copying them.
    pub(super) fn shared_plan(
        &self,
        assumptions: Assumptions,
        wanted: impl Fn(&plan::PlannedService) -> bool,
    ) -> Plan<'_> {
        let cache = if assumptions == Assumptions::default() { &self.full } else { &self.timed };
        let plan = || {
            OwnedPlan::new(Arc::clone(&self.input), |input| {
                input.plan(NO_FAILURE, assumptions, &|_| {}).freeze()
            })
        };

        // The cache for custom durations keeps only the plan for the first that were asked for. Others need a new
        // simulation.
        let plan =
            cache.get_or_init(plan).with_dependent(|_, plan| plan.thaw_with_updates_of(wanted));
        if plan.assumptions == assumptions {
            plan
        } else {
            self.plan_with(NO_FAILURE, assumptions, &|_| {})
        }
    }

    /// The swarm after all deploys. If possible, it has room for the `upcoming` services of a later deploy.
    pub(super) fn result(&self, upcoming: &[ServiceSpec]) -> Cluster {
        // Over running tasks, our search also uses the facts about the specs, and can give another order.
        let is_first_deploy = !self.input.cluster.has_tasks();
        plan::after_deploys(
            &self.input.stacks(),
            &self.input.networks,
            self.input.cluster.clone(),
            upcoming,
            self.input.search.get().filter(|_| is_first_deploy),
        )
    }

    /// The product of the nodes and the services, which a plan's cost grows with.
    pub(super) fn size(&self) -> usize {
        let services: usize =
            self.input.parts.iter().map(|it| it.member.specs.services.len()).sum();
        self.input.cluster.nodes.len().saturating_mul(services)
    }

    /// Returns a message if a plan would have too many tasks to fit in memory.
    pub fn excess(&self) -> Option<String> {
        let excess = || plan::too_many_tasks(self.input.stacks().specs(), &self.input.cluster);
        self.excess.get_or_init(excess).clone()
    }
}

impl Input {
    fn options(&self) -> &scheduler::Options {
        self.options.get_or_init(|| self.stacks().options(&self.networks, &self.cluster))
    }
    fn search(&self) -> &PlacementSearch {
        self.search.get_or_init(|| {
            log::debug!("searching for a placement of {} stacks", self.parts.len());
            self.stacks().search(&self.networks, &self.cluster)
        })
    }

    fn stacks(&self) -> DeployedStacks<'_> {
        deployed_stacks(&self.parts)
    }

    /// Returns the full names of the services whose rows are read.
    fn shown_services(&self) -> FxHashSet<&str> {
        self.parts.iter().filter(|it| it.is_shown).flat_map(|it| it.member.names()).collect()
    }

    fn request<'a>(&'a self, what_if: &'a WhatIf, assumptions: Assumptions) -> plan::Request<'a> {
        let Self { title, networks, cluster, policy, .. } = self;
        plan::Request { stack: title, specs: networks, cluster, policy, what_if, assumptions }
    }

    fn plan<'a>(
        &'a self,
        what_if: &'a WhatIf,
        assumptions: Assumptions,
        watch: &dyn Fn(Progress),
    ) -> Plan<'a> {
        let shown = self.shown_services();
        let request = self.request(what_if, assumptions);
        let stacks = self.stacks();
        plan::full(&request, &stacks, self.search(), &|name| shown.contains(name), watch)
    }
}

/// Returns the services that the scheduler has to place for each stack, in the order of the deploys.
fn deployed_stacks(parts: &[SimulatedStack]) -> DeployedStacks<'_> {
    // If several deploys add to one stack, the last one that has a service decides its spec. So go backwards, and keep
    // only the first service of each name.
    let mut names = FxHashSet::default();
    let stacks =
        parts.iter().rev().map(|SimulatedStack { member, includes_unknown_sizes, .. }| {
            // An `uncertain` service takes an unknown amount of room, as with reservations and `replicas: ${COUNT}`.
            // Some simulations leave it out, so that a guess cannot take room from others.
            let services = member
                .specs
                .services
                .iter()
                .filter(|(key, _)| *includes_unknown_sizes || !member.uncertain.contains(*key));
            let services = services.filter(|&(_, spec)| names.insert(&spec.name));
            services.map(|(key, spec)| (key.as_str(), spec)).collect()
        });

    let mut services: Vec<_> = stacks.collect();
    services.reverse();
    DeployedStacks { services, sequences: parts.iter().map(|it| it.sequence).collect() }
}

fn joint_facts(parts: &[SimulatedStack]) -> SpecFacts {
    let mut facts = SpecFacts::default();
    for part in parts {
        facts.extend(&part.member.specs.facts);
    }
    facts
}

fn joint_inventory(parts: &[SimulatedStack]) -> InventoryFacts {
    let mut facts = InventoryFacts::default();
    for part in parts {
        facts.extend(&part.member.inventory);
    }
    facts
}

/// Measures how badly the stacks fit on the nodes, as a pair in which lower is better: the number of tasks that stay
/// pending in the best order of the services, and whether another order is worse.
fn shortage(parts: &[SimulatedStack], networks: &Specs, cluster: &Cluster) -> (usize, bool) {
    let stacks = deployed_stacks(parts);
    // With too many tasks to simulate, no shortage is known.
    if plan::too_many_tasks(stacks.specs(), cluster).is_some() {
        return (0, false);
    }

    let networks = &networks.clone().with_facts(joint_facts(parts));
    let search = stacks.search(networks, cluster);
    let options = stacks.options(networks, cluster);
    let schedule = stacks.schedule(&search, cluster, &options);
    (
        schedule.services.iter().map(scheduler::Scheduled::pending).sum(),
        search.order_matters(&|_| true).is_some(),
    )
}

/// Returns the networks of all stacks. The first stack that declares a network creates it.
fn joint_networks(parts: &[SimulatedStack]) -> Specs {
    let mut all = Specs::default();
    for SimulatedStack { member, .. } in parts {
        for (name, network) in &member.specs.networks {
            all.networks.entry(name.clone()).or_insert_with(|| network.clone());
        }
        all.external_networks.extend(member.specs.external_networks.iter().cloned());
    }

    all.external_networks.retain(|name| !all.networks.contains_key(name));
    all.external_networks.sort();
    all.external_networks.dedup();
    all
}

/// Combines the availability requirements of all stacks, which are the `survive` and `min-available` settings, with the
/// full names of their services.
fn joint_policy(parts: &[SimulatedStack], cluster: &Cluster) -> Policy {
    let mut policy = Policy::default();
    for SimulatedStack { member, .. } in parts {
        for failure in member.survive.iter().filter_map(|it| Survive::read(it, cluster)) {
            if !policy.survive.contains(&failure) {
                policy.survive.push(failure);
            }
        }

        for (key, count) in &member.min_available {
            let name = member.specs.services.get(key).map_or(key, |spec| &spec.name);
            policy.min_available.insert(name.clone(), *count);
        }
    }
    policy
}

/// Returns the name of one stack, or the number of several.
pub fn title<'a>(names: impl Iterator<Item = &'a str>) -> String {
    let names: BTreeSet<&str> = names.collect();
    match names.first() {
        Some(only) if names.len() == 1 => (*only).to_owned(),
        _ => format!("{} stacks", names.len()),
    }
}

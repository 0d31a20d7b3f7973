//! The stacks of one swarm, in the order of their deploys, and the simulation that all commands read.
//!
//! Usually there is one simulation. There is a second one only if some stacks or services rest on a guess,
//! because these must not make the others fail. If the order of the deploys is unknown, another one deploys a stack after
//! all others, to see whether it still fits.
//!
//! Start at `SwarmMember`, which is what one stack brings to a `SwarmModel`. A stack reads the simulations through
//! its `StackInSwarm`. `earlier` builds the state of the swarm before a change.

pub mod earlier;
pub mod links;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, OnceLock, PoisonError, Weak};

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{self, Assumptions, Lost, Plan, Progress, WhatIf};
use swarm_plan_core::scheduler::Scheduled;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::{RefusingStep, Stack, StackProblem};
use swarm_plan_core::swarm::facts::JobRun;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::constraint::{self, Key, Operator};
use swarm_plan_core::value::inventory_facts::InventoryFacts;

use crate::analysis::problems::lacks_file_object;
use crate::analysis::removed_services::ServiceRemoval;
use crate::analysis::simulation::{SimulatedStack, Simulation};
use crate::analysis::swarm::links::StackLinks;
use crate::analysis::unparsed::UnparsedLines;
use crate::analysis::{PreparedDeploy, removed_services};
use crate::rules;

/// The services and requirements that a deploy adds to its swarm.
#[derive(Clone, Debug, Default)]
pub struct SwarmMember {
    /// Whether Docker refuses some of its services.
    pub has_refused_services: bool,
    /// Whether Docker refuses its files, before it changes anything.
    is_rejected: bool,
    pub name: String,
    /// Whether it is simulated on made-up nodes, whose labels prove nothing.
    pub has_assumed_nodes: bool,
    /// The specs as the manager stores them, without the services that Docker refuses for more
    /// than a missing secret or config.
    pub specs: Specs,
    /// The keys of the services whose unknown values decide how much room they take.
    pub(super) uncertain: BTreeSet<String>,
    /// The facts of the inventory that it was read with.
    pub inventory: InventoryFacts,
    /// Finding these takes time, and only the effect of a failure depends on them, so a check needs them only for `survive`.
    pub links: Option<Arc<StackLinks>>,
    /// The services that are removed before any is created.
    pub(super) removed: BTreeSet<String>,
    /// Which services of an earlier version would be among them.
    pub(super) clearance: ServiceRemoval,
    /// The jobs that run again.
    pub(super) jobs: BTreeSet<String>,
    /// The requirements of the settings.
    pub(super) survive: Vec<String>,
    pub(super) min_available: BTreeMap<String, u64>,
}

impl SwarmMember {
    /// Extracts what the simulation needs from a deploy that was prepared with these `sources`.
    ///
    /// Services that Docker refuses or that have unparsable lines are left out, because their specs are unreliable. One
    /// that only lacks a secret or config stays, since that does not affect where its tasks fit.
    pub fn of(prepared: &PreparedDeploy, sources: &Sources) -> Self {
        let PreparedDeploy { stack, context, .. } = prepared;
        let unparsed = UnparsedLines::new(stack, sources);

        // Leaving a service out causes no false error: what does not fit without it does not fit with it. `incomplete`
        // has the problems that unset variables cause.
        let problems = stack.problems.iter().chain(&stack.incomplete);
        let refused = problems.filter(|it| refuses_service(it, prepared));
        // This also counts a service that only lacks a secret or config, although that stays in the simulation. An
        // earlier stack may create the missing secret, and `stacks_to_reload` uses this flag to pick the stacks that
        // are loaded again with such objects present.
        let has_refused_services = refused.clone().next().is_some();
        let left_out = refused.filter(|it| !lacks_file_object(it));
        let left_out: FxHashSet<&str> = left_out.filter_map(|it| it.service.as_deref()).collect();

        let mut specs = prepared.stored_specs().clone();
        specs
            .services
            .retain(|key, _| !left_out.contains(key.as_str()) && !unparsed.affects_service(key));

        let policy = context.request.levels.policy();
        let mut member = Self {
            has_refused_services,
            is_rejected: prepared.refusal().is_some(),
            has_assumed_nodes: false,
            name: context.request.stack_name.to_owned(),
            uncertain: uncertain_services(stack, &specs),
            inventory: context.inventory_facts.clone(),
            links: context
                .must_survive_failures()
                .then(|| Arc::new(StackLinks::of(prepared, sources))),
            removed: prepared.removed.clone(),
            clearance: ServiceRemoval::of(context),
            jobs: removed_services::started_jobs(&specs, context),
            survive: policy.survive.iter().map(|it| it.value.clone()).collect(),
            min_available: policy.min_available.clone(),
            specs,
        };
        // Tell the plan whether the deploy starts each job, or its tasks stay as they are in the swarm.
        for spec in member.specs.services.values().filter(|it| it.mode.is_job()) {
            let run =
                if member.jobs.contains(&spec.name) { JobRun::OfDeploy } else { JobRun::Current };
            member.specs.facts.entry(spec).job_run = Some(run);
        }
        // The output of `docker node ls` has no labels or platforms to test constraints against.
        if member.inventory.reported.is_node_table {
            member.omit_untestable_placement();
        }
        member
    }

    /// Removes the platforms and the constraints that the table of `docker node ls` cannot test, since any node might
    /// meet them.
    fn omit_untestable_placement(&mut self) {
        for spec in self.specs.services.values_mut() {
            let Some(placement) = &mut spec.task_template.placement else { continue };
            placement.platforms.clear();
            let is_untestable = |text: &mut String| {
                constraint::read(text).is_ok_and(|it| self.inventory.omits(&it.key))
            };
            let omitted: Vec<_> = placement.constraints.extract_if(.., is_untestable).collect();
            let mut omitted = omitted.iter().filter_map(|it| constraint::read(it).ok());
            self.specs.facts.entry(spec).needs_unknown_label = omitted
                .any(|it| it.operator == Operator::Equal && !matches!(it.key, Key::Os | Key::Arch));
        }
    }

    fn is_like(&self, other: &Self) -> bool {
        (&self.specs.services, &self.uncertain, &self.removed)
            == (&other.specs.services, &other.uncertain, &other.removed)
            && self.links.iter().zip(&other.links).all(|(own, other)| own.has_hosts_of(other))
    }

    /// The full names of its services.
    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.specs.services.values().map(|it| it.name.as_str())
    }
}

/// Whether the simulation takes a problem as Docker's refusal of the service that it is in.
fn refuses_service(problem: &StackProblem, prepared: &PreparedDeploy) -> bool {
    let Some(refusal) = &problem.refusal else { return false };
    let Some(service) = &problem.service else { return false };

    // A comparison with an earlier state also shows what would run if the manager did not stop the deploy. That is only
    // safe for a service that reserves nothing, and so cannot use up the CPUs or memory that others need.
    let is_shown = prepared.context.running().is_some()
        && refusal.step == RefusingStep::Manager
        && prepared.specs.services.get(service).is_some_and(|it| !plan::reserves(it));
    !is_shown
}

/// Returns the keys of the services in `specs` whose unknown values decide how much room they take.
fn uncertain_services(stack: &Stack, specs: &Specs) -> BTreeSet<String> {
    let incomplete = stack.problems.iter().chain(&stack.incomplete).filter(|it| it.lacks_variable);
    let incomplete = incomplete.filter_map(|it| it.service.as_ref());
    let disturbing = stack.services.iter().filter(|it| rules::disturbs_others(it));

    let keys = disturbing.map(|it| &it.name.value).chain(incomplete);
    keys.filter(|it| specs.services.contains_key(*it)).cloned().collect()
}

/// The services of a stack that take part in a simulation.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SimulatedServices {
    All,
    /// Not those with `replicas: ${COUNT}` or the like, because a guessed size must not cause an error in another stack.
    OfKnownSize,
}

impl SimulatedServices {
    fn all_if(is_own_stack: bool) -> Self {
        if is_own_stack { Self::All } else { Self::OfKnownSize }
    }
}

/// A stack of a swarm, and how sure its place is.
#[derive(Clone, Debug)]
pub struct SwarmEntry {
    pub member: Arc<SwarmMember>,
    /// Whether there is more evidence for another stack of the repository that it is deployed.
    pub may_be_undeployed: bool,
    /// The run of a script or tool that deploys it. Only stacks of one run have a known order.
    pub run: Option<String>,
}

/// The stacks of one swarm on their nodes.
#[derive(Debug)]
pub struct SwarmModel {
    entries: Vec<SwarmEntry>,
    /// The swarm before the first deploy.
    before: Arc<Cluster>,
    /// The indexes of the stacks that are judged, if the others just take room.
    focus: Option<BTreeSet<usize>>,
    /// The links in the files of the stacks that run, but are not deployed from those files.
    running_links: Vec<Arc<StackLinks>>,
    past: earlier::SwarmBeforeChange,
    /// The simulation of all stacks.
    whole: OnceLock<Simulation>,
    /// The simulation without what rests on a guess, if there is such a thing.
    certain: OnceLock<Option<Simulation>>,
    /// The latest model in which one of the stacks has other files. A fixed stack is analyzed several times.
    latest_variant: Mutex<Option<StackInSwarm>>,
    /// The model of which this is such a variant.
    original: OnceLock<Weak<SwarmModel>>,
}

impl SwarmModel {
    /// Takes the stacks in the order of their deploys.
    pub fn new(
        entries: Vec<SwarmEntry>,
        before: Arc<Cluster>,
        running_links: Vec<Arc<StackLinks>>,
    ) -> Arc<Self> {
        Self::build(entries, before, None, running_links)
    }

    fn with_focus(
        entries: Vec<SwarmEntry>,
        before: Arc<Cluster>,
        focus: Option<BTreeSet<usize>>,
    ) -> Arc<Self> {
        Self::build(entries, before, focus, Vec::new())
    }

    /// Creates a model of the stacks in `entries`, which are deployed in this order to the swarm `before`. Its
    /// simulations only run when they are first needed.
    ///
    /// If `focus` is set, only the stacks with these indexes are judged. `running_links` has the hosts that are named
    /// in the files of stacks that already run.
    fn build(
        mut entries: Vec<SwarmEntry>,
        before: Arc<Cluster>,
        focus: Option<BTreeSet<usize>>,
        running_links: Vec<Arc<StackLinks>>,
    ) -> Arc<Self> {
        // `may_be_undeployed` keeps a doubtful stack apart from the others in the model, and a lone stack has none.
        if let [only] = &mut entries[..] {
            only.may_be_undeployed = false;
        }

        let past = earlier::SwarmBeforeChange::of_size(entries.len());
        Arc::new(Self {
            entries,
            before,
            focus,
            running_links,
            past,
            whole: OnceLock::new(),
            certain: OnceLock::new(),
            latest_variant: Mutex::default(),
            original: OnceLock::new(),
        })
    }

    /// Simulates the stacks with these indexes, each with these services.
    fn simulate(&self, parts: impl Iterator<Item = (usize, SimulatedServices)>) -> Simulation {
        // The stacks of one run share a sequence, which is numbered after the first of them.
        let mut first_of_run = BTreeMap::new();
        let parts = parts.map(|(at, services)| SimulatedStack {
            sequence: self.entries[at]
                .run
                .as_ref()
                .map_or(at, |run| *first_of_run.entry(run).or_insert(at)),
            member: Arc::clone(&self.entries[at].member),
            includes_unknown_sizes: services == SimulatedServices::All,
            is_shown: self.focus.as_ref().is_none_or(|it| it.contains(&at)),
        });
        Simulation::new(parts.collect(), &self.before, &self.running_links)
    }

    /// Lets a `simulation` of a variant reuse the search of its `counterpart` in the original model.
    fn sharing_search(
        &self,
        simulation: Simulation,
        counterpart: fn(&Self) -> &Simulation,
    ) -> Simulation {
        match self.original.get().and_then(Weak::upgrade) {
            Some(original) => simulation.with_search_of(counterpart(&original)),
            None => simulation,
        }
    }

    /// The indexes of the stacks with the best evidence that they are deployed.
    fn deployed(&self) -> impl Iterator<Item = usize> {
        (0..self.entries.len()).filter(|at| !self.entries[*at].may_be_undeployed)
    }

    /// The simulation of all stacks.
    pub fn whole(&self) -> &Simulation {
        let all = (0..self.entries.len()).map(|at| (at, SimulatedServices::All));
        self.whole.get_or_init(|| self.sharing_search(self.simulate(all), Self::whole))
    }

    /// The simulation of the stacks and services that rest on no guess.
    pub(super) fn certain(&self) -> &Simulation {
        let has_guess = || {
            self.entries.iter().any(|it| it.may_be_undeployed || !it.member.uncertain.is_empty())
        };
        let simulate =
            || self.simulate(self.deployed().map(|at| (at, SimulatedServices::OfKnownSize)));
        let certain = || has_guess().then(|| self.sharing_search(simulate(), Self::certain));
        self.certain.get_or_init(certain).as_ref().unwrap_or_else(|| self.whole())
    }

    /// Simulates all stacks of the swarm, and returns the part of the plan about those with the indexes `shown`.
    ///
    /// Some stacks may never be deployed, as when no script names them. If there are any and something fails, the swarm
    /// is simulated again without them and without the services of unknown size, so that the result can say whether the
    /// failure depends on a guess.
    pub fn plan<'a>(
        &'a self,
        shown: &[usize],
        question: PlanQuestion<'a>,
        watch: &dyn Fn(Progress),
    ) -> ShownPlan<'a> {
        let PlanQuestion { has_selected, what_if, assumptions, asks_for_room, judges_each_failure } =
            question;
        let names = shown.iter().flat_map(|at| self.entries[*at].member.names()).collect();
        let shown_part = |simulation: &'a Simulation| {
            let mut plan = simulation.plan_with(what_if, assumptions, watch);
            let after_loss =
                if asks_for_room { simulation.after_loss(&plan, &names) } else { None };
            let mut failures = simulation.failure_model(&plan).clone();
            // In a report about only some stacks, a node failure leaves out the services that don't concern them.
            if has_selected || shown.len() < self.entries.len() {
                failures.select(&mut plan, &names);
            }
            plan.keep(&names);
            ShownPlan {
                plan,
                after_loss,
                failures,
                is_certain: true,
                doubtful_losses: BTreeSet::new(),
            }
        };

        let whole = shown_part(self.whole());
        let has_doubtful_stack = self.entries.iter().any(|it| it.may_be_undeployed);
        // A node failure that the stacks don't survive only matters if the report has a verdict on it.
        let has_bad_failure =
            judges_each_failure && whole.plan.failures.iter().any(|it| !it.is_survived());
        if !has_doubtful_stack || (whole.plan.succeeds() && !has_bad_failure) {
            return whole;
        }

        // A failed deploy or a node failure is in doubt if it does no harm without the doubtful stacks.
        let certain = shown_part(self.certain()).plan;
        let works_without_them = certain.succeeds();
        let survived =
            certain.failures.into_iter().filter(|it| works_without_them && it.is_survived());
        ShownPlan {
            is_certain: whole.plan.succeeds() || !works_without_them,
            doubtful_losses: survived.map(|it| it.lost).collect(),
            ..whole
        }
    }
}

/// The options of `plan` that decide what is simulated.
#[derive(Clone, Copy)]
pub struct PlanQuestion<'a> {
    /// Whether the user has selected stacks. The failures then leave out the services that those do not need.
    pub has_selected: bool,
    pub what_if: &'a WhatIf,
    pub assumptions: Assumptions,
    /// Whether the report has capacities or updates, which need a second simulation after the loss of nodes.
    pub asks_for_room: bool,
    /// Whether the report has a verdict on each simulated failure, as a page does.
    pub judges_each_failure: bool,
}

/// The part of a swarm's plan that a report shows.
pub struct ShownPlan<'a> {
    pub plan: Plan<'a>,
    /// The swarm after `--down` or `--drain`, if the report asks for its room and it has a quorum.
    pub after_loss: Option<Plan<'a>>,
    pub failures: FailureModel,
    /// Whether its problems remain without the stacks that might not be deployed.
    pub is_certain: bool,
    /// The failures that cause no problem without those stacks. Empty unless there are any, and something fails.
    pub doubtful_losses: BTreeSet<Lost>,
}

/// A handle through which one stack reads the simulations of its swarm.
///
/// A [`SwarmMember`] has only the stack's own specs and requirements. This type points at that member within a
/// [`SwarmModel`]. If `shop` and `blog` run on the same nodes, their handles share one model, so the memory that
/// `shop` reserves is not available to `blog`.
#[derive(Clone, Debug)]
pub struct StackInSwarm {
    swarm: Arc<SwarmModel>,
    index: usize,
    /// The simulation of a stack that rests on a guess itself.
    own: Arc<OnceLock<Simulation>>,
    /// The simulation of only the stacks that one run deploys together with it.
    without_rivals: Arc<OnceLock<Simulation>>,
}

impl StackInSwarm {
    /// Takes the index of the stack among the entries of the swarm.
    pub fn new(swarm: &Arc<SwarmModel>, index: usize) -> Self {
        Self {
            swarm: Arc::clone(swarm),
            index,
            own: Arc::default(),
            without_rivals: Arc::default(),
        }
    }

    /// Returns a handle through which the stack `member` reads its simulations on the nodes of `cluster`.
    ///
    /// `known` is an existing handle for this stack, and `is_same_state` says whether it was made for `cluster`.
    /// Reusing it saves simulating the swarm again. If it was made for another state, or for a member that `is_like`
    /// rejects, as after a fix that changes a spec, only its other stacks are kept.
    pub(super) fn of(
        member: SwarmMember,
        cluster: &Cluster,
        known: Option<&Self>,
        is_same_state: bool,
    ) -> Self {
        let Some(known) = known.filter(|_| is_same_state) else {
            return Self::replacing(known, member, Arc::new(cluster.clone()));
        };
        if known.member().is_like(&member) {
            return known.clone();
        }

        // The files differ, so this needs a variant of the model. A fixed stack is analyzed several times, so the
        // latest variant is cached, and only dropped if it is for another stack or for other files.
        let mut latest = known.swarm.latest_variant.lock().unwrap_or_else(PoisonError::into_inner);
        latest.take_if(|it| it.index != known.index || !it.member().is_like(&member));
        let build = || {
            let variant = Self::replacing(Some(known), member, Arc::clone(&known.swarm.before));
            // This lets the variant reuse the original's search for a placement.
            variant.swarm.original.get_or_init(|| Arc::downgrade(&known.swarm));
            variant
        };
        latest.get_or_insert_with(build).clone()
    }

    /// Builds a model that has `member` in the place of `known`, and keeps the other stacks, if there are any.
    fn replacing(known: Option<&Self>, member: SwarmMember, before: Arc<Cluster>) -> Self {
        let (mut entries, index) = match known {
            Some(known) => (known.swarm.entries.clone(), known.index),
            None => (
                vec![SwarmEntry { member: Arc::default(), may_be_undeployed: false, run: None }],
                0,
            ),
        };
        entries[index].member = Arc::new(member);

        let running_links = known.map_or_default(|it| it.swarm.running_links.clone());
        Self::new(&SwarmModel::build(entries, before, Some([index].into()), running_links), index)
    }

    fn entry(&self) -> &SwarmEntry {
        &self.swarm.entries[self.index]
    }

    pub(super) fn member(&self) -> &SwarmMember {
        &self.entry().member
    }

    /// Whether Docker refuses the files of the stack, so that the simulation can lack its services.
    pub fn is_rejected(&self) -> bool {
        self.member().is_rejected
    }

    /// Returns the simulation by which this stack is judged. It has the stack's own services of unknown size, but
    /// neither those of other stacks nor the other stacks that might not be deployed, so that these guesses can't cause
    /// an error here.
    pub(super) fn simulation(&self) -> &Simulation {
        let swarm = &self.swarm;
        let own = self.index;
        if self.entry().may_be_undeployed {
            // It may never run next to the other stacks, so it is simulated alone.
            self.own.get_or_init(|| swarm.simulate([(own, SimulatedServices::All)].into_iter()))
        } else if self.member().uncertain.is_empty() {
            // It has no services of unknown size, which the shared simulation would leave out.
            swarm.certain()
        } else if swarm.entries.len() == 1 {
            // There is no other stack whose guesses would have to be left out.
            swarm.whole()
        } else {
            // Include its own services of unknown size, but not those of the other stacks.
            self.own.get_or_init(|| {
                swarm
                    .simulate(swarm.deployed().map(|at| (at, SimulatedServices::all_if(at == own))))
            })
        }
    }

    /// Like [`Self::simulation`], without the stack's own services of unknown size.
    pub(super) fn certain_simulation(&self) -> &Simulation {
        if self.entry().may_be_undeployed { self.simulation() } else { self.swarm.certain() }
    }

    /// Whether there is less evidence that the stack is deployed than for the others, as when only they are in a script.
    pub(super) fn may_be_undeployed(&self) -> bool {
        self.entry().may_be_undeployed
    }

    /// Returns the simulation in which this stack is deployed after all that can come before it. Returns `None` if the
    /// order cannot matter, as when the stack reserves nothing.
    ///
    /// If `shop` and `blog` each reserve 3 GB on a node with 4, Swarm leaves the tasks of the second one pending. The
    /// shared simulation shows that for only one of them.
    pub(super) fn deployed_last(&self) -> Option<Simulation> {
        let swarm = &self.swarm;
        let reserves_room = self.member().specs.services.values().any(plan::reserves);
        if swarm.entries.len() < 2 || !reserves_room {
            return None;
        }

        let earlier: Vec<usize> =
            swarm.deployed().filter(|index| self.can_follow(*index)).collect();
        // Another simulation is only worth the time in two cases: this stack might not be deployed, and so has only
        // been simulated alone, or a stack after it in the shared simulation lacks room, and might come first instead.
        let competes_for_room = self.may_be_undeployed() || self.has_waiting_successor(&earlier);
        competes_for_room.then(|| {
            let others = earlier.into_iter().map(|index| (index, SimulatedServices::OfKnownSize));
            swarm.simulate(others.chain([(self.index, SimulatedServices::All)]))
        })
    }

    /// Returns the stacks that take room from the service with this `key` in a `simulation`, although they might be
    /// deployed after it. There are none if the service does not fit without them either.
    ///
    /// A finding about pending tasks names these *rivals*, because the cause is not visible in its own stack file.
    pub(super) fn rivals_of(&self, key: &str, simulation: &Simulation) -> BTreeSet<&str> {
        let swarm = &self.swarm;
        let run = &self.entry().run;
        // `ordered` has this stack and those that the same run of a script deploys, whose order is known. The
        // `unordered` rest are the possible rivals. `deployed` leaves out the stacks with less evidence of being deployed
        // than the others.
        let (ordered, unordered): (Vec<usize>, Vec<_>) = swarm.deployed().partition(|index| {
            *index == self.index || (run.is_some() && swarm.entries[*index].run == *run)
        });
        let schedule = simulation.schedule();
        let service =
            self.member().specs.services.get(key).and_then(|it| schedule.service(&it.name));
        // Skip the second simulation if the service is not scheduled, or if no stack can be a rival.
        let Some(service) = service.filter(|_| !unordered.is_empty()) else {
            return BTreeSet::new();
        };

        // Simulate only the stacks with a known order. If the service lacks room even then, no rival is to blame.
        let without_rivals = self.without_rivals.get_or_init(|| {
            swarm.simulate(ordered.into_iter().map(|index| (index, SimulatedServices::OfKnownSize)))
        });
        if without_rivals.schedule().service(service.name).is_none_or(|it| it.pending() > 0) {
            return BTreeSet::new();
        }

        // A rival has a task with reservations on a node that the service could use.
        let eligible_nodes: FxHashSet<u32> =
            schedule.candidates(service).map(|it| it.node).collect();
        let takes_room = |other: &&Scheduled| {
            plan::reserves(other.spec)
                && other
                    .tasks
                    .iter()
                    .filter_map(|it| it.node)
                    .any(|it| eligible_nodes.contains(&it))
        };
        let competing_services: FxHashSet<&str> =
            schedule.services.iter().filter(takes_room).map(|it| it.name).collect();
        let possible_rivals = unordered.into_iter().map(|index| &swarm.entries[index].member);
        possible_rivals
            .filter(|member| {
                member.names().any(|service_name| competing_services.contains(service_name))
            })
            .map(|it| it.name.as_str())
            .collect()
    }

    /// Whether this stack can be deployed after the one with the index `other`. Only one run has a known order.
    fn can_follow(&self, other: usize) -> bool {
        let run = &self.entry().run;
        let is_same_run = run.is_some() && self.swarm.entries[other].run == *run;
        if is_same_run { other < self.index } else { other != self.index }
    }

    /// Whether one of these stacks is simulated after this one, and lacks room there. Only then does their
    /// order matter.
    fn has_waiting_successor(&self, indexes: &[usize]) -> bool {
        let successors = indexes.iter().filter(|index| **index > self.index);
        let services: FxHashSet<&str> =
            successors.flat_map(|index| self.swarm.entries[*index].member.names()).collect();

        let lacks_room = |it: &Scheduled| {
            services.contains(it.name) && it.pending() > 0 && plan::reserves(it.spec)
        };
        !services.is_empty() && self.swarm.certain().schedule().services.iter().any(lacks_room)
    }

    /// Returns the rows of this stack in a plan of the `simulation` of its swarm. Its failures also have the services
    /// that the stack needs, and the `others`.
    pub(super) fn rows<'a>(
        &'a self,
        mut plan: Plan<'a>,
        simulation: &Simulation,
        others: &[&'a str],
    ) -> Plan<'a> {
        plan.stack = &self.member().name;
        if !plan.failures.is_empty() {
            let selected = self.member().names().chain(others.iter().copied()).collect();
            simulation.failure_model(&plan).clone().select(&mut plan, &selected);
        }
        plan.keep(&self.member().names().collect());
        plan
    }
}

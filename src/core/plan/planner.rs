//! The steps that fill in a plan.

use crate::plan::assumptions::TaskConditions;
use crate::plan::deploy::{DeployInput, ExistingServices};
use crate::plan::failure::{self, FailureSimulator, LossFacts};
use crate::plan::fix::PendingFixes;
use crate::plan::place::{self, PlacedServices};
use crate::plan::{
    DeployedStacks, Plan, PlanningStage, Progress, Request, address, capacity, explain_placement,
    job, load, order, pending, rejected, update_simulation,
};
use crate::rollout::Settled;
use crate::scheduler::{EmptyCluster, Options, PlacementSearch};
use crate::swarm::spec::ServiceSpec;

/// The maximum number of nodes and tasks for a full plan. Larger plans are abridged.
const MAX_FULL_PLAN_SIZE: usize = 20_000;

/// Whether there are too many nodes and tasks for the slower simulations.
pub(super) fn is_too_large(placed: &PlacedServices) -> bool {
    placed.size() > MAX_FULL_PLAN_SIZE
}

/// The inputs that all steps share.
pub(super) struct Planner<'p, 'a> {
    request: &'p Request<'a>,
    stacks: &'p DeployedStacks<'a>,
    search: &'p PlacementSearch,
    /// The specs that the deploy sends.
    wanted: Vec<&'a ServiceSpec>,
    pub(super) options: Options,
    conditions: TaskConditions<'p>,
}

impl<'p, 'a> Planner<'p, 'a> {
    /// Collects the inputs that all steps of planning share. `search` has the best order in which to deploy the
    /// services of the `stacks`.
    pub(super) fn new(
        request: &'p Request<'a>,
        stacks: &'p DeployedStacks<'a>,
        search: &'p PlacementSearch,
    ) -> Self {
        Self {
            request,
            stacks,
            search,
            wanted: stacks.specs(),
            options: stacks.options(request.specs, request.cluster),
            conditions: TaskConditions {
                assumptions: request.assumptions,
                facts: &request.specs.facts,
                trial: search.best_trial(),
            },
        }
    }

    /// Places the tasks as in the best trial of the search.
    pub(super) fn place(&self) -> PlacedServices<'a> {
        let cluster = self.request.cluster;
        place::of_stacks(self.stacks, cluster, &self.wanted, &self.options, self.conditions)
    }

    /// Marks the services that Swarm could put on other nodes.
    pub(super) fn mark_varying_services(&self, placed: &mut PlacedServices) {
        let replaces_tasks = placed.timeline.is_some();
        if replaces_tasks {
            let size = placed.size();
            let deploy = self.deploy(&placed.existing);
            placed.random_timelines = deploy.simulate_random_orders(&mut placed.services, size);
        } else {
            let Self { wanted, options, request, .. } = self;
            place::varies(wanted, request.cluster, options, self.conditions, &mut placed.services);
        }
    }

    /// Adds to the plan an order of creating the services in which more tasks stay pending, if the search found one,
    /// with its cause and ways to avoid it. `is_shown` says by name whether the report covers a service.
    pub(super) fn explain_order(
        &self,
        placed: &PlacedServices,
        plan: &mut Plan,
        is_shown: &dyn Fn(&str) -> bool,
    ) {
        let Self { wanted, options, .. } = self;
        plan.order = self.search.order_matters(&|index| is_shown(&wanted[index].name));

        // The explanation and the remedies do not simulate rolling updates, so skip them if the deploy has any (a
        // `timeline`). They are also too slow for a very large swarm, whose plan is abridged.
        if let Some(order) = &plan.order
            && placed.timeline.is_none()
            && !plan.is_abridged
        {
            let cluster = self.request.cluster;
            let positions = self.stacks.positions(self.conditions.facts);
            let shared_paths = &self.request.cluster.facts.shared_paths;
            plan.order_waits = order::waits(wanted, cluster, options, order);
            plan.order_remedies =
                order::remedies(wanted, &positions, cluster, options, order, shared_paths);
        }
    }

    /// Adds only the pending tasks, with their reasons and remedies.
    pub(super) fn explain_pending(&self, placed: &PlacedServices, plan: &mut Plan) {
        let Self { wanted, options, .. } = self;
        let specs = placed.specs();
        let schedule =
            EmptyCluster::for_services(&placed.settled, &specs, options).schedule(&specs, options);
        let fixes = PendingFixes::new(wanted, self.request.cluster, options, self.conditions);
        plan.pending = pending::pending(placed, &schedule, Some(&fixes));
    }

    /// Adds the loads, pending tasks and capacities of the swarm after the deploy. A full plan also gets
    /// its updates, its jobs, and the reasons for each placement.
    ///
    /// The plan of a very large swarm is abridged, and gets neither those nor remedies for pending tasks.
    /// `is_shown` takes the full name of a service, and says whether to simulate its update. `watch` receives the
    /// progress.
    pub(super) fn analyze_placement(
        &self,
        placed: &mut PlacedServices,
        plan: &mut Plan,
        is_shown: &dyn Fn(&str) -> bool,
        watch: &dyn Fn(Progress),
    ) {
        let Self { wanted, options, .. } = self;
        let cluster = self.request.cluster;
        plan.loads = load::loads(cluster, &placed.services, options);
        plan.addresses = address::addresses(&placed.services, self.request.specs, cluster);

        // Schedule the finished cluster once more. That gives the scheduler's view of each node: its free room, and
        // why it refuses a task.
        let specs = placed.specs();
        let schedule =
            EmptyCluster::for_services(&placed.settled, &specs, options).schedule(&specs, options);
        let should_search_fixes =
            !plan.is_abridged && placed.services.iter().any(|it| it.waiting() > 0);
        let fixes = should_search_fixes
            .then(|| PendingFixes::new(wanted, cluster, options, self.conditions));
        plan.pending = pending::pending(placed, &schedule, fixes.as_ref());
        plan.capacities = capacity::capacities(&placed.services, &schedule, &plan.addresses);
        if plan.is_abridged {
            return;
        }

        let services = placed.services.iter().enumerate();
        let explanations: Vec<_> =
            services.map(|(at, service)| explain_placement::of(at, service, &schedule)).collect();

        let deploy = self.deploy(&placed.existing);
        let settled = Settled::new(&placed.settled, &schedule, &options.networks);
        plan.updates =
            update_simulation::updates(placed, &deploy, &schedule, &settled, is_shown, watch);
        plan.jobs = job::jobs(&placed.services, &settled, self.conditions);

        // Both borrow the services.
        drop(settled);
        drop(schedule);
        for (service, why) in placed.services.iter_mut().zip(explanations) {
            service.why = why;
        }
    }

    /// Marks the services whose new tasks the nodes reject.
    pub(super) fn record_rejections(&self, placed: &mut PlacedServices, plan: &mut Plan) {
        let facts = self.conditions.facts;
        for service in &mut placed.services {
            rejected::record(service, self.request.cluster, facts);
        }

        // The simulation assumes that new tasks start, so its timeline is wrong if they are rejected.
        plan.updates.retain(|it| !(it.is_deploy && placed.services[it.service].is_rejected(facts)));
    }

    /// Adds the result of each loss of nodes, including the one that the user asked about.
    pub(super) fn simulate_losses(
        &self,
        placed: &PlacedServices,
        plan: &mut Plan,
        watch: &dyn Fn(Progress),
    ) {
        let Request { cluster, policy, what_if, .. } = *self.request;
        let (candidates, left_out) = failure::candidates(cluster, placed.size(), policy);
        plan.failures_left_out = left_out;

        let PlacedServices { settled, services, .. } = placed;
        let facts = LossFacts::of_all(services, self.conditions.facts, self.request.cluster);
        let mut simulator = FailureSimulator::new(
            settled,
            services,
            &facts,
            &self.options,
            &plan.quorum,
            self.conditions,
        );
        let of = candidates.len();
        for (done, lost) in candidates.into_iter().enumerate() {
            watch(Progress { stage: PlanningStage::Losses, done, of });
            plan.failures.push(simulator.lose(lost));
        }

        plan.what_if = what_if.lost().map(|lost| simulator.lose(lost));
    }

    fn deploy<'d>(&'d self, existing: &'d ExistingServices) -> DeployInput<'d> {
        DeployInput {
            wanted: &self.wanted,
            existing,
            cluster: self.request.cluster,
            options: &self.options,
            conditions: self.conditions,
        }
    }
}

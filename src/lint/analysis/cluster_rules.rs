//! Runs the rules that need an inventory or the running state of the cluster.

use std::borrow::Cow;
use std::sync::OnceLock;

use rustc_hash::FxHashSet;
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::diff::{Diff, Object};
use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{AddressUsage, Plan, Policy, Shortage, Survive};
use swarm_plan_core::rollout::DeadEnd;
use swarm_plan_core::scheduler::{self, Options, PlacementSearch, Schedule, Scheduled};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::value::namespace::Namespace;

use crate::analysis::judge::ChangeObserver;
use crate::analysis::problems::lacks_file_object;
use crate::analysis::simulation::Simulation;
use crate::analysis::swarm::StackInSwarm;
use crate::analysis::unparsed::UnparsedLines;
use crate::analysis::{JudgmentScope, PreparedDeploy, Request};
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::subject::FindingSubject;
use crate::behavior::traefik::route_change;
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::change::{ChangeFacts, RunningHistory};
use crate::rules::framework::collected::CollectedFindings;
use crate::rules::framework::finding::{Finding, FindingCause, FindingOrigin, Stated};
use crate::rules::framework::rule::{
    CapacityRole, FailureScope, Group, Rule, SimulationView, StackOnCluster, Subjects,
};

/// Runs the rules that need the nodes or the running services, and adds their findings to `found`. Does nothing if the
/// swarm is unknown.
///
/// The placement rules come first: they report, for example, a constraint that no node matches. The rules about changes
/// follow if the earlier state is known.
///
/// `diff` is `None` without such a state, or if Docker refuses the files. `observer` supplies what the change does
/// beyond its specs, such as edits of mounted files. Services that have `unparsed` lines are not scheduled.
pub(super) fn run(
    prepared: &PreparedDeploy,
    diff: Option<&Diff>,
    observer: Option<ChangeObserver>,
    unparsed: &UnparsedLines,
    sources: &Sources,
    scope: JudgmentScope,
    found: &mut CollectedFindings,
) {
    let PreparedDeploy { stack, specs, context, .. } = prepared;
    let Some(cluster) = prepared.swarm.as_deref() else { return };
    let runner = Runner { prepared, sources, scope, unparsed, refused: refused_services(stack) };

    // `in_swarm` is this stack's place in a simulation of all stacks on its swarm. It is `None` if the nodes are only
    // assumed, and the rules then run without a schedule.
    let in_swarm = prepared.in_swarm(sources);
    let deployment = StackOnCluster {
        cluster,
        stack,
        name: context.request.stack_name,
        specs: &runner.schedulable_specs(),
        all: specs,
        networks: &scheduler::network_drivers(specs, cluster),
        policy: &runner.policy(cluster),
        schedule: in_swarm.map(|it| it.simulation().schedule()),
        diff: None,
    };
    // The rules ask their questions of the *certain* simulation, which leaves out services of unknown size, as with
    // `replicas: ${COUNT}`. A guessed size must not cause errors in other services.
    let view = in_swarm.map(|it| View::new(it, it.certain_simulation(), deployment));

    runner.check_placement(deployment, view.as_ref(), found);

    // If Docker refuses the files, compare the services that have no error, so that a typo in one does not hide what
    // happens to the others. Without an earlier state, this is `None` too.
    let partial_diff = if diff.is_none() { runner.diff_of_rest() } else { None };
    if let Some(diff) = diff.or(partial_diff.as_ref()) {
        runner.check_changes(diff, observer, deployment, view.as_ref(), found);
    }

    // Whether tasks stay pending also depends on the other stacks, and on the order of the deploys.
    if let Some(in_swarm) = in_swarm {
        // A task that only waits until an old one is replaced is not a problem.
        drop_passing_waits(in_swarm, in_swarm.simulation(), found);
        for finding in found.listed.iter_mut().filter(|it| is_of_pending(it)) {
            // Add a note about the other stacks that take up the room.
            name_rivals(finding, in_swarm, in_swarm.simulation());
        }
        // Add the shortages that this stack would have if it were deployed after the other stacks.
        runner.check_as_last(in_swarm, deployment, found);
    }
}

/// Whether the stack already had pending tasks before the deploy, and has no more after it.
fn keeps_pending_count(deployment: &StackOnCluster, simulation: &Simulation) -> bool {
    let names: FxHashSet<&str> =
        deployment.specs.services.values().map(|it| it.name.as_str()).collect();
    let pending = |schedule: &Schedule| -> usize {
        schedule.services.iter().filter(|it| names.contains(it.name)).map(Scheduled::pending).sum()
    };

    let options = Options { networks: deployment.networks.clone(), ..Options::default() };
    let before = pending(&scheduler::schedule(&[], simulation.cluster(), &options));
    before > 0 && pending(simulation.schedule()) <= before
}

/// Returns the keys of the services that Docker refuses, or that lack a variable.
fn refused_services(stack: &Stack) -> FxHashSet<&str> {
    let problems = stack.problems.iter().chain(&stack.incomplete);
    let refusals =
        problems.filter(|it| (it.refusal.is_some() && !lacks_file_object(it)) || it.lacks_variable);
    refusals.filter_map(|it| it.service.as_deref()).collect()
}

/// Returns what the deploy changes beyond its specs. Without an observer, only its routes are known.
fn change_facts(diff: &Diff, stack: &Stack, observer: Option<ChangeObserver>) -> ChangeFacts {
    if let Some(observe) = observer {
        return observe(diff);
    }

    let routes = route_change::of_deploy(diff, &stack.context.routing, None, stack);
    ChangeFacts { routes, ..ChangeFacts::default() }
}

/// Runs rules on one deploy, without its faulty services.
struct Runner<'a> {
    prepared: &'a PreparedDeploy<'a>,
    sources: &'a Sources,
    scope: JudgmentScope,
    unparsed: &'a UnparsedLines<'a>,
    refused: FxHashSet<&'a str>,
}

impl Runner<'_> {
    fn is_left_out(&self, service: &str) -> bool {
        self.refused.contains(service) || self.unparsed.affects_service(service)
    }

    fn schedulable_specs(&self) -> Cow<'_, Specs> {
        let mut specs = Cow::Borrowed(&self.prepared.specs);
        if specs.services.keys().any(|it| self.is_left_out(it)) {
            specs.to_mut().services.retain(|name, _| !self.is_left_out(name));
        }
        specs
    }

    /// Returns the failures that the settings want the stack to survive on these nodes.
    fn policy(&self, cluster: &Cluster) -> Policy {
        let configured = self.prepared.context.request.levels.policy();
        let survive = configured.survive.iter().filter_map(|it| Survive::read(it, cluster));
        Policy { survive: survive.collect(), min_available: configured.min_available.clone() }
    }

    /// Runs those of the `selected` rules that the command needs and the settings enable, and adds their findings to
    /// `found`. `view` gives them the simulation of the swarm, if there is one.
    fn run(
        &self,
        selected: impl Iterator<Item = &'static Rule>,
        deployment: StackOnCluster,
        view: Option<&View>,
        found: &mut CollectedFindings,
    ) {
        let Request { levels, disk, .. } = self.prepared.context.request;
        let mut input = self.prepared.for_rules(self.sources);
        // To save time, a search of the Git history can prepare a stack without access to the files that it names. The
        // rules about changes need those files to give the same result as in `swarm-plan diff`.
        if deployment.diff.is_some() {
            input.surroundings.files = Some(disk);
        }
        let view = view.map(|it| it as &dyn SimulationView);

        for rule in selected.filter(|it| self.scope.includes(it) && !levels.disables(it)) {
            let options = levels.options(rule.id);
            rule.check_deployment(&deployment, view, input, options, found);
        }
    }

    /// Runs the rules that compare the stack with its nodes, and says what their findings rest on.
    ///
    /// If no node has the label `db`, it may only be `nodes.yml` that is out of date. So such a finding names that file,
    /// and is no longer certain if a part of the file could not be read.
    fn check_placement(
        &self,
        deployment: StackOnCluster,
        view: Option<&View>,
        found: &mut CollectedFindings,
    ) {
        let first = found.listed.len();
        self.run(rules::checking(Subjects::CLUSTER), deployment, view, found);
        let findings = &mut found.listed[first..];

        let resting_on_inventory =
            findings.iter_mut().filter(|it| rests_on_inventory(it, deployment.cluster));
        super::inventory::name_file(resting_on_inventory, &self.prepared.context);

        if self.prepared.context.is_inventory_half_read {
            for finding in findings {
                finding.assumptions.push(Assumption::Likely);
                finding.note("This is based only on the part of the inventory that could be read.");
            }
        }
    }

    /// Runs the rules about the changes in `diff`, after gathering the facts that they need into `found.change`. Then
    /// adjusts the findings so far, as for a global service that loses its last node.
    ///
    /// `observer` supplies what the deploy changes beyond its specs, such as edits of mounted files. `view` gives the
    /// rules the simulation of the swarm, if there is one.
    fn check_changes(
        &self,
        diff: &Diff,
        observer: Option<ChangeObserver>,
        deployment: StackOnCluster,
        view: Option<&View>,
        found: &mut CollectedFindings,
    ) {
        let Self { prepared, sources, scope, .. } = *self;
        // The Git history shows which running values are newer than the files, and which were changed by hand.
        let (histories, reverts) = super::history::search(prepared, diff, scope);
        let added_later = super::history::added_beyond_head(&histories, diff);
        let running = RunningHistory {
            lost_image_variables: super::lost_defaults::find(prepared, diff, &reverts, sources),
            emptied_secrets: super::emptied_secrets::find(prepared),
            services: histories,
            reverts,
        };
        let facts = ChangeFacts { running, ..change_facts(diff, &prepared.stack, observer) };
        found.change = Some(facts.into());

        let deployment = StackOnCluster { diff: Some(diff), ..deployment };
        self.run(rules::checking(Subjects::CHANGES), deployment, view, found);
        super::stopped_services::report(diff, scope.rules, found);

        // A service that a later commit or another branch has added is no leftover, so no help may remove it.
        for help in found.listed.iter_mut().flat_map(Finding::helps_mut) {
            help.drop_removals(&added_later);
        }
    }

    /// Compares the services that have no error with what runs, so that a typo in one service does not hide what
    /// happens to the others. Returns `None` if the running state is unknown.
    fn diff_of_rest(&self) -> Option<Diff<'_>> {
        let PreparedDeploy { stack, context, .. } = self.prepared;
        let mut diff = self.prepared.compare()?;

        // `diff.left` lists the objects that the files lack, but that stay in the swarm. A service that could not be
        // read has not been removed from the file, so it does not belong there.
        let namespace = Namespace(context.request.stack_name);
        diff.left.retain(|left| {
            let key = namespace.strip(&left.name);
            stack.service(key).is_none() && !self.unparsed.might_mention(key)
        });

        // The spec of a service with an error is unreliable, and so are its changes.
        for step in &mut diff.steps {
            step.changes.retain(|change| {
                change.object != Object::Service
                    || !change.key.as_deref().is_some_and(|it| self.is_left_out(it))
            });
        }
        Some(diff)
    }

    /// Adds the findings about capacity that the stack gets only if it is deployed after the others of its swarm.
    ///
    /// If `shop` and `blog` each fit on the nodes alone but not together, the shared simulation only fails the one
    /// that it deploys second. Unless a script fixes the order, that could be either, so both should get the finding.
    fn check_as_last(
        &self,
        in_swarm: &StackInSwarm,
        deployment: StackOnCluster,
        found: &mut CollectedFindings,
    ) {
        let context = &self.prepared.context;
        // If part of the inventory was not understood, no shortage is certain. If the stack already has a finding about
        // pending tasks, it needs no second one.
        if context.is_inventory_half_read || found.listed.iter().any(is_of_pending) {
            return;
        }
        let Some(simulation_as_last) = in_swarm.deployed_last() else { return };

        let deployment =
            StackOnCluster { schedule: Some(simulation_as_last.schedule()), ..deployment };
        let view = View::new(in_swarm, &simulation_as_last, deployment);
        let capacity_rules =
            rules::checking(Subjects::CLUSTER).filter(|it| it.depends_on_capacity());
        let mut found_as_last = CollectedFindings::for_swarm(context.swarm);
        self.run(capacity_rules, deployment, Some(&view), &mut found_as_last);

        // Keep the findings whose tasks still lack a node after the update, and that the stack does not have yet.
        drop_passing_waits(in_swarm, &simulation_as_last, &mut found_as_last);
        found_as_last
            .listed
            .retain(|new| found.listed.iter().all(|it| (it.rule, it.span) != (new.rule, new.span)));

        for finding in &mut found_as_last.listed {
            // A certain shortage is also found in the stack that fails in the shared simulation. `OtherSide` makes a
            // report that has both prefer that one, and a note names the stacks that take the room. If the stack
            // might not be deployed at all, the finding is lowered instead.
            if in_swarm.may_be_undeployed() {
                finding.assumptions.push(Assumption::WeakStack);
            } else {
                finding.origin = FindingOrigin::OtherSide;
                name_rivals(finding, in_swarm, &simulation_as_last);
            }
        }
        // Say which inventory the findings rest on.
        super::inventory::name_file(found_as_last.listed.iter_mut(), context);
        found.listed.extend(found_as_last.into_vec());
    }
}

/// Whether a finding says that something will fail, and an edit of the inventory could prove it wrong.
fn rests_on_inventory(finding: &Finding<Stated>, cluster: &Cluster) -> bool {
    let rule = rules::definition(finding.rule);
    let points_into_inventory = rule.group == Group::Inventory;
    // In a comparison with Git, the service that holds a port can come from the earlier files.
    let is_from_git =
        finding.rule == rules::id::PORT_HELD_BY_ANOTHER_SERVICE && cluster.running.is_some();
    // Two stack files that publish one port conflict on any nodes. Only pending tasks depend on their number.
    let holds_on_any_nodes = finding.conflict().is_some()
        && rule.group != Group::Placement
        && finding.stage.stops != Some(FailureScope::Tasks);

    rule.impact.stops() != FailureScope::Nothing
        && !points_into_inventory
        && !is_from_git
        && !holds_on_any_nodes
}

/// Adds a note to a `finding` about pending tasks that names its *rivals*: the other stacks that take up the room of
/// its service, although they might be deployed after it.
///
/// Whichever of these stacks is deployed last has the shortage. Findings that name the same stacks get the same cause,
/// so that a report can treat them as copies.
fn name_rivals(finding: &mut Finding<Stated>, in_swarm: &StackInSwarm, simulation: &Simulation) {
    let Some(key) = &finding.service else { return };
    let mut stacks = in_swarm.rivals_of(key, simulation);
    if stacks.is_empty() {
        return;
    }

    stacks.insert(&in_swarm.member().name);
    let names = backticked_short_list(stacks.iter().copied());
    finding.essential_note(format!(
        "The stacks {names} do not fit together. Whichever is deployed last will lack room."
    ));
    let stacks = stacks.into_iter().map(str::to_owned).collect();
    finding.set_cause(FindingCause::Shortage(FindingSubject::Shared {
        claim: "room".to_owned(),
        stacks,
    }));
}

fn is_of_pending(finding: &Finding<Stated>) -> bool {
    rules::definition(finding.rule).capacity == CapacityRole::PendingTasks
}

/// Drops the findings about pending tasks that find a node once the deploy has replaced old tasks. One pass of the
/// scheduler keeps the old tasks, so only the simulated update shows the room that they free.
fn drop_passing_waits(
    in_swarm: &StackInSwarm,
    simulation: &Simulation,
    found: &mut CollectedFindings,
) {
    // The plan is slow to compute, so skip it if the old tasks are unknown, or if no finding is about pending ones.
    if simulation.cluster().tasks.is_none() || !found.listed.iter().any(is_of_pending) {
        return;
    }

    let plan = simulation.brief_plan();
    let placed = plan.services.iter().filter(|it| it.missing() == 0);
    let placed: FxHashSet<&str> = placed.map(|it| it.name).collect();

    let is_placed = |finding: &Finding<Stated>| {
        let spec =
            finding.service.as_ref().and_then(|key| in_swarm.member().specs.services.get(key));
        spec.is_some_and(|it| placed.contains(it.name.as_str()))
    };
    found.listed.retain(|it| !is_of_pending(it) || !is_placed(it));
}

/// A simulation, as the rules of one stack see it.
#[derive(Debug)]
struct View<'a> {
    in_swarm: &'a StackInSwarm,
    simulation: &'a Simulation,
    deployment: StackOnCluster<'a>,
    keeps_pending_count: OnceLock<bool>,
}

impl<'a> View<'a> {
    fn new(
        in_swarm: &'a StackInSwarm,
        simulation: &'a Simulation,
        deployment: StackOnCluster<'a>,
    ) -> Self {
        Self { in_swarm, simulation, deployment, keeps_pending_count: OnceLock::new() }
    }
}

impl SimulationView for View<'_> {
    fn failure_model(&self) -> &FailureModel {
        self.simulation.failure_model(&self.simulation.plan())
    }

    fn certain_schedule(&self) -> Option<&Schedule<'_>> {
        let schedule = self.simulation.schedule();
        let is_same = self.deployment.schedule.is_some_and(|it| std::ptr::addr_eq(it, schedule));
        (!is_same).then_some(schedule)
    }

    fn final_schedule(&self) -> &Schedule<'_> {
        // The certain simulation lacks the stack's services of unknown size.
        let simulation = if self.certain_schedule().is_some() {
            self.in_swarm.simulation()
        } else {
            self.simulation
        };
        simulation.final_schedule()
    }

    fn plan(&self) -> Option<Plan<'_>> {
        self.simulation
            .excess()
            .is_none()
            .then(|| self.in_swarm.rows(self.simulation.plan(), self.simulation, &[]))
    }

    fn remedies(&self, shortage: Shortage) -> Option<Plan<'_>> {
        self.simulation.remedies(shortage)
    }

    fn stuck_update(&self, service: &str) -> Option<DeadEnd> {
        self.simulation.stuck_update(service)
    }

    fn addresses(&self) -> &AddressUsage {
        self.in_swarm.simulation().addresses()
    }

    fn keeps_pending_count(&self) -> bool {
        *self
            .keeps_pending_count
            .get_or_init(|| keeps_pending_count(&self.deployment, self.simulation))
    }

    fn search(&self) -> &PlacementSearch {
        self.simulation.search()
    }
}

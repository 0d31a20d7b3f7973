//! All that a report knows about the plan of one swarm.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use swarm_plan_core::plan::failure_effect::FailureModel;
use swarm_plan_core::plan::{OneShot, Plan, PlannedService};
use swarm_plan_core::stack::Object;
use swarm_plan_core::swarm::unknown::ServiceUnknowns;
use swarm_plan_lint::analysis::gaps::{GapKind, Gaps};
use swarm_plan_lint::analysis::outcome::{self, DeployStatus};
use swarm_plan_lint::analysis::requests::InboundRoutes;
use swarm_plan_lint::behavior::stand_ins::StandIns;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_lint::rules::advice::RemedyWriter;
use swarm_plan_lint::rules::advice::dependents::{Caller, Dependents, PublicRoute};

use crate::review::connections::Connections;
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::single_points::SinglePoints;

/// The simulation of one swarm, with what the files of its stacks add to it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct SwarmPlan<'a> {
    pub plan: &'a Plan<'a>,
    /// The plan after `--down` or `--drain`, for [`Self::on_remaining_nodes`].
    pub after_loss: Option<&'a Plan<'a>>,
    pub failures: &'a FailureModel,
    /// `None` if the question has no useful answer, or was not asked.
    pub single_points: Option<&'a SinglePoints>,
    /// The swarm that suggested commands reach.
    pub selection: &'a SwarmSelection,
    /// Whether the command runs in a Git repository, so that a suggested command can name a revision.
    pub is_in_repository: bool,
    /// The names of the stacks in the order of their deploys; empty for one stack.
    pub stacks: &'a [&'a str],
    /// The label of each deploy, in the same order.
    pub labels: &'a [&'a str],
    /// The labels of the stacks that the plan leaves out, because Docker rejects them.
    pub rejected: &'a [&'a str],
    /// The status of the stacks in the plan.
    pub status: DeployStatus,
    /// Whether the problems of the plan are certain, and do not rest on a guess about nodes or stacks.
    pub is_certain: bool,
    /// `None` if the nodes are known.
    pub assumed_nodes: Option<AssumedNodes<'a>>,
    /// The path of the inventory, if it has keys that were not understood.
    pub half_read_inventory: Option<&'a str>,
    /// `None` if only the simulation is known.
    pub gaps: Option<&'a Gaps>,
    /// The unknown values that decide how many tasks of a service run, or where, by the service's full name.
    pub unknown_placement: &'a BTreeMap<String, ServiceUnknowns>,
    pub stand_ins: &'a StandIns,
    /// The indexes of the services whose recovery from `--down` or `--drain` depends on Swarm's random order.
    pub left_to_chance: &'a [usize],
    /// What `--down` would find for each of the plan's failures. Empty unless the report is a page that lets its reader
    /// choose one.
    pub failure_statuses: &'a [PlanStatus],
    /// The kind of each external object that has to be created before the deploy.
    pub missing_objects: &'a [Object],
    /// The findings that affect the verdict.
    pub status_findings: &'a [ReportedFinding],
    /// The name of each stack with its findings, including those that it shares with others.
    pub findings_by_stack: &'a [(&'a str, &'a [ReportedFinding])],
    /// The part of each service that an error breaks, by the service's full name.
    pub broken: &'a BTreeMap<String, DisprovedPart>,
    /// Each stack that creates a network, with a stack that needs it as an external one.
    pub network_users: &'a [(&'a str, &'a str)],
    pub connections: &'a Connections,
    pub entrances: &'a InboundRoutes,
}

/// What is decided about a plan, which depends on the failure that it is asked about.
#[derive(Clone, Debug)]
pub(crate) struct PlanStatus {
    pub status: DeployStatus,
    /// Whether the problems of the plan rest on no guess.
    pub is_certain: bool,
    /// The indexes of the services whose recovery depends on Swarm's random order.
    pub left_to_chance: Vec<usize>,
}

/// The nodes on which a plan is simulated if the real ones are not known.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AssumedNodes<'a> {
    /// Their number in words, such as `one node`.
    pub count: &'a str,
    /// The path of the inventory that has them, if `init` has written it.
    pub draft: Option<&'a str>,
    /// The path of an inventory that lists no nodes.
    pub inventory: Option<&'a str>,
    /// Whether the user has asked what happens on them. Otherwise, a report for people does not name them.
    pub are_shown: bool,
}

impl<'a> SwarmPlan<'a> {
    /// Wraps a bare simulation for reporting, when its stack files are not at hand. The status follows from the
    /// simulation alone, and there are no findings, connections or unknown values.
    pub(crate) fn of_simulation(plan: &'a Plan<'a>, selection: &'a SwarmSelection) -> Self {
        // The result borrows these fields, so their empty values must outlive this call.
        static NO_CONNECTIONS: LazyLock<Connections> = LazyLock::new(Connections::default);
        static NOTHING_UNKNOWN: BTreeMap<String, ServiceUnknowns> = BTreeMap::new();
        static NOTHING_BROKEN: BTreeMap<String, DisprovedPart> = BTreeMap::new();
        static NO_LINKS: LazyLock<FailureModel> = LazyLock::new(FailureModel::default);
        Self {
            plan,
            after_loss: None,
            failures: &NO_LINKS,
            single_points: None,
            selection,
            is_in_repository: false,
            stacks: &[],
            labels: &[],
            rejected: &[],
            status: outcome::status_of_problems(plan),
            is_certain: true,
            assumed_nodes: None,
            half_read_inventory: None,
            gaps: None,
            unknown_placement: &NOTHING_UNKNOWN,
            stand_ins: StandIns::NONE,
            left_to_chance: &[],
            failure_statuses: &[],
            missing_objects: &[],
            status_findings: &[],
            findings_by_stack: &[],
            broken: &NOTHING_BROKEN,
            network_users: &[],
            connections: &NO_CONNECTIONS,
            entrances: InboundRoutes::NONE,
        }
    }

    /// Returns the writer of the remedies for the service with this index.
    pub(crate) fn remedy_writer(&self, service: usize) -> RemedyWriter<'a> {
        RemedyWriter {
            plan: self.plan,
            swarm: self.selection,
            shared_paths: &self.plan.cluster.facts.shared_paths,
            service: &self.plan.services[service],
        }
    }

    /// Returns the plan as it is reported if the user asks about the assumed nodes.
    pub(crate) fn showing_nodes(&self) -> Self {
        let assumed_nodes = self.assumed_nodes.map(|it| AssumedNodes { are_shown: true, ..it });
        Self { assumed_nodes, ..*self }
    }

    /// Returns the plan whose capacities and updates a report shows: after `--down` or `--drain`, if one is given. Returns
    /// `None` if the managers have no quorum then, so that nothing can be deployed.
    pub(crate) fn on_remaining_nodes(&self) -> Option<Self> {
        let plan = if self.plan.what_if.is_some() { self.after_loss? } else { self.plan };
        self.plan.quorum.is_kept().then_some(Self { plan, ..*self })
    }

    /// Returns what `--down` reports. `asked` is the plan with one of its failures as the question, which has this `status`.
    pub(crate) fn with_failure(&self, asked: &'a Plan<'a>, status: &'a PlanStatus) -> Self {
        Self {
            plan: asked,
            status: status.status,
            is_certain: status.is_certain,
            left_to_chance: &status.left_to_chance,
            ..self.showing_nodes()
        }
    }

    /// Whether Swarm's random order decides how many tasks recover from `--down` or `--drain`.
    pub(crate) fn recovery_varies(&self) -> bool {
        !self.left_to_chance.is_empty()
    }

    /// Whether the report has only what the files prove, and not the result on the assumed nodes.
    pub(crate) fn hides_nodes(&self) -> bool {
        self.assumed_nodes.is_some_and(|it| !it.are_shown)
    }

    /// Returns the status of the whole swarm, including the stacks that Docker rejects.
    pub(crate) fn status_with_rejected(&self) -> DeployStatus {
        self.status.with_rejections(!self.rejected.is_empty())
    }

    /// Whether a service has tasks after the deploy, unlike a migration or one with `replicas: 0`.
    pub(crate) fn keeps_running(&self, index: usize) -> bool {
        let services = &self.plan.services;
        services[index].running() > 0
            && !matches!(services[index].one_shot(services), Some(OneShot::Job | OneShot::Once))
    }

    /// Returns who notices that a service is down: its callers and its public routes. To those from the stack files, it
    /// adds the callers that the failure model knows in the whole swarm, including services whose files were not read.
    pub(crate) fn dependents(&self) -> Dependents<'a> {
        let services = &self.plan.services;
        let mut dependents = self.connections.dependents();
        for (index, service) in services.iter().enumerate() {
            for caller in self.failures.callers_of(index) {
                dependents
                    .callers
                    .entry(service.name)
                    .or_default()
                    .push(Caller { name: services[caller].name, is_scrape: false });
            }
        }

        // If the files don't name the proxy of a route, the failure model may. The route depends on it only if no other
        // proxy can forward it.
        for route in self.connections.routes.iter().filter(|it| it.proxy.is_none()) {
            if let Some([only]) =
                self.plan.place_of(&route.service).map(|it| self.failures.proxies_of(it))
            {
                dependents
                    .routes
                    .entry(services[*only].name)
                    .or_default()
                    .push(PublicRoute { text: route.address(), service: &route.service });
            }
        }
        dependents
    }

    /// Returns the label of the only deploy, or else the title of the plan.
    pub(crate) fn title(&self) -> &'a str {
        if let [only] = self.labels { only } else { self.plan.stack }
    }

    /// Returns the labels of the deploys, unless each is just the name of its stack.
    pub(crate) fn telling_labels(&self) -> &'a [&'a str] {
        let are_names = self.labels == self.stacks || self.labels == [self.plan.stack];
        if are_names { &[] } else { self.labels }
    }

    /// Returns the variables and placeholders that decide where one service runs, as its stack file has them.
    pub(crate) fn names_of_placement(&self, unknown: &ServiceUnknowns) -> Vec<String> {
        unknown.names_of_placement().iter().map(|it| self.stand_ins.in_value(it)).collect()
    }

    /// Returns the sorted names of the unknown values that decide how many tasks run, or where.
    pub(crate) fn unknown_names(&self) -> Vec<String> {
        let names = self.unknown_placement.values().flat_map(|it| self.names_of_placement(it));
        let mut names = Vec::from_iter(names.collect::<BTreeSet<_>>());
        names.extend(
            self.half_read_inventory.map(|_| "the unknown parts of the inventory".to_owned()),
        );
        names
    }

    /// Returns the unknown values of a service if a report shows its constraints instead of its nodes, because the node
    /// that the simulation has assumed for `node.hostname == ${DB_NODE}` can be any.
    pub(crate) fn constraints_in_place_of_nodes(
        &self,
        service: &PlannedService,
    ) -> Option<&'a ServiceUnknowns> {
        self.unknown_placement.get(service.name).filter(|it| it.names_one_node())
    }

    /// Whether the tasks will run, at least once the missing external objects have been created.
    pub(crate) fn can_run(&self) -> bool {
        self.status != DeployStatus::Fails
            || (!self.missing_objects.is_empty() && self.plan.succeeds())
    }

    /// Whether something of this kind was not checked.
    pub(crate) fn has_gap(&self, kind: GapKind) -> bool {
        self.gaps.is_some_and(|it| it.iter().any(|(own, _)| own == kind))
    }

    /// Returns the name of a service in a sentence. It needs the name of its stack only if there are several.
    pub(crate) fn name_of(&self, service: &PlannedService<'a>) -> &'a str {
        let key = service.short_name();
        // `grafana_grafana` says no more than `grafana`.
        let repeats_stack =
            service.name.strip_prefix(key).and_then(|it| it.strip_prefix('_')) == Some(key);
        if self.stacks.is_empty() || repeats_stack {
            self.plan.shown_short_name(service)
        } else {
            self.plan.facts.shown_name(service.name)
        }
    }

    /// Returns the key of the service of a finding, as the stack file has it.
    pub(crate) fn service_of(&self, finding: &'a ReportedFinding) -> Option<&'a str> {
        finding.service.as_deref().map(|it| self.stand_ins.service(it))
    }

    /// Returns the indexes of the deploys that have a finding, because they share its file.
    pub(crate) fn deploys_with(&self, finding: &ReportedFinding) -> impl Iterator<Item = usize> {
        let is_same = |it: &ReportedFinding| {
            (it.line, it.rule, &it.path) == (finding.line, finding.rule, &finding.path)
        };
        let deploys = self.findings_by_stack.iter().enumerate();
        deploys
            .filter(move |(_, (_, findings))| findings.iter().any(is_same))
            .map(|(index, _)| index)
    }

    /// Returns the findings that the plan does not explain itself, starting with those that fail the deploy.
    pub(crate) fn other_findings(&self) -> Vec<&'a ReportedFinding> {
        let others = self.status_findings.iter().filter(|it| !it.is_in_plan(self.plan));
        let mut others: Vec<_> = others.collect();
        others.sort_by_key(|it| !it.fails_deploy);
        others
    }
}

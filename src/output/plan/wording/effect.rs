//! Sorts the services of a failure by what happens to them, and describes each for `--down` and `--drain`.

use std::collections::BTreeSet;

use swarm_plan_core::plan::failure_effect::{FailureEffect, GuessedPlacement, Outage};
use swarm_plan_core::plan::{Failure, Hit};
use swarm_plan_core::plural::plural;
use swarm_plan_lint::rules::advice::dependents::Dependents;

use crate::output::plan::wording;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or, join_at_most};

/// The most characters of the names in one part of a verdict, unless one name is longer.
const LONGEST_NAMES: usize = 52;

/// One failure of a swarm, with its effect.
pub(in crate::output::plan) struct FailureText<'a> {
    planned: SwarmPlan<'a>,
    pub failure: &'a Failure,
    pub effect: FailureEffect<'a>,
}

/// What `--down` or `--drain` says about one service.
pub(in crate::output::plan) struct ServiceEffect<'a> {
    pub name: &'a str,
    /// Continues its name.
    pub text: String,
    pub sentences: Vec<String>,
}

impl<'a> FailureText<'a> {
    pub(in crate::output::plan) fn new(planned: &SwarmPlan<'a>, failure: &'a Failure) -> Self {
        Self { planned: *planned, failure, effect: planned.failures.effect(planned.plan, failure) }
    }

    fn services_where(&self, keep: impl Fn(Outage) -> bool) -> Vec<usize> {
        let outages = self.effect.outages.iter();
        outages.filter(|(_, it)| keep(**it)).map(|(service, _)| *service).collect()
    }

    pub(super) fn with_outage(&self, outage: Outage) -> Vec<usize> {
        self.services_where(|it| it == outage)
    }

    /// Returns the services that move away from a volume or from the directory of a bind mount.
    pub(in crate::output::plan) fn leaving_data(&self) -> Vec<usize> {
        self.services_where(|it| matches!(it, Outage::WithoutData | Outage::WithoutHostPath))
    }

    /// Returns the services whose clients notice the failure, because all tasks stop or one gets an empty volume.
    pub(in crate::output::plan) fn disrupted(&self) -> BTreeSet<usize> {
        let stops =
            |service: &usize| self.failure.hit_of(*service).is_some_and(|it| it.at_once == 0);
        let stopped = self.effect.outages.keys().copied().filter(stops);
        stopped.chain(self.with_outage(Outage::WithoutData)).collect()
    }

    /// Returns the ports that close, except those of the services that are down as long as the node anyway.
    pub(in crate::output::plan) fn ports_of_survivors(&self) -> BTreeSet<u32> {
        let survives = |service: usize| self.failure.hit_of(service).is_some_and(|it| it.after > 0);
        let closed = self.effect.closed_ports.iter().filter(|(it, _)| survives(**it));
        closed.flat_map(|(_, ports)| ports).copied().collect()
    }

    /// Names the two worst results of a failure that is not survived, as in `shop_db will stay down if w1 fails`.
    pub(in crate::output::plan) fn lasting_damage(&self) -> String {
        let (plan, failure) = (self.planned.plan, self.failure);
        let event = wording::lost(plan, &failure.lost);
        if failure.nodes.len() == plan.cluster.nodes.len() {
            return format!("every service will be down if {event}");
        }

        let harmed = failure.moves.iter().filter(|it| !wording::is_harmless(it));
        let jobs: BTreeSet<_> = harmed
            .map(|it| it.service)
            .filter(|it| plan.services[*it].spec.mode.is_job())
            .collect();
        // The first results in this order are the ones that get named.
        let outages = [
            (self.effect.staying_down(), "will stay down"),
            (self.with_outage(Outage::WithoutData), "will start with an empty volume"),
            (self.with_outage(Outage::WithoutHostPath), "might start without data"),
            (self.with_outage(Outage::FewerTasks), "will run with fewer tasks"),
            (Vec::from_iter(jobs), "will not finish"),
        ];
        let outages = outages.iter().filter(|(services, _)| !services.is_empty());
        // A quorum that is already lost is not a result of this failure.
        let breaks_quorum = !failure.has_quorum && plan.quorum.is_kept();
        let mut results = breaks_quorum
            .then(|| "the managers will lose their quorum".to_owned())
            .into_iter()
            .chain(
                outages.map(|(services, result)| format!("{} {result}", self.subject(services))),
            );

        let worst = results.next().unwrap_or_else(|| "not all tasks will recover".to_owned());
        let second = results.next().map_or_default(|it| format!(", and {it}"));
        format!("{worst} if {event}{second}")
    }

    /// Names as many of these services as a verdict has room for.
    fn subject(&self, services: &[usize]) -> String {
        let names: Vec<_> = services.iter().map(|it| self.planned.plan.shown_name(*it)).collect();
        let usual = join_abbreviated(&names);
        if usual.len() <= LONGEST_NAMES { usual } else { join_at_most(&names, 1, "and") }
    }

    /// Describes each service that is on the lost nodes, and then each that might be.
    pub(in crate::output::plan) fn services(&self) -> Vec<ServiceEffect<'a>> {
        let dependents = self.planned.dependents();
        let hit = self.failure.hits.iter().map(|it| self.hit_service(it, &dependents));
        let possible = self.effect.possible.iter();
        hit.chain(possible.map(|(service, guessed)| self.possible_service(*service, guessed)))
            .collect()
    }

    /// Describes what a failure does to a service with tasks on the lost nodes (`hit`). Further sentences name the
    /// ports that stop answering, the affected `dependents`, and the new nodes of its tasks.
    pub(in crate::output::plan) fn hit_service(
        &self,
        hit: &Hit,
        dependents: &Dependents,
    ) -> ServiceEffect<'a> {
        let Self { planned, failure, .. } = self;
        let plan = planned.plan;
        let moves = failure.moves_of(hit.service);
        // If the plan has picked the one node of this service among several, the real swarm may have it elsewhere.
        let assumption = planned.failures.guessed(hit.service).zip(moves.first());
        let sentences = [
            assumption
                .map(|(_, task)| format!("This assumes that it runs on {}.", plan.node(task.from))),
            wording::dead_address(plan, moves).or_else(|| self.closed_ports(hit.service)),
            wording::affected(plan, hit, dependents),
            wording::new_nodes(plan, moves),
        ];
        ServiceEffect {
            name: plan.shown_name(hit.service),
            text: wording::hit(plan, failure, hit),
            sentences: sentences.into_iter().flatten().collect(),
        }
    }

    /// Describes a service that the plan has elsewhere, but that might be on the lost nodes.
    pub(in crate::output::plan) fn possible_service(
        &self,
        service: usize,
        guessed: &GuessedPlacement,
    ) -> ServiceEffect<'a> {
        let plan = self.planned.plan;
        let nodes: Vec<_> = self.failure.nodes.iter().map(|it| plan.node(*it)).collect();
        let result = if guessed.stays_down || !self.failure.has_quorum {
            "stay down"
        } else if guessed.has_data {
            "move without its data"
        } else {
            "be down until Swarm replaces it"
        };
        ServiceEffect {
            name: plan.shown_name(service),
            text: format!(
                "might run on {}, and would then {result}",
                join_abbreviated_with_or(&nodes)
            ),
            sentences: Vec::new(),
        }
    }

    /// Names the published ports of a service that has no task for some time, unless they move to another address.
    pub(in crate::output::plan) fn silent_ports(&self, hit: &Hit) -> Option<String> {
        let plan = self.planned.plan;
        let published =
            plan.services[hit.service].spec.endpoint_spec.iter().flat_map(|it| &it.ports);
        let silent =
            published.filter(|it| it.published_port > 0 && (it.is_ingress() || hit.after == 0));
        let ports: BTreeSet<_> = silent.map(|it| it.published_port).collect();
        (hit.at_once == 0 && !ports.is_empty())
            .then(|| format!("While it is down, {} will not answer.", port_list(&ports)))
    }

    /// Says which ports of a service close with the lost nodes, if it keeps running on others.
    pub(in crate::output::plan) fn closed_ports(&self, service: usize) -> Option<String> {
        let ports = self.effect.closed_ports.get(&service)?;
        let nodes: Vec<_> = self
            .failure
            .moves_of(service)
            .iter()
            .map(|it| self.planned.plan.node(it.from))
            .collect();
        (self.failure.hit_of(service)?.after > 0).then(|| {
            format!("{} will stop answering on {}.", join_abbreviated(&nodes), port_list(ports))
        })
    }
}

/// Returns a phrase such as `ports 80 and 443`.
pub(super) fn port_list(ports: &BTreeSet<u32>) -> String {
    format!("{} {}", plural(ports.len(), "port"), join_abbreviated(&wording::port_ranges(ports)))
}

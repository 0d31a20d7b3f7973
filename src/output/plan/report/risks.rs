//! What the failures of single nodes add up to: the facts that they share.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::Availability;
use swarm_plan_core::plan::failure_effect::{GuessedPlacement, Outage};
use swarm_plan_core::plan::{Lost, local_volumes};
use swarm_plan_core::plural::plural;

use crate::output::plan::wording;
use crate::output::plan::wording::{FailureCosts, FailureText, MAX_LISTED};
use crate::output::table::TableCell;
use crate::review::simulation::SwarmPlan;
use crate::review::text::join_at_most;

/// The simulated failure of each node of one swarm.
pub(super) struct NodeRisks<'a> {
    planned: SwarmPlan<'a>,
    costs: FailureCosts<'a>,
    /// A node is absent if it is down, or if the swarm is too large to simulate each failure.
    pub failures: BTreeMap<u32, FailureText<'a>>,
    /// The ports that close with any node, such as those of a global exporter.
    shared_ports: BTreeSet<u32>,
}

impl<'a> NodeRisks<'a> {
    /// Collects the simulated failures of single nodes, and the ports that close whichever node fails, such as the
    /// host-mode port of a global exporter. One note names those `shared_ports`, so that the rows need not repeat them.
    pub(super) fn new(planned: &SwarmPlan<'a>) -> Self {
        let plan = planned.plan;
        let failures = plan.failures.iter().filter_map(|failure| match failure.lost {
            Lost::Node(node) => Some((node, FailureText::new(planned, failure))),
            _ => None,
        });
        let failures: BTreeMap<_, _> = failures.collect();

        // A drained node has no tasks, so its failure closes no port. Counting it would leave no port shared.
        let in_use = failures.iter().filter(|(node, _)| {
            plan.cluster.nodes[**node as usize].availability.value != Availability::Drain
        });
        let shared_ports = in_use
            .map(|(_, it)| it.ports_of_survivors())
            .reduce(|shared, ports| &shared & &ports)
            // In a large swarm, some failures are not simulated, so nothing is known to hold for every node.
            .filter(|_| plan.failures_left_out == 0)
            .unwrap_or_default();
        Self { planned: *planned, costs: FailureCosts::new(planned), failures, shared_ports }
    }

    /// Returns the cell under "IF IT FAILS" for one of the failures.
    pub(super) fn cell(&self, lost: &FailureText) -> TableCell {
        self.costs.cell(lost, &self.shared_ports)
    }

    /// Returns the sentences below the table of nodes, with the risks that its column "IF IT FAILS" does not show.
    /// `shown` are the nodes whose failures that column describes.
    pub(super) fn notes(&self, shown: &[u32]) -> Vec<String> {
        let services = &self.planned.plan.services;
        let mut notes = Vec::from_iter(self.choice_of_nodes());

        // The node of these services is only the plan's guess, and Swarm would not replace them after a failure.
        let unreplaced: BTreeSet<_> =
            self.guesses().filter(|(_, it)| it.stays_down).map(|(service, _)| service).collect();
        if !unreplaced.is_empty() {
            let names = self.costs.list(&Vec::from_iter(unreplaced));
            notes.push(format!("Might be on another node, and stay down if it fails: {names}."));
        }

        // Name the services that can lose their data in a move, except those that the table already names.
        let shown = shown.iter().filter_map(|it| self.failures.get(it));
        let named: BTreeSet<_> = shown.clone().flat_map(FailureText::leaving_data).collect();
        let unnamed = Vec::from_iter(&self.movable_with_data() - &named);
        if !unnamed.is_empty() {
            let also = if named.is_empty() { "" } else { "also " };
            notes.push(format!("Can {also}move without data: {}.", self.costs.list(&unnamed)));
        }

        let table_has_bind_mount = shown
            .flat_map(|it| it.effect.outages.values())
            .any(|it| *it == Outage::WithoutHostPath);
        // Assume that a service with data, but without `local_volumes`, keeps it in a directory of the node.
        let note_has_bind_mount =
            unnamed.iter().any(|it| local_volumes(services[*it].spec).next().is_none());
        if table_has_bind_mount || note_has_bind_mount {
            notes.push("Bind mounts keep their data only if the nodes share the path.".to_owned());
        }

        if !self.shared_ports.is_empty() {
            notes.push(format!(
                "Any node that fails stops answering on {} {}.",
                plural(self.shared_ports.len(), "port"),
                join_at_most(&wording::port_ranges(&self.shared_ports), MAX_LISTED, "and")
            ));
        }
        notes
    }

    /// Returns the services whose node is only the plan's choice.
    fn guesses(&self) -> impl Iterator<Item = (usize, &GuessedPlacement)> {
        let services = 0..self.planned.plan.services.len();
        services.filter_map(|it| Some((it, self.planned.failures.guessed(it)?)))
    }

    /// Warns that Swarm might choose other nodes than those in the tables.
    fn choice_of_nodes(&self) -> Option<String> {
        let planned = &self.planned;
        // Swarm has no choice for a service that is pinned to an unknown node, or whose tasks are rejected.
        let has_choice = |index: usize| {
            let service = &planned.plan.services[index];
            !service.is_rejected(planned.plan.facts)
                && planned.constraints_in_place_of_nodes(service).is_none()
        };
        // These services have all their tasks on one node, which the plan has picked among several.
        let guesses: Vec<_> = self.guesses().filter(|(it, _)| has_choice(*it)).collect();
        // The tasks of other services can be distributed differently too. A service without a `key` is in no planned
        // stack, and so not in the table of services.
        let mut services = planned.plan.services.iter().enumerate();
        let varies = services.any(|(index, it)| it.varies && it.key.is_some() && has_choice(index));

        let data = if guesses.iter().any(|(_, it)| it.has_data) { " and their data" } else { "" };
        (planned.plan.cluster.nodes.len() > 1 && (varies || !guesses.is_empty())).then(|| {
            format!("Swarm picks among equal nodes, so some tasks{data} might be elsewhere.")
        })
    }

    /// Returns the services that some failure moves away from their data, or would if they ran on that node.
    fn movable_with_data(&self) -> BTreeSet<usize> {
        let mut services = BTreeSet::new();
        for lost in self.failures.values().filter(|it| it.failure.has_quorum) {
            let possible = lost.effect.possible.iter();
            let movable = possible.filter(|(_, it)| it.has_data && !it.stays_down);
            services.extend(movable.map(|(service, _)| *service).chain(lost.leaving_data()));
        }
        services
    }
}

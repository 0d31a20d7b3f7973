//! Puts the effect of a failure into words: briefly for the table of nodes, and in full for `--down` and `--drain`.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexSet;
use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::Failure;
use swarm_plan_core::plan::failure_effect::{FailureEffect, GuessedPlacement, Outage};
use swarm_plan_core::plural::{format_count, plural};

use crate::output::plan::{SwarmPlan, wording};
use crate::output::text::{
    join_abbreviated, join_abbreviated_with_or, join_at_most, join_with_and,
};
use crate::rules::advice::dependents::Dependents;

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

    /// Returns the cell under "IF IT FAILS": lost data, then what clients notice, then the other services and the quorum.
    pub(in crate::output::plan) fn summary(&self, dependents: &Dependents) -> String {
        if self.failure.nodes.len() == self.planned.plan.cluster.nodes.len() {
            return "every service is down".to_owned();
        }

        let mut by_outage: BTreeMap<Outage, Vec<usize>> = BTreeMap::new();
        for (service, outage) in &self.effect.outages {
            let is_said_with_routes = self.effect.stopped_proxies.contains(service)
                && *outage >= Outage::UntilNodeReturns;
            if !is_said_with_routes {
                by_outage.entry(*outage).or_default().push(*service);
            }
        }
        let keeping_data = by_outage.split_off(&Outage::NotRestarted);
        let describe = |(outage, services): (Outage, Vec<usize>)| {
            self.outage_clause(outage, &services, dependents)
        };

        let mut clauses: Vec<_> = by_outage.into_iter().map(describe).collect();
        clauses.extend(self.routes_clause());
        clauses.extend(self.ports_clause());
        clauses.extend(keeping_data.into_iter().map(describe));
        clauses.extend(self.possible_clause());
        if !self.failure.has_quorum {
            clauses.push("no quorum: Swarm cannot replace tasks or deploy".to_owned());
        }

        match &clauses[..] {
            [] if self.effect.stops_unrelated => {
                format!("no outage for {}", join_abbreviated(self.planned.labels))
            }
            [] => "no outage".to_owned(),
            _ => clauses.join("; "),
        }
    }

    fn names(&self, services: impl IntoIterator<Item = usize>) -> Vec<&'a str> {
        services
            .into_iter()
            .map(|it| self.planned.name_of(&self.planned.plan.services[it]))
            .collect()
    }

    /// Describes an outage of some services, such as `db is down until the node returns, which affects api`.
    fn outage_clause(&self, outage: Outage, services: &[usize], dependents: &Dependents) -> String {
        let mut names: Vec<_> =
            self.names(services.iter().copied()).into_iter().map(str::to_owned).collect();
        let is_guess = |it: &usize| {
            self.planned.failures.guessed(*it).is_some_and(GuessedPlacement::is_at_risk)
        };
        let are_all_guesses = services.iter().all(is_guess);
        for (name, _) in
            names.iter_mut().zip(services).filter(|(_, it)| !are_all_guesses && is_guess(it))
        {
            name.push_str(" (if here)");
        }

        let [is, s, its] = if names.len() == 1 { ["is", "s", "its"] } else { ["are", "", "their"] };
        // Lost data always gets all names. An outage that ends by itself needs none if there are many.
        let subject = match outage {
            Outage::WithoutData | Outage::WithoutHostPath => join_with_and(&names),
            Outage::UntilReplaced if names.len() > 2 => format_count(names.len(), "service"),
            _ => join_abbreviated(&names),
        };
        let predicate = match outage {
            Outage::WithoutData => format!("move{s} without {its} data"),
            Outage::WithoutHostPath => {
                format!("move{s} without {its} data, unless the nodes share it")
            }
            Outage::NotRestarted => format!("{is} not restarted"),
            Outage::UntilNodeReturns | Outage::UntilReplaced => {
                format!("{is} down {}", self.duration(services))
            }
            Outage::FewerTasks => format!("run{s} fewer tasks"),
        };

        let condition = if are_all_guesses { "if here, " } else { "" };
        let clients = match outage {
            Outage::WithoutHostPath | Outage::FewerTasks => None,
            Outage::UntilReplaced if self.effect.outages.len() > 2 => None,
            _ => self.clients(services, dependents),
        };
        format!("{condition}{subject} {predicate}{}", clients.unwrap_or_default())
    }

    /// Says how long the slowest of some services has no task.
    fn duration(&self, services: &[usize]) -> String {
        let times: Option<Vec<u64>> =
            services.iter().map(|it| self.failure.hit_of(*it)?.back_after).collect();
        match times.into_iter().flatten().max() {
            Some(longest) => format!("for {}", format_duration(longest)),
            None => "until the node returns".to_owned(),
        }
    }

    /// Names the other services and the routes that notice an outage, as in `, which affects api`.
    fn clients(&self, services: &[usize], dependents: &Dependents) -> Option<String> {
        let stays_down =
            |it: &usize| self.effect.outages.get(it) == Some(&Outage::UntilNodeReturns);
        let callers = services.iter().flat_map(|it| self.planned.failures.callers_of(*it));
        let callers = self.names(callers.filter(|it| !services.contains(it) && !stays_down(it)));
        let mut clients: IndexSet<_> = callers.into_iter().map(str::to_owned).collect();
        if !self.effect.stops_all_routes {
            clients.extend(
                services
                    .iter()
                    .flat_map(|it| dependents.of(self.planned.plan.services[*it].name).routes),
            );
        }
        (!clients.is_empty()).then(|| {
            format!(", which affects {}", join_at_most(&Vec::from_iter(clients), 2, "and"))
        })
    }

    fn routes_clause(&self) -> Option<String> {
        let proxies: Vec<_> = self.effect.stopped_proxies.iter().copied().collect();
        let share = if self.effect.stops_all_routes { "all" } else { "some" };
        let condition = if self.planned.failures.guessed(*proxies.first()?).is_some() {
            ", if here"
        } else {
            ""
        };
        Some(format!(
            "{share} routes are down {} ({}{condition})",
            self.duration(&proxies),
            join_abbreviated(&self.names(proxies.clone()))
        ))
    }

    /// Names the ports that close, except those of the services that are down as long as the node anyway.
    fn ports_clause(&self) -> Option<String> {
        let running = self
            .effect
            .closed_ports
            .iter()
            .filter(|(it, _)| self.failure.hit_of(**it).is_some_and(|it| it.after > 0));
        let ports: BTreeSet<u32> = running.flat_map(|(_, ports)| ports).copied().collect();
        let verb = if ports.len() == 1 { "stops" } else { "stop" };
        (!ports.is_empty()).then(|| format!("{} {verb} answering on this node", port_list(&ports)))
    }

    fn possible_clause(&self) -> Option<String> {
        const MAX_POSSIBLE: usize = 6;

        let at_risk: Vec<_> =
            self.effect.possible.iter().filter(|(_, it)| it.is_at_risk()).collect();
        let names = self.names(at_risk.iter().map(|(service, _)| **service));
        // A long list would be repeated in every row. The row of each service's planned node has its name.
        let names = if names.len() > MAX_POSSIBLE {
            format_count(names.len(), "service")
        } else {
            join_abbreviated(&names)
        };
        match at_risk[..] {
            [] => None,
            _ if at_risk.iter().all(|(_, it)| it.has_data) => {
                Some(format!("the data of {names} might be here"))
            }
            _ => Some(format!("{names} might be here, and would not recover")),
        }
    }

    /// Describes each service that is on the lost nodes, and then each that might be.
    pub(in crate::output::plan) fn services(&self) -> Vec<ServiceEffect<'a>> {
        let Self { planned, failure, .. } = self;
        let plan = planned.plan;
        let dependents = planned.dependents();

        let mut services = Vec::new();
        for hit in &failure.hits {
            let moves = failure.moves_of(hit.service);
            let assumption = planned.failures.guessed(hit.service).zip(moves.first());
            let sentences = [
                assumption.map(|(_, task)| {
                    format!("This assumes that it runs on {}.", plan.node(task.from))
                }),
                wording::dead_address(plan, moves).or_else(|| self.closed_ports(hit.service)),
                wording::affected(plan, hit, &dependents),
                wording::new_nodes(plan, moves),
            ];
            services.push(ServiceEffect {
                name: plan.services[hit.service].name,
                text: wording::hit(plan, failure, hit),
                sentences: sentences.into_iter().flatten().collect(),
            });
        }

        let nodes = join_abbreviated_with_or(
            &failure.nodes.iter().map(|it| plan.node(*it)).collect::<Vec<_>>(),
        );
        for (service, guessed) in &self.effect.possible {
            let result = if guessed.stays_down || !failure.has_quorum {
                "stay down"
            } else if guessed.has_data {
                "move without its data"
            } else {
                "be down until Swarm replaces it"
            };
            let text = format!("might run on {nodes}, and would then {result}");
            services.push(ServiceEffect {
                name: plan.services[*service].name,
                text,
                sentences: Vec::new(),
            });
        }
        services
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
    let numbers: Vec<_> = ports.iter().map(u32::to_string).collect();
    format!("{} {}", plural(ports.len(), "port"), join_abbreviated(&numbers))
}

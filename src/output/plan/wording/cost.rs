//! What the failure of a node costs, as the labelled lines under "IF IT FAILS".

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::PlannedService;
use swarm_plan_core::plan::failure_effect::Outage;
use swarm_plan_lint::rules::advice::dependents::Dependents;

use crate::output::plan::wording::{FailureText, port_ranges};
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::TableCell;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{comma_list_at_most, join_abbreviated_with_or};

/// The longest list of ports, of stacks, or of the services of several stacks.
pub(in crate::output::plan) const MAX_LISTED: usize = 8;

/// More routes than this are counted.
const MAX_ROUTES: usize = 3;

/// The names of services that say nothing without their stack.
const GENERIC_NAMES: [&str; 6] = ["app", "api", "web", "db", "database", "server"];

/// Words the failures of one swarm. Services are indexes into those of its plan.
pub(in crate::output::plan) struct FailureCosts<'a> {
    planned: SwarmPlan<'a>,
    pub(in crate::output::plan) dependents: Dependents<'a>,
    route_count: usize,
    /// The shortest clear name of each service.
    names: Vec<&'a str>,
}

impl<'a> FailureCosts<'a> {
    /// Prepares what the descriptions of all failures share: who depends on each service, the number of routes of the
    /// reverse proxies, and the shortest clear name of each service.
    pub(in crate::output::plan) fn new(planned: &SwarmPlan<'a>) -> Self {
        let dependents = planned.dependents();
        let routes = dependents.routes.values().flatten().map(|it| &it.text);
        let route_count = routes.collect::<BTreeSet<_>>().len();

        let services = &planned.plan.services;
        let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
        for service in services {
            *uses.entry(service.short_name()).or_default() += 1;
        }
        let names = services.iter().map(|service| {
            let short = service.short_name();
            // `grafana` can stand for `mon_grafana`, unless two stacks have one. A name such as `db` needs its stack.
            let is_clear = uses[short] == 1 && !GENERIC_NAMES.contains(&short);
            if is_clear { planned.plan.shown_short_name(service) } else { planned.name_of(service) }
        });
        Self { planned: *planned, dependents, route_count, names: names.collect() }
    }

    /// Returns the cell under "IF IT FAILS", with a line for each effect of a failure, such as `stays down: db`. It
    /// leaves out the `shared_ports`, which close on any node.
    pub(in crate::output::plan) fn cell(
        &self,
        lost: &FailureText,
        shared_ports: &BTreeSet<u32>,
    ) -> TableCell {
        let FailureText { failure, effect, .. } = lost;
        if failure.nodes.len() == self.planned.plan.cluster.nodes.len() {
            return "every service is down".into();
        }

        // The line about the routes already says for how long their proxies are down.
        let beside_proxies = |mut services: Vec<usize>| {
            services.retain(|it| !effect.stopped_proxies.contains(it));
            services
        };
        let interrupted = beside_proxies(lost.with_outage(Outage::UntilReplaced));
        let down_for = downtime(lost, &interrupted);
        let lists = [
            ("stays down", beside_proxies(lost.effect.staying_down()), None),
            ("moves without data", lost.with_outage(Outage::WithoutData), Some(StatusSymbol::Risk)),
            ("may move without data", lost.with_outage(Outage::WithoutHostPath), None),
            (down_for.as_str(), interrupted, None),
            ("also affects", self.other_callers(lost), None),
            ("fewer tasks", lost.with_outage(Outage::FewerTasks), None),
        ];

        let mut facts: Vec<_> = self.route_lines(lost).into_iter().map(|it| (None, it)).collect();
        for (label, services, status) in lists {
            if !services.is_empty() {
                facts.push((status, format!("{label}: {}", self.list(&services))));
            }
        }
        let ports = port_ranges(&(&lost.ports_of_survivors() - shared_ports));
        if !ports.is_empty() {
            let ports = comma_list_at_most(&ports, MAX_LISTED);
            facts.push((None, format!("ports closed here: {ports}")));
        }
        let plan = self.planned.plan;
        if !plan.quorum.is_kept() {
            // The quorum is lost already, and so is no cost of this failure. But without it, Swarm replaces no task.
            if failure.nodes.iter().any(|it| plan.loads[*it as usize].tasks > 0) {
                facts.push((None, "its tasks are not replaced".to_owned()));
            }
        } else if !failure.has_quorum {
            facts.push((None, "no quorum: no deploys or recovery".to_owned()));
        }
        if facts.is_empty() {
            facts.push((None, self.describe_harmless(lost)));
        }
        TableCell::of_facts(&facts)
    }

    /// Names all these services. In a plan of several stacks, a long list becomes `12 services in blog, shop`.
    pub(in crate::output::plan) fn list(&self, services: &[usize]) -> String {
        if self.planned.stacks.is_empty() || services.len() <= MAX_LISTED {
            return services.iter().map(|it| self.names[*it]).collect::<Vec<_>>().join(", ");
        }
        let stacks: BTreeSet<_> =
            services.iter().map(|it| stack_of(&self.planned.plan.services[*it])).collect();
        let stacks = comma_list_at_most(&Vec::from_iter(stacks), MAX_LISTED);
        format!("{} services in {stacks}", services.len())
    }

    /// Returns the services that call one which a failure disrupts, and are not disrupted themselves.
    pub(in crate::output::plan) fn other_callers(&self, lost: &FailureText) -> Vec<usize> {
        let disrupted = lost.disrupted();
        let SwarmPlan { plan, failures, connections, .. } = self.planned;
        let mut callers = BTreeSet::new();
        for &service in &disrupted {
            let name = plan.services[service].name;
            // The members of a cluster call each other, but not as clients.
            let is_peer =
                |it: usize| connections.dependencies.are_peers(name, plan.services[it].name);
            callers.extend(failures.callers_of(service).filter(|it| !is_peer(*it)));
        }
        // A finished migration, or a service with `replicas: 0`, makes no calls that could fail.
        callers
            .difference(&disrupted)
            .copied()
            .filter(|it| self.planned.keeps_running(*it))
            .collect()
    }

    /// Names the proxies that stop, or else the routes that lead to a disrupted service.
    fn route_lines(&self, lost: &FailureText) -> Vec<String> {
        let proxies = &lost.effect.stopped_proxies;
        if proxies.is_empty() {
            return Vec::from_iter(self.affected_routes(lost));
        }

        let staying_down = lost.effect.staying_down();
        let (lasting, brief): (Vec<usize>, Vec<usize>) =
            proxies.iter().copied().partition(|it| staying_down.contains(it));
        let groups = [("stay down".to_owned(), lasting), (downtime(lost, &brief), brief)];
        let lines = groups.into_iter().filter(|(_, it)| !it.is_empty()).map(|(state, group)| {
            let are_all = lost.effect.stops_all_routes && group.len() == proxies.len();
            let share = if are_all { "all" } else { "some" };
            format!("{share} routes {state}: {}", self.list(&group))
        });
        lines.collect()
    }

    /// Returns the addresses of the routes that lead to a disrupted service, or through it.
    pub(in crate::output::plan) fn routes_to_disrupted(&self, lost: &FailureText) -> Vec<String> {
        let names = lost.disrupted().into_iter().map(|it| self.planned.plan.services[it].name);
        self.dependents.routes_to(&names.collect::<Vec<_>>())
    }

    fn affected_routes(&self, lost: &FailureText) -> Option<String> {
        let routes = self.routes_to_disrupted(lost);
        match routes.len() {
            0 => None,
            1..=MAX_ROUTES => Some(format!("routes affected: {}", routes.join(", "))),
            many => Some(format!("routes affected: {many} of {}", self.route_count)),
        }
    }

    /// Returns the cell under "IF IT FAILS" for a failure with no outage to list, such as
    /// `no outage, unless db is here`.
    fn describe_harmless(&self, lost: &FailureText) -> String {
        let closes_ports = !lost.effect.closed_ports.is_empty();
        let result = if closes_ports {
            // These ports close with any node, so a note below the table names them.
            "only its own ports close".to_owned()
        } else if self.planned.labels.is_empty() {
            // A plan without the `labels` of its stacks, as in a diff, does not know what they need from other stacks.
            format!("every service of {} keeps a task", self.planned.title())
        } else if lost.effect.stops_unrelated {
            // A service that the selected stacks do not need stops or loses a host port, so only speak for those.
            if self.planned.labels.len() > 1 {
                "no outage for these stacks".to_owned()
            } else {
                format!("no outage for {}", self.planned.title())
            }
        } else {
            "no outage".to_owned()
        };

        // The plan has these services elsewhere, but Swarm might have put them on this node. Those with data are summed
        // up as "data", and the others are named if Swarm would not replace them.
        let possible = &lost.effect.possible;
        let stateless = possible.iter().filter(|(_, it)| it.stays_down && !it.has_data);
        let data = possible.values().any(|it| it.has_data).then_some("data");
        let risks: Vec<_> =
            data.into_iter().chain(stateless.map(|(it, _)| self.names[*it])).collect();
        if risks.is_empty() {
            result
        } else {
            format!("{result}, unless {} is here", join_abbreviated_with_or(&risks))
        }
    }
}

/// Returns a label such as `down for 30s`, with the time of the slowest of these services.
fn downtime(lost: &FailureText, services: &[usize]) -> String {
    let times = services.iter().filter_map(|it| lost.failure.hit_of(*it)?.back_after);
    format!("down for {}", format_duration(times.max().unwrap_or_default()))
}

/// Returns the stack of a service. Without its file, the name up to the first underscore stands for it.
pub(in crate::output::plan) fn stack_of<'a>(service: &PlannedService<'a>) -> &'a str {
    let name = service.name;
    let of_file = service.key.and_then(|key| name.strip_suffix(key)?.strip_suffix('_'));
    of_file.or_else(|| name.split('_').next()).unwrap_or(name)
}

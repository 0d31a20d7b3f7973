//! What the files prove about each service if the nodes are not known: what it needs from a node, and what its update does.

use swarm_plan_core::amount::{cpus_named, memory};
use swarm_plan_core::plan::{Service, Update};
use swarm_plan_core::plural::count;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec};

use crate::analysis::not_checked::GapKind;
use crate::analysis::requests::{Entrances, RequestPath, can_overlap, stops_all_tasks};
use crate::output::downtime::Downtime;
use crate::output::plan::SwarmPlan;
use crate::output::plan::page::TableCell;
use crate::output::plan::words::{SEE_ERROR, capitalized, constraint};
use crate::output::status_symbols::Sign;
use crate::output::text::{few, shortened};

/// The row of one service.
pub(in crate::output::plan) struct NeedsRow<'a> {
    pub name: &'a str,
    spec: &'a ServiceSpec,
    /// The number of replicas, or `per node`.
    pub tasks: String,
    pub needs: Vec<String>,
    pub update: TableCell,
    pub impact: UpdateImpact,
}

/// What the clients of a service notice of its update, from the least to the most.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::output::plan) enum UpdateImpact {
    None,
    FailedRequests,
    Downtime,
    /// A finding says why the update might not work.
    Problem,
}

impl NeedsRow<'_> {
    /// Returns the needs that are placement constraints, which come first.
    pub(in crate::output::plan) fn constraints(&self) -> &[String] {
        let placement = self.spec.task_template.placement.as_ref();
        &self.needs[..placement.map_or(0, |it| it.constraints.len())]
    }
}

/// Returns the rows of the stack's services, those with a problem first.
pub(in crate::output::plan) fn needs_rows<'a>(planned: &SwarmPlan<'a>) -> Vec<NeedsRow<'a>> {
    let services = planned.plan.services.iter().enumerate();
    let own = services.filter(|(_, service)| service.key.is_some());
    let mut rows: Vec<_> = own.map(|(at, service)| row(planned, at, service)).collect();
    rows.sort_by_key(|it| it.impact != UpdateImpact::Problem);
    rows
}

/// Returns the headline of plans without a problem, such as `all 3 services can be updated (1 with downtime)`.
pub(super) fn updatable(swarms: &[&SwarmPlan]) -> String {
    let rows: Vec<_> = swarms.iter().flat_map(|it| needs_rows(it)).collect();
    let services = match rows.len() {
        0 if swarms.iter().any(|it| is_partial(it)) => {
            return "nothing was planned, because only parts of the services are known".to_owned();
        }
        0 => return "no services to update".to_owned(),
        1 => "the only service".to_owned(),
        2 => "both services".to_owned(),
        more => format!("all {more} services"),
    };

    let impacts =
        [(UpdateImpact::Downtime, "downtime"), (UpdateImpact::FailedRequests, "failed requests")];
    let mut parts = Vec::new();
    for (impact, noun) in impacts {
        match rows.iter().filter(|it| it.impact == impact).count() {
            0 => {}
            all if all == rows.len() => return format!("{services} can be updated (with {noun})"),
            some => parts.push(format!("{some} with {noun}")),
        }
    }

    if parts.is_empty() {
        format!("{services} can be updated")
    } else {
        format!("{services} can be updated ({})", parts.join(", "))
    }
}

/// Whether the deploy adds files to a stack that were not found.
fn is_partial(planned: &SwarmPlan) -> bool {
    planned.not_checked.is_some_and(|it| it.iter().any(|(kind, _)| kind == GapKind::PartialStack))
}

/// Returns a sentence for each edit that keeps services available during their updates.
pub(in crate::output::plan) fn availability_advice(planned: &SwarmPlan) -> Vec<String> {
    let rows = needs_rows(planned);
    let with_impact = |impact| rows.iter().filter(move |it| it.impact == impact);

    // A service without clients can be a worker or a scheduler, which must not run twice.
    let dependents = planned.connections.dependents();
    let has_clients = |row: &NeedsRow| {
        planned.entrances.of(row.spec).way != RequestPath::None
            || dependents.of(row.name).sentence().is_some()
    };
    let avoidable = with_impact(UpdateImpact::Downtime)
        .filter(|it| stops_all_tasks(it.spec) && can_overlap(it.spec) && has_clients(it));
    let names: Vec<_> = avoidable.map(|it| it.name).collect();

    let mut advice = Vec::new();
    if !names.is_empty() {
        advice.push(format!(
            "To reduce the downtime of {}, use `order: start-first` and a health check.",
            few(&names)
        ));
    }
    let edits =
        planned.entrances.advice(with_impact(UpdateImpact::FailedRequests).map(|it| it.spec));
    advice.extend(edits.iter().flat_map(|it| it.lines()).map(|it| format!("{}.", capitalized(it))));
    advice
}

fn row<'a>(planned: &SwarmPlan, at: usize, service: &Service<'a>) -> NeedsRow<'a> {
    let mut needs = node_needs(service.spec);
    let unknown = planned.unknown_placement.get(service.name);
    needs.extend(unknown.map(|it| format!("depends on {}", shortened(it, 1, "and"))));

    let tasks = match &service.spec.mode {
        Mode::Global(_) | Mode::GlobalJob(_) => "per node".to_owned(),
        Mode::Replicated(_) | Mode::ReplicatedJob(_) => service.wanted().to_string(),
    };
    let (impact, update) = update(planned, at, service);
    NeedsRow { name: service.name, spec: service.spec, tasks, needs, update, impact }
}

/// Lists what a node must offer a task: its constraints, its reservations, and its ports in host mode.
pub(super) fn node_needs(spec: &ServiceSpec) -> Vec<String> {
    let task = &spec.task_template;
    let constraints = task.placement.iter().flat_map(|it| &it.constraints);
    let mut needs: Vec<_> = constraints.map(|it| constraint(it)).collect();

    if let Some(reserved) = task.resources.as_ref().and_then(|it| it.reservations.as_ref()) {
        needs.extend((reserved.nano_cpus > 0).then(|| cpus_named(reserved.nano_cpus)));
        needs.extend((reserved.memory_bytes > 0).then(|| memory(reserved.memory_bytes)));
        let generic = reserved.generic_resources.iter();
        let generic = generic.filter_map(|it| it.discrete_resource_spec.as_ref());
        needs.extend(generic.map(|it| format!("{} {}", it.value, it.kind)));
    }

    let ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    let on_host = ports.filter(|it| !it.is_ingress() && it.published_port > 0);
    let mut numbers: Vec<_> = on_host.map(|it| it.published_port.to_string()).collect();
    // TCP and UDP often share a number.
    numbers.dedup();
    match &numbers[..] {
        [] => {}
        [only] => needs.push(format!("free port {only}")),
        several => needs.push(format!("free ports {}", few(several))),
    }

    let most = task.placement.as_ref().map_or(0, |it| it.max_replicas);
    if let Mode::Replicated(mode) = &spec.mode
        && most > 0
        && let Some(replicas) = mode.replicas.filter(|it| *it > most)
    {
        needs.push(format!("at least {}", count(replicas.div_ceil(most), "node")));
    }
    needs
}

fn update(planned: &SwarmPlan, at: usize, service: &Service) -> (UpdateImpact, TableCell) {
    let plan = planned.plan;
    let problem = |text, status| (UpdateImpact::Problem, TableCell::with_status(text, status));
    let unnoticed = |text: &str| (UpdateImpact::None, TableCell::from(text));

    if planned.broken.contains_key(service.name) {
        problem(SEE_ERROR, Sign::Fails)
    } else if service.is_rejected() {
        problem("! tasks cannot start", Sign::Risk)
    } else if service.spec.mode.is_job() {
        unnoticed("runs as a job")
    } else if !service.spec.mode.is_per_node() && service.wanted() == 0 {
        unnoticed("-")
    } else if plan.update_of(at).is_some_and(Update::never_ends) {
        problem("! needs a spare node", Sign::Risk)
    } else if service.runs_once(&plan.services) {
        unnoticed("runs once")
    } else {
        let (impact, text) = rolling_update(planned.entrances, service);
        (impact, text.into())
    }
}

/// Describes an update from the spec alone, because its durations and the number of global tasks depend on the nodes.
fn rolling_update(entrances: &Entrances, service: &Service) -> (UpdateImpact, String) {
    let spec = service.spec;
    let at_once = spec.update_config.as_ref().map_or(1, |it| it.parallelism);
    let replicas = (!spec.mode.is_per_node()).then(|| service.wanted());
    let entrance = entrances.of(spec);
    let fails = |text: &str| (UpdateImpact::FailedRequests, text.to_owned());

    match entrances.downtime_without_plan(spec) {
        Some(downtime @ Downtime::Whole(_)) => (UpdateImpact::Downtime, downtime.to_string()),
        _ if stops_all_tasks(spec) => {
            let tasks = if replicas == Some(1) { "task starts" } else { "tasks start" };
            (UpdateImpact::Downtime, format!("down until the new {tasks}"))
        }
        Some(Downtime::OnEachNode(_)) => fails("requests fail on each node in turn"),
        Some(Downtime::Partial(_)) => fails("requests can fail until Traefik refreshes"),
        Some(downtime) => fails(&downtime.to_string()),
        None if entrance.has_health_check == Some(false) && entrance.way != RequestPath::None => {
            fails("requests can fail without a health check")
        }
        None if spec.starts_first() => (UpdateImpact::None, entrances.no_downtime(spec).to_owned()),
        None => {
            let text = match replicas.map(|all| (all.saturating_sub(at_once), all)) {
                Some((1, all)) => format!("1 of {all} stays up"),
                Some((left, all)) => format!("{left} of {all} stay up"),
                None if at_once == 1 => "one node at a time".to_owned(),
                None => format!("{at_once} nodes at a time"),
            };
            (UpdateImpact::None, text)
        }
    }
}

//! The row of one service: how many tasks run, where, and what its update does. A problem is marked with its cause.

use std::collections::BTreeMap;

use swarm_plan_core::plan::{Breach, PlannedService, Update};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::rollout::DeadEndKind;
use swarm_plan_core::swarm::unknown::pins_to_one_node;
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::behavior::constraints::with_spaces;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group};

use crate::output::plan::report::needs::node_needs;
use crate::output::plan::wording;
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::TableCell;
use crate::review::forecast::{Downtime, UpdateEffect, UpdateForecast, UpdatedTasks};
use crate::review::reported_finding::{DisprovedPart, ReportedFinding};
use crate::review::simulation::SwarmPlan;
use crate::review::text::join_abbreviated;

/// One service of a planned stack.
pub(in crate::output::plan) struct ServiceRow<'a> {
    /// Its index in the plan.
    pub index: usize,
    pub service: &'a PlannedService<'a>,
    /// The running and the desired number of tasks, such as `2/4`. Without nodes, only the desired number.
    pub tasks: TableCell,
    /// The nodes of its tasks, or else what it needs from a node.
    pub nodes: TableCell,
    /// Its step in a safe update of its stack, from 1. `None` if it can be updated at any time.
    pub order: Option<usize>,
    pub update: TableCell,
    /// The requests that the update in the table loses.
    pub downtime: Option<Downtime>,
    /// The update whose method the row has to give. The table words it, because that depends on the other rows.
    pub(super) forecast: Option<UpdateForecast>,
}

/// The fields of a [`ServiceRow`] that describe its update.
struct UpdateColumn {
    cell: TableCell,
    downtime: Option<Downtime>,
    forecast: Option<UpdateForecast>,
}

impl From<TableCell> for UpdateColumn {
    fn from(cell: TableCell) -> Self {
        Self { cell, downtime: None, forecast: None }
    }
}

impl UpdateColumn {
    fn with_method(cell: TableCell, forecast: UpdateForecast) -> Self {
        Self { cell, downtime: None, forecast: Some(forecast) }
    }
}

impl<'a> ServiceRow<'a> {
    /// Returns the name of its stack.
    pub(super) fn stack(&self) -> &'a str {
        wording::stack_of(self.service)
    }

    pub(super) fn has_problem(&self) -> bool {
        self.nodes.problem().or(self.update.problem()).is_some()
    }
}

/// Returns a row of the table of services for each service of the planned stacks. The caller fills in the column ORDER.
pub(super) fn rows<'a>(planned: &SwarmPlan<'a>) -> Vec<ServiceRow<'a>> {
    let mut findings: BTreeMap<String, Vec<&ReportedFinding>> = BTreeMap::new();
    for (stack, own) in planned.findings_by_stack {
        // An info-level finding can be good news, such as a return to the old volume.
        let problems = own.iter().filter(|it| it.severity >= Severity::Warning);
        for (key, finding) in problems.filter_map(|it| Some((it.service.as_ref()?, it))) {
            findings.entry(Namespace(stack).qualify(key)).or_default().push(finding);
        }
    }

    let replaces_tasks = wording::replaces(planned.plan);
    // A service without a `key` runs in the swarm, but is in none of these stacks.
    let services = planned.plan.services.iter().enumerate().filter(|(_, it)| it.key.is_some());
    let rows = services.map(|(index, service)| {
        let findings = findings.get(service.name).map_or(&[][..], Vec::as_slice);
        // `fault` is the sign for a problem that the simulation finds. It is only a risk if the plan rests on a guess,
        // but a rule can still be certain that this service cannot be placed.
        let has_placement_error = findings.iter().any(|it| it.fails_deploy && is_of_placement(it));
        let fault = if has_placement_error { StatusSymbol::Fails } else { planned.fault() };
        RowBuilder { planned, index, service, replaces_tasks, fault }.row(findings)
    });
    rows.collect()
}

fn is_of_placement(finding: &ReportedFinding) -> bool {
    finding.is_of_placement() || rules::definition(finding.rule).group == Group::Placement
}

struct RowBuilder<'p, 'a> {
    planned: &'p SwarmPlan<'a>,
    index: usize,
    service: &'a PlannedService<'a>,
    /// Whether the deploy updates any running service.
    replaces_tasks: bool,
    /// The status of a problem that the simulation finds for this service.
    fault: StatusSymbol,
}

impl<'a> RowBuilder<'_, 'a> {
    /// Builds the row of one service in the table of `plan`, from the simulation and the service's `findings`.
    ///
    /// The simulation cannot see every problem, such as a program that crashes once its task has a node. The worst
    /// finding that it has not already shown is therefore added to the column of the update.
    fn row(&self, findings: &[&ReportedFinding]) -> ServiceRow<'a> {
        let (tasks, nodes) =
            if self.planned.hides_nodes() { self.needs() } else { self.placement() };
        let UpdateColumn { cell: mut update, downtime, mut forecast } = self.update();

        // Don't repeat a problem that the simulation has already put into the row.
        let has_simulated_problem = nodes.problem().or(update.problem()).is_some();
        let is_shown =
            |finding: &ReportedFinding| has_simulated_problem && self.is_simulated_too(finding);
        // Take the first finding that fails the deploy, or else the first of all.
        if let Some(worst) =
            findings.iter().filter(|it| !is_shown(it)).min_by_key(|it| !it.fails_deploy)
        {
            let cause = worst.short_cause();
            let status = if worst.fails_deploy { StatusSymbol::Fails } else { StatusSymbol::Risk };
            // A forecast such as "no downtime" assumes that the new tasks work, so a finding that stops them replaces
            // it. Any other finding is added below it, as is one in a cell that already shows a problem.
            update = if worst.stage.stops == FailureScope::Tasks && update.status.is_none() {
                forecast = Some(self.configured());
                TableCell::of_problem(status, cause)
            } else {
                update.with_mark(status, cause)
            };
        } else if self.planned.broken.contains_key(self.service.name) && update.status.is_none() {
            // No finding is left to give a cause, but an error is known to break the service. Unless the cell already
            // shows a problem, replace its forecast, which assumes that the update works.
            update = TableCell::of_problem(StatusSymbol::Fails, "will fail");
            forecast = None;
        }
        // A cell has room for one mark, so a violation of `min-available` must be worse than the problem that it shows.
        let is_violation_worse =
            update.problem().is_none_or(|it| it != StatusSymbol::Fails && it != self.fault);
        if is_violation_worse && self.violates_min_available() {
            update = update.with_mark(self.fault, "fewer tasks than `min-available`");
        }

        ServiceRow {
            index: self.index,
            service: self.service,
            tasks,
            nodes,
            order: None,
            update,
            forecast,
            downtime,
        }
    }

    /// Whether a finding is about a kind of problem that the simulation finds too: the service is down, or its tasks
    /// cannot start because they get no node or the nodes reject them.
    fn is_simulated_too(&self, finding: &ReportedFinding) -> bool {
        let is_placement_or_rejection =
            is_of_placement(finding) || self.service.is_rejected(self.planned.plan.facts);
        // Assume that a finding which stops neither the tasks nor the deploy is no reason for missing tasks.
        let stops_something = finding.stage.stops != FailureScope::Nothing;
        (is_placement_or_rejection && stops_something)
            || RuleTopic::of(finding.rule) == RuleTopic::ServiceDown
    }

    /// Returns two cells for a service in a report that shows the nodes: its running and desired tasks, such as `2/4`,
    /// and the nodes that run them. Tasks that will not run are marked as a problem.
    ///
    /// The cells come from the simulation, but are corrected for what it cannot see:
    /// errors that keep a task from working once it has a node.
    fn placement(&self) -> (TableCell, TableCell) {
        let Self { planned, service, .. } = *self;
        let plan = planned.plan;
        let count =
            format!("{}/{}", wording::running(service, planned.plan.facts), service.wanted());

        // The simulation ignores a constraint with an unknown value, such as `node.hostname == ${HOST}`. If that makes
        // its choice of nodes meaningless, show the constraints instead.
        let nodes = TableCell::from(match planned.constraints_in_place_of_nodes(service) {
            Some(unknown) => {
                let constraints: Vec<_> = unknown.constraints().map(with_spaces).collect();
                planned.stand_ins.in_value(&constraints.join(", "))
            }
            None => wording::placement(plan, wording::nodes_of(service, planned.plan.facts)),
        });

        if self.missing_tasks().is_some() {
            // The cause is in the last column, which has room for it.
            let problem = if service.is_rejected(self.planned.plan.facts) {
                "rejected".to_owned()
            } else {
                format!("{} pending", service.missing())
            };
            return (
                TableCell::with_status(&count, self.fault),
                nodes.with_mark(self.fault, &problem),
            );
        }
        if self.has_unknown_count() {
            // A global service has a task on each matching node, and it is not known which nodes match.
            return ("per node".into(), nodes);
        }
        let might_not_work = planned.broken.get(service.name) == Some(&DisprovedPart::Tasks);
        match service.wanted() {
            // A global service without tasks is probably a mistake in its constraints, but `replicas: 0` is deliberate.
            0 if service.spec.mode.is_per_node() => {
                (count.into(), TableCell::of_problem(StatusSymbol::Risk, "no node matches"))
            }
            0 => (count.into(), "none".into()),
            wanted if might_not_work => (format!("?/{wanted}").into(), nodes),
            // The tasks have nodes, but the swarm shows that some of them don't run at the moment.
            _ if service.down.is_some() => {
                (count.into(), nodes.with_mark(StatusSymbol::Risk, "not all running now"))
            }
            _ => (count.into(), nodes),
        }
    }

    /// Whether too few of its tasks run after the deploy, during an update or after a failure.
    fn violates_min_available(&self) -> bool {
        self.planned.plan.breaches.iter().any(|breach| match breach {
            Breach::Available { service, .. } | Breach::Update { service, .. } => {
                *service == self.index
            }
            Breach::Failure { .. } => false,
        })
    }

    /// Says why tasks will not run, if some will not.
    fn missing_tasks(&self) -> Option<String> {
        let plan = self.planned.plan;
        if self.service.is_rejected(self.planned.plan.facts) {
            let cause = if self.service.lacks_image(self.planned.plan.facts) {
                "its image does not exist"
            } else {
                "the nodes reject its tasks"
            };
            return Some(cause.to_owned());
        }

        // The pending tasks of a job that finishes are only queued.
        let is_queued = plan.job_of(self.index).is_some_and(|it| it.done_at.is_some());
        let missing = self.service.missing();
        let pending = plan.pending_of(self.index).filter(|_| missing > 0 && !is_queued)?;
        Some(wording::nowhere(plan, pending))
    }

    /// Returns two cells for a service whose real nodes are unknown: its desired number of tasks, and what it needs
    /// from a node, such as `node.role == worker, 2 CPUs`.
    ///
    /// The simulation has used made-up nodes, so a problem that it finds is only marked as a risk.
    fn needs(&self) -> (TableCell, TableCell) {
        let service = self.service;
        let mut needs = node_needs(service.spec);
        if self.planned.constraints_in_place_of_nodes(service).is_some() {
            // For `node.hostname == ${DB_NODE}`, the spec names the node that the simulation has assumed. Leave it out.
            needs.retain(|it| !pins_to_one_node(it));
        }
        if let Some(unknown) = self.planned.unknown_placement.get(service.name) {
            let names = self.planned.names_of_placement(unknown);
            needs.push(format!("depends on {}", join_abbreviated(&names)));
        }

        let mut cell = TableCell::from(if needs.is_empty() {
            "any node".to_owned()
        } else {
            needs.join(", ")
        });
        if service.is_rejected(self.planned.plan.facts) {
            cell = cell.with_mark(StatusSymbol::Risk, "the nodes reject its tasks");
        } else if self.missing_tasks().is_some() {
            cell = cell.with_mark(StatusSymbol::Risk, "pending unless enough nodes are suitable");
        }
        let tasks = if self.has_unknown_count() {
            "per node".to_owned()
        } else {
            service.wanted().to_string()
        };
        (tasks.into(), cell)
    }

    /// Returns the cell under "ROLLING UPDATE", and the requests that this update loses, if any.
    ///
    /// If the running services are known, the cell says what this deploy does to the service. Otherwise, it describes
    /// any future update, such as "down for 15s".
    fn update(&self) -> UpdateColumn {
        let planned = self.planned;
        let plan = planned.plan;
        // Without a quorum, Swarm rejects every update. If tasks are missing too, explain that instead.
        if !plan.quorum.is_kept() && self.missing_tasks().is_none() {
            return TableCell::of_problem(self.fault, "not possible without a quorum").into();
        }
        let simulated = plan.update_of(self.index);
        if let Some(problem) = self.failed_update(simulated) {
            return problem;
        }

        // Use the simulated times only if they mean something: the nodes are real or shown, the number of tasks is
        // known, and the update ends. Otherwise, predict the update from `update_config`.
        let forecast = match simulated {
            Some(update)
                if !self.has_unknown_count() && !planned.hides_nodes() && !update.never_ends() =>
            {
                UpdateForecast::simulated(plan, update, planned.entrances)
            }
            _ => self.configured(),
        };
        let is_one_shot = matches!(forecast.effect, UpdateEffect::Reruns(_));
        // The deploy replaces none of its tasks, because the service is new or unchanged, for example.
        if let Some(fate) = self.fate_without_update() {
            // If the deploy restarts no service at all (`replaces_tasks` is false), the column would say little, so add
            // the forecast for a later update. A service that is meant to exit gets none.
            let cell = TableCell::from(fate);
            if self.replaces_tasks || is_one_shot {
                return cell.into();
            }
            let next = format!("next update: {}", forecast.summary());
            return UpdateColumn::with_method(cell.with_detail(&next), forecast);
        }

        let cell = TableCell::from(forecast.summary());
        // A service that is meant to exit, or that has no tasks, loses no requests and needs no batch size or order.
        if is_one_shot {
            cell.into()
        } else if self.task_count() == Some(0) {
            let is_global = self.service.spec.mode.is_per_node();
            TableCell::from(if is_global { "no tasks to update" } else { "scaled to 0" }).into()
        } else {
            UpdateColumn { cell, downtime: forecast.downtime().cloned(), forecast: Some(forecast) }
        }
    }

    /// Says what a deploy to a running swarm does to a service whose tasks it does not replace, such as `new` or
    /// `unchanged`. Returns `None` if the row should describe an update instead.
    fn fate_without_update(&self) -> Option<&'static str> {
        // Treat the running services as unknown, unless their whole state was read or the deploy updates some.
        let knows_swarm = self.replaces_tasks || self.planned.plan.cluster.running.is_some();
        if !knows_swarm {
            return None;
        }
        // A job runs again with every deploy.
        if self.service.spec.mode.is_job() {
            return None;
        }
        // The simulation assumes that an unknown value, as in `image: api:${TAG}`, is the one that runs. `assumed` is
        // set if it has done so for this service, so that the real deploy might change more.
        let assumed =
            Some(self.planned.plan.facts.of(self.service.spec)).filter(|it| it.written.is_some());
        match &self.service.change {
            None => Some("new"),
            Some(change) if change.replaced > 0 => None,
            Some(_) if assumed.is_some_and(|it| it.may_restart(self.service.spec)) => {
                Some("might restart")
            }
            Some(change) if change.fields.is_empty() => {
                Some(if assumed.is_some() { "might change" } else { "unchanged" })
            }
            // A global service that loses all its nodes stops.
            Some(_) if self.service.spec.mode.is_per_node() && self.task_count() == Some(0) => None,
            Some(_) => Some("no task restarts"),
        }
    }

    /// Returns the cell for an update or a job that does not finish, or that cannot even start. Returns `None` if the
    /// simulation shows no such problem.
    ///
    /// If the real nodes are unknown (`hides_nodes`), a lack of room on the made-up ones proves nothing. Pending tasks
    /// and jobs are then not reported here, and the stuck update of a replicated service only "needs a spare node".
    fn failed_update(&self, simulated: Option<&Update>) -> Option<UpdateColumn> {
        let Self { planned, service, fault, .. } = *self;
        if service.is_refused() {
            return Some(TableCell::of_problem(fault, "Swarm rejects the change").into());
        }
        if !planned.hides_nodes()
            && let Some(cause) = self.missing_tasks()
        {
            if wording::running(service, planned.plan.facts) == 0 {
                return Some(
                    TableCell::with_status(&format!("cannot start: {cause}"), fault).into(),
                );
            }
            let tasks = if service.is_rejected(self.planned.plan.facts) {
                "new tasks".to_owned()
            } else {
                format_count(service.missing(), "task")
            };
            let cell = TableCell::with_status(&format!("{tasks} cannot start: {cause}"), fault);
            return Some(UpdateColumn::with_method(cell, self.configured()));
        }
        // A job without `done_at` never completes in the simulation.
        if let Some(job) = planned
            .plan
            .job_of(self.index)
            .filter(|it| it.done_at.is_none() && !planned.hides_nodes())
        {
            return Some(
                TableCell::of_problem(
                    fault,
                    &format!("only {} of {} tasks of the job can finish", job.completed, job.total),
                )
                .into(),
            );
        }

        // If tasks are missing even without an update, that is the problem to show, and not the stuck update.
        let update = simulated.filter(|it| it.never_ends() && service.missing() == 0)?;
        let result = if planned.hides_nodes() && wording::can_use_spare_node(service) {
            "needs a spare node"
        } else if self.replaces_tasks && !update.is_deploy {
            // This deploy updates other services, but not this one.
            "next update cannot finish"
        } else {
            "cannot finish"
        };
        let problem = format!("{result}: {}", why_stuck(service, update));
        Some(UpdateColumn::with_method(TableCell::of_problem(fault, &problem), self.configured()))
    }

    fn configured(&self) -> UpdateForecast {
        let all = self.task_count();
        let one_shot = self.service.one_shot(&self.planned.plan.services);
        UpdateForecast::configured(
            self.service.spec,
            UpdatedTasks { replaced: all, all },
            one_shot,
            self.planned.entrances,
        )
    }

    fn task_count(&self) -> Option<u64> {
        (!self.has_unknown_count()).then(|| self.service.wanted())
    }

    /// Whether it is a global service whose nodes are not known.
    fn has_unknown_count(&self) -> bool {
        let Self { planned, service, .. } = *self;
        service.spec.mode.is_per_node()
            && planned.hides_nodes()
            && !service.spec.is_pinned_to_one_node()
    }
}

/// Says why the new task of an update does not start.
fn why_stuck(service: &PlannedService, update: &Update) -> String {
    // An `Overlap` of the old and the new task is a risk, but does not keep the new one from starting.
    let obstacle = update.dead_ends.iter().map(|it| it.kind).find(|it| *it != DeadEndKind::Overlap);
    let cause = match obstacle {
        Some(DeadEndKind::StartFirstHostPort) => {
            // Only a port in host mode with a fixed number can conflict with that of the old task.
            let mut ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
            let port = ports.find(|it| !it.is_ingress() && it.published_port > 0);
            return format!("port {} is in use", port.map_or(0, |it| it.published_port));
        }
        Some(DeadEndKind::StartFirstNoRoom) => "no room for an extra task",
        Some(DeadEndKind::StartFirstMaxReplicas) => "`max_replicas_per_node` is reached",
        Some(DeadEndKind::Silent) => "the new task neither starts nor fails",
        _ => "no node for the new task",
    };
    cause.to_owned()
}

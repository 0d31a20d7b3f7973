//! The table of services: their rows, grouped by stack and sorted by the order in which to update them.

use std::collections::{BTreeMap, BTreeSet};

use indexmap::IndexMap;
use swarm_plan_core::plan::{Failure, Hit, Outcome, PlannedService};
use swarm_plan_core::plural::format_count;

use crate::output::plan::report::rows::{ServiceRow, rows};
use crate::output::plan::wording;
use crate::output::plan::wording::{loses_data, running};
use crate::output::status_symbols::StatusSymbol;
use crate::output::table::{ColumnTable, TableCell};
use crate::review::forecast::UpdateMethod;
use crate::review::simulation::SwarmPlan;

/// What a job has in place of its nodes after a failure.
pub(in crate::output::plan) const FINISHED: &str = "none (finished)";

/// With more services than this in several stacks, a stack without problems shrinks to one row.
const MANY_SERVICES: usize = 40;

/// The services of one swarm.
pub(in crate::output::plan) struct ServiceTable<'a> {
    planned: SwarmPlan<'a>,
    /// The rows of each stack, in the order of the deploys.
    stacks: IndexMap<&'a str, Vec<ServiceRow<'a>>>,
    /// Whether the order matters for any service.
    pub(super) has_order: bool,
    /// The method that the rows leave out, because a sentence states it.
    usual_method: Option<UpdateMethod>,
}

impl<'a> ServiceTable<'a> {
    /// Builds the table of services. It groups the rows by stack, sorts them in the order in which to update them, and
    /// finds the commonest update method, which one sentence states for all rows.
    pub(in crate::output::plan) fn new(planned: &SwarmPlan<'a>) -> Self {
        let mut stacks: IndexMap<_, Vec<_>> =
            planned.stacks.iter().map(|it| (*it, Vec::new())).collect();
        for row in rows(planned) {
            stacks.entry(row.stack()).or_default().push(row);
        }
        stacks.retain(|_, rows| !rows.is_empty());

        let updated = wording::updated_services(planned);
        // Without a quorum, Swarm rejects every update. A stack with one service has no order.
        let can_update = planned.plan.quorum.is_kept();
        for rows in stacks.values_mut().filter(|it| can_update && it.len() > 1) {
            sort_by_order(rows, &updated, planned);
        }
        let has_order = stacks.values().flatten().any(|it| it.order.is_some());

        let forecasts = stacks.values().flatten().filter_map(|it| it.forecast.as_ref());
        let usual_method = UpdateMethod::commonest(forecasts);
        Self { planned: *planned, stacks, has_order, usual_method }
    }

    /// Makes each row give its whole method, for a table that has no sentences below it.
    pub(in crate::output::plan) fn with_whole_methods(self) -> Self {
        Self { usual_method: None, ..self }
    }

    /// States the method that the rows leave out.
    pub(in crate::output::plan) fn method_sentence(&self) -> Option<String> {
        let has_exceptions = self.rows().any(|it| !self.differences(it).is_empty());
        let exceptions = if has_exceptions { ", unless noted" } else { "" };
        Some(format!("Each service updates {}{exceptions}.", self.usual_method?))
    }

    /// Returns how the method of a row differs from the usual one.
    fn differences(&self, row: &ServiceRow) -> Vec<String> {
        row.forecast.as_ref().map_or_default(|it| it.differences(self.usual_method))
    }

    pub(in crate::output::plan) fn rows(&self) -> impl Iterator<Item = &ServiceRow<'a>> {
        self.stacks.values().flatten()
    }

    /// Returns the headings of the columns.
    pub(in crate::output::plan) fn heads(&self) -> Vec<&'static str> {
        let nodes = if self.planned.hides_nodes() { "NEEDS" } else { "NODES" };
        let order = self.has_order.then_some("ORDER");
        ["SERVICE", "TASKS", nodes].into_iter().chain(order).chain(["ROLLING UPDATE"]).collect()
    }

    /// Returns the cells of a service under this `name`.
    pub(in crate::output::plan) fn cells(&self, name: &str, row: &ServiceRow) -> Vec<TableCell> {
        let order = row.order.map_or("any".to_owned(), |it| it.to_string());
        let method = row.forecast.as_ref().map(|it| it.method_beside(self.usual_method));
        self.without_unused_order([
            name.into(),
            row.tasks.clone(),
            row.nodes.clone(),
            order.into(),
            row.update.clone().with_details(method),
        ])
    }

    fn without_unused_order(
        &self,
        [name, tasks, nodes, order, update]: [TableCell; 5],
    ) -> Vec<TableCell> {
        [name, tasks, nodes]
            .into_iter()
            .chain(self.has_order.then_some(order))
            .chain([update])
            .collect()
    }

    /// Lays out the table of services, grouped by stack. The stacks that Docker rejects get one row each, at the end.
    ///
    /// In a long table, a stack without problems shrinks to one row, unless the report `shows_all_sections`. The second
    /// value is then a sentence that says how to see its services.
    pub(in crate::output::plan) fn layout(
        &self,
        shows_all_sections: bool,
    ) -> (ColumnTable, Option<String>) {
        let plan = self.planned.plan;
        let has_several_stacks = self.stacks.len() + self.planned.rejected.len() > 1;
        let is_long =
            !shows_all_sections && self.stacks.len() > 1 && self.rows().count() > MANY_SERVICES;

        let mut table = ColumnTable::new(&self.heads(), &[]).with_wide_last_column();
        let mut first_shrunk = None;
        for (stack, rows) in &self.stacks {
            table.start_group("");
            // A stack with one service needs no heading. Its row has the full name, or `grafana` for `grafana_grafana`.
            if let ([only], true) = (&rows[..], has_several_stacks) {
                let repeats_stack = only.service.short_name() == *stack;
                let name = if repeats_stack { stack } else { plan.shown_name(only.index) };
                table.rows.push(self.cells(name, only));
            } else if is_long && !rows.iter().any(ServiceRow::has_problem) {
                table.rows.push(self.stack_row(stack, rows));
                first_shrunk.get_or_insert(stack);
            } else {
                if has_several_stacks {
                    table.start_group(stack);
                }
                table.rows.extend(
                    rows.iter().map(|it| self.cells(plan.shown_short_name(it.service), it)),
                );
            }
        }

        for label in self.planned.rejected {
            table.start_group("");
            let problem = TableCell::of_problem(StatusSymbol::Fails, "Docker rejects this stack");
            table.rows.push(self.without_unused_order([
                (*label).into(),
                "".into(),
                "".into(),
                "".into(),
                problem,
            ]));
        }
        (
            table,
            first_shrunk.map(|it| {
                format!("To see each service of a stack, name it, as in `swarm-plan plan {it}`.")
            }),
        )
    }

    /// Returns one row that sums up all services of a stack, for a table that would otherwise be too long. It has the
    /// total of their tasks, their nodes, and which of them an update interrupts.
    fn stack_row(&self, stack: &str, rows: &[ServiceRow]) -> Vec<TableCell> {
        let plan = self.planned.plan;
        let facts = plan.facts;
        let services = || rows.iter().map(|it| it.service);
        // If the real nodes are unknown, the column for them has what the services need from a node.
        let (tasks, nodes) = if self.planned.hides_nodes() {
            let needs: BTreeSet<_> = rows.iter().map(|it| it.nodes.text.as_str()).collect();
            (String::new(), Vec::from_iter(needs).join("; "))
        } else {
            let tasks = format!(
                "{}/{}",
                services().map(|it| running(it, facts)).sum::<usize>(),
                services().map(PlannedService::wanted).sum::<u64>()
            );
            (
                tasks,
                wording::placement(plan, services().flat_map(|it| wording::nodes_of(it, facts))),
            )
        };

        let interrupted: Vec<_> = rows
            .iter()
            .filter(|it| it.downtime.is_some())
            .map(|it| plan.shown_short_name(it.service))
            .collect();
        let update = if interrupted.is_empty() {
            "interrupts no service".to_owned()
        } else if let [only] = interrupted[..] {
            format!("interrupts {only}")
        } else {
            format!("interrupts {}", format_count(interrupted.len(), "service"))
        };
        // Mention the update methods that differ from the usual one of the table, as in `some start-first`.
        let differences: BTreeSet<_> = rows.iter().flat_map(|it| self.differences(it)).collect();
        let update =
            TableCell::from(update).with_details(differences.iter().map(|it| format!("some {it}")));
        let name = TableCell::from(stack).with_detail(&format_count(rows.len(), "service"));
        self.without_unused_order([name, tasks.into(), nodes.into(), "".into(), update])
    }
}

/// Fills in the column ORDER for the `rows` of one stack, and sorts them by it. Where possible, an `updated` service
/// comes after those that it needs. The order is per stack, because people deploy stacks.
///
/// A service that can be deployed at any time gets no number, and comes last.
fn sort_by_order(rows: &mut [ServiceRow], updated: &BTreeSet<&str>, planned: &SwarmPlan) {
    let dependencies = &planned.connections.dependencies;
    let names = rows.iter().map(|it| it.service.name).filter(|it| updated.contains(it)).collect();
    let steps = dependencies.without_independent(&dependencies.steps(&names));
    // With a single step, there is no order to follow.
    if steps.len() < 2 {
        return;
    }

    let numbered =
        steps.iter().zip(1..).flat_map(|(names, number)| names.iter().map(move |it| (*it, number)));
    let numbers: BTreeMap<_, _> = numbered.collect();
    for row in &mut *rows {
        row.order = numbers.get(row.service.name).copied();
    }
    rows.sort_by_key(|it| it.order.unwrap_or(usize::MAX));
}

/// Returns the tasks of each service before and after the `failure` of `--down` or `--drain`.
pub(in crate::output::plan) fn table_after(
    services: &ServiceTable,
    failure: &Failure,
) -> ColumnTable {
    let planned = &services.planned;
    let mut table = ColumnTable::new(&["SERVICE", "BEFORE", "AFTER", "NODES AFTER"], &[]);
    for row in services.rows() {
        let name = planned.plan.shown_name(row.index);
        let [after, nodes] = cells_after(planned, row, failure);
        table.rows.push(vec![name.into(), row.tasks.clone(), after, nodes]);
    }
    table
}

/// Returns the task count and the nodes of a service, once Swarm has replaced what it can after a `failure`.
pub(in crate::output::plan) fn cells_after(
    planned: &SwarmPlan,
    row: &ServiceRow,
    failure: &Failure,
) -> [TableCell; 2] {
    let ServiceRow { index, service, tasks, .. } = row;
    let plan = planned.plan;
    let hit = failure.hit_of(*index);
    let after =
        hit.map_or_else(|| tasks.clone(), |it| task_count_after(service, failure, it, planned));

    if plan.has_finished(service) {
        return [after, FINISHED.into()];
    }

    let moves = if service.is_rejected(plan.facts) { &[] } else { failure.moves_of(*index) };
    let kept = wording::nodes_of(service, plan.facts)
        .filter(|node| !moves.iter().any(|it| it.from == *node));
    [after, wording::placement(plan, kept.chain(wording::targets(moves))).into()]
}

/// Returns the running and the desired tasks after the recovery from a failure. Missing tasks and lost data are marked.
fn task_count_after(
    service: &PlannedService,
    failure: &Failure,
    hit: &Hit,
    planned: &SwarmPlan,
) -> TableCell {
    let fault = planned.fault();
    // A global service needs no task on a node that is gone.
    let gone = failure.moves_of(hit.service).iter().filter(|it| it.outcome == Outcome::Gone);
    // A global service that loses all its nodes still shows `0/1`, so that it is marked as missing a task.
    let wanted = service.wanted().saturating_sub(gone.count() as u64).max(1);
    // `hit.after` also counts tasks that have a node but do not run, for example because the nodes reject them.
    let left = hit.after.min(running(service, planned.plan.facts)) as u64;

    if left < wanted {
        TableCell::with_status(&format!("{left}/{wanted} {}", fault.sign()), fault)
    } else if loses_data(failure, hit.service) {
        TableCell::with_status(&format!("{left}/{wanted} {} without data", fault.sign()), fault)
    } else {
        TableCell::from(format!("{left}/{wanted}"))
    }
}

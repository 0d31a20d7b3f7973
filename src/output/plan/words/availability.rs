//! Describes how available a service is during an update, both in full and for a narrow table.

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Plan, Update};

use crate::analysis::requests::{Entrance, RequestPath};
use crate::output::downtime::Downtime;
use crate::output::plan::SwarmPlan;
use crate::output::plan::words::FlexibleCell;

/// Describes the requests that fail during an update, or else its fewest tasks: `no downtime`,
/// `3 of 4 stay up` or `down for 12s`.
pub(in crate::output::plan) fn availability(planned: &SwarmPlan, update: &Update) -> FlexibleCell {
    let SwarmPlan { plan, entrances, .. } = *planned;
    let service = &plan.services[update.service];
    let entrance = entrances.of(service.spec);
    if let Some(downtime) = entrances.downtime(plan, update) {
        return downtime_cell(plan, update, &entrance, &downtime);
    }

    let mut before = update.course.initial_running;
    // Tasks that the deploy removes by scaling down do not count as downtime.
    if update.is_deploy {
        before = before.min(service.wanted());
    }
    if update.course.min_running < before {
        let fewest = update.course.min_running;
        let verb = if fewest == 1 { "stays" } else { "stay" };
        return FlexibleCell::new(format!("{fewest} of {before} {verb} up"));
    }

    let cell = FlexibleCell::new(entrances.no_downtime(service.spec)).or_short("no downtime");
    match entrance.has_health_check {
        Some(true) => cell,
        Some(false) => cell.with_footnote(
            "Only if it starts instantly. Without a health check, Swarm does not wait.",
        ),
        None => cell.with_footnote("Only if the image has a health check."),
    }
}

/// The short form keeps the duration, and moves the circumstances to a footnote.
fn downtime_cell(
    plan: &Plan,
    update: &Update,
    entrance: &Entrance,
    downtime: &Downtime,
) -> FlexibleCell {
    let cell = FlexibleCell::new(downtime.to_string());
    let outage = entrance.outage(update, plan.assumptions).unwrap_or_default();
    let down = format!("down for {}", time(outage.all));

    match (downtime, &entrance.way) {
        (Downtime::Partial(duration), _) => {
            cell.or_short("some errors").with_footnote(format!("Requests can fail {duration}."))
        }
        (Downtime::OnEachNode(_), _) => cell
            .or_short(down)
            .with_footnote("On each node in turn, because its port is published in host mode."),
        (Downtime::PortMoves, _) => cell
            .or_short("port will move")
            .with_footnote("Its host-mode port will move to another node."),
        (_, RequestPath::ResolvedOnce(proxy)) => {
            cell.or_short("down").with_footnote(format!("Until {proxy} restarts."))
        }
        (_, RequestPath::Traefik { .. }) if outage.all > 0 => cell
            .or_short(down)
            .with_footnote("The downtime can be shorter. It ends when Traefik finds the new task."),
        _ if outage.all > 0 => cell.or_short(down),
        _ => cell,
    }
}

//! The wording of the verdict of `ports`.

use indexmap::IndexSet;
use swarm_plan_core::ports::Row;
use swarm_plan_lint::analysis::verdict::PortsOutcome;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::inventory::swarm_port_open_to_all::first_open_port;

use crate::output::ports::{PortsNodes, SwarmPorts};
use crate::output::swarm_report::{SwarmResult, Swarms, VerdictSubject};
use crate::review::text::join_abbreviated;

/// Returns the result for the last line of `ports`: the most serious outcome, the stacks that it is about, and the
/// number of other swarms with a problem.
pub(super) fn result(swarms: &Swarms<SwarmPorts>) -> Option<SwarmResult> {
    let outcome = swarms.contents().map(SwarmPorts::outcome).min_by_key(|it| rank(*it))?;
    let (mut labels, mut worst): (Vec<_>, Vec<_>) =
        swarms.labelled().filter(|(_, ports)| ports.outcome() == outcome).unzip();
    // Each swarm has reasons of its own for these outcomes, and the line only gives those of the first.
    if matches!(outcome, PortsOutcome::Unreliable | PortsOutcome::AtRisk) {
        labels.truncate(1);
        worst.truncate(1);
    }

    // `Unconfirmed` only lists the ports that matter, and so makes no promise that could be false for other swarms.
    let is_about_some =
        worst.len() < swarms.contents().count() && outcome != PortsOutcome::Unconfirmed;
    // Among several swarms, name the stacks if they have a problem, or if the good news does not hold for all. A single
    // swarm is named by its title.
    let subject = if swarms.needs_names() && (is_problem(outcome) || is_about_some) {
        Some(VerdictSubject::Stacks(labels.concat()))
    } else if swarms.are_several() {
        None
    } else {
        worst[0].title().map(|it| VerdictSubject::of_title(it, labels[0].len()))
    };

    let troubled = swarms.contents().filter(|it| is_problem(it.outcome())).count();
    let result = SwarmResult { subject, text: describe_outcome(outcome, &worst) };
    Some(result.with_other_swarms(troubled.saturating_sub(worst.len()), swarms.noun()))
}

fn is_problem(outcome: PortsOutcome) -> bool {
    rank(outcome) < rank(PortsOutcome::Unconfirmed)
}

/// Orders the outcomes, starting with the most serious.
fn rank(outcome: PortsOutcome) -> u8 {
    match outcome {
        PortsOutcome::Blocked => 0,
        PortsOutcome::Unreliable => 1,
        PortsOutcome::AtRisk => 2,
        PortsOutcome::Unconfirmed => 3,
        PortsOutcome::NoKnownPort => 4,
        PortsOutcome::Allowed => 5,
        PortsOutcome::NoPort => 6,
    }
}

/// Words the last line of `ports` for the `swarms` that share an `outcome`. There must be at least one.
fn describe_outcome(outcome: PortsOutcome, swarms: &[&SwarmPorts]) -> String {
    match outcome {
        PortsOutcome::Blocked => "a firewall blocks a required port".to_owned(),
        PortsOutcome::Unreliable => swarms[0].problem.unwrap_or_default().to_owned(),
        PortsOutcome::AtRisk => risks(swarms[0]).join("; "),
        PortsOutcome::NoPort => "no port is published".to_owned(),
        PortsOutcome::NoKnownPort => "no published port is known".to_owned(),
        PortsOutcome::Allowed => {
            let sources = swarms.iter().filter_map(|it| match &it.nodes {
                PortsNodes::Known(source) => Some(source),
                PortsNodes::Assumed => None,
            });
            let sources = Vec::from_iter(sources.collect::<IndexSet<_>>());
            format!("no firewall in {} blocks a required port", join_abbreviated(&sources))
        }
        // Nothing confirms that the ports are open, so say which ones matter: the published ones, or else those between
        // nodes.
        PortsOutcome::Unconfirmed => {
            let rows = || swarms.iter().flat_map(|it| &it.matrix.rows);
            if rows().any(|it| !it.purpose.is_inner()) {
                let published = listed_ports(rows().filter(|it| !it.purpose.is_inner()));
                format!("anyone who can reach the nodes can connect to {published}")
            } else {
                format!("the nodes must be able to reach each other on {}", listed_ports(rows()))
            }
        }
    }
}

fn listed_ports<'r>(rows: impl Iterator<Item = &'r Row<'r>>) -> String {
    let ports: IndexSet<_> = rows.map(|it| it.ports.to_string()).collect();
    join_abbreviated(&Vec::from_iter(ports))
}

/// Describes the ports that are open to too many, or closed on some nodes.
pub(super) fn risks(ports: &SwarmPorts) -> Vec<String> {
    let SwarmPorts { matrix, objections, .. } = ports;
    let mut risks = Vec::new();

    let closed = matrix.rows.iter().filter(|it| !it.closed.is_empty());
    if closed.clone().next().is_some() {
        let extent =
            if closed.clone().all(Row::is_closed_everywhere) { "" } else { " on some nodes" };
        risks.push(format!("a firewall blocks {}{extent}", listed_ports(closed)));
    }
    // This is a port between nodes that a firewall in the inventory allows from any address.
    risks.extend(first_open_port(matrix.cluster).map(|it| format!("{it} is open to everyone")));

    // `objections` has the findings about published ports. A single one is explained, and several are left to `check`.
    let exposed = matrix.rows.iter().filter_map(|it| Some((it, objections.to(it)?)));
    let (rows, findings): (Vec<_>, Vec<_>) = exposed.unzip();
    let ports = listed_ports(rows.into_iter());
    match findings[..] {
        [] => {}
        [only] => {
            let reason = rules::lookup(only.rule).map_or(only.rule, |it| it.summary);
            risks.push(format!("published port {ports} of {} is a security risk: {reason} (run `swarm-plan check` for the fix)", only.service));
        }
        _ => risks.push(format!(
            "published ports {ports} are a security risk (run `swarm-plan check` to see why)"
        )),
    }
    risks
}

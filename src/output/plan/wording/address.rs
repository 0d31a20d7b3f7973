//! The wording of ports in host mode, which leave the address of a node when their task moves.

use swarm_plan_core::plan::{DisplacedTask, Plan};
use swarm_plan_core::plural::plural;

use crate::review::text::join_abbreviated;

/// What keeps an address alive when tasks move.
pub(in crate::output::plan) const KEEP_ADDRESS: &str = "A host-mode port is only reachable on the node that runs the task. \
    Move DNS or a floating IP address with it, pin the service to its node, or use `mode: global`.";

/// Returns the ports that these tasks of one service take along, such as `ports 80 and 443`, and their old nodes.
pub(super) fn moved_ports(plan: &Plan, tasks: &[DisplacedTask]) -> Option<(String, String)> {
    let moved: Vec<&DisplacedTask> =
        tasks.iter().filter(|it| !plan.moved_ports(it).is_empty()).collect();
    let ports: Vec<String> = plan.moved_ports(moved.first()?).iter().map(u32::to_string).collect();
    let nodes: Vec<&str> = moved.iter().map(|it| plan.node(it.from)).collect();
    Some((
        format!("{} {}", plural(ports.len(), "port"), join_abbreviated(&ports)),
        join_abbreviated(&nodes),
    ))
}

/// Says in a sentence which address these tasks of one service leave.
pub(in crate::output::plan) fn dead_address(
    plan: &Plan,
    tasks: &[DisplacedTask],
) -> Option<String> {
    let (ports, nodes) = moved_ports(plan, tasks)?;
    Some(format!("{nodes} will no longer answer on {ports}, even after the node returns."))
}

/// Like [`dead_address`], as a clause for the headline of `--down` and `--drain`.
pub(super) fn dead_address_clause(plan: &Plan) -> Option<String> {
    let service = plan.first_moved_port()?.service;
    let (ports, nodes) = moved_ports(plan, plan.what_if.as_ref()?.moves_of(service))?;
    Some(format!("{ports} of {} will move away from {nodes}", plan.shown_name(service)))
}

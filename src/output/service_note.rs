//! The sentences about a service that `plan` and `diff` share.

use swarm_plan_core::plan::host_ports::HostPortMove;
use swarm_plan_core::plural::format_count;

use crate::review::text::{join_abbreviated, join_abbreviated_with_or};

/// Returns a sentence such as "Host port 443 will move from edge1 to edge2." `predicate` follows the ports.
pub(super) fn host_port_move(moved: &HostPortMove, predicate: &str) -> String {
    let noun = if moved.ports.len() == 1 { "port" } else { "ports" };
    let ports: Vec<_> = moved.ports.iter().map(u32::to_string).collect();
    let [from, to] = [&moved.from, &moved.to].map(|nodes| {
        if moved.is_choice { join_abbreviated_with_or(nodes) } else { join_abbreviated(nodes) }
    });
    format!("Host {noun} {} {predicate} from {from} to {to}.", join_abbreviated(&ports))
}

/// Returns a clause such as `0 of 2 tasks run: no suitable node`.
pub(crate) fn missing_tasks(running: u64, desired: u64, error: Option<&str>) -> String {
    let reason = error.map_or_default(|it| format!(": {it}"));
    if desired == 0 {
        return format!("no task runs{reason}");
    }
    let verb = if desired == 1 { "runs" } else { "run" };
    format!("{running} of {} {verb}{reason}", format_count(desired, "task"))
}

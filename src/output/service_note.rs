//! Describes the notes on a service's update, and services that are missing tasks.

use swarm_plan_core::plan::diff::{Retry, RetryKind, ServiceNote};
use swarm_plan_core::plan::host_ports::HostPortMove;
use swarm_plan_core::plural::format_count;

use crate::output::text::{join_abbreviated, join_abbreviated_with_or};

/// Returns a note on a service as a sentence for its row in `diff`, or `None` if another part of the report covers it.
pub(super) fn sentence(note: &ServiceNote) -> Option<String> {
    let tasks = |number: u64, verb: &str| {
        (number > 0).then(|| format!("{} will {verb}", format_count(number, "task")))
    };

    let text = match note {
        // The effect in the row mentions the removal of the stack. The rule `image-overwritten` reports the lost
        // digest, and `service-not-running` a version that was undone by hand.
        ServiceNote::RemovedFirst
        | ServiceNote::WithoutDigest
        | ServiceNote::Retry(Retry {
            kind: RetryKind::RolledBackByHand | RetryKind::ReplacedByHand,
            ..
        }) => return None,
        ServiceNote::StopsLastWorkingTask => {
            "The last working task can stop, so the service might be down if this version fails too.".to_owned()
        }
        ServiceNote::Unpinned => {
            "Without the digest, tasks will restart if the tag points to another image.".to_owned()
        }
        ServiceNote::GlobalTasks { started, stopped } => {
            let parts: Vec<String> =
                tasks(*started, "start").into_iter().chain(tasks(*stopped, "stop")).collect();
            format!("With the new constraints, {}.", parts.join(" and "))
        }
        ServiceNote::GlobalTasksUnknown => {
            "Tasks will start and stop on the nodes that the new constraints add and remove."
                .to_owned()
        }
        ServiceNote::HostPortMoves(moved) => host_port_move(moved, "will move"),
        ServiceNote::NoNode => {
            "No available node matches its constraints, so no task will run.".to_owned()
        }
        ServiceNote::RolledBack => {
            "Its last update was rolled back. Check that this is not the same version.".to_owned()
        }
        // The deploy starts a version that has failed before.
        ServiceNote::Retry(Retry { error, kind }) => {
            let error = if error.is_empty() { "its task exited with 0" } else { error };
            match kind {
                RetryKind::RolledBack => format!("Swarm rolled this version back before: {error}"),
                _ => format!("This version has failed: {error}"),
            }
        }
        ServiceNote::RollbackLost { keys } => format!(
            "After this deploy, `docker service rollback` cannot restore the previous {}.",
            join_abbreviated(keys)
        ),
    };
    Some(text)
}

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
    let reason = error.map(|it| format!(": {it}")).unwrap_or_default();
    if desired == 0 {
        return format!("no task runs{reason}");
    }
    let verb = if desired == 1 { "runs" } else { "run" };
    format!("{running} of {} {verb}{reason}", format_count(desired, "task"))
}

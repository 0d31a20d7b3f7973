//! The wording of the reasons why nodes cannot run a task.

use swarm_plan_core::amount::{format_cpus_with_unit, format_memory, memory_next_to};
use swarm_plan_core::plan::{Plan, Reason};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::scheduler::{HostPort, UnmetNodeRequirement};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::behavior::constraints::with_spaces;

use crate::output::plan::wording::holder::port_users;
use crate::review::text::{join_at_most, join_with_and};

/// Describes one reason for a single node, such as `has only 1 CPU free (2 CPUs needed)`.
pub(in crate::output::plan) fn lack(lack: &UnmetNodeRequirement) -> String {
    describe_requirement(lack, true, &[])
}

/// Says why nodes cannot run a task, in words that follow their names, such as "has only 1 CPU free (2 CPUs needed)".
///
/// The verb is singular if `is_one`. `users` are the services that already hold a needed host port.
fn describe_requirement(lack: &UnmetNodeRequirement, is_one: bool, users: &[String]) -> String {
    let verb = |one: &'static str, many: &'static str| if is_one { one } else { many };
    let is = verb("is", "are");
    let has = verb("has", "have");

    match lack {
        UnmetNodeRequirement::Ready { state } => format!("{is} {state}"),
        UnmetNodeRequirement::Active { availability: "drain" } => format!("{is} drained"),
        UnmetNodeRequirement::Active { .. } => format!("{is} paused"),
        UnmetNodeRequirement::Cpus { wanted, free } => {
            format!(
                "{has} {} free ({} needed)",
                free_amount(*free, format_cpus_with_unit),
                format_cpus_with_unit(*wanted)
            )
        }
        UnmetNodeRequirement::Memory { wanted, free } => {
            let left =
                free_amount(*free, |it| format!("{} of memory", memory_next_to(it, *wanted)));
            format!("{has} {left} free ({} needed)", memory_next_to(*wanted, *free))
        }
        UnmetNodeRequirement::Generic { kind, wanted: Some(wanted), free } => {
            format!(
                "{has} {} free ({wanted} needed)",
                free_amount(*free, |it| format!("{it} {kind}"))
            )
        }
        UnmetNodeRequirement::Generic { kind, wanted: None, .. } => {
            format!("{} not have a {kind} of that name", verb("does", "do"))
        }
        UnmetNodeRequirement::Plugin { kind, name } => {
            let kind = kind.to_lowercase();
            format!("{} not have the {kind} plugin `{name}`", verb("does", "do"))
        }
        UnmetNodeRequirement::Constraint { text } => {
            format!("{} not match `{}`", verb("does", "do"), with_spaces(text))
        }
        UnmetNodeRequirement::Platform { os, arch } => {
            format!("{is} {os}/{arch}, which is not a platform of the image")
        }
        UnmetNodeRequirement::HostPort(it) => {
            let by = if users.is_empty() { "" } else { " for " };
            let users = join_at_most(users, USERS, "and");
            format!("already {} port {}/{}{by}{users}", verb("uses", "use"), it.port, it.transport)
        }
        UnmetNodeRequirement::MaxReplicas { limit } => {
            let tasks = format_count(*limit, "task");
            format!("already {} {tasks} (`max_replicas_per_node`)", verb("runs", "run"))
        }
        UnmetNodeRequirement::Volumes { sources } => {
            format!("cannot use the volume `{}`", sources.join("`, `"))
        }
    }
}

/// Formats a free amount, such as `only 0.5 CPUs` or `0 CPUs`.
fn free_amount(free: i64, words: impl Fn(i64) -> String) -> String {
    if free > 0 { format!("only {}", words(free)) } else { words(0) }
}

/// The maximum number of services that are named as users of a port.
const USERS: usize = 6;

/// Describes all reasons why a group of nodes is unsuitable. The result follows their names.
pub(in crate::output::plan) fn lacks(plan: &Plan, reason: &Reason) -> String {
    joined(reason, &|port| port_users(plan, reason, port))
}

/// Joins all requirements that a group of nodes doesn't meet into one phrase, which follows their names. The
/// constraints share its last clause, as in "do not match `a` or `b`".
///
/// `users` returns the services that already hold a host port on these nodes.
fn joined(reason: &Reason, users: &dyn Fn(&HostPort) -> Vec<String>) -> String {
    let is_one = reason.nodes.len() == 1;
    let mut parts: Vec<String> = Vec::new();
    let mut constraints: Vec<String> = Vec::new();
    for lack in reason.refusals.iter().flat_map(|it| &it.lacks) {
        match lack {
            UnmetNodeRequirement::Constraint { text } => {
                constraints.push(format!("`{}`", with_spaces(text)));
            }
            UnmetNodeRequirement::HostPort(port) => {
                parts.push(describe_requirement(lack, is_one, &users(port)));
            }
            other => parts.push(describe_requirement(other, is_one, &[])),
        }
    }

    if let Some((last, rest)) = constraints.split_last() {
        let all =
            if rest.is_empty() { last.clone() } else { format!("{} or {last}", rest.join(", ")) };
        parts.push(format!("{} not match {all}", if is_one { "does" } else { "do" }));
    }
    if parts.is_empty() {
        return if is_one { "is suitable" } else { "are suitable" }.to_owned();
    }
    join_with_and(&parts)
}

/// Describes the reservations of a task, such as `1 CPU and 512 MiB of memory`. Returns `None` if
/// there are none.
pub(in crate::output::plan) fn needs(spec: &ServiceSpec) -> Option<String> {
    let reserved = spec.task_template.resources.as_ref()?.reservations.as_ref()?;
    let cpus = Some(reserved.nano_cpus).filter(|it| *it > 0).map(format_cpus_with_unit);
    let memory = Some(reserved.memory_bytes).filter(|it| *it > 0);
    let memory = memory.map(|it| format!("{} of memory", self::format_memory(it)));
    let parts: Vec<String> = cpus.into_iter().chain(memory).collect();
    (!parts.is_empty()).then(|| join_with_and(&parts))
}

#[cfg(test)]
mod tests {
    use swarm_plan_core::plan::Reason;
    use swarm_plan_core::scheduler::{NodeRejection, UnmetNodeRequirement};

    use super::{joined, lack, with_spaces};

    #[test]
    fn several_reasons_form_one_sentence() {
        let constraint = |text: &str| UnmetNodeRequirement::Constraint { text: text.to_owned() };
        let refusal = |lacks| NodeRejection { filter: 0, lacks };
        let refusals = vec![
            refusal(vec![UnmetNodeRequirement::Active { availability: "drain" }]),
            refusal(vec![constraint("node.role==worker"), constraint("node.labels.a==b")]),
        ];
        let reason = Reason { nodes: vec![0, 1], refusals };
        assert_eq!(
            joined(&reason, &|_| Vec::new()),
            "are drained and do not match `node.role == worker` or `node.labels.a == b`"
        );
    }

    #[test]
    fn free_amounts_name_their_resource() {
        let none = UnmetNodeRequirement::Cpus { wanted: 1_000_000_000, free: 0 };
        assert_eq!(lack(&none), "has 0 CPUs free (1 CPU needed)");
        let some = UnmetNodeRequirement::Memory { wanted: 4 << 30, free: 2 << 30 };
        assert_eq!(lack(&some), "has only 2 GiB of memory free (4 GiB needed)");
        assert_eq!(with_spaces("node.id!=x"), "node.id != x");
    }
}

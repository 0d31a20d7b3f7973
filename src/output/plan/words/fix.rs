//! The wording of the fixes that a plan suggests.

use swarm_plan_core::amount::{cpus, cpus_named, memory, memory_written};
use swarm_plan_core::plan::{Fix, Plan, Remedy, Service};
use swarm_plan_core::plural::count;

use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::output::plan::words::known_as;
use crate::rules::advice::{
    NodeChange, SuggestedAction, Workload, label_command, misspelled_label,
};

/// A fix, as a description, as commands that can be pasted, or both.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::output::plan) struct FixAdvice {
    pub(in crate::output::plan) text: String,
    pub(in crate::output::plan) commands: Vec<String>,
}

/// Describes a fix in one line.
pub(in crate::output::plan) fn remedy(
    plan: &Plan,
    swarm: &SwarmSelection,
    remedy: &Remedy,
) -> String {
    let FixAdvice { text, commands } = advice(plan, swarm, remedy);
    let commands = commands.join(" && ");
    match (text.is_empty(), commands.is_empty()) {
        (true, _) => commands,
        (_, true) => text,
        _ => format!("{text}: {commands}"),
    }
}

/// Describes a fix, including the number of tasks that would still be pending.
pub(in crate::output::plan) fn advice(
    plan: &Plan,
    swarm: &SwarmSelection,
    remedy: &Remedy,
) -> FixAdvice {
    let mut advice = of(plan, swarm, &remedy.fix);
    if remedy.leaves > 0 {
        let tasks = count(remedy.leaves, "task");
        advice.text = match advice.text.as_str() {
            "" => format!("run this, after which {tasks} still cannot run"),
            text => format!("{text}; {tasks} still cannot run"),
        };
    }
    advice
}

/// Returns the wording of a fix, or the commands that apply it.
fn of(plan: &Plan, swarm: &SwarmSelection, fix: &Fix) -> FixAdvice {
    let text = match fix {
        Fix::Activate { nodes } => {
            return commands(
                plan,
                nodes,
                &SuggestedCommand::docker(swarm, "node update --availability active"),
            );
        }
        Fix::Label { nodes, labels } => {
            return label(plan, swarm, nodes, labels, services_with(plan, fix));
        }
        Fix::Cpus { now, most } => {
            format!("reserve {} for each task instead of {}", cpus_named(*most), cpus(*now))
        }
        Fix::Memory { now, most } => format!(
            "reserve {} of memory for each task instead of {}",
            memory_written(*most),
            memory_written(*now)
        ),
        Fix::MaxReplicas { now, least } => {
            format!("set `deploy.placement.max_replicas_per_node` to {least} instead of {now}")
        }
        Fix::Nodes { count: number, like } => {
            format!(
                "add {} like {}{}",
                count(*number, "node"),
                plan.node(*like),
                node_size(plan, *like)
            )
        }
        Fix::Replicas { now, most } => {
            let text = format!("run {} instead of {now}", count(*most, "replica"));
            // Tasks that are pending have nothing to lose.
            match services_with(plan, fix).find(|it| it.running() as u64 > *most) {
                Some(service) => scale_down(service).advise(text),
                None => text,
            }
        }
        Fix::OtherReplicas { service, now, most } => {
            let name = plan.services[*service].name;
            scale_down(&plan.services[*service])
                .advise(format!("run {} of {name} instead of {now}", count(*most, "replica")))
        }
        Fix::StopFirst { least, of } => {
            let keep = match (least, of) {
                (0, 1) => "the service will be down while its task restarts".to_owned(),
                (least, of) => format!("{least} of {of} tasks will keep running"),
            };
            format!("set `deploy.update_config.order: stop-first`; {keep}")
        }
        Fix::OneAtATime => "set `deploy.update_config.parallelism: 1`".to_owned(),
        Fix::KeepOff { service, node } => {
            let host = &plan.cluster.nodes[*node as usize].hostname.value;
            let name = plan.services[*service].name;
            SuggestedAction::Move(Workload::of_spec(plan.services[*service].spec))
                .advise(format!("add the constraint `node.hostname != {host}` to {name}"))
        }
        Fix::CpusOf { service, now, most } => format!(
            "reserve {} for each task of {} instead of {}",
            cpus_named(*most),
            plan.services[*service].name,
            cpus(*now)
        ),
        Fix::MemoryOf { service, now, most } => format!(
            "reserve {} of memory for each task of {} instead of {}",
            memory_written(*most),
            plan.services[*service].name,
            memory_written(*now)
        ),
        Fix::DeployFirst { service } => {
            let name = plan.services[*service].name;
            format!("deploy {name} first, from a file without the other services")
        }
    };
    FixAdvice { text, commands: Vec::new() }
}

/// Returns a suffix such as ` (4 CPUs, 8 GiB)`, or an empty string if the size of the node is unknown.
fn node_size(plan: &Plan, node: u32) -> String {
    let node = &plan.cluster.nodes[node as usize];
    let amounts = [
        node.nano_cpus.as_ref().map(|it| cpus_named(it.value)),
        node.memory_bytes.as_ref().map(|it| memory(it.value)),
    ];

    let amounts: Vec<String> = amounts.into_iter().flatten().collect();
    if amounts.is_empty() { String::new() } else { format!(" ({})", amounts.join(", ")) }
}

/// Returns the services for whose pending tasks or stuck update the plan suggests a fix.
fn services_with<'a>(plan: &'a Plan, fix: &'a Fix) -> impl Iterator<Item = &'a Service<'a>> {
    let pending = plan.pending.iter().map(|it| (it.service, &it.remedies));
    let all = pending.chain(plan.updates.iter().map(|it| (it.service, &it.remedies)));
    all.filter(move |(_, remedies)| remedies.iter().any(|it| it.fix == *fix))
        .map(|(service, _)| &plan.services[service])
}

fn scale_down(service: &Service) -> SuggestedAction<'static> {
    SuggestedAction::ScaleDown(Workload::of_spec(service.spec).on_several_nodes())
}

/// Describes how the `waiting` services get nodes with their labels. The `nodes` have room for them.
fn label<'a>(
    plan: &Plan,
    swarm: &SwarmSelection,
    nodes: &[u32],
    labels: &[(String, String)],
    waiting: impl Iterator<Item = &'a Service<'a>>,
) -> FixAdvice {
    if let Some((name, value)) =
        labels.iter().find_map(|(name, value)| misspelled_label(name, value, plan.cluster))
    {
        return FixAdvice {
            text: format!("correct the constraint to `node.labels.{name} == {value}`"),
            commands: Vec::new(),
        };
    }

    let update = label_command(swarm, labels);
    // A service with data needs the label on the node that has the data, so the user has to fill in `NODE`.
    let with_data = waiting
        .filter(|it| it.running() == 0)
        .find_map(|it| Workload::of_spec(it.spec).node_with_data());
    if let Some(node) = with_data
        && plan.cluster.nodes.len() > 1
    {
        return FixAdvice {
            text: format!("label {node}"),
            commands: vec![update.text("NODE").into()],
        };
    }

    let services = plan.services.iter().map(|it| it.spec).collect();
    let action = SuggestedAction::ChangeNodes {
        change: NodeChange::Labels(labels),
        nodes,
        cluster: plan.cluster,
        services,
    };
    let advice = commands(plan, nodes, &update);
    let overwrites_label = nodes.iter().any(|&node| {
        let own = &plan.cluster.nodes[node as usize].labels;
        labels.iter().any(|(name, value)| own.get(name).is_some_and(|it| it != value))
    });

    if overwrites_label || !action.losses().is_empty() {
        let text = action.advise("correct the constraint, or else change the label");
        FixAdvice { text, ..advice }
    } else {
        advice
    }
}

fn commands(plan: &Plan, nodes: &[u32], update: &SuggestedCommand) -> FixAdvice {
    let one = |it: &u32| update.clone().argument(known_as(plan, *it)).to_string();
    FixAdvice { text: String::new(), commands: nodes.iter().map(one).collect() }
}

//! Puts the remedies that the simulation has tried into words, and chooses those that a finding offers.

use swarm_plan_core::amount::{format_cpus, format_cpus_with_unit, format_memory, memory_written};
use swarm_plan_core::cluster::Node;
use swarm_plan_core::plan::{Fix, Plan, PlannedService, Remedy};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::behavior::constraints::constraints;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::rules::advice::{
    NodeChange, SuggestedAction, Workload, label_command, misspelled_label,
};
use crate::rules::framework::finding::Help;

/// The most remedies in the help of one finding.
const MAX_OFFERED: usize = 3;

/// Describes the remedies for one shortage of a plan.
#[derive(Clone, Copy)]
pub struct RemedyWriter<'a> {
    pub plan: &'a Plan<'a>,
    pub swarm: &'a SwarmSelection,
    pub shared_paths: &'a SharedPaths,
    /// The service whose tasks wait.
    pub service: &'a PlannedService<'a>,
}

impl RemedyWriter<'_> {
    /// Returns a help with the best of the `remedies` that let all tasks run, or `None` if there is no such remedy.
    pub fn help(self, remedies: &[Remedy]) -> Option<Help> {
        let mut working: Vec<_> =
            remedies.iter().filter(|it| it.leaves == 0 && self.is_safe(&it.fix)).collect();
        working.sort_by_key(|it| is_drastic(&it.fix));

        let actions = working
            .iter()
            .take(MAX_OFFERED)
            .map(|it| self.instruction(&it.fix).unwrap_or_else(|| self.action(&it.fix)));
        actions.map(Help::from).reduce(Help::or)
    }

    /// Describes any remedy in one line for JSON, including the number of tasks that would still be pending.
    pub fn line(self, remedy: &Remedy) -> String {
        let text = self.command(&remedy.fix).unwrap_or_else(|| self.action(&remedy.fix));
        match remedy.leaves {
            0 => text,
            tasks => format!("{text}; {} still cannot run", format_count(tasks, "task")),
        }
    }

    /// Whether a help may offer a `fix` for the pending tasks of `self.service`.
    ///
    /// The simulation only shows that those tasks get nodes. Labeling or adding a node can also separate the service
    /// from its data, or stop other tasks. Any other kind of fix may be offered.
    pub fn is_safe(self, fix: &Fix) -> bool {
        let workload = self.workload(self.service);
        let has_data = workload.node_with_data().is_some();
        match fix {
            Fix::Label { nodes, labels } => {
                let nodes_of_swarm = &self.plan.cluster.nodes;
                // Other services may rely on the value that a node already has for such a label.
                let overwrites = |node: &u32| {
                    labels
                        .iter()
                        .any(|(name, _)| nodes_of_swarm[*node as usize].labels.contains_key(name))
                };
                // Among several nodes, the label could go to one that doesn't have the data.
                let may_move_data = has_data && nodes_of_swarm.len() != 1;
                if may_move_data || nodes.iter().any(overwrites) {
                    return false;
                }

                // For a typo such as `disk == sssd`, the constraint needs correcting, and not the node.
                let is_misspelled = labels.iter().any(|(name, value)| {
                    misspelled_label(name, value, self.plan.cluster).is_some()
                });
                !is_misspelled && self.labeling(nodes, labels).losses().is_empty()
            }
            Fix::Nodes { .. } => {
                // On a new node, a task would lack its data, and a port in host mode would have another address.
                let is_tied_to_node = has_data || workload.host_port.is_some();
                // That is fine if some replicas run and a further one needs a node of its own, unless a constraint is
                // meant to keep the service with its data.
                let lacks_replica =
                    (1..self.service.wanted()).contains(&(self.service.running() as u64));
                let is_pinned_to_data = has_data && !workload.has_several_nodes;
                !is_tied_to_node || (lacks_replica && !is_pinned_to_data)
            }
            _ => true,
        }
    }

    /// Tells the user to run the [`command`](Self::command) of a fix.
    pub fn instruction(self, fix: &Fix) -> Option<String> {
        Some(format!("run `{}`{}", self.command(fix)?, self.room_for_placeholder(fix)))
    }

    /// Returns the command line that applies a fix, if it changes nodes and can be run as it is.
    pub fn command(self, fix: &Fix) -> Option<String> {
        match fix {
            Fix::Activate { nodes } => Some(self.for_each_node(
                nodes,
                &SuggestedCommand::docker(self.swarm, "node update --availability active"),
            )),
            Fix::Label { nodes, labels } if self.is_safe(fix) => {
                Some(self.label_commands(nodes, labels))
            }
            _ => None,
        }
    }

    /// Returns the commands that give `labels` to the `nodes` that were tried. If others would do as well, it leaves the
    /// choice to the user, because only they know which machine has the SSD or the GPU that a label stands for.
    fn label_commands(self, nodes: &[u32], labels: &[(String, String)]) -> String {
        let update = label_command(self.swarm, labels);
        match nodes.len() {
            _ if !self.has_choice(nodes, labels) => self.for_each_node(nodes, &update),
            1 => format!("{update} NODE"),
            several => (1..=several)
                .map(|it| format!("{update} NODE{it}"))
                .collect::<Vec<_>>()
                .join(" && "),
        }
    }

    /// Whether other nodes than the `tried` ones would match the constraints if they had these `labels`.
    fn has_choice(self, tried: &[u32], labels: &[(String, String)]) -> bool {
        let constraints = constraints(self.service.spec);
        let can_work = |node: &Node| {
            let mut labeled = node.clone();
            labeled.labels.extend(labels.iter().cloned());
            labeled.labels != node.labels
                && node.is_ready()
                && constraints.iter().all(|it| it.matches(&labeled.facts()))
        };

        self.plan.cluster.nodes.iter().filter(|it| can_work(it)).count() > tried.len()
    }

    /// Names the nodes that were tried, if the command of a `fix` leaves the choice open. Others might lack the room.
    fn room_for_placeholder(self, fix: &Fix) -> String {
        match fix {
            Fix::Label { nodes, labels } if self.has_choice(nodes, labels) => {
                let names: Vec<_> = nodes.iter().map(|it| self.plan.node(*it)).collect();
                format!(" (there is room on {})", names.join(", "))
            }
            _ => String::new(),
        }
    }

    fn for_each_node(self, nodes: &[u32], update: &SuggestedCommand) -> String {
        let commands =
            nodes.iter().map(|it| update.clone().argument(known_as(self.plan, *it)).to_string());
        commands.collect::<Vec<_>>().join(" && ")
    }

    /// Words a `fix` that the placement simulation has found for `self.service` as an instruction, such as "run 2
    /// replicas instead of 3".
    ///
    /// `now` is the current value of a setting, and `most` or `least` is the limit at which the tasks fit. Services and
    /// nodes are indexes into the plan. If the fix stops or moves running tasks, `sentence_with_caveats` appends what
    /// that costs.
    fn action(self, fix: &Fix) -> String {
        let plan = self.plan;
        let name_of = |service: &usize| plan.shown_name(*service);
        match fix {
            Fix::Activate { .. } => "make the nodes active again".to_owned(),
            Fix::Label { nodes, labels } => self.risky_label(nodes, labels),
            Fix::Cpus { now, most } => {
                format!(
                    "reserve {} for each task instead of {}",
                    format_cpus_with_unit(*most),
                    format_cpus(*now)
                )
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
                let text = format!(
                    "add {} like {}{}",
                    format_count(*number, "node"),
                    plan.node(*like),
                    node_size(plan, *like)
                );
                if self.is_safe(fix) {
                    text
                } else {
                    SuggestedAction::Move(self.workload(self.service)).sentence_with_caveats(text)
                }
            }
            Fix::Replicas { now, most } => {
                let text = format!("run {} instead of {now}", format_count(*most, "replica"));
                // Tasks that are pending have nothing to lose.
                if self.service.running() as u64 > *most {
                    self.scale_down(self.service).sentence_with_caveats(text)
                } else {
                    text
                }
            }
            Fix::OtherReplicas { service, now, most } => {
                self.scale_down(&plan.services[*service]).sentence_with_caveats(format!(
                    "run {} of {} instead of {now}",
                    format_count(*most, "replica"),
                    name_of(service)
                ))
            }
            Fix::StopFirst { least: 0, of: 1 } => {
                "use `order: stop-first`; the service will be down while its task restarts"
                    .to_owned()
            }
            Fix::StopFirst { least, of } => {
                format!("use `order: stop-first`; {least} of {of} tasks will keep running")
            }
            Fix::OneAtATime => "set `deploy.update_config.parallelism: 1`".to_owned(),
            Fix::KeepOff { service, node } => {
                let host = &plan.cluster.nodes[*node as usize].hostname.value;
                SuggestedAction::Move(self.workload(&plan.services[*service]))
                    .sentence_with_caveats(format!(
                        "add the constraint `node.hostname != {host}` to {}",
                        name_of(service)
                    ))
            }
            Fix::CpusOf { service, now, most } => format!(
                "reserve {} for each task of {} instead of {}",
                format_cpus_with_unit(*most),
                name_of(service),
                format_cpus(*now)
            ),
            Fix::MemoryOf { service, now, most } => format!(
                "reserve {} of memory for each task of {} instead of {}",
                memory_written(*most),
                name_of(service),
                memory_written(*now)
            ),
            Fix::DeployFirst { service } => {
                format!("deploy {} first, from a file without the other services", name_of(service))
            }
        }
    }

    /// Words the advice for tasks whose constraints ask for node `labels`, if it isn't safe to simply label the `nodes`
    /// that have room.
    ///
    /// The constraint may be a misspelling of an existing label. The service may have local data, so that only the node
    /// with that data may get the label. Otherwise, the advice says what changing the label would cost.
    fn risky_label(self, nodes: &[u32], labels: &[(String, String)]) -> String {
        let meant = labels
            .iter()
            .find_map(|(name, value)| misspelled_label(name, value, self.plan.cluster));
        let update = label_command(self.swarm, labels);
        if let Some((name, value)) = meant {
            format!("correct the constraint to `node.labels.{name} == {value}`")
        } else if let Some(node) = self.workload(self.service).node_with_data() {
            format!("label {node}: {update} NODE")
        } else {
            let text = self
                .labeling(nodes, labels)
                .sentence_with_caveats("correct the constraint, or else change the label");
            format!("{text}: {}", self.label_commands(nodes, labels))
        }
    }

    fn workload(self, service: &PlannedService) -> Workload {
        Workload::of_spec(service.spec, self.shared_paths)
    }

    fn scale_down(self, service: &PlannedService) -> SuggestedAction<'static> {
        SuggestedAction::ScaleDown(self.workload(service).on_several_nodes())
    }

    fn labeling<'s>(
        &'s self,
        nodes: &'s [u32],
        labels: &'s [(String, String)],
    ) -> SuggestedAction<'s> {
        let services = self.plan.services.iter().map(|it| it.spec).collect();
        SuggestedAction::ChangeNodes {
            change: NodeChange::Labels(labels),
            nodes,
            cluster: self.plan.cluster,
            services,
            shared_paths: self.shared_paths,
        }
    }
}

/// Whether a fix takes more than half of what the service asked for. Its tasks would get nodes, but might not work
/// there.
fn is_drastic(fix: &Fix) -> bool {
    match *fix {
        Fix::Cpus { now, most }
        | Fix::Memory { now, most }
        | Fix::CpusOf { now, most, .. }
        | Fix::MemoryOf { now, most, .. } => most < now / 2,
        Fix::Replicas { now, most } => most < now / 2,
        _ => false,
    }
}

/// Returns a suffix such as ` (4 CPUs, 8 GiB)`, or an empty string if the size of the node is unknown.
fn node_size(plan: &Plan, node: u32) -> String {
    let node = &plan.cluster.nodes[node as usize];
    let amounts = [
        node.nano_cpus.as_ref().map(|it| format_cpus_with_unit(it.value)),
        node.memory_bytes.as_ref().map(|it| format_memory(it.value)),
    ];

    let amounts: Vec<String> = amounts.into_iter().flatten().collect();
    if amounts.is_empty() { String::new() } else { format!(" ({})", amounts.join(", ")) }
}

/// Returns the name by which Docker knows a node. A node that has joined again is listed twice under its host
/// name, and needs its id.
pub fn known_as<'a>(plan: &'a Plan, index: u32) -> &'a str {
    let node = &plan.cluster.nodes[index as usize];
    let namesakes = plan.cluster.nodes.iter().filter(|it| it.hostname.value == node.hostname.value);
    let is_unique = namesakes.count() == 1 && !node.hostname.value.is_empty();
    if is_unique { &node.hostname.value } else { &node.id.value }
}

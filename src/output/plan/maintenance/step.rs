//! The facts and the wording of one step of a maintenance, for all formats.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Display;

use serde::Serialize;
use swarm_plan_core::amount::format_duration;
use swarm_plan_core::cluster::Availability;
use swarm_plan_core::cluster::running::VersionState;
use swarm_plan_core::plan::maintenance::{self};
use swarm_plan_core::plan::{DisplacedTask, Hit, Outcome, Plan};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules::advice::dependents::Dependents;
use swarm_plan_lint::rules::advice::{self, ActionCost, Drain, known_as};

use crate::output::plan::maintenance::ManagerFacts;
use crate::output::plan::maintenance::fallback::SpreadFallback;
use crate::output::plan::wording;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{join_abbreviated, join_with_and};

/// The maintenance of one node.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct ShownMaintenanceStep<'a> {
    pub(super) node: &'a str,
    #[cfg_attr(test, schemars(extend("enum" = ["worker", "manager", "leader"])))]
    role: &'static str,
    /// Whether the other managers have a quorum while the node reboots.
    pub(super) has_quorum: bool,
    /// The same as text, or null for a worker in a swarm that has its quorum.
    pub(super) quorum: Option<String>,
    /// The services that have tasks on the node.
    pub(super) services: Vec<Effect<'a>>,
    /// What to do, in this order.
    pub(super) actions: Vec<MaintenanceAction>,
    /// Whether the node is drained already, and tasks wait for it.
    #[serde(skip)]
    pub(super) is_awaited: bool,
    #[serde(skip)]
    pub(super) is_only_node: bool,
}

/// A command to run, or a state to wait for.
#[derive(Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub(super) enum MaintenanceAction {
    Run(String),
    Wait(String),
}

/// The effect of a step on one service.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(super) struct Effect<'a> {
    pub(super) service: &'a str,
    /// That name as the stack file has it.
    #[serde(skip)]
    pub(super) shown_name: &'a str,
    /// The number of running tasks before the step.
    before: usize,
    /// The number right after the drain.
    pub(super) at_once: usize,
    /// The number after the replacements have started, and while the node reboots.
    drained: usize,
    /// The number after the node is active again.
    restored: usize,
    /// The milliseconds from the drain until the replacements run, or null if there are none.
    back_after_ms: Option<u64>,
    /// The number of tasks that move to each node.
    moves_to: BTreeMap<&'a str, usize>,
    /// The volumes and directories whose data these tasks leave on the node.
    left_behind: Vec<String>,
    /// The ports in host mode that no longer answer at the address of the old node. Absent if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, schemars(default))]
    pub(super) moved_ports: Vec<u32>,
    /// If no task runs for a time: the services that call it, and the routes that lead to it.
    affects: Vec<String>,
    /// The effect as text.
    pub(super) text: String,
    #[serde(skip)]
    status: DeployStatus,
}

impl<'a> ShownMaintenanceStep<'a> {
    /// Describes the drain and the reboot of one node: the effect on each service and on the quorum, and what to do.
    ///
    /// `dependents` says who calls each service.
    pub(super) fn new(
        planned: &SwarmPlan<'a>,
        step: &maintenance::MaintenanceStep,
        managers: ManagerFacts,
        dependents: &Dependents,
    ) -> Self {
        let SwarmPlan { plan, selection: swarm, .. } = *planned;
        let failure = wording::FailureText::new(planned, &step.drain);
        // Pair each service on the node with its number of tasks once the node is active again.
        let hits = step.drain.hits.iter().zip(&step.restored);
        let effect = |(hit, restored): (&Hit, &usize)| {
            let moves = step.drain.moves_of(hit.service);
            let drain = Drain {
                plan,
                failures: planned.failures,
                hit,
                moves,
                restored: *restored,
                dependents,
            };
            Effect::new(plan, drain, swarm, failure.closed_ports(hit.service))
        };
        let services: Vec<Effect> = hits.map(effect).collect();

        // The only possible cost of the reboot itself is the loss of the quorum.
        let quorum_loss = advice::SuggestedAction::Reboot(step.node, &plan.quorum).losses().pop();
        let has_quorum = quorum_loss.is_none();
        let quorum = quorum_sentence(plan, step.node, quorum_loss.as_ref());

        let role = if managers.leader == Some(step.node) {
            "leader"
        } else if plan.quorum.managers.contains(&step.node) {
            "manager"
        } else {
            "worker"
        };

        // These services call one that is down until the node is back, so their new tasks may not start before that.
        let blocked = callers_of_down_services(&services, dependents);
        let actions = actions(plan, swarm, step, managers, &services, &blocked);

        let is_only_node = plan.cluster.nodes.len() == 1;
        let node = plan.node(step.node);
        // Tasks can be waiting for a node that is drained already.
        let is_awaited = !step.awaited_by.is_empty();
        Self { node, role, has_quorum, quorum, services, actions, is_awaited, is_only_node }
    }

    /// Returns a heading such as `2. w1 (worker)`. `index` starts at 0.
    pub(super) fn title(&self, index: usize) -> String {
        format!("{}. {} ({})", index + 1, self.node, self.role)
    }

    pub(super) fn status(&self) -> DeployStatus {
        let own = DeployStatus::of_quorum(self.has_quorum)
            .max(DeployStatus::of_drain(false, self.is_awaited));
        self.services.iter().map(Effect::status).fold(own, Ord::max)
    }
}

/// Returns the command that drains a node, or ends that.
pub(super) fn set_availability(
    plan: &Plan,
    swarm: &SwarmSelection,
    node: u32,
    availability: Availability,
) -> SuggestedCommand {
    let update =
        SuggestedCommand::docker(swarm, "node update --availability").text(availability.as_str());
    update.argument(known_as(plan, node))
}

/// Returns the services that call one which has no task while a node is drained. Their new tasks may not start until
/// the node is back.
///
/// `services` are those on that node. Each has `at_once` tasks right after the drain, and `drained` once the
/// replacements run.
fn callers_of_down_services<'a>(
    services: &[Effect],
    dependents: &Dependents<'a>,
) -> BTreeSet<&'a str> {
    let mut down: Vec<&str> =
        services.iter().filter(|it| it.drained == 0).map(|it| it.service).collect();

    let mut blocked = BTreeSet::new();
    while let Some(callee) = down.pop() {
        for caller in dependents.callers.get(callee).into_iter().flatten() {
            // A caller that only collects metrics works without its target.
            let is_new = !caller.is_scrape && blocked.insert(caller.name);
            let has_no_old_task =
                services.iter().any(|it| it.service == caller.name && it.at_once == 0);
            // A blocked caller that has lost all its tasks may stay down too, which blocks its own callers.
            if is_new && has_no_old_task {
                down.push(caller.name);
            }
        }
    }
    blocked
}

/// Whether the tasks of a running service have failed or completed, so that nobody should wait for them to run.
fn has_ended(plan: &Plan, service: &str) -> bool {
    let running = plan.cluster.running.as_ref().and_then(|it| it.services.get(service));
    running.is_some_and(|it| {
        matches!(it.versions().current(), VersionState::Failed | VersionState::Completed)
    })
}

/// Says that services have these numbers of tasks. Returns `None` if there are no services.
fn task_counts_clause(
    swarm: &SwarmSelection,
    counts: impl Iterator<Item = (impl Display, usize)>,
) -> Option<String> {
    let counts: Vec<String> = counts.map(|(name, to)| format!("{name} at {to}")).collect();
    let list = SuggestedCommand::docker(swarm, "service ls");
    (!counts.is_empty()).then(|| format!("`{list}` shows {}", join_with_and(&counts)))
}

/// Returns the instruction to reboot a node and wait for its return. If the node `is_drained` already, the user may be
/// halfway through a maintenance, and may have rebooted it.
fn reboot(
    plan: &Plan,
    swarm: &SwarmSelection,
    node: u32,
    managers: ManagerFacts,
    is_drained: bool,
) -> MaintenanceAction {
    let name = plan.node(node);
    let is_manager = plan.quorum.managers.contains(&node);
    let state = if is_manager { "Ready, and Reachable or Leader" } else { "Ready" };
    let unless = if is_drained { " unless you have done so" } else { "" };
    let unlock = if is_manager && managers.has_autolock {
        format!(", run `{}` on it", SuggestedCommand::local("docker swarm unlock"))
    } else {
        String::new()
    };

    MaintenanceAction::Wait(format!(
        "Reboot {name}{unless}{unlock}, and wait until `{}` shows it {state}.",
        SuggestedCommand::docker(swarm, "node ls")
    ))
}

/// Says what the reboot of a node does to the managers' quorum. `loss` is set if the swarm has no quorum during that
/// reboot. Returns `None` for a worker in a swarm that keeps it.
fn quorum_sentence(plan: &Plan, node: u32, loss: Option<&ActionCost>) -> Option<String> {
    match loss {
        None if plan.quorum.managers.contains(&node) => {
            let left = plan.quorum.without(&[node]);
            let total = format_count(plan.quorum.managers.len(), "manager");
            Some(format!("The quorum will hold, with {left} of {total}."))
        }
        None => None,
        Some(_) if !plan.quorum.is_kept() => {
            Some("The swarm has no quorum, so it cannot drain a node.".to_owned())
        }
        Some(_) if plan.cluster.nodes.len() == 1 => {
            Some("This is the only node: no task will run until it is active again.".to_owned())
        }
        Some(loss) => Some(loss.sentence()),
    }
}

/// Returns the checklist for one node: drain it, wait for its tasks to move, reboot it, and make it available again.
///
/// `services` are those with tasks on the node. Each has `at_once` tasks right after the drain, `drained` once the
/// replacements run, and `restored` once the node is back. The `blocked` ones call a service that is down meanwhile, so
/// the user only waits for them at the end.
fn actions(
    plan: &Plan,
    swarm: &SwarmSelection,
    step: &maintenance::MaintenanceStep,
    managers: ManagerFacts,
    services: &[Effect],
    blocked: &BTreeSet<&str>,
) -> Vec<MaintenanceAction> {
    let availability = plan.cluster.nodes[step.node as usize].availability.value;
    let set_node_to = |to: Availability| {
        MaintenanceAction::Run(set_availability(plan, swarm, step.node, to).into())
    };
    // The number of tasks of a service that can be expected to run while the node is drained.
    let while_drained =
        |it: &Effect| if blocked.contains(it.service) { it.at_once } else { it.drained };

    // A service that keeps crashing, or has completed, will not run on its new node either.
    let awaited = || services.iter().filter(|it| !has_ended(plan, it.service));

    let is_drained = availability == Availability::Drain;
    let mut actions = Vec::new();
    // The drain would stop all tasks of these services at once, so spread them with `docker service update --force`.
    // That command returns once the update has ended, and so needs no step that waits for it.
    for service in &step.spread_first {
        let name = plan.shown_name(*service);
        actions.push(MaintenanceAction::Wait(format!(
            "All tasks of {name} are on this node by now, so spread them first."
        )));
        actions.push(MaintenanceAction::Run(SuggestedCommand::restart_service(swarm, name).into()));
        // The forced update may leave the tasks on too few nodes, so say what to do then.
        if let Some(update) = step.uneven_updates.iter().find(|it| it.service == *service) {
            let SpreadFallback { text, commands } = SpreadFallback::new(plan, swarm, *update);
            actions.push(MaintenanceAction::Wait(text));
            actions.extend(commands.into_iter().map(MaintenanceAction::Run));
        }
    }

    // Drain the node, and wait until its tasks have moved.
    if !is_drained {
        actions.push(set_node_to(Availability::Drain));
    }
    if !services.is_empty() {
        let tasks = SuggestedCommand::docker(swarm, "node ps").argument(known_as(plan, step.node));
        // Name the services that get replacements on other nodes, with the number of tasks to wait for.
        let moving = awaited().filter(|it| while_drained(it) > it.at_once);
        let moved = task_counts_clause(swarm, moving.map(|it| (it.shown_name, it.drained)));
        let moved = moved.map_or_default(|it| format!(", and {it}"));
        actions.push(MaintenanceAction::Wait(format!(
            "Wait until `{tasks}` shows no running task{moved}."
        )));
    }

    // Reboot it, and restore its availability. A node that was drained before becomes active only if tasks wait for it.
    actions.push(reboot(plan, swarm, step.node, managers, is_drained));
    if !is_drained {
        actions.push(set_node_to(availability));
    } else if !step.awaited_by.is_empty() {
        actions.push(set_node_to(Availability::Active));
    }

    // Wait for the tasks that could not run without it.
    let returning = awaited().filter(|it| it.restored > while_drained(it));
    let returning = returning.map(|it| (it.shown_name, it.restored));
    let awaiting = step.awaited_by.iter().map(|(at, tasks)| (plan.shown_name(*at), *tasks));
    if let Some(restored) = task_counts_clause(swarm, returning.chain(awaiting)) {
        actions.push(MaintenanceAction::Wait(format!("Wait until {restored}.")));
    }
    actions
}

impl<'a> Effect<'a> {
    /// Describes what a drain does to one service. `closed_ports` is the sentence about its ports in host mode that
    /// stop answering on the drained node.
    fn new(
        plan: &'a Plan,
        drain: Drain,
        swarm: &SwarmSelection,
        closed_ports: Option<String>,
    ) -> Self {
        let Drain { hit, moves, restored, .. } = drain;
        let service = &plan.services[hit.service];
        // The costs of the drain, such as data that stays on the node, or a port that moves to another address.
        let losses = advice::SuggestedAction::Drain(drain).losses();
        let mut effect = Self {
            service: service.name,
            shown_name: plan.shown_name(hit.service),
            before: hit.before,
            at_once: hit.at_once,
            drained: hit.after,
            restored,
            back_after_ms: hit.back_after,
            // A cost that lasts is a failure. Any other cost, or a moment without tasks, is a risk.
            status: DeployStatus::of_drain(
                losses.iter().any(ActionCost::outlasts_drain),
                hit.at_once == 0 || !losses.is_empty(),
            ),
            ..Self::default()
        };

        for task in moves {
            if let Outcome::To(node) = task.outcome {
                *effect.moves_to.entry(plan.node(node)).or_default() += 1;
            }
        }

        let node = moves.first().map_or("", |it| plan.node(it.from));
        let restart = SuggestedCommand::restart_service(swarm, effect.shown_name);
        // The text says how many tasks run for how long, and then has a sentence for each cost.
        let mut sentences = vec![effect.describe_task_counts(plan, node, moves)];
        for loss in losses {
            sentences.extend(match loss {
                // These tasks are still missing once the node is back, so name the command that tries again.
                ActionCost::TasksForGood(_) => Some(format!("{loss}; `{restart}` tries again.")),
                // Each port that moves is a separate cost, but all get the same sentence. `dedup` drops the copies.
                ActionCost::Address(_) => wording::dead_address(plan, moves),
                _ => Some(loss.sentence()),
            });
            effect.record(loss);
        }
        sentences.dedup();

        // If the ports move with their tasks, a sentence above already says that they stop answering.
        sentences.extend(closed_ports.filter(|_| effect.moved_ports.is_empty()));
        effect.text = sentences.join(" ");
        effect
    }

    /// Keeps the details of a loss that JSON has fields for.
    fn record(&mut self, loss: ActionCost) {
        match loss {
            ActionCost::DataOnDrained { places, .. } => self.left_behind = places,
            ActionCost::Address(port) => self.moved_ports.push(port),
            ActionCost::Dependents { callers, routes } => self.affects = [callers, routes].concat(),
            _ => {}
        }
    }

    /// Says what moves, and how many tasks run for how long.
    ///
    /// There are up to two parts: the dip while tasks move to other nodes, and the shortfall that remains if some
    /// cannot move, as in "2 of 3 running until w1 returns".
    fn describe_task_counts(&self, plan: &Plan, node: &str, moves: &[DisplacedTask]) -> String {
        let running = |tasks: usize| match tasks {
            0 => "down".to_owned(),
            _ => format!("{tasks} of {} running", self.before),
        };

        let mut parts = Vec::new();
        if let Some(duration) = self.back_after_ms {
            let tasks = self.drained - self.at_once;
            let nodes = self.moves_to.keys().collect::<Vec<_>>();
            parts.push(format!(
                "{} will move to {}",
                format_count(tasks, "task"),
                join_abbreviated(&nodes)
            ));
            parts.push(format!(
                "{} for about {}",
                running(self.at_once),
                format_duration(duration)
            ));
        }

        if self.drained < self.before {
            let reason = moves
                .iter()
                .find_map(|it| wording::why_pending(plan, it))
                .map(|it| format!(", as {it}"));
            let end = if self.restored > self.drained {
                format!("until {node} returns")
            } else {
                "from then on".to_owned()
            };
            parts.push(format!("{} {end}{}", running(self.drained), reason.unwrap_or_default()));
        }
        parts.join("; ") + "."
    }

    pub(super) fn status(&self) -> DeployStatus {
        self.status
    }
}

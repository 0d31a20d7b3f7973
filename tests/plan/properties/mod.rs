//! Property tests for plans on random swarms and stacks. A failure prints its seed.

mod crowded;
mod generator;
mod naive;

use swarm_plan::testing::plan_as_json;
use swarm_plan_core::cluster::{Cluster, ListedService, ListedTask, NodeStatus, TaskState};
use swarm_plan_core::plan::{
    self, Assumptions, Lost, Outcome, Plan, Policy, Request, WhatIf, is_running,
};
use swarm_plan_core::scheduler::{self, Options, Schedule, TaskDisposition, schedule};
use swarm_plan_core::source::Named;
use swarm_plan_core::swarm::spec::{Mode, ServiceSpec, Specs};

use self::generator::{changed, cluster, plain, stack};
use crate::support::{Dice, Sweep};

/// The number of random cases for properties of the scheduler. `PLANNED` is the number for whole
/// plans.
const PLACED: u64 = 2_000;
const PLANNED: u64 = if cfg!(debug_assertions) { 40 } else { 1_000 };

fn with_plan<T>(specs: &Specs, cluster: &Cluster, inspect: impl FnOnce(&Plan) -> T) -> T {
    let (policy, what_if) = (Policy::default(), WhatIf::default());
    let plan = plan::plan(&Request {
        stack: "x",
        specs,
        cluster,
        policy: &policy,
        what_if: &what_if,
        assumptions: Assumptions::default(),
    });
    inspect(&plan)
}

/// Returns the cluster after the plan has been carried out.
fn settled(plan: &Plan) -> Cluster {
    let services = plan.services.iter().map(|it| (it.spec, it.tasks.as_slice()));
    running(services.collect(), plan.cluster)
}

/// Returns the cluster after the schedule has been carried out.
fn after(schedule: &Schedule, cluster: &Cluster) -> Cluster {
    let services = schedule.services.iter().map(|it| (it.spec, it.tasks.as_slice()));
    running(services.collect(), cluster)
}

fn running(service_tasks: Vec<(&ServiceSpec, &[scheduler::Task])>, cluster: &Cluster) -> Cluster {
    let mut tasks = Vec::new();
    let mut services = Vec::new();
    for (spec, own) in service_tasks {
        for task in own.iter().filter(|it| is_running(it)) {
            tasks.push(ListedTask {
                service: plain(spec.name.clone()),
                node: plain(String::new()),
                node_index: task.node.map(|it| it as usize),
                slot: task.slot,
                count: 1,
                state: TaskState::Running,
                desired: TaskState::Running,
            });
        }
        let value = ListedService { spec: spec.clone(), ..ListedService::default() };
        services.push(Named { name: plain(spec.name.clone()), value });
    }
    let (services, tasks) = (Some(services), Some(tasks));
    let mut after = Cluster::of_nodes(cluster.nodes.clone());
    (after.services, after.tasks) = (services.map(Into::into), tasks.map(Into::into));
    after
}

fn written(plan: &Plan) -> String {
    plan_as_json(plan).unwrap()
}

#[test]
fn tasks_are_placed_validly_or_fit_nowhere() {
    let (mut placed, mut waiting) = (0, 0);
    let sweep = Sweep::one_in(10);
    for seed in sweep.of(0..PLACED) {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        let services: Vec<_> = specs.services.values().collect();
        let options = Options::default();
        let schedule = schedule(&services, &cluster, &options);
        let counts = naive::check(&naive::of_schedule(&schedule), &cluster, seed);
        (placed, waiting) = (placed + counts.0, waiting + counts.1);
        // Deploy the same stack again after the state of one node has changed.
        let mut later = after(&schedule, &cluster);
        let lost = dice.below(later.nodes.len() as u64) as usize;
        later.nodes[lost].value.state = generator::nodes(dice)[0].value.state.clone();
        let schedule = swarm_plan_core::scheduler::schedule(&services, &later, &options);
        naive::check(&naive::of_schedule(&schedule), &later, seed);
    }
    assert!(
        placed > sweep.share(5_000) && waiting > sweep.share(2_000),
        "{placed} placed, {waiting} waiting"
    );
    for seed in 0..PLANNED {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        with_plan(&specs, &cluster, |plan| naive::check(&naive::of_plan(plan), &cluster, seed));
    }
}

#[test]
fn the_same_input_gives_the_same_plan() {
    for seed in Sweep::one_in(4).of(0..PLANNED / 2) {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        let one = with_plan(&specs, &cluster, written);
        let other = with_plan(&specs.clone(), &cluster.clone(), written);
        assert_eq!(one, other, "seed {seed}");
    }
}

#[test]
fn redeploying_an_unchanged_stack_moves_no_task() {
    for seed in Sweep::one_in(4).of(0..PLANNED) {
        let dice = &mut Dice::new(seed);
        let (cluster, mut specs) = (cluster(dice), stack(dice));
        // Every deploy runs a job again.
        specs.services.retain(|_, it| !it.mode.is_job());
        let facts = |plan: &Plan| {
            let facts = plan.services.iter().map(|service| {
                let nodes: Vec<_> = service.tasks.iter().filter(|it| is_running(it)).collect();
                let nodes: Vec<_> = nodes.iter().map(|it| (it.slot, it.node)).collect();
                (service.name.to_owned(), nodes, service.waiting(), service.message.clone())
            });
            facts.collect::<Vec<_>>()
        };
        let (before, later) = with_plan(&specs, &cluster, |plan| (facts(plan), settled(plan)));
        with_plan(&specs, &later, |plan| {
            assert_eq!(before, facts(plan), "seed {seed}");
            let tasks = plan.services.iter().flat_map(|it| &it.tasks);
            let moved = tasks.filter(|it| {
                !matches!(it.fate, TaskDisposition::Kept | TaskDisposition::Pending(_))
            });
            assert_eq!(moved.count(), 0, "seed {seed}");
        });
    }
}

#[test]
fn every_task_of_a_lost_node_is_accounted_for() {
    let mut outcomes = [0; 6];
    for seed in 0..PLANNED {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        with_plan(&specs, &cluster, |plan| {
            for failure in &plan.failures {
                let is_hit = |it: &&(u32, _)| failure.nodes.contains(&it.0);
                let hit = naive::placed(plan).iter().filter(is_hit).count();
                assert_eq!(failure.moves.len(), hit, "seed {seed}: {:?}", failure.lost);
                // Start with the surviving tasks, and add each replacement.
                let mut then = naive::placed(plan);
                then.retain(|it| !failure.nodes.contains(&it.0));
                for moved_task in &failure.moves {
                    let spec = plan.services[moved_task.service].spec;
                    let kind = match &moved_task.outcome {
                        Outcome::To(node) => {
                            assert!(!failure.nodes.contains(node), "seed {seed}");
                            let is_eligible =
                                naive::is_eligible(spec, &plan.cluster.nodes[*node as usize]);
                            let has_room = naive::has_room(spec, *node, plan.cluster, &then);
                            assert!(is_eligible && has_room, "seed {seed}: {}", spec.name);
                            then.push((*node, spec));
                            0
                        }
                        Outcome::Pending(waiting) => {
                            assert!(!waiting.message.is_empty(), "seed {seed}");
                            1
                        }
                        Outcome::Gone => {
                            assert!(matches!(spec.mode, Mode::Global(_) | Mode::GlobalJob(_)));
                            2
                        }
                        Outcome::NotRestarted => {
                            let policy = spec.task_template.restart_policy.as_ref().unwrap();
                            assert_eq!(policy.condition, "none", "seed {seed}");
                            3
                        }
                        Outcome::NotMoved => {
                            assert!(matches!(spec.mode, Mode::ReplicatedJob(_)), "seed {seed}");
                            5
                        }
                        Outcome::NoQuorum => {
                            assert!(!failure.has_quorum, "seed {seed}");
                            4
                        }
                    };
                    outcomes[kind] += 1;
                }
                for hit in &failure.hits {
                    let own = || failure.moves.iter().filter(|it| it.service == hit.service);
                    let moved = own().filter(|it| matches!(it.outcome, Outcome::To(_))).count();
                    assert_eq!(hit.before - own().count(), hit.at_once, "seed {seed}");
                    assert_eq!(hit.at_once + moved, hit.after, "seed {seed}");
                }
            }
        });
    }
    assert!(outcomes.iter().all(|it| *it > 2), "{outcomes:?}");
}

/// The incremental simulation of a node loss must match scheduling from scratch.
#[test]
fn node_loss_matches_scheduling_from_scratch() {
    let mut moved = 0;
    for seed in 0..PLANNED {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        let options = Options {
            networks: scheduler::network_drivers(&specs, &cluster),
            ..Options::default()
        };
        with_plan(&specs, &cluster, |plan| {
            let services: Vec<_> = plan.services.iter().map(|it| it.spec).collect();
            for failure in plan.failures.iter().filter(|it| it.has_quorum) {
                let mut left = settled(plan);
                for node in &failure.nodes {
                    left.nodes[*node as usize].value.state.value = NodeStatus::Down;
                }
                let schedule = schedule(&services, &left, &options);
                for moved_task in &failure.moves {
                    let Mode::Replicated(_) = plan.services[moved_task.service].spec.mode else {
                        continue;
                    };
                    let mut tasks = schedule.services[moved_task.service].tasks.iter();
                    let next = tasks.find(|next| {
                        next.slot == moved_task.slot && next.fate == TaskDisposition::Placed
                    });
                    let next = next.and_then(|it| it.node);
                    let predicted =
                        if let Outcome::To(node) = moved_task.outcome { Some(node) } else { None };
                    assert_eq!(predicted, next, "seed {seed}: {:?}", failure.lost);
                    moved += usize::from(predicted.is_some());
                    if let Some(words) = moved_task.outcome.message() {
                        assert_eq!(
                            Some(words),
                            schedule.services[moved_task.service].sentence(),
                            "seed {seed}"
                        );
                    }
                }
            }
        });
    }
    assert!(moved > 20, "{moved}");
}

#[test]
fn removing_a_node_never_adds_capacity() {
    for seed in Sweep::one_in(4).of(0..PLANNED) {
        let dice = &mut Dice::new(seed);
        let (cluster, mut specs) = (cluster(dice), stack(dice));
        // Removing a node can change which of two competing services wins, so test only one.
        specs.services.retain(|key, _| key == "s0");
        // Removing a node frees an overlay address for a task, so test without networks.
        specs.services.values_mut().for_each(|it| it.task_template.networks.clear());
        let room = |it: &plan::Capacity| it.more.unwrap_or(u64::MAX);
        let facts = |plan: &Plan| (plan.services[0].running(), plan.capacities.first().map(room));
        let (running, more) = with_plan(&specs, &cluster, facts);
        for at in 0..cluster.nodes.len() {
            let mut fewer = cluster.clone();
            let gone = fewer.nodes.remove(at);
            let (left, room) = with_plan(&specs, &fewer, facts);
            assert!(left <= running, "seed {seed} without {}", gone.name.value);
            let sum = |running: usize, more: Option<u64>| {
                more.map(|it| it.saturating_add(running as u64))
            };
            assert!(sum(left, room) <= sum(running, more), "seed {seed}, {}", gone.name.value);
        }
    }
}

#[test]
fn reported_spare_capacity_is_exact() {
    let mut limited = 0;
    let sweep = Sweep::one_in(4);
    for seed in sweep.of(0..PLANNED) {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        let (rooms, later) = with_plan(&specs, &cluster, |plan| {
            let rooms: Vec<_> = plan.capacities.iter().map(|it| (it.service, it.more)).collect();
            (rooms, settled(plan))
        });
        for (service, more) in rooms {
            let key = format!("s{service}");
            // Larger values may be limited by the network's addresses and not by the nodes.
            let Some(more) = more.filter(|it| *it < 200) else { continue };
            limited += 1;
            for (add, is_enough) in [(more, true), (more + 1, false)] {
                let mut specs = specs.clone();
                // Pending tasks count against the spare capacity, so start from the running ones.
                let spec = specs.services.get_mut(&key).unwrap();
                let running = later.tasks.iter().flatten();
                let running = running.filter(|it| it.service.value == spec.name).count() as u64;
                let Mode::Replicated(replicated) = &mut spec.mode else { panic!() };
                replicated.replicas = Some(running + add);
                let name = spec.name.clone();
                specs.services.retain(|it, _| *it == key);
                with_plan(&specs, &later, |plan| {
                    let scaled = plan.services.iter().find(|it| it.name == name).unwrap();
                    assert_eq!(scaled.waiting() == 0, is_enough, "seed {seed}: {key} + {add}");
                });
            }
        }
    }
    assert!(limited > sweep.share(20), "{limited}");
}

#[test]
fn the_loss_of_every_node_is_simulated() {
    for seed in 0..PLANNED / 2 {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        with_plan(&specs, &cluster, |plan| {
            for (at, node) in (0..).zip(&cluster.nodes) {
                let is_named = plan.failures.iter().any(|it| it.lost == Lost::Node(at));
                let is_down = node.state.value == NodeStatus::Down;
                assert_eq!(is_named, !is_down, "seed {seed}: n{at}");
            }
        });
    }
}

#[test]
fn a_deploy_replaces_only_changed_tasks() {
    let (mut replaced, mut kept, mut stuck) = (0, 0, 0);
    let sweep = Sweep::one_in(4);
    for seed in sweep.of(0..PLANNED * 2) {
        let dice = &mut Dice::new(seed);
        let (cluster, specs) = (cluster(dice), stack(dice));
        let later = with_plan(&specs, &cluster, settled);
        let specs = changed(dice, &specs);
        with_plan(&specs, &later, |plan| {
            let never_ends = plan.updates.iter().filter(|it| it.is_deploy && it.never_ends());
            // If only the placement changes, a task that is pending on its node is not replaced. It
            // keeps waiting with its old spec.
            let waits_with_old_spec = plan.services.iter().any(|service| {
                service.waiting() > 0
                    && service.change.as_ref().is_some_and(|it| it.fields == ["placement"])
            });
            if never_ends.count() == 0 && !waits_with_old_spec {
                naive::check(&naive::of_plan(plan), &later, seed);
            } else {
                stuck += usize::from(!waits_with_old_spec);
                assert!(!plan.succeeds(), "seed {seed}");
            }
            for service in plan.services.iter().filter(|it| !it.spec.mode.is_job()) {
                let count = |fate: &TaskDisposition| {
                    service.tasks.iter().filter(|it| it.fate == *fate).count()
                };
                let Some(change) = &service.change else {
                    assert_eq!(
                        count(&TaskDisposition::Replaced),
                        0,
                        "seed {seed}: {}",
                        service.name
                    );
                    continue;
                };
                replaced += change.replaced;
                let is_only_scaled = change.fields.iter().all(|it| *it == "replicas");
                if is_only_scaled && service.waiting() == 0 {
                    kept += count(&TaskDisposition::Kept);
                    assert_eq!(change.replaced, 0, "seed {seed}: {}", service.name);
                    assert!(
                        count(&TaskDisposition::Removed) == 0
                            || count(&TaskDisposition::Placed) == 0,
                        "seed {seed}"
                    );
                }
                if change.fields.contains(&"image") {
                    let ended = plan.updates.iter().any(|update| {
                        plan.services[update.service].name == service.name && !update.never_ends()
                    });
                    assert!(
                        !ended || count(&TaskDisposition::Kept) == 0,
                        "seed {seed}: {}",
                        service.name
                    );
                }
            }
        });
    }
    assert!(
        replaced > sweep.share(50) && kept > sweep.share(30) && stuck > sweep.share(3),
        "{replaced} {kept} {stuck}"
    );
}

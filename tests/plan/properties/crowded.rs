//! Checks that the shortcuts for overfull clusters give the same results as a full simulation.

use serde_json::json;
use swarm_plan_core::cluster::{Cluster, TaskState, inventory};
use swarm_plan_core::plan::{Assumptions, Fix, Plan, usual};
use swarm_plan_core::rollout::{
    self, Behaviour, Containers, Fault, FaultKind, Scenario, Settled, Timeline,
};
use swarm_plan_core::scheduler::{Demand, Deploy, Live, Options, State, TieBreaker, schedule};
use swarm_plan_core::source::SourceId;
use swarm_plan_core::swarm::spec::{ServiceSpec, Specs};

use super::{settled, with_plan, written};
use crate::support::{Dice, Sweep};

fn nodes(count: usize) -> Cluster {
    let node = |at| format!("  n{at}: {{role: manager, cpus: 3, labels: {{zone: z{}}}}}\n", at % 2);
    let text = "nodes:\n".to_owned() + &(0..count).map(node).collect::<String>();
    inventory::read(SourceId::default(), &text).0
}

fn stack(dice: &mut Dice, services: usize) -> Specs {
    let service = |at| {
        let name = format!("s{at:03}");
        let placement = match dice.below(6) {
            0 => json!({ "Constraints": ["node.labels.zone==z1"] }),
            1 => json!({ "MaxReplicas": 1 }),
            2 => {
                json!({ "Preferences": [{ "Spread": { "SpreadDescriptor": "node.labels.zone" } }] })
            }
            _ => json!({}),
        };
        let spec = json!({
            "Name": name,
            "Mode": { "Replicated": { "Replicas": 1 + dice.below(4) } },
            "UpdateConfig": {
                "Parallelism": dice.below(3),
                "Order": if dice.one_in(4) { "start-first" } else { "stop-first" },
                "FailureAction": if dice.one_in(4) { "continue" } else { "pause" },
            },
            "TaskTemplate": {
                "ContainerSpec": { "Image": "old" },
                "Placement": placement,
                "Resources": { "Reservations": { "NanoCPUs": dice.below(4) * 500_000_000 } },
            },
        });
        (name, serde_json::from_value(spec).unwrap())
    };
    Specs::of_services((0..services).map(service).collect())
}

/// The plan simulates only some of the pending services, and stops early.
#[test]
fn crash_outcome_matches_a_full_simulation() {
    let (mut crashes, options) = (0, Options::default());
    let sweep = Sweep::one_in(4);
    for seed in sweep.of(0..8) {
        with_plan(&stack(&mut Dice::new(seed), 30), &nodes(4), |plan| {
            assert!(plan.pending.len() > 8);
            let (cluster, all) = (settled(plan), specs(plan));
            let schedule = schedule(&all, &cluster, &options);
            for update in &plan.updates {
                let mut next = all[update.service].clone();
                next.task_template.container_spec.image = "new".to_owned();
                let usual = usual(&next, Assumptions::default());
                let fault = Some(Fault { kind: FaultKind::Crash, after: 1_000, first: None });
                let images = [("new".to_owned(), Behaviour { fault, ..usual })].into();
                let containers = Containers { usual, images, ..Containers::default() };
                let (networks, name) = (&options.networks, &next.name);
                let whole =
                    Scenario::of_update(&cluster, &schedule, networks, containers, name, &next);
                let timeline = rollout::play(&whole);
                let course = timeline.course(name).unwrap();
                let old =
                    course.last.iter().filter(|it| it.0 == TaskState::Running && &*it.1 == "old");
                let state = course.update.as_ref().unwrap().state;
                let predicted = &update.crash;
                assert_eq!(
                    (predicted.state, predicted.min_running, predicted.old_running),
                    (state, course.min_running, old.count() as u64),
                    "seed {seed}: {name}"
                );
                crashes += 1;
            }
        });
    }
    assert!(crashes > sweep.share(50), "{crashes}");
}

#[test]
fn pending_services_take_freed_capacity_as_in_a_full_simulation() {
    let (mut displaced, options) = (0, Options::default());
    let sweep = Sweep::one_in(8);
    for seed in sweep.of(0..32) {
        let dice = &mut Dice::new(seed);
        let (mut stack, cluster) = (stack(dice, 40), nodes(4));
        for task in stack.services.values_mut().map(|it| &mut it.task_template) {
            if seed & 8 != 0 {
                let reserved = task.resources.as_mut().unwrap().reservations.as_mut().unwrap();
                reserved.nano_cpus += dice.below(500) as i64 * 1_000_000;
            }
            if seed & 16 != 0 {
                task.placement.as_mut().unwrap().max_replicas = 1 + dice.below(2);
            }
        }
        let all: Vec<_> = stack.services.values().collect();
        let (schedule, networks) = (schedule(&all, &cluster, &options), &options.networks);
        let settled = Settled::new(&cluster, &schedule, networks);
        for service in schedule.services.iter().filter(|it| it.pending() < it.tasks.len()) {
            let mut next = service.spec.clone();
            next.task_template.force_update += 1;
            let usual = Containers::default;
            let whole =
                Scenario::of_update(&cluster, &schedule, networks, usual(), service.name, &next);
            let end = |timeline: Timeline| {
                let course = timeline.course(service.name).unwrap();
                (course.initial_running, course.end_running, course.min_running, course.done_at)
            };
            for choice in [TieBreaker::ByName, TieBreaker::Reverse] {
                let predicted = end(settled.update(&next, usual(), choice.clone()));
                assert_eq!(
                    predicted,
                    end(rollout::play_by(&whole, choice)),
                    "seed {seed}: {}",
                    service.name
                );
                displaced += usize::from(predicted.1 < predicted.0);
            }
        }
    }
    assert!(displaced > sweep.share(20), "{displaced}");
}

fn specs<'a>(plan: &Plan<'a>) -> Vec<&'a ServiceSpec> {
    plan.services.iter().map(|it| it.spec).collect()
}

#[test]
fn deferred_retries_match_retrying_after_each_service() {
    let options = Options { deploy: Deploy::Sequential, ..Options::default() };
    for seed in 0..10 {
        let (stack, cluster) = (stack(&mut Dice::new(seed), 60), nodes(9));
        let all: Vec<_> = stack.services.values().collect();
        let schedule = schedule(&all, &cluster, &options);
        assert!(schedule.services.iter().any(|it| it.pending() > 0));
        let mut state = State::new(&cluster);
        let mut plain = Vec::new();
        for service in &schedule.services {
            let demand = Demand::of(service.spec, &options.networks);
            plain.push((demand, Live::default(), service.tasks.len(), None));
            let mut moves = true;
            while std::mem::take(&mut moves) {
                for (demand, live, left, words) in plain.iter_mut().filter(|it| it.2 > 0) {
                    let pass =
                        state.pass(demand, live, &[].into(), *left as u64, &mut TieBreaker::ByName);
                    *left -= pass.placed.len();
                    *words = (*left > 0).then(|| pass.message.to_string());
                    moves |= !pass.placed.is_empty();
                }
            }
        }
        for (service, (_, live, left, words)) in schedule.services.iter().zip(plain) {
            let message = service.sentence().map(ToString::to_string);
            assert_eq!(
                (&service.live, service.pending(), message),
                (&live, left, words),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_large_stack_gets_fixes_for_each_cause_and_a_note_on_omitted_ones() {
    with_plan(&stack(&mut Dice::new(1), 50), &nodes(4), |plan| {
        assert!(plan.pending.len() > 20);
        assert!(!written(plan).contains("not simulated"));
    });
    let mut stack = stack(&mut Dice::new(1), 150);
    let last = &mut stack.services.get_mut("s149").unwrap().task_template;
    last.resources = None;
    last.placement.as_mut().unwrap().constraints = vec!["node.labels.disk==ssd".to_owned()];
    with_plan(&stack, &nodes(4), |plan| {
        assert!(written(plan).contains("not simulated: fixes for more than 8 services"));
        assert!(matches!(plan.pending_of(149).unwrap().remedies[0].fix, Fix::Label { .. }));
    });
}

#[test]
fn completed_tasks_do_not_block_an_update() {
    let text = "nodes: {a: {role: manager, cpus: 2}}\n\
                services:\n  job: {mode: replicated-job, replicas: 1, reservations: {cpus: 1}}\n  \
                once: {replicas: 1, reservations: {cpus: 1}}\n\
                tasks:\n- {service: job, node: a, state: complete}\n\
                - {service: once, node: a, state: complete}\n";
    let (mut cluster, problems) = inventory::read(SourceId::default(), text);
    let once = &mut cluster.services.as_mut().unwrap()[1].value.spec.task_template;
    once.restart_policy = serde_json::from_value(json!({ "Condition": "none" })).unwrap();
    assert!(problems.is_empty(), "{problems:?}");
    let web = json!({
        "Name": "web",
        "Mode": { "Replicated": { "Replicas": 2 } },
        "UpdateConfig": { "Parallelism": 1, "Delay": 30_000_000_000_u64, "Order": "start-first" },
        "TaskTemplate": {
            "ContainerSpec": { "Image": "old" },
            "Resources": { "Reservations": { "NanoCPUs": 500_000_000 } },
        },
    });
    let services = [("web".to_owned(), serde_json::from_value(web).unwrap())].into();
    with_plan(&Specs::of_services(services), &cluster, |plan| {
        assert!(plan.update_of(0).unwrap().course.done_at.is_some());
    });
}

//! Compares planned updates with real ones: the minimum of running tasks, the final state and the
//! images.

use std::collections::BTreeMap;
use std::slice;
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use swarm_plan_core::rollout::{
    self, Action, Behaviour, Containers, Scenario, ScenarioAction, Timeline,
};
use swarm_plan_core::scheduler::{self, NetworkDrivers, TieBreaker};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::conformance::Tally;
use crate::swarm::case::{Case, Fault, Kind};
use crate::swarm::docker::{Swarm, Task, list, text};
use crate::swarm::inventory;
use crate::swarm::planned::{Plan, SPEEDS, Speed};
use crate::swarm::stack::{self, Stack};

/// The result of one service's update.
#[derive(Debug, PartialEq, Eq)]
struct UpdateResult {
    /// The `UpdateStatus.State` of the service, or an empty string.
    state: String,
    /// The `UpdateStatus.Message`, without the task id.
    message: String,
    /// The minimum number of tasks that ran at the same time.
    min_running: u64,
    /// The number of tasks per image at the end, excluding tasks that are being shut down.
    images: Counts,
}

/// Task counts by node or image name.
type Counts = BTreeMap<String, u64>;

/// The tasks that are assigned to a node at the end of an update.
#[derive(Default)]
struct Placed {
    nodes: Counts,
    images: Counts,
}

/// The number of updates that run concurrently. They do not compete for resources.
pub const CONCURRENT_UPDATES: usize = 5;
/// The number of retries for an update that differs from the plan.
const RETRIES: usize = 2;

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn updates_run_as_planned() {
    let swarm = Swarm::of_the_lab();
    let mut tally = Tally::default();
    for cases in Case::all(&swarm, Kind::Update).chunks(CONCURRENT_UPDATES) {
        run_with_retries(&swarm, cases, &mut tally);
    }
    tally.finish();
}

/// Runs the updates concurrently, with the node availabilities of the first case. An update that
/// differs from the plan is retried alone, because a busy machine can delay a task enough to change
/// the result.
pub fn run_with_retries(swarm: &Swarm, cases: &[Case], tally: &mut Tally) {
    for (case, mut compared) in cases.iter().zip(run_concurrently(swarm, cases)) {
        for _ in 0..RETRIES {
            let difference = compared.differences().next().cloned();
            if let Some(difference) = difference {
                println!("again: {difference}");
                compared = run_concurrently(swarm, slice::from_ref(case)).remove(0);
            }
        }
        tally.add(compared);
    }
}

/// Runs the updates concurrently, and returns one tally for each case.
fn run_concurrently(swarm: &Swarm, cases: &[Case]) -> Vec<Tally> {
    let start = Instant::now();
    swarm.set(&cases[0].setup.nodes_before);
    for case in cases {
        swarm.deploy(&case.name, &case.before().unwrap()).unwrap();
    }
    swarm.settled();
    if !cases[0].setup.nodes.is_empty() {
        swarm.set(&cases[0].setup.nodes);
        swarm.settled();
    }
    let inventory = inventory::of(swarm);
    let real: Vec<(UpdateResult, Placed)> = thread::scope(|scope| {
        let watchers: Vec<_> =
            cases.iter().map(|case| scope.spawn(move || watch(swarm, case))).collect();
        watchers.into_iter().map(|it| it.join().unwrap()).collect()
    });
    let mut tallies = Vec::new();
    for (case, real) in cases.iter().zip(&real) {
        let mut compared = SPEEDS.iter().map(|it| compare_at(*it, case, real, &inventory));
        let usual = compared.next().unwrap();
        // The order of events can depend on the machine's speed, so accept any timing that matches.
        let agrees = |it: &Tally| it.differences().next().is_none();
        let best = if agrees(&usual) { None } else { compared.find(agrees) };
        tallies.push(best.unwrap_or(usual));
        print!("{} ", case.name);
    }
    println!("{:.1} s", start.elapsed().as_secs_f32());
    swarm.reset();
    tallies
}

/// Compares a real update with the predictions for one container timing.
fn compare_at(speed: Speed, case: &Case, real: &(UpdateResult, Placed), inventory: &str) -> Tally {
    let mut tally = Tally::default();
    let here = simulate(speed, case, inventory);
    compare(speed, case, real, inventory, &here, &mut tally);
    if case.setup.fault.is_none() {
        compare_deploy(speed, case, real, inventory, &here, &mut tally);
    }
    tally
}

fn compare(
    speed: Speed,
    case: &Case,
    (real, placed): &(UpdateResult, Placed),
    inventory: &str,
    here: &[SimulatedUpdate],
    tally: &mut Tally,
) {
    let name = &case.name;
    let before = case.before().unwrap();
    let [old, new] = [&before, &case.stack()].map(|it| Stack::read(name, it));
    let is_possible = here.iter().any(|it| it.seen == *real);
    tally.count("swarm: simulated updates", name, is_possible, || {
        format!("\n    Swarm: {real:?}\n    here:  {:?}", here[0].seen)
    });
    // A plan predicts only a change of the image, to one that works or one that crashes.
    let [old, new] = [&old, &new].map(|it| it.specs.services.values().next().unwrap());
    let is_planned = case.setup.fault.as_ref().is_none_or(Fault::is_a_crash);
    if !is_planned || !differs_only_in_image(old, new) {
        return;
    }
    let plan = Plan::at(speed, name, &before, inventory, &[]);
    let update = list(&plan.0["update"]).find(|it| it["service"] == new.name.as_str());
    // The plan has no update for a service without running tasks.
    let Some(update) = update else {
        let agrees = real.images.keys().all(|it| *it == old.task_template.container_spec.image);
        tally.count("swarm: updates that replace nothing", name, agrees, || format!("{real:?}"));
        return;
    };
    let predicted = if case.setup.fault.is_some() { &update["crash"] } else { update };
    let planned =
        (text(&predicted["state"]).to_lowercase(), predicted["min_running"].as_u64().unwrap());
    let seen = (real.state.clone(), real.min_running);
    tally.count("swarm: updates as planned", name, is_admissible(&seen, &planned, here), || {
        format!("\n    Swarm: {seen:?}\n    plan:  {planned:?}")
    });
    if let Some(planned) = predicted["old_running"].as_u64() {
        let image = &old.task_template.container_spec.image;
        let count = |it: &Counts| it.get(image).copied().unwrap_or_default();
        // Some tasks with the old image may still be pending, and may or may not find a node.
        let left = count(&placed.images)..=count(&real.images);
        tally.count("swarm: tasks left as they were", name, left.contains(&planned), || {
            format!("\n    Swarm: {left:?}\n    plan:  {planned}")
        });
    }
}

/// Whether the final state and the minimum of running tasks match the plan. The plan gives the
/// worst case, so the real minimum may be higher if the simulations vary or tasks fail after the
/// update.
fn is_admissible(seen: &(String, u64), planned: &(String, u64), here: &[SimulatedUpdate]) -> bool {
    let is_sure = here.iter().all(|it| it.seen == here[0].seen && it.lowest == seen.1);
    seen == planned || (!is_sure && seen.0 == planned.0 && seen.1 > planned.1)
}

/// Compares a real update with the plan of the new stack file, based on an inventory of the running
/// tasks.
fn compare_deploy(
    speed: Speed,
    case: &Case,
    (real, Placed { nodes, .. }): &(UpdateResult, Placed),
    inventory: &str,
    here: &[SimulatedUpdate],
    tally: &mut Tally,
) {
    let (name, service) = (&case.name, format!("{}_web", case.name));
    let plan = Plan::at(speed, name, &case.stack(), inventory, &[]);
    let update = list(&plan.0["update"]).find(|it| it["service"] == service.as_str());
    let update = update.filter(|it| it["deploy"] == true);
    let placed = plan.outcomes().remove(&service).unwrap_or_default().nodes;
    // A deploy that replaces no task has no update in the plan.
    let all: u64 = placed.values().sum();
    let planned = update.map_or_else(
        || (real.state.clone(), all),
        |it| (text(&it["state"]).to_lowercase(), it["min_running"].as_u64().unwrap()),
    );
    let seen = (real.state.clone(), real.min_running);
    let agrees = is_admissible(&seen, &planned, here);
    tally.count("swarm: deploys over what runs, as planned", name, agrees, || {
        format!("\n    Swarm: {seen:?}\n    plan:  {planned:?}")
    });
    // Concurrent updates of other stacks affect which of two equal nodes is chosen, so ignore node
    // names. If the placement varies, compare only the total number of tasks.
    let spread = |per_node: &Counts| {
        let mut counts: Vec<u64> = per_node.values().copied().collect();
        counts.sort_unstable();
        counts
    };
    let is_same = spread(nodes) == spread(&placed)
        || (plan.varies(&service) && nodes.values().sum::<u64>() == all);
    tally.count("swarm: tasks per node after deploys over what runs", name, is_same, || {
        format!("\n    Swarm: {nodes:?}\n    plan:  {placed:?}")
    });
}

/// Whether the specs differ only in their image.
fn differs_only_in_image(old: &ServiceSpec, new: &ServiceSpec) -> bool {
    let image = |it: &ServiceSpec| it.task_template.container_spec.image.clone();
    let mut same = new.clone();
    same.task_template.container_spec.image = image(old);
    // The client also stores the image in a label.
    same.labels.clone_from(&old.labels);
    image(old) != image(new) && same == *old
}

/// The time without any change after which an update counts as stuck.
const IDLE_TIMEOUT: Duration = Duration::from_secs(10);
/// Like `IDLE_TIMEOUT`, but while a task is starting or stopping, which is slow on a busy machine.
const BUSY_TIMEOUT: Duration = Duration::from_secs(30);

/// Deploys the new stack file, and polls its only service until the update ends or is stuck.
fn watch(swarm: &Swarm, case: &Case) -> (UpdateResult, Placed) {
    let service = &format!("{}_web", case.name);
    swarm.deploy(&case.name, &case.stack()).unwrap();
    let start = Instant::now();
    let mut min_running = u64::MAX;
    let (mut last, mut since) = (Vec::new(), Instant::now());
    loop {
        let status = swarm.get(&format!("/services/{service}"))["UpdateStatus"].clone();
        let mut tasks = swarm.tasks();
        tasks.retain(|it| it.service == *service);
        let running = tasks.iter().filter(|it| it.state == "running");
        min_running = min_running.min(running.count() as u64);
        let now: Vec<_> = tasks.iter().map(|it| (it.id.clone(), it.state.clone())).collect();
        if now != last {
            (last, since) = (now, Instant::now());
        }
        let timeout =
            if tasks.iter().any(Task::is_on_its_way) { BUSY_TIMEOUT } else { IDLE_TIMEOUT };
        let state = text(&status["State"]);
        let over = ["completed", "paused", "rollback_completed", "rollback_paused"];
        if over.contains(&state.as_str()) || since.elapsed() > timeout {
            let message = text(&status["Message"]);
            let message = match message.split_once(" of task ") {
                Some((before, _)) => format!("{before} of task "),
                None => message,
            };
            let mut images = BTreeMap::new();
            for task in tasks.iter().filter(|it| it.is_wanted()) {
                *images.entry(task.image.clone()).or_default() += 1;
            }
            let mut placed = Placed::default();
            for task in tasks.iter().filter(|it| it.is_wanted() && it.state != "pending") {
                if let Some(node) = &task.node {
                    *placed.nodes.entry(node.clone()).or_default() += 1;
                    *placed.images.entry(task.image.clone()).or_default() += 1;
                }
            }
            return (UpdateResult { state, message, min_running, images }, placed);
        }
        assert!(
            start.elapsed() < Duration::from_secs(200),
            "the update did not finish: {tasks:#?}"
        );
        sleep(Duration::from_millis(60));
    }
}

/// The result of a simulated update.
struct SimulatedUpdate {
    /// The result at the time when the update ends.
    seen: UpdateResult,
    /// The minimum number of running tasks, including the time after the update.
    lowest: u64,
}

/// The number of random orders to simulate, in addition to the two fixed ones.
const RANDOM_ORDERS: u64 = 12;

/// Simulates the update in several of the orders that Swarm can choose.
fn simulate(speed: Speed, case: &Case, inventory: &str) -> Vec<SimulatedUpdate> {
    let [old, new] = [case.before().unwrap(), case.stack()].map(|it| Stack::read(&case.name, &it));
    let cluster = stack::cluster(inventory);
    let networks: NetworkDrivers = scheduler::network_drivers(&new.specs, &cluster);
    let spec = new.specs.services.values().next().unwrap();
    let usual =
        Behaviour { prepare: speed.pull, start: speed.start, stop: speed.gone(), fault: None };
    let fault = case.setup.fault.as_ref().map(|fault| rollout::Fault {
        kind: fault.kind.into(),
        after: fault.after_ms,
        first: fault.first,
    });
    let image = spec.task_template.container_spec.image.clone();
    let images = BTreeMap::from([(image, Behaviour { fault, ..usual })]);
    let mut scenario = Scenario {
        cluster: &cluster,
        services: old.specs.services.values().collect(),
        tasks: rollout::listed(&cluster),
        others: Vec::new(),
        networks: &networks,
        containers: Containers { usual, images, ..Containers::default() },
        steps: vec![ScenarioAction { at: 0, action: Action::Update(&spec.name, spec) }],
        until: 0,
    };
    let ways = [TieBreaker::ByName, TieBreaker::Reverse]
        .into_iter()
        .chain((0..RANDOM_ORDERS).map(TieBreaker::random));
    ways.map(|way| {
        scenario.until = 120_000;
        let whole = rollout::play_by(&scenario, way.clone());
        let lowest = whole.course(&spec.name).unwrap().min_running;
        let over = whole.outcome(&spec.name).map(|it| it.0);
        scenario.until = over.unwrap_or(scenario.until);
        let timeline = if over.is_some() { rollout::play_by(&scenario, way) } else { whole };
        SimulatedUpdate { seen: seen(&timeline, &spec.name), lowest }
    })
    .collect()
}

fn seen(timeline: &Timeline, service: &str) -> UpdateResult {
    let course = timeline.course(service).unwrap();
    let update = course.update.clone().unwrap_or_default();
    let mut images = Counts::new();
    for (_, image) in &course.last {
        *images.entry(image.to_string()).or_default() += 1;
    }
    UpdateResult {
        state: update.state.to_string().to_lowercase(),
        message: update.message,
        min_running: course.min_running,
        images,
    }
}

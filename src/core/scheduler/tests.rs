//! Property tests and examples for the scheduler.

use crate::cluster::{
    Amount, Availability, Cluster, Generic, ListedTask, Node, NodeStatus, Platform, TaskState,
};
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::filter::Candidate;
use crate::scheduler::group::{self, TaskGroup};
use crate::scheduler::rejection_cache::RejectionCache;
use crate::scheduler::round_robin::RoundRobin;
use crate::scheduler::run::SchedulerRun;
use crate::scheduler::{
    Deploy, DeployPosition, FILTERS, Live, Options, OrderCoverage, OrderMatters, Schedule,
    Scheduled, SearchSpace, TaskDisposition, TieBreaker, by_lot, schedule, varies,
};
use crate::source::{Named, Spanned};
use crate::swarm::spec::ServiceSpec;
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

fn plain<T: Default>(value: T) -> Spanned<T> {
    Spanned { value, ..Spanned::default() }
}

fn node(name: &str, node: Node) -> Named<Node> {
    let id = plain(name.to_owned());
    let hostname = plain(name.to_owned());
    Named { name: plain(name.to_owned()), value: Node { id, hostname, ..node } }
}

/// Generates small clusters with varied labels and resources, including unavailable nodes.
fn nodes() -> impl Strategy<Value = Vec<Named<Node>>> {
    fewer_nodes_than(7)
}

fn fewer_nodes_than(end: usize) -> impl Strategy<Value = Vec<Named<Node>>> {
    let labels = (select(vec!["", "a", "b", "c"]), select(vec!["", "x", "y"]));
    let state = select(vec![NodeStatus::Ready, NodeStatus::Ready, NodeStatus::Down]);
    let wanted = [Availability::Active, Availability::Active, Availability::Drain];
    let one = (labels, 0..4_i64, 0..3_usize, state, select(wanted.to_vec()));
    let one = one.prop_map(|((zone, rack), cpus, gpus, state, availability)| {
        let labels = [("zone", zone), ("rack", rack)].into_iter().filter(|it| !it.1.is_empty());
        let names = ["g1", "g2"].iter().take(gpus).map(|&it| it.to_owned()).collect();
        Node {
            labels: labels.map(|(key, value)| (key.to_owned(), value.to_owned())).collect(),
            nano_cpus: Some(plain(cpus * 1_000_000_000)),
            memory_bytes: Some(plain(4 << 30)),
            platform: Some(Platform { os: "linux".to_owned(), arch: "x86_64".to_owned() }),
            generic_resources: vec![Generic {
                kind: "gpu".to_owned(),
                amount: Amount::Named(names),
            }],
            state: plain(state),
            availability: plain(availability),
            ..Node::default()
        }
    });
    prop::collection::vec(one, 0..end).prop_map(|them| {
        them.into_iter().enumerate().map(|(at, it)| node(&format!("n{at}"), it)).collect()
    })
}

fn mode() -> impl Strategy<Value = Value> {
    prop_oneof![
        4 => (0..15_u64).prop_map(|it| json!({ "Replicated": { "Replicas": it } })),
        1 => Just(json!({ "Global": {} })),
        1 => Just(json!({ "GlobalJob": {} })),
        1 => (0..5_u64, 0..9_u64).prop_map(|(at_once, total)| {
            json!({ "ReplicatedJob": { "MaxConcurrent": at_once, "TotalCompletions": total } })
        }),
    ]
}

fn service(name: &'static str) -> impl Strategy<Value = ServiceSpec> {
    let constraints = select(vec![
        json!([]),
        json!([]),
        json!(["node.labels.zone==a"]),
        json!(["node.labels.zone!=b"]),
        json!(["node.hostname!=n1", "node.labels.rack==x"]),
    ]);
    let spread = |it: &str| json!({ "Spread": { "SpreadDescriptor": it } });
    let preferences = select(vec![
        json!([]),
        json!([spread("node.labels.zone")]),
        json!([spread("node.labels.zone"), spread("node.labels.rack")]),
        json!([spread("node.labels.rack"), spread("node.hostname"), spread("node.labels.none")]),
    ]);
    let reserved = (select(vec![0, 0, 500_000_000, 1_500_000_000_i64]), 0..3_i64);
    let ports = select(vec![json!([]), json!([]), json!([80]), json!([80, 81])]);
    let pieces = (mode(), constraints, preferences, reserved, 0..3_u64, ports);
    pieces.prop_map(move |(mode, constraints, preferences, (cpus, gpus), most, ports)| {
        let gpu = json!({ "DiscreteResourceSpec": { "Kind": "gpu", "Value": gpus } });
        let generic = if gpus > 0 { json!([gpu]) } else { json!([]) };
        let ports = ports.as_array().into_iter().flatten();
        let ports = ports.map(|it| json!({ "PublishedPort": it, "PublishMode": "host" }));
        let spec = json!({
            "Name": name,
            "Mode": mode,
            "TaskTemplate": {
                "Resources": {
                    "Reservations": { "NanoCPUs": cpus, "GenericResources": generic },
                },
                "Placement": {
                    "Constraints": constraints,
                    "Preferences": preferences,
                    "MaxReplicas": most,
                },
            },
            "EndpointSpec": { "Ports": ports.collect::<Vec<_>>() },
        });
        serde_json::from_value(spec).expect("a service")
    })
}

fn stack() -> impl Strategy<Value = Vec<ServiceSpec>> {
    let three = (service("a"), service("b"), service("c"), 1..4_usize);
    three.prop_map(|(a, b, c, many)| vec![a, b, c].into_iter().take(many).collect())
}

/// Generates existing tasks as `(node, count, desired state)`, whether or not they fit.
fn old_tasks() -> impl Strategy<Value = Vec<(usize, u64, TaskState)>> {
    let desired = select(vec![TaskState::Running, TaskState::Running, TaskState::Shutdown]);
    prop::collection::vec((0..7_usize, 1..5_u64, desired), 0..3)
}

fn cluster(nodes: Vec<Named<Node>>, old: Vec<(usize, u64, TaskState)>) -> Cluster {
    let task = |(node, count, desired): (usize, u64, TaskState)| ListedTask {
        service: plain("a".to_owned()),
        node: plain(String::new()),
        node_index: (node < nodes.len()).then_some(node),
        slot: None,
        count,
        state: TaskState::Running,
        desired,
    };
    let tasks = Some(old.into_iter().map(task).collect());
    Cluster { nodes, tasks, ..Cluster::default() }
}

fn run<'a>(stack: &'a [ServiceSpec], cluster: &'a Cluster, options: &'a Options) -> Schedule<'a> {
    schedule(&stack.iter().collect::<Vec<_>>(), cluster, options)
}

/// Checks that no node is overcommitted. Only applies if `fresh`, because existing tasks may not
/// fit.
fn check_capacity(schedule: &Schedule, fresh: bool) {
    for state in &schedule.state.nodes {
        assert!(!fresh || state.nano_cpus >= Some(0), "{:?}", state.nano_cpus);
        let ports: BTreeSet<_> = state.ports.iter().collect();
        assert!(!fresh || ports.len() == state.ports.len(), "{:?}", state.ports);
    }
}

fn check_tasks(schedule: &Schedule, cluster: &Cluster) {
    use crate::swarm::spec::Mode;
    for service in &schedule.services {
        let mut slots = BTreeSet::new();
        let mut live = Live::default();
        for task in &service.tasks {
            let node = task.node.map(|it| &cluster.nodes[it as usize].value);
            match &task.fate {
                TaskDisposition::Placed => {
                    let node = node.expect("a node");
                    assert!(node.is_ready());
                    let facts = node.facts();
                    assert!(service.demand.constraints.iter().all(|it| it.matches(&facts)));
                    live.add(task.node.expect("a node"));
                }
                TaskDisposition::Kept => live.add(task.node.expect("a node")),
                TaskDisposition::Pending(..) => {
                    assert!(service.sentence_of(task).is_some_and(|it| !it.is_empty()));
                }
                TaskDisposition::Leaving
                | TaskDisposition::Removed
                | TaskDisposition::Replaced
                | TaskDisposition::Ended => continue,
            }
            assert!(task.slot.is_none_or(|it| slots.insert(it)), "slot twice: {task:?}");
        }
        assert_eq!(live, service.live);
        if let Mode::Replicated(mode) = &service.spec.mode {
            assert_eq!(slots.len() as u64, mode.replicas.unwrap_or(1));
        }
        // If a task is pending, every node must reject it.
        if service.sentence().is_some() {
            let verdicts = schedule.verdicts(service);
            assert!(verdicts.iter().all(|it| !it.refusals.is_empty()), "{verdicts:?}");
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 2000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn every_task_is_placed_or_waits_and_no_filter_is_broken(
        nodes in nodes(), old in old_tasks(), stack in stack(), in_turn: bool,
    ) {
        let fresh = old.is_empty();
        let cluster = cluster(nodes, old);
        let deploy = if in_turn { Deploy::Sequential } else { Deploy::Together };
        let options = Options { deploy, ..Options::default() };
        let schedule = run(&stack, &cluster, &options);
        check_tasks(&schedule, &cluster);
        check_capacity(&schedule, fresh);
        let again = run(&stack, &cluster, &options);
        let tasks = |schedule: &Schedule| {
            schedule.services.iter().map(|it| (it.tasks.clone(), it.sentence().cloned())).collect::<Vec<_>>()
        };
        prop_assert_eq!(tasks(&schedule), tasks(&again));
    }

    #[test]
    fn fast_paths_match_the_general_algorithm(
        nodes in prop_oneof![fewer_nodes_than(20), fewer_nodes_than(150)], old in old_tasks(),
        stack in stack(), reverse: bool, ties: bool,
        lost in 0..9_usize, failing in 0..12_u32, count in prop_oneof![1..5_u64, 1..30_u64],
    ) {
        let cluster = cluster(nodes, old);
        let options = Options::default();
        let mut schedule = run(&stack, &cluster, &options);
        let choice = if reverse { TieBreaker::Reverse } else { TieBreaker::ByName };
        schedule.state.lost = (0..cluster.nodes.len()).map(|it| it == lost).collect();
        schedule.state.rejection_cache = RejectionCache::default();
        for service in &schedule.services {
            let place = |is_general| {
                let mut state = schedule.state.clone();
                let mut live = service.live.clone();
                let demand = &service.demand;
                let choice = &mut choice.clone();
                let fails = [(failing, 6)];
                if let Some((node, _)) = service.live.all().next() {
                    state.retire(node, &mut live);
                }
                let outcome = if is_general {
                    TaskGroup::new(&mut state, demand, &mut live, &fails, count, choice).run(None, ties)
                } else {
                    group::place(&mut state, demand, &mut live, &fails.into(), count, choice, ties)
                };
                let nodes: Vec<_> = outcome.placed.iter().map(|it| (it.node, outcome.ties(it.node))).collect();
                let refused = (nodes.len() < count as usize).then_some(outcome.refused);
                let left: Vec<_> = state.nodes.iter().map(|it| (it.tasks, it.nano_cpus)).collect();
                (nodes, refused, left, live)
            };
            prop_assert_eq!(place(false), place(true));
        }
    }

    #[test]
    fn round_robin_matches_the_general_algorithm(
        nodes in fewer_nodes_than(40), old in old_tasks(), stack in stack(), seed in 0..1_000_u64,
    ) {
        let cluster = cluster(nodes, old);
        let options = Options::default();
        let specs: Vec<_> = stack.iter().collect();
        for ties in [TieBreaker::ByName, TieBreaker::random(seed)] {
            let SchedulerRun { mut state, services, .. } =
                SchedulerRun::new(&specs, EmptyCluster::new(&cluster), &options, TieBreaker::ByName).queue_tasks();
            for mut service in services {
                let mut fast_state = state.clone();
                let fast_path = RoundRobin::new(&service, &state);
                let pending = fast_path.map(|it| it.place(&mut fast_state, &mut ties.clone()));
                service.place_queued_tasks(&mut state, &mut ties.clone(), true);

                let Some(pending) = pending else { continue };
                prop_assert_eq!(pending, service.blocked());
                for (fast, general) in fast_state.nodes.iter().zip(&state.nodes) {
                    prop_assert_eq!((fast.tasks, fast.nano_cpus), (general.tasks, general.nano_cpus));
                }
            }
        }
    }

    #[test]
    fn removing_a_node_never_places_more_tasks(nodes in nodes(), stack in stack(), lost in 0..7_usize) {
        let one = &stack[..1];
        let options = Options::default();
        let before = cluster(nodes.clone(), Vec::new());
        let rest = nodes.into_iter().enumerate().filter(|it| it.0 != lost).map(|it| it.1);
        let after = cluster(rest.collect(), Vec::new());
        let placed = |cluster: &Cluster| {
            let schedule = run(one, cluster, &options);
            let tasks = &schedule.services[0].tasks;
            tasks.iter().filter(|it| it.fate == TaskDisposition::Placed).count()
        };
        prop_assert!(placed(&after) <= placed(&before));
    }

    #[test]
    fn order_does_not_matter_without_contention(
        nodes in nodes(), old in old_tasks(), stack in stack(),
    ) {
        let cluster = cluster(nodes, old);
        let options = Options { deploy: Deploy::Sequential, ..Options::default() };
        let mut services: Vec<_> = stack.iter().collect();
        let positions = vec![DeployPosition::default(); services.len()];
        if SearchSpace::new(&services, &positions, &cluster, &options).has_room_for_any_update() {
            let mut pending = Vec::new();
            for lot in 0..6 {
                services.rotate_left(1);
                let schedule = by_lot(&services, &cluster, &options, lot);
                pending.push(schedule.services.iter().map(Scheduled::pending).sum::<usize>());
            }
            prop_assert!(pending.iter().all(|it| *it == pending[0]), "{pending:?}");
        }
    }

    #[test]
    fn no_random_deploy_beats_a_complete_search(nodes in nodes(), stack in stack()) {
        let cluster = cluster(nodes, Vec::new());
        let options = Options { deploy: Deploy::Sequential, ..Options::default() };
        let mut services: Vec<_> = stack.iter().filter(|it| !it.mode.is_job()).collect();
        let positions = vec![DeployPosition::default(); services.len()];
        let search = SearchSpace::new(&services, &positions, &cluster, &options).search();

        let pending = |it: Schedule| it.services.iter().map(Scheduled::pending).sum::<usize>();
        let best = pending(search.best_trial().schedule(&services, &cluster, &options));
        let is_exact = match search.coverage() {
            Some(OrderCoverage::Sampled(_)) => false,
            Some(OrderCoverage::Complete) => !search.best_pending().is_empty(),
            None => true,
        };
        for seed in (0..8).filter(|_| is_exact) {
            TieBreaker::random(seed).arrange(&mut services);
            prop_assert!(best <= pending(by_lot(&services, &cluster, &options, seed)));
        }
    }

    #[test]
    fn filter_accepts_a_node_only_if_nothing_is_missing(nodes in nodes(), stack in stack()) {
        let cluster = cluster(nodes, Vec::new());
        let options = Options::default();
        let schedule = run(&stack, &cluster, &options);
        for service in &schedule.services {
            for index in 0..cluster.nodes.len() as u32 {
                let candidate = Candidate {
                    node: &schedule.state.nodes[index as usize],
                    index,
                    own_tasks: service.live.on(index),
                    volumes: &schedule.state.volumes,
                };
                for filter in FILTERS.iter().filter(|it| (it.applies)(&service.demand)) {
                    let lacks = (filter.lacks)(&service.demand, &candidate);
                    prop_assert_eq!((filter.admits)(&service.demand, &candidate), lacks.is_empty());
                }
            }
        }
    }
}

fn replicas(name: &str, replicas: u64, reserved: i64) -> ServiceSpec {
    let spec = json!({
        "Name": name,
        "Mode": { "Replicated": { "Replicas": replicas } },
        "TaskTemplate": { "Resources": { "Reservations": { "NanoCPUs": reserved } } },
    });
    serde_json::from_value(spec).expect("a service")
}

fn sized(cpus: &[i64]) -> Cluster {
    let sized = |cpus| Node { nano_cpus: Some(plain(cpus)), ..Node::default() };
    let nodes = cpus.iter().enumerate().map(|(at, &it)| node(&format!("n{at}"), sized(it)));
    cluster(nodes.collect(), Vec::new())
}

fn order_matters(services: &[&ServiceSpec], cluster: &Cluster) -> Option<OrderMatters> {
    let positions = vec![DeployPosition::default(); services.len()];
    let options = Options::default();
    SearchSpace::new(services, &positions, cluster, &options).search().order_matters(&|_| true)
}

#[test]
fn deploy_order_can_leave_tasks_pending() {
    let cluster = sized(&[3, 2]);
    let large = replicas("large", 1, 3);
    let small = replicas("small", 1, 2);
    let services = [&large, &small];
    let matters = order_matters(&services, &cluster).expect("it matters");
    assert_eq!((matters.better_pending, matters.worse_pending), (0, 1));
    assert_eq!((matters.better, matters.worse), (vec![0, 1], vec![1, 0]));
    assert_eq!(order_matters(&services, &sized(&[3, 2, 9])), None);
}

#[test]
fn finds_orders_that_fail_only_with_unlucky_ties() {
    // Observed on a real swarm: if a task of `c` lands on the small node of its zone, an additional
    // task of `b` goes to a large node, and a task of `a` stays pending.
    let mut cluster = sized(&[4096, 2048, 8192, 8192, 1024]);
    for (node, zone) in cluster.nodes.iter_mut().zip(["a", "a", "b", "b", "c"]) {
        node.value.labels.insert("zone".to_owned(), zone.to_owned());
    }
    let mut spread = replicas("c", 3, 700);
    let zones =
        json!({ "Preferences": [{ "Spread": { "SpreadDescriptor": "node.labels.zone" } }] });
    spread.task_template.placement = Some(serde_json::from_value(zones).expect("a placement"));
    let large = replicas("a", 2, 5120);
    let middle = replicas("b", 4, 1800);
    let services = [&large, &middle, &spread];
    let matters = order_matters(&services, &cluster).expect("it matters");
    assert_eq!((matters.better_pending, matters.worse_pending), (0, 1));
    assert_eq!(matters.worse, [2, 1, 0]);
    assert_eq!(order_matters(&services[..1], &cluster), None);
}

#[test]
fn a_random_order_favors_none_of_many_equal_nodes() {
    // Of 1,100 nodes, 40 in a row have room; the first service takes 20 of them.
    let cpus: Vec<i64> =
        (0..1_100).map(|it| if (110..150).contains(&it) { 9 } else { 0 }).collect();
    let cluster = sized(&cpus);
    let options = Options::default();
    let empty = EmptyCluster::new(&cluster);
    let stack = [&replicas("a", 20, 1), &replicas("b", 2, 1)];
    let mut counts: BTreeMap<u32, u32> = BTreeMap::new();
    for seed in 0..2_000 {
        let run = empty.try_out(&stack, &options, TieBreaker::random(seed));
        for (node, tasks) in run.services[1].live.all() {
            assert_eq!((tasks, run.services[0].live.on(node)), (1, 0));
            *counts.entry(node).or_default() += 1;
        }
    }
    assert!(counts.keys().copied().eq(110..150), "{counts:?}");
    assert!(counts.values().all(|it| (65..135).contains(it)), "{counts:?}");
}

#[test]
fn reports_services_whose_placement_varies() {
    let cluster = sized(&[9, 9, 9]);
    let all = replicas("all", 3, 1);
    let one = replicas("one", 1, 1);
    let options = Options::default();
    let services = [&all, &one];
    let schedule = schedule(&services, &cluster, &options);
    assert_eq!(varies(&services, &cluster, &options, &schedule), [false, true]);
    let task = &schedule.service("one").expect("a service").tasks[0];
    assert_eq!((task.node, task.ties), (Some(0), 2));
}

#[test]
fn huge_replica_counts_do_not_overflow() {
    let huge = replicas("huge", u64::MAX, 1_000_000_000);
    let options = Options::default();
    let cluster = sized(&[i64::MAX]);
    let schedule = schedule(&[&huge], &cluster, &options);
    let huge = &schedule.services[0];
    assert_eq!(huge.beyond + huge.tasks.len() as u64, u64::MAX);
}

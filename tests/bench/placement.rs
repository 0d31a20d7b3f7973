//! Benchmarks the scheduler on the cluster sizes for which SwarmKit's own scheduler was measured,
//! both for the scheduling pass alone and including loading the nodes.

use std::collections::BTreeMap;
use std::fmt;
use std::fs;
use std::time::{Duration, Instant};

use divan::Bencher;
use divan::counter::ItemsCount;
use serde_json::json;
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::scheduler::{
    Demand, Live, NetworkDrivers, Options, State, TieBreaker, schedule,
};
use swarm_plan_core::source::{Named, Spanned};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::mode::{is_measuring, sized};

/// A problem size, with SwarmKit's time in milliseconds for the scheduling pass alone (`pass`) and
/// including loading its store (`whole`). 0 means that it was not measured.
#[derive(Clone, Copy)]
struct Size {
    nodes: usize,
    tasks: u64,
    services: u64,
    pass: f64,
    whole: f64,
}

const fn size(nodes: usize, tasks: u64, services: u64, pass: f64, whole: f64) -> Size {
    Size { nodes, tasks, services, pass, whole }
}

/// Services without constraints, preferences or reservations.
const PLAIN: [Size; 12] = [
    size(50, 3_000, 1, 0.0, 0.0),
    size(50, 1_000, 200, 0.0, 0.0),
    size(1_000, 1_000, 1, 1.3, 3.1),
    size(1_000, 1_000, 1_000, 148.0, 130.0),
    size(1_000, 10_000, 1, 67.0, 47.0),
    size(1_000, 10_000, 100, 77.0, 64.0),
    size(1_000, 10_000, 1_000, 571.0, 224.0),
    size(10_000, 100_000, 1, 1_050.0, 890.0),
    size(10_000, 100_000, 100, 3_100.0, 1_800.0),
    size(100_000, 1_000, 1, 81.0, 490.0),
    size(100_000, 100_000, 1, 1_400.0, 1_600.0),
    size(100_000, 1_000_000, 1, 55_000.0, 15_000.0),
];

/// Services with a constraint, two preferences and reservations. SwarmKit was measured with one of
/// these features at a time, and its fastest result is listed.
const RICH: [Size; 12] = [
    size(50, 3_000, 1, 0.0, 0.0),
    size(50, 1_000, 200, 0.0, 0.0),
    size(1_000, 1_000, 1, 1.2, 3.0),
    size(1_000, 1_000, 1_000, 180.0, 140.0),
    size(1_000, 10_000, 1, 31.0, 49.0),
    size(1_000, 10_000, 100, 0.0, 0.0),
    size(1_000, 10_000, 1_000, 0.0, 0.0),
    size(10_000, 100_000, 1, 1_400.0, 930.0),
    size(10_000, 100_000, 100, 0.0, 0.0),
    size(100_000, 1_000, 1, 79.0, 400.0),
    size(100_000, 100_000, 1, 2_600.0, 2_000.0),
    size(100_000, 1_000_000, 1, 0.0, 0.0),
];

/// Returns all sizes for a measurement. To check the assertions, the smallest one with a time of SwarmKit is enough.
fn selected(sizes: &[Size]) -> Vec<Size> {
    let compared = sizes.iter().filter(|it| it.whole > 0.0);
    sized(sizes.to_vec(), compared.take(1).copied().collect())
}

impl fmt::Display for Size {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { nodes, tasks, services, pass, whole } = self;
        write!(f, "{nodes} nodes, {tasks} tasks, {services} services")?;
        if *pass > 0.0 {
            write!(f, " (SwarmKit {pass} ms, with reading {whole} ms)")?;
        }
        Ok(())
    }
}

fn cluster(nodes: usize) -> Cluster {
    let plain = |value: String| Spanned { value, ..Spanned::default() };
    let node = |at: usize| {
        let labels = [("zone", at % 3), ("rack", at % 30), ("disk", at % 2)];
        let labels = labels.map(|(key, value)| (key.to_owned(), value.to_string()));
        let value = Node {
            id: plain(format!("node-{at:06}")),
            hostname: plain(format!("node-{at:06}")),
            nano_cpus: Some(Spanned { value: 16_000_000_000, ..Spanned::default() }),
            memory_bytes: Some(Spanned { value: 64 << 30, ..Spanned::default() }),
            labels: labels.into_iter().collect(),
            ..Node::default()
        };
        Named { name: plain(format!("node-{at:06}")), value }
    };
    let nodes = (0..nodes).map(node).collect();
    let mut cluster = Cluster::of_nodes(nodes);
    cluster.tasks = Some(Vec::new().into());
    cluster
}

fn services(number: u64, tasks: u64, rich: bool) -> Vec<ServiceSpec> {
    let placement = json!({
        "Constraints": ["node.labels.disk==1"],
        "Preferences": [
            { "Spread": { "SpreadDescriptor": "node.labels.zone" } },
            { "Spread": { "SpreadDescriptor": "node.labels.rack" } },
        ],
    });
    let resources = json!({ "Reservations": { "NanoCPUs": 100_000_000, "MemoryBytes": 1 << 24 } });
    let service = |at| {
        let spec = json!({
            "Name": format!("service-{at:04}"),
            "Mode": { "Replicated": { "Replicas": tasks / number } },
            "TaskTemplate": {
                "Placement": rich.then(|| placement.clone()),
                "Resources": rich.then(|| resources.clone()),
            },
        });
        serde_json::from_value(spec).unwrap()
    };
    (0..number).map(service).collect()
}

/// The description of the measurement that is printed above the table.
const METHOD: &str = "\
Placement beside SwarmKit's own scheduler (3e72cb64d of August 2026, Go 1.26): milliseconds of CPU time,
the least of several runs. SwarmKit: user and system time to load its store, which is in memory, and to
place all tasks in one pass, garbage collection included, nothing written back. swarm-plan: time of its
only thread to read the nodes, which are in memory, and to place and list all tasks.
";

/// The time after which no further run of a size is started. `RUNS` is the maximum number of runs.
const TIME_LIMIT: Duration = Duration::from_secs(5);
const RUNS: usize = 10;

/// The minimum duration of a run. Small sizes are repeated to fill it, because Linux counts a
/// thread's CPU time in steps of several milliseconds.
const MIN_RUN_TIME: Duration = Duration::from_millis(200);

/// Prints a table of our placement times and SwarmKit's recorded times.
pub(super) fn compare() {
    println!("{METHOD}");
    println!(
        "  nodes      tasks  services  services ask for     SwarmKit  swarm-plan   times as fast"
    );
    for (sizes, rich) in [(selected(&PLAIN), false), (selected(&RICH), true)] {
        for size in sizes.into_iter().filter(|it| it.whole > 0.0) {
            let own = fastest_run(size, rich).as_secs_f64() * 1e3;
            let Size { nodes, tasks, services, whole, .. } = size;
            let (asks, times) = (if rich { "room and zones" } else { "nothing" }, whole / own);
            println!(
                "{nodes:7} {tasks:10} {services:9}  {asks:16} {whole:12.1} {own:11.2} {times:15.1}"
            );
        }
    }
    println!();
}

/// Returns the lowest CPU time of several runs for one size.
fn fastest_run(size: Size, rich: bool) -> Duration {
    let (cluster, services) = (cluster(size.nodes), services(size.services, size.tasks, rich));
    let services: Vec<&ServiceSpec> = services.iter().collect();
    let options = Options::default();
    let should_repeat = is_measuring();
    let start = Instant::now();
    let run = |_| {
        let (wall, before, mut times) = (Instant::now(), thread_cpu_time(), 0);
        while times == 0 || (should_repeat && wall.elapsed() < MIN_RUN_TIME) {
            let schedule = schedule(&services, &cluster, &options);
            let placed: usize = schedule.services.iter().map(|it| it.tasks.len()).sum();
            assert_eq!(placed as u64, size.tasks / size.services * size.services);
            times += 1;
        }
        let took =
            thread_cpu_time().zip(before).map(|(after, before)| after.saturating_sub(before));
        took.unwrap_or_else(|| wall.elapsed()) / times
    };
    let runs = (0..sized(RUNS, 1)).take_while(|it| *it == 0 || start.elapsed() < TIME_LIMIT);
    runs.map(run).min().unwrap()
}

/// Returns the CPU time used by this thread, or `None` if the system does not report it.
fn thread_cpu_time() -> Option<Duration> {
    let text = fs::read_to_string("/proc/thread-self/schedstat").ok()?;
    text.split(' ').next()?.parse().ok().map(Duration::from_nanos)
}

/// Measures scheduling, including loading the nodes and listing every task.
fn whole(bencher: Bencher, size: Size, rich: bool) {
    let (cluster, services) = (cluster(size.nodes), services(size.services, size.tasks, rich));
    let services: Vec<&ServiceSpec> = services.iter().collect();
    let options = Options::default();
    bencher
        .counter(ItemsCount::new(size.tasks))
        .bench_local(|| schedule(&services, &cluster, &options).services.len());
}

fn place<'a>(mut state: State<'a>, demands: &[Demand<'a>], count: u64) -> State<'a> {
    for demand in demands {
        let (mut live, mut choice) = (Live::default(), TieBreaker::ByName);
        state.pass(demand, &mut live, &BTreeMap::new(), count, &mut choice);
    }
    state
}

/// Measures only the scheduling pass.
fn pass(bencher: Bencher, size: Size, rich: bool) {
    let (cluster, services) = (cluster(size.nodes), services(size.services, size.tasks, rich));
    let networks = NetworkDrivers::default();
    let demands: Vec<Demand> = services.iter().map(|it| Demand::of(it, &networks)).collect();
    let state = State::new(&cluster);
    bencher
        .counter(ItemsCount::new(size.tasks))
        .with_inputs(|| state.clone())
        .bench_local_values(|state| place(state, &demands, size.tasks / size.services));
}

#[divan::bench(args = selected(&PLAIN), max_time = 3)]
fn plain(bencher: Bencher, size: Size) {
    whole(bencher, size, false);
}

#[divan::bench(args = selected(&PLAIN), max_time = 3)]
fn plain_pass(bencher: Bencher, size: Size) {
    pass(bencher, size, false);
}

#[divan::bench(args = selected(&RICH), max_time = 3)]
fn rich(bencher: Bencher, size: Size) {
    whole(bencher, size, true);
}

#[divan::bench(args = selected(&RICH), max_time = 3)]
fn rich_pass(bencher: Bencher, size: Size) {
    pass(bencher, size, true);
}

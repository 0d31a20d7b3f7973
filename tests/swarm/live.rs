//! Reads a real swarm through a socket, a read-only TCP proxy and a context, and checks the
//! resulting snapshots and inventories.

use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::net::UnixStream;
use std::path::PathBuf;
use std::process::{Command, Output};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::support::with_fixed_hashes;
use crate::swarm::docker::Swarm;
use crate::swarm::outcome;
use crate::swarm::planned::Plan;

fn run(args: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(args).env_remove("DOCKER_HOST").output().unwrap()
}

#[track_caller]
fn text(output: &Output) -> String {
    let printed = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() && printed.is_empty(), "{printed}");
    String::from_utf8(output.stdout.clone()).unwrap()
}

/// Starts a proxy that forwards only GET requests. Returns its address and a log of the request
/// lines.
pub fn proxy(socket: PathBuf) -> (String, Arc<Mutex<Vec<String>>>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("tcp://{}", listener.local_addr().unwrap());
    let requests = Arc::new(Mutex::new(Vec::new()));
    let log = requests.clone();
    thread::spawn(move || {
        for client in listener.incoming() {
            let (client, log) = (client.unwrap(), log.clone());
            let engine = UnixStream::connect(&socket).unwrap();
            let mut back = engine.try_clone().unwrap();
            let mut to = client.try_clone().unwrap();
            thread::spawn(move || std::io::copy(&mut back, &mut to));
            thread::spawn(move || forward_get_requests(client, engine, &log));
        }
    });
    (address, requests)
}

fn forward_get_requests(mut client: TcpStream, mut engine: UnixStream, log: &Mutex<Vec<String>>) {
    let mut piece = [0; 8192];
    while let Ok(count @ 1..) = client.read(&mut piece) {
        let requests = String::from_utf8_lossy(&piece[..count]);
        log.lock().unwrap().push(requests.lines().next().unwrap().to_owned());
        if !requests.starts_with("GET ") {
            let _ = client.write_all(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
            return;
        }
        engine.write_all(&piece[..count]).unwrap();
    }
}

/// Returns a stack of thirty services, each with a password that must not be printed.
fn thirty_services() -> String {
    let mut stack = "services:\n".to_owned();
    for at in 0..30 {
        stack += &format!(
            "  s{at}:\n    image: lab/busybox:1\n    environment: {{DB_PASSWORD: Kx9vTq27LmW}}\n    \
             deploy: {{replicas: 1, resources: {{reservations: {{memory: 4M}}}}}}\n"
        );
    }
    stack
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn snapshots_and_inventories_match_the_running_swarm() {
    let swarm = Swarm::of_the_lab();
    let folder = tempfile::tempdir().unwrap();
    let at = |name: &str, text: &str| {
        let path = folder.path().join(name);
        std::fs::write(&path, text).unwrap();
        path
    };
    let socket = swarm.socket("n1");
    let host = format!("unix://{}", socket.display());
    swarm.deploy("many", &at("many.yml", &thirty_services())).unwrap();
    swarm.settled();

    let start = Instant::now();
    let snapshot = text(&run(&["snapshot", "-H", &host]));
    let took = start.elapsed();
    assert!(took < Duration::from_secs(1), "{took:?}");
    println!("a snapshot of 5 nodes with 30 services takes {took:?}");
    assert!(!snapshot.contains("Kx9vTq27LmW"));
    let parsed: Value = serde_json::from_str(&snapshot).unwrap();
    let count = |list: &str| parsed[list].as_array().map_or(0, Vec::len);
    assert_eq!((count("nodes"), count("services")), (5, 30));
    let snapshot = with_fixed_hashes(&snapshot);
    assert_eq!(with_fixed_hashes(&text(&run(&["snapshot", "-H", &host]))), snapshot);

    // A TCP connection and a context give the same snapshot.
    let (proxied, requests) = proxy(socket);
    let by_tcp = text(&run(&["snapshot", "-H", &proxied]));
    assert_eq!(with_fixed_hashes(&by_tcp.replace(&proxied, &host)), snapshot);
    let requests = requests.lock().unwrap().clone();
    assert!(
        !requests.is_empty() && requests.iter().all(|it| it.starts_with("GET ")),
        "{requests:?}"
    );
    let settings = folder.path().join("docker");
    let context = format!("host={host}");
    let made = Command::new("docker")
        .env("DOCKER_CONFIG", &settings)
        .args(["context", "create", "lab", "--docker", &context])
        .output()
        .unwrap();
    assert!(made.status.success(), "{made:?}");
    let by_context = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
        .env("DOCKER_CONFIG", &settings)
        .args(["snapshot", "--context", "lab"])
        .output()
        .unwrap();
    assert_eq!(with_fixed_hashes(&text(&by_context)), snapshot);

    // Connecting to a worker is an error.
    let worker = format!("unix://{}", swarm.socket("n2").display());
    let refused = run(&["snapshot", "-H", &worker]);
    let printed = String::from_utf8(refused.stderr).unwrap();
    assert_eq!(refused.status.code(), Some(2));
    assert!(printed.contains("it is a worker; choose a manager"), "{printed}");

    // The exported inventory matches the swarm, and a plan based on it matches the real placement.
    let inventory = text(&run(&["nodes", "export", "-H", &host]));
    let nodes = at("nodes.yml", &inventory);
    let check = run(&["nodes", "check", nodes.to_str().unwrap(), "--live", "-H", &host]);
    assert!(!text(&check).contains("inventory-drift"), "{inventory}");
    let stack = at(
        "placed.yml",
        "services:\n  ssd:\n    image: lab/busybox:1\n    deploy:\n      replicas: 2\n      \
         placement: {constraints: [node.labels.disk == ssd], max_replicas_per_node: 1}\n  \
         gpu:\n    image: lab/busybox:1\n    deploy:\n      resources: {reservations: \
         {generic_resources: [{discrete_resource_spec: {kind: gpu, value: 3}}]}}\n  \
         none:\n    image: lab/busybox:1\n    deploy: {placement: {constraints: [node.labels.zone == x]}}\n",
    );
    let plan = Plan::of("placed", &stack, &inventory, &[]);
    swarm.deploy("placed", &stack).unwrap();
    let planned = plan.outcomes();
    let placed = outcome::real(planned.keys().map(String::as_str), &swarm.placed());
    for service in ["placed_ssd", "placed_gpu", "placed_none"] {
        assert_eq!(planned[service], placed[service], "{service}");
    }

    // A snapshot gives the same diff as the running swarm, except that it cannot look up images.
    let diff =
        ["diff", "-s", "placed", "--images=false", "--format", "json", stack.to_str().unwrap()];
    let live =
        || String::from_utf8(run(&[&diff[..], &["--live", "-H", &host]].concat()).stdout).unwrap();
    // Tasks may still be starting, so take the snapshot while the swarm does not change.
    let attempt = |_| {
        let before = live();
        let saved = at("swarm.json", &text(&run(&["snapshot", "-H", &host])));
        (live() == before).then_some((before, saved))
    };
    let (live, saved) = (0..30).find_map(attempt).expect("the swarm settles");
    let then = run(&[&diff[..], &["--snapshot", saved.to_str().unwrap()]].concat()).stdout;
    let then = String::from_utf8(then).unwrap().replace(saved.to_str().unwrap(), &host);
    // Only commands for a running swarm name its address.
    assert_eq!(then, live.replace(&format!("docker -H {host} "), "docker "));

    // A later change to a node is reported as drift.
    swarm.docker(&["node", "update", "--label-add", "zone=z", "n5"]).unwrap();
    let drifted = run(&["nodes", "check", nodes.to_str().unwrap(), "--live", "-H", &host]);
    swarm.docker(&["node", "update", "--label-add", "zone=c", "n5"]).unwrap();
    let printed = String::from_utf8(drifted.stdout).unwrap();
    assert_eq!(drifted.status.code(), Some(1), "{printed}");
    assert!(printed.contains("the label `zone` of `n5` has a different value"), "{printed}");
    swarm.reset();
}

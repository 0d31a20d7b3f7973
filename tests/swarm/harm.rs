//! Deploys that succeed and still do harm, and a rollback that leaves nothing wrong.

use std::io;
use std::net::{Shutdown, TcpListener, TcpStream};
use std::process::Command;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread::{self, sleep};
use std::time::{Duration, Instant};

use crate::support::Repository;
use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::registry::Registry;

/// Runs the program against the lab, and returns its exit code and its output as one line.
fn run(swarm: &Swarm, folder: &Repository, words: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
    command.args(words.split(' ')).current_dir(folder.path());
    let done = command
        .env("DOCKER_HOST", format!("unix://{}", swarm.socket("n1").display()))
        .output()
        .unwrap();
    let output = String::from_utf8([done.stdout, done.stderr].concat()).unwrap();
    (done.status.code().unwrap(), output.split_whitespace().collect::<Vec<_>>().join(" "))
}

/// Returns the symbol of the verdict, which is the last one in the output.
fn sign(output: &str) -> Option<&str> {
    let is_sign = |word: &&str| ["✓", "?", "!", "✗"].contains(word);
    output.rsplit(' ').find(is_sign)
}

fn wait_until(what: &str, is_done: impl Fn() -> bool) {
    let start = Instant::now();
    while !is_done() {
        assert!(start.elapsed() < Duration::from_secs(90), "{what}");
        sleep(Duration::from_millis(200));
    }
}

/// Returns the id of the node of each running task of the stack `shop`.
fn nodes_with_tasks(swarm: &Swarm) -> Vec<String> {
    let tasks = swarm.get("/tasks");
    list(&tasks)
        .filter(|it| it["Status"]["State"] == "running")
        .filter(|it| it["Spec"]["ContainerSpec"]["Labels"]["com.docker.stack.namespace"] == "shop")
        .map(|it| text(&it["NodeID"]))
        .collect()
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn an_update_moves_a_database_away_from_its_volume() {
    let (swarm, folder) = (Swarm::of_the_lab(), Repository::with(&[]));
    let stack = |round: u32| {
        format!(
            "services:\n  db:\n    image: lab/busybox:1\n    environment: {{ROUND: '{round}'}}\n    \
             stop_grace_period: 1s\n    volumes: [data:/data]\n    \
             deploy: {{placement: {{constraints: [node.labels.disk == ssd]}}}}\nvolumes: {{data: {{}}}}\n"
        )
    };
    let file = folder.path().join("stack.yml");
    folder.write("stack.yml", stack(1));
    swarm.deploy("shop", &file).unwrap();
    swarm.settled();
    let before = nodes_with_tasks(&swarm);
    let constraint = format!("node.hostname == {}", swarm.host_names()[&before[0]]);
    // Swarm picks one of two equal nodes at random, so the other node must be the emptier one.
    let busy = format!(
        "services:\n  web:\n    image: lab/busybox:1\n    \
         deploy: {{replicas: 2, placement: {{constraints: [{constraint}]}}}}\n"
    );
    folder.write("busy.yml", busy);
    swarm.deploy("busy", &folder.path().join("busy.yml")).unwrap();
    swarm.settled();

    folder.write("stack.yml", stack(2));
    for command in ["diff", "plan"] {
        let (code, out) = run(
            &swarm,
            &folder,
            &format!("{command} --live --resolve-image never -c stack.yml shop"),
        );
        assert!(code == 0 && sign(&out) == Some("!") && out.contains(&constraint), "{out}");
    }
    swarm.deploy("shop", &file).unwrap();
    let (code, out) = run(&swarm, &folder, "watch -q -c stack.yml shop");
    assert_ne!(nodes_with_tasks(&swarm), before);
    assert!(code == 0 && sign(&out) == Some("!") && out.contains(&constraint), "{out}");
}

/// Returns a stack whose service has a local volume, and one constraint.
fn with_volume(service: &str, constraint: &str) -> String {
    format!(
        "services:\n  {service}:\n    image: lab/busybox:1\n    stop_grace_period: 1s\n    volumes: [data:/data]\n    \
         deploy: {{placement: {{constraints: [{constraint}]}}}}\nvolumes: {{data: {{}}}}\n"
    )
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_renamed_service_starts_away_from_its_volume() {
    let (swarm, folder) = (Swarm::of_the_lab(), Repository::with(&[]));
    let file = folder.path().join("stack.yml");
    folder.write("stack.yml", with_volume("board", "node.labels.disk == ssd"));
    swarm.deploy("shop", &file).unwrap();
    swarm.settled();
    let before = nodes_with_tasks(&swarm);
    let constraint = format!("node.hostname == {}", swarm.host_names()[&before[0]]);
    let busy = format!(
        "services:\n  web:\n    image: lab/busybox:1\n    \
         deploy: {{replicas: 3, placement: {{constraints: [{constraint}]}}}}\n"
    );
    folder.write("busy.yml", busy);
    swarm.deploy("busy", &folder.path().join("busy.yml")).unwrap();
    swarm.settled();

    folder.write("stack.yml", with_volume("site", "node.labels.disk == ssd"));
    for command in ["diff", "plan"] {
        let words = format!("{command} --live --prune --resolve-image never -c stack.yml shop");
        let (code, out) = run(&swarm, &folder, &words);
        assert!(code == 0 && sign(&out) == Some("!") && out.contains(&constraint), "{out}");
    }
    swarm.deploy_with("shop", &file, &["--prune"]).unwrap();
    wait_until(
        "the new task runs on another node",
        || matches!(&nodes_with_tasks(&swarm)[..], [node] if *node != before[0]),
    );
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_return_to_the_node_with_the_data_is_not_advised_against() {
    let (swarm, folder) = (Swarm::of_the_lab(), Repository::with(&[]));
    let file = folder.path().join("stack.yml");
    let move_to = |node: &str| {
        folder.write("stack.yml", with_volume("search", &format!("node.hostname == {node}")));
        swarm.deploy("shop", &file).unwrap();
        wait_until(
            "the task has moved",
            || matches!(&nodes_with_tasks(&swarm)[..], [id] if swarm.host_names()[id] == node),
        );
    };
    move_to("n2");
    move_to("n1");

    folder.write("stack.yml", with_volume("search", "node.hostname == n2"));
    for command in ["diff", "plan"] {
        let words = format!("{command} --live --resolve-image never -c stack.yml shop");
        let (_, out) = run(&swarm, &folder, &words);
        assert!(out.contains("where it ran before") && !out.contains("copy the volume"), "{out}");
    }
    move_to("n2");
    let (code, out) = run(&swarm, &folder, "watch -c stack.yml shop");
    assert!(code == 0 && !out.contains("node.hostname == n1"), "{out}");
}

/// Forwards connections from a new port on the same address as `target`, until the flag is set. Returns
/// that address with its port.
fn forward(target: &str, is_down: Arc<AtomicBool>) -> String {
    let listener = TcpListener::bind((target.split(':').next().unwrap(), 0)).unwrap();
    let (address, target) = (listener.local_addr().unwrap().to_string(), target.to_owned());
    thread::spawn(move || {
        for client in listener.incoming().flatten().take_while(|_| !is_down.load(Ordering::SeqCst))
        {
            let server = TcpStream::connect(&target).unwrap();
            for (mut from, mut to) in
                [(client.try_clone().unwrap(), server.try_clone().unwrap()), (server, client)]
            {
                thread::spawn(move || {
                    io::copy(&mut from, &mut to).and_then(|_| to.shutdown(Shutdown::Write))
                });
            }
        }
    });
    address
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_deploy_during_an_outage_of_the_registry_takes_the_service_down() {
    let swarm = Swarm::of_the_lab();
    let (registry, is_down) = (Registry::public(&swarm), Arc::new(AtomicBool::new(false)));
    registry.push("lab/busybox:1", "outage:1");
    let address = forward(&registry.address, is_down.clone());
    let stack =
        format!("services: {{db: {{image: '{address}/outage:1', stop_grace_period: 1s}}}}\n");
    let folder = Repository::with(&[("stack.yml", &stack)]);
    let deploy = || {
        swarm
            .deploy_with("shop", &folder.path().join("stack.yml"), &["--resolve-image=always"])
            .unwrap()
    };
    deploy();
    wait_until("the task did not start", || nodes_with_tasks(&swarm).len() == 1);
    assert!(run(&swarm, &folder, "diff --live -c stack.yml shop").1.contains("✓ no changes"));

    is_down.store(true, Ordering::SeqCst);
    wait_until("the registry still answers", || TcpStream::connect(&address).is_err());
    let (_, out) = run(&swarm, &folder, "diff --live -c stack.yml shop");
    assert!(
        sign(&out) == Some("!") && out.contains("will no longer be pinned to a digest"),
        "{out}"
    );
    assert!(out.contains("`--resolve-image changed`"), "{out}");
    let (_, out) = run(&swarm, &folder, "diff --live --resolve-image changed -c stack.yml shop");
    assert!(out.contains("✓ no changes"), "{out}");

    deploy();
    wait_until("the service stayed up", || {
        let tasks = swarm.get("/tasks");
        nodes_with_tasks(&swarm).is_empty()
            && list(&tasks).any(|it| it["Status"]["State"] == "rejected")
    });
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_rollback_to_the_version_of_the_files_is_no_failure() {
    let swarm = Swarm::of_the_lab();
    let stack = |image: &str| {
        format!(
            "services:\n  web:\n    image: {image}\n    stop_grace_period: 1s\n    \
             deploy: {{replicas: 2, update_config: {{failure_action: rollback}}}}\n"
        )
    };
    let folder = Repository::with(&[
        ("before.yml", &stack("lab/busybox:1")),
        ("after.yml", &stack("lab/crash:1")),
    ]);
    swarm.deploy("shop", &folder.path().join("before.yml")).unwrap();
    swarm.settled();
    swarm.deploy("shop", &folder.path().join("after.yml")).unwrap();
    wait_until("the update was not rolled back", || {
        swarm.get("/services/shop_web")["UpdateStatus"]["State"] == "rollback_completed"
            && nodes_with_tasks(&swarm).len() == 2
    });

    let (code, out) = run(&swarm, &folder, "watch -c before.yml shop");
    assert!(
        code == 0
            && out.contains("as specified in the stack files")
            && out.contains("was rolled back"),
        "{out}"
    );
    assert_eq!(run(&swarm, &folder, "watch -c after.yml shop").0, 1);
    assert_eq!(run(&swarm, &Repository::with(&[]), "watch shop").0, 1);
}

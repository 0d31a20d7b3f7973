//! Compares `diff --live` with real deploys on a swarm with paused updates, crashing tasks or port
//! conflicts. Each stack is one case, and all run concurrently.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::swarm::difference::{Diff, State};
use crate::swarm::docker::{Swarm, list, text};

/// Writes a stack with one service `a` and `tasks` replicas. It uses the host network to start
/// quickly.
fn stack(folder: &Path, name: &str, tasks: usize, more: &str) -> PathBuf {
    let path = folder.join(format!("{name}.yml"));
    let text = format!(
        "services:\n  a:\n    stop_grace_period: 1s\n    networks: [host]\n    {more}\n    deploy:\n      \
         replicas: {tasks}\n      restart_policy: {{delay: 1s}}\n      \
         update_config: {{parallelism: 1, monitor: 1s}}\n\
         networks: {{host: {{external: true, name: host}}}}\n"
    );
    fs::write(&path, text).unwrap();
    path
}

/// Returns the change of the service `a`.
fn change(diff: &Diff) -> &Value {
    diff.changes().map(|it| it.1).find(|it| it["key"] == "a").unwrap()
}

fn wait_for(swarm: &Swarm, service: &str, state: &str) {
    let start = Instant::now();
    while swarm.get(&format!("/services/{service}"))["UpdateStatus"]["State"] != state {
        assert!(start.elapsed() < Duration::from_secs(60), "{service} is not {state}");
        sleep(Duration::from_millis(100));
    }
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn diff_predicts_deploys_over_paused_and_failing_services() {
    let swarm = Swarm::of_the_lab();
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, tasks, more: &str| stack(folder.path(), name, tasks, more);
    let good = file("good", 3, "image: lab/busybox:1");
    let fails = "image: lab/busybox:2\n    command: [\"false\"]";
    let bad = file("bad", 3, fails);
    let hand = file("hand", 2, "image: lab/busybox:1");
    let lost = file("lost", 1, "image: lab/busybox:1\n    environment: {A: x}");
    for name in ["again", "back"] {
        swarm.deploy(name, &good).unwrap();
    }
    swarm.deploy("hand", &hand).unwrap();
    let crash = file("crash", 3, fails);
    let text_of = fs::read_to_string(&crash).unwrap();
    fs::write(&crash, text_of.replace("delay: 1s", "delay: 30s")).unwrap();
    swarm.deploy("crash", &crash).unwrap();
    swarm.settled_but(&["crash_a"]);
    for name in ["again", "back"] {
        swarm.deploy(name, &bad).unwrap();
    }
    swarm.docker(&["service", "update", "-d", "--image", "lab/busybox:2", "hand_a"]).unwrap();
    for name in ["again_a", "back_a"] {
        wait_for(&swarm, name, "paused");
    }
    wait_for(&swarm, "hand_a", "completed");

    // Redeploying the same file resumes the update, and replaces the old tasks that still run.
    let healthy = |service: &str| swarm.tasks_with(service, "lab/busybox:1");
    let before = healthy("again_a").len();
    let diff = Diff::live(&swarm, "again", &bad, &[]);
    let reported = change(&diff);
    assert_eq!(
        (&reported["outcome"], reported["replaced"].as_u64()),
        (&"restart".into(), Some(before as u64))
    );
    assert!(before > 0 && text(&reported["notes"][0]).contains("did not finish"), "{reported:#}");
    // Deploying the previous file keeps the tasks that still have its version.
    let kept = healthy("back_a");
    let diff = Diff::live(&swarm, "back", &good, &[]);
    assert_eq!(change(&diff)["replaced"], 3 - kept.len(), "{:#}", change(&diff));
    for (name, file) in [("again", &bad), ("back", &good)] {
        swarm.deploy(name, file).unwrap();
    }
    wait_for(&swarm, "back_a", "completed");
    let left = healthy("back_a");
    assert!(kept.is_subset(&left) && left.len() == 3, "{kept:?} {left:?}");
    wait_for(&swarm, "again_a", "paused");
    assert!(healthy("again_a").len() < before);

    // Crashing tasks do not count as running, and redeploying their file does not fix them.
    let diff = Diff::live(&swarm, "crash", &crash, &[]);
    let notes = text(&change(&diff)["notes"][0]);
    assert!(notes.contains("of 3 tasks run: task: non-zero exit (1)"), "{notes}");
    assert_eq!(diff.0["summary"]["verdict"], "doubtful");

    // With `--resolve-image never`, Docker keeps an image that was set by hand.
    let before = State::of(&swarm).tasks_of("hand_a");
    let diff = Diff::live(&swarm, "hand", &hand, &["--resolve-image", "never"]);
    assert_eq!(change(&diff)["outcome"], "none");
    let diff = Diff::live(&swarm, "hand", &hand, &["--resolve-image", "always"]);
    assert_eq!(change(&diff)["replaced"], 2);
    swarm.deploy("hand", &hand).unwrap();
    sleep(Duration::from_millis(500));
    assert_eq!(State::of(&swarm).tasks_of("hand_a"), before);

    // An inventory has only some settings of the running services, and a pending task of another
    // stack does not fail the plan.
    let gpu = file("gpu", 1, "image: lab/busybox:1");
    let text_of = fs::read_to_string(&gpu).unwrap();
    let constrained =
        text_of.replace("replicas: 1", "placement: {constraints: [node.labels.x == y]}");
    fs::write(&gpu, constrained).unwrap();
    swarm.deploy("gpu", &gpu).unwrap();
    swarm.deploy("lost", &file("lost-before", 1, "image: lab/busybox:1")).unwrap();
    swarm.settled_but(&["crash_a", "again_a"]);
    let host = format!("unix://{}", swarm.socket("n1").display());
    let run = |args: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_swarm-plan"));
        command.args(args).current_dir(folder.path()).output().unwrap()
    };
    assert!(run(&["nodes", "export", "-H", &host, "-o", "nodes.yml"]).status.success());
    let lost = lost.to_str().unwrap();
    let plan = run(&["plan", "-n", "nodes.yml", "-s", "lost", "-c", lost]);
    let reported = String::from_utf8(plan.stdout).unwrap();
    assert!(plan.status.success() && reported.contains("all settings of lost_a"), "{reported}");
    let diff = run(&["diff", "--live", "-H", &host, "-s", "lost", "-c", lost]);
    let reported = String::from_utf8(diff.stdout).unwrap();
    assert!(diff.status.success() && reported.contains("will restart"), "{reported}");
    swarm.reset();
}

/// A port that moves from one service to another is free only shortly after the first one is
/// updated.
#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn ports_move_between_services_as_diff_predicts() {
    let swarm = Swarm::of_the_lab();
    let folder = tempfile::tempdir().unwrap();
    let stack = |name: &str, ports: [u64; 2]| {
        let path = folder.path().join(name);
        let service = |(key, port): (&str, u64)| {
            let ports = if port == 0 { String::new() } else { format!("\"{port}:80\"") };
            format!(
                "  {key}:\n    image: lab/busybox:1\n    stop_grace_period: 1s\n    ports: [{ports}]\n"
            )
        };
        let services: String = ["a", "b"].into_iter().zip(ports).map(service).collect();
        fs::write(&path, format!("services:\n{services}")).unwrap();
        path
    };
    // The first stack of each pair is deployed directly, and the second after running the suggested
    // fix.
    let moved = |port| ([port, 0], [0, port], false);
    let swapped = |port| ([port, port + 1], [port + 1, port], true);
    let cases = [
        ("moved", moved(8190)),
        ("moved-freed", moved(8192)),
        ("swapped", swapped(8194)),
        ("swapped-freed", swapped(8196)),
    ];
    for (name, (old, ..)) in &cases {
        swarm.deploy(name, &stack(name, *old)).unwrap();
    }
    swarm.placed();
    for (name, (_, new, is_refused)) in cases {
        let new = stack(name, new);
        let diff = Diff::live(&swarm, name, &new, &[]);
        let summary = &diff.0["summary"];
        assert_eq!(summary["succeeds"], false, "{name}");
        // A deploy that might stop fails the command too.
        assert_eq!(summary["verdict"], "bad", "{name}");
        if name.ends_with("freed") {
            let notes = diff.changes().flat_map(|it| list(&it.1["notes"])).map(text);
            let fixes = notes.filter_map(|it| {
                Some(it.strip_prefix("free the port")?.split_once(": ")?.1.to_owned())
            });
            for command in fixes.last().unwrap().split(" && ") {
                let args: Vec<&str> = command.split(' ').skip(1).chain(["--detach"]).collect();
                swarm.docker(&args).unwrap();
            }
            sleep(Duration::from_millis(500));
            assert_eq!(
                Diff::live(&swarm, name, &new, &[]).0["summary"]["succeeds"],
                true,
                "{name}"
            );
            swarm.deploy(name, &new).unwrap();
            continue;
        }
        let words: Vec<String> = diff.changes().map(|it| text(&it.1["message"])).collect();
        // A moved port can succeed or fail, depending on the order of the services.
        match swarm.deploy(name, &new) {
            Ok(_) => assert!(!is_refused, "{name}"),
            Err(reported) => assert!(words.contains(&reported), "{name}: {reported}: {words:?}"),
        }
    }
    swarm.reset();
}

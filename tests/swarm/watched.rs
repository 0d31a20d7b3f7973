//! Checks that `swarm-plan watch` reports the right result in time for each way that a deploy can
//! end.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::Mutex;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::swarm::docker::{Swarm, list, text};
use crate::swarm::live::proxy;

/// The maximum delay between a result becoming visible in the API and `watch` reporting it.
const MAX_DELAY: Duration = Duration::from_secs(10);

/// The time between the starts of two cases. If all start at once, they keep the manager busy for
/// seconds, which would count as a delay of `watch`.
const STAGGER: Duration = Duration::from_secs(2);

/// A test case: the running stack file (if any), the new one, and the expected final state.
struct DeployCase {
    name: &'static str,
    old: Option<String>,
    new: String,
    state: &'static str,
}

/// Returns a stack file with one service.
fn stack(image: &str, deploy: &str, more: &str) -> String {
    format!("services:\n  web:\n    image: {image}\n    deploy: {{{deploy}}}\n{more}")
}

fn rows() -> Vec<DeployCase> {
    let of = |image: &str, deploy: &str| stack(image, deploy, "");
    let update = |action: &str, monitor: &str| {
        format!(
            "restart_policy: {{delay: 1s}}, update_config: {{failure_action: {action}, monitor: {monitor}}}"
        )
    };
    let (brief, on) = (update("pause", "3s"), update("continue", "2s"));
    // A failure counts only during the monitoring period, and a busy machine reports it late.
    let (pause, back) = (update("pause", "30s"), update("rollback", "30s"));
    let sick = "    healthcheck: {test: [CMD, \"false\"], interval: 1s, timeout: 1s, retries: 2}\n";
    let (one, two, crash) = ("lab/busybox:1", "lab/busybox:2", "lab/crash:1");
    let nowhere = "placement: {constraints: [node.labels.zone == x]}";
    let later = "    command: [sh, -c, \"sleep 4; exit 3\"]\n";
    let row = |name, old, new, state| DeployCase { name, old, new, state };
    vec![
        row("good", Some(of(one, &brief)), of(two, &brief), "converged"),
        row("same", Some(of(one, "replicas: 2")), of(one, "replicas: 2"), "converged"),
        row("zero", Some(of(one, "replicas: 2")), of(one, "replicas: 0"), "converged"),
        row("pause", Some(of(one, &pause)), of(crash, &pause), "paused"),
        row("image", Some(of(one, &pause)), of("127.0.0.1:5999/none:1", &pause), "paused"),
        row(
            "ends",
            Some(of(one, &pause)),
            stack(one, &pause, "    command: [\"true\"]\n"),
            "paused",
        ),
        row("back", Some(of(one, &back)), of(crash, &back), "rolled_back"),
        row("sick", Some(of(one, &back)), stack(two, &back, sick), "rolled_back"),
        row("loop", Some(of(one, &on)), of(crash, &on), "crashing"),
        row("later", Some(of(one, &on)), stack(one, &on, later), "crashing"),
        row("new", None, of(crash, "restart_policy: {delay: 1s}"), "crashing"),
        row("none", None, of("127.0.0.1:5999/none:1", ""), "no_image"),
        row("wait", None, of(one, nowhere), "pending"),
        row("stuck", Some(of(one, "replicas: 1")), of(two, nowhere), "pending"),
    ]
}

/// Whether the service and its current tasks already show the expected final state.
fn is_known(row: &DeployCase, service: &Value, tasks: &[&Value]) -> bool {
    let in_state = |state: &str| tasks.iter().filter(|it| it["Status"]["State"] == state).count();
    let update = text(&service["UpdateStatus"]["State"]);
    match row.state {
        "paused" => update == "paused",
        "rolled_back" => update == "rollback_completed",
        "crashing" => in_state("failed") >= 3,
        "no_image" => in_state("rejected") > 0,
        // Wait until no old task is left that could free resources.
        "pending" => in_state("running") == 0 && in_state("pending") > 0,
        _ => {
            let image = &service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"];
            let runs = |task: &&Value| {
                task["Status"]["State"] == "running"
                    && task["Spec"]["ContainerSpec"]["Image"] == *image
            };
            update != "updating"
                && tasks.iter().all(|it| runs(it) && it["DesiredState"] == "running")
        }
    }
}

/// Polls the swarm, and returns the time at which each case's final state first became visible.
fn observe(
    swarm: &Swarm,
    rows: &[DeployCase],
    begun: &Mutex<BTreeMap<&str, u64>>,
    is_over: &AtomicBool,
) -> BTreeMap<&'static str, Instant> {
    let mut known = BTreeMap::new();
    loop {
        // Poll once more after all commands have exited, because `watch` can see a result before we
        // do.
        let is_last = is_over.load(Ordering::Relaxed);
        let (services, tasks) = (swarm.get("/services"), swarm.get("/tasks"));
        for row in rows.iter().filter(|it| !known.contains_key(it.name)).collect::<Vec<_>>() {
            let name = format!("{}_web", row.name);
            let Some(service) = list(&services).find(|it| it["Spec"]["Name"] == name) else {
                continue;
            };
            let version = service["Version"]["Index"].as_u64().unwrap();
            if begun.lock().unwrap().get(row.name).is_none_or(|it| version <= *it) {
                continue;
            }
            let image = &service["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"];
            let is_own = |task: &&Value| {
                let is_fresh = task["Spec"]["ContainerSpec"]["Image"] == *image;
                task["ServiceID"] == service["ID"]
                    && (is_fresh || task["Status"]["State"] == "running")
                    && (task["DesiredState"] != "shutdown" || task["Status"]["State"] != "shutdown")
            };
            if is_known(row, service, &list(&tasks).filter(is_own).collect::<Vec<_>>()) {
                known.insert(row.name, Instant::now());
            }
        }
        if is_last {
            return known;
        }
        thread::sleep(Duration::from_millis(300));
    }
}

/// Deploys a case under `watch`. Returns the JSON events, the exit code and the time of exit.
fn watched(
    row: &DeployCase,
    file: &Path,
    host: &str,
    docker: &str,
) -> (Vec<Value>, Option<i32>, Instant) {
    let words =
        ["watch", "--format", "json", "--timeout", "4m", "-H", host, "--", "docker", "-H", docker];
    let deploy =
        ["stack", "deploy", "--resolve-image", "never", "-c", file.to_str().unwrap(), row.name];
    // Linux divides the CPU among process sessions. In a shared one, all cases would get as little as
    // one daemon of the lab.
    let done = Command::new("setsid")
        .args(["--wait", env!("CARGO_BIN_EXE_swarm-plan")])
        .args([&words[..], &deploy].concat())
        .current_dir(file.parent().unwrap())
        .output()
        .unwrap();
    let ended = Instant::now();
    let printed = String::from_utf8(done.stdout).unwrap();
    let events: Vec<Value> = printed.lines().map(|it| serde_json::from_str(it).unwrap()).collect();
    assert!(events.len() > 1, "{}: {}", row.name, String::from_utf8_lossy(&done.stderr));
    (events, done.status.code(), ended)
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn watch_reports_the_result_of_each_deploy_in_time() {
    let swarm = Swarm::of_the_lab();
    let folder = tempfile::tempdir().unwrap();
    let rows = rows();
    let at = |row: &DeployCase, text: &str| -> PathBuf {
        let place = folder.path().join(row.name);
        std::fs::create_dir_all(&place).unwrap();
        std::fs::write(place.join("stack.yml"), text).unwrap();
        place.join("stack.yml")
    };
    thread::scope(|scope| {
        for row in &rows {
            let Some(old) = &row.old else { continue };
            let file = at(row, old);
            let swarm = &swarm;
            scope.spawn(move || swarm.deploy(row.name, &file).unwrap());
        }
    });
    swarm.settled();
    let docker = format!("unix://{}", swarm.socket("n1").display());
    let (proxied, requests) = proxy(swarm.socket("n1"));
    let versions = swarm.get("/services");
    let version = |row: &DeployCase| {
        let name = format!("{}_web", row.name);
        let found = list(&versions).find(|it| it["Spec"]["Name"] == name);
        found.map_or(0, |it| it["Version"]["Index"].as_u64().unwrap())
    };
    let begun = Mutex::new(rows.iter().map(|it| (it.name, version(it))).collect());
    let is_over = AtomicBool::new(false);
    let (known, ends) = thread::scope(|scope| {
        let observer = scope.spawn(|| observe(&swarm, &rows, &begun, &is_over));
        let start = |row| {
            thread::sleep(STAGGER);
            let file = at(row, &row.new);
            // One case goes through the proxy, which logs its requests.
            let host = if row.name == "good" { proxied.clone() } else { docker.clone() };
            let docker = docker.clone();
            (row, scope.spawn(move || watched(row, &file, &host, &docker)))
        };
        let running: Vec<_> = rows.iter().map(start).collect();
        let ends: Vec<_> = running.into_iter().map(|(row, it)| (row, it.join().unwrap())).collect();
        is_over.store(true, Ordering::Relaxed);
        (observer.join().unwrap(), ends)
    });
    let mut wrong = Vec::new();
    for (row, (events, code, ended)) in ends {
        let [.., last, end] = &events[..] else { unreachable!() };
        let late = known.get(row.name).map(|it| ended.saturating_duration_since(*it));
        let is_good = row.state == "converged";
        println!("{}: {}, {late:?} after it could be known", row.name, last["text"]);
        let is_right = last["state"] == row.state && code == Some(i32::from(!is_good));
        // Success is reported only after Swarm's monitoring period for new tasks.
        let most = if is_good { MAX_DELAY + Duration::from_secs(5) } else { MAX_DELAY };
        if !is_right || late.is_none_or(|it| it > most) {
            wrong.push(format!("{}: {code:?} {late:?} {last} {end}", row.name));
        }
    }
    let requests = requests.lock().unwrap().clone();
    assert!(
        requests.len() > 10 && requests.iter().all(|it| it.starts_with("GET ")),
        "{requests:?}"
    );
    swarm.reset();
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn watch_waits_for_a_starting_task_to_free_its_port() {
    let (swarm, folder) = (Swarm::of_the_lab(), tempfile::tempdir().unwrap());
    let file = folder.path().join("stack.yml");
    let with_check = |check: &str| {
        let more = format!(
            "    command: [sleep, \"100000\"]\n    ports: [{{target: 80, published: 8081, mode: host}}]\n    \
             healthcheck: {{test: [CMD, \"{check}\"], interval: 2s, start_period: 2m}}\n"
        );
        stack("lab/busybox:1", "placement: {constraints: [node.hostname == n1]}", &more)
    };
    let row = DeployCase { name: "repair", old: None, new: with_check("true"), state: "converged" };
    std::fs::write(&file, with_check("false")).unwrap();
    swarm.deploy(row.name, &file).unwrap();
    swarm.quiet(|it| it.state == "starting", Duration::from_secs(2));
    std::fs::write(&file, &row.new).unwrap();
    let host = format!("unix://{}", swarm.socket("n1").display());
    let (events, code, _) = watched(&row, &file, &host, &host);
    assert_eq!(code, Some(0), "{events:#?}");
    swarm.reset();
}

//! Compares what `diff --live` predicts about images with the result of the real deploy.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::swarm::docker::Swarm;
use crate::swarm::registry::Registry;

const ALWAYS: &[&str] = &["--resolve-image=always"];
const CHANGED: &[&str] = &["--resolve-image=changed"];
const NEVER: &[&str] = &["--resolve-image=never"];
const ALWAYS_WITH_LOGIN: &[&str] = &["--resolve-image=always", "--with-registry-auth"];
const NEVER_WITH_LOGIN: &[&str] = &["--resolve-image=never", "--with-registry-auth"];

/// The state that the new tasks of a service reach.
#[derive(Clone, Debug, PartialEq, Eq)]
enum State {
    Running,
    /// The node cannot pull the image.
    Rejected,
    /// No node is suitable. Holds the scheduler's message.
    Pending(String),
}

/// What a deploy does to a service with one replica.
#[derive(Debug, PartialEq, Eq)]
struct Effect {
    /// `create`, `restart` or `none`.
    outcome: String,
    /// The image in the spec, with its digest. `diff` does not show it for a new service.
    image: Option<String>,
    state: State,
}

/// A service as the manager reports it.
struct Service {
    inspected: Value,
    tasks: Vec<Value>,
}

impl Service {
    fn image(&self) -> String {
        string(&self.inspected["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"])
    }

    fn has_platforms(&self) -> bool {
        self.inspected["Spec"]["TaskTemplate"]["Placement"]["Platforms"].is_array()
    }

    fn task_in(&self, state: &str) -> Option<&Value> {
        self.tasks.iter().find(|it| it["Status"]["State"] == state)
    }

    /// Returns `None` while the deploy is still in progress. An update that fails or gets stuck
    /// counts as over once it has stopped the old task, so the service is then down.
    fn final_state(&self) -> Option<State> {
        let container = &self.inspected["Spec"]["TaskTemplate"]["ContainerSpec"];
        let (new, old): (Vec<_>, Vec<_>) =
            self.tasks.iter().partition(|it| it["Spec"]["ContainerSpec"] == *container);
        if old.iter().any(|it| it["Status"]["State"] == "running") {
            return None;
        }
        let update = self.inspected["UpdateStatus"]["State"].as_str();
        new.iter().find_map(|task| {
            let status = &task["Status"];
            match (status["State"].as_str()?, status["Err"].as_str(), update) {
                ("running", _, None | Some("completed")) => Some(State::Running),
                ("rejected", Some(error), None | Some("paused")) if is_pull_error(error) => {
                    Some(State::Rejected)
                }
                ("pending", Some(error), _) => Some(State::Pending(error.to_owned())),
                _ => None,
            }
        })
    }
}

/// Recognizes the messages of the classic image store and of the containerd store.
fn is_pull_error(error: &str) -> bool {
    error.contains("No such image") || error.contains("failed to resolve reference")
}

/// A stack in the lab, and the registries of its images.
struct Stack<'a> {
    swarm: &'a Swarm,
    public: Registry<'a>,
    private: Registry<'a>,
    /// The name of the stack and the prefix of its repositories. It is different in each run,
    /// because the nodes keep the images that they have pulled.
    name: String,
    directory: TempDir,
    /// The services of the stack file.
    file: Value,
    /// The services after the last deploy, by their name in the stack file.
    services: BTreeMap<String, Service>,
}

impl<'a> Stack<'a> {
    fn new(swarm: &'a Swarm) -> Self {
        let (public, private) = (Registry::public(swarm), Registry::private(swarm));
        let daemon = json!({ "insecure-registries": [public.address, private.address] });
        fs::write(private.docker_config.path().join("daemon.json"), daemon.to_string()).unwrap();
        let directory = tempfile::Builder::new().prefix("images").tempdir().unwrap();
        let name = directory.path().file_name().unwrap().to_str().unwrap().to_lowercase();
        let (file, services) = (json!({}), BTreeMap::new());
        Self { swarm, public, private, name, directory, file, services }
    }

    /// Creates a new image with options of `docker import`, and pushes it. Returns its digest.
    fn push(&self, registry: &Registry, name: &str, options: &[&str]) -> String {
        let command = r#"CMD ["/bin/sh", "-c", "trap exit TERM; sleep 2147483647 & wait"]"#;
        let archive = self.swarm.directory().join("image.tar");
        let import = [&["import", "-c", command], options, &[archive.to_str().unwrap()]].concat();
        let id = self.swarm.docker(&import).unwrap();
        registry.push(&id, &format!("{}/{name}", self.name))
    }

    fn image(&self, registry: &Registry, name: &str) -> String {
        format!("{}/{}/{name}", registry.address, self.name)
    }

    fn set_public(&mut self, service: &str, image: &str) {
        self.file[service] = json!({ "image": self.image(&self.public, image) });
    }

    fn set_private(&mut self, service: &str, image: &str) {
        self.file[service] = json!({ "image": self.image(&self.private, image) });
    }

    /// Runs `diff --live` and then the deploy, both with `flags`, and asserts that they agree.
    /// `options` are only for `diff`. Returns the report.
    fn deploy(&mut self, flags: &[&str], options: &[&str]) -> Value {
        let path = self.directory.path().join("stack.yml");
        let mut file = json!({ "services": self.file, "networks": {"host": {"external": true}} });
        // An overlay network takes seconds to create and remove on each node.
        for service in file["services"].as_object_mut().unwrap().values_mut() {
            service["networks"] = json!(["host"]);
        }
        fs::write(&path, file.to_string()).unwrap();
        let config = self.private.docker_config.path().to_str().unwrap();
        let arguments = [flags, &["-c", path.to_str().unwrap(), &self.name]].concat();
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args([&["diff", "--live", "--format=json"], options, &arguments].concat())
            .current_dir(&self.directory)
            .env_clear()
            .env("HOME", self.directory.path())
            .env("DOCKER_CONFIG", config)
            .env("DOCKER_HOST", format!("unix://{}", self.swarm.socket("n1").display()))
            .output()
            .unwrap();
        let report: Value = serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stderr)));
        let predicted = self.predicted(&report);

        let deploy = ["--config", config, "stack", "deploy", "--detach=true"];
        self.swarm.docker(&[&deploy, &arguments[..]].concat()).unwrap();
        let services = self.wait_for_deploy();
        let real = services.iter().map(|(key, service)| (key.clone(), self.effect(key, service)));
        let real: BTreeMap<_, _> = real.collect();
        assert_eq!(predicted, real, "predicted and real effects of {flags:?}: {report:#}");
        assert_eq!(output.status.success(), real.values().all(|it| it.state == State::Running));
        self.services = services;
        report
    }

    fn predicted(&self, report: &Value) -> BTreeMap<String, Effect> {
        let effect = |change: &Value| {
            let (key, outcome) = (string(&change["key"]), string(&change["outcome"]));
            let field = items(&change["fields"]).find(|it| it["name"] == "image");
            let old_image = self.services.get(&key).map(Service::image);
            let image = field.map(|it| string(&it["new"])).or(old_image);
            let has_finding = |rule: &str| {
                let mut findings =
                    items(&report["findings"]).chain(items(&report["earlier_findings"]));
                findings.any(|it| it["rule"] == rule && it["service"] == key)
            };
            // An existing service keeps the login of an earlier deploy.
            let lacks_login = outcome == "create" && has_finding("registry-login-not-forwarded");
            let mut pending = items(&report["plan"]["pending"]);
            let state = match pending.find(|it| it["service"] == change["name"]) {
                Some(tasks) => State::Pending(string(&tasks["messages"][0]["text"])),
                None if lacks_login || has_finding("image-not-found") => State::Rejected,
                None => State::Running,
            };
            let mut updates = items(&report["plan"]["update"]).filter(|it| it["deploy"] == true);
            let finishes =
                updates.any(|it| it["service"] == change["name"] && it["state"] == "COMPLETED");
            assert_eq!(finishes, outcome == "restart" && state == State::Running, "{key}");
            (key, Effect { outcome, image, state })
        };
        service_changes(report).map(effect).collect()
    }

    fn effect(&self, key: &str, service: &Service) -> Effect {
        let ids = |service: &Service| {
            service.tasks.iter().map(|task| string(&task["ID"])).collect::<BTreeSet<_>>()
        };
        let before = self.services.get(key);
        let outcome = match before {
            None => "create",
            Some(before) if ids(service).is_subset(&ids(before)) => "none",
            Some(_) => "restart",
        };
        let (image, state) = (before.map(|_| service.image()), service.final_state().unwrap());
        Effect { outcome: outcome.to_owned(), image, state }
    }

    fn wait_for_deploy(&self) -> BTreeMap<String, Service> {
        let (start, prefix) = (Instant::now(), format!("{}_", self.name));
        loop {
            let (inspected, tasks) = (self.swarm.get("/services"), self.swarm.get("/tasks"));
            let service = |inspected: &Value| {
                let key = inspected["Spec"]["Name"].as_str()?.strip_prefix(&prefix)?.to_owned();
                let tasks = items(&tasks).filter(|it| it["ServiceID"] == inspected["ID"]);
                Some((
                    key,
                    Service { inspected: inspected.clone(), tasks: tasks.cloned().collect() },
                ))
            };
            let services: BTreeMap<_, _> = items(&inspected).filter_map(service).collect();
            if services.values().all(|it| it.final_state().is_some()) {
                return services;
            }
            assert!(start.elapsed() < Duration::from_secs(120), "{inspected:#}\n{tasks:#}");
            sleep(Duration::from_millis(200));
        }
    }

    /// Returns the names of the services that match.
    fn select(&self, matches: impl Fn(&Service) -> bool) -> Vec<&str> {
        self.services.iter().filter(|it| matches(it.1)).map(|it| it.0.as_str()).collect()
    }

    fn pinned(&self) -> Vec<&str> {
        self.select(|it| it.image().contains('@'))
    }
}

fn items(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}

fn string(value: &Value) -> String {
    value.as_str().unwrap().to_owned()
}

fn service_changes(report: &Value) -> impl Iterator<Item = &Value> {
    let changes = items(&report["steps"]).flat_map(|it| items(&it["changes"]));
    changes.filter(|it| it["object"] == "service")
}

fn restarted(report: &Value) -> Vec<&str> {
    let restarts = service_changes(report).filter(|it| it["outcome"] == "restart");
    restarts.map(|it| it["key"].as_str().unwrap()).collect()
}

/// Returns the time of day, in seconds, at which a task reached its state.
fn time_of_day(task: &Value) -> f64 {
    let timestamp = string(&task["Status"]["Timestamp"]);
    let (_, time) = timestamp.trim_end_matches('Z').split_once('T').unwrap();
    time.split(':').fold(0.0, |sum, part| sum * 60.0 + part.parse::<f64>().unwrap())
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn services_restart_if_their_digest_is_added_moved_or_removed() {
    let swarm = Swarm::of_the_lab();
    let mut stack = Stack::new(&swarm);
    stack.push(&stack.public, "same:1", &[]);
    stack.push(&stack.public, "moved:1", &[]);
    stack.push(&stack.private, "private:1", &[]);
    let deleted = stack.push(&stack.public, "deleted:1", &[]);

    // With `never`, a new service gets no digest and no platforms.
    stack.set_public("same", "same:1");
    stack.deploy(NEVER_WITH_LOGIN, &[]);
    assert!(stack.pinned().is_empty() && stack.select(Service::has_platforms).is_empty());

    // With `always`, both existing and new services get them.
    stack.set_public("moved", "moved:1");
    stack.set_public("deleted", "deleted:1");
    stack.set_private("private", "private:1");
    assert_eq!(restarted(&stack.deploy(ALWAYS_WITH_LOGIN, &[])), ["same"]);
    assert_eq!(stack.pinned(), ["deleted", "moved", "private", "same"]);
    assert_eq!(stack.select(Service::has_platforms), stack.pinned());
    assert_eq!(stack.deploy(ALWAYS_WITH_LOGIN, &[])["summary"]["changes"], false);

    // `changed` and `never` keep the digests of existing services, and remove their platforms.
    stack.push(&stack.public, "moved:1", &[]);
    stack.public.delete(&format!("{}/deleted", stack.name), &deleted);
    stack.set_public("added", "same:1");
    assert_eq!(restarted(&stack.deploy(CHANGED, &[])), [] as [&str; 0]);
    assert_eq!(stack.select(Service::has_platforms), ["added"]);
    assert_eq!(stack.deploy(NEVER, &[])["summary"]["changes"], false);
    assert_eq!(stack.pinned().len(), 5);

    // With `always`, a failed lookup removes the digest.
    assert_eq!(restarted(&stack.deploy(ALWAYS, &[])), ["deleted", "moved", "private"]);
    assert_eq!(stack.pinned(), ["added", "moved", "same"]);
    assert_eq!(stack.select(|it| it.task_in("running").is_none()), ["deleted"]);
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_missing_tag_a_missing_login_or_a_foreign_platform_leaves_a_service_down() {
    let swarm = Swarm::of_the_lab();
    let mut stack = Stack::new(&swarm);
    stack.push(&stack.public, "web:1", &[]);
    stack.push(&stack.public, "web:foreign", &["--platform=linux/s390x"]);
    stack.push(&stack.private, "private:1", &[]);
    stack.set_public("tag", "web:1");
    stack.set_public("platform", "web:1");
    stack.deploy(ALWAYS, &[]);

    stack.set_public("tag", "web:missing");
    stack.set_public("new-tag", "web:missing");
    stack.set_public("platform", "web:foreign");
    stack.set_public("new-platform", "web:foreign");
    stack.set_private("new-private", "private:1");
    stack.deploy(ALWAYS, &[]);
    assert_eq!(stack.select(|it| it.task_in("running").is_some()), [] as [&str; 0]);
    assert_eq!(stack.pinned(), ["new-platform", "platform"]);
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn a_service_is_down_until_the_first_health_check_of_its_image() {
    let swarm = Swarm::of_the_lab();
    let mut stack = Stack::new(&swarm);
    stack.push(&stack.public, "health:1", &["-c", r#"HEALTHCHECK CMD ["/bin/true"]"#]);
    // Only the second deploy has to wait for the default interval of 30 seconds.
    stack.set_public("web", "health:1");
    stack.file["web"]["healthcheck"] = json!({ "interval": "1s" });
    stack.deploy(ALWAYS, &[]);

    stack.set_public("web", "health:1");
    let report = stack.deploy(ALWAYS, &["--images", "--assume=pull=0s,start=1s"]);
    let predicted = report["plan"]["update"][0]["below_ms"].as_f64().unwrap() / 1000.0;
    let time = |state| time_of_day(stack.services["web"].task_in(state).unwrap());
    let real = (time("running") - time("shutdown")).rem_euclid(86_400.0);
    println!("down for {real:.1} s, predicted {predicted:.1} s");
    // A busy machine can only make the real time longer.
    assert!((predicted - 1.0..predicted + 15.0).contains(&real), "{real} s, not {predicted} s");
}

//! Controls the real test swarm: changes it with the Docker CLI and inspects it through the Engine
//! API.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{Read, Write};
use std::os::unix::net::UnixStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

use serde_json::Value;

use crate::support::{number, root};

/// The swarm that `lab.sh up` created.
pub struct Swarm {
    folder: PathBuf,
    manager: &'static str,
}

/// The error of a task that the manager rejects because its assigned node lacks the resources.
pub const TURNED_AWAY: &str = "assigned node no longer meets constraints";

/// A task as reported by the manager.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub id: String,
    pub service: String,
    pub image: String,
    pub slot: Option<u64>,
    /// The node's host name, or `None` if the task has not been assigned.
    pub node: Option<String>,
    pub state: String,
    pub desired: String,
    /// The reason why the task is pending or has ended.
    pub error: String,
}

impl Task {
    /// Whether the desired state is `running` or `ready`.
    pub fn is_wanted(&self) -> bool {
        matches!(self.desired.as_str(), "running" | "ready")
    }

    /// Whether the task fills a slot: it is starting or running, it is a completed task of a job,
    /// or it was rejected for lack of resources and will be retried.
    pub fn counts(&self) -> bool {
        matches!(self.desired.as_str(), "running" | "ready" | "complete")
            && (self.is_turned_away()
                || !matches!(self.state.as_str(), "failed" | "rejected" | "shutdown" | "orphaned"))
    }

    /// Whether the manager rejected the task on its assigned node before it ran. Its replacement
    /// will wait for the same node.
    pub fn is_turned_away(&self) -> bool {
        self.state == "rejected" && self.error == TURNED_AWAY && self.desired != "shutdown"
    }

    /// Whether the task is starting or stopping.
    pub fn is_on_its_way(&self) -> bool {
        match self.state.as_str() {
            "new" | "assigned" | "accepted" | "preparing" | "ready" | "starting" => true,
            "pending" => self.error.is_empty(),
            "running" => !self.is_wanted(),
            _ => false,
        }
    }

    /// Returns the task's error message if it is pending.
    fn waits(&self) -> Option<String> {
        (self.state == "pending").then(|| self.error.clone())
    }

    fn is_placed(&self) -> bool {
        match self.state.as_str() {
            "new" => false,
            "pending" => !self.error.is_empty(),
            _ => true,
        }
    }

    fn is_settled(&self) -> bool {
        match self.state.as_str() {
            "running" | "complete" => true,
            "pending" => !self.error.is_empty(),
            _ => self.is_turned_away(),
        }
    }
}

impl Swarm {
    /// Connects to the lab and removes everything that the previous test left.
    pub fn of_the_lab() -> Self {
        let lab = number("SWARM_LAB").unwrap_or(0);
        let swarm = Self { folder: format!("/tmp/swarm-plan-lab-{lab}").into(), manager: "n1" };
        assert!(swarm.socket("n1").exists(), "bring the lab up first: bash tests/swarm/lab.sh up");
        swarm.reset();
        for node in swarm.host_names().values() {
            // `volume prune` keeps named volumes, and its option `--all` needs Engine 23.
            for volume in swarm.on(node, &["volume", "ls", "-q"]).unwrap().lines() {
                let _ = swarm.on(node, &["volume", "rm", volume]);
            }
        }
        swarm
    }

    /// Returns the other swarm that a test founds on one of the lab's nodes.
    pub fn managed_by(&self, manager: &'static str) -> Self {
        Self { folder: self.folder.clone(), manager }
    }

    /// Returns the address of the manager, as `-H` takes it.
    pub fn host(&self) -> String {
        format!("unix://{}", self.socket(self.manager).display())
    }

    /// Sends a `GET` request to the manager, in the newest version of its API.
    pub fn get(&self, path: &str) -> Value {
        self.send("GET", path, &Value::Null).1
    }

    /// Sends a request to the manager, and returns the status code and the JSON body.
    pub fn send(&self, method: &str, path: &str, body: &Value) -> (u16, Value) {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let length = body.len();
        let head = format!("{method} {path} HTTP/1.0\r\nContent-Type: application/json");
        let mut stream = UnixStream::connect(self.socket(self.manager)).unwrap();
        write!(stream, "{head}\r\nContent-Length: {length}\r\n\r\n{body}").unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        // The response is empty if the Engine's handler crashes.
        let Some((head, body)) = answer.split_once("\r\n\r\n") else { return (500, Value::Null) };
        let status = head.split(' ').nth(1).unwrap().parse().unwrap();
        let body = if body.is_empty() { "null" } else { body };
        let result = serde_json::from_str(body);
        (status, result.unwrap_or_else(|error| panic!("{path}: {error}: {answer}")))
    }

    pub fn directory(&self) -> &Path {
        &self.folder
    }

    pub fn socket(&self, node: &str) -> PathBuf {
        self.folder.join(node).join("docker.sock")
    }

    /// Runs the Docker client against the manager, and returns its output or its error message.
    /// Retries on "update out of sequence", which means that the manager changed the object
    /// concurrently.
    pub fn docker(&self, args: &[&str]) -> Result<String, String> {
        let mut result = self.on(self.manager, args);
        while result.as_ref().is_err_and(|it| it.ends_with("update out of sequence")) {
            result = self.on(self.manager, args);
        }
        result
    }

    /// Runs the Docker client against one node, and returns its output or its error message.
    pub fn on(&self, node: &str, args: &[&str]) -> Result<String, String> {
        let host = format!("unix://{}", self.socket(node).display());
        let out = Command::new("docker").env("DOCKER_HOST", host).args(args).output().unwrap();
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).trim().to_owned();
        if out.status.success() { Ok(text(&out.stdout)) } else { Err(text(&out.stderr)) }
    }

    pub fn deploy(&self, name: &str, file: &Path) -> Result<String, String> {
        self.deploy_with(name, file, &[])
    }

    pub fn deploy_with(&self, name: &str, file: &Path, more: &[&str]) -> Result<String, String> {
        let file = file.display().to_string();
        let deploy = ["stack", "deploy", "--detach=true", "--resolve-image", "never", "-c", &file];
        self.docker(&[&deploy, more, &[name]].concat())
    }

    /// Returns the output of `docker node inspect` for all nodes.
    pub fn nodes(&self) -> String {
        let ids = self.docker(&["node", "ls", "-q"]).unwrap();
        let ids: Vec<_> = ids.lines().collect();
        self.docker(&[&["node", "inspect"], &ids[..]].concat()).unwrap()
    }

    /// Returns the host name of each node, by node id.
    pub fn host_names(&self) -> BTreeMap<String, String> {
        self.names("/nodes", |it| &it["Description"]["Hostname"])
    }

    pub fn service_names(&self) -> BTreeMap<String, String> {
        self.names("/services", |it| &it["Spec"]["Name"])
    }

    /// Returns the names of networks, secrets and configs by id. Stored specs refer to them by id.
    pub fn object_names(&self) -> BTreeMap<String, String> {
        let mut found = self.names("/secrets", |it| &it["Spec"]["Name"]);
        found.extend(self.names("/configs", |it| &it["Spec"]["Name"]));
        let networks = self.get("/networks");
        found.extend(list(&networks).map(|it| (text(&it["Id"]), text(&it["Name"]))));
        // The list omits the swarm-scoped ids of predefined networks such as `host`.
        for service in list(&self.get("/services")) {
            for network in list(&service["Spec"]["TaskTemplate"]["Networks"]) {
                let id = text(&network["Target"]);
                let name = || text(&self.get(&format!("/networks/{id}"))["Name"]);
                found.entry(id.clone()).or_insert_with(name);
            }
        }
        found
    }

    fn names(&self, path: &str, name: fn(&Value) -> &Value) -> BTreeMap<String, String> {
        list(&self.get(path)).map(|it| (text(&it["ID"]), text(name(it)))).collect()
    }

    pub fn tasks(&self) -> Vec<Task> {
        let (nodes, services) = (self.host_names(), self.service_names());
        let task = |task: &Value| Task {
            id: text(&task["ID"]),
            service: services.get(&text(&task["ServiceID"])).cloned().unwrap_or_default(),
            image: text(&task["Spec"]["ContainerSpec"]["Image"]),
            slot: task["Slot"].as_u64(),
            node: nodes.get(&text(&task["NodeID"])).cloned(),
            state: text(&task["Status"]["State"]),
            desired: text(&task["DesiredState"]),
            error: text(&task["Status"]["Err"]),
        };
        let all = self.get("/tasks");
        let is_of_a_service = |it: &&Value| services.contains_key(&text(&it["ServiceID"]));
        let mut tasks: Vec<_> = list(&all).filter(is_of_a_service).map(task).collect();
        tasks.sort_by(|a, b| a.id.cmp(&b.id));
        tasks
    }

    /// Sets the availability of the given nodes.
    pub fn set(&self, availabilities: &BTreeMap<String, String>) {
        for (node, availability) in availabilities {
            self.docker(&["node", "update", "--availability", availability, node]).unwrap();
        }
    }

    /// Sets the availability of all nodes.
    pub fn set_all(&self, availability: &str) {
        let nodes = self.host_names().into_values();
        self.set(&nodes.map(|it| (it, availability.to_owned())).collect());
    }

    /// Waits until exactly `ready` nodes are ready.
    pub fn wait_for(&self, ready: usize) {
        let start = Instant::now();
        loop {
            let nodes = self.get("/nodes");
            let is_ready = |it: &&Value| it["Status"]["State"] == "ready";
            if list(&nodes).filter(is_ready).count() == ready {
                return;
            }
            assert!(
                start.elapsed() < Duration::from_secs(90),
                "expected {ready} ready nodes: {nodes:#}"
            );
            sleep(Duration::from_millis(100));
        }
    }

    /// Restores the initial state of the lab: five active nodes without any stack.
    pub fn reset(&self) {
        self.clear();
        self.wait_until("tasks were not removed", is_of_a_job);
        self.remove_networks();
        self.wait_for(5);
    }

    /// Removes all services, secrets and configs, and activates all nodes. Does not wait for tasks
    /// to stop, so they can still hold resources and ports.
    pub fn clear(&self) {
        // Swarm does not remove the tasks of a removed job, so wait for them to finish first.
        self.wait_until("jobs did not finish", |it| !is_of_a_job(it) || has_ended(it));
        for (path, kind) in
            [("/services", "service"), ("/secrets", "secret"), ("/configs", "config")]
        {
            let ids: Vec<String> = list(&self.get(path)).map(|it| text(&it["ID"])).collect();
            let ids: Vec<_> = ids.iter().map(String::as_str).collect();
            if !ids.is_empty() {
                self.docker(&[&[kind, "rm"], &ids[..]].concat()).unwrap();
            }
        }
        for node in list(&self.get("/nodes")) {
            if node["Spec"]["Availability"] != "active" {
                let name = text(&node["Description"]["Hostname"]);
                self.set(&BTreeMap::from([(name, "active".to_owned())]));
            }
        }
    }

    /// Removes a stack. A network stays if a task that is being removed still has an address on it,
    /// which is a race in `docker stack rm`; [`Self::reset`] removes it later.
    pub fn remove_stack(&self, stack: &str) {
        if let Err(error) = self.docker(&["stack", "rm", stack]) {
            assert!(error.contains("is in use by task"), "{error}");
        }
    }

    /// Waits until the tasks of these removed stacks are gone, except for those of jobs.
    pub fn wait_for_end_of(&self, stacks: &[String]) {
        let label = "com.docker.stack.namespace";
        self.wait_until("tasks were not removed", |task| {
            let stack = text(&task["Spec"]["ContainerSpec"]["Labels"][label]);
            is_of_a_job(task) || !stacks.contains(&stack)
        });
    }

    fn wait_until(&self, what: &str, is_good: impl Fn(&Value) -> bool) {
        let start = Instant::now();
        loop {
            let tasks = self.get("/tasks");
            if list(&tasks).all(&is_good) {
                return;
            }
            assert!(start.elapsed() < Duration::from_secs(60), "{what}: {tasks:#}");
            sleep(Duration::from_millis(100));
        }
    }

    /// Waits until every task is assigned to a node or pending with a reason, and returns the
    /// tasks.
    pub fn placed(&self) -> Vec<Task> {
        self.quiet(Task::is_placed, Duration::from_millis(400))
    }

    /// Waits until every task is running, complete or pending with a reason, and returns the tasks.
    pub fn settled(&self) -> Vec<Task> {
        self.quiet(Task::is_settled, Duration::from_millis(500))
    }

    /// Like `settled`, but ignores the given services.
    pub fn settled_but(&self, services: &[&str]) {
        let start = Instant::now();
        let is_apart = |it: &Task| services.contains(&it.service.as_str());
        let is_settled = |it: &Task| !it.counts() || is_apart(it) || it.is_settled();
        while !self.tasks().iter().all(is_settled) {
            assert!(start.elapsed() < Duration::from_secs(60), "tasks did not settle");
            sleep(Duration::from_millis(100));
        }
    }

    /// Returns the ids of the service's tasks that use `image` and are not being shut down.
    pub fn tasks_with(&self, service: &str, image: &str) -> BTreeSet<String> {
        let tasks = self.tasks().into_iter();
        let is_one = |it: &Task| it.service == service && it.image == image && it.is_wanted();
        tasks.filter(is_one).map(|it| it.id).collect()
    }

    /// Waits until all tasks satisfy `is_done` and have not changed for `span`, and returns them.
    pub fn quiet(&self, is_done: fn(&Task) -> bool, span: Duration) -> Vec<Task> {
        let start = Instant::now();
        let (mut last, mut since) = (Vec::new(), Instant::now());
        loop {
            let mut tasks = self.tasks();
            tasks.retain(Task::counts);
            // Rejected tasks are recreated continuously, so they do not count as a change.
            let lasting = tasks.iter().filter(|it| !it.is_turned_away());
            let lasting = lasting.map(|it| (it.id.clone(), it.node.clone(), it.waits()));
            let lasting: Vec<_> = lasting.collect();
            if lasting != last || !tasks.iter().all(is_done) {
                since = Instant::now();
            }
            if since.elapsed() > span {
                return tasks;
            }
            assert!(start.elapsed() < Duration::from_secs(120), "tasks did not settle: {tasks:#?}");
            last = lasting;
            sleep(Duration::from_millis(100));
        }
    }

    /// Removes the networks of all stacks, and waits until none is listed. The manager lists a
    /// removed network while its own node still has it, and `network rm` then fails with "not
    /// found", so errors are ignored.
    fn remove_networks(&self) {
        let start = Instant::now();
        let own = "com.docker.stack.namespace";
        loop {
            let networks = self.get("/networks");
            let left = list(&networks).filter(|it| it["Labels"][own].is_string());
            let ids: Vec<&str> = left.filter_map(|it| it["Id"].as_str()).collect();
            if ids.is_empty() {
                return;
            }
            let result = self.docker(&[&["network", "rm"], &ids[..]].concat());
            assert!(
                start.elapsed() < Duration::from_secs(60),
                "networks were not removed: {result:?}"
            );
            if result.is_err() {
                sleep(Duration::from_millis(200));
            }
        }
    }
}

#[test]
#[ignore = "needs a real swarm: bash tests/swarm/lab.sh test"]
fn cleanup_handles_a_removed_network_that_is_still_listed() {
    let swarm = Swarm::of_the_lab();
    let file = tempfile::NamedTempFile::new().unwrap();
    let service = "image: lab/busybox:1, deploy: {placement: {constraints: [node.role==manager]}}";
    std::fs::write(&file, format!("services: {{web: {{{service}}}}}")).unwrap();
    swarm.deploy("removed", file.path()).unwrap();
    swarm.settled();
    swarm.remove_stack("removed");
    swarm.remove_networks();
    assert!(list(&swarm.get("/networks")).all(|it| it["Name"] != "removed_default"));
}

/// Runs `lab.sh` with these arguments.
pub fn lab(args: &[&str]) {
    let script = root().join("tests/swarm/lab.sh");
    let status = Command::new("bash").arg(script).args(args).status().unwrap();
    assert!(status.success(), "lab.sh {args:?}");
}

fn is_of_a_job(task: &Value) -> bool {
    task["JobIteration"].is_object()
}

fn has_ended(task: &Value) -> bool {
    let state = text(&task["Status"]["State"]);
    ["complete", "failed", "rejected", "shutdown"].contains(&state.as_str())
}

pub fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().into_iter().flatten()
}

pub fn text(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

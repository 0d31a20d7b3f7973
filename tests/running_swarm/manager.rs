//! A mock manager with the nodes `n1` to `n3`, whose services and tasks a test can change.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard};

use serde_json::{Value, json};

use crate::engine::{Server, answer, forbidden};
use crate::support::{CommandOutput, Repository};

type Step = Box<dyn FnOnce(&mut State) + Send>;

/// The objects of the swarm, as the Engine API lists them.
#[derive(Default)]
pub struct State {
    pub nodes: Vec<Value>,
    pub services: Vec<Value>,
    pub tasks: Vec<Value>,
    pub networks: Vec<Value>,
    pub secrets: Vec<Value>,
    pub configs: Vec<Value>,
    pub volumes: Vec<Value>,
    /// The endpoints that respond with 403, as behind a socket proxy.
    pub forbidden: Vec<&'static str>,
    /// If set, the raw response to every request.
    pub broken: Option<&'static str>,
    /// Queued changes, one of which is applied after each poll of `watch`.
    steps: VecDeque<Step>,
}

pub struct Manager {
    state: Arc<Mutex<State>>,
    server: Server,
    /// The working directory of the commands.
    pub folder: Repository,
}

impl Manager {
    pub fn new() -> Self {
        let node = |number: u32| {
            let role = if number == 1 { "manager" } else { "worker" };
            let mut node = json!({
                "ID": format!("n{number}"),
                "Spec": { "Role": role, "Availability": "active" },
                "Status": { "State": "ready" },
                "Description": {
                    "Hostname": format!("n{number}"),
                    "Resources": { "NanoCPUs": 4_000_000_000_u64, "MemoryBytes": 8_u64 << 30 },
                },
            });
            if number == 1 {
                node["ManagerStatus"] = json!({ "Leader": true, "Reachability": "reachable" });
            }
            node
        };
        let state =
            Arc::new(Mutex::new(State { nodes: (1..=3).map(node).collect(), ..State::default() }));
        let shared = state.clone();
        let server = Server::start(move |path| shared.lock().unwrap().respond(path));
        Self { state, server, folder: Repository::with(&[]) }
    }

    /// Creates a manager on which `stack` is deployed as `shop` from `stack.yml`. The services have
    /// no tasks.
    pub fn with(stack: &str) -> Self {
        let manager = Self::new();
        manager.folder.write("stack.yml", stack);
        manager.deploy("shop", "stack.yml");
        manager
    }

    /// Creates the objects of a stack file in the working directory.
    pub fn deploy(&self, name: &str, file: &str) {
        let result = self.folder.run(&format!("specs -c {file} -s {name} --show-secrets"));
        assert_eq!(result.code, 0, "{result:?}");
        self.state().add_specs(&serde_json::from_str(&result.out).unwrap());
    }

    pub fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap()
    }

    /// Queues a change. One queued change is applied after each poll of `watch`.
    pub fn then(&self, step: impl FnOnce(&mut State) + Send + 'static) -> &Self {
        self.state().steps.push_back(Box::new(step));
        self
    }

    pub fn host(&self) -> String {
        self.server.socket()
    }

    /// Runs a command against this manager, and asserts that it sends only GET requests.
    pub fn run(&self, command: &str) -> CommandOutput {
        let (name, rest) = command.split_once(' ').unwrap_or((command, ""));
        let result = self.folder.run(format!("{name} -H {} {rest}", self.host()).trim_end());
        assert!(self.server.asked().iter().all(|it| it.starts_with("GET ")));
        result
    }
}

impl State {
    /// Adds the objects of a deploy, in the form that `swarm-plan specs` prints.
    pub fn add_specs(&mut self, specs: &Value) {
        let values =
            |key: &str| specs[key].as_object().into_iter().flatten().map(|(_, it)| it.clone());
        let external = specs["external_networks"].as_array().into_iter().flatten();
        for mut network in values("networks").chain(external.map(|it| json!({ "Name": it }))) {
            network["Id"] = format!("id-{}", network["Name"].as_str().unwrap()).into();
            network["Scope"] = "swarm".into();
            self.networks.push(network);
        }
        let record =
            |spec: Value| json!({ "ID": spec["Name"], "Version": { "Index": 1 }, "Spec": spec });
        self.secrets.extend(values("secrets").map(record));
        self.configs.extend(values("configs").map(record));
        self.services.extend(values("services").map(record));
    }

    pub fn service(&mut self, name: &str) -> &mut Value {
        self.services.iter_mut().find(|it| it["ID"] == name).unwrap()
    }

    /// Adds a task. `description` is `SERVICE.SLOT NODE STATE DESIRED [ERROR]`, with `-` for no node.
    pub fn task(&mut self, description: &str) -> &mut Value {
        let words: Vec<&str> = description.splitn(5, ' ').collect();
        let (service, slot) = words[0].split_once('.').unwrap();
        let number = self.tasks.len();
        let mut task = json!({
            "ID": format!("t{number}"),
            "CreatedAt": format!("2026-01-01T00:00:{number:02}Z"),
            "ServiceID": service,
            "Slot": slot.parse::<u64>().unwrap(),
            "NodeID": words[1].trim_matches('-'),
            "Spec": self.service(service)["Spec"]["TaskTemplate"],
            "Status": { "State": words[2], "Err": words.get(4).unwrap_or(&"") },
            "DesiredState": words[3],
        });
        if words[2] == "failed" {
            task["Status"]["Err"] = "task: non-zero exit (1)".into();
            task["Status"]["ContainerStatus"] = json!({ "ExitCode": 1 });
        }
        self.tasks.push(task);
        &mut self.tasks[number]
    }

    /// Sets the state of the newest task.
    pub fn set_last(&mut self, state: &str) {
        self.tasks.last_mut().unwrap()["Status"]["State"] = state.into();
    }

    pub fn set_down(&mut self, number: usize) {
        self.nodes[number - 1]["Status"]["State"] = "down".into();
    }

    fn respond(&mut self, path: &str) -> Vec<u8> {
        if let Some(response) = self.broken {
            return response.into();
        }
        let (path, query) = path.split_once('?').unwrap_or((path, ""));
        let list = path.rsplit('/').next().unwrap();
        if self.forbidden.contains(&list) {
            return forbidden();
        }
        let body = match list {
            "_ping" | "info" => json!({}),
            "nodes" => json!(self.nodes),
            "services" => json!(self.services),
            "networks" => json!(self.networks),
            "secrets" => json!(self.secrets),
            "configs" => json!(self.configs),
            "volumes" => json!({ "Volumes": self.volumes }),
            "tasks" => return self.respond_with_tasks(query),
            _ => return answer("404 Not Found", "{}"),
        };
        answer("200 OK", &body.to_string())
    }

    fn respond_with_tasks(&mut self, query: &str) -> Vec<u8> {
        let service = |id: &str| self.services.iter().find(|it| it["ID"] == id);
        if query.split("%22").any(|word| word.starts_with("shop_") && service(word).is_none()) {
            return answer("404 Not Found", r#"{"message": "service not found"}"#);
        }
        let only_current = query.contains("_up-to-date");
        let is_listed = |task: &&Value| {
            let service = service(task["ServiceID"].as_str().unwrap());
            service.is_some_and(|it| !only_current || it["Spec"]["TaskTemplate"] == task["Spec"])
        };
        let body = json!(self.tasks.iter().filter(is_listed).collect::<Vec<_>>());
        if only_current && let Some(step) = self.steps.pop_front() {
            step(self);
        }
        answer("200 OK", &body.to_string())
    }
}

/// Asserts the exit code, and that the output contains each string, ignoring line breaks. A string
/// with the prefix `not: ` must be absent.
#[track_caller]
pub fn expect(result: &CommandOutput, code: i32, texts: &[&str]) {
    let output = format!("{}{}", result.out, result.err);
    let line = output.split_whitespace().collect::<Vec<_>>().join(" ");
    assert_eq!(result.code, code, "{output}");
    for text in texts {
        let is_right =
            text.strip_prefix("not: ").map_or(line.contains(text), |it| !line.contains(it));
        assert!(is_right, "expected `{text}` in:\n{output}");
    }
}

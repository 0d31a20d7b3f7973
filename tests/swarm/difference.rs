//! Runs `swarm-plan diff --live`, and captures the state of the swarm to verify its predictions.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::conformance::Tally;
use crate::swarm::docker::{Swarm, Task, list, text};

/// The JSON output of `diff --live`.
pub struct Diff(pub Value);

impl Diff {
    pub fn live(swarm: &Swarm, name: &str, file: &Path, more: &[&str]) -> Self {
        let host = format!("unix://{}", swarm.socket("n1").display());
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args(["diff", "--live", "--format", "json", "-H", &host, "-s", name])
            .args(more)
            .arg(file)
            .output()
            .unwrap();
        let complaints = String::from_utf8_lossy(&output.stderr);
        assert!(complaints.is_empty(), "{name}: {complaints}");
        Self(serde_json::from_slice(&output.stdout).unwrap())
    }

    /// Returns each change as a pair of its step and the change itself.
    pub fn changes(&self) -> impl Iterator<Item = (&Value, &Value)> {
        list(&self.0["steps"]).flat_map(|step| list(&step["changes"]).map(move |it| (step, it)))
    }

    /// Returns the changes and leftover objects, except for rerun jobs and secrets with unknown
    /// content.
    pub fn differences(&self) -> Vec<&Value> {
        let is_same = |change: &Value| {
            let mut fields = list(&change["fields"]);
            match text(&change["outcome"]).as_str() {
                "none" => true,
                "unknown" => change["object"] == "secret" && fields.all(|it| it["path"] == "Data"),
                "restart" => fields.next().is_none(),
                _ => false,
            }
        };
        let others = self.changes().map(|it| it.1).filter(|it| !is_same(it));
        others.chain(list(&self.0["left"])).collect()
    }
}

/// Records in `tally` whether `diff` reports no changes for a stack that was just deployed.
pub fn changes_nothing(swarm: &Swarm, name: &str, file: &Path, tally: &mut Tally) {
    let diff = Diff::live(swarm, name, file, &[]);
    let kind = "swarm: deployed stacks that change nothing more";
    let differences = diff.differences();
    tally.count(kind, name, differences.is_empty(), || format!("{differences:#?}"));
}

/// An object's kind and its name.
pub type Name = (String, String);

/// A snapshot of everything that a deploy can change.
pub struct State {
    /// The spec of each object.
    pub specs: BTreeMap<Name, Value>,
    /// The ids of each service's current tasks.
    pub tasks: BTreeMap<String, BTreeSet<String>>,
}

impl State {
    pub fn of(swarm: &Swarm) -> Self {
        let mut state = Self { specs: BTreeMap::new(), tasks: BTreeMap::new() };
        for kind in ["service", "secret", "config"] {
            for object in list(&swarm.get(&format!("/{kind}s"))) {
                let name = (kind.to_owned(), text(&object["Spec"]["Name"]));
                state.specs.insert(name, object["Spec"].clone());
            }
        }
        for network in list(&swarm.get("/networks")).filter(|it| it["Scope"] == "swarm") {
            state.specs.insert(("network".to_owned(), text(&network["Name"])), network.clone());
        }
        for task in swarm.tasks().into_iter().filter(Task::counts) {
            state.tasks.entry(task.service).or_default().insert(task.id);
        }
        state
    }

    pub fn tasks_of(&self, service: &str) -> BTreeSet<String> {
        self.tasks.get(service).cloned().unwrap_or_default()
    }
}

/// Returns the kind and name of the object that a change applies to.
pub fn name_of(change: &Value) -> Name {
    (text(&change["object"]), text(&change["name"]))
}

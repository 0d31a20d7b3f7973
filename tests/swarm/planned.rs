//! Runs `swarm-plan plan` and reads its JSON output.

use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::swarm::docker::{list, text};
use crate::swarm::outcome::{Outcome, Outcomes};

/// The timing of the lab's containers, in milliseconds.
#[derive(Clone, Copy)]
pub struct Speed {
    /// The time to prepare a container.
    pub pull: u64,
    /// The time to start a prepared container.
    pub start: u64,
    /// The time from the stop signal to the container's exit.
    pub stop: u64,
}

/// The timing on an idle machine.
pub const USUAL: Speed = Speed { pull: 300, start: 600, stop: 300 };
/// The timings to try, covering faster and busier machines.
pub const SPEEDS: [Speed; 6] = [
    USUAL,
    Speed { pull: 200, start: 150, stop: 1_200 },
    Speed { pull: 100, start: 300, stop: 100 },
    Speed { pull: 300, start: 400, stop: 1_200 },
    Speed { pull: 600, start: 1_300, stop: 600 },
    Speed { pull: 800, start: 1_500, stop: 2_000 },
];

impl Speed {
    /// Returns the total time to stop a task, in milliseconds. A node waits two seconds before
    /// sending the signal, so that other nodes can stop routing to the task.
    pub fn gone(self) -> u64 {
        swarm_plan_core::plan::WITHDRAWAL + self.stop
    }
}

/// The JSON output of `plan`.
pub struct Plan(pub Value);

impl Plan {
    /// Runs `swarm-plan plan` on an inventory.
    pub fn of(name: &str, stack: &Path, inventory: &str, more: &[&str]) -> Self {
        Self::at(USUAL, name, stack, inventory, more)
    }

    /// Like `of`, but assumes the given container timing.
    pub fn at(speed: Speed, name: &str, stack: &Path, inventory: &str, more: &[&str]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let nodes = folder.path().join("nodes.json");
        std::fs::write(&nodes, inventory).unwrap();
        let output = Command::new(env!("CARGO_BIN_EXE_swarm-plan"))
            .args(["plan", "--format", "json", "-s", name])
            .arg("--assume")
            .arg(format!("pull={}ms,start={}ms,stop={}ms", speed.pull, speed.start, speed.stop))
            .arg("-c")
            .arg(stack)
            .arg("-n")
            .arg(&nodes)
            .args(more)
            .output()
            .unwrap();
        let complaints = String::from_utf8_lossy(&output.stderr);
        assert!(output.status.code().is_some_and(|it| it < 2), "{name}: {complaints}");
        assert!(complaints.is_empty(), "{name}: {complaints}");
        Self(serde_json::from_slice(&output.stdout).unwrap())
    }

    /// Returns the planned placement of each service.
    pub fn outcomes(&self) -> Outcomes {
        let services = list(&self.0["services"]).map(|it| (text(&it["name"]), Outcome::default()));
        let mut found: Outcomes = services.collect();
        for task in list(&self.0["placement"]) {
            let outcome = found.entry(text(&task["service"])).or_default();
            let (node, message) = (text(&task["node"]), text(&task["message"]));
            match (task["node"].is_null(), task["message"].is_null()) {
                (_, true) => *outcome.nodes.entry(node).or_default() += 1,
                (true, false) => *outcome.pending.entry(message).or_default() += 1,
                (false, false) => _ = outcome.pending_on.insert(node, message),
            }
        }
        found
    }

    /// Whether the plan reports that the service's placement can vary.
    pub fn varies(&self, service: &str) -> bool {
        list(&self.0["services"]).any(|it| it["name"] == service && it["varies"] == true)
    }

    /// Whether the plan reports that the result depends on the random order of the services.
    pub fn depends_on_order(&self) -> bool {
        let (least, most) = self.waiting();
        least != most
    }

    /// Returns the minimum and maximum number of initially pending tasks. Tasks of jobs may run
    /// later.
    pub fn waiting(&self) -> (u64, u64) {
        let services = list(&self.0["services"]);
        let planned: u64 = services.map(|it| it["pending"].as_u64().unwrap()).sum();
        let of = |it: &str| self.0["order"][it].as_u64().unwrap_or(planned);
        (of("better_pending").min(planned), of("worse_pending").max(planned))
    }
}

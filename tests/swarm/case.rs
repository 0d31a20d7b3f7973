//! Loads the fixtures for tests against the real swarm.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use serde::Deserialize;
use swarm_plan_core::rollout;

use crate::support::{read, root};
use crate::swarm::docker::Swarm;

/// A directory in `fixtures/swarm`, with `stack.yml` and optionally `before.yml`, `beside.yml` and
/// `case.json`.
pub struct Case {
    pub name: String,
    folder: PathBuf,
    pub setup: Setup,
}

/// The content of `case.json`, which describes how the case differs from the default swarm.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct Setup {
    /// The availability of each node while `before.yml` is deployed.
    pub nodes_before: BTreeMap<String, String>,
    /// The availability of each node while `stack.yml` is deployed.
    pub nodes: BTreeMap<String, String>,
    /// The node that fails after the stack has started.
    pub lost: Option<NodeLoss>,
    /// How the containers of an update's new version fail.
    pub fault: Option<Fault>,
    pub kind: Kind,
}

/// A failure of containers.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault {
    pub kind: FaultKind,
    /// How long a container runs before it fails, in milliseconds.
    #[serde(default)]
    pub after_ms: u64,
    /// The number of containers that fail. `None` means all of them.
    #[serde(default)]
    pub first: Option<u64>,
}

/// How a container fails.
#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum FaultKind {
    Reject,
    Start,
    Crash,
    Hang,
}

impl Fault {
    /// Whether this is the failure that `plan` simulates: every task exits with an error after one
    /// second.
    pub fn is_a_crash(&self) -> bool {
        matches!(self.kind, FaultKind::Crash) && self.after_ms == 1000 && self.first.is_none()
    }
}

impl From<FaultKind> for rollout::FaultKind {
    fn from(kind: FaultKind) -> Self {
        match kind {
            FaultKind::Reject => Self::Reject,
            FaultKind::Start => Self::Start,
            FaultKind::Crash => Self::Crash,
            FaultKind::Hang => Self::Hang,
        }
    }
}

/// The failure of a node.
#[derive(Clone, Deserialize)]
pub struct NodeLoss {
    pub node: String,
    pub how: LossKind,
}

#[derive(Clone, Copy, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub enum LossKind {
    /// The node's daemon and containers are killed.
    Killed,
    /// The node is disconnected from the network.
    CutOff,
}

/// The test that a case belongs to.
#[derive(Clone, Copy, Default, Deserialize, PartialEq, Eq)]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    #[default]
    Placement,
    Update,
    Loss,
}

impl Case {
    /// Returns the cases of a kind. If `SWARM_LAB_ONLY` is set, returns only those whose names
    /// contain it.
    ///
    /// The cases are copies in the lab's directory. In this repository, each run of the program would
    /// first search all other fixtures for stacks of the same swarm.
    pub fn all(swarm: &Swarm, kind: Kind) -> Vec<Self> {
        let copies = swarm.directory().join("cases");
        let _ = fs::remove_dir_all(&copies);
        let mut copy = Command::new("cp");
        assert!(
            copy.arg("-R")
                .arg(root().join("fixtures/swarm"))
                .arg(&copies)
                .status()
                .unwrap()
                .success()
        );
        let only = env::var("SWARM_LAB_ONLY").unwrap_or_default();
        let mut folders: Vec<_> = fs::read_dir(copies)
            .unwrap()
            .map(|it| it.unwrap().path())
            .filter(|it| it.join("stack.yml").exists())
            .collect();
        folders.sort();
        let cases = folders.into_iter().map(|it| Self::read(&it));
        cases.filter(|it| it.setup.kind == kind && it.name.contains(&only)).collect()
    }

    pub fn read(folder: &Path) -> Self {
        let name = folder.file_name().unwrap().to_str().unwrap().to_owned();
        let setup = folder.join("case.json");
        let setup = if setup.exists() {
            serde_json::from_str(&read(&setup)).unwrap_or_else(|error| panic!("{name}: {error}"))
        } else {
            Setup::default()
        };
        Self { name, folder: folder.to_owned(), setup }
    }

    /// Whether the case uses reservations or ports, which stopping tasks of an earlier case may
    /// still hold.
    pub fn needs_room(&self) -> bool {
        let files = [Some(self.stack()), self.before(), self.beside()];
        let needs = |file: &PathBuf| {
            let text = read(file);
            text.contains("reservations") || text.contains("ports")
        };
        files.iter().flatten().any(needs)
    }

    pub fn stack(&self) -> PathBuf {
        self.folder.join("stack.yml")
    }

    /// Returns `before.yml`, which is deployed first under the same stack name.
    pub fn before(&self) -> Option<PathBuf> {
        Some(self.folder.join("before.yml")).filter(|it| it.exists())
    }

    /// Returns `beside.yml`, which is deployed as a separate stack.
    pub fn beside(&self) -> Option<PathBuf> {
        Some(self.folder.join("beside.yml")).filter(|it| it.exists())
    }
}

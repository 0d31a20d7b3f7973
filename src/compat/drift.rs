//! The released summary of how a swarm differs from a repository.

use std::io;

use termcolor::WriteColor;

use crate::analysis::verdict::{Entry, Policy, Verdict};
use crate::change::history::Origin;
use crate::output::{
    ComparedChange, ComparedStack, NO_NETWORKS, ReportOptions, StackDescription, StackState, View,
    join_abbreviated,
};

/// The difference between a stack's files and the running stack.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StackDrift {
    pub name: String,
    pub state: Drifted,
}

/// How a stack differs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Drifted {
    No,
    /// Docker refuses the files, so there is nothing to compare.
    Refused,
    /// The stack is not running. Holds the names of its files.
    NotDeployed(Vec<String>),
    /// The stack is running, but has no file. Holds the names of its services.
    NoFile(Vec<String>),
    Services(Vec<ServiceDrift>),
}

/// A service that differs from its definition in the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServiceDrift {
    pub name: String,
    /// The keys that differ. Empty if the service does not exist in the swarm.
    pub keys: Vec<String>,
    pub origin: Origin,
}

/// A whole swarm, compared with the files.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Drift {
    pub stacks: Vec<StackDrift>,
    /// Whether the manager allowed reading the networks, so that they were compared too.
    pub with_networks: bool,
}

impl Drift {
    /// Writes a line for each service and stack that differs.
    pub fn write(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let mut swarm = ComparedStack::new(
            StackDescription::default(),
            "The swarm".to_owned(),
            StackState::Unchanged,
        );
        let mut change = ComparedChange::default();
        for (name, text) in self.stacks.iter().flat_map(lines) {
            change.troubles.push(Entry::of_trouble(&name));
            swarm.add_state(name, &text);
        }
        change.stacks.push(swarm);
        change.notes.extend((!self.with_networks).then(|| NO_NETWORKS.to_owned()));

        let view = View { width: Some(width), ..View::default() };
        let options = ReportOptions { view, ..ReportOptions::new(Policy::DEPLOY) };
        change.write(&Verdict::of(&change.entries(), options.policy), options, out)
    }
}

/// Returns the name and the state of each part of a stack that differs.
fn lines(stack: &StackDrift) -> Vec<(String, String)> {
    let text = match &stack.state {
        Drifted::No => return Vec::new(),
        Drifted::Refused => "has files that Docker will reject".to_owned(),
        Drifted::NotDeployed(files) => format!("is not deployed ({})", join_abbreviated(files)),
        Drifted::NoFile(services) => {
            format!("is running, but has no stack file ({})", join_abbreviated(services))
        }
        Drifted::Services(them) => {
            return them.iter().map(|it| (it.name.clone(), service(it))).collect();
        }
    };
    vec![(stack.name.clone(), text)]
}

fn service(service: &ServiceDrift) -> String {
    if service.keys.is_empty() {
        return "does not exist".to_owned();
    }
    let origin = service.origin.sentence().map(|it| format!(" {it}")).unwrap_or_default();
    format!("differs from the files in {}.{origin}", join_abbreviated(&service.keys))
}

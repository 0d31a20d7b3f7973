//! Loads the lab's stack files and inventories with the library.

use std::fs;
use std::path::Path;

use swarm_plan::disk::Disk;
use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::Environment;
use swarm_plan_core::swarm::convert::{self, Existing};
use swarm_plan_core::swarm::manager;
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_core::swarm::validate;

/// The result of loading and converting a stack file.
pub struct Stack {
    pub specs: Specs,
    /// The predicted error, if Docker refuses the stack.
    pub refusal: Option<stack::DockerVerdict>,
}

impl Stack {
    /// Loads a file as the stack `name`.
    pub fn read(name: &str, file: &Path) -> Self {
        let mut sources = Sources::default();
        let id = sources.add(file.display().to_string(), fs::read_to_string(file).unwrap());
        let input = stack::Input {
            files: &[id],
            working_dir: file.parent().unwrap(),
            environment: &Environment::new(),
            interpolate: true,
            disk: &Disk,
        };
        let stack = stack::load(&mut sources, &input);
        let (specs, problems) = convert::convert(&convert::Input {
            stack: &stack,
            namespace: name,
            existing: &Existing::default(),
            disk: &Disk,
            read_data: true,
        });
        let refused = manager::refusals(&stack, &specs);
        let refusal = stack::verdict(stack.problems.iter().chain(&problems).chain(&refused));
        let refusal = refusal.or_else(|| content(&specs));
        Self { specs, refusal }
    }
}

/// Returns the manager's first error about the content of a secret or config.
fn content(specs: &Specs) -> Option<stack::DockerVerdict> {
    let secrets = specs.secrets.iter().flat_map(validate::secret);
    let refusal = secrets.chain(specs.configs.iter().flat_map(validate::config)).next()?;
    let text = format!("Error response from daemon: {refusal}");
    Some(stack::DockerVerdict { step: stack::RefusingStep::Manager, text, at: None })
}

/// Parses an inventory. Panics if it has a problem.
pub fn cluster(text: &str) -> Cluster {
    let id = Sources::default().add("nodes.json", text);
    let (cluster, problems) = inventory::read(id, text);
    assert!(problems.is_empty(), "{problems:?}");
    cluster
}

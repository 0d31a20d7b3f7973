//! One side of a comparison: a stack and the specs that its deploy sends.

pub use crate::analysis::adapt_specs::keep_images;
pub use crate::analysis::contents::{Remembered, running};
pub use crate::analysis::judge::knows_tasks;
pub use crate::analysis::prepare::refusal;

/// Configs and secrets that are named after their content.
pub mod object_names {
    pub use crate::deploy_tools::names::give;
}

use swarm_plan_core::source::Files;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::convert::{self, Existing};
use swarm_plan_core::swarm::spec::Specs;

/// A stack that passes Docker's loader, with its specs.
#[derive(Debug)]
pub struct Side {
    pub stack: Stack,
    /// The specs, including the content of secrets and configs.
    pub specs: Specs,
}

impl Side {
    /// Converts a stack to specs. The files of secrets and configs are read from `contents`.
    pub fn of(mut stack: Stack, name: &str, existing: &Existing, contents: &dyn Files) -> Self {
        let (specs, problems) = convert::convert(&convert::Input {
            stack: &stack,
            namespace: name,
            existing,
            disk: contents,
            read_data: true,
        });
        stack.problems.extend(convert::check_name(name));
        stack.problems.extend(problems);
        Self { stack, specs }
    }
}

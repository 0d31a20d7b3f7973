//! The state that a deploy is compared with: a real `swarm`, or the result of deploying earlier `files`, which keep
//! their loaded `stack`.

mod files;
mod stack;
mod swarm;

pub use files::OldFiles;
pub use stack::OldStack;
pub use swarm::OldSwarm;

use std::sync::{Arc, LazyLock};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::running::{DeployedState, belongs_to_stack};
use swarm_plan_core::swarm::spec::Specs;
use swarm_plan_lint::analysis::swarm::StackInSwarm;

use crate::change::StackImpact;
use crate::change::context::ChangeContext;
use crate::change::history::FixedRejection;
use crate::change::swarm_values::RealSwarm;
use crate::deploy::DeployInputs;

/// The old side of a comparison: stack files or a swarm. Only the `change` module can read its services' values.
///
/// It caches the nodes of the first deploy that it is used with, so it must not be reused with another inventory.
#[derive(Debug)]
pub enum OldState {
    /// The swarm of `diff --live` or `--snapshot`.
    Swarm(Box<OldSwarm>),
    /// The revision of `diff main`, or the first file of `diff old.yml new.yml`. The findings and the text of the files
    /// can be compared too.
    Files(Box<OldFiles>),
}

impl From<OldSwarm> for OldState {
    fn from(swarm: OldSwarm) -> Self {
        Self::Swarm(Box::new(swarm))
    }
}

impl From<OldFiles> for OldState {
    fn from(files: OldFiles) -> Self {
        Self::Files(Box::new(files))
    }
}

impl OldState {
    /// A swarm whose values are hashes already.
    pub fn of_hashed_swarm(running: DeployedState) -> Self {
        OldSwarm::new(Arc::new(RealSwarm::of_state(running)), None).into()
    }

    /// Its name in reports, such as a revision or the address of a manager.
    pub fn name(&self) -> &str {
        &self.shown_services().name
    }

    /// Its services and objects, without the running values that only rules may read.
    pub fn shown_services(&self) -> &DeployedState {
        match self {
            Self::Swarm(swarm) => &swarm.real.shown,
            Self::Files(files) => &files.running,
        }
    }

    /// Returns `None` for a real swarm.
    pub(super) fn files(&self) -> Option<&OldFiles> {
        match self {
            Self::Swarm(_) => None,
            Self::Files(files) => Some(files),
        }
    }

    /// The earlier stack files. Returns `None` for a real swarm.
    pub fn stack(&self) -> Option<&OldStack> {
        Some(&self.files()?.stack)
    }

    /// The new findings and lost inputs of the stack, if the state is a revision of its repository.
    pub fn impact(&self) -> Option<&StackImpact> {
        self.files()?.impact.as_ref()
    }

    /// Adds the results of comparing the whole repository. Does nothing for a swarm.
    pub fn with_impact(mut self, impact: Option<StackImpact>) -> Self {
        if let Self::Files(files) = &mut self {
            files.impact = impact;
        }
        self
    }

    /// Returns how the base was replaced, if Docker rejects the base of a change, but not the new version.
    pub fn fixed_rejection(&self) -> Option<&FixedRejection> {
        self.files()?.fixed_rejection.as_ref()
    }

    /// Returns what else changes in the repository. It is empty unless the old side is a Git revision.
    pub(super) fn change_context(&self) -> &ChangeContext {
        static NONE: LazyLock<ChangeContext> = LazyLock::new(ChangeContext::default);
        self.impact().map_or(&NONE, |it| &it.context)
    }

    /// The specs that the stack files have deployed.
    pub(super) fn specs(&self) -> &Specs {
        static NONE: LazyLock<Specs> = LazyLock::new(Specs::default);
        self.stack().map_or(&NONE, OldStack::deployed_specs)
    }

    /// Leaves the tasks of earlier files unplaced if the deploy of `inputs` has the same specs. Returns whether it has.
    pub fn skip_simulation(&mut self, inputs: &DeployInputs) -> bool {
        match self {
            Self::Swarm(_) => false,
            Self::Files(files) => files.skip_simulation(inputs),
        }
    }

    /// Returns the place of a deploy among the others that follow earlier stack files.
    pub(super) fn place(&self, inputs: &DeployInputs) -> Option<StackInSwarm> {
        self.files()?.place(inputs)
    }

    /// Returns the swarm before the deploy of `inputs`, as the rules see it: the nodes, if they are known, with the
    /// services and tasks of this state. The result of the first call is cached.
    pub(super) fn swarm_before(&self, inputs: &DeployInputs) -> &Cluster {
        match self {
            Self::Swarm(swarm) => swarm.for_rules(inputs),
            Self::Files(files) => files.swarm_before(inputs),
        }
    }
}

/// Frees the ports of the stacks that the deploy of `inputs` removes first, as with `docker stack rm blog`.
fn free_ports_of_removed_stacks(state: &mut DeployedState, inputs: &DeployInputs) {
    for stack in &inputs.deploy.source.method.removed_stacks {
        let services = state.services.values_mut();
        for service in services.filter(|it| belongs_to_stack(&it.spec.labels, stack)) {
            service.spec.endpoint_spec = None;
        }
    }
}

//! The old side of a comparison that comes from a running or saved swarm.

use std::sync::{Arc, OnceLock};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::pairing::copy_ids;
use swarm_plan_core::cluster::running::DeployedState;

use crate::change::old_state::free_ports_of_removed_stacks;
use crate::change::swarm_values::RealSwarm;
use crate::deploy::DeployInputs;

/// A running or saved swarm, for the deploy of one stack.
#[derive(Debug)]
pub struct OldSwarm {
    pub(in crate::change) real: Arc<RealSwarm>,
    /// The nodes of a snapshot, if the deploy is placed on those of an inventory instead.
    saved_nodes: Option<Cluster>,
    /// The nodes with the state that the rules see, built on first use.
    for_rules: OnceLock<Cluster>,
}

impl OldSwarm {
    /// With the `saved_nodes` of a snapshot, its tasks can be found on the nodes of an inventory.
    pub fn new(real: Arc<RealSwarm>, saved_nodes: Option<Cluster>) -> Self {
        Self { real, saved_nodes, for_rules: OnceLock::new() }
    }

    /// Returns the swarm before the deploy of `inputs`, with the real values of the stack's services.
    pub(super) fn for_rules(&self, inputs: &DeployInputs) -> &Cluster {
        self.for_rules.get_or_init(|| self.on_nodes(self.real.revealed_for(&inputs.name), inputs))
    }

    /// Like [`Self::for_rules`], with hashes in place of the values that might be secret.
    pub(in crate::change) fn for_reports(&self, inputs: &DeployInputs) -> Cluster {
        self.on_nodes(self.real.shown.clone(), inputs)
    }

    fn on_nodes(&self, mut running: DeployedState, inputs: &DeployInputs) -> Cluster {
        let mut cluster = inputs.cluster.as_deref().cloned().unwrap_or_default();
        if let Some(saved) = &self.saved_nodes {
            copy_ids(saved, &mut cluster);
        }
        free_ports_of_removed_stacks(&mut running, inputs);
        cluster.with_running(Some(running))
    }
}

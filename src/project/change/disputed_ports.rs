//! Finds the port conflicts that a change introduces.
//!
//! `check` assumes that a repository works, so two stacks with the same port are probably on different swarms. That is a
//! bad assumption about a port that was just added.

use std::collections::BTreeSet;

use swarm_plan_core::parallel::in_parallel;

use crate::change::ChangeProximity;
use crate::change::base::{ChangeBase, Predecessor};
use crate::deploy::footprint::{Footprint, LoadPurpose};
use crate::deploy::report::StacksToCheck;
use crate::deploy::{StackDeploy, Workspace};
use crate::repository::discovery::ingress_ports;

/// Marks the stacks between which the change creates a port conflict, so that the conflict is not taken as evidence that
/// they are on different swarms.
pub(super) fn mark_disputed_ports(
    base: &mut ChangeBase,
    today: &mut StacksToCheck,
    relations: &[ChangeProximity],
) {
    for at in stacks_with_disputed_ports(base, today, relations) {
        if let Some(Predecessor::SameStack(old)) = base.predecessors.get(at) {
            base.stacks.chosen[*old].swarm.has_disputed_port = true;
        }
        if let Some(deploy) = today.chosen.iter_mut().chain(&mut today.others).nth(at) {
            deploy.swarm.has_disputed_port = true;
        }
    }
}

/// Ingress ports with their protocols, such as `(80, "tcp")`.
type IngressPortSet = BTreeSet<(u32, &'static str)>;

/// Loads a stack, and returns its ingress ports.
fn published_ports(deploy: &StackDeploy, workspace: &Workspace) -> IngressPortSet {
    let (footprint, ..) = Footprint::load(deploy, LoadPurpose::FootprintOnly, workspace);
    ingress_ports(&footprint.stack)
}

/// A stack that publishes a port today that it did not publish in the base.
struct PortGain {
    stack_index: usize,
    ports_before: IngressPortSet,
    ports_today: IngressPortSet,
}

impl PortGain {
    /// Compares one of today's chosen stacks with the base. Returns `None` if the stack gains no port, or is new.
    fn of(stack_index: usize, base: &ChangeBase, today: &StacksToCheck) -> Option<Self> {
        let ports_today = published_ports(&today.chosen[stack_index], &today.workspace);
        if ports_today.is_empty() {
            return None;
        }
        let old_deploy = base.version(stack_index)?;
        let ports_before = published_ports(old_deploy, &base.stacks.workspace);
        if ports_today.is_subset(&ports_before) {
            return None;
        }
        Some(Self { stack_index, ports_before, ports_today })
    }

    /// Whether the stack published none of `other_ports` before, and publishes one of them today.
    fn starts_conflict_with(&self, other_ports: &IngressPortSet) -> bool {
        other_ports.is_disjoint(&self.ports_before) && !other_ports.is_disjoint(&self.ports_today)
    }
}

/// Returns both stacks of each port conflict that starts because an existing stack gains a port. The results are
/// indexes into `today.chosen` followed by `today.others`, and can repeat.
///
/// `check` normally takes two stacks with the same port to be on different swarms. That is a bad guess if one of them
/// has only just been given the port, so the caller withdraws it for these stacks.
fn stacks_with_disputed_ports(
    base: &ChangeBase,
    today: &StacksToCheck,
    relations: &[ChangeProximity],
) -> Vec<usize> {
    let deploys: Vec<_> = today.chosen.iter().chain(&today.others).collect();
    // There is no guess to withdraw if one script deploys all stacks, because they are then known to belong together.
    let have_one_script =
        deploys.iter().all(|it| it.script().is_some() && it.script() == deploys[0].script());
    if deploys.len() < 2 || have_one_script {
        return Vec::new();
    }

    // Only a stack whose specs can differ from those in the base can gain a port.
    let touched =
        (0..relations.len()).filter(|index| relations[*index] == ChangeProximity::Touched);
    let gains = in_parallel(touched.collect(), |index| PortGain::of(index, base, today));
    // Avoid loading every stack if no stack gains a port.
    if gains.iter().all(Option::is_none) {
        return Vec::new();
    }

    let ports_by_stack = in_parallel(deploys, |deploy| published_ports(deploy, &today.workspace));
    let mut disputed = Vec::new();
    for gain in gains.into_iter().flatten() {
        for (other_index, other_ports) in ports_by_stack.iter().enumerate() {
            if other_index != gain.stack_index && gain.starts_conflict_with(other_ports) {
                disputed.extend([gain.stack_index, other_index]);
            }
        }
    }
    disputed
}

//! Puts the deploys of one swarm together, so that they are simulated together.

use std::sync::{Arc, Mutex};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::assumed_nodes::AssumedNodes;

use crate::analysis::Depth;
use crate::analysis::inventory::{Inventory, assume, keep_on_managers};
use crate::analysis::swarm::{Entry, Member, StackInSwarm, Swarm};
use crate::analysis::{Context, Prepared, prepare};
use crate::deploy::{StackDeploy, Workspace, is_stdin};
use crate::repository::discovery::Evidence;
use crate::repository::disk::is_handed_over;

impl StackDeploy {
    /// Whether its files can be read more than once, unlike a pipe.
    pub(crate) fn is_repeatable(&self) -> bool {
        !self.files.iter().any(|it| is_stdin(it) || is_handed_over(it))
    }

    /// Returns the entry of the stack in a swarm. `strongest` is the strongest evidence of the repository.
    pub(crate) fn entry(&self, member: impl Into<Arc<Member>>, strongest: Evidence) -> Entry {
        let run = self.script().and(self.routes.first()).map(|it| it.run.clone());
        Entry { member: member.into(), is_weak: self.evidence < strongest, run }
    }

    /// Returns what the deploy brings to a swarm, or `None` if its files cannot be read.
    pub(crate) fn member(
        &self,
        cluster: &Cluster,
        are_assumed: bool,
        workspace: &Workspace,
    ) -> Option<Member> {
        if !self.is_repeatable() {
            return None;
        }

        let inputs = self.clone().read_for(cluster, workspace).ok()?;
        let (mut sources, stack) = workspace.memory.load(&inputs);
        let stack = Mutex::new(Some(stack));
        let prepared = prepare(
            &mut sources,
            Context { loaded: Some(&stack), depth: Depth::Specs, ..inputs.context_on(cluster) },
        );
        Some(member_of(&prepared, &sources, are_assumed))
    }
}

/// Returns what a prepared deploy brings to a swarm, given whether its nodes `are_assumed`.
pub(super) fn member_of(prepared: &Prepared, sources: &Sources, are_assumed: bool) -> Member {
    let mut member = Member::of(prepared, sources);
    if are_assumed {
        keep_on_managers(&prepared.stack, &mut member.specs);
    }
    member
}

/// Puts the deploys on the nodes of the first chosen one, and returns the place of each in that swarm. All places are
/// `None` if the nodes are unknown.
///
/// Each deploy comes with whether the user has chosen it. A running swarm already shows the others, so they are left
/// out there. `known` takes the index of a deploy, and returns its member if that is already loaded.
pub(super) fn join_swarm(
    deploys: &[(&StackDeploy, bool)],
    known: &(dyn Fn(usize) -> Option<Arc<Member>> + Sync),
    strongest: Evidence,
    workspace: &Workspace,
) -> Vec<Option<StackInSwarm>> {
    let mut places = vec![None; deploys.len()];
    let Some((first, _)) = deploys.iter().find(|(_, is_chosen)| *is_chosen) else { return places };
    let is_stream = first.nodes.as_ref().is_some_and(|it| is_stdin(it) || is_handed_over(it));
    if deploys.len() < 2 || is_stream || first.is_stray {
        return places;
    }

    // A deploy without files reads only the nodes.
    let nodes = StackDeploy {
        nodes: first.nodes.clone(),
        live: first.live.clone(),
        ..StackDeploy::default()
    };
    let Ok(mut inputs) = nodes.read_from(workspace) else { return places };
    let Some(cluster) = inputs.cluster.take() else { return places };
    let is_live = match Inventory::new(Some(&cluster), first.node_signs) {
        Inventory::Assumed(_) => return places,
        inventory => matches!(inventory, Inventory::Live(_)),
    };
    let shared_paths =
        if first.live.is_some() { &first.shared_paths } else { &inputs.deploy.shared_paths };

    let joining = deploys.iter().enumerate().filter(|(_, (_, is_chosen))| *is_chosen || !is_live);
    let joined: Vec<usize> = joining.map(|(index, _)| index).collect();
    let nodes_are_assumed = false;
    let entries = in_parallel(joined.clone(), |index| {
        let (deploy, _) = deploys[index];
        if let Some(member) = known(index) {
            return deploy.entry(member, strongest);
        }
        let deploy = StackDeploy { shared_paths: shared_paths.clone(), ..deploy.clone() };
        let member = deploy.member(&cluster, nodes_are_assumed, workspace).unwrap_or_default();
        deploy.entry(member, strongest)
    });

    let swarm = Swarm::new(entries, cluster);
    for (position, index) in joined.into_iter().enumerate() {
        places[index] = Some(StackInSwarm::new(&swarm, position));
    }
    places
}

/// Returns the fewest nodes that can run the stacks. Those that cannot be read are skipped.
pub(crate) fn assumed_nodes<'a>(
    deploys: impl IntoIterator<Item = &'a StackDeploy>,
    workspace: &Workspace,
) -> AssumedNodes {
    let deploys: Vec<_> = deploys.into_iter().filter(|it| it.is_repeatable()).collect();
    let load = |it: &StackDeploy| {
        let inputs = it.without_nodes().read_from(workspace).ok()?;
        let (_, stack) = workspace.memory.load(&inputs);
        Some((stack, it.node_signs))
    };
    let stacks: Vec<_> = in_parallel(deploys, load).into_iter().flatten().collect();
    assume(stacks.iter().map(|(stack, signs)| (stack, *signs)))
}

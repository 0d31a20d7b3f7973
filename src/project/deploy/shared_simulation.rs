//! Puts the deploys of one swarm together, so that their tasks compete for the same nodes in one simulation.
//!
//! A [`SwarmMember`] is what a stack contributes to that simulation: mainly its service specs. The nodes come from an
//! inventory file, from a saved snapshot, or from the running swarm (`--live`).

use std::sync::{Arc, Mutex};

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::parallel::in_parallel;
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::assumed_nodes::AssumedNodes;
use swarm_plan_core::stack::nodes::NodeSigns;
use swarm_plan_lint::analysis::inventory::{Inventory, assume, keep_on_managers};
use swarm_plan_lint::analysis::swarm::links::StackLinks;
use swarm_plan_lint::analysis::swarm::{StackInSwarm, SwarmEntry, SwarmMember, SwarmModel};
use swarm_plan_lint::analysis::{DeployContext, PreparationDepth, PreparedDeploy, prepare};

use crate::deploy::{StackDeploy, Workspace, is_stdin};
use crate::repository::discovery::DeployEvidence;
use crate::repository::disk::is_handed_over;

impl StackDeploy {
    /// Whether its files can be read more than once, unlike a pipe.
    pub fn is_repeatable(&self) -> bool {
        !self.source.files.iter().any(|it| is_stdin(it) || is_handed_over(it))
    }

    /// Whether the inventory comes from standard input or a shell's `<(…)`.
    pub(super) fn has_piped_inventory(&self) -> bool {
        self.swarm.nodes.as_ref().is_some_and(|path| is_stdin(path) || is_handed_over(path))
    }

    /// Returns the entry of the stack in a swarm. `strongest` is the strongest evidence of the repository.
    pub fn entry(
        &self,
        member: impl Into<Arc<SwarmMember>>,
        strongest: DeployEvidence,
    ) -> SwarmEntry {
        let run = self.script().and(self.source.routes.first()).map(|it| it.run.clone());
        SwarmEntry {
            member: member.into(),
            may_be_undeployed: self.source.evidence < strongest,
            run,
        }
    }

    /// Loads this deploy as a member of a simulated swarm: the service specs with which it competes with other stacks
    /// for the nodes of `cluster`. No rules run. Returns `None` if its files cannot be read.
    ///
    /// `nodes_are_assumed` means that there is no inventory, and `cluster` is a guess.
    pub fn member(
        &self,
        cluster: &Cluster,
        nodes_are_assumed: bool,
        workspace: &Workspace,
    ) -> Option<SwarmMember> {
        // A stack file from a pipe can be read only once, so it is left for the stack's own check.
        if !self.is_repeatable() {
            return None;
        }

        let inputs = self
            .clone()
            .read_for(cluster, workspace)
            .inspect_err(|error| error.log("a stack is left out of the simulation"))
            .ok()?;
        let (mut sources, stack) = workspace.parse_cache.load(&inputs);
        // `prepare` takes the stack out of the mutex instead of parsing it again.
        let stack = Mutex::new(Some(stack));
        let prepared = prepare(
            &mut sources,
            DeployContext {
                loaded: Some(&stack),
                // No rules run, so the search for the stack's secrets is skipped.
                depth: PreparationDepth::Configs,
                ..inputs.context_on(cluster)
            },
        );
        Some(member_of(&prepared, &sources, nodes_are_assumed))
    }
}

/// Returns what a prepared deploy brings to a swarm, given whether its nodes `are_assumed`.
pub(super) fn member_of(
    prepared: &PreparedDeploy,
    sources: &Sources,
    are_assumed: bool,
) -> SwarmMember {
    let mut member = SwarmMember::of(prepared, sources);
    member.links.get_or_insert_with(|| Arc::new(StackLinks::of(prepared, sources)));
    member.has_assumed_nodes = are_assumed;
    if are_assumed {
        keep_on_managers(&prepared.stack, &mut member.specs);
    }
    member
}

/// Reads the routes of those `deploys` that run in `cluster`. The swarm does not show the files of their proxies.
pub(super) fn links_of_running<'a>(
    deploys: impl Iterator<Item = &'a StackDeploy>,
    cluster: &Cluster,
    workspace: &Workspace,
) -> Vec<Arc<StackLinks>> {
    let Some(swarm) = &cluster.running else { return Vec::new() };
    let running = deploys.filter(|it| swarm.services_of(&it.stack_name()).next().is_some());
    let nodes_are_assumed = false;
    let read = |it: &StackDeploy| {
        it.without_lookups().member(cluster, nodes_are_assumed, workspace)?.links
    };
    in_parallel(running.collect(), read).into_iter().flatten().collect()
}

/// Builds one simulated swarm from `deploys`, on the nodes of the first one that the user has chosen. Returns each
/// deploy's place in that swarm, or `None` for a deploy that takes no part in it.
///
/// Each deploy is paired with whether the user has chosen it. `loaded_member` returns the member for an index of
/// `deploys` if it is already loaded. A stack with less than the repository's `strongest_evidence` of being deployed
/// is marked as a guess.
pub(super) fn join_swarm(
    deploys: &[(&StackDeploy, bool)],
    loaded_member: &(dyn Fn(usize) -> Option<Arc<SwarmMember>> + Sync),
    strongest_evidence: DeployEvidence,
    workspace: &Workspace,
) -> Vec<Option<StackInSwarm>> {
    let no_places = || vec![None; deploys.len()];
    let Some((chosen, _)) = deploys.iter().find(|(_, is_chosen)| *is_chosen) else {
        return no_places();
    };
    // A single stack has no other to compete with. An inventory from a pipe can be read only once, so it is left for
    // the stack's own check.
    if deploys.len() < 2 || chosen.has_piped_inventory() {
        return no_places();
    }
    // With `-c experiment.yml`, nothing says that the repository's stacks run on the same nodes as that file.
    if chosen.options.is_unrelated_to_repository {
        return no_places();
    }

    // A deploy without stack files reads only the nodes. The stack's own check reports it if that fails.
    let mut nodes_only =
        StackDeploy::of_nodes(chosen.swarm.nodes.clone(), chosen.swarm.live.clone());
    nodes_only.swarm.replaced_inventory.clone_from(&chosen.swarm.replaced_inventory);
    let Ok(mut node_inputs) = nodes_only.read_from(workspace) else { return no_places() };
    let Some(cluster) = node_inputs.cluster.take() else { return no_places() };
    let includes_running_stacks = match Inventory::new(Some(&cluster), chosen.source.node_signs) {
        // The running swarm, or a snapshot of it.
        Inventory::Live(_) => true,
        Inventory::Given(_) => false,
        // The cluster lists no nodes to place tasks on.
        Inventory::Assumed(_) => return no_places(),
    };

    // If the cluster shows what really runs, the files of the stacks that were not chosen are not needed.
    let joining = deploys
        .iter()
        .enumerate()
        .filter(|(_, (_, is_chosen))| *is_chosen || !includes_running_stacks);
    let joining_indexes: Vec<usize> = joining.map(|(index, _)| index).collect();
    let nodes_are_assumed = false;
    let entries = in_parallel(joining_indexes.clone(), |index| {
        let (deploy, _) = deploys[index];
        if let Some(member) = loaded_member(index) {
            return deploy.entry(member, strongest_evidence);
        }
        let mut deploy = deploy.clone();
        deploy.swarm.adopt_facts(&node_inputs.deploy.swarm.inventory);
        // An unreadable stack joins without services.
        let member = deploy.member(&cluster, nodes_are_assumed, workspace).unwrap_or_default();
        deploy.entry(member, strongest_evidence)
    });

    // *Links* say which services call which, and so what else fails with a service. A check needs them only for the
    // setting `survive`. The swarm does not show those in config files, so they are read from the files of the other
    // running stacks.
    let running_links = if chosen.options.levels.policy().survive.is_empty() {
        Vec::new()
    } else {
        let others = deploys.iter().filter(|(_, is_chosen)| !is_chosen).map(|(it, _)| *it);
        links_of_running(others, &cluster, workspace)
    };
    let swarm = SwarmModel::new(entries, cluster, running_links);
    let mut places: Vec<Option<StackInSwarm>> = no_places();
    for (position, index) in joining_indexes.into_iter().enumerate() {
        places[index] = Some(StackInSwarm::new(&swarm, position));
    }
    places
}

/// Returns the fewest nodes that can run the stacks. Those that cannot be read are skipped.
pub fn assumed_nodes<'a>(
    deploys: impl IntoIterator<Item = &'a StackDeploy>,
    workspace: &Workspace,
) -> AssumedNodes {
    assume(load_with_signs(deploys, workspace).iter().map(|(stack, signs)| (stack, *signs)))
}

/// Like [`assumed_nodes`], for a user to confirm. It has no invented manager if a host that a constraint names can be one.
pub fn proposed_nodes(deploys: &[StackDeploy], workspace: &Workspace) -> AssumedNodes {
    let stacks = load_with_signs(deploys, workspace);
    let mut nodes = assume(stacks.iter().map(|(stack, signs)| (stack, *signs)));
    let services: Vec<_> =
        stacks.iter().flat_map(|(stack, _)| &stack.services).map(|it| &it.value).collect();
    nodes.prefer_named_manager(&services);
    nodes
}

/// Parses the stack of each deploy, and pairs it with what its repository shows about the nodes, such as that there is
/// a second one. Skips the stacks that cannot be read, and those from a pipe.
fn load_with_signs<'a>(
    deploys: impl IntoIterator<Item = &'a StackDeploy>,
    workspace: &Workspace,
) -> Vec<(Stack, NodeSigns)> {
    let deploys: Vec<_> = deploys.into_iter().filter(|it| it.is_repeatable()).collect();
    let load = |it: &StackDeploy| {
        let inputs = it
            .without_nodes()
            .read_from(workspace)
            .inspect_err(|error| error.log("the assumed nodes ignore a stack"))
            .ok()?;
        let (_, stack) = workspace.parse_cache.load(&inputs);
        Some((stack, it.source.node_signs))
    };
    in_parallel(deploys, load).into_iter().flatten().collect()
}

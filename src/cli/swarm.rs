//! The swarms of the chosen stacks and their nodes, for `plan` and `ports`.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use swarm_plan_core::cluster::{Cluster, inventory};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::SourceId;
use swarm_plan_project::deploy::judged_swarm::{JudgedStack, SwarmDeploys};
use swarm_plan_project::deploy::{
    DeployInputs, ParseCache, StackDeploy, Workspace, neighbors, shared_simulation,
};

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::error::Error;
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::LiveArgs;
use crate::cli::{live, refusal};
use crate::output::Rejection;
use crate::review::planned::{PlannedSwarm, PlanningOptions};

/// Where the nodes of a swarm come from.
pub(super) enum NodeSource {
    Live,
    File {
        path: PathBuf,
        /// Whether all of its keys were understood.
        is_fully_understood: bool,
    },
    /// Holds their number in words, such as `one node`.
    Assumed(String),
}

impl NodeSource {
    /// Returns the number of the nodes in words, if they are assumed.
    pub(super) fn assumed(&self) -> Option<&str> {
        if let Self::Assumed(nodes) = self { Some(nodes) } else { None }
    }

    /// Returns the path of the inventory, if it has keys that were not understood.
    pub(super) fn half_read(&self) -> Option<&Path> {
        if let Self::File { path, is_fully_understood: false } = self { Some(path) } else { None }
    }
}

/// Groups the stacks of the repository by the swarm that they run on, for `plan` and `ports`, and returns the swarms
/// that have one of the `chosen` stacks.
///
/// Each also keeps its other stacks, flagged as not chosen, because they take up room on the nodes. They are left out
/// with `--live`, where the swarm itself shows what they use, and if `-c` names files that are not a stack of the
/// repository.
pub(super) fn group(
    mut chosen: Vec<StackDeploy>,
    args: &StackArgs,
    live: &LiveArgs,
    projects: &mut OpenProjects,
) -> Vec<SwarmDeploys> {
    let mut others = projects.others(&chosen, args.nodes.as_ref());
    let memory = Arc::new(ParseCache::of_whole_stacks());
    let workspace = Workspace { parse_cache: memory, ..Workspace::of(projects.texts.clone()) };

    if live.live {
        for deploy in chosen.iter_mut().chain(&mut others) {
            deploy.keep_inventory(&workspace);
            // All stacks go to the one running swarm, so give them the same inventory. The empty path stands for that
            // swarm.
            deploy.swarm.nodes = Some(PathBuf::new());
            deploy.swarm.skipped_nodes = None;
            deploy.options.is_for_running_swarm = true;
        }
    }

    let mut swarms = neighbors::swarms(&mut chosen, &others, &workspace);
    let omits_others = live.live || chosen.iter().any(|it| it.options.is_unrelated_to_repository);

    // The indexes in `swarms` count the chosen stacks first, and then the others.
    let chosen_count = chosen.len();
    let is_chosen = |index: &usize| *index < chosen_count;
    // `ports` can run without any chosen stack, and then keeps every swarm.
    if chosen_count > 0 {
        swarms.retain(|swarm| swarm.iter().any(is_chosen));
    }

    let stacks = [chosen, others].concat();
    // If scripts deploy some stacks, a file that only looks like a stack might not run at all. The simulation treats a
    // stack with less than the `strongest` evidence as a guess, which cannot make the others certainly fail.
    let strongest = stacks.iter().map(|it| it.source.evidence).max().unwrap_or_default();
    let deploys = swarms.into_iter().map(|swarm| {
        let members = swarm.iter().filter(|index| is_chosen(index) || !omits_others);
        let all = members.map(|index| (stacks[*index].clone(), is_chosen(index))).collect();
        SwarmDeploys {
            all,
            strongest,
            workspace: workspace.clone(),
            inventory: None,
            repository: Arc::default(),
            needs_history: true,
            accepts_missing_objects: false,
        }
    });
    deploys.collect()
}

/// Returns the nodes of one swarm and where they come from: the running swarm with `--live`, or else the inventory of
/// the `deploys`. Without one, the fewest nodes that can run the deploys are assumed.
///
/// It also updates `deploys` with what it reads, such as the directories that all nodes mount.
///
/// # Errors
///
/// If the swarm or the inventory cannot be read or used.
pub(super) fn nodes(
    deploys: &mut SwarmDeploys,
    args: &StackArgs,
    live: &LiveArgs,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<(Cluster, NodeSource), Error> {
    let live = live::wanted(live, global)?;
    if let Some(live) = &live {
        for (deploy, _) in &mut deploys.all {
            deploy.swarm.selection = Some(Arc::clone(&live.selection));
        }
    }

    // Choose the inventory. `--live` needs none. The stacks of one swarm share theirs, so the first stack's will do.
    // `ports` can also run without any stack, and then uses `--nodes`, or else that of the current directory.
    let path = match deploys.all.first() {
        _ if live.is_some() => None,
        Some((first, _)) => first.swarm.nodes.clone(),
        None if args.nodes.is_some() => args.nodes.clone(),
        None => projects.nodes(&projects.current_dir.clone())?,
    };
    if live.is_none() && path.is_none() {
        return Ok(with_assumed_nodes(Cluster::default(), deploys));
    }

    let mut nodes_only = StackDeploy::of_nodes(path.clone(), live);
    // If the running swarm replaces an inventory, that file still supplies what Docker does not know, such as zones.
    nodes_only.swarm.replaced_inventory =
        deploys.all.iter().find_map(|(it, _)| it.swarm.replaced_inventory.clone());
    let mut inputs = nodes_only.read_from(&deploys.workspace)?;
    // `check_inventory` prints the mistakes itself, so the error needs no message.
    if !refusal::check_inventory(&inputs) {
        return Err(Error::Told);
    }
    let cluster = inputs.cluster.take().map(Arc::unwrap_or_clone).ok_or(Error::Told)?;
    // A mistake in the inventory can drop a value without making the file unusable.
    let is_fully_understood = !is_half_read(&inputs, deploys);
    // The inventory is read once for all stacks, but each needs its facts, such as `shared-paths`.
    for (deploy, _) in &mut deploys.all {
        deploy.swarm.adopt_facts(&inputs.deploy.swarm.inventory);
    }
    deploys.inventory = Some(inputs);

    // A running or saved swarm already shows what the other stacks use, so they need not be simulated.
    if cluster.running.as_ref().is_some_and(|it| it.is_real_swarm()) {
        deploys.all.retain(|(_, is_chosen)| *is_chosen);
    }

    // At this point, only `--live` has no path.
    let Some(path) = path else { return Ok((cluster, NodeSource::Live)) };

    // An inventory can list only secrets and networks. Those are kept, and the nodes are assumed.
    if needs_assumed_nodes(&cluster, args) {
        return Ok(with_assumed_nodes(cluster, deploys));
    }
    Ok((cluster, NodeSource::File { path, is_fully_understood }))
}

/// Whether the `inventory` has lost a value, or is a table that lacks something which one of the `deploys` needs.
fn is_half_read(inventory: &DeployInputs, deploys: &SwarmDeploys) -> bool {
    let needs_more = |(deploy, _): &(StackDeploy, bool)| {
        deploy
            .without_nodes()
            .read_from(&deploys.workspace)
            .is_ok_and(|it| it.misses_details_in(inventory))
    };
    inventory.context().is_inventory_half_read
        || (inventory.deploy.swarm.inventory.reported.is_node_table
            && deploys.all.iter().any(needs_more))
}

/// Whether an inventory leaves the nodes open, for example because it lists only secrets and networks.
fn needs_assumed_nodes(inventory: &Cluster, args: &StackArgs) -> bool {
    let lacks_nodes = inventory.nodes.is_empty() && inventory.running.is_none();
    let has_objects =
        inventory.secrets.is_some() || inventory.configs.is_some() || inventory.networks.is_some();
    // An empty inventory that the user passes is a start for `--add`.
    let is_empty_on_purpose = !has_objects && args.nodes.is_some();
    lacks_nodes && !is_empty_on_purpose
}

/// Gives a swarm without nodes the fewest that can run the deploys.
fn with_assumed_nodes(mut cluster: Cluster, deploys: &SwarmDeploys) -> (Cluster, NodeSource) {
    let nodes = shared_simulation::assumed_nodes(
        deploys.all.iter().map(|(deploy, _)| deploy),
        &deploys.workspace,
    );
    let (assumed, _) = inventory::read(SourceId::default(), &nodes.inventory());
    cluster.nodes = assumed.nodes;

    let words = if nodes.count() == 1 {
        "one node".to_owned()
    } else {
        format_count(nodes.count(), "node")
    };
    (cluster, NodeSource::Assumed(words))
}

/// Previews the nodes of the swarm that the `deploys` share, without asking a manager or reporting mistakes. They come
/// from its inventory, or are assumed if there is none or it lists no nodes. Returns `None` if they are unknown.
pub(super) fn peek_at_nodes(deploys: &SwarmDeploys) -> Option<Arc<Cluster>> {
    let (first, _) = deploys.all.first()?;
    if let Some(path) = &first.swarm.nodes {
        // An inventory in a pipe can be read only once, and the plan still needs it.
        if !path.is_file() {
            return None;
        }
        let deploy = StackDeploy::of_nodes(Some(path.clone()), None);
        let cluster = deploy.read().ok()?.cluster?;
        if !cluster.nodes.is_empty() {
            return Some(cluster);
        }
    }

    let (assumed, _) = with_assumed_nodes(Cluster::default(), deploys);
    Some(Arc::new(assumed))
}

/// Judges the deploys, and describes those that Docker rejects. `inspect` gets each of the others.
///
/// # Errors
///
/// If a file cannot be read.
pub(super) fn judge(
    deploys: SwarmDeploys,
    cluster: Cluster,
    source: &NodeSource,
    args: &StackArgs,
    inspect: impl FnMut(&JudgedStack),
) -> Result<(PlannedSwarm, Vec<Rejection>), Error> {
    let options = PlanningOptions {
        nodes_are_assumed: source.assumed().is_some(),
        show_secrets: args.show_secrets,
    };
    let mut planned = PlannedSwarm::new(deploys, cluster, options, inspect)?;

    let rejected = std::mem::take(&mut planned.rejected).into_iter();
    Ok((planned, rejected.map(|it| refusal::rejection(it, args)).collect()))
}

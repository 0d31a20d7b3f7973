//! Reads the nodes of one swarm, and judges its deploys on them.

use std::sync::Arc;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::plan::{self, WhatIf};
use swarm_plan_lint::analysis::simulation;
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_project::deploy::judged_swarm::SwarmDeploys;
use swarm_plan_project::deploy::{StackDeploy, Workspace, lookups};
use swarm_plan_project::repository::discovery::SkippedInventory;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::error::{Error, path_for_display};
use crate::cli::plan::arguments::Arguments;
use crate::cli::plan::named_nodes::{UnavailableNodes, check_policy};
use crate::cli::project::OpenProjects;
use crate::cli::swarm::{self, NodeSource};
use crate::cli::terminal;
use crate::output::{PlanFormat, Rejection};
use crate::review::planned::PlannedSwarm;
use crate::review::planned::{chosen_labels, telling_file};

/// A swarm that is ready for its plan.
pub(super) struct PreparedSwarm {
    /// The labels of its chosen stacks.
    pub labels: Vec<String>,
    /// The stack file, if the swarm has one stack and another stack has the same name.
    pub file: Option<String>,
    /// The name of its only stack, or the number of several.
    pub title: String,
    pub planned: PlannedSwarm,
    pub rejections: Vec<Rejection>,
    pub source: NodeSource,
    pub what_if: WhatIf,
    /// The path of the inventory, as reports show it.
    pub inventory: Option<String>,
    /// The path of an inventory that was skipped because its nodes are only assumed.
    pub draft_inventory: Option<String>,
    /// The swarm that suggested commands reach.
    pub selection: Arc<SwarmSelection>,
}

/// Gets one swarm ready for `plan`: reads or assumes its nodes, adds those of `--add`, and runs the rules on its
/// `deploys`. `failures` are the nodes that options such as `--drain` name, which the simulation later takes away.
pub(super) fn prepare(
    mut deploys: SwarmDeploys,
    failures: &UnavailableNodes,
    args: &Arguments,
    global: &GlobalArgs,
    projects: &mut OpenProjects,
) -> Result<PreparedSwarm, Error> {
    let _phase = Phase::start("judging");
    let (labels, file) = (chosen_labels(&deploys), telling_file(&deploys));
    let draft_inventory = deploys.chosen().find_map(draft_inventory);
    let inventory = deploys.chosen().find_map(|it| it.swarm.nodes.as_deref()).map(path_for_display);
    // Suggested commands reach the swarm that the options name, or else the one that the deploy scripts agree on.
    let scripted =
        SwarmSelection::common(deploys.chosen().filter_map(StackDeploy::swarm_selection));
    let selection = args.live.selection().or(scripted).unwrap_or_default();

    let (mut cluster, source) =
        swarm::nodes(&mut deploys, &args.stack, &args.live, projects, global)?;
    enable_lookups(&mut deploys, &cluster, args, global)?;

    for text in &args.add {
        plan::add_nodes(&mut cluster, text).map_err(|it| Error::usage(format!("--add {it}")))?;
        if let Some(label) =
            text.split(',').find(|it| it.trim().trim_start_matches("node.") == "role=manager")
        {
            terminal::complain(&format!(
                "`{label}` adds a worker with that label; to add a manager, write `--add {}`",
                text.replace(label, "manager")
            ));
        }
    }
    if cluster.nodes.is_empty() {
        terminal::complain("the inventory has no nodes");
    }

    let what_if = failures.resolve(&cluster, &source)?;
    // The settings can require surviving certain failures. Validate that requirement against the nodes, unless they are
    // made up, and so cannot show a mistake in it.
    if source.assumed().is_none() {
        for deploy in deploys.chosen() {
            check_policy(deploy.options.levels.policy(), &cluster)?;
        }
    }

    // A stack that only lacks an external secret, config or network can still be planned, so a report shows its plan
    // together with the error. It counts as rejected instead in JSON, where scripts rely on every stack that cannot be
    // deployed being left out, and for `--maintenance`, which plans for the swarm after a successful deploy.
    deploys.accepts_missing_objects = args.format != PlanFormat::Json && !args.maintenance;
    let (planned, rejections) = swarm::judge(deploys, cluster, &source, &args.stack, |_| {})?;
    let title = simulation::title(planned.names().into_iter());
    Ok(PreparedSwarm {
        labels,
        file,
        title,
        planned,
        rejections,
        source,
        what_if,
        inventory,
        draft_inventory,
        selection,
    })
}

fn draft_inventory(deploy: &StackDeploy) -> Option<String> {
    match &deploy.swarm.skipped_nodes {
        Some(SkippedInventory::Assumed(path)) => Some(path_for_display(path)),
        _ => None,
    }
}

/// Lets the deploys that the user has chosen look up their images: in the registries if `--images` or the settings ask
/// for it, and with `--live` through the swarm's manager, unless lookups are turned off.
fn enable_lookups(
    deploys: &mut SwarmDeploys,
    cluster: &Cluster,
    args: &Arguments,
    global: &GlobalArgs,
) -> Result<(), Error> {
    let manager = match cluster.running.as_deref() {
        Some(running) if args.live.live => Some((args.live.engine.target()?, running.clone())),
        _ => None,
    };

    // `lookups::enable` takes a slice, so it works on copies, which then replace the originals.
    let mut chosen: Vec<_> = deploys.chosen().cloned().collect();
    let files = Workspace::disk().files;
    lookups::enable(&mut chosen, &files, args.deploy.images, manager, global.quiet);

    let originals = deploys.all.iter_mut().filter(|(_, is_chosen)| *is_chosen);
    for ((original, _), enabled) in originals.zip(chosen) {
        *original = enabled;
    }
    Ok(())
}

//! The stacks of one swarm on its nodes, for `plan` and `ports`.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::cli::args::{Global, Stack};
use crate::cli::error::{Error, shown};
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Live;
use crate::cli::terminal::Terminal;
use crate::cli::{live, refusal, terminal};
use crate::cluster::Cluster;
use crate::deploy::{StackDeploy, Workspace, neighbors};
use crate::output::escaped;
use crate::output::few;
use crate::output::views::together::{Rejected, Together};
use crate::value::shared_paths::SharedPaths;

/// The nodes of a swarm.
pub(super) struct Nodes {
    pub cluster: Cluster,
    /// The inventory; `None` for the running swarm.
    pub path: Option<PathBuf>,
    /// The directories that all nodes mount.
    pub shared_paths: SharedPaths,
}

/// Reads the running swarm if `--live` asks for it, and otherwise the one inventory of the deploys.
///
/// # Errors
///
/// If there is no inventory, if there are several, or if it cannot be used.
pub(super) fn nodes(
    deploys: &[StackDeploy],
    args: &Stack,
    live: &Live,
    projects: &mut Projects,
    global: &Global,
) -> Result<Nodes, Error> {
    let live = live::wanted(live, global)?;
    let path = if live.is_some() { None } else { Some(inventory(deploys, args, projects)?) };
    // The running swarm does not know the shared paths.
    let nodes = path.clone().or_else(|| inventory(deploys, args, projects).ok());
    let inputs = StackDeploy { nodes, live, ..StackDeploy::default() }.read()?;
    let is_usable = refusal::check_inventory(&inputs);
    let cluster = inputs.cluster.filter(|_| is_usable).ok_or(Error::Told)?;
    Ok(Nodes { cluster, path, shared_paths: inputs.deploy.shared_paths })
}

fn inventory(
    deploys: &[StackDeploy],
    args: &Stack,
    projects: &mut Projects,
) -> Result<PathBuf, Error> {
    let all: BTreeSet<&PathBuf> = deploys.iter().filter_map(|it| it.nodes.as_ref()).collect();
    if all.len() > 1 {
        let names: Vec<_> = all.iter().map(|it| shown(it)).collect();
        return Err(Error::usage(format!(
            "the stacks belong to different swarms ({}); pass the directory of one, or `-n FILE`",
            few(&names)
        )));
    }
    let found = match all.first().copied().or(args.nodes.as_ref()) {
        Some(path) => Some(path.clone()),
        None if deploys.is_empty() => projects.nodes(&projects.here.clone())?,
        None => None,
    };
    found.ok_or_else(|| {
        Error::usage(if Path::new("nodes.yml").is_file() {
            "nodes.yml does not describe your swarm yet: replace its example nodes with yours, or add \
             `-n FILE` or `--live`"
        } else {
            "no `nodes.yml` contains your nodes: write it with `swarm-plan nodes export -o nodes.yml` \
             or `swarm-plan init`, or add `-n FILE` or `--live`"
        })
    })
}

/// Prepares the deploys in their order. Reports what Docker refuses, and returns whether it
/// accepts everything.
///
/// # Errors
///
/// If a file cannot be read.
pub(super) fn prepare(
    mut deploys: Vec<StackDeploy>,
    cluster: &Cluster,
    args: &Stack,
    projects: &mut Projects,
) -> Result<(Together, bool), Error> {
    neighbors::sort_by_deploy_order(&mut deploys);
    let mut others = projects.others(&deploys, args.nodes.as_ref());
    let inventory = deploys.iter().find_map(|it| it.nodes.clone());
    others.retain(|it| it.nodes == inventory);
    for deploy in deploys.iter_mut().chain(&mut others) {
        // Give all deploys the same inventory path, so that they count as neighbors.
        deploy.nodes = Some(PathBuf::new());
    }
    neighbors::introduce(&mut deploys, &others, &Workspace::disk());
    let mut together = Together::judge(deploys, cluster, args.show_secrets)?;
    let rejected = std::mem::take(&mut together.rejected);
    let conflicts = together.port_conflicts();
    let is_accepted = rejected.is_empty() && conflicts.is_empty();
    for (port, holder, refused) in conflicts {
        terminal::complain(&format!(
            "Swarm refuses {refused}: {holder} already publishes port {port}"
        ));
    }
    for Rejected { inputs, refused } in rejected {
        refusal::report(&inputs, refused, args);
    }
    Ok((together, is_accepted))
}

/// Runs a command for each swarm, with an empty line between the reports. Returns the worst outcome.
pub(super) fn for_each(
    swarms: Vec<Vec<StackDeploy>>,
    terminal: &mut Terminal,
    mut run: impl FnMut(Vec<StackDeploy>, &mut Terminal) -> Result<Outcome, Error>,
) -> Result<Outcome, Error> {
    let (mut outcome, is_one) = (Outcome::Clean, swarms.len() == 1);
    for (index, deploys) in swarms.into_iter().enumerate() {
        if !is_one {
            let names: Vec<_> = deploys.iter().map(StackDeploy::stack_name).collect();
            let gap = if index == 0 { "" } else { "\n" };
            writeln!(terminal.text(), "{gap}The swarm of {}:\n", escaped(&few(&names)))?;
        }
        if run(deploys, terminal)? != Outcome::Clean {
            outcome = Outcome::Findings;
        }
    }
    Ok(outcome)
}

/// The name of one stack, or the number of several.
pub(super) fn title(together: &Together) -> String {
    match together.names().as_slice() {
        [only] => (*only).to_owned(),
        several => format!("{} stacks", several.len()),
    }
}

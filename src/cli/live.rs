//! Reads the running swarm for `--live`.

use std::sync::Arc;

use swarm_plan_core::cluster::snapshot::Snapshot;
use swarm_plan_core::cluster::{Cluster, Kind, Problem};
use swarm_plan_core::source::SourceId;
use swarm_plan_lint::behavior::traefik::polling::RunningProxies;
use swarm_plan_lint::masking::mask::stream;
use swarm_plan_project::deploy::{LiveSwarm, ParsedNodes};
use swarm_plan_project::remote::engine;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::swarm_args::{EngineArgs, LiveArgs};
use crate::cli::terminal;

/// The running swarm, if `--live` asks for it.
pub(super) fn wanted(
    live: &LiveArgs,
    global: &GlobalArgs,
) -> Result<Option<Arc<LiveSwarm>>, Error> {
    asked_for(live.live, &live.engine, global)
}

/// Reads the running swarm if the user has passed `--live`. Otherwise, refuses the options that choose a swarm,
/// because they would have no effect.
pub(super) fn asked_for(
    live: bool,
    engine: &EngineArgs,
    global: &GlobalArgs,
) -> Result<Option<Arc<LiveSwarm>>, Error> {
    if live {
        let mut snapshot = snapshot(engine, global)?;
        // Findings quote the errors of tasks, which can contain a secret.
        if !stream::shows_secrets() {
            snapshot.mask_task_errors(None);
        }
        let swarm =
            LiveSwarm::as_inventory(parse(&snapshot)?, &snapshot.source, engine.selection());
        return Ok(Some(Arc::new(swarm.with_proxies(RunningProxies::of_snapshot(&snapshot)))));
    }

    if engine.host.is_some() || engine.context.is_some() {
        return Err(Error::usage("`--host` and `--context` need `--live`"));
    }
    Ok(None)
}

/// Reads the state of the swarm from a manager. If access to a list such as `/secrets` is denied, the snapshot lacks
/// that list, and a warning says so unless `--quiet` is given.
pub(super) fn snapshot(args: &EngineArgs, global: &GlobalArgs) -> Result<Snapshot, Error> {
    let target = args.target()?;
    let found = engine::read(&target)?;
    if global.quiet {
        return Ok(found.snapshot);
    }

    for it in &found.unknown {
        let list = it.list;
        let status = it.status;
        terminal::complain(&format!(
            "cannot read the {list}: {target} forbids GET /{list} (status {status})"
        ));
    }
    Ok(found.snapshot)
}

/// Converts a snapshot to a cluster. Fails if the snapshot lacks the nodes.
pub(super) fn cluster(snapshot: &Snapshot) -> Result<Cluster, Error> {
    Ok(Arc::unwrap_or_clone(parse(snapshot)?.cluster))
}

fn parse(snapshot: &Snapshot) -> Result<ParsedNodes, Error> {
    if snapshot.nodes.is_none() {
        return Err(engine::Error::forbids("/nodes", &snapshot.source).into());
    }

    let text = serde_json::to_string(snapshot).map_err(std::io::Error::from)?;
    let nodes = ParsedNodes::read(SourceId::default(), &text);

    // Duplicate nodes are not an error: Swarm keeps the old entry of a node that joined again.
    let is_broken = |it: &&Problem| matches!(it.kind, Kind::Syntax | Kind::BadSpec);
    match nodes.problems.iter().find(is_broken) {
        Some(it) => Err(Error::usage(format!("cannot use {}: {}", snapshot.source, it.message()))),
        None => Ok(nodes),
    }
}

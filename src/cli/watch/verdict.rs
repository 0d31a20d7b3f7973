//! Verifies the result of a watched deploy, and collects the evidence and the notes that explain it.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::cluster::running::RunningService;
use swarm_plan_core::cluster::{Cluster, NodeStatus, TaskState};
use swarm_plan_core::swarm::lifetime::calls;
use swarm_plan_core::watch::State;
use swarm_plan_lint::analysis::pending_tasks;
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::advice::{SuggestedAction, Workload};
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::remote::engine;
use swarm_plan_project::repository::phase::Phase;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::live;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::watch::deploy::WatchedDeploy;
use crate::cli::watch::files::{DeclaredState, StackFileMatch, secret_contents};
use crate::cli::watch::follow::ManagerSession;
use crate::cli::watch::scope::{WatchScope, owners};
use crate::output::{NodeRefusal, WatchDetails, WatchEnd, WatchNote, node_refusals};

/// A program that exits with 0 after more milliseconds than this may be a server.
const LONG_LIFE: u64 = 10 * 60_000;

/// Compares what runs after a watched deploy with the files of the `stacks`, if those are known. The services that are
/// `left_out` do not count. The result replaces an `end` of `Converged`. After a rollback, only an exact match replaces
/// `end`, and then a note is returned.
///
/// Fails if the swarm or a file cannot be read.
pub(super) fn verify(
    end: &mut WatchEnd,
    stacks: &[StackDeploy],
    left_out: &BTreeSet<&str>,
    deploy: &WatchedDeploy,
) -> Result<Option<WatchNote>, Error> {
    // Unless every service has converged or rolled back, the failure or the timeout remains the result.
    let rolled_back = rolled_back(end);
    if *end != WatchEnd::Converged && rolled_back.is_empty() {
        return Ok(None);
    }

    let Some(mut found) = compare(stacks, deploy)? else { return Ok(None) };
    found.differences.retain(|name, _| !left_out.contains(name.as_str()));
    let is_same = found.differences.is_empty();
    let as_declared = WatchEnd::AsDeclared { with_networks: found.sees_networks };

    if rolled_back.is_empty() {
        *end = if is_same { as_declared } else { WatchEnd::Differs(found.differences) };
    } else if is_same && found.is_exact {
        // The files describe the version that Swarm went back to, as after a revert. That only turns the failure into a
        // success if the match is exact: every task runs, and no unknown value could hide a difference.
        *end = as_declared;
        return Ok(Some(WatchNote::RolledBack(rolled_back)));
    }
    Ok(None)
}

/// Returns the services whose update was rolled back, if all others have converged.
fn rolled_back(end: &WatchEnd) -> Vec<String> {
    let WatchEnd::Failed(all) = end else { return Vec::new() };
    let others = all.iter().filter(|it| it.state != State::Converged);
    let names = others.map(|it| (it.state == State::RolledBack).then(|| it.service.clone()));
    names.collect::<Option<_>>().unwrap_or_default()
}

/// Compares the running services with the files of all `stacks`. Returns `None` if those of any stack are unknown or
/// invalid.
fn compare(
    stacks: &[StackDeploy],
    deploy: &WatchedDeploy,
) -> Result<Option<StackFileMatch>, Error> {
    let _phase = Phase::start("comparing");
    if stacks.is_empty() || stacks.iter().any(|it| it.source.files.is_empty()) {
        return Ok(None);
    }

    let quiet = GlobalArgs { quiet: true, ..deploy.global.clone() };
    let mut all =
        StackFileMatch { differences: BTreeMap::new(), is_exact: true, sees_networks: true };
    for stack in stacks {
        let declared = DeclaredState::read(stack, &deploy.engine, &quiet)?;
        let Some(found) = declared.and_then(|it| it.compare()) else { return Ok(None) };

        all.differences.extend(found.differences);
        all.sees_networks &= found.sees_networks;
        all.is_exact &= found.is_exact;
    }
    Ok(Some(all))
}

/// Adds what the final report of `watch` needs to `watched`, such as the last state of the swarm, the logs of failed
/// tasks if `--logs` asks for them, and why tasks are pending.
pub(super) fn add_details(
    watched: &mut WatchDetails,
    end: &WatchEnd,
    stacks: &[StackDeploy],
    deploy: &WatchedDeploy,
    manager: &mut ManagerSession,
) {
    let _phase = Phase::start("collecting the evidence");
    let has_failed = !end.unconverged().is_empty();
    watched.state = manager.last_state(has_failed);

    if !end.is_good()
        && let Some(count) = deploy.args.logs
    {
        // A program can print its secrets, so their contents are needed to mask its log.
        let secrets: Vec<String> = stacks.iter().flat_map(secret_contents).collect();
        watched.logs = manager.logs(end, watched, &secrets, count.into());
    }

    watched.refusals = refusals(end, &deploy.engine);
    watched.file_options = deploy.file_options();
    watched.shared_paths = StackDeploy::read_shared_paths(stacks);
}

/// Returns why each node refuses the pending tasks, by service. A swarm that cannot be read gives no
/// reasons.
fn refusals(end: &WatchEnd, engine: &EngineArgs) -> BTreeMap<String, Vec<NodeRefusal>> {
    let pending = end.unconverged().into_iter().filter(|it| it.state == State::Pending);
    let names: Vec<&str> = pending.map(|it| it.service.as_str()).collect();
    if names.is_empty() {
        return BTreeMap::new();
    }

    let Some(cluster) = read_cluster(engine) else { return BTreeMap::new() };
    pending_tasks::explain(&cluster, &names, node_refusals)
}

fn read_cluster(engine: &EngineArgs) -> Option<Cluster> {
    let target = engine.target().ok()?;
    live::cluster(&engine::read(&target).ok()?.snapshot).ok()
}

/// Returns the notes that `watch` adds to its verdict, such as a task that has moved away from its local volume, or a
/// node that went down.
///
/// `end` says how the watch ended, and `watched` has the swarm's state then. `scope` tells the services that the
/// command deploys from those that it does not (`foreign`), and from those that it may (`unattributed`).
pub(super) fn remarks(
    end: &WatchEnd,
    scope: &WatchScope,
    manager: &ManagerSession,
    watched: &WatchDetails,
) -> Vec<WatchNote> {
    let mut notes = Vec::new();
    if end.is_good() {
        // A task that starts with an empty volume can converge, so the success alone would hide that its data stayed
        // behind.
        notes.extend(manager.moves(&watched.state));
    }

    // A task that exits with 0 counts as done. After a long life, though, it may be a server that has stopped.
    for (name, details) in &watched.details {
        if let Some(life) = details.completed_after
            && life > LONG_LIFE
        {
            notes.push(WatchNote::Ended(name.clone(), life));
        }
    }

    // Swarm may stop trying to place a task that was pending when its service was deployed again.
    for (name, details) in watched.details.iter().filter(|(_, it)| it.may_be_forgotten) {
        let workload = Workload::of_spec(&details.spec, &watched.shared_paths);
        let restart = SuggestedAction::Restart(workload).sentence_with_caveats(format!(
            "run `{}`",
            SuggestedCommand::restart_service(&watched.swarm, name)
        ));
        notes.push(WatchNote::Forgotten { service: name.clone(), restart });
    }

    notes.extend(paused_nodes(watched));
    notes.extend(dead_nodes(end, watched));
    if !manager.lost_managers().is_empty() {
        notes.push(WatchNote::LostManagers(manager.lost_managers().to_vec()));
    }

    notes.extend(owners(&scope.foreign).map(WatchNote::Foreign));
    if !end.unconverged().is_empty() {
        // These services are followed too, so the failure may come from someone else's deploy.
        notes.extend(owners(&scope.unattributed).map(WatchNote::Unattributed));
    }
    notes
}

/// Returns a note for each paused node that keeps an old task, which Swarm's update status does not show.
fn paused_nodes(watched: &WatchDetails) -> Vec<WatchNote> {
    let mut services_by_node: BTreeMap<String, Vec<String>> = BTreeMap::new();
    for (service, details) in &watched.details {
        for node in &details.skipped_nodes {
            services_by_node.entry(node.clone()).or_default().push(service.clone());
        }
    }

    let activate = SuggestedCommand::docker(&watched.swarm, "node update --availability active");
    let note =
        |(node, services)| WatchNote::PausedNode { node, services, activate: activate.clone() };
    services_by_node.into_iter().map(note).collect()
}

/// Returns a note for each node whose failure may explain why a service has not converged.
///
/// Such a node is down, and has an orphaned task of that service, or of one that it calls and that is down too. For
/// example, `web` keeps crashing because the node of `db` has died.
fn dead_nodes(end: &WatchEnd, watched: &WatchDetails) -> Vec<WatchNote> {
    let services = &watched.state.running.services;
    let unconverged: Vec<_> =
        end.unconverged().iter().filter_map(|it| services.get(&it.service)).collect();
    let is_involved = |service: &RunningService| {
        unconverged.iter().any(|it| {
            it.spec.name == service.spec.name
                || (calls(&it.spec, &service.spec) && service.is_down())
        })
    };
    // The reasons for a pending task already name the nodes that are down.
    let involved: Vec<_> = services
        .values()
        .filter(|it| !watched.refusals.contains_key(&it.spec.name) && is_involved(it))
        .collect();

    let mut notes = Vec::new();
    for node in watched.state.cluster.nodes.iter().filter(|it| it.state.value == NodeStatus::Down) {
        let affected = involved.iter().filter(|service| {
            let mut tasks = service.tasks.iter().flat_map(|it| &it.all);
            tasks.any(|it| it.node == node.id.value && it.state == TaskState::Orphaned)
        });
        let services: Vec<_> = affected.map(|it| it.spec.name.clone()).collect();
        if !services.is_empty() {
            notes.push(WatchNote::DeadNode { node: node.name.value.clone(), services });
        }
    }
    notes
}

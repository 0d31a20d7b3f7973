//! Decides whether going back to its previous spec would repair a service.

use std::collections::BTreeSet;

use crate::cluster::Cluster;
use crate::cluster::running::shortfall::constraints;
use crate::cluster::running::{Running, RunningService, VersionState};
use crate::plan::left_behind;
use crate::plan::moved::{allowed_nodes, is_return, names_node};
use crate::stack::Object;
use crate::swarm::spec::{Mode, ServiceSpec};
use crate::value::shared_paths::SharedPaths;

/// The reason why a rollback would not repair a service.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RollbackObstacle {
    /// The previous spec has the same tasks, as after a repeated deploy.
    SameVersion,
    PreviousFailed,
    /// The last update was itself the way back.
    IsUndo,
    /// The previous spec needs an object that has been removed.
    Missing(Object),
    /// A task could start without the data in this volume or directory.
    LeavesData(String),
}

impl RollbackObstacle {
    /// Returns the first obstacle for a service of `swarm`. `cluster` has no nodes if they are unknown.
    pub fn find(service: &RunningService, swarm: &Running, cluster: &Cluster) -> Option<Self> {
        let Some(previous) =
            service.previous.as_ref().filter(|it| !has_same_tasks(it, &service.spec))
        else {
            return Some(Self::SameVersion);
        };

        let versions = service.versions();
        if versions.state(&previous.task_template) == VersionState::Failed {
            return Some(Self::PreviousFailed);
        }
        if versions.is_undo() {
            return Some(Self::IsUndo);
        }
        if let Some(object) = missing_object(previous, swarm) {
            return Some(Self::Missing(object));
        }

        let storage = dropped_storage(service, previous)
            .or_else(|| storage_on_other_node(service, previous, cluster));
        storage.map(Self::LeavesData)
    }
}

fn has_same_tasks(one: &ServiceSpec, other: &ServiceSpec) -> bool {
    one.task_template == other.task_template
        && one.mode == other.mode
        && one.endpoint_spec == other.endpoint_spec
}

/// Returns the kind of an object that a spec needs and the swarm lacks. Docker protects only those of the current spec.
fn missing_object(spec: &ServiceSpec, swarm: &Running) -> Option<Object> {
    let container = &spec.task_template.container_spec;
    let has_secret =
        |id: &str| swarm.unseen.secrets || swarm.secrets.values().any(|it| it.id == id);
    let has_config =
        |id: &str| swarm.unseen.configs || swarm.configs.values().any(|it| it.id == id);
    let has_network = |name: &str| swarm.unseen.networks || swarm.networks.contains_key(name);

    if !container.secrets.iter().all(|it| has_secret(&it.id)) {
        return Some(Object::Secret);
    }
    if !container.configs.iter().all(|it| has_config(&it.id)) {
        return Some(Object::Config);
    }

    // The list of networks lacks `host`, which only the services that use it show.
    let in_use = || swarm.services.values().flat_map(|it| &it.spec.task_template.networks);
    let mut unlisted = spec.task_template.networks.iter().filter(|it| !has_network(&it.target));
    unlisted
        .any(|network| in_use().all(|it| it.target != network.target))
        .then_some(Object::Network)
}

/// Returns a volume or a directory that may have the data, and that the previous spec does not mount.
fn dropped_storage(service: &RunningService, previous: &ServiceSpec) -> Option<String> {
    let versions = service.versions();
    let kept = storage(previous);
    let dropped = storage(&service.spec).into_iter().find(|it| !kept.contains(it))?;

    // It is empty if the tasks show that only the failed version has used it.
    let tasks = service.tasks.iter().flat_map(|it| &it.all);
    let mut served = tasks.filter(|it| it.serves() || it.was_stopped()).peekable();
    let is_empty = served.peek().is_some()
        && served
            .all(|it| !storage(&service.made_from(versions.version_of(it))).contains(&dropped));
    (!is_empty).then_some(dropped)
}

/// Returns a local volume or directory, unless the tasks of the previous spec can only start where their data is.
fn storage_on_other_node(
    service: &RunningService,
    previous: &ServiceSpec,
    cluster: &Cluster,
) -> Option<String> {
    let Mode::Replicated(mode) = &previous.mode else { return None };
    let local = storage(previous).into_iter().next()?;

    let versions = service.versions();
    let serving = versions.tasks_of(&previous.task_template).into_iter().filter(|it| it.serves());
    if serving.count() as u64 >= mode.replicas.unwrap_or(1) {
        // The rollback keeps these tasks, and starts none.
        return None;
    }

    let allowed = allowed_nodes(previous, cluster);
    let homes: BTreeSet<&str> = versions.nodes_of(&previous.task_template);
    let stays_home = !allowed.is_empty() && allowed.is_subset(&homes);
    let is_safe = if constraints(previous) == constraints(&service.spec) {
        stays_home || homes.is_empty() && allowed.len() == 1 || names_node(previous)
    } else {
        // The update may have brought the service back from a node with an empty volume.
        let mut targets = allowed_nodes(&service.spec, cluster).into_iter();
        stays_home && !targets.any(|it| is_return(service, &service.spec, it, cluster))
    };
    (!is_safe).then_some(local)
}

fn storage(spec: &ServiceSpec) -> Vec<String> {
    left_behind(spec, &SharedPaths::NONE)
}

//! Finds the version to which a failed release should return, and the commands that can restore it.

use std::collections::BTreeSet;

use crate::cluster::running::shortfall::constraints;
use crate::cluster::running::versions::{is_same_version, sorted_mounts};
use crate::cluster::running::{DeployedState, RunningService, VersionState};
use crate::cluster::{Cluster, Node};
use crate::plan::diff::changed_keys;
use crate::plan::moved::{allowed_nodes, is_return, names_node};
use crate::stack::Object;
use crate::swarm::spec::{Mode, Platform, ServiceSpec, TaskSpec};

/// The reason why a service has no version to return to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UndoObstacle {
    /// No release has caused the failure, or Swarm remembers no version before it.
    NoOtherVersion,
    PreviousFailed,
    /// The last update was itself the way back.
    IsUndo,
    /// The version needs an object that has been removed.
    Missing(Object),
}

/// A command that restores an earlier version.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UndoMethod {
    /// `docker service update --image`, which is safe to run twice.
    SetImage,
    /// `docker service rollback`. It swaps two specs, so a second run restores the failed one.
    RollBack,
}

/// The last version of a service that served, or else its previous one.
#[derive(Clone, Debug)]
pub struct UndoTarget<'a> {
    pub service: &'a RunningService,
    pub spec: ServiceSpec,
    /// Whether `spec` is the previous spec of the service.
    pub is_previous: bool,
    /// Whether Swarm remembers a task that served with it.
    pub has_served: bool,
}

impl<'a> UndoTarget<'a> {
    /// Returns the version to which a failing service of `swarm` should return. `cluster` has no nodes if they are
    /// unknown.
    ///
    /// # Errors
    ///
    /// If there is no such version, or if returning to it would not help or is impossible.
    pub fn find(
        service: &'a RunningService,
        swarm: &DeployedState,
        cluster: &Cluster,
    ) -> Result<Self, UndoObstacle> {
        let versions = service.versions();
        let target = Self::choose(service, cluster).ok_or(UndoObstacle::NoOtherVersion)?;

        match versions.state(&target.spec.task_template) {
            VersionState::Failed => return Err(UndoObstacle::PreviousFailed),
            // Tasks that still serve prove that the version works, whatever the last update was.
            VersionState::Serves => {}
            // The last update already went back to an earlier version. Undoing it would restore the abandoned one.
            _ if versions.is_undo() => return Err(UndoObstacle::IsUndo),
            _ => {}
        }
        match missing_object(&target.spec, swarm) {
            Some(object) => Err(UndoObstacle::Missing(object)),
            None => Ok(target),
        }
    }

    /// Chooses the version to return to: the last one that served, or else the previous spec.
    ///
    /// The two differ after two failed releases in a row. Swarm keeps only one previous spec, so
    /// `docker service rollback` would restore the first failure. The working version is then rebuilt from the template
    /// of its tasks, and the rest of the current spec.
    ///
    /// In the result, `is_previous` says that a rollback restores the spec, and `has_served` that tasks prove it to
    /// work. Returns `None` if there is neither a working version nor a previous spec that differs.
    fn choose(service: &'a RunningService, cluster: &Cluster) -> Option<Self> {
        // Returning to a spec with the same tasks would repair nothing.
        let previous = service.previous.as_ref().filter(|it| !has_same_tasks(it, &service.spec));
        let to_previous = |spec: &ServiceSpec, has_served| Self {
            service,
            spec: spec.clone(),
            is_previous: true,
            has_served,
        };

        // If no task shows a working version that a release has replaced, only the previous spec is left.
        let Some(working_version) = replaced_version(service) else {
            let previous = previous?;
            let serves = service.versions().state(&previous.task_template) == VersionState::Serves;
            return Some(to_previous(previous, serves));
        };

        let mut spec =
            ServiceSpec { task_template: working_version.clone(), ..service.spec.clone() };
        let working_nodes = service.versions().nodes_of(working_version);
        // A task survives new constraints that its node meets, so its template can have older ones than the last
        // working spec had. It is therefore enough if `other` allows all nodes on which the working version ran.
        let is_placed_alike = |other: &ServiceSpec| {
            constraints(other) == constraints(&spec)
                || working_nodes.is_subset(&allowed_nodes(other, cluster))
        };

        // Prefer the previous spec if it is that version, because a rollback can restore it.
        if let Some(previous) = previous
            && is_same_version(&previous.task_template, working_version)
            && is_placed_alike(previous)
        {
            return Some(to_previous(previous, true));
        }
        // Otherwise, return the rebuilt spec. If the current placement suits the working version too, keep it, so that
        // the undo changes less.
        if is_placed_alike(&service.spec) {
            spec.task_template.placement.clone_from(&service.spec.task_template.placement);
            // Docker derives the platforms from the image, so they must be those of the working version.
            if let Some(placement) = &mut spec.task_template.placement {
                placement.platforms = platforms(working_version).to_vec();
            }
        }
        Some(Self { service, spec, is_previous: false, has_served: true })
    }

    /// Returns its image, if that differs from the current one.
    pub fn other_image(&self) -> Option<&str> {
        let image = &self.spec.task_template.container_spec.image;
        (*image != self.service.spec.task_template.container_spec.image).then_some(image.as_str())
    }

    /// Returns the keys of the stack file, besides the image, in which it differs from the current version.
    pub fn other_keys(&self) -> Vec<String> {
        changed_keys(&self.service.spec, &self.spec)
    }

    /// Returns the commands that can restore this version, the safest first. Setting the image is safe to run twice,
    /// whereas a second rollback restores the failed release.
    pub fn methods(&self, cluster: &Cluster) -> Vec<UndoMethod> {
        let mut methods = Vec::new();
        let differs_only_in_image = self.other_image().is_some() && self.other_keys().is_empty();
        // Setting the image without resolving it keeps the failed release's platform filter, which may admit the wrong
        // nodes.
        if differs_only_in_image && !self.needs_other_platforms(cluster) {
            methods.push(UndoMethod::SetImage);
        }
        if self.is_previous {
            methods.push(UndoMethod::RollBack);
        }

        // Only a rollback restores the credentials for the earlier registry, so it comes first if that differs.
        let [old, new] = [&self.spec, &self.service.spec].map(registry);
        if old != new {
            methods.reverse();
        }
        methods
    }

    /// Whether the platform filter of the failed release admits other nodes than its own. Setting the image keeps
    /// that filter.
    pub fn needs_other_platforms(&self, cluster: &Cluster) -> bool {
        let [old, new] = [&self.spec, &self.service.spec].map(|it| platforms(&it.task_template));
        let admits = |filter: &[Platform], node: &Node| {
            let fits =
                |it: &Platform| node.platform.iter().any(|own| it.admits(&own.os, &own.arch));
            filter.is_empty() || filter.iter().any(fits)
        };

        old != new
            && (cluster.nodes.is_empty()
                || cluster.nodes.iter().any(|node| admits(old, node) != admits(new, node)))
    }

    /// Whether the next deploy erases it, because it is the previous spec of a service that has not worked since.
    pub fn is_erased_by_deploy(&self) -> bool {
        self.is_previous
            && !is_same_version(&self.spec.task_template, &self.service.spec.task_template)
            && self.service.versions().has_never_worked()
    }

    /// Returns the number of working tasks that keep running if `method` restores this version, because they already
    /// have the resulting template.
    pub fn kept_tasks(&self, method: UndoMethod) -> usize {
        let mut restored = self.spec.task_template.clone();
        // Unlike a rollback, `docker service update --image` sorts the mounts, and keeps the current counter of
        // `--force`.
        if method == UndoMethod::SetImage {
            restored.container_spec.mounts = sorted_mounts(&restored.container_spec);
            restored.force_update = self.service.spec.task_template.force_update;
        }

        // `is_same_version` ignores the order of the mounts and that counter, but Swarm replaces a task for either.
        let is_kept = |version: &&TaskSpec| {
            is_same_version(version, &restored)
                && version.container_spec.mounts == restored.container_spec.mounts
                && version.force_update == restored.force_update
        };
        let versions = self.service.versions();
        versions.serving().map(|it| versions.version_of(it)).filter(is_kept).count()
    }

    /// Whether restoring it changes the placement constraints.
    pub fn has_other_constraints(&self) -> bool {
        constraints(&self.spec) != constraints(&self.service.spec)
    }

    /// Whether restoring this version with `method` can start a task on a node that lacks its local data. The caller
    /// checks whether it has any.
    pub fn may_change_node(&self, method: UndoMethod, cluster: &Cluster) -> bool {
        let Self { service, spec, .. } = self;
        // Only replicas are checked. A task of a global service is bound to its node.
        let Mode::Replicated(mode) = &spec.mode else { return false };
        // No task starts if all replicas keep running.
        if self.kept_tasks(method) as u64 >= mode.replicas.unwrap_or(1) {
            return false;
        }

        let allowed = allowed_nodes(spec, cluster);
        let last_nodes: BTreeSet<&str> = service.versions().nodes_of(&spec.task_template);
        let stays_in_place = if last_nodes.is_empty() {
            // Swarm remembers no task that served with this version, so only a single allowed node is safe.
            allowed.len() == 1
        } else {
            // `allowed` is empty if the nodes are unknown, which proves nothing.
            !allowed.is_empty() && allowed.is_subset(&last_nodes)
        };
        if !self.has_other_constraints() {
            // An unchanged constraint such as `node.hostname == db1` pins the task even if the nodes are unknown.
            return !stays_in_place && !names_node(spec);
        }

        // The service may have moved to a node with an empty volume, until the last update pinned it back to the node
        // with its data. Undoing that constraint could send it to the empty volume again.
        let mut allowed_now = allowed_nodes(&service.spec, cluster).into_iter();
        let is_pinned_back_to = |node: &str| {
            service.versions().served().any(|it| it.node == node)
                && is_return(service, &service.spec, node, cluster)
        };
        !stays_in_place || allowed_now.any(is_pinned_back_to)
    }
}

/// Returns the last good version, if a release is the reason why it no longer serves everywhere.
///
/// If the last deploy left the tasks as they were, the current version may have worked for months. An older task in
/// the history is then no version to return to.
fn replaced_version(service: &RunningService) -> Option<&TaskSpec> {
    let versions = service.versions();
    let good = versions.last_good()?;

    let has_new_tasks =
        service.previous.as_ref().is_some_and(|it| it.task_template != service.spec.task_template);
    let is_unfinished = service.update.is_paused() || versions.state(good) == VersionState::Serves;
    (has_new_tasks || is_unfinished).then_some(good)
}

fn platforms(version: &TaskSpec) -> &[Platform] {
    version.placement.as_ref().map_or(&[], |it| &it.platforms)
}

/// Returns the host in the name of the image, or `None` for Docker Hub.
fn registry(spec: &ServiceSpec) -> Option<&str> {
    let (first, _) = spec.task_template.container_spec.image.split_once('/')?;
    ((first.contains(['.', ':']) && first != "docker.io") || first == "localhost").then_some(first)
}

fn has_same_tasks(one: &ServiceSpec, other: &ServiceSpec) -> bool {
    one.task_template == other.task_template
        && one.mode == other.mode
        && one.endpoint_spec == other.endpoint_spec
}

/// Returns the kind of a secret, config or network that an earlier `spec` needs and the swarm lacks. Docker refuses
/// to remove those of a service's current spec, but not those of an earlier one.
fn missing_object(spec: &ServiceSpec, swarm: &DeployedState) -> Option<Object> {
    let container = &spec.task_template.container_spec;
    // If a list could not be read from the swarm, assume that it has the object.
    let has_secret =
        |id: &str| swarm.unreadable_lists.secrets || swarm.secrets.values().any(|it| it.id == id);
    let has_config =
        |id: &str| swarm.unreadable_lists.configs || swarm.configs.values().any(|it| it.id == id);
    let has_network =
        |name: &str| swarm.unreadable_lists.networks || swarm.networks.contains_key(name);

    if !container.secrets.iter().all(|it| has_secret(&it.id)) {
        return Some(Object::Secret);
    }
    if !container.configs.iter().all(|it| has_config(&it.id)) {
        return Some(Object::Config);
    }

    // The list of networks can be incomplete, so a network also counts as present if any service uses it.
    let in_use = || swarm.services.values().flat_map(|it| &it.spec.task_template.networks);
    let mut unlisted = spec.task_template.networks.iter().filter(|it| !has_network(&it.target));
    unlisted
        .any(|network| in_use().all(|it| it.target != network.target))
        .then_some(Object::Network)
}

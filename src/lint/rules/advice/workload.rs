//! What a service has to lose.

use swarm_plan_core::image::RecognizedImage;
use swarm_plan_core::plan::{host_directory, is_system_path, node_local_storage};
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::field::FieldValue;
use swarm_plan_core::stack::model::{Mount, text};
use swarm_plan_core::stack::nodes::HoldsOnNodes;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::swarm::spec::{self, Mode, ServiceSpec};
use swarm_plan_core::value::shared_paths::SharedPaths;

use crate::behavior::constraints::{constraints, pins};
use crate::behavior::mounts::{
    file_extension, find_volume_declaration, host_path, is_read_only, volume_option, volume_source,
};
use crate::behavior::services::{host_port, recognized_image};
use crate::rules::advice::ActionCost;
use crate::rules::shared::data::{DataDirectory, storage};

/// A service, as far as it decides the cost of an action.
#[derive(Clone, Debug)]
pub struct Workload {
    name: String,
    /// A volume or a directory that it writes to, and that stays on its node.
    pub(super) local_data: Option<String>,
    /// Whether it is a data store whose data is on no mount.
    has_data_in_task: bool,
    /// Whether more than one node can run it.
    pub(super) has_several_nodes: bool,
    is_global: bool,
    /// A port that it publishes only at the address of its node.
    pub(super) host_port: Option<u32>,
}

impl Workload {
    /// Describes what a service of a stack file could lose if advice moves or restarts it, such as data on its node or
    /// the address of a port in host mode.
    pub fn of(service: &Named<Service>, stack: &Stack) -> Self {
        let nodes = &stack.context.nodes;
        let mut writable_mounts = service.volumes.iter().filter(|it| !is_read_only(it, stack));
        let mut host_ports = service.ports.iter().filter(|it| host_port(it).is_some());

        Self {
            name: service.name.value.clone(),
            local_data: writable_mounts.find_map(|it| local_storage(it, stack)),
            // An image that stores data, such as a database, keeps it in the task if it has no writable mount.
            has_data_in_task: service.volumes.iter().all(|it| is_read_only(it, stack))
                && recognized_image(service).as_ref().is_some_and(RecognizedImage::is_keeper),
            has_several_nodes: nodes.has_several_nodes_for(service) != HoldsOnNodes::No,
            is_global: service.is_global(),
            host_port: host_ports.find_map(|port| match FieldValue::of(&port.published) {
                FieldValue::Known(published) => Some(published.value),
                _ => None,
            }),
        }
    }

    /// Describes what the service with this spec could lose if advice moves or restarts it. Directories in
    /// `shared_paths` are the same on all nodes, so their data moves along.
    pub fn of_spec(spec: &ServiceSpec, shared_paths: &SharedPaths) -> Self {
        let local = node_local_storage(spec, shared_paths);
        let is_local = |mount: &&spec::Mount| {
            local.iter().any(|it| it.trim_end_matches('/') == storage(mount))
        };
        let mut local_mounts = spec.task_template.container_spec.mounts.iter().filter(is_local);
        // A constraint such as `node.hostname == db1` or `node.labels.db == true` is assumed to match only one node.
        let is_pinned = constraints(spec).iter().any(pins);

        Self {
            name: spec.name.clone(),
            // Messages name a bind mount by its target, and a volume by its name. A path with an extension is taken for
            // a single file, not for a directory of data.
            local_data: local_mounts.find_map(|it| match host_directory(it) {
                Some(path) => file_extension(path).is_none().then(|| it.target.clone()),
                None => Some(it.source.clone()),
            }),
            has_data_in_task: data_in_task(spec).is_some(),
            has_several_nodes: !is_pinned,
            is_global: matches!(spec.mode, Mode::Global(_)),
            host_port: first_host_port(spec),
        }
    }

    /// Says that its tasks are known to be on several nodes, whatever its constraints suggest.
    pub(crate) fn on_several_nodes(self) -> Self {
        Self { has_several_nodes: true, ..self }
    }

    /// Says that it does not work on the nodes that it has to leave, so that no client relies on their addresses.
    pub(crate) fn without_clients(self) -> Self {
        Self { host_port: None, ..self }
    }

    pub(super) fn data_in_task(&self) -> Option<ActionCost> {
        self.has_data_in_task.then(|| ActionCost::DataInTask(self.name.clone()))
    }

    pub(super) fn data_of_unpinned(&self) -> Option<ActionCost> {
        let storage = self.local_data.clone()?;
        (self.has_several_nodes && !self.is_global).then_some(ActionCost::DataOfUnpinned(storage))
    }

    pub(super) fn data_of_replicas(&self) -> Option<ActionCost> {
        (self.has_data_in_task || (self.has_several_nodes && self.local_data.is_some()))
            .then_some(ActionCost::DataOfReplicas)
    }
}

/// Returns the cost of replacing a task of a data store whose data is on no mount.
pub(super) fn data_in_task(spec: &ServiceSpec) -> Option<ActionCost> {
    let is_unmounted = DataDirectory::of(spec).is_some_and(|it| it.mount.is_none());
    is_unmounted.then(|| ActionCost::DataInTask(spec.name.clone()))
}

/// Returns a port that a service publishes only at the address of its node.
pub(super) fn first_host_port(spec: &ServiceSpec) -> Option<u32> {
    let mut ports = spec.endpoint_spec.iter().flat_map(|it| &it.ports);
    ports.find(|it| !it.is_ingress() && it.published_port > 0).map(|it| it.published_port)
}

/// Whether the files of a mount go with its volume, unlike those on a file server or in a directory of the node.
pub(super) fn owns_files(mount: &Mount, stack: &Stack) -> bool {
    volume_option(mount, stack, "device").is_none()
}

/// Returns the volume or the directory of a mount, if each node has its own.
fn local_storage(mount: &Mount, stack: &Stack) -> Option<String> {
    if let Some(path) = host_path(mount, stack) {
        let is_data = file_extension(path).is_none()
            && !is_system_path(path)
            && !stack.context.inventory.shared_paths.contains_path(path);
        // The absolute form of a relative path is that of this machine.
        return is_data.then(|| text(mount.target.as_ref()).to_owned());
    }

    let source = volume_source(mount)?;
    let volume = find_volume_declaration(stack, source)?;
    let is_local =
        matches!(text(volume.driver.as_ref()), "" | "local") && volume.cluster_spec.is_none();
    (is_local && owns_files(mount, stack)).then(|| source.value.clone())
}

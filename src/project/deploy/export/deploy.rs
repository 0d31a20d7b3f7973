//! Writes the `deploy` section of a service.
//!
//! Swarm replaces all tasks if a section of their template appears or disappears, even an empty one.
//! Such sections are therefore kept, and only their default values are left out.

use swarm_plan_core::secret::Context;
use swarm_plan_core::swarm::convert::IMAGE_LABEL;
use swarm_plan_core::swarm::spec::{
    GenericResource, Mode, Placement, Resources, RestartPolicy, UpdateConfig,
};
use swarm_plan_core::value::keyword::{ServiceMode, UpdateOrder};
use swarm_plan_core::yaml::emit::Item;

use crate::deploy::export::objects;
use crate::deploy::export::service::ServiceWriter;
use crate::deploy::export::value::{self, SparseMapping, literal, number};

impl ServiceWriter<'_, '_> {
    /// Converts the spec of a running service to its `deploy` section, without the values that are Docker's defaults:
    /// `mode: replicated`, `replicas: 1` and `endpoint_mode: vip`.
    pub(super) fn deploy(&mut self) -> Item {
        let spec = self.spec;
        let task = &self.spec.task_template;
        let replicas = match &spec.mode {
            Mode::Replicated(mode) => mode.replicas,
            // A stack file has only `replicas`, from which Docker sets both numbers.
            Mode::ReplicatedJob(job) => job.total_completions.or(job.max_concurrent),
            Mode::Global(_) | Mode::GlobalJob(_) => None,
        };

        let mut deploy = SparseMapping::default();
        deploy.text("mode", spec.mode.kind().as_str(), ServiceMode::Replicated.as_str());
        deploy.optional("replicas", replicas.filter(|count| *count != 1).map(number));
        deploy.text(
            "endpoint_mode",
            spec.endpoint_spec.as_ref().map_or("", |endpoint| &endpoint.mode),
            "vip",
        );

        // A deploy always sends these two sections, so `add` can omit them if they are empty.
        if let Some(section) = &task.placement {
            deploy.add("placement", placement(section));
        }
        if let Some(section) = &task.resources {
            deploy.add("resources", resources(section));
        }

        // `optional` keeps a section that the service has, even if it is empty.
        deploy.optional("restart_policy", task.restart_policy.as_ref().map(restart_policy));
        deploy.optional("update_config", spec.update_config.as_ref().map(update_config));
        deploy.optional("rollback_config", spec.rollback_config.as_ref().map(update_config));

        // `docker stack deploy` adds the namespace and image labels itself.
        let mut labels = objects::own_labels(&spec.labels);
        labels.remove(IMAGE_LABEL);
        // Passwords in labels are replaced by variables.
        deploy.add("labels", self.variables.map(&labels, Context::Label));
        deploy.into_item()
    }
}

fn placement(placement: &Placement) -> Item {
    let spreads = placement.preferences.iter().filter_map(|it| it.spread.as_ref());
    let spreads =
        spreads.map(|it| Item::Map(vec![("spread".to_owned(), literal(&it.spread_descriptor))]));
    let mut mapping = SparseMapping::default();
    mapping.add("constraints", value::list(&placement.constraints));
    mapping.add("preferences", Item::List(spreads.collect()));
    mapping.add("max_replicas_per_node", number(placement.max_replicas));
    mapping.into_item()
}

/// Converts the limits and reservations of a running service to `deploy.resources`, without the amounts that are zero,
/// which means unset. An empty `limits` or `reservations` stays, because removing it would replace all tasks.
fn resources(resources: &Resources) -> Item {
    let amounts = |nano_cpus: i64, memory_bytes: i64| {
        let mut amounts = SparseMapping::default();
        amounts.optional("cpus", (nano_cpus != 0).then(|| value::cpus(nano_cpus)));
        amounts.optional("memory", (memory_bytes != 0).then(|| value::size(memory_bytes)));
        amounts
    };

    let mut mapping = SparseMapping::default();
    if let Some(limits) = &resources.limits {
        let mut section = amounts(limits.nano_cpus, limits.memory_bytes);
        section.add("pids", number(limits.pids));
        mapping.insert("limits", section.into_item());
    }
    if let Some(reserved) = &resources.reservations {
        let mut section = amounts(reserved.nano_cpus, reserved.memory_bytes);
        let generic = reserved.generic_resources.iter().filter_map(generic_resource);
        section.add("generic_resources", Item::List(generic.collect()));
        mapping.insert("reservations", section.into_item());
    }
    mapping.into_item()
}

/// Returns `None` for a named resource, which a stack file cannot reserve.
fn generic_resource(resource: &GenericResource) -> Option<Item> {
    let resource = resource.discrete_resource_spec.as_ref()?;
    let mut spec = SparseMapping::default();
    spec.insert("kind", literal(&resource.kind));
    spec.insert("value", number(resource.value));
    Some(Item::Map(vec![("discrete_resource_spec".to_owned(), spec.into_item())]))
}

fn restart_policy(policy: &RestartPolicy) -> Item {
    let mut mapping = SparseMapping::default();
    mapping.text("condition", &policy.condition, "any");
    mapping.optional("delay", policy.delay.map(value::duration));
    mapping.add("max_attempts", number(policy.max_attempts.unwrap_or_default()));
    mapping.optional("window", policy.window.map(value::duration));
    mapping.into_item()
}

fn update_config(config: &UpdateConfig) -> Item {
    let ratio = config.max_failure_ratio;
    let mut mapping = SparseMapping::default();
    mapping.optional("parallelism", (config.parallelism != 1).then(|| number(config.parallelism)));
    mapping.duration("delay", config.delay);
    mapping.text("order", &config.order, UpdateOrder::StopFirst.as_str());
    mapping.text("failure_action", &config.failure_action, "pause");
    mapping.duration("monitor", config.monitor);
    mapping.optional("max_failure_ratio", (ratio != 0.0).then(|| Item::Raw(ratio.to_string())));
    mapping.into_item()
}

//! Compares a running service with the spec that a deploy sends for it. Values that the Engine adds
//! to a spec, such as IDs and image digests, do not count as changes.

use crate::cluster::running::{RunningService, RunningTask, Tasks};
use crate::cluster::{Cluster, ListedService};
use crate::plan::diff::revealed;
use crate::plan::stored_spec::{as_replaced, as_stored};
use crate::rollout::{self, EffectOnTasks, Scenario, effect};
use crate::swarm::facts::ServiceFacts;
use crate::swarm::spec::{Mode, Resources, ServiceSpec, TaskSpec};

/// A service of the stack that is already running, and the effect of the deploy on it.
#[derive(Clone, Debug)]
pub(super) struct ExistingService {
    /// The spec that its tasks were created from. Differences that do not affect tasks are removed.
    pub(super) spec: ServiceSpec,
    /// The effect of the deploy on its tasks.
    pub(super) effect: EffectOnTasks,
    /// The tasks that are still on an older version because the last update did not finish.
    pub(super) outdated: Vec<OutdatedTasks>,
    /// The stack file keys whose values change.
    pub(super) fields: Vec<&'static str>,
    /// Whether the inventory describes only part of the service.
    pub(super) is_short: bool,
    /// Swarm's error message if it rejects the change.
    pub(super) refused: Option<&'static str>,
}

impl ExistingService {
    /// Compares a running service with the `new` spec that a deploy sends for it.
    ///
    /// The result says whether Swarm replaces the tasks, which keys of the stack file have changed, and whether the
    /// manager refuses the update. `facts` has what the new spec can't express, such as an unresolved digest.
    pub(super) fn new(running: &ListedService, new: &ServiceSpec, facts: &ServiceFacts) -> Self {
        // Neither the fields that an inventory's short form omits nor the values that a snapshot has hashed
        // should count as changes.
        let old = if running.is_short {
            complete_partial_spec(&running.spec, new)
        } else {
            revealed(&running.spec, new)
        };
        let is_other_mode = old.mode.kind() != new.mode.kind();
        let refused = is_other_mode.then_some("service mode change is not allowed");

        // Normalize both specs, so that defaults and values that the Engine resolves don't count as changes.
        let before = as_replaced(&old, new, facts);
        let after = as_stored(new, new);
        let effect = effect(&before, &after);
        let fields = changed_keys(&before, &after);

        // Choose the spec that a simulation takes the existing tasks to have. If Swarm replaces them, that is the old
        // one. Otherwise it is the new one, so that the simulation keeps them too, but with the old `mode`, which holds
        // the number of replicas before the deploy.
        let spec = match effect {
            EffectOnTasks::Replace => old,
            // Keep the old placement, so that the simulation replaces the tasks whose nodes no longer match.
            EffectOnTasks::KeepWhereAllowed => {
                let mut spec = ServiceSpec { mode: old.mode, ..new.clone() };
                spec.task_template.placement = old.task_template.placement;
                spec
            }
            EffectOnTasks::Keep => ServiceSpec { mode: old.mode, ..new.clone() },
        };

        Self { spec, effect, outdated: Vec::new(), fields, is_short: running.is_short, refused }
    }

    /// Whether the deploy may replace any task of the service.
    pub(super) fn may_replace_tasks(&self) -> bool {
        self.effect != EffectOnTasks::Keep
            || self.outdated.iter().any(|it| it.effect != EffectOnTasks::Keep)
    }
}

/// Completes a partial spec from the inventory, assuming that omitted fields match the new spec.
///
/// An inventory can describe a service as just `{image: nginx, replicas: 2}`. Taken literally, it would differ
/// from the new spec in every variable and mount, and each deploy would seem to replace its tasks.
fn complete_partial_spec(partial: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    let omits_replicas = matches!(&partial.mode, Mode::Replicated(it) if it.replicas.is_none());
    let mode = if omits_replicas { new.mode.clone() } else { partial.mode.clone() };
    let mut spec = ServiceSpec { mode, ..new.clone() };

    let given = &partial.task_template;
    let task = &mut spec.task_template;
    if !given.container_spec.image.is_empty() {
        task.container_spec.image.clone_from(&given.container_spec.image);
    }

    let reserved = given.resources.as_ref().and_then(|it| it.reservations.clone());
    // The short form has no limits, so those of the new spec stay.
    if reserved.is_some() {
        let limits = task.resources.take().and_then(|it| it.limits);
        task.resources = Some(Resources { limits, reservations: reserved, ..Resources::default() });
    }

    if let Some(placement) = &given.placement {
        let completed_placement = task.placement.get_or_insert_default();
        if !placement.constraints.is_empty() {
            completed_placement.constraints.clone_from(&placement.constraints);
        }
        if placement.max_replicas > 0 {
            completed_placement.max_replicas = placement.max_replicas;
        }
    }

    if partial.endpoint_spec.is_some() {
        spec.endpoint_spec.clone_from(&partial.endpoint_spec);
    }
    spec
}

/// Returns the stack file keys whose values differ between two specs.
///
/// A plan shows these to say why a service is updated. They are only labels, and don't decide whether tasks are
/// replaced. The Engine API names some fields differently: its `Command` is `entrypoint`, and its `Args` is
/// `command`.
fn changed_keys(old: &ServiceSpec, new: &ServiceSpec) -> Vec<&'static str> {
    let old_task = &old.task_template;
    let new_task = &new.task_template;
    let old_container = &old_task.container_spec;
    let new_container = &new_task.container_spec;
    let is_scaled = match (&old.mode, &new.mode) {
        (Mode::Replicated(old_mode), Mode::Replicated(new_mode)) => {
            old_mode.replicas.unwrap_or(1) != new_mode.replicas.unwrap_or(1)
        }
        _ => false,
    };

    let differs = [
        ("image", old_container.image != new_container.image),
        ("entrypoint", old_container.command != new_container.command),
        ("command", old_container.args != new_container.args),
        ("environment", old_container.env != new_container.env),
        ("labels", old_container.labels != new_container.labels),
        ("hostname", old_container.hostname != new_container.hostname),
        ("working_dir", old_container.dir != new_container.dir),
        (
            "user",
            old_container.user != new_container.user
                || old_container.groups != new_container.groups,
        ),
        ("volumes", old_container.mounts != new_container.mounts),
        ("secrets", old_container.secrets != new_container.secrets),
        ("configs", old_container.configs != new_container.configs),
        ("healthcheck", old_container.healthcheck != new_container.healthcheck),
        ("stop_grace_period", old_container.stop_grace_period != new_container.stop_grace_period),
        ("networks", old_task.networks != new_task.networks),
        ("logging", old_task.log_driver != new_task.log_driver),
        ("resources", old_task.resources != new_task.resources),
        ("restart_policy", old_task.restart_policy != new_task.restart_policy),
        ("placement", old_task.placement != new_task.placement),
        ("ports", old.endpoint_spec != new.endpoint_spec),
        ("replicas", is_scaled),
    ];

    let mut keys: Vec<_> =
        differs.iter().filter(|(_, differs)| *differs).map(|(key, _)| *key).collect();
    // Cover the fields that the table lacks, such as `sysctls`.
    if keys.is_empty() && old_task != new_task {
        keys.push("container settings");
    }
    keys
}

/// The tasks that were created from the same outdated spec.
#[derive(Clone, Debug)]
pub(super) struct OutdatedTasks {
    /// The spec of these tasks, normalized for comparison with the new spec.
    pub(super) spec: ServiceSpec,
    /// The effect of the deploy on these tasks.
    pub(super) effect: EffectOnTasks,
    tasks: Vec<RunningTask>,
}

/// Returns the tasks that an unfinished update has left on older specs of a service, grouped by spec, with what
/// deploying `new` does to each group. The result is empty if the last update finished, or their specs are unknown.
pub(super) fn outdated_tasks(
    service: &str,
    cluster: &Cluster,
    new: &ServiceSpec,
) -> Vec<OutdatedTasks> {
    let running = cluster.running.as_ref().and_then(|it| it.services.get(service));
    let Some(running) = running.filter(|it| it.is_half_updated()) else { return Vec::new() };

    let mut groups: Vec<(&TaskSpec, OutdatedTasks)> = Vec::new();
    for task in running.tasks.iter().flat_map(Tasks::wanted) {
        // A task has a template of its own only if that differs from the service's current one.
        let Some(template) = task.template.as_deref() else { continue };
        if let Some((_, same)) = groups.iter_mut().find(|(known, _)| *known == template) {
            same.tasks.push(task.clone());
            continue;
        }
        let ExistingService { spec, effect, .. } = compare_template(running, template, new);
        groups.push((template, OutdatedTasks { spec, effect, tasks: vec![task.clone()] }));
    }
    groups.into_iter().map(|(_, tasks)| tasks).collect()
}

/// Compares `new` with an earlier version of a service, given by the template of one of its tasks.
pub(super) fn compare_template(
    running: &RunningService,
    template: &TaskSpec,
    new: &ServiceSpec,
) -> ExistingService {
    let earlier = ListedService { spec: running.made_from(template), ..ListedService::default() };
    ExistingService::new(&earlier, new, &ServiceFacts::default())
}

impl OutdatedTasks {
    /// Returns how many of these tasks the deploy is certain to replace.
    pub(super) fn replaced(&self) -> usize {
        if self.effect == EffectOnTasks::Replace { self.tasks.len() } else { 0 }
    }

    /// Finds these outdated tasks among those with which a simulated rollout starts, and pairs the index of each with
    /// its old spec. The `scenario` has no task IDs, so they are matched by service, slot, node and state.
    pub(super) fn in_scenario<'s>(
        &'s self,
        scenario: &Scenario,
        cluster: &Cluster,
    ) -> Vec<rollout::Older<'s>> {
        let is_same_task = |own: &RunningTask, initial: &rollout::Start| {
            let node = cluster.nodes.get(initial.node as usize).map(|node| node.id.value.as_str());
            initial.service == self.spec.name
                // A task of a global service has no slot.
                && own.slot.is_none_or(|slot| slot == initial.slot)
                && Some(own.node.as_str()) == node
                && (own.state, own.desired) == (initial.state, initial.desired)
        };

        let all = scenario.tasks.iter().enumerate();
        let own = all.filter(|(_, it)| self.tasks.iter().any(|own| is_same_task(own, it)));
        own.map(|(task, _)| rollout::Older { task, spec: &self.spec }).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::ExistingService;
    use crate::cluster::ListedService;
    use crate::rollout::EffectOnTasks;
    use crate::swarm::facts::ServiceFacts;
    use crate::swarm::spec::ServiceSpec;
    use serde_json::{Value, json};

    fn spec(value: Value) -> ServiceSpec {
        serde_json::from_value(value).unwrap_or_default()
    }

    fn sent() -> Value {
        json!({
            "Name": "shop_web",
            "Labels": { "com.docker.stack.image": "nginx:1.27" },
            "TaskTemplate": {
                "ContainerSpec": { "Image": "nginx:1.27", "Env": ["A=1"],
                    "Secrets": [{ "SecretName": "key", "File": { "Name": "key" } }] },
                "Networks": [{ "Target": "shop_default", "Aliases": ["web"] }],
            },
            "Mode": { "Replicated": { "Replicas": 2 } },
            "EndpointSpec": { "Ports": [{ "TargetPort": 80, "PublishedPort": 80 }] },
        })
    }

    #[test]
    fn values_added_by_the_engine_are_not_changes() {
        let usual = json!({ "Parallelism": 1, "FailureAction": "pause",
            "Monitor": 5_000_000_000_i64, "MaxFailureRatio": 0, "Order": "stop-first" });
        let running = json!({
            "Name": "shop_web",
            "TaskTemplate": {
                "ContainerSpec": {
                    "Image": "nginx:1.27@sha256:6af79ae5de407283dcea8b00d5c37ace95441fd58a8b1d2aa1ed93f5511bb18c",
                    "Env": ["A=1"], "Isolation": "default", "StopGracePeriod": 10_000_000_000_i64,
                    "DNSConfig": {},
                    "Secrets": [{ "SecretName": "key", "SecretID": "x1", "File": { "Name": "key" } }] },
                "Networks": [{ "Target": "abcdefghij0123456789klmno", "Aliases": ["web"] }],
                "Resources": {},
                "RestartPolicy": { "Condition": "any", "Delay": 5_000_000_000_i64, "MaxAttempts": 0 },
                "Placement": { "Platforms": [{ "Architecture": "amd64", "OS": "linux" }] },
                "ForceUpdate": 3, "Runtime": "container",
            },
            "Mode": { "Replicated": { "Replicas": 2 } },
            "UpdateConfig": usual, "RollbackConfig": usual,
            "EndpointSpec": { "Mode": "vip", "Ports": [{ "Protocol": "tcp", "TargetPort": 80,
                "PublishedPort": 80, "PublishMode": "ingress" }] },
        });
        let running = ListedService { spec: spec(running), ..ListedService::default() };
        let before = ExistingService::new(&running, &spec(sent()), &ServiceFacts::default());
        assert_eq!((before.effect, before.fields.as_slice()), (EffectOnTasks::Keep, &[][..]));
        assert_eq!(before.spec.task_template, spec(sent()).task_template);
    }

    #[test]
    fn reports_the_key_that_replaces_tasks() {
        let changes = [
            (
                json!({ "ContainerSpec": { "Image": "nginx:1.28" } }),
                EffectOnTasks::Replace,
                "image",
            ),
            (
                json!({ "ContainerSpec": { "Image": "nginx:1.27", "Env": ["A=2"] } }),
                EffectOnTasks::Replace,
                "environment",
            ),
            (
                json!({ "Placement": { "MaxReplicas": 1 } }),
                EffectOnTasks::KeepWhereAllowed,
                "placement",
            ),
        ];
        for (change, effect, field) in changes {
            let mut new = sent();
            for (key, value) in change.as_object().into_iter().flatten() {
                new["TaskTemplate"][key] = value.clone();
                if key == "ContainerSpec" {
                    new["TaskTemplate"][key]["Secrets"] =
                        sent()["TaskTemplate"]["ContainerSpec"]["Secrets"].clone();
                }
            }
            if field == "image" {
                new["TaskTemplate"]["ContainerSpec"]["Env"] = json!(["A=1"]);
            }
            let running = ListedService { spec: spec(sent()), ..ListedService::default() };
            let before = ExistingService::new(&running, &spec(new), &ServiceFacts::default());
            assert_eq!((before.effect, before.fields), (effect, vec![field]));
        }
    }

    #[test]
    fn service_labels_and_replicas_do_not_replace_tasks() {
        let mut new = sent();
        new["Labels"]["traefik.enable"] = "true".into();
        new["Mode"]["Replicated"]["Replicas"] = 5.into();
        new["UpdateConfig"] = json!({ "Parallelism": 2 });
        let running = ListedService { spec: spec(sent()), ..ListedService::default() };
        let before = ExistingService::new(&running, &spec(new), &ServiceFacts::default());
        assert_eq!((before.effect, before.fields), (EffectOnTasks::Keep, vec!["replicas"]));
    }

    #[test]
    fn partial_service_is_compared_only_by_its_given_fields() {
        let given = json!({ "TaskTemplate": { "ContainerSpec": { "Image": "nginx:1.26" } } });
        let running =
            ListedService { spec: spec(given), is_short: true, ..ListedService::default() };
        let before = ExistingService::new(&running, &spec(sent()), &ServiceFacts::default());
        assert_eq!((before.effect, before.fields), (EffectOnTasks::Replace, vec!["image"]));
        let running = ListedService { is_short: true, ..ListedService::default() };
        assert_eq!(
            ExistingService::new(&running, &spec(sent()), &ServiceFacts::default()).effect,
            EffectOnTasks::Keep
        );
    }

    #[test]
    fn changing_the_mode_is_refused() {
        let mut new = sent();
        new["Mode"] = json!({ "Global": {} });
        let running = ListedService { spec: spec(sent()), ..ListedService::default() };
        let refused = ExistingService::new(&running, &spec(new), &ServiceFacts::default()).refused;
        assert_eq!(refused, Some("service mode change is not allowed"));
    }
}

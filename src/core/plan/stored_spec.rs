//! Converts a service spec to the form that the manager stores and compares with the specs of
//! tasks.
//!
//! Unknown enum values become the default, and fields that the Engine does not pass on are removed.
//! An absent section still differs from an explicit default: adding `restart_policy: {}` replaces
//! every task.

use crate::swarm::facts::ServiceFacts;
use crate::swarm::spec::{
    BindOptions, ContainerSpec, DnsConfig, EndpointSpec, JobMode, Mode, Mount, NetworkAttachment,
    Placement, PortConfig, RestartPolicy, ServiceSpec, UpdateConfig,
};
use crate::value::image;
use crate::value::keyword::{MountType, UpdateOrder};

/// Returns `spec` as the manager stores it. Values that the Engine resolves, such as IDs and
/// digests, are aligned with `new` so that they do not count as changes.
///
/// Both sides of a comparison go through this. Otherwise, a running service whose `restart_policy` has
/// `condition: any` would differ from a file that leaves the condition out. `new` is the spec that the deploy
/// sends, and may be `spec` itself.
pub(super) fn as_stored(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    let mut spec = spec.clone();
    remove_inspect_defaults(&mut spec, new);

    let task = &mut spec.task_template;
    let wanted = &new.task_template;
    // A deploy preserves the `ForceUpdate` counter.
    task.force_update = wanted.force_update;
    // An empty runtime means `container`, so both sides get the same spelling.
    "container".clone_into(&mut task.runtime);

    let image = &mut task.container_spec.image;
    let new_image = &wanted.container_spec.image;
    // The Engine adds a digest to the tag that it resolves, which is no change by the user.
    if is_same_image(image, new_image) {
        image.clone_from(new_image);
    }

    // Normalize each section, so that two spellings of one setting compare equal.
    normalize_container(&mut task.container_spec);
    if let Some(policy) = &mut task.restart_policy {
        default_if_empty(&mut policy.condition, "any");
        // `max_attempts: 0` means no limit, as does leaving it out.
        policy.max_attempts = policy.max_attempts.filter(|it| *it != 0);
    }
    task.resources.get_or_insert_default();
    // The platforms come from the image, and the Engine stores IDs in the place of network names.
    copy_platforms(task.placement.get_or_insert_default(), wanted.placement.as_ref());
    name_networks(&mut task.networks, &wanted.networks);

    fill_mode_defaults(&mut spec.mode);
    spec.update_config.iter_mut().for_each(fill_update_defaults);
    spec.rollback_config.iter_mut().for_each(fill_update_defaults);
    let endpoint_spec = spec.endpoint_spec.get_or_insert_default();
    fill_endpoint_defaults(endpoint_spec);
    // The order of ports with the same published number is not always known, and then doesn't count as a change.
    align_tied_ports(&mut endpoint_spec.ports, new.endpoint_spec.as_ref());
    spec
}

/// Returns a running spec in the form in which it is compared with `new`.
pub(super) fn comparable(spec: &ServiceSpec, new: &ServiceSpec) -> ServiceSpec {
    as_stored(&crate::plan::diff::revealed(spec, new), new)
}

/// Like [`as_stored`], for a running spec that a deploy with these facts replaces by `new`.
pub(super) fn as_replaced(
    spec: &ServiceSpec,
    new: &ServiceSpec,
    facts: &ServiceFacts,
) -> ServiceSpec {
    let mut stored = as_stored(spec, new);
    let image = &spec.task_template.container_spec.image;
    if facts.drops_digest && image.contains('@') {
        stored.task_template.container_spec.image.clone_from(image);
    }
    stored
}

fn default_if_empty(text: &mut String, default: &str) {
    if text.is_empty() {
        default.clone_into(text);
    }
}

/// Removes the defaults that `docker service inspect` inserts. It inserts all of them together, so
/// a spec that lacks any of these fields is left unchanged.
///
/// Otherwise, the inserted `stop_grace_period` of 10 seconds would differ from a stack file that sets none, and
/// the deploy would seem to replace every task. A default stays if `new` sets the field.
fn remove_inspect_defaults(spec: &mut ServiceSpec, new: &ServiceSpec) {
    let task = &mut spec.task_template;
    let wanted = &new.task_template;
    let container = &mut task.container_spec;
    let next = &wanted.container_spec;
    let is_filled_in = container.stop_grace_period.is_some()
        && container.dns_config.is_some()
        && task.restart_policy.is_some()
        && spec.update_config.is_some()
        && spec.rollback_config.is_some();
    if !is_filled_in {
        return;
    }

    let default_policy = RestartPolicy {
        condition: "any".to_owned(),
        delay: Some(RESTART_DELAY),
        max_attempts: Some(0),
        window: None,
    };
    clear_default(
        &mut container.stop_grace_period,
        next.stop_grace_period.as_ref(),
        &STOP_GRACE_PERIOD,
    );
    clear_default(&mut container.dns_config, next.dns_config.as_ref(), &DnsConfig::default());
    clear_default(&mut task.restart_policy, wanted.restart_policy.as_ref(), &default_policy);
    // A policy that the user wrote without a `delay` gets the default one inserted too.
    if let (Some(old_policy), Some(next)) = (&mut task.restart_policy, &wanted.restart_policy) {
        clear_default(&mut old_policy.delay, next.delay.as_ref(), &RESTART_DELAY);
    }
}

/// Docker's defaults, in nanoseconds.
const STOP_GRACE_PERIOD: i64 = 10_000_000_000;
const RESTART_DELAY: i64 = 5_000_000_000;

/// Clears a field that has its default value if the new spec omits it.
fn clear_default<T: PartialEq>(own: &mut Option<T>, new: Option<&T>, default: &T) {
    if new.is_none() && own.as_ref() == Some(default) {
        *own = None;
    }
}

fn normalize_container(own: &mut ContainerSpec) {
    own.isolation = known_or_default(&own.isolation, &["hyperv", "process"], "default");
    own.secrets.iter_mut().for_each(|it| it.id.clear());
    own.configs.iter_mut().for_each(|it| it.id.clear());
    own.privileges.get_or_insert_default();
    own.mounts.iter_mut().for_each(normalize_mount);
}

/// Matches `word` case-insensitively and falls back to `default`, as the Engine does.
fn known_or_default(word: &str, words: &[&str], default: &str) -> String {
    let known = words.iter().find(|it| it.eq_ignore_ascii_case(word));
    (*known.unwrap_or(&default)).to_owned()
}

fn normalize_mount(mount: &mut Mount) {
    // `bind` is the zero value of SwarmKit's mount type.
    default_if_empty(&mut mount.kind, MountType::Bind.as_str());
    // SwarmKit's mounts have no such field.
    mount.consistency.clear();
    if mount.bind_options == Some(BindOptions::default()) {
        mount.bind_options = None;
    }
}

/// Copies the new platforms. They are derived from the image, and changing them replaces no task.
fn copy_platforms(placement: &mut Placement, wanted: Option<&Placement>) {
    placement.platforms = wanted.map_or_default(|it| it.platforms.clone());
}

/// Replaces network IDs with the names from the new spec. The Engine stores only IDs, so
/// attachments are matched by position if their number is the same.
fn name_networks(own: &mut [NetworkAttachment], wanted: &[NetworkAttachment]) {
    let is_id = |target: &str| {
        target.len() == 25
            && target.bytes().all(|byte| byte.is_ascii_digit() || byte.is_ascii_lowercase())
    };
    if own.len() != wanted.len() || !own.iter().all(|it| is_id(&it.target)) {
        return;
    }
    for (own, wanted) in own.iter_mut().zip(wanted) {
        own.target.clone_from(&wanted.target);
    }
}

fn fill_mode_defaults(mode: &mut Mode) {
    match mode {
        Mode::Replicated(it) => _ = it.replicas.get_or_insert(1),
        Mode::ReplicatedJob(JobMode { max_concurrent, total_completions }) => {
            let at_once = *max_concurrent.get_or_insert(1);
            total_completions.get_or_insert(at_once);
        }
        Mode::Global(_) | Mode::GlobalJob(_) => {}
    }
}

fn fill_update_defaults(config: &mut UpdateConfig) {
    default_if_empty(&mut config.order, UpdateOrder::StopFirst.as_str());
    default_if_empty(&mut config.failure_action, "pause");
}

fn fill_endpoint_defaults(endpoint: &mut EndpointSpec) {
    default_if_empty(&mut endpoint.mode, "vip");
    for port in &mut endpoint.ports {
        port.protocol = port.transport().to_owned();
        let mode = if port.is_ingress() { "ingress" } else { "host" };
        mode.clone_into(&mut port.publish_mode);
    }
}

/// The most ports for which Docker 28 keeps the written order of those with the same published port.
const PORTS_IN_KNOWN_ORDER: usize = 12;

/// Gives the `own` ports the order of the `wanted` ones, if they differ only in the order of entries with the same
/// published port, such as `53/tcp` and `53/udp`.
///
/// In a long list, Docker may reorder such entries, so a difference there is no change by the user.
fn align_tied_ports(own: &mut Vec<PortConfig>, wanted: Option<&EndpointSpec>) {
    // In a short list, the order that Docker sends is known, so a different one is a real change.
    let Some(wanted) = wanted.filter(|it| it.ports.len() > PORTS_IN_KNOWN_ORDER) else { return };
    let mut wanted = wanted.clone();
    fill_endpoint_defaults(&mut wanted);

    let without_order = |ports: &[PortConfig]| {
        let mut ports = ports.to_vec();
        for tie in ports.chunk_by_mut(|a, b| a.published_port == b.published_port) {
            tie.sort_by_cached_key(|it| (it.target_port, it.protocol.clone(), it.is_ingress()));
        }
        ports
    };
    if without_order(own) == without_order(&wanted.ports) {
        *own = wanted.ports;
    }
}

/// Whether both name the same image. A tag without a digest is assumed to keep the one that it has.
fn is_same_image(old: &str, new: &str) -> bool {
    let (Ok(old), Ok(new)) = (image::read(old), image::read(new)) else { return old == new };
    let tag = |it: &image::Image| match (&it.tag, &it.digest) {
        (Some(tag), _) => tag.text.clone(),
        (None, Some(_)) => String::new(),
        (None, None) => "latest".to_owned(),
    };
    let digest = |image: &image::Image| image.digest.as_ref().map(|digest| digest.text.clone());
    let is_same_digest = new.digest.is_none() || digest(&old) == digest(&new);
    old.name() == new.name() && tag(&old) == tag(&new) && is_same_digest
}

#[cfg(test)]
mod tests {
    use super::as_stored;
    use crate::rollout::{EffectOnTasks, effect};
    use crate::swarm::spec::ServiceSpec;
    use serde_json::{Value, json};

    /// Returns the effect of changing the task template from `old` to `new`.
    fn update(old: &Value, new: &Value) -> EffectOnTasks {
        let spec = |task: &Value| -> ServiceSpec {
            serde_json::from_value(json!({ "TaskTemplate": task })).expect("a spec")
        };
        let old = spec(old);
        let new = spec(new);
        effect(&as_stored(&old, &new), &as_stored(&new, &new))
    }

    /// The expected results were observed on real swarms.
    #[test]
    fn adding_an_explicit_default_replaces_tasks() {
        let explicit_defaults = [
            json!({ "RestartPolicy": { "Condition": "any" } }),
            json!({ "Resources": { "Limits": {} } }),
            json!({ "LogDriver": {} }),
            json!({ "ContainerSpec": { "Healthcheck": {} } }),
            json!({ "ContainerSpec": { "StopGracePeriod": 10_000_000_000_i64 } }),
        ];
        for it in explicit_defaults {
            assert_eq!(update(&json!({}), &it), EffectOnTasks::Replace, "{it}");
        }
    }

    #[test]
    fn the_order_of_ties_among_many_ports_is_not_a_change() {
        let change = |count: u32, edit: fn(&mut [Value])| {
            let port = |it: u32| json!({ "PublishedPort": 80 + it / 2, "TargetPort": 1 + it });
            let spec = |ports: &[Value]| -> ServiceSpec {
                serde_json::from_value(json!({ "EndpointSpec": { "Ports": ports } }))
                    .expect("a spec")
            };
            let mut ports: Vec<_> = (0..count).map(port).collect();
            let new = spec(&ports);
            edit(&mut ports);
            effect(&as_stored(&spec(&ports), &new), &as_stored(&new, &new))
        };
        assert_eq!(change(13, |it| it.swap(0, 1)), EffectOnTasks::Keep);
        assert_eq!(change(12, |it| it.swap(0, 1)), EffectOnTasks::Replace);
        assert_eq!(change(13, |it| it.swap(1, 2)), EffectOnTasks::Replace);
        assert_eq!(change(13, |it| it[0]["TargetPort"] = 99.into()), EffectOnTasks::Replace);
    }

    #[test]
    fn fields_that_the_engine_drops_are_not_changes() {
        let mount = |more: &Value| {
            let mut mount = json!({ "Type": "bind", "Source": "/a", "Target": "/b" });
            mount["Consistency"] = more.clone();
            json!({ "ContainerSpec": { "Mounts": [mount] } })
        };
        assert_eq!(update(&mount(&"".into()), &mount(&"cached".into())), EffectOnTasks::Keep);
        let isolation = json!({ "ContainerSpec": { "Isolation": "none" } });
        assert_eq!(
            update(&json!({ "ContainerSpec": { "Isolation": "default" } }), &isolation),
            EffectOnTasks::Keep
        );
    }
}

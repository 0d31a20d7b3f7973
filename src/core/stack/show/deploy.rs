//! `deploy` as Docker prints it.

use crate::stack::model::{
    Deploy, GenericResource, Placement, Resource, RestartPolicy, Text, UpdateConfig,
};
use crate::stack::show::ShownFields;
use crate::value::duration;
use crate::yaml::emit::Item;

/// Returns `deploy` as `docker stack config` prints it. `always` keeps an empty value, such as `replicas: 0`,
/// whereas `some` leaves it out.
pub(super) fn item(deploy: &Deploy) -> Item {
    let mut out = ShownFields::default();
    out.word("mode", deploy.mode.as_ref());
    if let Some(replicas) = &deploy.replicas {
        out.always("replicas", Item::Int(replicas.value.into()));
    }
    out.labels("labels", &deploy.labels);
    if let Some(update) = &deploy.update_config {
        out.always("update_config", update_config(update));
    }
    if let Some(rollback) = &deploy.rollback_config {
        out.always("rollback_config", update_config(rollback));
    }

    let mut resources = ShownFields::default();
    if let Some(limits) = &deploy.resources.limits {
        resources.always("limits", resource(limits));
    }
    if let Some(reservations) = &deploy.resources.reservations {
        resources.always("reservations", resource(reservations));
    }
    out.some("resources", resources.item());

    if let Some(policy) = &deploy.restart_policy {
        out.always("restart_policy", restart_policy(policy));
    }
    out.some("placement", placement(&deploy.placement));
    out.word("endpoint_mode", deploy.endpoint_mode.as_ref());
    out.item()
}

/// Returns an `update_config` or `rollback_config` as `docker stack config` prints it. That keeps `parallelism: 0`, but
/// leaves out the other fields if they are zero or empty.
fn update_config(it: &UpdateConfig) -> Item {
    let mut out = ShownFields::default();
    if let Some(it) = &it.parallelism {
        out.always("parallelism", Item::Int(it.value.into()));
    }
    let nonzero = |time: &Option<crate::source::Spanned<i64>>| {
        time.as_ref().filter(|it| it.value != 0).map(|it| duration::format(it.value))
    };

    out.text("delay", &nonzero(&it.delay).unwrap_or_default());
    out.word("failure_action", it.failure_action.as_ref());
    out.text("monitor", &nonzero(&it.monitor).unwrap_or_default());
    if let Some(it) = it.max_failure_ratio.as_ref().filter(|it| it.value != 0.0) {
        // Widen through the decimal form, so that the `f32` 0.1 prints as `0.1` and not
        // `0.10000000149`.
        let ratio = it.value.to_string().parse().unwrap_or_default();
        out.always("max_failure_ratio", Item::Float(ratio));
    }
    out.word("order", it.order.as_ref());
    out.item()
}

fn resource(it: &Resource) -> Item {
    let mut out = ShownFields::default();
    out.word("cpus", it.cpus.as_ref());
    if let Some(it) = it.memory.as_ref().filter(|it| it.value != 0) {
        out.text("memory", &it.value.to_string());
    }
    if let Some(it) = &it.pids {
        out.some("pids", Item::Int(it.value.into()));
    }
    out.some("generic_resources", Item::List(it.generic.iter().map(generic).collect()));
    out.item()
}

fn generic(it: &GenericResource) -> Item {
    let mut out = ShownFields::default();
    if it.discrete {
        let mut spec = ShownFields::default();
        spec.always("kind", Item::text(crate::stack::model::text(it.kind.as_ref())));
        let value = it.value.as_ref().map_or(0, |it| it.value);
        spec.always("value", Item::Int(value.into()));
        out.always("discrete_resource_spec", spec.item());
    }
    out.item()
}

fn restart_policy(it: &RestartPolicy) -> Item {
    let mut out = ShownFields::default();
    out.word("condition", it.condition.as_ref());
    out.duration("delay", it.delay.as_ref());
    if let Some(it) = &it.max_attempts {
        out.always("max_attempts", Item::Int(it.value.into()));
    }
    out.duration("window", it.window.as_ref());
    out.item()
}

fn placement(it: &Placement) -> Item {
    let mut out = ShownFields::default();
    out.texts("constraints", &it.constraints);
    let spread = |label: &Option<Text>| {
        let mut out = ShownFields::default();
        out.word("spread", label.as_ref());
        out.item()
    };
    out.some("preferences", Item::List(it.preferences.iter().map(spread).collect()));
    if let Some(it) = &it.max_replicas_per_node {
        out.some("max_replicas_per_node", Item::Int(it.value.into()));
    }
    out.item()
}

//! Finds the place in a stack file from which a spec, or one of its fields, was converted.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;

use crate::source::{Named, SourceMapping, ValueLocation};
use crate::stack::Stack;
use crate::stack::model::{
    FileReference, Healthcheck, RestartPolicy, Service, Text, UpdateConfig, text,
};
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::{ContainerSpec, PortConfig, ServiceSpec};
use crate::swarm::validate::Field;
use crate::value::namespace::Namespace;

/// Returns the location of a spec field in the stack file, falling back to the service's name.
pub(super) fn place(
    stack: &Stack,
    service: &Named<Service>,
    spec: &ServiceSpec,
    field: &Field,
) -> ValueLocation {
    place_of_field(stack, service, spec, field).unwrap_or(service.name.place)
}

/// Returns the place of the value from which `field` of `spec` was converted, if the file has one.
///
/// The manager names fields as the Engine API does, such as `EndpointSpec.Ports`. `field.index` counts in the
/// spec's list, whose order can differ from the file's, so an item is looked up by its content.
fn place_of_field(
    stack: &Stack,
    service: &Named<Service>,
    spec: &ServiceSpec,
    field: &Field,
) -> Option<ValueLocation> {
    let index = field.index.unwrap_or_default();
    let path = field.path;
    if let Some(inner) = path.strip_prefix("TaskTemplate.ContainerSpec.") {
        return container_place(service, &spec.task_template.container_spec, inner, index);
    }

    let deploy = service.deploy.as_deref();
    let is_under = |prefix: &str| path.starts_with(prefix);
    if is_under("EndpointSpec.Ports") {
        port_place(service, spec.endpoint_spec.as_ref()?.ports.get(index)?)
    } else if is_under("EndpointSpec") {
        Some(deploy?.endpoint_mode.as_ref()?.place)
    } else if is_under("TaskTemplate.Placement") {
        let sent = spec.task_template.placement.as_ref()?.constraints.get(index)?;
        constraint_place(stack, service, sent)
    } else if is_under("TaskTemplate.Resources.Limits") {
        Some(deploy?.resources.limits.as_ref()?.place)
    } else if is_under("TaskTemplate.Resources") {
        Some(deploy?.resources.reservations.as_ref()?.place)
    } else if is_under("Mode") {
        Some(deploy?.replicas.as_ref()?.place)
    } else if is_under("UpdateConfig") {
        update_place(deploy?.update_config.as_ref()?, path)
    } else if is_under("RollbackConfig") {
        update_place(deploy?.rollback_config.as_ref()?, path)
    } else if is_under("TaskTemplate.RestartPolicy") {
        Some(restart_place(deploy?.restart_policy.as_ref()?, path))
    } else if path == "TaskTemplate.Networks[]" {
        network_place(stack, service, &spec.task_template.networks.get(index)?.target)
    } else {
        None
    }
}

/// Returns where a field of the container's spec is written in the stack file, so that the manager's error about it
/// can point there.
///
/// `path` is relative to that spec, such as `Mounts[].Target`, and `index` is the item's position in the spec's
/// list. The file can have another order, so the item is looked up by its target or name.
fn container_place(
    service: &Service,
    container: &ContainerSpec,
    path: &str,
    index: usize,
) -> Option<ValueLocation> {
    match path.split(['.', '[']).next()? {
        "Mounts" => mount_place(service, container, path, index),
        "Secrets" => {
            let target = &container.secrets.get(index)?.file.as_ref()?.name;
            reference_place(&service.secrets, target)
        }
        "Configs" => {
            let target = &container.configs.get(index)?.file.as_ref()?.name;
            reference_place(&service.configs, target)
        }
        "Env" => {
            let name = container.env.get(index)?.split('=').next()?;
            let variable = service.environment.iter().find(|it| it.name.value == name)?;
            Some(variable.place)
        }
        "Healthcheck" => health_place(service.healthcheck.as_ref()?, path),
        "Privileges" => {
            let of_credentials = service.credential_spec.as_ref().map(|it| it.place);
            of_credentials.or_else(|| Some(service.security_opt.first()?.place))
        }
        "Hostname" => Some(service.hostname.as_ref()?.place),
        "Image" => Some(service.image.as_ref()?.place),
        _ => None,
    }
}

fn port_place(service: &Service, sent: &PortConfig) -> Option<ValueLocation> {
    // If two ports are identical, report the later one.
    let port = service.ports.iter().rfind(|port| {
        port.target.as_ref().map_or(0, |it| it.value) == sent.target_port
            && port.published.as_ref().map_or(0, |it| it.value) == sent.published_port
            && text(port.protocol.as_ref()) == sent.protocol
    })?;
    Some(port.place)
}

fn constraint_place(stack: &Stack, service: &Service, sent: &str) -> Option<ValueLocation> {
    let mut place = service.constraints().iter().find(|it| it.value == sent)?.place;
    // A constraint with an unknown part stays in the spec only if no value makes it valid.
    if stack.unknown_values.text(place).is_some() {
        place.written = SourceMapping::Interpolated { unset: false };
    }
    Some(place)
}

fn restart_place(policy: &RestartPolicy, path: &str) -> ValueLocation {
    match &policy.condition {
        Some(condition) if path.ends_with("Condition") => condition.place,
        _ => policy.place,
    }
}

/// Locates the attachment to the network whose own `name` is `target`.
fn network_place(stack: &Stack, service: &Service, target: &str) -> Option<ValueLocation> {
    service.networks.iter().find_map(|attached| {
        let network = stack.networks.iter().find(|it| it.name.value == attached.name.value)?;
        let name = network.value.name.as_ref().filter(|it| it.value == target)?;

        // Preserve the fact that the name uses an unset variable and so is not the real one.
        let mut place = attached.name.place;
        if name.place.is_unset() {
            place.written = name.place.written;
        }
        Some(place)
    })
}

/// Returns where the mount with this `index` in the container's spec is written in the stack file.
///
/// `path` is the field that the manager refuses, such as `Mounts[].Source`. Any field but the source is located at the
/// target in the short syntax, as in `data:/var/lib/data`, and at the whole mount in the long syntax.
fn mount_place(
    service: &Service,
    container: &ContainerSpec,
    path: &str,
    index: usize,
) -> Option<ValueLocation> {
    let sent = container.mounts.get(index)?;
    // The indexes differ if the spec has left out a mount. Then take the last mount with the same target.
    let mount = if service.volumes.len() == container.mounts.len() {
        service.volumes.get(index)?
    } else {
        service.volumes.iter().rfind(|it| text(it.target.as_ref()) == sent.target)?
    };

    if path.ends_with("Source") {
        return mount.source.as_ref().map(|it| it.place);
    }
    match &mount.target {
        Some(target) if mount.short => Some(target.place),
        _ => Some(mount.place),
    }
}

fn health_place(check: &Healthcheck, path: &str) -> Option<ValueLocation> {
    let field = match path.rsplit('.').next()? {
        "Interval" => check.interval.as_ref()?.place,
        "Timeout" => check.timeout.as_ref()?.place,
        "StartPeriod" => check.start_period.as_ref()?.place,
        "StartInterval" => check.start_interval.as_ref()?.place,
        _ => check.retries.as_ref()?.place,
    };
    Some(field)
}

fn update_place(update: &UpdateConfig, path: &str) -> Option<ValueLocation> {
    let field = match path.rsplit('.').next()? {
        "Order" => update.order.as_ref()?.place,
        "FailureAction" => update.failure_action.as_ref()?.place,
        "Delay" => update.delay.as_ref()?.place,
        "Monitor" => update.monitor.as_ref()?.place,
        "MaxFailureRatio" => update.max_failure_ratio.as_ref()?.place,
        _ => update.place,
    };
    Some(field)
}

fn reference_place(all: &[FileReference], target: &str) -> Option<ValueLocation> {
    let same = |reference: &&FileReference| {
        let written = reference.target.as_ref().or(reference.source.as_ref());
        written.is_some_and(|it| it.value == target)
    };
    all.iter().rev().find(same).map(|it| it.place)
}

/// The locations of the networks, secrets or configs in a stack file.
pub(super) struct ObjectLocations<'a> {
    /// The objects that have a custom `name`, by that name.
    own: FxHashMap<&'a str, ValueLocation>,
    /// The other objects, by key.
    section: FxHashMap<&'a str, ValueLocation>,
}

impl<'a> ObjectLocations<'a> {
    /// Indexes the locations of networks, secrets or configs. `all` has each object with its custom `name`, if any.
    ///
    /// An object is located at its key. One that has a custom `name` is located at that value if `points_at_name` is
    /// set, or if the name has an unset variable.
    pub(super) fn of<T: 'a>(
        all: impl DoubleEndedIterator<Item = (&'a Named<T>, Option<&'a Text>)>,
        points_at_name: bool,
    ) -> Self {
        let mut places = Self { own: FxHashMap::default(), section: FxHashMap::default() };
        // Reversed, so that the first of several objects with the same name wins.
        for (object, own) in all.rev() {
            match own.filter(|it| !it.value.is_empty()) {
                Some(own) => {
                    // If the name has an unset variable, its location carries that fact to the problem.
                    let at = if points_at_name || own.place.is_unset() {
                        own.place
                    } else {
                        object.name.place
                    };
                    places.own.insert(&own.value, at);
                }
                None => {
                    places.section.insert(&object.name.value, object.name.place);
                }
            }
        }
        places
    }

    /// Returns the location of the object with this full name in the swarm.
    pub(super) fn find(&self, real: &str, labels: &BTreeMap<String, String>) -> ValueLocation {
        let of_stack = || {
            let namespace = labels.get(NAMESPACE_LABEL)?;
            self.section.get(Namespace(namespace).key_of(real)?)
        };
        self.own.get(real).or_else(of_stack).copied().unwrap_or_default()
    }
}

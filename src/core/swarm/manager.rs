//! Validates a converted stack as the Swarm manager would, and maps each refusal to its location in
//! the stack file.

use std::collections::BTreeMap;

use rustc_hash::FxHashMap;

use crate::source::{Named, Place, Written};
use crate::stack::fact::Other;
use crate::stack::model::{Service, Text, text};
use crate::stack::refused::NameFault;
use crate::stack::{Fact, Problem, Stack, Step};
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::spec::{ServiceSpec, Specs};
use crate::swarm::validate::{self, Clash, Field, Refusal, Refused, Subject};

/// Returns a problem for everything in `specs` that the manager would refuse.
pub fn refusals(stack: &Stack, specs: &Specs) -> Vec<Problem> {
    let mut found = Vec::new();
    let mut networks_made = specs.networks.values();
    let makes_ingress = networks_made.any(|it| validate::is_ingress(&it.name));
    for service in &stack.services {
        let Some(spec) = specs.services.get(&service.name.value) else { continue };
        for refusal in validate::service(spec) {
            let other = refusal.other.map(|it| place(stack, service, spec, &it));
            let other = other.map(|it| Other { span: it.span, service: None });
            let at = place(stack, service, spec, &refusal.field);
            // Docker fails earlier, when it creates a network called `ingress`.
            if matches!(refusal.reason, Refused::IngressAttached { .. }) && makes_ingress {
                continue;
            }
            // The loader has already validated the known part of the image.
            if matches!(refusal.reason, Refused::Image { .. }) && stack.is_unknown(at.span) {
                continue;
            }
            if is_from_guessed_name(stack, &refusal, &spec.name, &spec.labels) {
                continue;
            }
            found.push(problem(stack, at, refusal, other).of_service(&service.name.value));
        }
    }
    let networks =
        ObjectLocations::of(stack.networks.iter().map(|it| (it, it.value.name.as_ref())), false);
    for spec in specs.networks.values() {
        for refusal in validate::network(spec) {
            let refused = match &refusal.reason {
                Refused::Subnet { subnet, .. } | Refused::Address { subnet, .. } => subnet,
                _ => &spec.name,
            };
            let is_unknown = !stack.given.is_empty() && refused.contains("${");
            if is_unknown || is_from_guessed_name(stack, &refusal, &spec.name, &spec.labels) {
                continue;
            }
            let at = networks.find(&spec.name, &spec.labels);
            found.push(problem(stack, at, refusal, None));
        }
    }
    let secrets =
        ObjectLocations::of(stack.secrets.iter().map(|it| (it, it.value.name.as_ref())), true);
    for spec in &specs.secrets {
        let at = secrets.find(&spec.name, &spec.labels);
        let is_certain = |it: &Refusal| !is_from_guessed_name(stack, it, &spec.name, &spec.labels);
        found.extend(
            name_refusals(validate::secret(spec))
                .filter(is_certain)
                .map(|it| problem(stack, at, it, None)),
        );
    }
    let configs =
        ObjectLocations::of(stack.configs.iter().map(|it| (it, it.value.name.as_ref())), true);
    for spec in &specs.configs {
        let at = configs.find(&spec.name, &spec.labels);
        let is_certain = |it: &Refusal| !is_from_guessed_name(stack, it, &spec.name, &spec.labels);
        found.extend(
            name_refusals(validate::config(spec))
                .filter(is_certain)
                .map(|it| problem(stack, at, it, None)),
        );
    }
    found.extend(validate::stack(specs).into_iter().filter_map(|it| clash(stack, specs, it)));
    stack.without_given(found)
}

/// Returns whether a name is refused only because of a guessed stack name, or of a mark in its key.
pub(crate) fn is_from_guessed_name(
    stack: &Stack,
    refusal: &Refusal,
    name: &str,
    labels: &BTreeMap<String, String>,
) -> bool {
    if matches!(refusal.reason, Refused::ServiceName(_) | Refused::ObjectName(..))
        && stack.unknown.has_mark(name)
    {
        return true;
    }
    let limit = match refusal.reason {
        Refused::ServiceName(NameFault::TooLong) => 63,
        Refused::ObjectName(_, NameFault::TooLong) => 64,
        _ => return false,
    };
    let rest = labels.get(NAMESPACE_LABEL).and_then(|it| name.strip_prefix(it.as_str()));
    stack.unknown.name && rest.is_some_and(|it| it.starts_with('_') && it.len() < limit)
}

fn problem(stack: &Stack, at: Place, refusal: Refusal, other: Option<Other>) -> Problem {
    let fact = Fact::Refused { reason: refusal.reason, other };
    Problem::new(fact, at).refused(stack.release, Step::Manager)
}

/// Keeps only the refusals of names. The content may not have been read, so sizes are checked
/// separately.
fn name_refusals(refusals: Vec<Refusal>) -> impl Iterator<Item = Refusal> {
    refusals.into_iter().filter(|it| matches!(it.reason, Refused::ObjectName(..)))
}

fn clash(stack: &Stack, specs: &Specs, clash: Clash) -> Option<Problem> {
    let (Subject::Service(key), Subject::Service(with)) = (&clash.subject, &clash.with) else {
        return None;
    };
    let service = stack.service(key)?;
    let first = stack.service(with)?;
    let at = place(stack, service, specs.services.get(key)?, &clash.refusal.field);
    let other = clash.refusal.other?;
    let other = place(stack, first, specs.services.get(with)?, &other);
    // Docker creates services in random order. Report the one that comes later in the file.
    let (key, with, at, other) =
        if at.span < other.span { (with, key, other, at) } else { (key, with, at, other) };
    let other = Other { span: other.span, service: Some(with.clone()) };
    Some(problem(stack, at, clash.refusal, Some(other)).of_service(key))
}

/// Returns the location of a spec field in the stack file, falling back to the service's name.
fn place(stack: &Stack, service: &Named<Service>, spec: &ServiceSpec, field: &Field) -> Place {
    written(stack, service, spec, field).unwrap_or(service.name.place)
}

fn written(
    stack: &Stack,
    service: &Named<Service>,
    spec: &ServiceSpec,
    field: &Field,
) -> Option<Place> {
    let deploy = service.deploy.as_ref();
    let container = &spec.task_template.container_spec;
    let index = field.index.unwrap_or_default();
    let path = field.path;
    let starts = |prefix: &str| path.starts_with(prefix);
    match path {
        _ if starts("EndpointSpec.Ports") => {
            let port = spec.endpoint_spec.as_ref()?.ports.get(index)?;
            let same = |it: &&crate::stack::model::Port| {
                let number =
                    |it: &Option<crate::source::Spanned<u32>>| it.as_ref().map_or(0, |it| it.value);
                number(&it.target) == port.target_port
                    && number(&it.published) == port.published_port
                    && text(it.protocol.as_ref()) == port.protocol
            };
            // If two ports are identical, report the later one.
            service.ports.iter().rev().find(same).map(|it| it.place)
        }
        _ if starts("EndpointSpec") => Some(deploy?.endpoint_mode.as_ref()?.place),
        _ if starts("TaskTemplate.Placement") => {
            let sent = spec.task_template.placement.as_ref()?.constraints.get(index)?;
            let place = deploy?.placement.constraints.iter().find(|it| it.value == *sent)?.place;
            // A constraint with an unknown part stays in the spec only if no value makes it valid.
            let is_unknown = stack.unknown_values.text(place).is_some();
            let known = Written::Interpolated { unset: false };
            Some(Place { written: if is_unknown { known } else { place.written }, ..place })
        }
        _ if starts("TaskTemplate.Resources.Limits") => {
            Some(deploy?.resources.limits.as_ref()?.place)
        }
        _ if starts("TaskTemplate.Resources") => {
            Some(deploy?.resources.reservations.as_ref()?.place)
        }
        _ if starts("Mode") => Some(deploy?.replicas.as_ref()?.place),
        _ if starts("UpdateConfig") => update_place(deploy?.update_config.as_ref()?, path),
        _ if starts("RollbackConfig") => update_place(deploy?.rollback_config.as_ref()?, path),
        _ if starts("TaskTemplate.RestartPolicy") => {
            let policy = deploy?.restart_policy.as_ref()?;
            let condition = policy.condition.as_ref().filter(|_| path.ends_with("Condition"));
            Some(condition.map_or(policy.place, |it| it.place))
        }
        _ if starts("TaskTemplate.ContainerSpec.Mounts") => {
            let alike = service.volumes.len() == container.mounts.len();
            let target = &container.mounts.get(index)?.target;
            let same =
                || service.volumes.iter().rev().find(|it| text(it.target.as_ref()) == target);
            let mount = service.volumes.get(index).filter(|_| alike).or_else(same)?;
            if path.ends_with("Source") {
                return mount.source.as_ref().map(|it| it.place);
            }
            Some(mount.target.as_ref().filter(|_| mount.short).map_or(mount.place, |it| it.place))
        }
        _ if starts("TaskTemplate.ContainerSpec.Secrets") => {
            let target = &container.secrets.get(index)?.file.as_ref()?.name;
            reference_place(&service.secrets, target)
        }
        _ if starts("TaskTemplate.ContainerSpec.Configs") => {
            let target = &container.configs.get(index)?.file.as_ref()?.name;
            reference_place(&service.configs, target)
        }
        _ if starts("TaskTemplate.ContainerSpec.Env") => {
            let name = container.env.get(index)?.split('=').next()?;
            let variable = service.environment.iter().find(|it| it.name.value == name)?;
            Some(variable.place)
        }
        _ if starts("TaskTemplate.ContainerSpec.Healthcheck") => {
            let it = service.healthcheck.as_ref()?;
            let field = match path.rsplit('.').next()? {
                "Interval" => it.interval.as_ref()?.place,
                "Timeout" => it.timeout.as_ref()?.place,
                "StartPeriod" => it.start_period.as_ref()?.place,
                "StartInterval" => it.start_interval.as_ref()?.place,
                _ => it.retries.as_ref()?.place,
            };
            Some(field)
        }
        _ if starts("TaskTemplate.ContainerSpec.Privileges") => {
            Some(service.credential_spec.as_ref()?.place)
        }
        "TaskTemplate.Networks[]" => {
            let target = &spec.task_template.networks.get(index)?.target;
            service.networks.iter().find_map(|attached| {
                let same = |network: &&Named<_>| network.name.value == attached.name.value;
                let own = stack.networks.iter().find(same)?.value.name.as_ref();
                let own = own.filter(|it| it.value == *target)?;
                // Preserve the fact that the name uses an unset variable and so is not the real
                // one.
                let written =
                    if own.place.is_unset() { own.place } else { attached.name.place }.written;
                Some(Place { written, ..attached.name.place })
            })
        }
        "TaskTemplate.ContainerSpec.Hostname" => Some(service.hostname.as_ref()?.place),
        "TaskTemplate.ContainerSpec.Image" => Some(service.image.as_ref()?.place),
        _ => None,
    }
}

fn update_place(it: &crate::stack::model::UpdateConfig, path: &str) -> Option<Place> {
    let field = match path.rsplit('.').next()? {
        "Order" => it.order.as_ref()?.place,
        "FailureAction" => it.failure_action.as_ref()?.place,
        "Delay" => it.delay.as_ref()?.place,
        "Monitor" => it.monitor.as_ref()?.place,
        "MaxFailureRatio" => it.max_failure_ratio.as_ref()?.place,
        _ => it.place,
    };
    Some(field)
}

fn reference_place(all: &[crate::stack::model::FileReference], target: &str) -> Option<Place> {
    let same = |it: &&crate::stack::model::FileReference| {
        let written = it.target.as_ref().or(it.source.as_ref());
        written.is_some_and(|it| it.value == target)
    };
    all.iter().rev().find(same).map(|it| it.place)
}

/// The locations of the networks, secrets or configs in a stack file.
struct ObjectLocations<'a> {
    /// The objects that have a custom `name`, by that name.
    own: FxHashMap<&'a str, Place>,
    /// The other objects, by key.
    section: FxHashMap<&'a str, Place>,
}

impl<'a> ObjectLocations<'a> {
    /// If `at_own` is set, an object with a custom `name` is located at that value instead of its
    /// key.
    fn of<T: 'a>(
        all: impl DoubleEndedIterator<Item = (&'a Named<T>, Option<&'a Text>)>,
        at_own: bool,
    ) -> Self {
        let mut places = Self { own: FxHashMap::default(), section: FxHashMap::default() };
        // Reversed, so that the first of several objects with the same name wins.
        for (it, own) in all.rev() {
            match own.filter(|it| !it.value.is_empty()) {
                Some(own) => {
                    let at = if at_own || own.place.is_unset() { own.place } else { it.name.place };
                    places.own.insert(&own.value, at);
                }
                None => {
                    places.section.insert(&it.name.value, it.name.place);
                }
            }
        }
        places
    }

    /// Returns the location of the object with this full name in the swarm.
    fn find(&self, real: &str, labels: &BTreeMap<String, String>) -> Place {
        let of_stack = || {
            let namespace = labels.get(NAMESPACE_LABEL)?;
            self.section.get(real.strip_prefix(namespace.as_str())?.strip_prefix('_')?)
        };
        self.own.get(real).or_else(of_stack).copied().unwrap_or_default()
    }
}

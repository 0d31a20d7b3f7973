//! Validates a converted stack as the Swarm manager would, and maps each refusal to its location in
//! the stack file.

use std::collections::BTreeMap;

use crate::source::{Named, ValueLocation};
use crate::stack::fact::Other;
use crate::stack::refused::NameFault;
use crate::stack::{FileObject, RefusingStep, Stack, StackProblem, StackProblemDetails};
use crate::swarm::convert::NAMESPACE_LABEL;
use crate::swarm::location::{ObjectLocations, place};
use crate::swarm::spec::{Map, Specs};
use crate::swarm::unknown::{self, ports::PortRefusal};
use crate::swarm::validate::{self, Clash, Refused, SpecRefusal, Subject};
use crate::value::namespace::Namespace;

/// Returns a problem for everything in `specs` that the manager would refuse.
pub fn refusals(stack: &Stack, specs: &Specs) -> Vec<StackProblem> {
    let mut found = service_problems(stack, specs);
    found.extend(network_problems(stack, specs));

    let secrets = file_object_locations(&stack.secrets);
    for spec in &specs.secrets {
        let refusals = validate::secret(spec);
        found.extend(name_problems(stack, refusals, &spec.name, &spec.labels, &secrets));
    }

    let configs = file_object_locations(&stack.configs);
    for spec in &specs.configs {
        let refusals = validate::config(spec);
        found.extend(name_problems(stack, refusals, &spec.name, &spec.labels, &configs));
    }

    found.extend(validate::stack(specs).into_iter().filter_map(|it| clash(stack, specs, it)));
    found.extend(variable_port_problems(stack, specs));
    stack.without_given(found)
}

/// Validates the ports that the specs omit, because their published numbers are unknown.
fn variable_port_problems(stack: &Stack, specs: &Specs) -> impl Iterator<Item = StackProblem> {
    let name_of = |key: &str| Some(specs.services.get(key)?.name.clone());
    unknown::ports::refusals(stack, name_of).into_iter().map(|refusal| {
        let PortRefusal { service, place, reason, other } = refusal;
        let fact = StackProblemDetails::Refused { reason, other };
        StackProblem::new(fact, place)
            .refused(stack.release, RefusingStep::Manager)
            .of_service(service)
    })
}

/// Returns the manager's reasons to refuse each service by itself, located in the stack file. Conflicts between
/// services are not included.
fn service_problems(stack: &Stack, specs: &Specs) -> Vec<StackProblem> {
    let makes_ingress = specs.networks.values().any(|it| validate::is_ingress(&it.name));

    let mut found = Vec::new();
    for service in &stack.services {
        let Some(spec) = specs.services.get(&service.name.value) else { continue };
        for refusal in validate::service(spec) {
            let at = place(stack, service, spec, &refusal.field);
            let is_moot = match refusal.reason {
                // Docker fails earlier, when it creates a network called `ingress`.
                Refused::IngressAttached { .. } => makes_ingress,
                // The loader has already validated the known part of the image.
                Refused::Image { .. } => stack.is_unknown(at.span),
                _ => false,
            };
            // A name that is refused only because it was guessed may be valid in the real deploy.
            if is_moot || is_from_guessed_name(stack, &refusal, &spec.name, &spec.labels) {
                continue;
            }

            // Also point at a related field of the same service, such as the first of two mounts with one target.
            let other = refusal.other.map(|field| place(stack, service, spec, &field));
            let other = other.map(|it| Other { span: it.span, service: None });
            found.push(problem(stack, at, refusal, other).of_service(&service.name.value));
        }
    }
    found
}

/// Validates the networks that the deploy creates.
fn network_problems(stack: &Stack, specs: &Specs) -> Vec<StackProblem> {
    // The problem can also be in a subnet, so point at a network's key instead of its `name`.
    let points_at_name = false;
    let with_names = stack.networks.iter().map(|it| (it, it.value.name.as_ref()));
    let networks = ObjectLocations::of(with_names, points_at_name);

    let mut found = Vec::new();
    for spec in specs.networks.values() {
        for refusal in validate::network(spec) {
            let refused_text = match &refusal.reason {
                Refused::Subnet { subnet, .. } | Refused::Address { subnet, .. } => subnet,
                _ => &spec.name,
            };
            // The real deploy may be valid if only it knows a part of the text, as in `subnet: ${SUBNET}`, or if only a
            // guessed name is refused.
            let is_unknown = stack.unknown_values.occur_in(refused_text);
            if is_unknown || is_from_guessed_name(stack, &refusal, &spec.name, &spec.labels) {
                continue;
            }

            let at = networks.find(&spec.name, &spec.labels);
            found.push(problem(stack, at, refusal, None));
        }
    }
    found
}

fn file_object_locations(objects: &[Named<FileObject>]) -> ObjectLocations<'_> {
    ObjectLocations::of(objects.iter().map(|it| (it, it.value.name.as_ref())), true)
}

/// Whether the `name` of a service or another object may be refused only because it is not the one that the real deploy
/// sends. `labels` are those of its spec, which have the stack's name.
pub(crate) fn is_from_guessed_name(
    stack: &Stack,
    refusal: &SpecRefusal,
    name: &str,
    labels: &BTreeMap<String, String>,
) -> bool {
    // A script replaces a mark in the key, as in `web-{{ node }}`, before the deploy.
    if matches!(refusal.reason, Refused::ServiceName(_) | Refused::ObjectName(..))
        && stack.unknown.has_mark(name)
    {
        return true;
    }

    // A name such as `shop_web` starts with that of the stack, so a guess can push it over the manager's limit.
    let limit = match refusal.reason {
        Refused::ServiceName(NameFault::TooLong) => 63,
        Refused::ObjectName(_, NameFault::TooLong) => 64,
        _ => return false,
    };
    let key = labels.get(NAMESPACE_LABEL).and_then(|it| Namespace(it).key_of(name));
    let is_guessed = stack.unknown.name || stack.unknown.is_name_inferred;
    // The guess is to blame only if the key leaves room for a stack name of one character.
    is_guessed && key.is_some_and(|key| "_".len() + key.len() < limit)
}

fn problem(
    stack: &Stack,
    at: ValueLocation,
    refusal: SpecRefusal,
    other: Option<Other>,
) -> StackProblem {
    let fact = StackProblemDetails::Refused { reason: refusal.reason, other };
    StackProblem::new(fact, at).refused(stack.release, RefusingStep::Manager)
}

/// Reports the refusals of the name of a secret or config. The content may not have been read, so
/// sizes are checked separately.
fn name_problems(
    stack: &Stack,
    refusals: Vec<SpecRefusal>,
    name: &str,
    labels: &Map,
    locations: &ObjectLocations,
) -> Vec<StackProblem> {
    refusals
        .into_iter()
        .filter(|refusal| matches!(refusal.reason, Refused::ObjectName(..)))
        .filter(|refusal| !is_from_guessed_name(stack, refusal, name, labels))
        .map(|refusal| problem(stack, locations.find(name, labels), refusal, None))
        .collect()
}

/// Turns a conflict between two services, such as a port that both publish, into a problem that points at both in the
/// stack file. Returns `None` for a conflict between networks, secrets or configs.
fn clash(stack: &Stack, specs: &Specs, clash: Clash) -> Option<StackProblem> {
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

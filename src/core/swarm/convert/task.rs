//! Converts the resources, restart policy, placement and logging of a service.

use crate::source::{Named, Spanned, ValueLocation};
use crate::stack::StackProblemDetails;
use crate::stack::fault::Misread;
use crate::stack::model::{Resource, Service, Text};
use crate::swarm::convert::{SpecConverter, map, owned, plain};
use crate::swarm::spec::{
    DiscreteResource, Driver, GenericResource, Limit, Placement, Preference, Reservations,
    Resources, RestartPolicy, SpreadOver,
};
use crate::value::restart::{self, Policy};
use crate::value::{ValueParseError, cpus};

impl SpecConverter<'_> {
    /// Converts the limits and reservations in `deploy.resources`. A value that is not set becomes 0, and an invalid
    /// `cpus` is reported as Docker's error.
    pub(super) fn resources(&mut self, service: &Named<Service>) -> Resources {
        let Some(deploy) = &service.deploy else { return Resources::default() };
        let resources = &deploy.resources;
        let limits = resources.limits.as_ref().map(|it| Limit {
            nano_cpus: self.cpus(it.cpus.as_ref()),
            memory_bytes: number(it.memory.as_ref()),
            pids: number(it.pids.as_ref()),
        });
        let reservations = resources.reservations.as_ref().map(|it| Reservations {
            nano_cpus: self.cpus(it.cpus.as_ref()),
            memory_bytes: number(it.memory.as_ref()),
            generic_resources: generic(it),
        });
        Resources { limits, reservations, ..Resources::default() }
    }

    fn cpus(&mut self, text: Option<&Text>) -> i64 {
        let Some(text) = text.filter(|it| !it.value.is_empty()) else { return 0 };
        match cpus::read(text) {
            Ok(nano_cpus) => nano_cpus,
            Err(refusal) => {
                self.refuse_value(text, refusal.map(Misread::Cpus));
                0
            }
        }
    }

    fn refuse_value(&mut self, text: &Text, refusal: ValueParseError<Misread>) {
        let span = text.place.part(refusal.range.start, refusal.range.end);
        let fact = StackProblemDetails::Value { text: text.value.clone(), reason: refusal.reason };
        self.refuse(fact, ValueLocation { span, ..text.place });
    }

    /// Converts `deploy.restart_policy`, or else the short `restart`.
    ///
    /// Returns `None` if the spec gets no policy, so that Swarm's default applies. That is also so for
    /// `restart: "no"`, which therefore doesn't prevent restarts. An invalid `restart` is reported as Docker's
    /// error.
    pub(super) fn restart_policy(&mut self, service: &Named<Service>) -> Option<RestartPolicy> {
        let policy = service.deploy.as_ref().and_then(|it| it.restart_policy.as_ref());
        if let Some(policy) = policy {
            return Some(RestartPolicy {
                condition: owned(policy.condition.as_ref()),
                delay: policy.delay.as_ref().map(|it| it.value),
                max_attempts: policy.max_attempts.as_ref().map(|it| it.value),
                window: policy.window.as_ref().map(|it| it.value),
            });
        }

        let text = service.restart.as_ref()?;
        match restart::read_as(text, self.stack.release) {
            Ok(Policy::Unsaid) => None,
            Ok(Policy::Any { max_attempts }) => Some(RestartPolicy {
                condition: "any".to_owned(),
                max_attempts,
                ..RestartPolicy::default()
            }),
            Ok(Policy::OnFailure { max_attempts }) => Some(RestartPolicy {
                condition: "on-failure".to_owned(),
                max_attempts,
                ..RestartPolicy::default()
            }),
            Err(refusal) => {
                self.refuse_value(text, refusal.map(Misread::Restart));
                None
            }
        }
    }
}

pub(super) fn placement(service: &Service) -> Placement {
    let Some(deploy) = &service.deploy else { return Placement::default() };
    let it = &deploy.placement;
    let spread = |it: &Option<Text>| Preference {
        spread: Some(SpreadOver { spread_descriptor: owned(it.as_ref()) }),
    };
    Placement {
        constraints: plain(&it.constraints),
        preferences: it.preferences.iter().map(spread).collect(),
        max_replicas: number(it.max_replicas_per_node.as_ref()),
        ..Placement::default()
    }
}

pub(super) fn log_driver(service: &Service) -> Option<Driver> {
    service.logging.as_ref().map(|it| Driver {
        name: owned(it.driver.as_ref()),
        options: it.options.as_ref().map_or_default(map),
    })
}

fn generic(it: &Resource) -> Vec<GenericResource> {
    let resource = |it: &crate::stack::model::GenericResource| GenericResource {
        named_resource_spec: None,
        discrete_resource_spec: it.discrete.then(|| DiscreteResource {
            kind: owned(it.kind.as_ref()),
            value: number(it.value.as_ref()),
        }),
    };
    it.generic.iter().map(resource).collect()
}

fn number<T: Copy + Default>(it: Option<&Spanned<T>>) -> T {
    it.map_or(T::default(), |it| it.value)
}

//! How rules read the values of a stack: each is absent, unknown or known.
//!
//! The structs of the [model](super::model) cannot say that a value is unknown. They hold a stand-in
//! for it, which means nothing, and only its place tells the difference.

use crate::source::{Spanned, ValueLocation};
use crate::stack::model::{Deploy, Healthcheck, Resource, Service, Text, UpdateConfig};
use crate::value::keyword::ServiceMode;

/// A value of a stack file.
///
/// It has no default and no conversion to `Option`, so that each caller decides what an unknown
/// value means for it.
#[derive(Debug)]
pub enum FieldValue<'a, T> {
    Absent,
    /// The key is there, but its value depends on a variable or mark that only the deploy sets.
    Unknown(ValueLocation),
    Known(&'a Spanned<T>),
}

impl<T> Clone for FieldValue<'_, T> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<T> Copy for FieldValue<'_, T> {}

impl<'a, T> FieldValue<'a, T> {
    /// Reads a value of the model.
    pub fn of(value: impl Into<Option<&'a Spanned<T>>>) -> Self {
        match value.into() {
            None => Self::Absent,
            Some(value) if value.place.is_unset() => Self::Unknown(value.place),
            Some(value) => Self::Known(value),
        }
    }

    pub fn is_absent(self) -> bool {
        matches!(self, Self::Absent)
    }

    pub fn is_unknown(self) -> bool {
        matches!(self, Self::Unknown(_))
    }

    /// Whether the value is known and passes a test.
    pub fn is(self, test: impl FnOnce(&T) -> bool) -> bool {
        matches!(self, Self::Known(it) if test(&it.value))
    }

    /// Whether the value is unknown, or known and passes a test.
    pub fn may_be(self, test: impl FnOnce(&T) -> bool) -> bool {
        self.is_unknown() || self.is(test)
    }
}

/// Defines the methods that read the values of a service.
macro_rules! accessors {
    ($($(#[$doc:meta])* $name:ident: $kind:ty = |$service:ident| $value:expr;)*) => {
        impl Service {
            $(
                $(#[$doc])*
                pub fn $name(&self) -> FieldValue<'_, $kind> {
                    fn read($service: &Service) -> Option<&Spanned<$kind>> {
                        $value.as_ref()
                    }
                    FieldValue::of(read(self))
                }
            )*
        }
    };
}

fn deploy(service: &Service) -> Option<&Deploy> {
    service.deploy.as_deref()
}

fn limits(service: &Service) -> Option<&Resource> {
    deploy(service)?.resources.limits.as_ref()
}

fn reservations(service: &Service) -> Option<&Resource> {
    deploy(service)?.resources.reservations.as_ref()
}

fn update(service: &Service) -> Option<&UpdateConfig> {
    deploy(service)?.update_config.as_ref()
}

fn health(service: &Service) -> Option<&Healthcheck> {
    service.healthcheck.as_ref()
}

accessors! {
    /// `deploy.mode`.
    mode: String = |it| deploy(it)?.mode;
    /// `deploy.replicas`.
    replicas: u64 = |it| deploy(it)?.replicas;
    /// `deploy.endpoint_mode`.
    endpoint_mode: String = |it| deploy(it)?.endpoint_mode;
    /// `deploy.placement.max_replicas_per_node`.
    max_replicas_per_node: u64 = |it| deploy(it)?.placement.max_replicas_per_node;
    /// `deploy.resources.limits.memory`, in bytes.
    memory_limit: i64 = |it| limits(it)?.memory;
    /// `deploy.resources.limits.cpus`, as written.
    cpu_limit: String = |it| limits(it)?.cpus;
    /// `deploy.resources.reservations.memory`, in bytes.
    memory_reservation: i64 = |it| reservations(it)?.memory;
    /// `deploy.resources.reservations.cpus`, as written.
    cpu_reservation: String = |it| reservations(it)?.cpus;
    /// `deploy.update_config.order`.
    update_order: String = |it| update(it)?.order;
    /// `deploy.update_config.parallelism`.
    update_parallelism: u64 = |it| update(it)?.parallelism;
    /// `deploy.update_config.monitor`, in nanoseconds.
    update_monitor: i64 = |it| update(it)?.monitor;
    /// `deploy.update_config.failure_action`.
    failure_action: String = |it| update(it)?.failure_action;
    /// `deploy.restart_policy.condition`.
    restart_condition: String = |it| deploy(it)?.restart_policy.as_ref()?.condition;
    /// `healthcheck.disable`.
    disables_healthcheck: bool = |it| health(it)?.disable;
    /// `read_only`.
    read_only: bool = |it| it.read_only;
    /// `stop_grace_period`, in nanoseconds.
    stop_grace_period: i64 = |it| it.stop_grace_period;

    /// `user`.
    user: String = |it| it.user;
}

impl Service {
    /// Returns `deploy.mode` or its default, or `None` if the mode is unknown or invalid.
    pub fn known_mode(&self) -> Option<ServiceMode> {
        match self.mode() {
            FieldValue::Absent => Some(ServiceMode::Replicated),
            FieldValue::Unknown(_) => None,
            FieldValue::Known(mode) => ServiceMode::in_stack_file(mode),
        }
    }

    /// Returns the keys of the networks that it is on. Without `networks`, that is `default`.
    pub fn network_keys(&self) -> impl Iterator<Item = &str> + Clone {
        let listed = self.networks.iter().map(|it| it.name.value.as_str());
        listed.chain(self.networks.is_empty().then_some("default"))
    }

    /// Whether it is on the network with this key.
    pub fn is_on_network(&self, key: &str) -> bool {
        self.network_keys().any(|it| it == key)
    }

    /// Whether the mode is known to be `global`. A global job does not count.
    pub fn is_global(&self) -> bool {
        self.known_mode() == Some(ServiceMode::Global)
    }

    /// Whether the mode is known, and is meant as a job.
    pub fn is_job(&self) -> bool {
        self.mode().is(|mode| ServiceMode::looks_like_job(mode))
    }

    /// Whether a part of the image is unknown. If that is only its tag, the image itself counts as known.
    pub fn has_unknown_image_part(&self) -> bool {
        self.image.as_ref().is_some_and(|it| it.contains("${"))
    }

    /// `deploy.placement.constraints`. Each item may be unknown.
    pub fn constraints(&self) -> &[Text] {
        deploy(self).map_or(&[], |it| &it.placement.constraints)
    }
}

/// Whether an item of a list is unknown, so that the list may have any item.
pub fn has_unknown<'a>(items: impl IntoIterator<Item = &'a Text>) -> bool {
    items.into_iter().any(|it| FieldValue::of(it).is_unknown())
}

/// Returns the items of a list that are known.
pub fn known_items<'a, T: 'a>(
    items: impl IntoIterator<Item = &'a Spanned<T>>,
) -> impl Iterator<Item = &'a Spanned<T>> {
    items.into_iter().filter(|it| !FieldValue::of(*it).is_unknown())
}

/// Returns what precedes the first unknown part of a text, or `None` if it has no such part.
///
/// The words of a command that is one string share its place, so this also tells which of them are
/// unknown.
pub fn known_start(text: &Text) -> Option<&str> {
    if !text.place.is_unset() {
        return None;
    }
    text.value.split_once("${").map(|(start, _)| start)
}

/// Whether a text has an unknown part, and some value of it gives the text a prefix, in any case.
pub fn could_start_with(text: &Text, prefix: &str) -> bool {
    known_start(text).is_some_and(|start| {
        start.bytes().zip(prefix.bytes()).all(|(one, other)| one.eq_ignore_ascii_case(&other))
    })
}

/// Whether no part of a text is known.
pub fn could_be_anything(text: &Text) -> bool {
    known_start(text) == Some("") && text.value.find('}') == Some(text.value.len() - 1)
}

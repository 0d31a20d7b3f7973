//! Assumptions about the behavior of containers, which cannot be known before a deploy.

use std::collections::BTreeMap;

/// The assumed behavior of all containers, with overrides per service and per image.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Containers {
    pub usual: Behaviour,
    /// Overrides by service name.
    pub services: BTreeMap<String, Behaviour>,
    /// Overrides by image, spelled as in the spec.
    pub images: BTreeMap<String, Behaviour>,
}

impl Containers {
    /// Returns the behavior of a container. An image override wins over a service override.
    pub fn of(&self, service: &str, image: &str) -> Behaviour {
        let own = self.images.get(image).or_else(|| self.services.get(service));
        own.copied().unwrap_or(self.usual)
    }
}

/// The timing of a container in milliseconds, and an optional fault.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Behaviour {
    /// The time to pull the image and create the container.
    pub prepare: u64,
    /// The time from the start until the container runs, or is healthy if it has a health check.
    pub start: u64,
    /// The time from the stop signal until the container exits. At most the grace period.
    pub stop: u64,
    pub fault: Option<Fault>,
}

/// A simulated failure of a container.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fault {
    pub kind: FaultKind,
    /// How long the container runs before it crashes or completes, in milliseconds.
    pub after: u64,
    /// Limits the fault to the first tasks of the image. `None` applies it to all.
    pub first: Option<u64>,
}

/// The way in which a container fails.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKind {
    /// The image cannot be pulled.
    Reject,
    /// The container does not start, or never becomes healthy.
    Start,
    /// The container exits with an error.
    Crash,
    /// The container exits successfully.
    Complete,
    /// The container starts, but never becomes healthy or unhealthy.
    Hang,
}

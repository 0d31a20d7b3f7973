//! Finds the uses that had a listener before a change, and have none after it.

use crate::behavior::listening::{Listener, ListenerSource, PortUse, ServicePorts, UseKind};

/// The ports of a service on both sides of a change.
pub struct PortChange {
    pub before: ServicePorts,
    pub after: ServicePorts,
}

/// A use that a change separates from its listener.
pub struct PortMismatch {
    pub port_use: PortUse,
    /// The port on which the two agreed.
    pub old_port: u32,
    /// The listener that the use should lead to now.
    pub listener: Listener,
}

/// The side of a [`PortMismatch`] that has left the old port.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum MovedSide {
    Listener,
    Use,
    Both,
}

impl PortMismatch {
    pub(crate) fn moved_side(&self) -> MovedSide {
        if self.port_use.port == self.old_port {
            MovedSide::Listener
        } else if self.listener.port == self.old_port {
            MovedSide::Use
        } else {
            MovedSide::Both
        }
    }
}

impl PortChange {
    /// Returns the mismatches in the service's own settings.
    pub(crate) fn own_mismatches(&self) -> Vec<PortMismatch> {
        self.mismatches(&self.before.uses, &self.after.uses)
    }

    /// Returns the uses of a service's ports that reached a listener `before` a change, and are known to miss it
    /// `after` the change. A *use* is anything that connects, such as a published port or a health check.
    ///
    /// For example, `PORT` changes from 3000 to 4000, but `ports` still has `80:3000`.
    pub(crate) fn mismatches(&self, before: &[PortUse], after: &[PortUse]) -> Vec<PortMismatch> {
        // A listener with an unknown port might answer any use.
        if self.after.listeners.is_incomplete {
            return Vec::new();
        }

        let unanswered = after.iter().filter(|it| self.after.listeners.on(it.port).is_none());
        let mismatches = unanswered.filter_map(|port_use| {
            // Only report a use that reached a listener before the change.
            let old_port = port_use.predecessor(before, after)?.port;
            let matched = self.before.listeners.on(old_port)?;
            // We must also know where the program listens after it: on the old port, or on one that replaces it.
            let listener = self.after.listeners.on(old_port).or_else(|| self.successor(matched))?;

            // If no main port is known, a listener can be a *stand-in*, which is only inferred from a use such as a
            // health check. It can't confirm a use of its own kind, which `can_judge` checks. But a health check does
            // show where the program listened until the change added a setting such as `PORT`.
            let gets_first_setting = matched.source
                == ListenerSource::StandIn(UseKind::HealthCheck)
                && matches!(listener.source, ListenerSource::Setting(_));
            let is_evidence =
                gets_first_setting || [matched, listener].iter().all(|it| can_judge(it, port_use));
            is_evidence.then(|| PortMismatch {
                port_use: port_use.clone(),
                old_port,
                listener: listener.clone(),
            })
        });
        mismatches.collect()
    }

    /// Returns the listener that replaces the `lost` one, whose port a change has closed, as `PORT=4000` replaces
    /// `PORT=3000`.
    ///
    /// If a setting is only removed and the program's default is unknown, there is none: that may be the same port.
    fn successor(&self, lost: &Listener) -> Option<&Listener> {
        let listeners = || self.after.listeners.known.iter();
        let added = || listeners().filter(|it| self.before.listeners.on(it.port).is_none());

        // Assume that a file such as `nginx.conf` lists all ports. So the successor must be in one too, preferably with
        // a new port.
        let is_in_file = |it: &&Listener| matches!(it.source, ListenerSource::Config { .. });
        if is_in_file(&lost) {
            return added().chain(listeners()).find(is_in_file);
        }

        // Prefer the same setting with another value. A health check that moves alone proves nothing, because many
        // programs answer it on a port of its own.
        let same_source = added().find(|it| it.source == lost.source && it.is_main == lost.is_main);
        if let Some(listener) = same_source.filter(|it| !self.is_lone_health_check(it)) {
            return Some(listener);
        }

        // Otherwise, only a new main port replaces the main port. One such as `METRICS_PORT` has another purpose.
        added().find(|listener| {
            // A stand-in is only inferred from a use, such as a published port.
            let is_inferred = matches!(listener.source, ListenerSource::StandIn(_));
            // Assume that a port that was already in use was open, although no file that we have read said so.
            let was_open = self.before.uses.iter().any(|it| it.port == listener.port);
            lost.is_main && listener.is_main && !is_inferred && !was_open
        })
    }

    /// Whether only the health check uses the port of a listener. Many programs answer it on a port of its own.
    fn is_lone_health_check(&self, listener: &Listener) -> bool {
        let mut uses = self.after.uses.iter().filter(|it| it.port == listener.port);
        listener.source == ListenerSource::StandIn(UseKind::HealthCheck)
            && uses.all(|it| it.kind == UseKind::HealthCheck)
    }
}

/// Whether a listener says anything about a use. A stand-in is a use itself, so it cannot confirm its own kind.
fn can_judge(listener: &Listener, port_use: &PortUse) -> bool {
    match listener.source {
        ListenerSource::StandIn(UseKind::Published) => {
            matches!(port_use.kind, UseKind::Traefik | UseKind::Caddy)
        }
        ListenerSource::StandIn(kind) => kind != port_use.kind,
        _ => true,
    }
}

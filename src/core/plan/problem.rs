//! What speaks against a deploy, and whether it fails for that. `plan` and `diff` take their verdict and
//! their exit code from here, and the rules of `check` say of the same facts the same.

use crate::plan::{Plan, Service, Update};

/// What a problem is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// The managers have no quorum, and Swarm refuses every deploy.
    NoQuorum,
    /// Swarm refuses what the deploy changes of a service.
    Refused,
    /// The nodes reject the tasks of a service.
    Rejected,
    /// Tasks of the stack find no node.
    Pending,
    /// The update of a service that the deploy makes waits forever.
    UpdateStuck,
    /// The same of the next update, once the deploy is done.
    NextUpdateStuck,
    /// A network has fewer addresses than its tasks need.
    NoAddresses,
    /// The plan does not hold what the settings want.
    Policy,
    /// Not everything runs again without the nodes that the user named.
    NotSurvived,
    /// Whether all tasks find a node depends on the order in which Docker deploys the services.
    OrderMatters,
    /// A network has too few addresses for the extra tasks of an update.
    AddressesInUpdate,
    /// Tasks that the deploy leaves alone do not run now.
    NotRunning,
    /// Tasks of other services, which run in the swarm already, find no node.
    OthersPending,
}

impl Cause {
    /// Whether the deploy fails for it; else it is a risk.
    pub const fn is_fatal(self) -> bool {
        !matches!(
            self,
            Self::OrderMatters | Self::AddressesInUpdate | Self::NotRunning | Self::OthersPending
        )
    }
}

/// Something that speaks against a deploy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Problem {
    pub cause: Cause,
    /// Its place in the plan's list that the cause is about: services, updates, networks.
    pub at: usize,
}

impl Plan<'_> {
    /// Everything that speaks against the deploy, the worst first.
    pub fn problems(&self) -> Vec<Problem> {
        let mut found = Vec::new();
        let mut add = |cause: Cause, at: usize| found.push(Problem { cause, at });
        if !self.quorum.is_kept() {
            add(Cause::NoQuorum, 0);
        }
        for (at, it) in self.services.iter().enumerate() {
            if it.is_refused() {
                add(Cause::Refused, at);
            } else if it.rejected.is_some() {
                add(Cause::Rejected, at);
            } else if self.missing(at) > 0 {
                add(if it.key.is_some() { Cause::Pending } else { Cause::OthersPending }, at);
            } else if it.down.is_some() {
                add(Cause::NotRunning, at);
            }
        }
        for (at, it) in self.updates.iter().enumerate().filter(|it| self.is_stuck(it.1)) {
            add(if it.is_deploy { Cause::UpdateStuck } else { Cause::NextUpdateStuck }, at);
        }
        for (at, it) in self.addresses.iter().enumerate() {
            if it.is_exhausted() {
                add(Cause::NoAddresses, at);
            } else if it.is_short_in_update() {
                add(Cause::AddressesInUpdate, at);
            }
        }
        if !self.breaches.is_empty() {
            add(Cause::Policy, 0);
        }
        if self.what_if.as_ref().is_some_and(|it| !it.is_survived()) {
            add(Cause::NotSurvived, 0);
        }
        if self.order.is_some() {
            add(Cause::OrderMatters, 0);
        }
        found.sort();
        found
    }

    /// Whether the deploy comes to its end, everything runs then, and holds what the settings want.
    pub fn succeeds(&self) -> bool {
        !self.problems().iter().any(|it| it.cause.is_fatal())
    }

    /// How many tasks of the stack find no node.
    pub fn waiting(&self) -> usize {
        let own = (0..self.services.len()).filter(|it| self.services[*it].key.is_some());
        own.map(|it| self.missing(it)).sum()
    }

    /// How many tasks of a service are missing: those of a job that ends only wait for their turn.
    fn missing(&self, at: usize) -> usize {
        let ends = self.job_of(at).is_some_and(|it| it.done_at.is_some());
        if ends { 0 } else { self.services[at].missing() }
    }

    /// Whether an update waits forever, though the service's tasks run.
    fn is_stuck(&self, it: &Update) -> bool {
        it.never_ends() && self.services.get(it.service).map_or(0, Service::missing) == 0
    }
}

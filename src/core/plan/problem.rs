//! Lists the problems of a plan and decides which are fatal.
//!
//! The verdicts and exit codes of `plan` and `diff` come from here, and the rules of `check` must
//! agree with them.

use crate::plan::{Plan, PlannedService, Update};

/// The kind of a problem, ordered from most to least severe.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Cause {
    /// The managers have no quorum, and Swarm refuses every deploy.
    NoQuorum,
    /// Swarm rejects the update of a service.
    Refused,
    /// The nodes reject the tasks of a service.
    Rejected,
    /// Tasks of the stack stay pending.
    Pending,
    /// The update of a service that the deploy makes waits forever.
    UpdateStuck,
    /// The next update of a service after this deploy would wait forever.
    NextUpdateStuck,
    /// A network has fewer addresses than its tasks need.
    NoAddresses,
    /// The plan violates the policy.
    Policy,
    /// The stack does not recover from losing the nodes that the user named.
    NotSurvived,
    /// Whether all tasks find a node depends on the order in which Docker deploys the services.
    OrderMatters,
    /// A network has too few addresses for the extra tasks of an update.
    AddressesInUpdate,
    /// Tasks that the deploy does not change are not running now.
    NotRunning,
    /// Tasks of services outside the stack stay pending.
    OthersPending,
}

impl Cause {
    /// Whether this problem makes the deploy fail. Other problems are only risks.
    pub const fn is_fatal(self) -> bool {
        !matches!(
            self,
            Self::OrderMatters | Self::AddressesInUpdate | Self::NotRunning | Self::OthersPending
        )
    }
}

/// A problem with a deploy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct PlanProblem {
    pub cause: Cause,
    /// An index into the plan's services, updates or addresses, depending on the cause. Otherwise
    /// 0.
    pub at: usize,
}

impl Plan<'_> {
    /// Returns all problems, starting with the most severe.
    ///
    /// The exit codes of `plan` and `diff` follow from this list. It also has risks that don't fail the deploy,
    /// such as an unlucky order of the services. [`Cause::is_fatal`] tells them apart.
    pub fn problems(&self) -> Vec<PlanProblem> {
        let mut found = Vec::new();
        // The index is that of the service, update or network, and 0 for the plan as a whole.
        let mut add = |cause: Cause, index: usize| found.push(PlanProblem { cause, at: index });

        if !self.quorum.is_kept() {
            add(Cause::NoQuorum, 0);
        }

        for (index, service) in self.services.iter().enumerate() {
            if let Some(cause) = self.problem_of_service(index, service) {
                add(cause, index);
            }
        }

        for (index, update) in self.updates.iter().enumerate() {
            if self.is_stuck(update) {
                // An update that is not part of this deploy is the simulated next one, as for a new image.
                let cause =
                    if update.is_deploy { Cause::UpdateStuck } else { Cause::NextUpdateStuck };
                add(cause, index);
            }
        }

        for (index, network) in self.addresses.iter().enumerate() {
            if network.is_exhausted() {
                add(Cause::NoAddresses, index);
            } else if network.is_short_in_update() {
                add(Cause::AddressesInUpdate, index);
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

        // The variants of `Cause` are declared in order of severity.
        found.sort();
        found
    }

    /// Returns the first reason why the service at `index` does not run as wanted.
    fn problem_of_service(&self, index: usize, service: &PlannedService) -> Option<Cause> {
        if service.is_refused() {
            Some(Cause::Refused)
        } else if service.is_rejected(self.facts) {
            Some(Cause::Rejected)
        } else if self.missing(index) > 0 {
            let is_deployed = service.key.is_some();
            Some(if is_deployed { Cause::Pending } else { Cause::OthersPending })
        } else if service.down.is_some() {
            Some(Cause::NotRunning)
        } else {
            None
        }
    }

    /// Whether the plan has no fatal problem.
    pub fn succeeds(&self) -> bool {
        !self.problems().iter().any(|it| it.cause.is_fatal())
    }

    /// Returns the number of the stack's tasks that stay pending.
    pub fn waiting(&self) -> usize {
        let own = (0..self.services.len()).filter(|it| self.services[*it].key.is_some());
        own.map(|it| self.missing(it)).sum()
    }

    /// Returns the number of missing tasks of a service. If a job finishes, its pending tasks are
    /// only queued and do not count.
    fn missing(&self, at: usize) -> usize {
        let ends = self.job_of(at).is_some_and(|it| it.done_at.is_some());
        if ends { 0 } else { self.services[at].missing() }
    }

    /// Whether an update waits forever although the service has all of its tasks.
    fn is_stuck(&self, it: &Update) -> bool {
        it.never_ends() && self.services.get(it.service).map_or(0, PlannedService::missing) == 0
    }
}

//! Detects a service without a memory limit in a stack where most services have one.
//!
//! ## Why
//!
//! A container without a limit can use up all the memory on its node. The kernel then kills processes to free
//! memory, which can affect other services or Docker itself.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   api:
//!     image: example/api:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 512M}
//!   search:
//!     image: example/search:3.2
//!     deploy:
//!       resources:
//!         limits: {memory: 1G}
//!   web:
//!     image: example/shop:4.2
//! ```
//!
//! ## Fix
//!
//! Set a limit comfortably above the service's normal memory use, which you can measure with `docker stats`:
//!
//! ```yaml good
//! services:
//!   api:
//!     image: example/api:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 512M}
//!   search:
//!     image: example/search:3.2
//!     deploy:
//!       resources:
//!         limits: {memory: 1G}
//!   web:
//!     image: example/shop:4.2
//!     deploy:
//!       resources:
//!         limits: {memory: 512M}
//! ```
//!
//! ## Source
//!
//! Docker's manual, "Resource constraints". Swarm ignores limits when it chooses a node, and uses
//! only reservations.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{may_be_job, service_report_location};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::framework::rule::{Absence, Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "no-memory-limit",
    summary: "service has no memory limit, but most others have one",
    group: Group::Resources,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    absence: Absence::Common,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    if !most_have_limits(stack) {
        return;
    }
    for service in stack.services.iter().filter(|it| !has_limit(it) && !may_run_once(it)) {
        report(service, context);
    }
}

/// Reports that a service has no memory limit.
pub(super) fn report<'f>(
    service: &Named<Service>,
    context: &'f mut RuleContext,
) -> &'f mut Finding<Stated> {
    let message = format!(
        "{} has no memory limit and might use all memory of its node",
        backticked(&service.name.value)
    );
    context
        .report(service_report_location(service), message)
        .note("If the memory runs out, the kernel stops other processes, possibly Docker itself.")
        .help("set `deploy.resources.limits.memory` above its peak use; a task that needs more is killed")
}

/// Returns whether most long-running services, and at least two, have a memory limit. A service
/// without one was then probably overlooked.
pub(super) fn most_have_limits(stack: &Stack) -> bool {
    let runs_once = |service: &Service| {
        service.is_job() || service.restart_condition().is(|condition| condition == "none")
    };
    let limited = stack.services.iter().filter(|it| has_limit(it) && !may_run_once(it)).count();
    let unlimited = stack.services.iter().filter(|it| !has_limit(it) && !runs_once(it)).count();
    limited > 1 && limited > unlimited
}

/// Whether a service may be a job, or may not be restarted after it ends.
fn may_run_once(service: &Service) -> bool {
    may_be_job(service) || service.restart_condition().may_be(|it| it == "none")
}

/// Whether a service has a memory limit.
pub(super) fn has_limit(service: &Service) -> bool {
    !service.memory_limit().is_absent()
}

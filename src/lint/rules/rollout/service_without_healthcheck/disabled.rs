//! The healthcheck is turned off where an update relies on it.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::rollout::service_without_healthcheck::absent::relies_on_health;

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let Some(healthcheck) = &service.healthcheck else { return };
    let is_disabled = healthcheck.test.first().is_some_and(|it| it.value == "NONE")
        || service.disables_healthcheck().is(|it| *it);

    if is_disabled && relies_on_health(service) {
        let message = format!(
            "updates of {} need a health check, but it is disabled",
            backticked(&service.name.value)
        );
        context
            .draft()
            .mild_unless_added()
            .report(healthcheck.place, message)
            .note("Swarm treats a task as healthy as soon as its process starts.")
            .help("write a `test` that works for this service, instead of disabling the check");
    }
}

//! The healthcheck is turned off where an update relies on it.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{rolls_back, start_first};
use crate::models::words::code;
use crate::rules::framework::rule::Findings;

pub(super) fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    let Some(healthcheck) = &service.healthcheck else { return };
    let none = healthcheck.test.first().is_some_and(|it| it.value == "NONE");
    let relies = start_first(service).is_some() || rolls_back(service);
    if relies && (none || service.disables_healthcheck().is(|it| *it)) {
        found
            .draft()
            .mild_unless_added()
            .report(
                healthcheck.place,
                format!(
                    "updates of {} need a health check, but it is disabled",
                    code(&service.name.value)
                ),
            )
            .note("Swarm treats a task as healthy as soon as its process starts.")
            .help("write a `test` that works for this service, instead of disabling the check");
    }
}

//! An update relies on a health check that does not exist.

use swarm_plan_core::image;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::models::services::{
    image, is_official, known, may_be_job, replicas, rolls_back, start_first, update,
};
use crate::models::words::code;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Findings;
use crate::rules::shared::lifetime::restarts_on_failure;

pub(super) fn check(service: &Named<Service>, stack: &Stack, found: &mut Findings) {
    if service.healthcheck.is_some()
        || may_be_job(service)
        || stack.images.health_check(service).is_some()
    {
        return;
    }
    let order = start_first(service);
    let image = image(service);
    let relies = order.is_some() || rolls_back(service);
    // With a single replica, the old task stops first, so the health of the new one does not
    // matter.
    let rolling = replicas(service).map_or(update(service).is_some(), |it| it > 1);
    let (Some(image), true) = (image, relies || rolling) else { return };
    // Swarm's DNS lists only healthy tasks, so a check can keep tasks that look for each other from starting.
    let peers = format!("tasks.{}", service.name.value);
    let mut values = service.environment.iter().filter_map(|it| it.value.as_ref());
    if image::repository(&image.value) == "portainer/agent" || values.any(|it| it.value == peers) {
        return;
    }
    let at = order.or_else(|| update(service).and_then(|it| it.failure_action.as_ref()));
    let name = code(&service.name.value);
    let message = format!(
        "{name} has no health check, so Swarm cannot detect a version that starts but does not work"
    );
    // Docker's official images have no health check, so a Dockerfile based on one inherits none.
    let image_has_none = stack.images.config(service).map(|config| {
        let is_official = |base: &str| image::is_official(image::repository(base));
        config.healthcheck.is_some() || config.base.as_deref().is_none_or(is_official)
    });
    // People rarely write a check for a program that is not theirs.
    let is_stock = stack.images.dockerfile(service).is_none()
        && (is_official(image) || known(service).is_some());
    let is_minor = !relies || is_stock || image_has_none != Some(true);
    let finding = found
        .draft()
        .mild_unless_added()
        .milder_if(is_minor, Severity::Info)
        .report(at.unwrap_or(image), message);
    let help = if image_has_none == Some(true) {
        "add a `healthcheck`; the image does not define one"
    } else {
        "add a `healthcheck`, unless the image already defines one"
    };
    let condition = if restarts_on_failure(service) {
        "; also set `restart_policy.condition: any`, or an unhealthy task can stay down"
    } else {
        ""
    };
    finding.help(format!("{help}{condition}"));
    finding.note(
        "Swarm treats a task as healthy as soon as its process starts. Then it stops the old task, \
         and it does not roll back.",
    );
}

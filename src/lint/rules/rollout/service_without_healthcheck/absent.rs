//! An update relies on a health check that does not exist.

use swarm_plan_core::image;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::model::Text;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::behavior::services::{
    is_official, known_replica_count, may_be_job, recognized_image, resolved_image_text,
    rolls_back, start_first_setting, update_config_of,
};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::RuleContext;
use crate::rules::shared::lifetime::restarts_on_failure;

/// Reports a service without a health check, if its updates need one to tell whether a new task works.
pub(super) fn check(service: &Named<Service>, stack: &Stack, context: &mut RuleContext) {
    // A job has no rolling update, and the image can bring its own check.
    if service.healthcheck.is_some()
        || may_be_job(service)
        || stack.images.health_check(service).is_some()
    {
        return;
    }

    let Some(image) = resolved_image_text(service) else { return };
    // With several replicas, Swarm goes on to the next once a new task is healthy. If their number is unknown, an
    // `update_config` suggests several.
    let is_rolling =
        known_replica_count(service).map_or(update_config_of(service).is_some(), |it| it > 1);
    // Swarm's DNS lists only healthy tasks, so a check could keep tasks that look for each other from starting.
    if (relies_on_health(service) || is_rolling) && !looks_for_peers(service, image) {
        report(service, image, stack, context);
    }
}

/// Whether the settings of the update ask Swarm to act on the health of a new task.
pub(super) fn relies_on_health(service: &Service) -> bool {
    start_first_setting(service).is_some() || rolls_back(service)
}

/// Whether the tasks look for each other. Swarm's DNS lists only healthy tasks, so a check can keep them from starting.
fn looks_for_peers(service: &Named<Service>, image: &str) -> bool {
    let peers = format!("tasks.{}", service.name.value);
    let mut values = service.environment.iter().filter_map(|it| it.value.as_ref());
    image::image_repository_name(image) == "portainer/agent" || values.any(|it| it.value == peers)
}

/// Reports the missing check at the setting that relies on it, or else at the image.
fn report(service: &Named<Service>, image: &Text, stack: &Stack, context: &mut RuleContext) {
    let setting = start_first_setting(service)
        .or_else(|| update_config_of(service).and_then(|it| it.failure_action.as_ref()));
    let name = backticked(&service.name.value);
    let message = format!(
        "{name} has no health check, so Swarm cannot detect a version that starts but does not work"
    );

    let image_has_none = stack.images.inherits_no_health_check(service);
    // People rarely write a check for a program that is not theirs.
    let is_stock = stack.images.dockerfile(service).is_none()
        && (is_official(image) || recognized_image(service).is_some());
    // A warning needs `start-first` or a rollback that relies on the check, and proof that the image has none.
    let is_minor = !relies_on_health(service) || is_stock || !image_has_none;

    let finding = context
        .draft()
        .mild_unless_added()
        .downgrade_if(is_minor, Severity::Info)
        .report(setting.unwrap_or(image), message);
    finding.help(help(service, image_has_none));
    finding.note(
        "Swarm treats a task as healthy as soon as its process starts. Then it stops the old task, \
         and it does not roll back.",
    );
}

fn help(service: &Service, image_has_none: bool) -> String {
    let help = if image_has_none {
        "add a `healthcheck`; the image does not define one"
    } else {
        "add a `healthcheck`, unless the image already defines one"
    };
    let condition = if restarts_on_failure(service) {
        "; also set `restart_policy.condition: any`, or an unhealthy task might stay down"
    } else {
        ""
    };
    format!("{help}{condition}")
}

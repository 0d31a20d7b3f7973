//! The wording of the time for which Traefik still sends requests to a task that an update has stopped.

use swarm_plan_core::image;
use swarm_plan_core::plan::Plan;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_core::value::duration;

use crate::output::plan::amount::time;
use crate::rules::traefik::Labels;

/// The default time between two readings of the tasks, in milliseconds.
const REFRESH: u64 = 15_000;

/// Describes an update during which no task is missing.
pub(in crate::output) fn no_downtime(plan: &Plan, spec: &ServiceSpec) -> String {
    match lag(plan, spec) {
        Some(lag) => format!("no downtime, but Traefik lags {}", time(lag)),
        None => "no downtime".to_owned(),
    }
}

/// Explains the lag and its remedy, if the service has one.
pub(in crate::output::plan) fn traefik_lag(plan: &Plan, spec: &ServiceSpec) -> Option<String> {
    Some(format!(
        "Traefik reads the addresses of tasks every {}, and requests to a stopped task fail until then. The label \
         `traefik.swarm.lbswarm=true` (Traefik 2: `traefik.docker.lbswarm`) makes it use the virtual address.",
        time(lag(plan, spec)?)
    ))
}

/// Returns the longest time in milliseconds for which Traefik uses old addresses. `None` if it does not
/// route to the tasks of the service.
fn lag(plan: &Plan, spec: &ServiceSpec) -> Option<u64> {
    let labels = Labels::of_spec(&spec.labels);
    let is_routed = labels.leads_to_tasks() && labels.virtual_address().is_none();
    is_routed
        .then(|| plan.services.iter().filter_map(|it| refresh(it.spec)).max().unwrap_or(REFRESH))
}

/// Returns the time between two readings if a service runs Traefik, in milliseconds.
fn refresh(spec: &ServiceSpec) -> Option<u64> {
    let container = &spec.task_template.container_spec;
    if !image::has_role(&container.image, image::program::Role::Traefik) {
        return None;
    }
    let settings = container.args.iter().chain(&container.env).filter_map(|it| it.split_once('='));
    let mut values = settings.filter(|it| it.0.to_ascii_lowercase().ends_with("refreshseconds"));
    let millis = |value: &str| match value.parse::<u64>() {
        Ok(seconds) => seconds.checked_mul(1000),
        Err(_) => u64::try_from(duration::read(value).ok()? / 1_000_000).ok(),
    };
    Some(values.find_map(|it| millis(it.1)).unwrap_or(REFRESH))
}

//! Finds two problems that comparing specs cannot show: services that are down, and services
//! outside any stack.

use swarm_plan_core::cluster::running::Running;
use swarm_plan_core::swarm::convert::NAMESPACE_LABEL;

use crate::output::{masked_task_error, missing_tasks};

/// Returns the name of each such service, and what is wrong with it.
pub(super) fn troubles(running: &Running) -> Vec<(String, String)> {
    let mut found = Vec::new();
    for (name, service) in &running.services {
        if !service.spec.labels.contains_key(NAMESPACE_LABEL) {
            found.push((name.clone(), "was created by hand, and no file has it".to_owned()));
        }
        if let Some(shortfall) = service.shortfall(None) {
            let error = shortfall.error.as_deref().map(masked_task_error);
            let text = missing_tasks(shortfall.running, shortfall.desired, error.as_deref());
            found.push((name.clone(), text));
        }
    }
    found
}

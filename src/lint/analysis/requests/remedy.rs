//! Chooses the fewest edits with which updates stop losing requests.

use std::collections::BTreeMap;

use swarm_plan_core::image;
use swarm_plan_core::swarm::spec::{Mode, PortConfig, ServiceSpec};

use crate::analysis::requests::{InboundRoutes, RequestPath};

/// One change to a stack.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OutageEdit {
    /// Makes Traefik read the tasks every second. `proxy` is the name of its service, if that is known.
    Refresh {
        proxy: Option<String>,
        /// The option with its value, as a noun phrase in the form that the proxy reads.
        option: String,
    },
    /// Adds the label `lbswarm` of this provider.
    VirtualAddress {
        provider: &'static str,
    },
    HealthCheck,
    StartFirst,
}

/// The edits for the services of one report.
#[derive(Debug, Default)]
pub struct OutageRemedy<'a> {
    /// Each edit, with the services that need it.
    pub edits: BTreeMap<OutageEdit, Vec<&'a str>>,
    /// Whether an outage remains, because two tasks of a service cannot run side by side.
    pub is_partial: bool,
}

impl InboundRoutes {
    /// Returns the edits that keep the `services` from losing requests during an update, each with the services that
    /// need it.
    ///
    /// This covers three reasons for which requests fail, each with its own edit:
    ///
    /// - *Lag*: Traefik keeps using a task that has stopped. The edit changes the routing.
    /// - A new task gets requests before it is ready. The edit adds a health check.
    /// - A *gap*: for a time, no task runs at all. The edit sets `start-first`, but only for a service that also has
    ///   lag. If that would be unsafe, `is_partial` says that an outage remains.
    pub fn remedy<'a>(
        &self,
        services: impl IntoIterator<Item = &'a ServiceSpec>,
    ) -> OutageRemedy<'a> {
        let mut remedy = OutageRemedy::default();
        for spec in services.into_iter().filter(|it| !it.mode.is_job()) {
            // This says how requests reach the service, and whether it has a health check, if that is known.
            let entrance = self.of(spec);
            // For example, there is a gap if the only replica is updated with `order: stop-first`.
            let has_gap = stops_all_tasks(spec);
            let lacks_only_health_check = entrance.has_health_check == Some(false) && !has_gap;
            // Select the services, and start with the edit of their routing.
            let mut edits = match &entrance.way {
                // Traefik polls so rarely that it still uses a task after it has stopped, which `edit` corrects.
                RequestPath::Traefik { edit, .. } if entrance.lag().is_some() => vec![edit.clone()],
                // The routing needs no edit. The missing health check is added below.
                RequestPath::Traefik { .. } | RequestPath::VirtualAddress
                    if lacks_only_health_check =>
                {
                    Vec::new()
                }
                // A service with a gap and no lag is skipped even if it lacks a health check, since adding one would
                // not close the gap. The report of `plan` has separate advice on gaps, as a fallback for these edits.
                // The other skipped services are not known to lack anything, or get requests in another way.
                _ => continue,
            };

            // Only `start-first` closes the gap, and it needs the old and the new task to run together. If that is
            // unsafe, as with a writable volume, the service only gets the edit of its routing.
            if has_gap && !can_overlap(spec) {
                remedy.is_partial = true;
            } else {
                // Without a health check, a task gets requests as soon as it starts, so suggest one unless it is known
                // to exist.
                if entrance.has_health_check != Some(true) {
                    edits.push(OutageEdit::HealthCheck);
                }
                if has_gap {
                    edits.push(OutageEdit::StartFirst);
                }
            }

            for edit in edits {
                remedy.edits.entry(edit).or_default().push(&spec.name);
            }
        }
        remedy
    }
}

/// Whether an update stops all tasks before it starts one.
pub fn stops_all_tasks(spec: &ServiceSpec) -> bool {
    let config = spec.update_config.as_ref();
    let at_once = config.map_or(1, |it| it.parallelism);
    !spec.starts_first()
        && (at_once == 0
            || matches!(&spec.mode, Mode::Replicated(it) if it.replicas.unwrap_or(1) <= at_once))
}

/// Whether nothing suggests that a second task would damage data, or find no room.
pub fn can_overlap(spec: &ServiceSpec) -> bool {
    let task = &spec.task_template;
    let container = &spec.task_template.container_spec;
    container.mounts.iter().all(|it| it.read_only)
        && !image::recognize_image(&container.image).is_some_and(|it| it.is_keeper())
        && spec.endpoint_spec.iter().flat_map(|it| &it.ports).all(PortConfig::is_ingress)
        && task.placement.iter().all(|it| it.max_replicas == 0)
        && task.resources.iter().all(|it| it.reservations.is_none())
}

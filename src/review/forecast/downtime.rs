//! Which requests an update loses, and how to avoid that. Times are in milliseconds.

use std::fmt;
use std::iter::{once, repeat};

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{Plan, Update};
use swarm_plan_core::swarm::facts::SpecFacts;
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::requests::{
    Entrance, InboundRoutes, Outage, OutageEdit, OutageRemedy, RequestPath,
};
use swarm_plan_lint::behavior::calls::stale::StaleCall;

use crate::review::text::join_abbreviated;

/// The requests that an update loses. A length is `None` if the update was not simulated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Downtime {
    /// Without a health check, a new task gets requests before it listens.
    Unready,
    /// Traefik sends requests to stopped tasks until its next `refresh`. With `is_default`, the real interval is not known.
    StaleRoutes { refresh: u64, is_default: bool, length: Option<u64> },
    /// Traefik uses the new port of the service for its old tasks too.
    RoutedPortChanges,
    /// Old tasks call a port or a name that goes away.
    OldAddress(StaleCall),
    /// Some requests fail for this long, for another reason.
    Partial(u64),
    /// A port in host mode closes on one node after the other.
    OnEachNode(Option<u64>),
    /// The new task needs the same port in host mode while the old one still runs.
    PortMoves,
    /// No task answers.
    Whole(Option<u64>),
    /// No task answers for at most this long. It ends when Traefik finds the new task.
    UntilRefresh(u64),
    /// This proxy keeps the addresses of the old tasks until it restarts.
    UntilRestartOf(String),
}

impl Downtime {
    /// Whether all requests fail for some time.
    pub(crate) fn fails_all_requests(&self) -> bool {
        matches!(self, Self::Whole(_) | Self::UntilRefresh(_) | Self::UntilRestartOf(_))
    }

    /// Predicts which requests an update loses without simulating it, so without the length of the outage. Returns
    /// `None` if no loss is known.
    ///
    /// `entrance` says how requests reach the service. `stops_all` is set if the update stops all tasks before it
    /// starts a new one.
    pub(super) fn without_simulation(
        spec: &ServiceSpec,
        entrance: &Entrance,
        stops_all: bool,
    ) -> Option<Self> {
        Some(match &entrance.way {
            // This proxy keeps the addresses of the old tasks, so the outage outlasts even a full stop.
            RequestPath::ResolvedOnce(proxy) => Self::UntilRestartOf(proxy.clone()),
            _ if stops_all => Self::Whole(None),
            // No way from the outside is known.
            RequestPath::None => return None,
            // The old task still holds the port on its node, so the new one needs another node.
            RequestPath::HostPort if spec.starts_first() => Self::PortMoves,
            RequestPath::HostPort => Self::OnEachNode(None),
            // Traefik keeps sending requests to a stopped task until it reads the addresses again.
            RequestPath::Traefik { refresh, is_default, .. } if entrance.lag().is_some() => {
                Self::StaleRoutes { refresh: *refresh, is_default: *is_default, length: None }
            }
            // Without a health check, a new task gets requests before it listens.
            _ if entrance.has_health_check == Some(false) => Self::Unready,
            _ => return None,
        })
    }
}

impl fmt::Display for Downtime {
    /// Describes the lost requests as a phrase for a table or a sentence, such as "down for 15s". A length is in
    /// milliseconds, and is `None` if it is not known, as without a simulation.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Unready => f.write_str(
                "requests can fail until the new task is ready, because there is no health check",
            ),
            Self::StaleRoutes { length: Some(length), .. } => write!(
                f,
                "requests can fail for up to {} while Traefik switches tasks",
                format_duration(*length)
            ),
            Self::StaleRoutes { length: None, .. } => {
                f.write_str("requests can fail while Traefik switches tasks")
            }
            Self::RoutedPortChanges => {
                f.write_str("requests can fail while Traefik switches ports")
            }
            Self::OldAddress(_) => {
                f.write_str("requests can fail while old tasks call the old address")
            }
            Self::Partial(length) => {
                write!(f, "requests can fail for {}", format_duration(*length))
            }
            Self::OnEachNode(Some(length)) => {
                write!(f, "down for {} on each node", format_duration(*length))
            }
            Self::OnEachNode(None) => f.write_str("down on each node in turn"),
            Self::PortMoves => f.write_str("its port moves to another node"),
            Self::Whole(Some(length)) => write!(f, "down for {}", format_duration(*length)),
            Self::Whole(None) => f.write_str("down while it restarts"),
            Self::UntilRefresh(length) => {
                write!(
                    f,
                    "down for up to {} while Traefik switches tasks",
                    format_duration(*length)
                )
            }
            Self::UntilRestartOf(proxy) => write!(f, "down until {proxy} restarts"),
        }
    }
}

/// Returns which requests fail during a simulated update, and for how long. That depends on the way in which they
/// reach the service: through Traefik, a port in host mode, or Swarm's virtual address.
///
/// Returns `None` if none fail, or if the service has no clients to lose: it has no tasks before or after the
/// update, or is meant to exit.
pub(crate) fn downtime_of(
    routes: &InboundRoutes,
    plan: &Plan,
    update: &Update,
) -> Option<Downtime> {
    let service = &plan.services[update.service];
    let course = &update.course;
    if course.initial_running == 0
        || service.wanted() == 0
        || service.one_shot(&plan.services).is_some()
    {
        return None;
    }
    // A stuck update has no duration. It only counts here if at some point no task runs.
    if update.never_ends() {
        return (course.min_running == 0).then_some(Downtime::Whole(None));
    }

    let entrance = routes.of(service.spec);
    // `all` and `some` are the milliseconds in which every request fails, and in which at least some do.
    let Some(Outage { all, some }) = entrance.outage(update, plan.assumptions) else {
        // The outage outlasts the update, so its timeline does not matter: a proxy keeps the old addresses, or a
        // port in host mode moves to another node. Name that cause, even if all tasks also stop at once.
        let stops_all = false;
        return Downtime::without_simulation(service.spec, &entrance, stops_all);
    };
    if some == 0 {
        // No request is known to fail, but a service without a running task is still down. `below(1)` is that time.
        return (course.min_running == 0).then(|| Downtime::Whole(update.below(1)));
    }

    let keeps_task = course.min_running > 0;
    let keeps_one_of_several = keeps_task && course.initial_running > 1;
    // The service counts as down if all requests fail for a while. If one of several tasks always runs, "down" would
    // contradict the number of running tasks in the report.
    let is_down = all > 0 && !keeps_one_of_several;
    // Whether Traefik keeps sending requests to a task that has been told to stop.
    let lags = entrance.lag().is_some();
    // The first two arms name a specific cause. The others only tell a whole outage from a partial one.
    Some(match entrance.way {
        // Some task always runs, but a port in host mode closes on the node whose task is being replaced.
        RequestPath::HostPort if keeps_task => Downtime::OnEachNode(Some(all)),
        // Some task always runs and no route is stale, so the cause is a new task that gets requests too early.
        _ if keeps_task && !lags && entrance.has_health_check == Some(false) => Downtime::Unready,
        RequestPath::Traefik { .. } if is_down => Downtime::UntilRefresh(all),
        RequestPath::Traefik { refresh, is_default, .. } => {
            Downtime::StaleRoutes { refresh, is_default, length: Some(some) }
        }
        _ if is_down => Downtime::Whole(Some(all)),
        _ => Downtime::Partial(some),
    })
}

/// Returns help on how the updates of these services stop losing requests, such as by adding a health check. Each
/// item is one action, and the first names the goal. Empty if no edit would help.
pub(crate) fn outage_advice<'a>(
    routes: &InboundRoutes,
    services: impl IntoIterator<Item = &'a ServiceSpec>,
    facts: &SpecFacts,
) -> Vec<String> {
    let OutageRemedy { edits, is_partial } = routes.remedy(services);
    let mut previous = None;
    let mut clauses = Vec::new();
    for (edit, names) in &edits {
        // If the previous line has listed the same services, refer to them instead of listing them again.
        let is_repeated = previous.replace(names) == Some(names) && names.len() > 1;
        let shown: Vec<_> = names.iter().map(|it| facts.shown_name(it)).collect();
        let services =
            if is_repeated { "these services".to_owned() } else { join_abbreviated(&shown) };
        clauses.push(match edit {
            OutageEdit::Refresh { proxy, option } => {
                // This line names no service, so the next one cannot refer to it.
                previous = None;
                format!(
                    "configure {} with {option}",
                    proxy.as_deref().map_or("Traefik 3", |it| facts.shown_name(it))
                )
            }
            OutageEdit::VirtualAddress { provider } => format!(
                "add `traefik.{provider}.lbswarm=true` to the `deploy.labels` of {services}"
            ),
            OutageEdit::HealthCheck => format!("add a health check to {services}"),
            OutageEdit::StartFirst => format!(
                "use `order: start-first` for {services}, in `update_config` and `rollback_config`"
            ),
        });
    }

    let goal = if is_partial { "reduce failed requests" } else { "avoid failed requests" };
    let starts = once(format!("to {goal} during an update,")).chain(repeat("also".to_owned()));
    starts.zip(clauses).map(|(start, clause)| format!("{start} {clause}")).collect()
}

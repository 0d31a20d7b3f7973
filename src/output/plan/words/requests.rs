//! The wording of what requests see during an update, for `plan`, `diff` and the editor.

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Plan, Update};
use swarm_plan_core::swarm::spec::ServiceSpec;

use crate::analysis::requests::{Entrances, Outage, OutageEdit, OutageRemedy, RequestPath};
use crate::output::downtime::Downtime;
use crate::output::plan::words::replaces;
use crate::output::text::few;

/// Whether a service has several tasks, and some of them run throughout its update. Requests can still fail, but to
/// call it down would contradict its number of running tasks.
fn keeps_some_of_several(update: &Update) -> bool {
    update.course.initial_running > 1 && update.course.min_running > 0
}

impl Entrances {
    /// Says which requests from the outside fail, such as `down for 15s`. Returns `None` if none is
    /// known to.
    pub(crate) fn lost_requests(&self, plan: &Plan, update: &Update) -> Option<String> {
        self.downtime_at_entrance(plan, update).map(|it| it.to_string())
    }

    /// Returns the downtime of a simulated update, also for a service that only other services call.
    pub(crate) fn downtime(&self, plan: &Plan, update: &Update) -> Option<Downtime> {
        if let Some(downtime) = self.downtime_at_entrance(plan, update) {
            return Some(downtime);
        }

        let stops_all = update.course.initial_running > 0 && update.course.min_running == 0;
        if !stops_all || plan.services[update.service].wanted() == 0 {
            return None;
        }
        Some(
            update
                .below(1)
                .map_or(Downtime::Untimed, |it| Downtime::Whole(format!("for {}", time(it)))),
        )
    }

    /// Returns how long requests fail during an update, given the way in which they reach the service.
    fn downtime_at_entrance(&self, plan: &Plan, update: &Update) -> Option<Downtime> {
        let service = &plan.services[update.service];
        let runs_before_and_after = update.course.initial_running > 0 && service.wanted() > 0;
        if update.never_ends() || !runs_before_and_after {
            return None;
        }

        let entrance = self.of(service.spec);
        let Some(Outage { all, some }) = entrance.outage(update, plan.assumptions) else {
            // The outage outlasts the update.
            return Some(match entrance.way {
                RequestPath::ResolvedOnce(proxy) => {
                    Downtime::Whole(format!("until {proxy} restarts"))
                }
                _ => Downtime::PortMoves,
            });
        };
        if some == 0 {
            return None;
        }

        let is_down = all > 0 && !keeps_some_of_several(update);
        let lasts = time(if is_down { all } else { some });
        // Without a health check, a new task gets requests before it listens.
        let is_only_unready = entrance.has_health_check == Some(false)
            && entrance.lag().is_none()
            && update.course.min_running > 0;
        let how_long = match entrance.way {
            RequestPath::HostPort if update.course.min_running > 0 => {
                return Some(Downtime::OnEachNode(format!("for {}", time(all))));
            }
            _ if is_only_unready => {
                "until the new task is ready, because there is no health check".to_owned()
            }
            RequestPath::Traefik { .. } => {
                format!("for up to {lasts} while Traefik switches tasks")
            }
            _ => format!("for {lasts}"),
        };

        Some(if is_down { Downtime::Whole(how_long) } else { Downtime::Partial(how_long) })
    }

    /// Like [`Self::downtime`], for an update that was not simulated, and in which some task always runs.
    pub(in crate::output) fn downtime_without_plan(&self, spec: &ServiceSpec) -> Option<Downtime> {
        let entrance = self.of(spec);
        let starts_first = spec.starts_first();
        match &entrance.way {
            RequestPath::ResolvedOnce(proxy) => {
                Some(Downtime::Whole(format!("until {proxy} restarts")))
            }
            RequestPath::HostPort if starts_first => Some(Downtime::PortMoves),
            RequestPath::HostPort => Some(Downtime::OnEachNode("for a while".to_owned())),
            _ if entrance.lag().is_some() => {
                Some(Downtime::Partial("while Traefik switches tasks".to_owned()))
            }
            _ => None,
        }
    }

    /// Whether the service answers no request for some time.
    pub(in crate::output) fn is_down(&self, plan: &Plan, update: &Update) -> bool {
        let entrance = self.of(plan.services[update.service].spec);
        update.course.min_running == 0
            || !update.never_ends()
                && entrance
                    .outage(update, plan.assumptions)
                    .is_none_or(|it| it.all > 0 && !keeps_some_of_several(update))
    }

    /// Describes an update in which no task is missing, and no request is known to fail.
    pub(in crate::output) fn no_downtime(&self, spec: &ServiceSpec) -> &'static str {
        match self.of(spec).has_health_check {
            Some(true) => "no downtime",
            Some(false) => "no downtime if it starts instantly",
            None => "no downtime if the image has a health check",
        }
    }

    /// Returns help on how the updates of these services stop losing requests, with one action per line.
    pub(in crate::output) fn advice<'a>(
        &self,
        services: impl IntoIterator<Item = &'a ServiceSpec>,
    ) -> Option<String> {
        let OutageRemedy { edits, is_partial } = self.remedy(services);
        let clause = |(edit, names): (&OutageEdit, &Vec<&str>)| match edit {
            OutageEdit::Refresh { proxy, option } => {
                format!("configure {} with {option}", proxy.as_deref().unwrap_or("Traefik 3"))
            }
            OutageEdit::VirtualAddress { provider } => {
                format!(
                    "add `traefik.{provider}.lbswarm=true` to the `deploy.labels` of {}",
                    few(names)
                )
            }
            OutageEdit::HealthCheck => format!("add a health check to {}", few(names)),
            OutageEdit::StartFirst => {
                format!(
                    "use `order: start-first` for {}, in `update_config` and `rollback_config`",
                    few(names)
                )
            }
        };

        let clauses: Vec<String> = edits.iter().map(clause).collect();
        let goal = if is_partial { "reduce failed requests" } else { "avoid failed requests" };
        (!clauses.is_empty())
            .then(|| format!("to {goal} during an update, {}", clauses.join("\nalso ")))
    }

    /// Like [`Self::advice`], for the updates in the table of a plan.
    pub(crate) fn advice_for(&self, plan: &Plan) -> Option<String> {
        let is_deploy = replaces(plan);
        let shown =
            plan.updates.iter().filter(|it| it.is_deploy == is_deploy && plan.what_if.is_none());
        let losing = shown.filter(|it| self.lost_requests(plan, it).is_some());
        self.advice(losing.map(|it| plan.services[it.service].spec))
    }
}

//! What an update of a service does, and how it proceeds. `plan`, `diff` and the editor all describe this one value.
//!
//! Start with [`UpdateForecast`]. `downtime` works out which requests fail, and `method` words the order and the batches.

mod downtime;
mod method;

pub(crate) use downtime::outage_advice;
pub(crate) use downtime::{Downtime, downtime_of};
pub(crate) use method::UpdateMethod;

use swarm_plan_core::amount::format_duration;
use swarm_plan_core::plan::{OneShot, Plan, Update};
use swarm_plan_core::swarm::spec::ServiceSpec;
use swarm_plan_lint::analysis::requests::InboundRoutes;

/// An update that takes longer than this many milliseconds surprises whoever waits for the deploy.
const SLOW_UPDATE: u64 = 5 * 60 * 1000;

/// The course of an update whose new tasks work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct UpdateForecast {
    pub effect: UpdateEffect,
    pub starts_first: bool,
    /// `None` if the image decides, and is not known.
    has_health_check: Option<bool>,
    /// The number of tasks that are replaced together, or 0 for all.
    batch: u64,
    tasks: UpdatedTasks,
    length: UpdateLength,
}

/// What the clients of a service notice of its update.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum UpdateEffect {
    /// It has no clients, and only runs again.
    Reruns(OneShot),
    /// Every request gets an answer.
    Seamless,
    /// Some tasks always run, but a new one might get requests before it is ready.
    Rolling,
    Loses(Downtime),
}

/// The numbers of tasks in an update. They are `None` for a global service on unknown nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct UpdatedTasks {
    pub replaced: Option<u64>,
    pub all: Option<u64>,
}

/// What is known about the duration of an update, in milliseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum UpdateLength {
    Simulated(u64),
    /// The sum of the delays between its batches.
    AtLeast(u64),
    /// The delay after each of an unknown number of batches.
    PerBatch(u64),
}

impl UpdateForecast {
    /// Describes an update that was simulated on known nodes.
    pub(crate) fn simulated(plan: &Plan, update: &Update, entrances: &InboundRoutes) -> Self {
        let service = &plan.services[update.service];
        // Tasks that the deploy adds or removes do not count.
        let all = update.course.initial_running.min(service.wanted());
        // This deploy may replace only some tasks. Any other update is a hypothetical later one, which replaces all.
        let change = service.change.as_ref().filter(|_| update.is_deploy);
        let tasks = UpdatedTasks {
            replaced: Some(change.map_or(all, |it| it.replaced as u64)),
            all: Some(all),
        };

        // Start with the prediction from `update_config`, and replace its effect and duration with the simulated ones.
        // `one_shot` is set for a service that is meant to exit, such as a job.
        let one_shot = service.one_shot(&plan.services);
        let mut forecast = Self::configured(service.spec, tasks, one_shot, entrances);
        forecast.effect = forecast.effect_with(one_shot, downtime_of(entrances, plan, update));
        if let Some(length) = update.course.done_at {
            forecast.length = UpdateLength::Simulated(length);
        }
        forecast
    }

    /// Predicts an update from the service's `update_config`, without simulating it on nodes.
    ///
    /// `one_shot` is set for a service that is meant to exit, such as a job. `entrances` says how requests reach each
    /// service, which decides whether they fail.
    pub(crate) fn configured(
        spec: &ServiceSpec,
        tasks: UpdatedTasks,
        one_shot: Option<OneShot>,
        entrances: &InboundRoutes,
    ) -> Self {
        // Even without an inventory, a global service on one host is known to have one task.
        let has_one_task =
            tasks.all.is_none() && spec.mode.is_per_node() && spec.is_pinned_to_one_node();
        let tasks =
            if has_one_task { UpdatedTasks { replaced: Some(1), all: Some(1) } } else { tasks };

        let config = spec.update_config.as_ref();
        // Swarm replaces one task at a time by default, and all at once with `parallelism: 0`.
        let batch = config.map_or(1, |it| it.parallelism);
        // The spec has nanoseconds, and a forecast has milliseconds.
        let delay =
            config.and_then(|it| u64::try_from(it.delay / 1_000_000).ok()).unwrap_or_default();
        // The start of a task takes an unknown time, so only count the delays between the batches.
        let length = match tasks.replaced {
            _ if batch == 0 => UpdateLength::AtLeast(0),
            Some(tasks) => {
                UpdateLength::AtLeast(delay.saturating_mul(tasks.saturating_sub(1) / batch))
            }
            None => UpdateLength::PerBatch(delay),
        };

        let entrance = entrances.of(spec);
        let mut forecast = Self {
            effect: UpdateEffect::Rolling,
            starts_first: spec.starts_first(),
            has_health_check: entrance.has_health_check,
            batch,
            tasks,
            length,
        };
        // All tasks stop together if the update is stop-first, has only one batch, and spares no task. It can spare
        // those that already have the new version.
        let keeps_some = tasks.replaced.zip(tasks.all).is_some_and(|(some, all)| some < all);
        let stops_all = !forecast.starts_first && !keeps_some && forecast.is_one_batch();
        forecast.effect = forecast
            .effect_with(one_shot, Downtime::without_simulation(spec, &entrance, stops_all));
        forecast
    }

    fn effect_with(&self, one_shot: Option<OneShot>, downtime: Option<Downtime>) -> UpdateEffect {
        match (one_shot, downtime) {
            (Some(kind), _) => UpdateEffect::Reruns(kind),
            (None, Some(downtime)) => UpdateEffect::Loses(downtime),
            // On unknown nodes, a global service might have only one task.
            _ if self.has_health_check == Some(true)
                && (self.tasks.all.is_some() || self.starts_first) =>
            {
                UpdateEffect::Seamless
            }
            _ => UpdateEffect::Rolling,
        }
    }

    fn is_one_batch(&self) -> bool {
        self.batch == 0 || self.tasks.replaced.is_some_and(|it| self.batch >= it)
    }

    /// Returns the requests that are known to fail.
    pub(crate) fn downtime(&self) -> Option<&Downtime> {
        if let UpdateEffect::Loses(downtime) = &self.effect { Some(downtime) } else { None }
    }

    /// Whether it takes more than five minutes until the last task is replaced.
    pub(crate) fn is_slow(&self) -> bool {
        let (UpdateLength::Simulated(length)
        | UpdateLength::AtLeast(length)
        | UpdateLength::PerBatch(length)) = self.length;
        length > SLOW_UPDATE && !self.is_one_batch()
    }

    fn is_single_task(&self) -> bool {
        self.tasks.all == Some(1)
    }

    /// Returns the effect in a few words, such as `down for 15s`.
    pub(crate) fn summary(&self) -> String {
        let fixed = match &self.effect {
            UpdateEffect::Reruns(OneShot::Job) => "runs as a job",
            UpdateEffect::Reruns(OneShot::Once) => "runs once",
            UpdateEffect::Reruns(OneShot::Repeats) => "reruns whenever it exits",
            UpdateEffect::Reruns(OneShot::Scheduled) => "runs on a schedule",
            UpdateEffect::Seamless => "no downtime",
            // With stop-first, say how many tasks stay up, as in `2 of 3 stay up`.
            UpdateEffect::Rolling if !self.starts_first => return self.tasks_that_stay(),
            // It is not known whether there is a health check, as when the image might have one.
            UpdateEffect::Rolling if self.has_health_check.is_none() => {
                "no downtime if health-checked"
            }
            UpdateEffect::Rolling => "no downtime if it starts instantly",
            // With several batches, the other replicas still answer, so only some requests fail.
            UpdateEffect::Loses(Downtime::Unready) if self.is_one_batch() => {
                "requests fail: no health check"
            }
            UpdateEffect::Loses(Downtime::Unready) => "some requests can fail: no health check",
            UpdateEffect::Loses(Downtime::StaleRoutes { length: None, .. }) => {
                "Traefik drops some requests"
            }
            UpdateEffect::Loses(Downtime::StaleRoutes { length: Some(length), .. }) => {
                return format!("requests can fail for up to {}", format_duration(*length));
            }
            UpdateEffect::Loses(Downtime::UntilRefresh(length)) => {
                return format!("down for up to {}", format_duration(*length));
            }
            UpdateEffect::Loses(downtime) => return downtime.to_string(),
        };
        fixed.to_owned()
    }

    fn tasks_that_stay(&self) -> String {
        let Some((replaced, all)) = self.tasks.replaced.zip(self.tasks.all) else {
            return "stays up on the other nodes".to_owned();
        };
        match all.saturating_sub(if self.is_one_batch() { replaced } else { self.batch }) {
            _ if all == 0 => "no running task to update".to_owned(),
            1 => format!("1 of {all} stays up"),
            left => format!("{left} of {all} stay up"),
        }
    }

    /// Returns the batch size, the order and the duration, such as `2 at a time, start-first, 1m55s`. A single task has
    /// only an order.
    pub(crate) fn method(&self) -> String {
        self.method_beside(None)
    }

    /// Describes how the update proceeds, such as `2 at a time, start-first, 1m55s`, for a row of a table. A batch size
    /// or an order is left out if it is the `usual` one, which the table states once. The result can be empty.
    pub(crate) fn method_beside(&self, usual: Option<UpdateMethod>) -> String {
        let duration = match self.length {
            // A single task is described by its order alone.
            _ if self.is_single_task() => None,
            // With a `usual` method, the order may be left out, and a bare duration would then read as the downtime. A
            // slow update gets the verb too. Any other goes without it, to keep the row short.
            UpdateLength::Simulated(length) if self.is_slow() || usual.is_some() => {
                Some(format!("takes {}", format_duration(length)))
            }
            UpdateLength::Simulated(length) => Some(format_duration(length)),
            // Without a simulation, only the delays between batches are known. They are worth showing if they are long.
            UpdateLength::AtLeast(length) if self.is_slow() => {
                Some(format!("takes over {}", format_duration(length)))
            }
            UpdateLength::PerBatch(delay) if self.is_slow() => {
                Some(format!("{} apart", format_duration(delay)))
            }
            _ => None,
        };
        let mut parts = self.differences(usual);
        parts.extend(duration);
        parts.join(", ")
    }
}

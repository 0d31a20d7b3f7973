//! The order and the batch size of an update, which a table states once if most of its rows share them.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::fmt;

use swarm_plan_core::plural::format_count;

use crate::review::forecast::UpdateForecast;

/// How Swarm replaces the tasks of a service.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct UpdateMethod {
    starts_first: bool,
    batch: Batch,
}

/// The tasks that are replaced together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Batch {
    Tasks(u64),
    All,
}

impl UpdateMethod {
    fn of(forecast: &UpdateForecast) -> Self {
        let batch = if forecast.is_single_task() || forecast.batch == 1 {
            Batch::Tasks(1)
        } else if forecast.is_one_batch() {
            Batch::All
        } else {
            Batch::Tasks(forecast.batch)
        };
        Self { starts_first: forecast.starts_first, batch }
    }

    /// Returns the method that most of these updates have. Swarm's default wins a tie.
    pub(crate) fn commonest<'a>(all: impl Iterator<Item = &'a UpdateForecast>) -> Option<Self> {
        let mut counts: BTreeMap<Self, usize> = BTreeMap::new();
        for forecast in all {
            *counts.entry(Self::of(forecast)).or_default() += 1;
        }
        counts.into_iter().min_by_key(|(_, count)| Reverse(*count)).map(|(method, _)| method)
    }

    fn order(self) -> &'static str {
        if self.starts_first { "start-first" } else { "stop-first" }
    }
}

impl fmt::Display for UpdateMethod {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let order = self.order();
        match self.batch {
            Batch::Tasks(tasks) => write!(f, "{order}, {} at a time", format_count(tasks, "task")),
            Batch::All => write!(f, "{order}, all tasks at once"),
        }
    }
}

impl UpdateForecast {
    /// Returns the batch size and the order, such as `2 at a time` and `start-first`, unless the `usual` method has the
    /// same. A single task has no batch size.
    pub(crate) fn differences(&self, usual: Option<UpdateMethod>) -> Vec<String> {
        let own = UpdateMethod::of(self);
        let mut parts = Vec::new();
        if !self.is_single_task() && usual.is_none_or(|it| it.batch != own.batch) {
            parts.push(match own.batch {
                Batch::Tasks(tasks) => format!("{tasks} at a time"),
                Batch::All => "all at once".to_owned(),
            });
        }
        if usual.is_none_or(|it| it.starts_first != own.starts_first) {
            parts.push(own.order().to_owned());
        }
        parts
    }
}

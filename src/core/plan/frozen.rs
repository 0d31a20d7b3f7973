//! A plan that threads can share. A [`Plan`] itself has `Rc`s in its public fields.

use std::rc::Rc;

use crate::cluster::TaskState;
use crate::plan::{Plan, PlannedService, Update};
use crate::rollout::{DeadEnd, Left, RolloutSummary, Stuck};

/// Returns a new copy of a value on each call.
type FrozenValue<'a, T> = Box<dyn Fn() -> T + Send + Sync + 'a>;

/// A plan in a form that is `Send` and `Sync`.
pub struct FrozenPlan<'a> {
    without_updates: FrozenValue<'a, Plan<'a>>,
    /// Each with the index of its service. They are most of a large plan.
    updates: Vec<(usize, FrozenValue<'static, Update>)>,
}

impl<'a> FrozenPlan<'a> {
    /// Returns a copy of the plan.
    pub fn thaw(&self) -> Plan<'a> {
        self.thaw_with_updates_of(|_| true)
    }

    /// Returns a copy that has only the updates of the services that are `wanted`.
    pub fn thaw_with_updates_of(&self, wanted: impl Fn(&PlannedService) -> bool) -> Plan<'a> {
        let plan = (self.without_updates)();
        let updates = self.updates.iter().filter(|(service, _)| wanted(&plan.services[*service]));
        Plan { updates: updates.map(|(_, update)| update()).collect(), ..plan }
    }
}

/// Freezes a struct. The fields before the semicolon are cloned, and each other is frozen by its function.
macro_rules! freeze {
    ($value:expr, $name:ident { $($plain:ident),*; $($deep:ident: $how:expr),* }) => {{
        let $name { $($plain,)* $($deep,)* } = $value;
        $(let $deep = $how($deep);)*
        Box::new(move || $name { $($plain: Clone::clone(&$plain),)* $($deep: $deep(),)* })
    }};
}

impl<'a> Plan<'a> {
    /// Turns the plan into a form that is `Send` and `Sync`.
    #[doc(hidden)]
    pub fn freeze(mut self) -> FrozenPlan<'a> {
        let updates = self.updates.drain(..).map(|it| (it.service, update(it))).collect();
        let without_updates: FrozenValue<_> = freeze!(self, Self {
            stack, cluster, facts, services, loads, pending, order, order_waits, order_remedies,
            quorum, failures, failures_left_out, what_if, addresses, capacities, jobs, assumptions,
            breaches, is_abridged;
            updates: each(update)
        });
        FrozenPlan { without_updates, updates }
    }
}

fn update(it: Update) -> FrozenValue<'static, Update> {
    let dead_end = |it| -> FrozenValue<_> { freeze!(it, DeadEnd { kind, task; message: text }) };
    freeze!(it, Update {
        service, start_first, is_deploy, at_once, steps, tracks, crash, reasons, remedies,
        less_is_no_help, shared;
        course: self::course, dead_ends: each(dead_end)
    })
}

/// Turns the summary of a rollout into a closure that rebuilds it, so that threads can share it despite its `Rc`s.
///
/// `freeze!` clones the fields before the semicolon. Those after it hold an `Rc`, and each names its conversion.
fn course(it: RolloutSummary) -> FrozenValue<'static, RolloutSummary> {
    let state = |(state, image): (TaskState, _)| -> FrozenValue<_> {
        let image = text(image);
        Box::new(move || (state, image()))
    };
    let left_task = |it| -> FrozenValue<_> {
        freeze!(it, Left { task, place, node, state, desired, is_current; message: text })
    };
    let stuck_task =
        |it| -> FrozenValue<_> { freeze!(it, Stuck { task, state, refused; message: text }) };
    freeze!(it, RolloutSummary {
        service, update, done_at, initial_running, min_running, max_running, end_running,
        max_alive, tasks_created, below_initial;
        last: each(state), left: each(left_task), stuck: each(stuck_task)
    })
}

fn text(it: Rc<str>) -> FrozenValue<'static, Rc<str>> {
    let text = String::from(&*it);
    drop(it);
    Box::new(move || Rc::from(text.as_str()))
}

fn each<T: 'static>(
    one: impl Fn(T) -> FrozenValue<'static, T>,
) -> impl Fn(Vec<T>) -> FrozenValue<'static, Vec<T>> {
    move |all| {
        let all: Vec<_> = all.into_iter().map(&one).collect();
        Box::new(move || all.iter().map(|it| it()).collect())
    }
}

//! The databases that somebody has to fill before a release can go on.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use swarm_plan_core::image::Kind;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::swarm::lifetime;

use crate::rules::framework::change::ChangeFacts;
use crate::rules::framework::finding::{Finding, LeftData};
use crate::rules::shared::clusters::store;
use crate::rules::shared::order::Dependencies;

/// One `docker stack deploy` updates its services within this time, in random order.
const SAME_DEPLOY: Duration = Duration::from_secs(2);

/// A database with callers that starts without its data.
#[derive(Clone, Debug)]
pub struct Restore {
    /// The key of the database.
    pub service: String,
    pub data: LeftData,
    /// Whether an earlier deploy has already started it, so that all steps have to wait.
    pub is_overdue: bool,
}

/// Returns the restores that a deploy needs, one for each database. `findings` include those that comments accept.
pub fn needed<'a>(
    findings: impl Iterator<Item = &'a Finding>,
    facts: &ChangeFacts,
    diff: &Diff,
    stack: &Stack,
    dependencies: &Dependencies,
) -> Vec<Restore> {
    let mut left = BTreeMap::new();
    for (key, data) in findings.filter_map(|it| it.service.as_ref().zip(it.left_data())) {
        left.entry(key).or_insert((data, false));
    }
    for (key, data) in &facts.recently_left_data {
        left.entry(key).or_insert((data, true));
    }

    let restores = left.into_iter().filter_map(|(key, (data, is_overdue))| {
        store(stack.service(key)?).filter(|it| it.kind == Kind::Database)?;
        let name = &diff.specs.services.get(key)?.name;
        let callers = callers(name, diff, dependencies);
        // A release that has reached a caller has already passed the stop.
        let has_gone_on = is_overdue && callers.iter().any(|it| is_updated_since(it, name, stack));
        (!callers.is_empty() && !has_gone_on).then(|| Restore {
            service: key.clone(),
            data: data.clone(),
            is_overdue,
        })
    });
    restores.collect()
}

/// Returns the services that call a `database` after the deploy or now, also from other stacks.
fn callers<'a>(
    database: &'a str,
    diff: &Diff<'a>,
    dependencies: &'a Dependencies,
) -> BTreeSet<&'a str> {
    let mut callers: BTreeSet<_> = dependencies.users_of(database).collect();
    if let Some(running) = diff.running.service(database) {
        let specs = diff.running.services.values().map(|it| &it.spec);
        callers.extend(specs.filter(|it| lifetime::calls(it, &running.spec)).map(|it| &*it.name));
    }
    callers
}

/// Whether a `caller` was updated together with a `database`, or later.
fn is_updated_since(caller: &str, database: &str, stack: &Stack) -> bool {
    let updates = &stack.context.inventory.reported.updated_at;
    let times = updates.get(caller).zip(updates.get(database));
    times.is_some_and(|(of_caller, of_database)| *of_caller + SAME_DEPLOY >= *of_database)
}

//! Selects the pending services that can affect an update. An update frees little capacity, which
//! goes to the services at the head of each queue. The others need not be simulated.

use crate::rollout::claims::Claims;
use crate::rollout::settled::Settled;
use crate::scheduler::{Choice, Demand, Vacated};
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// The replicated services and jobs that fit on no node, with one queue per distinct demand.
#[derive(Debug, Default)]
pub(super) struct Queues<'a> {
    all: Vec<Queue<'a>>,
    /// Maps the fingerprint of a demand to the index of the queue that services with this demand
    /// share.
    places: FxHashMap<u64, usize>,
}

#[derive(Debug)]
struct Queue<'a> {
    demand: Arc<Demand<'a>>,
    /// Sorted by index.
    services: Vec<Queued>,
    /// The total number of pending tasks.
    tasks: usize,
}

/// A service in a queue.
#[derive(Clone, Copy, Debug)]
struct Queued {
    /// An index into the settled services.
    service: usize,
    /// The number of its pending tasks.
    waiting: usize,
}

impl<'a> Queues<'a> {
    /// Appends a service to its queue. `waiting` of its `replicas` are pending.
    pub(super) fn add(
        &mut self,
        service: usize,
        demand: Arc<Demand<'a>>,
        waiting: usize,
        replicas: u64,
    ) {
        let new = self.all.len();
        // A service with a limit per node can leave capacity to later ones, so it gets its own
        // queue.
        let is_limited = (1..replicas).contains(&demand.max_replicas);
        let at =
            if is_limited { new } else { *self.places.entry(demand.fingerprint()).or_insert(new) };

        if let Some(queue) =
            self.all.get_mut(at).filter(|it| it.demand.has_same_requirements(&demand))
        {
            queue.services.push(Queued { service, waiting });
            queue.tasks += waiting;
        } else {
            self.all.push(Queue {
                demand,
                services: vec![Queued { service, waiting }],
                tasks: waiting,
            });
        }
    }

    /// Returns the indexes of the services that might get the capacity of the tasks of `own`.
    ///
    /// Takes services from each queue until they have more pending tasks than can fit. It starts at
    /// the end that `choice` schedules first, or at both ends for a random order. Services for
    /// which earlier ones leave nothing are omitted.
    pub(super) fn served(&self, own: usize, settled: &Settled<'a>, choice: &Choice) -> Vec<usize> {
        if self.all.is_empty() {
            return Vec::new();
        }

        let Settled { services, state, .. } = settled;
        let gone = services[own].tasks.iter().map(|(_, held)| held).collect();
        let vacated = Vacated::of(state, &services[own].demand, gone);
        let mut claims = Claims::new(&vacated);
        // Maps an index in a list of `all` items to its position in the scheduling order.
        let turn =
            |at: usize, all: usize| if let Choice::Reverse = choice { all - 1 - at } else { at };

        let mut heads = Vec::new();
        for at in 0..self.all.len() {
            let Queue { demand, services: queue, tasks } = &self.all[turn(at, self.all.len())];
            let first = queue[turn(0, queue.len())].service;
            if claims.exclude(turn(first, services.len()), demand) {
                continue;
            }
            let room = vacated.room(demand, &services[queue[0].service].live, *tasks);
            if room == 0 {
                continue;
            }

            let others = (0..queue.len()).map(|at| queue[turn(at, queue.len())]);
            let others = others.filter(|it| it.service != own);
            if let Choice::Random(_) = choice {
                let both_ends = head(others.clone(), room).chain(head(others.rev(), room));
                heads.extend(both_ends.map(|it| it.service));
                continue;
            }

            for Queued { service, waiting } in head(others, room) {
                let pending = &services[service];
                let turn = turn(service, services.len());
                if claims.exclude(turn, demand) {
                    break;
                }
                claims.add(turn, &pending.demand, &pending.live, waiting);
                heads.push(service);
            }
        }

        // A later queue can hold services that are scheduled earlier, so check the claims again.
        heads.retain(|&it| !claims.exclude(turn(it, services.len()), &services[it].demand));
        heads
    }
}

/// Returns the shortest prefix of `queue` that has more than `room` pending tasks, or the whole
/// queue.
fn head(queue: impl Iterator<Item = Queued>, room: usize) -> impl Iterator<Item = Queued> {
    queue.scan(0, move |before, queued| {
        let is_served = *before <= room;
        *before += queued.waiting;
        is_served.then_some(queued)
    })
}

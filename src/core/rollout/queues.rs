//! Selects the pending services that can affect an update. An update frees little capacity, which
//! goes to the services at the head of each queue. The others need not be simulated.

use crate::rollout::claims::CapacityClaims;
use crate::rollout::settled::Settled;
use crate::scheduler::{Demand, TieBreaker, VacatedNodes};
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// The replicated services and jobs that fit on no node, with one queue per distinct demand.
#[derive(Debug, Default)]
pub(super) struct PendingQueues<'a> {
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

impl<'a> PendingQueues<'a> {
    /// Queues a service whose pending tasks fit on no node. `waiting` of its `replicas` are pending, and `demand`
    /// is what each needs from a node.
    ///
    /// Such a service may take the room that another one's update frees. Services with the same requirements share
    /// a queue, so that `contenders` computes their room only once.
    pub(super) fn add(
        &mut self,
        service: usize,
        demand: Arc<Demand<'a>>,
        waiting: usize,
        replicas: u64,
    ) {
        let new_queue = self.all.len();
        // `contenders` assumes that the first services of a queue use up the room. One that can reach its
        // `max_replicas_per_node` may leave room to later ones, so it gets its own queue. A limit of 0 means none, and
        // one of `replicas` or more never stops a task.
        let is_limited = (1..replicas).contains(&demand.max_replicas);
        let queue_index = if is_limited {
            new_queue
        } else {
            *self.places.entry(demand.fingerprint()).or_insert(new_queue)
        };

        // Join the queue if it exists and its requirements are really equal, which equal fingerprints don't prove.
        if let Some(queue) =
            self.all.get_mut(queue_index).filter(|it| it.demand.has_same_requirements(&demand))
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

    /// Returns the indexes of the services whose pending tasks might take the room that an update of the service
    /// `updated` frees. The others can be left out of that simulation, which keeps it fast on a full swarm.
    ///
    /// Each queue has services with the same requirements, so only its first few can get any of that room. A *turn* is
    /// a position in the scheduling order, which `choice` decides.
    pub(super) fn contenders(
        &self,
        updated: usize,
        settled: &Settled<'a>,
        choice: &TieBreaker,
    ) -> Vec<usize> {
        if self.all.is_empty() {
            return Vec::new();
        }

        let Settled { services, state, .. } = settled;
        // `vacated` describes the nodes of `updated` as if its tasks had released what they hold.
        let released = services[updated].tasks.iter().map(|(_, held)| held).collect();
        let vacated = VacatedNodes::of(state, &services[updated].demand, released);
        // `claims` records the room that the selected services take. `claims.exclude` says whether that certainly
        // leaves nothing for a service with a later turn.
        let mut claims = CapacityClaims::new(&vacated);
        let turn_of = |service: usize| turn(choice, service, services.len());

        let mut contenders = Vec::new();
        for Queue { demand, services: queue, tasks } in in_turn(choice, &self.all) {
            // If nothing is left for the service that this queue schedules first, nothing is left for the rest.
            let first = queue[turn(choice, 0, queue.len())].service;
            if claims.exclude(turn_of(first), demand) {
                continue;
            }
            // An upper bound on the number of this queue's tasks that fit on those nodes. The services of a queue need
            // the same, so any of them can stand for the others.
            let room = vacated.room(demand, &services[queue[0].service].live, *tasks);
            if room == 0 {
                continue;
            }

            let candidates = in_turn(choice, queue).copied().filter(|it| it.service != updated);
            // In a random order, it is unknown which services come first, so both ends of the queue serve as a sample,
            // and no claims are recorded. `head` takes services until they have more than `room` pending tasks.
            if let TieBreaker::Random(_) = choice {
                let both_ends = head(candidates.clone(), room).chain(head(candidates.rev(), room));
                contenders.extend(both_ends.map(|it| it.service));
                continue;
            }

            for Queued { service, waiting } in head(candidates, room) {
                let pending = &services[service];
                let turn = turn_of(service);
                if claims.exclude(turn, demand) {
                    break;
                }
                claims.add(turn, &pending.demand, &pending.live, waiting);
                contenders.push(service);
            }
        }

        // A later queue can hold services that are scheduled earlier, so check the claims again.
        contenders.retain(|&service| !claims.exclude(turn_of(service), &services[service].demand));
        contenders
    }
}

/// Maps an index in a list of `length` items to its position in the scheduling order, and back.
fn turn(choice: &TieBreaker, index: usize, length: usize) -> usize {
    if let TieBreaker::Reverse = choice { length - 1 - index } else { index }
}

/// Returns `items` in the order in which `choice` schedules them.
fn in_turn<'i, T>(
    choice: &TieBreaker,
    items: &'i [T],
) -> impl DoubleEndedIterator<Item = &'i T> + Clone {
    (0..items.len()).map(move |index| &items[turn(choice, index, items.len())])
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

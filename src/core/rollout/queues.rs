//! Services that wait for room while another is updated. An update frees little, and those at the head of
//! the queue take it: the rest need not be played.

use crate::rollout::claims::Claims;
use crate::rollout::settled::Settled;
use crate::scheduler::{Choice, Demand, Vacated};
use rustc_hash::FxHashMap;
use std::sync::Arc;

/// Replicated services and jobs that no node has room for, those that ask the same in one queue.
#[derive(Debug, Default)]
pub(super) struct Queues<'a> {
    all: Vec<Queue<'a>>,
    /// The places of the queues that others may join, by the fingerprints of their demands.
    places: FxHashMap<u64, usize>,
}

#[derive(Debug)]
struct Queue<'a> {
    demand: Arc<Demand<'a>>,
    /// The services' places, in order, and how many tasks of each wait.
    services: Vec<(usize, usize)>,
    /// How many wait of all of them.
    tasks: usize,
}

impl<'a> Queues<'a> {
    /// Puts a service at the end of its queue. `waiting` of its `replicas` have no node.
    pub(super) fn add(
        &mut self,
        service: usize,
        demand: Arc<Demand<'a>>,
        waiting: usize,
        replicas: u64,
    ) {
        let new = self.all.len();
        // With a limit per node it may leave room to those behind it.
        let is_limited = (1..replicas).contains(&demand.max_replicas);
        let at =
            if is_limited { new } else { *self.places.entry(demand.fingerprint()).or_insert(new) };
        if let Some(queue) = self.all.get_mut(at).filter(|it| it.demand.asks_the_same(&demand)) {
            queue.services.push((service, waiting));
            queue.tasks += waiting;
        } else {
            self.all.push(Queue { demand, services: vec![(service, waiting)], tasks: waiting });
        }
    }

    /// The places of the services that may get what the tasks of `own` leave: so many of each queue that some
    /// of their tasks still wait, from the end at which this order begins, or from both. Those are left
    /// out for which earlier services leave nothing.
    pub(super) fn served(&self, own: usize, settled: &Settled<'a>, choice: &Choice) -> Vec<usize> {
        if self.all.is_empty() {
            return Vec::new();
        }
        let Settled { services, state, .. } = settled;
        let gone = services[own].tasks.iter().map(|it| &it.1).collect();
        let vacated = Vacated::of(state, &services[own].demand, gone);
        let mut claims = Claims::new(&vacated);
        // The place of one of so many things in this order.
        let turn =
            |at: usize, all: usize| if let Choice::Reverse = choice { all - 1 - at } else { at };
        let mut heads = Vec::new();
        for at in 0..self.all.len() {
            let Queue { demand, services: queue, tasks } = &self.all[turn(at, self.all.len())];
            if claims.exclude(turn(queue[turn(0, queue.len())].0, services.len()), demand) {
                continue;
            }
            let room = vacated.room(demand, &services[queue[0].0].live, *tasks);
            if room == 0 {
                continue;
            }
            let others = (0..queue.len()).map(|at| queue[turn(at, queue.len())]);
            let others = others.filter(|it| it.0 != own);
            if let Choice::Random(_) = choice {
                heads.extend(
                    head(others.clone(), room).chain(head(others.rev(), room)).map(|it| it.0),
                );
                continue;
            }
            for (service, waiting) in head(others, room) {
                let (it, turn) = (&services[service], turn(service, services.len()));
                if claims.exclude(turn, demand) {
                    break;
                }
                claims.add(turn, &it.demand, &it.live, waiting);
                heads.push(service);
            }
        }
        // A later queue may have earlier services.
        heads.retain(|&it| !claims.exclude(turn(it, services.len()), &services[it].demand));
        heads
    }
}

/// The first services, up to the one with which more tasks wait than there is room for.
fn head(
    queue: impl Iterator<Item = (usize, usize)>,
    room: usize,
) -> impl Iterator<Item = (usize, usize)> {
    queue.scan(0, move |before, (service, waiting)| {
        let is_served = *before <= room;
        *before += waiting;
        is_served.then_some((service, waiting))
    })
}

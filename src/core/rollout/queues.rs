//! Services that wait for room while another is updated. An update frees little, and those at the head of
//! the queue take it: the rest need not be played.

use crate::rollout::settled::Settled;
use crate::scheduler::{Choice, Demand, Held};
use rustc_hash::FxHashMap;

/// Replicated services and jobs that no node has room for, those that ask the same in one queue.
#[derive(Debug, Default)]
pub(super) struct Queues<'a> {
    all: Vec<Queue<'a>>,
    /// The places of the queues that others may join, by the fingerprints of their demands.
    places: FxHashMap<u64, usize>,
}

#[derive(Debug)]
struct Queue<'a> {
    demand: Demand<'a>,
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
        demand: Demand<'a>,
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
    /// of their tasks still wait, from the end at which this order begins, or from both.
    pub(super) fn served(&self, own: usize, settled: &Settled<'a>, choice: &Choice) -> Vec<usize> {
        if self.all.is_empty() {
            return Vec::new();
        }
        let Settled { services, state, networks, .. } = settled;
        let demand = &Demand::of(services[own].spec, networks);
        let mut gone: Vec<&Held> = services[own].tasks.iter().map(|it| &it.1).collect();
        gone.sort_unstable_by_key(|it| it.node);
        let mut served = Vec::new();
        for queue in &self.all {
            let live = &services[queue.services[0].0].live;
            let room = state.room_without((demand, &gone), (&queue.demand, live), queue.tasks);
            if room > 0 {
                let others = queue.services.iter().copied().filter(|it| it.0 != own);
                if !matches!(choice, Choice::Reverse) {
                    served.extend(head(others.clone(), room));
                }
                if !matches!(choice, Choice::ByName) {
                    served.extend(head(others.rev(), room));
                }
            }
        }
        served
    }
}

/// The first services, up to the one with which more tasks wait than there is room for.
fn head(queue: impl Iterator<Item = (usize, usize)>, room: usize) -> impl Iterator<Item = usize> {
    queue.scan(0, move |before, (service, waiting)| {
        let is_served = *before <= room;
        *before += waiting;
        is_served.then_some(service)
    })
}

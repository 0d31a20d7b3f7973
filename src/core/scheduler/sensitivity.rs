//! Finds the services whose nodes depend on Swarm's random tie-breaking.

use crate::cluster::Cluster;
use crate::scheduler::choice::TieBreaker;
use crate::scheduler::empty_cluster::EmptyCluster;
use crate::scheduler::run::SchedulerRun;
use crate::scheduler::schedule::{Options, Schedule};
use crate::swarm::spec::ServiceSpec;

/// The number of random orders to try.
const RANDOM_ORDERS: u64 = 24;

/// Returns, for each service in `schedule`, whether Swarm could also put different numbers of tasks
/// on the nodes or leave a different number pending.
///
/// This samples other ways to break ties. `true` is therefore certain, while `false` can miss a
/// rare outcome.
pub fn varies(
    services: &[&ServiceSpec],
    cluster: &Cluster,
    options: &Options,
    schedule: &Schedule,
) -> Vec<bool> {
    let mut varies = vec![false; schedule.services.len()];
    let empty = EmptyCluster::for_services(cluster, services, options);
    let orders = (0..RANDOM_ORDERS).map(TieBreaker::random);

    for choice in std::iter::once(TieBreaker::Reverse).chain(orders) {
        let other = empty.try_out(services, options, choice);
        for (index, service) in schedule.services.iter().enumerate() {
            let other = &other.services[index];
            varies[index] =
                varies[index] || service.live != other.live || service.pending() != other.pending();
        }
        if varies.iter().all(|it| *it) {
            break;
        }
    }
    varies
}

/// Like [`schedule`](crate::scheduler::schedule()), but breaks ties randomly with the seed `lot`.
pub fn by_lot<'a>(
    services: &[&'a ServiceSpec],
    cluster: &'a Cluster,
    options: &'a Options,
    seed: u64,
) -> Schedule<'a> {
    SchedulerRun::new(services, EmptyCluster::new(cluster), options, TieBreaker::random(seed))
        .deploy(options)
        .finish()
}

//! Checks a plan against availability requirements: failures to survive and minimum task counts.

use crate::cluster::Cluster;
use crate::plan::service::PlannedService;
use crate::plan::{Failure, Lost, Update};
use std::collections::BTreeMap;

/// The availability requirements for a plan.
#[derive(Clone, Debug, Default)]
pub struct Policy {
    pub survive: Vec<Survive>,
    /// The minimum number of running tasks, by the service's full name or its key in the stack
    /// file.
    pub min_available: BTreeMap<String, u64>,
}

/// A kind of loss that the stack must recover from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Survive {
    AnyNode,
    AnyManager,
    AnyTwoManagers,
    AnyZone,
    AnyHost,
    Node(String),
    Zone(String),
}

/// A violation of the policy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Breach {
    /// The stack does not survive a failure, given as an index into the plan's failures.
    Failure { policy: String, failure: usize },
    /// Too few tasks run after the deploy or during a failure. `lasts` is the duration in
    /// milliseconds, or `None` if the service does not recover.
    Available {
        service: usize,
        wanted: u64,
        least: u64,
        failure: Option<usize>,
        lasts: Option<u64>,
    },
    /// Too few tasks run during an update. `lasts` is the duration in milliseconds, or `None` if
    /// the service does not recover.
    Update { service: usize, wanted: u64, least: u64, lasts: Option<u64> },
}

impl Policy {
    /// Returns the minimum number of tasks of a service if `running` is below it.
    fn missed_minimum(&self, service: &PlannedService, running: u64) -> Option<u64> {
        let by_name = self.min_available.get(service.name);
        let wanted = *by_name.or_else(|| self.min_available.get(service.key?))?;
        (running < wanted).then_some(wanted)
    }

    /// Returns the first entry of `survive` that covers a loss.
    pub(super) fn covering(&self, lost: &Lost, cluster: &Cluster) -> Option<&Survive> {
        self.survive.iter().find(|it| it.covers(lost, cluster))
    }
}

impl Survive {
    /// The keywords for `survive`. Any other value names a node or zone.
    pub const WORDS: [&str; 5] =
        ["any-node", "any-manager", "any-two-managers", "any-zone", "any-host"];

    /// Parses a value of the `survive` setting: a keyword, or the name of a node or zone of the cluster.
    pub fn read(text: &str, cluster: &Cluster) -> Option<Self> {
        let is_zone = |text: &str| {
            cluster
                .nodes
                .iter()
                .any(|node| node.zone.as_ref().is_some_and(|zone| zone.value == text))
        };
        match text {
            "any-node" => Some(Self::AnyNode),
            "any-manager" => Some(Self::AnyManager),
            "any-two-managers" => Some(Self::AnyTwoManagers),
            "any-zone" => Some(Self::AnyZone),
            "any-host" => Some(Self::AnyHost),
            _ if cluster.node(text).is_some() => Some(Self::Node(text.to_owned())),
            _ if is_zone(text) => Some(Self::Zone(text.to_owned())),
            _ => None,
        }
    }

    /// Returns the value as it is written in the settings.
    pub fn word(&self) -> &str {
        match self {
            Self::AnyNode => "any-node",
            Self::AnyManager => "any-manager",
            Self::AnyTwoManagers => "any-two-managers",
            Self::AnyZone => "any-zone",
            Self::AnyHost => "any-host",
            Self::Node(name) | Self::Zone(name) => name,
        }
    }

    /// Whether this value of the `survive` setting, such as `any-manager`, requires the stack to survive a loss.
    fn covers(&self, lost: &Lost, cluster: &Cluster) -> bool {
        let is_manager = |index: u32| {
            let node = cluster.nodes.get(index as usize);
            node.is_some_and(|node| node.role.value == crate::value::constraint::Role::Manager)
        };
        match (self, lost) {
            (Self::AnyNode, Lost::Node(_))
            | (Self::AnyTwoManagers, Lost::Managers(..))
            | (Self::AnyZone, Lost::Zone(_))
            | (Self::AnyHost, Lost::Host(_)) => true,
            (Self::AnyManager, Lost::Node(it)) => is_manager(*it),
            (Self::Node(name), Lost::Node(it)) => {
                // `cluster.node` decides which node the name means, as two can share a hostname. It is a linear search,
                // so first rule out the nodes that lack the name.
                let node = &cluster.nodes[*it as usize];
                [&node.name, &node.id, &node.hostname].iter().any(|it| it.value == *name)
                    && cluster.node(name) == Some(*it as usize)
            }
            (Self::Zone(name), Lost::Zone(it)) => name == it,
            _ => false,
        }
    }
}

/// Returns all violations of the policy: after the deploy, during updates, and when nodes fail.
///
/// A policy can set a minimum number of running tasks for a service, and name losses that the stack must survive,
/// such as that of any one node. In a breach, `least` is the lowest number of running tasks, `wanted` is the
/// minimum, and `lasts` is the duration in milliseconds, or `None` if it doesn't end.
pub(super) fn breaches(
    policy: &Policy,
    cluster: &Cluster,
    services: &[PlannedService],
    failures: &[Failure],
    updates: &[Update],
) -> Vec<Breach> {
    let mut found = Vec::new();
    // Returns the minimum of the service with this index if `least` is below it.
    let missed_minimum =
        |service: usize, least| policy.missed_minimum(services.get(service)?, least);

    for (service, planned) in services.iter().enumerate() {
        let least = planned.running() as u64;
        if let Some(wanted) = missed_minimum(service, least) {
            found.push(Breach::Available { service, wanted, least, failure: None, lasts: None });
        }
    }

    for update in updates {
        let service = update.service;
        let least = update.course.min_running;
        if let Some(wanted) = missed_minimum(service, least) {
            found.push(Breach::Update { service, wanted, least, lasts: update.below(wanted) });
        }
    }

    for (number, failure) in failures.iter().enumerate() {
        // Only the losses that the policy names count.
        let Some(covering) = policy.covering(&failure.lost, cluster) else { continue };
        if !failure.is_survived() {
            let policy = covering.word().to_owned();
            found.push(Breach::Failure { policy, failure: number });
        }

        for hit in &failure.hits {
            let service = hit.service;
            let least = hit.at_once as u64;
            if let Some(wanted) = missed_minimum(service, least) {
                let failure = Some(number);
                // The breach only ends if enough tasks come back on other nodes.
                let lasts = if hit.after as u64 >= wanted { hit.back_after } else { None };
                found.push(Breach::Available { service, wanted, least, failure, lasts });
            }
        }
    }

    found
}

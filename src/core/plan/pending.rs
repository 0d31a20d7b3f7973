//! Explains pending tasks, with Swarm's message and all reasons for which each node rejects them.

use crate::plan::budget::max_fixed_services;
use crate::plan::fix::{self, PendingFixes, Remedy};
use crate::plan::place::PlacedServices;
use crate::plan::service::{PlannedService, is_pending, is_running};
use crate::scheduler::{
    FILTERS, NodeFit, NodeRejection, Schedule, Scheduled, UnmetNodeRequirement,
};
use crate::sentence::Sentence;
use crate::swarm::spec::Mode;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;

/// A service that has pending tasks.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Pending {
    /// An index into the plan's services.
    pub service: usize,
    /// Swarm's messages, each with the number of tasks that it applies to.
    pub messages: Vec<(String, usize)>,
    /// The reasons for which nodes reject another task, starting with the easiest to fix.
    pub reasons: Vec<Reason>,
    /// The possible fixes, starting with the best.
    pub remedies: Vec<Remedy>,
}

impl Pending {
    fn new(service: usize, messages: Vec<(Sentence, usize)>, reasons: Vec<Reason>) -> Self {
        let messages = messages.into_iter().map(|(it, tasks)| (it.into(), tasks)).collect();
        Self { service, messages, reasons, remedies: Vec::new() }
    }

    /// Returns Swarm's messages, each with the number of tasks that it applies to.
    pub fn messages(&self) -> impl Iterator<Item = (&Sentence, usize)> {
        self.messages.iter().map(|(it, tasks)| (Sentence::of(it), *tasks))
    }
}

/// A group of nodes that reject a task for the same reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The indices of the nodes.
    pub nodes: Vec<u32>,
    /// All filters that reject these nodes. Swarm's message counts only the first.
    pub refusals: Vec<NodeRejection>,
}

/// Explains each service that has pending tasks. Also finds remedies if `fixes` is given.
pub(super) fn pending(
    placed: &PlacedServices,
    schedule: &Schedule,
    fixes: Option<&PendingFixes>,
) -> Vec<Pending> {
    let services = placed.services.iter().enumerate();
    let mut found: Vec<Pending> =
        services.filter_map(|(index, service)| explain(index, service, schedule)).collect();
    let Some(fixes) = fixes else { return found };

    // Trying a fix places the stack again, so in a large swarm only some services get that search. The rest get at
    // most the one remedy that needs no simulation.
    let max_searches = max_fixed_services(&placed.settled, &placed.services);
    for (turn, at) in fix_order(&found).into_iter().enumerate() {
        let pending = &mut found[at];
        let service = &placed.services[pending.service];
        pending.remedies = if turn < max_searches {
            fixes.remedies(service, &pending.reasons)
        } else {
            fix::fewer_replicas(service).into_iter().collect()
        };
    }
    found
}

/// Explains the pending tasks of one service, or returns `None` if it has none.
fn explain(index: usize, service: &PlannedService, schedule: &Schedule) -> Option<Pending> {
    let waiting: Vec<_> = service.tasks.iter().filter(|it| is_pending(it)).collect();
    if waiting.is_empty() {
        return None;
    }

    let mut messages: Vec<(Sentence, usize)> = Vec::new();
    for task in &waiting {
        let message = service.sentence_of(task).unwrap_or_default();
        match messages.iter_mut().find(|(known, _)| *known == message) {
            Some((_, count)) => *count += 1,
            None => messages.push((message, 1)),
        }
    }

    let scheduled = schedule.service_at(index, service.name)?;
    // A task of a global service is bound to a node, so only that node matters.
    let own: Vec<u32> = waiting.iter().filter_map(|it| it.node).collect();
    Some(Pending::new(index, messages, reasons(schedule, scheduled, &own)))
}

/// Returns the indices of `found` in the order in which to try fixes. It goes round-robin over the
/// filters that block the services, so that a limited budget covers every kind of problem.
fn fix_order(found: &[Pending]) -> Vec<usize> {
    let mut seen = [0; FILTERS.len()];
    let mut turns: Vec<(usize, usize)> = Vec::new();
    for (at, it) in found.iter().enumerate() {
        let nearest = it.reasons.first().and_then(|it| it.refusals.last());
        let seen = &mut seen[nearest.map_or(0, |it| it.filter)];
        turns.push((*seen, at));
        *seen += 1;
    }
    turns.sort_unstable();
    turns.into_iter().map(|(_, at)| at).collect()
}

/// Returns why nodes reject the extra task of an update. For a global service, only the nodes that
/// run it are checked.
pub(super) fn of_next(schedule: &Schedule, service: &PlannedService) -> Vec<Reason> {
    let Some(scheduled) = schedule.service(service.name) else { return Vec::new() };
    let is_global = matches!(service.spec.mode, Mode::Global(_));
    let running = service.tasks.iter().filter(|it| is_global && is_running(it));
    let own: BTreeSet<u32> = running.filter_map(|it| it.node).collect();
    let mut reasons = reasons(schedule, scheduled, &own.into_iter().collect::<Vec<_>>());
    // List the nodes that are only full first, because the update is waiting for them.
    reasons.sort_by_key(|reason| {
        reason.refusals.iter().any(|refusal| !FILTERS[refusal.filter].changes)
    });
    reasons
}

/// Returns why `nodes` reject another task of the service. Checks all nodes if `nodes` is empty.
fn reasons(schedule: &Schedule, service: &Scheduled, nodes: &[u32]) -> Vec<Reason> {
    let all: Vec<u32> = (0..schedule.state.nodes.len() as u32).collect();
    let nodes = if nodes.is_empty() { &all } else { nodes };
    let mut reasons = grouped(nodes.iter().map(|&it| schedule.verdict(service, it)));
    reasons.sort_by_key(distance);
    reasons
}

/// Groups nodes with identical refusals, in order of first appearance.
pub fn grouped(verdicts: impl IntoIterator<Item = NodeFit>) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = Vec::new();
    let mut known: FxHashMap<Vec<NodeRejection>, usize> = FxHashMap::default();
    for NodeFit { node, refusals } in verdicts {
        if let Some(&at) = known.get(&refusals) {
            reasons[at].nodes.push(node);
        } else {
            known.insert(refusals.clone(), reasons.len());
            reasons.push(Reason { nodes: vec![node], refusals });
        }
    }
    reasons
}

/// Returns a score for how much would have to change for these nodes to accept the task.
fn distance(reason: &Reason) -> usize {
    let lacks = reason.refusals.iter().flat_map(|it| &it.lacks);
    let weigh = |it: &UnmetNodeRequirement| match it {
        UnmetNodeRequirement::Active { .. } => 1,
        UnmetNodeRequirement::Ready { .. }
        | UnmetNodeRequirement::Constraint { .. }
        | UnmetNodeRequirement::Platform { .. } => 3,
        _ => 2,
    };
    lacks.map(weigh).sum()
}

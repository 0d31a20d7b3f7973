//! Why tasks stay pending: Swarm's sentence, and every reason on every node.

use crate::plan::effort::most_fixed;
use crate::plan::fix::{self, PendingFixes, Remedy};
use crate::plan::place::Placed;
use crate::plan::service::{Service, is_pending, is_running};
use crate::scheduler::{FILTERS, Lack, Refusal, Schedule, Scheduled, Verdict};
use crate::sentence::Sentence;
use crate::swarm::spec::Mode;
use rustc_hash::FxHashMap;
use std::collections::BTreeSet;

/// A service of which tasks stay pending.
#[derive(Clone, Debug)]
pub struct Pending {
    /// Its place in the plan's list of services.
    pub service: usize,
    /// Swarm's words, and for how many tasks it says them.
    #[deprecated(note = "see `Pending::messages`")]
    pub messages: Vec<(String, usize)>,
    /// What each node says to one more task, the nearest first.
    pub reasons: Vec<Reason>,
    /// What would help, the best first.
    pub remedies: Vec<Remedy>,
}

#[expect(deprecated, reason = "the text is kept as programs know it")]
impl Pending {
    fn new(service: usize, messages: Vec<(Sentence, usize)>, reasons: Vec<Reason>) -> Self {
        let messages = messages.into_iter().map(|(it, tasks)| (it.into(), tasks)).collect();
        Self { service, messages, reasons, remedies: Vec::new() }
    }

    /// Swarm's words, each with the number of tasks that they are about.
    pub fn messages(&self) -> impl Iterator<Item = (&Sentence, usize)> {
        self.messages.iter().map(|(it, tasks)| (Sentence::of(it), *tasks))
    }
}

/// Nodes that refuse a task for the same reasons.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reason {
    /// The nodes' places in the list of nodes.
    pub nodes: Vec<u32>,
    /// Every filter that does not admit them; Swarm counts the first only.
    pub refusals: Vec<Refusal>,
}

/// The services of which tasks wait once the schedule is settled.
pub(super) fn pending(
    placed: &Placed,
    schedule: &Schedule,
    fixes: Option<&PendingFixes>,
) -> Vec<Pending> {
    let mut found = Vec::new();
    for (index, service) in placed.services.iter().enumerate() {
        let waiting: Vec<_> = service.tasks.iter().filter(|it| is_pending(it)).collect();
        if waiting.is_empty() {
            continue;
        }
        let mut messages: Vec<(Sentence, usize)> = Vec::new();
        for task in &waiting {
            let message = service.sentence_of(task).unwrap_or_default();
            match messages.iter_mut().find(|it| it.0 == message) {
                Some((_, count)) => *count += 1,
                None => messages.push((message, 1)),
            }
        }
        let Some(scheduled) = schedule.service_at(index, service.name) else { continue };
        // Tasks of global services have their node already.
        let own: Vec<u32> = waiting.iter().filter_map(|it| it.node).collect();
        let reasons = reasons(schedule, scheduled, &own);
        found.push(Pending::new(index, messages, reasons));
    }
    let Some(fixes) = fixes else { return found };
    let most = most_fixed(&placed.settled, &placed.services);
    for (turn, at) in turns(&found).into_iter().enumerate() {
        let it = &mut found[at];
        let service = &placed.services[it.service];
        it.remedies = if turn < most {
            fixes.remedies(service, &it.reasons)
        } else {
            fix::fewer_replicas(service).into_iter().collect()
        };
    }
    found
}

/// The places in the order in which fixes are tried: a service for each filter that is nearest to admitting
/// one, then a second one for each, and so on.
fn turns(found: &[Pending]) -> Vec<usize> {
    let mut seen = [0; FILTERS.len()];
    let mut turns: Vec<(usize, usize)> = Vec::new();
    for (at, it) in found.iter().enumerate() {
        let nearest = it.reasons.first().and_then(|it| it.refusals.last());
        let seen = &mut seen[nearest.map_or(0, |it| it.filter)];
        turns.push((*seen, at));
        *seen += 1;
    }
    turns.sort_unstable();
    turns.into_iter().map(|it| it.1).collect()
}

/// What the nodes say to the extra task of an update: of a global service, those that run it.
pub(super) fn of_next(schedule: &Schedule, service: &Service) -> Vec<Reason> {
    let Some(scheduled) = schedule.service(service.name) else { return Vec::new() };
    let is_global = matches!(service.spec.mode, Mode::Global(_));
    let running = service.tasks.iter().filter(|it| is_global && is_running(it));
    let own: BTreeSet<u32> = running.filter_map(|it| it.node).collect();
    let mut reasons = reasons(schedule, scheduled, &own.into_iter().collect::<Vec<_>>());
    // Those that only have no room are what the update waits for.
    reasons.sort_by_key(|it| it.refusals.iter().any(|it| !FILTERS[it.filter].changes));
    reasons
}

/// What the nodes say to one more task; all nodes where none are named.
fn reasons(schedule: &Schedule, service: &Scheduled, nodes: &[u32]) -> Vec<Reason> {
    let all: Vec<u32> = (0..schedule.state.nodes.len() as u32).collect();
    let nodes = if nodes.is_empty() { &all } else { nodes };
    let mut reasons = grouped(nodes.iter().map(|&it| schedule.verdict(service, it)));
    reasons.sort_by_key(distance);
    reasons
}

/// Nodes that say the same, in the order in which they are first found.
#[doc(hidden)]
pub fn grouped(verdicts: impl IntoIterator<Item = Verdict>) -> Vec<Reason> {
    let mut reasons: Vec<Reason> = Vec::new();
    let mut known: FxHashMap<Vec<Refusal>, usize> = FxHashMap::default();
    for Verdict { node, refusals } in verdicts {
        if let Some(&at) = known.get(&refusals) {
            reasons[at].nodes.push(node);
        } else {
            known.insert(refusals.clone(), reasons.len());
            reasons.push(Reason { nodes: vec![node], refusals });
        }
    }
    reasons
}

/// How much would have to change.
fn distance(reason: &Reason) -> usize {
    let lacks = reason.refusals.iter().flat_map(|it| &it.lacks);
    let weigh = |it: &Lack| match it {
        Lack::Active { .. } => 1,
        Lack::Ready { .. } | Lack::Constraint { .. } | Lack::Platform { .. } => 3,
        _ => 2,
    };
    lacks.map(weigh).sum()
}

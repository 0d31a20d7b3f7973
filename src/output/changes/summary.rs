//! Summarizes what a deploy will do to its services, starting with whatever clients will notice.

use std::cmp::Reverse;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{Change, Object, Outcome, Remark};
use swarm_plan_core::plural::{NAMED, count};
use swarm_plan_core::value::namespace::Namespace;

use crate::output::changes::answer::StackDiffContent;
use crate::output::changes::effect::RestartImpact;

use crate::output::changes::{ReviewedComparison, words};

use crate::output::downtime::Downtime;

use crate::output::text::few;
use crate::rules::advice::dependents::Dependents;

/// The most kinds of events that the sentence names, besides those that scale a service.
const MAX_CLAUSES: usize = 3;

/// What a deploy does to one object.
#[derive(Clone, Debug)]
pub(super) struct ObjectEvent {
    /// Its key in the stack file.
    name: String,
    event: Event,
    /// The numbers of its tasks before and after, if they differ.
    tasks: Option<(u64, u64)>,
    restart: RestartImpact,
    /// Its name in the swarm.
    full_name: String,
    audience: Audience,
}

/// Who notices if a service is down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Audience {
    Nobody,
    /// It has a route, a published port or a caller.
    Clients,
    /// It is the reverse proxy.
    AllRoutes,
}

/// The kinds of effects, from the most to the least drastic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Event {
    Removed,
    Stops,
    /// A new constraint might move it away from its local volume.
    MayLeaveData,
    Restarts,
    Scales,
    MayRestart,
    Created,
    RunsAgain,
    Updated,
    /// A network, a secret or a config changes.
    OfObject,
}

impl Event {
    fn verb(self) -> &'static str {
        match self {
            Self::Removed => "will be removed",
            Self::Stops => "will stop",
            Self::MayLeaveData => "might restart on another node, without the data",
            Self::Restarts => "will restart",
            Self::Scales => "will be scaled",
            Self::MayRestart => "might restart",
            Self::Created => "will be created",
            Self::RunsAgain => "will run again",
            Self::Updated => "will be updated without a restart",
            Self::OfObject => "will change, but no service will restart",
        }
    }
}

impl ReviewedComparison<'_> {
    /// Returns what the deploy does to each object that it changes.
    pub(super) fn effects(&self) -> Vec<ObjectEvent> {
        let dependents = self.review.connections.dependents();
        self.diff.changes().filter_map(|it| self.effect_on(it, &dependents)).collect()
    }

    /// Returns what the deploy does to an object, or `None` if it is not known to do anything.
    fn effect_on(&self, change: &Change, dependents: &Dependents) -> Option<ObjectEvent> {
        let short = Namespace(self.diff.name).key_of(&change.name);
        let mut name = change.key.as_deref().or(short).unwrap_or(&change.name).to_owned();
        let tasks = words::scaling(change);
        let scales_to_zero = matches!(tasks, Some((1.., 0)));

        let event = match change.outcome {
            Outcome::None | Outcome::Ignored | Outcome::Fails => return None,
            _ if change.is_unread() => return None,
            _ if change.object != Object::Service => {
                name = format!("{} {name}", change.object.word());
                Event::OfObject
            }
            Outcome::Delete => Event::Removed,
            Outcome::Create => Event::Created,
            _ if scales_to_zero => Event::Stops,
            Outcome::Restart if change.remarks.contains(&Remark::RunsAgain) => Event::RunsAgain,
            Outcome::Restart => Event::Restarts,
            Outcome::Unknown if self.review.newly_pinned.contains(&name) => Event::MayLeaveData,
            Outcome::Unknown if words::may_restart(change) => Event::MayRestart,
            Outcome::Scale => Event::Scales,
            Outcome::InPlace | Outcome::Unknown => Event::Updated,
        };

        let restart =
            if event == Event::Restarts { self.restart(change) } else { RestartImpact::Unknown };
        let audience = if matches!(restart, RestartImpact::Loses(_)) {
            self.audience(change, dependents)
        } else {
            Audience::Nobody
        };
        Some(ObjectEvent { name, event, tasks, restart, full_name: change.name.clone(), audience })
    }

    fn audience(&self, change: &Change, dependents: &Dependents) -> Audience {
        let Some(spec) = self.spec(change) else { return Audience::Nobody };
        if has_role(&spec.task_template.container_spec.image, Role::Traefik) {
            return Audience::AllRoutes;
        }

        let affected = dependents.of(&change.name);
        let has_ports = spec.endpoint_spec.as_ref().is_some_and(|it| !it.ports.is_empty());
        if has_ports || !affected.callers.is_empty() || !affected.routes.is_empty() {
            Audience::Clients
        } else {
            Audience::Nobody
        }
    }
}

impl ObjectEvent {
    /// Whether the deploy will or might replace the tasks of a service.
    pub(super) fn restarts(&self) -> bool {
        matches!(
            self.event,
            Event::Restarts | Event::MayRestart | Event::MayLeaveData | Event::RunsAgain
        )
    }

    fn downtime(&self) -> Option<&Downtime> {
        match &self.restart {
            RestartImpact::Loses(downtime) => Some(downtime),
            _ => None,
        }
    }

    /// Ranks a restart by who notices it, and then by the kind of its downtime. Returns `None` if it has no downtime.
    fn loss(&self) -> Option<(Audience, Downtime)> {
        let downtime = self.downtime()?;
        // The other kinds are about failed requests, so the service has clients.
        Some(if downtime.is_whole() {
            (self.audience, Downtime::Untimed)
        } else {
            (Audience::Clients, downtime.for_a_while())
        })
    }
}

/// Names some objects, or counts them if many stacks use the same keys.
fn subject(effects: &[&ObjectEvent]) -> String {
    let keys: IndexSet<_> = effects.iter().map(|it| it.name.as_str()).collect();
    let services: IndexSet<_> = effects.iter().map(|it| it.full_name.as_str()).collect();
    if keys.len() > NAMED && services.len() > keys.len() {
        return count(services.len(), "service");
    }
    few(&Vec::from_iter(keys))
}

/// Says which objects have changed, for a stack that cannot be deployed.
pub(super) fn changed_objects(stack: &StackDiffContent) -> Option<String> {
    let namespace = Namespace(&stack.name);
    let edited = stack.rows.iter().filter(|row| !row.edits.is_empty() && !row.has_no_effect);
    let edited = edited.map(|row| namespace.strip(&row.name));
    let names: IndexSet<_> =
        stack.effects.iter().map(|it| it.name.as_str()).chain(edited).collect();

    let verb = if names.len() == 1 { "has" } else { "have" };
    (!names.is_empty()).then(|| format!("{} {verb} changed", few(&Vec::from_iter(names))))
}

/// Describes the objects with one kind of event.
fn clause(event: Event, effects: &[&ObjectEvent]) -> String {
    let subject = subject(effects);
    let scaling = effects[0].tasks.filter(|_| are_alike(effects));
    let text = match (event, scaling) {
        (Event::Scales, Some((old, new))) => {
            format!("{subject} will scale from {old} to {}", count(new, "task"))
        }
        (Event::Restarts, Some((old, new))) => {
            format!("{subject} will scale from {old} to {} and restart", count(new, "task"))
        }
        _ => format!("{subject} {}", event.verb()),
    };

    if event != Event::Restarts {
        return text;
    }

    let are_all = |kinds: &[RestartImpact]| effects.iter().all(|it| kinds.contains(&it.restart));
    if are_all(&[RestartImpact::Seamless]) {
        text + " without downtime"
    } else if are_all(&[RestartImpact::Seamless, RestartImpact::Rolling]) {
        text + " in a rolling update"
    } else {
        text + &common_downtime(effects).unwrap_or_default()
    }
}

/// Returns the end of a clause about services that all have the same kind of downtime.
fn common_downtime(effects: &[&ObjectEvent]) -> Option<String> {
    let (audience, _) = effects[0].loss()?;
    let mut downtime = effects[0].downtime()?.clone();
    if effects.iter().any(|it| it.downtime() != Some(&downtime)) {
        downtime = downtime.for_a_while();
    }

    let routes = if audience == Audience::AllRoutes { ", interrupting all routes" } else { "" };
    Some(format!("{}{routes}", downtime.after_restart()))
}

/// Returns the effects on some stacks. Services with the same key but different effects get their full names.
fn with_distinct_names(stacks: &[&StackDiffContent]) -> Vec<ObjectEvent> {
    let effects = || stacks.iter().flat_map(|it| &it.effects);
    let mut kinds: IndexMap<&str, IndexSet<_>> = IndexMap::new();
    for effect in effects() {
        kinds
            .entry(&effect.name)
            .or_default()
            .insert((effect.event, effect.loss().map(|(_, kind)| kind)));
    }

    let mut named: Vec<_> = effects().cloned().collect();
    for effect in named.iter_mut().filter(|it| kinds[it.name.as_str()].len() > 1) {
        effect.name.clone_from(&effect.full_name);
    }
    named
}

/// Groups the effects that share a clause, the most noticeable first.
fn groups(effects: &[ObjectEvent]) -> Vec<(Event, Vec<&ObjectEvent>)> {
    let mut effects = Vec::from_iter(effects);
    // Networks, secrets and configs are named only if no service changes.
    if effects.iter().any(|it| it.event != Event::OfObject) {
        effects.retain(|it| it.event != Event::OfObject);
    }
    effects.sort_by_cached_key(|effect| {
        let noticed_loss = effect.loss().filter(|(audience, _)| *audience > Audience::Nobody);
        (Reverse(noticed_loss), effect.event, Reverse(effect.loss()))
    });

    let mut groups: IndexMap<_, Vec<&ObjectEvent>> = IndexMap::new();
    for effect in effects {
        let wording = effect.loss().map(|(audience, kind)| (audience == Audience::AllRoutes, kind));
        groups.entry((effect.event, wording)).or_default().push(effect);
    }

    let silent = groups.iter().filter(|((event, _), effects)| omits_scaling(*event, effects));
    let scaled: Vec<_> =
        silent.flat_map(|(_, effects)| effects).filter(|it| it.tasks.is_some()).copied().collect();
    if !scaled.is_empty() {
        groups.entry((Event::Scales, None)).or_default().extend(scaled);
    }
    groups.into_iter().map(|((event, _), effects)| (event, effects)).collect()
}

/// Describes what the deploys of some stacks will do. Returns no clause if they change nothing.
pub(super) fn clauses(stacks: &[&StackDiffContent]) -> Vec<String> {
    let mut stated: IndexMap<StackEvent, Vec<&str>> = IndexMap::new();
    for stack in stacks {
        if let Some(event) = stack.event {
            stated.entry(event).or_default().push(&stack.label);
        }
    }
    let mut clauses: Vec<_> =
        stated.into_iter().map(|(event, labels)| event.clause(&labels, stacks.len())).collect();

    let mut omitted = 0;
    for (event, effects) in groups(&with_distinct_names(stacks)) {
        // Removed services and new numbers of tasks are named even if the sentence is full.
        let has_scaling = event <= Event::Scales && effects.iter().any(|it| it.tasks.is_some());
        if clauses.len() < MAX_CLAUSES || has_scaling || event < Event::Restarts {
            clauses.push(clause(event, &effects));
        } else {
            omitted += effects.len();
        }
    }
    if omitted > 0 {
        clauses.push(format!("{} will change", count(omitted, "more service")));
    }
    clauses
}

/// Whether the clause about some effects would not say that they change the number of tasks.
fn omits_scaling(event: Event, effects: &[&ObjectEvent]) -> bool {
    match event {
        Event::Restarts => !are_alike(effects),
        Event::MayLeaveData | Event::MayRestart | Event::RunsAgain | Event::Updated => true,
        _ => false,
    }
}

/// Whether all effects have the same numbers of tasks.
fn are_alike(effects: &[&ObjectEvent]) -> bool {
    effects.iter().all(|it| it.tasks == effects[0].tasks)
}

/// Names the stacks that Docker rejected before the change and accepts now, if there are any.
pub(super) fn fixed_stacks(stacks: &[&StackDiffContent]) -> Option<String> {
    let fixed = stacks.iter().filter(|it| it.event == Some(StackEvent::Fixed));
    let labels: Vec<_> = fixed.map(|it| it.label.as_str()).collect();
    (!labels.is_empty()).then(|| StackEvent::Fixed.clause(&labels, stacks.len()))
}

/// What a change does to a stack as a whole.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum StackEvent {
    /// Docker rejected the previous version, and accepts this one.
    Fixed,
    Removed,
}

impl StackEvent {
    /// Describes the stacks with these `labels`, in a line about a `total` number of stacks.
    fn clause(self, labels: &[&str], total: usize) -> String {
        let stacks = if total == 1 { "the stack".to_owned() } else { few(labels) };
        match self {
            Self::Fixed => format!("Docker no longer rejects {stacks}"),
            Self::Removed => format!("this change removes {stacks} from the repository"),
        }
    }
}

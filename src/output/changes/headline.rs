//! The first line of a report: one sentence about the worst effect of a change.

use std::collections::BTreeMap;

use indexmap::IndexSet;
use swarm_plan_core::image::has_role;
use swarm_plan_core::image::program::Role;
use swarm_plan_core::plan::diff::{Change, Object, Outcome, Remark};
use swarm_plan_core::plural::count;

use crate::output::changes::answer::Content;
use crate::output::changes::effect::Restart;
use crate::output::changes::problem::ListedProblem;
use crate::output::changes::{Reviewed, words};
use crate::output::counted;
use crate::output::downtime::Downtime;
use crate::output::signs::Sign;
use crate::output::text::few;
use crate::rules::framework::diagnostic::Severity;

/// The most kinds of events that the sentence names, besides those that scale a service.
const MAX_CLAUSES: usize = 3;

/// What a deploy does to one object.
#[derive(Clone, Debug)]
pub(super) struct Effect {
    /// Its key in the stack file.
    name: String,
    event: Event,
    /// The numbers of its tasks before and after, if they differ.
    tasks: Option<(u64, u64)>,
    restart: Restart,
    is_proxy: bool,
}

/// The kinds of effects, from the most to the least drastic.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Event {
    Removed,
    Stops,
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
    /// Returns the verb for one subject, or for several.
    fn verb(self, is_one: bool) -> &'static str {
        let (one, several) = match self {
            Self::Removed => ("is removed", "are removed"),
            Self::Stops => ("stops", "stop"),
            Self::Restarts => ("restarts", "restart"),
            Self::Scales => ("is scaled", "are scaled"),
            Self::MayRestart => ("might restart", "might restart"),
            Self::Created => ("is created", "are created"),
            Self::RunsAgain => ("runs again", "run again"),
            Self::Updated => ("is updated without a restart", "are updated without a restart"),
            Self::OfObject => {
                ("changes, and no service restarts", "change, and no service restarts")
            }
        };
        if is_one { one } else { several }
    }
}

impl Reviewed<'_> {
    /// Returns what the deploy does to each object that it changes.
    pub(super) fn effects(&self) -> Vec<Effect> {
        self.diff.changes().filter_map(|it| self.effect_on(it)).collect()
    }

    /// Returns what the deploy does to an object, or `None` if it is not known to do anything.
    fn effect_on(&self, change: &Change) -> Option<Effect> {
        let short = change.name.strip_prefix(self.diff.name).and_then(|it| it.strip_prefix('_'));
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
            Outcome::Unknown if words::may_restart(change) => Event::MayRestart,
            Outcome::Scale => Event::Scales,
            Outcome::InPlace | Outcome::Unknown => Event::Updated,
        };

        let restart =
            if event == Event::Restarts { self.restart(change) } else { Restart::Unknown };
        let is_proxy = self
            .spec(change)
            .is_some_and(|it| has_role(&it.task_template.container_spec.image, Role::Traefik));
        Some(Effect { name, event, tasks, restart, is_proxy })
    }
}

fn names<'a>(effects: impl IntoIterator<Item = &'a &'a Effect>) -> Vec<&'a str> {
    Vec::from_iter(effects.into_iter().map(|it| it.name.as_str()).collect::<IndexSet<_>>())
}

/// Describes the objects with one kind of event.
fn clause(event: Event, effects: &[&Effect]) -> String {
    let names = names(effects);
    let first = effects[0];
    let subject = few(&names);
    let verb = event.verb(names.len() == 1);
    let is_alike = are_alike(effects);

    let text = match (event, first.tasks) {
        (Event::Scales, Some((old, new))) if is_alike => {
            format!("{subject} goes from {old} to {}", count(new, "task"))
        }
        (Event::Restarts, Some((old, new))) if is_alike => {
            format!("{subject} goes from {old} to {} and restarts", count(new, "task"))
        }
        _ => format!("{subject} {verb}"),
    };

    let are_all = |kinds: &[Restart]| effects.iter().all(|it| kinds.contains(&it.restart));
    if are_all(&[Restart::Seamless]) {
        text + " without downtime"
    } else if are_all(&[Restart::Seamless, Restart::Rolling]) {
        text + " in a rolling update"
    } else {
        text + &worst_downtime(effects).unwrap_or_default()
    }
}

impl Effect {
    fn downtime(&self) -> Option<&Downtime> {
        match &self.restart {
            Restart::Loses(downtime) => Some(downtime),
            _ => None,
        }
    }

    /// Orders the services that lose requests: by whether all routes are down, and then by the kind of the downtime.
    fn loss(&self) -> Option<(bool, Downtime)> {
        let downtime = self.downtime()?;
        let kind = if downtime.is_whole() { Downtime::Untimed } else { downtime.for_a_while() };
        Some((self.is_proxy && downtime.is_whole(), kind))
    }
}

/// Returns the end of a clause about restarts, such as `; db is down for 12s`.
fn worst_downtime(effects: &[&Effect]) -> Option<String> {
    let worst = effects.iter().filter_map(|it| it.loss()).max()?;
    let hit: Vec<_> =
        effects.iter().copied().filter(|it| it.loss().as_ref() == Some(&worst)).collect();
    let subjects = names(&hit);

    let mut downtime = hit.first()?.downtime()?.clone();
    if hit.iter().any(|it| it.downtime() != Some(&downtime)) {
        downtime = downtime.for_a_while();
    }

    let (stops_all_routes, _) = worst;
    let routes = if stops_all_routes { ", which affects all routes" } else { "" };
    let predicate = downtime.predicate(subjects.len() == 1);
    Some(if subjects.len() < names(effects).len() {
        format!("; {} {predicate}{routes}", few(&subjects))
    } else if downtime == Downtime::Untimed {
        format!(" {downtime}{routes}")
    } else {
        format!(", and {predicate}{routes}")
    })
}

/// Describes what a deploy does. Returns `None` if it changes nothing.
fn of_effects(stacks: &[&Content]) -> Option<String> {
    let mut events: BTreeMap<Event, Vec<&Effect>> = BTreeMap::new();
    for effect in stacks.iter().flat_map(|it| &it.effects) {
        events.entry(effect.event).or_default().push(effect);
    }

    // Networks, secrets and configs are named only if no service changes.
    if events.len() > 1 {
        events.remove(&Event::OfObject);
    }

    let scaled = also_scaled(&events);
    if !scaled.is_empty() {
        events.entry(Event::Scales).or_default().extend(scaled);
    }

    let stated: IndexSet<_> = stacks.iter().filter_map(|it| it.event).collect();
    let mut clauses: Vec<_> = stated.into_iter().map(str::to_owned).collect();
    for (event, effects) in &events {
        // A new number of tasks is named even if the sentence is full.
        let has_scaling = *event <= Event::Scales && effects.iter().any(|it| it.tasks.is_some());
        if clauses.len() < MAX_CLAUSES || has_scaling {
            clauses.push(clause(*event, effects));
        }
    }

    (!clauses.is_empty()).then(|| clauses.join("; "))
}

/// Returns the services that get another number of tasks, although the clause of their event does not say so.
fn also_scaled<'a>(events: &BTreeMap<Event, Vec<&'a Effect>>) -> Vec<&'a Effect> {
    let silent = events.iter().filter(|(event, effects)| match event {
        Event::Restarts => !are_alike(effects),
        Event::MayRestart | Event::RunsAgain | Event::Updated => true,
        _ => false,
    });

    silent.flat_map(|(_, effects)| effects).filter(|it| it.tasks.is_some()).copied().collect()
}

/// Whether all effects are on services with the same name and the same numbers of tasks.
fn are_alike(effects: &[&Effect]) -> bool {
    effects.iter().all(|it| it.name == effects[0].name && it.tasks == effects[0].tasks)
}

/// Returns the clause that follows "no changes" if values with these names are only taken to be the same.
pub(super) fn proviso<'a>(names: impl IntoIterator<Item = &'a String>) -> String {
    let names: IndexSet<_> = names.into_iter().map(|it| format!("`{it}`")).collect();
    let verb = match names.len() {
        0 => return String::new(),
        1 => "is",
        _ => "are",
    };
    format!(", if {} {verb} the same", few(&Vec::from_iter(names)))
}

/// The first line.
pub(super) struct Headline {
    pub sign: Sign,
    /// The stacks that the sentence is about; `None` if it names them itself.
    pub label: Option<String>,
    pub text: String,
}

impl Headline {
    /// Takes some stacks, and the list of their `problems`.
    pub(super) fn of(stacks: &[&Content], problems: &[ListedProblem]) -> Self {
        let gate = stacks
            .iter()
            .find_map(|it| it.fails_on)
            .map(|it| format!("; fails with --fail-on {it}"));
        let (doubts, harms): (Vec<_>, Vec<_>) =
            problems.iter().partition(|it| it.sign == Sign::Unknown);
        let Some((worst, others)) = harms.split_first() else {
            let mut line = Self::without_harm(stacks, doubts.first().copied());
            line.text.extend(gate);
            return line;
        };

        let levels = others.iter().map(|it| it.rule.map_or(Severity::Error, |(level, _)| level));
        let more =
            if others.is_empty() { String::new() } else { format!(" (and {})", counted(levels)) };
        let gate = if worst.sign == Sign::Fails { None } else { gate };
        Self {
            sign: worst.sign,
            label: worst.label(),
            text: format!("{}{more}{}", worst.text, gate.unwrap_or_default()),
        }
    }

    /// Returns the line for a change in which no harm was found. `doubt` names what was not understood.
    fn without_harm(stacks: &[&Content], doubt: Option<&ListedProblem>) -> Self {
        let labels: Vec<_> = stacks.iter().filter(|it| !it.is_file()).map(|it| &it.label).collect();
        let text = match (of_effects(stacks), doubt) {
            (Some(effects), Some(doubt)) => format!("{effects}; {}", doubt.text),
            (Some(effects), None) => effects,
            (None, Some(doubt)) => doubt.text.clone(),
            (None, None) => {
                format!("no changes{}", proviso(stacks.iter().flat_map(|it| &it.assumed)))
            }
        };

        Self {
            sign: doubt.map_or(Sign::Works, |it| it.sign),
            label: (!labels.is_empty()).then(|| few(&labels)),
            text,
        }
    }

    /// Returns the line without its sign.
    pub(super) fn sentence(&self) -> String {
        self.label.as_ref().map_or_else(|| self.text.clone(), |it| format!("{it}: {}", self.text))
    }
}

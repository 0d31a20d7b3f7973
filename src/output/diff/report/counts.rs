//! Counts the services of a report by their effect, for the verdict.

use std::collections::BTreeMap;
use std::path::Path;

use indexmap::{IndexMap, IndexSet};
use swarm_plan_core::plural::format_count;

use crate::output::diff::report::effect::EffectKind;
use crate::output::diff::report::stack::{ComparedStack, StackState};
use crate::output::diff::report::subject::ObjectKind;
use crate::output::diff::report::unedited;
use crate::review::text::{join_abbreviated, join_abbreviated_with_or};

/// The most variables that "no changes" names.
const MAX_VARIABLES: usize = 3;

/// Returns the part of the verdict that says what the deploys of some stacks do, such as "2 services will restart".
/// Returns `None` if they affect no service, and no stack is removed.
pub(super) fn of_deployed(stacks: &[&ComparedStack]) -> Option<String> {
    // The rows of a stack that Docker rejects can still say what would happen without that error.
    let (rejected, accepted): (Vec<&ComparedStack>, Vec<_>) =
        stacks.iter().partition(|it| has_conditional_rows(it));
    let removed = stacks.iter().filter(|it| it.state == StackState::Gone).count();
    let verb = if removed == 1 { "is" } else { "are" };

    let parts = [
        service_counts(&distinct_effects(&accepted), "will"),
        service_counts(&distinct_effects(&rejected), "would")
            .map(|it| it + " if Docker accepted the files"),
        (removed > 0).then(|| {
            format!("{} {verb} no longer in the repository", format_count(removed, "stack"))
        }),
    ];
    parts.into_iter().flatten().reduce(|all, it| format!("{all}, and {it}"))
}

/// Says what would happen without an old rejection, if that stops the deploys of all changed stacks.
pub(super) fn without_rejection(stacks: &[&ComparedStack]) -> Option<String> {
    let mut changed =
        stacks.iter().filter(|it| !it.rows.is_empty() || it.state == StackState::Gone);
    if !changed.all(|it| has_conditional_rows(it)) {
        return None;
    }
    service_counts(&distinct_effects(stacks), "would").map(|it| format!("otherwise {it}"))
}

fn has_conditional_rows(stack: &ComparedStack) -> bool {
    stack.is_rejected() && stack.service_effects().any(EffectKind::is_prediction)
}

/// Says what would happen with stack files that no known command deploys, as in "1 service would restart if you deploy
/// extra.yml". Returns `None` if none of them has changes.
///
/// The files of one directory are often alternatives, so each name of a service counts once there, with its worst
/// effect.
pub(super) fn of_undeployed(files: &[&ComparedStack]) -> Option<String> {
    let edited: Vec<_> = files.iter().filter(|it| !it.rows.is_empty()).collect();
    let names = match edited[..] {
        [] => return None,
        [only] => join_abbreviated(&only.about.files),
        _ => format!(
            "these {} files",
            ComparedStack::distinct_files(edited.iter().map(|it| **it)).len()
        ),
    };

    let mut worst = IndexMap::new();
    for file in &edited {
        let directory = file.about.files.first().and_then(|it| Path::new(it).parent());
        for row in file.rows.iter().filter(|it| it.kind == ObjectKind::Service) {
            let effect = worst.entry((directory, &row.names)).or_insert(row.effect.kind);
            // The worst effects sort first.
            *effect = row.effect.kind.min(*effect);
        }
    }
    let effects: Vec<_> = worst.into_values().collect();

    Some(match service_counts(&effects, "would") {
        None => format!("no service would restart if you deploy {names}"),
        Some(counts) if effects.iter().any(|it| it.is_prediction()) => {
            format!("{counts} if you deploy {names}")
        }
        // These effects only say how the files differ, as in "1 service has changed", and not what a deploy does.
        Some(counts) => format!("{counts} in {names}"),
    })
}

/// Whether a deploy changes a network, a secret or a config.
pub(super) fn changes_other_object(stack: &ComparedStack) -> bool {
    !matches!(stack.state, StackState::Fails | StackState::Refused)
        && stack.rows.iter().any(|it| it.effect.kind != EffectKind::Noted)
}

/// Describes deploys that affect no service.
pub(super) fn without_effect(stacks: &[&ComparedStack]) -> String {
    if stacks.iter().any(|it| changes_other_object(it)) {
        "no service will restart".to_owned()
    } else {
        no_changes(stacks)
    }
}

/// Returns the verdict "no changes", with what could make it wrong: variables that are assumed to have the same values
/// as before, and images that may be rebuilt.
fn no_changes(stacks: &[&ComparedStack]) -> String {
    let names: IndexSet<_> = stacks.iter().flat_map(|it| &it.assumed_variables).collect();
    let names = Vec::from_iter(names);
    let variables = match names.len() {
        0 => None,
        1..=MAX_VARIABLES => Some(format!("{} has changed", join_abbreviated_with_or(&names))),
        many => Some(format!("one of {many} variables has changed")),
    };
    // With `--was`, the user can give the old value of a variable.
    let option = if stacks.iter().any(|it| it.can_give_old_values) { " (see --was)" } else { "" };
    let variables = variables.map(|it| it + option);
    let images = unedited::rebuilt_services(stacks.iter().copied()).map(|(services, count)| {
        if count == 1 {
            format!("the image of {services} is rebuilt")
        } else {
            format!("the images of {services} are rebuilt")
        }
    });
    match variables.into_iter().chain(images).reduce(|first, second| format!("{first} or {second}"))
    {
        Some(caveat) => format!("no changes, unless {caveat}"),
        None => "no changes".to_owned(),
    }
}

/// Returns the effect on each service. If several deploys update one running stack, each of its services counts once, with
/// its worst effect.
fn distinct_effects(stacks: &[&ComparedStack]) -> Vec<EffectKind> {
    let mut effects = IndexMap::new();
    for (at, stack) in stacks.iter().enumerate() {
        // Such stacks have a `qualifier` in their labels, so the others need no search.
        let earlier = if stack.qualifier.is_some() { &stacks[..at] } else { &[] };
        let first = earlier.iter().position(|it| it.updates_same_stack_as(stack)).unwrap_or(at);
        for row in stack.rows.iter().filter(|it| it.kind == ObjectKind::Service) {
            let effect = effects.entry((first, &row.names)).or_insert(row.effect.kind);
            *effect = row.effect.kind.min(*effect);
        }
    }
    effects.into_values().collect()
}

/// Counts the services by their `effects`, the worst first, as in "3 services will restart (1 with downtime), 1 will be
/// removed". `will` is "would" for a deploy that does not happen as things are.
fn service_counts(effects: &[EffectKind], will: &str) -> Option<String> {
    let mut numbers: BTreeMap<Clause, usize> = BTreeMap::new();
    for clause in effects.iter().filter_map(|it| Clause::of(*it)) {
        *numbers.entry(clause).or_default() += 1;
    }

    let clauses = numbers.into_iter().enumerate().map(|(index, (clause, number))| {
        let mut text = clause.words(number, will);
        if clause == Clause::Restart {
            text += &disruptions(effects, number);
        }
        if index == 0 {
            format!("{} {text}", format_count(number, "service"))
        } else {
            format!("{number} {text}")
        }
    });
    clauses.reduce(|all, it| format!("{all}, {it}"))
}

/// Counts those of the `restarts` that clients notice, as in " (1 with downtime)".
fn disruptions(effects: &[EffectKind], restarts: usize) -> String {
    let kinds = [
        (EffectKind::Downtime, "with downtime"),
        (EffectKind::FailedRequests, "with failed requests"),
    ];
    let counted =
        kinds.map(|(kind, text)| (effects.iter().filter(|it| **it == kind).count(), text));
    let counted: Vec<_> = counted.into_iter().filter(|(number, _)| *number > 0).collect();
    match counted[..] {
        [] => String::new(),
        // If all restarts have the same effect, their number is not repeated.
        [(all, text)] if all == restarts => format!(" {text}"),
        _ => {
            let parts: Vec<_> =
                counted.iter().map(|(number, text)| format!("{number} {text}")).collect();
            format!(" ({})", parts.join(", "))
        }
    }
}

/// What the verdict says about a number of services, in the order of the sentence.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Clause {
    GoDown,
    Stall,
    MightStall,
    Restart,
    Remove,
    Stop,
    MightStop,
    MightRestart,
    MightScale,
    MightUpdate,
    RunAgain,
    Start,
    Scale,
    Update,
    Create,
    Deploy,
    Changed,
    New,
    Dropped,
}

impl Clause {
    /// Returns the clause that counts an effect. A new kind of effect does not compile until it has one.
    fn of(effect: EffectKind) -> Option<Self> {
        use EffectKind as Kind;
        Some(match effect {
            Kind::GoesDown => Self::GoDown,
            Kind::Stalls => Self::Stall,
            Kind::MightStall => Self::MightStall,
            Kind::Fails | Kind::Downtime | Kind::FailedRequests | Kind::Restarts => Self::Restart,
            Kind::Removed => Self::Remove,
            Kind::Stops => Self::Stop,
            Kind::MightStop => Self::MightStop,
            Kind::MightRestart => Self::MightRestart,
            Kind::MightScale => Self::MightScale,
            Kind::MightUpdate => Self::MightUpdate,
            Kind::RunsAgain => Self::RunAgain,
            Kind::Starts => Self::Start,
            Kind::Scales => Self::Scale,
            Kind::Updated => Self::Update,
            Kind::Created => Self::Create,
            Kind::Deployed => Self::Deploy,
            Kind::Changed => Self::Changed,
            Kind::New => Self::New,
            Kind::Dropped => Self::Dropped,
            Kind::Noted => return None,
        })
    }

    /// Returns the words after the `number` of services.
    fn words(self, number: usize, will: &str) -> String {
        let (has, is) = if number == 1 { ("has", "is") } else { ("have", "are") };
        let (auxiliary, rest) = match self {
            Self::GoDown => (will, "go down"),
            Self::Stall => (will, "not finish updating"),
            Self::MightStall => ("might", "not finish updating"),
            Self::Restart => (will, "restart"),
            Self::Remove => (will, "be removed"),
            Self::Stop => (will, "stop"),
            Self::MightStop => ("might", "stop"),
            Self::MightRestart => ("might", "restart"),
            Self::MightScale => ("might", "scale"),
            Self::MightUpdate => ("might", "be updated"),
            Self::RunAgain => (will, "run again"),
            Self::Start => (will, "start"),
            Self::Scale => (will, "scale"),
            Self::Update => (will, "be updated"),
            Self::Create => (will, "be created"),
            Self::Deploy => (will, "be deployed"),
            Self::Changed => (has, "changed"),
            Self::New => (is, "new"),
            Self::Dropped => (is, "no longer in the file"),
        };
        format!("{auxiliary} {rest}")
    }
}

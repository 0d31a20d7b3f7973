//! Puts the verdict of a comparison into words. It counts the findings, and then the services by their effect.

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;

use crate::analysis::verdict::{
    Blame, DeployFailure, Effect, FailureReason, Objection, ProblemAssessment, Verdict,
};
use crate::output::diff::report::effect::EffectKind;
use crate::output::diff::report::stack::{ComparedStack, StackState};
use crate::output::doubts::sentence;
use crate::output::summary::finding_counts;
use crate::output::text::{join_abbreviated, join_abbreviated_with_or, join_at_most};
use crate::rules::framework::diagnostic::Severity;

/// The most stacks that the verdict names.
const MAX_STACKS: usize = 2;

/// The most variables that "no changes" names.
const MAX_VARIABLES: usize = 3;

/// The most characters of a verdict, which then fits in two lines of 80 columns.
const MAX_LENGTH: usize = 145;

/// The facts that the verdict counts.
pub(super) struct Counts<'a> {
    pub stacks: &'a [ComparedStack],
    /// The weight of each finding in the report.
    pub findings: &'a [ProblemAssessment],
    /// The number of rows about the state of a swarm.
    pub troubles: usize,
    /// The part about the changes that were not checked.
    pub doubts: Option<String>,
    /// Whether the user has chosen the level of `--fail-on` for `diff`. A CI job always has one.
    pub names_threshold: bool,
}

/// Returns the last line of `diff`, without its symbol, such as "1 warning; 3 services will restart". If the command
/// fails, it starts with the reason.
///
/// If it would take more than two lines of a terminal, the counts of the services move into a separate sentence, which
/// is the second value.
pub(super) fn text(verdict: &Verdict, counts: &Counts) -> (String, Option<String>) {
    let mut parts = problem_clauses(verdict, counts);

    // A repair is no news if the same stack fails for another reason.
    let fixed = counts.stacks.iter().filter(|it| it.is_fixed && it.state != StackState::Fails);
    let fixed: Vec<_> = fixed.map(|it| &it.label).collect();
    if !fixed.is_empty() {
        parts.push(format!("Docker no longer rejects {}", counts.stack_names(&fixed)));
    }

    // These are rows about the current state of the swarm, and not about the change.
    if counts.troubles > 0 {
        parts.push(format!(
            "the swarm needs attention in {}",
            format_count(counts.troubles, "place")
        ));
    }

    let stacks: Vec<_> = counts.stacks.iter().collect();
    // Whether there are effects to count. Those on services and the removal of a stack always count. The rows of other
    // objects, such as networks, only do if the deploy doesn't fail. A row of the kind `Noted` only describes an
    // object, to which the deploy does nothing.
    let has_effects = stacks.iter().any(|it| {
        let is_deployed = !matches!(it.state, StackState::Fails | StackState::Refused);
        let has_rows = it.rows.iter().any(|it| it.effect.kind != EffectKind::Noted);
        it.service_effects().any(|it| it != EffectKind::Noted)
            || is_deployed && has_rows
            || it.state == StackState::Gone
    });
    // Remember where the effects go, to take them out again if the line gets too long.
    let effects_at = parts.len();
    // If there is nothing else to report, this adds "no changes".
    if has_effects || parts.is_empty() && counts.doubts.is_none() {
        parts.push(effects(&stacks));
    }
    parts.extend(counts.doubts.clone());

    match verdict.reason() {
        Some(FailureReason::Objection(Objection::Changes)) => {
            parts.push("this fails with --exit-code".to_owned());
        }
        Some(FailureReason::Objection(Objection::OtherChanges)) => {
            parts.push("this fails with --check, because other changes were saved".to_owned());
        }
        _ => {}
    }

    let whole = parts.join("; ");
    // Only the effects can move out of a line that is too long.
    if !has_effects || whole.chars().count() <= MAX_LENGTH {
        return (whole, None);
    }
    let all_effects = parts.remove(effects_at);
    // If the effects were the start of the line, keep the worst of them there, such as "3 services will restart". If no
    // deployed stack has one, leave the line whole.
    if effects_at == 0 {
        let deployed: Vec<_> = stacks.into_iter().filter(|it| !it.is_hypothetical).collect();
        let Some(worst) = effect_clauses(&deployed, "will").into_iter().next() else {
            return (whole, None);
        };
        parts.insert(0, worst);
    }
    (parts.join("; "), Some(sentence(&all_effects)))
}

/// Returns the clauses of the last line of `diff` that are about problems, such as "Docker will reject shop because of
/// 1 error" and "2 warnings".
///
/// The order is: why the deploy or the command fails, the new findings, and the existing ones. Each finding is counted
/// at most once.
///
/// A deploy and the command can fail independently: a warning fails only the command under `--fail-on warning`, and the
/// policy can tolerate a deploy that already failed before the change. The `Blame` of a finding says how it relates to
/// the change: `Change` is new, and `Past` or more (`is_of_change`) is in a stack that the change touches.
fn problem_clauses(verdict: &Verdict, counts: &Counts) -> Vec<String> {
    let mut findings = counts.findings.to_vec();
    let mut parts = Vec::new();

    let failure = match verdict.reason() {
        Some(FailureReason::Deploy(failure)) => Some(failure),
        // The command fails because findings reach the level of `--fail-on`. Only the new ones are mentioned.
        Some(FailureReason::Threshold(level)) => {
            findings.retain(|it| it.blame() == Blame::Change);
            let counted = finding_counts(findings.iter().map(|it| it.severity()));
            // Name the level, unless it is `error` in a CI job, where nobody wonders why errors fail. `names_threshold`
            // is false for such a job.
            let is_obvious = *level == Severity::Error && !counts.names_threshold;
            return vec![if is_obvious {
                counted
            } else {
                format!("{counted}, and --fail-on is {level}")
            }];
        }
        Some(FailureReason::Objection(Objection::UnreadableInput)) => {
            parts.push("some inputs could not be read".to_owned());
            None
        }
        // A failing deploy is mentioned even if it doesn't fail the command.
        _ => verdict.tolerated(),
    };

    if let Some(failure) = failure {
        // `failure` has the effect and the blame of the worst problem. The findings that have the same are its causes.
        let is_cause =
            |it: &ProblemAssessment| (it.effect(), it.blame()) == (failure.effect, failure.blame);
        parts.push(failed_deploy(
            failure,
            counts,
            findings.iter().filter(|it| is_cause(it)).count(),
        ));
        // That clause covers the causes. Beside a failure, the findings of untouched stacks are not counted.
        findings.retain(|it| !is_cause(it) && it.is_of_change());
    }

    let (new, existing): (Vec<ProblemAssessment>, Vec<_>) =
        findings.iter().partition(|it| it.blame() == Blame::Change);
    let errors = new.iter().filter(|it| it.severity() == Severity::Error).count();
    let warnings =
        || finding_counts(new.iter().map(|it| it.severity()).filter(|it| *it < Severity::Error));
    match errors {
        _ if new.is_empty() => {}
        // There are new errors, yet the command passes, or fails for a reason other than findings, such as
        // `--exit-code`. That would surprise the reader, so say how to make them fail it.
        1.. if !verdict.fails()
            || matches!(verdict.reason(), Some(FailureReason::Objection(_))) =>
        {
            let them = if errors == 1 { "it" } else { "them" };
            parts.push(format!(
                "{} that will not stop the deploy (--fail-on error makes {them} fail)",
                format_count(errors, "error")
            ));
            parts.extend((new.len() > errors).then(warnings));
        }
        _ => {
            let counted = finding_counts(new.iter().map(|it| it.severity()));
            // If a touched stack fails, the clause before stands for the errors that cause this, so these are the
            // "other" ones. The clause about an untouched stack counts no errors.
            let follows_errors = failure.is_some_and(|it| it.blame >= Blame::Past);
            parts.push(if follows_errors {
                counted.replacen(" error", " other error", 1)
            } else {
                counted
            });
        }
    }
    if !existing.is_empty() {
        let are_warnings = existing.iter().all(|it| it.severity() == Severity::Warning);
        parts.push(format_count(
            existing.len(),
            if are_warnings { "existing warning" } else { "existing problem" },
        ));
    }
    parts
}

/// Says which deploys fail. `causes` is the number of findings in the report that make them fail.
fn failed_deploy(failure: &DeployFailure, counts: &Counts, causes: usize) -> String {
    let stacks = counts.stack_names(&failure.stacks);
    let errors = format_count(causes.max(1), "error");
    match (failure.blame, failure.effect) {
        (Blame::UnchangedStack | Blame::UnchangedGuess, effect) => {
            let (noun, them) =
                if failure.stacks.len() == 1 { ("stack", "it") } else { ("stacks", "them") };
            let unchanged = format!("the unchanged {noun} {stacks}");
            if effect == Effect::Rejects {
                format!("Docker rejects {unchanged} (--changed skips {them})")
            } else {
                format!("{unchanged} cannot be deployed (--changed skips {them})")
            }
        }
        (_, Effect::MightStop) => format!("the deploy of {stacks} might fail"),
        (Blame::Past, Effect::Rejects) => format!("Docker still rejects {stacks}"),
        (Blame::Past, _) => {
            format!("{} will still break {stacks}", format_count(causes.max(1), "existing error"))
        }
        (_, Effect::Rejects) => format!("Docker will reject {stacks} because of {errors}"),
        _ => format!("{errors} will break {stacks}"),
    }
}

impl Counts<'_> {
    /// Names the stacks with these labels. One that has a section needs only its name, unless the report names another stack like that.
    fn stack_names(&self, labels: &[impl AsRef<str>]) -> String {
        let is_named = |it: &&ComparedStack| {
            !it.rows.is_empty() || matches!(it.state, StackState::Refused | StackState::Fails)
        };
        let shown = || self.stacks.iter().filter(is_named);
        let name_of = |label: &str| {
            let name = &shown().find(|it| it.label == label && !it.rows.is_empty())?.about.name;
            (shown().filter(|it| it.about.name == *name).count() == 1).then_some(name.as_str())
        };
        let names: Vec<_> =
            labels.iter().map(AsRef::as_ref).map(|it| name_of(it).unwrap_or(it)).collect();
        join_at_most(&names, MAX_STACKS, "and")
    }
}

/// Counts the services of some stacks by their effect, or says that nothing changes.
///
/// Files that no known command deploys are counted apart, as in "1 service would restart if you deploy extra.yml".
pub(super) fn effects(stacks: &[&ComparedStack]) -> String {
    let (hypothetical, real): (Vec<&ComparedStack>, Vec<_>) =
        stacks.iter().partition(|it| it.is_hypothetical);
    let mut parts = Vec::from_iter(service_counts(&real, "will"));

    let edited: Vec<_> = hypothetical.iter().filter(|it| !it.rows.is_empty()).collect();
    if !edited.is_empty() {
        let counts = service_counts(&hypothetical, "would");
        let counts = counts.unwrap_or_else(|| "no service would restart".to_owned());
        let files = if edited.len() == 1 {
            join_abbreviated(&edited[0].about.files)
        } else {
            format_count(edited.len(), "such file")
        };
        // A clause such as "1 service has changed" predicts nothing, so it takes no condition.
        let link = if counts.contains("would") || counts.contains("might") {
            "if you deploy"
        } else {
            "in"
        };
        parts.push(format!("{counts} {link} {files}"));
    }

    let removed = real.iter().filter(|it| it.state == StackState::Gone).count();
    if removed > 0 {
        let verb = if removed == 1 { "is" } else { "are" };
        parts
            .push(format!("{} {verb} no longer in the repository", format_count(removed, "stack")));
    }

    let mut rows = stacks.iter().flat_map(|it| &it.rows);
    if !parts.is_empty() {
        parts.join("; ")
    } else if rows.any(|it| it.effect.kind != EffectKind::Noted) {
        "no service will restart".to_owned()
    } else {
        no_changes(stacks)
    }
}

fn no_changes(stacks: &[&ComparedStack]) -> String {
    let names: IndexSet<_> = stacks.iter().flat_map(|it| &it.assumed_variables).collect();
    let names = Vec::from_iter(names);
    match names.len() {
        0 => "no changes".to_owned(),
        1..=MAX_VARIABLES => {
            format!("no changes, unless {} has changed", join_abbreviated_with_or(&names))
        }
        many => format!("no changes, unless one of {many} variables has changed"),
    }
}

/// Returns a list such as `3 services will restart (1 with downtime), 1 will be created`.
fn service_counts(stacks: &[&ComparedStack], will: &str) -> Option<String> {
    effect_clauses(stacks, will).into_iter().reduce(|all, it| format!("{all}, {it}"))
}

/// Returns a clause for each effect that some services have, the worst first.
///
/// For example: "3 services will restart (1 with downtime)" and "1 will be removed". Only the first clause has the
/// noun. `will` is "would" for a hypothetical deploy.
fn effect_clauses(stacks: &[&ComparedStack], will: &str) -> Vec<String> {
    use EffectKind as Kind;
    // If two scripts deploy one stack in the same way, count its services once. Such stacks have a `qualifier` in their
    // labels, so the others need no search.
    let distinct = stacks.iter().enumerate().filter(|(at, stack)| {
        stack.qualifier.is_none() || !stacks[..*at].iter().any(|it| it.is_same_deploy_as(stack))
    });
    let effects: Vec<_> = distinct.flat_map(|(_, it)| it.service_effects()).collect();
    let number = |kinds: &[Kind]| effects.iter().filter(|it| kinds.contains(it)).count();

    // All kinds of restart share one clause, and its suffix counts those that clients notice.
    let restarts = number(&[Kind::Fails, Kind::Downtime, Kind::FailedRequests, Kind::Restarts]);
    let disruptions =
        [(Kind::Downtime, "with downtime"), (Kind::FailedRequests, "with failed requests")];
    let disruptions: Vec<_> = disruptions
        .iter()
        .map(|(kind, text)| (number(&[*kind]), text))
        .filter(|(it, _)| *it > 0)
        .collect();
    let disruption_suffix = match disruptions[..] {
        [] => String::new(),
        [(all, text)] if all == restarts => format!(" {text}"),
        _ => format!(
            " ({})",
            disruptions
                .iter()
                .map(|(it, text)| format!("{it} {text}"))
                .collect::<Vec<_>>()
                .join(", ")
        ),
    };

    let counted = |kind: Kind, one: &str, several: &str| {
        let number = number(&[kind]);
        (number, (if number == 1 { one } else { several }).to_owned())
    };
    let future = |kind: Kind, verb: &str| (number(&[kind]), format!("{will} {verb}"));
    let clauses = [
        future(Kind::Stalls, "not finish updating"),
        counted(Kind::MightStall, "might not finish updating", "might not finish updating"),
        (restarts, format!("{will} restart{disruption_suffix}")),
        future(Kind::Removed, "be removed"),
        future(Kind::Stops, "stop"),
        counted(Kind::MightRestart, "might restart", "might restart"),
        future(Kind::RunsAgain, "run again"),
        future(Kind::Starts, "start"),
        future(Kind::Scales, "scale"),
        future(Kind::Updated, "be updated"),
        future(Kind::Created, "be created"),
        future(Kind::Deployed, "be deployed"),
        counted(Kind::Changed, "has changed", "have changed"),
        counted(Kind::New, "is new", "are new"),
        counted(Kind::Dropped, "is no longer in the file", "are no longer in the file"),
    ];

    let clauses = clauses.into_iter().filter(|(number, _)| *number > 0).enumerate();
    let clauses = clauses.map(|(index, (number, text))| {
        if index == 0 {
            format!("{} {text}", format_count(number, "service"))
        } else {
            format!("{number} {text}")
        }
    });
    clauses.collect()
}

//! Puts the verdict of a comparison into words.
//!
//! It has the first two of these clauses that apply: why the deploy or the command fails, the new findings and the
//! risks to data, the effects on the services, and the rest. What is left out is already in the report.

use swarm_plan_core::plural::{NAMED, format_count};
use swarm_plan_lint::analysis::verdict::{
    Blame, DeployFailure, FailureReason, Objection, ProblemAssessment, ProblemEffect, Verdict,
};
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::output::change_gaps::ChangeGaps;
use crate::output::diff::report::counts;
use crate::output::diff::report::stack::{ComparedStack, StackState};
use crate::output::gaps::STACKS_BEYOND_LIMIT;
use crate::output::summary::finding_counts;
use crate::review::release::Release;
use crate::review::text::{join_abbreviated, join_with_and};

/// The most clauses of a verdict.
const MAX_CLAUSES: usize = 2;

/// The facts that the verdict counts.
pub(super) struct Counts<'a> {
    pub stacks: &'a [&'a ComparedStack],
    /// The weight of each finding in the report.
    pub findings: &'a [ProblemAssessment],
    /// The number of these that only say that a removed service keeps running.
    pub orphans: usize,
    /// The number of rows about the state of a swarm.
    pub troubles: usize,
    /// Whether a limit of ours has hidden stacks.
    pub has_unchecked_stacks: bool,
    pub doubts: &'a ChangeGaps,
    /// Whether the user has chosen the level of `--fail-on` for `diff`. A CI job always has one.
    pub names_threshold: bool,
}

/// The end of a report.
pub(super) struct Ending {
    /// The last line, without its symbol, such as "1 warning; 3 services will restart".
    pub verdict: String,
    /// The sentence about a rejection that the change repairs, unless the verdict says all that is known.
    pub repair: Option<String>,
    /// Whether the verdict is "no changes", which names its own caveats.
    pub says_no_changes: bool,
}

/// Words the last line of the report of `diff`, such as "1 warning; 3 services will restart". It has the most important
/// clauses that fit, and says if the command fails only because of `--exit-code` or `--check`.
pub(super) fn ending(verdict: &Verdict, counts: &Counts) -> Ending {
    let objection = match verdict.reason() {
        Some(FailureReason::Objection(Objection::Changes)) => Some("this fails with --exit-code"),
        Some(FailureReason::Objection(Objection::OtherChanges)) => {
            Some("this fails with --check, because other changes were saved")
        }
        _ => None,
    };
    let room = MAX_CLAUSES - usize::from(objection.is_some());
    let mut clauses = clauses(verdict, counts);
    clauses.truncate(room);
    let repair = announce_repair(&mut clauses, room, verdict, counts);

    // If there is room, say what the change does, even if that is "no changes", unless a clause is about it already.
    // One about the failure of an unchanged stack is not.
    let is_about_others = deploy_failure(verdict)
        .is_some_and(|it| matches!(it.blame, Blame::UnchangedStack | Blame::UnchangedGuess));
    let lacks_answer = clauses.len() == usize::from(is_about_others) && clauses.len() < room;
    let says_no_changes =
        lacks_answer && !counts.stacks.iter().any(|it| counts::changes_other_object(it));
    if lacks_answer {
        clauses.push(counts::without_effect(counts.stacks));
    }
    // A passing verdict must warn if the steps of the deploy will wait for someone to restore a database.
    if !verdict.fails() {
        clauses.extend(stop_of_steps(counts));
    }
    clauses.extend(objection.map(str::to_owned));
    Ending { verdict: clauses.join("; "), repair, says_no_changes }
}

/// Reports that the change repairs files which Docker rejected before.
///
/// It adds "Docker no longer rejects shop" to the `clauses` of the last line if they are fewer than `room`. It returns
/// a closing sentence with what they don't say, such as which error was fixed.
fn announce_repair(
    clauses: &mut Vec<String>,
    room: usize,
    verdict: &Verdict,
    counts: &Counts,
) -> Option<String> {
    // A repair is no news if the same stack fails for another reason.
    let fixed: Vec<_> =
        counts.stacks.iter().filter(|it| it.is_fixed && it.state != StackState::Fails).collect();
    let Some(first) = fixed.first() else {
        // The change may still fix one of several errors.
        let mut still_rejected = counts.stacks.iter().filter(|it| it.is_still_rejected());
        let error = still_rejected.find_map(|it| it.fixed_error.as_ref())?;
        return Some(format!("This change fixes another error: {error}."));
    };

    let names = counts.stack_names(&fixed.iter().map(|it| &it.label).collect::<Vec<_>>());
    let news = format!("Docker no longer rejects {names}");
    if clauses.len() >= room {
        let reason = first.fixed_error.as_ref().map(|it| format!(" (the error was: {it})"));
        return Some(format!("{news}{}.", reason.unwrap_or_default()));
    }

    // The line has room for about `NAMED` stacks, and those that fail take precedence.
    let failing = deploy_failure(verdict).map_or(0, |it| it.stacks.len());
    let news = if failing > 0 && failing + fixed.len() > NAMED {
        format!("Docker no longer rejects {}", format_count(fixed.len(), "other stack"))
    } else {
        news
    };
    // The good news comes first only if there is no bad news.
    let has_problem = verdict.fails() || !counts.findings.is_empty();
    let position = if has_problem { clauses.len() } else { 0 };
    clauses.insert(position, news);
    first.fixed_error.as_ref().map(|it| format!("This change fixes an error: {it}."))
}

/// Returns the clause that says that the steps of a release wait for a person.
fn stop_of_steps(counts: &Counts) -> Option<String> {
    let releases = counts.stacks.iter().filter_map(|it| it.release.as_ref());
    let databases: Vec<_> = releases.flat_map(Release::restored_services).collect();
    let names = join_abbreviated(&databases);
    (!databases.is_empty()).then(|| format!("the steps stop for the restore of {names}"))
}

/// Returns the main candidates for the clauses of the report's last line, the most important first: failures and
/// findings, the state of the swarm, what the deploy does to the services, and what is not known.
fn clauses(verdict: &Verdict, counts: &Counts) -> Vec<String> {
    let (undeployed, deployed): (Vec<&ComparedStack>, Vec<_>) =
        counts.stacks.iter().partition(|it| it.is_hypothetical());
    let failure = deploy_failure(verdict);
    let mut clauses = problem_clauses(verdict, counts);

    // These are rows about the current state of the swarm, and not about the change.
    if counts.troubles > 0 {
        clauses.push(format!(
            "the swarm needs attention in {}",
            format_count(counts.troubles, "place")
        ));
    }

    // After "Docker still rejects shop", the effects read "otherwise 2 services would restart".
    let is_old_rejection =
        failure.is_some_and(|it| (it.blame, it.effect) == (Blame::Past, ProblemEffect::Rejects));
    let effects = if is_old_rejection { counts::without_rejection(&deployed) } else { None };
    match effects.or_else(|| counts::of_deployed(&deployed)) {
        Some(effects) => clauses.push(effects),
        // No service is affected, but some were removed from the file. If all findings only say that, this clause
        // replaces their count, which would be a vaguer "1 warning".
        None if counts.orphans > 0 => {
            let says_all = counts.orphans == counts.findings.len() && !verdict.fails();
            let orphans =
                format!("{} will keep running", format_count(counts.orphans, "removed service"));
            match clauses.first_mut() {
                Some(count) if says_all => *count = orphans,
                _ => clauses.push(orphans),
            }
        }
        // Only something other than a service changes, such as a network, so say that no service will restart.
        None if deployed.iter().any(|it| counts::changes_other_object(it)) => {
            clauses.push(counts::without_effect(&deployed));
        }
        None => {}
    }
    clauses.extend(counts::of_undeployed(&undeployed));
    clauses.extend(counts.doubts.unknown_effects());
    if counts.has_unchecked_stacks {
        clauses.push(STACKS_BEYOND_LIMIT.to_owned());
    }

    // A count of findings alone would not say what happens to the services. "No service has changed" is only known if
    // Docker accepts both versions of every deployed stack.
    let is_bare_count = clauses.len() == 1
        && failure.is_none()
        && counts.orphans == 0
        && !counts.findings.is_empty();
    let are_all_compared =
        !deployed.is_empty() && deployed.iter().all(|it| !it.is_fixed && !it.is_rejected());
    if is_bare_count && are_all_compared {
        clauses.push("no service has changed".to_owned());
    }
    clauses
}

/// Returns the failing deploys that the verdict starts with. They are mentioned even if they don't fail the command.
fn deploy_failure(verdict: &Verdict) -> Option<&DeployFailure> {
    match verdict.reason() {
        Some(FailureReason::Deploy(failure)) => Some(failure),
        Some(
            FailureReason::Threshold(_) | FailureReason::Objection(Objection::UnreadableInput),
        ) => None,
        _ => verdict.tolerated(),
    }
}

/// Returns the first clauses of the report's last line, as far as they apply: why the deploy or the command fails, how
/// many other findings there are, and the risks to data.
///
/// A deploy and the command can fail independently: a warning fails only the command under `--fail-on warning`, and the
/// policy can tolerate a deploy that already failed before the change. A finding is new if its blame is `Change`.
fn problem_clauses(verdict: &Verdict, counts: &Counts) -> Vec<String> {
    let (mut new, existing): (Vec<ProblemAssessment>, Vec<_>) =
        counts.findings.iter().partition(|it| it.blame() == Blame::Change);

    // The findings that the reason covers are taken out of `new`, so that they are not counted twice.
    let reason = match (verdict.reason(), deploy_failure(verdict)) {
        (Some(FailureReason::Threshold(level)), _) => {
            let counted = finding_counts(new.drain(..).map(ProblemAssessment::severity));
            let counted = if existing.is_empty() { counted } else { called_new(&counted) };
            // In a CI job, nobody wonders why errors fail.
            let is_obvious = *level == Severity::Error && !counts.names_threshold;
            Some(if is_obvious { counted } else { format!("{counted}, and --fail-on is {level}") })
        }
        (Some(FailureReason::Objection(Objection::UnreadableInput)), _) => {
            Some("some inputs could not be read".to_owned())
        }
        (_, Some(failure)) => {
            // `failure` has the effect and the blame of the worst problem. The findings that have the same are its causes.
            let is_cause = |it: &ProblemAssessment| {
                (it.effect(), it.blame()) == (failure.effect, failure.blame)
            };
            new.retain(|it| !is_cause(it));
            Some(failed_deploy(
                failure,
                counts,
                counts.findings.iter().filter(|it| is_cause(it)).count(),
            ))
        }
        _ => None,
    };

    // The report also prints existing findings, so the count says "2 new warnings". That is not needed if the reason
    // already covers all existing ones.
    let is_in_reason = |it: &ProblemAssessment| {
        deploy_failure(verdict)
            .is_some_and(|failure| failure.blame == it.blame() && it.effect().is_failure())
    };
    let mut findings = new_findings(&new, verdict, !existing.iter().all(is_in_reason));
    // Without a failure or a new finding, count the existing findings to explain why the verdict is not clean.
    if reason.is_none() && findings.is_none() && !existing.is_empty() {
        let are_warnings = existing.iter().all(|it| it.severity() == Severity::Warning);
        findings = Some(format_count(
            existing.len(),
            if are_warnings { "existing warning" } else { "existing problem" },
        ));
    }
    let risks = findings.into_iter().chain(counts.doubts.risks_to_data());
    reason.into_iter().chain(risks.reduce(|all, it| format!("{all}, and {it}"))).collect()
}

/// Turns a count such as "2 warnings" into "2 new warnings".
fn called_new(count: &str) -> String {
    if count.contains(" other ") {
        count.replacen(" other ", " other new ", 1)
    } else {
        count.replacen(' ', " new ", 1)
    }
}

/// Returns the clause of the last line that counts the findings which the change introduces, such as "1 error and 2
/// warnings". `new` excludes those that another clause gives as the reason for a failure.
///
/// With `says_new`, it says "2 new warnings", because the report also prints existing ones.
fn new_findings(new: &[ProblemAssessment], verdict: &Verdict, says_new: bool) -> Option<String> {
    let (errors, milder): (Vec<_>, Vec<_>) =
        new.iter().map(|it| it.severity()).partition(|it| *it == Severity::Error);
    let errors = match errors.len() {
        0 => None,
        // The command passes, or fails for a reason other than findings, such as `--exit-code`. That would surprise the
        // reader, so say how to make the errors fail it.
        count if matches!(verdict.reason(), None | Some(FailureReason::Objection(_))) => {
            let them = if count == 1 { "it" } else { "them" };
            Some(format!(
                "{} that will not stop the deploy (--fail-on error makes {them} fail)",
                format_count(count, "error")
            ))
        }
        // An earlier clause already stands for the errors that make a changed stack fail, so these are "other" errors.
        // A blame below `Past` means that the failing stack is unchanged.
        count if deploy_failure(verdict).is_some_and(|it| it.blame >= Blame::Past) => {
            Some(format_count(count, "other error"))
        }
        count => Some(format_count(count, "error")),
    };
    let milder = (!milder.is_empty()).then(|| finding_counts(milder.into_iter()));
    let counts =
        errors.into_iter().chain(milder).map(|it| if says_new { called_new(&it) } else { it });
    (!new.is_empty()).then(|| join_with_and(&counts.collect::<Vec<_>>()))
}

/// Returns the clause of the last line that says which deploys fail, such as "Docker will reject shop because of 2
/// errors". `causes` is the number of findings in the report that make them fail.
///
/// The failure's `blame` relates it to the change: `Past` means that the changed stack had the same failure before, and
/// `Accepted` that an ignore comment accepts it.
fn failed_deploy(failure: &DeployFailure, counts: &Counts, causes: usize) -> String {
    let stacks = counts.stack_names(&failure.stacks);
    let noun = if failure.blame == Blame::Accepted { "accepted error" } else { "error" };
    // A failure has at least one cause, even if the report lists none.
    let errors = format_count(causes.max(1), noun);
    match (failure.blame, failure.effect) {
        (Blame::UnchangedStack | Blame::UnchangedGuess, effect) => {
            let (noun, them) =
                if failure.stacks.len() == 1 { ("stack", "it") } else { ("stacks", "them") };
            let unchanged = format!("the unchanged {noun} {stacks}");
            if effect == ProblemEffect::Rejects {
                format!("Docker rejects {unchanged} (--changed skips {them})")
            } else {
                format!("{unchanged} cannot be deployed (--changed skips {them})")
            }
        }
        (_, ProblemEffect::MightStop) => format!("the deploy of {stacks} might fail"),
        (Blame::Past, ProblemEffect::Rejects) => format!("Docker still rejects {stacks}"),
        (Blame::Past, _) => {
            format!("{} will still break {stacks}", format_count(causes.max(1), "existing error"))
        }
        (_, ProblemEffect::Rejects) => format!("Docker will reject {stacks} because of {errors}"),
        _ => format!("{errors} will break {stacks}"),
    }
}

impl Counts<'_> {
    /// Names the stacks with these labels. One that has a section needs only its name, unless the report names another stack like that.
    fn stack_names(&self, labels: &[impl AsRef<str>]) -> String {
        let is_named = |it: &&ComparedStack| {
            !it.rows.is_empty() || matches!(it.state, StackState::Refused | StackState::Fails)
        };
        let shown = || self.stacks.iter().copied().filter(is_named);
        let name_of = |label: &str| {
            let name = &shown().find(|it| it.label == label && !it.rows.is_empty())?.about.name;
            (shown().filter(|it| it.about.name == *name).count() == 1).then_some(name.as_str())
        };
        let names: Vec<_> =
            labels.iter().map(AsRef::as_ref).map(|it| name_of(it).unwrap_or(it)).collect();
        StackList::of(names).for_long_verdict()
    }
}

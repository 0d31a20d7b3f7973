//! The last line of a plan. It gives the worst outcome for the stacks that Docker accepts, and names up to three services.

use std::cmp::Reverse;

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::rule::{FailureScope, Group, RuleTag};

use crate::output::plan::report::SwarmSummary;
use crate::output::plan::report::named_problem::named_problem;
use crate::output::plan::wording::{
    Phrase, answer, down_nodes_clause, might_stop_tasks, no_node_clause, simulated_causes, success,
    tasks, verdict,
};
use crate::output::plan::{PlanSection, ShownSections};
use crate::output::swarm_report::{SwarmResult, SwarmSection, Swarms, VerdictSubject};
use crate::review::forecast::Downtime;
use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::SwarmPlan;
use crate::review::text::{join_abbreviated, join_with_and};

/// Returns the main part of the last line of `plan`: the result of the swarm with the worst problem, or else that of
/// all swarms together.
///
/// The caller adds the stacks that Docker rejects. Returns `None` if they are all that the line has to mention.
pub(super) fn result(
    swarms: &Swarms<SwarmSummary>,
    sections: ShownSections,
) -> Option<SwarmResult> {
    let mut result = main_result(&swarms.map(|it| it.planned))?;
    // Even a working plan can have a risk worth naming, such as updates that interrupt a service.
    let plain_success = |SwarmSummary { planned, .. }: &SwarmSummary| {
        planned.status == DeployStatus::Works && planned.plan.what_if.is_none()
    };
    if swarms.contents().all(plain_success) {
        result.text += &accepted_risk(swarms, sections);
    }
    Some(result)
}

/// Returns the last line of `plan --down` for one swarm, without its symbol.
pub(in crate::output::plan) fn verdict_on_failure(swarm: SwarmSection<SwarmPlan>) -> String {
    let swarms = Swarms(vec![swarm]);
    swarms.verdict(main_result(&swarms))
}

/// Returns the result for the last line of `plan`: that of the worst swarm, or one sentence for all if several work.
/// Returns `None` if the line only needs to name the stacks that Docker rejects.
fn main_result(swarms: &Swarms<SwarmPlan>) -> Option<SwarmResult> {
    let all: Vec<_> = swarms.contents().collect();
    let all_work = all.iter().all(|it| it.status == DeployStatus::Works);
    let has_rejections = swarms.rejections().next().is_some();
    let asks_about_failure = all.iter().any(|it| it.plan.what_if.is_some());
    // The rejection is the news, so the stacks that work go unmentioned. With `--down` or `--drain`, the user's
    // question still needs its answer.
    if all_work && has_rejections && !asks_about_failure {
        return None;
    }
    if !all_work || all.len() < 2 {
        return worst_result(swarms);
    }

    // A subject such as "2 swarms" is left out if the line also names rejected stacks.
    let count = (!has_rejections).then(|| format_count(all.len(), swarms.noun()));
    Some(SwarmResult { subject: count.map(VerdictSubject::Count), text: success(&all) })
}

fn worst_result(swarms: &Swarms<SwarmPlan>) -> Option<SwarmResult> {
    let results = swarms.contents().map(|planned| {
        let subject = match planned.labels {
            [_, _, ..] if swarms.needs_names() => {
                Some(VerdictSubject::Stacks(failing_first(planned)))
            }
            [_, _, ..] if !planned.rejected.is_empty() => None,
            labels => Some(VerdictSubject::of_title(planned.title(), labels.len())),
        };
        (planned.status, SwarmResult { subject, text: swarm_result(planned) })
    });
    SwarmResult::worst(results.collect(), swarms.noun())
}

/// Returns the labels of the stacks: first those with a finding that fails the deploy, then those with another one.
fn failing_first(planned: &SwarmPlan) -> Vec<String> {
    let mut stacks: Vec<_> = planned.labels.iter().zip(planned.findings_by_stack).collect();
    stacks
        .sort_by_key(|(_, (_, findings))| Reverse(findings.iter().map(|it| it.fails_deploy).max()));
    stacks.into_iter().map(|(label, _)| (*label).to_owned()).collect()
}

/// Returns a clause for the last line of a plan that works, such as `; updates interrupt web`, or an empty string.
///
/// It names the worse of two risks that do not change the status: data that a node failure would leave behind, or else
/// updates that lose requests.
fn accepted_risk(swarms: &Swarms<SwarmSummary>, sections: ShownSections) -> String {
    let leaving_data: Vec<_> = swarms.contents().flat_map(SwarmSummary::leaving_data).collect();
    let interrupted = swarms.contents().flat_map(|SwarmSummary { planned, services, .. }| {
        services.rows().filter(|it| it.downtime.is_some()).map(|it| planned.name_of(it.service))
    });
    let interrupted = Vec::from_iter(interrupted.collect::<IndexSet<_>>());
    let mut rows = swarms.contents().flat_map(|it| it.services.rows());
    let goes_down = rows.any(|it| it.downtime.as_ref().is_some_and(Downtime::fails_all_requests));
    let option = if sections.shows(PlanSection::Updates) { "" } else { " (--show updates)" };
    let (start, names, end) = match (&leaving_data[..], &interrupted[..]) {
        ([], []) => return String::new(),
        ([], names) if goes_down => ("updates interrupt", names, option.to_owned()),
        ([], names) => ("updates can interrupt", names, format!(" for some requests{option}")),
        (names, _) => ("a node failure can leave", names, " without data".to_owned()),
    };

    format!("; {start} {}{end}", join_abbreviated(names))
}

/// Returns the result of one swarm, such as `1 warning; all 3 tasks can run`. With `--down` or `--drain`, it has the answer
/// to that question, whatever else is wrong.
pub(in crate::output::plan) fn swarm_result(planned: &SwarmPlan) -> String {
    // The stacks that Docker rejects are mentioned separately.
    let planned = &SwarmPlan { rejected: &[], ..*planned };
    let Phrase { text, has_answer } = outcome(planned);
    match answer(planned).filter(|_| !has_answer) {
        Some(answer) => format!("{text}; apart from that, {answer}"),
        None => text,
    }
}

/// Returns the worst problem of a swarm and a count of the others, or else what works.
///
/// Problems come from the findings of the rules, and from the simulation. The text starts with whichever is worse: a
/// fatal problem beats a risk, and the simulation wins a tie.
fn outcome(planned: &SwarmPlan) -> Phrase {
    let findings = planned.other_findings();
    let simulated = simulated_causes(planned);
    // Findings that fail the deploy come first, so the first is the worst. A fatal one leads unless the simulation has
    // a fatal problem too. A mere risk leads only if the simulation has no problem and the plan doesn't fail.
    let is_finding_worst = findings.first().is_some_and(|worst| {
        if worst.fails_deploy {
            simulated.iter().all(|(cause, _)| !cause.is_fatal())
        } else {
            simulated.is_empty() && planned.status != DeployStatus::Fails
        }
    });
    // The usual headline quotes the simulation's worst problem, or says what works.
    if !is_finding_worst {
        let conclusion = verdict(planned);
        return Phrase { text: conclusion.text, has_answer: conclusion.has_answer };
    }

    // Start with the findings. Then add the simulation's first problem, or else what still works.
    let start = failure_clause(planned, &findings).unwrap_or_else(|| count_findings(&findings));
    let problem = simulated.into_iter().next().map(|(_, phrase)| phrase);
    let no_node = || no_node_clause(planned).map(Phrase::from);
    let rest = problem.or_else(no_node).or_else(|| {
        Some(Phrase::with_success(result_despite_findings(planned, &findings)?, planned))
    });
    let has_answer = rest.as_ref().is_some_and(|it| it.has_answer);
    let rest = rest.map_or_default(|it| format!("; {}", it.text));
    Phrase { text: format!("{start}{rest}{}", down_nodes_clause(planned.plan)), has_answer }
}

/// Returns a count such as "1 error and 2 warnings".
fn count_findings(findings: &[&ReportedFinding]) -> String {
    let errors = findings.iter().filter(|it| it.severity == Severity::Error).count();
    let counts = [(errors, "error"), (findings.len() - errors, "warning")];
    let counts = counts.into_iter().filter(|(number, _)| *number > 0);
    join_with_and(&counts.map(|(number, noun)| format_count(number, noun)).collect::<Vec<_>>())
}

/// Names the worst of the findings that fail the deploy, and counts those of other rules. Returns `None` if none does.
fn failure_clause<'a>(planned: &SwarmPlan<'a>, findings: &[&'a ReportedFinding]) -> Option<String> {
    let failing = || findings.iter().copied().filter(|it| it.fails_deploy);
    // A finding that stops the whole deploy is worse than one that only stops tasks.
    let worst = failing().min_by_key(|it| it.stage.stops != FailureScope::Deploy)?;
    let (alike, others): (Vec<_>, Vec<_>) = failing().partition(|it| it.rule == worst.rule);

    let errors = format_count(alike.len(), "error");
    let text =
        named_problem(planned, worst, &alike, |services| match (worst.stage.stops, services) {
            (FailureScope::Deploy, Some(services)) => format!("the deploy will fail at {services}"),
            (FailureScope::Deploy, None) => "the deploy will fail".to_owned(),
            (_, Some(services)) => format!("{errors} will break {services}"),
            // The message that follows names the service.
            (_, None) if worst.service.is_some() => errors.clone(),
            (_, None) => format!("{errors} will break the stack"),
        });
    Some(match others.len() {
        0 => text,
        more => format!("{text}; {}", format_count(more, "more error")),
    })
}

/// Returns what the last line of `plan` can still promise after it has counted the `findings`, such as
/// `once the secret exists, all 9 tasks can run`.
///
/// Returns `None` if there are no tasks, or if an error fails the deploy and so makes the simulation meaningless. A
/// missing external object is an exception, because the plan shows what runs once it is created.
fn result_despite_findings<'a>(
    planned: &SwarmPlan<'a>,
    findings: &[&'a ReportedFinding],
) -> Option<String> {
    let (about_missing_objects, other_findings): (Vec<&ReportedFinding>, Vec<_>) =
        findings.iter().partition(|it| RuleTopic::of(it.rule) == RuleTopic::MissingObject);
    if other_findings.iter().any(|it| it.fails_deploy) || tasks(planned.plan) == 0 {
        return None;
    }

    // `result` is the plain promise, such as "all 9 tasks can run". It is qualified by the first of these that applies:
    // findings that might stop tasks, another error, missing external objects, and data at risk.
    let result = success(&[planned]);
    let risks: Vec<_> = other_findings.iter().copied().filter(|it| might_stop_tasks(it)).collect();
    // With `--down` or `--drain`, the simulation says which data that failure endangers. The findings are about any node.
    let data_risk =
        data_at_risk(planned, &other_findings).filter(|_| planned.plan.what_if.is_none());
    Some(if !risks.is_empty() {
        // With `--down` or `--drain`, keep the answer to that question. Otherwise, name what might not start.
        let start = match planned.plan.what_if {
            Some(_) => format!("assuming that the tasks start, {result}"),
            None => uncertain_start(planned, &risks),
        };
        // Lost data is worse than a task that doesn't start, so it comes first.
        data_risk.map_or_default(|it| it + "; ") + &start
    } else if let Some(error) = other_findings.iter().find(|it| it.severity == Severity::Error) {
        // This error keeps no task from running, as with a closed port, so the promise stands and the error follows.
        format!("{result}, but {}", planned.message_with_service(error))
    } else if about_missing_objects.is_empty() {
        match data_risk {
            Some(risk) => format!("{result}, but {risk}"),
            None => result,
        }
    } else if let [only] = planned.missing_objects {
        format!("once the {} exists, {result}", only.word())
    } else {
        format!("once these external objects exist, {result}")
    })
}

/// Says which tasks might not start because of some `risks`. There must be at least one.
fn uncertain_start<'a>(planned: &SwarmPlan<'a>, risks: &[&'a ReportedFinding]) -> String {
    // A missing required variable stops the whole deploy, which is worse than tasks that might not start.
    let lacks_required_variable = |finding: &&&ReportedFinding| {
        finding.stage.stops == FailureScope::Deploy
            && rules::definition(finding.rule).has(RuleTag::LosesVariable)
    };
    if let Some(finding) = risks.iter().find(lacks_required_variable) {
        return format!(
            "Docker will reject the deploy without a required variable: {}",
            planned.message_with_service(finding)
        );
    }

    // If the findings name no service, and each says that Docker will not get a variable, name their stacks instead.
    if risks
        .iter()
        .all(|it| it.service.is_none() && rules::definition(it.rule).has(RuleTag::LosesVariable))
    {
        let deploys = risks.iter().flat_map(|it| planned.deploys_with(it));
        let stacks = StackList::of(deploys.map(|it| planned.labels[it]));
        return format!(
            "some tasks might not start, because {} will be deployed without some variables",
            stacks.for_verdict()
        );
    }
    named_problem(planned, risks[0], risks, |services| match services {
        Some(services) => format!("the tasks of {services} might not start"),
        None => "some tasks might not start".to_owned(),
    })
}

/// Returns a clause such as `the data of db is at risk`, if a finding says so.
fn data_at_risk<'a>(planned: &SwarmPlan<'a>, findings: &[&'a ReportedFinding]) -> Option<String> {
    let about_data = findings.iter().filter(|it| it.severity >= Severity::Warning).filter(|it| {
        (rules::definition(it.rule).group == Group::Storage
            && !rules::definition(it.rule).has(RuleTag::CanKeepTasksFromStarting))
            || RuleTopic::of(it.rule) == RuleTopic::SplitData
    });
    let services: IndexSet<_> = about_data.filter_map(|it| planned.service_of(it)).collect();
    let services = Vec::from_iter(services);
    (!services.is_empty())
        .then(|| format!("the data of {} is at risk", join_abbreviated(&services)))
}

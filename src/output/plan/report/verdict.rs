//! The last line of a plan. It gives the worst outcome for the stacks that Docker accepts, and names up to three services.

use indexmap::IndexSet;
use swarm_plan_core::plural::format_count;

use crate::analysis::outcome::DeployStatus;
use crate::output::ReportedFinding;
use crate::output::forecast::Downtime;
use crate::output::plan::report::SwarmSummary;
use crate::output::plan::wording::{
    might_stop_tasks, simulated_causes, success, tasks, verdict, with_down_nodes,
};
use crate::output::plan::{PlanSection, ShownSections, SwarmPlan};
use crate::output::swarm_report::{LONGEST_VERDICT, SwarmResult, Swarms};
use crate::output::text::{join_abbreviated, join_with_and};
use crate::rules;
use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{FailureScope, Group};

/// The most characters that fit in a verdict after its count of findings, such as `2 warnings; `.
const LONGEST_RESULT: usize = LONGEST_VERDICT - 15;

/// The most characters of a finding's message that a verdict quotes.
const LONGEST_CAUSE: usize = 64;

/// Returns the main part of the last line of `plan`: the result of the swarm with the worst problem, or else that of
/// all swarms together.
///
/// The caller adds the stacks that Docker rejects. Returns `None` if they are all that the line has to mention.
pub(super) fn result(
    swarms: &Swarms<SwarmSummary>,
    sections: ShownSections,
) -> Option<SwarmResult> {
    let all: Vec<_> = swarms.contents().map(|it| &it.planned).collect();
    let all_work = all.iter().all(|it| it.status == DeployStatus::Works);
    let has_rejections = swarms.rejections().next().is_some();
    let asks_about_failure = all.iter().any(|it| it.plan.what_if.is_some());
    // The rejection is the news, so the stacks that work go unmentioned. With `--down` or `--drain`, the user's
    // question still needs its answer.
    if all_work && has_rejections && !asks_about_failure {
        return None;
    }

    let mut result = if all_work && all.len() > 1 {
        SwarmResult {
            // This branch only has rejections if the user asked about a failure. The swarms are not counted then.
            subject: (!has_rejections).then(|| format_count(all.len(), swarms.noun())),
            text: success(&all),
        }
    } else {
        worst_result(swarms)?
    };
    // Even a working plan can have a risk worth naming, such as updates that interrupt a service.
    if all_work && !asks_about_failure {
        add_accepted_risk(&mut result, swarms, sections);
    }
    Some(result)
}

fn worst_result(swarms: &Swarms<SwarmSummary>) -> Option<SwarmResult> {
    let results = swarms.named().map(|(name, SwarmSummary { planned, .. })| {
        let subject = match planned.labels {
            // Without nodes, every problem is a finding, which has its own location.
            [_, _, ..] if swarms.are_several() && planned.hides_nodes() => None,
            [_, _, ..] if swarms.are_several() && name.len() <= LONGEST_VERDICT / 3 => Some(name),
            [_, _, ..] if !planned.rejected.is_empty() => None,
            _ => Some(planned.title()),
        };
        let subject = subject.map(str::to_owned);
        (planned.status, SwarmResult { subject, text: swarm_result(planned) })
    });
    SwarmResult::worst(results.collect(), swarms.noun())
}

/// Adds the worst risk that leaves the status alone: data that `check` only mentions at the info level, or else updates
/// that lose requests, which most small swarms accept.
fn add_accepted_risk(
    result: &mut SwarmResult,
    swarms: &Swarms<SwarmSummary>,
    sections: ShownSections,
) {
    let leaving_data: Vec<_> = swarms.contents().flat_map(SwarmSummary::leaving_data).collect();
    let interrupted = swarms.contents().flat_map(|SwarmSummary { planned, services, .. }| {
        services.rows().filter(|it| it.downtime.is_some()).map(|it| planned.name_of(it.service))
    });
    let interrupted = Vec::from_iter(interrupted.collect::<IndexSet<_>>());
    let mut rows = swarms.contents().flat_map(|it| it.services.rows());
    let goes_down = rows.any(|it| it.downtime.as_ref().is_some_and(Downtime::fails_all_requests));
    let option = if sections.shows(PlanSection::Updates) { "" } else { " (--show updates)" };
    let (start, names, end) = match (&leaving_data[..], &interrupted[..]) {
        ([], []) => return,
        ([], names) if goes_down => ("updates interrupt", names, option.to_owned()),
        ([], names) => ("updates can interrupt", names, format!(" for some requests{option}")),
        (names, _) => ("a node failure can leave", names, " without data".to_owned()),
    };

    let with = |services: String| format!("{}; {start} {services}{end}", result.text);
    let in_full = with(join_abbreviated(names));
    let fits = in_full.len() + result.subject.as_ref().map_or(0, String::len) <= LONGEST_VERDICT;
    result.text = match names {
        [first, rest @ ..] if !fits && !rest.is_empty() => {
            with(format!("{first} and {} more", rest.len()))
        }
        _ => in_full,
    };
}

/// Returns the result of one swarm, such as `1 warning; all 3 tasks can run`.
///
/// Problems come from the findings of the rules, and from the simulation. The text starts with whichever is worse: a
/// fatal problem beats a risk, and the simulation wins a tie.
pub(in crate::output::plan) fn swarm_result(planned: &SwarmPlan) -> String {
    // The stacks that Docker rejects are mentioned separately.
    let planned = &SwarmPlan { rejected: &[], ..*planned };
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
        return verdict(planned).text;
    }

    // Start with the findings. Then add the simulation's first problem, or else what still works.
    let with_names = findings_clause(planned, &findings, join_abbreviated);
    let text = if let Some((_, problem)) = simulated.first() {
        // If the line gets too long, count the broken services instead of naming them. If that is not enough, leave the
        // simulation's problem to the table.
        let with_count =
            findings_clause(planned, &findings, |names| format_count(names.len(), "service"));
        let fits = |clause: &&String| clause.len() + problem.len() <= LONGEST_VERDICT;
        match [&with_names, &with_count].into_iter().find(fits) {
            Some(clause) => format!("{clause}; {problem}"),
            // With `--down` or `--drain`, there is no table to point to.
            None if planned.plan.what_if.is_some() => format!("{with_count}; {problem}"),
            None => format!("{with_names}; the table has more problems"),
        }
    } else if let Some(result) = result_despite_findings(planned, &findings) {
        format!("{with_names}; {result}")
    } else {
        with_names
    };
    with_down_nodes(planned.plan, text)
}

/// Sums up the findings for the last line of `plan`. If some fail the deploy, the worst is named with its cause, as in
/// "the deploy will fail at web: its port is taken". Otherwise, the result is a plain count such as "1 error and 2
/// warnings". `name_services` lists or counts the services that break.
fn findings_clause<'a>(
    planned: &SwarmPlan<'a>,
    findings: &[&'a ReportedFinding],
    name_services: impl Fn(&[&'a str]) -> String,
) -> String {
    let failing = || findings.iter().copied().filter(|it| it.fails_deploy);
    let Some(worst) = failing().min_by_key(|it| it.stops != FailureScope::Deploy) else {
        let errors = findings.iter().filter(|it| it.severity == Severity::Error).count();
        let counts = [(errors, "error"), (findings.len() - errors, "warning")];
        let counts = counts.into_iter().filter(|(number, _)| *number > 0);
        return join_with_and(
            &counts.map(|(number, noun)| format_count(number, noun)).collect::<Vec<_>>(),
        );
    };

    let (alike, others): (Vec<_>, Vec<_>) = failing().partition(|it| it.rule == worst.rule);
    let services: IndexSet<_> = alike.iter().filter_map(|it| name_in_table(planned, it)).collect();
    let services = (!services.is_empty()).then(|| name_services(&Vec::from_iter(services)));
    let outcome = if worst.stops == FailureScope::Deploy {
        format!(
            "the deploy will fail{}",
            services.map(|it| format!(" at {it}")).unwrap_or_default()
        )
    } else {
        let errors = format_count(alike.len(), "error");
        format!("{errors} will break {}", services.as_deref().unwrap_or("the stack"))
    };

    // A message only fits its own finding.
    let cause = if alike.len() == 1 { cause_of(worst) } else { worst.short_cause() };
    let rest = match others.len() {
        0 => String::new(),
        more => format!(", and {}", format_count(more, "more error")),
    };
    format!("{outcome}: {cause}{}{rest}", assumption_of(worst))
}

/// Names the problem of a finding by the words of the table, or else by its own message, unless that is too long.
fn cause_of(finding: &ReportedFinding) -> &str {
    match rules::definition(finding.rule).in_table {
        None if finding.message.len() <= LONGEST_CAUSE => &finding.message,
        _ => finding.short_cause(),
    }
}

/// Returns the name that the table has for the service of a finding, such as `shop_web` if there are several stacks.
fn name_in_table<'a>(planned: &SwarmPlan<'a>, finding: &'a ReportedFinding) -> Option<&'a str> {
    let key = finding.service.as_deref()?;
    let mut stacks = planned.deploys_with(finding).map(|it| planned.findings_by_stack[it].0);
    let index = stacks.find_map(|stack| planned.plan.place_of(&format!("{stack}_{key}")));
    Some(index.map_or(key, |it| planned.name_of(&planned.plan.services[it])))
}

/// Returns a clause such as `, assuming one node`, or nothing if a finding rests on no guess that the user can correct.
fn assumption_of(finding: &ReportedFinding) -> String {
    let assumed = finding.assumptions.iter().find_map(|it| match it {
        Assumption::OneNode => Some("that only one node can run it".to_owned()),
        Assumption::NoSpareNode => Some("that there is no spare node".to_owned()),
        Assumption::SameSwarm | Assumption::WeakStack => {
            Some("that the stacks share a swarm".to_owned())
        }
        Assumption::Default { name, .. } => Some(format!("that the deploy does not set {name}")),
        _ => None,
    });
    assumed.map(|it| format!(", assuming {it}")).unwrap_or_default()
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
        findings.iter().partition(|it| rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
    if other_findings.iter().any(|it| it.fails_deploy) || tasks(planned.plan) == 0 {
        return None;
    }

    // `result` is the plain promise, such as "all 9 tasks can run". It is qualified by the first of these that applies:
    // findings that might stop tasks, another error, missing external objects, and data at risk.
    let result = success(&[planned]);
    let risks: Vec<_> = other_findings.iter().filter(|it| might_stop_tasks(it)).collect();
    // With `--down` or `--drain`, the simulation says which data that failure endangers. The findings are about any node.
    let data_risk = data_at_risk(&other_findings).filter(|_| planned.plan.what_if.is_none());
    Some(if !risks.is_empty() {
        let services: IndexSet<_> =
            risks.iter().filter_map(|it| name_in_table(planned, it)).collect();
        // With `--down` or `--drain`, keep the answer to that question. Otherwise, name what might not start.
        let uncertain_start = match planned.plan.what_if {
            Some(_) => format!("assuming that the tasks start, {result}"),
            // The findings name no service, and each says that Docker will not get a variable. Name the stacks that
            // have them instead.
            None if services.is_empty()
                && risks.iter().all(|it| rules::definition(it.rule).loses_variable) =>
            {
                let stacks: IndexSet<_> = risks
                    .iter()
                    .flat_map(|it| planned.deploys_with(it))
                    .map(|it| planned.labels[it])
                    .collect();
                format!(
                    "some tasks might not start, because {} will be deployed without some variables",
                    join_abbreviated(&Vec::from_iter(stacks))
                )
            }
            None if services.is_empty() => {
                format!("some tasks might not start: {}", cause_of(risks[0]))
            }
            None => format!(
                "the tasks of {} might not start: {}{}",
                join_abbreviated(&Vec::from_iter(services)),
                cause_of(risks[0]),
                assumption_of(risks[0])
            ),
        };
        // Lost data is worse than a task that doesn't start, so it is named if there is room.
        let with_data = data_risk.map(|it| format!("{it}; {uncertain_start}"));
        with_data.filter(|it| it.len() <= LONGEST_RESULT).unwrap_or(uncertain_start)
    } else if let Some(error) = other_findings.iter().find(|it| it.severity == Severity::Error) {
        // This error keeps no task from running, as with a closed port, so the promise stands and the error follows.
        format!("{result}, but {}", cause_of(error))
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

/// Returns a clause such as `the data of db is at risk`, if a finding says so.
fn data_at_risk(findings: &[&ReportedFinding]) -> Option<String> {
    let about_data = findings.iter().filter(|it| it.severity >= Severity::Warning).filter(|it| {
        rules::definition(it.rule).group == Group::Storage
            || it.rule == rules::id::LOCAL_VOLUME_ON_SEVERAL_NODES
    });
    let services: IndexSet<_> = about_data.filter_map(|it| it.service.as_deref()).collect();
    let services = Vec::from_iter(services);
    (!services.is_empty())
        .then(|| format!("the data of {} is at risk", join_abbreviated(&services)))
}

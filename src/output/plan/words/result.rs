//! The verdict of a report for people, on the stacks that Docker accepts. It counts the findings instead of quoting them.

use indexmap::IndexSet;
use swarm_plan_core::plural::count;

use crate::analysis::outcome::DeployStatus;
use crate::output::ReportedFinding;
use crate::output::plan::SwarmPlan;
use crate::output::plan::words::verdict::{
    might_stop_tasks, simulated_causes, success, tasks, verdict, with_down_nodes,
};
use crate::output::swarm_report::{SwarmResult, Swarms};
use crate::output::text::{few, listed};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Stops;

/// Returns the result of the swarm with the worst problem, or else that of all swarms together. Returns `None` if the
/// rejected stacks are all that the verdict has to mention.
pub(in crate::output::plan) fn result(swarms: &Swarms<SwarmPlan>) -> Option<SwarmResult> {
    let all: Vec<_> = swarms.contents().collect();
    let all_work = all.iter().all(|it| it.status == DeployStatus::Works);
    let has_rejections = swarms.rejections().next().is_some();
    if all_work && has_rejections && all.iter().all(|it| it.plan.what_if.is_none()) {
        return None;
    }
    if all_work && all.len() > 1 {
        let subject = (!has_rejections).then(|| count(all.len(), "swarm"));
        return Some(SwarmResult { subject, text: success(&all) });
    }

    let results = swarms.named().map(|(name, planned)| {
        let subject = match planned.labels {
            // Without nodes, every problem is a finding, which has its own location.
            [_, _, ..] if swarms.are_several() && planned.hides_nodes() => None,
            [_, _, ..] if swarms.are_several() => Some(name),
            [_, _, ..] if !planned.rejected.is_empty() => None,
            _ => Some(planned.title()),
        };
        let subject = subject.map(str::to_owned);
        (planned.status, SwarmResult { subject, text: swarm_result(planned) })
    });
    SwarmResult::worst(results.collect())
}

/// Returns the result of one swarm, such as `1 warning; all 3 tasks can run`.
pub(in crate::output::plan) fn swarm_result(planned: &SwarmPlan) -> String {
    let planned = &SwarmPlan { rejected: &[], ..*planned };
    let findings = planned.other_findings();
    let simulated = simulated_causes(planned);
    let is_finding_worst = findings.first().is_some_and(|worst| {
        if worst.breaks {
            simulated.iter().all(|(cause, _)| !cause.is_fatal())
        } else {
            simulated.is_empty() && planned.status != DeployStatus::Fails
        }
    });
    if !is_finding_worst {
        return verdict(planned).text;
    }

    let mut clauses = vec![counted(&findings)];
    match simulated.into_iter().next() {
        Some((_, problem)) => clauses.push(problem),
        None => clauses.extend(despite(planned, &findings)),
    }
    with_down_nodes(planned.plan, clauses.join("; "))
}

/// Counts the findings that fail the deploy, or else all.
fn counted(findings: &[&ReportedFinding]) -> String {
    let failing: Vec<_> = findings.iter().filter(|it| it.breaks).collect();
    if failing.is_empty() {
        let errors = findings.iter().filter(|it| it.severity == Severity::Error).count();
        let counts = [(errors, "error"), (findings.len() - errors, "warning")];
        let counts = counts.into_iter().filter(|(number, _)| *number > 0);
        return listed(&counts.map(|(number, noun)| count(number, noun)).collect::<Vec<_>>());
    }

    let errors = count(failing.len(), "error");
    let services: IndexSet<_> = failing.iter().filter_map(|it| it.service.as_deref()).collect();
    if failing.iter().any(|it| it.stops == Stops::Deploy) {
        format!("{errors} will make the deploy fail")
    } else if services.is_empty() {
        format!("{errors} will break the stack")
    } else {
        format!("{errors} will break {}", few(&Vec::from_iter(services)))
    }
}

/// Returns a clause such as `once the secret exists, all 9 tasks can run`, unless an error makes the result of the
/// simulation meaningless.
fn despite(planned: &SwarmPlan, findings: &[&ReportedFinding]) -> Option<String> {
    let (missing, others): (Vec<&ReportedFinding>, Vec<_>) =
        findings.iter().partition(|it| rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
    if others.iter().any(|it| it.breaks) || tasks(planned.plan) == 0 {
        return None;
    }

    let result = success(&[planned]);
    let risks: Vec<_> = others.into_iter().filter(|it| might_stop_tasks(it)).collect();
    Some(if !risks.is_empty() {
        let services: IndexSet<_> = risks.iter().filter_map(|it| it.service.as_deref()).collect();
        match planned.plan.what_if {
            Some(_) => format!("assuming that the tasks start, {result}"),
            None if services.is_empty() => "some tasks might not start".to_owned(),
            None => format!("the tasks of {} might not start", few(&Vec::from_iter(services))),
        }
    } else if missing.is_empty() {
        result
    } else if let [only] = planned.missing_objects {
        format!("once the {} exists, {result}", only.word())
    } else {
        format!("once these external objects exist, {result}")
    })
}

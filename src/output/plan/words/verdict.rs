//! The headline of a plan, and the notes on what it does not cover.

use swarm_plan_core::amount::time;
use swarm_plan_core::plan::{Cause, Change, Down, Failure, Move, Outcome, Plan, Problem, Service};
use swarm_plan_core::plural::{count, plural};

use crate::analysis::outcome;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::output::ReportedFinding;
use crate::output::plan::PlanExtras;
use crate::output::plan::words::address::dead_address_clause;
use crate::output::plan::words::capitalized;
use crate::output::plan::words::loss::starts_with_empty_volume;
use crate::output::plan::words::{lost, lost_nodes};
use crate::output::status_symbols::Sign;
use crate::output::text::few;
use crate::rules;
use crate::rules::framework::rule::Stops;

/// The headline of a plan, and its problems with the worst first.
pub(in crate::output::plan) struct PlanConclusion {
    pub(in crate::output::plan) sign: Sign,
    /// The headline, which follows the stack's name and a colon.
    pub(in crate::output::plan) text: String,
    pub(in crate::output::plan) causes: Vec<(Cause, String)>,
    /// Whether the first of [`PlanExtras::findings`] is the most serious problem, and replaces the headline.
    pub(in crate::output::plan) leads_with_finding: bool,
    /// What the simulation found, if a finding replaces the headline. These sentences precede the table.
    pub(in crate::output::plan) outlook: Vec<String>,
}

/// Returns the verdict on a plan.
pub(in crate::output::plan) fn verdict(plan: &Plan, swarm: &SwarmSelection) -> PlanConclusion {
    verdict_with(plan, swarm, None)
}

/// Like [`verdict`], with what the `plan` command knows besides the simulation.
pub(in crate::output::plan) fn verdict_with(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
) -> PlanConclusion {
    let causes = all_causes(plan, extras);
    let sign = extras.map_or_else(|| outcome::sign_of_problems(plan), |it| it.sign);

    let mut text = headline(plan, swarm, extras, &causes, sign);
    // Without a quorum, the problem itself names the managers.
    let down_nodes = lost_nodes(plan).filter(|_| plan.quorum.is_kept());
    if let Some(nodes) = &down_nodes {
        text.extend(["; ", nodes]);
    }

    let leading = extras.filter(|it| is_finding_most_serious(plan, *it));
    let mut outlook = Vec::new();
    if let Some(extras) = leading {
        outlook.extend(down_nodes.map(|it| format!("{}.", capitalized(&it))));
        outlook.extend(result_despite_findings(plan, extras));
    }

    PlanConclusion {
        sign: sign.into(),
        text,
        causes,
        leads_with_finding: leading.is_some(),
        outlook,
    }
}

/// Whether a finding of the rules is more serious than every problem of the simulation.
fn is_finding_most_serious(plan: &Plan, extras: PlanExtras) -> bool {
    let findings = PlanExtras::shown(Some(extras), plan);
    let Some(worst) = findings.first() else { return false };

    let others = simulated_causes(plan, extras);
    if worst.breaks {
        others.iter().all(|(cause, _)| !cause.is_fatal())
    } else {
        others.is_empty() && extras.sign != outcome::DeployStatus::Fails
    }
}

/// Returns a sentence such as `Once the secret exists, all 9 tasks can run:`, unless an error
/// makes the result of the simulation meaningless.
fn result_despite_findings(plan: &Plan, extras: PlanExtras) -> Option<String> {
    let (missing, others): (Vec<_>, Vec<_>) = PlanExtras::shown(Some(extras), plan)
        .into_iter()
        .partition(|it| rules::id::MISSING_EXTERNAL_OBJECTS.contains(&it.rule));
    if let Some((_, problem)) = simulated_causes(plan, extras).first() {
        return Some(format!("Also, {problem}."));
    }
    if others.iter().any(|it| it.breaks) || tasks(plan) == 0 {
        return None;
    }

    let end = if plan.what_if.is_some() { '.' } else { ':' };
    let result = format!("{}{end}", success(plan));
    Some(if others.iter().any(|it| might_stop_tasks(it)) {
        match plan.what_if {
            Some(_) => format!("Assuming that the tasks start, {result}"),
            None => "This table assumes that the tasks will start:".to_owned(),
        }
    } else if missing.is_empty() {
        capitalized(&result)
    } else if let [only] = extras.missing_objects {
        format!("Once the {} exists, {result}", only.word())
    } else {
        format!("Once these external objects exist, {result}")
    })
}

/// Returns a clause for each problem of the simulation and of the extras, the fatal ones first.
fn all_causes(plan: &Plan, extras: Option<PlanExtras>) -> Vec<(Cause, String)> {
    let mut all = match extras {
        Some(extras) => causes_with(plan, extras),
        None => causes(plan),
    };

    all.extend(dead_address_clause(plan).map(|it| (Cause::NotRunning, it)));
    let nowhere: Vec<&str> = plan.without_node().map(|it| it.name).collect();
    if !nowhere.is_empty() {
        all.push((Cause::NotRunning, format!("no node matches {}", few(&nowhere))));
    }

    all.sort_by_key(|(cause, _)| !cause.is_fatal());
    all
}

/// Returns the clauses for the headline: the [`causes`] of the simulation, and what the `plan` command knows besides.
/// Each of the latter borrows a [`Cause`] that is as serious.
fn causes_with(plan: &Plan, extras: PlanExtras) -> Vec<(Cause, String)> {
    let mut all = simulated_causes(plan, extras);
    for concern in PlanExtras::shown(Some(extras), plan) {
        let cause = if concern.breaks { Cause::Rejected } else { Cause::NotRunning };
        all.push((cause, concern.message.clone()));
    }

    if !extras.assumed.is_empty() {
        let text = format!("this depends on an assumption about {}", few(extras.assumed));
        all.push((Cause::NotRunning, text));
    }
    all
}

/// Returns the clauses for the problems that are not findings of the rules.
fn simulated_causes(plan: &Plan, extras: PlanExtras) -> Vec<(Cause, String)> {
    let mut all = Vec::new();

    // If the simulated order loses tasks too, the plan has that problem already.
    if extras.recovery_varies
        && let Some(failure) = &plan.what_if
        && failure.is_survived()
    {
        let event = lost(plan, &failure.lost);
        let text = format!("whether all tasks will recover if {event} depends on chance");
        all.push((Cause::OrderMatters, text));
    }

    all.extend(extras.blockers.iter().map(|it| (Cause::Refused, it.clone())));
    for (cause, text) in causes(plan) {
        // What fails only because of a guess is a risk like any other.
        let is_guess = cause.is_fatal() && !extras.is_certain;
        all.push((if is_guess { Cause::OrderMatters } else { cause }, text));
    }

    all.extend(extras.closed_ports.map(|it| (Cause::NotRunning, it.clause.clone())));
    all
}

/// Returns the start of the headline: the first of the `causes`, or what works despite it.
fn headline(
    plan: &Plan,
    swarm: &SwarmSelection,
    extras: Option<PlanExtras>,
    causes: &[(Cause, String)],
    sign: outcome::DeployStatus,
) -> String {
    let fatal_count = causes.iter().filter(|(cause, _)| cause.is_fatal()).count();
    let runs_nowhere = tasks(plan) == 0 && plan.without_node().next().is_some();
    let what_works = success(plan);
    let stops = || format!("the deploy will stop; `{}` shows where", diff_command(swarm));

    let Some((cause, text)) = causes.first() else {
        return match sign {
            outcome::DeployStatus::Fails => stops(),
            outcome::DeployStatus::Works => what_works,
            _ if plan.cluster.down_nodes().next().is_some() => what_works,
            _ => format!("{what_works}, but `{}` shows a risk", diff_command(swarm)),
        };
    };

    if fatal_count > 1 {
        format!("{text}, and {}", count(fatal_count - 1, "more problem"))
    } else if cause.is_fatal() {
        text.clone()
    } else if *cause == Cause::OrderMatters {
        match extras.and_then(|it| it.half_read_inventory) {
            Some(path) => format!("{text}, unless the unknown keys of {path} change that"),
            None => text.clone(),
        }
    } else if sign == outcome::DeployStatus::Fails {
        stops()
    } else if runs_nowhere
        || (plan.what_if.is_none()
            && PlanExtras::shown(extras, plan).into_iter().any(might_stop_tasks))
    {
        text.clone()
    } else {
        format!("{what_works}, but {text}")
    }
}

/// Whether tasks might not run although the simulation has placed them, as with the mount `d:/d`.
fn might_stop_tasks(finding: &ReportedFinding) -> bool {
    finding.stops != Stops::Nothing || rules::traits(finding.rule).loses_variable
}

/// Returns the headline of a plan without a fatal problem. With `--down` or `--drain`, it answers
/// that question.
fn success(plan: &Plan) -> String {
    let Some(failure) = &plan.what_if else {
        return match tasks(plan) {
            0 => "no tasks to run".to_owned(),
            1 => "the only task can run".to_owned(),
            2 => "both tasks can run".to_owned(),
            more => format!("all {more} tasks can run"),
        };
    };

    let event = lost(plan, &failure.lost);
    if failure.hits.is_empty() {
        format!("no task will be affected if {event}")
    } else if failure.hits.iter().any(|it| it.after < it.before) {
        format!("all tasks will recover if {event}, except those of global services")
    } else {
        format!("all tasks will recover if {event}")
    }
}

/// Returns the desired number of tasks in the stack, without the extra tasks of updates.
pub(in crate::output::plan) fn tasks(plan: &Plan) -> u64 {
    plan.services.iter().filter(|it| it.key.is_some()).map(Service::wanted).sum()
}

/// Names the services that the deploy creates or changes in a running swarm. Returns `None` if there are none,
/// or if it is not known what runs.
pub(in crate::output::plan) fn changed(plan: &Plan) -> Option<String> {
    let is_changed = |service: &&Service| {
        service.key.is_some() && service.change.as_ref().is_none_or(|it| !it.fields.is_empty())
    };
    let names: Vec<&str> = plan.services.iter().filter(is_changed).map(|it| it.name).collect();
    (plan.cluster.running.is_some() && !names.is_empty()).then(|| few(&names))
}

fn diff_command(swarm: &SwarmSelection) -> SuggestedCommand {
    SuggestedCommand::swarm_plan(swarm, "diff").with_same_stack()
}

/// Says which parts of the plan are only one possible result.
pub(in crate::output::plan) fn one_possibility(plan: &Plan) -> Option<String> {
    let varies = plan.services.iter().any(|it| it.key.is_some() && it.varies);
    let text = if varies {
        "Times are estimates, and Swarm might place tasks differently.".to_owned()
    } else {
        format!(
            "Times assume that containers start in {}. Change it with --assume start=TIME.",
            time(plan.assumptions.start)
        )
    };
    (!plan.updates.is_empty()).then_some(text)
}

/// Names the simulations that were skipped because the swarm is large.
pub(in crate::output) fn left_out(plan: &Plan) -> Option<String> {
    let mut parts = Vec::new();
    if plan.is_abridged {
        let all = "updates, jobs, other orders of the deploy, reasons for the placement and fixes";
        parts.push(all.to_owned());
    } else if let Some(most) = plan.fixes_limited_to() {
        parts.push(format!("fixes for more than {}", count(most, "service")));
    }
    if plan.failures_left_out > 0 {
        parts.push(format!("the failure of {}", count(plan.failures_left_out, "node")));
    }
    (!parts.is_empty())
        .then(|| format!("The swarm is large, so these are not simulated: {}", parts.join(", ")))
}

/// One clause for each kind of problem.
fn causes(plan: &Plan) -> Vec<(Cause, String)> {
    let problems = plan.problems();
    let mut causes = Vec::new();
    for them in problems.chunk_by(|one, other| one.cause == other.cause) {
        let Some(first) = them.first() else { continue };
        causes.push((first.cause, clause(plan, first.cause, them)));
    }
    causes
}

/// Describes all `problems` with one cause, such as `the updates of web and api cannot finish`.
fn clause(plan: &Plan, cause: Cause, problems: &[Problem]) -> String {
    // The cause decides whether `at` is the index of an update, a service or a network.
    let service = |problem: &Problem| match cause {
        Cause::UpdateStuck | Cause::NextUpdateStuck => {
            plan.services[plan.updates[problem.at].service].name
        }
        _ => plan.services[problem.at].name,
    };
    let services = || few(&problems.iter().map(service).collect::<Vec<_>>());
    let networks =
        || few(&problems.iter().map(|it| &plan.addresses[it.at].name).collect::<Vec<_>>());
    let update = plural(problems.len(), "update");
    let network = plural(problems.len(), "network");
    let has = if problems.len() == 1 { "has" } else { "have" };

    match cause {
        Cause::NoQuorum => {
            "the managers have no quorum, so Swarm will reject the deploy".to_owned()
        }
        Cause::Refused => format!("the deploy will stop at {}", services()),
        Cause::Rejected => format!("no task of {} can start", services()),
        Cause::Pending => {
            format!("{} of {} cannot run", plan.waiting(), count(tasks(plan), "task"))
        }
        Cause::UpdateStuck => format!("the {update} of {} cannot finish", services()),
        Cause::NextUpdateStuck => format!("the next {update} of {} cannot finish", services()),
        Cause::NoAddresses => {
            format!("{network} {} {has} too few IP addresses", networks())
        }
        Cause::Policy => "the availability requirements are not met".to_owned(),
        Cause::NotSurvived => {
            plan.what_if.as_ref().map(|it| not_survived(plan, it)).unwrap_or_default()
        }
        Cause::OrderMatters => {
            "whether all tasks can run depends on the random order of the deploy".to_owned()
        }
        Cause::AddressesInUpdate => {
            format!("an update needs more addresses in {network} {}", networks())
        }
        Cause::NotRunning => match problems {
            [one] => not_running(&plan.services[one.at]),
            _ => format!("not all tasks of {} run now", services()),
        },
        Cause::OthersPending => format!("tasks of {} are pending", services()),
    }
}

/// Names the worst result of a failure: a lost quorum, tasks that stay down, or lost data.
fn not_survived(plan: &Plan, failure: &Failure) -> String {
    let event = lost(plan, &failure.lost);
    if !failure.has_quorum {
        return format!("the managers will lose their quorum if {event}");
    }

    let is_replaced = |task: &Move| matches!(task.outcome, Outcome::To(_) | Outcome::Gone);
    let emptied = failure
        .hits
        .iter()
        .filter(|it| failure.moves_of(it.service).iter().any(starts_with_empty_volume));
    let names: Vec<&str> = emptied.map(|it| plan.services[it.service].name).collect();
    if names.is_empty() || !failure.moves.iter().all(is_replaced) {
        return format!("not all tasks will recover if {event}");
    }

    format!("{} will start with an empty volume if {event}", few(&names))
}

/// Describes a service that is down, such as `0 of 3 tasks of shop_web run now`, with its error.
fn not_running(service: &Service) -> String {
    let Some(Down { running, tasks, error }) = &service.down else { return String::new() };
    let verb = if *tasks == 1 { "runs" } else { "run" };
    let why = error.as_ref().map(|it| format!(" ({it})")).unwrap_or_default();
    format!("{running} of {} of {} {verb} now{why}", count(*tasks, "task"), service.name)
}

/// Explains that the deploy continues an unfinished update. `tasks` is the number it replaces, or
/// `None` if unknown.
pub(in crate::output) fn resumes(service: Option<&str>, tasks: Option<usize>) -> String {
    let of = service.map(|it| format!(" of {it}")).unwrap_or_default();
    let tasks = tasks.map_or_else(|| "all tasks".to_owned(), |it| count(it, "task"));
    format!(
        "The last update{of} did not finish. This deploy will continue it and replace {tasks} of the old \
         version."
    )
}

/// Returns a sentence for each unfinished update that the deploy continues.
pub(in crate::output::plan) fn resumed(plan: &Plan) -> Vec<String> {
    let resumed = plan.services.iter().filter_map(|service| {
        let tasks = service.resumes()?;
        Some(resumes(Some(service.name), Some(tasks)))
    });
    resumed.collect()
}

/// Warns about running services that seem unchanged, but whose settings the inventory has only in
/// part.
pub(in crate::output::plan) fn partly_known(plan: &Plan) -> Option<String> {
    let seems_unchanged =
        |it: &Change| it.is_partly_known && it.replaced == 0 && it.refused.is_none();
    let is_open = |service: &&Service| {
        service.change.as_ref().is_some_and(seems_unchanged) && !service.spec.mode.is_job()
    };

    let services: Vec<&str> = plan.services.iter().filter(is_open).map(|it| it.name).collect();
    (!services.is_empty()).then(|| {
        format!(
            "The inventory does not contain all settings of {}, so tasks might also restart. `--live` \
             compares all of them.",
            few(&services)
        )
    })
}

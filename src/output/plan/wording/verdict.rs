//! The headline of a plan, and the notes on what it does not cover.

use indexmap::IndexSet;
use swarm_plan_core::plan::{
    Cause, Down, Failure, Plan, PlanProblem, PlannedService, ServiceChange,
};
use swarm_plan_core::plural::{format_count, plural};
use swarm_plan_lint::analysis::gaps::GapKind;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::behavior::stack_labels::StackList;
use swarm_plan_lint::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::assumption::Assumption;
use swarm_plan_lint::rules::framework::rule::{FailureScope, RuleTag};

use crate::output::plan::wording::address::dead_address_clause;
use crate::output::plan::wording::nowhere::nowhere;
use crate::output::plan::wording::{FailureText, lost, lost_nodes};
use crate::output::status_symbols::StatusSymbol;
use crate::review::reported_finding::ReportedFinding;
use crate::review::simulation::SwarmPlan;
use crate::review::text::join_abbreviated;

/// The most characters in a list of names in a verdict.
const LONGEST_CLAUSE: usize = 52;

/// The headline of the plan of a swarm, and its problems with the worst first.
pub(in crate::output::plan) struct PlanConclusion {
    pub(in crate::output::plan) status: StatusSymbol,
    /// The headline, which follows the stack's name and a colon.
    pub(in crate::output::plan) text: String,
    /// Whether the headline has the [`answer`] to `--down` or `--drain`.
    pub(in crate::output::plan) has_answer: bool,
    pub(in crate::output::plan) causes: Vec<(Cause, String)>,
}

/// A part of a headline.
#[derive(Clone)]
pub(in crate::output::plan) struct Phrase {
    pub text: String,
    /// Whether it has the [`answer`] to `--down` or `--drain`, which the last line must give exactly once.
    pub has_answer: bool,
}

impl From<String> for Phrase {
    fn from(text: String) -> Self {
        Self { text, has_answer: false }
    }
}

impl Phrase {
    /// Returns `text`, which has what [`success`] says about the plan.
    pub(in crate::output::plan) fn with_success(text: String, planned: &SwarmPlan) -> Self {
        let recovers = planned.plan.what_if.as_ref().is_some_and(Failure::is_survived);
        Self { text, has_answer: recovers && !planned.recovery_varies() }
    }
}

/// Returns the verdict on the plan of a swarm. It quotes the most serious problem.
pub(in crate::output::plan) fn verdict(planned: &SwarmPlan) -> PlanConclusion {
    let causes = all_causes(planned);
    let Phrase { text: mut headline, has_answer } = headline(planned, &causes);
    if causes.len() == 1
        && let Some(variable) = variable_left_at_default(planned)
    {
        headline = format!("{headline}, assuming that the deploy does not set {variable}");
    }
    let text = headline + &down_nodes_clause(planned.plan);
    let causes = causes.into_iter().map(|(cause, it)| (cause, it.text)).collect();
    PlanConclusion { status: planned.status_with_rejected().into(), text, has_answer, causes }
}

/// Returns the variable on whose default the problem in the simulation rests, as `MEM` in `memory: ${MEM:-64G}`.
fn variable_left_at_default<'a>(planned: &SwarmPlan<'a>) -> Option<&'a str> {
    let [finding] = planned.status_findings else { return None };
    if !finding.is_in_plan(planned.plan) {
        return None;
    }
    finding.assumptions.iter().find_map(|assumption| match assumption {
        Assumption::Default { name, .. } => Some(name.as_str()),
        _ => None,
    })
}

/// Returns the clause that ends a headline if nodes are down, with its semicolon.
pub(in crate::output::plan) fn down_nodes_clause(plan: &Plan) -> String {
    // Without a quorum, the problem itself names the managers.
    let nodes = lost_nodes(plan).filter(|_| plan.quorum.is_kept());
    nodes.map_or_default(|it| format!("; {it}"))
}

/// Returns a clause for each problem of a plan, the fatal ones first. The headline quotes the first.
///
/// A [`Cause`] is a kind of problem that the simulation finds. Findings and unknown values have no such kind, so they
/// borrow one that is as serious: `Rejected` if they are fatal, and `NotRunning` for a mere risk.
fn all_causes(planned: &SwarmPlan) -> Vec<(Cause, Phrase)> {
    let mut clauses = simulated_causes(planned);
    for reported in planned.other_findings() {
        let cause = if reported.fails_deploy { Cause::Rejected } else { Cause::NotRunning };
        clauses.push((cause, reported.message.clone().into()));
    }

    let unknown = planned.unknown_names();
    if !unknown.is_empty() {
        // Unknown values, such as `TIER` in `node.labels.tier == ${TIER}`, make the placement a guess. If the report
        // hides the made-up nodes, its table names these values for each service, so several are only counted here.
        let text = match unknown.len() {
            several @ 2.. if planned.hides_nodes() => {
                format!("their placement depends on {several} unknown values")
            }
            _ => format!("this depends on an assumption about {}", join_abbreviated(&unknown)),
        };
        clauses.push((Cause::NotRunning, text.into()));
    }

    // With `--down` or `--drain`, a port in host mode can move to another node, and so to another address.
    clauses.extend(dead_address_clause(planned.plan).map(|it| (Cause::NotRunning, it.into())));
    clauses.extend(no_node_clause(planned).map(|it| (Cause::NotRunning, it.into())));

    clauses.sort_by_key(|(cause, _)| !cause.is_fatal());
    clauses
}

/// Names the global services that match no node. They have no pending task, so the simulation alone seems to succeed.
pub(in crate::output::plan) fn no_node_clause(planned: &SwarmPlan) -> Option<String> {
    let names: Vec<_> = planned.plan.without_node().map(|it| planned.name_of(it)).collect();
    let verb = if planned.hides_nodes() { "might match" } else { "matches" };
    (!names.is_empty()).then(|| format!("no node {verb} {}", join_abbreviated(&names)))
}

/// The kind of any result that is uncertain, because it depends on chance or rests on a guess. It is not fatal.
const UNCERTAIN: Cause = Cause::OrderMatters;

/// Returns the kind and the wording of each problem that the simulation finds, as opposed to the rules. It also
/// mentions the stacks that were left out because Docker rejects them.
pub(in crate::output::plan) fn simulated_causes(planned: &SwarmPlan) -> Vec<(Cause, Phrase)> {
    let plan = planned.plan;
    let mut clauses = Vec::new();

    // The tasks survive `--down` or `--drain` in the simulated order, but not in every order that Swarm might choose.
    // If the simulated order loses tasks too, the plan has that problem already.
    if planned.recovery_varies()
        && let Some(failure) = &plan.what_if
        && failure.is_survived()
    {
        clauses.push((
            Cause::OrderMatters,
            Phrase { text: recovery_by_chance(plan, failure), has_answer: true },
        ));
    }

    if !planned.rejected.is_empty() {
        let stacks = StackList::of(planned.rejected).for_verdict();
        clauses.push((
            Cause::Refused,
            format!("the plan leaves out {stacks}, which Docker will reject").into(),
        ));
    }
    for (cause, text) in causes(planned) {
        // What fails only because of a guess is a risk like any other.
        let is_guess = cause.is_fatal() && !planned.is_certain;
        // The text of `NotSurvived` says what `--down` or `--drain` does, and so answers that question.
        let phrase = Phrase { text, has_answer: cause == Cause::NotSurvived };
        clauses.push((if is_guess { UNCERTAIN } else { cause }, phrase));
    }

    clauses
}

/// Returns the start of a plan's headline, which quotes its worst problem or says what works. `causes` has the kind and
/// the wording of each problem, the fatal ones first.
fn headline(planned: &SwarmPlan, causes: &[(Cause, Phrase)]) -> Phrase {
    let fatal_count = causes.iter().filter(|(cause, _)| cause.is_fatal()).count();
    match causes.first() {
        None => headline_without_cause(planned),
        Some(_) if fatal_count > 1 => headline_of_several(causes, fatal_count),
        Some((cause, phrase)) if cause.is_fatal() => phrase.clone(),
        // The result is uncertain, so don't claim that anything works. If the inventory has keys that were not
        // understood, name it as a source of that doubt.
        Some((cause, phrase)) if *cause == UNCERTAIN => match planned.half_read_inventory {
            Some(path) => Phrase {
                text: format!("{}, unless the unknown parts of {path} change that", phrase.text),
                ..*phrase
            },
            None => phrase.clone(),
        },
        Some((_, risk)) => headline_of_risk(planned, risk),
    }
}

/// Returns the headline of a plan that has no problem to quote, such as `all 3 tasks can run`. The status can still be
/// bad, as when a node is down.
fn headline_without_cause(planned: &SwarmPlan) -> Phrase {
    let plan = planned.plan;
    let what_works = success(&[planned]);
    let text = match planned.status_with_rejected() {
        DeployStatus::Fails => return deploy_stops(planned).into(),
        DeployStatus::Works => what_works,
        DeployStatus::Unknown if planned.has_gap(GapKind::NodeSizes) => {
            format!("{what_works}, provided that the nodes are large enough")
        }
        // The caller names the nodes that are down, which explains the risk.
        _ if plan.cluster.down_nodes().next().is_some() => what_works,
        // `what_works` already names the services that might not recover from `--down` or `--drain`.
        _ if !planned.failures.possible_losses(plan).is_empty() => what_works,
        _ => format!("{what_works}, but `{}` shows a risk", diff_command(planned.selection)),
    };
    Phrase::with_success(text, planned)
}

/// Returns the headline of a plan with at least two fatal problems, which come first in `causes`. Two are both named.
/// Of more, it names only the first and the answer to `--down` or `--drain` (`NotSurvived`), and counts the rest.
fn headline_of_several(causes: &[(Cause, Phrase)], fatal_count: usize) -> Phrase {
    let (_, first) = &causes[0];
    let second = if fatal_count == 2 {
        causes.get(1)
    } else {
        causes[1..].iter().find(|(cause, _)| *cause == Cause::NotSurvived)
    };
    let second = second.map(|(_, it)| it);

    let named = 1 + usize::from(second.is_some());
    let rest = (fatal_count > 2)
        .then(|| format!(", and {}", format_count(fatal_count - named, "more problem")));
    Phrase {
        text: first.text.clone()
            + &second.map_or_default(|it| format!("; {}", it.text))
            + &rest.unwrap_or_default(),
        // `swarm_result` appends the answer to `--down` or `--drain` unless the text has it.
        has_answer: first.has_answer || second.is_some_and(|it| it.has_answer),
    }
}

/// Returns the headline of a plan whose worst problem is a `risk` that is not fatal. It usually starts with what works,
/// as in `all 3 tasks can run, but …`, unless the deploy fails anyway or a service might not run.
fn headline_of_risk(planned: &SwarmPlan, risk: &Phrase) -> Phrase {
    let plan = planned.plan;
    if planned.status_with_rejected() == DeployStatus::Fails {
        return deploy_stops(planned).into();
    }

    // If a service might not run, the headline starts with that: a global service that matches no node, or else a
    // finding that can stop tasks. With `--down` or `--drain`, such a finding does not displace the answer.
    let stopping = planned.other_findings().into_iter().find(|it| might_stop_tasks(it));
    let stopping = stopping.filter(|_| plan.what_if.is_none());
    let not_running =
        no_node_clause(planned).or_else(|| Some(planned.message_with_service(stopping?)));
    if let Some(clause) = not_running {
        // The risk can be this very problem, which is named only once.
        let text =
            if clause.contains(&risk.text) { clause } else { format!("{clause}; {}", risk.text) };
        Phrase { text, ..*risk }
    } else {
        let both =
            Phrase::with_success(format!("{}, but {}", success(&[planned]), risk.text), planned);
        Phrase { has_answer: both.has_answer || risk.has_answer, ..both }
    }
}

/// Points to `diff` for a failure that no cause of the plan explains.
fn deploy_stops(planned: &SwarmPlan) -> String {
    format!("the deploy will stop; `{}` shows where", diff_command(planned.selection))
}

/// Whether tasks might not run although the simulation has placed them, as with the mount `d:/d`.
pub(in crate::output::plan) fn might_stop_tasks(finding: &ReportedFinding) -> bool {
    finding.stage.stops != FailureScope::Nothing
        || finding.says_tasks_might_not_start()
        || rules::definition(finding.rule).has(RuleTag::LosesVariable)
}

/// Returns the headline of plans without a fatal problem. With `--down` or `--drain`, it answers
/// that question.
pub(in crate::output::plan) fn success(swarms: &[&SwarmPlan]) -> String {
    let plans = || swarms.iter().map(|it| it.plan);
    let answers: IndexSet<_> =
        swarms.iter().filter_map(|it| Some(recovery(it, it.plan.what_if.as_ref()?))).collect();
    if !answers.is_empty() {
        return Vec::from_iter(answers).join("; ");
    }
    // If the report hides the made-up nodes, it cannot say whether the tasks fit, so it only speaks of updates.
    if swarms.iter().any(|it| it.hides_nodes()) {
        return updatable(swarms);
    }

    match plans().map(tasks).sum::<u64>() {
        0 => "no tasks to run".to_owned(),
        1 => "the only task can run".to_owned(),
        2 => "both tasks can run".to_owned(),
        more => format!("all {more} tasks can run"),
    }
}

/// Returns the headline of plans without nodes, such as `all 3 services can be updated`.
fn updatable(swarms: &[&SwarmPlan]) -> String {
    match swarms.iter().flat_map(|it| &it.plan.services).filter(|it| it.key.is_some()).count() {
        0 if swarms.iter().any(|it| it.has_gap(GapKind::PartialStack)) => {
            "nothing was planned, because only parts of the services are known".to_owned()
        }
        0 => "no services to update".to_owned(),
        1 => "the only service can be updated".to_owned(),
        2 => "both services can be updated".to_owned(),
        more => format!("all {more} services can be updated"),
    }
}

/// Returns the answer to `--down` or `--drain`, or `None` if the user has asked neither.
pub(in crate::output::plan) fn answer(planned: &SwarmPlan) -> Option<String> {
    let failure = planned.plan.what_if.as_ref()?;
    Some(if !failure.is_survived() {
        FailureText::new(planned, failure).lasting_damage()
    } else if planned.recovery_varies() {
        recovery_by_chance(planned.plan, failure)
    } else {
        recovery(planned, failure)
    })
}

fn recovery_by_chance(plan: &Plan, failure: &Failure) -> String {
    format!("whether all tasks will recover if {} depends on chance", lost(plan, &failure.lost))
}

/// Answers `--down` or `--drain` for a failure that the services survive, at least where the plan has put them.
fn recovery(planned: &SwarmPlan, failure: &Failure) -> String {
    let plan = planned.plan;
    let event = lost(plan, &failure.lost);
    // The plan has these services elsewhere, but they might be on the lost nodes, and would then not recover.
    let at_risk: Vec<_> =
        planned.failures.possible_losses(plan).into_iter().map(|it| plan.shown_name(it)).collect();
    let effect = planned.failures.effect(plan, failure);
    // If a service stops that the selected stacks do not need, only speak for those stacks.
    let scope = if effect.stops_unrelated {
        format!(" of {}", StackList::of(planned.labels).for_verdict())
    } else {
        String::new()
    };

    if !at_risk.is_empty() {
        format!(
            "{} might not recover if {event}, because the placement is assumed",
            join_abbreviated(&at_risk)
        )
    } else if failure.hits.is_empty() && effect.possible.is_empty() {
        format!("no task{scope} will be affected if {event}")
    } else if failure.hits.iter().any(|it| it.after < it.before) {
        // In a failure that is survived, only a global service can end up with fewer tasks.
        format!("all tasks{scope} will recover if {event}, except those of global services")
    } else {
        format!("all tasks{scope} will recover if {event}")
    }
}

/// Returns the desired number of tasks in the stack, without the extra tasks of updates.
pub(in crate::output::plan) fn tasks(plan: &Plan) -> u64 {
    plan.services.iter().filter(|it| it.key.is_some()).map(PlannedService::wanted).sum()
}

/// Names the services that the deploy creates or changes in a running swarm. Returns `None` if there are none,
/// or if it is not known what runs.
pub(in crate::output::plan) fn changed(plan: &Plan) -> Option<String> {
    let is_changed = |service: &&PlannedService| {
        service.key.is_some() && service.change.as_ref().is_none_or(|it| !it.fields.is_empty())
    };
    let names: Vec<&str> =
        plan.services.iter().filter(is_changed).map(|it| plan.facts.shown_name(it.name)).collect();
    (plan.cluster.running.is_some() && !names.is_empty()).then(|| join_abbreviated(&names))
}

fn diff_command(swarm: &SwarmSelection) -> SuggestedCommand {
    SuggestedCommand::swarm_plan(swarm, "diff").with_same_stack()
}

/// Names the simulations that were skipped because the swarm is large.
pub(in crate::output) fn left_out(plan: &Plan) -> Option<String> {
    let mut parts = Vec::new();
    if plan.is_abridged {
        let all = "updates, jobs, other orders of the deploy, reasons for the placement and fixes";
        parts.push(all.to_owned());
    } else if let Some(most) = plan.fixes_limited_to() {
        parts.push(format!("fixes for more than {}", format_count(most, "service")));
    }
    if plan.failures_left_out > 0 {
        parts.push(format!("the failure of {}", format_count(plan.failures_left_out, "node")));
    }
    (!parts.is_empty())
        .then(|| format!("The swarm is large, so these are not simulated: {}", parts.join(", ")))
}

/// One clause for each kind of problem.
fn causes(planned: &SwarmPlan) -> Vec<(Cause, String)> {
    let problems = planned.plan.problems();
    let mut causes = Vec::new();
    for them in problems.chunk_by(|one, other| one.cause == other.cause) {
        let Some(first) = them.first() else { continue };
        causes.push((first.cause, clause(planned, first.cause, them)));
    }
    causes
}

/// Returns a clause such as `2 of 9 tasks cannot run (shop_db): w1 is drained`. Several causes are left to the table.
fn pending_clause(plan: &Plan, problems: &[PlanProblem]) -> String {
    let names: Vec<_> = problems.iter().map(|it| plan.shown_name(it.at)).collect();
    let mut services = join_abbreviated(&names);
    if services.len() > LONGEST_CLAUSE && names.len() > 1 {
        services = format!("{} and {} more", names[0], names.len() - 1);
    }

    let shortage = format!(
        "{} of {} cannot run ({services})",
        plan.waiting(),
        format_count(tasks(plan), "task")
    );
    let mut causes = problems.iter().filter_map(|it| Some(nowhere(plan, plan.pending_of(it.at)?)));
    match causes.next() {
        Some(cause) if causes.all(|it| it == cause) => {
            format!("{shortage}: {cause}")
        }
        _ => shortage,
    }
}

/// Describes all `problems` with one cause, such as `the updates of web and api cannot finish`.
fn clause(planned: &SwarmPlan, cause: Cause, problems: &[PlanProblem]) -> String {
    let plan = planned.plan;
    // The cause decides whether `at` is the index of an update, a service or a network.
    let service = |problem: &PlanProblem| match cause {
        Cause::UpdateStuck | Cause::NextUpdateStuck => {
            plan.shown_name(plan.updates[problem.at].service)
        }
        _ => plan.shown_name(problem.at),
    };
    let services = || join_abbreviated(&problems.iter().map(service).collect::<Vec<_>>());
    let networks = || {
        join_abbreviated(&problems.iter().map(|it| &plan.addresses[it.at].name).collect::<Vec<_>>())
    };
    let update = plural(problems.len(), "update");
    let network = plural(problems.len(), "network");
    let has = if problems.len() == 1 { "has" } else { "have" };

    match cause {
        // The nodes are made up, so a lack of room on them says little about the real ones.
        Cause::Pending | Cause::OthersPending if planned.hides_nodes() => {
            format!("your nodes might not be enough for {}", services())
        }
        Cause::UpdateStuck | Cause::NextUpdateStuck
            if planned.hides_nodes()
                && problems
                    .iter()
                    .all(|it| can_use_spare_node(&plan.services[plan.updates[it.at].service])) =>
        {
            format!("the {update} of {} cannot finish without a spare node", services())
        }
        Cause::NoQuorum => {
            "the managers have no quorum, so Swarm will reject the deploy".to_owned()
        }
        Cause::Refused => format!("the deploy will stop at {}", services()),
        Cause::Rejected => format!("no task of {} can start", services()),
        Cause::Pending => pending_clause(plan, problems),
        Cause::UpdateStuck => format!("the {update} of {} cannot finish", services()),
        Cause::NextUpdateStuck => format!("the next {update} of {} cannot finish", services()),
        Cause::NoAddresses => {
            format!("{network} {} {has} too few IP addresses", networks())
        }
        Cause::Policy => "the availability requirements are not met".to_owned(),
        Cause::NotSurvived => plan
            .what_if
            .as_ref()
            .map_or_default(|it| FailureText::new(planned, it).lasting_damage()),
        Cause::OrderMatters => {
            "whether all tasks can run depends on the random order of the deploy".to_owned()
        }
        Cause::AddressesInUpdate => {
            format!("an update needs more addresses in {network} {}", networks())
        }
        Cause::NotRunning => match problems {
            [one] => not_running(plan, one.at),
            _ => format!("not all tasks of {} run now", services()),
        },
        Cause::OthersPending => format!("tasks of {} are pending", services()),
    }
}

/// Whether a further node could take the extra task of a `start-first` update.
pub(in crate::output::plan) fn can_use_spare_node(service: &PlannedService) -> bool {
    !service.spec.mode.is_per_node() && !service.spec.is_pinned_to_one_node()
}

/// Describes a service that is down, such as `0 of 3 tasks of shop_web run now`, with its error.
fn not_running(plan: &Plan, index: usize) -> String {
    let service = &plan.services[index];
    let Some(Down { running, tasks, error }) = &service.down else { return String::new() };
    let verb = if *tasks == 1 { "runs" } else { "run" };
    let why = error.as_ref().map_or_default(|it| format!(" ({it})"));
    format!(
        "{running} of {} of {} {verb} now{why}",
        format_count(*tasks, "task"),
        plan.shown_name(index)
    )
}

/// Explains that the deploy continues an unfinished update. `tasks` is the number it replaces, or
/// `None` if unknown.
pub(in crate::output) fn resumes(service: Option<&str>, tasks: Option<usize>) -> String {
    let of = service.map_or_default(|it| format!(" of {it}"));
    let tasks = tasks.map_or_else(|| "all tasks".to_owned(), |it| format_count(it, "task"));
    format!(
        "The last update{of} did not finish. This deploy will continue it and replace {tasks} of the old \
         version."
    )
}

/// Returns a sentence for each unfinished update that the deploy continues.
pub(in crate::output::plan) fn resumed(plan: &Plan) -> Vec<String> {
    let resumed = plan.services.iter().filter_map(|service| {
        let tasks = service.resumes()?;
        Some(resumes(Some(plan.facts.shown_name(service.name)), Some(tasks)))
    });
    resumed.collect()
}

/// Warns about running services that seem unchanged, but whose settings the inventory has only in
/// part.
pub(in crate::output::plan) fn partly_known(plan: &Plan) -> Option<String> {
    // The warning adds nothing if tasks are replaced anyway, or if Swarm refuses the change.
    let seems_unchanged =
        |it: &ServiceChange| it.is_partly_known && it.replaced == 0 && it.refused.is_none();
    // A job runs again with every deploy, whatever its settings.
    let might_restart = |service: &&PlannedService| {
        service.change.as_ref().is_some_and(seems_unchanged) && !service.spec.mode.is_job()
    };

    let services: Vec<&str> = plan
        .services
        .iter()
        .filter(might_restart)
        .map(|it| plan.facts.shown_name(it.name))
        .collect();
    (!services.is_empty()).then(|| {
        format!(
            "The inventory does not contain all settings of {}, so tasks might also restart. `--live` \
             compares all of them.",
            join_abbreviated(&services)
        )
    })
}

//! The wording of a plan's problems, with their reasons and fixes.

use std::cmp::Reverse;

use swarm_plan_core::plan::{
    Addresses, Cause, Fix, Pending, Plan, Problem, Reason, Service, Update, is_pending,
};
use swarm_plan_core::plural::count;
use swarm_plan_core::rollout::DeadEndKind;
use swarm_plan_core::scheduler::Lack;

use crate::analysis::outcome;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::models::words::tried_orders;
use crate::output::ReportedFinding;
use crate::output::finding::{FindingBlock, HelpLine};
use crate::output::plan::SwarmPlan;
use crate::output::plan::words::needs::node_needs;
use crate::output::plan::words::{FixAdvice, advice, breaches, example, lacks, order};
use crate::output::text::few;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::Stops;
use crate::rules::{self, id};

/// The maximum number of fixes that are shown for one problem.
const MAX_FIXES: usize = 5;

/// The text of one problem.
#[derive(Default)]
struct ProblemText {
    message: String,
    /// Sentences with details, such as why each node is unsuitable.
    notes: Vec<String>,
    /// Alternative fixes, best first.
    fixes: Vec<FixAdvice>,
    /// The keys of the affected services in their stack files.
    services: Vec<String>,
    waiting: Option<Waiting>,
}

impl ProblemText {
    fn into_finding(self, severity: Severity) -> FindingBlock {
        let message = self.waiting.as_ref().map_or(self.message, pending_message);
        let mut finding = FindingBlock::new(severity, message);
        finding.notes = self.notes;
        finding.names_services = true;
        finding.services = self.services;

        let omitted = self.fixes.len().saturating_sub(MAX_FIXES);
        let shown = self.fixes.into_iter().take(MAX_FIXES).enumerate();
        finding.help = shown.map(|(index, fix)| help_line(fix, index > 0)).collect();
        if omitted > 0 {
            let more = count(omitted, "more option");
            finding.help.push(HelpLine::new(format!("use --format json to see {more}")));
        }
        finding
    }
}

fn help_line(FixAdvice { text, mut commands }: FixAdvice, is_alternative: bool) -> HelpLine {
    for command in commands.iter_mut().rev().skip(1) {
        command.push_str(" &&");
    }
    let prefix = if is_alternative { "or " } else { "" };
    let action = if text.is_empty() { "run" } else { &text };
    HelpLine::with_commands(format!("{prefix}{action}"), commands)
}

/// Tasks that are pending for the same reasons.
struct Waiting {
    names: Vec<String>,
    tasks: usize,
    /// Whether each task is bound to one node, as in a global service.
    has_node: bool,
}

/// The maximum number of groups of nodes that get their own row.
const GROUPS: usize = 8;

/// Describes all problems, except those of `--down` and `--drain`, which have their own section.
/// Pending tasks with the same reasons and fixes are merged.
pub(in crate::output::plan) fn problems(planned: &SwarmPlan) -> Vec<FindingBlock> {
    let mut status_findings: Vec<_> =
        planned.status_findings.iter().filter(|it| it.is_in_plan(planned.plan)).collect();
    status_findings.sort_by_key(|it| !it.breaks);

    let mut blocks: Vec<_> = status_findings.iter().map(|it| it.block()).collect();
    let mut simulated = simulated_problems(planned);
    if planned.hides_nodes() {
        // Without nodes, the simulation knows no more than a rule.
        simulated.retain(|problem| !status_findings.iter().any(|it| problem.is_reported_by(it)));
    }
    let others = add_simulation(status_findings.into_iter().zip(&mut blocks).collect(), simulated);

    blocks.extend(others);
    blocks.sort_by_key(|it| Reverse(it.severity));
    blocks
}

/// Adds the reasons and fixes of the `simulated` problems to the findings that report the same. The help of a rule is
/// never replaced. Returns the problems that no finding reports.
pub(in crate::output) fn add_simulation(
    mut findings: Vec<(&ReportedFinding, &mut FindingBlock)>,
    mut simulated: Vec<SimulatedProblem>,
) -> Vec<FindingBlock> {
    simulated.retain(|problem| {
        let mut is_reported = false;
        for (_, block) in findings.iter_mut().filter(|(it, _)| problem.is_reported_by(it)) {
            problem.add_to(block);
            is_reported = true;
        }
        !is_reported
    });
    simulated.into_iter().map(|it| it.block).collect()
}

/// A problem that the simulation has found.
pub(in crate::output) struct SimulatedProblem {
    /// `None` for a closed port.
    cause: Option<Cause>,
    block: FindingBlock,
}

impl SimulatedProblem {
    fn is_reported_by(&self, finding: &ReportedFinding) -> bool {
        let has_service = finding.service.iter().any(|it| self.block.services.contains(it));
        match self.cause {
            Some(Cause::Refused) => has_service && finding.stops == Stops::Deploy,
            Some(Cause::Rejected) => has_service && finding.stops != Stops::Nothing,
            Some(Cause::OrderMatters) => finding.rule == id::PLACEMENT_ORDER_DEPENDENT,
            Some(Cause::NoQuorum) => finding.is_of_placement() && finding.stops == Stops::Deploy,
            Some(Cause::Policy) => {
                finding.stops == Stops::Nothing
                    && rules::definition(finding.rule).depends_on_capacity
            }
            Some(Cause::NoAddresses | Cause::AddressesInUpdate) => {
                finding.is_of_placement() && finding.service.is_none()
            }
            Some(_) => has_service && finding.is_of_placement() && finding.stops != Stops::Nothing,
            None => finding.rule == id::REQUIRED_PORT_CLOSED,
        }
    }

    /// Adds why no node fits, and the fixes that the simulation has tried. For other causes, the rule knows more.
    fn add_to(&self, finding: &mut FindingBlock) {
        let is_about_room = matches!(
            self.cause,
            Some(
                Cause::Pending | Cause::UpdateStuck | Cause::NextUpdateStuck | Cause::OrderMatters
            )
        );
        if !is_about_room {
            return;
        }

        // The notes of the simulation say the same as Docker's error, and name the nodes.
        if !self.block.notes.is_empty() {
            let FindingBlock { notes, pinned_notes, docker_notes, .. } = finding;
            notes.retain(|it| !docker_notes.contains(it));
            pinned_notes.retain(|it| !docker_notes.contains(it));
        }
        for note in &self.block.notes {
            if !finding.notes.contains(note) && !finding.pinned_notes.contains(note) {
                finding.pinned_notes.push(note.clone());
            }
        }

        for fix in &self.block.help {
            let action = fix.text.trim_start_matches("or ");
            let is_known = |own: &HelpLine| {
                let sets_same_key = own
                    .text
                    .split('`')
                    .nth(1)
                    .is_some_and(|it| it.contains(": ") && action.contains(it));
                (own.text.contains(action) || sets_same_key)
                    && fix.commands.iter().all(|it| own.text.contains(it))
            };
            if action != CORRECT_CONSTRAINT && !finding.help.iter().any(is_known) {
                let prefix = if finding.help.is_empty() { "" } else { "or " };
                let text = format!("{prefix}{action}");
                finding.help.push(HelpLine::with_commands(text, fix.commands.clone()));
            }
        }
    }
}

/// The help for a constraint that no node matches, if nothing else is known.
const CORRECT_CONSTRAINT: &str = "correct the placement constraint";

/// Describes the problems that the simulation finds, as [`problems`] lists them.
pub(in crate::output) fn simulated_problems(planned: &SwarmPlan) -> Vec<SimulatedProblem> {
    let plan = planned.plan;
    let mut all: Vec<(Cause, ProblemText)> = Vec::new();
    for issue in &plan.problems() {
        let description = if planned.hides_nodes() {
            problem_without_nodes(planned, issue)
        } else {
            problem(plan, planned.selection, issue)
        };
        let Some(mut description) = description else { continue };
        description.services = service_keys(plan, issue);

        let alike = all.iter_mut().find(|(_, it)| are_pending_alike(it, &description));
        if let Some((_, ProblemText { waiting: Some(same), services, .. })) = alike
            && let Some(more) = description.waiting.take()
        {
            same.tasks += more.tasks;
            same.names.extend(more.names);
            services.extend(description.services);
        } else {
            all.push((issue.cause, description));
        }
    }

    if let Some(coverage) = planned.order_coverage.filter(|_| !planned.hides_nodes())
        && let Some((_, first)) = all.iter_mut().find(|(cause, _)| *cause == Cause::Pending)
    {
        first.notes.push(tried_orders(coverage));
    }

    let problems = all.into_iter().map(|(cause, description)| SimulatedProblem {
        cause: Some(cause),
        block: description.into_finding(outcome::severity_of_problem(cause, planned.is_certain)),
    });

    let closed = planned.closed_ports.into_iter().flat_map(|it| &it.details);
    let closed = closed.map(|it| SimulatedProblem {
        cause: None,
        block: it.finding(outcome::CLOSED_PORT_IN_PLAN),
    });
    problems.chain(closed).collect()
}

/// Returns the keys of the services that have a problem.
fn service_keys(plan: &Plan, issue: &Problem) -> Vec<String> {
    let indexes = match issue.cause {
        Cause::Refused | Cause::Rejected | Cause::Pending => vec![issue.at],
        Cause::UpdateStuck | Cause::NextUpdateStuck => vec![plan.updates[issue.at].service],
        Cause::OrderMatters => {
            plan.order.iter().flat_map(|it| &it.waiting).map(|(index, ..)| *index).collect()
        }
        _ => Vec::new(),
    };
    indexes.into_iter().filter_map(|index| plan.services[index].key).map(str::to_owned).collect()
}

/// Whether both are about pending tasks of one kind, with the same reasons and fixes.
fn are_pending_alike(one: &ProblemText, other: &ProblemText) -> bool {
    let has_node = |text: &ProblemText| text.waiting.as_ref().map(|it| it.has_node);
    one.waiting.is_some()
        && has_node(one) == has_node(other)
        && one.notes == other.notes
        && one.fixes == other.fixes
}

fn pending_message(waiting: &Waiting) -> String {
    let why = match (waiting.has_node, waiting.tasks) {
        (true, 1) => "its node is not suitable",
        (true, _) => "their nodes are not suitable",
        (false, _) => "no node is suitable",
    };
    format!("{} will stay pending, because {why}", few(&waiting.names))
}

fn problem(plan: &Plan, swarm: &SwarmSelection, issue: &Problem) -> Option<ProblemText> {
    Some(match issue.cause {
        Cause::NoQuorum => no_quorum(plan),
        Cause::Refused => refused(plan, swarm, issue.at),
        Cause::Rejected => rejected(swarm, &plan.services[issue.at])?,
        Cause::Pending | Cause::OthersPending => pending(plan, swarm, plan.pending_of(issue.at)?),
        Cause::UpdateStuck | Cause::NextUpdateStuck => stuck(plan, swarm, &plan.updates[issue.at]),
        Cause::NoAddresses | Cause::AddressesInUpdate => addresses(&plan.addresses[issue.at]),
        Cause::Policy => ProblemText {
            message: "the plan violates the `[plan]` settings".to_owned(),
            notes: breaches(plan)
                .iter()
                .map(|(rule, result)| format!("{rule}: {result}."))
                .collect(),
            ..ProblemText::default()
        },
        Cause::NotSurvived | Cause::NotRunning => return None,
        Cause::OrderMatters => self::order_matters(plan, swarm)?,
    })
}

/// Like [`problem`], but says what the nodes would have to offer, instead of what the assumed ones lack.
fn problem_without_nodes(planned: &SwarmPlan, issue: &Problem) -> Option<ProblemText> {
    let SwarmPlan { plan, selection, .. } = *planned;
    let live = SuggestedCommand::swarm_plan(selection, "plan").with_same_stacks().text("--live");
    let check_nodes = text(format!("run `{live}` to see whether your nodes are enough"));

    let (message, service, mut fixes) = match issue.cause {
        Cause::Pending => {
            let service = &plan.services[issue.at];
            let message = format!(
                "tasks of {} will stay pending if too few nodes are suitable",
                service.name
            );
            (message, Some(service), Vec::new())
        }
        Cause::UpdateStuck | Cause::NextUpdateStuck => {
            let update = &plan.updates[issue.at];
            let service = &plan.services[update.service];
            let message = format!(
                "an update of {} will wait forever unless a spare node is suitable",
                service.name
            );
            let remedies = update.remedies.iter();
            let edits =
                remedies.filter(|it| matches!(it.fix, Fix::StopFirst { .. } | Fix::OneAtATime));
            (message, Some(service), edits.map(|it| advice(plan, selection, it)).collect())
        }
        Cause::OrderMatters => {
            let waiting = plan.order.iter().flat_map(|it| &it.waiting);
            let names: Vec<_> = waiting.map(|(index, ..)| plan.services[*index].name).collect();
            let message = format!(
                "tasks of {} might stay pending if other services take their nodes first",
                few(&names)
            );
            (message, None, Vec::new())
        }
        Cause::OthersPending => return None,
        _ => return problem(plan, selection, issue),
    };
    fixes.push(check_nodes);

    let mut notes = Vec::new();
    if let Some(service) = service {
        if issue.cause != Cause::Pending && service.spec.starts_first() {
            notes.push(START_FIRST.to_owned());
        }
        let needs = node_needs(service.spec);
        notes
            .extend((!needs.is_empty()).then(|| format!("Each task needs: {}.", needs.join(", "))));
    }
    Some(ProblemText { message, notes, fixes, ..ProblemText::default() })
}

const START_FIRST: &str =
    "With `order: start-first`, Swarm starts a new task before it stops an old one.";

fn text(text: String) -> FixAdvice {
    FixAdvice { text, commands: Vec::new() }
}

fn no_quorum(plan: &Plan) -> ProblemText {
    let quorum = &plan.quorum;
    let all = quorum.managers.len();
    let here = quorum.reachable.len();
    let away = quorum.managers.iter().filter(|it| !quorum.reachable.contains(it));
    let away: Vec<&str> = away.map(|it| plan.node(*it)).collect();
    let missing = quorum.needed() - here;
    let verb = if here == 1 { "is" } else { "are" };

    ProblemText {
        message: format!(
            "only {here} of {} {verb} reachable, and the quorum is {}",
            count(all, "manager"),
            quorum.needed()
        ),
        notes: vec![format!("Swarm will reject every change until {missing} more can be reached.")],
        fixes: vec![text(format!("start {missing} of these managers: {}", few(&away)))],
        ..ProblemText::default()
    }
}

fn refused(plan: &Plan, swarm: &SwarmSelection, at: usize) -> ProblemText {
    let service = &plan.services[at];
    let message = service.change.as_ref().and_then(|it| it.refused).unwrap_or_default();
    let name = service.name;
    ProblemText {
        message: format!("Swarm will reject the change to {name}"),
        notes: vec![format!("Docker's error: {message}")],
        fixes: vec![FixAdvice {
            text: SuggestedAction::Recreate(service.spec).advise("remove the service first"),
            commands: vec![SuggestedCommand::remove_service(swarm, name, None).into()],
        }],
        ..ProblemText::default()
    }
}

/// Describes a service whose tasks the nodes reject. Returns `None` for any other.
fn rejected(swarm: &SwarmSelection, service: &Service) -> Option<ProblemText> {
    if service.lacks_image() {
        let name = service.name;
        return Some(ProblemText {
            message: format!(
                "the nodes will reject each new task of {name}, because the registry does not have its image"
            ),
            fixes: vec![text("correct the tag, or push the image before the deploy".to_owned())],
            ..ProblemText::default()
        });
    }

    let reason = service.rejected.as_ref()?;
    Some(ProblemText {
        message: format!(
            "the nodes will reject each task of {}, and Swarm will retry forever",
            service.name
        ),
        notes: vec![format!("Docker's error: {reason}")],
        fixes: vec![text(format!(
            "correct the value; `{}` shows its line",
            SuggestedCommand::swarm_plan(swarm, "check").with_same_stacks()
        ))],
        ..ProblemText::default()
    })
}

fn pending(plan: &Plan, swarm: &SwarmSelection, pending: &Pending) -> ProblemText {
    let (names, tasks) = waiting(plan, pending);
    let mut own = plan.services[pending.service].tasks.iter().filter(|it| is_pending(it));
    let has_node = own.next().is_some_and(|it| it.node.is_some());

    ProblemText {
        notes: reasons(plan, &pending.reasons),
        fixes: fixes_for_pending(plan, swarm, pending),
        waiting: Some(Waiting { names, tasks, has_node }),
        ..ProblemText::default()
    }
}

fn fixes_for_pending(plan: &Plan, swarm: &SwarmSelection, pending: &Pending) -> Vec<FixAdvice> {
    let placement = plan.services[pending.service].spec.task_template.placement.as_ref();
    let is_pinned = placement.is_some_and(|it| !it.constraints.is_empty());

    // A node that only its state rules out is the right one. The data of the service may be there.
    let away = nodes_away(plan, pending);
    if is_pinned && !away.is_empty() {
        let activations =
            pending.remedies.iter().filter(|it| matches!(it.fix, Fix::Activate { .. }));
        let mut fixes: Vec<_> = activations.map(|it| advice(plan, swarm, it)).collect();
        if fixes.is_empty() {
            fixes.push(text(format!("bring {} back", few(&away))));
        }
        return fixes;
    }

    let mut lacks = pending.reasons.iter().flat_map(|it| &it.refusals).flat_map(|it| &it.lacks);
    if pending.remedies.is_empty() && lacks.any(|it| matches!(it, Lack::Constraint { .. })) {
        return vec![text(CORRECT_CONSTRAINT.to_owned())];
    }
    pending.remedies.iter().map(|it| advice(plan, swarm, it)).collect()
}

/// Names the nodes that only their state rules out, unless they have joined again.
fn nodes_away<'a>(plan: &'a Plan, pending: &Pending) -> Vec<&'a str> {
    let is_away = |reason: &&Reason| {
        let mut lacks = reason.refusals.iter().flat_map(|it| &it.lacks).peekable();
        lacks.peek().is_some()
            && lacks.all(|it| matches!(it, Lack::Ready { .. } | Lack::Active { .. }))
    };

    let away = pending.reasons.iter().filter(is_away).flat_map(|it| &it.nodes);
    away.filter(|it| plan.cluster.living_twin(**it as usize).is_none())
        .map(|it| plan.node(*it))
        .collect()
}

/// Names and counts the pending tasks of a service: `shop_api.3` and `shop_api.4`, or
/// `5 tasks of shop_api`.
pub(in crate::output::plan) fn waiting(plan: &Plan, pending: &Pending) -> (Vec<String>, usize) {
    let service = &plan.services[pending.service];
    let waiting: Vec<_> = service.tasks.iter().filter(|it| is_pending(it)).collect();
    if waiting.len() > 3 {
        return (vec![format!("{} tasks of {}", waiting.len(), service.name)], waiting.len());
    }

    let name = |slot: Option<u64>, node: Option<u32>| match (slot, node) {
        (Some(slot), _) => format!("{}.{slot}", service.name),
        (None, Some(node)) => format!("{} on {}", service.name, plan.node(node)),
        (None, None) => service.name.to_owned(),
    };
    (waiting.iter().map(|it| name(it.slot, it.node)).collect(), waiting.len())
}

/// Returns a sentence for each group of unsuitable nodes, beginning with those that lack the least.
fn reasons(plan: &Plan, groups: &[Reason]) -> Vec<String> {
    let (shown, omitted) = groups.split_at(groups.len().min(GROUPS));
    let mut notes: Vec<_> = shown
        .iter()
        .map(|group| {
            let names: Vec<&str> = group.nodes.iter().map(|it| plan.node(*it)).collect();
            format!("{} {}.", few(&names), lacks(plan, group))
        })
        .collect();

    let rest: usize = omitted.iter().map(|it| it.nodes.len()).sum();
    if rest > 0 {
        notes.push(format!("{} cannot be used for other reasons.", count(rest, "more node")));
    }
    notes
}

/// Describes an update that cannot finish, and its fixes.
fn stuck(plan: &Plan, swarm: &SwarmSelection, update: &Update) -> ProblemText {
    let service = &plan.services[update.service];
    let kind = update.dead_ends.iter().map(|it| it.kind).find(|it| *it != DeadEndKind::Overlap);

    let mut notes = Vec::new();
    if update.start_first && kind != Some(DeadEndKind::Silent) {
        notes.push(START_FIRST.to_owned());
    }
    if matches!(kind, None | Some(DeadEndKind::StartFirstNoRoom | DeadEndKind::Pending)) {
        notes.extend(reasons(plan, &update.reasons));
    }
    let subject = if update.is_deploy { "Swarm" } else { "In the next update, Swarm" };
    notes.push(format!("{subject} will wait forever and will not roll back."));

    ProblemText {
        message: why_stuck(service, kind),
        notes,
        fixes: update.remedies.iter().map(|it| advice(plan, swarm, it)).collect(),
        ..ProblemText::default()
    }
}

/// Says why the new task of an update does not start.
fn why_stuck(service: &Service, kind: Option<DeadEndKind>) -> String {
    let name = service.name;
    match kind {
        Some(DeadEndKind::StartFirstNoRoom) => {
            format!("no node has room for an extra task of {name}")
        }
        Some(DeadEndKind::StartFirstHostPort) => {
            let ports = service.spec.endpoint_spec.iter().flat_map(|it| &it.ports);
            let ports = ports.filter(|it| it.publish_mode == "host");
            let ports: Vec<String> =
                ports.map(|it| format!("{}/{}", it.published_port, it.transport())).collect();
            format!("the old and the new task of {name} both need port {} of the node", few(&ports))
        }
        Some(DeadEndKind::StartFirstMaxReplicas) => {
            let placement = service.spec.task_template.placement.as_ref();
            let most = placement.map_or(0, |it| it.max_replicas);
            format!(
                "`max_replicas_per_node: {most}` does not allow an extra task of {name} on any node"
            )
        }
        Some(DeadEndKind::Silent) => format!("the new task of {name} will neither start nor fail"),
        _ => format!("no node is suitable for the new task of {name}"),
    }
}

fn addresses(network: &Addresses) -> ProblemText {
    let size = network.size.unwrap_or_default();
    let noun = if size == 1 { "IP address" } else { "IP addresses" };
    let (verb, effect) = if network.is_exhausted() {
        ("needs", "Tasks without an address will stay in the state `New`, and Swarm will report no error.".to_owned())
    } else {
        (
            "uses",
            format!(
                "An update of all services needs {} more, so it will wait for free addresses.",
                network.surge
            ),
        )
    };

    let subnet = larger(network).map(|it| format!(", such as a `/{it}`")).unwrap_or_default();
    ProblemText {
        message: format!(
            "network {} has {size} {noun} and {verb} {}",
            network.name,
            network.used()
        ),
        notes: vec![effect],
        fixes: vec![text(format!("create the network with a larger subnet{subnet}"))],
        ..ProblemText::default()
    }
}

/// Returns the prefix length of the smallest subnet with twice the needed addresses, to leave room
/// for growth.
fn larger(network: &Addresses) -> Option<u32> {
    let needed = (network.used() + network.surge) * 2;
    (16..=28).rev().find(|prefix| (1 << (32 - prefix)) - 3 >= needed)
}

fn order_matters(plan: &Plan, swarm: &SwarmSelection) -> Option<ProblemText> {
    let matters = plan.order.as_ref()?;
    let example = example(plan, matters).map(|it| format!("This can happen if {it}."));
    let full_nodes = plan.order_waits.iter().flat_map(|it| reasons(plan, &it.near));
    Some(ProblemText {
        message: order(plan, matters),
        notes: example
            .into_iter()
            .chain(full_nodes.map(|it| format!("In that case, {it}")))
            .collect(),
        fixes: plan.order_remedies.iter().map(|it| advice(plan, swarm, it)).collect(),
        ..ProblemText::default()
    })
}

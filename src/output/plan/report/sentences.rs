//! The sentences around the tables. Each says once what applies to several rows.

use std::collections::{BTreeMap, BTreeSet};

use swarm_plan_core::amount::format_memory;
use swarm_plan_core::plan::{Failure, PlannedService};
use swarm_plan_core::plural::format_count;
use swarm_plan_lint::analysis::outcome::DeployStatus;
use swarm_plan_lint::analysis::requests::{RequestPath, can_overlap, stops_all_tasks};
use swarm_plan_lint::deploy_tools::command::SuggestedCommand;
use swarm_plan_lint::rules::RuleTopic;

use crate::output::change_gaps::sentence;
use crate::output::plan::report::{ServiceRow, ServiceTable, SwarmSummary};
use crate::output::plan::wording;
use crate::review::forecast::outage_advice;
use crate::review::simulation::SwarmPlan;
use crate::review::text::join_abbreviated;

/// The most stacks of which a report says that they come before others.
const MAX_EARLIER_STACKS: usize = 3;

/// Returns the sentences below the table of services. They explain its columns, give the order of the stacks, and warn
/// if the nodes rest on unknown values. Each appears only if some row needs it.
pub(super) fn about_services(planned: &SwarmPlan, services: &ServiceTable) -> Vec<String> {
    let mut sentences = Vec::from_iter(services.method_sentence());
    sentences.extend(services.has_order.then(|| how_to_follow_order(planned)));
    sentences.extend(order_of_stacks(planned, services));

    // The simulation ignores a constraint with an unknown value, such as `node.labels.tier == ${TIER}`. A row that
    // shows the constraint in place of its nodes needs no warning.
    let guessed: Vec<_> = services
        .rows()
        .filter_map(|row| {
            let unknown = planned.unknown_placement.get(row.service.name)?;
            let shows_nodes = planned.constraints_in_place_of_nodes(row.service).is_none();
            (unknown.constraints().next().is_some() && shows_nodes)
                .then(|| planned.name_of(row.service))
        })
        .collect();
    if !guessed.is_empty() && !planned.hides_nodes() {
        sentences.push(format!(
            "The nodes of {} are a guess, because a constraint has an unknown value.",
            join_abbreviated(&guessed)
        ));
    }
    sentences
}

/// Returns the sentence below the column ORDER, which Swarm does not follow by itself. It suggests the `diff` command
/// that prints a deploy in steps. A failing plan has to be repaired first, so it gets no command.
fn how_to_follow_order(planned: &SwarmPlan) -> String {
    if planned.status_with_rejected() == DeployStatus::Fails {
        return "Swarm updates all services at once, and does not follow ORDER.".to_owned();
    }
    let diff = SuggestedCommand::swarm_plan(planned.selection, "diff");
    // `diff` needs an old state: the swarm if this run has read it, or else a commit, which needs no connection.
    // Outside a repository, suggest `--live`.
    let (command, legend) = if planned.selection.is_read {
        (diff.text("--show steps").with_same_stack(), "")
    } else if planned.is_in_repository {
        let command = diff.some_revision().text("--show steps").with_same_stack();
        (command, " (REVISION is the deployed commit)")
    } else {
        (diff.text("--live --show steps").with_same_stack_without_inventory(), "")
    };
    format!("Swarm updates all services at once. To follow ORDER{legend}: `{command}`")
}

/// Returns a sentence such as "Deploy the stack db before shop.", or `None` if the order of the stacks is free.
///
/// A stack comes `first` if another one, its `user`, joins its network as an external one or connects to its services.
/// Stacks that call each other get no order from their calls.
fn order_of_stacks(planned: &SwarmPlan, services: &ServiceTable) -> Option<String> {
    let stack_of: BTreeMap<_, _> =
        services.rows().map(|it| (it.service.name, it.stack())).collect();
    let calls = stack_of.iter().flat_map(|(service, user)| {
        planned
            .connections
            .dependencies
            .needs_of(service)
            .filter_map(|it| Some((*stack_of.get(it)?, *user)))
    });
    let calls: BTreeSet<_> = calls.collect();
    let networks: BTreeSet<_> = planned.network_users.iter().copied().collect();

    // A call sets no order if the opposite order is needed too. For example, a proxy calls the stacks that join its
    // network. Docker rejects those until the network exists, so the proxy comes first.
    let one_way = calls.iter().filter(|(first, user)| {
        !calls.contains(&(user, first)) && !networks.contains(&(user, first))
    });
    let mut users: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (first, user) in networks.iter().chain(one_way).filter(|(first, user)| first != user) {
        users.entry(first).or_default().insert(user);
    }

    // The sentence has to stay short, so it starts with the stacks that most others use, and counts long lists.
    let mut users = Vec::from_iter(users);
    users.sort_by_key(|(_, users)| std::cmp::Reverse(users.len()));
    let clauses = users.iter().take(MAX_EARLIER_STACKS).map(|(first, users)| match users.len() {
        ..=3 => format!("{first} before {}", join_abbreviated(&Vec::from_iter(users))),
        many => format!("{first} before the {many} stacks that use it"),
    });
    let clauses = clauses.reduce(|all, next| format!("{all}; {next}"))?;
    let rest = if users.len() > MAX_EARLIER_STACKS {
        " (--format json has the order of all services)"
    } else {
        ""
    };
    Some(format!("Deploy the stack {clauses}{rest}."))
}

/// Returns the remarks on the swarm as a whole, such as risks to the managers' quorum, the tasks of other services on
/// its nodes, and the limits of the simulation.
pub(super) fn about_swarm(planned: &SwarmPlan) -> Vec<String> {
    let plan = planned.plan;
    let mut sentences = match &plan.what_if {
        Some(failure) => about_managers_after(planned, failure),
        None => weak_spots_of_quorum(planned),
    };

    sentences.extend(wording::after_deploy(plan));
    sentences.extend(wording::resumed(plan));
    // `partly_known` warns that more tasks might restart, because the inventory lacks some settings of the running
    // services. That matters little if the plan fails anyway.
    if planned.can_run() {
        sentences.extend(wording::partly_known(plan));
    }
    if !planned.hides_nodes() {
        // A service without a key is in none of the planned stacks, but its tasks take up room on the nodes.
        let foreign = plan.services.iter().filter(|it| it.key.is_none());
        let foreign_tasks: usize = foreign.map(|it| wording::running(it, planned.plan.facts)).sum();
        // The count is that of the plan without a failure, so the answer to `--down` or `--drain` omits it.
        if foreign_tasks > 0 && plan.what_if.is_none() {
            sentences.push(format!(
                "The nodes also run {} of other services.",
                format_count(foreign_tasks, "task")
            ));
        }
        sentences.extend(excessive_limits(planned));
        sentences.extend(wording::left_out(plan).map(|it| it + "."));
    }
    sentences
}

/// Whether the quorum is worth discussing: the managers are real, and have a quorum now.
fn has_known_quorum(planned: &SwarmPlan) -> bool {
    planned.assumed_nodes.is_none() && planned.plan.quorum.is_kept()
}

/// Says how many managers a `failure` leaves, and what the loss of their leader costs.
pub(in crate::output::plan) fn about_managers_after(
    planned: &SwarmPlan,
    failure: &Failure,
) -> Vec<String> {
    if !has_known_quorum(planned) {
        return Vec::new();
    }
    let plan = planned.plan;
    let leaves_node = failure.nodes.len() < plan.cluster.nodes.len();
    let quorum = wording::quorum_after(&plan.quorum, failure).filter(|_| leaves_node);
    quorum.into_iter().chain(possible_election(planned, failure)).collect()
}

/// Names each zone or host that has so many managers that its failure breaks the quorum, unless a finding does.
fn weak_spots_of_quorum(planned: &SwarmPlan) -> Vec<String> {
    let mut topics = planned.status_findings.iter().map(|it| RuleTopic::of(it.rule));
    if !has_known_quorum(planned) || topics.any(|it| it == RuleTopic::ManagersTogether) {
        return Vec::new();
    }
    let weak_spots =
        wording::shared(planned.plan).into_iter().filter(|(breaks_quorum, _)| *breaks_quorum);
    weak_spots.map(|(_, text)| sentence(&text)).collect()
}

/// Says that the times of a failure are longer if it takes the leader, unless the leader is known.
fn possible_election(planned: &SwarmPlan, failure: &Failure) -> Option<String> {
    let loses_manager = failure.managers < planned.plan.quorum.reachable.len();
    let has_times = failure.hits.iter().any(|it| it.back_after.is_some());
    (loses_manager && has_times && planned.plan.cluster.facts.reported.leader.is_none())
        .then(|| "If the leader fails, the recovery takes about 30s longer.".to_owned())
}

/// Names the node whose tasks may use the most memory for its size, if that is clearly more than it has.
fn excessive_limits(planned: &SwarmPlan) -> Option<String> {
    /// Tasks rarely reach their limits together, so a smaller percentage is normal.
    const CLEAR_EXCESS: i64 = 150;

    let plan = planned.plan;
    // The loads are those before the failure of `--down` or `--drain`, and made-up nodes have no real size.
    if plan.what_if.is_some() || planned.assumed_nodes.is_some() {
        return None;
    }
    let shares = (0..).zip(&plan.loads).filter_map(|(node, load)| {
        let total = load.memory.total?;
        let percent = load.memory.limit.saturating_mul(100).checked_div(total)?;
        (percent >= CLEAR_EXCESS).then_some((percent, node, load.memory.limit, total))
    });
    let (_, node, limits, total) = shares.clone().max()?;
    let others = match shares.count() - 1 {
        0 => String::new(),
        more => format!(" (also {})", format_count(more, "other node")),
    };
    Some(format!(
        "The memory limits on {} add up to {}, but it has {}{others}.",
        plan.node(node),
        format_memory(limits),
        format_memory(total)
    ))
}

impl SwarmSummary<'_> {
    /// Returns the services that some node failure moves away from their data.
    pub(super) fn leaving_data(&self) -> Vec<&str> {
        let planned = &self.planned;
        let leaves = |row: &&ServiceRow| {
            planned.assumed_nodes.is_none()
                && planned.plan.failures.iter().any(|it| wording::loses_data(it, row.index))
        };
        self.services.rows().filter(leaves).map(|it| planned.name_of(it.service)).collect()
    }

    /// Suggests one improvement for a plan that has no findings, with a sentence for each action. Empty if there is
    /// none, or if a failure, a finding or the answer to `--down` or `--drain` deserves the attention.
    ///
    /// Data that a node failure would leave behind comes first, then edits that keep updates from losing requests, and
    /// then a shorter downtime with `start-first`.
    pub(in crate::output::plan) fn advice(&self) -> Vec<String> {
        let planned = &self.planned;
        if planned.status_with_rejected() == DeployStatus::Fails
            || !planned.status_findings.is_empty()
            || planned.plan.what_if.is_some()
        {
            return Vec::new();
        }
        if !self.leaving_data().is_empty() {
            return vec!["To keep a service with its data, add `node.hostname == NODE` to its `deploy.placement.constraints`, naming the node that has the data. Shared storage needs no constraint.".to_owned()];
        }

        let interrupted = self.services.rows().filter(|it| it.downtime.is_some());
        let edits = outage_advice(
            planned.entrances,
            interrupted.map(|it| it.service.spec),
            planned.plan.facts,
        );
        if !edits.is_empty() {
            return edits.iter().map(|it| sentence(it)).collect();
        }
        Vec::from_iter(self.start_first_advice())
    }

    /// Suggests `order: start-first` for the services with clients that are down during an update, if nothing suggests
    /// that their old and new tasks cannot run side by side. They also need a health check, or Swarm may stop the old
    /// task before the new one is ready.
    fn start_first_advice(&self) -> Option<String> {
        let planned = &self.planned;
        // A service without clients can be a worker or a scheduler, which must not run twice.
        let dependents = planned.dependents();
        let has_clients = |service: &PlannedService| {
            planned.entrances.of(service.spec).way != RequestPath::None
                || dependents.of(service.name).sentence().is_some()
        };
        let can_start_first = |ServiceRow { service, .. }: &&ServiceRow| {
            stops_all_tasks(service.spec) && can_overlap(service.spec) && has_clients(service)
        };
        let interrupted = self.services.rows().filter(|it| it.downtime.is_some());
        let services: Vec<_> = interrupted.filter(can_start_first).map(|it| it.service).collect();

        // `test: ["NONE"]` turns the check off. Without a check in the spec, the image can still be known to have one.
        let has_health_check = |service: &PlannedService| {
            let written = service.spec.task_template.container_spec.healthcheck.as_ref();
            let command = written.and_then(|it| it.test.first());
            command.is_some_and(|it| it != "NONE")
                || planned.entrances.of(service.spec).has_health_check == Some(true)
        };
        let names: Vec<_> = services.iter().map(|it| planned.name_of(it)).collect();
        let unchecked: Vec<_> = services
            .iter()
            .filter(|it| !has_health_check(it))
            .map(|it| planned.name_of(it))
            .collect();
        let health_check = match unchecked.len() {
            0 => String::new(),
            all if all == names.len() => " and a health check".to_owned(),
            _ => format!(", and give {} a health check", join_abbreviated(&unchecked)),
        };
        (!names.is_empty()).then(|| {
            let names = join_abbreviated(&names);
            format!("To reduce the downtime of {names}, use `order: start-first`{health_check}.")
        })
    }
}

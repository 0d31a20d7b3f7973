//! The nodes of a deploy. There always are some: they are live, given or assumed.

use std::cmp::Reverse;

use swarm_plan_core::cluster::running::DeployedState;
use swarm_plan_core::cluster::{Cluster, Kind, Problem};
use swarm_plan_core::source::Sources;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::assumed_nodes::{AssumedNodes, shows_second_node};
use swarm_plan_core::stack::field::has_unknown;
use swarm_plan_core::stack::nodes::{NodeSigns, SwarmNodes};
use swarm_plan_core::swarm::spec::{Mode, Specs};
use swarm_plan_core::value::constraint::Role;

use crate::analysis::DeployContext;
use crate::deploy_tools::command::{SuggestedCommand, SwarmSelection};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, InventoryNote, Stated};
use crate::rules::framework::invisible::InvisibleCharacter;
use crate::rules::framework::rule::{Rule, RuleTag};

/// Where the nodes of a deploy come from.
#[derive(Clone, Copy, Debug)]
pub enum Inventory<'a> {
    /// A running swarm, or a snapshot of one.
    Live(&'a Cluster),
    /// A file that the user wrote or exported.
    Given(&'a Cluster),
    /// The signs in the repository. Nothing that rests on these nodes is an error.
    Assumed(NodeSigns),
}

impl<'a> Inventory<'a> {
    /// Takes the nodes of `cluster` if it has any.
    pub fn new(cluster: Option<&'a Cluster>, signs: NodeSigns) -> Self {
        match cluster.filter(|it| !it.nodes.is_empty()) {
            Some(cluster)
                if cluster.running.as_deref().is_some_and(DeployedState::is_real_swarm) =>
            {
                Self::Live(cluster)
            }
            Some(cluster) => Self::Given(cluster),
            None => Self::Assumed(signs),
        }
    }

    /// The nodes, unless they are assumed.
    pub fn known(self) -> Option<&'a Cluster> {
        match self {
            Self::Live(cluster) | Self::Given(cluster) => Some(cluster),
            Self::Assumed(_) => None,
        }
    }

    /// Returns the facts about a stack's nodes that rules need.
    pub(super) fn nodes_of(self, stack: &Stack) -> SwarmNodes {
        match self {
            Self::Live(cluster) | Self::Given(cluster) => known_nodes(stack, cluster),
            Self::Assumed(signs) => SwarmNodes::Assumed(NodeSigns {
                has_second_node: has_second_node(stack, signs),
                is_sign_elsewhere: signs.has_second_node && !shows_second_node(stack),
                is_complete: signs.is_complete || signs.is_for_development,
                may_hide_sign: stack.services.iter().any(|it| has_unknown(it.constraints())),
                ..signs
            }),
        }
    }
}

/// Counts the nodes of the swarm, and those that each constrained service can run on.
fn known_nodes(stack: &Stack, cluster: &Cluster) -> SwarmNodes {
    let constrained = stack.services.iter().filter(|it| !it.constraints().is_empty());
    let eligible: Vec<_> = constrained
        .map(|it| (&it.name.value, rules::nodes_matching_constraints(it, cluster)))
        .collect();
    // Some ready nodes match the constraints of these services, but none of those is a manager.
    let on_workers = eligible.iter().filter(|(_, nodes)| {
        !nodes.is_empty() && nodes.iter().all(|it| it.role.value != Role::Manager)
    });

    SwarmNodes::Known {
        // A machine that has joined again is listed twice, and its dead entry does not count.
        count: (0..cluster.nodes.len()).filter(|it| cluster.living_twin(*it).is_none()).count(),
        has_workers: cluster.nodes.iter().any(|it| it.role.value != Role::Manager),
        eligible: eligible.iter().map(|(name, nodes)| ((*name).clone(), nodes.len())).collect(),
        on_workers: on_workers.map(|(name, _)| (*name).clone()).collect(),
    }
}

/// Whether a stack or the signs of its repository show a second node.
fn has_second_node(stack: &Stack, signs: NodeSigns) -> bool {
    !signs.is_for_development && (signs.has_second_node || shows_second_node(stack))
}

/// Keeps the single task of each unconstrained service that needs a manager on one. This is for assumed
/// nodes, whose worker may not exist.
pub fn keep_on_managers(stack: &Stack, specs: &mut Specs) {
    let free = stack.services.iter().filter(|it| it.constraints().is_empty());
    for service in free.filter(|it| rules::needs_manager(it)) {
        let is_single = service.replicas().is_absent() || service.replicas().is(|it| *it == 1);
        let spec = specs.services.get_mut(&service.name.value);
        if let Some(spec) = spec.filter(|it| is_single && matches!(it.mode, Mode::Replicated(_))) {
            let placement = spec.task_template.placement.get_or_insert_default();
            placement.constraints.push("node.role == manager".to_owned());
        }
    }
}

/// Makes up a small swarm that suits the placement of the stacks, for use when there is no inventory. Each stack comes
/// with what its repository shows about the nodes, such as that there is a second one.
pub fn assume<'a>(stacks: impl Iterator<Item = (&'a Stack, NodeSigns)> + Clone) -> AssumedNodes {
    let mut nodes =
        AssumedNodes::new(stacks.clone().any(|(stack, signs)| has_second_node(stack, signs)));

    let mut services: Vec<_> = stacks.flat_map(|(stack, _)| &stack.services).collect();
    // The services that need a manager, then those with the most constraints, go first: they tend to fit fewer nodes.
    services.sort_by_cached_key(|it| Reverse((rules::needs_manager(it), it.constraints().len())));

    for it in services {
        if rules::needs_manager(it) {
            nodes.add_on_manager(it);
        } else {
            nodes.add(it);
        }
    }
    nodes
}

/// Returns the severity of a mistake in an inventory, for a command that needs the nodes. It is an error if the
/// inventory cannot be used.
pub fn severity_of_mistake(problem: &Problem, sources: &Sources) -> Severity {
    let hides_key = matches!(problem.kind, Kind::UnknownKey { .. })
        && InvisibleCharacter::at(sources, problem.span).is_some();
    let is_fatal = problem.kind.is_unreadable() || is_misspelled(&problem.kind) || hides_key;
    if is_fatal { Severity::Error } else { Severity::Warning }
}

/// Whether a key is most likely a typo for another one, whose value is then missing.
pub fn is_misspelled(kind: &Kind) -> bool {
    let Kind::UnknownKey { key, known } = kind else { return false };
    rules::near(key, known.iter().copied()).is_some()
}

/// Adds a note to `findings` that names the inventory file on which they rest, and the command that updates it. For
/// example, creating a missing secret in the swarm does not clear its finding while `nodes.yml` still lacks it.
#[expect(clippy::disallowed_methods, reason = "paths are relative to where the user is")]
pub(super) fn name_file<'a>(
    findings: impl Iterator<Item = &'a mut Finding<Stated>>,
    context: &DeployContext,
) {
    let Some(path) = context.inventory_path else { return };
    // The note is for an inventory, not for the state of a real swarm or its snapshot.
    if context.running().is_some_and(DeployedState::is_real_swarm) {
        return;
    }

    let swarm = context.swarm.map_or(SwarmSelection::DEFAULT, |it| it);
    let services = context.request.cluster.and_then(|it| it.services.as_ref());
    let lists_services = services.is_some_and(|it| !it.is_empty());
    for finding in findings {
        let here = std::env::current_dir().unwrap_or_default();
        let file = path.strip_prefix(here).unwrap_or(path).display().to_string();
        let command = SuggestedCommand::update_inventory(swarm, &file);
        let rule = rules::definition(finding.rule);
        // Things such as secrets, networks, labels and services come and go, so the file is easily out of date about
        // them. For other findings, a report for people has the note only with `-v`.
        let is_shown_by_default = rules::id::MISSING_EXTERNAL_OBJECTS.contains(&finding.rule)
            || rule.has(RuleTag::NamesInventoryItem)
            || (lists_services && competes_with_services(rule));
        finding.set_inventory_note(Some(InventoryNote::new(file, command, is_shown_by_default)));
    }
}

/// Whether a rule is about something that running services hold, such as ports, memory or addresses. `docker service rm` frees
/// that in the swarm, but not in the inventory.
fn competes_with_services(rule: &Rule) -> bool {
    rule.depends_on_capacity()
        || [rules::id::PORT_HELD_BY_ANOTHER_SERVICE, rules::id::SUBNET_TOO_SMALL].contains(&rule.id)
}

//! Detects a service that uses a setting that a node's Docker version doesn't support.
//!
//! ## Why
//!
//! Older versions of Docker silently ignore service settings that were added later, such as `start_interval` in a
//! health check.
//!
//! ## Example
//!
//! The service uses `start_interval`, which needs Docker 25, but the worker `w1` runs Docker 24.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, engine: 28.2.2}
//!   m2: {role: manager, engine: 28.2.2}
//!   m3: {role: manager, engine: 28.2.2}
//!   w1: {engine: 24.0.7}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck: {test: [CMD, nginx, -t], start_period: 30s, start_interval: 2s}
//! ```
//!
//! ## Fix
//!
//! Upgrade Docker on `w1`, or add a constraint that keeps the service on newer nodes. In this example, those are
//! the managers:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     healthcheck: {test: [CMD, nginx, -t], start_period: 30s, start_interval: 2s}
//!     deploy:
//!       placement:
//!         constraints: [node.role == manager]
//! ```
//!
//! ## Details
//!
//! The rule also reports a service with several `spread` preferences if a manager is older than Docker 28.3. Such a
//! manager can hang while it chooses a node, and use a whole CPU.
//!
//! ## Source
//!
//! Docker's `docs/api/version-history.md`; SwarmKit, `manager/scheduler/scheduler.go`. Reported in
//! moby/swarmkit#3200.

use swarm_plan_core::cluster::Node;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::Service;
use swarm_plan_core::swarm::newer;
use swarm_plan_core::value::constraint::Role;
use swarm_plan_core::value::release::Version;

use crate::behavior::constraints::has_unknown_constraint;
use crate::behavior::message_format::{backticked, backticked_sorted_list};
use crate::behavior::services::service_report_location;
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::placement::placing::nodes_matching_constraints;

pub(crate) const RULE: Rule = Rule {
    id: "engine-too-old",
    summary: "Docker on a node is too old for the service",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Placement(check),
    ..Rule::DEFAULT
};

/// The first version whose scheduler does not hang if nested preferences leave no node.
const PLACES_NESTED: Version = Version(28, 3, 0);

fn check(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    check_preferences(service, deployment, context);
    check_fields(service, deployment, context);
}

fn managers<'a>(deployment: &StackOnCluster<'a>) -> impl Iterator<Item = &'a Named<Node>> {
    deployment.cluster.nodes.iter().filter(|it| it.role.value == Role::Manager)
}

/// Reports a service with several `spread` preferences if a manager is older than Docker 28.3 (`PLACES_NESTED`). Its
/// scheduler can then hang while it chooses a node. The finding is at the second preference.
fn check_preferences(
    service: &Named<Service>,
    deployment: &StackOnCluster,
    context: &mut RuleContext,
) {
    if let Some(second) = service.deploy.iter().flat_map(|it| &it.placement.preferences).nth(1)
        && let Some((node, version)) = nodes_older_than(managers(deployment), PLACES_NESTED).first()
    {
        let place = second.as_ref().map_or(service_report_location(service), |it| it.place);
        let node = backticked(&node.name);
        let version = backticked(version);
        let message = format!(
            "manager {node} has Docker {version}, which might hang when it chooses a node for {}",
            backticked(&service.name.value)
        );
        context
            .report(place, message)
            .note(
                "Before Docker 28.3, the search never ends if a service has several preferences \
                 and no suitable node is left.",
            )
            .help(
                SuggestedAction::UpdateDocker
                    .help_with_caveats("update Docker on the managers to 28.3 or newer")
                    .or("keep only 1 `spread`"),
            );
    }
}

/// Reports each setting of a service that the Docker version of a node silently ignores. For example,
/// `healthcheck.start_interval` needs Docker 25.
///
/// `newer::used` returns the settings in the spec that only newer versions have. Each gets one finding, which names the
/// first node that is too old and lists the rest in a note.
fn check_fields(service: &Named<Service>, deployment: &StackOnCluster, context: &mut RuleContext) {
    let Some(spec) = deployment.spec(service) else { return };
    for field in newer::used(spec) {
        let mut nodes = nodes_matching_constraints(service, deployment.cluster);
        // If only some of the nodes are too old, a constraint with an unknown value may keep the tasks off them. Then
        // only the managers are checked.
        if has_unknown_constraint(service)
            && nodes_older_than(nodes.iter().copied(), field.since()).len() < nodes.len()
        {
            nodes.clear();
        }

        // Managers must support the field too, because they drop unknown fields before a node sees
        // them.
        let nodes = managers(deployment).chain(nodes);
        let older = nodes_older_than(nodes, field.since());
        let Some((node, version)) = older.first() else { continue };

        let message = format!(
            "node {} has Docker {}, which ignores {}",
            backticked(&node.name),
            backticked(version),
            backticked(field.name)
        );
        let finding = context.report(service_report_location(service), message);
        finding.help(
            SuggestedAction::UpdateDocker.help_with_caveats(format!(
                "update Docker on the node to {} or newer",
                field.docker
            )),
        );

        // A manager that can also run the service is in `older` twice, so remove the named node again.
        let others = older.iter().skip(1).map(|(other, _)| other.name.as_str());
        let others: Vec<_> = others.filter(|it| *it != node.name.as_str()).collect();
        if !others.is_empty() {
            finding.note(format!("This is also true for {}.", backticked_sorted_list(others)));
        }
    }
}

/// Returns the nodes whose Docker is older than `than`, each with its version.
fn nodes_older_than<'a>(
    nodes: impl Iterator<Item = &'a Named<Node>>,
    than: Version,
) -> Vec<(&'a Named<Node>, &'a str)> {
    let version = |it: &'a Named<Node>| Some((it, it.engine.as_ref()?.value.as_str()));
    let is_older = |(_, version): &(_, &str)| Version::read(version).is_some_and(|it| it < than);
    nodes.filter_map(version).filter(is_older).collect()
}

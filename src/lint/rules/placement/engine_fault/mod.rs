//! Detects a node whose Docker version has a known bug that affects your stack.
//!
//! ## Why
//!
//! Some Docker releases break a Swarm feature without causing any error during the deployment. For example, services on
//! different nodes might be unable to reach each other.
//!
//! ## Example
//!
//! This stack uses an encrypted network. `m3` runs Docker 29.1.3, which can't exchange encrypted traffic with the
//! version on the other nodes. The nodes' versions also have a known vulnerability.
//!
//! ```yaml nodes.yml
//! nodes:
//!   m1: {role: manager, engine: 28.5.2}
//!   m2: {role: manager, engine: 28.5.2}
//!   m3: {role: manager, engine: 29.1.3}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [inner]
//!     deploy: {mode: global}
//! networks:
//!   inner: {driver_opts: {encrypted: ""}}
//! ```
//!
//! ## Fix
//!
//! Upgrade Docker on all three nodes to 29.9.3, which fixes both bugs. Then update the versions in your inventory.
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, engine: 29.9.3}
//!   m2: {role: manager, engine: 29.9.3}
//!   m3: {role: manager, engine: 29.9.3}
//! ```
//!
//! ## Details
//!
//! swarm-plan gets the nodes' versions from your inventory or from `--live`. It knows about the following bugs. The
//! list covers Docker up to 29.10.
//!
//! - Versions 25.0.13, 25.0.14, 28.2.2 and 29.0.0 to 29.2.0 can't exchange traffic with other versions on an encrypted
//!   network.
//! - Versions 25.0.13, 25.0.14 and 29.0.0 to 29.1.4 cut open connections through the routing mesh when a task stops.
//! - Versions 29.6.0 to 29.6.2 can reject a task if the pull is unauthorized, even though the node has the image.
//! - In version 29.8, a task can't reach a routing mesh port at its own node's address. This also affects 29.9 if the
//!   node uses ufw.
//! - Versions 29.8 and newer reject the network name `container`.
//! - Before 29.5, a new network alias doesn't resolve if its service keeps a task during the update (moby/moby#52236).
//!
//! These bugs are reported as info-level findings:
//!
//! - Version 28.2.2 loses connections between nodes in some swarms.
//! - Versions 29.6.2 to 29.7.2 can forget service names after a node was briefly unreachable. Earlier releases of
//!   Docker 29 weren't tested.
//! - Versions before 25.0.19, and from 26 to 29.8.1, let a node's users forge traffic on an encrypted network.
//! - Before version 29.9.3, firewalld can remove the firewall rules of an encrypted network.
//! - Version 29.8 can send the packets of an encrypted network unencrypted.
//!
//! ## Source
//!
//! In the order of the list: moby/moby#51798 and commit 51664a25d7; commit 9ec65542a0; commits a7cf7eac0a and
//! 898a7d799e; moby/moby#50129 and moby/moby#50169; moby/moby#53141; moby/moby#53713 and
//! moby/moby#54006; moby/moby#51973;
//! CVE-2026-92542, CVE-2026-115538 and moby/moby#53420. The last three entries are from release notes and CVE records;
//! these Engines were not run.

mod added_alias;
mod table;

use std::collections::BTreeMap;

use swarm_plan_core::cluster::Node;
use swarm_plan_core::image::facts::Access;
use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::model::{Port, Text, is_true, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_core::value::release::Version;

use crate::behavior::calls::{AddressRole, ServiceCall};
use crate::behavior::message_format::backticked_short_list;
use crate::behavior::services::{
    attached_network_keys, known_replica_count, network, published_port_location,
    resolved_image_text, service_report_location, start_first_setting,
};
use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Check, FailureScope, Group, Rule, RuleContext, RuleImpact, StackOnCluster,
};
use crate::rules::placement::engine_fault::table::{
    AffectedFeature, EngineFault, EngineRemedy, FAULTS,
};
use crate::rules::placement::placing::{nodes_matching_constraints, ready_nodes};
use crate::rules::shared::engines::{describe_node_engine, nodes_with_engine_version};
use crate::rules::shared::inventory_facts::managers;

pub(crate) const RULE: Rule = Rule {
    id: "engine-fault",
    summary: "Docker on a node has a known bug that affects the stack",
    group: Group::Placement,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Several(&[Check::Cluster(check), Check::Change(added_alias::check)]),
    can_be_info: true,
    ..Rule::DEFAULT
};

type Nodes<'a> = Vec<&'a Named<Node>>;

/// Reports each known bug of the nodes' Docker versions once, at the first place where the stack uses the affected
/// feature on a node with such a version.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    let ready: Nodes = ready_nodes(deployment.cluster).collect();
    for fault in FAULTS {
        let is_faulty = |version: Version| fault.versions.iter().any(|it| it.contains(&version));
        if nodes_with_engine_version(&ready, is_faulty).is_empty() {
            continue;
        }

        for (place, nodes) in feature_uses(fault.feature, deployment, &ready, context) {
            let faulty = nodes_with_engine_version(&nodes, is_faulty);
            let unaffected = nodes_with_engine_version(&nodes, |it| !is_faulty(it));
            // This kind of bug only occurs between an affected node and an unaffected one, so the message names
            // both.
            let peer_clause = match (fault.feature, unaffected.first()) {
                (AffectedFeature::MixedEncryption, None) => continue,
                (AffectedFeature::MixedEncryption, Some(other)) => {
                    format!(" with {}", describe_node_engine(other))
                }
                _ => String::new(),
            };
            if !faulty.is_empty() {
                report(fault, place, &faulty, &peer_clause, context);
                break;
            }
        }
    }
}

/// Reports a known bug of Docker at the `place` where the stack uses the affected feature.
///
/// `nodes` have the bug, and must not be empty. `peer` ends the message with an unaffected node if the bug only occurs
/// between different versions, and is empty otherwise.
fn report(
    fault: &EngineFault,
    place: ValueLocation,
    nodes: &Nodes,
    peer: &str,
    context: &mut RuleContext,
) {
    // Only a rejected network name fails the deploy itself. The other bugs show later.
    let is_refusal = matches!(fault.feature, AffectedFeature::NetworkName(_));
    let finding = context
        .draft()
        .downgrade_to(fault.severity)
        .with_failure_scope(if is_refusal { FailureScope::Deploy } else { FailureScope::Nothing })
        .report(place, format!("{} {}{peer}", describe_node_engine(nodes[0]), fault.effect));
    if nodes.len() > 1 {
        let others = backticked_short_list(nodes[1..].iter().map(|it| it.name.value.as_str()));
        finding.note(format!("This is also true for {others}."));
    }

    let help = match fault.remedy {
        EngineRemedy::UpdateDocker(help) => SuggestedAction::UpdateDocker.help_with_caveats(help),
        EngineRemedy::UpdateDockerOr(update, other) => {
            SuggestedAction::UpdateDocker.help_with_caveats(update).or(other)
        }
        EngineRemedy::EditStack(help) => help.into(),
    };
    finding.note(format!("Source: {}.", fault.source)).help(help);
}

/// Returns each place where the stack uses a `feature` that is broken in some versions of Docker, such as encrypted
/// overlay networks.
///
/// Each place comes with the nodes that take part, whose versions the caller compares with the affected ones. `ready`
/// has all nodes that accept tasks.
fn feature_uses<'a>(
    feature: AffectedFeature,
    deployment: &StackOnCluster<'a>,
    ready: &Nodes<'a>,
    context: &RuleContext,
) -> Vec<(ValueLocation, Nodes<'a>)> {
    let StackOnCluster { stack, cluster, .. } = deployment;
    // Skip the services that have no tasks, or whose nodes depend on an unknown value.
    let services = stack
        .services
        .iter()
        .filter(|it| has_known_placement(it, stack) && known_replica_count(it) != Some(0));

    match feature {
        // Every node takes part in the mesh, and the bug needs more than one.
        AffectedFeature::RoutingMesh => match first_balanced_port(services, stack) {
            Some(port) if ready.len() > 1 => vec![(published_port_location(port), ready.clone())],
            _ => Vec::new(),
        },
        AffectedFeature::ImageWithoutLogin => services
            .filter(|it| lacks_login(it, stack))
            .map(|it| (service_report_location(it), nodes_matching_constraints(it, cluster)))
            .collect(),
        // This bug concerns creating a network with that name, which the managers do.
        AffectedFeature::NetworkName(name) => {
            let is_new = deployment.all.networks.contains_key(name)
                && !cluster.networks.iter().flatten().any(|it| it.name.value == name);
            let names = stack.networks.iter().filter_map(|it| it.value.name.as_ref());
            names
                .filter(|it| is_new && it.value == name)
                .map(|it| (it.place, managers(cluster)))
                .collect()
        }
        AffectedFeature::CallThroughOwnNode => {
            let calls =
                services.flat_map(|it| context.calls_of(it).iter().map(move |call| (it, call)));
            calls.filter_map(|(caller, call)| through_own_node(caller, call, deployment)).collect()
        }
        // These bugs concern traffic between nodes, so the network has to span at least two.
        AffectedFeature::Encryption
        | AffectedFeature::MixedEncryption
        | AffectedFeature::Overlay => members_by_network(services)
            .iter()
            .filter_map(|(key, members)| on_network(feature, key, members, deployment, ready))
            .filter(|(_, nodes)| nodes.len() > 1)
            .collect(),
    }
}

fn is_unknown(value: &Text, stack: &Stack) -> bool {
    value.place.is_unset() || stack.is_unknown(value.span())
}

/// Returns the first port of the routing mesh that can lead to several tasks at a time.
fn first_balanced_port<'a>(
    services: impl Iterator<Item = &'a Named<Service>>,
    stack: &Stack,
) -> Option<&'a Port> {
    services
        .filter(|it| known_replica_count(it) != Some(1) || start_first_setting(it).is_some())
        .flat_map(|it| &it.ports)
        .find(|port| {
            port.mode.as_ref().is_none_or(|mode| !is_unknown(mode, stack) && mode.value != "host")
        })
}

/// Whether the nodes cannot pull the image, because it is local, or private without a login.
fn lacks_login(service: &Named<Service>, stack: &Stack) -> bool {
    let Some(name) = resolved_image_text(service).filter(|it| !is_unknown(it, stack)) else {
        return false;
    };
    let access = stack.images.facts(service).map(|it| it.access);
    let is_local = stack.images.is_built(service) && !name.value.contains('/');
    let is_private = matches!(access, Some(Access::Private | Access::Denied));
    is_local || (is_private && stack.images.deploy.with_registry_auth == Some(false))
}

/// Groups services by the keys of their networks.
fn members_by_network<'a>(
    services: impl Iterator<Item = &'a Named<Service>>,
) -> BTreeMap<&'a str, Vec<&'a Named<Service>>> {
    let mut members: BTreeMap<&str, Vec<&Named<Service>>> = BTreeMap::new();
    for service in services {
        for key in attached_network_keys(service) {
            members.entry(key).or_default().push(service);
        }
    }
    members
}

/// Returns the place of a call to a port of the routing mesh, and the caller's own nodes that it names.
///
/// An example is `http://host.docker.internal:8080`, if the stack publishes 8080. The list is empty if the host is
/// none of the nodes that can run the caller.
fn through_own_node<'a>(
    caller: &Named<Service>,
    call: &ServiceCall,
    deployment: &StackOnCluster<'a>,
) -> Option<(ValueLocation, Nodes<'a>)> {
    let port = u32::from(match call.scheme.as_str() {
        "http" => call.port.unwrap_or(80),
        "https" => call.port.unwrap_or(443),
        _ => call.port?,
    });
    let mut ports = deployment.stack.services.iter().flat_map(|it| &it.ports);
    let is_in_mesh = ports.any(|entry| {
        entry.published.as_ref().is_some_and(|published| published.value == port)
            && text(entry.mode.as_ref()) != "host"
    });
    // A call with a target names a service, not a node.
    if !is_in_mesh || call.role != AddressRole::Connect || call.target().is_some() {
        return None;
    }

    let mut nodes = nodes_matching_constraints(caller, deployment.cluster);
    nodes.retain(|node| {
        [node.address.as_str(), node.hostname.as_str(), "host.docker.internal"]
            .contains(&call.host.as_str())
    });
    Some((call.place, nodes))
}

/// Whether all constraints of the service are known.
fn has_known_placement(service: &Service, stack: &Stack) -> bool {
    let mut constraints = service.deploy.iter().flat_map(|it| &it.placement.constraints);
    !constraints.any(|it| is_unknown(it, stack))
}

/// Returns where to report a Docker bug in `feature` for the network `key`, and the nodes that the network can
/// span.
///
/// `members` are the services on it, of which there is at least one. Returns `None` unless it is known to be an
/// overlay network whose traffic uses the feature.
fn on_network<'a>(
    feature: AffectedFeature,
    key: &str,
    members: &[&Named<Service>],
    deployment: &StackOnCluster<'a>,
    ready: &Nodes<'a>,
) -> Option<(ValueLocation, Nodes<'a>)> {
    let StackOnCluster { stack, cluster, .. } = deployment;
    let declared = network(stack, key);
    let name_and_driver = declared.iter().flat_map(|it| [&it.value.name, &it.driver]).flatten();
    // `host` is no overlay network. With an unknown variable in its name or driver, the network might not be one
    // either.
    if key == "host" || name_and_driver.into_iter().any(|it| stack.is_unknown(it.span())) {
        return None;
    }

    let name = declared
        .map_or(Namespace(deployment.name).qualify(key), |it| it.real_name(deployment.name));
    // A deploy does not change an existing network, so the inventory's settings win over those in the file. A network
    // that is in neither the inventory nor the specs has unknown settings.
    let existing = cluster.networks.iter().flatten().find(|it| it.name.value == name);
    let (driver, is_encrypted) = if let Some(existing) = existing {
        (existing.driver.value.as_str(), existing.encrypted)
    } else {
        let spec = deployment.all.networks.get(&name)?;
        (text(declared.and_then(|it| it.driver.as_ref())), spec.is_encrypted())
    };

    let is_external = declared.is_some_and(|it| is_true(&it.external));
    // A bug needs traffic on the network. For the encryption bugs, two tasks are enough, and an external network may
    // have tasks of other stacks. The last arm is `Overlay`, which needs two services.
    let is_used = match feature {
        AffectedFeature::Encryption | AffectedFeature::MixedEncryption => {
            let may_have_several_tasks =
                is_external || members.len() > 1 || known_replica_count(members[0]) != Some(1);
            is_encrypted && may_have_several_tasks
        }
        _ => members.len() > 1,
    };
    // A network of a stack without a `driver` is an overlay network.
    if !is_used || !matches!(driver, "" | "overlay") {
        return None;
    }

    // The network spans the nodes that can run its members. An external one may span all ready nodes, because other
    // stacks can use it. The map removes duplicates, and the loop stops once it has every ready node.
    let mut nodes = BTreeMap::new();
    for member in members {
        let member_nodes =
            if is_external { ready.clone() } else { nodes_matching_constraints(member, cluster) };
        nodes.extend(member_nodes.into_iter().map(|it| (it.name.value.as_str(), it)));
        if nodes.len() == ready.len() {
            break;
        }
    }

    let place = declared.map_or(service_report_location(members[0]), |it| it.name.place);
    Some((place, nodes.into_values().collect()))
}

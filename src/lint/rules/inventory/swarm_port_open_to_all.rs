//! Detects a firewall that opens Swarm's internal ports or the Docker API to everyone.
//!
//! ## Why
//!
//! These ports shouldn't be reachable from outside the swarm:
//!
//! - 4789/udp, the data path port, has no authentication. Anyone who can reach it can send packets into your
//!   overlay networks.
//! - 2377/tcp, 7946/tcp and 7946/udp are only needed for communication between nodes.
//! - 2375/tcp serves the Docker API, which gives anyone who can reach it root access to the node.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1:
//!     role: manager
//!     firewall:
//!       allow:
//!         - {from: any, ports: [443/tcp, 4789/udp]}
//! ```
//!
//! ## Fix
//!
//! Restrict 4789/udp to the swarm's nodes in your firewall, then record the change in your inventory:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1:
//!     role: manager
//!     firewall:
//!       allow:
//!         - {from: any, ports: [443/tcp]}
//!         - {from: cluster, ports: [4789/udp]}
//! ```
//!
//! ## Details
//!
//! If a firewall rule has no `from`, swarm-plan can't tell who is allowed to connect. In that case, the finding for
//! a port that Swarm needs is info-level.
//!
//! ## Source
//!
//! [Open protocols and ports between the
//! hosts](https://docs.docker.com/engine/swarm/swarm-tutorial/).

use swarm_plan_core::cluster::firewall::{Allow, FirewallAction, Peer, Ports, Transport};
use swarm_plan_core::cluster::{Cluster, Node};
use swarm_plan_core::value::constraint::Role;

use crate::rules::framework::assumption::Assumption;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, StackOnCluster};
use crate::rules::framework::shared_cause::SharedCause;
use crate::rules::shared::inventory_facts::data_path_port;

pub const RULE: Rule = Rule {
    id: "swarm-port-open-to-all",
    summary: "port of the swarm is open to everyone",
    group: Group::Inventory,
    severity: Severity::Error,
    impact: RuleImpact::Exposes,
    check: Check::Cluster(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports the firewalls in the inventory that let anyone reach Swarm's internal ports or the Docker API.
fn check(deployment: &StackOnCluster, context: &mut RuleContext) {
    for node in &deployment.cluster.nodes {
        let Some(firewall) = &node.firewall else { continue };
        if firewall.default.value == FirewallAction::Allow {
            let message = "the firewall allows everything, including the Swarm ports";
            context.draft().assuming(Assumption::Likely).report(&firewall.default, message).help(
                Help::from("use `default: deny` and list the allowed ports")
                    .or("remove `firewall`"),
            );
            continue;
        }

        let ports = internal_ports(node, deployment.cluster);
        for rule in firewall.allow.iter().filter(|it| is_anyone(&it.from.value)) {
            check_public_rule(rule, &ports, context);
        }
    }
}

/// Reports the `internal_ports`, such as 2377/tcp, that a firewall `rule` of the inventory opens to everyone. The
/// caller passes only rules that let anyone in, which includes those without `from` (`lacks_source`).
///
/// An explicit `from` makes this an error. A rule without one might be meant for a private network. Its finding is a
/// warning if it includes the Docker API, and otherwise info.
fn check_public_rule(rule: &Allow, internal_ports: &[Ports], context: &mut RuleContext) {
    let lacks_source = lacks_source(rule);
    for ports in &rule.ports {
        let open = internal_ports.iter().filter(|it| ports.value.covers(it));
        let open: Vec<_> = open.map(Ports::to_string).collect();
        if open.is_empty() {
            continue;
        }

        let are = if open.len() == 1 { "is" } else { "are" };
        let list = open.join(", ");
        let message = if lacks_source {
            format!("the inventory does not say who can reach {list}")
        } else {
            format!("{list} {are} open to everyone")
        };

        // The nodes need Swarm's ports among themselves, so a rule for those without `from` may well be private
        // (`Possible`, info). No node needs the Docker API of another (`Likely`, a warning).
        let has_docker_api = ports.value.covers(&Ports::Of(Transport::Tcp, 2375..=2375));
        let doubt = if has_docker_api { Assumption::Likely } else { Assumption::Possible };
        let mut draft = context.draft().assuming_if(lacks_source, doubt);
        if lacks_source && !has_docker_api {
            // An inventory that uses `open_ports` can have this for each Swarm port of each node. All these findings
            // get the same empty key, which combines them into one.
            draft = draft.caused_by(SharedCause {
                key: String::new(),
                affected: list,
                message: |_| "the inventory does not say who can reach the Swarm ports".to_owned(),
            });
        }
        draft
            .report(ports, message)
            .help("allow only the nodes, with `{from: cluster, ports: [PORT]}`");
    }
}

/// Returns the first internal port, such as 2377/tcp, that a firewall rule of some node explicitly opens to everyone.
pub fn first_open_port(cluster: &Cluster) -> Option<Ports> {
    for node in &cluster.nodes {
        let Some(firewall) = &node.firewall else { continue };
        // A rule without `from` may be meant for a private network, so it doesn't count.
        let public =
            firewall.allow.iter().filter(|it| is_anyone(&it.from.value) && !lacks_source(it));
        let open: Vec<_> = public.flat_map(|it| &it.ports).collect();

        for port in internal_ports(node, cluster) {
            if open.iter().any(|it| it.covers(&port)) {
                return Some(port);
            }
        }
    }
    None
}

/// Whether a rule has no `from`, and so may be that of a private network.
fn lacks_source(rule: &Allow) -> bool {
    rule.from.span().range().is_empty()
}

fn is_anyone(peer: &Peer) -> bool {
    matches!(peer, Peer::Any) || matches!(peer, Peer::Network(source) if source.is_everywhere())
}

/// Returns the ports that must not be public: those for traffic between nodes, and Docker's
/// unencrypted API.
fn internal_ports(node: &Node, cluster: &Cluster) -> Vec<Ports> {
    let port = |transport, it: u16| Ports::Of(transport, it..=it);
    let mut ports = vec![
        port(Transport::Tcp, 2375),
        port(Transport::Tcp, 7946),
        port(Transport::Udp, 7946),
        port(Transport::Udp, data_path_port(cluster)),
    ];
    if node.role.value == Role::Manager {
        ports.insert(1, port(Transport::Tcp, 2377));
    }
    ports
}

//! Decides who may use each published port: the networks of `--clients`, or else those that the inventory allows.

use std::collections::BTreeSet;

use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::cluster::firewall::{Allow, Firewall, FirewallAction, Peer, Ports};
use swarm_plan_core::ports::{Matrix, Row};
use swarm_plan_core::value::constraint::Address;

use crate::review::port_peers::Clients;

/// The clients of the published ports.
pub(crate) struct ClientAccess<'a> {
    /// The value of `--clients`, which applies to every published port unless it is empty.
    pub(crate) given: &'a Clients,
    /// The ports that the inventory opens only to some sources. These are empty if they are nodes without an address.
    pub(crate) limits: Vec<(Ports, Clients)>,
}

impl<'a> ClientAccess<'a> {
    /// Reads the limits of the published ports from the inventory. Splits a row if its ports have different limits.
    pub(crate) fn read(matrix: &mut Matrix, given: &'a Clients) -> Self {
        let mut limits = Vec::new();
        for row in std::mem::take(&mut matrix.rows) {
            if row.purpose.is_inner() {
                matrix.rows.push(row);
                continue;
            }
            for (ports, limit) in limited_parts(&row, matrix.cluster) {
                limits.extend(limit.map(|it| (ports.clone(), it)));
                matrix.rows.push(Row { ports, ..row.clone() });
            }
        }
        Self { given, limits }
    }

    /// Returns the networks of the inventory that may use the ports of a row, unless `--clients` overrides them.
    pub(crate) fn own_limit(&self, row: &Row) -> Option<&Clients> {
        if !self.given.is_everybody() {
            return None;
        }
        self.limits.iter().find(|(ports, _)| *ports == row.ports).map(|(_, clients)| clients)
    }

    /// Returns the networks that may use the ports of a row, or `None` if everyone may.
    pub(crate) fn limit(&self, row: &Row) -> Option<&Clients> {
        self.own_limit(row).or((!self.given.is_everybody()).then_some(self.given))
    }
}

/// Splits the published ports of a `row`, such as `8000-8010`, into ranges that the firewalls in the inventory open to
/// the same clients. Returns each range with those clients, which are its *limit*, or with `None` if it has no limit.
fn limited_parts(row: &Row, cluster: &Cluster) -> Vec<(Ports, Option<Clients>)> {
    // Only ports with numbers can be split.
    let Ports::Of(transport, range) = &row.ports else { return vec![(row.ports.clone(), None)] };
    // `row.to` has the indexes of the nodes on which the ports must be open.
    let firewalls: Vec<&Firewall> =
        row.to.iter().filter_map(|it| cluster.nodes[*it as usize].firewall.as_ref()).collect();

    // A limit can only change at the first port of a rule, or after its last.
    let mut starts = BTreeSet::from([*range.start()]);
    for ports in firewalls.iter().flat_map(|it| &it.allow).flat_map(|it| &it.ports) {
        if let Ports::Of(_, listed) = &ports.value {
            let edges = [Some(*listed.start()), listed.end().checked_add(1)];
            starts.extend(edges.into_iter().flatten().filter(|it| range.contains(it)));
        }
    }

    let mut parts: Vec<(u16, Option<Clients>)> = starts
        .into_iter()
        .map(|it| (it, limit(&Ports::Of(*transport, it..=it), &firewalls, cluster)))
        .collect();
    parts.dedup_by(|(_, later_limit), (_, earlier_limit)| later_limit == earlier_limit);

    // Each part ends just before the next one starts.
    let ends: Vec<u16> =
        parts.iter().skip(1).map(|(start, _)| start - 1).chain([*range.end()]).collect();
    let parts = parts.into_iter().zip(ends);
    parts.map(|((start, limit), end)| (Ports::Of(*transport, start..=end), limit)).collect()
}

/// Returns the clients to which the `firewalls` in the inventory restrict a published `port`, or `None` if they give it
/// no such limit.
fn limit(port: &Ports, firewalls: &[&Firewall], cluster: &Cluster) -> Option<Clients> {
    let opens = |rule: &&Allow| rule.ports.iter().any(|it| it.covers(port));
    let rules: Vec<&Allow> = firewalls.iter().flat_map(|it| &it.allow).filter(opens).collect();
    // A firewall that allows traffic by default restricts nobody.
    if firewalls.iter().any(|it| it.default.value == FirewallAction::Allow) {
        return None;
    }

    // A port that is still closed to clients gets no limit, since the generated rules are meant to open it. A rule such
    // as `{from: cluster, ports: [all]}` says nothing about clients, so a rule must name a network or list the port.
    let is_for_port = |rule: &&Allow| {
        matches!(rule.from.value, Peer::Network(_))
            || rule.ports.iter().any(|it| it.value != Ports::All && it.covers(port))
    };
    if !rules.iter().any(is_for_port) {
        return None;
    }

    // Returns the address of the node with this name, or those of all nodes for `None`.
    let address = |name: Option<&str>| {
        let nodes = cluster.nodes.iter().filter(|it| name.is_none_or(|name| it.name.value == name));
        nodes.filter_map(|it| Address::read(&it.address.value)).collect::<Vec<_>>()
    };
    let mut clients = Clients::default();
    let mut seen: Vec<&Peer> = Vec::new();
    for peer in rules.iter().map(|it| &it.from.value) {
        if seen.contains(&peer) {
            continue;
        }
        seen.push(peer);
        match peer {
            Peer::Any => return None,
            Peer::Network(source) if source.is_everywhere() => return None,
            Peer::Network(network) => clients.add(network),
            Peer::Cluster => address(None).iter().for_each(|it| clients.add(it)),
            Peer::Node(name) => address(Some(name)).iter().for_each(|it| clients.add(it)),
        }
    }
    Some(clients)
}

//! A firewalld script that puts the nodes in an IP set and allows that set in the default zone.

use std::io::{self, Write};

use swarm_plan_core::ports::{Matrix, Row};

use crate::output::ports::{script, words};
use crate::review::port_peers::Peers;

/// The IP set with the addresses of the nodes for one version of IP.
struct IpSet {
    name: &'static str,
    /// The name of the version in a rich rule.
    rule_family: &'static str,
    /// The name of the version in the options of a set.
    family: &'static str,
    addresses: Vec<String>,
}

/// Returns firewalld's IP sets for the addresses of the nodes (`peers`): one for IPv4 and one for IPv6, because a set
/// can't mix them. A set that would be empty is left out.
fn ip_sets(peers: &Peers) -> Vec<IpSet> {
    let sets = [
        IpSet {
            name: "swarm-nodes",
            rule_family: "ipv4",
            family: "inet",
            addresses: addresses(peers.v4.iter()),
        },
        IpSet {
            name: "swarm-nodes6",
            rule_family: "ipv6",
            family: "inet6",
            addresses: addresses(peers.v6.iter()),
        },
    ];
    sets.into_iter().filter(|it| !it.addresses.is_empty()).collect()
}

/// Writes a shell script that makes firewalld open the swarm's own ports to the other nodes, the `peers`.
///
/// Their addresses go into IP sets, which the script deletes and creates again, so that a second run drops the nodes
/// that have left. Published ports get no rules, because Docker opens them itself.
pub(super) fn write(matrix: &Matrix, peers: &Peers, out: &mut dyn Write) -> io::Result<()> {
    script::head(
        out,
        "firewalld",
        "It replaces the list of nodes, and adds rules to the default zone. If something else opens\n\
         # these ports to everyone, such as the service docker-swarm, remove it yourself.",
    )?;
    script::published(matrix, "firewalld", out)?;

    let sets = ip_sets(peers);
    for IpSet { name, family, addresses, .. } in &sets {
        writeln!(
            out,
            "\nfirewall-cmd --permanent --delete-ipset={name} 2>/dev/null || true\n\
             firewall-cmd --permanent --new-ipset={name} --type=hash:ip --option=family={family}"
        )?;
        let entries = addresses.iter().map(|it| format!("--add-entry={it}"));
        call(out, "", &format!("firewall-cmd --permanent --ipset={name}"), entries)?;
    }

    writeln!(out)?;
    // Managers need more ports than workers, so the rules depend on the role of the node.
    script::each_role(matrix, out, &|rows, indent, out| {
        let rules =
            sets.iter().flat_map(|set| rows.iter().map(|row| rule(row, set.rule_family, set.name)));
        call(out, indent, "firewall-cmd --permanent", rules)
    })?;
    writeln!(out, "firewall-cmd --reload")
}

fn rule(row: &Row, family: &str, set: &str) -> String {
    let what = match words::transport(&row.ports) {
        Some(transport) => {
            let ports = words::numbers(&row.ports, "-");
            format!("port port=\"{ports}\" protocol=\"{transport}\"")
        }
        None => "protocol value=\"esp\"".to_owned(),
    };
    format!("--add-rich-rule='rule family=\"{family}\" source ipset=\"{set}\" {what} accept'")
}

/// Writes one command with many options, because each run of `firewall-cmd` takes about a second.
fn call(
    out: &mut dyn Write,
    indent: &str,
    command: &str,
    options: impl Iterator<Item = String>,
) -> io::Result<()> {
    write!(out, "{indent}{command}")?;
    for option in options {
        write!(out, " \\\n{indent}\t{option}")?;
    }
    writeln!(out)
}

fn addresses<T: ToString>(them: impl Iterator<Item = T>) -> Vec<String> {
    them.map(|it| it.to_string()).collect()
}

//! Reads the `firewall` of a node.

use crate::cluster::Firewall;
use crate::cluster::firewall::{Allow, FirewallAction, Peer, Ports, Transport};
use crate::cluster::inventory::keys::{ALLOW, FIREWALL};
use crate::cluster::inventory::reader::{InventoryReader, plain};
use crate::source::Spanned;
use crate::yaml::{Node, Value};

/// Reads a node's `firewall` in an inventory. It is a mapping such as `{default: deny, allow: [22]}`, or only the list
/// of what is allowed, such as `[22, 80/tcp]`.
pub(super) fn read(reader: &mut InventoryReader, node: &Node) -> Firewall {
    let (default, rules) = if let Some(rules) = node.as_list() {
        (None, rules)
    } else {
        let record = reader.record("firewall", node, &FIREWALL);
        let default = reader.word(record, "default", &["deny", "allow"], |word| match word {
            "deny" => Some(FirewallAction::Deny),
            "allow" => Some(FirewallAction::Allow),
            _ => None,
        });
        (default, reader.items("allow", record.get("allow")))
    };

    let allow = rules.iter().map(|it| allow(reader, it)).collect();
    Firewall { default: default.unwrap_or_default(), allow }
}

/// Reads one rule of a node's `firewall`. It is a mapping such as `{from: 10.0.0.0/8, ports: [22]}`, or only a port
/// such as `80/tcp`, which is open to everyone.
fn allow(reader: &mut InventoryReader, node: &Node) -> Allow {
    let (from, items) = if matches!(node.value, Value::Int(_) | Value::Text(_)) {
        (None, std::slice::from_ref(node))
    } else {
        let record = reader.record("allow", node, &ALLOW);
        let from = reader.text(record, "from").map(|field| field.map(|peer| Peer::read(&peer)));
        (from, reader.items("ports", record.get("ports")))
    };

    let mut all = Vec::new();
    for item in items {
        all.extend(ports(reader, item).into_iter().map(|it| Spanned::new(it, item.place)));
    }
    Allow { from: from.unwrap_or_default(), ports: all }
}

/// Reads an item such as `80/tcp` or `7946/tcp+udp`. As in ufw, a port without a protocol is for both.
fn ports(reader: &mut InventoryReader, node: &Node) -> Vec<Ports> {
    let text = plain(&node.value);
    let lower = text.to_ascii_lowercase();
    let written = lower.trim_suffix("/tcp+udp");
    match Ports::read(written) {
        Some(Ports::Of(_, range)) if !written.contains('/') => {
            vec![Ports::Of(Transport::Tcp, range.clone()), Ports::Of(Transport::Udp, range)]
        }
        Some(ports) => vec![ports],
        None => {
            reader.bad("ports", text, node.span());
            Vec::new()
        }
    }
}

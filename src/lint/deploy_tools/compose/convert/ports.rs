//! Translates `ports`. A port that Compose publishes on one address is never opened to all.

use std::collections::BTreeSet;

use swarm_plan_core::yaml::{Node, Value};

use crate::deploy_tools::compose::convert::converter::{ComposeConverter, ConversionTopic};
use crate::deploy_tools::compose::convert::{InvalidProject, nodes};
use crate::deploy_tools::compose::template;
use crate::deploy_tools::compose::variables::fields;
use crate::deploy_tools::tree;

const PRIVATE: ConversionTopic = (
    "Swarm cannot publish a port on a single IP address, so the port is left out",
    "reach it through a network of the stack or a proxy, or publish it behind a firewall",
);

const ADDRESS_VARIABLE: ConversionTopic = (
    "Swarm publishes this port on all addresses, whatever its variable says",
    "keep it if it is meant to be public, or remove it",
);

const RANGE: ConversionTopic = (
    "Compose takes one port of a range and Swarm takes all, so only the first is published",
    "keep it, or choose another",
);

const MESH: ConversionTopic = (
    "published ports go through the routing mesh, which hides the client's IP address",
    "use `mode: host` if a service needs it",
);

/// The present values of a port.
struct Port {
    address: String,
    published: String,
    target: String,
    protocol: String,
}

impl ComposeConverter<'_, '_> {
    /// Translates the ports of a service. Leaves out repeated ones, and those that are bound to one address.
    ///
    /// Swarm ignores the address in `127.0.0.1:5432:5432`, so keeping that port would open it on all addresses.
    pub(super) fn ports(&mut self, service: &mut Node) -> Result<(), InvalidProject> {
        let Some(list) = service.get("ports").and_then(Node::as_list) else { return Ok(()) };
        let is_on_host = self.value(service.get("network_mode")) == "host";

        let mut kept = Vec::new();
        let mut seen = BTreeSet::new();
        for item in list {
            let port = self.read_port(item);
            let span = item.span();
            let shown = shown(item);
            if !port.target.starts_with(|it: char| it.is_ascii_digit()) {
                return Err(InvalidProject::at(span, "this port has no target port"));
            }
            let is_on_all_addresses =
                matches!(port.address.as_str(), "" | "0.0.0.0" | "::" | "[::]");
            if !is_on_all_addresses {
                self.note_decision_needed("ports", span, &shown, PRIVATE);
                continue;
            }

            // Without their addresses, `0.0.0.0:80:80` and `[::]:80:80` are the same port.
            let key = (port.published.clone(), port.target.clone(), port.protocol.clone());
            if !seen.insert(key) {
                self.note_translation("ports", span, "one port serves IPv4 and IPv6");
                continue;
            }

            let mut item = item.clone();
            // The address is removed. If it came from a variable, another value could have kept the port private.
            if take_address(&mut item).is_some_and(|it| !template::names_in(&it).is_empty()) {
                self.note_decision_needed("ports", span, &shown, ADDRESS_VARIABLE);
            }
            self.published_port(&mut item, &port, &shown);

            if is_on_host {
                // The routing mesh cannot reach the network of the host, where Compose needs no ports.
                self.note_translation(
                    "ports",
                    span,
                    "a port on the network of the host bypasses the mesh",
                );
                // `mode: host` needs the long syntax, which has no ranges. A range is left out, since the container
                // listens on the host's network anyway.
                let is_range = port.target.contains('-');
                if is_range {
                    continue;
                }
                self.lengthen(&mut item, &port);
                nodes::set(&mut item, &["mode"], nodes::text("host", span));
            }
            kept.push(item);
        }

        // One remark about the routing mesh is enough for the service.
        if let Some(port) = kept.iter().find(|it| self.value(it.get("mode")) != "host") {
            self.remark("ports", port.span(), MESH);
        }
        nodes::set_items(service, "ports", kept);
        Ok(())
    }

    /// Reduces a range for one target to its first port, and removes an empty `published`.
    fn published_port(&mut self, item: &mut Node, port: &Port, shown: &str) {
        let span = item.span();
        if !port.target.contains('-')
            && let Some((first, _)) = port.published.split_once('-')
        {
            self.note_decision_needed("ports", span, shown, RANGE);
            self.lengthen(item, port);
            nodes::set(item, &["published"], nodes::text(first, span));
        } else if port.published.is_empty() {
            tree::remove(item, "published");
        }
    }

    fn read_port(&self, item: &Node) -> Port {
        let [address, published, target, protocol] = if item.as_map().is_some() {
            ["host_ip", "published", "target", "protocol"].map(|key| self.value(item.get(key)))
        } else {
            let value = self.value(Some(item));
            let (numbers, protocol) = value.split_once('/').unwrap_or((&value, ""));
            let mut parts = numbers.rsplitn(3, ':');
            let [target, published, address] = [(); 3].map(|()| parts.next().unwrap_or_default());
            [address, published, target, protocol].map(str::to_owned)
        };
        let protocol = if protocol.is_empty() { "tcp".to_owned() } else { protocol };
        Port { address, published, target, protocol }
    }

    /// Rewrites an `item` such as `"80:80"` in the long syntax, with the values in `port`. One that has that syntax
    /// already stays as it is.
    fn lengthen(&mut self, item: &mut Node, port: &Port) {
        if item.as_map().is_some() {
            return;
        }

        // `port` has the present values of the item's variables, so tell the user that they are written out.
        self.fixed("ports", item);
        item.value = Value::Null;
        for (key, value) in
            [("target", &port.target), ("published", &port.published), ("protocol", &port.protocol)]
        {
            if !value.is_empty() {
                let node = nodes::text(value, item.span());
                nodes::set(item, &[key], node);
            }
        }
    }
}

/// Returns the address of a port as it is written, and removes it from the long form.
fn take_address(item: &mut Node) -> Option<String> {
    match item.as_text().map(fields) {
        Some(parts) => (parts.len() > 2).then(|| parts[0].to_owned()),
        None => tree::scalar_text(&tree::remove(item, "host_ip")?.node),
    }
}

/// Returns a port as it is written, in the short form.
fn shown(item: &Node) -> String {
    tree::scalar_text(item).unwrap_or_else(|| {
        let parts = ["host_ip", "published", "target"].iter();
        parts.filter_map(|it| tree::scalar_text(item.get(it)?)).collect::<Vec<_>>().join(":")
    })
}

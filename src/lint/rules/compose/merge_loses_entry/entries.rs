//! Ports, mounts, aliases and log options that are missing after a merge.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::model::{Port, text};
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::yaml::Node;

use crate::behavior::message_format::backticked;
use crate::rules::compose::merge_loses_entry::files::{both, entries, items, pairs};
use crate::rules::framework::rule::RuleContext;

pub(super) fn check(stack: &Stack, context: &mut RuleContext) {
    for (base, over) in pairs(stack) {
        for (name, earlier, later) in both(base, over) {
            let Some(service) = stack.service(name) else { continue };
            ports(service, earlier, later, context);
            mounts(service, earlier, later, context);
            aliases(service, earlier, later, context);
            options(service, later, context);
        }
    }
}

/// Reports a port that is lost when Docker merges the `earlier` and `later` definitions of a service into `service`.
/// The merge keeps one port for each published number, so `53:53/udp` replaces `53:53/tcp`.
fn ports(service: &Service, earlier: &Node, later: &Node, context: &mut RuleContext) {
    let kept: FxHashSet<Span> = service.ports.iter().map(|it| it.place.span).collect();
    let before = items(earlier, "ports");
    let after = items(later, "ports");

    for lost in before.iter().chain(&after).filter(|it| !kept.contains(it)) {
        let written = context.text(*lost);
        // Only the short syntax without variables shows the protocol in this text.
        if written.contains(['\n', '{', '$']) {
            continue;
        }

        let port = written.trim_matches(['"', '\'']);
        if let Some(instead) = replacing_port(service, port) {
            context
                .report(*lost, format!("Docker will not publish the port {}", backticked(port)))
                .related(instead.place.span, "Docker publishes this port instead")
                .note("When Docker merges files, it keeps only 1 port for each published number.")
                .help("write all ports of the service in one file");
        }
    }
}

/// Returns the port that the merge keeps instead of the one in this short syntax, unless it has the same number and
/// protocol.
fn replacing_port<'a>(service: &'a Service, written: &str) -> Option<&'a Port> {
    let published = |port: &Port| port.published.as_ref().map_or(0, |it| it.value);
    let Some(number) = written.split(':').rev().nth(1) else {
        return service.ports.iter().find(|port| published(port) == 0);
    };

    let kept = service.ports.iter().find(|port| number == published(port).to_string())?;
    let protocol = written.split_once('/').map_or("tcp", |(_, protocol)| protocol);
    (!text(kept.protocol.as_ref()).eq_ignore_ascii_case(protocol)).then_some(kept)
}

fn source(reference: &Node) -> &str {
    reference.get("source").unwrap_or(reference).as_text().unwrap_or_default()
}

fn target(reference: &Node) -> &str {
    reference.get("target").map_or_else(|| source(reference), |it| it.as_text().unwrap_or_default())
}

/// Reports a secret or config that a service mounts at two targets. When Docker merges the service's `earlier` and
/// `later` definitions into `service`, it keeps only one mount of each source.
fn mounts(service: &Service, earlier: &Node, later: &Node, context: &mut RuleContext) {
    for (key, kept) in [("secrets", &service.secrets), ("configs", &service.configs)] {
        let kept: FxHashSet<Span> = kept.iter().map(|it| it.place.span).collect();
        let list = |it: &'_ Node| it.get(key).and_then(Node::as_list).unwrap_or_default().to_vec();
        let all: Vec<Node> = [list(earlier), list(later)].concat();

        for lost in all.iter().filter(|it| !kept.contains(&it.span())) {
            let survivor =
                all.iter().find(|it| kept.contains(&it.span()) && source(it) == source(lost));
            // With the same target, the file is still where the user expects it.
            if let Some(survivor) = survivor.filter(|it| target(it) != target(lost)) {
                context
                    .report(lost.place, format!("Docker will not mount {}", backticked(target(lost))))
                    .related(survivor.span(), "Docker uses this mount instead")
                    .note(
                        "When Docker merges files, it keeps only 1 mount of each secret or config.",
                    )
                    .help(format!("declare {} again under another key of the top-level `{key}`, and use that as this `source`", backticked(source(lost))));
            }
        }
    }
}

/// Reports network aliases that are lost because the `later` definition of a service repeats the network of the
/// `earlier` one as a mapping. `service` is the result of Docker's merge.
fn aliases(service: &Service, earlier: &Node, later: &Node, context: &mut RuleContext) {
    for network in entries(later, &["networks"]).iter().filter(|it| it.node.as_map().is_some()) {
        let name = network.key.text.as_str();
        let earlier_aliases =
            earlier.get("networks").and_then(|it| it.get(name)?.get("aliases")?.as_list());
        let merged = service.networks.iter().find(|it| it.name.value == name);
        let keeps_aliases =
            merged.and_then(|it| it.value.as_ref()).is_some_and(|it| !it.aliases.is_empty());

        if !keeps_aliases && let Some(first) = earlier_aliases.and_then(|it| it.first()) {
            let message = format!("Docker removes the aliases on the network {}", backticked(name));
            context
                .report(network.key.span, message)
                .related(first.span(), "the aliases of the earlier file")
                .help("repeat the aliases in the later file");
        }
    }
}

/// Reports the log options in the `later` definition of a service that are missing from the merged `service`. Docker
/// drops them if the earlier definition has `logging` without options, unless the two name different drivers.
fn options(service: &Service, later: &Node, context: &mut RuleContext) {
    let merged = service.logging.as_ref().and_then(|it| it.options.as_ref());
    for option in entries(later, &["logging", "options"]) {
        let name = option.key.text.as_str();
        if !merged.is_some_and(|options| options.iter().any(|it| it.name.value == name)) {
            context
                .report(
                    option.key.span,
                    format!("Docker ignores the log option {}", backticked(name)),
                )
                .note("Docker does not merge log options if the first file has none.")
                .help("write the log options in the first file");
        }
    }
}

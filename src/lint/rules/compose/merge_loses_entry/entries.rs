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
        for (name, theirs, ours) in both(base, over) {
            let Some(service) = stack.service(name) else { continue };
            ports(service, theirs, ours, context);
            mounts(service, theirs, ours, context);
            aliases(service, theirs, ours, context);
            options(service, ours, context);
        }
    }
}

/// Reports ports that are replaced by a port with the same number and a different protocol.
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

/// Reports mounts that are lost because the same secret or config is mounted twice.
fn mounts(service: &Service, theirs: &Node, ours: &Node, context: &mut RuleContext) {
    for (key, kept) in [("secrets", &service.secrets), ("configs", &service.configs)] {
        let kept: FxHashSet<Span> = kept.iter().map(|it| it.place.span).collect();
        let list = |it: &'_ Node| it.get(key).and_then(Node::as_list).unwrap_or_default().to_vec();
        let all: Vec<Node> = [list(theirs), list(ours)].concat();

        for lost in all.iter().filter(|it| !kept.contains(&it.span())) {
            let twin =
                all.iter().find(|it| kept.contains(&it.span()) && source(it) == source(lost));
            if let Some(twin) = twin.filter(|it| target(it) != target(lost)) {
                context
                    .report(lost.place, format!("Docker will not mount {}", backticked(target(lost))))
                    .related(twin.span(), "Docker uses this mount instead")
                    .note(
                        "When Docker merges files, it keeps only 1 mount of each secret or config.",
                    )
                    .help(format!("declare {} again under another key of the top-level `{key}`, and use that as this `source`", backticked(source(lost))));
            }
        }
    }
}

/// Reports aliases that are lost because the later file repeats the network as a mapping.
fn aliases(service: &Service, theirs: &Node, ours: &Node, context: &mut RuleContext) {
    for network in entries(ours, &["networks"]).iter().filter(|it| it.node.as_map().is_some()) {
        let name = network.key.text.as_str();
        let before = theirs.get("networks").and_then(|it| it.get(name)?.get("aliases")?.as_list());
        let now = service.networks.iter().find(|it| it.name.value == name);
        let is_left = now.and_then(|it| it.value.as_ref()).is_some_and(|it| !it.aliases.is_empty());

        if !is_left && let Some(first) = before.and_then(|it| it.first()) {
            let message = format!("Docker removes the aliases on the network {}", backticked(name));
            context
                .report(network.key.span, message)
                .related(first.span(), "the aliases of the earlier file")
                .help("repeat the aliases in the later file");
        }
    }
}

/// Reports log options that are lost because the first file has none.
fn options(service: &Service, ours: &Node, context: &mut RuleContext) {
    let left = service.logging.as_ref().and_then(|it| it.options.as_ref());
    for option in entries(ours, &["logging", "options"]) {
        let name = option.key.text.as_str();
        if !left.is_some_and(|options| options.iter().any(|it| it.name.value == name)) {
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

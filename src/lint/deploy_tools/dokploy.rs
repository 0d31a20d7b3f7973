//! The changes that Dokploy makes to a stack file.

use swarm_plan_core::source::{Named, Sources, Spanned};
use swarm_plan_core::stack::joined::parse_files;
use swarm_plan_core::stack::{self, Input, Network, Stack};
use swarm_plan_core::yaml::Value;

use crate::deploy_tools::{ToolLoader, tree};

/// The network through which the Traefik of Dokploy reaches services.
pub const NETWORK: &str = "dokploy-network";

/// Loads a stack as Dokploy passes it to Docker, after it has parsed and rewritten the file.
pub(super) fn load(_: &ToolLoader, sources: &mut Sources, input: &Input) -> Stack {
    let mut documents = parse_files(sources, input.files, input.environment);
    for (source, document) in &mut documents {
        let text = &sources.get(*source).text;
        // Dokploy reads YAML 1.2, in which a leading zero does not make a number octal: `mode: 0400` is 400.
        tree::for_each_scalar(&mut document.root, &mut |node| {
            let written = text.get(node.span().range());
            if let (Value::Int(number), Some(Ok(decimal))) =
                (&mut node.value, written.map(str::parse))
            {
                *number = decimal;
            }
        });
    }

    let mut stack = stack::load_documents(sources, input, documents, None);
    declare_network(&mut stack);
    // For a service with a domain, Dokploy adds a network and the label `traefik.swarm.network`. The rules must know
    // that, because the file doesn't show it.
    stack.tool.adds_networks = true;
    stack.tool.adding_swarm_label = Some("Dokploy");
    stack
}

/// Declares `dokploy-network` as external if a service uses it and the stack file doesn't declare it. Dokploy is
/// assumed to add that declaration itself, so its absence is no error.
fn declare_network(stack: &mut Stack) {
    if stack.networks.iter().any(|it| it.name.value == NETWORK) {
        return;
    }
    let mut used = stack.services.iter().flat_map(|it| &it.networks);
    let Some(name) = used.find(|it| it.name.value == NETWORK).map(|it| it.name.clone()) else {
        return;
    };

    let network = Network {
        name: Some(name.clone()),
        external: Some(Spanned::new(true, name.place)),
        ..Network::default()
    };
    stack.networks.push(Named { name, value: network });
}

/// Returns whether a label is one that Dokploy adds for a domain.
///
/// Its routers and services are named `APP-NUMBER-ENTRYPOINT`. The name of the application is kept only
/// in Dokploy and often differs from our guess, so any name is accepted.
pub(super) fn adds_label(label: &str, _stack: &str) -> bool {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|it| it.is_ascii_digit());
    match label.split('.').collect::<Vec<_>>()[..] {
        ["traefik", "enable"] | ["traefik", "swarm" | "docker", "network"] => true,
        ["traefik", "http", "routers" | "services", name, ..] => {
            name.rsplitn(3, '-').skip(1).take(1).any(is_number) && name.matches('-').count() > 1
        }
        ["traefik", "http", "middlewares", name, ..] => {
            (name.starts_with("stripprefix-") || name.starts_with("addprefix-"))
                && name.rsplit('-').take(1).any(is_number)
        }
        _ => false,
    }
}

/// Returns whether Dokploy attaches a service with a domain to a network. An isolated deployment uses a
/// network that is named after the stack.
pub(super) fn adds_network(network: &str, stack: &str) -> bool {
    network == NETWORK || matches!(network.strip_prefix(stack), Some("" | "_default"))
}

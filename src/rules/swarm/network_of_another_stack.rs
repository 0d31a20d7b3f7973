//! Network already belongs to another stack.
//!
//! ## Why
//!
//! A network with its own `name` belongs to the stack that creates it. Docker does not create it again
//! for another stack: the deploy stops, and Docker reports that the network already exists.
//!
//! ## Example
//!
//! ```yaml blog.yml
//! services:
//!   blog:
//!     image: example/blog:4.2
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy}
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy}
//! ```
//!
//! ## Fix
//!
//! Create the network in one stack, and mark it as external in the others:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     networks: [proxy]
//! networks:
//!   proxy: {name: proxy, external: true}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/swarm/deploy_composefile.go`.

use crate::diagnostic::Severity;
use crate::rule::{Check, Findings, Group, Preset, Rule, Traits};
use crate::rules::words::{code, second_is_refused};
use crate::stack::Stack;
use crate::stack::neighbors::{Neighbor, Tie, created};

pub(crate) const RULE: Rule = Rule {
    id: "network-of-another-stack",
    summary: "network already belongs to another stack",
    group: Group::Swarm,
    severity: Severity::Error,
    preset: Preset::Default,
    check: Check::Stack(check),
    ..Rule::USUAL
};

pub(crate) const TRAITS: Traits = Traits::STOPS_DEPLOY;

fn check(stack: &Stack, found: &mut Findings) {
    let neighbors = || stack.neighbors.0.iter().filter(|it| it.tie > Tie::Named);
    if neighbors().next().is_none() {
        return;
    }
    for name in created(stack) {
        let creates = |it: &&Neighbor| it.stack.networks.contains(&name.value);
        let Some(other) = neighbors().find(creates) else { continue };
        let finding = found.report(
            name,
            format!("{} also creates the network {}", code(&other.stack.file), code(&name.value)),
        );
        finding.help("add `external: true` in one of the stacks, and deploy the other stack first");
        second_is_refused(finding, other.tie == Tie::Nodes);
        finding.note(format!(
            "Docker's error: failed to create network {0}: Error response from daemon: network with name \
             {0} already exists",
            name.value
        ));
    }
}

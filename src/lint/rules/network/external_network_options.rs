//! Detects options on an external network, which Docker ignores.
//!
//! ## Why
//!
//! An external network already exists when you deploy, so Docker silently ignores the options in your stack file.
//! For example, `internal: true` doesn't isolate the network, and `encrypted` doesn't encrypt it.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   vault:
//!     image: example/vault:3.0
//!     networks: [locked]
//! networks:
//!   locked: {external: true, internal: true}
//! ```
//!
//! ## Fix
//!
//! Remove `internal` from the stack file, and set it when you create the network, with
//! `docker network create -d overlay --internal locked`:
//!
//! ```yaml good
//! services:
//!   vault:
//!     image: example/vault:3.0
//!     networks: [locked]
//! networks:
//!   locked: {external: true}
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/convert/compose.go`: only the networks of the stack are created.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::model::{Flag, is_true};
use swarm_plan_core::stack::{Network, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::{Patch, YamlCursor};
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "external-network-options",
    summary: "external network has options",
    group: Group::Network,
    severity: Severity::Warning,
    impact: RuleImpact::Minor,
    check: Check::Stack(check),
    can_be_info: true,
    ..Rule::DEFAULT
};

/// Reports `attachable`, `driver_opts`, `internal` and a subnet in `ipam` on an external network. The deploy does not
/// create such a network, so the options have no effect.
fn check(stack: &Stack, context: &mut RuleContext) {
    for network in stack.networks.iter().filter(|it| is_true(&it.external)) {
        for (key, place) in options(network) {
            let patch = entry(key, place, context).and_then(|it| it.remove());
            let message =
                format!("Docker ignores {} because the network is external", backticked(key));
            // Services can join a network whether or not it is attachable.
            context
                .draft()
                .downgrade_if(key == "attachable", Severity::Info)
                .report(place, message)
                .help(Help::naming(&backticked(key), |it| {
                    format!("remove {it}, and set it when you create the network")
                }))
                .fix(Patch::risky(patch, format!("remove {}", backticked(key))));
        }
    }
}

/// Returns the nearest entry with this key that encloses `place`.
fn entry<'a>(key: &str, place: ValueLocation, context: &RuleContext<'a>) -> Option<YamlCursor<'a>> {
    let mut site = context.editable_entry_at(place.span)?;
    while site.key().is_none_or(|it| it.text != key) {
        site = site.up()?;
    }
    Some(site)
}

/// Returns the name and location of each option that is set.
fn options(network: &Network) -> Vec<(&'static str, ValueLocation)> {
    let flag = |key, value: &Flag| value.as_ref().filter(|it| it.value).map(|it| (key, it.place));
    let subnet = network.subnets.iter().flatten().next().map(|it| ("ipam", it.place));
    let option = network.driver_opts.first().map(|it| ("driver_opts", it.name.place));
    [flag("attachable", &network.attachable), option, flag("internal", &network.internal), subnet]
        .into_iter()
        .flatten()
        .collect()
}

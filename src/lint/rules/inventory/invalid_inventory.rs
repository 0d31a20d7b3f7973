//! Detects a mistake in the inventory file, such as an unknown key or an invalid value.
//!
//! ## Why
//!
//! The inventory, usually `nodes.yml`, describes your swarm's nodes to swarm-plan. If part of it is invalid, swarm-plan
//! can't reliably tell where your tasks will run. Until you fix the mistake, the `plan` and `ports` commands reject the
//! file, and problems that depend on the nodes are reported as warnings instead of errors.
//!
//! ## Example
//!
//! ```yaml nodes.yml bad
//! nodes:
//!   m1: {role: manager, memmory: 8GiB}
//! ```
//!
//! ## Fix
//!
//! Correct `memmory` to `memory`. To see all valid keys and values, run `swarm-plan schema nodes`:
//!
//! ```yaml nodes.yml good
//! nodes:
//!   m1: {role: manager, memory: 8GiB}
//! ```
//!
//! ## Source
//!
//! `swarm-plan schema nodes`.

use swarm_plan_core::cluster::{Kind, Problem, inventory};
use swarm_plan_core::source::Sources;

use crate::behavior::message_format::{backticked, backticked_sorted_list, did_you_mean};
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Help;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact, RuleTag};

pub const RULE: Rule = Rule {
    id: "invalid-inventory",
    summary: "inventory contains an error",
    group: Group::Inventory,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Inventory(check),
    tags: &[RuleTag::SuggestsSpelling],
    ..Rule::DEFAULT
};

/// A right inventory, to show next to one that is not understood.
pub const EXAMPLE: [&str; 4] = [
    "nodes:",
    "  node-1: {role: manager, cpus: 2, memory: 4GiB}",
    "  node-2: {role: worker, labels: [db=true]}",
    "  node-3: {role: worker, address: 192.168.1.13}",
];

fn check(problem: &Problem, context: &mut RuleContext) {
    let Some(help) = help(problem, context.sources()) else { return };
    let finding = context.report(problem.span, problem.message());
    finding.help(help);
    match &problem.kind {
        Kind::DuplicateKey { first, .. } | Kind::DuplicateNode { first, .. } => {
            finding.related(*first, "the first definition");
        }

        _ => {}
    }
}

/// Returns the help for a mistake in the inventory, `nodes.yml`, such as a misspelled key.
///
/// Returns `None` for the kinds that `invalid-inventory` doesn't report, such as `Drift`, a difference from the running
/// swarm.
pub fn help(problem: &Problem, sources: &Sources) -> Option<Help> {
    let text = match &problem.kind {
        Kind::Syntax if inventory::is_docker_listing(&sources.get(problem.span.source).text) => {
            "use the output of plain `docker node ls`, without any other lines".to_owned()
        }
        Kind::Drift(_) => return None,
        Kind::Syntax => "correct the YAML here, or in the line above".to_owned(),
        Kind::DuplicateKey { .. } => "remove one of them".to_owned(),
        Kind::UnknownKey { key, known } if is_about_ports(key) && known.contains(&"firewall") => {
            "list the open ports under `firewall` or `open_ports`, as in `firewall: [22, 443/tcp]`"
                .to_owned()
        }
        Kind::UnknownKey { key, known } => {
            if let Some(meant) = did_you_mean(key, known.iter().copied()) {
                return Some(meant.into());
            }
            match inventory::proper_location(key, known) {
                Some(location) => format!("put it {location}"),
                None => {
                    return Some(
                        Help::from(format!(
                            "rename it to {} to keep it as a note",
                            backticked(&format!("x-{key}"))
                        ))
                        .or(format!(
                            "use one of {}",
                            backticked_sorted_list(known.iter().copied())
                        )),
                    );
                }
            }
        }
        Kind::UnknownWord { word, known, .. } => {
            if let Some(meant) = did_you_mean(word, known.iter().copied()) {
                return Some(meant.into());
            }
            format!("use one of {}", backticked_sorted_list(known.iter().copied()))
        }
        Kind::WrongType { wanted, .. } => format!("use {wanted}"),
        Kind::BadValue { .. } => {
            "correct the value; `swarm-plan schema nodes` prints the schema".to_owned()
        }
        Kind::MissingKey { key } => format!("add {}", backticked(&format!("{key}:"))),
        Kind::DuplicateNode { what, .. } => {
            format!("remove one of the nodes, or correct its {}", what.word())
        }
        Kind::UnknownNode { .. } => "correct the name, or add the node under `nodes`".to_owned(),
        Kind::UnknownService { .. } => {
            "correct the name, or add the service under `services`".to_owned()
        }
        Kind::BadSpec => "use the output of `docker service inspect`, or the short form".to_owned(),
    };
    Some(text.into())
}

/// Whether a key such as `ports` or `allowed-ports` is meant to list open ports.
fn is_about_ports(key: &str) -> bool {
    key.split(['_', '-']).any(|word| word.eq_ignore_ascii_case("ports"))
}

//! A placement constraint compares with a pattern.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::placement::constraint_unsatisfiable::report_value;

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for parsed in parsed_constraints(service) {
        let value = &parsed.constraint.value;
        if has_wildcard(&value.text) {
            let message =
                format!("Swarm does not support the wildcard in {}", backticked(&value.text));
            report_value(&parsed, message, context).help(help(&parsed.constraint.key, &value.text));
        }
    }
}

fn help(key: &Key, pattern: &str) -> String {
    if *key != Key::Ip {
        return "add the same label to these nodes, and use it in the constraint".to_owned();
    }
    match network(pattern) {
        Some(network) => format!("use the subnet {}", backticked(&network)),
        None => "use a subnet, such as `10.0.0.0/24`".to_owned(),
    }
}

/// Converts an address with trailing wildcards, such as `10.0.*`, to a subnet.
fn network(pattern: &str) -> Option<String> {
    let parts: Vec<_> = pattern.split('.').collect();
    let known = parts.iter().take_while(|it| it.parse::<u8>().is_ok()).count();
    let (start, rest) = parts.split_at(known);
    let is_network =
        (1..4).contains(&known) && parts.len() <= 4 && rest.iter().all(|it| *it == "*");
    is_network.then(|| format!("{}{}/{}", start.join("."), ".0".repeat(4 - known), known * 8))
}

/// Returns whether a value looks like a glob pattern. Swarm compares it literally.
pub(super) fn has_wildcard(value: &str) -> bool {
    value.contains(['*', '?'])
}

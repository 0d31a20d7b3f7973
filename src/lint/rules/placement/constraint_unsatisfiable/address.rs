//! A placement constraint compares `node.ip` with a value that is not an address.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::framework::rule::RuleContext;
use crate::rules::placement::constraint_unsatisfiable::pattern::has_wildcard;

/// Reports a constraint such as `node.ip == db-1`, whose value is neither an IP address nor a subnet. No node can match
/// it (`is_hopeless`).
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for parsed in parsed_constraints(service) {
        let value = &parsed.constraint.value;
        // The `pattern` check reports wildcards.
        let is_pattern = has_wildcard(&value.text);
        if parsed.constraint.key != Key::Ip || !parsed.constraint.is_hopeless() || is_pattern {
            continue;
        }
        let at = parsed.part(value);
        let message =
            format!("no node matches {}, because it is not an IP address", backticked(&value.text));
        context
            .report(at, message)
            .help("use an address, such as `10.0.0.3`, or a subnet, such as `10.0.0.0/24`");
    }
}

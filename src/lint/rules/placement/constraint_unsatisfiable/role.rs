//! A placement constraint compares `node.role` with a word that is not a role.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::{Key, Operator};

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::placement::constraint_unsatisfiable::report_value;

/// Reports a constraint such as `node.role == master`. The only roles are `manager` and `worker`.
pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for parsed in parsed_constraints(service) {
        let value = &parsed.constraint.value;
        if parsed.constraint.key != Key::Role || is_role(&value.text) {
            continue;
        }

        let message = format!("no node has the role {}", backticked(&value.text));
        // `!= leader` must not be corrected to `!= manager`. That would exclude more nodes than the leader, and all of
        // a swarm without workers.
        if parsed.constraint.operator == Operator::NotEqual
            && value.text.eq_ignore_ascii_case("leader")
        {
            report_value(&parsed, message, context)
                .help("remove the constraint; any manager can become the leader, so Swarm cannot avoid it");
            continue;
        }

        let means_manager = ["master", "leader", "managers"].contains(&value.text.as_str());
        let role = ["manager", "worker"].into_iter().find(|role| near(&value.text, role));
        // A value that comes from a variable can't be corrected in the stack file.
        let patch = match role {
            Some(role) if !parsed.text.place.is_interpolated() => {
                Patch::part(parsed.text.place, &value.range, role)
            }
            _ => None,
        };

        report_value(&parsed, message, context)
            .fix(Patch::risky(patch, "correct the role"))
            .help(if means_manager { "use `manager`" } else { "use `manager` or `worker`" });
    }
}

/// Returns whether a word is a synonym or the plural of a role.
fn near(word: &str, role: &str) -> bool {
    let leads = ["master", "leader"].contains(&word) && role == "manager";
    leads || word.strip_suffix('s') == Some(role)
}

/// Returns whether a node can have this role. Swarm ignores case.
pub(super) fn is_role(value: &str) -> bool {
    ["manager", "worker"].iter().any(|role| value.eq_ignore_ascii_case(role))
}

//! A placement constraint compares the architecture with a name that nodes do not report.

use swarm_plan_core::cluster::inventory::reported_architecture;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::behavior::constraints::parsed_constraints;
use crate::behavior::message_format::backticked;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::RuleContext;
use crate::rules::placement::constraint_unsatisfiable::report_value;

pub(super) fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for parsed in parsed_constraints(service) {
        if parsed.constraint.key != Key::Arch {
            continue;
        }
        let value = &parsed.constraint.value;
        let Some(reported) = reported_architecture(&value.text) else { continue };

        let message = format!(
            "nodes report the architecture {}, not {}",
            backticked(reported),
            backticked(&value.text)
        );
        let patch = Patch::part(parsed.text.place, &value.range, reported);
        report_value(&parsed, message, context)
            .help(format!("use {}", backticked(reported)))
            .fix(Patch::risky(patch, format!("replace it with {}", backticked(reported))));
    }
}

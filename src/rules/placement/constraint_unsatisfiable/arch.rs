//! A placement constraint compares the architecture with a name that nodes do not report.

use swarm_plan_core::cluster::inventory::reported_architecture;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::models::constraints::parsed_constraints;
use crate::models::words::code;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;

pub(super) fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for it in parsed_constraints(service) {
        if it.constraint.key != Key::Arch {
            continue;
        }
        let value = &it.constraint.value;
        let Some(reported) = reported_architecture(&value.text) else { continue };
        let at = it.part(value);
        let finding = found.report(
            at,
            format!("nodes report the architecture {}, not {}", code(reported), code(&value.text)),
        );
        finding.help(format!("use {}", code(reported)));
        let patch = Patch::part(it.text.place, &value.range, reported);
        finding.fix(Patch::safe(patch, format!("replace it with {}", code(reported))));
    }
}

//! A placement constraint compares the architecture with a name that nodes do not report.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Key;

use crate::rules::constraints::parsed_constraints;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::Findings;
use crate::rules::words::code;

/// Common names of architectures, each with the name that nodes report instead.
const ALIASES: &[(&str, &str)] =
    &[("amd64", "x86_64"), ("x64", "x86_64"), ("x86-64", "x86_64"), ("arm64", "aarch64")];

pub(super) fn check(service: &Named<Service>, _: &Stack, found: &mut Findings) {
    for it in parsed_constraints(service) {
        if it.constraint.key != Key::Arch {
            continue;
        }
        let value = &it.constraint.value;
        let Some(reported) = reported_name(&value.text) else { continue };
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

/// Returns the name that nodes report for an architecture, or `None` if `name` is not an alias.
pub(super) fn reported_name(name: &str) -> Option<&'static str> {
    let entry = ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(name));
    entry.map(|&(_, reported)| reported)
}

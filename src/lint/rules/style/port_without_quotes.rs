//! Detects a port mapping that isn't in quotes.
//!
//! ## Why
//!
//! Docker reads an unquoted port mapping correctly, but other tools might not. A parser that
//! follows YAML 1.1 reads a value such as `22:22` as a number in base 60.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: [8080:80]
//! ```
//!
//! ## Fix
//!
//! Put the port in quotes:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     ports: ["8080:80"]
//! ```
//!
//! ## Source
//!
//! YAML 1.1, sexagesimal integers. Reported in docker/compose#3109.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Fix;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "port-without-quotes",
    summary: "port is not in quotes",
    group: Group::Style,
    severity: Severity::Hint,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Reports a port mapping in the short syntax that has no quotes, such as `8080:80`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    let mut last = None;
    for port in service.ports.iter().filter(|it| it.short) {
        let written = context.text(port.place.span);
        // Skip quoted strings and block scalars. For an alias, `written` is the value at its anchor.
        let is_plain = !written.starts_with(['"', '\'', '*', '|', '>']);
        // A range gives several ports with the same place.
        let is_reported = last == Some(port.place.span);
        // Only a value with a colon can be misread as a number in base 60.
        if !is_plain || !written.contains(':') || is_reported {
            continue;
        }
        last = Some(port.place.span);

        let needs_escapes = written.contains(['"', '\\', '\n']);
        let patch = (!needs_escapes).then(|| Patch::raw(port.place.span, format!("\"{written}\"")));
        context
            .report(port.place, format!("the port {} is not in quotes", backticked(written)))
            .note("Some YAML parsers read a port such as `22:22` as a number.")
            .help("put the port in quotes")
            .fix(Patch::safe(patch, "put the port in quotes").map(Fix::without_effect));
    }
}

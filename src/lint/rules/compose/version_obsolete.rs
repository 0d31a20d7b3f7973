//! Detects a top-level `version` key, which is no longer needed.
//!
//! ## Why
//!
//! Docker 23 and newer use the latest file format if `version` is missing. Specifying an older
//! version only makes Docker reject newer keys.
//!
//! ## Example
//!
//! ```yaml bad
//! version: "3.8"
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Remove `version`, unless you deploy the file with a Docker client older than 23:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/compose/schema/schema.go`: the default version.

use swarm_plan_core::source::ValueLocation;
use swarm_plan_core::stack::Stack;

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Mark, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "version-obsolete",
    summary: "`version` is obsolete",
    group: Group::Compose,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    mark: Mark::Unnecessary,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    for file in &stack.files {
        let root = file.document.root.as_map();
        let Some(entry) = root.and_then(|it| it.entry("version")) else { continue };
        // Offer the fix only for a single valid file: merged files must have the same version, and
        // errors should be fixed first.
        let alone = stack.files.len() == 1 && stack.problems.iter().all(|it| it.refusal.is_none());
        let site = if alone { context.editable_entry_at(entry.key.span) } else { None };

        context
            .report(ValueLocation::at(entry.key.span), "`version` is obsolete")
            .note("Docker 23 and newer use the latest format if `version` is missing.")
            .help("remove `version`, unless a Docker client older than 23 reads this file")
            .fix(Patch::safe(site.and_then(|it| it.remove()), "remove `version`"));
    }
}

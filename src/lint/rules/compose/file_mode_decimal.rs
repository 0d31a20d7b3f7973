//! Detects a file `mode` that is missing its leading zero.
//!
//! ## Why
//!
//! File modes are octal, but YAML reads a number without a leading zero as decimal. `440` therefore
//! becomes the mode `0670`, which gives the owner and the group write permission, and lets the
//! group execute the file.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: app, target: /etc/app, mode: 440}]
//! configs:
//!   app: {external: true}
//! ```
//!
//! ## Fix
//!
//! Add a leading zero, so that YAML reads the mode as octal:
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//!     configs: [{source: app, target: /etc/app, mode: 0440}]
//! configs:
//!   app: {external: true}
//! ```
//!
//! ## Source
//!
//! YAML 1.1, integers. `docker stack config` shows the number that Docker sends.

use swarm_plan_core::source::Named;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "file-mode-decimal",
    summary: "file mode has no leading zero",
    group: Group::Compose,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Service(check),
    ..Rule::DEFAULT
};

/// Common octal modes without their leading zero. None of them is the decimal value of a common
/// mode.
const MODES: &[&str] = &[
    "400", "440", "444", "500", "550", "555", "600", "640", "644", "660", "664", "666", "700",
    "740", "744", "750", "755", "770", "775", "777",
];

/// Reports a file mode that is meant as octal but read as decimal. For example, `mode: 440` gives `0670`.
fn check(service: &Named<Service>, _: &Stack, context: &mut RuleContext) {
    for reference in service.secrets.iter().chain(&service.configs) {
        let Some(mode) = &reference.mode else { continue };
        let written = context.text(mode.span());

        // If `0440` was loaded as the decimal 440, a deploy tool has rewritten the file. Up to 7, both readings give
        // the same number.
        if let Some(digits) = written.strip_prefix('0')
            && mode.value > 7
            && digits.parse() == Ok(mode.value)
        {
            let octal = format!("0o{digits}");
            let patch = context.editable_entry_at(mode.span()).and_then(|it| it.write(&octal));
            context
                .report(mode, format!("Dokploy reads the mode `{written}` as `0{:o}`", mode.value))
                .help(format!("write `{octal}`"))
                .note("Dokploy rewrites the file as YAML 1.2, in which a leading zero has no meaning.")
                .fix(Patch::risky(patch, "add the prefix `0o`"));
        }

        // A decimal mode can be intended, such as 288 for `0440`, so only the common octal ones in `MODES` count.
        if mode.place.is_interpolated() || !MODES.contains(&written) {
            continue;
        }
        let octal = format!("0{written}");
        let patch = context.editable_entry_at(mode.span()).and_then(|it| it.write(&octal));
        context
            .report(mode, format!("YAML reads the mode `{written}` as `0{:o}`", mode.value))
            .help(format!("write `{octal}`"))
            .fix(Patch::risky(patch, "add a leading zero"));
    }
}

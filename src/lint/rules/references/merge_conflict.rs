//! Detects unresolved Git conflict markers in a deploy script, its env files, a config or a stack
//! file.
//!
//! ## Why
//!
//! A shell stops at the first conflict marker, and an application rejects a config that contains
//! one. Other tools that read env files use the last value, whether or not it is the one that you
//! wanted.
//!
//! ## Example
//!
//! ```yaml stack.yml
//! services:
//!   web:
//!     image: example/shop:4.2
//!     configs: [{source: limits_v1, target: /etc/shop/limits.txt}]
//! configs:
//!   limits_v1: {file: limits.txt}
//! ```
//!
//! ```text limits.txt bad
//! <<<<<<< HEAD
//! workers 4
//! =======
//! workers 8
//! >>>>>>> release
//! ```
//!
//! ## Fix
//!
//! Keep the version that you want, and delete the other one along with the marker lines:
//!
//! ```text limits.txt good
//! workers 8
//! ```
//!
//! ## Source
//!
//! Git's manual, `git merge`: how conflicts are presented.

use swarm_plan_core::stack::Stack;

use crate::rules::advice::SuggestedAction;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "merge-conflict",
    summary: "input of the deploy has a conflict of an unfinished merge",
    group: Group::References,
    severity: Severity::Error,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let help = "keep one version, and remove the lines with `<<<<<<<`, `=======` and `>>>>>>>`";
    let help = if stack.configs.is_empty() {
        help.into()
    } else {
        SuggestedAction::EditConfig.help_with_caveats(help)
    };

    for marker in stack.context.secret_search.iter().flat_map(|it| &it.conflicts) {
        context
            .report_known_part(*marker, "the file has an unresolved merge conflict")
            .help(help.clone());
    }
}

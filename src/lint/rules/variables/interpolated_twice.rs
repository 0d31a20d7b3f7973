//! Detects a deploy command that substitutes variables twice, which undoes `$$` escapes.
//!
//! ## Why
//!
//! `docker stack config` turns `$$` into `$`. If you pipe its output to `docker stack deploy`,
//! Docker substitutes variables a second time. A variable that was meant for the container then
//! gets its value from the shell where you deploy, or becomes empty.
//!
//! ## Example
//!
//! ```sh deploy.sh
//! docker stack config -c stack.yml | docker stack deploy -c - shop
//! ```
//!
//! ```yaml bad
//! services:
//!   web:
//!     image: nginx:1.27
//!     command: [sh, -c, 'exec serve --name "$$HOSTNAME"']
//! ```
//!
//! ## Fix
//!
//! Pass the files directly to `docker stack deploy`, or add `--skip-interpolation` to
//! `docker stack config`:
//!
//! ```sh deploy.sh good
//! docker stack config --skip-interpolation -c stack.yml | docker stack deploy -c - shop
//! ```
//!
//! ## Source
//!
//! Docker CLI 28.2.2, `cli/command/stack/config.go`.

use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Check, Group, Rule, RuleContext, RuleImpact};
use crate::rules::shared::texts::{self, KeyOrText};

pub(crate) const RULE: Rule = Rule {
    id: "interpolated-twice",
    summary: "deploy replaces variables twice",
    group: Group::Variables,
    severity: Severity::Warning,
    impact: RuleImpact::Breaks,
    check: Check::Stack(check),
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    if !stack.tool.interpolates_twice {
        return;
    }

    texts::each(stack, &mut |_, item| {
        let KeyOrText::Text(text, node) = item else { return };
        // Four dollar signs survive both rounds.
        let Some(at) = text.replace("$$$$", "....").find("$$") else { return };
        let span = context.part(text, &(at..at + 2), node.place);
        context
            .report(span, format!("the deploy replaces variables twice, so {} does not reach the container as `$`", backticked("$$")))
            .help("add `--skip-interpolation` to `docker stack config`");
    });
}

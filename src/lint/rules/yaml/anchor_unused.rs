//! Detects a YAML anchor that no alias refers to.
//!
//! ## Why
//!
//! An unused anchor is usually left over from an earlier edit. It can also mean that an alias is misspelled, and so
//! doesn't refer to the anchor that you intended.
//!
//! ## Example
//!
//! ```yaml bad
//! services:
//!   web: &web
//!     image: nginx:1.27
//! ```
//!
//! ## Fix
//!
//! Remove `&web`. If another service was meant to reuse these settings, refer to them with the
//! alias `*web` instead.
//!
//! ```yaml good
//! services:
//!   web:
//!     image: nginx:1.27
//! ```
//!
//! ## Source
//!
//! YAML 1.2, section 6.9.2.

use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;

use crate::behavior::message_format::backticked;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::edit::Patch;
use crate::rules::framework::rule::{Check, Group, Mark, Preset, Rule, RuleContext, RuleImpact};

pub(crate) const RULE: Rule = Rule {
    id: "anchor-unused",
    summary: "anchor is not used",
    group: Group::Yaml,
    severity: Severity::Info,
    impact: RuleImpact::Minor,
    preset: Preset::Pedantic,
    check: Check::Stack(check),
    mark: Mark::Unnecessary,
    ..Rule::DEFAULT
};

fn check(stack: &Stack, context: &mut RuleContext) {
    let anchors = stack.files.iter().flat_map(|it| &it.document.anchors);
    for anchor in anchors.filter(|it| it.uses.is_empty()) {
        let behind = &context.whole_text(anchor.span)[anchor.span.end()..];
        let spaces = behind.len() - behind.trim_start_matches(' ').len();
        let span = Span::new(anchor.span.source, anchor.span.start(), anchor.span.end() + spaces);
        let title = format!("remove {}", backticked(&format!("&{}", anchor.name)));
        context
            .report(anchor.span, format!("the anchor {} is not used", backticked(&anchor.name)))
            .help(title.as_str())
            .fix(Patch::safe(Some(Patch::raw(span, "")), title.as_str()));
    }
}

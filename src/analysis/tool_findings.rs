//! Adjusts the findings for a stack that a deploy tool changes before Docker reads it.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::{ComposeUse, Likelihood};

use crate::rules::framework::diagnostic::{Effect, Fix, Safety, Severity};
use crate::rules::framework::finding::Finding;
use crate::rules::id;

/// Drops the findings and fixes that assume that Docker reads the files as they are written, and that
/// nothing else reads them.
pub(super) fn adjust_findings(findings: &mut Vec<Finding>, stack: &Stack) {
    let tool = &stack.tool;
    if tool.is_merged {
        let certain = tool.compose_output.iter().filter(|it| it.likelihood == Likelihood::Certain);
        let refused: FxHashSet<_> = certain.map(|it| it.span).collect();
        findings.retain(|it| match it.rule {
            id::COMPOSE_OUTPUT_REFUSED => true,
            id::MERGE_LOSES_ENTRY => false,
            _ => it.severity != Severity::Error || !refused.contains(&it.span),
        });
    }
    if tool.compose_use != ComposeUse::No {
        let dependencies = dependencies(stack);
        for finding in findings.iter_mut() {
            let Some(fix) = finding.fix.as_mut().filter(|it| changes_compose(it, &dependencies))
            else {
                continue;
            };
            fix.safety = Safety::Unsafe;
            if tool.compose_use == ComposeUse::Known {
                finding.fix = None;
            }
        }
    }
    if tool.is_rewritten {
        for finding in findings.iter_mut() {
            finding.fix = None;
        }
    }
}

/// Returns whether a fix removes something that only Swarm ignores or refuses, or changes one of the `dependencies`.
fn changes_compose(fix: &Fix, dependencies: &FxHashSet<Span>) -> bool {
    let removes = !fix.changes.is_empty() && fix.edits.iter().any(|it| it.replacement.is_empty());
    let only_removes = removes && fix.edits.iter().all(|it| it.replacement.is_empty());
    removes && fix.effect == Effect::None
        || only_removes && fix.safety == Safety::Unsafe
        || fix.changes.iter().any(|it| dependencies.contains(&it.span))
}

/// Returns the spans of the values of `depends_on`, whose conditions only Compose reads.
fn dependencies(stack: &Stack) -> FxHashSet<Span> {
    let services = stack.files.iter().filter_map(|it| it.document.root.get("services")?.as_map());
    services
        .flat_map(|it| &it.entries)
        .filter_map(|it| Some(it.node.get("depends_on")?.span()))
        .collect()
}

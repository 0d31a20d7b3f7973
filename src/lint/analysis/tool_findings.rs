//! Adjusts the findings for a stack that a deploy tool changes before Docker reads it.

use rustc_hash::FxHashSet;
use swarm_plan_core::source::Span;
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::loader::{ComposeUse, Likelihood};

use crate::rules::framework::diagnostic::{Fix, FixEffect, Safety, Severity};
use crate::rules::framework::finding::{Finding, Stated};
use crate::rules::id;

/// Adjusts the findings of a stack whose files also go through another tool, such as Compose or Ansible. Most rules
/// assume that only Docker reads the files, exactly as they are written.
pub(super) fn adjust_findings(findings: &mut Vec<Finding<Stated>>, stack: &Stack) {
    let tool = &stack.tool;
    // Compose merges the files instead of Docker, as in `docker compose config | docker stack deploy -c - shop`.
    if tool.is_merged {
        drop_findings_before_merge(findings, stack);
    }
    // If `docker compose` may run the files too, a safe fix must not remove the keys that only Swarm ignores.
    if tool.compose_use != ComposeUse::No {
        protect_compose(findings, stack);
    }
    if tool.compose_use == ComposeUse::Known {
        mention_compose(findings);
    }
    // What was checked differs from the text of the files, as for a template, so the edits of a fix may not fit.
    if tool.is_rewritten {
        for finding in findings.iter_mut() {
            finding.fix = None;
        }
    }
}

/// Says where the deploy command is, in the findings that are fixed there and not in the stack file.
pub(super) fn name_deploy_command(
    findings: &mut [Finding<Stated>],
    location: Option<(&str, usize)>,
) {
    let Some((script, line)) = location else { return };
    for finding in findings.iter_mut().filter(|it| it.rule == id::COMPOSE_OUTPUT_REFUSED) {
        finding.essential_note(format!("The deploy command is at {script}:{line}."));
    }
}

/// Drops the other errors at each place for which `compose-output-refused` reports a certain refusal.
fn drop_findings_before_merge(findings: &mut Vec<Finding<Stated>>, stack: &Stack) {
    let certain =
        stack.tool.compose_output.iter().filter(|it| it.likelihood == Likelihood::Certain);
    let refused: FxHashSet<_> = certain.map(|it| it.span).collect();

    findings.retain(|finding| match finding.rule {
        id::COMPOSE_OUTPUT_REFUSED => true,
        _ => finding.severity != Severity::Error || !refused.contains(&finding.span),
    });
}

/// Keeps `--fix` from breaking files that `docker compose` may run too, as by removing a key that only Swarm ignores.
/// Such a fix is dropped if Compose certainly runs the files, and otherwise needs `--unsafe-fixes`.
fn protect_compose(findings: &mut [Finding<Stated>], stack: &Stack) {
    let dependencies = dependencies(stack);
    for finding in findings {
        let Some(fix) = &mut finding.fix else { continue };
        if !changes_compose(fix, &dependencies) {
            continue;
        }

        if stack.tool.compose_use == ComposeUse::Known {
            finding.fix = None;
        } else {
            fix.safety = Safety::Unsafe;
        }
    }
}

/// Adds to each help that takes a key of Compose or the labels of a container out of the file that Compose would lose them.
fn mention_compose(findings: &mut [Finding<Stated>]) {
    for finding in findings {
        let advice = if id::KEYS_OF_COMPOSE.contains(&finding.rule) {
            "if it needs the key, move that to a file that only Compose reads"
        } else if finding.rule == id::SERVICE_LABELS_WRONG_LEVEL {
            "if its containers need the labels, keep a copy under `labels`"
        } else {
            continue;
        };
        if finding.has_help() {
            finding.extend_help(|it| it.then(format!("Compose also runs this file; {advice}")));
        }
    }
}

/// Returns whether a fix removes something that only Swarm ignores or refuses, or changes one of the `dependencies`.
fn changes_compose(fix: &Fix, dependencies: &FxHashSet<Span>) -> bool {
    let removes = !fix.changes.is_empty() && fix.edits.iter().any(|it| it.replacement.is_empty());
    let only_removes = removes && fix.edits.iter().all(|it| it.replacement.is_empty());
    (removes && fix.effect == FixEffect::None)
        || (only_removes && fix.safety == Safety::Unsafe)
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

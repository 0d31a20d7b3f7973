//! Adjusts the findings for a stack that a deploy tool changes before Docker reads it.

use rustc_hash::FxHashSet;

use crate::diagnostic::Severity;
use crate::found::Found;
use crate::stack::Stack;
use crate::stack::loader::Likelihood;

/// Drops the findings and fixes that assume that Docker reads the files as they are written.
pub(crate) fn adjust_findings(found: &mut Found, stack: &Stack) {
    let tool = &stack.tool;
    if tool.is_merged {
        let certain = tool.compose_output.iter().filter(|it| it.likelihood == Likelihood::Certain);
        let refused: FxHashSet<_> = certain.map(|it| it.span).collect();
        found.listed_mut().retain(|it| match it.rule {
            "compose-output-refused" => true,
            "merge-loses-entry" => false,
            _ => it.severity != Severity::Error || !refused.contains(&it.span),
        });
    }
    if tool.is_rewritten {
        found.listed_mut().iter_mut().for_each(|it| it.fix = None);
    }
}

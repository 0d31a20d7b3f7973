//! Code actions that suppress a finding with an ignore comment.

use swarm_plan_core::source::Span;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::id;

use crate::lsp::actions::ExtraEffect;
use crate::lsp::actions::{ActionContext, EditorAction, adds_no_errors};

/// The maximum number of findings to try, since each comment needs another analysis.
const MAX_FINDINGS: usize = 20;

/// Returns an action for each rule with a finding in the requested range. A comment is offered only
/// if it suppresses the finding and leaves the deploy unchanged.
pub(super) fn of(context: &ActionContext) -> Vec<EditorAction> {
    let here = context.snapshot.findings().iter().filter(|it| context.touches(it.span));
    let mut found: Vec<EditorAction> = Vec::new();
    for finding in here.take(MAX_FINDINGS) {
        let title = format!("Ignore `{}` here", finding.rule);
        if found.iter().any(|action| action.title == title) {
            continue;
        }

        let mut candidates = edits(context, finding.rule, finding.span).into_iter();
        let edit = candidates.find(|edit| suppresses(context, edit, finding.rule));
        found.extend(edit.map(|edit| EditorAction {
            title,
            kind: "quickfix",
            resolves: Some((finding.rule, finding.span.range())),
            is_preferred: false,
            edits: vec![edit],
            extra: ExtraEffect::None,
        }));
    }

    found.extend(acceptances(context));
    found
}

/// Whether an edit suppresses a finding of `rule`, and has no other effect.
fn suppresses(context: &ActionContext, edit: &Edit, rule: &str) -> bool {
    let before = &context.snapshot.analysis;
    let after = context.after(std::slice::from_ref(edit));
    let count = |analysis: &Analysis, rule: &str| {
        analysis.diagnostics.iter().filter(|it| it.rule == rule).count()
    };

    after.specs == before.specs
        && adds_no_errors(before, &after)
        && count(&after, rule) < count(before, rule)
        && count(&after, id::UNUSED_IGNORE) <= count(before, id::UNUSED_IGNORE)
}

/// Returns actions that accept an effect of the edits since the last commit as intentional, such as a major upgrade of
/// a database. Each adds a comment like `ignore[image-major-jump: 17]`.
fn acceptances(context: &ActionContext) -> Vec<EditorAction> {
    let impacts = context.snapshot.consequences().iter();
    let here = impacts.filter(|it| it.can_be_planned() && context.touches(it.span));

    let actions = here.take(MAX_FINDINGS).filter_map(|impact| {
        let name = impact.intentional_name()?;
        // No action may copy a secret into the file.
        if context.snapshot.mask().redact(&name) != name {
            return None;
        }
        let mut candidates = edits(context, &name, impact.span).into_iter();
        // Prefer the last candidate, a comment above the line, where reports also tell the user to put it.
        let edit = candidates.rfind(|it| context.preserves_specs(std::slice::from_ref(it)))?;
        Some(EditorAction {
            title: format!("Accept this change with `ignore[{name}]`"),
            kind: "quickfix",
            resolves: Some((impact.rule, impact.span.range())),
            is_preferred: false,
            edits: vec![edit],
            extra: ExtraEffect::None,
        })
    });
    actions.collect()
}

/// Returns the candidate edits in order of preference: extend an existing ignore comment, add one
/// at the end of the line, or add one above the line.
fn edits(context: &ActionContext, rule: &str, span: Span) -> Vec<Edit> {
    let text = context.text();
    let start = text[..span.start().min(text.len())].rfind('\n').map_or(0, |it| it + 1);
    let rest = &text[start..];
    let line = rest.lines().next().unwrap_or_default().trim_end();

    let edit =
        |at: usize, text: String| Edit { span: Span::new(span.source, at, at), replacement: text };
    let mut found = Vec::new();

    if let Some(comment) = line.find("swarm-plan: ignore[")
        && let Some(end) = line[comment..].find(']')
    {
        found.push(edit(start + comment + end, format!(", {rule}")));
    }
    found.push(edit(start + line.len(), format!(" # swarm-plan: ignore[{rule}]")));

    let indent = &line[..line.len() - line.trim_start().len()];
    let line_break = if text.contains("\r\n") { "\r\n" } else { "\n" };
    found.push(edit(start, format!("{indent}# swarm-plan: ignore[{rule}]{line_break}")));
    found
}

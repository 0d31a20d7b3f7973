//! Code actions that apply the fixes of rules, individually or all together.

use similar::DiffTag;
use swarm_plan_core::source::Span;
use swarm_plan_lint::rules::framework::diagnostic::{Edit, Fix, Safety};
use swarm_plan_lint::rules::framework::edit::lines::{lines, steps};
use swarm_plan_lint::rules::framework::finding::Finding;
use swarm_plan_lint::rules::id;
use swarm_plan_project::deploy::fixing::{FixChoice, FixOutcome, FurtherFixes, RepositoryFixer};

use crate::lsp::actions::ExtraEffect;
use crate::lsp::actions::{ActionContext, EditorAction};

/// The kind of the code action that applies all safe fixes.
pub(super) const ALL: &str = "source.fixAll.swarm-plan";

/// The maximum number of findings to try, since each fix needs another analysis.
const MAX_FINDINGS: usize = 20;

/// Returns a quick fix for each fixable finding in the requested range.
///
/// A fix is unsafe if it would change a working deploy. Such a fix is still offered, but usually not
/// as the preferred one, which an editor applies with a single key. A fix that `--fix` would withhold is disabled.
pub(super) fn of(context: &ActionContext, fixer: &RepositoryFixer) -> Vec<EditorAction> {
    let snapshot = context.snapshot;
    let findings = snapshot.all_findings();
    let in_range: Vec<_> =
        findings.filter(|it| context.touches(it.span)).take(MAX_FINDINGS).collect();
    let mut diagnostics: Vec<_> = in_range.iter().copied().cloned().collect();
    fixer.guard.mark_unsafe(
        snapshot,
        &snapshot.sources,
        &snapshot.analysis.stack,
        &mut diagnostics,
    );

    let mut actions: Vec<EditorAction> = Vec::new();
    for (finding, masked) in in_range.into_iter().zip(snapshot.without_secrets(&diagnostics)) {
        let Some(fix) = &finding.fix else { continue };

        // Masking removes a fix that would reveal a secret, so do not offer it.
        let Some(Fix { safety, .. }) = masked.fix else { continue };
        // Findings that have the same fix need only one action.
        if actions.iter().any(|action| action.edits == fix.edits) {
            continue;
        }

        let Some(extra) = try_fix(context, fixer, finding) else { continue };
        let is_withheld = matches!(extra, ExtraEffect::Withheld(_));
        actions.push(EditorAction {
            title: title(fix.title()),
            kind: "quickfix",
            resolves: Some((finding.rule, finding.span.range())),
            is_preferred: !is_withheld && is_preferred(finding, safety),
            edits: fix.edits.clone(),
            extra,
        });
    }
    actions
}

/// Tries the fix of a `finding` on a copy of the repository. Returns the passwords that it removes, or the reason why
/// it is withheld, or `None` if it edits no stack file.
pub(super) fn try_fix(
    context: &ActionContext,
    fixer: &RepositoryFixer,
    finding: &Finding,
) -> Option<ExtraEffect> {
    let snapshot = context.snapshot;
    let given = std::slice::from_ref(finding);
    let outcome = fixer.fix(snapshot, FixChoice { files: &snapshot.files, given, further: None });
    if outcome.files.is_empty() {
        let reason = &outcome.withheld.first()?.reason;
        return Some(ExtraEffect::Withheld(snapshot.mask().message(reason)));
    }
    Some(ExtraEffect::RemovesPasswords(outcome.passwords))
}

/// Whether the editor may apply a fix with a single key: it is safe, or corrects a word or the punctuation of YAML.
fn is_preferred(finding: &Finding, safety: Safety) -> bool {
    safety == Safety::Safe
        || finding.has_spelling_fix()
        || [id::YAML_SYNTAX, id::CONSTRAINT_UNSATISFIABLE].contains(&finding.rule)
}

fn title(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |it| it.to_uppercase().chain(chars).collect())
}

/// Returns the "fix all" action, which applies all safe fixes to the stack files, or `None` if there are none.
///
/// It fixes a copy of the files, as `check --fix` would, and turns the difference into edits.
pub(super) fn all(context: &ActionContext, fixer: &RepositoryFixer) -> Option<EditorAction> {
    let snapshot = context.snapshot;
    let further = Some(FurtherFixes { max_safety: Safety::Safe, remove_unwanted: &|_| {} });
    let FixOutcome { before, fixed, files, passwords, .. } =
        fixer.fix(snapshot, FixChoice { files: &snapshot.files, given: &[], further });

    let mut edits = Vec::new();
    for file in files {
        let old = &before.get(file).text;
        let new = &fixed.sources.get(file).text;
        edits.extend(between(Span::new(file, 0, old.len()), old, new));
    }

    (!edits.is_empty()).then(|| EditorAction {
        title: "Apply all safe fixes".to_owned(),
        kind: ALL,
        resolves: None,
        is_preferred: false,
        edits,
        extra: ExtraEffect::RemovesPasswords(passwords),
    })
}

/// Returns the line-based edits that turn `old` into `new`. `whole` is the span of `old`, and tells which file they are
/// for.
pub(in crate::lsp) fn between(whole: Span, old: &str, new: &str) -> Vec<Edit> {
    let before = lines(old);
    let after = lines(new);
    let length = |lines: &[&str]| lines.iter().map(|it| it.len()).sum::<usize>();

    let mut edits = Vec::new();
    // The current byte offset in `old`.
    let mut at = 0;
    for step in steps(&before, &after) {
        let end = at + length(&before[step.old_range()]);
        if step.tag() != DiffTag::Equal {
            let span = Span::new(whole.source, at, end);
            edits.push(Edit { span, replacement: after[step.new_range()].concat() });
        }
        at = end;
    }
    edits
}

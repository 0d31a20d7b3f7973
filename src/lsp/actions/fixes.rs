//! The fixes of rules, one by one and all at once.

use similar::DiffTag;

use crate::diagnostic::{Edit, Safety};
use crate::edit::lines::{lines, steps};
use crate::fix;
use crate::lsp::actions::{Action, ActionContext};
use crate::source::{Sources, Span};

/// The kind of the action that fixes what can be fixed without asking.
pub(super) const ALL: &str = "source.fixAll.swarm-plan";

/// So many findings are looked at.
const MOST: usize = 20;

/// The fixes of the findings at the place.
pub(super) fn of(context: &ActionContext) -> Vec<Action> {
    let shown = &context.snapshot.findings;
    let here = context.snapshot.analysis.diagnostics.iter().enumerate().filter(|(_, it)| {
        it.span.source == context.source
            && it.span.start() <= context.range.end
            && context.range.start <= it.span.end()
    });
    let mut found: Vec<Action> = Vec::new();
    for (at, it) in here.take(MOST) {
        // A fix that shows a secret is shown to nobody.
        let is_shown = shown.get(at).is_some_and(|own| own.rule == it.rule && own.fix.is_some());
        let Some(fix) = it.fix.as_ref().filter(|_| is_shown) else { continue };
        if found.iter().any(|own| own.edits == fix.edits) {
            continue;
        }
        let mut analyze = |edits: &[Edit]| context.after(edits);
        if !fix::is_sound(&context.snapshot.analysis, at, &mut analyze) {
            continue;
        }
        found.push(Action {
            title: title(fix.title()),
            kind: "quickfix",
            resolves: Some((it.rule, it.span.range())),
            is_preferred: fix.safety == Safety::Safe || is_writing(&fix.edits),
            edits: fix.edits.clone(),
            elsewhere: None,
        });
    }
    found
}

/// Whether a fix removes nothing without putting something in its place: then one key may apply it.
fn is_writing(edits: &[Edit]) -> bool {
    edits.iter().all(|it| !it.replacement.is_empty())
}

fn title(text: &str) -> String {
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |it| it.to_uppercase().chain(chars).collect())
}

/// Everything that can be fixed without asking.
pub(super) fn all(context: &ActionContext) -> Option<Action> {
    let snapshot = context.snapshot;
    // Texts of env files are added by every analysis anew.
    let mut texts = Sources::default();
    let known = snapshot.files.len() + usize::from(snapshot.cluster.is_some());
    for (_, it) in snapshot.sources.all().take(known) {
        texts.add(it.name.clone(), it.text.clone());
    }
    let mut analyze = |sources: &mut Sources| snapshot.analyze(sources);
    let fixed = fix::fix(&texts, &snapshot.files, Safety::Safe, &mut analyze);
    let mut edits = Vec::new();
    for &file in &snapshot.files {
        let (old, new) = (&texts.get(file).text, &fixed.sources.get(file).text);
        edits.extend(between(Span::new(file, 0, old.len()), old, new));
    }
    (!edits.is_empty()).then(|| Action {
        title: "Apply all safe fixes".to_owned(),
        kind: ALL,
        resolves: None,
        is_preferred: false,
        edits,
        elsewhere: None,
    })
}

/// What makes one text of another, line by line.
pub(in crate::lsp) fn between(whole: Span, old: &str, new: &str) -> Vec<Edit> {
    let (before, after) = (lines(old), lines(new));
    let length = |lines: &[&str]| lines.iter().map(|it| it.len()).sum::<usize>();
    let mut edits = Vec::new();
    // How far the old text is gone through.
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

//! Code actions that correct a misspelled key or value in an inventory.

use swarm_plan_core::cluster::{Kind, Problem};
use swarm_plan_lint::behavior::message_format;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::id;

use crate::lsp::actions::ExtraEffect;
use crate::lsp::actions::{ActionContext, EditorAction};

/// Returns a quick fix for each misspelled word in the requested range.
pub(super) fn of(context: &ActionContext) -> Vec<EditorAction> {
    let here = context.snapshot.inventory.iter().filter(|it| context.touches(it.span));
    here.filter_map(|it| correction(it, context.text())).collect()
}

/// Returns a quick fix that replaces an unknown key or value in an inventory with the closest known one.
fn correction(problem: &Problem, text: &str) -> Option<EditorAction> {
    let (Kind::UnknownKey { key: word, known } | Kind::UnknownWord { word, known, .. }) =
        &problem.kind
    else {
        return None;
    };
    let meant = message_format::closest_spelling(word, known.iter().copied())?;
    // The span can cover more than the word, such as its quotes.
    let start = text.get(problem.span.range())?.find(word.as_str())?;

    let span = problem.span.part(start, start + word.len());
    Some(EditorAction {
        title: format!("Change to `{meant}`"),
        kind: "quickfix",
        resolves: Some((id::INVALID_INVENTORY, problem.span.range())),
        is_preferred: true,
        edits: vec![Edit { span, replacement: meant.to_owned() }],
        extra: ExtraEffect::None,
    })
}

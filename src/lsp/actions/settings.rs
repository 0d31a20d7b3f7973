//! Code actions that correct a misspelled key, value or rule ID in `swarm-plan.toml`.

use std::collections::BTreeMap;
use std::path::Path;

use gen_lsp_types::{CodeActionParams, TextEdit};
use serde_json::{Value, json};
use swarm_plan_core::source::SourceId;
use swarm_plan_lint::analysis::settings::spelling_fixes;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use toml::de::DeTable;

use crate::lsp::edits;
use crate::lsp::server::Server;

/// Returns a quick fix for each misspelled word in the requested range of a settings file, `swarm-plan.toml`. A fix
/// that would leave invalid TOML is not offered.
pub(super) fn of(server: &Server, path: &Path, params: &CodeActionParams) -> Vec<Value> {
    let Some(document) = server.documents.get(path) else { return Vec::new() };
    let requested = document.lines.bytes(&document.text, params.range);

    let to_action = |fix: Edit| {
        let range = document.lines.range(&document.text, fix.span.range());
        let title = format!("Change to `{}`", fix.replacement.trim_matches('"'));
        let resolved: Vec<_> =
            params.context.diagnostics.iter().filter(|it| it.range == range).collect();
        let changes = [(path.to_owned(), vec![TextEdit::new(range, fix.replacement)])];
        json!({
            "title": title,
            "kind": "quickfix",
            "isPreferred": true,
            "diagnostics": resolved,
            "edit": edits::workspace(server, BTreeMap::from(changes)),
        })
    };

    spelling_fixes(SourceId::default(), &document.text)
        .into_iter()
        .filter(|it| it.span.start() <= requested.end && requested.start <= it.span.end())
        .filter(|it| keeps_valid_toml(it, &document.text))
        .map(to_action)
        .collect()
}

/// Whether the file still parses after a fix. It does not if it has both `fail_on` and `fail-on`.
fn keeps_valid_toml(fix: &Edit, text: &str) -> bool {
    let mut fixed = text.to_owned();
    fixed.replace_range(fix.span.range(), &fix.replacement);
    DeTable::parse(&fixed).is_ok()
}

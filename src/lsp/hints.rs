//! What stands above the names of services and behind them: what a deploy does, and where tasks go.

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use gen_lsp_types::Range as LspRange;
use serde_json::{Value, json};

use crate::lsp::convert::{Encoding, Lines};
use crate::lsp::placement::Placement;
use crate::lsp::preview::DeployPreview;
use crate::lsp::preview_requests::PreviewKind;
use crate::lsp::server::Server;
use crate::lsp::typing::{Changed, services};

/// The command of the editor that shows the plan of a file.
const PLAN: &str = "swarm-plan.plan";

/// What is known now, at the places that the services have now.
pub(super) fn answer(
    server: &mut Server,
    path: &Path,
    kind: PreviewKind,
    range: Option<LspRange>,
) -> Value {
    let Some((services, preview)) = visible_services(server, path) else { return json!([]) };
    let Some(document) = server.documents.get(path) else { return json!([]) };
    let (lines, text) = (&document.lines, &document.text);
    let lens = |(name, span): (String, Range<usize>)| {
        // One that is being typed has its line already, so that the text jumps only once.
        let title = preview.summaries.get(&name).map_or("new service", String::as_str);
        let command = if server.client.has_command(PLAN) {
            json!({ "title": title, "command": PLAN, "arguments": [server.client.uri(path)] })
        } else {
            json!({ "title": title, "command": "" })
        };
        json!({ "range": lines.range(text, span), "command": command })
    };
    let hint = |(name, span): (String, Range<usize>)| {
        let placement = preview.placements.iter().find(|it| it.service == name)?;
        let position = lines.position(text, lines.line(text, lines.line_of(span.start)).end);
        let is_in_range =
            range.is_none_or(|it| (it.start.line..=it.end.line).contains(&position.line));
        is_in_range.then(|| {
            json!({
                "position": position,
                "label": placement.short(),
                "paddingLeft": true,
                "tooltip": placement.long(),
            })
        })
    };
    match kind {
        PreviewKind::Lenses if preview.summaries.is_empty() => json!([]),
        PreviewKind::Lenses => services.into_iter().map(lens).collect(),
        PreviewKind::Hints => services.into_iter().filter_map(hint).collect(),
    }
}

/// A service and the place of its name.
type ServiceName = (String, Range<usize>);

/// The services of an open text, those among them that a broken line hides.
fn visible_services(
    server: &mut Server,
    path: &Path,
) -> Option<(Vec<ServiceName>, Arc<DeployPreview>)> {
    let tree = server.tree(path)?;
    let cached = server.cached_preview(path)?;
    let mut found = services(&tree.document.root);
    if (cached.is_held() || !tree.document.errors.is_empty())
        && let Some(id) = cached.previewed.source(path)
        && let Some(old) = cached.previewed.analysis.stack.files.iter().find(|it| it.source == id)
    {
        let text = &cached.previewed.sources.get(id).text;
        let (before, now) =
            (Lines::of(text, Encoding::Utf8), Lines::of(&tree.text, Encoding::Utf8));
        let changed = Changed::between(text, &tree.text);
        let old = services(&old.document.root);
        // What a broken line makes of the keys below is none.
        found.retain(|(name, span)| {
            changed.is_new(now.line_of(span.start)) || old.iter().any(|it| it.0 == *name)
        });
        for (name, span) in old {
            let line = before.line_of(span.start);
            if let Some(moved) = changed.line(line).filter(|_| found.iter().all(|it| it.0 != name))
            {
                let start = now.line(&tree.text, moved).start;
                let start = start + span.start - before.line(text, line).start;
                found.push((name, start..start + span.len()));
            }
        }
        found.sort_by_key(|it| it.1.start);
    }
    Some((found, Arc::clone(&cached.preview)))
}

impl Server {
    /// Where the tasks of a file's stack go: the last known answer. Without one, a small stack is placed
    /// now.
    pub(super) fn placements(&mut self, path: &Path) -> Option<Vec<Placement>> {
        let cached = self.cached_preview(path).map(|it| it.preview.placements.clone());
        if let Some(cached) = cached.filter(|it| !it.is_empty()) {
            return Some(cached);
        }
        let snapshot = self.snapshot(path).filter(|it| !it.is_large())?;
        Some(snapshot.placements().to_vec())
    }

    /// Has the client ask again for hints and lenses.
    pub(super) fn refresh_hints(&mut self) -> std::io::Result<()> {
        let can = self.client.refreshes;
        for (can, method) in
            [(can.hints, "workspace/inlayHint/refresh"), (can.lenses, "workspace/codeLens/refresh")]
        {
            if can {
                self.ask("refresh", method, Value::Null)?;
            }
        }
        Ok(())
    }
}

//! Renders a deploy preview as code lenses above services and inlay hints after their names.

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use gen_lsp_types::{Position, Range as LspRange};
use serde_json::{Value, json};

use crate::lsp::convert::{ColumnEncoding, LineStarts};
use crate::lsp::placement::PlacementSummary;
use crate::lsp::preview::{DeployPreview, PreviewBaseline};
use crate::lsp::preview_requests::PreviewKind;
use crate::lsp::server::Server;
use crate::lsp::typing::{ChangedLines, services};

/// The editor command that shows the plan of a file.
const PLAN: &str = "swarm-plan.plan";

/// The editor command that shows the diff of a file. Its second argument is `commit` or `swarm`.
const DIFF: &str = "swarm-plan.diff";

/// The maximum number of characters in a lens. Editors do not wrap lenses.
const MAX_LENS_LENGTH: usize = 100;

/// Builds the response to a request for code lenses or inlay hints. A lens above a service says what a deploy does to
/// it, and a hint at the end of its line names its nodes. Hints are limited to the `range`.
///
/// The texts come from the cached preview of the deploy, which may be outdated, but the positions are current.
pub(super) fn answer(
    server: &mut Server,
    path: &Path,
    kind: PreviewKind,
    range: Option<LspRange>,
) -> Value {
    let Some((services, preview)) = visible_services(server, path) else { return json!([]) };
    let Some(document) = server.documents.get(path) else { return json!([]) };
    let lines = &document.lines;
    let text = &document.text;

    let lens = |(name, span): (String, Range<usize>)| {
        let title = match preview.summaries.get(&name) {
            // A service about which there is nothing to say gets no lens.
            Some(summary) => summary.as_deref()?,
            // The previewed deploy fails before it creates any service.
            None if preview.is_refused => return None,
            // The service was added after the preview was made. Give it a lens while it is still being typed, so that
            // the text below it moves only once.
            None => "new service",
        };
        Some(
            json!({ "range": lines.range(text, span), "command": lens_command(server, path, title, preview.baseline) }),
        )
    };

    let hint = |(name, span): (String, Range<usize>)| {
        let placement = preview.placements.iter().find(|it| it.service == name)?;
        let position = lines.position(text, lines.line(text, lines.line_of(span.start)).end);
        let is_in_range =
            range.is_none_or(|it| (it.start.line..=it.end.line).contains(&position.line));
        is_in_range.then(|| inlay_hint(position, placement))
    };

    match kind {
        // The preview knows no service at all. Show no lenses rather than call every service new.
        PreviewKind::Lenses if preview.summaries.is_empty() => json!([]),
        PreviewKind::Lenses => services.into_iter().filter_map(lens).collect(),
        PreviewKind::Hints => services.into_iter().filter_map(hint).collect(),
    }
}

/// Returns the title of a code lens and the command that a click on it runs. The command is empty if the editor
/// supports no suitable one.
///
/// `baseline` is what the lens compares the stack with. For the last commit, `diff` is preferred, because `plan` does
/// not know that commit, and so would miss an upgrade of a database.
fn lens_command(
    server: &Server,
    path: &Path,
    title: &str,
    baseline: Option<PreviewBaseline>,
) -> Value {
    let title = shortened(title);
    let old_side = match baseline {
        Some(PreviewBaseline::LastCommit) => Some("commit"),
        Some(PreviewBaseline::RunningSwarm) => Some("swarm"),
        // `plan` compares with the swarm in the inventory by itself.
        Some(PreviewBaseline::SavedSwarm) | None => None,
    };
    if let Some(old_side) = old_side.filter(|_| server.client.has_command(DIFF)) {
        json!({ "title": title, "command": DIFF, "arguments": [server.client.uri(path), old_side] })
    } else if server.client.has_command(PLAN) {
        json!({ "title": title, "command": PLAN, "arguments": [server.client.uri(path)] })
    } else {
        json!({ "title": title, "command": "" })
    }
}

/// Cuts a long lens at a word boundary. The hover of the service has the full text.
fn shortened(title: &str) -> String {
    if title.chars().count() <= MAX_LENS_LENGTH {
        return title.to_owned();
    }

    let start: String = title.chars().take(MAX_LENS_LENGTH - 1).collect();
    let words = start.rsplit_once(' ').map_or(start.as_str(), |(words, _)| words);
    format!("{}…", words.trim_end_matches([' ', ',', ';', ':', '|']))
}

fn inlay_hint(position: Position, placement: &PlacementSummary) -> Value {
    json!({
        "position": position,
        "label": placement.short(),
        "paddingLeft": true,
        "tooltip": placement.long(),
    })
}

/// The name of a service and the byte range of that name.
type ServiceName = (String, Range<usize>);

/// Returns the services of an open document and the preview of its stack. Includes services that a
/// half-typed line hides from the parser.
fn visible_services(
    server: &mut Server,
    path: &Path,
) -> Option<(Vec<ServiceName>, Arc<DeployPreview>)> {
    let tree = server.tree(path)?;
    let cached = server.cached_preview(path)?;

    let mut found = services(&tree.document.root);
    // If the preview is held at an earlier version, or the parser reports errors, the file is probably half typed. The
    // services of the previewed version then fill the gaps.
    if (cached.is_held() || !tree.document.errors.is_empty())
        && let Some(id) = cached.previewed.source(path)
        && let Some(old) = cached.previewed.analysis.stack.files.iter().find(|it| it.source == id)
    {
        let old_text = &cached.previewed.sources.get(id).text;
        carry_over(&mut found, &tree.text, services(&old.document.root), old_text);
    }
    Some((found, Arc::clone(&cached.preview)))
}

/// Corrects the services that the parser has `found` in a half-typed `text`, using the `old` ones from an earlier
/// version. This keeps the lenses and hints in place while the user types.
fn carry_over(found: &mut Vec<ServiceName>, text: &str, old: Vec<ServiceName>, old_text: &str) {
    let before = LineStarts::of(old_text, ColumnEncoding::Utf8);
    let now = LineStarts::of(text, ColumnEncoding::Utf8);
    let changed = ChangedLines::between(old_text, text);
    let has = |services: &[ServiceName], name: &str| services.iter().any(|(own, _)| own == name);

    // A broken line can make the keys below it parse as services. Keep only names that were
    // services before or are on a changed line.
    found.retain(|(name, span)| changed.is_new(now.line_of(span.start)) || has(&old, name));

    // A broken line can also hide services. Add those on unchanged lines, at their current positions.
    for (name, span) in old {
        let line = before.line_of(span.start);
        if let Some(moved) = changed.line(line)
            && !has(found, &name)
        {
            let column = span.start - before.line(old_text, line).start;
            let start = now.line(text, moved).start + column;
            found.push((name, start..start + span.len()));
        }
    }
    found.sort_by_key(|(_, span)| span.start);
}

impl Server {
    /// Returns the task placements from the cached preview. If it has none, computes them now for a
    /// small stack and returns `None` for a large one.
    pub(super) fn placements(&mut self, path: &Path) -> Option<Vec<PlacementSummary>> {
        let cached = self.cached_preview(path).map(|it| it.preview.placements.clone());
        if let Some(cached) = cached.filter(|it| !it.is_empty()) {
            return Some(cached);
        }
        let snapshot = self.snapshot(path).filter(|it| !it.is_large())?;
        Some(snapshot.placements().to_vec())
    }

    /// Asks the client to request inlay hints and code lenses again.
    pub(super) fn refresh_hints(&mut self) -> std::io::Result<()> {
        let can = self.client.refreshes;
        for (can, method) in
            [(can.hints, "workspace/inlayHint/refresh"), (can.lenses, "workspace/codeLens/refresh")]
        {
            if can {
                self.send_request("refresh", method, Value::Null)?;
            }
        }
        Ok(())
    }
}

//! Hover information for YAML anchors and aliases.

use std::ops::Range;

use swarm_plan_core::hidden::merge_spans;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::{Anchor, Node};

use crate::lsp::server::Server;
use crate::lsp::symbols::{entries, items};
use crate::lsp::target::{holds, written};
use crate::lsp::trees::ParsedStackFile;

/// The maximum number of lines that are shown of an anchor's content.
const MAX_LINES: usize = 30;

/// Describes the anchor or alias at `offset`.
pub(super) fn at(
    server: &mut Server,
    tree: &ParsedStackFile,
    offset: usize,
) -> Option<(String, Span)> {
    for anchor in &tree.document.anchors {
        let name = &anchor.name;
        if holds(anchor.span, offset) {
            let count = anchor.uses.len();
            let times = if count == 1 { "once".to_owned() } else { format!("{count} times") };
            return Some((format!("**anchor** `{name}`, used {times}"), anchor.span));
        }
        if let Some(alias) = anchor.uses.iter().find(|it| holds(**it, offset)) {
            let line = tree.text[..anchor.span.start()].matches('\n').count() + 1;
            let content = content_bytes(tree, anchor).and_then(|it| masked(server, tree, it));
            let content = content.map_or_default(|it| code_block(&it));
            return Some((
                format!("**alias** for the anchor `{name}` in line {line}{content}"),
                *alias,
            ));
        }
    }
    None
}

/// Returns the bytes from an anchor to the end of its value.
fn content_bytes(tree: &ParsedStackFile, anchor: &Anchor) -> Option<Range<usize>> {
    let start = anchor.span.end();
    let mut node = &tree.document.root;
    while node.span().start() < anchor.span.start() {
        node = written_children(node).find(|it| written(it).end() >= start)?;
    }

    // A value that the tree lacks, as in `<<: &base {…}`, leads to the value of a later key.
    let between = tree.text.get(start..node.span().start()).unwrap_or_default();
    let has_key = between.lines().any(|line| {
        line.split('#').next().is_some_and(|before_comment| before_comment.contains(':'))
    });
    (!has_key).then(|| start..node.span().end())
}

/// Returns the items of a list, or the values of a mapping except those that are merged into it.
fn written_children(node: &Node) -> impl Iterator<Item = &Node> {
    let own = entries(Some(node)).filter(|it| it.key.via.is_none());
    own.map(|it| &it.node).chain(items(Some(node)))
}

/// Returns a part of a file, without what is secret in any stack that uses the file.
fn masked(server: &mut Server, tree: &ParsedStackFile, bytes: Range<usize>) -> Option<String> {
    let files = server.files();
    let jobs = server.projects.stacks_of(&tree.path, &files);
    let stacks: Vec<_> = jobs.into_iter().map(|it| server.current_snapshot(it, &files)).collect();

    let mut secrets = Vec::new();
    for stack in &stacks {
        // Without a check of this very text, it is not known where the secrets are.
        let source =
            stack.source(&tree.path).filter(|it| stack.sources.get(*it).text == *tree.text)?;
        let spans = stack.report.hidden().spans.iter().filter(|it| it.source == source);
        secrets.extend(spans.map(|it| Span::new(SourceId::default(), it.start(), it.end())));
    }

    let mut text = tree.text.get(bytes.clone())?.to_owned();
    let in_text = |offset: usize| offset.clamp(bytes.start, bytes.end) - bytes.start;
    for secret in merge_spans(secrets).iter().rev() {
        let range = in_text(secret.start())..in_text(secret.end());
        if !range.is_empty() {
            text.replace_range(range, "***");
        }
    }
    Some(stacks.iter().fold(text, |text, stack| stack.mask().message(&text)))
}

/// Formats the text after an anchor as a new paragraph of Markdown, without the indentation that it has in the file.
fn code_block(content: &str) -> String {
    let (first, below) = content.split_once('\n').unwrap_or((content, ""));
    let first = first.trim();
    let filled = below.lines().filter(|it| !it.trim().is_empty());
    let indent = filled.map(|it| it.len() - it.trim_start_matches(' ').len()).min().unwrap_or(0);

    let mut lines: Vec<&str> =
        below.lines().map(|it| it.get(indent..).unwrap_or_default()).collect();
    if !first.is_empty() {
        lines.insert(0, first);
    }
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines.push("…");
    }

    // The content must not be able to close the block.
    let backticks = content.split(|it| it != '`').map(str::len).max().unwrap_or(0);
    let fence = "`".repeat(backticks.max(2) + 1);
    format!("\n\n{fence}yaml\n{}\n{fence}", lines.join("\n").trim_end())
}

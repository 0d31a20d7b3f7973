//! Features based on a file's structure: symbols, folding ranges, selection ranges and links.

use std::path::Path;

use gen_lsp_types::{
    DocumentLink, DocumentLinkParams, DocumentSymbolParams, FoldingRange, FoldingRangeKind,
    FoldingRangeParams, Range, SelectionRange, SelectionRangeParams, SymbolKind, Uri,
    WorkspaceSymbolParams,
};
use serde_json::{Value, json};
use swarm_plan_core::source::Span;
use swarm_plan_core::yaml::{Entry, Node, Value as Yaml};

use crate::lsp::complete::matches;
use crate::lsp::convert::{LineStarts, normalize_path, path_of};
use crate::lsp::files::OpenDocument;
use crate::lsp::project::SETTINGS;
use crate::lsp::server::Server;
use crate::lsp::target::{holds, written};
use crate::lsp::trees::ParsedStackFile;

/// The nesting depth of document symbols, which reaches the keys of a service.
const MAX_SYMBOL_DEPTH: usize = 3;

/// The maximum number of results for `workspace/symbol`.
const MAX_WORKSPACE_SYMBOLS: usize = 1_000;

/// Handles `textDocument/documentSymbol`.
pub(super) fn symbols(server: &mut Server, params: &DocumentSymbolParams) -> Option<Value> {
    let path = path_of(&params.text_document.uri);
    let (document, tree) = open(server, &path)?;
    let uri = server.client.uri(&path);
    let all = entries(&document, &tree.document.root, &mut Vec::new());
    if server.client.hierarchical_symbols {
        return Some(json!(all));
    }
    let mut flat = Vec::new();
    flatten(&all, "", &uri, &mut flat);
    Some(json!(flat))
}

fn open(server: &mut Server, path: &Path) -> Option<(OpenDocument, ParsedStackFile)> {
    if !server.is_stack(path) {
        return None;
    }
    Some((server.documents.get(path)?.clone(), server.tree(path)?))
}

/// Returns the editor's outline of a YAML mapping: a `DocumentSymbol` for each key, with its nested keys as children.
///
/// `path` has the keys that lead to `node`, and is the same again on return. Keys that come from an alias (`via`) are
/// left out, because their text is at the anchor.
fn entries(document: &OpenDocument, node: &Node, path: &mut Vec<String>) -> Vec<Value> {
    if path.len() >= MAX_SYMBOL_DEPTH || node.place.via.is_some() {
        return Vec::new();
    }

    let map = node.as_map();
    let written_here = map.into_iter().flat_map(|it| &it.entries).filter(|it| it.key.via.is_none());
    let mut found = Vec::new();
    for entry in written_here {
        path.push(entry.key.text.clone());
        let text = &document.text;
        let name = if entry.key.text.trim().is_empty() { "(empty)" } else { &entry.key.text };

        let mut symbol = json!({
            "name": name,
            "kind": kind(path),
            "range": document.lines.range(text, extent(entry).range()),
            "selectionRange": document.lines.range(text, entry.key.span.range()),
            "children": entries(document, &entry.node, path),
        });
        if let Some(detail) = detail(path, entry) {
            symbol["detail"] = json!(detail);
        }

        found.push(symbol);
        path.pop();
    }
    found
}

/// Returns the span of a key together with its value.
fn extent(entry: &Entry) -> Span {
    let end = written(&entry.node).end().max(entry.key.span.end());
    Span::new(entry.key.span.source, entry.key.span.start(), end)
}

/// Returns the image to show next to a service or its `image` key.
fn detail(path: &[String], entry: &Entry) -> Option<String> {
    let image = if matches(path, "services.*") {
        entry.node.get("image")?
    } else if matches(path, "services.*.image") {
        &entry.node
    } else {
        return None;
    };
    image.as_text().map(str::to_owned)
}

fn kind(path: &[String]) -> SymbolKind {
    match (path.first().map(String::as_str), path.len()) {
        (_, 1) => SymbolKind::Namespace,
        (Some("services"), 2) => SymbolKind::Class,
        (Some("networks"), 2) => SymbolKind::Interface,
        (Some("secrets"), 2) => SymbolKind::Key,
        (Some("configs"), 2) => SymbolKind::File,
        (Some("volumes"), 2) => SymbolKind::Object,
        _ => SymbolKind::Property,
    }
}

fn flatten(all: &[Value], container: &str, uri: &Uri, found: &mut Vec<Value>) {
    for it in all {
        let name = it["name"].as_str().unwrap_or_default();
        let location = json!({ "uri": uri, "range": it["range"] });
        let symbol = json!({
            "name": name, "kind": it["kind"], "location": location, "containerName": container,
        });
        found.push(symbol);
        flatten(it["children"].as_array().map_or(&[], Vec::as_slice), name, uri, found);
    }
}

/// Handles `workspace/symbol` by searching the declarations of all stacks in the workspace.
pub(super) fn workspace(server: &mut Server, params: &WorkspaceSymbolParams) -> Vec<Value> {
    let query = params.query.to_lowercase();
    let mut paths: Vec<_> = server.documents.keys().cloned().collect();
    for folder in server.client.folders.clone() {
        // Any path in the folder selects its project. The settings file need not exist.
        let stacks = server.projects.all(&folder.join(SETTINGS), &server.files());
        paths.extend(stacks.into_iter().flat_map(|it| it.key.files));
    }
    paths.sort();
    paths.dedup();

    let mut found = Vec::new();
    for path in paths {
        let Some(tree) = server.tree(&path) else { continue };
        let lines = LineStarts::of(&tree.text, server.client.encoding);
        let declared = crate::lsp::symbols::of(&tree).into_iter().filter(|it| it.is_declaration);
        for symbol in declared.filter(|it| is_subsequence(&query, &it.name.to_lowercase())) {
            let Some(section) = symbol.kind.section() else { continue };
            let range = lines.range(&tree.text, symbol.range.clone());
            let location = json!({ "uri": server.client.uri(&path), "range": range });
            let kind = kind(&[section.to_owned(), symbol.name.clone()]);
            found.push(json!({
                "name": symbol.name, "kind": kind, "location": location, "containerName": section,
            }));
        }
        if found.len() >= MAX_WORKSPACE_SYMBOLS {
            break;
        }
    }

    // The search has parsed files that are not open. Don't keep their trees in memory.
    server.drop_closed_trees();
    found.truncate(MAX_WORKSPACE_SYMBOLS);
    found
}

fn is_subsequence(query: &str, name: &str) -> bool {
    let mut rest = name.chars();
    query.chars().all(|it| rest.any(|own| own == it))
}

/// Handles `textDocument/foldingRange`.
pub(super) fn folds(server: &mut Server, params: &FoldingRangeParams) -> Vec<FoldingRange> {
    let path = path_of(&params.text_document.uri);
    let Some((document, tree)) = open(server, &path) else { return Vec::new() };

    let mut found = Vec::new();
    let mut fold = |start: usize, end: usize, kind: Option<FoldingRangeKind>| {
        let first = document.lines.line_of(start);
        let last = document.lines.line_of(end);
        if last > first {
            let start_line = first as u32;
            let end_line = last as u32;
            found.push(FoldingRange { start_line, end_line, kind, ..FoldingRange::default() });
        }
    };

    for_each_block(&tree.document.root, |start, end| {
        let trimmed_end = document.text.get(..end).unwrap_or_default().trim_end().len();
        fold(start, trimmed_end, None);
    });

    // Comments on consecutive lines fold together.
    let comments: Vec<_> = tree.document.comments.iter().filter(|it| it.own_line).collect();
    let line = |span: Span| document.lines.line_of(span.start());
    for block in comments.chunk_by(|above, below| line(above.span) + 1 == line(below.span)) {
        if let [first, .., last] = block {
            fold(first.span.start(), last.span.start(), Some(FoldingRangeKind::Comment));
        }
    }

    found.sort_by_key(|it| (it.start_line, it.end_line));
    found.dedup();
    found
}

/// Visits the start and the end of each entry and list item that does not come from an alias.
fn for_each_block(root: &Node, mut visit: impl FnMut(usize, usize)) {
    let mut open = vec![root];
    while let Some(node) = open.pop() {
        match &node.value {
            Yaml::Map(map) if node.place.via.is_none() => {
                for entry in &map.entries {
                    if entry.key.via.is_none() && entry.node.place.via.is_none() {
                        visit(entry.key.span.start(), entry.node.span().end());
                        open.push(&entry.node);
                    }
                }
            }
            Yaml::List(items) if node.place.via.is_none() => {
                for item in items.iter().filter(|it| it.place.via.is_none()) {
                    visit(item.span().start(), item.span().end());
                    open.push(item);
                }
            }
            _ => {}
        }
    }
}

/// Handles `textDocument/selectionRange`.
pub(super) fn selections(
    server: &mut Server,
    params: &SelectionRangeParams,
) -> Vec<SelectionRange> {
    let path = path_of(&params.text_document.uri);
    let Some((document, tree)) = open(server, &path) else { return Vec::new() };
    let offsets = params.positions.iter().map(|it| document.lines.offset(&document.text, *it));
    offsets.map(|offset| selection(&document, &tree.document.root, offset)).collect()
}

/// Returns the steps of the editor's "expand selection" at `offset`: the innermost YAML element, with each wider one as
/// its parent, up to the whole document.
fn selection(document: &OpenDocument, root: &Node, offset: usize) -> SelectionRange {
    let text = &document.text;
    let mut spans = vec![Span::new(root.span().source, 0, text.len())];
    let mut node = root;
    while let Some((around, next)) = child_spans_at(node, offset) {
        spans.extend(around);
        match next {
            Some(next) => node = next,
            None => break,
        }
    }

    let mut found: Option<SelectionRange> = None;
    let mut last: Option<Range> = None;
    for span in spans {
        let range = document.lines.range(text, span.range());
        // Skip a step that would not widen the selection.
        if last != Some(range) {
            found = Some(SelectionRange { range, parent: found.take().map(Box::new) });
            last = Some(range);
        }
    }
    found.unwrap_or(SelectionRange { range: Range::default(), parent: None })
}

/// Takes one step down the YAML tree for "expand selection": finds the child of `node` that contains `offset`. Returns
/// its spans from outermost to innermost, such as a whole entry and then its value, and the node to descend into next.
///
/// Returns `None` for a scalar, between the children, and for an alias (`via`), whose children are written elsewhere.
fn child_spans_at(node: &Node, offset: usize) -> Option<(Vec<Span>, Option<&Node>)> {
    if node.place.via.is_some() {
        return None;
    }

    match &node.value {
        Yaml::Map(map) => {
            let mut written_here = map.entries.iter().filter(|it| it.key.via.is_none());
            let entry = written_here.find(|it| holds(extent(it), offset))?;

            let whole = extent(entry);
            if holds(entry.key.span, offset) {
                return Some((vec![whole, entry.key.span], None));
            }
            if holds(written(&entry.node), offset) {
                return Some((vec![whole, written(&entry.node)], Some(&entry.node)));
            }
            Some((vec![whole], None))
        }
        Yaml::List(items) => {
            let item = items.iter().find(|it| holds(written(it), offset))?;
            Some((vec![written(item)], Some(item)))
        }
        _ => None,
    }
}

/// The keys whose values are paths of local files.
const FILES: &[&str] =
    &["services.*.env_file", "services.*.env_file.*", "secrets.*.file", "configs.*.file"];

/// Handles `textDocument/documentLink`, with links to local files and to images on Docker Hub.
pub(super) fn links(server: &mut Server, params: &DocumentLinkParams) -> Vec<DocumentLink> {
    let path = path_of(&params.text_document.uri);
    let Some((document, tree)) = open(server, &path) else { return Vec::new() };
    let folder = server.projects.folder_of(&path);

    let mut found = Vec::new();
    for_each_text(&tree.document.root, |keys, text, span| {
        // With a variable, as in `${ENV}.env`, the text is not the real name, so a link would lead nowhere.
        let target = if text.is_empty() || text.contains('$') {
            None
        } else if FILES.iter().any(|it| matches(keys, it)) {
            Some(server.client.uri(&normalize_path(&folder.join(text))))
        } else if matches(keys, "services.*.image") {
            hub(text)
        } else {
            None
        };

        if target.is_some() {
            let range = document.lines.range(&document.text, span.range());
            found.push(DocumentLink { range, target, tooltip: None, data: None });
        }
    });

    found.sort_by_key(|it| it.range.start);
    found
}

/// Visits the strings that could become links, each with the keys that lead to it. Skips those that come from an alias
/// or a merge key (`via`).
fn for_each_text(root: &Node, mut visit: impl FnMut(&[String], &str, Span)) {
    let mut open = vec![(Vec::<String>::new(), root)];
    while let Some((path, node)) = open.pop() {
        let below = |step: String| path.iter().cloned().chain([step]).collect::<Vec<_>>();
        match &node.value {
            // The deepest link is four levels down, at `services.web.env_file.0`.
            _ if node.place.via.is_some() || path.len() > 4 => {}
            Yaml::Map(map) => {
                let own = map.entries.iter().filter(|it| it.key.via.is_none());
                open.extend(own.map(|entry| (below(entry.key.text.clone()), &entry.node)));
            }
            Yaml::List(items) => {
                open.extend(
                    items.iter().enumerate().map(|(at, item)| (below(at.to_string()), item)),
                );
            }
            Yaml::Text(text) => visit(&path, text, node.span()),
            _ => {}
        }
    }
}

/// Returns the URL of an image's page on Docker Hub, or `None` if the image is hosted elsewhere.
fn hub(image: &str) -> Option<Uri> {
    let name = swarm_plan_core::image::image_repository_name(image);
    // The name goes into the URL without escaping.
    let plain = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
    if !name.chars().all(plain) || name.is_empty() {
        return None;
    }

    let page = match name.split_once('/') {
        // Official images, such as `nginx`, have their pages under `_`.
        None => format!("_/{name}"),
        // A first component with a dot, or `localhost`, names another registry.
        Some((host, _)) if host.contains('.') || host == "localhost" => return None,
        // Names on Docker Hub have at most two components.
        Some((_, rest)) if rest.contains('/') => return None,
        Some(_) => format!("r/{name}"),
    };
    Some(Uri(format!("https://hub.docker.com/{page}")))
}

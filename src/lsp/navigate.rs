//! Go to definition, find references, highlight and rename.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gen_lsp_types::{
    DefinitionParams, DocumentHighlight, DocumentHighlightKind, DocumentHighlightParams, Location,
    MessageType, PrepareRenameParams, ReferenceParams, RenameParams, TextDocumentPositionParams,
    TextEdit,
};
use lsp_server::ErrorCode;
use serde_json::{Value, json};
use swarm_plan_core::stack::keys::Names;

use crate::lsp::convert::{Lines, path_of};
use crate::lsp::edits;
use crate::lsp::hosts::{Host, Stacks};
use crate::lsp::server::{RequestError, Server};
use crate::lsp::symbols::{self, Kind, Symbol};
use crate::lsp::traefik;
use crate::lsp::trees::Tree;
use crate::output::few;
use crate::rules::calls::ServiceId;

/// A position in a stack file, and what is written there.
struct Cursor {
    path: PathBuf,
    offset: usize,
    /// The parsed files of the stacks that include the file.
    trees: Vec<Tree>,
    symbol: Option<Symbol>,
}

impl Cursor {
    fn at(server: &mut Server, at: &TextDocumentPositionParams) -> Option<Self> {
        let path = path_of(&at.text_document.uri);
        if !server.is_stack(&path) {
            return None;
        }
        let document = server.documents.get(&path)?;
        let offset = document.lines.offset(&document.text, at.position);
        let trees = server.trees(&path);
        let symbol = symbols::at(&trees, &path, offset);
        Some(Self { path, offset, trees, symbol })
    }

    /// Returns the hosts at the position.
    fn hosts<'h>(&self, all: &'h [Host]) -> impl Iterator<Item = &'h Host> {
        let holds = |it: &Range<usize>| it.start <= self.offset && self.offset <= it.end;
        all.iter().filter(move |it| it.path == self.path && holds(&it.range))
    }

    /// Returns the symbol to rename: the one at the position, or the service's name in a host.
    fn renamed(&self, server: &Server) -> Option<Symbol> {
        self.symbol.clone().or_else(|| {
            let stacks = Stacks::of(server, &self.path);
            let all = stacks.own_hosts();
            let host = self.hosts(&all).next()?;
            let name = host.services.first()?.service.clone();
            let range = stacks.certain_name(host, &name, &all)?;
            Some(Symbol {
                kind: Kind::Service,
                name,
                path: self.path.clone(),
                range,
                is_declaration: false,
            })
        })
    }
}

/// Converts byte ranges of files to locations.
struct Locator<'s> {
    server: &'s Server,
    files: BTreeMap<PathBuf, Option<(Arc<String>, Lines)>>,
}

impl<'s> Locator<'s> {
    fn new(server: &'s Server) -> Self {
        Self { server, files: BTreeMap::new() }
    }

    /// Returns `None` if the file cannot be read.
    fn locate(&mut self, path: &Path, range: &Range<usize>) -> Option<Location> {
        let (text, lines) = (self.files.entry(path.to_owned()))
            .or_insert_with(|| {
                let text = self.server.files().text(path)?;
                let lines = Lines::of(&text, self.server.client.encoding);
                Some((text, lines))
            })
            .as_ref()?;
        Some(Location {
            uri: self.server.client.uri(path),
            range: lines.range(text, range.clone()),
        })
    }

    fn symbol(&mut self, symbol: &Symbol) -> Option<Location> {
        self.locate(&symbol.path, &symbol.range)
    }
}

/// Returns the occurrences of services in the files of their stacks, declarations first.
fn symbols_of(
    server: &mut Server,
    stacks: &Stacks,
    services: &BTreeSet<&ServiceId>,
) -> Vec<Symbol> {
    let mut found = Vec::new();
    for id in services {
        let trees: Vec<Tree> =
            stacks.files_of(&id.stack).iter().filter_map(|it| server.tree(it)).collect();
        let own = trees.iter().flat_map(symbols::of);
        found.extend(own.filter(|it| it.kind == Kind::Service && it.name == id.service));
    }
    found.sort_by_key(|it| (!it.is_declaration, it.path.clone(), it.range.start));
    found.dedup();
    found
}

/// Handles `textDocument/definition`.
pub(super) fn definition(server: &mut Server, params: &DefinitionParams) -> Vec<Location> {
    let Some(cursor) = Cursor::at(server, &params.text_document_position_params) else {
        return Vec::new();
    };
    if let Some(found) = traefik::definitions(server, &cursor.path, cursor.offset) {
        let mut locator = Locator::new(server);
        return found.iter().filter_map(|it| locator.locate(&it.0, &it.1)).collect();
    }
    let all = if let Some(symbol) = &cursor.symbol {
        symbols::all(&cursor.trees, symbol)
    } else {
        let stacks = Stacks::of(server, &cursor.path);
        let hosts = stacks.own_hosts();
        symbols_of(server, &stacks, &cursor.hosts(&hosts).flat_map(|it| &it.services).collect())
    };
    let mut locator = Locator::new(server);
    all.iter().filter(|it| it.is_declaration).filter_map(|it| locator.symbol(it)).collect()
}

/// Handles `textDocument/references`. The references of a service include the hosts that lead to it.
pub(super) fn references(server: &mut Server, params: &ReferenceParams) -> Vec<Location> {
    let Some(cursor) = Cursor::at(server, &params.text_document_position_params) else {
        return Vec::new();
    };
    let (all, callers) = match &cursor.symbol {
        Some(symbol) if symbol.kind != Kind::Service => {
            (symbols::all(&cursor.trees, symbol), Vec::new())
        }
        symbol => {
            let stacks = Stacks::of(server, &cursor.path);
            let own = stacks.own_hosts();
            let services: Vec<ServiceId> = match symbol {
                Some(symbol) => stacks.services_named(&symbol.name),
                None => cursor.hosts(&own).flat_map(|it| it.services.clone()).collect(),
            };
            let all = symbols_of(server, &stacks, &services.iter().collect());
            (all, stacks.callers(&services, own))
        }
    };
    let mut locator = Locator::new(server);
    let wanted = all.iter().filter(|it| params.context.include_declaration || !it.is_declaration);
    let places = wanted.map(|it| (&it.path, &it.range));
    let places = places.chain(callers.iter().map(|it| (&it.path, &it.range)));
    places.filter_map(|(path, range)| locator.locate(path, range)).collect()
}

/// Handles `textDocument/documentHighlight`.
pub(super) fn highlight(
    server: &mut Server,
    params: &DocumentHighlightParams,
) -> Vec<DocumentHighlight> {
    let cursor = Cursor::at(server, &params.text_document_position_params);
    let Some(Cursor { trees, symbol: Some(symbol), .. }) = cursor else {
        return Vec::new();
    };
    let all = symbols::all(&trees, &symbol);
    let own = all.iter().filter(|it| it.path == symbol.path);
    let mut locator = Locator::new(server);
    let highlight = |it: &Symbol| {
        let kind = if it.is_declaration {
            DocumentHighlightKind::Write
        } else {
            DocumentHighlightKind::Read
        };
        let range = locator.symbol(it)?.range;
        Some(DocumentHighlight { range, kind: Some(kind) })
    };
    own.filter_map(highlight).collect()
}

/// Handles `textDocument/prepareRename`. Returns null if there is no symbol at the position.
pub(super) fn prepare(server: &mut Server, params: &PrepareRenameParams) -> Value {
    let cursor = Cursor::at(server, &params.text_document_position_params);
    let range = cursor.and_then(|it| it.renamed(server)).and_then(|symbol| {
        let range = Locator::new(server).symbol(&symbol)?.range;
        Some(json!({ "range": range, "placeholder": symbol.name }))
    });
    range.unwrap_or_default()
}

/// Handles `textDocument/rename`. Fails if the symbol is not declared, or if the new name is
/// invalid or already in use.
pub(super) fn rename(server: &mut Server, params: &RenameParams) -> Result<Value, RequestError> {
    let fail = |text: String| RequestError::new(ErrorCode::RequestFailed, text);
    let cursor = Cursor::at(server, &params.text_document_position_params);
    let found = cursor.and_then(|it| Some((it.renamed(server)?, it.trees)));
    let (symbol, trees) =
        found.ok_or_else(|| fail("there is no name to rename here".to_owned()))?;
    let new = params.new_name.as_str();
    let fits = match symbol.kind {
        Kind::Anchor => {
            let bad = |c: char| c.is_whitespace() || "[]{},:*&#".contains(c);
            !new.is_empty() && !new.contains(bad)
        }
        _ => Names::Object.fits(new) && crate::rules::framework::edit::quoted(new) == new,
    };
    if !fits {
        return Err(fail(format!(
            "`{new}` is not a valid name for a {}; use letters, digits, `.`, `_` and `-`",
            symbol.kind.word()
        )));
    }
    let all = symbols::all(&trees, &symbol);
    if !all.iter().any(|it| it.is_declaration) {
        let kind = symbol.kind.word();
        return Err(fail(format!("the {kind} `{}` is not declared", symbol.name)));
    }
    let wanted = Symbol { name: new.to_owned(), ..symbol.clone() };
    if new != symbol.name && symbols::all(&trees, &wanted).iter().any(|it| it.is_declaration) {
        return Err(fail(format!("the {} `{new}` already exists", symbol.kind.word())));
    }
    let mut places: Vec<_> = all.into_iter().map(|it| (it.path, it.range)).collect();
    if symbol.kind == Kind::Service && new != symbol.name {
        places.extend(names_in_hosts(server, &symbol, &trees));
    }
    places.sort_by_key(|(path, range)| (path.clone(), range.start));
    places.dedup();
    let (mut by_file, mut locator) = (BTreeMap::new(), Locator::new(server));
    for (path, range) in places {
        if let Some(place) = locator.locate(&path, &range) {
            let edits: &mut Vec<TextEdit> = by_file.entry(path).or_default();
            edits.push(TextEdit::new(place.range, new.to_owned()));
        }
    }
    Ok(edits::workspace(server, by_file))
}

/// Returns the name of a service in those hosts of its stack files that certainly mean it. Tells the
/// user about the other hosts that have the name.
fn names_in_hosts(
    server: &mut Server,
    service: &Symbol,
    trees: &[Tree],
) -> Vec<(PathBuf, Range<usize>)> {
    let stacks = Stacks::of(server, &service.path);
    let own = stacks.own_hosts();
    let (mut names, mut left, mut locator) = (Vec::new(), Vec::new(), Locator::new(server));
    for host in stacks.callers(&stacks.services_named(&service.name), own.clone()) {
        let is_in_stack_file = trees.iter().any(|it| it.path == host.path);
        if let Some(range) =
            stacks.certain_name(&host, &service.name, &own).filter(|_| is_in_stack_file)
        {
            names.push((host.path, range));
        } else if host.uses_name
            && let Some(place) = locator.locate(&host.path, &host.range)
        {
            let file = host.path.file_name().unwrap_or_default().display();
            left.push(format!("{file}:{}", place.range.start.line + 1));
        }
    }
    if !left.is_empty() {
        let message =
            format!("Check the hosts that still have the name `{}`: {}", service.name, few(&left));
        // If the connection is broken, writing the response reports it.
        server
            .notify(
                "window/showMessage",
                json!({ "type": MessageType::Warning, "message": message }),
            )
            .ok();
    }
    names
}

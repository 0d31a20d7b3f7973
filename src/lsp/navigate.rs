//! Go to definition, find references and highlight.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use gen_lsp_types::{
    DefinitionParams, DocumentHighlight, DocumentHighlightKind, DocumentHighlightParams, Location,
    ReferenceParams, TextDocumentPositionParams,
};
use swarm_plan_lint::behavior::calls::ServiceId;

use crate::lsp::convert::{LineStarts, path_of};
use crate::lsp::hosts::{HostMention, StacksAroundFile};
use crate::lsp::hover::variable;
use crate::lsp::server::Server;
use crate::lsp::symbols::{self, Symbol, SymbolCategory};
use crate::lsp::traefik;
use crate::lsp::trees::ParsedStackFile;

/// A position in a stack file, and what is written there.
pub(super) struct NavigationCursor {
    path: PathBuf,
    offset: usize,
    /// The parsed files of the stacks that include the file.
    trees: Vec<ParsedStackFile>,
    symbol: Option<Symbol>,
}

impl NavigationCursor {
    pub(super) fn at(server: &mut Server, at: &TextDocumentPositionParams) -> Option<Self> {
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
    fn hosts<'h>(&self, all: &'h [HostMention]) -> impl Iterator<Item = &'h HostMention> {
        let holds = |it: &Range<usize>| it.start <= self.offset && self.offset <= it.end;
        all.iter().filter(move |it| it.path == self.path && holds(&it.range))
    }

    /// Returns the symbol that a rename at the cursor applies to. If the cursor is on a host name, such as `db` in
    /// `postgres://db:5432`, that is the service of this name.
    pub(super) fn renamed(&self, server: &Server) -> Option<Symbol> {
        self.symbol.clone().or_else(|| {
            let stacks = StacksAroundFile::of(server, &self.path);
            let mentions = stacks.own_hosts();
            let host = self.hosts(&mentions).next()?;
            let name = host.services.first()?.service.clone();
            // Offer no rename if the host is an alias and not the service's name, or if its text is shared, as through
            // an anchor, with a service for which it means something else.
            let range = stacks.certain_name(host, &name, &mentions)?;
            Some(Symbol {
                kind: SymbolCategory::Service,
                name,
                path: self.path.clone(),
                range,
                is_declaration: false,
            })
        })
    }
}

/// Converts byte ranges of files to locations.
pub(super) struct LocationConverter<'s> {
    server: &'s Server,
    files: BTreeMap<PathBuf, Option<(Arc<String>, LineStarts)>>,
}

impl<'s> LocationConverter<'s> {
    pub(super) fn new(server: &'s Server) -> Self {
        Self { server, files: BTreeMap::new() }
    }

    /// Returns `None` if the file cannot be read.
    pub(super) fn locate(&mut self, path: &Path, range: &Range<usize>) -> Option<Location> {
        let read = || {
            let text = self.server.files().text(path)?;
            let lines = LineStarts::of(&text, self.server.client.encoding);
            Some((text, lines))
        };
        let (text, lines) = self.files.entry(path.to_owned()).or_insert_with(read).as_ref()?;

        Some(Location {
            uri: self.server.client.uri(path),
            range: lines.range(text, range.clone()),
        })
    }

    pub(super) fn symbol(&mut self, symbol: &Symbol) -> Option<Location> {
        self.locate(&symbol.path, &symbol.range)
    }
}

/// Returns the occurrences of services in the files of their stacks, declarations first.
fn symbols_of(
    server: &mut Server,
    stacks: &StacksAroundFile,
    services: &BTreeSet<&ServiceId>,
) -> Vec<Symbol> {
    let mut found = Vec::new();
    for id in services {
        let trees: Vec<ParsedStackFile> =
            stacks.files_of(&id.stack).iter().filter_map(|it| server.tree(it)).collect();
        let own = trees.iter().flat_map(symbols::of);
        found.extend(own.filter(|it| it.kind == SymbolCategory::Service && it.name == id.service));
    }
    found.sort_by_key(|it| (!it.is_declaration, it.path.clone(), it.range.start));
    found.dedup();
    found
}

/// Handles `textDocument/definition`. A variable leads to its line in an env file, a name in a Traefik label to the
/// place that defines it, and any other name to its declaration.
pub(super) fn definition(server: &mut Server, params: &DefinitionParams) -> Vec<Location> {
    let Some(cursor) = NavigationCursor::at(server, &params.text_document_position_params) else {
        return Vec::new();
    };

    let found = variable::definitions(server, &cursor.path, cursor.offset);
    if let Some(found) = found.or_else(|| traefik::definitions(server, &cursor.path, cursor.offset))
    {
        let mut locator = LocationConverter::new(server);
        return found.iter().filter_map(|(path, range)| locator.locate(path, range)).collect();
    }

    let occurrences = if let Some(symbol) = &cursor.symbol {
        symbols::all(&cursor.trees, symbol)
    } else {
        // The cursor may be on a host name, as in `postgres://db:5432`, which leads to the services that answer to it.
        let stacks = StacksAroundFile::of(server, &cursor.path);
        let hosts = stacks.own_hosts();
        symbols_of(server, &stacks, &cursor.hosts(&hosts).flat_map(|it| &it.services).collect())
    };

    let mut locator = LocationConverter::new(server);
    occurrences.iter().filter(|it| it.is_declaration).filter_map(|it| locator.symbol(it)).collect()
}

/// Handles `textDocument/references`. The references of a service include the hosts that lead to it.
pub(super) fn references(server: &mut Server, params: &ReferenceParams) -> Vec<Location> {
    let Some(cursor) = NavigationCursor::at(server, &params.text_document_position_params) else {
        return Vec::new();
    };

    let (occurrences, callers) = match &cursor.symbol {
        Some(symbol) if symbol.kind != SymbolCategory::Service => {
            (symbols::all(&cursor.trees, symbol), Vec::new())
        }
        // The cursor is on the name of a service, or perhaps on a host that leads to one.
        symbol => {
            let stacks = StacksAroundFile::of(server, &cursor.path);
            let hosts = stacks.own_hosts();
            let services: Vec<ServiceId> = match symbol {
                Some(symbol) => stacks.services_named(&symbol.name),
                None => cursor.hosts(&hosts).flat_map(|it| it.services.clone()).collect(),
            };
            let occurrences = symbols_of(server, &stacks, &services.iter().collect());
            (occurrences, stacks.callers(&services, hosts))
        }
    };

    let mut locator = LocationConverter::new(server);
    let wanted =
        occurrences.iter().filter(|it| params.context.include_declaration || !it.is_declaration);
    let places = wanted.map(|it| (&it.path, &it.range));
    let places = places.chain(callers.iter().map(|it| (&it.path, &it.range)));
    places.filter_map(|(path, range)| locator.locate(path, range)).collect()
}

/// Handles `textDocument/documentHighlight`.
pub(super) fn highlight(
    server: &mut Server,
    params: &DocumentHighlightParams,
) -> Vec<DocumentHighlight> {
    let cursor = NavigationCursor::at(server, &params.text_document_position_params);
    let Some(NavigationCursor { trees, symbol: Some(symbol), .. }) = cursor else {
        return Vec::new();
    };

    let all = symbols::all(&trees, &symbol);
    let own = all.iter().filter(|it| it.path == symbol.path);
    let mut locator = LocationConverter::new(server);
    let highlight = |symbol: &Symbol| {
        let kind = if symbol.is_declaration {
            DocumentHighlightKind::Write
        } else {
            DocumentHighlightKind::Read
        };
        let range = locator.symbol(symbol)?.range;
        Some(DocumentHighlight { range, kind: Some(kind) })
    };
    own.filter_map(highlight).collect()
}

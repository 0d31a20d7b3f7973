//! Renames a service, network, volume, secret, config or anchor, without changing what else the stack deploys.
//!
//! Start at `rename`. This file collects the edits to the name, and `preserve_names` adds `name:` or `target:` where
//! the new key would change the deploy. `verify` then compares the specs before and after, and gets its warnings from
//! `effects`.

mod effects;
mod preserve_names;
mod verify;

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::PathBuf;

use gen_lsp_types::{MessageType, PrepareRenameParams, RenameParams, TextEdit};
use lsp_server::ErrorCode;
use serde_json::{Value, json};
use swarm_plan_core::stack::keys::Names;

use crate::lsp::edits;
use crate::lsp::hosts::StacksAroundFile;
use crate::lsp::navigate::{LocationConverter, NavigationCursor};
use crate::lsp::project::CheckJob;
use crate::lsp::server::{RequestError, Server};
use crate::lsp::symbols::{self, Symbol, SymbolCategory};
use crate::lsp::trees::ParsedStackFile;
use crate::review::text::join_abbreviated;

/// A rename and its edits.
struct Rename<'a> {
    symbol: Symbol,
    new: &'a str,
    /// The stacks that have the name, and all their files.
    jobs: Vec<CheckJob>,
    trees: Vec<ParsedStackFile>,
    /// The new text for each file and range of bytes.
    edits: BTreeMap<(PathBuf, usize, usize), String>,
}

impl<'a> Rename<'a> {
    /// Starts a rename, by collecting the stacks that it affects and parsing their files.
    ///
    /// These are the stacks of the symbol's file, and any that share an edited file with them. For example, a rename in
    /// `prod.yml` that also edits `base.yml` affects the stack of `base.yml` and `staging.yml`.
    fn new(server: &mut Server, symbol: Symbol, new: &'a str) -> Self {
        let files = server.files();
        let mut pending = vec![symbol.path.clone()];
        let mut jobs = BTreeMap::new();
        let mut trees = Vec::<ParsedStackFile>::new();

        while let Some(path) = pending.pop() {
            let stacks = server.projects.stacks_of(&path, &files);
            for file in stacks.iter().flat_map(|job| &job.key.files) {
                let is_new = trees.iter().all(|it| it.path != *file);
                if is_new && let Some(tree) = server.tree(file) {
                    // A file that has the name is edited, which affects its other stacks too.
                    let occurrence = symbols::all(std::slice::from_ref(&tree), &symbol).pop();
                    pending.extend(occurrence.map(|it| it.path));
                    trees.push(tree);
                }
            }
            jobs.extend(stacks.into_iter().map(|job| (job.key.clone(), job)));
        }

        // The symbol's own file is needed even if no stack lists it.
        if trees.iter().all(|it| it.path != symbol.path) {
            trees.extend(server.tree(&symbol.path));
        }
        Self { symbol, new, jobs: jobs.into_values().collect(), trees, edits: BTreeMap::new() }
    }

    /// Returns the places of the name. Fails if it is not declared, or if the new name is.
    fn places(&self) -> Result<Vec<(PathBuf, Range<usize>)>, String> {
        let Self { symbol, new, trees, .. } = self;
        let kind = symbol.kind.word();

        let all = symbols::all(trees, symbol);
        if !all.iter().any(|it| it.is_declaration) {
            return Err(format!("the {kind} `{}` is not declared", symbol.name));
        }

        let wanted = Symbol { name: (*new).to_owned(), ..symbol.clone() };
        if wanted.name != symbol.name
            && symbols::all(trees, &wanted).iter().any(|it| it.is_declaration)
        {
            return Err(format!("the {kind} `{new}` already exists"));
        }
        Ok(all.into_iter().map(|it| (it.path, it.range)).collect())
    }

    /// Computes and verifies the edits. Returns warnings, or fails with the reason.
    fn plan_edits(&mut self, server: &Server) -> Result<Vec<String>, String> {
        let is_changed = self.new != self.symbol.name;
        let mut warnings = Vec::new();

        let mut places = self.places()?;
        if is_changed && self.symbol.kind == SymbolCategory::Service {
            // A service's name is also its host name, as in `postgres://db:5432`.
            warnings.extend(add_hosts(server, &self.symbol, &self.trees, &mut places));
        }
        for (path, range) in places {
            self.edits.insert((path, range.start, range.end), self.new.to_owned());
        }

        // By default, Docker derives an object's name in the swarm, and the path of a secret or config in the
        // container, from the renamed key.
        if is_changed {
            self.keep_real_name(server)?;
            self.keep_paths(server)?;
            warnings.extend(self.verify(server)?);
        }
        Ok(warnings)
    }

    fn into_workspace_edit(self, server: &Server) -> Value {
        let mut by_file: BTreeMap<_, Vec<TextEdit>> = BTreeMap::new();
        let mut locator = LocationConverter::new(server);
        for ((path, start, end), text) in self.edits {
            if let Some(place) = locator.locate(&path, &(start..end)) {
                by_file.entry(path).or_default().push(TextEdit::new(place.range, text));
            }
        }
        edits::workspace(server, by_file)
    }
}

/// Handles `textDocument/prepareRename`. Returns null if there is no symbol at the position.
pub(super) fn prepare(server: &mut Server, params: &PrepareRenameParams) -> Value {
    let cursor = NavigationCursor::at(server, &params.text_document_position_params);
    let range = cursor.and_then(|it| it.renamed(server)).and_then(|symbol| {
        let range = LocationConverter::new(server).symbol(&symbol)?.range;
        Some(json!({ "range": range, "placeholder": symbol.name }))
    });
    range.unwrap_or_default()
}

/// Handles `textDocument/rename`. Fails if the symbol is not declared, if the new name is
/// invalid or already in use, or if a stack would break.
pub(super) fn rename(server: &mut Server, params: &RenameParams) -> Result<Value, RequestError> {
    let fail = |text: String| RequestError::new(ErrorCode::RequestFailed, text);

    // Files that are not open are edited too.
    server.watching.must_look = true;
    server.follow_disk();

    let cursor = NavigationCursor::at(server, &params.text_document_position_params);
    let symbol = cursor
        .and_then(|it| it.renamed(server))
        .ok_or_else(|| fail("there is no name to rename here".to_owned()))?;
    check_new_name(&symbol, &params.new_name).map_err(fail)?;

    let mut rename = Rename::new(server, symbol, &params.new_name);
    let warnings = rename.plan_edits(server).map_err(fail)?;
    if !warnings.is_empty() {
        // If the connection is broken, writing the response reports it.
        let params = json!({ "type": MessageType::Warning, "message": warnings.join(". ") });
        server.notify("window/showMessage", params).ok();
    }

    Ok(rename.into_workspace_edit(server))
}

/// Fails with the reason if a symbol cannot get this name.
fn check_new_name(symbol: &Symbol, new: &str) -> Result<(), String> {
    let fits = match symbol.kind {
        SymbolCategory::Anchor => {
            // These characters have a meaning of their own in YAML.
            let bad = |c: char| c.is_whitespace() || "[]{},:*&#".contains(c);
            !new.is_empty() && !new.contains(bad)
        }
        _ => {
            // The name is inserted without quotes, so YAML must read it as a string. That rules out `true` and `123`.
            Names::Object.fits(new)
                && swarm_plan_lint::rules::framework::edit::to_yaml_scalar(new) == new
        }
    };
    if !fits {
        return Err(format!(
            "`{new}` is not a valid name for a {}; use letters, digits, `.`, `_` and `-`",
            symbol.kind.word()
        ));
    }

    if symbol.kind == SymbolCategory::Network && [new, symbol.name.as_str()].contains(&"default") {
        return Err("`default` is reserved for services that do not list any networks".to_owned());
    }
    Ok(())
}

/// Adds the name of a service in those hosts of its stack files that certainly mean it. Returns a warning
/// about the other hosts that have the name.
///
/// When `db` is renamed, the host in `postgres://db:5432` has to change with it. `names` collects the ranges to
/// edit.
fn add_hosts(
    server: &Server,
    service: &Symbol,
    trees: &[ParsedStackFile],
    names: &mut Vec<(PathBuf, Range<usize>)>,
) -> Option<String> {
    let stacks = StacksAroundFile::of(server, &service.path);
    let own = stacks.own_hosts();

    let mut unedited_places = Vec::new();
    let mut locator = LocationConverter::new(server);
    for host in stacks.callers(&stacks.services_named(&service.name), own.clone()) {
        // A host in another stack or in a configuration file is not edited. It only needs a warning if it uses the
        // service's name, because an alias still works after the rename.
        let is_in_stack_file = trees.iter().any(|it| it.path == host.path);
        if is_in_stack_file && let Some(range) = stacks.certain_name(&host, &service.name, &own) {
            names.push((host.path, range));
        } else if host.uses_name
            && let Some(place) = locator.locate(&host.path, &host.range)
        {
            let file = host.path.file_name().unwrap_or_default().display();
            unedited_places.push(format!("{file}:{}", place.range.start.line + 1));
        }
    }

    (!unedited_places.is_empty()).then(|| {
        format!(
            "Check the hosts that still have the name `{}`: {}",
            service.name,
            join_abbreviated(&unedited_places)
        )
    })
}

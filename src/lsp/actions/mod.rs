//! Code actions: quick fixes, ignore comments and refactorings.
//!
//! Edits to a stack are analyzed before they are offered, and dropped if they have side effects.
//!
//! Start at `actions`. In a stack file, `fixes`, `given_variables` and `ignore` supply the quick fixes, and `forms`
//! the refactorings. `inventory` and `settings` serve the other two kinds of file. `saving` carries out the fixes that
//! remove a password.

mod fixes;
mod forms;
mod given_variables;
mod ignore;
mod inventory;
pub(super) mod saving;
mod settings;
mod unset;

use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};

use gen_lsp_types::{Code, CodeActionParams, Diagnostic, TextEdit};
use serde_json::{Value, json};
use swarm_plan_core::source::{SourceId, Sources, Span};
use swarm_plan_core::stack::verdict;
use swarm_plan_lint::analysis::Analysis;
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_project::deploy::fixing::{RemovedPassword, RepositoryFixer};

use crate::lsp::actions::given_variables::ExternalEdit;
use crate::lsp::actions::saving::OfferedAction;
use crate::lsp::check::{SharedSnapshot, check};
use crate::lsp::convert::{LineStarts, path_of};
use crate::lsp::files::{EditorFiles, OpenDocument};
use crate::lsp::project::DocumentRole;
use crate::lsp::server::Server;
use crate::lsp::{diagnostics, edits};

/// A code action before its conversion to the protocol's format.
pub(super) struct EditorAction {
    pub title: String,
    pub kind: &'static str,
    /// The rule and the byte range of the finding that the action resolves.
    pub resolves: Option<(&'static str, Range<usize>)>,
    pub is_preferred: bool,
    pub edits: Vec<Edit>,
    pub extra: ExtraEffect,
}

/// What an action does besides editing the files of its stack.
pub(super) enum ExtraEffect {
    None,
    /// It edits a file outside the stack instead.
    EditsFile(ExternalEdit),
    /// It removes these passwords, which have to be saved first.
    RemovesPasswords(Vec<RemovedPassword>),
    /// It does nothing, because the fixer withholds its edits for this reason.
    Withheld(String),
}

/// A checked stack and the byte range for which the client requests actions.
pub(super) struct ActionContext<'a> {
    pub snapshot: &'a SharedSnapshot,
    pub source: SourceId,
    pub range: Range<usize>,
    pub files: &'a EditorFiles,
}

/// Handles `textDocument/codeAction`.
///
/// Several stacks can use one file, such as a shared `base.yml`. Each proposes actions, and duplicates are dropped.
pub(super) fn actions(server: &mut Server, params: &CodeActionParams) -> Vec<Value> {
    let path = path_of(&params.text_document.uri);
    if !server.client.wants("codeActions") {
        return Vec::new();
    }

    if matches!(server.role(&path), DocumentRole::Settings) && is_requested("quickfix", params) {
        return settings::of(server, &path, params);
    }

    let stacks = snapshots(server, &path);
    let listed = diagnostics::of(&path, stacks.iter().map(|it| &**it).collect(), &server.client);

    let mut all: Vec<OfferedAction> = Vec::new();
    for action in stacks
        .iter()
        .filter_map(|it| actions_for_stack(server, it, &path, &listed, params))
        .flatten()
    {
        if !all.iter().any(|it| is_duplicate(&action.json, &it.json)) {
            all.push(action);
        }
    }

    // This client would not show why an action is disabled, so put the reason into the title.
    if !server.client.shows_disabled_actions {
        for OfferedAction { json, .. } in all.iter_mut().filter(|it| is_disabled(&it.json)) {
            let [title, reason] = [&json["title"], &json["disabled"]["reason"]]
                .map(|it| it.as_str().unwrap_or_default());
            json["title"] = json!(format!("{title} (not possible: {reason})"));
        }
    }
    all.into_iter().map(|it| saving::offer(server, it)).collect()
}

/// Whether a code `action` adds nothing to an `earlier` one, as when two stacks propose it for a shared file.
fn is_duplicate(action: &Value, earlier: &Value) -> bool {
    let has_same_title = earlier["title"] == action["title"];
    // A disabled action has no edit, so only its title identifies it.
    if is_disabled(action) {
        return has_same_title;
    }
    if earlier["edit"] == action["edit"] && earlier["kind"] == action["kind"] {
        return true;
    }
    // One usable "Apply all safe fixes" is enough. Quick fixes with different edits can each help another stack.
    has_same_title && earlier["kind"] != "quickfix" && !is_disabled(earlier)
}

fn is_disabled(action: &Value) -> bool {
    action.get("disabled").is_some()
}

/// Returns an up-to-date check of each stack that includes the file at `path`, or of the inventory if that is the file.
fn snapshots(server: &mut Server, path: &Path) -> Vec<SharedSnapshot> {
    let Some(document) = server.documents.get(path) else { return Vec::new() };
    let files = server.files();
    let mut jobs = server.projects.jobs(document, &files);
    match server.role(path) {
        DocumentRole::Stack | DocumentRole::Draft => {}
        // The job without stack files checks the inventory alone. The others check the stacks that use it.
        DocumentRole::Inventory => jobs.retain(|it| it.key.files.is_empty()),
        DocumentRole::Settings | DocumentRole::Nothing => return Vec::new(),
    }

    // The cached check of an inventory lags behind until the user stops typing, but edits must fit the current text.
    if let Some(current) = files.with_current_text(path) {
        let check_now = |job| check(job, &server.projects, &server.environment, &current).into();
        return jobs.into_iter().map(check_now).collect();
    }
    jobs.into_iter().map(|it| server.current_snapshot(it, &files)).collect()
}

/// Returns the code actions that one checked stack offers in the requested range of the file at `path`, or `None` if
/// the file is not open or not part of that check. A file that is no stack file is the inventory.
///
/// `listed` are the diagnostics that the editor shows. A finding that is not among them, as when a baseline accepts it,
/// gets no quick fix.
fn actions_for_stack(
    server: &Server,
    snapshot: &SharedSnapshot,
    path: &Path,
    listed: &[Diagnostic],
    params: &CodeActionParams,
) -> Option<Vec<OfferedAction>> {
    let document = server.documents.get(path)?;
    let source = snapshot.source(path)?;
    let range = document.lines.bytes(&document.text, params.range);
    let files = server.files();
    let context = ActionContext { snapshot, source, range, files: &files };

    let wants = |kind: &str| is_requested(kind, params);

    let mut actions = Vec::new();
    if server.is_stack(path) {
        let workspace = server.projects.workspace(&files, &server.environment);
        let fixer = RepositoryFixer::new(snapshot.related.deploys.values(), workspace);
        if wants("quickfix") {
            actions.extend(fixes::of(&context, &fixer));
            actions.extend(given_variables::of(&context, &server.projects));
            actions.extend(ignore::of(&context));
            // Keep the quick fixes for diagnostics that the editor shows. An action that edits a file outside
            // the stack is kept without that test.
            actions.retain(|it| {
                matches!(it.extra, ExtraEffect::EditsFile(_)) || resolves_any(it, listed, document)
            });
        }
        if wants(forms::KIND) {
            // Pass the quick fixes, so that no refactoring repeats one of them.
            actions.extend(forms::of(&context, &fixer, &actions));
        }
        if wants(fixes::ALL) {
            actions.extend(fixes::all(&context, &fixer));
        }
    } else if wants("quickfix") {
        actions.extend(inventory::of(&context));
    }

    // The client sends its diagnostics for the range, and each action is linked to those that it resolves.
    let sent = serde_json::to_value(&params.context.diagnostics).unwrap_or_default();
    let sent = sent.as_array().cloned().unwrap_or_default();
    Some(actions.into_iter().map(|it| to_json(it, server, snapshot, document, &sent)).collect())
}

/// Whether a client that asks for `only` some kinds of action, or for any, wants this kind.
fn is_requested(kind: &str, params: &CodeActionParams) -> bool {
    let only = serde_json::to_value(&params.context.only).unwrap_or_default();
    let only: Option<Vec<String>> = serde_json::from_value(only).unwrap_or_default();
    match only {
        Some(only) => {
            only.iter().any(|it| it.is_empty() || kind == it || kind.starts_with(&format!("{it}.")))
        }
        // Fixing everything is slow, so do it only if the client requests that kind.
        None => kind != fixes::ALL,
    }
}

/// Whether an action resolves one of the diagnostics of a document.
fn resolves_any(
    action: &EditorAction,
    diagnostics: &[Diagnostic],
    document: &OpenDocument,
) -> bool {
    let Some((rule, bytes)) = &action.resolves else { return false };
    let range = document.lines.range(&document.text, bytes.clone());
    diagnostics
        .iter()
        .any(|it| it.range == range && matches!(&it.code, Some(Code::String(code)) if code == rule))
}

/// Converts an action to the protocol's format, and links it to the diagnostics that the client `sent`.
///
/// Those are the diagnostics that came with the request. An action resolves the ones with its rule and its range.
fn to_json(
    action: EditorAction,
    server: &Server,
    snapshot: &SharedSnapshot,
    document: &OpenDocument,
    sent: &[Value],
) -> OfferedAction {
    let mut json = json!({ "title": action.title, "kind": action.kind });
    match &action.extra {
        ExtraEffect::Withheld(reason) => json["disabled"] = json!({ "reason": reason }),
        // An edit of a file outside the stack, such as the settings, brings the text of that file with it.
        ExtraEffect::EditsFile(it) => json["edit"] = external(server, it),
        ExtraEffect::None | ExtraEffect::RemovesPasswords(_) => {
            json["edit"] = edits::workspace(server, by_file(server, snapshot, &action.edits));
        }
    }
    if action.is_preferred {
        json["isPreferred"] = json!(true);
    }

    if let Some((rule, bytes)) = action.resolves {
        let range = json!(document.lines.range(&document.text, bytes));
        let is_resolved = |it: &&Value| it["code"] == rule && it["range"] == range;
        let resolved: Vec<&Value> = sent.iter().filter(is_resolved).collect();
        if !resolved.is_empty() {
            json["diagnostics"] = json!(resolved);
        }
    }
    let passwords =
        if let ExtraEffect::RemovesPasswords(all) = action.extra { all } else { Vec::new() };
    OfferedAction { json, passwords }
}

/// Builds the workspace edit for a file outside the stack. A missing file is created first if the
/// client supports that.
fn external(server: &Server, it: &ExternalEdit) -> Value {
    let text = it.text.as_ref().map_or("", |it| it.as_str());
    let lines = LineStarts::of(text, server.client.encoding);
    let edit =
        |own: &Edit| TextEdit::new(lines.range(text, own.span.range()), own.replacement.clone());
    let edits = it.edits.iter().map(edit).collect();
    let mut change = edits::workspace(server, BTreeMap::from([(it.path.clone(), edits)]));

    if it.text.is_none()
        && server.client.creates_files
        && let Some(steps) = change["documentChanges"].as_array_mut()
    {
        let options = json!({ "ignoreIfExists": true });
        let uri = server.client.uri(&it.path);
        steps.insert(0, json!({ "kind": "create", "uri": uri, "options": options }));
    }
    change
}

fn by_file(
    server: &Server,
    snapshot: &SharedSnapshot,
    edits: &[Edit],
) -> BTreeMap<PathBuf, Vec<TextEdit>> {
    let mut found: BTreeMap<PathBuf, Vec<TextEdit>> = BTreeMap::new();
    for it in edits {
        let text = &snapshot.sources.get(it.span.source).text;
        let lines = LineStarts::of(text, server.client.encoding);
        let edit = TextEdit::new(lines.range(text, it.span.range()), it.replacement.clone());
        found.entry(snapshot.path(it.span.source)).or_default().push(edit);
    }
    found
}

impl ActionContext<'_> {
    pub(super) fn text(&self) -> &str {
        &self.snapshot.sources.get(self.source).text
    }

    /// Whether a span overlaps the requested range, or ends or starts at it.
    fn touches(&self, span: Span) -> bool {
        span.source == self.source
            && span.start() <= self.range.end
            && self.range.start <= span.end()
    }

    /// Analyzes a copy of the stack with `edits` applied.
    ///
    /// Actions use this to try their edits before offering them. The files are added in their original order, so that
    /// they keep their ids. An edit outside the text of its file is skipped.
    pub(super) fn after(&self, edits: &[Edit]) -> Analysis {
        let mut sources = Sources::default();
        for &file in &self.snapshot.files {
            let old = self.snapshot.sources.get(file);
            let mut file_edits: Vec<&Edit> =
                edits.iter().filter(|it| it.span.source == file).collect();
            file_edits.sort();

            // Edit from the end, so that the earlier offsets stay valid.
            let mut text = old.text.clone();
            for edit in file_edits.iter().rev() {
                if text.get(edit.span.range()).is_some() {
                    text.replace_range(edit.span.range(), &edit.replacement);
                }
            }
            sources.add(old.name.clone(), text);
        }

        // Add the inventory next, so that it keeps its `SourceId`.
        if let Some(nodes) = &self.snapshot.job.key.nodes
            && let Some(source) = self.snapshot.source(nodes)
        {
            let inventory = self.snapshot.sources.get(source);
            sources.add(inventory.name.clone(), inventory.text.clone());
        }

        self.snapshot.analyze(&mut sources)
    }

    /// Returns whether `edits` leave the specs sent to Docker unchanged and introduce no errors.
    pub(super) fn preserves_specs(&self, edits: &[Edit]) -> bool {
        let after = self.after(edits);
        let before = &self.snapshot.analysis;
        after.specs == before.specs && adds_no_errors(before, &after)
    }
}

/// Returns whether `after` has no more YAML errors than `before`, and Docker still accepts the
/// stack if it did before.
pub(super) fn adds_no_errors(before: &Analysis, after: &Analysis) -> bool {
    let faults = |analysis: &Analysis| -> usize {
        let files = analysis.stack.files.iter().map(|file| &file.document);
        files.map(|document| document.errors.len() + document.duplicates.len()).sum()
    };
    let refused = |it: &Analysis| verdict(&it.stack.problems).is_some();
    faults(after) <= faults(before) && (refused(before) || !refused(after))
}

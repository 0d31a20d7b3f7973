//! The client's capabilities and settings.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use gen_lsp_types::Uri;
use serde_json::{Map, Value};
use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::rule::Rule;

use crate::lsp::convert::{ColumnEncoding, path_of, uri_of};
use crate::lsp::diagnostics;

/// The default and the maximum of the `diagnosticDelay` setting.
const DEFAULT_DELAY: Duration = Duration::from_millis(1500);
const MAX_DELAY: Duration = Duration::from_secs(3600);

/// The capabilities, workspace folders and settings of the connected editor.
#[derive(Clone, Debug, Default)]
pub(super) struct EditorClient {
    pub encoding: ColumnEncoding,
    /// Whether the client shows the related locations of a diagnostic.
    pub related: bool,
    /// Whether the client pulls diagnostics. If not, the server pushes them.
    pub pulls: bool,
    pub snippets: bool,
    pub markdown: bool,
    /// Whether workspace edits can specify document versions.
    pub document_changes: bool,
    /// Whether workspace edits can create files.
    pub creates_files: bool,
    /// Whether the client runs the commands of the server, and makes the edits that they ask for.
    pub runs_commands: bool,
    /// Whether the client accepts code actions that have an edit, and not only commands.
    pub takes_action_literals: bool,
    /// Whether the client shows why a code action is disabled.
    pub shows_disabled_actions: bool,
    pub hierarchical_symbols: bool,
    pub registers_watchers: bool,
    /// Whether a watcher can name its own base directory.
    pub watches_elsewhere: bool,
    pub sends_configuration: bool,
    /// Whether the client shows progress for long operations.
    pub shows_progress: bool,
    pub refreshes: Refreshes,
    /// Whether the client can request the contents of `swarm-plan:` documents.
    pub reads_pages: bool,
    pub folders: Vec<PathBuf>,
    pub settings: ClientSettings,
    /// The settings in `initializationOptions`. They apply unless the configuration has the same key.
    initial: Map<String, Value>,
    /// The editor commands that the server may refer to in a code lens.
    commands: Vec<String>,
    /// The URIs of opened documents, exactly as the client spelled them.
    uris: BTreeMap<PathBuf, Uri>,
}

/// The features for which the client supports refresh requests.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Refreshes {
    pub hints: bool,
    pub lenses: bool,
}

/// The user's settings from the editor's configuration, such as `{"completion": false}`.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientSettings {
    /// The names of the disabled features.
    off: Vec<String>,
    /// A URL template for rule pages, in which `{rule}` is replaced by the rule id.
    page: Option<String>,
    /// The `live` setting: whether code lenses compare with the running swarm.
    pub is_live: bool,
    /// The inventory path as written in the editor's configuration. It overrides the one in the
    /// settings file.
    pub nodes: Option<String>,
    /// The time without an edit after which the user has stopped typing, and new diagnostics appear.
    pub diagnostic_delay: Duration,
}

impl EditorClient {
    /// Reads the parameters of `initialize`. Malformed values are treated as absent.
    pub(super) fn of(params: &Value) -> Self {
        let capability = |path: &str| params.pointer(&format!("/capabilities/{path}"));
        let is_enabled = |path: &str| capability(path).and_then(Value::as_bool).unwrap_or_default();
        let is_declared = |path: &str| capability(path).is_some_and(Value::is_object);

        let encodings = capability("general/positionEncodings").and_then(Value::as_array);
        let encodings = encodings.map_or(&[][..], Vec::as_slice).iter().filter_map(Value::as_str);
        let formats = capability("textDocument/hover/contentFormat").and_then(Value::as_array);
        let initial = section(params.get("initializationOptions").unwrap_or(&Value::Null));
        // Asked to refresh, Neovim does not pull the diagnostics of open buffers again.
        let is_neovim = params.pointer("/clientInfo/name").is_some_and(|it| it == "Neovim");
        // New diagnostics are ready only after a pause in typing. Unless the server can then ask the client to pull
        // them, it pushes them.
        let pulls_on_request = is_enabled("workspace/diagnostics/refreshSupport") && !is_neovim;

        Self {
            encoding: ColumnEncoding::of(encodings),
            related: is_enabled("textDocument/publishDiagnostics/relatedInformation"),
            pulls: is_declared("textDocument/diagnostic") && pulls_on_request,
            snippets: is_enabled("textDocument/completion/completionItem/snippetSupport"),
            markdown: formats
                .is_none_or(|formats| formats.iter().any(|format| format == "markdown")),
            document_changes: is_enabled("workspace/workspaceEdit/documentChanges"),
            creates_files: capability("workspace/workspaceEdit/resourceOperations")
                .and_then(Value::as_array)
                .is_some_and(|operations| operations.iter().any(|operation| operation == "create")),
            runs_commands: is_enabled("workspace/applyEdit"),
            // A client that describes none of its features is no editor, and learns all that the server offers.
            takes_action_literals: is_declared("textDocument/codeAction/codeActionLiteralSupport")
                || !is_declared("textDocument"),
            shows_disabled_actions: is_enabled("textDocument/codeAction/disabledSupport"),
            hierarchical_symbols: is_enabled(
                "textDocument/documentSymbol/hierarchicalDocumentSymbolSupport",
            ),
            registers_watchers: is_enabled("workspace/didChangeWatchedFiles/dynamicRegistration"),
            watches_elsewhere: is_enabled("workspace/didChangeWatchedFiles/relativePatternSupport"),
            sends_configuration: is_enabled("workspace/configuration"),
            shows_progress: is_enabled("window/workDoneProgress"),
            refreshes: Refreshes {
                hints: is_enabled("workspace/inlayHint/refreshSupport"),
                lenses: is_enabled("workspace/codeLens/refreshSupport"),
            },
            reads_pages: is_declared("workspace/textDocumentContent"),
            folders: workspace_folders(params),
            settings: ClientSettings::of(&initial),
            initial,
            commands: commands(params.pointer("/initializationOptions/commands")),
            uris: BTreeMap::new(),
        }
    }

    /// Applies the editor's configuration.
    pub(super) fn configure(&mut self, value: &Value) {
        let mut all = self.initial.clone();
        all.extend(section(value));
        self.settings = ClientSettings::of(&all);
    }

    /// Returns the URI of a file, in the client's own spelling if it has opened the file.
    pub(super) fn uri(&self, path: &Path) -> Uri {
        self.uris.get(path).cloned().unwrap_or_else(|| uri_of(path))
    }

    /// Records how the client spells the URI of `path`.
    pub(super) fn remember_uri(&mut self, path: &Path, uri: &Uri) {
        self.uris.insert(path.to_owned(), uri.clone());
    }

    /// Returns the URI of a rule's page. Prefers the user's URL template, then a document that the
    /// server provides, then the page on the web, once the project has an address there.
    pub(super) fn page_of(&self, rule: &str) -> Option<Uri> {
        let own = self.reads_pages.then(|| diagnostics::page(rule));
        let custom = self.settings.page.as_ref().map(|it| Uri(it.replace("{rule}", rule)));
        let on_web = || rules::lookup(rule).map(Rule::address).filter(|it| !it.contains("/OWNER/"));
        custom.or(own).or_else(|| on_web().map(Uri))
    }

    /// Returns whether the editor listed the command in `initializationOptions.commands`.
    pub(super) fn has_command(&self, name: &str) -> bool {
        self.commands.iter().any(|it| it == name)
    }

    /// Returns whether a feature is enabled. All features are enabled by default.
    pub(super) fn wants(&self, feature: &str) -> bool {
        !self.settings.off.iter().any(|it| it == feature)
    }
}

/// Reads the workspace folders from the parameters of `initialize`, or else the single root.
fn workspace_folders(params: &Value) -> Vec<PathBuf> {
    let path = |uri: &Value| uri.as_str().map(|it| path_of(&Uri(it.to_owned())));
    match params.get("workspaceFolders").and_then(Value::as_array) {
        Some(folders) => folders.iter().filter_map(|it| it.get("uri").and_then(path)).collect(),
        None => params.get("rootUri").and_then(path).into_iter().collect(),
    }
}

fn commands(list: Option<&Value>) -> Vec<String> {
    let list = list.and_then(Value::as_array).into_iter().flatten();
    list.filter_map(Value::as_str).map(str::to_owned).collect()
}

/// Returns the `swarm-plan` or `swarmPlan` section of `value`, or `value` itself if it has neither.
fn section(value: &Value) -> Map<String, Value> {
    let section = value.get("swarm-plan").or_else(|| value.get("swarmPlan"));
    section.unwrap_or(value).as_object().cloned().unwrap_or_default()
}

impl ClientSettings {
    /// Reads the server's section of the editor's configuration. Any key that is `false`, as in
    /// `{"completion": false}`, turns off the feature of that name. A value of the wrong type counts as absent.
    fn of(map: &Map<String, Value>) -> Self {
        let off = map
            .iter()
            .filter(|(_, value)| value.as_bool() == Some(false))
            .map(|(name, _)| name.clone());
        let text = |key: &str| {
            let text = map.get(key).and_then(Value::as_str).map(str::trim);
            text.filter(|it| !it.is_empty()).map(str::to_owned)
        };
        let delay = map.get("diagnosticDelay").and_then(Value::as_u64);
        Self {
            diagnostic_delay: delay.map_or(DEFAULT_DELAY, Duration::from_millis).min(MAX_DELAY),
            off: off.collect(),
            page: text("rulePage"),
            is_live: map.get("live").and_then(Value::as_bool).unwrap_or_default(),
            nodes: text("nodes"),
        }
    }
}

//! Follows changes on disk: has the client watch what was read, and looks again after each sign of a change.
//!
//! An event only says that it is time to look. The record of what was read decides whether anything has changed.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Instant;

use gen_lsp_types::DidChangeWatchedFilesParams;
use rustc_hash::FxHashSet;
use serde_json::{Value, json};
use swarm_plan_core::source::Files;
use swarm_plan_project::repository::disk::{Disk, FileAccess, Head};

use crate::lsp::convert::{normalize_path, path_of, uri_of};
use crate::lsp::server::Server;
use crate::lsp::sync::PAUSE;

/// The protocol's bits for the events of created and deleted files.
const CREATED_OR_DELETED: u8 = 0b101;

/// The files that one watcher of the client follows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Pattern {
    /// The directory in which the glob starts, unless that is any workspace folder.
    base: Option<PathBuf>,
    glob: String,
    /// Whether edits matter, and not only that files come and go.
    with_edits: bool,
}

impl Pattern {
    fn listing(base: Option<PathBuf>) -> Self {
        Self { base, glob: "**/*".to_owned(), with_edits: false }
    }

    fn contents(base: Option<PathBuf>, glob: String) -> Self {
        Self { base, glob, with_edits: true }
    }

    /// Converts it to the protocol's format, for a client that may or may not take a base.
    fn into_watcher(self, takes_base: bool) -> Value {
        let Self { base, glob, with_edits } = self;
        let glob = match base {
            None => json!(glob),
            Some(base) if takes_base => json!({ "baseUri": uri_of(&base), "pattern": glob }),
            Some(base) => json!(format!("{}/{glob}", base.display()).replace('\\', "/")),
        };

        let mut watcher = json!({ "globPattern": glob });
        if !with_edits {
            watcher["kind"] = json!(CREATED_OR_DELETED);
        }
        watcher
    }
}

/// What the client has been asked to watch.
#[derive(Debug, Default)]
pub(super) struct WatchedPaths {
    /// Whether the disk may have changed since it was read.
    pub must_look: bool,
    is_started: bool,
    /// The paths that have been given a pattern.
    covered: FxHashSet<OsString>,
    patterns: BTreeSet<Pattern>,
}

impl Server {
    /// Has the client report the files that come and go, because discovery lists them all.
    pub(super) fn start_watching(&mut self) -> io::Result<()> {
        self.watching.is_started = self.client.registers_watchers;
        self.register(vec![Pattern::listing(None)])
    }

    /// Has the client watch the files that were read or missed since the last call. Does nothing during a check.
    ///
    /// A missing file counts too, because creating it, as with an `env_file`, changes the findings.
    pub(super) fn watch(&mut self) -> io::Result<()> {
        // A scheduled or running check may read more files, so wait for it.
        let is_busy = self.deadline().is_some() || !self.published.checking.is_empty();
        // `is_started` stays false for a client that cannot register watchers.
        if !self.watching.is_started || is_busy || !self.is_running() {
            return Ok(());
        }

        let mut unwatched = Vec::new();
        let covered = &mut self.watching.covered;
        // Visit each recorded access to a file. Listings of directories (`Names`) are already covered by the pattern
        // for files that come and go.
        self.projects.for_each_question(|access, path| {
            if access != FileAccess::Names && !covered.contains(path.as_os_str()) {
                covered.insert(path.into());
                unwatched.push(normalize_path(path));
            }
        });
        if unwatched.is_empty() {
            return Ok(());
        }

        let roots = self.projects.repositories();
        let mut patterns = Vec::new();
        // A commit changes what stacks are compared with, and an ignore file changes what discovery finds.
        for root in &roots {
            unwatched.extend(Head::files_to_watch(root));
            unwatched.extend([".gitignore", ".ignore"].map(|it| root.join(it)));
            // The usual pattern for files that come and go only covers the editor's workspace, so add one for this
            // root.
            if !self.is_in_workspace(root) {
                patterns.push(Pattern::listing(Some(root.clone())));
            }
        }
        patterns.extend(unwatched.iter().filter_map(|it| self.pattern(it, &roots)));
        self.register(patterns)
    }

    fn is_in_workspace(&self, path: &Path) -> bool {
        self.client.folders.iter().any(|it| path.starts_with(it))
    }

    /// Returns a glob with which the client watches a file for edits. In the workspace and in the repositories at
    /// `roots`, files with the same extension share one, so that the client gets few. Elsewhere, a missing file gets
    /// none.
    fn pattern(&self, path: &Path, roots: &[PathBuf]) -> Option<Pattern> {
        // Globs have no escapes that all clients know, so let `?` match each special character.
        let name = path.file_name()?.to_str()?.replace(['*', '[', ']', '{', '}', ',', '\\'], "?");
        let glob = match name.rsplit_once('.') {
            // A name such as `.env` has no extension.
            Some((stem, extension)) if !stem.is_empty() => format!("**/*.{extension}"),
            _ => format!("**/{name}"),
        };

        match roots.iter().find(|it| path.starts_with(it)) {
            // A glob without a base directory applies to all workspace folders.
            _ if self.is_in_workspace(path) => Some(Pattern::contents(None, glob)),
            Some(root) => Some(Pattern::contents(Some(root.clone()), glob)),
            // Elsewhere, watch only the file itself, and not a whole tree of directories.
            None => {
                path.is_file().then(|| Pattern::contents(path.parent().map(Path::to_owned), name))
            }
        }
    }

    /// Asks the client to watch the files that match `patterns`, except for the patterns that it already has.
    fn register(&mut self, mut patterns: Vec<Pattern>) -> io::Result<()> {
        patterns.retain(|it| self.watching.patterns.insert(it.clone()));
        // `is_started` stays false for a client that cannot register watchers.
        if patterns.is_empty() || !self.watching.is_started {
            return Ok(());
        }

        let supports_base_uri = self.client.watches_elsewhere;
        let watchers: Vec<Value> =
            patterns.into_iter().map(|it| it.into_watcher(supports_base_uri)).collect();

        // Each registration needs its own ID, and the number of patterns grows with each one.
        let registration = json!({
            "id": format!("files-{}", self.watching.patterns.len()),
            "method": "workspace/didChangeWatchedFiles",
            "registerOptions": { "watchers": watchers },
        });
        self.send_request(
            "watch",
            "client/registerCapability",
            json!({ "registrations": [registration] }),
        )
    }

    /// Handles `workspace/didChangeWatchedFiles`, by scheduling a comparison of the disk with what was read from it.
    ///
    /// Files that Git ignores, such as the output of a build, count only if a check or discovery has accessed them or
    /// listed their directory. An empty list means that anything may have changed.
    pub(super) fn watched(&mut self, params: &DidChangeWatchedFilesParams) {
        let paths: FxHashSet<PathBuf> = params.changes.iter().map(|it| path_of(&it.uri)).collect();
        // A change in `.git` can be a new commit, which stacks are compared with.
        let is_of_git = |path: &Path| path.iter().any(|component| component == ".git");
        let mut must_look_again = self.watching.must_look
            || paths.is_empty()
            || paths.iter().any(|it| is_of_git(it) || !Disk.is_ignored(it));

        if !must_look_again {
            self.projects.for_each_question(|access, path| {
                let path = normalize_path(path);
                // The event is about the accessed path, a directory above it, or an entry of a directory that was
                // listed (`Names`).
                must_look_again |= path.ancestors().any(|it| paths.contains(it))
                    || (access == FileAccess::Names
                        && paths.iter().any(|it| it.parent() == Some(&*path)));
            });
        }
        if must_look_again {
            self.look_soon();
        }
    }

    /// Schedules a look at the disk. Events often come in bursts, so it waits for a moment.
    pub(super) fn look_soon(&mut self) {
        self.watching.must_look = true;
        self.deadline.get_or_insert_with(|| Instant::now() + PAUSE);
    }

    /// Forgets all results if another commit is checked out, or if it is time to look and the disk has changed.
    pub(super) fn follow_disk(&mut self) {
        let must_look = std::mem::take(&mut self.watching.must_look);
        if self.projects.has_new_commit() || (must_look && !self.projects.match_the_disk()) {
            self.all_changed();
        }
    }
}

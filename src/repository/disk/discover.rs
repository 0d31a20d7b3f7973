//! Finds the stack files under a directory by their names and content.

use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::mpsc;

use ignore::{DirEntry, WalkState};
use swarm_plan_core::source::{Files, SourceId};
use swarm_plan_core::yaml::{self, Document, Node};

use crate::repository::disk::decode::decode;
use crate::repository::disk::{Disk, ignores};

/// The result of a search for stack files, sorted by path.
#[derive(Debug, Default)]
pub struct Found {
    pub files: Vec<PathBuf>,
    /// The files that are named like stack files but were skipped, with the reason.
    pub skipped: Vec<(PathBuf, &'static str)>,
    /// An error message for each entry that could not be read.
    pub unreadable: Vec<String>,
}

/// The type of file that a file name suggests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A name such as `stack.yml`. The file is a stack file if it has `services`.
    Stack,
    /// A name such as `compose.yml`. The file is a stack file if a service has a `deploy` key.
    Compose,
}

/// Finds the stack files under a directory. Skips paths that `.gitignore` matches, hidden
/// directories and symbolic links.
pub fn discover(folder: &Path) -> Found {
    let (send, receive) = mpsc::channel();
    let walk = ignores::walker(folder).hidden(true).build_parallel();
    walk.run(|| {
        let send = send.clone();
        Box::new(move |entry| {
            if let Some(seen) = classify(entry) {
                // The receiver outlives the walk.
                let _ = send.send(seen);
            }
            WalkState::Continue
        })
    });
    drop(send);

    let mut seen: Vec<Candidate> = receive.into_iter().collect();
    seen.sort();

    let mut found = Found::default();
    for candidate in seen {
        match candidate {
            Candidate::File(path) => found.files.push(path),
            Candidate::Skipped(path, reason) => found.skipped.push((path, reason)),
            Candidate::Unreadable(text) => found.unreadable.push(text),
        }
    }
    found
}

/// A file that is named like a stack file, or an entry that could not be read.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Candidate {
    File(PathBuf),
    Skipped(PathBuf, &'static str),
    Unreadable(String),
}

fn classify(entry: Result<DirEntry, ignore::Error>) -> Option<Candidate> {
    let entry = match entry {
        Ok(entry) => entry,
        Err(error) => return Some(Candidate::Unreadable(super::walk::reason(&error.to_string()))),
    };

    let kind = kind_of(entry.file_name())?;
    if !entry.file_type().is_some_and(|it| it.is_file()) {
        return None;
    }

    let path = entry.path().strip_prefix("./").unwrap_or(entry.path()).to_owned();
    Some(match reason_to_skip(&path, kind) {
        Some(reason) => Candidate::Skipped(path, reason),
        None => Candidate::File(path),
    })
}

/// Classifies a file by its name. Returns `None` if it is not named like a stack file.
pub fn kind_of(name: &OsStr) -> Option<Kind> {
    let name = name.to_str()?;
    let stem = name.strip_suffix(".yml").or_else(|| name.strip_suffix(".yaml"))?;
    let starts = |prefix: &str| stem.starts_with(prefix);
    if stem == "stack"
        || stem.strip_suffix(".stack").is_some()
        || stem.ends_with("-stack")
        || starts("docker-stack")
    {
        return Some(Kind::Stack);
    }

    let compose = stem == "compose"
        || stem == "docker-compose"
        || starts("compose.")
        || starts("docker-compose.");
    compose.then_some(Kind::Compose)
}

/// Returns why a file is not a stack file. An unreadable file is not skipped, so that `check`
/// reports the error.
fn reason_to_skip(path: &Path, kind: Kind) -> Option<&'static str> {
    reason_to_pass(&decode(Disk.read(path).ok()?).ok()?, kind)
}

/// Returns why the content of a file of this kind is not a stack, or `None` if it is one.
pub fn reason_to_pass(text: &str, kind: Kind) -> Option<&'static str> {
    if is_obvious_stack(text, kind) {
        return None;
    }
    let document = yaml::parse(SourceId::default(), text);
    match kind {
        Kind::Stack => (!has_services(&document)).then_some("no `services`"),
        Kind::Compose => (!has_deploy(&document)).then_some("no service has a `deploy` key"),
    }
}

/// Recognizes a typical stack file by scanning its lines, which is faster than parsing YAML.
fn is_obvious_stack(text: &str, kind: Kind) -> bool {
    let mut lines = text.lines().skip_while(|it| !it.starts_with("services:"));
    let has_services_key = lines.next().is_some();
    let is_deploy_key =
        |line: &str| line.starts_with(' ') && line.trim_start().starts_with("deploy:");
    match kind {
        Kind::Stack => has_services_key,
        Kind::Compose => has_services_key && lines.any(is_deploy_key),
    }
}

fn has_services(document: &Document) -> bool {
    !document.errors.is_empty() || document.root.get("services").is_some()
}

fn has_deploy(document: &Document) -> bool {
    let services = document.root.get("services").and_then(Node::as_map);
    services.is_some_and(|map| map.entries.iter().any(|it| it.node.get("deploy").is_some()))
}

//! Decides whether `snapshot -o`, `diff -o`, `diff --script` and `export -o` may replace a file. They never replace what someone else wrote.

use std::fs;
use std::path::Path;

use swarm_plan_core::value::sha256::sha256;
use swarm_plan_project::deploy;
use swarm_plan_project::deploy::export::HEADER;
use swarm_plan_project::repository::discovery::RELEASE_SCRIPT_START;
use swarm_plan_project::repository::disk::ask_git;

use crate::cli::error::{Error, path_for_display};

/// The start of the line of an export that shows whether the others were edited.
const CHECKSUM: &str = "# Checksum of this export: ";

/// The start of the line that holds the checksum of a release script.
const SCRIPT_CHECKSUM: &str = "# Checksum of this script: ";

/// The number of hexadecimal digits in a checksum.
const CHECKSUM_DIGITS: usize = 16;

/// What a command is about to write.
#[derive(Clone, Copy)]
pub(super) enum Output<'a> {
    Snapshot,
    /// The changes of `diff --output`.
    SavedChanges,
    /// The script of `diff --script`.
    ReleaseScript,
    /// A stack file with this `text`. If it `is_forced`, it also replaces an export that was edited.
    Export {
        text: &'a str,
        is_forced: bool,
    },
}

/// The part of a JSON document that says which command wrote it.
#[derive(serde::Deserialize)]
struct Document {
    schema: String,
}

/// Fails if writing the `output` to `path` would lose something. It may replace only an empty file, or an earlier
/// output of the same kind.
pub(super) fn check(path: &Path, output: Output) -> Result<(), Error> {
    // A device or a pipe has no content to lose.
    let has_content =
        fs::metadata(path).is_ok_and(|it| it.is_dir() || (it.is_file() && it.len() > 0));
    if !has_content {
        return Ok(());
    }

    let refuse = |why: &str| Err(Error::usage(format!("{} {why}", path_for_display(path))));
    let old = deploy::read_text(path).unwrap_or_default();
    match output {
        Output::Snapshot if !has_schema(&old, &["snapshot"]) => refuse(
            "exists and is not a snapshot, so `--output` will not replace it; choose a different file",
        ),
        Output::SavedChanges if !has_schema(&old, &["diff", "diffs"]) => refuse(
            "exists and has no saved changes, so `--output` will not replace it; choose a different file",
        ),
        Output::ReleaseScript if !old.starts_with(RELEASE_SCRIPT_START) => refuse(
            "exists and was not written by `--script`, so it will not be replaced; choose a different file",
        ),
        Output::ReleaseScript if !is_unedited(&old, SCRIPT_CHECKSUM) => refuse(
            "was edited since `--script` wrote it, so it will not be replaced; remove it, or choose a different file",
        ),
        Output::Export { .. } if !old.starts_with(HEADER) => {
            refuse("exists and was not written by `swarm-plan export`; choose another directory")
        }
        Output::Export { text, is_forced: false } if !is_dispensable(&old, text, path) => {
            let state =
                if old.contains(CHECKSUM) { "was edited" } else { "might have been edited" };
            refuse(&format!(
                "{state} since it was exported, and Git does not have this version; commit it first, or use \
                 `--force` to replace it"
            ))
        }
        _ => Ok(()),
    }
}

/// Adds the checksum to the header of an export, below its first sentence and the command that belongs to it.
pub(super) fn with_checksum(export: &str) -> String {
    with_checksum_line(export, CHECKSUM)
}

/// Adds the checksum to the script of a release, below the line that says who wrote it.
pub(super) fn with_script_checksum(script: &str) -> String {
    with_checksum_line(script, SCRIPT_CHECKSUM)
}

/// Inserts a third line into a `text`, which has its checksum after a `label`.
fn with_checksum_line(text: &str, label: &str) -> String {
    let start = text.split_inclusive('\n').take(2).map(str::len).sum();
    let (header, rest) = text.split_at(start);
    format!("{header}{}\n{rest}", checksum_line(text, label))
}

/// Whether a text is a JSON document of ours, of one of these `kinds` and in any version.
fn has_schema(text: &str, kinds: &[&str]) -> bool {
    serde_json::from_str(text).is_ok_and(|Document { schema }| {
        kinds.iter().any(|kind| schema.starts_with(&format!("swarm-plan/{kind}/")))
    })
}

/// Whether replacing the `old` export at `path` with a `new` one loses nobody's work.
fn is_dispensable(old: &str, new: &str, path: &Path) -> bool {
    is_unedited(old, CHECKSUM)
        || content(old, CHECKSUM) == content(new, CHECKSUM)
        || is_in_git(old, path)
}

/// Whether a `text` has its own checksum after a `label`.
fn is_unedited(text: &str, label: &str) -> bool {
    let own_checksum = checksum_line(text, label);
    text.lines().any(|it| it == own_checksum)
}

/// Returns the lines of `text`, except the checksum line. Line endings are dropped, because Git can convert them.
fn content<'a>(text: &'a str, label: &str) -> Vec<&'a str> {
    text.lines().filter(|it| !it.starts_with(label)).collect()
}

fn checksum_line(text: &str, label: &str) -> String {
    let hash = sha256(content(text, label).join("\n").as_bytes());
    format!("{label}{hash:.CHECKSUM_DIGITS$}")
}

/// Whether the last commit or the index has this `text` for the file at `path`.
fn is_in_git(text: &str, path: &Path) -> bool {
    let Ok(path) = fs::canonicalize(path) else { return false };
    let Some((directory, name)) = path.parent().zip(path.file_name()) else { return false };

    ["HEAD", ""].iter().any(|revision| {
        let object = format!("{revision}:./{}", name.to_string_lossy());
        let stored = ask_git(directory, &["cat-file", "blob", &object]);
        stored.is_some_and(|it| it.trim_end().lines().eq(text.trim_end().lines()))
    })
}

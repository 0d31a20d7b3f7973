//! Decides whether a step processes an env file.

use crate::repository::discovery::base::tree::Tree;
use crate::repository::discovery::base::{path, placeholder};
use crate::repository::discovery::reading::file_matching::{has_glob, is_match};
use crate::repository::discovery::script::fill_steps::FillStep;

/// How well the path in a step fits a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Resolved,
    /// The path can also mean another file.
    Unresolved,
}

/// Decides whether a `step` that fills in placeholders, such as `sed -i … app.env`, processes the env `file` of the
/// repository. The result is `Resolved` if it seems to, `Unresolved` if its path can also mean another file, and `None`
/// if it does not, or saves the result under another name.
pub(super) fn compare(tree: &Tree, step: &FillStep, file: &str) -> Option<Target> {
    // After `envsubst < app.env > other.env`, Docker still reads `app.env` with its placeholders.
    if step.output.as_ref().is_some_and(|it| !may_keep_name(it, file)) {
        return None;
    }

    // The step processes a whole directory, as Ansible's `with_filetree` does.
    if let Some(directory) = step.input.strip_suffix("/**") {
        let end = known_end(directory);
        // A directory such as `$DIR` can be any.
        if end.is_empty() {
            return Some(Target::Unresolved);
        }
        let folders = path::ancestors(path::folder(file));
        let is_below = folders.iter().any(|it| common_length(&end, it) == end.len());
        return is_below.then_some(Target::Resolved);
    }

    let name = path::name(&step.input);
    if !fits(name, path::name(file)) {
        return None;
    }
    if placeholder::is_known(name) {
        return compare_named(tree, step, file);
    }

    // The name has a variable, so the directory must fit: `nginx/$name` is no file of another directory. A directory on
    // a server need not be named like one of the repository.
    let folder = known_end(path::folder(&step.input));
    let may_be_there =
        is_on_server(&step.input) || common_length(&folder, path::folder(file)) == folder.len();
    may_be_there.then_some(Target::Unresolved)
}

/// Like [`compare`], for a step whose path has a known file name that fits `file`, such as `/srv/shop/app.env`. The
/// directories decide which file of that name is meant.
fn compare_named(tree: &Tree, step: &FillStep, file: &str) -> Option<Target> {
    // A relative path starts in the directory of the script, or in one above it.
    let folders = path::ancestors(path::folder(&step.script));
    let mut exact: Vec<_> = folders.iter().map(|it| path::join(it, &step.input)).collect();
    exact.retain(|it| tree.has(it));
    if !exact.is_empty() {
        return exact.iter().any(|it| it == file).then_some(Target::Resolved);
    }

    // No file has exactly this path, so count the components at its end that `file` shares.
    let end = known_end(&step.input);
    let length = common_length(&end, file);
    // Assume that only a path on a server has other directories than the repository.
    if length < end.len() && !is_on_server(&step.input) {
        return None;
    }
    // A glob such as `*.env` means all files that it matches.
    if has_glob(&step.input) && length == end.len() {
        return Some(Target::Resolved);
    }

    // Among the files of this name, the one that shares the most is meant. A tie leaves it open.
    let others = tree.files.iter().filter(|it| *it != file && path::name(it) == path::name(file));
    match others.map(|it| common_length(&end, it)).max() {
        Some(best) if best > length => None,
        Some(best) if best == length => Some(Target::Unresolved),
        _ => Some(Target::Resolved),
    }
}

/// Whether the `output` of a step can have the name of `file`, or be a directory.
fn may_keep_name(output: &str, file: &str) -> bool {
    let name = path::name(output);
    fits(name, path::name(file)) || (!name.contains('.') && output != "/dev/null")
}

fn is_on_server(path: &str) -> bool {
    path.starts_with(['/', '~']) && !path.starts_with(path::ROOTED)
}

/// Returns the components of a path after its last unknown one, in reverse order.
fn known_end(path: &str) -> Vec<&str> {
    let is_name = |it: &&str| placeholder::is_known(it) && !matches!(*it, "" | "." | "..");
    path.rsplit('/').take_while(is_name).collect()
}

/// Counts the components with which `file` ends in the same way as a [`known_end`].
fn common_length(end: &[&str], file: &str) -> usize {
    end.iter().zip(file.rsplit('/')).take_while(|(pattern, name)| fits(pattern, name)).count()
}

/// Whether a component of a path, with its wildcards and unknown parts, can be `name`.
fn fits(pattern: &str, name: &str) -> bool {
    is_match(&placeholder::display_with_wildcards(pattern), name)
}

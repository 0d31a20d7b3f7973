//! Finds the files that may differ from the index, without reading them.

use std::path::Path;
use std::time::UNIX_EPOCH;

use rustc_hash::FxHashMap;

use crate::repository::disk::git;

/// Returns those of `files` that the index lacks, and the files of the index that were written or removed since they
/// were added. Paths are relative to `root`. `git status` would tell too, but it can run the filters of the repository.
pub(super) fn since_index(root: &Path, files: &[String]) -> Vec<String> {
    below(root, ".", files)
}

/// Returns the files at or below `path` that may differ from the index, without reading them: those whose modification
/// time or size is not the one in the index, and those of `files` that the index lacks. Paths are relative to `root`.
pub(super) fn below(root: &Path, path: &str, files: &[String]) -> Vec<String> {
    // `--debug` prints what the index has cached about each file, such as `mtime: SECONDS:NANOSECONDS` and
    // `size: BYTES`.
    let args = ["--literal-pathspecs", "ls-files", "--debug", "-z", "--", path];
    let listing = git::answer(root, &args).unwrap_or_default();
    let known: FxHashMap<_, _> = git::cached_facts(&listing).collect();

    let is_same = |path: &str, facts: &str| {
        let file = root.join(path).symlink_metadata().ok()?;
        let time = file.modified().ok()?.duration_since(UNIX_EPOCH).ok()?;
        let time = format!("mtime: {}:{}\n", time.as_secs(), time.subsec_nanos());
        Some(facts.contains(&time) && facts.contains(&format!("size: {}\t", file.len())))
    };

    // A file whose metadata cannot be read, such as a removed one, counts too.
    let written = known.iter().filter(|(path, facts)| is_same(path, facts) != Some(true));
    let added = files.iter().filter(|it| !known.contains_key(it.as_str())).cloned();
    written.map(|(path, _)| (*path).to_owned()).chain(added).collect()
}

/// Returns the paths that differ from `HEAD`, with the untracked ones. Returns `None` if Git cannot tell that without
/// running a filter, as before version 2.41.
pub fn since_head(root: &Path) -> Option<Vec<String>> {
    const STATUS: &str = "--attr-source=4b825dc642cb6eb9a060e54bf8d69288fbee4904 -c core.attributesFile= \
        --no-optional-locks status --porcelain -z --no-renames --untracked-files=normal";
    // The empty tree takes the place of all other attributes.
    let attributes = git::common_folder(&git::folder(root)?).join("info/attributes");
    if attributes.exists() || root.join(".gitmodules").exists() {
        return None;
    }

    let status = git::answer(root, &STATUS.split(' ').collect::<Vec<_>>())?;
    Some(status.split('\0').filter_map(|it| Some(it.get(3..)?.to_owned())).collect())
}

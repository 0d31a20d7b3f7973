//! Relative paths for reports, so that annotations and baselines work on another machine.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use swarm_plan_core::source::Sources;

use crate::repository::discovery::root_of;
use crate::repository::disk::{self, Disk};

/// An absolute path as seen from the current directory, if it is below that directory or in the
/// same repository.
#[expect(clippy::disallowed_methods, reason = "paths are relative to where the user is")]
pub fn relativize_path(path: PathBuf) -> PathBuf {
    static DIRECTORIES: OnceLock<(PathBuf, PathBuf)> = OnceLock::new();
    let (here, root) = DIRECTORIES.get_or_init(|| {
        let here = std::env::current_dir().unwrap_or_default();
        let root = root_of(&here, &Disk);
        (here, root)
    });
    let ancestors = here.ancestors().take_while(|it| it.starts_with(root));
    for (levels, directory) in ancestors.enumerate() {
        if let Some(rest) = disk::below(&path, directory) {
            return std::iter::repeat_n(Path::new(".."), levels).chain([rest]).collect();
        }
    }
    path
}

/// Makes the names of env files and configs relative. The loader names them by absolute paths.
pub fn make_names_relative(sources: &mut Sources) {
    let absolute = sources.all().skip(1).filter(|(_, it)| Path::new(&it.name).is_absolute());
    let names: Vec<_> = absolute
        .map(|(id, it)| (id, relativize_path(disk::normalize_path(Path::new(&it.name)))))
        .collect();
    for (id, name) in names {
        sources.rename(id, name.display().to_string());
    }
}

/// A path as the user sees it, made absolute and without `.` or `..`.
pub fn full_path(path: &Path) -> PathBuf {
    disk::normalize_path(disk::absolute(path).as_deref().unwrap_or(path))
}

//! Finds the mounted directories that a change moves within the repository, as `git mv dashboards grafana/` does.
//!
//! If Git has all of their files, the new path has them too, and no data stays behind.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::plan::{data_mounts, is_data_file};
use swarm_plan_core::source::Files;
use swarm_plan_core::swarm::spec::{Mount, ServiceSpec};
use swarm_plan_core::value::keyword::MountType;

use crate::change::read::OrLog;
use crate::deploy::DeployInputs;
use crate::repository::disk::revision::Revision;
use crate::repository::disk::{Disk, git, has_ignore_rule_for};

/// The most pairs of an old and a new source that are compared.
const MAX_PAIRS: usize = 100;

/// Returns the new source of each bind mount whose committed files have moved there, by its old source.
///
/// `old_tree` has the files before the change. A running swarm has none, so Git's history is asked instead.
pub(super) fn find(
    inputs: &DeployInputs,
    old_tree: Option<&dyn Files>,
    diff: &Diff,
) -> BTreeMap<String, String> {
    let trees = Trees { root: &inputs.deploy.source.root, old: old_tree, new: inputs.tree() };
    let pairs = replaced_sources(diff).into_iter().take(MAX_PAIRS);
    let moved = pairs.filter(|(old, new)| trees.has_moved(Path::new(old), Path::new(new)));
    moved.map(|(old, new)| (old.to_owned(), new.to_owned())).collect()
}

/// Returns the candidates for a move, as pairs of an old and a new source. If `./boards:/data` becomes
/// `./ops/boards:/data`, these are the paths of `boards` and `ops/boards`.
///
/// The old source must be one that the service no longer mounts, and that may have data, since no other move could be
/// mistaken for a loss of data.
fn replaced_sources<'a>(diff: &Diff<'a>) -> BTreeSet<(&'a str, &'a str)> {
    fn binds(spec: &ServiceSpec) -> impl Iterator<Item = &Mount> {
        spec.task_template.container_spec.mounts.iter().filter(|it| it.has_type(MountType::Bind))
    }

    let mut pairs = BTreeSet::new();
    for new in diff.specs.services.values().filter(|it| binds(it).next().is_some()) {
        // A service with a new name might be any old one that was renamed.
        let namesake = diff.running.service(&new.name).map(|it| &it.spec);
        let predecessors: Vec<&ServiceSpec> = match namesake {
            Some(old) => vec![old],
            None => diff.running.services.values().map(|it| &it.spec).collect(),
        };
        let is_dropped = |mount: &Mount| binds(new).all(|it| it.source != mount.source);
        for old in predecessors {
            for before in binds(old).filter(|it| is_dropped(it)) {
                let may_have_data = || data_mounts(old).any(|it| it == before);
                // If the two services have different names, only the same target suggests that a mount has moved.
                let may_replace =
                    |after: &Mount| namesake.is_some() || after.target == before.target;
                let successors = binds(new).filter(|it| may_replace(it) && may_have_data());
                pairs.extend(successors.map(|it| (before.source.as_str(), it.source.as_str())));
            }
        }
    }
    pairs
}

/// The files of a repository before and after a change.
struct Trees<'a> {
    root: &'a Path,
    old: Option<&'a dyn Files>,
    new: &'a dyn Files,
}

impl Trees<'_> {
    /// Whether the sources of two mounts are the old and the new path of a directory of committed files.
    fn has_moved(&self, old_source: &Path, new_source: &Path) -> bool {
        // The sources can be in another checkout, such as `/srv/shop` on a node. Any common parent can be its root.
        old_source.ancestors().skip(1).any(|checkout| {
            let paths =
                old_source.strip_prefix(checkout).ok().zip(new_source.strip_prefix(checkout).ok());
            paths.is_some_and(|(from, to)| {
                from.is_relative() && self.has_moved_in_repository(from, to)
            })
        })
    }

    /// Whether the directory `from` seems to have moved to `to` without leaving data behind, as after
    /// `git mv boards ops/boards`. Both paths are relative to the root of the repository.
    fn has_moved_in_repository(&self, from: &Path, to: &Path) -> bool {
        let [before, after] = [from, to].map(|it| self.root.join(it));
        // Assume that anything that remains in the old directory is data, except for hidden files and the way to the
        // new one: `boards` can move to `boards/sales`.
        let is_left_over = |name: &String| {
            !name.starts_with('.') && !after.starts_with(before.join(name.trim_end_matches('/')))
        };
        if self.new.file_names(&after).is_empty()
            || self.new.file_names(&before).iter().any(is_left_over)
        {
            return false;
        }

        match self.old {
            Some(old) => self.has_all_files(old, &before, &after),
            // A running swarm has no files to compare with, so they come from the Git history.
            None => self
                .before_removal(from)
                .is_some_and(|old| self.has_all_files(&old, &before, &after)),
        }
    }

    /// Returns the last commit before files were removed from a `directory`.
    fn before_removal(&self, directory: &Path) -> Option<Revision> {
        let pattern = format!(":(literal)./{}", directory.display());
        let question =
            ["log", "-1", "--format=%H", "--no-renames", "--diff-filter=D", "--", &pattern];
        let removal = git::answer(self.root, &question)?;
        // Without such a commit, the move is not committed yet.
        let name = if removal.is_empty() { "HEAD".to_owned() } else { format!("{removal}^") };
        Revision::open(self.root, &name).or_log("a moved directory counts as data")?
    }

    /// Whether any file other than a placeholder has moved from `before` in the tree `old` to `after`, and nothing
    /// suggests that a service writes its own files there. `git mv` would leave those behind on the nodes.
    fn has_all_files(&self, old: &dyn Files, before: &Path, after: &Path) -> bool {
        let committed = old.committed(before);
        let (placeholders, content): (Vec<&PathBuf>, Vec<_>) =
            committed.iter().partition(|it| is_placeholder(it, old));

        // The same commit can edit, add or remove some of the files.
        let has_arrived = |file: &&PathBuf| {
            file.strip_prefix(before).is_ok_and(|name| self.new.size(&after.join(name)).is_ok())
        };
        if !content.iter().any(has_arrived) {
            return false;
        }

        // A directory with only `uploads/.gitkeep` exists so that the service can fill it.
        let keeps_empty_directory = |file: &&PathBuf| {
            let is_alone = |directory: &Path| !content.iter().any(|it| it.starts_with(directory));
            file_name(file).starts_with('.') && file.parent().is_some_and(is_alone)
        };
        if placeholders.iter().any(keeps_empty_directory) {
            return false;
        }

        // A service writes to a file such as `charts.db`, and a `.gitignore` expects files that Git doesn't have.
        if committed.iter().any(|it| is_data_file(&file_name(it)) || it.ends_with(".gitignore")) {
            return false;
        }
        // A pattern for all directories, such as `*.db`, keeps a database out of Git, so look at the disk too.
        if Disk.file_names(after).iter().any(|it| is_data_file(it)) {
            return false;
        }
        // An ignore rule that points into the directory, such as `boards/drafts/`, suggests a service writes there.
        !has_ignore_rule_for(before, old) && !has_ignore_rule_for(after, self.new)
    }
}

/// Whether a file is only there so that Git has its directory.
fn is_placeholder(path: &Path, tree: &dyn Files) -> bool {
    let name = file_name(path).to_ascii_lowercase();
    let stem = name.split('.').next().unwrap_or_default();
    matches!(stem, "" | "empty" | "gitkeep" | "keep" | "placeholder" | "readme")
        || tree.size(path).is_ok_and(|size| size == 0)
}

fn file_name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

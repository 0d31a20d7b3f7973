//! Finds the changed files that can affect a deploy, although a comparison of its specs cannot show how.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, clean};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::field::known_items;
use swarm_plan_core::stack::loader::Loss;
use swarm_plan_core::stack::model::text;

use crate::analysis::not_checked::GivenUp;
use crate::deploy::Inputs;
use crate::deployers::env_file::{self, Dialect};
use crate::repository::disk::{Disk, is_yaml};

/// The most files of one mount that are compared.
const MAX_FILES: usize = 2000;

impl Inputs {
    /// Returns the paths of the files that differ from the commit `old`, and that a service of `stack` mounts
    /// or that can set one of its variables, or whose old content a Git filter hides.
    /// The mounts of services that `restarts` accepts are left out.
    pub(crate) fn unfollowed_changes(
        &self,
        stack: &Stack,
        old: &dyn Files,
        restarts: &dyn Fn(&str) -> bool,
    ) -> Vec<String> {
        let mounted = mounted(stack, restarts).into_iter().filter_map(|it| first_change(it, old));
        let filtered = self.needed_files(stack).into_iter().filter(|it| old.hides_change(it));
        mounted
            .chain(filtered)
            .chain(self.changed_env_files(stack, old))
            .map(|it| self.shown_path(it))
            .collect()
    }

    /// Returns the mounts that have too many files for [`Self::unfollowed_changes`].
    pub(crate) fn large_mounts(
        &self,
        stack: &Stack,
        old: &dyn Files,
        restarts: &dyn Fn(&str) -> bool,
    ) -> Vec<GivenUp> {
        let large =
            mounted(stack, restarts).into_iter().filter(|it| old.committed(it).len() > MAX_FILES);
        let reason = "the mount has too many files to compare";
        large.map(|it| GivenUp { path: self.shown_path(it.into()), line: None, reason }).collect()
    }

    /// Returns the env files and pipelines in which a variable has changed that the stack needs and that has no known value.
    fn changed_env_files(&self, stack: &Stack, old: &dyn Files) -> Vec<PathBuf> {
        let used = stack.variables.iter().map(|it| it.name.as_str());
        let mut open: BTreeSet<&str> = used
            .filter(|it| self.environment.get(*it).is_none_or(|it| it.contains("$(")))
            .collect();
        // The env file that has such a variable belongs to another environment.
        for lost in
            self.deploy.method.lost_variables.iter().filter(|it| it.cause == Loss::Forgotten)
        {
            open.remove(lost.name.as_str());
        }
        let root = &self.deploy.root;
        let Some(script) = self.deploy.script().filter(|_| !open.is_empty()) else {
            return Vec::new();
        };
        let script = Disk.read(&root.join(script)).unwrap_or_default();
        let script = String::from_utf8_lossy(&script);
        let is_named = |path: &Path| {
            path.file_name().and_then(|it| it.to_str()).is_some_and(|it| script.contains(it))
        };
        let may_be_loaded = |path: &PathBuf| {
            let inside = path.strip_prefix(root).unwrap_or(path).to_string_lossy();
            let is_near = |it: &Path| clean(&self.working_dir).starts_with(it) || is_named(it);
            inside.contains("env")
                && (is_named(path)
                    || self.deploy.given.others
                        && !["example", "sample"].iter().any(|it| inside.contains(it))
                        && path.parent().is_some_and(is_near))
        };
        let lines = |files: &dyn Files, path: &Path| -> Vec<(String, String)> {
            let bytes = files.read(path).unwrap_or_default();
            let text = String::from_utf8_lossy(&bytes);
            let mut found = Vec::new();
            for dialect in [Dialect::Shell, Dialect::Compose] {
                let file = env_file::parse(&text, dialect);
                let values = file.values(|_, earlier| earlier.cloned()).into_iter();
                let values = values.filter(|it| open.contains(it.0.name.as_str()));
                found.extend(values.map(|(it, value)| (it.name.clone(), value)));
            }
            found
        };
        let files = old.committed(root).into_iter().filter(may_be_loaded);
        let mut changed: Vec<_> = files.filter(|it| lines(old, it) != lines(&Disk, it)).collect();
        let starts = self.deploy.routes.iter().filter_map(|it| it.run.split(' ').next());
        let starts: BTreeSet<_> =
            starts.chain(self.deploy.script()).map(|it| root.join(it)).collect();
        changed.extend(starts.into_iter().filter(|it| {
            is_yaml(it)
                && old.size(it).is_ok()
                && settings(old, it, &open) != settings(&Disk, it, &open)
        }));
        changed
    }
}

/// Returns the lines of a pipeline that give a value to one of the variables `names`.
fn settings(files: &dyn Files, path: &Path, names: &BTreeSet<&str>) -> Vec<String> {
    let bytes = files.read(path).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let sets = |line: &&str| {
        let words = line.split_inclusive(|it: char| !it.is_alphanumeric() && it != '_');
        words.filter_map(|it| it.strip_suffix([':', '='])).any(|it| names.contains(it))
    };
    text.lines().map(str::trim).filter(sets).map(str::to_owned).collect()
}

/// Returns the sources of the bind mounts, except those of the services that `restarts` accepts.
pub(super) fn mounted<'a>(stack: &'a Stack, restarts: &dyn Fn(&str) -> bool) -> BTreeSet<&'a Path> {
    let services = stack.services.iter().filter(|it| !restarts(&it.name.value));
    let binds = services.flat_map(|it| &it.volumes).filter(|it| text(it.kind.as_ref()) == "bind");
    binds.flat_map(|it| known_items(&it.source)).map(|it| Path::new(&it.value)).collect()
}

/// Returns a file at or below `source` that was changed, added or removed since the commit `old`.
pub(super) fn first_change(source: &Path, old: &dyn Files) -> Option<PathBuf> {
    let committed: BTreeSet<PathBuf> = old.committed(source).into_iter().collect();
    if committed.len() > MAX_FILES {
        return None;
    }
    let directories: BTreeSet<&Path> =
        committed.iter().filter_map(|it| it.parent()).filter(|it| it.starts_with(source)).collect();
    let mut listed = directories
        .into_iter()
        .flat_map(|at| Disk.file_names(at).into_iter().map(move |it| at.join(it)));
    let changed = committed.iter().find(|it| Disk.read(it).ok() != old.read(it).ok()).cloned();
    changed.or_else(|| {
        listed.find(|it| !committed.contains(it) && !it.is_symlink() && !Disk.is_ignored(it))
    })
}

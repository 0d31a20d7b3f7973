//! Finds the changed files that can affect a deploy, although a comparison of its specs cannot show how.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, clean, decode};
use swarm_plan_core::stack::Stack;
use swarm_plan_core::stack::field::known_items;

use swarm_plan_core::stack::model::text;

use crate::analysis::not_checked::GivenUp;
use crate::deploy::Inputs;
use crate::repository::disk;
use crate::repository::disk::changes::changes_below;
use crate::repository::project::{Evidence, OpenValues, Origin, Start};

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
        let mounted =
            mounted(stack, restarts).into_iter().filter(|it| old.committed(it).len() <= MAX_FILES);
        let mounted = mounted.filter_map(|it| changes_below(it, old).next());
        let filtered = self.needed_files(stack).into_iter().filter(|it| old.hides_change(it));
        mounted
            .chain(filtered)
            .chain(self.altered_sources(stack, old))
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

    /// Returns the files in which the change may alter a value of the stack that is unknown, or has its default.
    fn altered_sources(&self, stack: &Stack, old: &dyn Files) -> Vec<PathBuf> {
        let deploy = &self.deploy;
        let passed =
            stack.services.iter().flat_map(|it| &it.environment).filter(|it| it.value.is_none());
        let used = stack.variables.iter().map(|it| &it.name).chain(passed.map(|it| &it.name.value));
        let is_open = |it: &&String| {
            !self.environment.contains_key(*it) || stack.unknown_variables.contains(*it)
        };
        let mut variables: BTreeSet<String> = used.filter(is_open).cloned().collect();
        let mut placeholders: Vec<&str> = stack.unknown.marks.iter().map(String::as_str).collect();
        if variables.is_empty() && placeholders.is_empty() {
            return Vec::new();
        }
        let absolute = |path: &PathBuf| Some(clean(&disk::absolute(path).ok()?));
        let inside = |path: &PathBuf| {
            Some(
                absolute(path)?
                    .strip_prefix(&deploy.root)
                    .ok()?
                    .to_string_lossy()
                    .replace('\\', "/"),
            )
        };
        let Some(stack_file) = deploy.files.first().and_then(inside) else { return Vec::new() };
        // The comparison shows a variable that is new in the stack.
        let texts = deploy.files.iter().map(|it| decode(old.read(&absolute(it)?).ok()?).ok());
        if let Some(text) = texts.collect::<Option<String>>().filter(|_| !stack.tool.is_merged) {
            variables.retain(|it| text.contains(it));
            placeholders.retain(|it| text.contains(it));
        }
        let is_deployed = deploy.evidence == Evidence::Deployed;
        let place = match &deploy.from {
            Some(Origin::Deployed { path, line }) if is_deployed => (path.clone(), *line),
            _ => (stack_file.clone(), 0),
        };
        let runs = deploy.routes.iter().filter(|_| is_deployed).map(|it| it.run.clone()).collect();
        let loaded = deploy.method.loaded.files.iter().map(|it| it.path.clone());
        let env_files = loaded.chain(deploy.all_env_files().filter_map(inside)).collect();
        let loads_more = is_deployed && deploy.given.others;
        let open = OpenValues {
            start: Start { runs, place },
            stack_file,
            variables,
            placeholders,
            env_files,
            loads_more,
        };
        deploy.value_sources.altered(&open, old, &*self.disk.0)
    }
}

/// Returns the sources of the bind mounts, except those of the services that `restarts` accepts.
pub(super) fn mounted<'a>(stack: &'a Stack, restarts: &dyn Fn(&str) -> bool) -> BTreeSet<&'a Path> {
    let services = stack.services.iter().filter(|it| !restarts(&it.name.value));
    let binds = services.flat_map(|it| &it.volumes).filter(|it| text(it.kind.as_ref()) == "bind");
    binds.flat_map(|it| known_items(&it.source)).map(|it| Path::new(&it.value)).collect()
}

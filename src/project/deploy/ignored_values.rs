//! Finds the variables that a deploy takes from env files which Git ignores. No report shows their values.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, Sources};
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::{StackDeploy, Workspace, full_path, variables};
use crate::repository::disk::Disk;

/// Returns the variables in the ignored env files that a `deploy` reads, and hides them in the streams of the program.
/// `sources` are its stack files.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    workspace: &Workspace,
    sources: &Sources,
) -> BTreeMap<String, String> {
    let files = &*workspace.files;
    let loaded = variables::ignored_env_files(deploy, files);
    let named = deploy.all_env_files().filter(|it| deploy.is_private_file(&full_path(it), files));
    let named: Vec<PathBuf> = named.cloned().collect();

    let mut values = variables::in_files(&loaded, deploy, workspace);
    for (name, value) in variables::in_files(&named, deploy, workspace) {
        // The words of a value that the stack doesn't use would only put masks into our own sentences.
        if sources.all().any(|(_, file)| file.text.contains(&name)) {
            stream::add_named_value(&value);
        }
        values.insert(name, value);
    }
    values
}

impl StackDeploy {
    /// Whether Git ignores the file at an absolute `path`, so that a report must not show its values.
    pub(super) fn is_private_file(&self, path: &Path, tree: &dyn Files) -> bool {
        let is_ignored_in = |files: &dyn Files| files.is_ignored(path) && !files.is_tracked(path);
        // A commit also says that it ignores each file that it lacks, such as one that a later commit adds.
        is_ignored_in(tree)
            && is_ignored_in(&Disk)
            && !self.options.shown_env_files.iter().any(|it| full_path(it) == path)
    }
}

//! Finds the variables that a deploy takes from env files which Git ignores. No report shows their values.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::{Files, Sources};
use swarm_plan_lint::masking::mask::stream;

use crate::deploy::{StackDeploy, Workspace, full_path, variables};
use crate::repository::disk::Disk;

/// Returns the variables in the ignored env files that a `deploy` reads, and hides them in the streams of the program.
/// `local` is that deploy after it has loaded them, and `sources` are its stack files.
pub(super) fn of_deploy(
    deploy: &StackDeploy,
    local: Option<&StackDeploy>,
    workspace: &Workspace,
    sources: &Sources,
) -> BTreeMap<String, String> {
    let files = &*workspace.files;
    let named = deploy.all_env_files().filter(|it| deploy.is_private_file(&full_path(it), files));
    let named: Vec<PathBuf> = named.cloned().collect();

    // With `diff --script`, the shell has loaded these files, so their values need masks although we don't use them.
    let loaded = local.unwrap_or(deploy).local_env_files(files);
    let mut values = variables::in_files(&loaded, deploy, workspace);
    let as_loaded: BTreeMap<_, _> = local.into_iter().flat_map(values_only_here).collect();
    values.values().chain(as_loaded.values()).for_each(|value| stream::add_loaded_value(value));
    values.extend(as_loaded);

    for (name, value) in variables::in_files(&named, deploy, workspace) {
        // The words of a value that the stack doesn't use would only put masks into our own sentences.
        if sources.all().any(|(_, file)| file.text.contains(&name)) {
            stream::add_named_value(&value);
        }
        values.insert(name, value);
    }
    values
}

/// Returns the values that a `local` deploy has from its ignored files. Reading those as lines of `NAME=value` misses some,
/// such as Make's `KEY := value`, or an assignment inside a condition.
fn values_only_here(local: &StackDeploy) -> impl Iterator<Item = (String, String)> {
    let source = &*local.source;
    let is_local = |file: &String| source.followed_env_files.contains(&source.root.join(file));
    let loaded = source.method.loaded_env_files.values.iter();
    let of_env_files = loaded
        .filter(move |(_, (file, _))| is_local(file))
        .filter_map(|(name, (_, formula))| Some((name.clone(), formula.value()?)));

    // The values of a file such as `secrets.sh` count as those of the script itself.
    let has_local_library = source.method.loaded_env_files.files.iter().any(|it| {
        is_local(&it.path)
            && !source.sourced_env_files.iter().any(|sourced| sourced.ends_with(&it.path))
    });
    let is_committed = |name: &String, value: &String| {
        source.listed_variables.contains_key(name)
            || source.exports.iter().any(|it| it.literals.get(name) == Some(value))
    };
    let of_libraries = source.method.variables.iter();
    let of_libraries =
        of_libraries.filter(move |(name, value)| has_local_library && !is_committed(name, value));
    of_env_files.chain(of_libraries.map(|(name, value)| (name.clone(), value.clone())))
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

//! Decides which stacks `--changed` checks. A stack depends on its stack files, env files, the
//! files of its configs and secrets, the script that deploys it, the settings and the inventory.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::cli::error::Error;
use crate::cli::project::Projects;
use crate::deploy::StackDeploy;
use crate::disk::clean;
use crate::project::{Deployment, Origin};

/// Returns whether the stack depends on one of the `changed` files, which are absolute paths.
pub(super) fn affects_stack(
    root: &Path,
    stack: &Deployment,
    changed: &BTreeSet<PathBuf>,
    projects: &mut Projects,
) -> Result<bool, Error> {
    let is_changed = |path: &String| changed.contains(&clean(&root.join(path)));
    let origin = match &stack.from {
        Origin::Deployed { path, .. } | Origin::Settings { path, .. } => Some(path),
        Origin::Look => None,
    };
    if stack.files.iter().chain(&stack.env_files).chain(origin).any(is_changed) {
        return Ok(true);
    }
    let deploy = projects.deploy(root, stack)?;
    let settings = deploy.settings.as_ref().map(|it| it.path.clone());
    let nodes = deploy.nodes.as_ref().and_then(|it| std::path::absolute(it).ok());
    if settings.into_iter().chain(nodes).any(|it| changed.contains(&it)) {
        return Ok(true);
    }
    // A read error is ignored here. If the unreadable file itself changed, the stack was selected
    // above, and checking it reports the error.
    Ok(referenced_files(&deploy, changed).is_ok_and(|it| !it.is_disjoint(changed)))
}

/// Returns the absolute paths of the config, secret and env files that the stack refers to, or nothing if
/// none of them can be among the `changed` files.
fn referenced_files(
    deploy: &StackDeploy,
    changed: &BTreeSet<PathBuf>,
) -> Result<BTreeSet<PathBuf>, Error> {
    let mut inputs = deploy.without_nodes().read()?;
    // Most stacks cannot name a changed file, and need not be parsed.
    let texts = || inputs.files.iter().map(|it| inputs.sources.get(*it).text.as_str());
    let names = changed.iter().filter_map(|it| it.file_name()?.to_str()).chain(["$"]);
    if !texts().any(has_file_key)
        || !names.into_iter().any(|name| texts().any(|it| it.contains(name)))
    {
        return Ok(BTreeSet::new());
    }
    let stack = inputs.load();
    let mut files = inputs.object_files(&stack);
    files.extend(inputs.service_env_files(&stack));
    Ok(files)
}

/// Returns whether YAML text contains `file:` or `env_file:`, without parsing it.
fn has_file_key(text: &str) -> bool {
    text.match_indices("file").any(|(at, _)| {
        !text[..at].ends_with(|it: char| it.is_alphanumeric() || it == '-')
            && text[at + "file".len()..].trim_start_matches(['"', '\'', ' ', '\t']).starts_with(':')
    })
}

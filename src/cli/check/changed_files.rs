//! Decides which stacks `--changed` checks. A stack depends on its stack files, env files, the
//! files of its configs and secrets, the script that deploys it, the settings and the inventory.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use swarm_plan_core::source::Files;

use crate::cli::error::Error;
use crate::cli::project::Projects;
use crate::deploy::StackDeploy;
use crate::repository::disk::clean;
use crate::repository::disk::decode::decode;
use crate::repository::project::{Deployment, Origin};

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
    if !may_name(root, stack, changed, &*projects.texts) {
        return Ok(false);
    }
    // A read error is ignored here. If the unreadable file itself changed, the stack was selected
    // above, and checking it reports the error.
    Ok(referenced_files(&deploy).is_ok_and(|it| !it.is_disjoint(changed)))
}

/// Returns whether the stack may refer to one of the `changed` files. Most cannot, and need not be parsed.
fn may_name(
    root: &Path,
    stack: &Deployment,
    changed: &BTreeSet<PathBuf>,
    files: &dyn Files,
) -> bool {
    let text = |path| decode(files.read(&root.join(path)).ok()?).ok();
    let texts: Vec<String> = stack.files.iter().filter_map(text).collect();
    let mut names = changed.iter().filter_map(|it| it.file_name()?.to_str()).chain(["$"]);
    texts.iter().any(|it| has_file_key(it))
        && names.any(|name| texts.iter().any(|it| it.contains(name)))
}

/// Returns the absolute paths of the config, secret and env files that the stack refers to.
fn referenced_files(deploy: &StackDeploy) -> Result<BTreeSet<PathBuf>, Error> {
    let mut inputs = deploy.without_nodes().read()?;
    let stack = inputs.load();
    let mut files = inputs.object_files(&stack);
    files.extend(inputs.service_env_files(&stack));
    Ok(files)
}

/// Returns whether YAML text contains `file:` or `env_file:`, without parsing it.
fn has_file_key(text: &str) -> bool {
    memchr::memmem::find_iter(text.as_bytes(), "file").any(|at| {
        !text[..at].ends_with(|it: char| it.is_alphanumeric() || it == '-')
            && text[at + "file".len()..].trim_start_matches(['"', '\'', ' ', '\t']).starts_with(':')
    })
}

//! Which stacks a changed file belongs to: a stack file, and also an env file, a config's file, the
//! script that deploys, the settings or the inventory.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use crate::cli::error::Error;
use crate::cli::project::Projects;
use crate::deploy::Deploy;
use crate::disk::clean;
use crate::project::{Deployment, Origin};

/// Whether a stack reads one of the files, whose paths are absolute.
pub(super) fn is_concerned(
    root: &Path,
    stack: &Deployment,
    changed: &BTreeSet<PathBuf>,
    projects: &mut Projects,
) -> Result<bool, Error> {
    let has = |path: &String| changed.contains(&clean(&root.join(path)));
    let by = match &stack.from {
        Origin::Deployed { path, .. } | Origin::Settings { path, .. } => Some(path),
        Origin::Look => None,
    };
    if stack.files.iter().chain(&stack.env_files).chain(by).any(has) {
        return Ok(true);
    }
    let deploy = projects.deploy(root, stack)?;
    let settings = deploy.settings.as_ref().map(|it| it.path.clone());
    let nodes = deploy.nodes.as_ref().and_then(|it| std::path::absolute(it).ok());
    if settings.into_iter().chain(nodes).any(|it| changed.contains(&it)) {
        return Ok(true);
    }
    // What cannot be read is told when it is checked, and it is if it changed.
    Ok(reads(&deploy).is_ok_and(|it| !it.is_disjoint(changed)))
}

/// The files beside a stack that it names: absolute.
fn reads(deploy: &Deploy) -> Result<BTreeSet<PathBuf>, Error> {
    let mut inputs = deploy.without_nodes().read()?;
    let stack = inputs.load();
    let mut files = inputs.object_files(&stack);
    files.extend(inputs.service_env_files(&stack));
    Ok(files)
}

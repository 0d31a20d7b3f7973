//! Deploys for the stacks that run, which `check --live` and `plan --live` use if there are no files.

use std::path::PathBuf;

use crate::cli::args::Global;
use crate::cli::error::Error;
use crate::cli::project::Projects;
use crate::cli::swarm_args::Engine;
use crate::cli::{live, terminal};
use crate::deploy::StackDeploy;
use crate::deploy::export::Exporter;
use crate::output::few;

/// Returns a deploy of the exported file of each running stack, or only of the stack `name`.
///
/// # Errors
///
/// If the swarm cannot be read, or shows no such stack.
pub(super) fn deploys(
    name: Option<&str>,
    engine: &Engine,
    projects: &mut Projects,
    global: &Global,
) -> Result<Vec<StackDeploy>, Error> {
    // The command reports forbidden lists when it reads the nodes.
    let snapshot = live::snapshot(engine, &Global { quiet: true, ..global.clone() })?;
    let exporter = Exporter::new(&snapshot);
    let mut deploys = Vec::new();
    for stack in exporter.stacks().into_iter().filter(|it| name.is_none_or(|name| name == *it)) {
        let file = PathBuf::from(format!("{} (running)", stack.replace(['/', '\\'], "_")));
        let mut deploy = projects.loose_deploy(vec![file])?;
        deploy.name = Some(stack.to_owned());
        // The rules must see the passwords. Reports mask them as in any other file.
        deploy.exported = Some(exporter.export(stack, true).into());
        deploys.push(deploy);
    }
    if deploys.is_empty() {
        let name = name.map(|it| format!(" `{it}`")).unwrap_or_default();
        let source = &snapshot.source;
        return Err(Error::usage(format!(
            "no stack files found, and {source} shows no stack{name}"
        )));
    }
    if !global.quiet {
        terminal::tell(
            "no stack files found; using the running stacks, as `swarm-plan export` prints them",
        );
        let standalone: Vec<&str> = exporter.services(None).iter().map(|it| &*it.name).collect();
        if name.is_none() && !standalone.is_empty() {
            terminal::tell(&format!(
                "not checked, because they belong to no stack: {}",
                few(&standalone)
            ));
        }
    }
    Ok(deploys)
}

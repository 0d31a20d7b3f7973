//! Deploys for the stacks that run, which `check --live` and `plan --live` use if there are no files, and
//! with which plans for nodes start.

use std::path::PathBuf;

use swarm_plan_lint::deploy_tools::ResolveImage;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::deploy::export::Exporter;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::project::OpenProjects;
use crate::cli::swarm_args::EngineArgs;
use crate::cli::{live, terminal};
use crate::review::text::join_abbreviated;

/// Returns a deploy of the exported file of each running stack, or only of the stack `name`.
///
/// This lets `check --live` and `plan --live` work where there are no stack files. Each stack is reconstructed from its
/// services, as `export` does.
///
/// # Errors
///
/// If the swarm cannot be read, or shows no such stack.
pub(super) fn deploys(
    name: Option<&str>,
    engine: &EngineArgs,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<Vec<StackDeploy>, Error> {
    // If the manager forbids some requests, the command warns about that when it reads the nodes. Stay quiet here.
    let snapshot = live::snapshot(engine, &GlobalArgs { quiet: true, ..global.clone() })?;
    let exporter = Exporter::new(&snapshot);
    let deploys = exported(&exporter, |it| name.is_none_or(|name| name == it), projects)?;
    if deploys.is_empty() {
        let name = name.map_or_default(|it| format!(" `{it}`"));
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
                join_abbreviated(&standalone)
            ));
        }
    }
    Ok(deploys)
}

/// Returns a deploy that is meant to change nothing for each running stack whose name `is_wanted`. Its stack file is
/// exported from the swarm, so that a command can treat what runs like any other stack.
///
/// # Errors
///
/// If the swarm cannot be read.
pub(super) fn as_they_run(
    is_wanted: impl Fn(&str) -> bool,
    engine: &EngineArgs,
    projects: &mut OpenProjects,
    global: &GlobalArgs,
) -> Result<Vec<StackDeploy>, Error> {
    let snapshot = live::snapshot(engine, &GlobalArgs { quiet: true, ..global.clone() })?;
    let mut deploys = exported(&Exporter::new(&snapshot), is_wanted, projects)?;
    // Remove no service, and keep the running images even if their tags have moved in the registry.
    for deploy in &mut deploys {
        deploy.options.requested_flags.prune = Some(false);
        deploy.options.requested_flags.resolve_image = Some(ResolveImage::Changed);
        deploy.options.images = Some(false);
    }
    Ok(deploys)
}

fn exported(
    exporter: &Exporter,
    is_wanted: impl Fn(&str) -> bool,
    projects: &mut OpenProjects,
) -> Result<Vec<StackDeploy>, Error> {
    let mut deploys = Vec::new();
    for stack in exporter.stacks().into_iter().filter(|it| is_wanted(it)) {
        let file = PathBuf::from(format!("{} (running)", stack.replace(['/', '\\'], "_")));
        let deploy = projects.loose_deploy(vec![file])?.with_name(stack.to_owned());
        // The rules must see the passwords. Reports mask them as in any other file.
        deploys.push(deploy.with_export(exporter.export(stack, true).into()));
    }
    Ok(deploys)
}

//! `swarm-plan specs`: what a deploy sends, as JSON in the form of the Engine API.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use clap::Args;
use serde::Serialize;
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_core::stack::{RefusingStep, Stack};
use swarm_plan_core::swarm::convert::Existing;
use swarm_plan_core::swarm::spec::{ConfigSpec, NetworkSpec, SecretSpec, ServiceSpec};
use swarm_plan_core::value::namespace::Namespace;
use swarm_plan_lint::analysis::value_origin::VariableOrigins;
use swarm_plan_lint::analysis::{ContentLoading, DeployContext, PreparedDeploy, Request, prepare};
use swarm_plan_project::deploy::DeployInputs;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;

use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::printed_stack::{PrintedStackMask, name_missing_values};
use crate::cli::project::OpenProjects;
use crate::cli::refusal;
use crate::cli::terminal::Terminal;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// Stack file, directory or stack name. With `-c`, this is the stack name
    #[arg(value_name = "STACK")]
    pub word: Option<PathBuf>,
    #[command(flatten)]
    pub stack: StackArgs,
}

/// The document `swarm-plan/specs/1`. Services are keyed by their names in the stack file, and
/// other objects by their names in the swarm.
#[derive(Serialize)]
struct Printed<'a> {
    schema: &'static str,
    services: &'a BTreeMap<String, ServiceSpec>,
    networks: &'a BTreeMap<String, NetworkSpec>,
    external_networks: &'a [String],
    secrets: BTreeMap<&'a str, &'a SecretSpec>,
    configs: BTreeMap<&'a str, &'a ConfigSpec>,
}

/// Runs `specs`: prints as JSON what `docker stack deploy` would send to the manager for one stack, or Docker's error
/// if the client refuses the stack.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let deploy = choose::one(args.word.as_slice(), &args.stack, &mut OpenProjects::new(global)?)?;
    let of_deploy = deploy.source.deploy_time_variables.clone();
    // Docker treats a variable that is not in the environment as unset, so none is unknown here.
    let inputs = deploy.with_known_inputs().with_given(DeployTimeVariables::default()).read()?;
    inputs.require_readable_values()?;

    // The inventory only gives the version of the client: specs do not depend on what exists.
    let request = Request { existing: &Existing::default(), cluster: None, ..inputs.request() };
    let context = DeployContext { request, contents: ContentLoading::Read, ..inputs.context() };
    let mut sources = inputs.sources.clone();
    let PreparedDeploy { stack, specs, verdict, .. } = prepare(&mut sources, context);

    // The specs show what the client sends, whether or not the manager accepts it.
    if let Some(verdict) = verdict.filter(|it| it.step < RefusingStep::Manager) {
        refusal::report(&inputs, RejectedFiles { sources, stack, verdict }, &args.stack);
        return Ok(Outcome::Findings);
    }

    // Without `-c`, the stack stands for its real deploy, whose script may set variables that are unset here.
    if args.stack.files.is_empty() && !global.quiet {
        name_missing_values(&of_deploy, &inputs, &stack);
    }

    let printed = Printed {
        schema: "swarm-plan/specs/1",
        services: &specs.services,
        networks: &specs.networks,
        external_networks: &specs.external_networks,
        secrets: specs.secrets.iter().map(|it| (it.name.as_str(), it)).collect(),
        configs: specs.configs.iter().map(|it| (it.name.as_str(), it)).collect(),
    };
    // Docker deploys no such JSON, so a pipe, which can lead to a CI log, gets masks too.
    let text = if args.stack.show_secrets {
        serde_json::to_string_pretty(&printed)
    } else {
        let mask = PrintedStackMask::new(&inputs, &sources, &stack);
        serde_json::to_value(&printed).and_then(|mut document| {
            mask.hide_in_specs(&mut document, &specs, &ignored_configs(&inputs, &stack));
            serde_json::to_string_pretty(&document)
        })
    };
    writeln!(terminal.out(), "{}", text.map_err(std::io::Error::from)?)?;
    Ok(Outcome::Clean)
}

/// Returns the names in the swarm of the configs whose files Git ignores.
fn ignored_configs(inputs: &DeployInputs, stack: &Stack) -> BTreeSet<String> {
    let ignored = stack
        .configs
        .iter()
        .filter(|config| config.file.as_ref().is_some_and(|file| inputs.is_ignored(&file.value)));
    let names = ignored.map(|config| match &config.value.name {
        Some(name) => name.value.clone(),
        None => Namespace(&inputs.name).qualify(&config.name.value),
    });
    names.collect()
}

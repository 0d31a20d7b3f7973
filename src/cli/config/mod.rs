//! `swarm-plan config`: the merged, interpolated stack, as `docker stack config` prints it.
//!
//! Start at `run`, which hands over to `only` if `--only` selects some of the services.

mod only;

use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::DeployTimeVariables;
use swarm_plan_lint::analysis::prepare;
use swarm_plan_project::deploy::rejected_files::RejectedFiles;
use swarm_plan_project::deploy::{DeploySource, RunOptions, StackDeploy};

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
    /// Do not replace variables with their values
    #[arg(long)]
    pub skip_interpolation: bool,
    /// Print only these services, as a stack for `docker stack deploy -c -`
    #[arg(long, value_name = "SERVICES", value_delimiter = ',')]
    #[arg(conflicts_with = "skip_interpolation")]
    pub only: Vec<String>,
}

/// Prints the merged files of one stack, or Docker's error if `docker stack config` would reject them.
pub(super) fn run(
    args: &Arguments,
    global: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let mut deploy =
        choose::one(args.word.as_slice(), &args.stack, &mut OpenProjects::new(global)?)?;
    // People pass `--env-file` here to see what it does to the stack, so show its plain values even if Git ignores it.
    deploy.options.shown_env_files.clone_from(&args.stack.env_files);

    // The output of `--only` is deployed. With `-c`, it takes its values only from the shell and `--env-file`, because
    // a script that has the same files may deploy them to another environment.
    if !args.only.is_empty() {
        let deploy = if args.stack.files.is_empty() {
            deploy.with_absent_env_files()
        } else {
            as_given(deploy, &args.stack)
        };
        return only::run(&deploy.read()?, args, terminal);
    }

    let deploy_time_variables = deploy.source.deploy_time_variables.clone();
    // Docker treats a variable that is not in the environment as unset, so none is unknown here.
    let mut inputs =
        deploy.with_known_inputs().with_given(DeployTimeVariables::default()).read()?;
    if !args.skip_interpolation {
        inputs.require_readable_values()?;
    }
    let mask = PrintedStackMask::is_needed_by_config(&args.stack).then(|| {
        let mut sources = inputs.sources.clone();
        let stack = prepare(&mut sources, inputs.context()).stack;
        PrintedStackMask::new(&inputs, &sources, &stack)
    });
    let mut stack =
        if args.skip_interpolation { inputs.load_uninterpolated() } else { inputs.load() };

    if let Some(verdict) = stack::config_verdict(&stack.problems) {
        let sources = inputs.sources.clone();
        refusal::report(&inputs, RejectedFiles { sources, stack, verdict }, &args.stack);
        return Ok(Outcome::Findings);
    }

    // Without `-c`, warn if the output lacks values that the deploy might set.
    if !args.skip_interpolation && args.stack.files.is_empty() && !global.quiet {
        name_missing_values(&deploy_time_variables, &inputs, &stack);
    }

    let text = match mask {
        Some(mask) => {
            mask.hide_in_stack(&mut stack);
            mask.text(&stack::show(&stack))
        }
        None => stack::show(&stack),
    };
    write!(terminal.out(), "{text}")?;
    Ok(Outcome::Clean)
}

/// Returns a deploy with only the values of the shell and of `--env-file`. A script that the repository has for the
/// same files may deploy them to another environment.
fn as_given(found: StackDeploy, args: &StackArgs) -> StackDeploy {
    let DeploySource { files, name, root, .. } = Arc::unwrap_or_clone(found.source);
    let source = DeploySource {
        files,
        name,
        root,
        env_files: args.env_files.clone(),
        ..DeploySource::default()
    };
    let RunOptions { levels, shown_env_files, .. } = found.options;
    let options = RunOptions { levels, shown_env_files, strict: true, ..RunOptions::default() };
    StackDeploy { options, ..StackDeploy::of_source(source) }.with_known_inputs()
}

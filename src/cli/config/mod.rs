//! `swarm-plan config`: the merged, interpolated stack, as `docker stack config` prints it.
//!
//! Start at `run`, which hands over to `only` if `--only` selects some of the services.

mod only;

use std::io::{self, IsTerminal};
use std::path::PathBuf;
use std::sync::Arc;

use clap::Args;
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::DeployTimeVariables;

use crate::analysis::prepare;
use crate::analysis::vocabulary::VOCABULARY;
use crate::cli::args::{GlobalArgs, StackArgs};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::OpenProjects;
use crate::cli::refusal;
use crate::cli::terminal::Terminal;
use crate::deploy::rejected_files::RejectedFiles;
use crate::deploy::{DeployInputs, DeploySource, RunOptions, StackDeploy};
use crate::masking::mask::Mask;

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
    let deploy = choose::one(args.word.as_slice(), &args.stack, &mut OpenProjects::new(global)?)?;
    // The output of `--only` is deployed. With `-c`, it takes its values only from the shell and `--env-file`, because
    // a script that has the same files may deploy them to another environment.
    if !args.only.is_empty() {
        let deploy =
            if args.stack.files.is_empty() { deploy } else { as_given(deploy, &args.stack) };
        return only::run(&deploy.read()?, args, terminal);
    }

    // Docker treats a variable that is not in the environment as unset, so none is unknown here.
    let mut inputs =
        deploy.with_known_inputs().with_given(DeployTimeVariables::default()).read()?;
    let mask = mask_for_terminal(&inputs, &args.stack);
    let stack = if args.skip_interpolation { inputs.load_uninterpolated() } else { inputs.load() };

    if let Some(verdict) = stack::config_verdict(&stack.problems) {
        let sources = inputs.sources.clone();
        refusal::report(&inputs, RejectedFiles { sources, stack, verdict }, &args.stack);
        return Ok(Outcome::Findings);
    }

    write!(terminal.out(), "{}", mask.values(&stack::show(&stack)))?;
    Ok(Outcome::Clean)
}

/// Returns a deploy with only the values of the shell and of `--env-file`. A script that the repository has for the same
/// files may deploy them to another environment.
fn as_given(found: StackDeploy, args: &StackArgs) -> StackDeploy {
    let DeploySource { files, name, root, .. } = Arc::unwrap_or_clone(found.source);
    let source = DeploySource {
        files,
        name,
        root,
        env_files: args.env_files.clone(),
        ..DeploySource::default()
    };
    let options =
        RunOptions { levels: found.options.levels, strict: true, ..RunOptions::default() };
    StackDeploy { options, ..StackDeploy::of_source(source) }.with_known_inputs()
}

/// Returns the mask for a printed stack. It hides nothing in a pipe or a file, whose content is deployed.
pub(super) fn mask_for_terminal(inputs: &DeployInputs, args: &StackArgs) -> Mask {
    if !io::stdout().is_terminal() || args.show_secrets {
        return Mask::default();
    }

    let mut sources = inputs.sources.clone();
    let stack = prepare(&mut sources, inputs.context()).stack;
    Mask::new([(&sources, &inputs.secrets(&sources, &stack))].into_iter(), &VOCABULARY)
}

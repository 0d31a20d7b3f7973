//! `swarm-plan config`: the merged, interpolated stack, as `docker stack config` prints it.

mod only;

use std::path::PathBuf;

use clap::Args;
use swarm_plan_core::stack;
use swarm_plan_core::stack::environment::Given;

use crate::cli::args::{Global, Stack};
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::project::Projects;
use crate::cli::refusal;
use crate::cli::terminal::Terminal;
use crate::deploy::StackDeploy;
use crate::deploy::compare::Refused;

#[derive(Debug, Args)]
pub(super) struct Arguments {
    /// A stack file, a directory, or the name of a stack. After `-c`, the name of the stack
    #[arg(value_name = "STACK")]
    pub word: Option<PathBuf>,
    #[command(flatten)]
    pub stack: Stack,
    /// Do not replace variables with their values
    #[arg(long)]
    pub skip_interpolation: bool,
    /// Print only these services, as a stack for `docker stack deploy -c -`
    #[arg(long, value_name = "SERVICES", value_delimiter = ',')]
    #[arg(conflicts_with = "skip_interpolation")]
    pub only: Vec<String>,
}

pub(super) fn run(
    args: &Arguments,
    global: &Global,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    let deploy = choose::one(args.word.as_slice(), &args.stack, &mut Projects::new(global)?)?;
    if !args.only.is_empty() {
        return only::run(&deploy.read()?, args, terminal);
    }
    // Docker treats a variable that is not in the environment as unset, so none is unknown here.
    let mut inputs =
        StackDeploy { given: Given::default(), ..deploy.with_known_inputs() }.read()?;
    let stack = if args.skip_interpolation { inputs.load_uninterpolated() } else { inputs.load() };
    if let Some(verdict) = stack::config_verdict(&stack.problems) {
        let sources = inputs.sources.clone();
        refusal::report(&inputs, Refused { sources, stack, verdict }, &args.stack);
        return Ok(Outcome::Findings);
    }
    write!(terminal.out(), "{}", stack::show(&stack))?;
    Ok(Outcome::Clean)
}

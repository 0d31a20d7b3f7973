//! `swarm-plan lsp`: runs the language server on standard input and output.

use std::io::{self, BufReader};

use swarm_plan_project::deploy::variables;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::lsp::{self, Ending, Options};

pub(super) fn run(global: &GlobalArgs) -> Result<Outcome, Error> {
    let settings = global.settings.as_ref().map(std::path::absolute).transpose()?;
    let options = Options {
        settings,
        environment: variables::of_process(),
        folder: std::env::current_dir().unwrap_or_default(),
    };
    let ending = lsp::serve(BufReader::new(io::stdin()), io::stdout(), options);
    Ok(Outcome::clean_if(ending == Ending::Orderly))
}

//! `swarm-plan dump STAGE FILE`: prints an intermediate result, for debugging.

use swarm_plan_core::yaml;

use crate::cli::args::GlobalArgs;
use crate::cli::error::Error;
use crate::cli::outcome::Outcome;
use crate::cli::terminal::Terminal;
use clap::{Args, ValueEnum};
use std::path::PathBuf;
use swarm_plan_project::deploy::StackDeploy;
use swarm_plan_project::repository::discovery::{self, Tree};
use swarm_plan_project::repository::disk::{self, Disk};

#[derive(Debug, Args)]
pub(super) struct Arguments {
    pub stage: Stage,
    pub file: PathBuf,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum Stage {
    Tree,
    Stack,
    /// The stacks that a folder deploys.
    Project,
}

/// Runs `dump`, a debugging aid that prints an internal value in Rust's `Debug` format: the YAML tree of a file, the
/// loaded stack, or the stacks that discovery finds in a directory.
pub(super) fn run(
    args: &Arguments,
    _: &GlobalArgs,
    terminal: &mut Terminal,
) -> Result<Outcome, Error> {
    // For this stage, `file` is a directory.
    if let Stage::Project = args.stage {
        let root = std::path::absolute(&args.file)?;
        let (files, _) = disk::walk::files(&root);
        writeln!(terminal.out(), "{:#?}", discovery::find(&Tree::new(root, files, &Disk)))?;
        return Ok(Outcome::Clean);
    }

    let mut inputs = StackDeploy::of_file(args.file.clone()).read()?;
    let out = terminal.out();
    match args.stage {
        Stage::Tree => {
            for id in &inputs.files {
                writeln!(out, "{:#?}", yaml::parse(*id, &inputs.sources.get(*id).text))?;
            }
        }
        Stage::Stack => writeln!(out, "{:#?}", inputs.load())?,
        Stage::Project => {}
    }
    Ok(Outcome::Clean)
}

//! The command-line arguments of `swarm-plan watch`.

use std::time::Duration;

use clap::Args;
use swarm_plan_core::value::duration;

use crate::cli::args::ListFormat;
use crate::cli::swarm_args::Engine;

#[derive(Debug, Args)]
pub(in crate::cli) struct Arguments {
    /// The stack that was deployed
    #[arg(value_name = "STACK", required_unless_present = "command")]
    pub stack: Option<String>,
    /// A command to run first, such as `docker stack deploy -c stack.yml shop`
    #[arg(value_name = "COMMAND", last = true)]
    pub command: Vec<String>,
    /// The stack files that were deployed; by default those that the repository deploys
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    #[arg(allow_hyphen_values = true)]
    pub files: Vec<std::path::PathBuf>,
    /// A file with values for variables that the shell does not set
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<std::path::PathBuf>,
    #[command(flatten)]
    pub engine: Engine,
    /// Exit with code 1 if the deploy takes longer, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub timeout: Option<Duration>,
    /// Show the last N lines of the log of one failed task for each service [default: 20]
    #[arg(long, value_name = "N", num_args = 0..=1, require_equals = true, default_missing_value = "20")]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=1000))]
    pub logs: Option<u16>,
    /// Text for people, or JSON with one event on each line
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

fn time(text: &str) -> Result<Duration, String> {
    let nanoseconds = duration::read(text).ok().and_then(|it| u64::try_from(it).ok());
    nanoseconds
        .map(Duration::from_nanos)
        .ok_or_else(|| "write a time such as 90s or 10m".to_owned())
}

//! The command-line arguments of `swarm-plan watch`.

use std::time::Duration;

use clap::Args;
use swarm_plan_core::value::duration;

use crate::cli::args::ListFormat;
use crate::cli::swarm_args::EngineArgs;

#[derive(Debug, Args)]
pub(in crate::cli) struct Arguments {
    /// Name of the stack to watch
    #[arg(value_name = "STACK", required_unless_present = "command")]
    pub stack: Option<String>,
    /// Deploy command to run first, such as `docker stack deploy -c stack.yml shop`
    #[arg(value_name = "COMMAND", last = true)]
    pub command: Vec<String>,
    /// Stack files to compare the result with. Defaults to the files that the repository deploys
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    #[arg(allow_hyphen_values = true)]
    pub files: Vec<std::path::PathBuf>,
    /// Read variables from an env file. Variables set in the shell take precedence
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<std::path::PathBuf>,
    #[command(flatten)]
    pub engine: EngineArgs,
    /// Exit with code 1 if the deploy has not finished within this time, such as `10m`
    #[arg(long, value_name = "TIME", value_parser = time)]
    pub timeout: Option<Duration>,
    /// Show the last N log lines from one failed task of each service [default: 20]
    #[arg(long, value_name = "N", num_args = 0..=1, require_equals = true, default_missing_value = "20")]
    #[arg(value_parser = clap::value_parser!(u16).range(1..=1000))]
    pub logs: Option<u16>,
    /// Output format. JSON has one event per line
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: ListFormat,
}

fn time(text: &str) -> Result<Duration, String> {
    let nanoseconds = duration::read(text).ok().and_then(|it| u64::try_from(it).ok());
    nanoseconds
        .map(Duration::from_nanos)
        .ok_or_else(|| "expected a duration such as 90s or 10m".to_owned())
}

//! Arguments that several commands share.

use std::path::PathBuf;

use clap::builder::{PathBufValueParser, TypedValueParser};
use clap::{Args, ValueEnum};
use swarm_plan_core::value::client::DockerClient;
use swarm_plan_lint::deploy_tools::{DeployFlags, ResolveImage};
use swarm_plan_lint::rules::framework::diagnostic::Severity;

/// The global options.
#[derive(Clone, Debug, Args)]
pub(super) struct GlobalArgs {
    /// When to use colors
    #[arg(long_help = "When to use colors. Setting `NO_COLOR` also disables them")]
    #[arg(long, global = true, value_name = "WHEN", default_value = "auto")]
    pub color: ColorArg,
    /// Print only problems that cause a failure
    #[arg(short, long, global = true, conflicts_with = "verbose")]
    pub quiet: bool,
    /// Print more details
    #[arg(
        long_help = "Also print skipped files, the settings in use, and all details of findings"
    )]
    #[arg(short, long, global = true)]
    pub verbose: bool,
    /// Use this settings file instead of the nearest `swarm-plan.toml`
    #[arg(long, global = true, value_name = "FILE", hide_short_help = true)]
    pub settings: Option<PathBuf>,
    /// Version of the Docker CLI that you deploy with, `20` to `29`. Defaults to the managers'
    /// version if known, otherwise the latest
    #[arg(long, global = true, value_name = "VERSION", hide_short_help = true)]
    pub docker: Option<DockerClient>,
    /// Assume that missing files and unset variables will also be missing at deploy time, and
    /// report the resulting errors. Variables listed under `given` in the settings are exempt
    #[arg(long, global = true, hide_short_help = true)]
    pub strict: bool,
}

/// The options that select one stack and its inputs.
#[derive(Clone, Debug, Default, Args)]
pub(super) struct StackArgs {
    /// Stack file, or `-` to read from standard input. Repeat to merge several files in order
    #[arg(short = 'c', long = "compose-file", value_name = "FILE", value_delimiter = ',')]
    #[arg(allow_hyphen_values = true)]
    pub files: Vec<PathBuf>,
    /// Stack name. Selects a known stack, or sets the name to use. Defaults to the name in the
    /// deploy command, or a name inferred from the file's path
    #[arg(short = 's', long = "stack", value_name = "NAME")]
    pub name: Option<String>,
    /// Read variables from an env file. Variables set in the shell take precedence
    #[arg(long = "env-file", value_name = "FILE")]
    pub env_files: Vec<PathBuf>,
    /// Node inventory file, such as `nodes.yml`
    #[arg(short, long, value_name = "FILE", value_parser = PathBufValueParser::new().try_map(inventory))]
    pub nodes: Option<PathBuf>,
    /// Show secret values instead of masking them
    #[arg(long)]
    pub show_secrets: bool,
}

impl StackArgs {
    /// Returns the options, with their values, that select the same stack in another command.
    pub(super) fn options(&self) -> Vec<(&'static str, String)> {
        let path = |it: &PathBuf| it.display().to_string();
        let name = self.name.iter().map(|it| ("-s", it.clone()));
        let files = self.files.iter().map(|it| ("-c", path(it)));
        let nodes = self.nodes.iter().map(|it| ("-n", path(it)));
        let env_files = self.env_files.iter().map(|it| ("--env-file", path(it)));
        name.chain(files).chain(nodes).chain(env_files).collect()
    }
}

/// Refuses a number of nodes in place of their file.
fn inventory(path: PathBuf) -> Result<PathBuf, &'static str> {
    if path.to_string_lossy().parse::<usize>().is_ok() && !path.exists() {
        return Err(
            "expected a file such as `nodes.yml`; to simulate 2 more nodes, use `plan --add 2x4cpu8GiB`",
        );
    }
    Ok(path)
}

/// Flags of `docker stack deploy`, in Docker's syntax, such as `--detach=false`.
#[derive(Clone, Debug, Args)]
pub(super) struct DeployWords {
    /// Send registry credentials to the nodes
    #[arg(long, value_name = "BOOL", hide_possible_values = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub with_registry_auth: Option<bool>,
    /// Accepted as in `docker stack deploy`, but has no effect
    #[arg(short, long, hide = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub detach: Option<bool>,
    /// When Docker queries the registry to resolve image digests
    #[arg(long, value_name = "WHEN")]
    pub resolve_image: Option<ResolveImage>,
    /// Look up images in their registries. With `--live`, use `--images=false` to also skip image
    /// lookups through the manager
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true", hide_possible_values = true)]
    pub images: Option<bool>,
}

impl DeployWords {
    /// Returns the deploy flags of the command line. Each command parses `prune` separately.
    pub(super) fn flags(&self, prune: Option<bool>) -> DeployFlags {
        let Self { resolve_image, with_registry_auth, .. } = *self;
        DeployFlags { prune, resolve_image, with_registry_auth }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum ColorArg {
    Auto,
    Always,
    Never,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum ListFormat {
    Human,
    Json,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
pub(super) enum SeverityArg {
    Hint,
    Info,
    Warning,
    Error,
}

impl From<SeverityArg> for Severity {
    fn from(it: SeverityArg) -> Self {
        match it {
            SeverityArg::Hint => Self::Hint,
            SeverityArg::Info => Self::Info,
            SeverityArg::Warning => Self::Warning,
            SeverityArg::Error => Self::Error,
        }
    }
}

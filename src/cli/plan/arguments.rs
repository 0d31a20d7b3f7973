//! The command-line arguments of `swarm-plan plan`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::plan::Assumptions;
use swarm_plan_core::value::duration;

use crate::cli::args::{DeployWords, GlobalArgs, StackArgs};
use crate::cli::error::Error;
use crate::cli::swarm_args::LiveArgs;
use crate::output::PlanFormat;
use crate::output::PlanSection;

#[derive(Debug, Args)]
pub(in crate::cli) struct Arguments {
    /// Stack files, directories or stack names. Defaults to all stacks that the repository deploys.
    /// With `-c`, this is the stack name
    #[arg(value_name = "STACK")]
    pub words: Vec<PathBuf>,
    #[command(flatten)]
    pub stack: StackArgs,
    #[command(flatten)]
    pub deploy: DeployWords,
    /// Simulate `--prune`, which removes services that are no longer in the stack file
    #[arg(long, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub prune: Option<bool>,
    #[command(flatten)]
    pub live: LiveArgs,
    /// Simulate the failure of a node, or of all nodes with a zone or label such as `zone=b`.
    /// Starts from the current state with `--live`, and otherwise from the state after the deploy
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub down: Vec<String>,
    /// Simulate draining a node. Starts from the same state as `--down`
    #[arg(long, value_name = "NODE", value_delimiter = ',')]
    pub drain: Vec<String>,
    /// Show how to drain, reboot and restore the nodes one at a time
    #[arg(long, conflicts_with_all = ["down", "drain", "show"])]
    pub maintenance: bool,
    /// Simulate additional nodes. For example, `2x4cpu8GiB,storage=ssd` adds 2 labeled nodes with 4
    /// CPUs and 8 GiB each, and `2cpu4GiB,manager` adds a manager
    #[arg(long, value_name = "SPEC")]
    pub add: Vec<String>,
    /// Simulate another number of replicas, such as `web=12`
    #[arg(long, value_name = "SERVICE=N", value_delimiter = ',')]
    pub scale: Vec<String>,
    /// Durations to assume when estimating updates, such as `pull=45s,start=20s,stop=5s`
    #[arg(long, value_name = "TIMES", value_delimiter = ',')]
    pub assume: Vec<String>,
    /// Show additional sections (`-v` shows all)
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<Section>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: PlanFormat,
}

impl Arguments {
    /// Whether `--down` or `--drain` is given.
    pub(super) fn names_nodes(&self) -> bool {
        !self.down.is_empty() || !self.drain.is_empty()
    }

    /// Whether the command is about some stacks, and not about the whole swarm.
    pub(super) fn selects_stacks(&self) -> bool {
        !self.words.is_empty() || !self.stack.files.is_empty() || self.stack.name.is_some()
    }

    /// Returns the optional sections of the report.
    pub(super) fn sections(&self, global: &GlobalArgs) -> Vec<PlanSection> {
        let all = if global.verbose { &[Section::All][..] } else { &[] };
        self.show.iter().chain(all).flat_map(|it| it.shown()).copied().collect()
    }
}

/// The values of `--show`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum Section {
    /// A chart of each rolling update, with its duration
    Updates,
    /// What happens when a node, a zone or 2 managers fail
    Failures,
    /// The tasks on each node, and why they run there
    Nodes,
    /// IP address usage in each network
    Addresses,
    /// How many more tasks of each service fit
    Capacity,
    /// Every section, and every service
    All,
}

impl Section {
    /// Returns the output sections that this value selects.
    fn shown(self) -> &'static [PlanSection] {
        match self {
            Self::Updates => &[PlanSection::Updates],
            Self::Failures => &[PlanSection::Failures],
            Self::Nodes => &[PlanSection::Nodes],
            Self::Addresses => &[PlanSection::Addresses],
            Self::Capacity => &[PlanSection::Capacity],
            Self::All => &PlanSection::ALL,
        }
    }
}

/// Parses the values of `--assume`, such as `pull=45s`.
pub(in crate::cli) fn assumptions(texts: &[String]) -> Result<Assumptions, Error> {
    let mut assumptions = Assumptions::default();
    for text in texts {
        let usage = || {
            Error::usage(format!(
                "invalid --assume `{text}`: expected a value such as pull=45s, start=20s, \
                 stop=5s or work=1m"
            ))
        };
        let (name, value) = text.split_once('=').ok_or_else(usage)?;
        let nanoseconds = duration::read(value).map_err(|_| usage())?;
        let milliseconds = u64::try_from(nanoseconds / 1_000_000).map_err(|_| usage())?;

        match name {
            "pull" => assumptions.pull = milliseconds,
            "start" => assumptions.start = milliseconds,
            "stop" => assumptions.stop = milliseconds,
            "work" => assumptions.work = milliseconds,
            _ => return Err(usage()),
        }
    }
    Ok(assumptions)
}

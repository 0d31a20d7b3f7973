//! The arguments of `swarm-plan diff`.

use std::num::NonZeroUsize;
use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::value::release::Version;
use swarm_plan_lint::analysis::verdict::{ExitPolicy, FailingDeploys};
use swarm_plan_lint::deploy_tools::command::SwarmSelection;
use swarm_plan_project::repository::disk::DirectoryOverlay;

use crate::cli::args::{self, GlobalArgs};
use crate::cli::check;
use crate::cli::rule_selection::RuleOptions;
use crate::cli::swarm_args::LiveArgs;
use crate::output::{CheckFormat, PlanFormat, ReportOptions, View, WIDTH};
use crate::review::order::OrderSections;

#[derive(Debug, Args)]
pub(in crate::cli) struct Arguments {
    /// What to compare. `diff main` compares your files with a Git revision, and `diff main shop`
    /// limits this to one stack. `diff shop` compares a stack with the running swarm. `diff OLD
    /// NEW` compares two revisions, directories or stack files. You can select a stack by its name,
    /// file or directory. With `-c`, the last argument is the stack name
    #[arg(value_names = ["OLD", "NEW"], num_args = 1..=2)]
    pub sides: Vec<PathBuf>,
    #[command(flatten)]
    pub stack: args::StackArgs,
    /// Compare with this Git revision, even if a stack or a file has the same name
    #[arg(long, value_name = "REVISION", group = "old")]
    pub git: Option<String>,
    /// Show the verdict for each of the last N commits that changed a stack
    #[arg(long, value_name = "N", group = "old", conflicts_with_all = ["live", "output", "check", "exit_code", "show"])]
    pub last: Option<NonZeroUsize>,
    /// When comparing with a revision, skip stacks whose files are unchanged, even if they have
    /// errors
    #[arg(long)]
    pub changed: bool,
    /// Fail only for problems that the change introduces. Ignore stacks that already failed in the
    /// old revision, and unchanged services that are already down
    #[arg(long)]
    pub new: bool,
    /// Give a variable its old value when comparing with a revision or a file, as in `--was
    /// TAG=1.4.0`. Can be repeated
    #[arg(long, value_name = "NAME=VALUE", conflicts_with_all = ["live", "snapshot", "last"])]
    pub was: Vec<String>,
    /// Compare with a file saved by `swarm-plan snapshot`
    #[arg(long, value_name = "FILE", group = "old")]
    pub snapshot: Option<PathBuf>,
    #[command(flatten)]
    pub live: LiveArgs,
    /// Simulate `--prune`, which removes services that are no longer in the stack file
    #[arg(long, value_name = "BOOL", hide_possible_values = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub prune: Option<bool>,
    #[command(flatten)]
    pub deploy: args::DeployWords,
    #[command(flatten)]
    pub rules: RuleOptions,
    /// Exit with code 1 if there are changes
    #[arg(long)]
    pub exit_code: bool,
    /// Exit with code 1 if the change adds a finding of at least this severity
    #[arg(long, value_name = "SEVERITY")]
    pub fail_on: Option<args::SeverityArg>,

    /// Save the planned changes to a file, so that `--check` can verify them before you deploy
    #[arg(short, long, value_name = "FILE")]
    pub output: Option<PathBuf>,
    /// Exit with code 1 if the changes differ from those that `--output` saved to this file
    #[arg(long, value_name = "FILE")]
    pub check: Option<PathBuf>,
    /// Write a shell script that deploys the changes in a safe order, and judge the deploy as that
    /// script will do it. Needs a running swarm, and one stack
    #[arg(long, value_name = "FILE", conflicts_with = "last")]
    pub script: Option<PathBuf>,
    /// Durations to assume when estimating updates, such as `pull=45s,start=20s,stop=5s`
    #[arg(long, value_name = "TIMES", value_delimiter = ',')]
    pub assume: Vec<String>,
    /// Show additional sections (`-v` shows all)
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<DiffSection>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: PlanFormat,
    /// The values of `check --engine` and `check --baseline`, if these arguments come from that command.
    #[arg(skip)]
    pub engine: Option<Version>,
    #[arg(skip)]
    pub baseline: Option<PathBuf>,
    /// With `script`, the options that reach the compared swarm from any shell.
    #[arg(skip)]
    pub script_swarm: Option<SwarmSelection>,
    /// The file or directory that was taken out of `sides`.
    #[arg(skip)]
    pub path_side: Option<PathSide>,
}

/// A side that is named by its path, and compared as a whole.
#[derive(Debug)]
pub(in crate::cli) enum PathSide {
    OldFile(PathBuf),
    /// `name` is its path as the user typed it.
    OldDirectory {
        name: String,
        overlay: DirectoryOverlay,
    },
    /// A stack file outside Git that follows the revision of `--git`.
    NewFile(PathBuf),
}

impl Arguments {
    /// Returns the arguments with which `check --gate` compares its stacks with the base, with the same options.
    pub(in crate::cli) fn of_gate(check: check::Arguments) -> Self {
        Self {
            // With `check --changed`, the paths are edited files, and do not name stacks.
            sides: if check.changed { Vec::new() } else { check.paths },
            stack: check.stack,
            git: Some(check.job.gate_base),
            last: None,
            changed: true,
            new: check.new_since.is_set(),
            was: Vec::new(),
            snapshot: None,
            // The old side is the revision, which `diff` cannot combine with `--live`.
            live: LiveArgs { live: false, ..check.live },
            prune: check.prune,
            deploy: check.deploy,
            rules: check.rules,
            exit_code: false,
            fail_on: None,
            output: None,
            check: None,
            script: None,
            script_swarm: None,
            assume: Vec::new(),
            show: Vec::new(),
            format: match check.format {
                CheckFormat::Markdown => PlanFormat::Markdown,
                _ => PlanFormat::Human,
            },
            engine: check.engine,
            baseline: check.baseline,
            path_side: None,
        }
    }
}

/// A part of the output that is shown on request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum DiffSection {
    /// Unchanged services and other objects
    Unchanged,
    /// Where the tasks will run after the deploy
    Placement,
    /// A chart of the rolling updates, task by task
    Updates,
    /// The commands that deploy the changed services in a safe order
    Steps,
    /// Every section
    All,
}

impl Arguments {
    /// Returns the sections and the width of the report.
    pub(super) fn view(&self, global: &GlobalArgs, width: usize) -> View {
        let shows =
            |it| global.verbose || self.show.iter().any(|at| [it, DiffSection::All].contains(at));
        View {
            width: Some(width),
            unchanged: shows(DiffSection::Unchanged),
            placement: shows(DiffSection::Placement),
        }
    }

    /// Returns the sections about the order of the updates.
    pub(super) fn order_sections(&self, global: &GlobalArgs) -> OrderSections {
        OrderSections {
            updates: global.verbose
                || self.show.iter().any(|it| matches!(it, DiffSection::Updates | DiffSection::All)),
            steps: self.show.contains(&DiffSection::Steps),
            if_needed: global.verbose
                || self.show.contains(&DiffSection::All)
                || matches!(self.format, PlanFormat::Html),
        }
    }

    /// Returns the options that decide which problems make the command fail.
    pub(super) fn policy(&self) -> ExitPolicy {
        let deploys = if self.new { FailingDeploys::New } else { FailingDeploys::Known };
        ExitPolicy { fail_on: self.fail_on.map(Into::into), deploys, objection: None }
    }

    /// Returns the options of the report, for a terminal of `width` columns.
    pub(super) fn report_options(&self, global: &GlobalArgs, width: usize) -> ReportOptions {
        ReportOptions {
            format: self.format,
            view: self.view(global, width),
            shows_updates: self.order_sections(global).updates,
            ..ReportOptions::new(self.policy())
        }
    }

    /// Whether the changes are saved, or compared with saved changes.
    pub(super) fn is_saved(&self) -> bool {
        self.output.is_some() || self.check.is_some()
    }

    fn names_stack(&self) -> bool {
        self.stack.name.is_some() || !self.sides.is_empty() || !self.stack.files.is_empty()
    }

    /// Whether the whole swarm is compared with the repository.
    pub(super) fn compares_whole_swarm(&self) -> bool {
        self.live.live && !self.names_stack() && !self.is_saved() && self.script.is_none()
    }

    /// Whether the old side is a revision or a directory, whose stacks are all known.
    pub(super) fn has_old_tree(&self) -> bool {
        match &self.path_side {
            Some(side) => matches!(side, PathSide::OldDirectory { .. }),
            None => self.git.is_some(),
        }
    }

    /// Whether the report shows the changed lines of configs. Markdown never does, because it is posted.
    pub(super) fn shows_lines(&self, global: &GlobalArgs) -> bool {
        matches!(self.format, PlanFormat::Human | PlanFormat::Html)
            && self.view(global, WIDTH).shows_all()
    }

    /// Returns whether the format is the one for terminals.
    pub(super) fn is_for_people(&self) -> bool {
        matches!(self.format, PlanFormat::Human)
    }
}

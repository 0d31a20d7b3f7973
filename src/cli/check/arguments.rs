//! The command-line arguments of `swarm-plan check`.

use std::path::PathBuf;

use clap::{Args, ValueEnum};
use swarm_plan_core::value::release::Version;
use swarm_plan_project::deploy;
use swarm_plan_project::repository::discovery::root_of;
use swarm_plan_project::repository::disk::{Checkout, Disk, history};

use crate::cli::args::{DeployWords, GlobalArgs, SeverityArg, StackArgs};
use crate::cli::check::push::Push;
use crate::cli::choose;
use crate::cli::error::Error;
use crate::cli::project::OpenProjects;
use crate::cli::rule_selection::RuleOptions;
use crate::cli::swarm_args::LiveArgs;
use crate::output::CheckFormat;

#[derive(Clone, Debug, Args)]
#[command(group = clap::ArgGroup::new("fixing").multiple(true))]
pub(in crate::cli) struct Arguments {
    /// Stack files, directories or stack names, or `-` to read from standard input. Defaults to all
    /// stacks that the repository deploys. With `-c`, this is the stack name
    #[arg(value_name = "PATH")]
    pub paths: Vec<PathBuf>,
    /// Check only the stacks that use the listed files. If no files are listed, use those that Git
    /// reports as changed
    #[arg(long, conflicts_with = "files")]
    pub changed: bool,

    /// Report only problems introduced since the last commit, or since your branch diverged from
    /// REVISION
    #[arg(long, value_name = "REVISION", num_args = 0..=1, require_equals = true, value_parser = revision)]
    #[expect(clippy::option_option, reason = "this is how clap takes an optional value")]
    new: Option<Option<String>>,
    #[command(flatten)]
    pub job: GateOptions,
    #[command(flatten)]
    pub stack: StackArgs,
    #[command(flatten)]
    pub deploy: DeployWords,
    /// Assume that the deploy first removes the services that are not in the files
    #[arg(long, hide = true, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
    pub prune: Option<bool>,
    #[command(flatten)]
    pub live: LiveArgs,
    /// Assume that all nodes run this version of Docker, such as `29.7.2`
    #[arg(long, value_name = "VERSION", value_parser = engine_version)]
    pub engine: Option<Version>,
    /// Show additional sections (`-v` shows all)
    #[arg(long, value_name = "SECTION", value_delimiter = ',')]
    pub show: Vec<CheckSection>,
    /// Output format
    #[arg(long, value_name = "FORMAT", default_value = "human")]
    pub format: CheckFormat,
    /// Apply safe fixes. When reading from standard input, print the fixed file
    #[arg(long, group = "fixing")]
    pub fix: bool,
    /// Also apply fixes that might change how the stack behaves
    #[arg(long, requires = "fixing")]
    pub unsafe_fixes: bool,
    /// Print the fixes as a diff instead of applying them
    #[arg(long, group = "fixing")]
    pub diff: bool,
    /// Hide the findings listed in this file, which is an earlier `--format json` report
    #[arg(long, value_name = "FILE")]
    pub baseline: Option<PathBuf>,
    #[command(flatten)]
    pub rules: RuleOptions,
    /// Exit with code 1 if a finding has at least this severity. Defaults to `error`
    #[arg(long, value_name = "SEVERITY")]
    pub fail_on: Option<SeverityArg>,
    #[arg(skip)]
    pub judged: Judged,
    /// Starts as the value of `--new`. A hook or a CI job can replace it.
    #[arg(skip)]
    pub new_since: NewSince,
    /// Whether the findings of the base are listed too, although the new ones are marked. Only a CI job does that.
    #[arg(skip)]
    pub lists_old_findings: bool,
}

/// The version that `check` compares the files with, to decide which findings are new.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::cli) enum NewSince {
    /// Without `--new`, all findings count.
    #[default]
    Nothing,
    /// `--new` alone. In a `pre-push` hook, this is the last commit that the remote has.
    LastCommit,
    /// `--new=main`: the commit at which the branch left this revision.
    BranchPoint(String),
    /// The commit that a CI job has chosen. After a forced push, it is not an ancestor.
    CiBase(String),
}

impl NewSince {
    /// Whether there is a version to compare with.
    pub(in crate::cli) fn is_set(&self) -> bool {
        *self != Self::Nothing
    }

    /// Whether the user or a CI job has named the revision.
    pub(super) fn is_named(&self) -> bool {
        matches!(self, Self::BranchPoint(_) | Self::CiBase(_))
    }
}

/// What a run of `check` judges. Outside a hook, that is the work tree.
#[derive(Clone, Debug, Default)]
pub(in crate::cli) struct Judged {
    pub checkout: Checkout,
    pub(super) push: Option<Push>,
}

/// The options of `check` that only the action and the GitLab job use.
#[derive(Clone, Debug, Args)]
pub(in crate::cli) struct GateOptions {
    /// Also compare the deploys with `--gate-base`, and write the reports of a CI job to this directory
    #[arg(long, value_name = "DIRECTORY", hide = true)]
    pub gate: Option<PathBuf>,
    /// The commit that `ci-base` has printed, which can be none
    #[arg(long, value_name = "COMMIT", hide = true, default_value = "")]
    pub gate_base: String,
    /// With `true`, leave out the findings that the base has too
    #[arg(long, value_name = "BOOL", hide = true, default_value = "")]
    gate_only_new: String,
    /// The arguments of `diff`, if they differ from those of `check`
    #[arg(long, value_name = "WORDS", hide = true, default_value = "")]
    pub gate_diff: String,
}

impl Arguments {
    /// Converts `--new` from the form in which clap stores it.
    pub(in crate::cli) fn with_new_since(mut self) -> Self {
        self.new_since = match self.new.take() {
            None => NewSince::Nothing,
            Some(None) => NewSince::LastCommit,
            Some(Some(revision)) => NewSince::BranchPoint(revision),
        };
        self
    }

    /// Makes a CI job compare with its base, unless `--new` names another revision.
    pub(in crate::cli) fn with_base_of_gate(mut self) -> Self {
        let base = &self.job.gate_base;
        if base.is_empty() {
            return self;
        }

        self.lists_old_findings = !self.new_since.is_set() && self.job.gate_only_new != "true";
        let names_other_revision =
            matches!(&self.new_since, NewSince::BranchPoint(revision) if revision != base);
        if !names_other_revision {
            self.new_since = NewSince::CiBase(base.clone());
        }
        self
    }

    /// Whether the run is about a change, because of `--changed` or `--new`.
    pub(super) fn is_about_change(&self) -> bool {
        self.changed || self.new_since.is_set()
    }

    /// Whether fixes are written, or shown as a patch.
    pub(super) fn makes_fixes(&self) -> bool {
        self.fix || self.diff
    }

    /// Whether the report has this optional section.
    pub(super) fn shows(&self, section: CheckSection, global: &GlobalArgs) -> bool {
        global.verbose || self.asks_for(section)
    }

    /// Like [`Self::shows`], but ignores `--verbose`, which must only change the display.
    pub(super) fn asks_for(&self, section: CheckSection) -> bool {
        // Someone who selects a rule wants to see its findings.
        if section == CheckSection::Info && !self.rules.select.is_empty() {
            return true;
        }

        self.show.contains(&section) || self.show.contains(&CheckSection::All)
    }

    /// Reads `--new main` as `--new=main`, if Git knows that revision and no path or stack has its name.
    ///
    /// # Errors
    ///
    /// If the current directory or the settings cannot be read.
    pub(in crate::cli) fn with_revision(mut self, global: &GlobalArgs) -> Result<Self, Error> {
        // After `-c`, the word is the name of the stack.
        if self.new_since != NewSince::LastCommit || !self.stack.files.is_empty() {
            return Ok(self);
        }
        let Some(at) = self.paths.iter().position(|it| !it.exists() && !choose::is_file(it)) else {
            return Ok(self);
        };

        let name = self.paths[at].to_string_lossy().into_owned();
        let root = root_of(&deploy::directory_of(None)?, &Disk);
        if history::commit_of(&root, &name).is_some()
            && choose::named(&self.paths[at], &mut OpenProjects::new(global)?)?.is_empty()
        {
            self.paths.remove(at);
            self.new_since = NewSince::BranchPoint(name);
        }
        Ok(self)
    }
}

/// A part of the output that is shown on request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(in crate::cli) enum CheckSection {
    /// All errors and warnings
    Problems,
    /// Info-level findings
    Info,
    /// The number of findings in each stack
    Stacks,
    /// All findings, with all details
    All,
}

/// An empty revision comes from a variable that is not set, and would compare the files with themselves.
fn revision(text: &str) -> Result<String, &'static str> {
    let error = "specify a revision, or use `--new` alone to compare with the last commit";
    if text.trim().is_empty() { Err(error) } else { Ok(text.to_owned()) }
}

fn engine_version(text: &str) -> Result<Version, &'static str> {
    Version::read(text).ok_or("expected a Docker version, such as `29` or `29.7.2`")
}

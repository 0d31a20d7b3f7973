//! How the user wants a deploy to be checked in this run.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;

use swarm_plan_core::value::day::Day;
use swarm_plan_lint::analysis::settings::Levels;
use swarm_plan_lint::deploy_tools::DeployFlags;

use crate::deploy::inherited_ignores::InheritedIgnore;
use crate::deploy::lookups::ImageLookups;
use crate::repository::discovery::{ProjectSettings, SettingsFile};

/// The settings and the command-line options that apply to one stack.
#[derive(Clone, Debug, Default)]
pub struct RunOptions {
    /// The numbers of replicas that `plan --scale` sets, by the keys of the services.
    pub replicas: BTreeMap<String, u64>,
    /// For a stack that was exported from the swarm, the ignore comments in its files.
    pub inherited_ignores: Vec<InheritedIgnore>,
    /// The settings that apply.
    pub settings: Option<Arc<SettingsFile>>,
    /// The rules that run, and their severities.
    pub levels: Levels,
    /// The absolute path of the baseline that the settings name.
    pub baseline: Option<PathBuf>,
    /// The flags on our command line, which win over those of the deploy command.
    pub requested_flags: DeployFlags,
    /// Whether unknown inputs count as absent.
    pub strict: bool,
    pub absent_env_files: AbsentEnvFiles,
    /// Whether a variable without a value here is unknown, even if all env files of the deploy have been read.
    pub has_unknown_variables: bool,
    /// Whether values come only from the shell, the named env files and the settings, and none from a deploy script.
    pub has_only_given_variables: bool,
    /// Whether an unset variable is unknown even in strict mode, because the question is about a deploy that ran elsewhere.
    pub is_deployed_elsewhere: bool,
    /// The env files whose values are shown even if Git ignores them, because the user has asked to print them. Generated
    /// ones stay hidden.
    pub shown_env_files: Vec<PathBuf>,
    /// The values of the repository's ignored env files, if the stack is exported from the swarm.
    pub ignored_text: Option<Arc<super::IgnoredText>>,
    /// The values that `diff --was` gives to variables on the old side.
    pub earlier_values: Arc<BTreeMap<String, String>>,
    /// The day of the deploy, if it is in the past.
    pub day: Option<Day>,
    /// Whether it is for a running swarm, even if the deploy does not carry a copy of that.
    pub is_for_running_swarm: bool,
    /// Whether images are looked up; `None` leaves that to the command.
    pub images: Option<bool>,
    /// The lookups of images that reading the deploy makes.
    pub lookups: ImageLookups,
    /// Whether the user names its file, and nothing deploys it. Such stacks probably share a swarm.
    pub is_named: bool,
    /// Whether the command line has several arguments that select stacks, and this is one of those stacks.
    pub is_named_with_others: bool,
    /// Whether [`with_known_inputs`](super::StackDeploy::with_known_inputs) was applied.
    pub has_known_inputs: bool,
    /// Whether `-c` names files that are not a stack of their repository. Nothing then says that the
    /// repository's stacks take room on its nodes.
    pub is_unrelated_to_repository: bool,
}

/// What happens to the env files that a deploy loads, and that the repository lacks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AbsentEnvFiles {
    /// Their values are unknown, except in strict mode and with a running swarm, which imply [`Self::ReadIfIgnored`].
    #[default]
    Unknown,
    /// Those that Git ignores are read from this machine.
    ReadIfIgnored,
    /// All are read from this machine, even those outside the repository.
    Read,
}

impl RunOptions {
    /// Applies the settings for the stack files with these absolute paths.
    pub(super) fn configure(&mut self, configuration: &ProjectSettings, stack_files: &[PathBuf]) {
        let ProjectSettings { file, deploys } = configuration;
        self.levels = file.levels(stack_files);
        self.levels.client = deploys.client;
        self.strict = deploys.strict;
        self.images = deploys.images;
        self.baseline = configuration.baseline();
        self.settings = Some(Arc::clone(file));
    }
}

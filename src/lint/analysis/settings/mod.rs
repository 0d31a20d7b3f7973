//! The settings file, `swarm-plan.toml`: which rules run, their severities, and which files form a
//! stack.
//!
//! The types are in this file, `deploys` and `rendering`. To follow a key, start in `read`, which parses the TOML.
//! `declare` edits a settings file. The JSON Schema of the keys comes from `output::schema` in the main crate.

mod declare;
mod deploys;
mod read;
mod rendering;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use globset::GlobSet;
use swarm_plan_core::cluster::Cluster;
use swarm_plan_core::source::{SourceId, Span, Spanned};
use swarm_plan_core::value::client::DockerClient;
use swarm_plan_core::value::release::{Release, Version};

use crate::analysis::policy::{self, PolicyError};
use crate::rules;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{Group, Options, Preset, Rule};

pub use declare::declare_given;
pub use deploys::{DeploySettings, StackDeploySettings, WILDCARD};
pub use read::parse;
pub use read::{parse_all, spelling_fixes};
pub use rendering::{PlaceholderPattern, RenderingSettings};

/// The content of a settings file.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The lowest severity that makes a run fail.
    pub fail_on: Option<Severity>,
    /// The set of rules that run unless they are configured individually.
    pub preset: Option<Preset>,
    /// The path of the inventory, relative to the settings file. An empty path disables the
    /// inventory.
    pub nodes: Option<Spanned<String>>,
    /// The version of the Docker CLI that deploys. Older versions count as 28.
    pub docker: Option<Release>,
    /// The pattern with which the deploy tool names configs and secrets, such as
    /// `{stack}_{name}_{sha256}`.
    pub object_names: Option<String>,
    /// Files that are always separate stacks, regardless of their names and content.
    pub include: GlobSet,
    /// Files that are never stacks, even if a script deploys them.
    pub exclude: GlobSet,
    /// Variables that get their values when a stack is deployed.
    pub given: Vec<Spanned<String>>,
    pub rules: Vec<RuleSetting>,
    pub stacks: Vec<StackSetting>,
    pub plan: PlanSettings,
    pub overrides: Vec<Override>,
}

/// The settings of one rule.
#[derive(Clone, Debug)]
pub struct RuleSetting {
    pub id: &'static str,
    /// The level, or `None` if only options are given.
    pub level: Option<Level>,
    /// Patterns for names that the rule allows.
    pub allow: Option<GlobSet>,
    /// Names that the rule requires.
    pub require: Option<Vec<String>>,
}

/// The configured level of a rule: off, or a severity.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Off,
    At(Severity),
}

/// Several files merged into one stack. Paths are relative to the settings file.
#[derive(Clone, Debug, Default)]
pub struct StackSetting {
    pub name: Spanned<String>,
    pub files: Vec<Spanned<String>>,
    pub env_files: Vec<Spanned<String>>,
}

/// The requirements that a plan must meet.
#[derive(Clone, Debug, Default)]
pub struct PlanSettings {
    /// The failures that the stack must survive, such as `any-node`.
    pub survive: Vec<Spanned<String>>,
    /// The minimum number of running tasks, by service.
    pub min_available: BTreeMap<String, u64>,
    /// The keys of `min_available`, with their locations.
    pub required_services: Vec<Spanned<String>>,
}

/// Different rule settings for some files.
#[derive(Clone, Debug)]
pub struct Override {
    /// Patterns for the files, relative to the settings file.
    pub files: GlobSet,
    pub rules: Vec<RuleSetting>,
}

/// An error in a settings file.
#[derive(Clone, Debug)]
pub struct Mistake {
    pub span: Span,
    pub message: String,
    pub help: Option<String>,
}

impl Mistake {
    /// Converts an error in the `[[policies]]` of the settings file `source`.
    pub fn of_policy(source: SourceId, error: PolicyError) -> Self {
        let PolicyError { range, message, help } = error;
        Self { span: Span::new(source, range.start, range.end), message, help }
    }
}

/// The effective settings for one stack, after overrides.
#[derive(Clone, Debug, Default)]
pub struct Levels {
    /// The set of rules that run unless they are configured individually.
    pub preset: Preset,
    /// The rules of `--select`, which run regardless of the settings. `None` without that option.
    selected: Option<BTreeSet<&'static str>>,
    by_rule: BTreeMap<&'static str, Level>,
    options: BTreeMap<&'static str, Options>,
    default_options: Options,
    /// The team's own rules.
    policies: Vec<policy::CompiledPolicy>,
    policy: PlanSettings,
    /// The Docker CLI that deploys, if it is configured or has already been inferred.
    #[doc(hidden)]
    pub client: Option<DockerClient>,
    /// The version of `--engine`, which all nodes are taken to run.
    #[doc(hidden)]
    pub engine: Option<Version>,
    object_names: Option<String>,
}

impl Settings {
    /// Returns the effective settings for a stack of these files, whose paths are relative to the
    /// settings file. An override applies if it matches any of the files, and later overrides take
    /// precedence.
    pub fn levels(&self, files: &[impl AsRef<Path>]) -> Levels {
        let preset = self.preset.unwrap_or_default();
        let policy = self.plan.clone();
        let client = self.docker.map(DockerClient::from);
        let object_names = self.object_names.clone();
        let mut levels = Levels { preset, policy, client, object_names, ..Levels::default() };

        levels.take(&self.rules);
        for it in &self.overrides {
            if files.iter().any(|file| it.files.is_match(file)) {
                levels.take(&it.rules);
            }
        }
        levels
    }
}

impl Levels {
    fn take(&mut self, rules: &[RuleSetting]) {
        for it in rules {
            if let Some(level) = it.level {
                self.by_rule.insert(it.id, level);
            }
            if let Some(allow) = &it.allow {
                self.options.entry(it.id).or_default().allow = allow.clone();
            }
            if let Some(require) = &it.require {
                self.options.entry(it.id).or_default().require.clone_from(require);
            }
        }
    }

    /// Applies `--select` and `--ignore`. If rules are selected, only those run, even if the
    /// settings turn them off. Ignored rules are turned off.
    pub fn choose(
        &mut self,
        selected: Option<&BTreeSet<&'static str>>,
        ignored: &BTreeSet<&'static str>,
    ) {
        if let Some(selected) = selected {
            self.by_rule.retain(|id, level| *level != Level::Off || !selected.contains(id));
            self.selected = Some(selected.clone());
        }
        self.by_rule.extend(ignored.iter().map(|id| (*id, Level::Off)));
    }

    /// Returns these settings with the rules that run without `--select`, or `None` if nothing is selected.
    #[doc(hidden)]
    pub fn without_selection(&self) -> Option<Self> {
        self.selected.is_some().then(|| Self { selected: None, ..self.clone() })
    }

    /// Turns off all rules but the `wanted` ones.
    #[doc(hidden)]
    pub fn run_only(&mut self, mut wanted: BTreeSet<&'static str>) {
        // Whether a comment is used depends on all other rules.
        let mut entries = wanted.iter().filter_map(|id| rules::lookup(id));
        if entries.any(|it| it.group == Group::Suppressions) {
            return;
        }

        wanted.retain(|id| match rules::lookup(id) {
            Some(entry) => !self.disables(entry),
            None => self.active_policies().iter().any(|it| it.declaration.id == *id),
        });
        self.choose(Some(&wanted), &BTreeSet::new());
    }

    /// Returns the effective severity of a finding, or `None` if its rule is off.
    ///
    /// `default` is the severity of the rule, and `found` is that of the finding, which can be
    /// lower. Errors with which Docker refuses a stack cannot be changed.
    pub fn severity(&self, rule: &str, default: Severity, found: Severity) -> Option<Severity> {
        match self.by_rule.get(rule) {
            _ if rules::is_refusal(rule, found) => Some(found),
            None => Some(found),
            Some(Level::Off) => None,
            Some(Level::At(level)) if found < default => Some(found.min(*level)),
            Some(Level::At(level)) => Some(*level),
        }
    }

    /// Returns whether a rule does not run: it is turned off, or it is not in the preset and not
    /// turned on.
    #[inline]
    pub fn disables(&self, rule: &Rule) -> bool {
        match (self.by_rule.get(rule.id), &self.selected) {
            (Some(Level::Off), _) if !rules::is_refusal(rule.id, rule.severity) => true,
            (_, Some(selected)) => !selected.contains(rule.id),
            (Some(_), None) => false,
            (None, None) => rule.preset > self.preset,
        }
    }

    /// Returns whether `--select` asks for a rule.
    #[doc(hidden)]
    pub fn is_selected(&self, rule: &Rule) -> bool {
        self.selected.as_ref().is_some_and(|it| it.contains(rule.id))
    }

    /// Returns these levels with the team's own rules.
    #[doc(hidden)]
    pub fn with_policies(self, policies: Vec<policy::CompiledPolicy>) -> Self {
        Self { policies, ..self }
    }

    /// The ids of the team's own rules, including those that are off.
    #[doc(hidden)]
    pub fn policy_ids(&self) -> impl Iterator<Item = &'static str> {
        self.policies.iter().map(|it| it.declaration.id)
    }

    /// The team's own rules that run.
    pub(crate) fn active_policies(&self) -> Vec<&policy::CompiledPolicy> {
        let runs = |policy: &&policy::CompiledPolicy| {
            let id = policy.declaration.id;
            match (self.by_rule.get(id), &self.selected) {
                (Some(Level::Off), _) => false,
                (_, Some(selected)) => selected.contains(id),
                (level, None) => level.is_some() || policy.declaration.level.is_some(),
            }
        };
        self.policies.iter().filter(runs).collect()
    }

    /// Returns the rules that the settings turn off or lower without effect, because they report
    /// errors from Docker.
    pub fn powerless(&self) -> impl Iterator<Item = &'static str> {
        let is_less = |it: &Level| !matches!(it, Level::At(Severity::Error));
        let refuses = |id: &str| rules::is_refusal(id, Severity::Error);
        let all = self.by_rule.iter().filter(move |(id, level)| is_less(level) && refuses(id));
        all.map(|(id, _)| *id)
    }

    /// Returns the version of the Docker CLI that deploys: from the settings, or else that of the
    /// swarm's managers, or else the newest.
    pub fn docker(&self, cluster: Option<&Cluster>) -> Release {
        self.client.map(DockerClient::release).or_else(|| cluster?.release()).unwrap_or_default()
    }

    /// Returns the pattern with which the deploy tool names configs and secrets, if one is set.
    pub fn object_names(&self) -> Option<&str> {
        self.object_names.as_deref()
    }

    /// Returns the requirements that a plan must meet.
    pub fn policy(&self) -> &PlanSettings {
        &self.policy
    }

    #[inline]
    pub fn options(&self, rule: &str) -> &Options {
        self.options.get(rule).unwrap_or(&self.default_options)
    }
}

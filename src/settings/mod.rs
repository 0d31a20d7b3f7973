//! The settings file, `swarm-plan.toml`: which rules run, how loudly, and which files are one stack.

mod additions;
mod declare;
mod read;
#[cfg(test)]
pub(crate) mod schema;

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use globset::GlobSet;

use crate::cluster::Cluster;
use crate::diagnostic::Severity;
use crate::policy::{self, PolicyError};
use crate::rule::{Options, Preset, Rule};
use crate::rules;
use crate::source::{SourceId, Span, Spanned};
use crate::value::release::Release;

pub(crate) use additions::Additions;
pub use declare::declare_given;
pub use read::parse;

/// What a settings file says.
#[derive(Clone, Debug, Default)]
pub struct Settings {
    /// The mildest severity that makes a run fail.
    pub fail_on: Option<Severity>,
    /// The rules that run unless something else is said about them.
    pub preset: Option<Preset>,
    /// The inventory, as a path from the settings file's folder; empty to have none.
    pub nodes: Option<Spanned<String>>,
    /// The docker client that deploys.
    pub docker: Option<Release>,
    /// How the tool that deploys names configs and secrets, such as `{stack}_{name}_{sha256}`.
    pub object_names: Option<String>,
    /// Files that are stacks, each by itself, whatever they look like.
    pub include: GlobSet,
    /// Files that are no stacks, whatever deploys them.
    pub exclude: GlobSet,
    /// Variables that get their values when a stack is deployed.
    pub given: Vec<Spanned<String>>,
    pub rules: Vec<RuleSetting>,
    pub stacks: Vec<StackSetting>,
    pub plan: Policy,
    pub overrides: Vec<Override>,
}

/// What is said about one rule.
#[derive(Clone, Debug)]
pub struct RuleSetting {
    pub id: &'static str,
    /// The severity, or `off`; none where only options are given.
    pub level: Option<Level>,
    /// Names that the rule lets pass.
    pub allow: Option<GlobSet>,
    /// Names that the rule wants to see.
    pub require: Option<Vec<String>>,
}

/// How loudly a rule speaks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Level {
    Off,
    At(Severity),
}

/// Several files merged into one stack. Paths start at the settings file's folder.
#[derive(Clone, Debug, Default)]
pub struct StackSetting {
    pub name: Spanned<String>,
    pub files: Vec<Spanned<String>>,
    pub env_files: Vec<Spanned<String>>,
}

/// What a plan has to hold.
#[derive(Clone, Debug, Default)]
pub struct Policy {
    /// What the stack has to survive, such as `any-node`.
    pub survive: Vec<Spanned<String>>,
    /// The fewest tasks that may run at any time, by service.
    pub min_available: BTreeMap<String, u64>,
}

/// Other levels for some files.
#[derive(Clone, Debug)]
pub struct Override {
    /// Which files, as paths from the settings file's folder.
    pub files: GlobSet,
    pub rules: Vec<RuleSetting>,
}

/// Something in a settings file that cannot be used.
#[derive(Clone, Debug)]
pub struct Mistake {
    pub span: Span,
    pub message: String,
    pub help: Option<String>,
}

impl Mistake {
    /// A mistake in a policy of the settings file `source`.
    pub(crate) fn of_policy(source: SourceId, error: PolicyError) -> Self {
        let PolicyError { range, message, help } = error;
        Self { span: Span::new(source, range.start, range.end), message, help }
    }
}

/// What the settings say to each rule, for one stack.
#[derive(Clone, Debug, Default)]
pub struct Levels {
    /// Which rules run of those that nothing is said about.
    pub preset: Preset,
    /// The rules that run, whatever the settings say of them; none where nobody named any.
    selected: Option<BTreeSet<&'static str>>,
    by_rule: BTreeMap<&'static str, Level>,
    options: BTreeMap<&'static str, Options>,
    silent: Options,
    /// The team's own rules.
    policies: Vec<policy::Policy>,
    policy: Policy,
    docker: Option<Release>,
    object_names: Option<String>,
    additions: Option<Arc<Additions>>,
}

impl Settings {
    /// What applies to a stack of these files, given as paths from the settings file's folder. An
    /// override applies where it names one of them; a later one wins over an earlier one.
    pub fn levels(&self, files: &[impl AsRef<Path>]) -> Levels {
        let preset = self.preset.unwrap_or_default();
        let (policy, docker) = (self.plan.clone(), self.docker);
        let object_names = self.object_names.clone();
        let mut levels = Levels { preset, policy, docker, object_names, ..Levels::default() };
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

    /// Runs only the selected rules, if there are any, whatever the settings say of them; never those that
    /// are ignored.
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

    /// How loudly a finding of a rule is told: `default` is the rule's own severity, `found` that
    /// of the finding, which may be milder. None where the rule is off. What Docker refuses stays an error.
    pub fn severity(&self, rule: &str, default: Severity, found: Severity) -> Option<Severity> {
        match self.by_rule.get(rule) {
            _ if rules::is_refusal(rule, found) => Some(found),
            None => Some(found),
            Some(Level::Off) => None,
            Some(Level::At(level)) if found < default => Some(found.min(*level)),
            Some(Level::At(level)) => Some(*level),
        }
    }

    /// Whether a rule does not run at all: it is turned off, or the preset does not hold it and
    /// nothing turns it on.
    #[inline]
    pub fn is_off(&self, rule: &Rule) -> bool {
        match (self.by_rule.get(rule.id), &self.selected) {
            (Some(Level::Off), _) if !rules::is_refusal(rule.id, rule.severity) => true,
            (_, Some(selected)) => !selected.contains(rule.id),
            (Some(_), None) => false,
            (None, None) => rule.preset > self.preset,
        }
    }

    /// Returns these levels with the team's own rules.
    pub(crate) fn with_policies(self, policies: Vec<policy::Policy>) -> Self {
        Self { policies, ..self }
    }

    /// The ids of the team's own rules, including those that are off.
    pub(crate) fn policy_ids(&self) -> impl Iterator<Item = &'static str> {
        self.policies.iter().map(|it| it.declaration.id)
    }

    /// The team's own rules that run.
    pub(crate) fn active_policies(&self) -> Vec<&policy::Policy> {
        let runs = |policy: &&policy::Policy| {
            let id = policy.declaration.id;
            match (self.by_rule.get(id), &self.selected) {
                (Some(Level::Off), _) => false,
                (_, Some(selected)) => selected.contains(id),
                (level, None) => level.is_some() || policy.declaration.level.is_some(),
            }
        };
        self.policies.iter().filter(runs).collect()
    }

    /// The rules that are to be silent or milder, although they say what Docker refuses.
    pub fn powerless(&self) -> impl Iterator<Item = &'static str> {
        let is_less = |it: &Level| !matches!(it, Level::At(Severity::Error));
        let refuses = |id: &str| rules::is_refusal(id, Severity::Error);
        let all = self.by_rule.iter().filter(move |it| is_less(it.1) && refuses(it.0));
        all.map(|it| *it.0)
    }

    /// The docker client that deploys: as the settings say, else that of the swarm's managers, else
    /// the newest.
    pub fn docker(&self, cluster: Option<&Cluster>) -> Release {
        self.docker.or_else(|| cluster?.release()).unwrap_or_default()
    }

    /// The same levels for another docker client, whatever the settings say.
    pub fn with_docker(self, docker: Release) -> Self {
        Self { docker: Some(docker), ..self }
    }

    /// The same levels with the keys that [`Settings`] has no fields for.
    pub(crate) fn with_additions(self, additions: Arc<Additions>) -> Self {
        Self { additions: Some(additions), ..self }
    }

    /// Those keys; `None` without a settings file.
    #[expect(dead_code, reason = "no rule reads them yet")]
    pub(crate) fn additions(&self) -> Option<&Additions> {
        self.additions.as_deref()
    }

    /// How the tool that deploys names configs and secrets; none where the file does.
    pub fn object_names(&self) -> Option<&str> {
        self.object_names.as_deref()
    }

    /// What the settings want a plan to hold.
    pub fn policy(&self) -> &Policy {
        &self.policy
    }

    #[inline]
    pub fn options(&self, rule: &str) -> &Options {
        self.options.get(rule).unwrap_or(&self.silent)
    }
}

//! The one value that a rule declares.

use globset::GlobSet;
use swarm_plan_core::cluster;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::problem::StackProblem;
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule::{
    Absence, CapacityRole, ChangeRole, Group, Grouping, Preset, RuleContext, RuleImpact, RuleTag,
    StackOnCluster,
};
use crate::rules::framework::suppression::Directive;

/// A lint rule. Its documentation is the module comment of its file.
///
/// A rule states the first six fields, and takes those that it does not need from `Rule::DEFAULT`.
#[derive(Debug)]
pub struct Rule {
    /// The stable ID that settings and suppression comments use. The rule's file is named after it.
    pub id: &'static str,
    /// A one-line description for listings.
    pub summary: &'static str,
    pub group: Group,
    pub severity: Severity,
    pub impact: RuleImpact,
    pub check: Check,
    pub preset: Preset,
    /// Set by the list of rules.
    pub page: RulePageSource,
    /// The IDs of rules that were merged into this one. They remain valid as aliases.
    pub formerly: &'static [&'static str],
    /// The IDs of more specific rules. A finding of this rule is dropped if one of them reports the
    /// same span with at least the same severity.
    pub covered_by: &'static [&'static str],
    /// The style in which an editor shows the findings.
    pub mark: Mark,
    pub absence: Absence,
    pub capacity: CapacityRole,
    pub grouping: Grouping,
    pub(crate) in_change: ChangeRole,
    /// Whether a mild or doubtful finding is only info, although the rule is usually more.
    pub can_be_info: bool,
    /// The level of its worst findings, if that is above the usual one.
    pub can_rise_to: Option<Severity>,
    /// The words that mark a service in the table of a plan, in place of the `summary`. A minor rule needs them to
    /// concern a plan, as `concerns_plan` decides.
    pub in_table: Option<&'static str>,
    pub tags: &'static [RuleTag],
}

impl Rule {
    /// Default values for struct update syntax: `Rule { id, check, ..Rule::DEFAULT }`.
    pub const DEFAULT: Self = Self {
        id: "",
        summary: "",
        group: Group::Style,
        severity: Severity::Info,
        impact: RuleImpact::Minor,
        page: RulePageSource::Header(""),
        preset: Preset::Default,
        check: Check::Several(&[]),
        formerly: &[],
        covered_by: &[],
        mark: Mark::Plain,
        absence: Absence::NotReported,
        capacity: CapacityRole::Independent,
        grouping: Grouping::ByHelp,
        in_change: ChangeRole::Ordinary,
        can_be_info: false,
        can_rise_to: None,
        in_table: None,
        tags: &[],
    };

    /// Whether the rule has this tag.
    pub const fn has(&self, tag: RuleTag) -> bool {
        // Constant lists of rules call this, and they can use neither an iterator nor `==`.
        let mut index = 0;
        while index < self.tags.len() && self.tags[index] as u8 != tag as u8 {
            index += 1;
        }
        index < self.tags.len()
    }

    /// Returns the rule's checks in the order in which they run.
    pub const fn checks(&self) -> &[Check] {
        match &self.check {
            Check::Several(checks) => checks,
            one => std::slice::from_ref(one),
        }
    }

    /// Whether the rule reads what is written in a file, and not the values that Docker gets.
    pub(crate) fn reads_written_text(&self) -> bool {
        match self.group {
            Group::Yaml
            | Group::Suppressions
            | Group::Inventory
            | Group::Style
            | Group::Variables => true,
            _ => self.checks().iter().any(|it| matches!(it, Check::Exposure(_))),
        }
    }

    /// Whether a plan shows the rule's warnings even if they stop nothing, because they concern placement, updates or
    /// data. A lost variable counts too, since the simulation has a value for it.
    pub fn concerns_plan(&self) -> bool {
        let is_marked = self.in_table.is_some();
        let is_topic = match self.group {
            Group::Placement | Group::Storage | Group::Inventory => {
                is_marked || self.impact == RuleImpact::Breaks
            }
            // This group also has rules about restart policies and deploy scripts.
            Group::Rollout => is_marked,
            _ => false,
        };
        is_topic || self.has(RuleTag::LosesVariable)
    }

    /// Returns the levels that the rule's findings can have without settings, the lowest first.
    pub fn levels(&self) -> Vec<Severity> {
        let usual = self.severity;
        // Any error is a warning if it rests on an unknown input.
        let lowest = if self.can_be_info { Severity::Info } else { usual.min(Severity::Warning) };
        let highest = self.can_rise_to.unwrap_or(usual);

        let all = [Severity::Hint, Severity::Info, Severity::Warning, Severity::Error];
        all.into_iter().filter(|level| (lowest..=highest).contains(level)).collect()
    }
}

/// A rule's check function. The variant determines its input, and the runner calls it once for each
/// item.
#[derive(Clone, Copy, Debug)]
pub enum Check {
    /// Runs for each problem from loading or converting the stack.
    Problem(fn(&StackProblem, &mut RuleContext)),
    /// Runs for each service.
    Service(fn(&Named<Service>, &Stack, &mut RuleContext)),
    /// Runs for each location that exposes a secret.
    Exposure(fn(&Exposure, &Stack, &mut RuleContext)),
    /// Runs once for the whole stack.
    Stack(fn(&Stack, &mut RuleContext)),
    /// Runs for each problem in the inventory.
    Inventory(fn(&cluster::Problem, &mut RuleContext)),
    /// Runs once for the stack on its cluster. Requires an inventory.
    Cluster(fn(&StackOnCluster, &mut RuleContext)),
    /// Runs for each service on the cluster. Requires an inventory.
    Placement(fn(&Named<Service>, &StackOnCluster, &mut RuleContext)),
    /// Runs once for the changes that the deploy makes. Requires the running state of the cluster.
    Change(fn(&Diff, &StackOnCluster, &mut RuleContext)),
    /// Runs for each suppression comment, after all other rules.
    Suppression(fn(&Directive, &mut RuleContext)),
    /// Runs several independent checks.
    Several(&'static [Check]),
}

/// How an editor shows the text that a finding is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mark {
    /// No special style.
    Plain,
    /// Faded, because the text can be removed.
    Unnecessary,
    /// Struck through, because the text has a modern replacement.
    Deprecated,
}

/// Where the documentation of a rule is.
#[derive(Debug)]
pub enum RulePageSource {
    /// The `//!` header of the file that defines the rule.
    Header(&'static str),
    /// The section that begins with `# ID` in a Markdown file that documents several rules.
    Section(&'static str),
}

/// The settings of a rule other than its level.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// Patterns for names that the rule does not report.
    pub allow: GlobSet,
    /// Names that the rule requires.
    pub require: Vec<String>,
}

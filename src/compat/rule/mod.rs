//! Defines [`Rule`], a constant with a rule's metadata and check function, and runs rules.
//!
//! Start with [`Rule`]. `list` derives one for each built-in rule, with functions from `adapters`. `run` calls the
//! checks, which report to the collector in `findings`.

// The program runs on the private types of the same names in `rules::framework::rule`.

mod adapters;
mod findings;
pub(crate) mod list;
mod run;

pub use crate::rules::framework::rule::{Group, Mark, Options, Preset, StackOnCluster, Subjects};
pub use findings::Findings;

use swarm_plan_core::cluster;
use swarm_plan_core::plan::diff::Diff;
use swarm_plan_core::source::Named;
use swarm_plan_core::stack::exposure::Exposure;
use swarm_plan_core::stack::problem::Problem;
use swarm_plan_core::stack::{Service, Stack};

use crate::analysis::settings::Levels;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::rule as private;
use crate::rules::framework::suppression::Directive;

// The released API also has this name.
#[doc(hidden)]
pub use self::StackOnCluster as Deployment;

/// A lint rule. Its documentation is the module comment of its file.
#[derive(Debug)]
pub struct Rule {
    /// The stable ID that settings and suppression comments use. The rule's file is named after it.
    pub id: &'static str,
    /// A one-line description for listings.
    pub summary: &'static str,
    pub group: Group,
    pub severity: Severity,
    pub preset: Preset,
    pub check: Check,
    /// The IDs of rules that were merged into this one. They remain valid as aliases.
    pub formerly: &'static [&'static str],
    /// The IDs of more specific rules. A finding of this rule is dropped if one of them reports the
    /// same span with at least the same severity.
    pub covered_by: &'static [&'static str],
    /// The style in which an editor shows the findings.
    pub mark: Mark,
    /// Whether the rule reports something that is missing, such as a health check. Most short
    /// examples trigger such a rule, so tests ignore it unless a fixture expects it.
    pub is_of_absence: bool,
}

impl Rule {
    /// Default values for struct update syntax: `Rule { id, check, ..Rule::USUAL }`.
    pub const USUAL: Self = Self {
        id: "",
        summary: "",
        group: Group::Style,
        severity: Severity::Info,
        preset: Preset::Default,
        check: Check::Several(&[]),
        formerly: &[],
        covered_by: &[],
        mark: Mark::Plain,
        is_of_absence: false,
    };

    /// Returns the rule's checks in the order in which they run.
    pub fn checks(&self) -> &[Check] {
        match &self.check {
            Check::Several(checks) => checks,
            one => std::slice::from_ref(one),
        }
    }

    /// Returns a private rule with the same properties. It has a check only to say what kind of text the rule reads.
    fn properties(&self) -> private::Rule {
        let Self { id, group, severity, preset, .. } = *self;
        let mut rule = private::Rule { id, group, severity, preset, ..private::Rule::DEFAULT };
        if self.checks().iter().any(|it| matches!(it, Check::Exposure(_))) {
            rule.check = private::Check::Exposure(|_, _, _| {});
        }
        rule
    }
}

/// A rule's check function. The variant determines its input, and the runner calls it once for each
/// item.
#[derive(Clone, Copy, Debug)]
pub enum Check {
    /// Runs for each problem from loading or converting the stack.
    Problem(fn(&Problem, &mut Findings)),
    /// Runs for each service.
    Service(fn(&Named<Service>, &Stack, &mut Findings)),
    /// Runs for each location that exposes a secret.
    Exposure(fn(&Exposure, &Stack, &mut Findings)),
    /// Runs once for the whole stack.
    Stack(fn(&Stack, &mut Findings)),
    /// Runs for each problem in the inventory.
    Inventory(fn(&cluster::Problem, &mut Findings)),
    /// Runs once for the stack on its cluster. Requires an inventory.
    Cluster(fn(&StackOnCluster, &mut Findings)),
    /// Runs for each service on the cluster. Requires an inventory.
    Placement(fn(&Named<Service>, &StackOnCluster, &mut Findings)),
    /// Runs once for the changes that the deploy makes. Requires the running state of the cluster.
    Change(fn(&Diff, &StackOnCluster, &mut Findings)),
    /// Runs for each suppression comment, after all other rules.
    Suppression(fn(&Directive, &mut Findings)),
    /// Runs several independent checks.
    Several(&'static [Check]),
}

impl Subjects {
    /// Returns the kinds of input that a check needs.
    pub fn of(check: &Check) -> Self {
        match check {
            Check::Problem(_) => Self::PROBLEMS,
            Check::Service(_) | Check::Stack(_) => Self::STACK,
            Check::Exposure(_) => Self::EXPOSURES,
            Check::Inventory(_) => Self::INVENTORY,
            Check::Cluster(_) | Check::Placement(_) => Self::CLUSTER,
            Check::Change(_) => Self::CHANGES,
            Check::Suppression(_) => Self::SUPPRESSIONS,
            Check::Several(all) => all.iter().map(Self::of).fold(Self::default(), Self::and),
        }
    }
}

impl Levels {
    /// Returns whether a rule does not run: it is turned off, or it is not in the preset and not turned on.
    pub fn is_off(&self, rule: &Rule) -> bool {
        self.disables(&rule.properties())
    }
}

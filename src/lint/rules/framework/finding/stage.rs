//! The two stages of a finding: as its rule states it, and once its level is decided.

use std::sync::Arc;

use swarm_plan_core::hidden::StackSecrets;

use crate::rules::framework::age::Age;
use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::{Finding, FindingOrigin, Listing};
use crate::rules::framework::identity::FindingIdentity;
use crate::rules::framework::rule::{FailureScope, Impact, RuleImpact};

/// What a rule states about a finding only for the decision on its level.
#[derive(Clone, Debug, Default)]
pub struct Stated {
    /// What it stops, if that differs from the usual finding of its rule.
    pub(crate) stops: Option<FailureScope>,
    /// Whether it is only info, except in the change that adds it.
    pub(crate) is_mild_unless_added: bool,
}

/// What follows from the assumptions of a finding, the settings and the other findings, and what recognizes it in
/// another version of its stack.
#[derive(Clone, Debug)]
pub struct Decided {
    /// What does not work if it holds. The severity doesn't say that, because assumptions and settings change it.
    pub stops: FailureScope,
    /// How bad it is, for the order of a report.
    pub impact: Impact,
    /// Whether it is an error whatever the settings say.
    pub is_certain: bool,
    /// Its level in the change that adds it, if it is milder in a stack that already has it.
    pub(crate) level_if_added: Option<Severity>,
    /// Whether it is a warning only because the hook cannot know which version is deployed.
    pub is_error_in_diff: bool,
    /// The messages of the other findings that it stands for.
    pub effects: Vec<String>,
    /// The lesser findings that it makes redundant. They are not reported, but they are not new once it is fixed.
    pub covered: Vec<Finding>,
    /// The addresses that worked before the change which adds it, and that it takes down.
    pub outages: Vec<String>,
    /// Its identity at each of its subjects, which depends on neither its wording nor its line. Without any, it matches
    /// no finding of another version.
    pub identities: Vec<FindingIdentity>,
    /// A hash of the values behind its text, if it is about them. It keeps apart the stacks that share the line.
    pub values: u64,
    /// Whether a change introduces it, and why.
    pub age: Age,
    /// The findings with a shared cause that were joined into this one, if there are several.
    pub parts: Vec<Finding>,
    /// Where the report of a repository lists it.
    pub listing: Listing,
    /// The secrets of its stack, so that a report of the library can mask them. The program keeps them apart.
    pub secrets: Option<Arc<StackSecrets>>,
}

impl Decided {
    /// Returns the initial state of a finding whose level is being decided. Later steps fill in the other fields.
    ///
    /// `stops` is what fails if the finding holds, such as the deploy, and `impact` is how bad its rule's findings are.
    pub(in crate::rules::framework) fn stopping(stops: FailureScope, impact: RuleImpact) -> Self {
        Self {
            stops,
            impact: impact.of_finding(stops),
            is_certain: false,
            level_if_added: None,
            is_error_in_diff: false,
            effects: Vec::new(),
            covered: Vec::new(),
            outages: Vec::new(),
            identities: Vec::new(),
            values: 0,
            // The age says whether a change introduces the finding. It starts as "not new". `Finding::identified`
            // derives it from the origin, and a comparison with another version can change it again.
            age: Age::without_base(FindingOrigin::State),
            parts: Vec::new(),
            listing: Listing::default(),
            secrets: None,
        }
    }
}

/// A stage at which duplicates of a finding are merged.
pub trait Stage {
    /// Takes over from a duplicate what recognizes that in another version.
    fn take_identities(&mut self, duplicate: &mut Self);
}

impl Stage for Stated {
    fn take_identities(&mut self, _: &mut Self) {}
}

impl Stage for Decided {
    fn take_identities(&mut self, duplicate: &mut Self) {
        self.identities.append(&mut duplicate.identities);
    }
}

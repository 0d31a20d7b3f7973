//! A finding whose severity and consequences are decided.

use std::ops::{Deref, DerefMut};

use crate::rules::framework::diagnostic::Severity;
use crate::rules::framework::finding::Finding;
use crate::rules::framework::rule::{FailureScope, Impact};

/// A [`Finding`] whose severity has been adjusted for uncertainty and for the user's settings.
///
/// A rule reports a problem as if it were certain. `assumption::decide` then takes two steps:
///
/// - Each assumption caps the severity, or hides the finding. For example, an error about `${PORT:-99999}` becomes
///   a warning if the deploy may set `PORT`.
/// - The settings raise or lower the result, or turn the rule off.
///
/// The severity therefore doesn't say whether a deploy fails. `stops` says what fails if the finding holds, and
/// `is_certain` says whether it was still an error before the second step.
///
/// This type dereferences to `stated`, which is changed in place, so `stated.severity` is the adjusted severity.
#[derive(Clone, Debug)]
pub(crate) struct JudgedFinding {
    pub stated: Finding,
    /// What does not work if it holds.
    pub stops: FailureScope,
    /// How bad it is, for the order of a report.
    pub impact: Impact,
    /// Whether it is an error whatever the settings say.
    pub is_certain: bool,
    /// Its level in the change that adds it, if it is milder in a stack that already has it.
    pub level_if_added: Option<Severity>,
    /// Whether it is a warning only because the hook cannot know which version is deployed.
    pub is_error_in_diff: bool,
    /// The messages of the other findings that it stands for.
    pub effects: Vec<String>,
    /// The lesser findings that it makes redundant. They are not reported, but they are not new once it is fixed.
    pub covered: Vec<Self>,
    /// The addresses that worked before the change which adds it, and that it takes down.
    pub outages: Vec<String>,
}

impl JudgedFinding {
    /// Creates a finding that is not certain, and that stands for no other.
    pub(crate) fn new(stated: Finding, stops: FailureScope, impact: Impact) -> Self {
        Self {
            stated,
            stops,
            impact,
            is_certain: false,
            level_if_added: None,
            is_error_in_diff: false,
            effects: Vec::new(),
            covered: Vec::new(),
            outages: Vec::new(),
        }
    }

    /// Returns the level that it has if a change adds it.
    pub(crate) fn highest_level(&self) -> Severity {
        self.level_if_added.map_or(self.severity, |it| it.max(self.severity))
    }

    /// Passes each text that a report can print through `redact`.
    pub(crate) fn redact(&mut self, redact: impl Fn(&str) -> String + Copy) {
        let Self { stated, effects, outages, covered, .. } = self;
        stated.mask_texts(redact);
        for text in effects.iter_mut().chain(outages) {
            *text = redact(text);
        }
        stated.cause.doubt = stated.cause.doubt.map_paths(redact);
        for finding in covered {
            finding.redact(redact);
        }
    }
}

impl Deref for JudgedFinding {
    type Target = Finding;

    fn deref(&self) -> &Finding {
        &self.stated
    }
}

impl DerefMut for JudgedFinding {
    fn deref_mut(&mut self) -> &mut Finding {
        &mut self.stated
    }
}

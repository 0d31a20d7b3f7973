//! The findings and unknown inputs that are reported together with a comparison.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Deref;

use serde::{Serialize, Serializer};

use crate::diagnostic::Severity;
use crate::not_checked::NotChecked;
use crate::output::changes::Comparison;
use crate::output::counted;
use crate::output::text::few;
use crate::plan::Plan;

/// The result of checking a change with the rules.
#[derive(Clone, Debug, Default)]
pub(crate) struct Review {
    /// The errors and warnings that the change introduces, errors first.
    pub findings: Vec<Introduced>,
    /// The unknown variables that decide whether a service changes, by its name in the swarm.
    pub unknown: BTreeMap<String, BTreeSet<String>>,
    /// Why the digest of an unchanged image changes, by the name of the service in the swarm.
    pub image_reasons: BTreeMap<String, &'static str>,
    /// Whether Docker refuses the old stack files, so that all services count as new.
    pub is_old_refused: bool,
    pub not_checked: NotChecked,
}

/// A finding that the old side does not have.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
pub(crate) struct Introduced {
    pub rule: &'static str,
    #[serde(serialize_with = "severity")]
    #[cfg_attr(test, schemars(with = "String", extend("enum" = ["error", "warning"])))]
    pub severity: Severity,
    pub message: String,
    /// The name of the service in the stack file.
    pub service: Option<String>,
    pub help: Option<String>,
    pub path: String,
    /// Starts at 1.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub line: usize,
    /// Starts at 1, in characters.
    #[cfg_attr(test, schemars(range(min = 1)))]
    pub column: usize,
    /// Whether the deploy is refused, or its tasks do not run, because of it.
    pub breaks: bool,
    /// Whether the table or the plan already reports the problem. If so, text output omits it.
    #[serde(skip)]
    pub is_repeated: bool,
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "Serde passes a reference")]
fn severity<S: Serializer>(severity: &Severity, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(severity.word())
}

/// A comparison with its review. [`Comparison`] is public, so it cannot gain fields.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Reviewed<'a> {
    pub comparison: Comparison<'a>,
    pub review: &'a Review,
}

impl<'a> Deref for Reviewed<'a> {
    type Target = Comparison<'a>;

    fn deref(&self) -> &Self::Target {
        &self.comparison
    }
}

impl Reviewed<'_> {
    /// Whether the deploy certainly finishes, and all of its tasks then run.
    pub(crate) fn succeeds(&self) -> bool {
        !self.fails() && self.diff.may_stop().next().is_none()
    }

    /// Whether the deploy certainly stops, or leaves tasks that do not run.
    pub(super) fn fails(&self) -> bool {
        !self.diff.succeeds()
            || !self.plan.is_none_or(Plan::succeeds)
            || self.review.shown().any(|it| it.breaks)
    }
}

impl Review {
    /// Returns the findings that no other part of the report covers.
    pub(crate) fn shown(&self) -> impl Iterator<Item = &Introduced> {
        self.findings.iter().filter(|it| !it.is_repeated)
    }

    /// Returns the end of the verdict, such as `; the change adds 1 error`.
    pub(super) fn clause(&self) -> String {
        match counted(self.shown().map(|it| it.severity)) {
            none if none.is_empty() => none,
            some => format!("; the change adds {}", some.replace(", ", " and ")),
        }
    }

    /// Returns a note such as `depends on TAG`, if variables decide whether a service changes.
    pub(super) fn dependency(&self, service: &str) -> Option<String> {
        let names: Vec<_> = self.unknown.get(service)?.iter().collect();
        Some(format!("depends on {}", few(&names)))
    }
}

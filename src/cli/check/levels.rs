//! The severities from which `check` fails, compares, shows and fixes findings.

use crate::cli::args::Global;
use crate::cli::check::arguments::{Arguments, Section};
use crate::rules::framework::diagnostic::Severity;

/// The lowest severity for each use of a finding.
#[derive(Clone, Copy)]
pub(super) struct Levels {
    /// Makes the command fail.
    pub fail_on: Severity,
    /// Counts as an effect of a change on a stack that it does not touch.
    pub compared: Severity,
    /// Is shown in full.
    pub shown: Severity,
    /// Has at least a line in the report, and so can be fixed.
    pub listed: Severity,
}

impl Levels {
    /// Joins the options with the `fail-on` of the settings, which they override.
    pub(super) fn new(args: &Arguments, global: &Global, configured: Option<Severity>) -> Self {
        let fail_on = args.fail_on.map(Severity::from).or(configured).unwrap_or(Severity::Error);
        let compared = fail_on.min(Severity::Warning);
        let shown = if args.shows(Section::All, global) { Severity::Hint } else { compared };
        let listed = if args.shows(Section::Info, global) { Severity::Hint } else { shown };

        Self { fail_on, compared, shown, listed }
    }
}

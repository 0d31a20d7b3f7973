//! The severities from which `check` fails, compares, shows and fixes findings.

use swarm_plan_lint::rules::framework::diagnostic::Severity;

use crate::cli::args::GlobalArgs;
use crate::cli::check::arguments::{Arguments, CheckSection};

/// The lowest severity for each use of a finding.
#[derive(Clone, Copy)]
pub(super) struct SeverityThresholds {
    /// Makes the command fail.
    pub fail_on: Severity,
    /// Counts as an effect of a change on a stack that it does not touch.
    pub compared: Severity,
    /// Is shown in full.
    pub shown: Severity,
    /// Is fixed by `--fix`.
    pub fixed: Severity,
}

impl SeverityThresholds {
    /// Joins the options with the `fail-on` of the settings, which they override.
    pub(super) fn new(args: &Arguments, global: &GlobalArgs, configured: Option<Severity>) -> Self {
        let fail_on = args.fail_on.map(Severity::from).or(configured).unwrap_or(Severity::Error);
        let compared = fail_on.min(Severity::Warning);
        let shown = if args.shows(CheckSection::All, global) { Severity::Hint } else { compared };
        let fixed = if args.asks_for(CheckSection::Info) { Severity::Hint } else { compared };

        Self { fail_on, compared, shown, fixed }
    }
}

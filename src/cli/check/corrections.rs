//! Decides which corrections a report suggests to the owner of a repository.

use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::models::words::is_spelling;
use crate::output::Corrections;
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::{self, id};

/// Returns the corrections that could change the listed findings, or the stacks themselves.
pub(super) fn suggest(checked: &[CheckedStack], args: &Arguments) -> Corrections {
    // A hook would repeat the guesses at every commit.
    let shows_guesses = !args.changed && args.new.is_none() && args.stack.name.is_none();

    let mut corrections = Corrections::default();
    for stack in checked {
        let open = stack.open_questions;
        if shows_guesses && open.is_guessed {
            corrections.guessed.push(stack.report.label.clone());
        }
        for finding in stack.diagnostics.iter().filter(|it| is_repairable_refusal(it)) {
            if [id::MISSING_FILE, id::ENV_FILE_MISSING].contains(&finding.rule) {
                corrections.suggests_ignoring |= open.may_have_ignored_files;
            } else {
                corrections.suggests_rendering |= open.may_be_rendered;
            }
        }
    }
    corrections
}

/// Whether Docker refuses the file as it is, for another reason than a typo.
fn is_repairable_refusal(finding: &Diagnostic) -> bool {
    finding.severity >= Severity::Warning
        && rules::is_refusal(finding.rule, Severity::Error)
        && !finding.fix.as_ref().is_some_and(|it| is_spelling(&it.title))
}

//! Decides which corrections a report suggests to the owner of a repository.

use crate::cli::check::arguments::Arguments;
use crate::cli::check::checked_stack::CheckedStack;
use crate::deploy::StackDeploy;
use crate::output::Corrections;
use crate::repository::disk::Disk;
use crate::repository::project::{Evidence, is_repository};
use crate::rules::framework::diagnostic::{Diagnostic, Severity};
use crate::rules::words::is_spelling;
use crate::rules::{self, id};

/// What is open about the deploy of one stack.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct OpenQuestions {
    is_guessed: bool,
    /// Whether a step that was not read might change its files.
    may_be_rendered: bool,
    /// Whether the files that Git ignores count as unknown.
    may_have_ignored_files: bool,
}

impl OpenQuestions {
    /// Returns the questions about one of `count` stacks.
    pub(super) fn about(deploy: &StackDeploy, count: usize) -> Self {
        // A single file outside a repository has no deploy that settings could describe.
        let is_lone_file =
            count == 1 && deploy.files.len() == 1 && !is_repository(&deploy.root, &Disk);
        if is_lone_file || deploy.strict || deploy.has_known_inputs || deploy.from.is_none() {
            return Self::default();
        }

        let has_command = deploy.evidence == Evidence::Deployed && !deploy.routes.is_empty();
        Self {
            is_guessed: deploy.is_guessed(),
            may_be_rendered: !has_command && deploy.rendering.rewritten_by.is_none(),
            may_have_ignored_files: deploy.unknown.files.repository.is_some(),
        }
    }
}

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

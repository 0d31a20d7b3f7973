//! Converts a finding of `check` to the layout that all commands share.

use swarm_plan_core::source::Span;
use swarm_plan_lint::analysis::verdict::{FailureReason, ProblemAssessment, ProblemEffect};
use swarm_plan_lint::rules::RuleTopic;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use swarm_plan_lint::rules::framework::finding::{Finding, Note, NoteRole};
use swarm_plan_lint::rules::framework::rule::FailureScope;

use crate::output::check::{CheckReport, ListedFinding};
use crate::output::finding::{FindingBlock, IgnoreHint};
use crate::review::finding_names::OwnNames;
use crate::review::location::FindingLocation;
use crate::review::outline::Outlines;

const DOUBTED_REJECTION: &str = "Docker would reject the stack as it is written.";

/// Says when and where a changed config is rejected, in place of three notes.
const REJECTED_IN_CI: &str =
    "If the previous version is deployed, Docker will reject this one, and so will CI.";

impl ListedFinding<'_> {
    /// Converts the finding to a printable block, and decides by the role of each note whether and where it appears.
    ///
    /// Without `-v`, a report prints each of a block's `notes` only under the first finding of the rule that has it.
    /// The `pinned_notes` are not dropped in that way.
    pub(super) fn block(self, report: &CheckReport) -> FindingBlock {
        let finding = self.masked();
        let mut block = self.mention_at(finding.span);
        block.help = vec![finding.typed_help().clone()];

        // A *doubted rejection* is a problem for which Docker would reject the deploy, but that is no error, because it
        // rests on an assumption, such as that the previous version is deployed.
        let is_doubted_rejection = self.is_doubted_rejection();
        // For a changed config or secret, `REJECTED_IN_CI` replaces the notes on the rejection, its condition, and CI.
        let combines_notes = is_doubted_rejection && is_changed_config_that_fails_ci(finding);
        if is_doubted_rejection && !combines_notes {
            block.notes.push(DOUBTED_REJECTION.to_owned());
        }

        for Note { text, role } in finding.notes() {
            match role {
                NoteRole::IgnoreComment => {
                    // Suggest ignoring the finding only if it fails this command or CI, or with `-v`.
                    if self.needs_ignore_comment(report) {
                        let location = block.locations[0].clone();
                        block
                            .ignore_comments
                            .push(IgnoreHint { location, name: finding.name_in_comment() });
                    }
                }
                // These can say what Docker will do, which would overstate a doubted rejection.
                NoteRole::Background | NoteRole::Detail if is_doubted_rejection => {}
                // Only `-v` shows Docker's own error, and facts that nobody acts on.
                NoteRole::DockerError | NoteRole::Detail if !report.options.shows_all => {}
                NoteRole::Background | NoteRole::Detail => block.notes.push(text.into_owned()),
                NoteRole::Inventory => block.inventory = finding.inventory_note().cloned(),
                NoteRole::RejectedIfDeployed if combines_notes => {
                    block.pinned_notes.push(REJECTED_IN_CI.to_owned());
                }
                NoteRole::Essential
                | NoteRole::RejectedIfDeployed
                | NoteRole::Caveat
                | NoteRole::DockerError => {
                    block.pinned_notes.push(text.into_owned());
                }
            }
        }
        // If `diff` counts this finding as an error, warn that CI will fail.
        block
            .pinned_notes
            .extend(note_about_diff(finding).filter(|_| !combines_notes).map(str::to_owned));
        block
    }

    /// Returns what `also:` needs to name the finding, or its repetition at another `span`.
    pub(super) fn mention_at(self, span: Span) -> FindingBlock {
        let stack = self.stack.masked();
        let finding = self.masked();
        let facts = self.unmasked();
        FindingBlock {
            rule: Some(finding.rule),
            locations: vec![FindingLocation::of(stack.sources, span)],
            names: OwnNames::of(finding.service.as_deref(), facts, span, &stack),
            services: Vec::from_iter(finding.service.clone()),
            names_services: facts.names_service,
            ..FindingBlock::new(finding.severity, &finding.message)
        }
    }

    /// Returns the keys that lead to a `span` of the finding. This reads the whole file.
    pub(in crate::output) fn keys_at(self, span: Span) -> Vec<String> {
        Outlines::of(&self.stack.masked()).keys(span)
    }

    /// Whether Docker will reject the stack because of it.
    pub(in crate::output) fn is_rejection(self) -> bool {
        ProblemAssessment::of_listed(self.unmasked()).effect() == ProblemEffect::Rejects
    }

    /// Whether Docker rejects the files as they are, but the deploy might pass it something else.
    pub(in crate::output) fn is_doubted_rejection(self) -> bool {
        let facts = self.unmasked();
        self.severity < Severity::Error
            && facts.notes().any(|it| it.role == NoteRole::DockerError)
            && !facts.assumptions.is_empty()
    }

    /// Whether the finding fails this command, or will fail a CI job.
    fn needs_ignore_comment(self, report: &CheckReport) -> bool {
        let fail_on = match report.verdict.reason() {
            Some(FailureReason::Threshold(level)) => *level,
            _ => Severity::Error,
        };
        self.severity >= fail_on
            || self.unmasked().stage.is_error_in_diff
            || report.options.shows_all
    }

    /// Whether the finding points at the top-level `services:` only because its service was removed.
    pub(super) fn is_line_deleted(self) -> bool {
        let sources = self.stack.unmasked().sources;
        self.unmasked().removed_service().is_some()
            && FindingLocation::of(sources, self.unmasked().span).column == 1
    }
}

/// Whether a finding is about a changed config that Docker rejects if the previous version is deployed, as CI assumes.
fn is_changed_config_that_fails_ci(finding: &Finding) -> bool {
    finding.stage.is_error_in_diff
        && RuleTopic::of(finding.rule) == RuleTopic::ChangedContent
        && finding.notes().any(|it| it.role == NoteRole::RejectedIfDeployed)
}

/// Warns that a commit which passes the hook will not pass the later checks.
fn note_about_diff(finding: &Finding) -> Option<&'static str> {
    finding.stage.is_error_in_diff.then_some(match finding.stage.stops {
        FailureScope::Nothing => {
            "`swarm-plan diff` will report this as an error, and CI will fail."
        }
        FailureScope::Deploy | FailureScope::Tasks => {
            "`swarm-plan diff` and CI will report this as an error and fail."
        }
    })
}

//! Converts a finding of `check` to the layout that all commands share.

use crate::output::finding::{FindingBlock, FindingLocation, HelpLine, IgnoreHint};
use crate::output::mark::RankedFinding;
use crate::rules::framework::acceptance;
use crate::rules::framework::finding::{Finding, NoteRole};
use crate::rules::framework::rule::Stops;

impl RankedFinding<'_> {
    /// Returns the finding with all of its notes.
    pub(super) fn full_block(&self) -> FindingBlock {
        let finding = self.finding;
        let mut block = FindingBlock {
            rule: Some(finding.rule),
            locations: vec![self.location()],
            services: Vec::from_iter(finding.service.clone()),
            help: finding.help_lines().map(HelpLine::new).collect(),
            ..FindingBlock::new(finding.severity, &finding.message)
        };
        let Some(mark) = self.mark else {
            return FindingBlock { notes: finding.notes.clone(), ..block };
        };

        for (index, note) in finding.notes.iter().enumerate() {
            // The name in the mark is not masked, so use it only if masking has left its note unchanged.
            if let Some(name) =
                mark.facts.intentional_name().filter(|it| acceptance::advice(it) == *note)
            {
                block.ignore_comments.push(IgnoreHint { location: self.location(), name });
                continue;
            }
            match mark.facts.note_role(index) {
                NoteRole::Background => block.notes.push(note.clone()),
                NoteRole::Essential => block.pinned_notes.push(note.clone()),
                NoteRole::DockerError => {
                    block.pinned_notes.push(note.clone());
                    block.docker_notes.push(note.clone());
                }
            }
        }
        block.pinned_notes.extend(note_about_diff(&mark.facts).map(str::to_owned));
        block.named_services.clone_from(&mark.facts.named_services);
        block.stacks.clone_from(&mark.listing.labels);
        block
    }

    /// Returns the finding without its background notes.
    pub(in crate::output) fn compact_block(&self) -> FindingBlock {
        FindingBlock { notes: Vec::new(), ..self.full_block() }
    }

    /// Returns the location at which the finding starts.
    pub(super) fn location(&self) -> FindingLocation {
        FindingLocation::of(self.stack.sources, self.finding.span)
    }

    /// Whether the finding points at the top-level `services:` only because its service was removed.
    pub(super) fn is_line_deleted(&self) -> bool {
        self.mark.is_some_and(|it| it.facts.removed_service.is_some())
            && self.location().column == 1
    }
}

/// Warns that a commit which passes the hook will not pass the later checks.
fn note_about_diff(finding: &Finding) -> Option<&'static str> {
    finding.is_error_in_diff.then_some(match finding.stops {
        Stops::Nothing => "`swarm-plan diff` will report this as an error, and CI will fail.",
        Stops::Deploy | Stops::Tasks => {
            "`swarm-plan diff` and CI will report this as an error and fail."
        }
    })
}

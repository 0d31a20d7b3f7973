//! Converts a finding of `check` to the layout that all commands share.

use crate::output::Mark;
use crate::output::finding::{FindingBlock, FindingLocation, HelpLine, IgnoreHint};
use crate::output::mark::Ranked;
use crate::rules::framework::acceptance;
use crate::rules::framework::rule::Stops;

impl Ranked<'_> {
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
                mark.accepted_by.clone().filter(|it| acceptance::advice(it) == *note)
            {
                block.ignore_comments.push(IgnoreHint { location: self.location(), name });
            } else if mark.essential_notes.contains(&index) {
                block.pinned_notes.push(note.clone());
            } else {
                block.notes.push(note.clone());
            }
        }
        block.pinned_notes.extend(note_about_diff(mark).map(str::to_owned));
        block.named_services.clone_from(&mark.named_services);
        block.stacks.clone_from(&mark.stacks);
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
        self.mark.is_some_and(|it| it.is_of_removal) && self.location().column == 1
    }
}

/// Warns that a commit which passes the hook will not pass the later checks.
fn note_about_diff(mark: &Mark) -> Option<&'static str> {
    mark.is_error_in_diff.then_some(match mark.stops {
        Stops::Nothing => "`swarm-plan diff` will report this as an error, and CI will fail.",
        Stops::Deploy | Stops::Tasks => {
            "`swarm-plan diff` and CI will report this as an error and fail."
        }
    })
}

//! Lays out a [`ReportedFinding`] for `diff` and `plan`.

use std::borrow::Cow;

use swarm_plan_lint::rules::framework::finding::NoteRole;

use crate::output::finding::{FindingBlock, IgnoreHint};
use crate::review::location::FindingLocation;
use crate::review::reported_finding::ReportedFinding;

impl ReportedFinding {
    /// Converts the finding to the block that `diff` and `plan` print. It has no source excerpt, and its only notes are
    /// the further effects of the problem, Docker's error, and the essential notes.
    pub(crate) fn block(&self) -> FindingBlock {
        let location =
            FindingLocation { path: self.path.clone(), line: self.line, column: self.column };
        // `accepted_by` goes between the brackets of an ignore comment that marks the change as intentional.
        let ignore_comment =
            self.accepted_by.clone().map(|name| IgnoreHint { location: location.clone(), name });
        let effects = self.stage.effects.iter().map(|it| format!("Also, {it}."));
        let errors = self.notes().filter(|it| it.role == NoteRole::DockerError);
        let error = errors.last().map(|it| it.text.into_owned());

        FindingBlock {
            rule: Some(self.rule),
            locations: vec![location],
            names: self.names.clone(),
            services: self.services.clone(),
            names_services: self.names_service,
            conflict: self.conflict_key(),
            notes: effects
                .chain(error.clone())
                .chain(self.essential_notes().map(Cow::into_owned))
                .collect(),
            // The error is in `notes` too. Listing it here lets a report drop it without `-v`.
            docker_notes: Vec::from_iter(error),
            inventory: self.inventory_note().cloned(),
            help: vec![self.typed_help().clone()],
            ignore_comments: Vec::from_iter(ignore_comment),
            ..FindingBlock::new(self.severity, &self.message)
        }
    }
}

/// Puts the `service` in front of a `message`, as in "in web, unknown key `imgae`".
pub(in crate::output) fn with_service(message: &str, service: Option<&str>) -> String {
    service.map_or_else(|| message.to_owned(), |it| format!("in {it}, {message}"))
}

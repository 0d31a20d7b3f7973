//! Follows the diagnostics of a document through a burst of edits, during which no new ones are shown.

use std::ops::Range;

use gen_lsp_types::{Diagnostic, DiagnosticSeverity};

use crate::lsp::files::OpenDocument;

/// The edits to a document between two pauses.
#[derive(Clone, Debug)]
pub(super) struct EditBurst {
    /// What the editor showed before the first edit.
    earlier: Vec<EarlierDiagnostic>,
    /// The byte offset of the cursor, if the last edit suggests one. Editors don't report it.
    pub cursor: Option<usize>,
    /// Whether the user has paused since the last edit.
    pub has_ended: bool,
}

#[derive(Clone, Debug)]
struct EarlierDiagnostic {
    diagnostic: Diagnostic,
    /// Its bytes in the current text, or `None` once they have been edited.
    bytes: Option<Range<usize>>,
}

impl EditBurst {
    /// Starts a burst in a `document` that has not been changed yet, and for which the editor has `shown` diagnostics.
    pub(super) fn start(document: &OpenDocument, shown: Vec<Diagnostic>) -> Self {
        let earlier = shown.into_iter().map(|diagnostic| EarlierDiagnostic {
            bytes: Some(document.lines.bytes(&document.text, diagnostic.range)),
            diagnostic,
        });
        Self { earlier: earlier.collect(), cursor: None, has_ended: false }
    }

    /// Moves the cursor and the earlier diagnostics along with an edit.
    pub(super) fn follow(&mut self, old: &str, new: &str) {
        let edit = Replacement::between(old, new);
        self.cursor = edit.cursor();
        for earlier in &mut self.earlier {
            earlier.bytes = earlier.bytes.take().and_then(|it| edit.moved(it));
        }
    }

    /// Forgets the edited diagnostics that are no longer `shown`, so that more typing cannot bring them back.
    pub(super) fn forget_fixed(&mut self, shown: &[Diagnostic]) {
        self.earlier.retain(|earlier| {
            earlier.bytes.is_some()
                || shown.iter().any(|it| it.message == earlier.diagnostic.message)
        });
    }

    /// Returns the earlier diagnostics whose text has not been edited, at their current positions.
    pub(super) fn unedited(&self, document: &OpenDocument) -> Vec<Diagnostic> {
        let moved = |earlier: &EarlierDiagnostic| {
            let range = document.lines.range(&document.text, earlier.bytes.clone()?);
            Some(Diagnostic { range, ..earlier.diagnostic.clone() })
        };
        self.earlier.iter().filter_map(moved).collect()
    }

    /// Returns the diagnostics to show while the user types: those from before the first edit that are not fixed yet.
    /// `found` are those of the current text, of which the new ones are held back until a pause.
    pub(super) fn unfixed(
        &self,
        document: &OpenDocument,
        found: Vec<Diagnostic>,
    ) -> Vec<Diagnostic> {
        let mut unedited = self.unedited(document);
        let is_earlier = |now: &Diagnostic| {
            // A diagnostic whose text was edited has lost its position (`bytes`), so only its message identifies it.
            let mut edited = self.earlier.iter().filter(|it| it.bytes.is_none());
            unedited.iter().any(|it| is_same_finding(it, now))
                || edited.any(|it| it.diagnostic.message == now.message)
        };
        let (mut shown, held_back): (Vec<_>, Vec<_>) = found.into_iter().partition(is_earlier);

        // A new error can keep rules from running, so a finding that is missing may not be fixed.
        if held_back.iter().any(|it| it.severity == Some(DiagnosticSeverity::Error)) {
            unedited.retain(|earlier| !shown.iter().any(|it| is_same_finding(earlier, it)));
            shown.extend(unedited);
        }
        shown
    }
}

/// Whether two diagnostics of the same text report the same problem, even if their wording differs.
pub(super) fn is_same_finding(one: &Diagnostic, other: &Diagnostic) -> bool {
    one.code == other.code && one.severity == other.severity && one.range.start == other.range.start
}

/// The smallest replacement that turns one text into another.
struct Replacement<'a> {
    old: &'a str,
    new: &'a str,
    start: usize,
    removed: &'a str,
    added: &'a str,
}

impl<'a> Replacement<'a> {
    fn between(old: &'a str, new: &'a str) -> Self {
        let start = common_length(old.chars(), new.chars());
        let after = common_length(old[start..].chars().rev(), new[start..].chars().rev());
        let [removed, added] = [old, new].map(|it| &it[start..it.len() - after]);
        Self { old, new, start, removed, added }
    }

    /// Returns the offset at which the typed text ends, or `None` if lines were removed.
    fn cursor(&self) -> Option<usize> {
        let Self { old, new, start, removed, added } = *self;
        if removed.contains('\n') {
            return None;
        }
        if !removed.is_empty() || !added.contains('\n') {
            return Some(start + added.trim_end_matches(['\r', '\n']).len());
        }

        // New lines start like the line below them, so it is ambiguous where they were inserted. People add lines at
        // the end of a line.
        let latest = start + added.len();
        let earliest = new.len() - common_length(old.chars().rev(), new.chars().rev());
        let line_end = new.get(earliest..latest).and_then(|it| it.find(['\r', '\n']));
        Some(line_end.map_or(latest, |it| earliest + it))
    }

    /// Maps bytes of the old text to the new one. Returns `None` if they were edited, or their last word has grown.
    fn moved(&self, bytes: Range<usize>) -> Option<Range<usize>> {
        let end = self.start + self.removed.len();
        // A syntax error can point at the gap where something is missing.
        let is_gap = self.old.get(bytes.clone())?.trim().is_empty();
        if is_gap && (self.start..=end).contains(&bytes.start) {
            return None;
        }

        if end <= bytes.start {
            let shifted = |offset: usize| offset - self.removed.len() + self.added.len();
            return Some(shifted(bytes.start)..shifted(bytes.end));
        }
        let extends_word = self.start == bytes.end && self.added.starts_with(char::is_alphanumeric);
        (self.start >= bytes.end && !extends_word).then_some(bytes)
    }
}

/// Returns the size in bytes of the characters with which both start.
fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

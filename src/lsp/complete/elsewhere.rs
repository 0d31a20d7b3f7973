//! Builds the edits that a completion makes away from the cursor, such as the declaration of a network.

use std::ops::Range;

use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_core::yaml::{self, Document};
use swarm_plan_lint::rules::framework::diagnostic::Edit;
use swarm_plan_lint::rules::framework::edit::{Patch, YamlCursor};

use crate::lsp::complete::CompletionInputs;
use crate::lsp::cursor::ExpectedElement;

/// The current file with a stand-in for the word at the cursor, so that it parses as it will after a completion.
pub(super) struct CompletedFile {
    text: String,
    document: Document,
    /// The bytes of the word in the real file.
    word: Range<usize>,
    /// The offset in `text` after the stand-in for that word.
    completed_word_end: usize,
}

impl CompletedFile {
    /// Parses the current file as it will be after a completion, with a stand-in for the word at the cursor. Returns
    /// `None` if the file has a syntax error with every stand-in.
    pub(super) fn of(context: &CompletionInputs) -> Option<Self> {
        let place = context.place;
        // `x` stands for the completed word. The variants add what may still be missing, such as a closing quote or
        // bracket, and the first one that parses is used.
        let stand_ins: &[&str] = match place.slot {
            _ if place.quoted => &["x", "x\"", "x'", "x\"]", "x']"],
            _ if place.flow => &["x", "x]", "x}"],
            ExpectedElement::Key => &["x:", "x"],
            // The completion may bring the dash of its item, or the space after it.
            _ => &[" x", "- x"],
        };

        let word = place.typed.start..place.end;
        stand_ins.iter().find_map(|stand_in| {
            let mut text = context.document.text.to_string();
            text.replace_range(word.clone(), stand_in);
            let document = yaml::parse(SourceId::default(), &text);
            let completed_word_end = word.start + stand_in.len();
            document.errors.is_empty().then(|| Self {
                text,
                document,
                word: word.clone(),
                completed_word_end,
            })
        })
    }

    /// Calls `edit` on the root of the file, and returns its edits with the offsets of the real file.
    pub(super) fn edits(
        &self,
        edit: impl FnOnce(&YamlCursor) -> Option<Patch>,
    ) -> Option<Vec<Edit>> {
        let patch = edit(&YamlCursor::top(SourceId::default(), &self.text, &self.document.root))?;
        patch.edits.into_iter().map(|it| self.in_real_file(it)).collect()
    }

    /// Converts an edit of this copy of the file, in which a stand-in replaces the word at the cursor, to an edit of
    /// the real file. Returns `None` if it touches that word and cannot be moved.
    fn in_real_file(&self, edit: Edit) -> Option<Edit> {
        if edit.span.end() < self.word.start {
            return Some(edit);
        }
        // LSP does not allow additional edits to touch the main edit.
        let edit = if edit.span.start() > self.completed_word_end {
            edit
        } else {
            self.moved_away(&edit)?
        };

        // Offsets after the word shift, because the stand-in has another length.
        let real = |offset: usize| {
            offset.checked_sub(self.completed_word_end).map_or(offset, |it| self.word.end + it)
        };
        let span = Span::new(edit.span.source, real(edit.span.start()), real(edit.span.end()));
        Some(Edit { span, ..edit })
    }

    /// Returns an edit that adds the same lines without touching the completed word, for one that starts right after it.
    ///
    /// That happens if the user completes `- back` in a list of networks on the last line, and the declaration of `back` is appended.
    ///
    /// - If a line break follows the word, the lines go after that.
    /// - If the file ends with the word, a new section such as `networks:` goes above `services:`.
    /// - Indented lines belong to the section above them, so they have no other place, and the result is `None`.
    fn moved_away(&self, edit: &Edit) -> Option<Edit> {
        let word_end = self.completed_word_end;
        if edit.span.range() != (word_end..word_end) {
            return None;
        }
        let line_break = ["\r\n", "\n"].into_iter().find(|it| edit.replacement.starts_with(it))?;
        let lines = edit.replacement.trim_matches(['\r', '\n']);

        let is_indented = lines.starts_with(' ');
        let offset = if self.text[word_end..].starts_with(line_break) {
            word_end + line_break.len()
        } else if is_indented {
            return None;
        } else {
            let sections = &self.document.root.as_map()?.entries;
            sections.iter().find(|it| it.key.text == "services")?.key.span.start()
        };
        let span = Span::new(edit.span.source, offset, offset);
        Some(Edit { span, replacement: format!("{lines}{line_break}") })
    }
}

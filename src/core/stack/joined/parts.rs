//! Joins files into one text, and moves the locations of its document back into those files.

use std::ops::Range;

use crate::source::{SourceId, SourceMapping, Sources, Span, ValueLocation};
use crate::stack::joined::tree::share_of_file;
use crate::yaml::{self, Document, Node, Value};

/// The text of several files, one after the other.
pub(super) struct Concatenation {
    pub(super) text: String,
    /// Each file with its bytes in `text`.
    parts: Vec<(SourceId, Range<usize>)>,
}

impl Concatenation {
    /// Joins the `files`. One that lacks its final line break gets it if it `is_separated` from the next.
    pub(super) fn of(
        sources: &Sources,
        files: &[SourceId],
        is_separated: &dyn Fn(SourceId) -> bool,
    ) -> Self {
        let mut text = String::new();
        let mut parts = Vec::new();
        for &file in files {
            let start = text.len();
            text.push_str(&sources.get(file).text);
            parts.push((file, start..text.len()));
            if is_separated(file) && !text.ends_with('\n') {
                text.push('\n');
            }
        }
        Self { text, parts }
    }

    /// Replaces the `---` and `...` before and after the content of each file with spaces, which keeps all offsets.
    pub(super) fn blank_outer_markers(&mut self) {
        for (_, bytes) in &self.parts {
            let mut lines = Vec::new();
            let mut start = bytes.start;
            for line in self.text[bytes.clone()].split_inclusive('\n') {
                lines.push((start, line.split('#').next().unwrap_or_default().trim_end()));
                start += line.len();
            }

            let is_outside = |(_, code): &&(usize, &str)| matches!(*code, "" | "---" | "...");
            let outer = lines
                .iter()
                .take_while(is_outside)
                .chain(lines.iter().rev().take_while(is_outside));
            let markers: Vec<_> = outer.map(|(at, code)| *at..at + code.len()).collect();
            for marker in markers {
                let spaces = " ".repeat(marker.len());
                self.text.replace_range(marker, &spaces);
            }
        }
    }

    /// Returns the files whose last line is continued by the next file.
    pub(super) fn unterminated_files(&self) -> Vec<SourceId> {
        let runs_on = |bytes: &Range<usize>| {
            let (before, after) = self.text.split_at(bytes.end);
            !bytes.is_empty()
                && !before.ends_with('\n')
                && after.starts_with(|next| next != '\n' && next != '\r')
        };
        self.parts.iter().filter(|(_, bytes)| runs_on(bytes)).map(|(file, _)| *file).collect()
    }

    /// Divides the document of the `whole` text into one for each file.
    pub(super) fn divide(&self, mut whole: Document) -> Vec<(SourceId, Document)> {
        self.relocate_document(&mut whole);

        let mut documents = Vec::new();
        for (file, bytes) in &self.parts {
            let is_own = |span: &Span| span.source == *file;
            let duplicates: Vec<_> =
                whole.duplicates.extract_if(.., |it| is_own(&it.again)).collect();
            let document = Document {
                root: share_of_file(&whole.root, *file),
                errors: whole.errors.extract_if(.., |it| is_own(&it.span)).collect(),
                more_errors: whole.more_errors.filter(|(first, _)| is_own(first)),
                guessed: whole.guessed.iter().filter_map(|it| overlap(*it, *file, bytes)).collect(),
                // Docker lists all repeated keys in one message.
                duplicates_answer: whole.duplicates_answer.take_if(|_| !duplicates.is_empty()),
                duplicates,
                comments: whole.comments.extract_if(.., |it| is_own(&it.span)).collect(),
                anchors: whole.anchors.extract_if(.., |it| is_own(&it.span)).collect(),
                second_document: whole.second_document.filter(is_own),
            };
            documents.push((*file, document));
        }
        documents
    }

    /// Converts the spans in a `document` from offsets in the joined text to offsets in the individual files.
    ///
    /// `Document::guessed`, the lines that could not be parsed as written, is left to the caller, because one such span
    /// can cover several files.
    fn relocate_document(&self, document: &mut Document) {
        self.relocate_node(&mut document.root);
        for error in &mut document.errors {
            self.relocate_error(error);
        }

        let anchors = document.anchors.iter_mut();
        let spans = anchors
            .flat_map(|it| std::iter::once(&mut it.span).chain(&mut it.uses))
            .chain(document.comments.iter_mut().map(|it| &mut it.span))
            .chain(document.duplicates.iter_mut().flat_map(|it| [&mut it.first, &mut it.again]))
            .chain(document.more_errors.as_mut().map(|(first, _)| first))
            .chain(&mut document.second_document);
        for span in spans {
            *span = self.in_file(*span);
        }
    }

    fn relocate_error(&self, error: &mut yaml::Error) {
        error.span = self.in_file(error.span);
        if let Some((span, _)) = &mut error.related {
            *span = self.in_file(*span);
        }

        // A fix edits only the file that has the error.
        let mut stays_in_file = true;
        for (span, _) in error.repair.iter_mut().flat_map(|it| &mut it.edits) {
            let length = span.range().len();
            *span = self.in_file(*span);
            stays_in_file &= span.source == error.span.source && span.range().len() == length;
        }
        error.repair.take_if(|_| !stays_in_file);
    }

    fn relocate_node(&self, node: &mut Node) {
        node.place = self.place_in_file(node.place);
        match &mut node.value {
            Value::List(items) => items.iter_mut().for_each(|it| self.relocate_node(it)),
            Value::Map(map) => {
                for entry in &mut map.entries {
                    entry.key.span = self.in_file(entry.key.span);
                    entry.key.via = entry.key.via.map(|it| self.in_file(it));
                    self.relocate_node(&mut entry.node);
                }
            }
            _ => {}
        }
    }

    fn place_in_file(&self, place: ValueLocation) -> ValueLocation {
        let span = self.in_file(place.span);
        let is_whole = span.range().len() == place.span.range().len();
        let written = match place.written {
            SourceMapping::Verbatim(at) if is_whole => SourceMapping::verbatim(
                span.start() + (at as usize).saturating_sub(place.span.start()),
            ),
            // The value continues in the next file.
            SourceMapping::Verbatim(_) => SourceMapping::Encoded,
            other => other,
        };
        ValueLocation { span, via: place.via.map(|it| self.in_file(it)), written }
    }

    /// Returns a span of the text as one of the file in which it starts. It ends with that file at the latest.
    fn in_file(&self, span: Span) -> Span {
        let mut parts = self.parts.iter();
        let part = parts.rfind(|(_, bytes)| !bytes.is_empty() && bytes.start <= span.start());
        let Some((file, bytes)) = part.or(self.parts.first()) else { return span };
        let offset = |at: usize| at.clamp(bytes.start, bytes.end) - bytes.start;
        Span::new(*file, offset(span.start()), offset(span.end()))
    }
}

/// Returns the part of a span of the joined text that is in the `file` with these `bytes`.
fn overlap(span: Span, file: SourceId, bytes: &Range<usize>) -> Option<Span> {
    let start = span.start().max(bytes.start);
    let end = span.end().min(bytes.end);
    (start < end).then(|| Span::new(file, start - bytes.start, end - bytes.start))
}

//! Helpers shared by the XML formats.

use std::borrow::Cow;
use std::io;

use indexmap::IndexMap;
use quick_xml::Writer;
use quick_xml::events::{BytesDecl, Event};

use crate::output::{CheckReport, StackDiagnostics, escape_control_chars};
use crate::rules::framework::diagnostic::Diagnostic;

/// Writes `<?xml version="1.0" encoding="UTF-8"?>`.
pub(super) fn declaration<W: io::Write>(writer: &mut Writer<W>) -> io::Result<()> {
    writer.write_event(Event::Decl(BytesDecl::new("1.0", Some("UTF-8"), None)))
}

/// Replaces the characters that XML does not allow, not even as character references.
pub(super) fn fit(text: &str) -> Cow<'_, str> {
    let text = escape_control_chars(text);
    let forbidden = ['\u{fffe}', '\u{ffff}'];
    if text.contains(forbidden) { Cow::Owned(text.replace(forbidden, "\u{fffd}")) } else { text }
}

/// Findings of one file, each with the stack that it was found in.
pub(super) type FileFindings<'a> = Vec<(&'a StackDiagnostics<'a>, &'a Diagnostic)>;

/// Groups the findings by file name, in order of first occurrence.
pub(super) fn by_file<'a>(
    report: &CheckReport,
    stacks: &'a [StackDiagnostics<'a>],
) -> IndexMap<Cow<'a, str>, FileFindings<'a>> {
    let mut files: IndexMap<Cow<str>, FileFindings> = IndexMap::new();
    for stack in stacks {
        for finding in stack.diagnostics {
            files.entry(report.path(stack, finding.span)).or_default().push((stack, finding));
        }
    }
    files
}

/// Like [`fit`], for a text whose line breaks stay.
pub(super) fn fit_lines(text: &str) -> String {
    text.lines().map(fit).collect::<Vec<_>>().join("\n")
}

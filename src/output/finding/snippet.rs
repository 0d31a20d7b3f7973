//! Prints the source lines of a finding, with its spans underlined.

use std::collections::BTreeMap;
use std::io;
use std::ops::Range;
use std::path::Path;

use codespan_reporting::diagnostic::{self as codespan, LabelStyle};
use codespan_reporting::files;
use codespan_reporting::term::{Chars, Config, Renderer, Styles, StylesWriter};
use swarm_plan_core::plural::format_count;
use swarm_plan_core::source::{SourceId, Span};
use swarm_plan_lint::rules::framework::diagnostic::{ALSO_HERE, Label};
use swarm_plan_lint::rules::framework::finding::Finding;
use termcolor::{Buffer, WriteColor};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use crate::output::escape_control_chars;
use crate::output::excerpt::{self, ExcerptLine};
use crate::output::finding::terminal::{FindingFrame, MIN_MARGIN, border_color, severity_color};
use crate::review::location::FindingLocation;
use crate::review::stack_diagnostics::StackDiagnostics;
use crate::review::text::{prose_width, wrapped};

/// The maximum number of related spans that are underlined.
const MAX_RELATED: usize = 3;

/// The maximum width of a source line, even on a wider terminal.
const MAX_SOURCE_WIDTH: usize = 160;

/// The locations and source lines in the full form of a finding.
pub(in crate::output) struct Snippet<'a> {
    pub(super) frame: FindingFrame,
    /// The directory that paths are relative to.
    folder: &'a Path,
    stack: &'a StackDiagnostics<'a>,
    finding: &'a Finding,
    /// The span of the finding, followed by those of the `labels`.
    spans: Vec<Span>,
    labels: Vec<&'a Label>,
    /// The line that counts the locations whose source is not shown.
    omitted: Option<String>,
}

impl<'a> Snippet<'a> {
    /// Selects the spans to show in a terminal of `width` columns. Paths are relative to `folder`.
    pub(in crate::output) fn new(
        stack: &'a StackDiagnostics<'a>,
        finding: &'a Finding,
        folder: &'a Path,
        width: usize,
    ) -> Self {
        // Repetitions of the same problem are listed under `also:` instead of being underlined.
        let mut related = finding.related.iter().filter(|it| it.text() != ALSO_HERE);
        let labels: Vec<&Label> = related.by_ref().take(MAX_RELATED).collect();
        let rest = related.count();
        let omitted = (rest > 0).then(|| format!("and {}", format_count(rest, "more location")));

        let spans: Vec<Span> =
            std::iter::once(finding.span).chain(labels.iter().map(|it| it.span)).collect();
        // The margin has room for the highest line number.
        let numbers = spans.iter().map(|it| stack.sources.get(it.source).line_of(it.start()) + 1);
        let margin = numbers.max().unwrap_or_default().to_string().len().max(MIN_MARGIN);

        let frame = FindingFrame { margin, width };
        Self { frame, folder, stack, finding, spans, labels, omitted }
    }

    /// Writes the location and the source lines for each file.
    pub(super) fn write(&self, out: &mut dyn WriteColor) -> io::Result<()> {
        for (file, lines) in self.excerpts() {
            let (span, rule) = if file == self.finding.span.source {
                (self.finding.span, Some(self.finding.rule))
            } else {
                // Another file is introduced by the location of its first span.
                let (span_index, _) = lines[0].places[0];
                (self.spans[span_index], None)
            };
            let location = FindingLocation::of(self.stack.sources, span);
            self.frame.file_header(&location, rule, self.folder, out)?;
            lines.iter().try_for_each(|it| self.line(it, out))?;
        }
        self.omitted.iter().try_for_each(|it| self.frame.bullet("", it, out))
    }

    /// Returns the source lines to print for the spans, by file and with secrets masked. The file of the finding
    /// itself, which has the first span, comes first.
    fn excerpts(&self) -> Vec<(SourceId, Vec<ExcerptLine>)> {
        const MIN_SOURCE_WIDTH: usize = 20;

        let Self { stack, spans, .. } = self;
        let mut by_file: BTreeMap<(bool, SourceId), Vec<usize>> = BTreeMap::new();
        for (at, span) in spans.iter().enumerate() {
            let is_other_file = span.source != spans[0].source;
            by_file.entry((is_other_file, span.source)).or_default().push(at);
        }

        let gutter = self.frame.margin + " | ".len();
        let most =
            self.frame.width.saturating_sub(gutter).clamp(MIN_SOURCE_WIDTH, MAX_SOURCE_WIDTH);
        let files = by_file.into_iter().map(|((_, id), here)| {
            let places: Vec<_> = here.into_iter().map(|at| (at, spans[at])).collect();
            // The spans of the secrets are sorted by file. Take those of this one.
            let hidden = &stack.hidden.spans;
            let hidden = &hidden[..hidden.partition_point(|it| it.source <= id)];
            let hidden = &hidden[hidden.partition_point(|it| it.source < id)..];
            (id, excerpt::lines(stack.sources.get(id), &places, hidden, most))
        });
        files.collect()
    }

    /// Renders a source line with the underlines of `labels`.
    fn draw(
        &self,
        line: &ExcerptLine,
        labels: &[(LabelStyle, Range<usize>, &str)],
        out: &dyn WriteColor,
    ) -> io::Result<String> {
        let ExcerptLine { number, text, .. } = line;
        // This only selects a style, to which `render` gives the color of the real severity.
        let severity = codespan::Severity::Error;
        self.render(out, |renderer| {
            // The last two arguments are for labels that span several lines, of which there are none.
            renderer.render_snippet_source(
                self.frame.margin,
                *number,
                text,
                severity,
                labels,
                0,
                &[],
            )
        })
    }

    /// Writes a source line, and below it one row for each underlined span.
    fn line(&self, line: &ExcerptLine, out: &mut dyn WriteColor) -> io::Result<()> {
        let FindingFrame { margin, width } = self.frame;
        let gutter = margin + " | ".len();

        // The renderer would put all spans in one row, and color the source. Color codes inside a
        // word would keep the output filter from recognizing a secret.
        let source = self.draw(line, &[], out)?;
        writeln!(out, "{}", source.trim_end())?;

        for (index, range) in &line.places {
            // Span 0 is the finding itself. The others belong to its labels.
            let (style, label) = match index.checked_sub(1) {
                None => (LabelStyle::Primary, String::new()),
                Some(index) => {
                    (LabelStyle::Secondary, escape_control_chars(self.labels[index].text()).into())
                }
            };

            let end_column = gutter + line.text[..range.end].width();
            let fits = end_column + 1 + label.chars().count() <= width;
            let inline = if fits { label.as_str() } else { "" };
            let rows = self.draw(line, &[(style, visible(&line.text, range), inline)], out)?;
            let (_source, underline) = rows.split_once('\n').unwrap_or_default();
            write!(out, "{underline}")?;

            if !fits {
                for row in wrapped("", &label, prose_width(width) - gutter).lines() {
                    writeln!(out, "{:margin$} | {row}", "")?;
                }
            }
        }
        Ok(())
    }

    /// Returns the rows that `draw` renders, with ANSI colors if `out` can show them.
    fn render(
        &self,
        out: &dyn WriteColor,
        draw: impl FnOnce(&mut Renderer) -> Result<(), files::Error>,
    ) -> io::Result<String> {
        let styles = Styles {
            // Every severity is drawn as an error, in its own color.
            primary_label_error: severity_color(self.finding.severity),
            secondary_label: border_color(),
            line_number: border_color(),
            source_border: border_color(),
            ..Styles::no_color()
        };
        let config = Config { chars: Chars::ascii(), ..Config::default() };

        // A synchronous writer, such as an old Windows console, sets colors through calls instead of escape codes.
        let is_ansi = out.supports_color() && !out.is_synchronous();
        let mut buffer = if is_ansi { Buffer::ansi() } else { Buffer::no_color() };
        let mut writer = StylesWriter::new(&mut buffer, &styles);
        draw(&mut Renderer::new(&mut writer, &config)).map_err(io::Error::other)?;
        String::from_utf8(buffer.into_inner()).map_err(io::Error::other)
    }
}

/// Extends a byte range of `text` so that its underline is at least one column wide.
fn visible(text: &str, range: &Range<usize>) -> Range<usize> {
    let rest = &text[range.start..];
    let first = rest.find(|it: char| it.width() > Some(0)).unwrap_or(rest.len());
    range.start..range.end.max(range.start + first + 1)
}

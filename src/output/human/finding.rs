//! Prints one finding for a terminal: message, location, source excerpt, notes and help.

use std::collections::BTreeMap;
use std::io;
use std::ops::Range;
use std::path::Path;

use codespan_reporting::diagnostic::{self as codespan, LabelStyle};
use codespan_reporting::files;
use codespan_reporting::term::{Chars, Config, Renderer, Styles, StylesWriter};
use swarm_plan_core::plural;
use swarm_plan_core::source::{SourceId, Span};
use termcolor::{Buffer, Color, ColorSpec, WriteColor};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

use crate::output::excerpt::{self, Line};
use crate::output::human::{FindingGroup, repeated, words};
use crate::output::style::Style;
use crate::output::uri::encoded;
use crate::output::{CheckView, Checked, escaped, place};
use crate::rules;
use crate::rules::framework::diagnostic::{ALSO_HERE, Diagnostic, Label, Severity};

/// The minimum width of the line numbers.
const MARGIN: usize = 2;

/// The maximum number of related spans that are underlined.
const PLACES: usize = 3;

/// The maximum width of a source line, even on a wider terminal.
const LONGEST: usize = 160;

/// Writes a finding, the lines of its repetitions, and some `notes`.
pub(super) fn write(
    report: CheckView,
    group: &FindingGroup,
    notes: &[String],
    out: &mut dyn WriteColor,
) -> io::Result<()> {
    let FindingGroup { stack, diagnostic: finding, others, .. } = group;
    let mut related = finding.related.iter().filter(|it| it.text() != ALSO_HERE);
    let labels: Vec<&Label> = related.by_ref().take(PLACES).collect();
    let rest = related.count();

    let spans: Vec<Span> =
        std::iter::once(finding.span).chain(labels.iter().map(|it| it.span)).collect();
    // The margin has room for the highest line number.
    let numbers = spans.iter().map(|it| stack.sources.get(it.source).line_of(it.start()) + 1);
    let margin = numbers.max().unwrap_or_default().to_string().len().max(MARGIN);
    let layout = Layout { report, margin, severity: finding.severity, labels: &labels };

    layout.message(finding, out)?;
    for (file, lines) in layout.excerpts(stack, &spans) {
        if file == finding.span.source {
            let end = layout.location("-->", stack, finding.span, out)?;
            layout.rule(finding.rule, end, out)?;
        } else {
            // Another file is introduced by the place of its first span.
            let (span_index, _) = lines[0].places[0];
            layout.location(":::", stack, spans[span_index], out)?;
        }
        writeln!(out)?;
        lines.iter().try_for_each(|it| layout.line(it, out))?;
    }

    if let Some(lines) = repeated::also(stack, finding, others) {
        layout.remark(&lines, "", out)?;
    }
    if rest > 0 {
        layout.remark(&format!("and {}", plural::count(rest, "more place")), "", out)?;
    }
    for note in notes {
        layout.remark(note, "note: ", out)?;
    }
    finding.advice().into_iter().try_for_each(|help| layout.remark(help, "help: ", out))
}

/// The layout shared by all rows of one finding.
struct Layout<'a> {
    report: CheckView<'a>,
    /// The width of the line numbers.
    margin: usize,
    severity: Severity,
    /// The labels of the related spans. Span `n` has label `n - 1`, because span 0 is the finding
    /// itself.
    labels: &'a [&'a Label],
}

impl Layout<'_> {
    /// Writes the severity and the message.
    fn message(&self, finding: &Diagnostic, out: &mut dyn WriteColor) -> io::Result<()> {
        let severity = self.severity;
        let message =
            words::wrapped(&format!("{severity}: "), finding.message(), self.report.text_width());

        out.set_color(&color(severity))?;
        write!(out, "{severity}")?;
        Style::Strong.write_line(&message[severity.word().len()..], out)
    }

    /// Writes the place of a span after an arrow. Returns the column that follows it, counted from one.
    fn location(
        &self,
        arrow: &str,
        stack: &Checked,
        span: Span,
        out: &mut dyn WriteColor,
    ) -> io::Result<usize> {
        let margin = self.margin;
        let (line, column) = place(stack.sources, span, span.start());
        let position = format!(":{line}:{column}");
        let name = &stack.sources.get(span.source).name;
        let shown = escaped(name);
        let folder = out.supports_hyperlinks().then_some(self.report.folder);

        border_text(&format!("{:margin$}{arrow} ", ""), out)?;
        Style::Dim.write(&(link(folder, name, &shown) + &position), out)?;
        Ok(margin + 5 + shown.chars().count() + position.len())
    }

    /// Writes the id of a rule after a `column`, or in the next line if it does not fit.
    fn rule(&self, id: &str, column: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let is_wide = column.saturating_add(2 + id.len()) > self.report.width;
        let gap = if is_wide { format!("\n{:1$}", "", self.margin + 4) } else { "  ".to_owned() };

        let entry = if out.supports_hyperlinks() { rules::find(id) } else { None };
        let link = entry.map(|entry| linked(&entry.address(), id));
        Style::Dim.write(&(gap + link.as_deref().unwrap_or(id)), out)
    }

    /// Returns the source lines of the spans by file, beginning with the file of the first span.
    fn excerpts(&self, stack: &Checked, spans: &[Span]) -> Vec<(SourceId, Vec<Line>)> {
        let mut by_file: BTreeMap<(bool, SourceId), Vec<usize>> = BTreeMap::new();
        for (at, span) in spans.iter().enumerate() {
            by_file.entry((span.source != spans[0].source, span.source)).or_default().push(at);
        }

        let most = self.report.width.saturating_sub(self.margin + 3).clamp(20, LONGEST);
        let files = by_file.into_iter().map(|((_, id), here)| {
            let places: Vec<_> = here.into_iter().map(|at| (at, spans[at])).collect();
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
        line: &Line,
        labels: &[(LabelStyle, Range<usize>, &str)],
        out: &dyn WriteColor,
    ) -> io::Result<String> {
        let Line { number, text, .. } = line;
        let severity = codespan::Severity::Error;
        self.render(out, |renderer| {
            renderer.render_snippet_source(self.margin, *number, text, severity, labels, 0, &[])
        })
    }

    /// Writes a source line, and below it one row for each underlined span.
    fn line(&self, line: &Line, out: &mut dyn WriteColor) -> io::Result<()> {
        let Self { margin, report, .. } = *self;
        let gutter = margin + " | ".len();

        // The renderer would put all spans in one row, and color the source. Color codes inside a
        // word would keep the output filter from recognizing a secret.
        let source = self.draw(line, &[], out)?;
        writeln!(out, "{}", source.trim_end())?;

        for (index, range) in &line.places {
            // Span 0 is the finding itself. The others belong to its labels.
            let (style, label) = match index.checked_sub(1) {
                None => (LabelStyle::Primary, String::new()),
                Some(index) => (LabelStyle::Secondary, escaped(self.labels[index].text()).into()),
            };

            let end_column = gutter + line.text[..range.end].width();
            let fits = end_column + 1 + label.chars().count() <= report.width;
            let inline = if fits { label.as_str() } else { "" };
            let rows = self.draw(line, &[(style, visible(&line.text, range), inline)], out)?;
            let (_source, underline) = rows.split_once('\n').unwrap_or_default();
            write!(out, "{underline}")?;

            if !fits {
                for row in words::wrapped("", &label, report.text_width() - gutter).lines() {
                    writeln!(out, "{:margin$} | {row}", "")?;
                }
            }
        }
        Ok(())
    }

    /// Writes a note below the excerpt. `prefix` is `note: `, `help: ` or empty.
    fn remark(&self, text: &str, prefix: &str, out: &mut dyn WriteColor) -> io::Result<()> {
        let text = words::wrapped(prefix, text, self.report.text_width() - self.margin - 3);
        let rows = self.render(out, |it| it.render_snippet_note(self.margin, &text))?;
        write!(out, "{rows}")
    }

    /// Returns the rows that `draw` renders, with ANSI colors if `out` can show them.
    fn render(
        &self,
        out: &dyn WriteColor,
        draw: impl FnOnce(&mut Renderer) -> Result<(), files::Error>,
    ) -> io::Result<String> {
        let styles = Styles {
            // Every severity is drawn as an error, in its own color.
            primary_label_error: color(self.severity),
            secondary_label: border(),
            line_number: border(),
            source_border: border(),
            note_bullet: border(),
            ..Styles::no_color()
        };
        let config = Config { chars: Chars::ascii(), ..Config::default() };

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

/// Writes a part of the frame around an excerpt.
fn border_text(text: &str, out: &mut dyn WriteColor) -> io::Result<()> {
    out.set_color(&border())?;
    write!(out, "{text}")?;
    out.reset()
}

/// The color of a severity.
pub(super) fn color(severity: Severity) -> ColorSpec {
    let color = match severity {
        Severity::Error => Color::Red,
        Severity::Warning => Color::Yellow,
        Severity::Info | Severity::Hint => Color::Cyan,
    };
    ColorSpec::new().set_fg(Some(color)).set_bold(true).clone()
}

fn border() -> ColorSpec {
    ColorSpec::new().set_fg(Some(Color::Blue)).clone()
}

/// Returns `name` as a terminal hyperlink to `path`, or as plain text if `folder` is `None`.
fn link(folder: Option<&Path>, path: &str, name: &str) -> String {
    let path = folder.map(|it| it.join(path));
    match path.as_deref().and_then(Path::to_str) {
        Some(path) => linked(&format!("file://{}", encoded(path)), name),
        None => name.to_owned(),
    }
}

/// Returns `text` as an OSC 8 terminal hyperlink to `address`.
fn linked(address: &str, text: &str) -> String {
    format!("\u{1b}]8;;{address}\u{1b}\\{text}\u{1b}]8;;\u{1b}\\")
}

//! Prints a finding in a terminal.

use std::io;
use std::iter::once;
use std::path::Path;

use swarm_plan_lint::rules;
use swarm_plan_lint::rules::framework::diagnostic::Severity;
use termcolor::{Color, ColorSpec, WriteColor};

use crate::output::escape_control_chars;
use crate::output::finding::{ALSO, FindingBlock, RemarkLine, Snippet};
use crate::output::style::Style;
use crate::output::uri::encoded;
use crate::review::location::FindingLocation;
use crate::review::text::{MAX_PROSE_WIDTH, prose_width, wrap_to};

/// The minimum width of the line numbers.
pub(super) const MIN_MARGIN: usize = 2;

impl FindingBlock {
    /// Writes the compact form. A `width` of `usize::MAX` turns wrapping off.
    pub(crate) fn write(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write_labeled(self.severity.word(), width, out)
    }

    /// Like [`Self::write`], with a `label` in place of the severity.
    pub(in crate::output) fn write_labeled(
        &self,
        label: &str,
        width: usize,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        self.write_title(label, width, out)?;
        self.write_details(width, out)
    }

    /// Writes what follows the message of a finding that is printed without source lines: its locations and rule ID,
    /// and then its notes and help.
    pub(crate) fn write_details(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let frame = FindingFrame { margin: MIN_MARGIN, width };
        if let Some(locations) = self.location_text() {
            // A list of locations can be very long, so it is wrapped even if the output is piped and has no width.
            let width = if self.locations.len() > 1 { width.min(MAX_PROSE_WIDTH) } else { width };
            FindingFrame { width, ..frame }.locations(
                &locations,
                &self.context(),
                self.rule,
                out,
            )?;
        } else if let Some(rule) = self.rule {
            // Without a location, the rule ID takes its place after the arrow.
            frame.locations(rule, &self.context(), None, out)?;
        }
        self.remarks().iter().try_for_each(|it| frame.remark(it, out))
    }

    /// Writes the full form.
    pub(in crate::output) fn write_with(
        &self,
        snippet: &Snippet,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let frame = snippet.frame;
        self.write_title(self.severity.word(), frame.width, out)?;
        snippet.write(out)?;
        self.remarks().iter().try_for_each(|it| frame.remark(it, out))
    }

    fn write_title(&self, label: &str, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let indent = label.len() + ": ".len();
        let message =
            wrap_to(&escape_control_chars(&self.message), indent, indent, prose_width(width));

        out.set_color(&severity_color(self.severity))?;
        write!(out, "{label}")?;
        Style::Strong.write_line(&format!(": {message}"), out)
    }
}

/// The dimensions that all lines of one finding share.
#[derive(Clone, Copy)]
pub(super) struct FindingFrame {
    /// The width of the line numbers.
    pub margin: usize,
    /// The width of the terminal.
    pub width: usize,
}

impl FindingFrame {
    /// The number of columns before a location.
    fn location_indent(self) -> usize {
        self.margin + "--> ".len()
    }

    /// Writes the line that says where a finding is, if it is printed without source lines. The line has the `list` of
    /// locations after `-->`, a `context` such as ` (service web)`, and the rule ID.
    fn locations(
        self,
        list: &str,
        context: &str,
        rule: Option<&str>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let indent = self.location_indent();
        let wrap = |text: &str| wrap_to(&escape_control_chars(text), indent, indent, self.width);
        let mut text = wrap(list);

        // Move `(service web)` to the next line as a whole.
        let end = indent + last_line(&text).chars().count() + context.chars().count();
        if context.is_empty() || end <= self.width {
            text += &escape_control_chars(context);
        } else {
            text = format!("{text}\n{:indent$}{}", "", wrap(context.trim_start()));
        }

        self.border("-->", out)?;
        Style::Dim.write(&text, out)?;
        self.end_location(last_line(&text), rule, out)
    }

    /// Writes the line above an excerpt. Only the first file has the `rule`. Paths are relative to `folder`.
    pub(super) fn file_header(
        self,
        location: &FindingLocation,
        rule: Option<&str>,
        folder: &Path,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let FindingLocation { path, line, column } = location;
        let mut name = escape_control_chars(path).into_owned();
        if out.supports_hyperlinks()
            && let Some(absolute) = folder.join(path).to_str()
        {
            name = hyperlink(&format!("file://{}", encoded(absolute)), &name);
        }

        self.border(if rule.is_some() { "-->" } else { ":::" }, out)?;
        Style::Dim.write(&format!("{name}:{line}:{column}"), out)?;
        self.end_location(&escape_control_chars(&location.to_string()), rule, out)
    }

    /// Ends the line with the rule ID. It moves to the next line if it does not fit after the `location`.
    fn end_location(
        self,
        location: &str,
        rule: Option<&str>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let Some(id) = rule else { return writeln!(out) };
        let indent = self.location_indent();
        let label = "rule: ";
        let fits = indent + location.chars().count() + 2 + label.len() + id.len() <= self.width;
        let gap = if fits { "  ".to_owned() } else { format!("\n{:indent$}", "") };

        let entry = if out.supports_hyperlinks() { rules::lookup(id) } else { None };
        let id = entry.map_or_else(
            || escape_control_chars(id).into_owned(),
            |it| hyperlink(&it.address(), id),
        );
        Style::Dim.write_line(&(gap + label + &id), out)
    }

    /// Writes a line such as `= help: …` below a finding, followed by its numbered steps and its commands.
    fn remark(self, remark: &RemarkLine, out: &mut dyn WriteColor) -> io::Result<()> {
        let prefix = format!("{}: ", remark.label);
        // An `also:` remark lists the locations of other findings. Those after the first are in `commands`.
        if remark.label == ALSO {
            return self.places(&prefix, once(&remark.text).chain(&remark.commands), out);
        }
        self.bullet(&prefix, &remark.text, out)?;

        let indent = self.bullet_indent(&prefix);
        for step in &remark.steps {
            let step = escape_control_chars(step);
            let wrapped = wrap_to(&step, indent, indent + "1. ".len(), prose_width(self.width));
            writeln!(out, "{:indent$}{wrapped}", "")?;
        }

        // A command must stay on one line, so that it can be copied.
        let mut commands = remark.commands.iter();
        commands.try_for_each(|it| writeln!(out, "{:indent$}{}", "", escape_control_chars(it)))
    }

    /// Writes one place on each line. The rest of a long one is indented, so that it doesn't look like another place.
    fn places<'a>(
        self,
        prefix: &str,
        places: impl Iterator<Item = &'a String>,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let indent = self.bullet_indent(prefix);
        let wrap =
            |it| wrap_to(&escape_control_chars(it), indent, indent + 2, prose_width(self.width));
        let lines: Vec<_> = places.map(String::as_str).map(wrap).collect();
        self.border(" =", out)?;
        writeln!(out, "{prefix}{}", lines.join(&format!("\n{:indent$}", "")))
    }

    /// Writes a line that starts with `=`. The `prefix` is `note: `, `help: ` or empty.
    pub(super) fn bullet(
        self,
        prefix: &str,
        text: &str,
        out: &mut dyn WriteColor,
    ) -> io::Result<()> {
        let indent = self.bullet_indent(prefix);
        self.border(" =", out)?;
        writeln!(
            out,
            "{prefix}{}",
            wrap_to(&escape_control_chars(text), indent, indent, prose_width(self.width))
        )
    }

    fn bullet_indent(self, prefix: &str) -> usize {
        self.margin + " = ".len() + prefix.len()
    }

    /// Writes a symbol to the right of the line numbers.
    fn border(self, symbol: &str, out: &mut dyn WriteColor) -> io::Result<()> {
        out.set_color(&border_color())?;
        write!(out, "{:1$}{symbol} ", "", self.margin)?;
        out.reset()
    }
}

/// Returns the last line of wrapped text, without its indentation.
fn last_line(text: &str) -> &str {
    text.lines().next_back().unwrap_or_default().trim_start()
}

/// The color of the severity and of the primary underline.
pub(super) fn severity_color(severity: Severity) -> ColorSpec {
    let color = match severity {
        Severity::Error => Color::Red,
        Severity::Warning => Color::Yellow,
        Severity::Info | Severity::Hint => Color::Cyan,
    };
    ColorSpec::new().set_fg(Some(color)).set_bold(true).clone()
}

/// The color of the line numbers and the symbols next to them.
pub(super) fn border_color() -> ColorSpec {
    ColorSpec::new().set_fg(Some(Color::Blue)).clone()
}

/// Returns `text` as an OSC 8 terminal hyperlink.
fn hyperlink(url: &str, text: &str) -> String {
    format!("\u{1b}]8;;{url}\u{1b}\\{text}\u{1b}]8;;\u{1b}\\")
}

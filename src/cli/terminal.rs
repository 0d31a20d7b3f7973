//! Standard output and standard error. Both pass through `mask::stream`. A closed pipe, as after `head`,
//! is not an error.

use std::io::{self, BufWriter, IsTerminal, Write};
use std::panic::PanicHookInfo;

use anstream::stream::RawStream;
use anstream::{AutoStream, ColorChoice};
use swarm_plan_lint::masking::mask::stream::{self, MaskedWriter};
use termcolor::{Ansi, ColorSpec, NoColor, WriteColor};
use terminal_size::Width;

use crate::cli::args::ColorArg;
use crate::cli::error::Error;
use crate::cli::version;
use crate::output::{self, Signs, escape_control_chars};
use crate::review::text::wrap_to;

/// Standard output, with or without colors.
pub(super) struct Terminal {
    out: Signs<Box<dyn WriteColor>>,
    /// Whether the terminal supports only ASCII.
    is_plain: bool,
    on_close: Option<fn()>,
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // `finish` has already reported errors, unless the command failed.
        let _ = self.out.flush();
        self.on_close.inspect(|it| it());
    }
}

impl Terminal {
    pub(super) fn new(color: ColorArg) -> Self {
        Self::with_writer(MaskedWriter::new(IgnoreClosedPipe(io::stdout())), color)
    }

    /// Like `new`, but nothing is redacted. For output that is used as a file, which stars would corrupt.
    pub(super) fn verbatim(color: ColorArg) -> Self {
        Self::with_writer(BufWriter::new(IgnoreClosedPipe(io::stdout())), color)
    }

    /// Sets a function to call after all output is written.
    pub(super) fn on_close(&mut self, callback: fn()) {
        self.on_close = Some(callback);
    }

    fn with_writer(out: impl Write + 'static, color: ColorArg) -> Self {
        let colored = wants_color(color, &io::stdout());
        let links = supports_hyperlinks::on(supports_hyperlinks::Stream::Stdout);
        let out: Box<dyn WriteColor> =
            if colored { Box::new(Colored::new(out, links)) } else { Box::new(NoColor::new(out)) };
        let is_plain =
            io::stdout().is_terminal() && !shows_unicode(|name| std::env::var(name).ok());
        Self { out: Signs::new(out), is_plain, on_close: None }
    }

    /// Returns the width of the terminal in columns, or a default for a pipe or a file.
    pub(super) fn width(&self) -> usize {
        self.columns().unwrap_or(output::WIDTH)
    }

    /// Returns the width of the terminal in columns, or `None` for a pipe or a file.
    #[expect(clippy::unused_self, reason = "it is the terminal that has a width")]
    pub(super) fn columns(&self) -> Option<usize> {
        let (Width(columns), _) = terminal_size::terminal_size_of(io::stdout())?;
        (columns > 0).then_some(usize::from(columns))
    }

    /// Returns the maximum length of a line: the width of the terminal, or else `COLUMNS`, or else
    /// no limit.
    pub(super) fn room(&self) -> usize {
        let from_variable = || std::env::var("COLUMNS").ok()?.parse().ok().filter(|it| *it > 0);
        self.columns().or_else(from_variable).unwrap_or(usize::MAX)
    }

    /// Returns the writer for machine-readable output, which keeps every character.
    pub(super) fn out(&mut self) -> &mut dyn WriteColor {
        self.out.plain = false;
        &mut self.out
    }

    /// Returns the writer for human-readable output, which replaces symbols in an ASCII terminal.
    pub(super) fn text(&mut self) -> &mut dyn WriteColor {
        self.out.plain = self.is_plain;
        &mut self.out
    }

    /// Flushes the output.
    pub(super) fn finish(&mut self) -> Result<(), Error> {
        self.out.flush().map_err(Error::from)
    }
}

/// Returns a writer for standard error, with or without colors.
pub(super) fn errors(color: ColorArg) -> Box<dyn WriteColor> {
    let out = MaskedWriter::new(IgnoreClosedPipe(io::stderr()));
    if wants_color(color, &io::stderr()) {
        Box::new(Colored::new(out, false))
    } else {
        Box::new(NoColor::new(out))
    }
}

fn wants_color(color: ColorArg, stream: &impl RawStream) -> bool {
    match color {
        ColorArg::Always => true,
        ColorArg::Never => false,
        ColorArg::Auto => AutoStream::choice(stream) != ColorChoice::Never,
    }
}

/// Returns whether the locale and `TERM` allow more than ASCII. If neither is set, assumes that
/// they do.
fn shows_unicode(variable: impl Fn(&str) -> Option<String>) -> bool {
    let set = |name: &&str| variable(name).filter(|it| !it.is_empty());
    let locale = ["LC_ALL", "LC_CTYPE", "LANG"].iter().find_map(set);
    let is_utf8 = locale.is_none_or(|locale| {
        let locale = locale.to_ascii_lowercase();
        locale.contains("utf-8") || locale.contains("utf8")
    });
    is_utf8 && variable("TERM").is_none_or(|it| it != "dumb")
}

/// Prints an error or a warning to standard error, after the name of the program.
pub(super) fn complain(text: &str) {
    // If standard error fails, there is nowhere to report it.
    let _ = writeln!(io::stderr(), "{}", fitted(&format!("swarm-plan: {text}")));
}

/// Prints a status message to standard error.
pub(super) fn tell(text: &str) {
    let _ = writeln!(io::stderr(), "{}", fitted(text));
}

/// Returns a message as standard error shows it: escaped, redacted, and wrapped in a terminal.
fn fitted(text: &str) -> String {
    let size = terminal_size::terminal_size_of(io::stderr());
    let width = size.map_or(usize::MAX, |(Width(columns), _)| usize::from(columns).max(1));
    let lines = text.lines().map(|it| wrap_to(&escape_control_chars(it), 0, 0, width));
    stream::for_log(&lines.collect::<Vec<_>>().join("\n"))
}

/// Reports a panic with its location. A formatted panic message is omitted, because it could quote
/// a secret.
pub(super) fn report_bug(panic: &PanicHookInfo) {
    let version = version::text();
    let repository = env!("CARGO_PKG_REPOSITORY");
    let place = panic.location().map_or_default(ToString::to_string);
    let words = panic.payload().downcast_ref::<&'static str>().copied().unwrap_or_default();
    let what = format!("{place}\n{words}");
    let what = what.lines().map(escape_control_chars).collect::<Vec<_>>().join("\n  ");
    let _ = writeln!(
        io::stderr(),
        "swarm-plan: internal error, which is a bug in swarm-plan {version}\n  {what}\n\
         Nothing was changed. Please report it with the file that was read, and the\n\
         output of the same command with SWARM_PLAN_LOG=debug set, at\n\
         {repository}/issues"
    );
}

/// A writer with colors, and with hyperlinks if the terminal supports them.
struct Colored<W> {
    out: Ansi<W>,
    links: bool,
}

impl<W: Write> Colored<W> {
    fn new(out: W, links: bool) -> Self {
        Self { out: Ansi::new(out), links }
    }
}

impl<W: Write> Write for Colored<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.out.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

impl<W: Write> WriteColor for Colored<W> {
    fn supports_color(&self) -> bool {
        true
    }

    fn supports_hyperlinks(&self) -> bool {
        self.links
    }

    fn set_color(&mut self, spec: &ColorSpec) -> io::Result<()> {
        self.out.set_color(spec)
    }

    fn reset(&mut self) -> io::Result<()> {
        self.out.reset()
    }
}

/// A writer that discards its output after the reader has closed the pipe.
struct IgnoreClosedPipe<W>(W);

impl<W: Write> Write for IgnoreClosedPipe<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        match self.0.write(bytes) {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(bytes.len()),
            done => done,
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        match self.0.flush() {
            Err(error) if error.kind() == io::ErrorKind::BrokenPipe => Ok(()),
            done => done,
        }
    }
}

/// Writes a string in bold if colors are on.
pub(super) fn bold(out: &mut dyn WriteColor, text: &str) -> io::Result<()> {
    out.set_color(ColorSpec::new().set_bold(true))?;
    write!(out, "{text}")?;
    out.reset()
}

#[cfg(test)]
mod tests {
    use super::shows_unicode;

    #[test]
    fn the_locale_and_the_terminal_decide_over_signs() {
        let shows = |set: &[(&str, &str)]| {
            let find = |name: &str| set.iter().find(|it| it.0 == name).map(|it| it.1.to_owned());
            shows_unicode(find)
        };
        assert!(shows(&[]));
        assert!(shows(&[("LANG", "de_DE.UTF-8"), ("TERM", "xterm")]));
        assert!(shows(&[("LC_ALL", "C.utf8"), ("LANG", "C")]));
        assert!(!shows(&[("LC_ALL", ""), ("LANG", "C")]));
        assert!(!shows(&[("LANG", "de_DE.UTF-8"), ("TERM", "dumb")]));
    }
}

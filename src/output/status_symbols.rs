//! The status signs at the start of lines, with their words, colors and ASCII replacements.

use std::io::{self, Write};

use swarm_plan_lint::analysis::outcome::DeployStatus;
use termcolor::{Color, ColorSpec, WriteColor};

/// A status sign. The text next to it has the same meaning, so the sign is never the only cue.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum StatusSymbol {
    /// The plan or the check succeeds.
    Works,
    /// The deploy succeeds, but has a risk.
    Risk,
    /// The deploy fails, or Docker refuses it.
    Fails,
    /// A new object.
    Create,
    /// An object changes without a restart.
    Update,
    /// Tasks are replaced.
    Restart,
    /// An object is removed.
    Remove,
    /// The result is not known before the deploy.
    Unknown,
}

impl StatusSymbol {
    /// The sign itself, one column wide.
    pub(crate) fn sign(self) -> &'static str {
        match self {
            Self::Works => "✓",
            Self::Risk => "!",
            Self::Fails => "✗",
            Self::Create => "+",
            Self::Update => "~",
            Self::Restart => "↻",
            Self::Remove => "-",
            Self::Unknown => "?",
        }
    }

    /// Returns the sign of a verdict as a comment shows it.
    pub(crate) fn emoji(self) -> &'static str {
        match self {
            Self::Fails => "❌",
            Self::Risk => "⚠️",
            Self::Unknown => "❔",
            _ => "✅",
        }
    }

    pub(crate) fn color(self) -> Color {
        match self {
            Self::Works | Self::Create | Self::Update => Color::Green,
            Self::Risk | Self::Restart | Self::Unknown => Color::Yellow,
            Self::Fails | Self::Remove => Color::Red,
        }
    }

    /// Writes the sign in its color.
    pub(crate) fn write(self, out: &mut dyn WriteColor) -> io::Result<()> {
        self.color_text(self.sign(), out)
    }

    /// Writes any text in the sign's color.
    pub(crate) fn color_text(self, text: &str, out: &mut dyn WriteColor) -> io::Result<()> {
        out.set_color(ColorSpec::new().set_fg(Some(self.color())))?;
        write!(out, "{text}")?;
        out.reset()
    }
}

impl From<DeployStatus> for StatusSymbol {
    fn from(status: DeployStatus) -> Self {
        match status {
            DeployStatus::Works => Self::Works,
            DeployStatus::Unknown => Self::Unknown,
            DeployStatus::Risk => Self::Risk,
            DeployStatus::Fails => Self::Fails,
        }
    }
}

/// Returns the value of `verdict` in JSON.
pub(super) fn verdict_word(status: StatusSymbol) -> &'static str {
    match status {
        StatusSymbol::Works => "good",
        StatusSymbol::Unknown | StatusSymbol::Risk => "doubtful",
        _ => "bad",
    }
}

/// Returns the ASCII replacement for a symbol that our reports use.
fn plain(c: char) -> Option<&'static str> {
    Some(match c {
        '✓' => "ok",
        '✗' | '×' => "x",
        '↻' => "*",
        '→' => "->",
        '…' => "...",
        '·' | '░' => ".",
        '█' => "#",
        '▒' => "=",
        '─' => "-",
        '\u{a0}' => " ",
        _ => return None,
    })
}

/// A writer that can replace our symbols with ASCII. To keep tables aligned, it shortens the next
/// run of spaces after a longer replacement.
pub(crate) struct Signs<W> {
    out: W,
    /// Whether to replace symbols with ASCII.
    pub plain: bool,
    /// The number of columns that replacements have added to the current line and that are not yet
    /// compensated.
    excess: usize,
    last: char,
}

impl<W> Signs<W> {
    /// Creates a writer that passes everything through until `plain` is set.
    pub(crate) fn new(out: W) -> Self {
        Self { out, plain: false, excess: 0, last: '\n' }
    }

    /// Returns `text` with ASCII in place of our symbols, such as `->` for `→`.
    ///
    /// A longer replacement would shift the later columns of a table. `excess` counts the columns that the line has
    /// gained, and that many spaces are dropped from the padding that follows.
    fn replaced(&mut self, text: &str) -> String {
        let mut done = String::with_capacity(text.len());
        for c in text.chars() {
            let form = plain(c);
            match form {
                _ if c == '\n' => self.excess = 0,
                Some(form) => self.excess += form.len() - 1,
                // The first space of a run stays, so that words remain apart.
                None if c == ' ' && self.last == ' ' && self.excess > 0 => {
                    self.excess -= 1;
                    continue;
                }
                None => {}
            }

            match form {
                Some(form) => done.push_str(form),
                None => done.push(c),
            }
            self.last = c;
        }
        done
    }
}

impl<W: Write> Write for Signs<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        // Pass invalid UTF-8 through unchanged.
        match std::str::from_utf8(bytes) {
            Ok(text) if self.plain => {
                let text = self.replaced(text);
                self.out.write_all(text.as_bytes())?;
                Ok(bytes.len())
            }
            _ => self.out.write(bytes),
        }
    }

    fn flush(&mut self) -> io::Result<()> {
        self.out.flush()
    }
}

impl<W: WriteColor> WriteColor for Signs<W> {
    fn supports_color(&self) -> bool {
        self.out.supports_color()
    }

    fn supports_hyperlinks(&self) -> bool {
        self.out.supports_hyperlinks()
    }

    fn set_color(&mut self, spec: &ColorSpec) -> io::Result<()> {
        self.out.set_color(spec)
    }

    fn reset(&mut self) -> io::Result<()> {
        self.out.reset()
    }
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use termcolor::NoColor;

    use super::{Signs, StatusSymbol};

    fn shown(plain: bool, parts: &[&str]) -> String {
        let mut out = Signs::new(NoColor::new(Vec::new()));
        out.plain = plain;
        for part in parts {
            write!(out, "{part}").expect("a list takes everything");
        }
        String::from_utf8(out.out.into_inner()).expect("texts stay texts")
    }

    #[test]
    fn a_terminal_without_unicode_gets_words_and_ascii() {
        assert_eq!(
            shown(true, &["✓ shop", ": all 7 tasks can run\n"]),
            "ok shop: all 7 tasks can run\n"
        );
        assert_eq!(shown(true, &["↻ restart  w1 ×2\n"]), "* restart  w1 x2\n");
        assert_eq!(shown(false, &["✓ shop"]), "✓ shop");
    }

    #[test]
    fn tables_stay_aligned() {
        let table = ["2 → 4", "    3 of 3\n", "4        2 of 3\n"];
        assert_eq!(shown(true, &table), "2 -> 4   3 of 3\n4        2 of 3\n");
    }

    #[test]
    fn every_sign_has_a_plain_form_and_a_word() {
        let all = [
            StatusSymbol::Works,
            StatusSymbol::Risk,
            StatusSymbol::Fails,
            StatusSymbol::Create,
            StatusSymbol::Update,
            StatusSymbol::Restart,
            StatusSymbol::Remove,
            StatusSymbol::Unknown,
        ];
        let plain: Vec<String> = all.iter().map(|it| shown(true, &[it.sign()])).collect();
        assert_eq!(plain, ["ok", "!", "x", "+", "~", "*", "-", "?"]);
    }
}

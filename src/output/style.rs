//! The look of names, places and values in a terminal.
//!
//! A style only uses the terminal's own palette, so it suits a dark and a light background. It must not change inside a
//! word, because the output filter would no longer recognize a secret there.

use std::io;

use termcolor::{Color, ColorSpec, WriteColor};

use crate::output::status_symbols::StatusSymbol;

/// The role of a piece of text in a report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Style {
    Plain,
    /// A sentence, whose code spans are names.
    Prose,
    /// A name or a heading.
    Strong,
    /// A place, a rule, or a remark that most readers skip.
    Dim,
    /// A value that a change removes.
    Old,
    /// A value that a change adds.
    New,
    Sign(StatusSymbol),
}

impl Style {
    /// Writes escaped text in this style.
    pub(super) fn write(self, text: &str, out: &mut dyn WriteColor) -> io::Result<()> {
        let mut spec = ColorSpec::new();
        match self {
            _ if text.is_empty() => return Ok(()),
            Self::Plain => return write!(out, "{text}"),
            Self::Prose => return prose(text, out),
            Self::Strong => spec.set_bold(true),
            Self::Dim => spec.set_dimmed(true),
            Self::Old => spec.set_fg(Some(Color::Red)),
            Self::New => spec.set_fg(Some(Color::Green)),
            Self::Sign(sign) => spec.set_fg(Some(sign.color())),
        };

        out.set_color(&spec)?;
        write!(out, "{text}")?;
        out.reset()
    }

    /// Like [`Self::write`], and ends the line.
    pub(super) fn write_line(self, text: &str, out: &mut dyn WriteColor) -> io::Result<()> {
        self.write(text, out)?;
        writeln!(out)
    }
}

fn prose(mut text: &str, out: &mut dyn WriteColor) -> io::Result<()> {
    while let Some((before, code, after)) = split_at_code(text) {
        write!(out, "{before}")?;
        Style::Strong.write(code, out)?;
        text = after;
    }
    write!(out, "{text}")
}

/// Returns the text before the first code span, the span with its backticks, and the rest.
pub(super) fn split_at_code(text: &str) -> Option<(&str, &str, &str)> {
    let (before, rest) = text.split_at(text.find('`')?);
    let (mark, inside) = rest.split_at(rest.len() - rest.trim_start_matches('`').len());
    let (code, after) = rest.split_at(inside.find(mark)? + 2 * mark.len());
    Some((before, code, after))
}

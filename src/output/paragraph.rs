//! A part of the text that closes a report: a sentence, or a list under a title.

use std::io;

use termcolor::WriteColor;

use crate::output::escape_control_chars;
use crate::output::markdown::message_to_markdown;
use crate::output::style::Style;
use crate::review::text::{prose_width, wrap_to};

/// A sentence, or a title with the items of its list. The texts are not escaped.
pub(super) struct Paragraph {
    pub text: String,
    pub items: Vec<String>,
}

impl Paragraph {
    /// Writes it for a terminal of `width` columns. Later lines of a text are indented by two more spaces.
    pub(super) fn write(&self, width: usize, out: &mut dyn WriteColor) -> io::Result<()> {
        let wrap = |text: &str, column, indent| {
            wrap_to(&escape_control_chars(text), column, indent, prose_width(width))
        };
        Style::Prose.write_line(&wrap(&self.text, 0, 2), out)?;
        for item in &self.items {
            Style::Prose.write_line(&format!("  - {}", wrap(item, 4, 4)), out)?;
        }
        Ok(())
    }

    /// Returns it as Markdown, after an empty line.
    pub(super) fn markdown(&self) -> String {
        let mut text = format!("\n{}\n", message_to_markdown(&self.text));
        if !self.items.is_empty() {
            text.push('\n');
        }
        for item in &self.items {
            text.extend(["- ", &message_to_markdown(item), "\n"]);
        }
        text
    }
}

impl From<String> for Paragraph {
    fn from(text: String) -> Self {
        Self { text, items: Vec::new() }
    }
}

//! The lines after the verdict that say what was guessed, and how the owner can correct it.

use std::io::{self, Write};

use crate::output::escaped;
use crate::output::text::{in_column, wrap_to};

/// The most stacks that the line names.
const MAX_NAMED: usize = 4;

const RENDERING: &str = "If your deploy edits the files first, set `placeholders` or `rewritten-by` in swarm-plan.toml.";

const IGNORING: &str = "If a missing file exists only where you deploy, add it to .gitignore.";

/// What the owner of a repository might know better than a report does.
#[derive(Clone, Debug, Default)]
pub(crate) struct Corrections {
    /// The labels of the stacks that no command names.
    pub guessed: Vec<String>,
    /// Whether Docker refuses a stack whose deploy was not read, and so might render it.
    pub suggests_rendering: bool,
    /// Whether a file is missing that would be unknown if Git ignored it.
    pub suggests_ignoring: bool,
}

impl Corrections {
    /// Writes each hint once, within `width` columns.
    pub(super) fn write(&self, width: usize, out: &mut dyn Write) -> io::Result<()> {
        let mut lines = Vec::new();
        if !self.guessed.is_empty() {
            let mut shorter = (1..=MAX_NAMED).rev().map(|it| self.guesses(it));
            let fitting = shorter.find(|it| it.chars().count() <= width);
            lines.push(fitting.unwrap_or_else(|| self.guesses(1)));
        }
        if self.suggests_rendering {
            lines.push(RENDERING.to_owned());
        }
        if self.suggests_ignoring {
            lines.push(IGNORING.to_owned());
        }

        lines.iter().try_for_each(|it| writeln!(out, "{}", wrap_to(it, 0, 2, width)))
    }

    /// Returns the line about the guessed stacks, with at most `most` names.
    fn guesses(&self, most: usize) -> String {
        let names = in_column(&self.guessed, most);
        format!("Guessed: {}. To correct this: swarm-plan init", escaped(&names))
    }
}

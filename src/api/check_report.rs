//! Writes the findings of the library as `check` would.

use std::io;

use termcolor::WriteColor;

use crate::cli::verdicts::supplied;
use crate::output::{CheckFormat, CheckView};

impl CheckFormat {
    /// Writes a report, with the secrets of its stacks masked.
    pub fn write(self, view: CheckView, out: &mut dyn WriteColor) -> io::Result<()> {
        self.print(&supplied::report(view.stacks, view.into()), out)
    }
}

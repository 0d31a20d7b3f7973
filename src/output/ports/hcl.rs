//! Helpers for writing HCL in the style of `terraform fmt`.

use std::io::{self, Write};

/// Writes the arguments of a block with their equals signs aligned.
pub(super) fn arguments(
    out: &mut dyn Write,
    indent: &str,
    arguments: &[(&str, String)],
) -> io::Result<()> {
    let width = arguments.iter().map(|(name, _)| name.len()).max().unwrap_or_default();
    for (name, value) in arguments {
        writeln!(out, "{indent}{name:width$} = {value}")?;
    }
    Ok(())
}

/// Quotes a string, which must not contain characters that need escaping.
pub(super) fn text(value: &str) -> String {
    format!("\"{value}\"")
}

/// Formats a list of quoted strings.
pub(super) fn list(items: impl Iterator<Item = String>) -> String {
    format!("[{}]", items.map(|it| text(&it)).collect::<Vec<_>>().join(", "))
}

//! Shortening and wrapping of text for the terminal report.

use crate::output::escaped;
use crate::output::text::wrap_to;

/// Shortens a name to `most` characters by replacing its middle with `…`.
pub(super) fn cut(name: &str, most: usize) -> String {
    let length = name.chars().count();
    if length <= most {
        return name.to_owned();
    }
    let before = most / 2;
    let after = length - (most - before - 1);
    let start: String = name.chars().take(before).collect();
    start + "…" + &name.chars().skip(after).collect::<String>()
}

/// Escapes `text` and wraps it to `most` columns. `lead` begins the first line and sets the
/// indentation of the others.
pub(super) fn wrapped(lead: &str, text: &str, most: usize) -> String {
    let indent = lead.chars().count();
    format!("{lead}{}", wrap_to(&escaped(text), indent, indent, most))
}

#[cfg(test)]
mod tests {
    use super::{cut, wrapped};

    #[test]
    fn long_name_is_shortened_in_the_middle() {
        assert_eq!(cut("monitoring", 10), "monitoring");
        assert_eq!(cut("monitoring", 7), "mon…ing");
    }

    #[test]
    fn continuation_lines_align_with_the_text() {
        assert_eq!(wrapped("help: ", "use a b", 11), "help: use a\n      b");
        assert_eq!(wrapped("help: ", "use a b", usize::MAX), "help: use a b");
    }
}

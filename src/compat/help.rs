//! The help of a [`Diagnostic`](crate::rules::framework::diagnostic::Diagnostic) that a caller of the library has
//! made. Unlike the help of a rule, it is only text, with one action on each line.

/// Splits such a help into its actions. A line break inside a code span is part of a value from the user's files.
pub(crate) fn help_lines(help: &str) -> impl Iterator<Item = &str> {
    let mut is_in_code = false;
    help.split(move |character| {
        is_in_code ^= character == '`';
        character == '\n' && !is_in_code
    })
}

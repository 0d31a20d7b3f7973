//! Splits the lines of an env file that Git ignores into their names, which a report can show, and all the rest.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

use crate::private::looks_generated;

/// The start of an assignment, also in a comment or with YAML's colon, or a line with only a name in capitals.
static NAME: LazyLock<Regex> = LazyLock::new(|| {
    let start = r"^[ \t#\x{feff}]*(?:export[ \t]+)?";
    let pattern =
        format!(r"{start}(?:([A-Za-z_][A-Za-z0-9_.-]*)[ \t]*(?:=|: )|([A-Z_][A-Z0-9_]*)$)");
    Regex::new(&pattern).expect("a valid pattern")
});

/// A line of an ignored env file.
pub(crate) struct IgnoredLine<'a> {
    /// Its bytes in the file, without the line break.
    pub range: Range<usize>,
    /// The variable that it sets. A further line of a value has none.
    pub name: Option<&'a str>,
    /// The bytes after that name. They include a comment, which can have an earlier value.
    pub value: Range<usize>,
    pub is_comment: bool,
}

/// Splits each line of an env file that Git ignores into the name of its variable, which a report can show, and the
/// private rest. A line without a name is private as a whole. Empty lines are skipped.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = IgnoredLine<'_>> {
    let mut end = 0;
    text.split_inclusive('\n').filter_map(move |with_break| {
        let start = end;
        end += with_break.len();
        let line = with_break.trim_end();

        let named = NAME.captures(line).and_then(|found| {
            // The first group is the name in `NAME=value`, and the second one is a name alone on its line.
            let name = found.get(1).or(found.get(2))?.as_str();
            // The last line of a key in Base64 can end with `=`, and would otherwise be shown as a name.
            (!looks_generated(name)).then(|| (name, found[0].len()))
        });
        let (name, value_start) = named.unzip();
        (!line.is_empty()).then(|| IgnoredLine {
            range: start..start + line.len(),
            name,
            value: start + value_start.unwrap_or(0)..start + line.len(),
            is_comment: line.trim_start().starts_with('#'),
        })
    })
}

#[cfg(test)]
mod tests {
    use super::lines;

    #[test]
    fn only_names_are_left() {
        let text =
            "A=1 # was 2\r\n\nexport B = \"x\nq7Zr4LmP0aXe==\n# C=old\nD: yaml\nPASSED\nwalnut\n";
        let split: Vec<_> = lines(text).map(|it| (it.name, &text[it.value])).collect();
        let expected = [
            (Some("A"), "1 # was 2"),
            (Some("B"), " \"x"),
            (None, "q7Zr4LmP0aXe=="),
            (Some("C"), "old"),
            (Some("D"), "yaml"),
            (Some("PASSED"), ""),
            (None, "walnut"),
        ];
        assert_eq!(split, expected);
    }
}

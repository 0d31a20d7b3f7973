//! Adds variables to `given` in a settings file, and preserves its formatting.

use swarm_plan_core::source::SourceId;
use toml::de::DeTable;

use crate::analysis::settings::parse;

/// Returns the settings file `text`, which can be empty, with these variables added to `given`.
/// Returns `None` if the file cannot be parsed or edited safely.
pub fn declare_given(text: &str, names: &[String]) -> Option<String> {
    let (before, mistakes) = parse(SourceId::default(), text);
    let new = names.iter().filter(|it| before.given.iter().all(|own| own.value != **it));
    let new: Vec<String> = new.map(|it| format!("{it:?}")).collect();
    let new = new.join(", ");

    let (at, added) = insertion(text, &new)?;
    let mut declared = text.to_owned();
    declared.insert_str(at, &added);

    let (after, left) = parse(SourceId::default(), &declared);
    let has_all = names.iter().all(|it| after.given.iter().any(|own| own.value == *it));
    (has_all && left.len() == mistakes.len()).then_some(declared)
}

/// Returns how to add variables to the `given` list of the settings file `text`: a byte offset, and the TOML to insert
/// there. `names` is already quoted and joined, as in `"A", "B"`.
///
/// Returns `None` if the file is not valid TOML, or if `given` is not a list.
fn insertion(text: &str, names: &str) -> Option<(usize, String)> {
    let (table, errors) = DeTable::parse_recoverable(text);
    if !errors.is_empty() {
        return None;
    }

    if let Some(value) = table.get_ref().get("given") {
        return match value.get_ref().as_array()?.iter().last() {
            Some(last) => Some((last.span().end, format!(", {names}"))),
            // The list is empty, so the names follow its `[`.
            None => Some((value.span().start + 1, names.to_owned())),
        };
    }

    let line_break = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let at = offset_of_new_key(text);
    // The new key needs a line of its own. At the top of a file, a blank line sets it apart from the rest.
    let before = if at > 0 && !text[..at].ends_with('\n') { line_break } else { "" };
    let after = if at == 0 && !text.is_empty() { line_break } else { "" };
    Some((at, format!("{before}given = [{names}]{line_break}{after}")))
}

/// Returns the byte offset at which to add the key `given` to a settings file: after the commented example that
/// `swarm-plan init` writes, or else after the last top-level key, or else at the start.
fn offset_of_new_key(text: &str) -> usize {
    let mut end = 0;
    let mut example = None;
    let mut last = None;

    // In TOML, every key after the first `[table]` belongs to a table.
    for line in text.split_inclusive('\n').take_while(|it| !it.starts_with('[')) {
        end += line.len();
        if line.starts_with("# given =") {
            example = Some(end);
        }
        if !line.trim().is_empty() && !line.starts_with('#') {
            last = Some(end);
        }
    }
    example.or(last).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::declare_given;

    #[test]
    fn adding_variables_preserves_the_rest_of_the_file() {
        let names = ["A".to_owned(), "B".to_owned()];
        for (text, wanted) in [
            ("", "given = [\"A\", \"B\"]\n"),
            ("preset = \"all\"\n", "preset = \"all\"\ngiven = [\"A\", \"B\"]\n"),
            ("preset = \"all\"", "preset = \"all\"\ngiven = [\"A\", \"B\"]\n"),
            ("given = []\n", "given = [\"A\", \"B\"]\n"),
            ("given = [\"B\"] # CI\n", "given = [\"B\", \"A\"] # CI\n"),
            ("given = [\n  \"X\",\n]\n", "given = [\n  \"X\", \"A\", \"B\",\n]\n"),
            ("# x\n[rules]\n", "given = [\"A\", \"B\"]\n\n# x\n[rules]\n"),
            (
                "# CI\r\n# given = [\"TAG\"]\r\n\r\n[rules]\r\n",
                "# CI\r\n# given = [\"TAG\"]\r\ngiven = [\"A\", \"B\"]\r\n\r\n[rules]\r\n",
            ),
        ] {
            assert_eq!(declare_given(text, &names).as_deref(), Some(wanted), "{text}");
        }
        assert_eq!(declare_given("given = [", &names), None);
        assert_eq!(declare_given("given = 1\n", &names), None);
    }
}

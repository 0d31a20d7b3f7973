//! Swarm's placeholders such as `{{.Node.Hostname}}`.
//!
//! Swarm expands them only in environment values, the hostname, the sources and targets of mounts,
//! and the labels and options of their volumes.
//!
//! Start with [`placeholders`]. It uses `action` to find each `{{ … }}`, and `word` to read what is inside.

pub(crate) mod action;
pub(crate) mod word;

use std::ops::Range;

use action::{Action, actions};
use word::TemplateWordKind;

use crate::value::Part;

/// The fields a placeholder may name.
pub const FIELDS: &[&str] = &[
    ".Service.ID",
    ".Service.Name",
    ".Service.Labels",
    ".Node.ID",
    ".Node.Hostname",
    ".Node.Platform.Architecture",
    ".Node.Platform.OS",
    ".Task.ID",
    ".Task.Name",
    ".Task.Slot",
];

/// A `{{…}}` placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placeholder {
    /// The byte range from `{{` to `}}`.
    pub range: Range<usize>,
    /// The fields that it uses, such as `.Node.Hostname`.
    pub fields: Vec<Part>,
}

/// Returns the placeholders in `text`, such as `{{.Node.Hostname}}`, in order, each with the fields of `.` that it
/// names. It does not check that they are valid.
pub fn placeholders(text: &str) -> Vec<Placeholder> {
    let placeholder = |action: Action| {
        // `.Node.ID` is two words, so group a field with those that follow it. `$x.ID` and `(…).ID` are grouped only so
        // that the filter below drops their `.ID`, which is not looked up in `.`.
        let chains = action.words.chunk_by(|left, right| {
            left.is_followed_by_field(right)
                && matches!(
                    left.class,
                    TemplateWordKind::Field | TemplateWordKind::Variable | TemplateWordKind::Close
                )
        });
        let fields = chains
            .filter(|chain| chain[0].class == TemplateWordKind::Field)
            .map(|chain| Part::of(text, chain[0].at..chain[chain.len() - 1].end()));
        Placeholder { fields: fields.collect(), range: action.range }
    };
    actions(text).map(placeholder).collect()
}

#[cfg(test)]
mod tests {
    use super::placeholders;

    #[test]
    fn placeholders_have_fields_and_byte_ranges() {
        let found = placeholders("é-{{.Node.Hostname}}-{{ printf \"%s}}\" .Task.Slot | len }}");
        let actual: Vec<_> = found
            .iter()
            .map(|found| {
                let fields = found.fields.iter().map(|it| (it.text.as_str(), it.range.clone()));
                (found.range.clone(), fields.collect::<Vec<_>>())
            })
            .collect();
        let expected =
            [(3..21, vec![(".Node.Hostname", 5..19)]), (22..58, vec![(".Task.Slot", 39..49)])];
        assert_eq!(actual, expected);
        assert_eq!(placeholders("no {placeholder} }}"), []);
    }
}

//! Swarm's placeholders such as `{{.Node.Hostname}}`.
//!
//! Swarm expands them only in environment values, the hostname, the sources and targets of mounts,
//! and the labels and options of their volumes.
//!
//! Start with [`placeholders`]. It uses `action` to find each `{{ … }}`, and `word` to read what is inside.

pub(crate) mod action;
pub(crate) mod word;

use std::ops::Range;

use action::actions;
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

/// The functions a placeholder may call: Go's own and Swarm's `join`.
pub const FUNCTIONS: &[&str] = &[
    "and", "call", "eq", "ge", "gt", "html", "index", "join", "js", "le", "len", "lt", "ne", "not",
    "or", "print", "printf", "println", "slice", "urlquery",
];

/// The keywords that rebind `.`, so that later fields cannot be checked.
const REBINDING: &[&str] = &["block", "define", "range", "template", "with"];

/// A `{{…}}` placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placeholder {
    /// The byte range from `{{` to `}}`.
    pub range: Range<usize>,
    /// The fields that it uses, such as `.Node.Hostname`.
    pub fields: Vec<Part>,
    /// The reasons why the manager refuses it.
    pub problems: Vec<Problem>,
}

/// Why the manager refuses a placeholder.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// There is no `}}`.
    Unclosed,
    /// There is nothing between the braces.
    Empty,
    /// The field does not exist.
    UnknownField(Part),
    /// `.Service.Labels.NAME`. The manager refuses it when the service is created, because the
    /// labels are not available yet. `index .Service.Labels "NAME"` works.
    LabelField(Part),
    /// The function does not exist.
    UnknownFunction(Part),
}

/// Returns the placeholders in `text`, such as `{{.Node.Hostname}}`, in order. Each lists the fields that it
/// reads, and its problems, such as an unknown function or a missing `}}`.
pub fn placeholders(text: &str) -> Vec<Placeholder> {
    let mut found = Vec::new();
    // Whether a keyword such as `with` may have changed what `.` refers to.
    let mut rebound = false;
    for action in actions(text) {
        let range = action.range;
        let mut placeholder = Placeholder { range, fields: Vec::new(), problems: Vec::new() };
        if matches!(action.words[..], [only] if only.class == TemplateWordKind::End) {
            placeholder.problems.push(Problem::Empty);
        }

        // Group the words of a chain such as `.Node.ID`. One that starts with a variable or a parenthesis does not
        // refer to the template's data.
        let chains = action.words.chunk_by(|left, right| {
            left.is_followed_by_field(right)
                && matches!(
                    left.class,
                    TemplateWordKind::Field | TemplateWordKind::Variable | TemplateWordKind::Close
                )
        });
        for chain in chains {
            let first = &chain[0];
            let last = &chain[chain.len() - 1];
            let part = || Part::of(text, first.at..last.end());
            match first.class {
                TemplateWordKind::Field => placeholder.add_field(part(), rebound),
                TemplateWordKind::Keyword => rebound |= REBINDING.contains(&first.text),
                TemplateWordKind::Function if !FUNCTIONS.contains(&first.text) => {
                    placeholder.problems.push(Problem::UnknownFunction(part()));
                }
                _ => {}
            }
        }

        if !action.is_closed {
            placeholder.problems.push(Problem::Unclosed);
        }
        found.push(placeholder);
    }
    found
}

impl Placeholder {
    fn add_field(&mut self, part: Part, rebound: bool) {
        let text = part.text.as_str();
        let inner = |it: &&str| it.strip_prefix(text).is_some_and(|rest| rest.starts_with('.'));
        let known = FIELDS.contains(&text) || FIELDS.iter().any(inner);
        if rebound || known {
            // The field is valid or cannot be checked.
        } else if text.starts_with(".Service.Labels.") {
            self.problems.push(Problem::LabelField(part.clone()));
        } else {
            self.problems.push(Problem::UnknownField(part.clone()));
        }
        self.fields.push(part);
    }
}

#[cfg(test)]
mod tests {
    use super::{Problem, placeholders};

    fn problems(text: &str) -> Vec<String> {
        let word = |problem: &Problem| match problem {
            Problem::Unclosed => "unclosed".to_owned(),
            Problem::Empty => "empty".to_owned(),
            Problem::UnknownField(part) => format!("field {}", part.text),
            Problem::LabelField(part) => format!("label {}", part.text),
            Problem::UnknownFunction(part) => format!("function {}", part.text),
        };
        placeholders(text).iter().flat_map(|it| &it.problems).map(word).collect()
    }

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

    #[test]
    fn reports_placeholders_that_the_manager_refuses() {
        for (text, expected) in [
            ("{{.Service.Name}}.{{.Task.ID}}", &[][..]),
            ("{{.}} {{.Node}} {{- .Node.Platform.OS -}}", &[]),
            ("{{index .Service.Labels \"a.b\"}} {{/* .Nothing */}}", &[]),
            ("{{if eq .Node.ID `x`}}a{{else}}{{end}}", &[]),
            ("{{with .Node}}{{.Hostname}}{{end}} {{$x := 1}}{{$x.Y}}", &[]),
            ("{{.Service.Labels.foo}}", &["label .Service.Labels.foo"]),
            ("{{.Node.HostName}}", &["field .Node.HostName"]),
            ("{{.node.hostname}} {{env \"A\"}}", &["field .node.hostname", "function env"]),
            ("{{.Task.Slot.X}}", &["field .Task.Slot.X"]),
            ("{{}} {{ }}", &["empty", "empty"]),
            ("{{.Node.ID}", &["unclosed"]),
            ("{{ \"a }}", &["unclosed"]),
        ] {
            assert_eq!(problems(text), expected, "{text}");
        }
    }
}

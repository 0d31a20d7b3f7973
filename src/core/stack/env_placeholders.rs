//! Placeholders in env files that a step of the deploy fills in, as Ansible does with `REGION={{ region }}`.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use crate::stack::substitution_markers::{self, is_statement};

/// The placeholders of a deploy's env files, by the absolute path of each file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EnvPlaceholders(pub BTreeMap<PathBuf, EnvTemplate>);

/// An env file with placeholders.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EnvTemplate {
    /// Whether the deploy loads it to interpolate the stack. Otherwise, it is only the `env_file` of a service.
    pub is_loaded: bool,
    /// The lines that hold only a Jinja statement or comment.
    pub statements: Vec<String>,
    /// The values with placeholders, by the name of their variable.
    pub values: BTreeMap<String, TemplateValue>,
}

/// A value with placeholders.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TemplateValue {
    /// The text that is replaced.
    pub marks: Vec<String>,
    /// The Jinja statements that decide whether the variable is set.
    pub conditions: Vec<String>,
    /// The step, if it is not known to process this file. The value is then checked as it is written.
    pub unknown_fill_step: Option<UnknownFillStep>,
}

/// A step that fills in a file whose path is not known.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnknownFillStep {
    /// Such as `sed`.
    pub program: &'static str,
    /// The path from the root of the repository.
    pub script: String,
}

impl EnvPlaceholders {
    /// Returns the value of a variable in the file at an absolute path, if it has placeholders.
    pub fn in_file(&self, path: &Path, variable: &str) -> Option<&TemplateValue> {
        self.0.get(path)?.values.get(variable)
    }

    /// Returns the values with placeholders that the stack is interpolated with.
    pub fn loaded(&self) -> impl Iterator<Item = (&String, &TemplateValue)> {
        self.0.values().filter(|it| it.is_loaded).flat_map(|it| &it.values)
    }

    /// Returns the step for each value that is only guessed to be filled in.
    pub fn unknown_fill_steps(&self) -> impl Iterator<Item = &UnknownFillStep> {
        self.0
            .values()
            .flat_map(|it| it.values.values())
            .filter_map(|it| it.unknown_fill_step.as_ref())
    }

    /// Keeps only the values that are known to be filled in.
    pub fn withdraw_guesses(&mut self) {
        for template in self.0.values_mut() {
            template.values.retain(|_, it| it.is_filled());
        }
    }
}

impl EnvTemplate {
    /// Returns the file with its statements turned into comments, so that all offsets stay valid.
    pub(super) fn without_statements(&self, file: &[u8]) -> Vec<u8> {
        let mut file = file.to_vec();
        for line in file.split_mut(|it| *it == b'\n') {
            let text = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line).trim_ascii();
            if self.statements.iter().any(|it| it.as_bytes() == text) {
                line.fill(b'#');
            }
        }
        file
    }

    /// Whether a line starts with a Jinja statement or comment, and ends with one.
    pub fn is_statement(line: &str) -> bool {
        is_statement(line) && (line.ends_with("%}") || line.ends_with("#}"))
    }
}

impl TemplateValue {
    /// Whether a step is known to fill it in.
    pub fn is_filled(&self) -> bool {
        self.unknown_fill_step.is_none()
    }

    /// Returns the names of its unknown parts.
    pub(super) fn names(&self) -> Vec<String> {
        self.conditions.iter().chain(&self.marks).map(|it| substitution_markers::name(it)).collect()
    }

    /// Returns the `written` value with `${NAME}` for each unknown part. The other text stays, so that its edits show.
    pub(super) fn with_unknown_parts(&self, written: &str) -> String {
        let unknown = |mark: &str| format!("${{{}}}", substitution_markers::name(mark));
        let mut text = written.to_owned();
        for range in substitution_markers::find(written, &self.marks).into_iter().rev() {
            text.replace_range(range.clone(), &unknown(&written[range]));
        }
        self.conditions.iter().map(|it| unknown(it)).chain([text]).collect()
    }
}

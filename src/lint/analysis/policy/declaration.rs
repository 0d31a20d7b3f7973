//! The `[[policies]]` of a settings file.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Mutex, PoisonError};

use serde::Deserialize;
use toml::Spanned;

use crate::rules;
use crate::rules::framework::diagnostic::Severity;

/// A policy as the settings declare it.
#[derive(Clone, Debug)]
pub struct PolicyDeclaration {
    /// The rule id of its findings.
    pub id: &'static str,
    /// The path of the schema, relative to the settings file.
    pub schema: String,
    /// The bytes of that path in the settings file.
    pub schema_range: Range<usize>,
    pub message: Option<String>,
    /// The severity of its findings. `None` if the level is `off`.
    pub level: Option<Severity>,
}

impl PolicyDeclaration {
    /// An error about the schema. `reason` completes "the schema `PATH` …".
    pub(super) fn error(&self, reason: &str, help: Option<&str>) -> PolicyError {
        let message = format!("the schema `{}` {reason}", self.schema);
        PolicyError { range: self.schema_range.clone(), message, help: help.map(str::to_owned) }
    }
}

/// A reason why a policy cannot be used.
#[derive(Debug)]
pub struct PolicyError {
    /// The bytes at fault in the settings file.
    pub range: Range<usize>,
    pub message: String,
    pub help: Option<String>,
}

#[derive(Deserialize)]
struct SettingsFile {
    #[serde(default)]
    policies: Vec<PolicyTable>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields, expecting = "a table under `[[policies]]`")]
struct PolicyTable {
    id: Spanned<String>,
    schema: Spanned<String>,
    message: Option<String>,
    level: Option<Spanned<String>>,
}

/// Reads the policies from the text of a settings file, which must be valid TOML.
///
/// A *policy* is a team's own rule: a `[[policies]]` table with an `id` and the path of a JSON Schema that every
/// service must satisfy. The schema itself is read later.
///
/// # Errors
///
/// The first key that is missing, unknown or invalid.
pub fn declarations(text: &str) -> Result<Vec<PolicyDeclaration>, PolicyError> {
    let file: SettingsFile = toml::from_str(text).map_err(|error| PolicyError {
        range: error.span().unwrap_or_default(),
        // Serde speaks of fields, but TOML has keys.
        message: error.message().replace(" field ", " key "),
        help: None,
    })?;

    let mut policies: Vec<PolicyDeclaration> = Vec::new();
    for table in file.policies {
        let id = table.id.get_ref().as_str();
        if !is_valid_id(id) {
            let help = "use lower-case letters, digits and `-`, as in `memory-limit`";
            return Err(invalid(&table.id, "is not a valid id", help));
        }
        // Policies share one namespace with the built-in rules, including those that earlier releases had.
        let is_taken = rules::lookup(id).is_some()
            || rules::is_gone(id)
            || policies.iter().any(|it| it.id == id);
        if is_taken {
            return Err(invalid(&table.id, "is the id of another rule", "choose another id"));
        }

        // A message can be written on several lines, but a finding shows it on one.
        let message = table.message.map(|it| it.split_whitespace().collect::<Vec<_>>().join(" "));
        policies.push(PolicyDeclaration {
            id: intern(id),
            schema_range: table.schema.span(),
            schema: table.schema.into_inner(),
            message: message.filter(|it| !it.is_empty()),
            // A violation is an error by default. `None` stands for `level = "off"`.
            level: table.level.as_ref().map_or(Ok(Some(Severity::Error)), level)?,
        });
    }
    Ok(policies)
}

/// Whether an id has only lower-case letters, digits and `-`, and starts with a letter.
fn is_valid_id(id: &str) -> bool {
    id.starts_with(|it: char| it.is_ascii_lowercase())
        && id.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit() || it == b'-')
}

fn level(written: &Spanned<String>) -> Result<Option<Severity>, PolicyError> {
    match written.get_ref().trim().to_lowercase().as_str() {
        "off" => Ok(None),
        word => Severity::parse(word).map(Some).ok_or_else(|| {
            invalid(written, "is not a valid value", "use one of off, hint, info, warning, error")
        }),
    }
}

fn invalid(value: &Spanned<String>, reason: &str, help: &str) -> PolicyError {
    let message = format!("`{}` {reason}", value.get_ref());
    PolicyError { range: value.span(), message, help: Some(help.to_owned()) }
}

/// Returns an id that lives as long as those of the built-in rules. Each distinct id is allocated once,
/// however often the language server reads the settings.
fn intern(id: &str) -> &'static str {
    static IDS: Mutex<BTreeSet<&'static str>> = Mutex::new(BTreeSet::new());
    let mut ids = IDS.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = ids.get(id) {
        return known;
    }
    let id: &'static str = String::leak(id.to_owned());
    ids.insert(id);
    id
}

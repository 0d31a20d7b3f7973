//! The custom HTTP headers of the Docker CLI, with which a gateway such as Portainer authenticates.

use std::collections::BTreeMap;
use std::fmt;

use crate::remote::engine::error::{EngineErrorKind, Error};

/// Headers that describe the connection, and that a user cannot replace.
const RESERVED: &[&str] =
    &["connection", "content-length", "host", "transfer-encoding", "user-agent"];

/// Headers for every request. Their values are secret, so `Debug` shows only the names.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Headers(BTreeMap<String, String>);

impl fmt::Debug for Headers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.keys()).finish()
    }
}

impl Headers {
    /// Takes `HttpHeaders` of `config.json`. Fails if a name or a value is not valid in HTTP.
    pub(super) fn new(place: &str, mut headers: BTreeMap<String, String>) -> Result<Self, Error> {
        let is_token = |c: char| c.is_ascii_alphanumeric() || "!#$%&'*+-.^_`|~".contains(c);
        let is_valid = |(name, value): (&String, &String)| {
            !name.is_empty() && name.chars().all(is_token) && !value.contains(['\r', '\n', '\0'])
        };
        if !headers.iter().all(is_valid) {
            return Err(Error::at(place, EngineErrorKind::Header));
        }
        headers.retain(|name, _| !RESERVED.iter().any(|it| it.eq_ignore_ascii_case(name)));
        Ok(Self(headers))
    }

    /// Parses `DOCKER_CUSTOM_HEADERS`: one line of CSV whose fields are `name=value`.
    pub(super) fn parse(text: &str) -> Result<Self, Error> {
        const PLACE: &str = "DOCKER_CUSTOM_HEADERS";
        let invalid = || Error::at(PLACE, EngineErrorKind::Header);

        let mut headers = BTreeMap::new();
        for field in csv_fields(text).ok_or_else(invalid)? {
            let (name, value) = field.split_once('=').ok_or_else(invalid)?;
            headers.insert(name.trim().to_owned(), value.to_owned());
        }
        Self::new(PLACE, headers)
    }

    /// Returns the name and the value of each header.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// Masks the values in a message from a server, also without a prefix such as `Bearer`.
    pub(super) fn mask(&self, message: &str) -> String {
        let secrets = self.0.values().filter_map(|it| it.split_whitespace().next_back());
        secrets.fold(message.to_owned(), |message, secret| message.replace(secret, "***"))
    }
}

/// Splits one line of CSV. Returns `None` if a quote stays open.
fn csv_fields(text: &str) -> Option<Vec<String>> {
    let mut fields = Vec::new();
    let mut field = String::new();
    let mut is_quoted = false;

    let mut characters = text.trim_end_matches(['\r', '\n']).chars().peekable();
    while let Some(character) = characters.next() {
        match character {
            '"' if is_quoted && characters.next_if_eq(&'"').is_some() => field.push('"'),
            '"' => is_quoted = !is_quoted,
            ',' if !is_quoted => fields.push(std::mem::take(&mut field)),
            other => field.push(other),
        }
    }

    fields.push(field);
    if is_quoted { None } else { Some(fields) }
}

//! Answers the `WWW-Authenticate` challenge of a registry, with a password or a token.

use std::collections::BTreeMap;

use serde_json::Value;
use ureq::http::Uri;

use crate::remote::engine::percent_encoded;
use crate::remote::registry::RegistryError;
use crate::remote::registry::http::{
    RegistryRequest, RegistryResponse, RegistryTransport, resolve,
};
use crate::remote::registry::login::RegistryCredentials;

/// The kind of authorization that a registry requires.
pub(super) enum Challenge {
    Basic,
    Bearer {
        /// The address of the token service, or the reason why it must not be used.
        realm: Result<Uri, RegistryError>,
        service: Option<String>,
        scope: Option<String>,
    },
}

/// Returns the token in the response of a token server. `has_login` says whether the request had one.
fn token_of(response: &RegistryResponse, has_login: bool) -> Result<String, RegistryError> {
    match response.status {
        200 => {}
        status if response.is_foreign => return Err(RegistryError::Status(status)),
        400 | 401 | 403 if has_login => return Err(RegistryError::LoginRefused),
        401 | 403 => return Err(RegistryError::LoginRequired),
        status => return Err(RegistryError::Status(status)),
    }

    let json: Value = serde_json::from_slice(&response.body).unwrap_or_default();
    let mut tokens = ["token", "access_token"].into_iter().filter_map(|key| json[key].as_str());
    tokens.find(|token| !token.is_empty()).map(str::to_owned).ok_or(RegistryError::Invalid)
}

impl Challenge {
    /// Returns the challenge to answer among the `headers` that `registry` sent. Like Docker, it prefers a token, which
    /// needs no login for a public image.
    pub(super) fn choose(headers: &[String], registry: &Uri) -> Option<Self> {
        let offered = headers.iter().flat_map(|it| split_challenges(it));
        let known = offered.filter_map(|it| Self::parse(it, registry));
        known.min_by_key(|it| matches!(it, Self::Basic))
    }

    /// Parses one challenge. Returns `None` for other schemes.
    fn parse(challenge: &str, registry: &Uri) -> Option<Self> {
        let (scheme, rest) = challenge.split_once(' ').unwrap_or((challenge, ""));
        if scheme.eq_ignore_ascii_case("basic") {
            return Some(Self::Basic);
        }
        if !scheme.eq_ignore_ascii_case("bearer") {
            return None;
        }

        let mut parameters = parameters(rest);
        let realm = parameters.remove("realm")?;
        Some(Self::Bearer {
            realm: resolve(registry, &realm),
            service: parameters.remove("service"),
            scope: parameters.remove("scope"),
        })
    }

    /// Returns the repository that the registry names in its challenge.
    pub(super) fn repository(&self) -> Option<&str> {
        let Self::Bearer { scope, .. } = self else { return None };
        Some(scope.as_ref()?.strip_prefix("repository:")?.rsplit_once(':')?.0)
    }

    /// Answers a registry's `WWW-Authenticate` challenge. Returns the value of the header `Authorization` for pulling
    /// from `repository`.
    ///
    /// A Basic challenge needs the `login` itself. For a Bearer challenge, a token is requested from the URL in its
    /// `realm`, which for public images works without a login.
    pub(super) fn answer(
        &self,
        transport: &RegistryTransport,
        repository: &str,
        login: Option<&RegistryCredentials>,
    ) -> Result<String, RegistryError> {
        let Self::Bearer { realm, service, .. } = self else {
            return login.map(RegistryCredentials::basic).ok_or(RegistryError::LoginRequired);
        };
        // `realm` holds an error if the challenge has no usable URL.
        let realm = realm.clone()?;

        let scope = format!("repository:{repository}:pull");
        let mut fields = vec![("scope", scope.as_str())];
        fields.extend(service.as_deref().map(|it| ("service", it)));

        // An identity token is sent in a form. Otherwise the fields go into the URL, and a password into a header.
        let request = RegistryRequest {
            is_head: false,
            accept: "application/json",
            authorization: None,
            form: None,
        };
        let response = if let Some(token) = login.and_then(RegistryCredentials::identity_token) {
            fields.push(("grant_type", "refresh_token"));
            fields.extend([("refresh_token", token), ("client_id", "swarm-plan")]);
            transport.send(realm, RegistryRequest { form: Some(&encode(&fields)), ..request })?
        } else {
            let separator = if realm.query().is_some() { '&' } else { '?' };
            let url = format!("{realm}{separator}{}", encode(&fields));
            let url = url.parse().map_err(|_| RegistryError::Invalid)?;
            let basic = login.map(RegistryCredentials::basic);
            transport.send(url, RegistryRequest { authorization: basic.as_deref(), ..request })?
        };

        let token = token_of(&response, login.is_some())?;
        Ok(format!("Bearer {token}"))
    }
}

/// Splits a header such as `Basic realm="a", Bearer realm="b",service="c"` into its challenges. Commas also separate the
/// parameters of one challenge, but those start with a name and `=`.
fn split_challenges(header: &str) -> Vec<&str> {
    let mut challenges = Vec::new();
    let mut start = 0;
    let mut is_quoted = false;
    for (at, character) in header.char_indices() {
        is_quoted ^= character == '"';
        if character != ',' || is_quoted {
            continue;
        }
        // Skip the word after the comma. If no `=` follows, that word is a scheme, and starts the next challenge.
        let after_word = header[at + 1..].trim_start().trim_start_matches(|it| !" =,".contains(it));
        if !after_word.trim_start().starts_with('=') {
            challenges.push(header[start..at].trim());
            start = at + 1;
        }
    }
    challenges.push(header[start..].trim());
    challenges
}

/// Parses `name="value",name=value`. The names are returned in lower case.
fn parameters(mut text: &str) -> BTreeMap<String, String> {
    let mut parameters = BTreeMap::new();
    while let Some((name, rest)) = text.split_once('=') {
        let (value, rest) = match rest.strip_prefix('"') {
            Some(quoted) => quoted.split_once('"').unwrap_or((quoted, "")),
            None => rest.split_once(',').unwrap_or((rest, "")),
        };
        let name = name.trim_matches([',', ' ']).to_ascii_lowercase();
        parameters.entry(name).or_insert_with(|| value.to_owned());
        text = rest;
    }
    parameters
}

/// Encodes fields as a query or a form.
fn encode(fields: &[(&str, &str)]) -> String {
    let pairs = fields.iter().map(|(name, value)| format!("{name}={}", percent_encoded(value)));
    pairs.collect::<Vec<_>>().join("&")
}

#[cfg(test)]
mod tests {
    use super::{Challenge, Uri};

    #[test]
    fn a_header_can_have_several_challenges() {
        let registry = Uri::from_static("https://registry.example.org/v2/");
        let bearer = r#"Bearer realm="/token", scope="repository:shop:pull,push""#;
        for header in [
            bearer.to_owned(),
            format!(r#"Basic realm="a, b", {bearer}"#),
            format!("{bearer},Basic"),
        ] {
            let challenge = Challenge::choose(std::slice::from_ref(&header), &registry);
            assert_eq!(
                challenge.as_ref().and_then(Challenge::repository),
                Some("shop"),
                "{header}"
            );
        }
    }
}

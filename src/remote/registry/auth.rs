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
    /// Parses a header that `registry` sent. Returns `None` for other schemes.
    pub(super) fn parse(header: &str, registry: &Uri) -> Option<Self> {
        let (scheme, rest) = header.trim().split_once(' ').unwrap_or((header, ""));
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

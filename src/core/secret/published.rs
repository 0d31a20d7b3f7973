//! Keys that are no secret: the examples of manuals, and keys that are meant for browsers.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::Value;

/// The starts of the example keys.
const EXAMPLES: [&str; 7] = [
    // The sample configuration of ClickHouse, and test vectors of AES.
    "00112233445566778899aabbccddeeff",
    "ffeeddccbbaa99887766554433221100",
    "000102030405060708090a0b0c0d0e0f",
    // The emulators of Azure Storage and Cosmos DB.
    "Eby8vdM02xNOcqFlqUwJ",
    "C2y6yDjf5/R+ob0N8A7C",
    // The test keys of reCAPTCHA and Turnstile.
    "6LeIxAcTAAAAA",
    "1x00000000000000000000",
];

/// The starts of the keys that web applications send to every visitor.
const BROWSER_PREFIXES: [&str; 3] = [
    // Supabase
    "sb_publishable_",
    // Mapbox
    "pk.eyJ",
    // PostHog
    "phc_",
];

/// Whether a value is a key that anyone may know.
pub(crate) fn is_published_key(value: &str) -> bool {
    is_example_key(value) || is_anonymous_token(value) || is_browser_key(value)
}

/// Whether a value is only a key with one of the [`BROWSER_PREFIXES`].
fn is_browser_key(value: &str) -> bool {
    let rest = BROWSER_PREFIXES.iter().find_map(|it| value.strip_prefix(it));
    rest.is_some_and(|it| {
        it.len() >= 20
            && it.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte))
    })
}

/// Whether a value is a JSON web token with the role `anon`, which Supabase applications send to every visitor.
fn is_anonymous_token(value: &str) -> bool {
    let [header, payload, signature] = value.splitn(3, '.').collect::<Vec<_>>()[..] else {
        return false;
    };
    let is_only_token = header
        .bytes()
        .chain(signature.bytes())
        .all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it));
    let claims = URL_SAFE_NO_PAD.decode(payload.trim_end_matches('=')).unwrap_or_default();
    is_only_token && serde_json::from_slice::<Value>(&claims).is_ok_and(|it| it["role"] == "anon")
}

/// Whether a value is the example key of a manual. Those of AWS say so at their end.
fn is_example_key(value: &str) -> bool {
    EXAMPLES.iter().any(|it| value.starts_with(it))
        || (value.len() >= 20 && (value.ends_with("EXAMPLE") || value.ends_with("EXAMPLEKEY")))
}

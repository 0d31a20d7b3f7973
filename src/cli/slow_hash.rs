//! Salted, slow hashes, with which a file can record values that it must not show.

use std::num::NonZeroU32;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::pbkdf2;
use serde_json::Value;

/// Makes each guess slow for someone who has the file. It is a part of the format, so a file cannot ask for more.
const ITERATIONS: NonZeroU32 = NonZeroU32::new(100_000).expect("not zero");

/// Returns a random salt in base64.
pub(super) fn new_salt() -> Result<String, getrandom::Error> {
    let mut salt = [0; 16];
    getrandom::fill(&mut salt)?;
    Ok(STANDARD.encode(salt))
}

/// Returns the hash in base64.
pub(super) fn hash(salt: &str, values: Vec<Value>) -> String {
    let text = Value::from(values).to_string();
    let mut hash = [0; 32];
    pbkdf2::derive(
        pbkdf2::PBKDF2_HMAC_SHA256,
        ITERATIONS,
        salt.as_bytes(),
        text.as_bytes(),
        &mut hash,
    );
    STANDARD.encode(hash)
}

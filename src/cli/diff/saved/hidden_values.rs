//! The hash with which saved changes notice that a hidden value was replaced, since all masks look alike.

use std::num::NonZeroU32;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use ring::pbkdf2;
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The field of the saved document that has the hash.
pub(super) const FIELD: &str = "hidden_values";

/// Makes each guess slow for someone who has the file. It is a part of the format, so a file cannot ask for more.
const ITERATIONS: NonZeroU32 = NonZeroU32::new(100_000).expect("not zero");

/// One salted hash of all new values that a file hides. A hash for each would be slower to check, and easier to guess.
#[derive(Serialize, Deserialize)]
pub(super) struct HiddenValuesHash {
    /// In base64.
    salt: String,
    /// In base64.
    pbkdf2_sha256: String,
}

impl HiddenValuesHash {
    /// Hashes the real `values` with a random salt.
    pub(super) fn new(values: &[Value]) -> Result<Self, getrandom::Error> {
        let mut salt = [0; 16];
        getrandom::fill(&mut salt)?;
        Ok(Self::with_salt(STANDARD.encode(salt), values))
    }

    /// Whether these are the real `values` behind the masks.
    pub(super) fn is_of(&self, values: &[Value]) -> bool {
        Self::with_salt(self.salt.clone(), values).pbkdf2_sha256 == self.pbkdf2_sha256
    }

    fn with_salt(salt: String, values: &[Value]) -> Self {
        let text = Value::from(values).to_string();
        let mut hash = [0; 32];
        pbkdf2::derive(
            pbkdf2::PBKDF2_HMAC_SHA256,
            ITERATIONS,
            salt.as_bytes(),
            text.as_bytes(),
            &mut hash,
        );
        Self { salt, pbkdf2_sha256: STANDARD.encode(hash) }
    }
}

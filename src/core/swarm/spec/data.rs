//! The content of a secret or config, which is never shown in debug output.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde::{Deserialize, Serialize};
use std::fmt;

/// Binary content, stored in the base64 encoding that the API uses.
#[derive(Clone, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Data(String);

impl Data {
    pub fn new(bytes: &[u8]) -> Self {
        Self(STANDARD.encode(bytes))
    }

    /// Content that only the deploy has. It is not valid base64, so it equals no real content.
    pub fn unknown() -> Self {
        Self("(unknown)".to_owned())
    }

    /// Returns the content as base64.
    pub fn base64(&self) -> &str {
        &self.0
    }

    /// Returns the decoded content, or `None` if it is not valid base64.
    pub fn bytes(&self) -> Option<Vec<u8>> {
        STANDARD.decode(&self.0).ok()
    }

    /// The content's size in bytes.
    pub fn len(&self) -> usize {
        let text = self.0.trim_end_matches('=');
        text.len() / 4 * 3 + text.len() % 4 * 3 / 4
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl fmt::Debug for Data {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.len())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_size_is_counted_without_decoding() {
        for size in 0..9 {
            assert_eq!(Data::new(&vec![7; size]).len(), size);
        }
    }

    #[test]
    fn the_content_stays_out_of_debug_output() {
        assert_eq!(format!("{:?}", Data::new(b"hunter2")), "7 bytes");
    }
}

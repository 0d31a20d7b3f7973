//! The hash with which saved changes notice that a hidden value was replaced, since all masks look alike. It also
//! covers what the deploy sends for new objects, which the changes only name.

use serde::{Deserialize, Serialize};
use serde_json::Value;
use swarm_plan_core::plural::join_at_most;

use crate::cli::slow_hash::{hash, new_salt};

/// The field of the saved document that has the hash.
pub(super) const FIELD: &str = "hidden_values";

/// The most values that a message names as those that might have changed.
const MAX_SUSPECTS: usize = 6;

/// One salted hash of all new values that a file hides. A hash for each would be slower to check, and easier to guess.
#[derive(Serialize, Deserialize)]
pub(super) struct HiddenValuesHash {
    /// In base64.
    salt: String,
    /// In base64.
    pbkdf2_sha256: String,
    /// The parts of new objects that the hash covers, such as `content of config shop_site`. Those that were unknown
    /// are left out, and the files of earlier releases have none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    covers: Vec<String>,
}

/// The real values that a file doesn't show.
#[derive(Default)]
pub(super) struct HiddenValues {
    /// Those behind its masks, in the order of the file.
    pub masked: Vec<Value>,
    /// The known parts of its new objects, each with a description, in the order of the file.
    pub sent: Vec<(String, Value)>,
}

impl HiddenValues {
    pub(super) fn is_empty(&self) -> bool {
        self.masked.is_empty() && self.sent.is_empty()
    }
}

impl HiddenValuesHash {
    /// Hashes the real `values` with a random salt.
    pub(super) fn new(values: HiddenValues) -> Result<Self, getrandom::Error> {
        let salt = new_salt()?;
        let (covers, sent): (Vec<_>, Vec<_>) = values.sent.into_iter().unzip();
        Ok(Self { pbkdf2_sha256: hash(&salt, [values.masked, sent].concat()), salt, covers })
    }

    /// Returns a message if the current `values` differ from those that were hashed when `diff --output` saved the
    /// changes for review, or lack a part that the hash covers. There is one hash for all values, so for a mismatch the
    /// message can only list those that might have changed.
    pub(super) fn difference(&self, values: HiddenValues) -> Option<String> {
        let mut suspects = Vec::new();
        // If the hash covers no new object, a mismatch can only come from a masked value, even if none is left.
        if !values.masked.is_empty() || self.covers.is_empty() {
            suspects.push("a hidden value".to_owned());
        }

        // Hash the same values in the same order: the masked ones, then the parts of new objects that `covers` names,
        // such as `content of config shop_site`.
        let mut hashed = values.masked;
        let mut sent = values.sent.into_iter();
        for covered in &self.covers {
            let Some((_, value)) = sent.find(|(description, _)| description == covered) else {
                return Some(format!("the review had the {covered}, which this job cannot see"));
            };
            hashed.push(value);
            suspects.push(format!("the {covered}"));
        }

        let has_changed = hash(&self.salt, hashed) != self.pbkdf2_sha256;
        has_changed.then(|| format!("{} has changed", join_at_most(&suspects, MAX_SUSPECTS, "or")))
    }
}

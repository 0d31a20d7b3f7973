//! Human-readable messages, such as errors from Docker, findings and advice.

use std::borrow::{Borrow, Cow};
use std::fmt;
use std::ops::Deref;

use ref_cast::{RefCastCustom, ref_cast_custom};
use serde::Serialize;

/// A human-readable message. It dereferences to `str`.
///
/// The wording of a message can change between releases. To make a decision, inspect the typed value
/// that the message was made from, and do not search the message.
///
/// ```
/// use swarm_plan_core::sentence::Sentence;
///
/// let message = Sentence::from("no suitable\n  node");
/// assert_eq!(message.in_one_line(), "no suitable node");
/// ```
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord, Hash, RefCastCustom, Serialize)]
#[repr(transparent)]
#[serde(transparent)]
pub struct Sentence {
    text: String,
}

impl Sentence {
    /// Creates a message from a string.
    pub fn new(text: impl Into<String>) -> Self {
        Self { text: text.into() }
    }

    /// Borrows a `String` as a message, without copying it.
    #[ref_cast_custom]
    pub const fn of(text: &String) -> &Self;

    /// Splits the message at backticks. The pieces alternate between prose and code.
    pub fn pieces(&self) -> impl Iterator<Item = &str> {
        self.text.split('`')
    }

    /// Returns the message with each run of whitespace replaced by one space.
    pub fn in_one_line(&self) -> Self {
        Self::new(self.text.split_whitespace().collect::<Vec<_>>().join(" "))
    }

    /// Removes the middle of a very long message.
    ///
    /// Docker repeats invalid values in full, and the explanation comes before or after the value.
    /// The remaining end starts at a word boundary, because the code that masks secrets would not
    /// recognize the tail of a secret.
    pub fn shortened(self) -> Self {
        const BEFORE: usize = 400;
        const AFTER: usize = 150;
        let text = &self.text;
        if text.len() <= BEFORE + AFTER {
            return self;
        }

        let is_boundary = |at: &usize| text.is_char_boundary(*at);
        let start = (0..=BEFORE).rev().find(is_boundary).unwrap_or_default();
        let end = (text.len() - AFTER..text.len()).find(is_boundary).unwrap_or(text.len());
        let space = text[end..].find(char::is_whitespace);
        let end = space.map_or(text.len(), |at| end + at);
        Self::new(format!("{}…{}", &text[..start], &text[end..]))
    }
}

impl Deref for Sentence {
    type Target = str;

    fn deref(&self) -> &str {
        &self.text
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.text)
    }
}

impl fmt::Debug for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(&self.text, f)
    }
}

impl AsRef<str> for Sentence {
    fn as_ref(&self) -> &str {
        &self.text
    }
}

impl Borrow<str> for Sentence {
    fn borrow(&self) -> &str {
        &self.text
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Self::new(text)
    }
}

impl From<&str> for Sentence {
    fn from(text: &str) -> Self {
        Self::new(text)
    }
}

impl From<&String> for Sentence {
    fn from(text: &String) -> Self {
        Self::new(text)
    }
}

impl From<Cow<'_, str>> for Sentence {
    fn from(text: Cow<'_, str>) -> Self {
        Self::new(text)
    }
}

impl From<&Sentence> for Sentence {
    fn from(sentence: &Sentence) -> Self {
        sentence.clone()
    }
}

impl From<Sentence> for String {
    fn from(sentence: Sentence) -> Self {
        sentence.text
    }
}

impl From<&Sentence> for String {
    fn from(sentence: &Sentence) -> Self {
        sentence.text.clone()
    }
}

/// Implements `PartialEq` between `Sentence` and each string type, in both directions.
macro_rules! equals {
    ($($text:ty),+) => {$(
        impl PartialEq<$text> for Sentence {
            fn eq(&self, text: &$text) -> bool {
                self.text == *text
            }
        }

        impl PartialEq<Sentence> for $text {
            fn eq(&self, sentence: &Sentence) -> bool {
                *self == sentence.text
            }
        }
    )+};
}

equals!(str, &str, String, Cow<'_, str>);

//! Compares a value of saved changes, in which masks can stand for secrets, with a real one.

use serde_json::Value;
use swarm_plan_core::private::{MASK, StoredHash};

/// What a mask in a saved value can stand for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MaskMeaning {
    /// Any text. Something else shows whether that has changed: a hash, or the version of the service.
    AnyText,
    /// One character for each of its asterisks, as in the files of earlier releases.
    SameLength,
}

/// A run of a saved text.
enum SavedPart<'a> {
    Shown(&'a str),
    Hidden { asterisks: usize },
}

/// Splits a text of saved changes into the parts that it shows and the runs of asterisks that mask secrets.
fn parts(saved: &str) -> Vec<SavedPart<'_>> {
    let mut parts = Vec::new();
    for word in saved.split_inclusive(' ') {
        // In a word without `MASK`, asterisks are literal, as in `* * * * *` or `**/*.log`. The exception is a short
        // password in a URL, as in `redis://:**@db`, in a file that has one asterisk for each hidden character.
        let has_mask = word.contains(MASK) || (word.contains("://") && word.contains("*@"));
        let mut rest = word;
        while let Some(start) = rest.find('*').filter(|_| has_mask) {
            let after = rest[start..].trim_start_matches('*');
            parts.push(SavedPart::Shown(&rest[..start]));
            parts.push(SavedPart::Hidden { asterisks: rest.len() - start - after.len() });
            rest = after;
        }
        parts.push(SavedPart::Shown(rest));
    }
    parts
}

/// Whether any part of a `saved` value is masked.
pub(super) fn has_mask(saved: &Value) -> bool {
    any_text(saved, &|text| parts(text).iter().any(|it| matches!(it, SavedPart::Hidden { .. })))
}

/// Whether a snapshot has hashed any part of a value. An image digest does not count.
pub(super) fn has_hash(value: &Value) -> bool {
    any_text(value, &|text| {
        StoredHash::all_in(text)
            .any(|(at, hash)| hash.is_salted() || !text[..at.start].ends_with('@'))
    })
}

fn any_text(value: &Value, holds: &dyn Fn(&str) -> bool) -> bool {
    match value {
        Value::String(text) => holds(text),
        Value::Array(items) => items.iter().any(|it| any_text(it, holds)),
        Value::Object(map) => map.iter().any(|(key, it)| holds(key) || any_text(it, holds)),
        _ => false,
    }
}

impl MaskMeaning {
    /// Whether `saved` is `real` with any number of its secrets masked.
    pub(super) fn is_masked_form(self, saved: &Value, real: &Value) -> bool {
        match (saved, real) {
            (Value::String(saved), Value::String(real)) => self.is_masked_text(saved, real),
            (Value::Array(saved), Value::Array(real)) => {
                saved.len() == real.len()
                    && saved.iter().zip(real).all(|(saved, real)| self.is_masked_form(saved, real))
            }
            (Value::Object(saved), Value::Object(real)) => {
                let has_entry = |(key, value): (&String, &Value)| {
                    real.iter().any(|(name, real)| {
                        self.is_masked_text(key, name) && self.is_masked_form(value, real)
                    })
                };
                saved.len() == real.len() && saved.iter().all(has_entry)
            }
            _ => saved == real,
        }
    }

    fn is_masked_text(self, saved: &str, real: &str) -> bool {
        // The text between the masks that can stand for anything, with `None` for any one character.
        let mut segments: Vec<Vec<Option<char>>> = vec![Vec::new()];
        for part in parts(saved) {
            let last = segments.len() - 1;
            match (part, self) {
                (SavedPart::Shown(text), _) => segments[last].extend(text.chars().map(Some)),
                (SavedPart::Hidden { asterisks }, Self::SameLength) => {
                    segments[last].extend(std::iter::repeat_n(None, asterisks));
                }
                (SavedPart::Hidden { .. }, Self::AnyText) => segments.push(Vec::new()),
            }
        }
        has_segments(&real.chars().collect::<Vec<_>>(), &segments)
    }
}

/// Whether a text matches a pattern that has a wildcard between each two `segments`, like the glob `first*middle*last`.
/// Within a segment, `None` matches any one character.
fn has_segments(text: &[char], segments: &[Vec<Option<char>>]) -> bool {
    let is_at = |segment: &[Option<char>], at: usize| {
        let place = text.get(at..at + segment.len());
        place.is_some_and(|found| {
            found.iter().zip(segment).all(|(real, saved)| saved.is_none_or(|it| it == *real))
        })
    };
    let [first, middle @ .., last] = segments else {
        // A single segment has no wildcard, so it must match the whole text.
        return segments.iter().all(|only| only.len() == text.len() && is_at(only, 0));
    };

    let mut from = first.len();
    for segment in middle {
        let Some(at) = (from..=text.len()).find(|at| is_at(segment, *at)) else { return false };
        from = at + segment.len();
    }
    is_at(first, 0)
        && text.len().checked_sub(last.len()).is_some_and(|at| at >= from && is_at(last, at))
}

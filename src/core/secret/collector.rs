//! Collects the leaks of one text. If two overlap, the one that was added first is kept.

use crate::secret::leak::{Leak, LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::published::is_published_key;
use crate::secret::stand_in::is_stand_in;
use crate::secret::strength::is_sample;
use crate::secret::value::is_sentence;
use crate::secret::written::InterpolatedText;
use std::collections::BTreeMap;
use std::ops::Range;

/// A leak whose range refers to the interpolated text, not yet to the source.
#[derive(Clone, Debug)]
pub(super) struct RawLeak {
    pub range: Range<usize>,
    pub kind: LeakKind,
    pub name: Option<String>,
    pub gravity: LeakSeverity,
    pub certainty: SecretCertainty,
}

/// Whether the surroundings suggest that a value under a credential's name is not a credential.
fn is_doubtful(written: &InterpolatedText, leak: &RawLeak) -> bool {
    let Some(name) = &leak.name else { return false };
    let Some(value) = written.text.get(leak.range.clone()) else { return false };

    // Java ships its store of public certificates with this password.
    if value == "changeit" && name.to_ascii_lowercase().contains("store") {
        return true;
    }
    // Scripts print messages such as `echo "password: not found"`.
    let is_assigned = ["=\"", "='"].iter().any(|it| written.text[..leak.range.start].ends_with(it));
    written.is_script && !is_assigned && is_sentence(value)
}

/// The non-overlapping source ranges that have been classified as a leak or as harmless.
#[derive(Debug, Default)]
pub(super) struct LeakCollector {
    /// Maps the start of each range to its end and its leak, or `None` if the range is harmless.
    taken: BTreeMap<usize, (usize, Option<Leak>)>,
    /// Whether new leaks are [lookalikes](Leak::is_lookalike).
    adds_lookalikes: bool,
}

impl LeakCollector {
    /// Adds a leak, unless it overlaps a range that is already classified.
    ///
    /// The range of `found` is in the text after its variables were replaced, and is mapped back to the source
    /// here. This is also where the results of all detectors are toned down for values that are probably only
    /// examples.
    pub(super) fn add(&mut self, written: &InterpolatedText, found: RawLeak) {
        let range = written.range(&found.range);
        let in_default = written.in_default(&found.range);
        // `is_doubtful` recognizes values such as the message in a script's `echo "password: not found"`.
        let certainty =
            if is_doubtful(written, &found) { SecretCertainty::Low } else { found.certainty };
        let value = written.text.get(found.range.clone()).unwrap_or_default();
        // A published key is harmless. Reserving its range keeps other detectors from reporting it.
        if is_published_key(value) {
            return self.take(range, None);
        }

        // A token or private key keeps the gravity that its detector gave it, whatever words it contains.
        let has_secret_format = matches!(found.kind, LeakKind::Token { .. } | LeakKind::PrivateKey);
        let gravity = if has_secret_format {
            found.gravity
        } else if is_stand_in(&found, &written.text) {
            // The value or its surroundings show that it is not real, as the words of `fake_api_key` do.
            LeakSeverity::Placeholder
        } else if in_default && is_sample(value) {
            // A default such as `${PASSWORD:-changeme}` is probably an example.
            found.gravity.min(LeakSeverity::Minor)
        } else {
            found.gravity
        };
        let leak = Leak {
            kind: found.kind,
            name: found.name,
            gravity,
            certainty,
            in_default,
            length: value.chars().count(),
            is_lookalike: self.adds_lookalikes,
            range: range.clone(),
        };
        self.take(range, Some(leak));
    }

    /// Runs a `search`. If it `is_in_code`, what it finds is only a [lookalike](Leak::is_lookalike).
    pub(super) fn as_lookalikes_if(&mut self, is_in_code: bool, search: impl FnOnce(&mut Self)) {
        self.adds_lookalikes = is_in_code;
        search(self);
        self.adds_lookalikes = false;
    }

    /// Marks a range as harmless, so that later checks do not report it.
    pub(super) fn allow(&mut self, written: &InterpolatedText, range: &Range<usize>) {
        self.take(written.range(range), None);
    }

    fn take(&mut self, range: Range<usize>, leak: Option<Leak>) {
        let before = self.taken.range(..range.end).next_back();
        if range.is_empty() || before.is_some_and(|(_, (end, _))| *end > range.start) {
            return;
        }
        self.taken.insert(range.start, (range.end, leak));
    }

    /// Whether no leak or harmless range overlaps `range`.
    pub(super) fn is_free(&self, written: &InterpolatedText, range: &Range<usize>) -> bool {
        let range = written.range(range);
        let before = self.taken.range(..range.end).next_back();
        before.is_none_or(|(_, (end, _))| *end <= range.start)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.taken.is_empty()
    }

    /// Returns the leaks in source order.
    pub(super) fn leaks(self) -> Vec<Leak> {
        self.taken.into_values().filter_map(|(_, leak)| leak).collect()
    }
}

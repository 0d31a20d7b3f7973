//! Finds the private text of a swarm, the shell or an ignored env file in the values and sentences of a report.

use std::cell::RefCell;
use std::ops::Range;
use std::sync::Arc;

use swarm_plan_core::private::{PrivateText, looks_generated};
use swarm_plan_core::source::Span;

use crate::masking::mask::Vocabulary;
use crate::masking::mask::public::{MatchedSecretPart, PublicText, TextKind};

/// The rule for one stack, with the words of the program, which a private word must not turn into masks.
pub(super) struct PrivateMask {
    pub rule: Arc<PrivateText>,
    own_words: RefCell<PublicText>,
}

impl PrivateMask {
    pub(super) fn new(rule: Arc<PrivateText>, vocabulary: Vocabulary) -> Self {
        Self { rule, own_words: PublicText::new(vocabulary).into() }
    }

    /// Returns the byte ranges of all that is not known to be public in the value of a variable, label, option or command.
    pub(super) fn in_free_text(&self, text: &str) -> Vec<Range<usize>> {
        let mut ranges = self.rule.private_parts(text);
        ranges.extend(self.rule.hashes_in(text));
        ranges.extend(self.withheld_in_value(text));
        ranges
    }

    /// Returns the byte ranges of the withheld text in another field, and of the keys from free text that it repeats, as the
    /// path of a mount can.
    pub(super) fn in_typed_field(&self, text: &str) -> Vec<Range<usize>> {
        let mut ranges = self.rule.quoted_in(text);
        ranges.retain(|it| looks_generated(&text[it.clone()]));
        ranges.extend(self.withheld_in_value(text));
        ranges
    }

    /// Returns the byte ranges of the private pieces that any other text repeats.
    pub(super) fn quoted_in(&self, text: &str, kind: TextKind) -> Vec<Range<usize>> {
        let mut ranges = self.rule.quoted_in(text);
        ranges.retain(|it| kind == TextKind::Value || !self.is_own_word(text, it));

        let is_image_digest = |it: &Range<usize>| text[..it.start].ends_with('@');
        ranges.extend(self.rule.hashes_in(text).into_iter().filter(|it| !is_image_digest(it)));

        // An env file has many words such as `data` and `file`, which would turn `/var/lib/postgresql/data` into masks.
        let withheld = self.rule.withheld.in_message(text);
        ranges.extend(withheld.into_iter().filter(|it| !self.is_in_vocabulary(text, it)));
        if kind == TextKind::Value {
            ranges.extend(self.withheld_in_value(text));
        }
        ranges
    }

    /// Returns the byte ranges of the private pieces in a printed stack.
    pub(super) fn in_document(&self, text: &str) -> Vec<Range<usize>> {
        let mut ranges = self.rule.quoted_in(text);
        ranges.extend(self.rule.withheld.in_document(text));
        ranges
    }

    /// Returns the byte ranges at which the `message` of a finding quotes the ignored values at its `places`.
    pub(super) fn in_finding(&self, message: &str, places: &[Span]) -> Vec<Range<usize>> {
        let mut ranges = self.rule.withheld.in_finding(message, places);
        ranges.retain(|it| !self.is_own_word(message, it));
        ranges
    }

    /// Returns the byte ranges of the withheld text in a value. With `DATA=/srv/shop`, another path keeps its `srv`.
    fn withheld_in_value(&self, text: &str) -> Vec<Range<usize>> {
        let mut ranges = self.rule.withheld.pieces_in_value(text);
        ranges.retain(|it| !self.is_in_vocabulary(text, it));
        ranges.extend(self.rule.withheld.whole_variables_in(text));
        ranges
    }

    /// Whether these bytes of a `message` are a word of our own sentence or command, as `update` can be.
    fn is_own_word(&self, message: &str, range: &Range<usize>) -> bool {
        let (before, after) = (&message[..range.start], &message[range.end..]);
        let is_in_path = before.ends_with(['/', '?', '&', '@']) || after.starts_with(['/', '@']);
        // Docker's errors have values between double quotes.
        let is_in_string = !before.matches('"').count().is_multiple_of(2);

        let word = MatchedSecretPart::Word(&message[range.clone()].to_lowercase());
        !is_in_path
            && !is_in_string
            && self.own_words.borrow_mut().has(word, message, range, TextKind::Message)
    }

    /// Whether the program has these bytes of a `message` in any of its texts, or they are the name of an object.
    fn is_in_vocabulary(&self, message: &str, range: &Range<usize>) -> bool {
        let piece = message[range.clone()].to_lowercase();
        let part = if piece.chars().all(char::is_alphanumeric) {
            MatchedSecretPart::Word(&piece)
        } else {
            MatchedSecretPart::Literal(&piece)
        };
        self.own_words.borrow_mut().has(part, message, range, TextKind::Report)
    }
}

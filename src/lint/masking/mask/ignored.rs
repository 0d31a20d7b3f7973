//! The values of the env files that Git ignores, as the filter on finished output searches for them.

use std::collections::BTreeSet;
use std::ops::Range;

use swarm_plan_core::memo::{MultiSearchMode, searcher};
use swarm_plan_core::private::pieces;

use crate::masking::mask::matcher::SecretMatcher;
use crate::masking::mask::public::{PublicText, TextKind};

/// The number of digits to which reports shorten a digest.
const SHORT_DIGEST: usize = 12;

/// These values, and the names among them that a report shows.
#[derive(Debug, Default)]
pub(super) struct IgnoredValues {
    /// Those of the files that a deploy script loads.
    pub loaded: SecretMatcher,
    /// Those of the files that the user names, and the keys in the shell. Unlike the others, they can be sent to a registry as a part of an image.
    pub named: SecretMatcher,
    /// The pieces of the images and hosts that reports show.
    shown: BTreeSet<String>,
}

impl IgnoredValues {
    /// Leaves a piece of an image or a host readable.
    pub(super) fn show(&mut self, piece: &str) {
        if piece.bytes().all(|it| it.is_ascii_hexdigit()) {
            self.shown.extend(piece.get(..SHORT_DIGEST).map(str::to_owned));
        }
        self.shown.extend([piece.to_owned(), piece.to_ascii_lowercase()]);
    }

    /// Returns the byte ranges of a finished `report` that quote a `loaded` or `named` value, and so must be hidden.
    /// Those come from env files that Git ignores, or are keys in the shell.
    ///
    /// A match stays readable if `public` allows it, or if it is inside a piece of an image or a host in `self.shown`.
    pub(super) fn find(&self, report: &str, public: &mut PublicText) -> Vec<Range<usize>> {
        let mut found = self.loaded.find(report, TextKind::Report, public);
        found.extend(self.named.find(report, TextKind::Report, public));
        if found.is_empty() || self.shown.is_empty() {
            return found;
        }

        let finder = searcher(&self.shown, MultiSearchMode::Longest);
        let shown = finder.iter().flat_map(|it| it.find_iter(report));
        // The image `example` doesn't make that word readable in the host `shop.example.org`.
        let shown = shown.map(|it| it.range()).filter(|it| !is_inside_name(report, it));
        let shown = pieces::merged(shown.collect());
        // Keep the matches that are not completely inside a shown range. Those ranges are sorted and don't overlap.
        found.retain(|word| {
            let around = shown.get(shown.partition_point(|it| it.end < word.end));
            around.is_none_or(|it| word.start < it.start)
        });
        found
    }
}

/// Whether these bytes of a `report` are only a part of a name, as the image `example` is of the host `shop.example.org`.
fn is_inside_name(report: &str, range: &Range<usize>) -> bool {
    let before = report[..range.start].strip_suffix(['.', '-']);
    let after = report[range.end..].strip_prefix(['.', '-']);
    before.is_some_and(|it| it.ends_with(char::is_alphanumeric))
        || after.is_some_and(|it| it.starts_with(char::is_alphanumeric))
}

//! Decides which free text from a swarm or a shell may be shown: it is private unless it is known to be public.
//!
//! Free text is the value of a variable, a label or an option, or a word of a command. It is split into `pieces`. A piece
//! is public if Git has it, if it is a name, or if its `shape` is common. [`PrivateText`] holds that knowledge for one
//! stack. A snapshot has a `hash` in the place of each private piece. Of a running value, a report shows the pieces
//! that a commit has, as in `redis://:***@cache/0`.
//!
//! What comes from an env file that Git ignores is `withheld`, even where a name would be public. `naming` prints the
//! variable in the place of a private value.
//!
//! The changed lines of a `config` and of a `script` have rules of their own.
//!
//! The detectors in `secret` are a second layer, which can only hide more.

pub mod config;
mod hash;
pub(crate) mod ignored_file;
mod naming;
pub(crate) mod numbers;
pub mod pieces;
mod places;
pub mod script;
mod shape;
#[cfg(test)]
mod tests;
mod withheld;

pub use hash::{Salt, StoredHash};
pub use naming::OutsideVariable;
pub(crate) use shape::has_common_piece;
pub use shape::{generated_pieces, looks_generated};
pub use withheld::WithheldText;

use std::collections::BTreeSet;
use std::fmt;
use std::ops::Range;
use std::sync::Arc;

use rustc_hash::FxHashSet;

use crate::private::places::PlacedItems;
use crate::private::shape::{SHORTEST_RUN, is_common};
use crate::private::withheld::has_whole_or_start;

/// What a report prints in the place of a private part, whatever its length is.
pub const MASK: &str = "***";

/// The fewest bytes of a number or a common word that a mask names by its variable.
const SHORTEST_NAMED: usize = 4;

/// The pieces of a whole swarm, which all its stacks share.
#[derive(Default)]
pub struct SwarmPieces {
    /// Those of names, typed fields and the hosts that proxies serve. They are public.
    pub(crate) names: FxHashSet<String>,
    /// Those of free text that look generated. Without the files of a stack, nothing else in it is private.
    pub(crate) generated: FxHashSet<String>,
}

/// What the free text of a report comes from, which decides how much has to be proved.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum TextOrigin {
    /// A swarm and the files of its stack. Every piece needs a proof.
    #[default]
    SwarmAndFiles,
    /// A swarm alone. There is no repository to ask, so plain words are public too.
    Swarm,
    /// Files alone. Only the values from the shell need a proof.
    Files,
}

/// What is known to be public in one stack. All other free text is private.
#[derive(Clone, Default)]
pub struct PrivateText {
    origin: TextOrigin,
    swarm: Arc<SwarmPieces>,
    /// The pieces that Git has, and those of the names that the deploy sends.
    public: FxHashSet<String>,
    /// The variables that a mask can name.
    variables: PlacedItems<OutsideVariable>,
    /// The pieces by which the values that Git doesn't have are recognized in a spec.
    outside_pieces: BTreeSet<String>,
    /// The private pieces of the stack's specs, which a message can quote.
    quotable: BTreeSet<String>,
    /// The pieces of running passwords. It proves nothing if an earlier commit has one of them.
    of_passwords: FxHashSet<String>,
    /// The short numbers that need a proof too, because they can be a PIN.
    unexplained_numbers: FxHashSet<String>,
    /// The text that is private even in a name.
    pub withheld: WithheldText,
}

impl fmt::Debug for SwarmPieces {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("SwarmPieces").finish_non_exhaustive()
    }
}

impl fmt::Debug for PrivateText {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.debug_struct("PrivateText").field("origin", &self.origin).finish_non_exhaustive()
    }
}

impl PrivateText {
    /// Starts with only the names in a `swarm` as public.
    pub fn new(origin: TextOrigin, swarm: Arc<SwarmPieces>) -> Self {
        Self { origin, swarm, ..Self::default() }
    }

    /// What its text comes from.
    pub fn origin(&self) -> TextOrigin {
        self.origin
    }

    /// Lets masks name a `variable`, unless its value is too short to be recognized in a text.
    pub fn add_variable(&mut self, variable: OutsideVariable) {
        if telling_pieces(&variable.value).next().is_some()
            || variable.value.len() >= SHORTEST_NAMED
        {
            let places = variable.places.clone();
            self.variables.add(variable, &places);
        }
    }

    /// Records a value that the deploy sends, and that Git doesn't have.
    pub fn add_outside_value(&mut self, value: &str) {
        self.outside_pieces.extend(telling_pieces(value).map(str::to_owned));
    }

    /// Whether the deploy sends a value that Git doesn't have, and that is not common.
    pub fn has_outside_values(&self) -> bool {
        !self.outside_pieces.is_empty()
    }

    /// Makes the pieces of a text public.
    pub fn add_public(&mut self, text: &str) {
        for piece in pieces::of(text) {
            self.quotable.remove(piece);
            if !self.public.contains(piece) {
                self.public.insert(piece.to_owned());
            }
        }
    }

    /// Marks private text as public if an earlier or later commit has it too, because readers of a report can find it
    /// in Git anyway. `committed` has the commit's *pieces*, which are its words between separators such as `=` and
    /// `/`.
    ///
    /// It leaves out the pieces of passwords: both the running ones, and the commit's own `passwords`.
    pub fn add_commit<'p>(
        &mut self,
        committed: &FxHashSet<String>,
        passwords: impl FnOnce() -> &'p [String],
    ) {
        // `quotable` has the pieces that are still private, and `of_passwords` those of the running passwords.
        let may_publish =
            |it: &&String| committed.contains(*it) && !self.of_passwords.contains(*it);
        let candidates: Vec<String> = self.quotable.iter().filter(may_publish).cloned().collect();
        // Avoid searching the commit for passwords if it makes nothing public anyway.
        if candidates.is_empty() {
            return;
        }

        let committed_passwords: FxHashSet<_> =
            passwords().iter().flat_map(|it| pieces::of(it)).collect();
        for piece in candidates.iter().filter(|it| !committed_passwords.contains(it.as_str())) {
            self.add_public(piece);
        }
    }

    /// Records a free text that the deploy sends. What no outside variable has supplied comes from the files.
    pub(crate) fn add_sent(&mut self, text: &str) {
        if self.origin != TextOrigin::Swarm {
            for piece in pieces::of(text) {
                if !self.is_known(piece) && !self.has_outside_value(piece) {
                    self.add_public(piece);
                }
            }
        }
        self.add_running(text);
    }

    /// Records a free text of the running stack.
    pub(crate) fn add_running(&mut self, text: &str) {
        for range in self.private_pieces(text) {
            self.quotable.insert(text[range].to_owned());
        }
    }

    /// Records a password that the detectors have found in the running stack.
    pub(crate) fn add_running_password(&mut self, password: &str) {
        self.of_passwords.extend(pieces::of(password).map(str::to_owned));
    }

    /// Whether a text has a piece of such a password.
    pub fn has_running_password(&self, text: &str) -> bool {
        pieces::of(text).any(|it| self.of_passwords.contains(it))
    }

    /// Makes a short number of the running stack private, unless the files or a commit have it.
    pub(crate) fn add_unexplained_number(&mut self, digits: &str) {
        self.unexplained_numbers.insert(digits.to_owned());
        self.add_running(digits);
    }

    /// Returns the private pieces that the stack's file has, because it was exported from the swarm.
    pub(crate) fn in_exported_file(&self) -> impl Iterator<Item = &String> {
        self.quotable.iter().filter(|_| self.origin == TextOrigin::Swarm)
    }

    fn has_outside_value(&self, piece: &str) -> bool {
        self.outside_pieces.iter().any(|it| piece.contains(it))
    }

    fn is_known(&self, piece: &str) -> bool {
        self.public.contains(piece) || self.swarm.names.contains(piece)
    }

    /// The rule, for a piece of free text and the text that is `following` it.
    fn is_private(&self, piece: &str, following: &str) -> bool {
        let needs_proof = || match self.origin {
            TextOrigin::SwarmAndFiles => true,
            TextOrigin::Swarm => looks_generated(piece),
            TextOrigin::Files => self.has_outside_value(piece),
        };
        let is_telling =
            || self.unexplained_numbers.contains(piece) || !is_common(piece, following);
        !self.is_known(piece) && needs_proof() && is_telling()
    }

    /// Returns the byte range of each private piece of a free text.
    pub fn private_pieces(&self, text: &str) -> Vec<Range<usize>> {
        pieces::ranges(text)
            .filter(|it| self.is_private(&text[it.clone()], &text[it.end..]))
            .collect()
    }

    /// Returns the byte ranges of the private pieces of the stack, or the generated ones of its swarm, that a `message` quotes.
    pub fn quoted_in(&self, message: &str) -> Vec<Range<usize>> {
        let mut quoted = Vec::new();
        for Range { start, end } in pieces::ranges(message) {
            let piece = &message[start..end];
            let forms = pieces::quoted_forms(piece);
            if let Some(form) = forms.into_iter().find(|it| self.is_quotable(it)) {
                quoted.push(start..start + form.len());
            } else if may_contain_key(piece) && !self.is_known(piece) {
                quoted.extend(self.keys_inside(piece).map(|it| start + it.start..start + it.end));
            }
        }
        pieces::merged(quoted)
    }

    /// Returns the byte ranges of the generated private pieces that a `piece` contains, as `/run/app-KEY.sock` does. Their
    /// letter case doesn't matter, because an error about a host has it in small letters.
    fn keys_inside(&self, piece: &str) -> impl Iterator<Item = Range<usize>> {
        let private = self.quotable.iter().chain(&self.swarm.generated);
        private.flat_map(move |key| {
            let places = pieces::find_in_any_case(piece, key);
            places.filter(move |_| looks_generated(key) && !self.is_known(key))
        })
    }

    /// Returns the private parts of a free text. A short number or a common word between two private pieces of one word
    /// belongs to them, as in a password with slashes.
    pub fn private_parts(&self, text: &str) -> Vec<Range<usize>> {
        pieces::merged_if(self.private_pieces(text), |last, next| {
            let between = &text[last.end..next.start];
            between.chars().all(|it| it.is_alphanumeric() || "=,/:@?&".contains(it))
                && !pieces::of(between).any(|it| self.is_known(it))
        })
    }

    fn is_quotable(&self, piece: &str) -> bool {
        let is_of_swarm = || self.swarm.generated.contains(piece) && !self.is_known(piece);
        has_whole_or_start(&self.quotable, piece) || is_of_swarm()
    }

    /// Returns the byte ranges of the hashes that stand for private values. Anybody could test guesses against them.
    pub fn hashes_in(&self, text: &str) -> Vec<Range<usize>> {
        if self.origin == TextOrigin::Files {
            return Vec::new();
        }
        let hashes = StoredHash::all_in(text);
        hashes
            .filter(|(_, hash)| hash.is_salted() || !self.is_known(hash.digest()))
            .map(|it| it.0)
            .collect()
    }
}

/// Returns the pieces by which a value is recognized in a spec. Docker removes the backslashes of a command.
pub fn telling_pieces(value: &str) -> impl Iterator<Item = &str> {
    pieces::of(value).flat_map(|it| it.split('\\')).filter(|it| !is_common(it, ""))
}

/// Whether a piece can have a generated key in it, even in another letter case.
fn may_contain_key(piece: &str) -> bool {
    looks_generated(piece)
        || (piece.len() >= SHORTEST_RUN && piece.contains(|it: char| it.is_ascii_digit()))
}

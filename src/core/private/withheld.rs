//! The text that is private because of where it comes from, even in a path, a host or an image: the values of the env files
//! that Git ignores, and what looks generated in the variables of the shell.
//!
//! Unlike the rule in the parent module, this needs neither a swarm nor specs, so it also holds for a stack that Docker
//! rejects. Pieces are compared in small letters, because a message has a host in those.
//!
//! With a swarm or a snapshot, reports still show images and the hosts that a proxy serves, so that a release can be
//! reviewed. They print `${NAME}` instead if that name sounds secret, if the host looks generated, or if the change
//! puts the variable there. A variable counts as new unless it has been there since a commit that is older than the
//! service's last update, or the service already has its value, and that reads as words. A shallow clone can rarely
//! prove the first. `watch` hides such a tag only if it looks generated. `plan --down`, `--drain` and `--maintenance`
//! describe what runs, and hide only a generated host.
//!
//! A finding about a line of an ignored file names only the variable. In other findings, short numbers and everyday
//! words stay, or `STORAGE=/var/data` would put masks into every help that has `/var/lib/postgresql/data`. So do
//! published ports, which anyone who reaches the nodes can find.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Bound, Range};

use rustc_hash::FxHashSet;

use crate::private::places::PlacedItems;
use crate::private::shape::{generated_pieces, is_common};
use crate::private::{
    OutsideVariable, ignored_file, looks_generated, may_contain_key, pieces, telling_pieces,
};
use crate::source::{SourceId, Span};

/// A number or a word with fewer bytes than this is in many texts by chance.
const SHORTEST_REPEATED: usize = 4;

/// A value of an ignored env file.
#[derive(Clone)]
struct IgnoredValue {
    /// Without the quotes around it.
    text: String,
    /// In small letters.
    pieces: FxHashSet<String>,
    /// Whether its place is its own line, and not a use of its variable in a stack file.
    is_at_own_line: bool,
}

/// The withheld text of one stack.
#[derive(Clone, Default)]
pub struct WithheldText {
    /// The pieces that the readers of a report have anyway.
    public: FxHashSet<String>,
    /// The pieces that variables supply to the stack.
    supplied: BTreeSet<String>,
    /// The pieces of the stack that contain one of those, as `app-blue` does.
    longer: FxHashSet<String>,
    /// All pieces that a message can quote.
    quotable: BTreeSet<String>,
    /// Those that look generated, which are also recognized inside another word.
    keys: BTreeSet<String>,
    values: PlacedItems<IgnoredValue>,
    /// The values that ignored files give to each variable of a service.
    entries: BTreeMap<String, Vec<String>>,
    files: Vec<SourceId>,
}

impl WithheldText {
    /// Makes the pieces of a text public, whatever else has them.
    pub fn add_public(&mut self, text: &str) {
        self.public.extend(pieces::of(text).map(str::to_ascii_lowercase));
    }

    pub(super) fn is_public(&self, piece: &str) -> bool {
        self.public.contains(&piece.to_ascii_lowercase())
    }

    /// Records the `text` of an ignored env file that is among the sources of the stack.
    pub fn add_ignored_file(&mut self, file: SourceId, text: &str) {
        self.files.push(file);
        for line in ignored_file::lines(text).filter(|it| !it.is_comment) {
            let value = &text[line.value];
            self.add_public(line.name.unwrap_or_default());
            self.add_quotable(telling_pieces(value));
            self.add_value(value, &[Span::new(file, line.range.start, line.range.end)], true);
        }
    }

    /// Records the `value` that such a file gives to the variable of a service.
    pub fn add_ignored_entry(&mut self, name: &str, value: &str) {
        self.entries.entry(name.to_owned()).or_default().push(value.to_owned());
    }

    /// Lets a report show the values that such files give to the variable with this `name`.
    pub fn remove_ignored_entry(&mut self, name: &str) {
        self.entries.remove(name);
    }

    /// Records a variable of the deploy whose value comes from an ignored env file.
    pub fn add_ignored_variable(&mut self, variable: &OutsideVariable) {
        self.add_supplied(telling_pieces(&variable.value));
        self.add_value(&variable.value, &variable.places, false);
    }

    /// Records what looks generated in the `value` of a variable of the shell.
    pub fn add_shell_value(&mut self, value: &str) {
        self.add_supplied(generated_pieces(value).into_iter());
    }

    /// Records a string of the stack file after its variables, which must be known by now, have been filled in.
    pub fn add_filled_string(&mut self, text: &str) {
        for piece in pieces::of(text).map(str::to_ascii_lowercase) {
            if !self.supplied.contains(&piece) && self.supplied_in(&piece).next().is_some() {
                self.longer.insert(piece);
            }
        }
    }

    fn add_supplied<'t>(&mut self, supplied: impl Iterator<Item = &'t str>) {
        for piece in supplied {
            self.supplied.insert(piece.to_ascii_lowercase());
            self.add_quotable([piece].into_iter());
        }
    }

    fn add_quotable<'t>(&mut self, quotable: impl Iterator<Item = &'t str>) {
        for piece in quotable {
            // A message can also have a part of a host.
            let labels = piece.split('.').filter(|it| it.len() >= SHORTEST_REPEATED);
            let forms = labels.filter(|it| !is_common(it, "")).chain([piece]);
            self.quotable.extend(forms.map(str::to_ascii_lowercase));
            if looks_generated(piece) {
                self.keys.insert(piece.to_ascii_lowercase());
            }
        }
    }

    fn add_value(&mut self, value: &str, places: &[Span], is_at_own_line: bool) {
        let pieces = pieces::of(value).map(str::to_ascii_lowercase).collect();
        let text = value.trim().trim_matches(['"', '\'']).to_owned();
        self.values.add(IgnoredValue { text, pieces, is_at_own_line }, places);
    }

    /// Whether a source is an ignored env file.
    pub fn has_file(&self, file: SourceId) -> bool {
        self.files.contains(&file)
    }

    /// Whether an ignored env file gives this `value` to the variable of a service.
    pub fn has_entry(&self, name: &str, value: &str) -> bool {
        !value.is_empty()
            && self.entries.get(name).is_some_and(|all| all.iter().any(|it| it == value))
    }

    /// Returns the byte ranges at which a value of the stack has all of an ignored variable, unless that is only a short
    /// number or a common word.
    pub fn whole_variables_in(&self, text: &str) -> Vec<Range<usize>> {
        let variables = self.variables().filter(|it| telling_pieces(&it.text).next().is_some());
        let mut found: Vec<_> = variables.flat_map(|it| self.occurrences(text, it)).collect();
        found.extend(self.find(text, &BTreeSet::new()));
        found
    }

    /// Extends a `hidden` part of a text to the neighboring words that come from the same value of an env file that
    /// Git ignores. Returns the byte range of each such word.
    ///
    /// With `DATA=/srv/walnut/8080`, this adds `8080` to a hidden `walnut`, because a short number or a common word may
    /// not be hidden on its own. The text need not have the whole value: Docker can cut it, as it does a mount at each
    /// `:`.
    pub fn rest_of_values(&self, text: &str, hidden: &Range<usize>) -> Vec<Range<usize>> {
        let mut found = Vec::new();
        // A value of one word has no neighbors to add.
        for value in self.variables().filter(|it| it.pieces.len() > 1).map(|it| &it.text) {
            for (at, part) in value.match_indices(&text[hidden.clone()]) {
                let before =
                    common_length(text[..hidden.start].chars().rev(), value[..at].chars().rev());
                let after =
                    common_length(text[hidden.end..].chars(), value[at + part.len()..].chars());
                // Text and value agree in this range. Only the words that are completely inside it count.
                let common = hidden.start - before..hidden.end + after;
                found.extend(
                    pieces::ranges(text)
                        .filter(|it| common.start <= it.start && it.end <= common.end),
                );
            }
        }
        found
    }

    /// Returns the byte ranges of the single pieces that variables can have supplied to a value of the stack. Some can be
    /// words such as `data`, which another value has too.
    pub fn pieces_in_value(&self, text: &str) -> Vec<Range<usize>> {
        self.find(text, &self.supplied)
    }

    /// Returns the byte ranges of the withheld pieces that a `message` can be quoting. Some can be its own words.
    pub fn in_message(&self, message: &str) -> Vec<Range<usize>> {
        self.find(message, &self.quotable)
    }

    /// Returns the byte ranges to mask in the `message` of a finding, because they quote a value from an env file
    /// that Git ignores. Only the values that are defined or used at the finding's `places` count.
    pub fn in_finding(&self, message: &str, places: &[Span]) -> Vec<Range<usize>> {
        // A short match can be chance, unless it follows a backtick.
        let is_quotation = |range: &Range<usize>| {
            message[..range.start].ends_with('`') || range.len() >= SHORTEST_REPEATED
        };

        let mut found = Vec::new();
        for value in places.iter().flat_map(|it| self.values.at(*it)) {
            let needs_mask = if value.is_at_own_line {
                // The finding is about the value's line in the env file, so even a common value is a quotation.
                // `localhost` is exempt, because a finding about a call to it gives the value away anyway.
                value.text != "localhost"
            } else {
                // Elsewhere, a common value such as `true` can be one of the message's own words. A *telling*
                // piece is one that is not common.
                telling_pieces(&value.text).next().is_some()
            };
            if needs_mask {
                found.extend(self.occurrences(message, value).filter(is_quotation));
            }
            if value.is_at_own_line {
                // A finding about that line can also quote just a number from the value, such as the port of
                // `db:5432`.
                let repeats = self.repeats(message, &value.pieces).filter(is_quotation);
                found.extend(repeats.filter(|it| message[it.clone()].parse::<u32>().is_ok()));
            }
        }
        found
    }

    /// Returns the byte ranges at which the value of a field repeats the short numbers and common words of the ignored
    /// variables at its `place`. In a command, which Docker splits into words, all their pieces count.
    pub fn in_field(&self, text: &str, place: Span, is_command: bool) -> Vec<Range<usize>> {
        let repeats =
            self.values.at(place).into_iter().flat_map(|it| self.repeats(text, &it.pieces));
        let counts = |it: &Range<usize>| {
            it.len() >= SHORTEST_REPEATED && (is_command || is_common(&text[it.clone()], ""))
        };
        repeats.filter(counts).collect()
    }

    /// Returns the byte ranges of what variables have supplied to a printed stack. Its own settings have words such as
    /// `true`, so of the common pieces only numbers and options count.
    pub fn in_document(&self, text: &str) -> Vec<Range<usize>> {
        let mut pieces = FxHashSet::default();
        self.variables().for_each(|it| pieces.extend(it.pieces.iter().cloned()));
        pieces.retain(|it| it.len() >= SHORTEST_REPEATED && !it.starts_with(char::is_alphabetic));
        self.repeats(text, &pieces)
            .chain(self.pieces_in_value(text))
            .chain(self.whole_variables_in(text))
            .collect()
    }

    fn variables(&self) -> impl Iterator<Item = &IgnoredValue> {
        self.values.all().iter().filter(|it| !it.is_at_own_line)
    }

    /// Returns the byte ranges at which a `text` has the whole `value` of a variable from an env file that Git
    /// ignores, except where that reveals nothing. Values are judged by their *pieces*, the words between separators
    /// such as `/`.
    fn occurrences(&self, text: &str, value: &IgnoredValue) -> impl Iterator<Item = Range<usize>> {
        let own = &value.text;
        // `http://api:8080` reveals nothing if `api` is public, because `http` and short numbers are common to all
        // stacks. Being common is not enough for a value of one piece, such as `8080`: the caller decides about that.
        let is_value_public = move || {
            let has_several = value.pieces.len() > 1;
            pieces::ranges(own).all(|it| {
                self.is_public(&own[it.clone()])
                    || (has_several && is_common(&own[it.clone()], &own[it.end..]))
            })
        };
        // A match in the middle of a word is chance.
        let stands_alone = |range: &Range<usize>| {
            !text[..range.start].ends_with(char::is_alphanumeric)
                && !text[range.end..].starts_with(char::is_alphanumeric)
        };
        // The value `blue` need not be hidden inside `app-blue` if that name is public.
        let is_in_public_piece = move |range: &Range<usize>| {
            let start = text[..range.start].trim_end_matches(|it| !pieces::is_separator(it)).len();
            let end = text[range.end..]
                .find(pieces::is_separator)
                .map_or(text.len(), |it| range.end + it);
            self.is_public(&text[start..end])
        };

        let places = text.match_indices(own.as_str()).map(|(at, it)| at..at + it.len());
        places.filter(move |it| {
            !it.is_empty() && stands_alone(it) && !is_value_public() && !is_in_public_piece(it)
        })
    }

    /// Returns the byte ranges of the pieces of a `text` that are among the `wanted` ones, and that are not public.
    fn repeats(
        &self,
        text: &str,
        wanted: &FxHashSet<String>,
    ) -> impl Iterator<Item = Range<usize>> {
        pieces::ranges(text).filter_map(move |range| {
            let piece = text[range.clone()].to_ascii_lowercase();
            let form = pieces::quoted_forms(&piece).into_iter().find(|it| wanted.contains(*it))?;
            (!self.public.contains(form)).then(|| range.start..range.start + form.len())
        })
    }

    /// Returns the byte ranges of the `wanted` pieces in a text, and of what is withheld inside its longer ones.
    fn find(&self, text: &str, wanted: &BTreeSet<String>) -> Vec<Range<usize>> {
        if self.quotable.is_empty() {
            return Vec::new();
        }

        let mut found = Vec::new();
        for Range { start, end } in pieces::ranges(text) {
            let inside = self.find_in_piece(&text[start..end], wanted);
            found.extend(inside.into_iter().map(|it| start + it.start..start + it.end));
        }
        pieces::merged(found)
    }

    /// Returns the byte ranges to hide in one `piece` of a text, which is a word between separators such as `/`.
    /// `wanted` has the private pieces to look for, in lower case.
    fn find_in_piece(&self, piece: &str, wanted: &BTreeSet<String>) -> Vec<Range<usize>> {
        let lowercase = piece.to_ascii_lowercase();
        // In a message, the piece can be followed by punctuation, so it is also tried without that.
        let forms = pieces::quoted_forms(&lowercase);
        if forms.iter().any(|it| self.public.contains(*it)) {
            return Vec::new();
        }

        if let Some(form) = forms.iter().find(|it| has_whole_or_start(wanted, it)) {
            // The piece is private as a whole, or is the start of a private one that a message has cut off with `…`.
            std::iter::once(0..form.len()).collect()
        } else if forms.iter().any(|it| self.longer.contains(*it)) {
            // `longer` has the pieces of which a variable has supplied a part. Of `app-blue`, which comes from
            // `app-${COLOR}`, only `blue` is private.
            self.supplied_in(&lowercase).collect()
        } else if looks_generated(piece) && has_start(&self.keys, &lowercase) {
            // The start of a generated key is private too. Docker's error about a size quotes the value without the
            // letters that it takes for a unit.
            std::iter::once(0..piece.len()).collect()
        } else if may_contain_key(piece) {
            // A generated key is also recognized inside another word.
            self.places_of(&self.keys, &lowercase).collect()
        } else {
            Vec::new()
        }
    }

    /// Returns the byte ranges of what variables have supplied to a `piece` in small letters.
    fn supplied_in(&self, piece: &str) -> impl Iterator<Item = Range<usize>> {
        self.places_of(&self.supplied, piece)
    }

    fn places_of(
        &self,
        parts: &BTreeSet<String>,
        piece: &str,
    ) -> impl Iterator<Item = Range<usize>> {
        let places = parts.iter().flat_map(|it| piece.match_indices(it.as_str()));
        places.filter(|(_, it)| !self.public.contains(*it)).map(|(at, it)| at..at + it.len())
    }
}

/// Whether a set has a `piece`, or one that a message has cut off to this one, which then ends with `…`.
pub(super) fn has_whole_or_start(set: &BTreeSet<String>, piece: &str) -> bool {
    match piece.strip_suffix('…').filter(|it| !it.is_empty()) {
        Some(start) => has_start(set, start),
        None => set.contains(piece),
    }
}

/// Returns the number of bytes with which two sequences of characters start alike.
fn common_length(one: impl Iterator<Item = char>, other: impl Iterator<Item = char>) -> usize {
    one.zip(other).take_while(|(one, other)| one == other).map(|(it, _)| it.len_utf8()).sum()
}

fn has_start(set: &BTreeSet<String>, start: &str) -> bool {
    let mut later = set.range::<str, _>((Bound::Included(start), Bound::Unbounded));
    later.next().is_some_and(|it| it.starts_with(start))
}

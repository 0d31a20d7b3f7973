//! Matches a running text with a written one that has variables, such as `--token=${TOKEN}`.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::secret::unmistakable::looks_like_password;
use crate::stack::placeholder::Placeholders;

/// The part of a running text that a variable can have supplied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Capture<'a> {
    pub variable: &'a str,
    /// If the text can be divided in several ways, this includes all that the variable gets in any of them.
    pub text: &'a str,
    /// Whether the variable has a value however the text is divided.
    pub has_value: bool,
}

/// A text with the variables whose values are open.
#[derive(Clone, Copy)]
pub(super) struct Pattern<'a> {
    pub text: &'a str,
    pub unknown: &'a Placeholders,
}

impl<'a> Pattern<'a> {
    /// Returns the names of the variables, in order.
    pub(super) fn variables(self) -> impl Iterator<Item = &'a str> {
        self.unknown.names_in(self.text)
    }

    /// Whether it has any text besides its variables and spaces.
    pub(super) fn has_known_text(self) -> bool {
        self.unknown.pieces(self.text).iter().any(|it| !it.trim().is_empty())
    }

    fn words(self) -> Vec<Self> {
        self.text.split_whitespace().map(|text| Self { text, ..self }).collect()
    }

    /// Matches this pattern with the text of a `running` service, and returns what each variable has supplied. A
    /// variable can stand for anything, even for several words: `--key=${KEY}` finds `a b` in `--key=a b`.
    pub(super) fn match_loosely(self, running: &'a str) -> Option<Vec<Capture<'a>>> {
        let pieces = self.unknown.pieces(self.text);
        // The pieces are the known texts around the variables, so a pattern without variables has only one.
        let [first, middle @ .., last] = &pieces[..] else {
            return (self.text == running).then(Vec::new);
        };
        let inner = running.strip_circumfix(first, last)?;

        // The text can be ambiguous, as `a:b:c` is for `${USER}:${KEY}`. Find the earliest and the latest possible
        // position of each piece between two variables.
        let mut earliest = Vec::new();
        let mut from = 0;
        for piece in middle {
            let start = from + inner[from..].find(piece)?;
            from = start + piece.len();
            earliest.push(start..from);
        }
        let mut latest = Vec::new();
        let mut until = inner.len();
        for piece in middle.iter().rev() {
            until = inner[..until].rfind(piece)?;
            latest.push(until..until + piece.len());
        }
        latest.reverse();

        let capture = |(index, variable): (usize, &'a str)| {
            // A variable reaches from the end of the piece before it to the start of the piece after it.
            let start = |all: &[Range<usize>]| index.checked_sub(1).map_or(0, |it| all[it].end);
            let end = |all: &[Range<usize>]| all.get(index).map_or(inner.len(), |it| it.start);
            // Capture the widest text that it can have. It certainly has a value only if the narrowest is not empty.
            let text = &inner[start(&earliest)..end(&latest)];
            Capture { variable, text, has_value: start(&latest) < end(&earliest) }
        };
        Some(self.variables().enumerate().map(capture).collect())
    }

    /// Matches this pattern word by word with the text of a `running` service, and returns what the variables can have
    /// supplied. `serve ${TOKEN}` matches `serve s3cret`, but not `serve --debug s3cret`.
    ///
    /// A word that is only a variable can be missing, because it is empty. So there can be several ways to match, and
    /// the result covers all of them.
    pub(super) fn match_words(self, running: &'a str) -> Option<Vec<Capture<'a>>> {
        let written = self.words();
        let running: Vec<&str> = running.split_whitespace().collect();
        let may_be_missing = |word: Self| !word.has_known_text();
        let match_at = |word: Self, at: usize| word.match_loosely(running.get(at)?);

        // First pass: `starts[i]` has the indexes of the running words at which the written word `i` can be, given the
        // words before it. If there is none, the match fails.
        let mut starts = vec![BTreeSet::from([0])];
        for &word in &written {
            let before = starts.last()?;
            let matched = before.iter().filter(|at| match_at(word, **at).is_some());
            let mut after: BTreeSet<usize> = matched.map(|at| at + 1).collect();
            if may_be_missing(word) {
                after.extend(before);
            }
            starts.push(Some(after).filter(|it| !it.is_empty())?);
        }

        // Second pass, backward from the end of the running text, which must have been reached. `ends` has the indexes
        // from which the later words match too, so only complete matches give captures.
        let mut ends = BTreeSet::from([*starts.last()?.get(&running.len())?]);
        let mut captures = Vec::new();
        for (&word, starts) in written.iter().zip(&starts).rev() {
            // If the rest also matches without this word, its variable may be empty.
            let mut viable = if may_be_missing(word) { starts & &ends } else { BTreeSet::new() };
            let is_present = viable.is_empty();
            for &at in starts.iter().filter(|at| ends.contains(&(**at + 1))) {
                let Some(found) = match_at(word, at) else { continue };
                viable.insert(at);
                let found = found.into_iter();
                captures.extend(
                    found.map(|it| Capture { has_value: it.has_value && is_present, ..it }),
                );
            }
            ends = viable;
        }
        Some(captures)
    }

    /// Guesses what the variables have supplied to a `running` text that doesn't match this pattern as a whole. For
    /// example, `to b --key ${TOKEN}` finds `otter` in `to a --key otter`.
    pub(super) fn match_places(self, running: &'a str) -> Vec<Capture<'a>> {
        let written = self.words();
        let running: Vec<&str> = running.split_whitespace().collect();
        // Assume that a running word that the pattern has too is not the value of a variable.
        let unchanged: BTreeSet<&str> = written.iter().map(|it| it.text).collect();

        let mut captures = Vec::new();
        for (index, word) in written.iter().enumerate() {
            if word.variables().next().is_none() {
                continue;
            }
            let predecessor = index.checked_sub(1).map(|it| written[it].text);
            for (at, text) in running.iter().enumerate().filter(|(_, it)| !unchanged.contains(*it))
            {
                let follows_same_word = at.checked_sub(1).map(|it| running[it]) == predecessor;
                // `--key=${KEY}` is recognized anywhere by its known text. A bare `${KEY}` takes only the word that
                // follows the same word, and not if that is an option.
                if word.has_known_text() || (follows_same_word && !is_option(text)) {
                    captures.extend(word.match_loosely(text).into_iter().flatten());
                }
            }
        }
        captures
    }

    /// Returns what a text has for a `variable`, going only by what precedes it and by the next character. So
    /// `redis://:${KEY}@cache/1` finds the key in `redis://:s3cret@cache/0`. Returns `None` if its place is not certain.
    pub(super) fn leading_value(self, variable: &str, running: &'a str) -> Option<&'a str> {
        let pieces = self.unknown.pieces(self.text);
        let index = self.variables().position(|it| it == variable)?;

        let mut rest = running.strip_prefix(pieces[0])?;
        for piece in &pieces[1..=index] {
            rest = rest.split_once(piece).filter(|_| !piece.is_empty())?.1;
        }
        match pieces[index + 1].chars().next() {
            Some(next) => Some(rest.split_once(next)?.0),
            None => (index + 2 == pieces.len()).then_some(rest),
        }
    }
}

/// Whether a word is the name of an option, such as `--verbose` or `-v`. A token can start with a dash too.
pub(crate) fn is_option(word: &str) -> bool {
    let is_separator = |it: char| "-._".contains(it);
    match word.strip_prefix("--") {
        Some(name) => !looks_like_password(name) || name.contains('.'),
        None => word.strip_prefix('-').is_some_and(|name| {
            name.len() == 1 || name.chars().all(|it| it.is_ascii_lowercase() || is_separator(it))
        }),
    }
}

//! Prints `${NAME}` in the place of a private value, if the stack file has that variable there.

use std::ops::Range;

use crate::private::{MASK, PrivateText, pieces};
use crate::source::Span;

/// A variable of the deploy whose value Git doesn't have.
#[derive(Clone)]
pub struct OutsideVariable {
    pub name: String,
    pub value: String,
    /// The strings that use it, and the keys of the services under which they are.
    pub places: Vec<Span>,
}

/// The whole value of a variable in a text.
#[derive(Clone)]
struct Occurrence<'a> {
    range: Range<usize>,
    name: &'a str,
}

impl PrivateText {
    /// Masks the sorted `hidden` ranges of a `text`. Where the text has the whole value of a variable, the mask can be
    /// `${NAME}`, which tells the reader more than the usual `***`.
    ///
    /// `secrets` are the hidden ranges that have a password or a token. `place` is where the stack file has the text.
    /// If it is known, only the variables that are used there are named. Otherwise, none is named in `secrets`.
    pub fn with_variables(
        &self,
        text: &str,
        mut hidden: Vec<Range<usize>>,
        secrets: &[Range<usize>],
        place: Option<Span>,
    ) -> String {
        if hidden.is_empty() {
            return text.to_owned();
        }

        // Only the values that overlap a hidden range can get a name.
        let mut found = self.occurrences(text, place);
        found.retain(|it| overlaps_any(&it.range, &hidden));
        if place.is_none() {
            // Several variables can contain one password, and naming the wrong one would look like a mistake in the
            // file.
            found.retain(|it| !overlaps_any(&it.range, secrets));
        }
        // Where the values of two variables overlap, either can have supplied the text, so neither is named.
        let named = unambiguous(&found);

        // A name stands for the whole value, even if only a part of that was hidden.
        hidden.extend(named.iter().map(|it| it.range.clone()));
        let parts = pieces::merged(hidden);
        let mut masks = parts.iter().map(|it| self.as_written(text, it, &named, secrets));
        pieces::replaced(text, &parts, |_| {
            masks.next().flatten().unwrap_or_else(|| MASK.to_owned())
        })
    }

    /// Returns where a `text` has the value of a variable that is used at a `place`, or anywhere, in the order of the text.
    fn occurrences(&self, text: &str, place: Option<Span>) -> Vec<Occurrence<'_>> {
        let variables = match place {
            Some(place) => self.variables.at(place),
            None => self.variables.all().iter().collect(),
        };

        let mut found = Vec::new();
        for OutsideVariable { name, value, .. } in variables {
            let starts = text.match_indices(value.as_str()).map(|(at, _)| at);
            found.extend(starts.map(|at| Occurrence { range: at..at + value.len(), name }));
        }
        found.sort_by_key(|it| it.range.start);
        found
    }

    /// Returns a hidden `part` of a text with variables in the place of their values, such as `app-${STAGE}` for
    /// `app-blue`. `named` says where the text has those values.
    ///
    /// Returns `None` if the part has no variable, or if the literal text beside the variables is private too.
    fn as_written(
        &self,
        text: &str,
        part: &Range<usize>,
        named: &[&Occurrence],
        secrets: &[Range<usize>],
    ) -> Option<String> {
        let mut written = String::new();
        let mut beside = Vec::new();
        let mut copied = part.start;
        for Occurrence { range, name } in named.iter().filter(|it| part.contains(&it.range.start)) {
            beside.push(copied..range.start);
            written.extend([&text[copied..range.start], "${", name, "}"]);
            copied = range.end;
        }
        if written.is_empty() {
            return None;
        }
        beside.push(copied..part.end);
        written.push_str(&text[copied..part.end]);
        beside.retain(|it| !it.is_empty());

        // In `hunter2${STAGE}`, the text beside the variable is a part of the password.
        let has_secret = beside.iter().any(|it| overlaps_any(it, secrets));
        // Literal text is only shown if each word of the result, such as `app-$` and `STAGE`, is in Git or is a public
        // name. Words end at braces and other separators.
        let is_committed = |piece| self.is_known(piece) || self.withheld.is_public(piece);
        let is_public =
            beside.is_empty() || (!has_secret && pieces::of(&written).all(is_committed));
        is_public.then_some(written)
    }
}

/// Leaves out the occurrences that overlap another, because either variable can have supplied that text.
fn unambiguous<'f, 'a>(found: &'f [Occurrence<'a>]) -> Vec<&'f Occurrence<'a>> {
    let mut alone = Vec::new();
    let mut covered_to = 0;
    for (index, occurrence) in found.iter().enumerate() {
        let Range { start, end } = occurrence.range;
        if covered_to <= start && found.get(index + 1).is_none_or(|next| end <= next.range.start) {
            alone.push(occurrence);
        }
        covered_to = covered_to.max(end);
    }
    alone
}

fn overlaps_any(range: &Range<usize>, others: &[Range<usize>]) -> bool {
    others.iter().any(|it| it.start < range.end && range.start < it.end)
}

//! Text with unknown parts. Each is written `${NAME}`, after the variable or mark that supplies it.

use std::borrow::Cow;
use std::collections::BTreeSet;
use std::ops::Range;

use crate::private::StoredHash;
use crate::private::pieces::is_separator;

/// The word before a name whose value the deploy computes anew.
const RENEWED: &str = "new ";

/// The names whose values are unknown. Any other `${NAME}` is plain text, as `$${NAME}` produces it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Placeholders(BTreeSet<String>);

impl Placeholders {
    /// No unknown names.
    pub const NONE: Self = Self(BTreeSet::new());

    /// Adds names. Their case is ignored, because Docker changes the case of some values.
    pub fn extend<'n>(&mut self, names: impl IntoIterator<Item = &'n String>) {
        self.0.extend(names.into_iter().map(|it| it.to_ascii_lowercase()));
    }

    /// Returns the names of both sets.
    pub fn and(&self, other: &Self) -> Self {
        Self(&self.0 | &other.0)
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the byte range of each unknown part of a text.
    pub(crate) fn ranges(&self, text: &str) -> impl Iterator<Item = Range<usize>> {
        ranges(text).filter(|it| self.0.contains(&name(text, it).to_ascii_lowercase()))
    }

    /// Whether a text has an unknown part.
    pub fn occur_in(&self, text: &str) -> bool {
        self.ranges(text).next().is_some()
    }

    /// Whether all of a text is one unknown value.
    pub(crate) fn is_single_placeholder(&self, text: &str) -> bool {
        self.ranges(text).next() == Some(0..text.len())
    }

    /// Returns the names of the unknown parts of a text, in order.
    pub fn names_in<'t>(&self, text: &'t str) -> impl Iterator<Item = &'t str> {
        self.ranges(text).map(move |it| name(text, &it))
    }

    /// Returns the known pieces of a text, which its unknown parts separate.
    pub(crate) fn pieces<'t>(&self, text: &'t str) -> Vec<&'t str> {
        let mut pieces = Vec::new();
        let mut start = 0;
        for range in self.ranges(text) {
            pieces.push(&text[start..range.start]);
            start = range.end;
        }
        pieces.push(&text[start..]);
        pieces
    }

    /// Removes the unknown parts with which both texts start or end, together with the same text beyond them. Whatever
    /// `TAG` is, `${HUB}/web:${TAG}` equals `web:${TAG}` only if `${HUB}/web:` equals `web:`.
    fn without_common_ends<'t>(&self, one: &'t str, other: &'t str) -> (&'t str, &'t str) {
        let ends = self.ranges(one).map(|it| it.end);
        let start = ends.take_while(|end| other.starts_with(&one[..*end])).last().unwrap_or(0);
        let (one, other) = (&one[start..], &other[start..]);

        let rests = self
            .ranges(one)
            .find_map(|it| Some((&one[..it.start], other.strip_suffix(&one[it.start..])?)));
        rests.unwrap_or((one, other))
    }

    /// Whether some values of the unknown parts make two texts equal. A name has the same value in
    /// both.
    pub fn may_equal(&self, one: &str, other: &str) -> bool {
        let has_hashed_piece = |text: &str| StoredHash::all_in(text).any(|(_, it)| it.is_salted());
        self.may_equal_as_written(one, other)
            || (has_hashed_piece(other) && self.may_equal_as_written(&self.widened(one), other))
            || (has_hashed_piece(one) && self.may_equal_as_written(one, &self.widened(other)))
    }

    /// Returns a text whose unknown parts fill their whole pieces, because a snapshot hashes `key-${TOKEN}` as one.
    fn widened(&self, text: &str) -> String {
        let in_piece = |it: char| !is_separator(it);
        let mut widened = String::new();
        let mut rest = text;
        while let Some(range) = self.ranges(rest).next() {
            widened.push_str(rest[..range.start].trim_end_matches(in_piece));
            widened.push_str(&rest[range.clone()]);
            let after = &rest[range.end..];
            let next = self.ranges(after).next().map_or(after.len(), |it| it.start);
            rest = &after[after[..next].find(is_separator).unwrap_or(next)..];
        }
        widened + rest
    }

    /// Whether some values of the unknown `${NAME}` parts make two texts equal, as for `web:${TAG}` and `web:1.4`.
    ///
    /// A snapshot of a swarm stores secrets as hashes. Unlike [`Self::may_equal`], this compares those as plain text.
    fn may_equal_as_written(&self, one: &str, other: &str) -> bool {
        // A variable with which both texts start or end, such as a shared `:${TAG}`, can't make up for a difference.
        let (one_rest, other_rest) = self.without_common_ends(one, other);
        // These are the known pieces between the unknown parts. A text without unknown parts is a single piece.
        let a = self.pieces(one_rest);
        let b = self.pieces(other_rest);
        match (a.as_slice(), b.as_slice()) {
            // A name has the same value in both texts, so `v${TAG}` is never `v${TAG}-slim`.
            _ if self.names_in(one).eq(self.names_in(other)) => one == other,
            // `site_${new TAG}` stands for a value that is known to differ from `site_${TAG}`.
            _ if self.renewed(one) == other || self.renewed(other) == one => false,
            (pattern, [text]) | ([text], pattern) => matches(pattern, text),
            // Both have unknown parts, which can supply anything in the middle. Only the two ends have to agree.
            ([a_start, .., a_end], [b_start, .., b_end]) => {
                (a_start.starts_with(b_start) || b_start.starts_with(a_start))
                    && (a_end.ends_with(b_end) || b_end.ends_with(a_end))
            }
            _ => false,
        }
    }

    /// Returns a text in which each unknown part has another value than before: `site_${new TAG}`.
    pub(crate) fn renewed(&self, text: &str) -> String {
        let mut renewed = text.to_owned();
        for range in self.ranges(text).collect::<Vec<_>>().into_iter().rev() {
            renewed.insert_str(range.start + "${".len(), RENEWED);
        }
        renewed
    }
}

/// Whether some values of the variables in two paths make them the same directory. A name has the same value in both, so
/// `${ROOT}/a` is not `${ROOT}/b`, but it may be `/srv/a` or `${DATA}/a`.
pub fn may_be_same_path(one: &str, other: &str) -> bool {
    // The value of `ROOT` can end with a slash, so `${ROOT}a` may be `${ROOT}/a`.
    let paths = [one, other].map(|it| it.replace("/./", "/").replace("//", "/").replace("}/", "}"));
    let names =
        paths.iter().flat_map(|path| ranges(path).map(|it| name(path, &it).to_ascii_lowercase()));
    let [one, other] = paths.each_ref().map(|it| it.trim_end_matches('/'));
    Placeholders(names.collect()).may_equal(one, other)
}

/// Reverses [`Placeholders::renewed`]: `site_${new TAG}` becomes `site_${TAG}`.
pub fn without_renewal(text: &str) -> String {
    text.replace(&["${", RENEWED].concat(), "${")
}

/// Whether `text` consists of these pieces in order, with anything between them.
fn matches(pieces: &[&str], text: &str) -> bool {
    let [first, middle @ .., last] = pieces else { return pieces == [text] };
    let inner = text.strip_circumfix(first, last);
    let after = |rest: &str, piece: &&str| rest.find(piece).map(|at| at + piece.len());
    inner.is_some_and(|inner| {
        middle.iter().try_fold(inner, |rest, piece| Some(&rest[after(rest, piece)?..])).is_some()
    })
}

/// Returns the byte range of each `${NAME}`.
fn ranges(text: &str) -> impl Iterator<Item = Range<usize>> {
    let is_of_name = |it: char| it.is_ascii_alphanumeric() || it == '_';
    text.match_indices("${").filter_map(move |(start, _)| {
        let rest = text[start + 2..].trim_start_matches(is_of_name);
        rest.starts_with('}').then(|| start..text.len() - rest.len() + 1)
    })
}

fn name<'t>(text: &'t str, range: &Range<usize>) -> &'t str {
    &text[range.start + 2..range.end - 1]
}

/// Whether a tool replaces a value before Docker sees it: SOPS decrypts `ENC[…]`, dotenvx `encrypted:…`, and Komodo fills in
/// `[[NAME]]`.
pub(crate) fn is_filled_by_tool(value: &str) -> bool {
    let is_name = |name: &str| {
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'_')
    };
    value.starts_with("ENC[AES256_GCM,")
        || value.starts_with("encrypted:")
        || value
            .split("[[")
            .skip(1)
            .any(|rest| rest.split_once("]]").is_some_and(|(name, _)| is_name(name)))
}

/// Replaces each `${NAME}` in a string that is known to have unknown parts.
pub fn replace<'t>(text: &'t str, with: &str) -> Cow<'t, str> {
    let mut result = String::new();
    let mut start = 0;
    for range in ranges(text) {
        result.extend([&text[start..range.start], with]);
        start = range.end;
    }
    if start == 0 { Cow::Borrowed(text) } else { Cow::Owned(result + &text[start..]) }
}

#[cfg(test)]
mod tests {
    use super::{Placeholders, may_be_same_path};

    #[test]
    fn paths_below_one_variable_differ_if_their_known_parts_do() {
        for (one, other, expected) in [
            ("${A}/shop/db", "${A}/db", false),
            ("${A}/db", "${A}db/", true),
            ("/srv/shop/db", "${A}/db", true),
            ("/srv/shop/db", "${A}/files", false),
            ("${A}/shop/db", "${B}/db", true),
            ("/srv/db", "/opt/${A}", false),
        ] {
            assert_eq!(may_be_same_path(one, other), expected, "{one} and {other}");
            assert_eq!(may_be_same_path(other, one), expected, "{other} and {one}");
        }
    }

    #[test]
    fn texts_may_be_equal_if_their_known_parts_agree() {
        let mut unknown = Placeholders::default();
        unknown.extend(&["A".to_owned(), "B".to_owned()]);
        for (one, other, expected) in [
            ("web:${A}", "web:1.4", true),
            ("web:${A}", "api:1.4", false),
            ("${A}/web:${B}", "hub/web:1", true),
            ("${A}/web:${B}", "hub/api:1", false),
            ("web:${A}", "web:${B}", true),
            ("web:${A}", "api:${B}", false),
            ("v${A}", "v${A}-slim", false),
            ("${A}/web:${B}", "web:${B}", false),
            ("${A}web:${B}", "web:${B}", true),
            ("${A}/web:${B}", "${A}/api:1", false),
            ("${A}/web:${B}", "${A}/web:1", true),
            ("a${A}a", "a", false),
            ("echo ${HOME}", "echo /root", false),
        ] {
            assert_eq!(unknown.may_equal(one, other), expected, "{one} and {other}");
            assert_eq!(unknown.may_equal(other, one), expected, "{other} and {one}");
        }
    }
}

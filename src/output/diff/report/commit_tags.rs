//! Shortens the tags of images that are whole commit hashes, as a CI job gives them.

use std::collections::BTreeSet;

use crate::output::diff::report::line::EditLine;

/// The number of digits that are shown, as of a digest.
const SHOWN_DIGITS: usize = 12;

/// The lengths of a hash in a repository that uses SHA-1, and in one that uses SHA-256.
const HASH_LENGTHS: [usize; 2] = [40, 64];

/// What surrounds a whole tag in a text such as `shop/web:OLD → NEW` or `shop/web:${TAG:-HASH}`.
const SEPARATORS: [char; 4] = [' ', ':', '@', '}'];

/// Shortens image tags that are whole commit hashes to their first digits, in the `edits` of one row of the report.
pub(super) fn shorten(edits: &mut [EditLine]) {
    let is_image = |line: &EditLine| line.key == "image";
    // Collect the words of all images. A hash stays whole if another word starts with the same digits, because the two
    // would look alike. `without_dash` handles a hash that is the default in `${TAG:-HASH}`.
    let values = edits.iter().filter(|it| is_image(it)).filter_map(|it| it.value.as_deref());
    let words = values.flat_map(|it| it.split(SEPARATORS)).map(without_dash);
    let words: BTreeSet<_> = words.map(str::to_owned).collect();

    let shortened = |piece: &str| {
        let word = without_dash(piece.trim_end_matches(SEPARATORS));
        let short = word.get(..SHOWN_DIGITS).filter(|_| is_hash(word));
        match short.filter(|short| words.iter().filter(|it| it.starts_with(short)).count() == 1) {
            Some(short) => piece.replacen(word, short, 1),
            None => piece.to_owned(),
        }
    };
    for line in edits.iter_mut().filter(|it| is_image(it)) {
        line.rewrite_value(|it| it.split_inclusive(SEPARATORS).map(shortened).collect());
    }
}

/// Removes the rest of the operator in `${TAG:-HASH}`.
fn without_dash(word: &str) -> &str {
    word.strip_prefix('-').unwrap_or(word)
}

fn is_hash(word: &str) -> bool {
    HASH_LENGTHS.contains(&word.len()) && word.bytes().all(|it| it.is_ascii_hexdigit())
}

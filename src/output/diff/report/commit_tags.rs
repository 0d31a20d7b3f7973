//! Shortens the tags of images that are whole commit hashes, as a CI job gives them.

use std::collections::BTreeSet;

use crate::output::diff::report::line::EditLine;

/// The number of digits that are shown, as of a digest.
const SHOWN_DIGITS: usize = 12;

/// The lengths of a hash in a repository that uses SHA-1, and in one that uses SHA-256.
const HASH_LENGTHS: [usize; 2] = [40, 64];

/// Shortens such tags in the `edits` of one row, except those that would then look alike.
pub(super) fn shorten(edits: &mut [EditLine]) {
    let is_image = |line: &EditLine| line.key == "image";
    let values = edits.iter().filter(|it| is_image(it)).filter_map(|it| it.value.as_deref());
    let hashes: BTreeSet<_> = values.flat_map(hashes_in).map(str::to_owned).collect();

    for hash in &hashes {
        let short = &hash[..SHOWN_DIGITS];
        if hashes.iter().filter(|it| it.starts_with(short)).count() > 1 {
            continue;
        }
        for line in edits.iter_mut().filter(|it| is_image(it)) {
            line.rewrite_value(|it| it.replace(hash, short));
        }
    }
}

/// Returns the whole tags that are hashes in a text such as `shop/web:OLD → NEW` or `shop/web:${TAG:-HASH}`.
fn hashes_in(text: &str) -> impl Iterator<Item = &str> {
    let words = text.split([' ', ':', '@', '}']).map(|it| it.strip_prefix('-').unwrap_or(it));
    words.filter(|word| {
        HASH_LENGTHS.contains(&word.len()) && word.bytes().all(|it| it.is_ascii_hexdigit())
    })
}

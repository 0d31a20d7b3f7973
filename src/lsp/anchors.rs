//! Finds the place in a stack at which the content of an `x-` block is used.
//!
//! Like `cursor`, this reads the text instead of the tree, because the block is rarely valid while the user types in it.

use std::collections::BTreeSet;

use crate::lsp::cursor;

/// The maximum number of aliases that one search follows.
const MAX_ALIASES: usize = 50;

/// Returns the path that the key or value at `offset` has where its anchor is first used. That is the `written` path,
/// unless this is in an `x-` block.
///
/// If the service `web` has `deploy: *rolling`, then `x-rolling.replicas` becomes `services.web.deploy.replicas`.
pub(super) fn effective_path(text: &str, offset: usize, written: &[String]) -> Vec<String> {
    first_use(text, offset, written, &mut BTreeSet::new()).unwrap_or_else(|| written.to_vec())
}

/// Returns the path at which the key or value at `offset` is first used outside all `x-` blocks. `path` is where it is
/// written. With `deploy: *rolling` in the service `web`, `x-rolling.replicas` becomes `services.web.deploy.replicas`.
///
/// An alias can itself be in an `x-` block, so this recurses. `followed` has the offsets of the aliases that were
/// tried, which ends cycles and bounds the search.
fn first_use(
    text: &str,
    offset: usize,
    path: &[String],
    followed: &mut BTreeSet<usize>,
) -> Option<Vec<String>> {
    if !is_in_extension(path) {
        return Some(path.to_vec());
    }

    // Going backwards finds the innermost anchor first.
    for (anchor, _) in text.get(..offset)?.rmatch_indices('&') {
        let Some(anchored) = path_of_value(text, anchor).filter(|it| is_in_extension(it)) else {
            continue;
        };
        // Skip anchors on other values. `inside` is the rest of `path` below the anchored value.
        let Some(inside) = path.strip_prefix(anchored.as_slice()) else { continue };

        for (alias, mut used) in aliases(text, anchor) {
            if followed.len() >= MAX_ALIASES || !followed.insert(alias) {
                break;
            }
            // Both `<<: *a` and `<<: [*a, *b]` add keys to the mapping around them.
            used.truncate(used.iter().position(|it| it == "<<").unwrap_or(used.len()));
            used.extend_from_slice(inside);
            if let Some(found) = first_use(text, alias, &used, followed) {
                return Some(found);
            }
        }
    }
    None
}

/// Whether a path leads through an `x-` key. Its second step is a name, as of the service `x-ray`.
fn is_in_extension(path: &[String]) -> bool {
    path.iter().enumerate().any(|(index, step)| index != 1 && step.starts_with("x-"))
}

/// Returns the offset and the path of each alias for the anchor at offset `anchor`, until another anchor takes its name.
fn aliases(text: &str, anchor: usize) -> impl Iterator<Item = (usize, Vec<String>)> {
    let name_after = move |sign: usize| &text[sign + 1..cursor::word_end(text, sign + 1, true)];
    text.match_indices(['&', '*'])
        .filter(move |(sign, _)| *sign > anchor && name_after(*sign) == name_after(anchor))
        .filter_map(move |(sign, _)| Some((sign, path_of_value(text, sign)?)))
        .take_while(move |(sign, _)| text[*sign..].starts_with('*'))
}

/// Returns the path of the value that starts at `offset`, or `None` if that is inside a string or a comment.
fn path_of_value(text: &str, offset: usize) -> Option<Vec<String>> {
    cursor::place(text, offset).filter(|it| it.typed.is_empty() && !it.quoted).map(|it| it.path)
}

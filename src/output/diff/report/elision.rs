//! Leaves out the unchanged ends of a long value without spaces, such as a URL. The values must already be masked.

use swarm_plan_core::private::MASK;

/// The characters at which such a value can be cut.
const SEPARATORS: &str = ",:/@?&";

/// Leaving out fewer characters than this would only make a value harder to recognize.
const MIN_OMITTED: usize = 12;

/// Returns both values without their common start and end, as in `…:8443/…` and `…:9443/…`. Returns `None` if that
/// leaves nothing out.
pub(super) fn differing_parts(old: &str, new: &str) -> Option<[String; 2]> {
    let (before, after) = (parts(old)?, parts(new)?);
    let mut start = before.iter().zip(&after).take_while(|(old, new)| old == new).count();
    let rests = before[start..].iter().rev().zip(after[start..].iter().rev());
    let mut end = rests.take_while(|(old, new)| old == new).count();

    // If parts were only added or removed, one side would be empty, so keep a neighbor.
    if start + end == before.len().min(after.len()) {
        if start > 0 {
            start = start.saturating_sub(2);
        } else {
            end = end.saturating_sub(2);
        }
    }
    let shortened = [before, after].map(|it| without_ends(&it, start, end));
    (shortened[0] != old).then_some(shortened)
}

/// Returns the part of a value that has its secrets, as in `…:***@…`.
pub(super) fn masked_parts(value: &str) -> Option<String> {
    let parts = parts(value)?;
    let start = parts.iter().position(|it| it.contains(MASK))?;
    let end = parts.iter().rev().position(|it| it.contains(MASK))?;
    Some(without_ends(&parts, start, end))
}

/// Splits a long value, such as a URL, into the parts at which a report may shorten it: its separators and the texts
/// between them. `db:5432/shop` becomes `db`, `:`, `5432`, `/` and `shop`, but `${TAG:-1}` stays whole.
///
/// Returns `None` for a value with whitespace.
fn parts(value: &str) -> Option<Vec<&str>> {
    let mut parts = Vec::new();
    let (mut start, mut depth) = (0, 0_usize);
    for (at, character) in value.char_indices() {
        match character {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            _ if character.is_whitespace() => return None,
            _ if depth == 0 && SEPARATORS.contains(character) => {
                parts.extend([&value[start..at], &value[at..=at]]);
                start = at + 1;
            }
            _ => {}
        }
    }
    parts.push(&value[start..]);
    parts.retain(|it| !it.is_empty());
    Some(parts)
}

/// Replaces this many parts at the `start` and the `end` with `…`, but keeps the separators next to the rest.
fn without_ends(parts: &[&str], start: usize, end: usize) -> String {
    let shown = |omitted: &[&str]| {
        let text = omitted.concat();
        if text.chars().count() < MIN_OMITTED { text } else { "…".to_owned() }
    };
    let is_separator = |part: &&str| part.len() == 1 && SEPARATORS.contains(part);
    let rest = parts.len() - end;
    let first = parts[..start].iter().rposition(is_separator).unwrap_or(0);
    let kept =
        first..parts[rest..].iter().position(is_separator).map_or(parts.len(), |it| rest + it + 1);
    [shown(&parts[..kept.start]), parts[kept.clone()].concat(), shown(&parts[kept.end..])].concat()
}

#[cfg(test)]
mod tests {
    use super::{differing_parts, masked_parts};

    #[test]
    fn only_unchanged_ends_are_left_out() {
        let url = |middle: &str| format!("https://reports.example.org{middle}/exports/quarterly");
        for (old, new, expected) in [
            (":8443", ":9443", ["…:8443/…", "…:9443/…"]),
            (":${PORT:-1}", ":${PORT:-2}", ["…:${PORT:-1}/…", "…:${PORT:-2}/…"]),
            ("/api", "/api/v2", ["…/api/exports/quarterly", "…/api/v2/exports/quarterly"]),
        ] {
            assert_eq!(differing_parts(&url(old), &url(new)), Some(expected.map(str::to_owned)));
        }
        assert_eq!(differing_parts("a/same-on-both-sides/b", "c/same-on-both-sides/d"), None);
        assert_eq!(
            masked_parts("postgres://shop:***@db.example.org/shop").as_deref(),
            Some("…:***@…")
        );
    }
}

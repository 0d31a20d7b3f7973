//! Helpers for the wording of messages: spelling suggestions, lists and quoting.

use swarm_plan_core::plural;
use swarm_plan_core::scheduler::OrderCoverage;
use swarm_plan_core::sentence::Sentence;
use swarm_plan_core::source::Unreadable;

/// The candidate that a misspelled word most likely meant.
pub fn closest_spelling<'a>(
    word: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<&'a str> {
    nearest_of(word, &mut candidates.into_iter())
}

/// Returns the candidate that a misspelled `word` most likely meant, if one is close enough. Letter case, and `-` for
/// `_`, don't count as differences.
fn nearest_of<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    // The edit distance takes quadratic time, and such a long word is not a typo.
    if word.len() > 200 {
        return None;
    }

    let plain = |it: &str| it.to_lowercase().replace('-', "_");
    let written = plain(word);
    let length = written.chars().count();
    // Allow one wrong letter for every three, but at least one and at most three.
    let limit = (length / 3).clamp(1, 3);

    // The edit distance is at least the difference in length, so skip candidates that are too far
    // off.
    let is_near = |it: &&str| it.len() <= 200 && it.chars().count().abs_diff(length) <= limit;
    let near = candidates.filter(|it| *it != word).filter(is_near);
    let near = near.filter_map(|it| Some((edit_distance_within(&written, &plain(it), limit)?, it)));
    let (distance, candidate) = near.min()?;
    // Don't suggest a candidate so short that all of it may differ, such as `x` for `y`.
    (candidate.chars().count() > distance).then_some(candidate)
}

/// Returns how many letters must be added, removed, replaced or swapped to turn one word into the other, or `None` if
/// that is more than `limit`.
pub fn edit_distance_within(one: &str, other: &str, limit: usize) -> Option<usize> {
    // The distance takes quadratic time. Counting letters rules out most pairs, because a typo adds or removes at most
    // one of each.
    let mut surplus = [0_isize; 128];
    for (word, step) in [(one, 1), (other, -1)] {
        word.chars().for_each(|it| surplus[it as usize % 128] += step);
    }
    let count = |sign: isize| surplus.iter().map(|it| (it * sign).max(0) as usize).sum::<usize>();
    let may_be_near = count(1).max(count(-1)) <= limit;
    may_be_near.then(|| strsim::damerau_levenshtein(one, other)).filter(|it| *it <= limit)
}

/// Whether an unknown `word` is one wrong letter away from a `known` name, as `max_size` is from `max-size`. A later
/// release of a program would not add such a name.
pub(crate) fn is_slip_of_any<'a>(word: &str, known: impl IntoIterator<Item = &'a str>) -> bool {
    let plain = |it: &str| it.to_lowercase().replace('-', "_");
    let written = plain(word);
    known.into_iter().any(|it| {
        it.len().abs_diff(word.len()) < 2 && edit_distance_within(&written, &plain(it), 1).is_some()
    })
}

/// Whether two names differ in one letter. Names that differ in a digit are usually both meant.
pub fn is_misspelling(one: &str, other: &str) -> bool {
    let letters = |name: &str| name.replace(|character: char| character.is_ascii_digit(), "");
    one.len().abs_diff(other.len()) < 2
        && edit_distance_within(one, other, 1) == Some(1)
        && letters(one) != letters(other)
}

/// Returns the help "did you mean `word`?".
pub(crate) fn did_you_mean_help(word: &str) -> Sentence {
    Sentence::from(format!("did you mean {}?", backticked(word)))
}

/// Returns the title of a fix that corrects a misspelled word.
pub(crate) fn spelling_fix_title(meant: Option<&str>) -> String {
    format!("change to {}", backticked(meant.unwrap_or_default()))
}

/// Like [`did_you_mean_help`] for the nearest candidate, if one is close enough.
pub fn did_you_mean<'a>(
    word: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<Sentence> {
    closest_spelling(word, candidates).map(did_you_mean_help)
}

/// Like [`closest_spelling`] for the name of a network, volume, secret or config. A name with another number,
/// such as `key_v2` next to `key`, is a new object and not a typo.
pub(crate) fn nearest_object<'a>(name: &str, known: &'a [String]) -> Option<&'a str> {
    let stem = without_number(name);
    let is_sibling = |it: &str| stem != name && without_number(it) == stem;
    closest_spelling(name, known.iter().map(String::as_str).filter(|it| !is_sibling(it)))
}

/// Removes a number or version from the end of a name, such as `2`, `-v2` or `_2026-01`.
fn without_number(name: &str) -> &str {
    if !name.ends_with(|it: char| it.is_ascii_digit()) {
        return name;
    }
    let stem = name.trim_end_matches(|it: char| it.is_ascii_digit() || "._-".contains(it));
    ["_v", "-v", ".v"].iter().find_map(|it| stem.strip_suffix(it)).unwrap_or(stem)
}

/// Suggests an existing object for a name that the swarm does not have: the same name with another
/// stack's prefix, or else a similar spelling.
pub(crate) fn did_you_mean_of_swarm(name: &str, known: &[String]) -> Option<Sentence> {
    let of_stack = |it: &&String| {
        it.strip_suffix(name).is_some_and(|before| before.len() > 1 && before.ends_with('_'))
    };
    match known.iter().filter(of_stack).min() {
        Some(it) => {
            Some(Sentence::from(format!("did you mean {} of another stack?", backticked(it))))
        }
        None => nearest_object(name, known).map(did_you_mean_help),
    }
}

/// Formats up to twelve words in backticks, sorted and separated by commas, and counts the rest.
pub(crate) fn backticked_sorted_list<'a>(words: impl IntoIterator<Item = &'a str>) -> String {
    const MOST: usize = 12;
    let mut words: Vec<_> = words.into_iter().map(backticked).collect();
    words.sort();
    words.dedup();
    plural::comma_list_at_most(&words, MOST)
}

/// Says whether all orders of the services lack room, or only the sampled ones.
pub(crate) fn tried_orders(coverage: OrderCoverage) -> String {
    match coverage {
        OrderCoverage::Complete => "The tasks do not fit in any order of the services.".to_owned(),
        OrderCoverage::Sampled(trials) => format!(
            "The tasks did not fit in any of {trials} sampled orders of the services. Other orders were not checked."
        ),
    }
}

/// Formats up to three names for a sentence and counts the rest, as in "`a`, `b`, `c` and 2 more".
pub fn backticked_short_list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    plural::join_abbreviated(&names.into_iter().map(backticked).collect::<Vec<_>>())
}

/// Formats user text in backticks, on one line and truncated to 60 characters.
pub fn backticked(word: &str) -> String {
    backticked_at_most(word, 60)
}

/// Like [`backticked`] with a higher limit, for text that the user should copy.
pub(crate) fn backticked_snippet(text: &str) -> String {
    backticked_at_most(text, 200)
}

/// Formats a path in backticks. A long path loses its start, because the end is more informative.
pub(crate) fn backticked_path(path: &str) -> String {
    const MOST: usize = 100;
    let Some((at, _)) = path.char_indices().rev().nth(MOST) else {
        return backticked_at_most(path, MOST);
    };
    let end = &path[at..];
    backticked_at_most(&format!("…{}", end.find('/').map_or(end, |it| &end[it..])), MOST + 1)
}

/// Formats text in backticks for a message. Escapes line breaks and tabs, and cuts it off after `most` characters.
fn backticked_at_most(word: &str, most: usize) -> String {
    // Most words are short, and have no control character or backtick.
    if word.len() <= most && word.bytes().all(|it| it >= b' ' && it != b'`') {
        return ["`", word, "`"].concat();
    }

    let mut line = String::with_capacity(word.len().min(most));
    for (count, c) in word.chars().enumerate() {
        if count == most {
            line.push('…');
            break;
        }
        match c {
            '\n' => line.push_str("\\n"),
            '\r' => line.push_str("\\r"),
            '\t' => line.push_str("\\t"),
            _ => line.push(c),
        }
    }

    // Text with a backtick needs double backticks around it.
    if line.contains('`') { ["`` ", &line, " ``"].concat() } else { ["`", &line, "`"].concat() }
}

/// Why a file cannot be read: completes "the file … ".
pub fn unreadable(reason: &Unreadable) -> &'static str {
    match reason {
        _ if reason.is_locked() => "is locked by git-crypt",
        Unreadable::Missing => "does not exist",
        Unreadable::IsDirectory => "is a directory",
        Unreadable::Forbidden => "cannot be read: permission denied",
        Unreadable::TooLarge => "is too large",
        Unreadable::NotRegular => "is not a regular file",
        Unreadable::NotDirectory | Unreadable::Other(_) => "cannot be read",
    }
}

#[cfg(test)]
mod tests {
    use proptest::{prop_assert_eq, proptest};

    use super::edit_distance_within;

    proptest! {
        #[test]
        fn counting_letters_rules_out_no_near_word(
            one in "[abiéΩ]{0,6}",
            other in "[abiéΩ]{0,6}",
            limit in 0_usize..4,
        ) {
            let distance = strsim::damerau_levenshtein(&one, &other);
            prop_assert_eq!(edit_distance_within(&one, &other, limit), (distance <= limit).then_some(distance));
        }
    }
}

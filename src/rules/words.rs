//! Turns of phrase that rules share.

use crate::diagnostic::{Diagnostic, Severity};
use crate::sentence::Sentence;
use crate::source::Unreadable;

/// The candidate that a misspelled word most likely meant.
pub fn nearest<'a>(word: &str, candidates: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest_of(word, &mut candidates.into_iter())
}

fn nearest_of<'a>(word: &str, candidates: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    // Nobody misspells so long a word that the comparison may cost what it likes.
    if word.len() > 200 {
        return None;
    }
    let plain = |it: &str| it.to_lowercase().replace('-', "_");
    let written = plain(word);
    let length = written.chars().count();
    let limit = (length / 3).clamp(1, 3);
    // Two words are no nearer to each other than their lengths.
    let is_near = |it: &&str| it.len() <= 200 && it.chars().count().abs_diff(length) <= limit;
    let near = candidates.filter(|it| *it != word).filter(is_near);
    let near = near.map(|it| (strsim::damerau_levenshtein(&written, &plain(it)), it));
    let (distance, candidate) = near.min()?;
    (distance <= limit && candidate.chars().count() > distance).then_some(candidate)
}

/// What to write instead of a misspelled word: `did you mean `x`?`
pub(super) fn guess(word: &str) -> Sentence {
    Sentence::from(format!("did you mean {}?", code(word)))
}

/// What a fix does that writes the word that was meant.
pub(super) fn change_to(meant: Option<&str>) -> String {
    format!("change to {}", code(meant.unwrap_or_default()))
}

/// The same of the word that is near, if there is one.
pub(super) fn did_you_mean<'a>(
    word: &str,
    candidates: impl IntoIterator<Item = &'a str>,
) -> Option<Sentence> {
    nearest(word, candidates).map(guess)
}

/// What an absent name of the swarm most likely meant: the same name behind that of another stack,
/// else one that is spelt nearly so.
pub(super) fn did_you_mean_of_swarm(name: &str, known: &[String]) -> Option<Sentence> {
    let of_stack = |it: &&String| {
        it.strip_suffix(name).is_some_and(|before| before.len() > 1 && before.ends_with('_'))
    };
    match known.iter().filter(of_stack).min() {
        Some(it) => Some(Sentence::from(format!("did you mean {} of another stack?", code(it)))),
        None => did_you_mean(name, known.iter().map(String::as_str)),
    }
}

/// Says that Docker refuses one of 2 stacks. Only a warning if they may run in different swarms.
pub(super) fn second_is_refused(finding: &mut Diagnostic, is_same_swarm: bool) {
    if is_same_swarm {
        finding.note("Docker refuses the stack that is deployed second.");
    } else {
        finding.at_most(Severity::Warning);
        finding.note("In the same swarm, Docker refuses the stack that is deployed second.");
    }
}

/// The words as code, sorted, joined by commas; at most twelve.
pub(super) fn listed<'a>(words: impl IntoIterator<Item = &'a str>) -> String {
    const MOST: usize = 12;
    let mut words: Vec<_> = words.into_iter().map(code).collect();
    words.sort();
    words.dedup();
    let more = words.len().saturating_sub(MOST);
    words.truncate(MOST);
    let text = words.join(", ");
    if more == 0 { text } else { format!("{text} and {more} more") }
}

/// The first three names as code in a sentence, and how many more there are: `a`, `b` and 2 more.
pub(super) fn together<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    const MOST: usize = 3;
    let mut names: Vec<_> = names.into_iter().map(code).collect();
    let more = names.len().saturating_sub(MOST);
    let last = if more == 0 { names.pop().unwrap_or_default() } else { format!("{more} more") };
    names.truncate(MOST);
    if names.is_empty() { last } else { format!("{} and {last}", names.join(", ")) }
}

/// A word of the file as code: in one line, and not longer than a line.
pub(super) fn code(word: &str) -> String {
    cut(word, 60)
}

/// What somebody is to write, as code: of little use with its end cut off.
pub(super) fn advice(text: &str) -> String {
    cut(text, 200)
}

/// A path as code. The end says more than the beginning.
pub(super) fn path(path: &str) -> String {
    const MOST: usize = 100;
    let Some((at, _)) = path.char_indices().rev().nth(MOST) else { return cut(path, MOST) };
    let end = &path[at..];
    cut(&format!("…{}", end.find('/').map_or(end, |it| &end[it..])), MOST + 1)
}

fn cut(word: &str, most: usize) -> String {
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
    // Backticks inside would end the code.
    if line.contains('`') { ["`` ", &line, " ``"].concat() } else { ["`", &line, "`"].concat() }
}

/// What to do about a path as it is written, where there is no such file; Git may ignore it.
pub(super) fn correct(path: &str, is_ignored: bool) -> &'static str {
    if is_ignored {
        "create the file on the machine that runs the deploy; Git ignores it"
    } else if path.trim_start_matches(['"', '\'']).starts_with('/') {
        "create the file on the machine that runs the deploy, or correct the path"
    } else {
        "create the file, or correct the path; it is relative to the directory of the first stack \
         file"
    }
}

/// Why a file cannot be read: completes "the file … ".
pub(super) fn unreadable(reason: &Unreadable) -> &'static str {
    match reason {
        Unreadable::Missing => "does not exist",
        Unreadable::IsDirectory => "is a directory",
        Unreadable::Forbidden => "cannot be read: permission denied",
        Unreadable::TooLarge => "is too large",
        Unreadable::NotRegular => "is not a regular file",
        Unreadable::NotDirectory | Unreadable::Other(_) => "cannot be read",
    }
}

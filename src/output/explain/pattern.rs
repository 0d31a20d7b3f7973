//! Matches message templates such as `network "{name}" is declared as external`.

use std::ops::Range;
use std::sync::OnceLock;

use regex::Regex;
use swarm_plan_core::value::shell;

/// The placeholders that can match several words. All others match one word.
const MULTI_WORD_PLACEHOLDERS: [&str; 11] = [
    "how", "key", "numbers", "options", "service", "services", "spec", "value", "versions", "what",
    "words",
];

/// The expression for `{place}`, a path in a stack file. Other programs word their errors like Docker's
/// schema, but about other paths.
pub(super) const PLACE: &str =
    r"(\(root\)|\b(?:services|networks|volumes|secrets|configs|version)(?:\.\S*?)??)";

/// The maximum number of characters of a captured value that an explanation repeats.
const MAX_VALUE_CHARS: usize = 200;

/// The maximum number of matches of one pattern in the input.
const MAX_MATCHES: usize = 10;

/// The minimum number of literal letters in the end of a message that identifies it.
const MIN_END_LETTERS: usize = 15;

/// The minimum number of literal bytes in the start of a message that identifies it.
const MIN_START_BYTES: usize = 12;

/// A message template compiled to a regular expression.
#[derive(Debug, Default)]
pub(super) struct MessagePattern {
    expression: String,
    /// The longest text that every match contains. There are hundreds of templates, so each is compiled only when an
    /// input has this text.
    literal: String,
    regex: OnceLock<Option<Regex>>,
    names: Vec<String>,
}

/// The name and the captured value of each placeholder.
pub(super) type Captures<'a> = Vec<(&'a str, &'a str)>;

/// Returns the regex group for the placeholder `{name}` in a message template, given the text `before` and `after` it.
/// A group is lazy, so that it stops at the text after it, unless it ends the template.
fn capture_group(before: &str, name: &str, after: &str) -> &'static str {
    // `{place}` only matches a path in a stack file, such as `services.web.ports`.
    if name == "place" {
        return PLACE;
    }

    let is_at_end = after.is_empty();
    if MULTI_WORD_PLACEHOLDERS.contains(&name) {
        if is_at_end { "(.+)" } else { "(.*?)" }
    } else if is_at_end {
        r"(\S+)"
    } else if before.ends_with(['"', '\'']) {
        // A value in quotes can be empty.
        r"(\S*?)"
    } else {
        r"(\S+?)"
    }
}

impl MessagePattern {
    /// Converts a template to a regular expression with a capture group for each placeholder.
    ///
    /// A template is a known error message with placeholders such as `{name}`. Each run of whitespace in it becomes one
    /// space. `names` has the placeholders in the order of their groups.
    pub(super) fn new(text: &str) -> Self {
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        let mut regex = String::new();
        let mut names = Vec::new();
        let mut literals = Vec::new();
        let mut rest = text.as_str();

        // Accept either case for the first letter: it is often lowercase if one error wraps
        // another.
        if let Some(first) = rest.chars().next().filter(char::is_ascii_alphabetic) {
            regex.extend(['[', first.to_ascii_lowercase(), first.to_ascii_uppercase(), ']']);
            rest = &rest[1..];
        }

        while let Some((before, name, after)) = placeholder(rest) {
            regex.push_str(&regex::escape(before));
            regex.push_str(capture_group(before, name, after));
            names.push(name.to_owned());
            literals.push(before);
            rest = after;
        }

        // People often copy a message without its closing punctuation.
        let (words, punctuation) = match (rest.strip_suffix('.'), rest.strip_suffix(':')) {
            (Some(words), _) => (words, r"\.?"),
            (_, Some(words)) => (words, "(?::|$)"),
            _ => (rest, ""),
        };
        regex.push_str(&regex::escape(words));
        regex.push_str(punctuation);
        literals.push(words);

        let literal = literals.into_iter().max_by_key(|it| it.len()).unwrap_or_default().to_owned();
        Self { expression: regex, literal, regex: OnceLock::new(), names }
    }

    /// Returns the ends of a template that start with a literal word and are still distinctive, longest
    /// first, each with the number of its literal letters.
    pub(super) fn ends(template: &str) -> impl Iterator<Item = (&str, usize)> {
        let starts = template.match_indices([' ', '.']);
        let starts = starts.filter(|(at, sign)| *sign == " " || template[..*at].ends_with('}'));
        let ends = starts.map(|(at, _)| &template[at + 1..]);
        let ends =
            ends.filter(|it| it.starts_with(char::is_alphabetic) && letters(it) >= MIN_END_LETTERS);
        ends.map(|it| (it, letters(it)))
    }

    /// Returns the range and the captured values of each match in `text`.
    pub(super) fn find<'a>(&'a self, text: &'a str) -> Vec<(Range<usize>, Captures<'a>)> {
        // Every match contains this text. Checking it first avoids compiling hundreds of expressions.
        if !text.contains(&self.literal) {
            return Vec::new();
        }

        let compiled = self.regex.get_or_init(|| Regex::new(&self.expression).ok());
        let Some(regex) = compiled else { return Vec::new() };
        let found = regex.captures_iter(text).take(MAX_MATCHES).filter_map(|captures| {
            let whole = captures.get(0)?.range();
            let words =
                captures.iter().skip(1).map(|group| group.map_or("", |matched| matched.as_str()));
            Some((whole, self.names.iter().map(String::as_str).zip(words).collect()))
        });
        found.collect()
    }
}

/// Checks whether `visible`, the start of an error that Docker has cut off, could be the known message `template`,
/// which has placeholders such as `{name}`.
///
/// Returns the values of the placeholders that are complete before the cut, or `None` if the text does not fit or is
/// too short to tell.
pub(super) fn match_start<'a>(template: &'a str, visible: &'a str) -> Option<Captures<'a>> {
    let mut captures = Vec::new();
    let (mut template, mut visible) = (template, visible);
    let mut literal_bytes = 0;
    loop {
        let next = placeholder(template);
        let literal = next.map_or(template, |(before, ..)| before);
        let common = literal.len().min(visible.len());
        if !literal.get(..common)?.eq_ignore_ascii_case(visible.get(..common)?) {
            return None;
        }
        literal_bytes += common;
        // The cut is inside this literal text.
        if visible.len() < literal.len() {
            break;
        }

        // Without another placeholder, the template ends before the cut, so it is not the message that was cut off.
        let (_, name, after) = next?;
        visible = &visible[common..];
        // A value ends at the first character of the next literal, or at one that it cannot have. If neither occurs,
        // the cut is inside the value.
        let Some(end) = visible.find(|it| after.starts_with(it) || !can_contain(name, it)) else {
            break;
        };
        captures.push((name, &visible[..end]));
        (template, visible) = (after, &visible[end..]);
    }
    // A very short start would fit too many messages.
    (literal_bytes >= MIN_START_BYTES).then_some(captures)
}

/// Whether the value of the placeholder `name` can have this character.
fn can_contain(name: &str, character: char) -> bool {
    match name {
        "code" | "count" => character.is_ascii_digit(),
        _ => character != ' ' || MULTI_WORD_PLACEHOLDERS.contains(&name),
    }
}

/// Counts the letters of a template outside its placeholders.
pub(super) fn letters(template: &str) -> usize {
    let count = |text: &str| text.chars().filter(char::is_ascii_alphabetic).count();
    let mut sum = 0;
    let mut rest = template;
    while let Some((before, _, after)) = placeholder(rest) {
        sum += count(before);
        rest = after;
    }
    sum + count(rest)
}

/// Returns the names of the placeholders in a template.
pub(super) fn placeholders(template: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(placeholder(template), |(_, _, after)| placeholder(after))
        .map(|(_, name, _)| name)
}

/// Returns whether `text` ends inside a `docker` command in backticks, which the user may copy.
fn is_command(text: &str) -> bool {
    text.split('`')
        .enumerate()
        .last()
        .is_some_and(|(at, it)| at % 2 == 1 && it.starts_with("docker "))
}

/// The sign with which Docker ends a message that it has cut off.
pub(super) const CUT_OFF: &str = "…";

/// Returns the value of the placeholder `name`, unless it was not captured or Docker has cut it off.
pub(super) fn whole_value<'a>(words: &Captures<'a>, name: &str) -> Option<&'a str> {
    let (_, value) = words.iter().find(|(it, _)| *it == name)?;
    (!value.contains(CUT_OFF)).then_some(value)
}

/// Fills the placeholders in the `text` of an explanation, such as `{name}`, with the `words` that were captured from
/// the user's error message. Very long values are shortened. Others are quoted for the shell inside a `docker` command.
pub(super) fn fill(text: &str, words: &Captures) -> String {
    let mut filled = String::new();
    let mut rest = text;
    while let Some((before, name, after)) = placeholder(rest) {
        filled.push_str(before);
        // Keep a placeholder that has no captured value, such as a part of a Go template.
        let written = &rest[before.len()..rest.len() - after.len()];
        let word = words.iter().find(|(it, _)| *it == name).map_or(written, |(_, word)| *word);
        // A capture can include the punctuation or the closing quote of the message around it.
        let plain = unquoted(word.trim_end_matches(['.', ',', ';']));

        match word.char_indices().nth(MAX_VALUE_CHARS) {
            // The value is cut off, so write a word such as `NAME` for the user to fill in.
            _ if word.contains(CUT_OFF) => filled.push_str(&name.to_uppercase()),
            Some((end, _)) => filled.extend([&word[..end], "…"]),
            None if is_command(&filled) => filled.push_str(&shell::argument(plain)),
            None => filled.push_str(plain),
        }
        rest = after;
    }
    filled + rest
}

/// Removes an unbalanced trailing quote, which belongs to the surrounding message.
pub(super) fn unquoted(part: &str) -> &str {
    let is_odd = part.matches('"').count() % 2 == 1;
    if is_odd { part.trim_suffix('"') } else { part }
}

/// Splits `text` at its first `{name}` into the prefix, the name and the suffix.
fn placeholder(text: &str) -> Option<(&str, &str, &str)> {
    let mut from = 0;
    while let Some(open) = text[from..].find('{').map(|it| from + it) {
        let rest = &text[open + 1..];
        let end = rest.find(|c: char| !c.is_ascii_lowercase()).unwrap_or(rest.len());
        if end > 0 && rest[end..].starts_with('}') {
            return Some((&text[..open], &rest[..end], &rest[end + 1..]));
        }
        from = open + 1;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{MessagePattern, fill};

    #[test]
    fn placeholders_match_one_or_several_words() {
        let pattern = MessagePattern::new("port '{port}' of {what}");
        let text = "port '80' of a b, and port '81' of c";
        let found = pattern.find(text);
        assert_eq!(found.len(), 1);
        assert_eq!(found[0].1, [("port", "80"), ("what", "a b, and port '81' of c")]);
        assert_eq!(fill("{port}: {other} {}", &found[0].1), "80: {other} {}");
    }

    #[test]
    fn strips_an_unbalanced_closing_quote() {
        let pattern = MessagePattern::new("no image: {image}");
        let found = pattern.find("\"no image: a:1\"");
        assert_eq!(fill("{image}", &found[0].1), "a:1");
        let found = pattern.find("no image: \"a:1\"");
        assert_eq!(fill("{image}", &found[0].1), "\"a:1\"");
    }

    #[test]
    fn ignores_the_case_of_the_first_letter() {
        let pattern = MessagePattern::new("this node");
        assert_eq!(pattern.find("This node, this node, THIS node").len(), 2);
    }

    #[test]
    fn single_word_placeholder_does_not_match_spaces() {
        let pattern = MessagePattern::new("no {kind} \"{name}\"");
        assert_eq!(pattern.find("x no a b no net \"n\"")[0].1, [("kind", "net"), ("name", "n")]);
    }
}

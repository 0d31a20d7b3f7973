//! The exact value that a shell gives to the word after `NAME=`.

use crate::deployers::compose::template::{self, Part};
use crate::deployers::env_file::MAX_VALUE;

/// A value that may still refer to variables. It is written in the syntax of a Compose file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Formula(pub(crate) String);

impl Formula {
    /// Returns the formula that stands for exactly this text.
    pub(crate) fn literal(value: &str) -> Self {
        Self(template::escape(value))
    }

    /// Reads a word with quotes, escapes and simple references. Returns `None` for anything else, such as a
    /// command substitution, `~` or `${NAME%suffix}`.
    pub(crate) fn of_word(word: &str) -> Option<Self> {
        let (mut text, mut rest, mut is_quoted) = (String::new(), word.chars(), false);
        while let Some(character) = rest.next() {
            match character {
                '"' => is_quoted = !is_quoted,
                '\'' if !is_quoted => {
                    let (inner, after) = rest.as_str().split_once('\'')?;
                    text.push_str(&template::escape(inner));
                    rest = after.chars();
                }
                '\\' => match rest.next()? {
                    '\n' => {}
                    '$' => text.push_str("$$"),
                    it if is_quoted && !matches!(it, '`' | '"' | '\\') => text.extend(['\\', it]),
                    it => text.push(it),
                },
                '$' => rest = reference(rest.as_str(), is_quoted, &mut text)?.chars(),
                '`' => return None,
                '(' if !is_quoted => return None,
                '~' if !is_quoted && (text.is_empty() || text.ends_with(':')) => return None,
                it => text.push(it),
            }
        }
        (!is_quoted && template::parse(&text).is_some()).then_some(Self(text))
    }

    /// Fills in the variables that `lookup` knows. Returns `None` if the result is too long or cannot be written.
    pub(crate) fn with(&self, lookup: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        fill(&template::parse(&self.0)?, lookup).map(Self)
    }

    /// Returns the value, if no variable is left.
    pub(crate) fn value(&self) -> Option<String> {
        let parts = template::parse(&self.0)?.into_iter();
        parts.map(|it| if let Part::Text(text) = it { Some(text) } else { None }).collect()
    }
}

/// Appends the reference whose `$` precedes `text`, and returns what follows it.
fn reference<'t>(text: &'t str, is_quoted: bool, out: &mut String) -> Option<&'t str> {
    let (inner, rest) = match text.chars().next() {
        Some('{') => text[1..].split_once('}')?,
        Some(it) if it.is_ascii_alphabetic() || it == '_' => {
            let end = text.find(|it: char| !it.is_ascii_alphanumeric() && it != '_');
            text.split_at(end.unwrap_or(text.len()))
        }
        Some(it) if it.is_ascii_digit() || "([@*#?$!-".contains(it) => return None,
        Some('\'' | '"') if !is_quoted => return None,
        _ => {
            out.push_str("$$");
            return Some(text);
        }
    };
    let (name, argument) =
        inner.split_at(inner.find(['-', '+', '?']).map_or(inner.len(), |it| it + 1));
    if argument.contains(['\'', '\\', '{']) {
        return None;
    }
    out.extend(["${", name, &Formula::of_word(argument)?.0, "}"]);
    Some(rest)
}

fn fill(parts: &[Part], lookup: &dyn Fn(&str) -> Option<String>) -> Option<String> {
    let mut text = String::new();
    for part in parts {
        match part {
            Part::Text(it) => text.push_str(&template::escape(it)),
            Part::Variable(it) => match lookup(it.name) {
                Some(value) if it.uses_argument(Some(&value)) => {
                    text += &fill(&it.argument, lookup)?;
                }
                Some(value) => text += &template::escape(&value),
                None => {
                    let argument =
                        fill(&it.argument, lookup).filter(|it| !it.contains(['{', '}']))?;
                    text.extend(["${", it.name, it.operator, &argument, "}"]);
                }
            },
        }
        if text.len() > MAX_VALUE {
            return None;
        }
    }
    Some(text)
}

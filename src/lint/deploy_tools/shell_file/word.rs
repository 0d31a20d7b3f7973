//! The exact value that a shell gives to the word after `NAME=`.

use swarm_plan_core::shell::{PieceKind, ShellPieces, is_shell_identifier};

use crate::deploy_tools::compose::template::{self, InterpolationPart};
use crate::deploy_tools::env_file::MAX_VALUE;

/// A value that may still refer to variables. It is written in the syntax of a Compose file.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UnexpandedValue(pub String);

impl UnexpandedValue {
    /// Returns the formula that stands for exactly this text.
    pub fn literal(value: &str) -> Self {
        Self(template::escape(value))
    }

    /// Translates the shell word after `NAME=` into the syntax of a Compose file, in which a literal dollar sign is
    /// `$$`. For example, `"$HOST":'$5'` becomes `${HOST}:$$5`.
    ///
    /// Returns `None` for an unclosed quote, and for what it can't translate, such as an array, a command substitution
    /// or `${NAME%suffix}`.
    pub fn of_word(word: &str) -> Option<Self> {
        let mut text = String::new();
        let mut pieces = ShellPieces::of(word);

        for piece in pieces.by_ref() {
            match piece.kind {
                PieceKind::Bare('(') => return None,
                // In an assignment, a shell expands `~` to a home directory at the start and after a colon.
                PieceKind::Bare('~') if text.is_empty() || text.ends_with(':') => return None,
                PieceKind::Expansion { is_quoted }
                    if is_plain_dollar(piece.text, &word[piece.at + 1..], is_quoted) =>
                {
                    text.push_str("$$");
                }
                PieceKind::Expansion { .. } => text += &reference(piece.text)?,
                PieceKind::Literal if piece.text.contains('$') => {
                    text += &template::escape(piece.text);
                }
                PieceKind::Bare(_) | PieceKind::Literal => text += piece.text,
            }
        }

        (pieces.is_closed() && template::parse(&text).is_some()).then_some(Self(text))
    }

    /// Fills in the variables that `lookup` knows. Returns `None` if the result is too long or cannot be written.
    pub fn with(&self, lookup: &dyn Fn(&str) -> Option<String>) -> Option<Self> {
        if !self.0.contains('$') {
            return (self.0.len() <= MAX_VALUE).then(|| self.clone());
        }
        fill(&template::parse(&self.0)?, lookup).map(Self)
    }

    /// Returns the value, if no variable is left.
    pub fn value(&self) -> Option<String> {
        if !self.0.contains('$') {
            return Some(self.0.clone());
        }
        let parts = template::parse(&self.0)?.into_iter();
        parts
            .map(|it| if let InterpolationPart::Text(text) = it { Some(text) } else { None })
            .collect()
    }
}

/// Whether an expansion is only a dollar sign that stands for itself, given the text `after` that sign.
fn is_plain_dollar(expansion: &str, after: &str, is_quoted: bool) -> bool {
    let is_parameter = after.starts_with(|it: char| it.is_ascii_digit() || "[@*#?$!-".contains(it));
    let starts_string = !is_quoted && after.starts_with(['\'', '"']);
    expansion == "$" && !is_parameter && !starts_string
}

/// Writes an expansion of the shell in the syntax of a Compose file, if it refers to a variable.
fn reference(expansion: &str) -> Option<String> {
    let inner = match expansion.strip_prefix('$')? {
        name if is_shell_identifier(name) => name,
        braced => braced.strip_circumfix('{', '}')?,
    };

    let (name, argument) =
        inner.split_at(inner.find(['-', '+', '?']).map_or(inner.len(), |it| it + 1));
    if argument.contains(['\'', '\\', '{', '}']) {
        return None;
    }
    Some(format!("${{{name}{}}}", UnexpandedValue::of_word(argument)?.0))
}

/// Turns parsed `parts` back into text in the syntax of a Compose file, with the values of the variables that `lookup`
/// knows. With only `HOST=db`, `${HOST}:${PORT}` becomes `db:${PORT}`.
///
/// Returns `None` if the result is too long, or cannot be written in that syntax.
fn fill(parts: &[InterpolationPart], lookup: &dyn Fn(&str) -> Option<String>) -> Option<String> {
    let mut text = String::new();
    for part in parts {
        match part {
            InterpolationPart::Text(it) => text.push_str(&template::escape(it)),
            InterpolationPart::Variable(it) => match lookup(it.name) {
                // The argument is the `x` of `${A:-x}` or `${A:+x}`.
                Some(value) if it.uses_argument(Some(&value)) => {
                    text += &fill(&it.argument, lookup)?;
                }
                Some(value) => text += &template::escape(&value),
                None => {
                    // Braces cannot be escaped, so one in the argument could change where the `${…}` ends.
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

//! The words between `{{` and `}}`. The class of a word depends only on its own text.

use std::sync::LazyLock;

use regex::Regex;

/// The characters that separate words, and that `{{-` and `-}}` remove.
pub(crate) const BLANKS: [char; 4] = [' ', '\t', '\r', '\n'];

const KEYWORDS: &[&str] =
    &["block", "break", "continue", "define", "else", "end", "if", "range", "template", "with"];

/// The outline of a number. Whether its digits form a valid number is checked later.
static NUMBER: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let outline = r"(?x-u) ^ [+-]? (?:
          0[xX] [0-9a-fA-F_]* (?: \. [0-9a-fA-F_]* )? (?: [pP] [+-]? [0-9_]* )?
        | 0[oO] [0-7_]*       (?: \. [0-7_]* )?
        | 0[bB] [01_]*        (?: \. [01_]* )?
        |       [0-9_]*       (?: \. [0-9_]* )?       (?: [eE] [+-]? [0-9_]* )?
    ) i?";
    Regex::new(outline).ok()
});

/// A word, with its place in the template.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TemplateWord<'a> {
    pub class: TemplateWordKind,
    /// The byte offset in the template.
    pub at: usize,
    pub text: &'a str,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TemplateWordKind {
    /// `.Name`
    Field,
    /// `$name` or `$`
    Variable,
    /// A name that is not reserved.
    Function,
    /// `if`, `end` and the like.
    Keyword,
    Dot,
    Nil,
    Bool,
    Number,
    /// `'a'`
    Character,
    /// `"a"`, or the same in backticks.
    Text,
    /// `=` or `:=`
    Assignment,
    Comma,
    Pipe,
    Open,
    Close,
    /// `}}`
    End,
    /// Punctuation that has no meaning.
    Other,
    Invalid(TemplateWordError),
}

/// The reason why a word is invalid wherever it stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TemplateWordError {
    /// The name is directly followed by this character.
    AfterName(char),
    /// A character that is neither part of a name nor visible ASCII.
    Character(char),
    /// A number that runs into a letter, or a sum that does not end with `i`.
    Number,
    LoneColon,
    /// A literal that starts with this quote does not end.
    OpenQuote(char),
    /// `}}` follows a `(` that is not closed.
    OpenParenthesis,
    /// A `)` without a `(`.
    ExtraParenthesis,
    OpenComment,
    /// `*/` is not directly followed by the end of the action.
    AfterComment,
    /// The template ends before `}}`.
    OpenAction,
}

impl<'a> TemplateWord<'a> {
    /// Reads the word that starts at the byte offset `at`. It is empty only at the end of the
    /// template.
    pub(super) fn read(template: &'a str, at: usize) -> Self {
        let rest = &template[at..];
        let (class, length) = classify(rest);
        Self { class, at, text: &rest[..length] }
    }

    /// Returns an empty word that marks a flaw at the byte offset `at`.
    pub(super) fn invalid(flaw: TemplateWordError, at: usize) -> Self {
        Self { class: TemplateWordKind::Invalid(flaw), at, text: "" }
    }

    /// Returns the byte offset after the word.
    pub(crate) fn end(&self) -> usize {
        self.at + self.text.len()
    }

    /// Whether `next` is a field with no blank before it, as in `$a.B`.
    pub(crate) fn is_followed_by_field(&self, next: &Self) -> bool {
        next.class == TemplateWordKind::Field && next.at == self.end()
    }
}

/// Returns the class of the first word of `rest`, and its length in bytes.
fn classify(rest: &str) -> (TemplateWordKind, usize) {
    let mut characters = rest.chars();
    let Some(first) = characters.next() else {
        return (TemplateWordKind::Invalid(TemplateWordError::OpenAction), 0);
    };
    match (first, characters.next()) {
        ('}', Some('}')) => (TemplateWordKind::End, 2),
        (':', Some('=')) => (TemplateWordKind::Assignment, 2),
        (':', _) => (TemplateWordKind::Invalid(TemplateWordError::LoneColon), 1),
        ('=', _) => (TemplateWordKind::Assignment, 1),
        (',', _) => (TemplateWordKind::Comma, 1),
        ('|', _) => (TemplateWordKind::Pipe, 1),
        ('(', _) => (TemplateWordKind::Open, 1),
        (')', _) => (TemplateWordKind::Close, 1),
        ('"', _) => quoted(rest, first, TemplateWordKind::Text),
        ('\'', _) => quoted(rest, first, TemplateWordKind::Character),
        ('`', _) => match rest[1..].find('`') {
            Some(inner) => (TemplateWordKind::Text, inner + 2),
            None => (TemplateWordKind::Invalid(TemplateWordError::OpenQuote(first)), 1),
        },
        ('+' | '-' | '0'..='9', _) | ('.', Some('0'..='9')) => number(rest),
        _ if matches!(first, '.' | '$') || is_in_name(first) => name(rest, first),
        _ if first.is_ascii_graphic() => (TemplateWordKind::Other, 1),
        _ => (TemplateWordKind::Invalid(TemplateWordError::Character(first)), first.len_utf8()),
    }
}

fn is_in_name(c: char) -> bool {
    c == '_' || c.is_alphanumeric()
}

/// Reads the name at the start of `rest` in a Go template, such as `.Node`, `$a`, `if` or `printf`. `first` is its
/// first character. Returns the kind of the token and its length in bytes.
fn name(rest: &str, first: char) -> (TemplateWordKind, usize) {
    let after = rest[first.len_utf8()..].trim_start_matches(is_in_name);
    let name = &rest[..rest.len() - after.len()];
    // Go requires a separator or the closing braces after a name, so the `-` in `{{.Node-ID}}` is an error.
    let may_follow = |c: &char| BLANKS.contains(c) || "(),.:|".contains(*c);
    let intruder = after.chars().next().filter(|c| !may_follow(c) && !after.starts_with("}}"));

    let class = match (intruder, name) {
        (Some(c), _) => TemplateWordKind::Invalid(TemplateWordError::AfterName(c)),
        (_, ".") => TemplateWordKind::Dot,
        (_, "nil") => TemplateWordKind::Nil,
        (_, "true" | "false") => TemplateWordKind::Bool,
        _ if first == '.' => TemplateWordKind::Field,
        _ if first == '$' => TemplateWordKind::Variable,
        _ if KEYWORDS.contains(&name) => TemplateWordKind::Keyword,
        _ => TemplateWordKind::Function,
    };
    (class, name.len())
}

fn number(rest: &str) -> (TemplateWordKind, usize) {
    let first = number_length(rest);
    // A complex number such as `1+2i` is one word.
    let is_sum = rest[first..].starts_with(['+', '-']);
    let length = if is_sum { first + number_length(&rest[first..]) } else { first };
    match rest[length..].chars().next() {
        Some(c) if is_in_name(c) => {
            (TemplateWordKind::Invalid(TemplateWordError::Number), length + c.len_utf8())
        }
        _ if is_sum && !rest[..length].ends_with('i') => {
            (TemplateWordKind::Invalid(TemplateWordError::Number), length)
        }
        _ => (TemplateWordKind::Number, length),
    }
}

/// Returns the length in bytes of the number that `text` starts with. Of a complex number, that is
/// the first part.
pub(crate) fn number_length(text: &str) -> usize {
    NUMBER.as_ref().and_then(|it| it.find(text)).map_or(1, |it| it.end())
}

/// Reads the string or character literal at the start of `rest` in a Go template. Returns `class`, or an error if the
/// literal is not closed on its line, and the length in bytes.
fn quoted(rest: &str, quote: char, class: TemplateWordKind) -> (TemplateWordKind, usize) {
    let mut is_escaped = false;
    let stop = rest[1..].find(|c| {
        let stops = c == '\n' || (c == quote && !is_escaped);
        is_escaped = c == '\\' && !is_escaped;
        stops
    });
    // `stop` counts from after the opening quote. The length adds that quote and the character that ends the literal.
    match stop {
        Some(inner) if rest[1 + inner..].starts_with(quote) => (class, inner + 2),
        _ => (
            TemplateWordKind::Invalid(TemplateWordError::OpenQuote(quote)),
            stop.map_or(rest.len(), |it| it + 2),
        ),
    }
}

//! Finds mistakes in the Go template that each file of routes is, also in its comments.

use crate::rules::words::is_misspelling;

/// The words that start a block, which `end` closes.
const BLOCKS: [&str; 5] = ["block", "define", "if", "range", "with"];

/// The keywords, constants and functions that need no argument.
const STAND_ALONE: &str = "add addf all any break cat coalesce concat continue dict else end false hello html js \
    keys list now print println quote seq squote true tuple urlquery uuidv4";

/// What the actions of a template can do to a file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reach {
    /// Each stands for a piece of its line, or there is none.
    Values,
    /// They can add or remove keys.
    Structure,
}

/// Why Go refuses a template.
pub(super) struct Mistake {
    /// The byte offset of the action.
    pub offset: usize,
    /// What the template has, as a noun phrase.
    pub problem: &'static str,
}

/// Checks the actions of a template.
///
/// # Errors
///
/// Returns the first certain mistake. The arguments of functions are not checked.
pub(super) fn check(content: &str) -> Result<Reach, Mistake> {
    let (mut reach, mut blocks, mut rest) = (Reach::Values, Vec::new(), content);
    let has_variables = content.contains(":=");
    while let Some((_, after)) = rest.split_once("{{") {
        let offset = content.len() - after.len() - "{{".len();
        let mistake = |problem| Mistake { offset, problem };
        let (action, next) = split_action(after).map_err(mistake)?;
        rest = next;
        let code = action.trim_matches('-').trim();
        let first = code.split(|it: char| !it.is_alphanumeric() && it != '_').next().unwrap_or("");
        let command = code.split('|').next().unwrap_or(code).trim_end();
        let is_alone = command.chars().all(|it| it.is_alphanumeric() || "._".contains(it));
        match first {
            _ if code.is_empty() => return Err(mistake("an empty `{{ }}`")),
            _ if BLOCKS.contains(&first) => blocks.push(offset),
            "else" | "end" if blocks.is_empty() => {
                return Err(mistake("an `end` or an `else` outside a block"));
            }
            "end" => _ = blocks.pop(),
            _ if first.starts_with(char::is_alphabetic)
                && (is_alone || is_misspelling(first, "env"))
                && !STAND_ALONE.split(' ').any(|it| it == first) =>
            {
                return Err(mistake("an unknown word in `{{ }}`"));
            }
            // Traefik gives the template no data.
            "" if command.len() > 1
                && (code.starts_with('.') && blocks.is_empty()
                    || code.starts_with('$') && !has_variables) =>
            {
                return Err(mistake("an unknown field or variable in `{{ }}`"));
            }
            _ => {}
        }
        if !blocks.is_empty() || action.contains('\n') || code.contains("indent") {
            reach = Reach::Structure;
        }
    }
    blocks
        .pop()
        .map_or(Ok(reach), |offset| Err(Mistake { offset, problem: "a block without `{{ end }}`" }))
}

/// Splits the text after `{{` into the action and what follows its `}}`.
fn split_action(text: &str) -> Result<(&str, &str), &'static str> {
    const UNCLOSED: &str = "a `{{` without `}}`";
    let is_comment = text.trim_start_matches(['-', ' ', '\t', '\n']).starts_with("/*");
    let mut at = if is_comment { text.find("*/").ok_or(UNCLOSED)? } else { 0 };
    // The sign and the offset of the open quote.
    let mut quote = None;
    loop {
        match (quote, text.as_bytes().get(at..).unwrap_or_default()) {
            (None, [b'}', b'}', ..]) => return Ok((&text[..at], &text[at + "}}".len()..])),
            (None, [] | [b'{' | b'}', ..]) => return Err(UNCLOSED),
            (None, [b'\\', ..]) => return Err("a backslash in `{{ }}`"),
            (None, [sign @ (b'"' | b'\'' | b'`'), ..]) => quote = Some((*sign, at)),
            (Some(_), []) | (Some((b'"' | b'\'', _)), [b'\n', ..]) => {
                return Err("an unclosed quote in `{{ }}`");
            }
            (Some((b'"' | b'\'', _)), [b'\\', ..]) => at += 1,
            (Some((sign, start)), [own, ..]) if sign == *own => {
                let inner = &text[start + 1..at];
                if sign == b'\'' && inner.chars().count() != 1 && !inner.starts_with('\\') {
                    return Err("a text in single quotes in `{{ }}`");
                }
                quote = None;
            }
            _ => {}
        }
        at += 1;
    }
}

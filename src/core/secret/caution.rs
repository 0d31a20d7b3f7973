//! Finds possible credentials in malformed input, so that they can be masked in output. The
//! heuristics are too loose for reporting findings.

use std::ops::Range;

use crate::secret::collector::LeakCollector;
use crate::secret::dollar::is_jumbled_name;
use crate::secret::name::{NameSensitivity, each_keyword, is_switched, name_sensitivity};
use crate::secret::path::is_path;
use crate::secret::reference::is_variable_name;
use crate::secret::text::{Context, Text};
use crate::secret::unmistakable::looks_like_password;
use crate::secret::written::InterpolatedText;
use crate::secret::{find_shapes, in_deployed, login};

/// The minimum length of a masked value, in bytes. Shorter values are rarely credentials.
const SHORTEST: usize = 4;

/// The maximum length of a variable or option name, in bytes.
const LONGEST_NAME: usize = 100;

/// The maximum length of a line that is parsed as a command, in bytes.
const LONGEST_LINE: usize = 8192;

/// Returns the byte ranges to mask: the values that follow a credential's name on the same line and may be secret.
/// Brackets, quotes and YAML tags in between are ignored. The text is not parsed, so this also works on invalid YAML,
/// such as `DB_PASSWORD: [hunter2`.
pub fn suspects(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    let mut searched_to = 0;
    let bytes = text.as_bytes();

    each_keyword(text, |keyword| {
        // The keyword, such as `password`, is inside a name or value that has been handled.
        if keyword < searched_to {
            return;
        }

        // Widen the keyword to the name that contains it.
        let start = keyword
            - bytes[searched_to..keyword].iter().rev().take_while(|it| is_name(**it)).count();
        let end = start + bytes[start..].iter().take_while(|it| is_name(**it)).count();
        searched_to = end;

        if let Some(value) = suspect_value(text, start..end) {
            searched_to = value.end;
            found.push(value);
        }
    });
    found
}

/// Returns the range of the value after the name in the given range, if it may be a credential.
fn suspect_value(text: &str, Range { start, end }: Range<usize>) -> Option<Range<usize>> {
    if end - start > LONGEST_NAME {
        return None;
    }

    let name = &text[start..end];
    let value = value_after(text, end, name.starts_with('-'))?;
    // A list, as in `secrets: [db]`, counts only under the name of a password.
    let is_list = text[end..value.start].contains('[');
    let least_level = if is_list { NameSensitivity::Password } else { NameSensitivity::Secret };

    let is_variable = text[..start].ends_with("${");
    if (is_variable && is_error_message(&text[end..]))
        || (value.start == end + ":".len() && is_in_image(&text[..start]))
    {
        return None;
    }

    let value = if is_variable {
        suspicious_word(text, value.start, value.end)
    } else {
        written_out(text, value)
    };
    let word = &text[value.clone()];
    // In `./secrets:certs`, the name is the source of a mount, and the word is its target.
    let is_mount = text[..start].ends_with("./")
        && value.start == end + ":".len()
        && !looks_like_password(word);
    // In `${TOKEN:-${OTHER}}`, the word starts with the operator.
    let is_default_variable = is_variable && is_reference(word.trim_start_matches('-'));
    let is_harmless = is_reference(word) || reads_file(word) || is_mount || is_default_variable;
    if word.len() < SHORTEST || is_harmless {
        return None;
    }

    // Classifying the name is the slowest check, so it comes last.
    let name = name.trim_start_matches('-');
    (name_sensitivity(name) >= least_level && !is_switched(name, word)).then_some(value)
}

/// Whether the text after the name of a variable is a message, as in `:?set it}`. Docker takes whatever follows a `-` in
/// a message for a default, which can be a secret.
fn is_error_message(after_name: &str) -> bool {
    let message = after_name.trim_start_matches(':').strip_prefix('?');
    message.is_some_and(|message| {
        message.chars().find(|character| "-}\n".contains(*character)) != Some('-')
    })
}

/// Whether the text `before` a name makes it a part of an image, as in `image: example/reset-password:1.4`.
fn is_in_image(before: &str) -> bool {
    let key = before
        .trim_end_matches(|it: char| it.is_ascii_alphanumeric() || "_-./:${}\"'".contains(it));
    key.trim_end_matches(' ').ends_with("image:")
}

/// Returns the byte ranges of credentials that are recognizable by format alone, such as tokens and
/// passwords in URLs.
pub fn shapes(text: &str) -> Vec<Range<usize>> {
    let mut found = LeakCollector::default();
    let text = Text { name: None, value: text, context: Context::EnvFile };
    find_shapes(&text, &InterpolatedText::verbatim(text.value), &mut found);

    let leaks = found.leaks().into_iter().map(|it| it.range);
    joined(leaks.chain(in_matchers(text.value)).chain(login::in_text(text.value)).collect())
}

/// Sorts ranges, and joins those that overlap.
pub(super) fn joined(mut ranges: Vec<Range<usize>>) -> Vec<Range<usize>> {
    ranges.sort_unstable_by_key(|it| it.start);
    ranges.dedup_by(|next, last| {
        let overlap = next.start < last.end;
        if overlap {
            last.end = last.end.max(next.end);
        }
        overlap
    });
    ranges
}

/// Returns the credentials that the rule of a router asks for, as in ``Header(`X-Token`, `…`)``.
fn in_matchers(text: &str) -> impl Iterator<Item = Range<usize>> {
    memchr::memchr_iter(b'(', text.as_bytes()).filter_map(|at| {
        let matcher = text[..at].trim_end_matches("Regexp");
        if !["Header", "Headers", "Query"].iter().any(|it| matcher.ends_with(it)) {
            return None;
        }

        let (name, rest) = matcher_arguments(&text[at + 1..])?;
        let value = rest[..rest.find(['`', '"', '\n'])?].trim_end_matches(['\\', '$']);
        let start = text.len() - rest.len();
        is_matched_credential(name, value).then_some(start..start + value.len())
    })
}

/// Returns the name that a matcher asks for, and the text from its value on, without a `^` or a scheme.
fn matcher_arguments(arguments: &str) -> Option<(&str, &str)> {
    const QUOTES: [char; 3] = ['`', '"', '\\'];

    let unquoted = arguments.trim_start().strip_prefix(QUOTES)?.trim_start_matches(QUOTES);
    let (name, rest) = unquoted.split_at(unquoted.bytes().position(|it| !is_name(it))?);

    let second = rest.trim_start_matches(QUOTES).trim_start().strip_prefix([',', '='])?;
    let value = second.trim_start().trim_start_matches(QUOTES).trim_start_matches('^');
    Some((name, value.trim_start_matches("Bearer ").trim_start_matches("Basic ")))
}

/// Whether the `value` of the header or query parameter `name` may be a credential.
fn is_matched_credential(name: &str, value: &str) -> bool {
    if value.len() < SHORTEST || value.starts_with("${") || is_reference(value) {
        return false;
    }

    let lower = name.to_ascii_lowercase();
    let is_login = ["auth", "cookie", "key", "sig"].iter().any(|it| lower.contains(it))
        && value.bytes().any(|it| it.is_ascii_digit());
    is_login || is_secret_name(name)
}

/// Whether the name of a variable says that its value is secret.
pub fn is_secret_name(name: &str) -> bool {
    name_sensitivity(name) >= NameSensitivity::Secret
}

/// Returns the byte ranges to mask in the value of the variable `name`. A value shorter than `SHORTEST` is rarely a
/// credential, so its name alone is no reason to mask it.
pub fn in_variable(name: &str, value: &str) -> Vec<Range<usize>> {
    // Under a name such as `API_TOKEN`, the whole value is secret, unless it is a path, another variable, or a switch
    // as in `VERIFY_TOKEN=false`.
    if is_secret_name(name) && !is_reference(value) && !is_switched(name, value) {
        return std::iter::once(0..value.len()).filter(|it| it.len() >= SHORTEST).collect();
    }

    // Tokens and the passwords in URLs are recognized by their format, under any name.
    let mut found = shapes(value);
    // Options, connection strings and JSON have names of their own, as in `-Ddb.password=…`. They are parsed only if
    // the value has a keyword such as `password`.
    if value.contains(['=', ' ', '{']) {
        let mut has_keyword = false;
        each_keyword(value, |_| has_keyword = true);
        if has_keyword {
            let text = Text { name: Some(name), value, context: Context::Environment };
            let is_value =
                |it: &Range<usize>| it.len() >= SHORTEST && !is_reference(&value[it.clone()]);
            found.extend(in_deployed(&text).into_iter().filter(is_value));
        }
    }
    joined(found)
}

/// Returns the byte ranges of the credentials in a text whose lines may be commands, such as the invalid YAML
/// `test: ["redis-cli", "-a", "hunter2"`.
pub fn in_commands(text: &str) -> Vec<Range<usize>> {
    // With spaces for brackets, quotes, commas and the like, a list reads as a command line at the same offsets.
    let is_syntax = |c: char| "[]{}\"',@*&!%$".contains(c);
    let plain: String = text.chars().map(|c| if is_syntax(c) { ' ' } else { c }).collect();

    let mut found = Vec::new();
    let mut start = 0;
    for line in plain.split('\n') {
        // Skip the YAML key, which would be mistaken for the program name.
        let command = line.find(": ").map_or(0, |at| at + 2);
        let value = &line[command..];
        // A single word has no arguments to check, and `shapes` finds it if it is a token.
        let is_command = value.trim().contains([' ', '\t', '=']);
        if is_command && line.len() <= LONGEST_LINE {
            let leaks = super::find(&Text { name: None, value, context: Context::Command });
            let at = start + command;
            found.extend(leaks.iter().map(|it| at + it.range.start..at + it.range.end));
        }
        start += line.len() + 1;
    }
    found
}

fn is_name(byte: u8) -> bool {
    byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.')
}

/// Returns the byte range of the value for the name that ends at byte `end`: the argument of an
/// option, or the word after `:` or `=`.
fn value_after(text: &str, end: usize, is_option: bool) -> Option<Range<usize>> {
    let line = &text[end..];
    let skip_gap = |from: usize| {
        // The YAML may be malformed, so signs such as `[` and `&` can stand between the name and the value.
        let is_gap = |c: char| matches!(c, ' ' | '\t') || "\"'[]{},:=!@*&%|>?\\".contains(c);
        line[from..].find(|c| !is_gap(c)).map(|it| from + it)
    };

    let mut start = skip_gap(0)?;
    let between = &line[..start];
    // An option needs no `:` or `=`, as in `--password hunter2`. After any other name, such a word counts as prose.
    let has_value = between.contains([':', '=']) || (is_option && start > 0);
    if !has_value {
        return None;
    }
    if between.ends_with('!') {
        // In `password: !!str hunter2`, the first word is a YAML tag, and the value follows it.
        start = skip_gap(start + line[start..].find([' ', '\t', '\n'])?)?;
    }

    let length = value_length(&line[start..]);
    let value = &line[start..start + length];
    // A word that ends in `:` is another key, as in `db_password: {external: true}`.
    (!value.ends_with(':')).then_some(end + start..end + start + length)
}

/// Returns the length of the value that `text` starts with. The text around a variable belongs to the value, unless
/// the variable comes first.
fn value_length(text: &str) -> usize {
    let starts_with_variable = text.starts_with("${");
    let mut is_in_variable = false;
    for (offset, character) in text.char_indices() {
        match character {
            '{' if !starts_with_variable && text[..offset].ends_with('$') => is_in_variable = true,
            '}' if is_in_variable => is_in_variable = false,
            '}' | ',' | ']' | '"' | '\'' => return offset,
            _ if character.is_whitespace() => return offset,
            _ => {}
        }
    }
    text.len()
}

/// Narrows `${NAME:-value}` to the part after the operator, or to an empty range if that part does
/// not look like a credential. Other values are returned unchanged.
fn written_out(text: &str, value: Range<usize>) -> Range<usize> {
    let Some(rest) = text[value.clone()].strip_prefix("${") else { return value };
    let rest = rest.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || c == '_');
    if is_error_message(rest) {
        return value.end..value.end;
    }
    let rest = rest.trim_start_matches([':', '-', '?', '+']);
    suspicious_word(text, value.end - rest.len(), value.end)
}

/// Returns `start..end` if it is a single word with a digit, and an empty range otherwise. In a
/// `${…}` expression, several words are an error message, and a word without digits is usually a
/// name or a harmless default.
fn suspicious_word(text: &str, start: usize, end: usize) -> Range<usize> {
    let is_whole = !text[end..].starts_with([' ', '\t']);
    let has_digit = text[start..end].bytes().any(|it| it.is_ascii_digit());
    if is_whole && has_digit { start..end } else { end..end }
}

/// Whether the value is a path or a variable reference.
fn is_reference(value: &str) -> bool {
    let name = value.strip_prefix('$').map(|it| it.trim_matches(['{', '}', '(', ')']));
    let is_absolute_path = value.starts_with('/') && is_path(value);
    let has_directory =
        (value.contains('/') && is_path(value)) || value.starts_with("run/secrets/");
    let is_relative_path = || has_directory && !looks_like_password(value);
    let is_dot_path = || value.starts_with('.') && (value.contains('/') || !is_jumbled_name(value));
    is_absolute_path || is_relative_path() || is_dot_path() || name.is_some_and(is_variable_name)
}

/// Whether the word starts a command substitution that reads a file, as in `$(cat FILE)`.
fn reads_file(word: &str) -> bool {
    matches!(word, "$(cat" | "$$(cat" | "`cat")
}

#[cfg(test)]
mod tests {
    use super::{in_commands, suspects};

    #[test]
    fn masks_the_value_after_a_credential_name() {
        for (text, expected) in [
            ("DB_PASSWORD: Kx9-vTq27LmW # x", "Kx9-vTq27LmW"),
            ("DB_PASSWORD:Kx9-vTq27LmW", "Kx9-vTq27LmW"),
            ("- \"DB_PASSWORD=Kx9:vTq=27LmW\"", "Kx9:vTq=27LmW"),
            ("{a: 1, db.password: [!!int 'Kx9-vTq27LmW]}", "Kx9-vTq27LmW"),
            ("DB_PASSWORD: Kx9{{vTq}}", "Kx9{{vTq"),
            ("DB_PASSWORD: \"pa$$word${", "pa$$word${"),
            ("[serve, --password, Kx9-vTq27LmW", "Kx9-vTq27LmW"),
            ("o: user=shop,password=Kx9-vTq27LmW", "Kx9-vTq27LmW"),
            ("API_TOKEN: ä€Kx9-vTq27LmW\n", "ä€Kx9-vTq27LmW"),
            ("DB_PASSWORD: ${DB_PASSWORD}", ""),
            ("DB_PASSWORD: ${DB_PASSWORD:-Kx9-vTq27LmW}", "Kx9-vTq27LmW"),
            ("DB_PASSWORD: ${DB_PASSWORD:?Kx9-vTq27LmW}", "Kx9-vTq27LmW"),
            ("DB_PASSWORD: ${DB_PASSWORD:?set DB_PASSWORD in .env}", ""),
            ("DB_PASSWORD: ${DB_PASSWORD:?required}", ""),
            ("DB_PASSWORD_FILE: /run/secrets/db", ""),
            ("[serve, --secret, keys/jwt.pem]", ""),
            ("- ./secrets:certs", ""),
            ("TOKEN: ${TOKEN:-${OTHER_V2_TOKEN}}", ""),
            ("DB_PASSWORD: $(DB_PASSWORD)", ""),
            ("export DB_PASSWORD=$$(cat /run/secrets/db)", ""),
            ("DB_PASSWORD=\"$(cat /run/secrets/db)\"", ""),
            ("DB_PASSWORD=$(catKx9-vTq27LmW", "$(catKx9-vTq27LmW"),
            ("db_password: {external: true}", ""),
            ("db_password:\n  file: secret", ""),
            ("secrets: [db_password, other]", ""),
            ("image: nginx:1.27", ""),
            ("DB_PASSWORD:", ""),
            ("VERIFY_TOKEN: \"true\"", ""),
            ("--check-password=False", ""),
            ("DB_PASSWORD: true", "true"),
            ("API_TOKEN: true-Kx9", "true-Kx9"),
        ] {
            let found: Vec<_> = suspects(text).into_iter().map(|it| &text[it]).collect();
            assert_eq!(found.join("|"), expected, "{text}");
        }
    }

    #[test]
    fn broken_commands_are_read_word_by_word() {
        let text = "  a: 1\n  test: [\"CMD\", \"redis-cli\", \"-a\", \"Kx9-vTq27LmW\", ping\n";
        let found: Vec<_> = in_commands(text).into_iter().map(|it| &text[it]).collect();
        assert_eq!(found, ["Kx9-vTq27LmW"]);
    }
}

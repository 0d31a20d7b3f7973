//! Passwords among `key=value` pairs: connection strings, mount options, queries of URLs.

use crate::secret::collector::LeakCollector;
use crate::secret::leak::LeakKind;
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::named::credential;
use crate::secret::strength::looks_random;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// Finds the passwords in a list of `name=value` pairs at `range`, such as the connection string
/// `Server=db;Password=hunter2`.
///
/// Set `is_known_list` if the text is certainly such a list, as the options of a mount are. A single pair is then
/// enough.
pub(super) fn find(
    range: &Range<usize>,
    is_known_list: bool,
    written: &InterpolatedText,
    found: &mut LeakCollector,
) {
    let text = &written.text[range.clone()];
    if !text.contains('=') {
        // The pairs may be written as in `username:shop,token:…` instead.
        return with_colons(range, written, found);
    }

    // A single `=` may be other syntax, so it takes two pairs to show that a text is a list. With fewer,
    // `credible_pairs` usually wants a value that looks random.
    let min_pairs = if is_known_list { 1 } else { 2 };
    let query_start = text.find('?').map_or(text.len(), |it| it + 1);
    // The separator is not known, so each is tried with its minimum of pairs. The first that yields any wins.
    let splittings = [
        // As in `Server=db;Password=…`. A known list needs no lower minimum here, because the next row has it.
        (settings(text), 2),
        // As in the mount options `username=ann,password=…`.
        (pieces(text, 0, |it| it == ','), min_pairs),
        // After the `?` of a URL, one pair is enough.
        (pieces(text, query_start, |it| it == '&'), 1),
        // As in `host=db password=…`.
        (words(text), min_pairs),
    ];

    let mut attempts =
        splittings.into_iter().map(|(pieces, min_pairs)| credible_pairs(text, pieces, min_pairs));
    let Some(pairs) = attempts.find(|it| !it.is_empty()) else { return };

    for (name, value) in pairs {
        if name_sensitivity(name) >= NameSensitivity::Secret {
            let value = range.start + value.start..range.start + value.end;
            credential(name, value, LeakKind::ConnectionString, written, found);
        }
    }
}

/// Returns the name and the value's range of each piece that is a pair. Fewer than `least` pairs may be part of
/// other syntax, so their values must look random.
fn credible_pairs(
    text: &str,
    pieces: Vec<Range<usize>>,
    least: usize,
) -> Vec<(&str, Range<usize>)> {
    // Count before parsing, as an address can precede the first name: `jdbc:db2://db/shop:user=shop;`.
    let count = pieces.iter().filter(|it| text[(*it).clone()].contains('=')).count();
    let mut pairs: Vec<_> = pieces.into_iter().filter_map(|it| pair(text, it)).collect();

    if count < least {
        let is_random_word = |it: &str| !it.contains(['=', ',', ';', '&', ' ']) && looks_random(it);
        // `gitlab_rails['smtp_password'] = '…'` is always an assignment.
        pairs.retain(|(name, value)| name.contains("['") || is_random_word(&text[value.clone()]));
    }
    pairs
}

/// Reports the credentials among pairs written with colons, such as `username:shop,admin:true,token:…`.
fn with_colons(range: &Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let text = &written.text[range.clone()];
    let pair = |piece: Range<usize>| {
        let (name, value) = text[piece.clone()].split_once(':')?;
        let is_name =
            name.len() > 1 && name.bytes().all(|it| it.is_ascii_lowercase() || it == b'_');
        is_name.then_some((name, range.start + piece.end - value.len()..range.start + piece.end))
    };

    // Colons have many other uses, as in `vault:8200`. So there must be several pieces, and each must be a pair.
    let pairs: Option<Vec<_>> = pieces(text, 0, |it| it == ',').into_iter().map(pair).collect();
    for (name, value) in pairs.filter(|it| it.len() > 1).unwrap_or_default() {
        if name_sensitivity(name) >= NameSensitivity::Secret {
            credential(name, value, LeakKind::ConnectionString, written, found);
        }
    }
}

/// Parses the `name=value` at the range `piece` of a connection string into the name and the byte range of the unquoted
/// value. Returns `None` if there is no `=`, or the text before it can't be a name.
fn pair(text: &str, piece: Range<usize>) -> Option<(&str, Range<usize>)> {
    const MAX_NAME_LENGTH: usize = 59;

    let (name, value) = text[piece.clone()].split_once('=')?;
    let start = piece.end - value.len();
    let name = name.trim();
    let value = value.trim_end();
    let start = start + (value.len() - value.trim_start().len());
    let value = value.trim_start();

    // Names include `User Id` and `gitlab_rails['root_password']`.
    let is_name = name.len() <= MAX_NAME_LENGTH
        && name.starts_with(|it: char| it.is_ascii_alphabetic())
        && name.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-. []'".contains(&it));
    let quoted = value.len() > 1
        && ['"', '\''].iter().any(|it| value.starts_with(*it) && value.ends_with(*it));
    // ODBC quotes a value with braces, as in `Pwd={a;b}`.
    let quoted = quoted || is_in_odbc_braces(value, text);
    let value =
        if quoted { start + 1..start + value.len() - 1 } else { start..start + value.len() };
    is_name.then_some((name, value))
}

/// Whether a value of the connection string `text` is quoted as ODBC does, and is no placeholder such as `{password}`.
fn is_in_odbc_braces(value: &str, text: &str) -> bool {
    let Some(inner) = value.strip_circumfix('{', '}') else {
        return false;
    };
    let is_name = inner.chars().all(|it| it.is_ascii_alphabetic() || "_.".contains(it));
    let is_odbc = || ["driver=", "dsn="].iter().any(|it| text.to_ascii_lowercase().contains(it));
    !inner.starts_with('{') && (!is_name || is_odbc())
}

/// Splits a connection string at each `;` that is not in the quotes or braces around a value.
fn settings(text: &str) -> Vec<Range<usize>> {
    let mut settings = Vec::new();
    let mut start = 0;
    while start <= text.len() {
        let rest = &text[start..];
        let first = rest.split(';').next().unwrap_or_default();
        let quoted = first.find('=').and_then(|it| Some(it + 1 + quoted_length(&rest[it + 1..])?));
        let end = start + quoted.unwrap_or(first.len());
        settings.push(start..end);
        start = end + ";".len();
    }
    settings
}

/// Measures a value of a connection string that is in quotes or braces, and so can contain a `;`, as in `Pwd={a;b};`.
///
/// `text` starts after the `=`. Returns the offset of the `;` that follows the value, or the length of `text` for the
/// last one. Returns `None` if the value is not quoted as a whole, or is too long.
fn quoted_length(text: &str) -> Option<usize> {
    /// The most bytes of a value that are examined.
    const LONGEST: usize = 512;

    let open = text.len() - text.trim_start().len();
    let closer = match text.as_bytes().get(open)? {
        b'{' => b'}',
        quote @ (b'"' | b'\'') => *quote,
        _ => return None,
    };

    let mut bytes = text.bytes().enumerate().skip(open + 1).take(LONGEST).peekable();
    while let Some((at, byte)) = bytes.next() {
        // A doubled closer stands for itself.
        if byte == closer && bytes.next_if(|(_, next)| *next == closer).is_none() {
            let rest = text[at + 1..].trim_start();
            return (rest.is_empty() || rest.starts_with(';')).then(|| text.len() - rest.len());
        }
    }
    None
}

fn pieces(text: &str, from: usize, separates: impl Fn(char) -> bool) -> Vec<Range<usize>> {
    let mut start = from;
    let mut pieces = Vec::new();
    for (at, letter) in text.char_indices().filter(|(at, _)| *at >= from) {
        if separates(letter) {
            pieces.push(start..at);
            start = at + letter.len_utf8();
        }
    }
    pieces.push(start..text.len());
    pieces
}

/// Splits `text` at unquoted whitespace, ignoring a final semicolon.
fn words(text: &str) -> Vec<Range<usize>> {
    let text = text.trim_end_matches([';', ' ', '\n']);
    let quote = std::cell::Cell::new(None);
    pieces(text, 0, |letter| {
        match (quote.get(), letter) {
            (None, '"' | '\'') => quote.set(Some(letter)),
            (Some(open), _) if open == letter => quote.set(None),
            _ => {}
        }
        quote.get().is_none() && letter.is_whitespace()
    })
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;

    fn values(text: &str, always: bool) -> Vec<String> {
        let mut found = LeakCollector::default();
        find(&(0..text.len()), always, &InterpolatedText::interpolated(text), &mut found);
        found.leaks().into_iter().map(|it| text[it.range].to_owned()).collect()
    }

    #[test]
    fn pairs_are_split_as_their_format_splits_them() {
        for text in [
            "Server=db;Database=app;User Id=sa;Password=Harbor17;",
            "username=media,password=Harbor17,uid=1000",
            "host=db user=app password=Harbor17 sslmode=disable",
            "jdbc:mysql://db/app?user=u&password=Harbor17",
            "jdbc:db2://db:50000/app:user=u;password=Harbor17;",
            "username:u,admin:true,token:Harbor17",
            "external_url 'https://h'; gitlab_rails['root_password']='Harbor17'; x['y']=true;",
            "gitlab_rails['root_password'] = 'Harbor17'",
            "x.PlainLoginModule required username=\"u\" password=\"Harbor17\";",
        ] {
            assert_eq!(values(text, false), ["Harbor17"], "{text}");
        }
        for quoted in ["{Harbor;17}", "\"Harbor;17\"", "'Harbor;17'"] {
            assert_eq!(values(&format!("Server=db;Pwd={quoted};Uid=sa"), false), ["Harbor;17"]);
        }
        assert_eq!(values("password=Harbor17", true), ["Harbor17"]);
        assert_eq!(values("api-key=Harbor17xVeyB3", false), ["Harbor17xVeyB3"]);
        for quiet in ["password=Harbor17", "a=1,b=2", "addr=nas,credentials=/root/.smb", "x?y"] {
            assert_eq!(values(quiet, false), [""; 0], "{quiet}");
        }
    }
}

//! Locates the password in `user:password@host`.
//!
//! Generated passwords are often pasted into a URL without percent-encoding, so a password can contain any punctuation.
//! Whether a character ends the URL therefore depends on the text around it.

use std::net::Ipv4Addr;
use std::ops::Range;

use crate::secret::unmistakable::looks_like_password;
use crate::secret::written::{UNKNOWN, name_length};

/// The maximum number of bytes that are examined in each direction.
const MAX_LENGTH: usize = 512;

/// Whether a character usually ends a URL in a script or in prose.
pub(super) fn is_delimiter(character: char) -> bool {
    character.is_whitespace() || "\"'`<>|\\)".contains(character)
}

/// Returns the rest of the URL that continues at byte `at`. It ends at whitespace, or at the closing quote or bracket
/// if it is enclosed, as in `{"url":"http://web","mail":"ann@example.org"}`.
pub(super) fn rest_of_url(text: &str, at: usize) -> &str {
    let rest = (at..=text.len().min(at + MAX_LENGTH)).rev().find_map(|end| text.get(at..end));
    let word = rest.unwrap_or_default().split(char::is_whitespace).next().unwrap_or_default();

    let mut delimiters = word.char_indices().filter(|(_, it)| is_delimiter(*it)).peekable();
    if delimiters.peek().is_none() {
        return word;
    }
    let before = line_before(text, at);
    let end = delimiters.find(|(offset, it)| is_closing(*it, before, &word[offset + 1..]));
    end.map_or(word, |(end, _)| word[..end].trim_end_matches('\\'))
}

/// Returns the part of the line that precedes byte `at`.
fn line_before(text: &str, at: usize) -> &str {
    let before = (at.saturating_sub(MAX_LENGTH)..at).find_map(|start| text.get(start..at));
    before.unwrap_or_default().rsplit('\n').next().unwrap_or_default()
}

/// Whether a `delimiter` in a URL ends it, because it closes a quote or bracket around the URL. Otherwise, it may be a
/// part of a password. `before` is the line up to where the search started, and `after` follows the delimiter.
fn is_closing(delimiter: char, before: &str, after: &str) -> bool {
    // The password or the host goes on, as in `"mysql://app:Kx9"Tq@db"`.
    if after.starts_with(|it: char| it.is_alphanumeric() || it == '@' || it == delimiter) {
        return false;
    }

    let before_scheme =
        || before.trim_end_matches(|it: char| it.is_alphanumeric() || "+:/".contains(it));
    match delimiter {
        '"' | '\'' | '`' => before.contains(delimiter),
        // Unlike a quote, these must open right before the URL, as in `(http://web)`.
        '|' => before_scheme().ends_with('|'),
        ')' => before_scheme().ends_with('('),
        '>' => before_scheme().ends_with('<'),
        // This starts the closing tag in `<url>http://web</url>`.
        '<' => before.contains('>') && after.starts_with('/'),
        _ => false,
    }
}

/// Splits `user:password` at its `separator`. The colon in a shell's `${login:?}` is not that.
pub(super) fn split_login(text: &str, separator: char) -> Option<(&str, &str)> {
    let (at, _) = text.match_indices(separator).find(|(at, _)| !is_operator(text, *at))?;
    Some((&text[..at], &text[at + separator.len_utf8()..]))
}

/// Whether the byte `at` starts the operator of a shell's variable, as in `${login:?}` or `${login:-guest}`. It does not
/// count if a password follows, as in `${login:-Kx9vTq27}`.
fn is_operator(text: &str, at: usize) -> bool {
    let start = text[..at].trim_end_matches(|it: char| it.is_ascii_alphanumeric() || it == '_');
    let follows_name = start.ends_with("${") && name_length(&text.as_bytes()[start.len()..]) > 0;
    let argument =
        text[at..].strip_prefix(':').and_then(|it| it.strip_prefix(['?', '-', '=', '+']));
    follows_name
        && argument
            .is_some_and(|it| !looks_like_password(it.split(['}', ':']).next().unwrap_or(it)))
}

/// Returns the range of the password in a URL whose user name starts at byte `at` and ends with `separator`.
pub(super) fn password_after(text: &str, at: usize, separator: char) -> Option<Range<usize>> {
    let (user, rest) = split_login(without_next_url(rest_of_url(text, at)), separator)?;
    let password = &rest[..end_of_password(rest)?];
    // If the supposed user has a `/` or the like, the separator is after the host, as in `http://web/a:b@c`. Variables
    // don't count, because the `?` in `app_${user:?}` does not start a query.
    let mut outside_variables =
        user.split('}').map(|it| it.split_once("${").map_or(it, |(before, _)| before));
    if password.is_empty() || outside_variables.any(|it| it.contains(['/', '?', '#', '|'])) {
        return None;
    }

    let is_http = text[..at].ends_with("http://") || text[..at].ends_with("https://");
    // A colon has other meanings too. This one is inside the address in `http://[::1]:8080/@ann`.
    let is_ipv6 = user.contains('[') && !user.contains(']');
    // As in `file://C:\Users\ann@example`.
    let is_drive =
        user.len() == 1 && user.contains(char::is_uppercase) && rest.starts_with(['/', '\\']);
    // As in `ssh://git@host:team/app@v1`.
    let is_repository =
        user.contains('@') && password.contains('/') && !looks_like_password(password);
    // As in `https://example.com:8080/path/@scope`.
    let is_port = !user.is_empty() && starts_with_port(password, is_http);

    let start = at + user.len() + 1;
    (!(is_ipv6 || is_drive || is_repository || is_port)).then(|| start..start + password.len())
}

/// Returns the range of the password that ends at byte `at`, in an address without a scheme: Go's
/// `user:password@tcp(host)` or Oracle's `user/password@//host`.
pub(super) fn password_before(text: &str, at: usize, separator: char) -> Option<Range<usize>> {
    let word = line_before(text, at).rsplit(char::is_whitespace).next()?;
    let is_in_name = |it: char| it.is_alphanumeric() || ['_', '}', UNKNOWN].contains(&it);

    // The separator follows the user, whose name can end in a variable. The colon in `${USER:-app}` is not one.
    let separators = word
        .match_indices(separator)
        .filter(|(it, _)| word[..*it].ends_with(is_in_name) && !is_operator(word, *it));
    let mut candidates = separators.map(|(it, _)| at - word.len() + it + 1..at);
    // The password can contain the separator too, so the first plausible candidate wins.
    candidates.find(|range| {
        let password = &text[range.clone()];
        // The separator belongs to a `://`, or to an earlier address in a list.
        let spans_addresses = password.starts_with("//")
            || ["@tcp(", "@unix(", "@//"].iter().any(|it| password.contains(it));
        // A closing quote or bracket before the `@` shows that the separator is in another string.
        let reaches_host = || rest_of_url(text, range.start).len() > password.len();
        !password.is_empty()
            && !spans_addresses
            && !starts_with_port(password, false)
            && reaches_host()
    })
}

/// Removes all URLs but the first from a list such as `a:80,http://ann:password@b`.
fn without_next_url(rest: &str) -> &str {
    let Some((first, _)) = rest.split_once("://") else { return rest };
    let first = first.trim_end_matches(|it: char| it.is_ascii_lowercase() || it.is_ascii_digit());
    if first.ends_with(char::is_alphabetic) && !first.contains('@') { rest } else { first }
}

/// Returns the offset of the `@` that ends the password at the start of `rest`. That is the last one, unless it is
/// clearly in the path or the query.
fn end_of_password(rest: &str) -> Option<usize> {
    let mut end = rest.find('@')?;
    while let Some((between, _)) = rest[end + 1..].split_once('@') {
        if starts_with_host(between) {
            break;
        }
        end += between.len() + 1;
    }
    Some(end)
}

/// Whether the text between two `@` of a URL is a host and more, as in `db/shop?owner=ann` or `example.org/app.git`.
///
/// If so, the first `@` ends the password. Otherwise, it is a part of the password, as in `amqp://app:p@ss@broker`.
fn starts_with_host(text: &str) -> bool {
    // A host can't have an `@`, so something such as a path or a query must start before the second one.
    let Some(end) = text.find(|it| "/?#,;".contains(it) || is_delimiter(it)) else { return false };
    let (address, rest) = text.split_at(end);
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));

    let is_word = |label: &str| {
        label.len() > 1 && label.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
    };
    let is_domain = host.rsplit_once('.').is_some_and(|(_, last)| is_word(last));
    let has_query = rest.contains(['?', ';']) && has_parameter(rest);
    // `UNKNOWN` replaces a variable, as in `${DB_HOST}/shop`.
    let is_host = is_domain || host.parse::<Ipv4Addr>().is_ok() || host.contains(UNKNOWN);
    let has_port = || port.parse::<u16>().is_ok();
    // A password such as `p@ss/word` can have one slash, so it takes two to show that a plain word is a host.
    let is_word_with_long_path = || is_word(host) && rest.matches('/').count() > 1;
    is_host || has_port() || has_query || is_word_with_long_path()
}

/// Whether the text between a `:` and an `@` of a URL is a port and more, as in `8080/packages/` or `1433;user=ann`.
/// Otherwise, it may be a password, which can start with digits too.
fn starts_with_port(text: &str, is_http: bool) -> bool {
    let rest = text.trim_start_matches(|it: char| it.is_ascii_digit());
    if text[..text.len() - rest.len()].parse::<u16>().is_err() {
        return false;
    }

    // Only some punctuation can follow a port. Digits alone, as in `mysql://app:4711@db`, are a password.
    let can_follow_port = |it: &char| "/?#,;".contains(*it) || is_delimiter(*it);
    let Some(separator) = rest.chars().next().filter(can_follow_port) else { return false };
    // A password hardly has a part like `user=ann`.
    if has_parameter(rest) {
        return true;
    }

    match separator {
        // The path of a web address often has an `@`, as in `/@scope/name`. Other schemes rarely have one there.
        '/' => is_http || !looks_like_password(rest),
        // In an address, a parameter would follow these.
        ',' | ';' => false,
        // Only a web address has a query, a fragment or quoted text after it without any parameter.
        _ => is_http && !looks_like_password(rest),
    }
}

/// Whether the text contains `name=value`. A final `=` can be Base64 padding.
fn has_parameter(text: &str) -> bool {
    text.trim_end_matches('=').contains('=')
}

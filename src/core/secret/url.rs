//! Credentials in URLs: the password between `://user:` and `@`, and query parameters such as
//! `?token=…`.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, LeakSeverity, SecretCertainty};
use crate::secret::lines::is_comment;
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::named::credential;
use crate::secret::reference::is_reference;
use crate::secret::strength::looks_random;
use crate::secret::unmistakable::looks_like_password;
use crate::secret::url_key::LoneUser;
use crate::secret::userinfo::{is_delimiter, password_after, password_before, rest_of_url};
use crate::secret::value::judge_url_password;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// Finds credentials in the URLs of a text, and in addresses without a scheme such as `app:password@db:5432`.
pub(super) fn find(written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    let scheme_ends: Vec<usize> = scheme_ends(text).collect();
    in_queries(&scheme_ends, written, found);
    in_paths(&scheme_ends, written, found);

    // All other forms have the credential before an `@`.
    if memchr::memchr(b'@', text.as_bytes()).is_none() {
        return;
    }

    for end in scheme_ends {
        let has_scheme = text[..end].ends_with(|it: char| it.is_ascii_alphanumeric());
        if has_scheme && let Some(range) = password_after(text, end + "://".len(), ':') {
            report(range, written, found);
        }
    }
    in_connection_strings(written, found);
    for at in memchr::memchr_iter(b'@', text.as_bytes()) {
        // A user without a password can be a key, as in `discord://TOKEN@channel`.
        let key = LoneUser::before(text, at).filter(LoneUser::is_secret_key).map(|it| it.range);
        if let Some(range) = key.or_else(|| password_without_scheme(text, at)) {
            report(range, written, found);
        }
    }
}

/// Returns the range of the password in a word such as `app:password@db:5432`, whose last `@` is at byte `at`.
///
/// Without a `://`, images with digests and email addresses look much the same. So the user, the host and the
/// password must each be plausible.
fn password_without_scheme(text: &str, at: usize) -> Option<Range<usize>> {
    /// The most bytes that are examined on each side of the `@`.
    const MAX_LENGTH: usize = 256;
    /// Words before a colon that make the rest an address or a package.
    const SCHEMES: [&str; 7] = ["acct", "jsr", "mailto", "npm", "sip", "sips", "xmpp"];

    let is_boundary = |it: u8| it.is_ascii_whitespace() || b"\"'`".contains(&it);
    let before = text[..at].bytes().rev().take(MAX_LENGTH);
    let word = text.get(at - before.take_while(|it| !is_boundary(*it)).count()..at)?;
    let (before_colon, password) = word.split_once(':')?;
    // The word can start with other syntax, as in `DSN=app:hunter2@db:5432`.
    let user = before_colon.rsplit(['=', '[', ',']).next()?;

    let is_in_name = |it: u8| it.is_ascii_alphanumeric() || b"_.-".contains(&it);
    let after = &text[at + 1..];
    let (host, rest) =
        after.split_at(after.bytes().take(MAX_LENGTH).take_while(|it| is_in_name(*it)).count());
    // The digest in `web:1.4@sha256:0a…` is no host with a port. If another `@` follows, this one isn't the last.
    let is_host = !host.is_empty()
        && !["sha256", "sha384", "sha512"].contains(&host)
        && !rest.starts_with('@');
    let has_port =
        rest.strip_prefix(':').is_some_and(|it| it.starts_with(|c: char| c.is_ascii_digit()));

    let is_user = user.starts_with(|it: char| it.is_ascii_alphabetic())
        && user.bytes().all(is_in_name)
        && !SCHEMES.contains(&user);
    // Without a port, `user:ann@example.org` and `key:auth@file` have the same form, so the password must then look
    // like one, and have no dot.
    let is_password = !password.contains(['/', ':', ',', '=', '(', '{'])
        && (has_port || (looks_like_password(password) && !password.contains('.')));
    (is_user && is_host && is_password).then(|| at - password.len()..at)
}

/// Finds the passwords in the connection strings of Oracle and of Go's drivers, which have no `://`.
fn in_connection_strings(written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    for (at, prefix) in text.match_indices("oracle:thin:") {
        // The login comes first, as in `oracle:thin:scott/tiger@host`. After an `@`, a slash belongs to the address.
        if let Some(range) = password_after(text, at + prefix.len(), '/')
            && !text[at..range.start].contains('@')
        {
            report(range, written, found);
        }
    }

    // Go writes `app:password@tcp(db:3306)`, and Oracle `scott/password@//db`.
    for (host_start, separator) in [("@tcp(", ':'), ("@unix(", ':'), ("@//", '/'), ("@(", ':')] {
        for (at, _) in text.match_indices(host_start) {
            // A regular expression such as `mailto:(.*)@(.*)` has no host.
            let is_pattern = host_start == "@("
                && text[at + host_start.len()..].starts_with(['.', '[', '?', '*', '\\']);
            if !is_pattern && let Some(range) = password_before(text, at, separator) {
                report(range, written, found);
            }
        }
    }
}

/// Returns the offset of each `://`. Searches for slashes, which are rarer than colons.
fn scheme_ends(text: &str) -> impl Iterator<Item = usize> {
    let bytes = text.as_bytes();
    let slashes = memchr::memchr_iter(b'/', bytes);
    slashes
        .filter(|at| bytes[at + 1..].starts_with(b"/") && bytes[..*at].ends_with(b":"))
        .map(|at| at - 1)
}

/// URL schemes of the notification libraries Apprise and Shoutrrr that have a token in the path.
const NOTIFIED: &[&str] = &[
    "bark",
    "discord",
    "gchat",
    "googlechat",
    "gotify",
    "gotifys",
    "ifttt",
    "lark",
    "mattermost",
    "mmost",
    "mmosts",
    "msteams",
    "pbul",
    "pover",
    "pushbullet",
    "pushover",
    "rocket",
    "rockets",
    "rocketchat",
    "slack",
    "teams",
    "telegram",
    "tgram",
    "zulip",
];

/// Finds the tokens in the paths of notification URLs, as in `gotify://push.example.com/TOKEN`. `scheme_ends` has the
/// offset of each `://` in the text.
fn in_paths(scheme_ends: &[usize], written: &InterpolatedText, found: &mut LeakCollector) {
    const MIN_TOKEN_LENGTH: usize = 14;

    let text: &str = &written.text;
    for &scheme_end in scheme_ends {
        let is_letter = |it: char| it.is_ascii_alphanumeric();
        let scheme = text[..scheme_end].rsplit(|it| !is_letter(it)).next().unwrap_or_default();
        if !NOTIFIED.contains(&scheme) {
            continue;
        }

        let mut at = scheme_end + "://".len();
        let rest = rest_of_url(text, at);
        let end = rest.find(|it| is_delimiter(it) || it == '?').unwrap_or(rest.len());
        for part in rest[..end].split('/') {
            // The position of the token depends on the service. Its form tells it from a host, a channel or an ID.
            let is_plain =
                part.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-".contains(&it));
            let has_capitals = part.bytes().any(|it| it.is_ascii_uppercase());
            if part.len() >= MIN_TOKEN_LENGTH && is_plain && has_capitals && looks_random(part) {
                report(at..at + part.len(), written, found);
            }
            at += part.len() + 1;
        }
    }
}

/// Finds the credentials in the queries of all URLs in a text.
fn in_queries(scheme_ends: &[usize], written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    for &at in scheme_ends {
        let rest = rest_of_url(text, at);
        if let Some(question_mark) = rest.find('?') {
            in_query(at + question_mark + 1..at + rest.len(), written, found);
        }
    }
}

/// Finds the credentials in the query at `range`, such as `user=ann&token=…`.
fn in_query(range: Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let mut start = range.start;
    let query = &written.text[range];
    // In `?u=user&p=password`, as NocoDB writes it, `p` is the password.
    let has_user = query.split('&').any(|it| it.starts_with("u="));

    for pair in query.split('&') {
        let end = start + pair.len();
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        let name = if has_user && name == "p" { "password" } else { name };
        if name_sensitivity(name) >= NameSensitivity::Secret {
            let start = end - value.len();
            let value = start..start + parameter_length(value);
            credential(name, value, LeakKind::ConnectionString, written, found);
        }
        start = end + "&".len();
    }
}

/// Returns the length of the parameter value at the start of `text`. Punctuation is part of a password such as
/// `Kx9)Tq27`, but a fragment such as `#top` or a pipe such as `|jq` is not.
fn parameter_length(text: &str) -> usize {
    let Some(end) = text.find(|it| is_delimiter(it) || it == '#') else { return text.len() };
    let (value, rest) = text.split_at(end);

    let continues = if value.is_empty() {
        looks_like_password(rest)
    } else {
        !is_reference(value) && rest.contains(|it: char| it.is_ascii_digit() || it.is_uppercase())
    };
    if continues { text.trim_end_matches(is_delimiter).len() } else { end }
}

fn report(range: Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let line = written.text[..range.start].rsplit('\n').next().unwrap_or_default();
    let gravity = judge_url_password(&written.text[range.clone()]);
    // Ignore commented-out examples such as `# url = mysql://name:password@server`.
    let is_sample = |it: &LeakSeverity| *it < LeakSeverity::Major && is_comment(line);
    if let Some(gravity) = gravity.filter(|it| !is_sample(it)) {
        let kind = LeakKind::UrlPassword;
        // Documentation writes `scheme://username:password@host`.
        let is_template =
            gravity < LeakSeverity::Major && line.to_ascii_lowercase().ends_with("/username:");
        let certainty = if is_template { SecretCertainty::Low } else { SecretCertainty::High };
        found.add(written, RawLeak { range, kind, name: None, gravity, certainty });
    }
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;

    fn passwords(text: &str) -> Vec<String> {
        let written = InterpolatedText::interpolated(text);
        let mut found = LeakCollector::default();
        find(&written, &mut found);
        found.leaks().into_iter().map(|it| text[it.range].to_owned()).collect()
    }

    #[test]
    fn passwords_are_taken_out_of_urls() {
        for (text, password) in [
            ("postgres://app:Tig3R12@db:5432/app", "Tig3R12"),
            ("redis://:word17@cache", "word17"),
            ("amqp://u:a@b@host", "a@b"),
            ("mongodb://u:p17@h1:27017,h2:27017/x", "p17"),
            ("postgres://u:pa/ss#1@db/app", "pa/ss#1"),
            ("curl http://e:word17@es:9200 -s", "word17"),
            ("jdbc:oracle:thin:scott/tiger17@//h:1521/x", "tiger17"),
            ("jdbc:oracle:thin:scott/tiger17@h:1521:x", "tiger17"),
            ("discord://Zk3vTq27LmWx9Hb4RnYc@123456", "Zk3vTq27LmWx9Hb4RnYc"),
            ("gotify://push.example.com/AXBYqp7nRNB4FIY", "AXBYqp7nRNB4FIY"),
            ("app:word17@tcp(db:3306)/app", "word17"),
            ("redis://u:${P:-word17}@h", "word17"),
            ("pg://db:5432?u=app&p=word17&d=app", "word17"),
            ("curl \"http://api/x?a=1&segredo=Harbor17x#top\" -s", "Harbor17x"),
        ] {
            assert_eq!(passwords(text), [password], "{text}");
        }
    }

    #[test]
    fn ignores_urls_without_a_password() {
        for text in [
            "https://example.com:8080/path/@scope",
            "redis://app@cache:6379",
            "https://0123456789abcdef0123456789abcdef@errors.example.com/1",
            "postgres://reports_reader_of_2024@db/shop",
            "jdbc:oracle:thin:@h:1521/x",
            "postgres://${U}:${P}@db",
            "http://u:$$PASSWORD@h",
            "http://u:@h",
            "http://h/x?token=${T}&token",
            "a=1\n# url = mysql://name:password@server/charts",
            "http://h/x?page=Harbor17x",
            "http://h/x?p=word17&q=u",
            "https://example.com/AXBYqp7nRNB4FIY",
            "slack://channel/general",
            "://",
            "a@tcp(db)",
        ] {
            assert_eq!(passwords(text), [""; 0], "{text}");
        }
    }
}

//! File formats that identify a password by its position in a line, such as `.pgpass`, `.netrc`,
//! SQL, Redis ACLs and proxy configurations.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, SecretCertainty};
use crate::secret::strength::looks_random;
use crate::secret::value::judge_password;
use crate::secret::written::InterpolatedText;
use std::ops::Range;

/// Finds the passwords in a line of a format that identifies them by position, such as
/// `host:5432:db:user:password` in `.pgpass`. The format of the file is not known, so each one is tried.
///
/// `line` is a range of `written`. Each parser returns the name of its format and the password's range within the
/// line, or `None` if the line doesn't fit. `judge_password` drops a value that only refers to a password.
pub(super) fn find(line: Range<usize>, written: &InterpolatedText, found: &mut LeakCollector) {
    let text = &written.text[line.clone()];
    let candidates = [
        pgpass(text),
        netrc(text),
        sql(text),
        redis(text),
        haproxy(text),
        caddy(text),
        postfix(text),
        ipsec(text),
        pgbouncer(text),
        turn(text),
    ];

    for (format, place) in candidates.into_iter().flatten() {
        let range = line.start + place.start..line.start + place.end;
        if let Some(gravity) = judge_password(&written.text[range.clone()]) {
            let kind = LeakKind::Named;
            let certainty = SecretCertainty::Medium;
            let name = Some(format.to_owned());
            found.add(written, RawLeak { range, kind, name, gravity, certainty });
        }
    }
}

/// The name to report a password under, and its byte range in the line.
type Place = Option<(&'static str, Range<usize>)>;

/// Matches `.pgpass`: `host:port:database:user:password`.
fn pgpass(line: &str) -> Place {
    if line.contains([' ', '\t', '=', '"', '/']) {
        return None;
    }
    let fields: Vec<&str> = line.trim_end().splitn(5, ':').collect();
    let [host, port, _, _, password] = fields[..] else { return None };
    let is_port = port == "*" || (!port.is_empty() && port.bytes().all(|it| it.is_ascii_digit()));
    let start = line.trim_end().len() - password.len();
    (is_port && !host.is_empty() && !password.contains(':'))
        .then(|| ("password", start..start + password.len()))
}

/// Matches `.netrc`: `machine HOST login USER password PASSWORD`.
fn netrc(line: &str) -> Place {
    let is_netrc = line.starts_with("machine ") || line.starts_with("default login ");
    if !is_netrc {
        return None;
    }
    let at = line.find(" password ")? + 10;
    let word = line[at..].split_whitespace().next()?;
    let start = at + line[at..].find(word)?;
    Some(("password", start..start + word.len()))
}

/// Matches SQL: `IDENTIFIED BY 'password'` and `WITH PASSWORD 'password'`.
fn sql(line: &str) -> Place {
    if !line.contains(['\'', '"']) {
        return None;
    }

    let lower = line.to_ascii_lowercase();
    let is_sql = ["create ", "alter ", "grant ", "set ", "identified "]
        .iter()
        .any(|it| lower.trim_start().starts_with(it));
    if !is_sql {
        return None;
    }

    let at =
        ["identified by ", " password "].iter().find_map(|it| Some(lower.find(it)? + it.len()))?;
    let rest = line[at..].trim_start();
    let quote = rest.chars().next().filter(|it| matches!(it, '\'' | '"'))?;
    let start = line.len() - rest.len() + 1;
    let length = line[start..].find(quote)?;
    Some(("password", start..start + length))
}

/// Matches Redis: `user NAME on >PASSWORD` and `sentinel auth-pass NAME PASSWORD`.
fn redis(line: &str) -> Place {
    if let Some(rest) = line.strip_prefix("sentinel auth-pass ") {
        let word = rest.split_whitespace().nth(1)?;
        let at = line.rfind(word)?;
        return Some(("auth-pass", at..at + word.len()));
    }
    let rest = line.strip_prefix("user ")?;
    let at = line.len() - rest.len() + rest.find(" >")? + 2;
    let word = line[at..].split(char::is_whitespace).next()?;
    Some(("password", at..at + word.len()))
}

/// Matches `user NAME insecure-password PASSWORD` and `stats auth NAME:PASSWORD`.
fn haproxy(line: &str) -> Place {
    let end = line.trim_end().len();
    if let Some(rest) = line.strip_prefix("user ") {
        let at = line.len() - rest.len() + rest.find(" insecure-password ")?;
        return Some(("insecure-password", at + " insecure-password ".len()..end));
    }
    let rest = line.strip_prefix("stats auth ")?;
    Some(("stats auth", line.len() - rest.len() + rest.find(':')? + 1..end))
}

/// Matches Caddy: `acme_dns PROVIDER TOKEN` and `dns PROVIDER TOKEN`.
fn caddy(line: &str) -> Place {
    let rest = line.strip_prefix("acme_dns ").or_else(|| line.strip_prefix("dns "))?;
    let (provider, token) = rest.trim_end().split_once(' ')?;
    let start = line.len() - rest.len() + provider.len() + 1;
    looks_random(token).then(|| ("dns", start..start + token.len()))
}

/// Matches Postfix: `[host]:587 user:password`.
fn postfix(line: &str) -> Place {
    let rest = line.strip_prefix('[')?;
    let (_, after_host) = rest.split_once(']')?;
    let (_, login) = after_host.split_once(char::is_whitespace)?;
    let (_, word) = login.trim().split_once(':')?;
    let end = line.trim_end().len();
    (!word.is_empty() && !word.contains(char::is_whitespace))
        .then(|| ("password", end - word.len()..end))
}

/// Matches `ipsec.secrets`: `name : PSK "password"`.
fn ipsec(line: &str) -> Place {
    if !line.as_bytes().windows(3).any(|it| matches!(it, [b'A'..=b'Z', b' ', b'"'])) {
        return None;
    }
    let at = [": PSK \"", ": EAP \"", ": XAUTH \""]
        .iter()
        .find_map(|it| Some(line.find(it)? + it.len()))?;
    Some(("secret", at..at + line[at..].find('"')?))
}

/// Matches a line of `userlist.txt`: `"name" "password"`.
fn pgbouncer(line: &str) -> Place {
    let rest = line.strip_circumfix('"', '"')?;
    let (name, word) = rest.split_once("\" \"")?;
    let start = name.len() + 4;
    (!word.contains('"') && looks_random(word)).then(|| ("password", start..start + word.len()))
}

/// Matches coturn's `user=name:password`. Equal parts, or a numeric second part, are a user and a
/// group instead.
fn turn(line: &str) -> Place {
    let login = line.trim_end().strip_prefix("user=")?;
    let (name, word) = login.split_once(':')?;
    let is_number = word.bytes().all(|it| it.is_ascii_digit());
    let start = "user=".len() + name.len() + 1;
    (name != word && !is_number).then(|| ("password", start..start + word.len()))
}

#[cfg(test)]
mod tests {
    use super::find;
    use crate::secret::collector::LeakCollector;
    use crate::secret::written::InterpolatedText;

    fn passwords(line: &str) -> Vec<&str> {
        let mut found = LeakCollector::default();
        let written = InterpolatedText::plain(line);
        find(0..written.text.len(), &written, &mut found);
        found.leaks().into_iter().map(|it| &line[it.range]).collect()
    }

    #[test]
    fn finds_passwords_by_position() {
        for line in [
            "db:5432:app:me:Harbor17",
            "*:*:*:me:Harbor17",
            "machine h login u password Harbor17",
            "CREATE USER app WITH PASSWORD 'Harbor17';",
            "ALTER USER 'root'@'%' IDENTIFIED BY 'Harbor17';",
            "user default on >Harbor17 ~* +@all",
            "user ops insecure-password Harbor17",
            "stats auth ops:Harbor17",
            "sentinel auth-pass main Harbor17",
            "[smtp.example.com]:587 shop:Harbor17",
            "ann : EAP \"Harbor17\"",
            "user=ann:Harbor17",
        ] {
            assert_eq!(passwords(line), ["Harbor17"], "{line}");
        }
    }

    #[test]
    fn ignores_lines_without_passwords() {
        for line in [
            "10:20:30:40:50 a",
            "a:b:c:d:e",
            "machine h login u",
            "set password policy",
            "label: set the \"password\" here",
            "ALTER USER app WITH PASSWORD '${P}';",
            "user > file",
            "user=www:www",
            "stats auth",
            "[section] a",
            "\"name\" \"value\"",
            "dns cloudflare {env.CF_TOKEN}",
            "dns resolver 10.11.12.13:5353",
        ] {
            assert_eq!(passwords(line), [""; 0], "{line}");
        }
    }
}

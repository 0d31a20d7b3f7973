//! Passwords in the configuration languages of Redis and of Java's JAAS, where no name marks them as such.
//!
//! These directives turn up in commands, scripts and variables, with any quoting. So they are searched for in the raw
//! text, which is good enough for masking, but not for a finding.

use std::ops::Range;

use memchr::memmem;

/// The minimum length in bytes of a masked password.
const MIN_PASSWORD: usize = 4;

/// The most bytes around a keyword that are examined.
const MAX_LENGTH: usize = 1024;

const QUOTES: [char; 3] = ['"', '\'', '\\'];

/// Returns the byte ranges of the passwords in a text.
pub(super) fn passwords(text: &str) -> Vec<Range<usize>> {
    let mut found = in_redis_users(text);
    found.extend(in_redis_directives(text));
    found.extend(in_login_modules(text));
    // A variable is masked once its value is known.
    found.retain(|it| it.len() >= MIN_PASSWORD && !text[it.clone()].starts_with('$'));
    found
}

/// Finds the passwords in the rules of Redis users, as in `--user shop on >PASSWORD ~* +@all` and `ACL SETUSER`.
fn in_redis_users(text: &str) -> Vec<Range<usize>> {
    let is_rule = |word: &str| {
        matches!(word, "on" | "allkeys" | "allcommands")
            || word.starts_with("+@")
            || word.starts_with("~*")
    };

    let mut found = Vec::new();
    for at in memchr::memchr_iter(b'>', text.as_bytes()) {
        let starts_word = text[..at].ends_with([' ', '"', '\'', '\\']);
        // A shell redirects with `> file`, `>/dev/null` and `>&2`, and YAML starts a block with `>-`.
        let is_syntax = text[at + 1..].starts_with([' ', '\r', '\n', '/', '&', '>'])
            || text[at + 1..].trim_start_matches(['-', '+']).starts_with(char::is_whitespace);
        if !starts_word || is_syntax {
            continue;
        }

        let start = text.ceil_char_boundary(at.saturating_sub(MAX_LENGTH));
        let user = words(text, start)
            .take_while(|it| it.start < at)
            .filter(|it| matches!(&text[it.clone()], "user" | "--user" | "setuser" | "SETUSER"));
        if user.last().is_some_and(|user| words(text, user.end).any(|it| is_rule(&text[it]))) {
            found.extend(words(text, at + 1).next());
        }
    }
    found
}

/// Finds the passwords in directives such as `sentinel auth-pass MASTER PASSWORD`.
fn in_redis_directives(text: &str) -> Vec<Range<usize>> {
    let after = |keyword: &'static str| {
        memmem::find_iter(text.as_bytes(), keyword)
            .map(move |at| at + keyword.len())
            .filter(|end| text[*end..].starts_with([' ', ',', '"', '\'', '\r', '\n']))
    };

    let mut found = Vec::new();
    for end in after("auth-pass") {
        // As an option of other programs, and after `SENTINEL SET MASTER`, the password comes first.
        let before =
            text[..end - "auth-pass".len()].trim_end_matches(|it: char| !it.is_alphanumeric());
        let names_master = before.ends_with("sentinel") || before.ends_with("SENTINEL");
        found.extend(words(text, end).nth(names_master.into()));
    }
    for end in
        ["masterauth", "primaryauth", "requirepass", "sentinel-pass"].into_iter().flat_map(after)
    {
        // In a comment, an ordinary word follows. Without a value, the next option or key does.
        let is_password = |word: &Range<usize>| {
            let word = &text[word.clone()];
            word.contains(|it: char| it.is_ascii_digit())
                && !word.starts_with(['-', '/', '`'])
                && !word.ends_with(':')
        };
        found.extend(words(text, end).next().filter(is_password));
    }
    found
}

/// Finds the passwords in `PlainLoginModule required username="ann" password="…" user_bob="…";`.
fn in_login_modules(text: &str) -> Vec<Range<usize>> {
    let mut found = Vec::new();
    for module in memmem::find_iter(text.as_bytes(), "LoginModule") {
        for (offset, _) in window(text, module).match_indices('=') {
            let (before, after) = text.split_at(module + offset);
            let mut names =
                before.trim_end().rsplit(|it: char| it.is_whitespace() || QUOTES.contains(&it));
            let name = names.next().unwrap_or_default();
            if !name.starts_with("user_") && !matches!(name, "password" | "clientSecret") {
                continue;
            }

            let quoted = after[1..].trim_start();
            let value = quoted.trim_start_matches(QUOTES);
            let start = text.len() - value.len();
            let ends: &[char] =
                if value.len() < quoted.len() { &['"', '\'', '\n'] } else { &[' ', ';', '\n'] };
            let value = window(text, start).split(ends).next().unwrap_or_default();
            found.push(start..start + value.trim_end_matches('\\').len());
        }
    }
    found
}

/// Returns at most [`MAX_LENGTH`] bytes from byte `start` on.
fn window(text: &str, start: usize) -> &str {
    let mut ends = (start..=text.len().min(start + MAX_LENGTH)).rev();
    ends.find_map(|end| text.get(start..end)).unwrap_or_default()
}

/// Returns the words from byte `start` on, without quotes and the syntax of YAML's lists.
fn words(text: &str, start: usize) -> impl Iterator<Item = Range<usize>> {
    let is_syntax = |it: char| QUOTES.contains(&it) || "[],".contains(it);
    // A list in the style of JSON needs no spaces.
    let pieces = window(text, start)
        .split_inclusive(char::is_whitespace)
        .flat_map(|it| it.split_inclusive("\","))
        .flat_map(|it| it.split_inclusive("',"));

    let mut end = start;
    pieces.filter_map(move |piece| {
        end += piece.len();
        let rest = piece.trim_start_matches(is_syntax);
        let word = rest.trim_end().trim_end_matches(is_syntax);
        (!matches!(word, "" | "-")).then(|| end - rest.len()..end - rest.len() + word.len())
    })
}

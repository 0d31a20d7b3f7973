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
        // Redis marks a password with a `>` at the start of the word.
        let starts_word = text[..at].ends_with([' ', '"', '\'', '\\']);
        // A shell redirects with `> file`, `>/dev/null` and `>&2`, and YAML starts a block with `>-`.
        let is_syntax = text[at + 1..].starts_with([' ', '\r', '\n', '/', '&', '>'])
            || text[at + 1..].trim_start_matches(['-', '+']).starts_with(char::is_whitespace);
        if !starts_word || is_syntax {
            continue;
        }

        // To tell it from `>file`, require a keyword such as `user` shortly before it, and a rule after that keyword.
        let start = text.ceil_char_boundary(at.saturating_sub(MAX_LENGTH));
        let keywords = words(text, start)
            .take_while(|it| it.start < at)
            .filter(|it| matches!(&text[it.clone()], "user" | "--user" | "setuser" | "SETUSER"));
        let precedes_rule =
            |keyword: Range<usize>| words(text, keyword.end).any(|it| is_rule(&text[it]));
        if keywords.last().is_some_and(precedes_rule) {
            found.extend(words(text, at + 1).next());
        }
    }
    found
}

/// Finds the passwords in directives of Redis, such as `requirepass PASSWORD` and `sentinel auth-pass MASTER PASSWORD`.
fn in_redis_directives(text: &str) -> Vec<Range<usize>> {
    // Returns the end of each occurrence of a keyword that a space, comma, quote or line break follows.
    let after = |keyword: &'static str| {
        memmem::find_iter(text.as_bytes(), keyword)
            .map(move |at| at + keyword.len())
            .filter(|end| text[*end..].starts_with([' ', ',', '"', '\'', '\r', '\n']))
    };

    let mut found = Vec::new();
    for end in after("auth-pass") {
        let before =
            text[..end - "auth-pass".len()].trim_end_matches(|it: char| !it.is_alphanumeric());
        let names_master = before.ends_with("sentinel") || before.ends_with("SENTINEL");
        // `sentinel auth-pass` takes the master's name first. As an option of other programs, and after
        // `SENTINEL SET MASTER`, `auth-pass` is directly followed by the password.
        let words_before_password = usize::from(names_master);
        found.extend(words(text, end).nth(words_before_password));
    }
    for end in
        ["masterauth", "primaryauth", "requirepass", "sentinel-pass"].into_iter().flat_map(after)
    {
        // In a comment, an ordinary word follows, so a password needs a digit. An option, a path, a command in
        // backticks and the next YAML key are no passwords either.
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

/// Finds the passwords in Java's JAAS configuration, as Kafka uses it:
/// `PlainLoginModule required username="ann" password="…" user_bob="…";`. There, `user_bob` sets the password of `bob`.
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

            let after_sign = after["=".len()..].trim_start();
            let is_quoted = after_sign.starts_with(QUOTES);
            let start = text.len() - after_sign.trim_start_matches(QUOTES).len();
            let ends: &[char] = if is_quoted { &['"', '\'', '\n'] } else { &[' ', ';', '\n'] };
            let value = window(text, start).split(ends).next().unwrap_or_default();
            // Inside another string, the closing quote is escaped, as in `password=\"…\"`.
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

/// Returns the byte ranges of the words in the [`MAX_LENGTH`] bytes from `start` on, without quotes and the syntax of
/// YAML's lists. Both `["redis-server","--requirepass"]` and `- redis-server --requirepass` have two words.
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
        let word_start = end - rest.len();
        // A lone `-` starts an item of a list.
        (!matches!(word, "" | "-")).then(|| word_start..word_start + word.len())
    })
}

//! Turns the log of a task into lines that are safe to print.

use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde_json::{Value, json};

use crate::cluster::hide;

const MASK: &str = "***";

/// The number of characters of a line that are searched for secrets, and the number that are shown.
const MAX_SEARCHED: usize = 8192;
const MAX_SHOWN: usize = 400;

/// The escape sequences for colors, which can separate a name from its value.
static COLOR: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"\x1b\[[0-9;]*[A-Za-z]").ok());

/// A credential in a sentence, as in `the password is "…"`.
static SENTENCE: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let name = r"(?-u:\b)(?:password|passphrase|secret|token|bearer)";
    Regex::new(&format!(r#"(?i)({name}(?: (?:for|of) \S+)?(?: is| was)?:? ["']?)([^\s"']{{6,}})"#))
        .ok()
});

/// A word that is long enough to be a generated secret or a line of a key.
static LONG_WORD: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new("[A-Za-z0-9+/]{12,}=*").ok());

/// Returns the last `count` lines of an answer to `GET /tasks/ID/logs`, without secrets. `service` is the
/// task's item of `GET /services`.
#[doc(hidden)]
pub fn log_lines(body: &[u8], service: &Value, count: usize) -> Vec<String> {
    let bytes = without_frames(body);
    let text = String::from_utf8_lossy(&bytes);
    let mut lines: Vec<_> =
        text.lines().rev().take(count).map(|it| cut(it, MAX_SEARCHED)).collect();
    lines.reverse();
    let text = replace(&COLOR, &lines.join("\n"), |_| String::new());
    let mut tasks = [json!({ "ServiceID": service["ID"], "Status": { "Err": text } })];
    hide::in_task_errors(std::slice::from_ref(service), &mut tasks, |_| MASK.to_owned());
    let text = tasks[0]["Status"]["Err"].as_str().unwrap_or_default();
    // The values of Swarm's secrets cannot be read, so they are known only by their form.
    let text = replace(&SENTENCE, text, |it| {
        let is_word = it[2].trim_end_matches(['.', ',', ':']).chars().all(char::is_alphabetic);
        if is_word || it[2].starts_with('/') {
            it[0].to_owned()
        } else {
            format!("{}{MASK}", &it[1])
        }
    });
    let text =
        replace(&LONG_WORD, &text, |it| if is_random(&it[0]) { MASK } else { &it[0] }.to_owned());
    text.lines().map(|it| cut(it.trim_end(), MAX_SHOWN).replace('\t', "    ")).collect()
}

/// Joins the frames of standard output and standard error. The log of a task with a terminal has none.
fn without_frames(mut body: &[u8]) -> Vec<u8> {
    let mut joined = Vec::new();
    while let Some(([0..=3, 0, 0, 0, size @ ..], rest)) = body.split_first_chunk::<8>() {
        let (frame, rest) = rest.split_at(rest.len().min(u32::from_be_bytes(*size) as usize));
        joined.extend_from_slice(frame);
        body = rest;
    }
    joined.extend_from_slice(body);
    joined
}

fn cut(line: &str, most: usize) -> String {
    line.char_indices()
        .nth(most)
        .map_or_else(|| line.to_owned(), |(end, _)| format!("{}…", &line[..end]))
}

fn replace(
    regex: &LazyLock<Option<Regex>>,
    text: &str,
    with: impl FnMut(&Captures) -> String,
) -> String {
    regex.as_ref().map_or_else(String::new, |it| it.replace_all(text, with).into_owned())
}

/// Returns whether digits, small letters and capitals alternate more often than in names and paths.
fn is_random(word: &str) -> bool {
    let class = |it: u8| (it.is_ascii_digit(), it.is_ascii_uppercase());
    let changes = word.as_bytes().windows(2).filter(|it| class(it[0]) != class(it[1])).count();
    let is_long_hex = word.len() >= 32 && word.bytes().all(|it| it.is_ascii_hexdigit());
    let is_mixed =
        word.contains(|it: char| it.is_ascii_digit()) && word.contains(char::is_uppercase);
    is_long_hex || (is_mixed && changes * 5 >= word.len() * 2)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::log_lines;

    fn shown(text: &str) -> String {
        let container = json!({ "Env": ["DB_PASSWORD=correct horse"] });
        let service =
            json!({ "ID": "s", "Spec": { "TaskTemplate": { "ContainerSpec": container } } });
        log_lines(text.as_bytes(), &service, 20).join("\n")
    }

    #[test]
    fn secrets_are_hidden() {
        for (line, expected) in [
            ("login with correct horse failed", "login with *** failed"),
            ("postgres://shop:w1nter-sun@db/shop", "postgres://shop:***@db/shop"),
            ("api_key=\x1b[1mwinter-sun\x1b[0m", "api_key=***"),
            ("the password for shop is 'winter-7'", "the password for shop is '***'"),
            ("Hq4Zt8Lp2Vx9Rm3K", "***"),
        ] {
            assert_eq!(shown(line), expected);
        }
    }

    #[test]
    fn ordinary_lines_stay() {
        for line in [
            "FATAL: password authentication failed for user \"shop\"",
            "cannot read the secret /run/secrets/db_password",
            "at org.example.Http2ConnectionHandler.run(/usr/lib/python3/Main.java:12)",
        ] {
            assert_eq!(shown(line), line);
        }
    }

    #[test]
    fn frames_are_joined_and_only_the_last_lines_are_kept() {
        let body = b"\x01\0\0\0\0\0\0\x04a\nb\n\x02\0\0\0\0\0\0\x09c\n";
        assert_eq!(log_lines(body, &json!({}), 2), ["b", "c"]);
    }
}

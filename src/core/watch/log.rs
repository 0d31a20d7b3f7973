//! Turns the log of a task into lines that are safe to print.

use std::ops::Range;
use std::sync::LazyLock;

use regex::{Captures, Regex};
use serde_json::{Value, json};

use crate::cluster::hide;
use crate::private::MASK;
use crate::secret::{self, Context, Text};
use crate::watch::generated;

/// The number of characters of a line that are searched for secrets, and the number that are shown.
const MAX_SEARCHED: usize = 8192;
const MAX_SHOWN: usize = 400;

/// The minimum length of a part of a secret file that is searched for, in bytes.
const MIN_SECRET: usize = 4;

/// The stream in which the Engine sends its own errors.
const ERROR_STREAM: u8 = 3;

/// The escape sequences for colors, which can separate a name from its value.
static COLOR: LazyLock<Option<Regex>> = LazyLock::new(|| Regex::new(r"\x1b\[[0-9;]*[A-Za-z]").ok());

/// A credential in a sentence, as in `the password is "…"`.
static SENTENCE: LazyLock<Option<Regex>> = LazyLock::new(|| {
    let name = r"(?-u:\b)(?:password|passphrase|secret|token|bearer)";
    Regex::new(&format!(r#"(?i)({name}(?: (?:for|of) \S+)?(?: is| was)?:? ["']?)([^\s"']{{6,}})"#))
        .ok()
});

/// The end of the log of a task, without secrets.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaskLogTail {
    pub lines: Vec<String>,
    /// The error that the manager sent instead of the log, or of a part of it.
    pub error: Option<String>,
}

/// The values that the log of a task must not show.
#[derive(Clone, Copy, Debug, Default)]
pub struct LogSecrets<'a> {
    /// The versions of the `Spec` of its service. A rollback replaces the one that the task had.
    pub specs: &'a [Value],
    /// The content of the secret files of its stack.
    pub files: &'a [String],
}

impl TaskLogTail {
    /// Reads the last `count` lines of an answer to `GET /tasks/ID/logs`.
    pub fn read(body: &[u8], secrets: LogSecrets, count: usize) -> Self {
        let (output, error) = split_frames(body);
        let error = last_lines(&error, secrets, 1).pop();
        Self { lines: last_lines(&output, secrets, count), error }
    }
}

/// Returns the name of a `LogDriver` from which Docker cannot read a log. For a remote driver, it keeps a
/// local copy unless `cache-disabled` is set.
pub fn unreadable_driver(driver: &Value) -> Option<&str> {
    let name = driver["Name"].as_str()?;
    let option = driver["Options"]["cache-disabled"].as_str().unwrap_or_default();
    let has_no_copy = ["1", "t", "true"].iter().any(|it| it.eq_ignore_ascii_case(option));
    let is_remote = !["", "journald", "json-file", "local"].contains(&name);
    (name == "none" || (is_remote && has_no_copy)).then_some(name)
}

fn last_lines(bytes: &[u8], secrets: LogSecrets, count: usize) -> Vec<String> {
    let text = String::from_utf8_lossy(bytes);
    let mut lines: Vec<_> =
        text.lines().rev().take(count).map(|it| cut(it, MAX_SEARCHED)).collect();
    lines.reverse();
    let text = replace(&COLOR, &lines.join("\n"), |_| String::new());

    let text = mask_secret_files(&text, secrets.files);
    let text = mask_secrets_of_specs(&text, secrets.specs);

    // The values of other secrets cannot be read, so they are known only by their form.
    mask_sentences(&text).lines().map(shown_line).collect()
}

fn mask_secret_files(text: &str, files: &[String]) -> String {
    let parts = files.iter().flat_map(|it| secret_parts(it));
    let found = parts.flat_map(|it| text.match_indices(it)).map(|(at, it)| at..at + it.len());
    masked(text, found.collect())
}

/// Masks a log as if it were the error of a task whose service has these specs.
fn mask_secrets_of_specs(text: &str, specs: &[Value]) -> String {
    let service = json!({ "ID": "own", "Spec": specs.last(), "Versions": specs });
    let mut tasks = [json!({ "ServiceID": "own", "Status": { "Err": text } })];
    hide::in_task_errors(&[service], &mut tasks, None);
    tasks[0]["Status"]["Err"].as_str().unwrap_or_default().to_owned()
}

/// Masks the value in each [`SENTENCE`], unless it is a plain word, a path or the name of a secret.
fn mask_sentences(text: &str) -> String {
    replace(&SENTENCE, text, |found| {
        let before = &found[1];
        let value = &found[2];
        let after = &text[found.get(0).map_or(0, |it| it.end())..];

        let is_word = value.trim_end_matches(['.', ',', ':']).chars().all(char::is_alphabetic);
        if is_word || value.starts_with('/') || is_missing_secret(before, value, after) {
            found[0].to_owned()
        } else {
            format!("{before}{MASK}")
        }
    })
}

/// Masks the credentials of commands and the generated values in a line, and shortens it.
fn shown_line(line: &str) -> String {
    let mut found = in_command(line);
    found.extend(generated::values(line));
    cut(masked(line, found).trim_end(), MAX_SHOWN).replace('\t', "    ")
}

/// Whether the word between `before` and `after` is a name, as in `secret db_password2 not found`.
fn is_missing_secret(before: &str, word: &str, after: &str) -> bool {
    let is_name = |it: char| it.is_ascii_lowercase() || matches!(it, '_' | '-' | '.');
    let after = after.trim_start_matches(['"', '\'', ' ']);
    before.trim_end_matches(['"', '\'', ' ']).eq_ignore_ascii_case("secret")
        && word.trim_end_matches(|it: char| it.is_ascii_digit()).chars().all(is_name)
        && ["not found", "is missing", "does not exist"].iter().any(|it| after.starts_with(it))
}

/// Returns the parts of a secret file that a program can print: each line, and the value that it assigns.
fn secret_parts(content: &str) -> impl Iterator<Item = &str> {
    let parts = content.lines().flat_map(|line| {
        let value = line
            .split_once(['=', ':'])
            .map(|(_, value)| value.trim_matches([' ', '"', '\'', ',', ';']));
        let credentials = secret::shapes(line).into_iter().filter_map(|it| line.get(it));
        [line.trim()].into_iter().chain(value).chain(credentials)
    });
    parts.filter(|it| it.len() >= MIN_SECRET)
}

/// Returns the credentials of a command in a line. It can follow a prefix, such as the `+` of `set -x`.
fn in_command(line: &str) -> Vec<Range<usize>> {
    /// The number of words that a prefix can have.
    const MAX_PREFIX: usize = 12;
    let starts = line.match_indices(' ').map(|(at, _)| at + 1).take(MAX_PREFIX);
    let after = |start: usize| {
        let text = Text { name: None, value: &line[start..], context: Context::Command };
        secret::in_deployed(&text).into_iter().map(move |it| start + it.start..start + it.end)
    };
    [0].into_iter().chain(starts).flat_map(after).collect()
}

/// Hides the secrets at these byte ranges of `text`. Ranges that overlap or touch share one mask.
fn masked(text: &str, mut ranges: Vec<Range<usize>>) -> String {
    // An empty range hides nothing, and slicing at an invalid one would panic.
    ranges.retain(|range| text.get(range.clone()).is_some_and(|secret| !secret.is_empty()));
    ranges.sort_unstable_by_key(|it| it.start);

    let mut out = String::new();
    let mut done = 0;
    for range in ranges {
        // The first range has no earlier mask to share, even if it starts at 0.
        let is_first = done == 0;
        if is_first || range.start > done {
            out.push_str(&text[done..range.start]);
            out.push_str(MASK);
        }
        done = done.max(range.end);
    }
    out + &text[done..]
}

/// Returns the output of the task and the errors of the Engine. The log of a task with a terminal has no
/// frames.
fn split_frames(mut body: &[u8]) -> (Vec<u8>, Vec<u8>) {
    let mut output = Vec::new();
    let mut errors = Vec::new();
    while let Some(([stream @ 0..=3, 0, 0, 0, size @ ..], rest)) = body.split_first_chunk::<8>() {
        let (frame, rest) = rest.split_at(rest.len().min(u32::from_be_bytes(*size) as usize));
        if *stream == ERROR_STREAM { &mut errors } else { &mut output }.extend_from_slice(frame);
        body = rest;
    }
    output.extend_from_slice(body);
    (output, errors.trim_ascii_end().to_vec())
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

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{LogSecrets, TaskLogTail, unreadable_driver};

    fn shown(text: &str) -> String {
        let spec = |env: &str| json!({ "TaskTemplate": { "ContainerSpec": { "Env": [env] } } });
        let specs = &[spec("DB_PASSWORD=correct horse"), spec("DB_PASSWORD=old staple")];
        let files = &["tulip\n".to_owned(), "user=al\nphrase = \"red fox\"\n".to_owned()];
        TaskLogTail::read(text.as_bytes(), LogSecrets { specs, files }, 20).lines.join("\n")
    }

    #[test]
    fn secrets_are_hidden() {
        for (line, expected) in [
            ("login with correct horse failed", "login with *** failed"),
            ("postgres://shop:w1nter-sun@db/shop", "postgres://shop:***@db/shop"),
            ("api_key=\x1b[1mwinter-sun\x1b[0m", "api_key=***"),
            ("the password for shop is 'winter-7'", "the password for shop is '***'"),
            ("secret w1nter-sun not found", "secret *** not found"),
            ("secret winter-7 is wrong", "secret *** is wrong"),
            ("Hq4Zt8Lp2Vx9Rm3K", "***"),
            ("key q7w2m9x4k1z8e5r3t6y0p2a4s6d8f1gh", "key ***"),
            ("rejected 9f3b7c1e5a2d8046e1b9c7a3.", "rejected ***."),
            ("seed JBSWY3DPEHPK3PXPKZQW", "seed ***"),
            ("neither tulip nor red fox works", "neither *** nor *** works"),
            ("+ mysql -ushop -pb1rch-sun shop", "+ mysql -ushop -p*** shop"),
            (
                "12:00:01 running redis-cli -a w1nter-sun ping",
                "12:00:01 running redis-cli -a *** ping",
            ),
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
            "secret db_password2 not found",
            "Secret \"api-key_v3\" does not exist",
            "+ mkdir -p /var/lib/shop2",
            "no module named psycopg2binary in s3bucket2024backup01",
            "task shop_api.1.k1mb8nqfqjmv2nfeqh4oyfr5l on 3f4a9c2b1d7e at 1798300642000000000",
            "api@sha256:6af79ae5de407283dcea8b00d5c37ace95441fd58a8b1d2aa1ed93f5511bb18c",
            "built from commit 5c1e9a7f3b204d6e8f0a1b2c3d4e5f60718293ab",
        ] {
            assert_eq!(shown(line), line);
        }
    }

    #[test]
    fn frames_are_joined_and_only_the_last_lines_are_kept() {
        let body = b"\x01\0\0\0\0\0\0\x04a\nb\n\x02\0\0\0\0\0\0\x09c\n";
        assert_eq!(TaskLogTail::read(body, LogSecrets::default(), 2).lines, ["b", "c"]);
    }

    #[test]
    fn an_error_of_the_engine_is_no_line_of_the_log() {
        let log = TaskLogTail::read(b"\x03\0\0\0\0\0\0\x08no node\n", LogSecrets::default(), 2);
        assert_eq!(log, TaskLogTail { lines: Vec::new(), error: Some("no node".to_owned()) });
    }

    #[test]
    fn a_remote_driver_is_readable_unless_its_copy_is_disabled() {
        let driver = |name, off| json!({ "Name": name, "Options": { "cache-disabled": off } });
        assert_eq!(unreadable_driver(&driver("gelf", "true")), Some("gelf"));
        assert_eq!(unreadable_driver(&driver("gelf", "false")), None);
        assert_eq!(unreadable_driver(&driver("local", "true")), None);
    }
}

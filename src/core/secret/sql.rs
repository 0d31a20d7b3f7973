//! Passwords in SQL statements that create or change a user.

use crate::secret::collector::{LeakCollector, RawLeak};
use crate::secret::leak::{LeakKind, SecretCertainty};
use crate::secret::reference::has_shell_variable;
use crate::secret::value::judge_password;
use crate::secret::written::InterpolatedText;

/// The most bytes of a statement that are examined before its password, and the most of that password.
const MAX_LENGTH: usize = 256;

/// The words with which a statement that sets a password starts.
const STATEMENTS: [&str; 6] =
    ["alter login ", "alter role ", "alter user ", "create login ", "create role ", "create user "];

/// Finds the passwords in SQL statements, which are the quoted values after `IDENTIFIED BY` and `PASSWORD`, as in
/// `CREATE USER app IDENTIFIED BY 'hunter2'`.
///
/// The statement can be embedded in YAML or a script, so this looks at each quote instead of parsing. A `%s` or a
/// shell variable is filled in later, and is no leak.
pub(super) fn find(written: &InterpolatedText, found: &mut LeakCollector) {
    let text: &str = &written.text;
    for at in memchr::memchr2_iter(b'\'', b'"', text.as_bytes()) {
        let Some(keyword) = keyword_before(text, at) else { continue };

        // YAML doubles a quote inside its own quotes, and a shell puts a backslash before it.
        let quote = char::from(text.as_bytes()[at]);
        let rest = text[at..].trim_start_matches(quote);
        let is_end = |it: u8| char::from(it) == quote || it == b'\n';
        let Some(length) = rest.bytes().take(MAX_LENGTH).position(is_end) else { continue };
        let value = rest[..length].trim_end_matches('\\');

        // After the empty password `''`, this is the rest of the statement.
        if value.starts_with([' ', ';']) || value == "%s" || has_shell_variable(value) {
            continue;
        }
        if let Some(gravity) = judge_password(value) {
            let start = text.len() - rest.len();
            let leak = RawLeak {
                range: start..start + value.len(),
                kind: LeakKind::ProgramOption,
                name: Some(keyword.to_owned()),
                gravity,
                certainty: SecretCertainty::High,
            };
            found.add(written, leak);
        }
    }
}

/// Returns the SQL keyword that introduces a password in the quote at byte `at`, if there is one.
fn keyword_before(text: &str, at: usize) -> Option<&'static str> {
    // SQL Server writes `PASSWORD = '…'`, and a shell can escape the quote.
    let before = text[..at].trim_end_matches([' ', '=', '\\']).as_bytes();
    let ends_with = |word: &str| {
        let start = before.len().checked_sub(word.len());
        start.is_some_and(|it| before[it..].eq_ignore_ascii_case(word.as_bytes()))
    };
    let keyword = if ends_with(" by") {
        "IDENTIFIED BY"
    } else if ends_with(" password") {
        "PASSWORD"
    } else {
        return None;
    };

    // Both words are common elsewhere, so the statement must be one that sets a password: `CREATE USER` or the like,
    // or one with `IDENTIFIED`. That can stand apart, as in `IDENTIFIED WITH plugin BY '…'`.
    let near = String::from_utf8_lossy(&before[before.len().saturating_sub(MAX_LENGTH)..]);
    let statement = near.rsplit(';').next().unwrap_or_default().to_ascii_lowercase();
    let sets_password = if keyword == "PASSWORD" {
        STATEMENTS.iter().any(|it| statement.contains(it))
    } else {
        statement.contains("identified ")
    };
    sets_password.then_some(keyword)
}

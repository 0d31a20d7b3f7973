//! Detects credentials in strings by token format, position in a URL, or name. Results are byte
//! ranges in the given string and never contain the value.
//!
//! Start with [`find`]. It replaces variables with their defaults (`written`), runs the detectors that suit
//! the text's [`Context`], and gathers their results in a `collector`, where the first of two overlapping
//! leaks wins.
//!
//! - `token`, `url`, `webhook`, `header` and `sql` recognize credentials in any text.
//! - `named` checks a variable or label, `command` a command line, and `lines` a whole file. In a shell script,
//!   `lines` asks `script` which lines are code.
//! - The detectors ask `name` whether a name suggests a credential, and `value` whether the value really is
//!   one, and not a `placeholder`, `path` or `reference`.
//! - `caution`, `login`, `directives` and `repeated` find further text that output must mask, although it causes no
//!   finding.

mod arguments;
mod caution;
mod checksum;
mod collector;
mod command;
mod deployed;
mod directives;
mod dollar;
mod encoded;
mod encrypted;
mod expression;
mod formats;
mod header;
mod json;
mod leak;
mod lines;
mod login;
mod name;
mod named;
mod pairs;
mod path;
mod placeholder;
mod prefilter;
mod programs;
mod public_id;
mod published;
mod purpose;
mod reference;
pub(crate) mod repeated;
mod script;
mod segments;
mod shell;
mod sql;
mod stand_in;
mod strength;
#[cfg(test)]
mod tests;
mod text;
mod token;
pub(crate) mod unmistakable;
mod url;
mod url_key;
mod user_salt;
mod userinfo;
mod value;
mod webhook;
mod words;
mod written;

pub use caution::is_secret_name;
pub use caution::{in_commands, in_variable, shapes, suspects};
pub use deployed::{in_deployed, in_deployed_words};
pub use dollar::{HASH_PREFIXES, stray_variables};
pub(crate) use encrypted::is_encrypted;
pub use leak::{Leak, LeakKind, LeakSeverity, SecretCertainty};
pub use name::{is_switched, may_name_password};
pub(crate) use named::may_replace_path;
pub(crate) use placeholder::is_instruction;
pub(crate) use programs::entrypoint_of;
pub(crate) use published::is_published_key;
pub use purpose::takes_value;
pub(crate) use purpose::{is_plain_setting, looks_like_name};
pub use repeated::is_distinctive;
pub use shell::with_joined_lines;
pub use stand_in::was_stand_in;
pub(crate) use strength::is_sample;
pub use text::{Context, Text};

use std::collections::BTreeMap;

use collector::LeakCollector;
use script::ScriptTexts;
use written::InterpolatedText;

/// The minimum length, in bytes, of a text whose format alone can reveal a credential.
const SHORTEST: usize = 8;

/// Returns the credentials in a text, in source order and without overlaps.
///
/// All results must be masked, but a [lookalike](Leak::is_lookalike) must not be reported as a finding.
pub fn find(text: &Text) -> Vec<Leak> {
    find_in(text, command::is_shell_script(text.value))
}

/// Like [`find`], for a file whose name says that it is a shell script. It needs no `#!` line.
pub(crate) fn find_in_script(script: &str) -> Vec<Leak> {
    find_in(&Text { name: None, value: script, context: Context::Config }, true)
}

/// Runs the detectors that suit the context of a text, and returns the credentials that they find. `is_script` says
/// that the text is a shell script.
fn find_in(text: &Text, is_script: bool) -> Vec<Leak> {
    // In this context, only a format such as a token's reveals a credential, and none is that short.
    if text.context == Context::Other && text.value.len() < SHORTEST {
        return Vec::new();
    }

    let written = read(text.value, text.context);
    let mut found = LeakCollector::default();
    // Formats come first, so that a token is reported as such, and not just as the value of a secret name.
    find_shapes(text, &written, &mut found);

    let whole = 0..written.text.len();
    let script = is_script.then(|| ScriptTexts::of(text.value));
    match text.context {
        Context::Config => lines::find(Context::Config, &written, script.as_ref(), &mut found),
        Context::EnvFile => lines::find(Context::EnvFile, &written, None, &mut found),
        Context::Command | Context::Healthcheck => command::find(&whole, &written, &mut found),
        Context::Other => {}
        // The value of a variable, label, build argument or option. With several lines, it can be a whole config file.
        context => {
            if written.text.contains('\n') {
                lines::find(Context::Config, &written, script.as_ref(), &mut found);
            }
            named::find(text.name.unwrap_or_default(), whole, context, &written, &mut found);
        }
    }

    let mut leaks = found.leaks();
    // A config file can list users with the salts of their password hashes, which need not be secret.
    if text.context == Context::Config {
        user_salt::remove(&mut leaks, text.value);
    }
    leaks
}

/// Returns the credentials in a command given as a list of arguments, each with the index of its
/// argument.
pub(crate) fn find_in_words(words: &[&str]) -> Vec<(usize, Leak)> {
    // The search sees each argument with its variables replaced, so that it finds the default in `${PASSWORD:-…}`.
    let written: Vec<InterpolatedText> =
        words.iter().map(|it| InterpolatedText::interpolated(it)).collect();
    let mut found: BTreeMap<usize, LeakCollector> = BTreeMap::new();

    // One argument is enough to recognize a credential by its format, such as a token or a password in a URL.
    for (at, (word, written)) in words.iter().zip(&written).enumerate() {
        let text = Text { name: None, value: word, context: Context::Command };
        let mut shapes = LeakCollector::default();
        find_shapes(&text, written, &mut shapes);
        if !shapes.is_empty() {
            found.insert(at, shapes);
        }
    }

    // Others can depend on the arguments around them, as in `["redis-cli", "-a", "hunter2"]`.
    let texts: Vec<&str> = written.iter().map(|it| &*it.text).collect();
    for (item, hit) in command::in_words(&texts) {
        if let Some(written) = written.get(item) {
            found.entry(item).or_default().add(written, hit);
        }
    }

    let leaks =
        |(at, it): (usize, LeakCollector)| it.leaks().into_iter().map(move |leak| (at, leak));
    found.into_iter().flat_map(leaks).collect()
}

fn read(value: &str, context: Context) -> InterpolatedText<'_> {
    if context.is_interpolated() {
        InterpolatedText::interpolated(value)
    } else if context == Context::Config && command::is_shell_script(value) {
        InterpolatedText::script(value)
    } else {
        InterpolatedText::plain(value)
    }
}

/// Finds the credentials that are recognizable in any context: tokens, hashes, passwords in URLs
/// and in SQL, and `Authorization` headers.
fn find_shapes(text: &Text, written: &InterpolatedText, found: &mut LeakCollector) {
    if text.value.len() < SHORTEST {
        return;
    }
    token::find(written, found);
    if (text.context.is_interpolated() || written.is_script) && text.value.contains('$') {
        // Interpolation corrupts a hash whose `$` is not escaped, but the file still exposes it.
        token::find_hashes(text.value, found);
    }
    url::find(written, found);
    webhook::find(text.name, written, found);
    header::find(written, found);
    sql::find(written, found);
}

//! Values that refer to a credential stored elsewhere.

use crate::secret::dollar::{is_jumbled_name, is_stray};
use crate::secret::expression::is_lookup;
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::reference::Mark::{Begins, Holds, Within};
use crate::secret::strength::looks_random;
use crate::secret::unmistakable::looks_like_password;
use crate::secret::written::UNKNOWN;

/// A pattern that identifies a reference.
#[derive(Clone, Copy, Debug)]
enum Mark {
    Begins(&'static str),
    Holds(&'static str),
    /// The value has this prefix and this suffix.
    Within(&'static str, &'static str),
}

const MARKS: &[Mark] = &[
    // Files and secret stores.
    Holds("/run/secrets/"),
    Begins("@/"),
    Begins("@./"),
    Begins("akv:"),
    Begins("arn:aws:"),
    Begins("awssm:"),
    Begins("bws:"),
    Begins("docker-secret:"),
    Begins("env:"),
    Begins("file:"),
    Begins("gcp:"),
    Begins("op://"),
    Begins("projects/"),
    Begins("ref+"),
    Begins("secret://"),
    Begins("secret/data/"),
    Begins("sm://"),
    Begins("sops:"),
    Begins("ssm:"),
    Begins("vault:"),
    // Encrypted by SOPS, Jasypt, Ansible Vault, dotenvx and Spring.
    Begins("ENC["),
    Begins("ENC("),
    Begins("$ANSIBLE_VAULT;"),
    Begins("encrypted:"),
    Begins("{cipher}"),
    // Template syntax and program code.
    Holds("{{"),
    Holds("{%"),
    Within("{", "}"),
    Begins("%("),
    Begins("<%"),
    Within("%{", "}"),
    Within("@@", "@@"),
    Within("[[", "]]"),
    Begins("%env("),
    Begins("$__"),
    Begins("$env:"),
    Begins("$env{"),
    Begins("_env:"),
    Begins("os.environ"),
    Begins("process.env"),
    // A language model's special token, such as `<|endoftext|>`.
    Begins("<|"),
];

/// Whether a value only refers to a credential that is stored elsewhere, as `$PASSWORD`, `op://vault/item` and
/// `{{ password }}` do. [`MARKS`] lists the syntax of secret stores, encryption tools and templates.
pub(super) fn is_reference(value: &str) -> bool {
    // In a script that writes a configuration file, the value can have quotes, and the `\n` of `printf`.
    let quoted = value.trim_suffix("\\n");
    let value = quoted.trim_matches(['"', '\'']);

    let has = |mark: &Mark| match mark {
        Begins(start) => value.get(..start.len()).is_some_and(|it| it.eq_ignore_ascii_case(start)),
        Holds(part) => value.contains(part),
        Within(start, end) => value.starts_with(start) && value.ends_with(end),
    };

    // `UNKNOWN` replaces a variable without a default. A `$` in a random key is not meant as one, though.
    let has_unknown_variable = || value.contains(UNKNOWN) && !is_cut_key(value);
    // As in `$(cat FILE)` and `sys.env("KEY")`.
    let is_computed = || is_command(value) || is_lookup(quoted.trim_start_matches(['"', '\'']));
    // As in `$PASSWORD`, YAML's `!secret db_password`, and the `%s` of `printf`.
    let is_substituted = || starts_with_variable(value) || is_tagged(value) || is_format(value);

    MARKS.iter().any(has) || has_unknown_variable() || is_computed() || is_substituted()
}

/// Whether a generated password such as `Kx9{{Tq27` opens a template expression that it never closes. The value must
/// be complete, and not just the first word of `{{ name }}`.
pub(super) fn only_resembles_template(value: &str) -> bool {
    const DELIMITERS: [(&str, &str); 6] =
        [("{{", "}}"), ("{%", "%}"), ("%(", ")"), ("$(", ")"), ("<%", "%>"), ("<|", "|>")];

    looks_like_password(value)
        && !value.contains(UNKNOWN)
        && DELIMITERS.iter().any(|(open, close)| value.contains(open) && !value.contains(close))
}

/// Whether the value is a conversion of `printf`, such as `%s` or `%s:%s`.
fn is_format(value: &str) -> bool {
    let mut conversions = value.split('%');
    let is_filler = |text: &str| !text.replace("\\n", "").contains(char::is_alphanumeric);
    value.contains('%')
        && conversions.next().is_some_and(is_filler)
        && conversions.all(|it| it.strip_prefix(['s', 'd', 'q', 'b', 'v']).is_some_and(is_filler))
}

/// Whether a word of a script contains a shell variable, such as `$TOKEN` or `${token}`.
pub(super) fn has_shell_variable(word: &str) -> bool {
    word.match_indices('$').filter(|(at, _)| !is_stray(word, *at)).any(|(at, _)| {
        let rest = word[at + 1..].split('$').next().unwrap_or_default();
        let name = rest.split(|it: char| !it.is_ascii_alphanumeric() && it != '_').next();
        let is_constant = name.is_some_and(|name| {
            name.len() > 2
                && name.starts_with(|it: char| it.is_ascii_uppercase())
                && !name.contains(|it: char| it.is_ascii_lowercase())
        });
        is_constant || (rest.starts_with('{') && rest.contains('}'))
    })
}

/// Whether the value has a command substitution, such as `$(cat /run/secrets/x)`. The closing
/// parenthesis is missing if the value was cut at a nested quote or at the end of a line.
fn is_command(value: &str) -> bool {
    let has_dollar_form = value
        .split_once("$(")
        .is_some_and(|(before, rest)| before.is_empty() || rest.contains([')', ' ']));
    let has_backtick_form = || value.starts_with('`') && value.contains([' ', '/']);
    has_dollar_form || has_backtick_form()
}

/// Whether the value is a random key with punctuation, such as Django generates. A `$` in such a
/// key is not meant as a variable.
fn is_cut_key(value: &str) -> bool {
    const SIGNS: &[u8] = b"!@#%^&*()=+";
    let rest = value.replace(UNKNOWN, "");
    let signs = rest.bytes().filter(|it| SIGNS.contains(it)).count();
    let fits = |it: u8| it.is_ascii_alphanumeric() || b"$-_".contains(&it) || SIGNS.contains(&it);
    rest.len() >= 24 && signs > 2 && rest.bytes().all(fits) && looks_random(&rest)
}

/// Whether the value has a YAML tag, as in `!secret db_password`.
fn is_tagged(value: &str) -> bool {
    let tag = value.strip_prefix('!').and_then(|it| it.split_once(' '));
    tag.is_some_and(|(tag, _)| !tag.is_empty() && tag.bytes().all(|it| it.is_ascii_alphabetic()))
}

/// Whether the value starts with a shell variable and continues like a command line or with other
/// variables, as in `$word psql` or `$user:$word`.
fn starts_with_variable(value: &str) -> bool {
    // A script that writes another script escapes its variables.
    let value = value.trim_prefix('\\');
    let first = value.split([' ', ';', '"']).next().unwrap_or_default();
    is_variable(value) || first.split([':', '/', '@', '-', '.']).all(is_variable)
}

/// Whether the value is a shell variable.
fn is_variable(value: &str) -> bool {
    let Some(rest) = value.strip_prefix('$') else { return false };
    let name = rest.strip_circumfix('{', '}').unwrap_or(rest);
    let braced = name.len() < rest.len();
    // An argument of a script or a function: `$1`, `${1:?}`, `$@`.
    let is_argument =
        |name: &str| name.starts_with(|first: char| first.is_ascii_digit() || "@*".contains(first));
    if is_argument(name) && (braced || name.len() == 1) {
        return true;
    }
    name.starts_with(|it: char| it.is_ascii_alphabetic() || it == '_')
        && (braced || is_variable_name(name))
}

/// Whether a word after `$` is the name of a variable, and not the rest of a password.
pub(super) fn is_variable_name(word: &str) -> bool {
    word.bytes().all(|it| it.is_ascii_alphanumeric() || it == b'_')
        && !(is_jumbled_name(word) && name_sensitivity(word) == NameSensitivity::None)
}

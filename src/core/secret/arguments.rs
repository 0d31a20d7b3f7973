//! Credentials passed by name on a command line, such as `--api-token=…` or `NAME=…`.

use std::ops::Range;

use crate::secret::command::{LeakInItem, NO_OPTION, hit};
use crate::secret::name::{NameSensitivity, name_sensitivity};
use crate::secret::public_id::is_public_id;
use crate::secret::purpose;
use crate::secret::reference::has_shell_variable;
use crate::secret::shell::UnquotedWord;
use crate::secret::strength::looks_random;
use crate::secret::userinfo::split_login;
use crate::secret::value::{classify_credential, describes_test, is_number};

/// Options that take a credential although their names do not suggest one.
const OPTIONS: &[(&str, NameSensitivity)] = &[
    // Consul's gossip encryption key.
    ("encrypt", NameSensitivity::Evidence),
];

/// Adds the credentials in one argument of `program` to `hits`. `next` is the following argument,
/// which can be the value of an option.
pub(super) fn find(
    program: &str,
    word: &UnquotedWord,
    next: Option<&UnquotedWord>,
    hits: &mut Vec<LeakInItem>,
) {
    if !by_option(program, word, next, hits) {
        by_name(word, hits);
    }
}

/// Adds a hit if `word` is an option that passes a credential: `--password=…`, `-Dname=…`, or `--password`
/// with its value in `next`.
///
/// Returns whether the word was dealt with: it is an option with `=`, or one whose name calls for a credential. That
/// holds even if its value is harmless or missing.
fn by_option(
    program: &str,
    word: &UnquotedWord,
    next: Option<&UnquotedWord>,
    hits: &mut Vec<LeakInItem>,
) -> bool {
    let text = word.text.as_str();
    let name = text.trim_start_matches('-');
    let dashes = text.len() - name.len();
    // A single letter, such as `-p`, says nothing by its name. Its meaning depends on the program.
    if !(1..=2).contains(&dashes) || name.len() < 2 {
        return false;
    }

    if let Some((name, value)) = name.split_once('=') {
        // Java's `-Dname=value` sets the property `name`.
        let name = if dashes == 1 { name.trim_prefix('D') } else { name };
        if !only_refers_to_secret(program, name, value) {
            with_value(name, word, text.len() - value.len(), hits);
        }
        return true;
    }

    // Only the part after the colon is secret in `--basic-auth ann:hunter2`.
    let is_long = dashes == 2;
    if is_long
        && let Some(next) = next
        && let Some(password) = after_user(name, &next.text)
    {
        let from = next.text.len() - password.len();
        report(name, next, from..next.text.len(), NameSensitivity::Password, hits);
        return true;
    }

    // What remains is an option that can only have its value in the next word. After a single dash, `-password` is a
    // name, but `-pw` may be two switches.
    let is_name = is_long || name.len() > 3;
    // `level` is how strongly the option suggests a credential.
    let (level, is_credential) = match name {
        // `--auth` takes a token in some programs, and a method such as `ldap` in others, so its value decides.
        "auth" => (level_of_auth(next.map_or("", |it| &it.text)), true),
        _ => (name_sensitivity(name), name_sensitivity(name) >= NameSensitivity::Secret),
    };
    if !is_name || !is_credential {
        return false;
    }

    // If another option follows, this one is a switch. `--secret id=npm` only refers to a secret.
    let value = next.filter(|it| !it.text.starts_with('-') && !it.text.contains("id="));
    if let Some(value) = value
        && !only_refers_to_secret(program, name, &value.text)
    {
        report(text, value, 0..value.text.len(), level, hits);
    }
    true
}

/// Returns how sensitive the `value` of `--auth` is for an unknown program. NATS takes a token there, and other
/// programs the name of a method, such as `none`, `OAuth2` or `scram-sha-256`.
fn level_of_auth(value: &str) -> NameSensitivity {
    let is_word = |part: &str| {
        let letters = part.trim_end_matches(|it: char| it.is_ascii_digit());
        part.len() <= 14 && letters.chars().all(|it| it.is_ascii_alphabetic())
    };
    let may_be_method = value.split(['-', '_', ',', '.', '=', ':', '/', '@', '*']).all(is_word);
    if may_be_method { NameSensitivity::Evidence } else { NameSensitivity::Secret }
}

/// Whether the value of an option names a secret, as in `--secret db` of Docker or `--secret id=npm`.
fn only_refers_to_secret(program: &str, option: &str, value: &str) -> bool {
    let has_fields = value.trim_end_matches('=').contains('=');
    (option == "secret" && (program == "docker" || has_fields))
        || purpose::names_secret(option, value)
}

/// Checks a `--name=value` option whose value starts at byte `from` of `word`.
fn with_value(name: &str, word: &UnquotedWord, from: usize, hits: &mut Vec<LeakInItem>) {
    let value = &word.text[from..];
    let end = word.text.len();
    if let Some(password) = after_user(name, value) {
        report(name, word, end - password.len()..end, NameSensitivity::Password, hits);
    } else if name == "auth" {
        report(name, word, from..end, level_of_auth(value), hits);
    } else {
        let known = OPTIONS.iter().find(|(option, _)| *option == name).map(|(_, level)| *level);
        report(name, word, from..end, known.unwrap_or_else(|| name_sensitivity(name)), hits);
    }
}

/// Returns the password in an option such as `--basic-auth=user:password`. `--user=` can also be
/// `user:group`, so its second part must look random.
fn after_user<'a>(name: &str, value: &'a str) -> Option<&'a str> {
    let (user, password) = split_login(value, ':')?;
    let is_sure = name.ends_with("auth") || (name == "user" && looks_random(password));
    let is_password = !is_number(password) && !password.contains('/');
    (is_sure && is_password && !user.is_empty()).then_some(password)
}

/// Adds a hit for each credential in a command's word that is not an option. It can be an assignment such as
/// `PGPASSWORD=hunter2`, a list of those, or a header such as `X-Api-Key: value`.
///
/// `report` drops the values that are harmless for their name. The limit on a name's length keeps long data from
/// counting as one.
fn by_name(word: &UnquotedWord, hits: &mut Vec<LeakInItem>) {
    let text = word.text.as_str();
    let is_name = |name: &str| {
        !name.is_empty()
            && name.len() < 80
            && name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_.-".contains(&byte))
    };

    if let Some((name, value)) = text.split_once(": ")
        && is_name(name)
    {
        // A script can print the result of a test in this form, as in `echo "PASS: 3 checks"`.
        let is_test_result = name == "PASS" && describes_test(value);
        if !is_test_result {
            report(name, word, text.len() - value.len()..text.len(), name_sensitivity(name), hits);
        }
        return;
    }
    // Some words have a password at a fixed position, such as `pass:hunter2` and `ann:hunter2:1001`.
    if let Some(part) = place_of_password(text) {
        report(NO_OPTION, word, part, NameSensitivity::Password, hits);
        return;
    }

    // Mount options separate pairs with commas, and Kafka encloses them in brackets.
    let has_list = text.contains("=[");
    let is_separator = |c: char| c == ',' || (has_list && matches!(c, '[' | ']'));
    let mut start = 0;
    for piece in text.split(is_separator) {
        if let Some((name, value)) = piece.split_once('=')
            && is_name(name)
        {
            let from = start + name.len() + 1;
            report(name, word, from..from + value.len(), name_sensitivity(name), hits);
        }
        start += piece.len() + 1;
    }
}

/// Returns the byte range of the password in OpenSSL's `pass:password`, or in the
/// `user:password:1001` of SFTP server images.
fn place_of_password(text: &str) -> Option<Range<usize>> {
    if text.starts_with("pass:") {
        return Some("pass:".len()..text.len());
    }
    // An address of socat, such as `tcp:catalog:7000`, has the same form as an SFTP user.
    if is_socat_address(text) {
        return None;
    }
    let mut fields = text.split(':');
    let user = fields.next()?;
    let password = fields.next()?;
    let mut id = fields.next()?;
    // In `user:hash:e:1001`, the `e` marks the password as encrypted, and the user ID follows.
    if id == "e" {
        id = fields.next()?;
    }

    let is_number = |it: &str| !it.is_empty() && it.bytes().all(|byte| byte.is_ascii_digit());
    let is_user = user.starts_with(|it: char| it.is_ascii_lowercase())
        && user.bytes().all(|it| it.is_ascii_alphanumeric() || b"_-".contains(&it));
    // Other arguments have colons too. Their second field can be a port, as in `db:5432:5432`, a path or options.
    let may_be_password =
        password.len() > 2 && !is_number(password) && !password.contains(['/', '=', ',']);
    let start = user.len() + 1;
    (is_user && may_be_password && is_number(id)).then(|| start..start + password.len())
}

/// Whether a word is an address of socat, such as `tcp:catalog:7000` or `udp4-sendto:logs:514`.
fn is_socat_address(text: &str) -> bool {
    const PROTOCOLS: [&str; 9] =
        ["dccp", "dtls", "ip", "openssl", "sctp", "ssl", "tcp", "udp", "udplite"];
    const MODES: [&str; 5] = ["client", "connect", "datagram", "dtls-client", "sendto"];

    let Some((kind, target)) = text.split_once(':') else { return false };
    // These have a proxy before the host, as in `socks5-connect:proxy:1080:catalog:7000`.
    if matches!(kind, "socks5" | "socks5-connect" | "socks5-listen") {
        return target.matches(':').count() == 3;
    }
    let (protocol, mode) = kind.split_once('-').unwrap_or((kind, "connect"));
    PROTOCOLS.contains(&protocol.trim_end_matches(['4', '6']))
        && MODES.contains(&mode)
        && target.matches(':').count() == 1
}

fn report(
    name: &str,
    word: &UnquotedWord,
    part: Range<usize>,
    level: NameSensitivity,
    hits: &mut Vec<LeakInItem>,
) {
    let literal =
        word.text.get(part.clone()).filter(|it| !has_shell_variable(it) && !is_public_id(name, it));
    let gravity = literal.and_then(|it| classify_credential(it, level));
    hits.extend(gravity.map(|gravity| hit(name, word, &part, level, gravity)));
}

//! Classifies names by the kind of credential that they suggest.

use std::sync::OnceLock;

use rustc_hash::FxHashMap;

use crate::secret::name::Before::{Anything, Confidential, OneOf, Public, Secretive};
use crate::secret::prefilter::Prefilter;
use crate::secret::segments::segments;
use crate::secret::words::words as lists;

/// How strongly a name suggests a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NameSensitivity {
    /// The name does not suggest a credential.
    None,
    /// Names such as `KEY`, `AUTH` and `HASH`, which count only if the value looks random.
    Evidence,
    /// Names such as `TOKEN`, `API_KEY` and `CLIENT_SECRET`.
    Secret,
    /// `PASSWORD` and its synonyms.
    Password,
}

/// The word that must appear earlier in a name for a row of [`PATTERNS`] to match.
#[derive(Clone, Copy, Debug)]
enum Before {
    Anything,
    /// One of these words.
    OneOf(&'static [&'static str]),
    /// A word that marks a key as public, such as `site`.
    Public,
    /// A word that marks a key as secret, such as `api`.
    Confidential,
    /// A word that suggests a secret on its own, such as `password`.
    Secretive,
}

/// Word sequences and the level that they give a name. Spaces separate words, `|` separates
/// alternatives, and the first matching row wins. Other words are classified by the word lists and
/// by their suffixes.
const PATTERNS: &[(&str, Before, NameSensitivity)] = &[
    // These only name something: an etcd cluster, a Kubernetes secret or, below, Kafka's files.
    ("initial cluster token", Anything, NameSensitivity::None),
    ("pull secret", Anything, NameSensitivity::None),
    // Traefik's `rootKey` is the prefix of its entries in a store.
    ("root key", OneOf(&["providers"]), NameSensitivity::None),
    // These options of `docker service update` take the name of a secret.
    ("secret add|rm", Anything, NameSensitivity::None),
    // Browser features in a `Permissions-Policy` header.
    ("digital|identity|otp|publickey credentials", Anything, NameSensitivity::None),
    ("state|trust token issuance|redemption", Anything, NameSensitivity::None),
    // These nginx directives take the address of an upstream server.
    ("fastcgi|grpc|scgi|uwsgi pass", Anything, NameSensitivity::None),
    ("key|keystore|truststore credentials", OneOf(&["kafka"]), NameSensitivity::None),
    // The tokens of a language model are not credentials.
    ("bos|eos|mask|pad|special|stop|unk token|tokens", Anything, NameSensitivity::None),
    // Vault calls its root token and the password of an app role an "ID".
    ("root token id", Anything, NameSensitivity::Secret),
    ("secret id", OneOf(&["vault", "bao", "approle"]), NameSensitivity::Secret),
    // Either the first of two access keys or a database key, so the value must decide.
    ("primary key|keys", Anything, NameSensitivity::Evidence),
    // In S3, the access key is the name of the account, and the secret access key is its password.
    ("secret access key", Anything, NameSensitivity::Secret),
    ("access key", OneOf(&["minio", "s3"]), NameSensitivity::Evidence),
    ("key|keys", Public, NameSensitivity::None),
    ("key|keys", Confidential, NameSensitivity::Secret),
    ("key|keys", Anything, NameSensitivity::Evidence),
    // "Key" in other languages, where it usually means a credential.
    ("chave|chiave|clave|cle|klucz|llave|schluessel|sleutel", Public, NameSensitivity::None),
    ("chave|chiave|clave|cle|klucz|llave|schluessel|sleutel", Anything, NameSensitivity::Evidence),
    ("mot de passe", Anything, NameSensitivity::Password),
    // Erlang nodes authenticate with a cookie. Other names with `COOKIE` refer to HTTP cookies.
    (
        "couchdb|ejabberd|emqx|erlang|node|rabbitmq|release|vernemq cookie",
        Anything,
        NameSensitivity::Secret,
    ),
    ("cookie", Anything, NameSensitivity::None),
    ("auth code", Anything, NameSensitivity::Secret),
    ("api hash", Anything, NameSensitivity::Secret),
    ("hash", Secretive, NameSensitivity::Evidence),
    ("auth|authorization|basic|basicauth|dsn|encrypt", Anything, NameSensitivity::Evidence),
    ("licence|license|private|webhook", Anything, NameSensitivity::Evidence),
];

/// Suffixes of words that mean a password. [`SHORT_PASSWORDS`] only count in words of at least five
/// letters.
const PASSWORDS: [&str; 6] = ["password", "passwords", "passwd", "passphrase", "passcode", "psk"];
const SHORT_PASSWORDS: [&str; 3] = ["pass", "pwd", "pw"];

/// Suffixes of words that mean another kind of secret.
const SECRETS: [&str; 13] = [
    "secret",
    "secrets",
    "token",
    "tokens",
    "apikey",
    "secretkey",
    "privatekey",
    "encryptionkey",
    "encryptkey",
    "signingkey",
    "masterkey",
    "sharedkey",
    "salt",
];

/// Words that make a name refer to a secret's lifetime, as in `JWT_EXPIRATION_OFFSET`.
const LIFETIMES: [&str; 9] = [
    "duration",
    "expiration",
    "expire",
    "expires",
    "expiry",
    "lifetime",
    "timeout",
    "ttl",
    "validity",
];

/// Means "personal access token", but only as the last word of a name.
const ONLY_LAST: &str = "pat";

/// A parsed row of [`PATTERNS`].
#[derive(Debug)]
struct NamePattern {
    /// The alternatives for each word of the sequence.
    words: Vec<Vec<&'static str>>,
    before: Before,
    level: NameSensitivity,
}

impl NamePattern {
    /// Whether the `words` of a name end with this pattern's sequence, and have the word that it requires somewhere
    /// before that. For example, the sequence `access key` with `OneOf(["minio", "s3"])` fits `MINIO_ACCESS_KEY`.
    fn fits(&self, words: &[&str]) -> bool {
        let Some(start) = words.len().checked_sub(self.words.len()) else { return false };
        let (before, last) = words.split_at(start);
        let ends_with_sequence =
            last.iter().zip(&self.words).all(|(word, known)| known.contains(word));
        if !ends_with_sequence {
            return false;
        }

        let is_there = |fits: &dyn Fn(&str) -> bool| before.iter().any(|it| fits(it));
        match self.before {
            Anything => true,
            OneOf(known) => is_there(&|it| known.contains(&it)),
            // As in `RECAPTCHA_SITE_KEY`.
            Public => is_there(&|it| lists().public_qualifiers.contains(it)),
            // As in `API_KEY`.
            Confidential => is_there(&|it| lists().key_qualifiers.contains(it)),
            // As in `ADMIN_PASSWORD_HASH`, where an earlier word suggests a credential by itself.
            Secretive => (1..=start)
                .any(|end| last_word_level(&words[..end]) >= Some(NameSensitivity::Secret)),
        }
    }
}

/// Returns the rows of [`PATTERNS`], which classify the names of credentials, indexed by their last word.
///
/// In a row, spaces separate words and `|` separates alternatives. So `primary key|keys` is listed under both `key` and
/// `keys`.
fn patterns() -> &'static FxHashMap<&'static str, Vec<NamePattern>> {
    static BY_LAST_WORD: OnceLock<FxHashMap<&str, Vec<NamePattern>>> = OnceLock::new();
    BY_LAST_WORD.get_or_init(|| {
        let mut found: FxHashMap<&str, Vec<NamePattern>> = FxHashMap::default();
        for (row, before, level) in PATTERNS {
            let words = || row.split(' ').map(|it| it.split('|').collect::<Vec<_>>());
            for last in words().next_back().unwrap_or_default() {
                let pattern =
                    NamePattern { words: words().collect(), before: *before, level: *level };
                found.entry(last).or_default().push(pattern);
            }
        }
        found
    })
}

/// Returns how strongly `name` suggests a credential.
///
/// The last keyword in the name decides, as `PASSWORD` does in `DB_PASSWORD`. The words around it can weaken
/// that: `TOKEN_TTL` is a duration, and `ALLOW_EMPTY_PASSWORD` is a switch, whose value must look random to
/// count.
pub(super) fn name_sensitivity(name: &str) -> NameSensitivity {
    // Most names contain no keyword, so avoid splitting them into words.
    if name.is_ascii() && !keywords().is_any_in(name) {
        return NameSensitivity::None;
    }

    let name = segments(name);
    let mut words: Vec<&str> = name.iter().collect();
    // A final number, as in `PASSWORD_2`, does not change the meaning.
    while words.last().is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit())) {
        words.pop();
    }

    let Some(&last) = words.last() else { return NameSensitivity::None };
    // A last word as in `SECRET_NAME` only describes a credential. It doesn't if it completes a keyword itself, as in
    // Vault's `ROOT_TOKEN_ID`.
    if lists().head_nouns.contains(last) && last_word_level(&words).is_none() {
        return NameSensitivity::None;
    }

    let Some((keyword_end, level)) = last_keyword(&words) else { return NameSensitivity::None };
    // A word about a lifetime after the keyword makes the value a time, even if it isn't the last word.
    if words[keyword_end..].iter().any(|it| LIFETIMES.contains(it)) {
        return NameSensitivity::None;
    }

    let before = &words[..keyword_end - 1];
    // `PATH_SECRET` is more often the path of a secret than the secret of a path.
    let is_location = matches!(before, ["path" | "dir" | "directory", ..]);
    if is_location || is_switch(before) { level.min(NameSensitivity::Evidence) } else { level }
}

/// Whether a name can be that of a password although it is too vague for a finding, as `ACCESS_CODE`, `SNMP_COMMUNITY` and
/// `BACKUP_PHRASE` are.
pub fn may_name_password(name: &str) -> bool {
    const BEFORE_CODE: &str = "access activation admin backup claim door entry invitation invite join pairing recovery \
        registration security setup signup unlock";
    const BEFORE_COMMUNITY: &str = "read readonly ro rw snmp trap write";

    let name = segments(name);
    // A number, as in `ACCESS_CODE_2`, does not change the meaning.
    let words: Vec<&str> =
        name.iter().filter(|it| !it.bytes().all(|byte| byte.is_ascii_digit())).collect();
    let has_any = |before: &[&str], list: &str| list.split(' ').any(|it| before.contains(&it));
    match &words[..] {
        [.., "phrase"] | [.., "community", "string"] | ["community"] => true,
        // Otherwise, these words need a qualifier: a `COUNTRY_CODE` is no password.
        [before @ .., "code" | "codes"] => has_any(before, BEFORE_CODE),
        [before @ .., "community"] => has_any(before, BEFORE_COMMUNITY),
        _ => false,
    }
}

/// Whether a `value` only turns something on or off although its `name` sounds secret, as in `VERIFY_TOKEN=false`.
///
/// No token or key is `true`. A person can choose that as `DB_PASSWORD`, though, so a password's name needs a verb.
pub fn is_switched(name: &str, value: &str) -> bool {
    const VERBS: [&str; 8] =
        ["check", "enforce", "expire", "remember", "reset", "rotate", "validate", "verify"];

    let is_boolean = ["true", "false"].iter().any(|it| value.eq_ignore_ascii_case(it));
    let has_verb = || segments(name).iter().any(|it| VERBS.contains(&it));
    is_boolean && (name_sensitivity(name) < NameSensitivity::Password || has_verb())
}

/// Whether a name suggests a credential, but only by some of these `ambiguous` words.
pub(super) fn has_only_keywords(name: &str, ambiguous: &[&str]) -> bool {
    let name = segments(name);
    let words: Vec<&str> = name.iter().collect();
    let mut keywords =
        (1..=words.len()).filter(|&end| last_word_level(&words[..end]).is_some()).peekable();
    keywords.peek().is_some() && keywords.all(|end| ambiguous.contains(&words[end - 1]))
}

/// Whether the preceding words make the name a flag, as in `ALLOW_EMPTY_PASSWORD`.
fn is_switch(before: &[&str]) -> bool {
    let is_flag =
        |neighbor: Option<&&str>| neighbor.is_some_and(|word| lists().flags.contains(word));
    is_flag(before.first())
        || is_flag(before.last())
        || before.iter().any(|it| matches!(*it, "random" | "empty" | "passwordless"))
}

/// Returns how strongly the last of a name's `words` suggests a credential, or `None` if it is not a keyword.
fn last_word_level(words: &[&str]) -> Option<NameSensitivity> {
    let word = *words.last()?;
    // Patterns come first, because they consider the earlier words: an `API_KEY` is secret, but a `PUBLIC_KEY` is not.
    let row = patterns().get(word).and_then(|rows| rows.iter().find(|it| it.fits(words)));
    if let Some(row) = row {
        return Some(row.level);
    }

    let lists = lists();
    if lists.password.contains(word) {
        return Some(NameSensitivity::Password);
    }
    if lists.secret.contains(word) {
        return Some(NameSensitivity::Secret);
    }
    level_by_suffix(word)
}

/// Returns the level of a compound word such as `pgpassword`, judged by its suffix.
fn level_by_suffix(word: &str) -> Option<NameSensitivity> {
    if lists().glued_exceptions.contains(word) {
        return None;
    }
    let ends = |endings: &[&str]| endings.iter().any(|it| word.ends_with(it));
    if ends(&PASSWORDS) || (word.len() > 4 && ends(&SHORT_PASSWORDS)) {
        return Some(NameSensitivity::Password);
    }
    ends(&SECRETS).then_some(NameSensitivity::Secret)
}

/// Calls `hit` with the offset of each keyword in `text`, in order. Every ASCII name that suggests
/// a credential contains a keyword.
pub(super) fn each_keyword(text: &str, mut hit: impl FnMut(usize)) {
    keywords().each(text, |at, _| hit(at));
}

/// Returns the number of words up to and including the last keyword, and the level of that keyword.
fn last_keyword(words: &[&str]) -> Option<(usize, NameSensitivity)> {
    let is_out_of_place = |end: usize| words[end - 1] == ONLY_LAST && end < words.len();
    let mut ends = (1..=words.len()).rev().filter(|&end| !is_out_of_place(end));
    ends.find_map(|end| Some((end, last_word_level(&words[..end])?)))
}

/// Returns a case-insensitive filter that matches every ASCII name that suggests a credential.
fn keywords() -> &'static Prefilter {
    static KEYWORDS: OnceLock<Prefilter> = OnceLock::new();
    KEYWORDS.get_or_init(|| {
        let lists = lists();
        let listed = lists.password.iter().chain(&lists.secret).copied();
        let endings = PASSWORDS.into_iter().chain(SHORT_PASSWORDS).chain(SECRETS);
        let mut words: Vec<&str> = listed.chain(endings).collect();
        for (row, ..) in PATTERNS.iter().filter(|(.., level)| *level > NameSensitivity::None) {
            // A name that fits a row such as `primary key|keys` has all of its words, so one is enough. The longest
            // tends to give the fewest false matches. A word with alternatives is as long as the shortest of them.
            let length = |it: &&str| it.split('|').map(str::len).min();
            let longest = row.split(' ').max_by_key(length).unwrap_or_default();
            words.extend(longest.split('|'));
        }

        // Drop keywords that contain a shorter keyword, which matches wherever they do.
        words.sort_unstable_by_key(|it| (it.len(), *it));
        let mut kept: Vec<&str> = Vec::new();
        for word in words {
            if !kept.iter().any(|it| word.contains(it)) {
                kept.push(word);
            }
        }
        Prefilter::of_any_case(kept.into_iter())
    })
}

/// Whether a number under this name is a quantity and not a secret, as for `TOKEN_BUDGET`,
/// `SUMMARY_TOKENS` or `SEED`.
pub(super) fn is_amount(name: &str) -> bool {
    let name = segments(name);
    let mut words = name.iter().filter(|it| !it.bytes().all(|byte| byte.is_ascii_digit()));
    let counts = |it: &str| {
        matches!(it, "tokens" | "seed")
            || (it != "code" && name_sensitivity(it) == NameSensitivity::None)
    };
    words.next_back().is_some_and(counts)
}

/// Whether the variable names a file to read the value from.
pub(super) fn is_file(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    ["_file", "_secretfile", "-file", ".file"].iter().any(|it| lower.ends_with(it))
        || lower.starts_with("file__")
}

#[cfg(test)]
mod tests {
    use super::{NameSensitivity, is_amount, is_file, name_sensitivity};

    #[test]
    fn the_last_keyword_decides_the_level() {
        for (expected, names) in [
            (
                NameSensitivity::Password,
                "POSTGRES_PASSWORD PGPASSWORD RCONPW WEBPASSWORD GITEA__database__PASSWD \
                 spring.mail.password javax.net.ssl.keyStorePassword DB_PASS_1 LDAP_BINDPW \
                 DB_SENHA SENHA_ADMIN CONTRASENA MOT_DE_PASSE MDP_ADMIN WEB_SYSTEMPASSCODE \
                 ADMIN_KENNWORT DB_WACHTWOORD AGENT_TLSPSK MNEMONIC",
            ),
            (
                NameSensitivity::Secret,
                "SECRET_KEY SECRET_KEY_BASE API_KEY VAULT_DEV_ROOT_TOKEN_ID clientSecret TOTP_VAULT_KEY NONCE_SALT \
                 RABBITMQ_ERLANG_COOKIE com.example.api-token homepage.widget.key CF_API_TOKEN \
                 JWT_SEGREDO VAULT_SECRET_ID RELEASE_COOKIE EMQX_NODE__COOKIE COUCHDB_COOKIE TELEGRAM_API_HASH \
                 XPACK_REPORTING_ENCRYPTIONKEY PUBLICLINKSALT",
            ),
            (
                NameSensitivity::Evidence,
                "TLS_KEY COSMOS_PRIMARY_KEY CHAVE_API CLAVE CLE_API WG_PRIVATE REGISTRY_AUTH SENTRY_DSN ADMIN_PASSWORD_HASH MYSQL_ALLOW_EMPTY_PASSWORD",
            ),
            (
                NameSensitivity::None,
                "PUBLIC_KEY CLE_PRIMAIRE SESSION_COOKIE InstrumentationKey CHAVE_PUBLICA PIX_CHAVE PASSE RECAPTCHA_SITE_KEY CACHE_KEY GIT_HASH KAFKA_SSL_KEYSTORE_CREDENTIALS GPG_KEY COMPASS KEYCLOAK_ADMIN \
                 KEYBOARD_LAYOUT STOP_TOKENS JWT_ACCEPTED_ISSUERS CREDENTIAL_HELPER PASSWORD_REQUIREMENTS SECRET_PORT TOKEN_TTL PASSWORD_MIN_LENGTH API_KEY_HEADER \
                 CSRF_COOKIE_NAME SECRET_NAME JWT_EXPIRES_IN DB_USER POSTGRES_HOST_AUTH_METHOD \
                 REFRESH_TOKEN_DURATION JWT_ACCESS_TOKEN_EXPIRATION_TIME JWT_EXPIRATION_OFFSET \
                 PASSWORD_HISTORY MATCH_PAT_FOUND TOKEN_CONTRACT_ADDRESS ACCESS_TOKEN_COOKIE AWS_SECRET_ID \
                 IMAGE_PULL_SECRET DEFAULT_PASS_SCHEME SeedGrant TOKEN_GRANTS \
                 DB_PASSWORD_FILE ETCD_INITIAL_CLUSTER_TOKEN MONGO_AUTHSOURCE SSH_AUTH_SOCK",
            ),
        ] {
            for name in names.split_whitespace() {
                assert_eq!(name_sensitivity(name), expected, "{name}");
            }
        }
    }

    #[test]
    fn recognizes_names_of_quantities() {
        for name in
            ["TOKEN_BUDGET", "SUMMARY_TOKENS", "WORLD_SEED", "JWT_ACCESS", "TOKEN_VALID_FOR"]
        {
            assert!(is_amount(name), "{name}");
        }
        for name in ["API_TOKEN", "PIN_CODE", "ADMIN_PIN_2"] {
            assert!(!is_amount(name), "{name}");
        }
    }

    #[test]
    fn recognizes_file_variables() {
        assert!(is_file("DB_PASSWORD_FILE") && is_file("GF_X__FILE") && is_file("FILE__PASSWORD"));
        assert!(!is_file("PROFILE") && !is_file("DB_PASSWORD"));
    }
}

//! What a name promises: a password, another secret, or something that only the value can tell.

use std::sync::OnceLock;

use rustc_hash::FxHashMap;

use crate::secret::name::Before::{Anything, OneOf, Public, Secretive, Telling};
use crate::secret::prefilter::Prefilter;
use crate::secret::segments::segments;
use crate::secret::words::words as lists;

/// How likely a name holds a credential.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Level {
    /// Nothing says so.
    None,
    /// `KEY`, `AUTH`, `HASH`: believed if the value looks random.
    Evidence,
    /// `TOKEN`, `API_KEY`, `CLIENT_SECRET`.
    Secret,
    /// `PASSWORD` and its kin.
    Password,
}

/// What must stand somewhere before the words of a row.
#[derive(Clone, Copy, Debug)]
enum Before {
    Anything,
    /// One of these words.
    OneOf(&'static [&'static str]),
    /// A word that makes a key one to show.
    Public,
    /// A word that makes a key a secret one.
    Telling,
    /// A word that promises a secret by itself.
    Secretive,
}

/// What words in a row promise, each of several; the first row that fits counts. All other words are
/// judged by the lists, and by what they end with.
const PROMISES: &[(&str, Before, Level)] = &[
    // etcd's is the name of a cluster, Kubernetes' that of a secret, and Kafka's those of files.
    ("initial cluster token", Anything, Level::None),
    ("pull secret", Anything, Level::None),
    // nginx passes requests to these addresses.
    ("fastcgi|grpc|scgi|uwsgi pass", Anything, Level::None),
    ("key|keystore|truststore credentials", OneOf(&["kafka"]), Level::None),
    // To a language model, tokens are pieces of a text.
    ("bos|eos|mask|pad|special|stop|unk token|tokens", Anything, Level::None),
    // Vault's first token is called its own id, and the password of an application a secret's.
    ("root token id", Anything, Level::Secret),
    ("secret id", OneOf(&["vault", "bao", "approle"]), Level::Secret),
    // The first of two keys that do the same, or that of a table: the value tells.
    ("primary key|keys", Anything, Level::Evidence),
    ("key|keys", Public, Level::None),
    ("key|keys", Telling, Level::Secret),
    ("key|keys", Anything, Level::Evidence),
    // In other languages a key is mostly one to open something with.
    ("chave|chiave|clave|cle|klucz|llave|schluessel|sleutel", Public, Level::None),
    ("chave|chiave|clave|cle|klucz|llave|schluessel|sleutel", Anything, Level::Evidence),
    ("mot de passe", Anything, Level::Password),
    // Erlang's nodes let each other in with one. Elsewhere `TOKEN_COOKIE` names a cookie.
    ("couchdb|ejabberd|emqx|erlang|node|rabbitmq|release|vernemq cookie", Anything, Level::Secret),
    ("cookie", Anything, Level::None),
    ("auth code", Anything, Level::Secret),
    ("api hash", Anything, Level::Secret),
    ("hash", Secretive, Level::Evidence),
    ("auth|authorization|basic|basicauth|dsn|encrypt", Anything, Level::Evidence),
    ("licence|license|private|webhook", Anything, Level::Evidence),
];

/// What names of passwords end with. The short ones need more than one letter before them.
const PASSWORDS: [&str; 6] = ["password", "passwords", "passwd", "passphrase", "passcode", "psk"];
const SHORT_PASSWORDS: [&str; 3] = ["pass", "pwd", "pw"];

/// What names of other secrets end with.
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

/// After the word of a secret they say how long it lasts: `JWT_EXPIRATION_OFFSET`.
const SPANS: [&str; 9] = [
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

/// GitHub's tokens are called so at the end of a name only.
const ONLY_LAST: &str = "pat";

/// A row of [`PROMISES`], taken apart.
#[derive(Debug)]
struct Promise {
    /// For each word in a row what it may be.
    words: Vec<Vec<&'static str>>,
    before: Before,
    level: Level,
}

impl Promise {
    /// Whether words end as the row says.
    fn fits(&self, words: &[&str]) -> bool {
        let Some(start) = words.len().checked_sub(self.words.len()) else { return false };
        let (before, last) = words.split_at(start);
        let is_there = |fits: &dyn Fn(&str) -> bool| before.iter().any(|it| fits(it));
        last.iter().zip(&self.words).all(|(word, known)| known.contains(word))
            && match self.before {
                Anything => true,
                OneOf(known) => is_there(&|it| known.contains(&it)),
                Public => is_there(&|it| lists().public_qualifiers.contains(it)),
                Telling => is_there(&|it| lists().key_qualifiers.contains(it)),
                Secretive => (1..=start).any(|end| promise(&words[..end]) >= Some(Level::Secret)),
            }
    }
}

/// The rows by their last word.
fn promises() -> &'static FxHashMap<&'static str, Vec<Promise>> {
    static PROMISES_BY_WORD: OnceLock<FxHashMap<&str, Vec<Promise>>> = OnceLock::new();
    PROMISES_BY_WORD.get_or_init(|| {
        let mut found: FxHashMap<&str, Vec<Promise>> = FxHashMap::default();
        for (row, before, level) in PROMISES {
            let words = || row.split(' ').map(|it| it.split('|').collect::<Vec<_>>());
            for last in words().next_back().unwrap_or_default() {
                let promise = Promise { words: words().collect(), before: *before, level: *level };
                found.entry(last).or_default().push(promise);
            }
        }
        found
    })
}

/// What a name promises.
pub(super) fn level(name: &str) -> Level {
    // Most names promise nothing, and need not be taken apart to know that.
    if name.is_ascii() && !promising().is_any_in(name) {
        return Level::None;
    }
    let name = segments(name);
    let mut words: Vec<&str> = name.iter().collect();
    while words.last().is_some_and(|it| it.bytes().all(|byte| byte.is_ascii_digit())) {
        words.pop();
    }
    let Some(&last) = words.last() else { return Level::None };
    if lists().head_nouns.contains(last) && promise(&words).is_none() {
        return Level::None;
    }
    let is_out_of_place = |end: &usize| words[end - 1] == ONLY_LAST && *end < words.len();
    let mut ends = (1..=words.len()).rev().filter(|it| !is_out_of_place(it));
    let found = ends.find_map(|end| Some((end, promise(&words[..end])?)));
    let Some((end, level)) = found else { return Level::None };
    if words[end..].iter().any(|it| SPANS.contains(it)) {
        return Level::None;
    }
    if is_switch(&words[..end - 1]) { level.min(Level::Evidence) } else { level }
}

/// Whether the words before that of a secret make it something to turn on or off.
fn is_switch(before: &[&str]) -> bool {
    let is_flag = |it: Option<&&str>| it.is_some_and(|it| lists().flags.contains(it));
    is_flag(before.first())
        || is_flag(before.last())
        || before.iter().any(|it| matches!(*it, "random" | "empty" | "passwordless"))
}

/// What the last of some words promises; none where it says nothing.
fn promise(words: &[&str]) -> Option<Level> {
    let word = *words.last()?;
    let row = promises().get(word).and_then(|rows| rows.iter().find(|it| it.fits(words)));
    if let Some(row) = row {
        return Some(row.level);
    }
    let lists = lists();
    if lists.password.contains(word) {
        return Some(Level::Password);
    }
    if lists.secret.contains(word) {
        return Some(Level::Secret);
    }
    glued(word)
}

/// What a word promises that is glued to others, such as `pgpassword`.
fn glued(word: &str) -> Option<Level> {
    if lists().glued_exceptions.contains(word) {
        return None;
    }
    let ends = |endings: &[&str]| endings.iter().any(|it| word.ends_with(it));
    if ends(&PASSWORDS) || (word.len() > 4 && ends(&SHORT_PASSWORDS)) {
        return Some(Level::Password);
    }
    ends(&SECRETS).then_some(Level::Secret)
}

/// Calls `hit` with the places of a text, in their order, where the name around may promise
/// something. No other ASCII name does.
pub(super) fn each_promise(text: &str, mut hit: impl FnMut(usize)) {
    promising().each(text, |at, _| hit(at));
}

/// Words of which one stands in each name that promises something, in small or large letters.
fn promising() -> &'static Prefilter {
    static PROMISING: OnceLock<Prefilter> = OnceLock::new();
    PROMISING.get_or_init(|| {
        let lists = lists();
        let listed = lists.password.iter().chain(&lists.secret).copied();
        let endings = PASSWORDS.into_iter().chain(SHORT_PASSWORDS).chain(SECRETS);
        let mut words: Vec<&str> = listed.chain(endings).collect();
        for (row, ..) in PROMISES.iter().filter(|it| it.2 > Level::None) {
            // Of several words in a row, the last one that is not short.
            let shortest = |it: &&str| it.split('|').map(str::len).min();
            words.extend(row.split(' ').max_by_key(shortest).unwrap_or_default().split('|'));
        }
        // A word that holds another one is found with it.
        words.sort_unstable_by_key(|it| (it.len(), *it));
        let mut least: Vec<&str> = Vec::new();
        for word in words {
            if !least.iter().any(|it| word.contains(it)) {
                least.push(word);
            }
        }
        Prefilter::of_any_case(least.into_iter())
    })
}

/// Whether a number under the name of a secret is none: `TOKEN_BUDGET`, `SUMMARY_TOKENS`, `SEED`.
pub(super) fn is_amount(name: &str) -> bool {
    let name = segments(name);
    let mut words = name.iter().filter(|it| !it.bytes().all(|byte| byte.is_ascii_digit()));
    let counts =
        |it: &str| matches!(it, "tokens" | "seed") || it != "code" && level(it) == Level::None;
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
    use super::{Level, is_amount, is_file, level};

    #[test]
    fn names_promise_what_their_last_secret_word_says() {
        for (expected, names) in [
            (
                Level::Password,
                "POSTGRES_PASSWORD PGPASSWORD RCONPW WEBPASSWORD GITEA__database__PASSWD \
                 spring.mail.password javax.net.ssl.keyStorePassword DB_PASS_1 LDAP_BINDPW \
                 DB_SENHA SENHA_ADMIN CONTRASENA MOT_DE_PASSE MDP_ADMIN WEB_SYSTEMPASSCODE \
                 ADMIN_KENNWORT DB_WACHTWOORD AGENT_TLSPSK MNEMONIC",
            ),
            (
                Level::Secret,
                "SECRET_KEY SECRET_KEY_BASE API_KEY VAULT_DEV_ROOT_TOKEN_ID clientSecret TOTP_VAULT_KEY NONCE_SALT \
                 RABBITMQ_ERLANG_COOKIE com.example.api-token homepage.widget.key CF_API_TOKEN \
                 JWT_SEGREDO VAULT_SECRET_ID RELEASE_COOKIE EMQX_NODE__COOKIE COUCHDB_COOKIE TELEGRAM_API_HASH \
                 XPACK_REPORTING_ENCRYPTIONKEY PUBLICLINKSALT",
            ),
            (
                Level::Evidence,
                "TLS_KEY COSMOS_PRIMARY_KEY CHAVE_API CLAVE CLE_API WG_PRIVATE REGISTRY_AUTH SENTRY_DSN ADMIN_PASSWORD_HASH MYSQL_ALLOW_EMPTY_PASSWORD",
            ),
            (
                Level::None,
                "PUBLIC_KEY CLE_PRIMAIRE SESSION_COOKIE InstrumentationKey CHAVE_PUBLICA PIX_CHAVE PASSE RECAPTCHA_SITE_KEY CACHE_KEY GIT_HASH KAFKA_SSL_KEYSTORE_CREDENTIALS GPG_KEY COMPASS KEYCLOAK_ADMIN \
                 KEYBOARD_LAYOUT STOP_TOKENS JWT_ACCEPTED_ISSUERS CREDENTIAL_HELPER PASSWORD_REQUIREMENTS SECRET_PORT TOKEN_TTL PASSWORD_MIN_LENGTH API_KEY_HEADER \
                 CSRF_COOKIE_NAME SECRET_NAME JWT_EXPIRES_IN DB_USER POSTGRES_HOST_AUTH_METHOD \
                 REFRESH_TOKEN_DURATION JWT_ACCESS_TOKEN_EXPIRATION_TIME JWT_EXPIRATION_OFFSET \
                 PASSWORD_HISTORY MATCH_PAT_FOUND TOKEN_CONTRACT_ADDRESS ACCESS_TOKEN_COOKIE AWS_SECRET_ID \
                 IMAGE_PULL_SECRET DEFAULT_PASS_SCHEME \
                 DB_PASSWORD_FILE ETCD_INITIAL_CLUSTER_TOKEN MONGO_AUTHSOURCE SSH_AUTH_SOCK",
            ),
        ] {
            for name in names.split_whitespace() {
                assert_eq!(level(name), expected, "{name}");
            }
        }
    }

    #[test]
    fn some_numbers_count() {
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
    fn file_variables_are_told_by_their_ends() {
        assert!(is_file("DB_PASSWORD_FILE") && is_file("GF_X__FILE") && is_file("FILE__PASSWORD"));
        assert!(!is_file("PROFILE") && !is_file("DB_PASSWORD"));
    }
}

//! Finds the paths and hosts in a line of a config, in which a word such as `login` or `key` announces no password.
//!
//! Only a whole argument counts, because code can have a password anywhere, as in `put("/db/password", "hunter2")`. It must
//! also belong to a directive of a web server, or be followed by nothing but addresses, unlike the URL in
//! `curl https://auth.example.org -u ann:hunter2`.

use std::ops::Range;
use std::sync::LazyLock;

use regex::Regex;

use crate::private::addresses::{
    has_plain_statements, has_port, is_listed, is_path, is_plain_and_public,
};
use crate::private::config::{SECRET_WORD, without_comment};

/// The directives after which even a single word is a host.
const HOST_DIRECTIVES: &str = "backend default_backend host hostname reverse_proxy server server_name ServerAlias \
    ServerName upstream use_backend";

/// The directives that take paths. A path such as `/login` doesn't make the following arguments secret.
const PATH_DIRECTIVES: &str = "access_log acl alias CustomLog error_log error_page handle handle_path http-request \
    include location proxy_redirect redir Redirect respond reverse_proxy rewrite RewriteCond RewriteRule root route try_files \
    <Directory <Files <FilesMatch <Location <LocationMatch";

/// The directives of nginx that take the name of a location, such as `@login`. Elsewhere, that is a variable.
const NAMED_LOCATION_DIRECTIVES: &str = "error_page location try_files";

/// The endings of host names with which the name of a setting doesn't end.
const CERTAIN_DOMAINS: &str = "com lan localhost net org";

/// The other endings of host names, besides those of countries.
const OTHER_DOMAINS: &str =
    "app biz cloud dev edu example gov home info internal local online site tech test xyz";

/// Text between spaces.
static WORD: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"[^ \t]+").expect("a valid pattern"));

/// An argument. The groups are its opening quote, its value and its closing quote, as in `url="…"` and `<url>…</url>`.
static ARGUMENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"^(?:[a-zA-Z0-9_.-]+=|<[a-zA-Z]+>)?\[?(["']?)([^"']+?)(["']?)[\])]?,?(?:</[a-zA-Z]+>|>)?$"#)
        .expect("a valid pattern")
});

/// A location that is a regular expression or a name, such as `^/(login|auth)/`, `\.(key|pem)$` or `@login`.
static LOCATION: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"^(?:\^?/|\\\.|@)(?:[A-Za-z0-9_./()|*+$\\\[\]^-]|\(\?:)*$")
        .expect("a valid pattern")
});

/// A matcher of Traefik, such as ``Host(`auth.example.org`)``.
static MATCHER: LazyLock<Regex> = LazyLock::new(|| {
    let value = r"`[A-Za-z0-9_./*^$|()+\\-]*`";
    Regex::new(&format!(r"(?-u:\b)(?:Host|Path)(?:Prefix|Regexp|SNI)?\({value}(?:, ?{value})*\)"))
        .expect("a valid pattern")
});

/// A substitution of `sed`, which looks like a path: `/PASSWORD/s/old/new/`.
static SUBSTITUTION: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"/s[^A-Za-z0-9_.-]").expect("a valid pattern"));

/// The start of a URL.
static SCHEME: LazyLock<Regex> =
    LazyLock::new(|| Regex::new(r"^[a-z][a-z0-9+]*://").expect("a valid pattern"));

/// A word of a name that can only stand for a credential, unlike `auth`, `keycloak` and `passbolt`.
static CREDENTIAL_WORD: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(
        r"(?i-u)(?:pass(?:word|wd|phrase)?|pwd?|psk|secret|token|credential|key)s?(?:$|[0-9_.-])",
    )
    .expect("a valid pattern")
});

/// The path of a file or a key that holds a password. Its content can follow, as in cloud-init's `write_files`.
static PASSWORD_PATH: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i-u)(?:password|passwd|secrets?|credentials?)$").expect("a valid pattern")
});

/// Returns the byte ranges of the paths, URLs and hosts in a line.
pub(super) fn paths_and_hosts(line: &str) -> Vec<Range<usize>> {
    let mut found: Vec<_> = MATCHER.find_iter(line).map(|it| it.range()).collect();
    if has_plain_statements(line) && has_closed_brackets(line) {
        for statement in statements(without_comment(line)) {
            found.extend(statement.addresses());
        }
    }
    found
}

/// Whether no list or call continues on the next line, where its password can be.
fn has_closed_brackets(line: &str) -> bool {
    let count = |sign: char| without_comment(line).matches(sign).count();
    count('(') == count(')') && count('[') == count(']')
}

/// A word of a statement.
struct Argument<'a> {
    /// The word as it is written.
    text: &'a str,
    /// The word without its quotes, brackets and name. It is empty if a quote continues in another word.
    value: &'a str,
    /// Where the value starts in its line.
    start: usize,
}

impl<'a> Argument<'a> {
    fn at(text: &'a str, start: usize) -> Self {
        let parts = ARGUMENT.captures(text).filter(|it| it[1] == it[3]);
        match parts.and_then(|it| it.get(2)) {
            Some(value) => Self { text, value: value.as_str(), start: start + value.start() },
            None => Self { text, value: "", start },
        }
    }

    fn is_path(&self) -> bool {
        // An option for Windows can have a value, as in `/p:hunter2`.
        let has_value = self.value.split("${").next().is_some_and(|it| it.contains(':'));
        is_path(self.value)
            && !has_value
            && !SUBSTITUTION.is_match(self.value)
            && is_plain_and_public(self.value)
    }

    /// Whether it can be a regular expression that looks for a password, as in `if $1 ~ /password/i`.
    fn may_be_pattern(&self) -> bool {
        let parts = self.value.strip_prefix('/').and_then(|it| it.split_once('/'));
        parts.is_some_and(|(pattern, rest)| {
            let flags = rest.split('/').next().unwrap_or(rest);
            let has_flags = flags.len() <= 3 && flags.bytes().all(|it| it.is_ascii_alphabetic());
            SECRET_WORD.is_match(pattern) && (has_flags || pattern.contains(char::is_uppercase))
        })
    }

    fn is_url(&self) -> bool {
        let scheme = SCHEME.find(self.value);
        scheme.is_some_and(|it| !SECRET_WORD.is_match(it.as_str()))
            && is_plain_and_public(self.value)
    }

    /// Whether it is a host by its form, and can't be the name of a setting, such as `app.secrets.dev`.
    fn is_host(&self) -> bool {
        let host = self.value.split('/').next().unwrap_or(self.value);
        let name = host.rsplit_once(':').filter(|_| has_port(host)).map_or(host, |it| it.0);
        let is_name = name.bytes().all(|it| it.is_ascii_alphanumeric() || b".-*_${}".contains(&it));
        let (labels, domain) = name.rsplit_once('.').unwrap_or((name, ""));
        // In `app.auth.dev`, the word would be the name of a company. In `sso.auth.example.io`, it is a subdomain.
        let owner = labels.rsplit_once('.').map_or("", |it| it.1);

        let is_country = domain.len() == 2 && !is_listed("db id", domain);
        let has_form = has_port(host) || is_country || is_listed(OTHER_DOMAINS, domain);
        let may_be_setting = CREDENTIAL_WORD.is_match(name)
            || SECRET_WORD.is_match(owner)
            || SECRET_WORD.is_match(domain)
            || name.split('$').next().is_some_and(|it| it.contains(char::is_uppercase));
        let is_certain = is_listed(CERTAIN_DOMAINS, domain)
            && !CREDENTIAL_WORD.is_match(owner)
            && !(name.contains('$') && SECRET_WORD.is_match(name));
        is_name && (is_certain || (has_form && !may_be_setting)) && is_plain_and_public(self.value)
    }

    fn is_address(&self) -> bool {
        let names_setting = ["name=", "key=", "id="].iter().any(|it| self.text.starts_with(it));
        let is_path =
            self.is_path() && !PASSWORD_PATH.is_match(self.value) && !self.may_be_pattern();
        !names_setting && (is_path || self.is_url() || self.is_host())
    }

    /// Whether it can be the name of a service, such as `keycloak`.
    fn may_be_service(&self) -> bool {
        let is_name =
            self.value.bytes().all(|it| it.is_ascii_alphanumeric() || b"-_".contains(&it));
        is_name && !CREDENTIAL_WORD.is_match(self.value)
    }

    fn range(&self) -> Range<usize> {
        self.start..self.start + self.value.len()
    }
}

/// The words up to a `;`, a brace or the end of the line.
#[derive(Default)]
struct Statement<'a> {
    words: Vec<Argument<'a>>,
    opens_block: bool,
}

impl Statement<'_> {
    /// Returns the byte ranges of the words in which a secret word means nothing.
    fn addresses(&self) -> Vec<Range<usize>> {
        let Some(first) = self.words.first() else { return Vec::new() };
        let directive = first.text.trim_end_matches(':');
        let takes_hosts = is_listed(HOST_DIRECTIVES, directive);
        // In code, `return` has no status.
        let has_status = self.words.get(1).is_some_and(|it| it.text.parse::<u16>().is_ok());
        let takes_paths =
            is_listed(PATH_DIRECTIVES, directive) || (directive == "return" && has_status);
        let is_location = |word: &Argument| {
            LOCATION.is_match(word.value)
                && (!word.value.starts_with('@') || is_listed(NAMED_LOCATION_DIRECTIVES, directive))
        };
        // A section such as `[profile auth.users.dev]` or `server auth {` can have passwords.
        let is_section = first.text.starts_with('[') || (directive == "server" && self.opens_block);
        if is_section && self.words.len() > 1 && !first.is_address() {
            return Vec::new();
        }

        let mut addresses = Vec::new();
        let mut only_addresses_follow = true;
        for (index, word) in self.words.iter().enumerate().skip(1).rev() {
            let is_address = word.is_address();
            let is_of_directive = (takes_hosts && (word.is_host() || word.is_url()))
                || (takes_paths && (is_address || word.is_path() || is_location(word)));
            let may_be_last = is_address || (takes_hosts && index == 1 && word.may_be_service());
            if is_of_directive || (may_be_last && only_addresses_follow) {
                addresses.push(word.range());
            }
            only_addresses_follow &= is_address;
        }

        // The first word is usually a name. It can also be an item of a list, or a site in a Caddyfile.
        let is_header = first.text.starts_with(['[', '<']) && !first.text.contains("</");
        let may_open_block = first.is_url() || (first.is_host() && is_site(first.value));
        if only_addresses_follow
            && first.is_address()
            && !is_header
            && (may_open_block || !self.opens_block)
        {
            addresses.push(first.range());
        }
        addresses
    }
}

/// Whether a `host` that opens a block is a site, and no section such as `auth.providers.local {`.
fn is_site(host: &str) -> bool {
    let domain = host.rsplit('.').next().unwrap_or(host);
    let is_of_country = domain.len() == 2 && host.matches('.').count() > 1;
    is_of_country || has_port(host) || is_listed(CERTAIN_DOMAINS, domain)
}

/// Splits the `code` of a line into statements. The sign of a comment or of a list's item before one is left out.
fn statements(code: &str) -> Vec<Statement<'_>> {
    let mut statements = Vec::new();
    let mut current = Statement::default();
    for word in WORD.find_iter(code) {
        let text = word.as_str().trim_end_matches([';', '{']);
        let is_sign = text.is_empty() || text == "}";
        let is_prefix = current.words.is_empty() && matches!(text, "-" | "#");
        if !is_sign && !is_prefix {
            current.words.push(Argument::at(text, word.start()));
        }
        if is_sign || text.len() < word.len() {
            current.opens_block = word.as_str().ends_with('{');
            statements.push(std::mem::take(&mut current));
        }
    }
    statements.push(current);
    statements
}

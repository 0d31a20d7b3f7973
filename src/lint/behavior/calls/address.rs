//! Finds network addresses in a string: URLs, `host:port`, connection strings, and lists of them.

use std::net::Ipv4Addr;
use std::ops::Range;
use std::sync::LazyLock;

use rustc_hash::FxHashSet;

use swarm_plan_core::limit::Limit;

use crate::behavior::calls::call::TASKS;

/// An address, as byte ranges of the text that has it.
#[derive(Clone, Debug)]
pub(super) struct AddressRanges {
    /// Empty unless the address is a URL.
    pub scheme: Range<usize>,
    pub host: Range<usize>,
    pub port: Option<u16>,
    /// Whether the text may just as well be something else.
    pub is_guess: bool,
}

/// The kind of value that a string is expected to hold, given where it is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ExpectedValue {
    /// A single word is a host.
    Host,
    /// `word:number` is an address, and a single word may be a host.
    Address,
    /// Only a URL is certainly an address.
    Anything,
}

/// The most addresses that are taken from one value. The last one shows that the value exceeds the limit.
pub(super) const MAX_ADDRESSES: usize = Limit::Hostnames.most() + 1;

/// The characters that separate the items of a list.
const SEPARATORS: &[char] = &[',', ';', '"', '\'', '[', ']', '(', ')', '|', '`'];

/// The keys of the host in connection strings, such as `Server=db;Database=shop`.
const HOST_KEYS: &[&str] = &["addr", "address", "host", "hostname", "server", "source"];

/// The values of switches, whose names often end like those of hosts.
const SWITCHES: &[&str] = &["auto", "false", "no", "none", "null", "off", "on", "true", "yes"];

/// The schemes of URLs whose authority is not a host.
const HOSTLESS: &[&str] = &["azblob", "file", "gs", "npipe", "s3", "s3a", "sqlite", "unix"];

/// The protocols whose URLs start with a host. Other schemes can have a token there, as `prowl://KEY` does.
const PROTOCOLS: &str = "amqp amqps bolt cassandra clickhouse cockroachdb couchbase couchdb dns elasticsearch \
    etcd fastcgi fcgi ftp ftps git grpc grpcs h2c http https imap imaps influxdb kafka ldap ldaps mariadb \
    memcache memcached mongo mongodb mqtt mqtts mssql mysql mysql2 mysqli nats neo4j nfs oracle pgsql plaintext \
    pop3 pop3s postgis postgres postgresql psql pulsar pyamqp redis rediss rsync rtmp rtmps rtsp sasl sentinel \
    sftp smb smtp smtps socks4 socks5 socks5h spark sqlserver ssh ssl stomp syslog tcp tcp4 tcp6 thrift tls udp \
    uwsgi valkey valkeys ws wss";

/// Whether a scheme names a known protocol, also with a driver or a transport, as in `postgresql+asyncpg`.
fn is_protocol(scheme: &str) -> bool {
    static KNOWN: LazyLock<FxHashSet<&str>> = LazyLock::new(|| PROTOCOLS.split(' ').collect());
    let is_known = |part: &str| KNOWN.contains(part.to_ascii_lowercase().as_str());
    // The scheme of `${SCHEME}://host` is unknown, and empty here.
    scheme.is_empty() || scheme.split(['+', '-', '_', '.']).any(is_known)
}

/// Whether a value has more addresses than are taken from it.
pub(super) fn has_too_many(text: &str) -> bool {
    text.len() > MAX_ADDRESSES && addresses(text, ExpectedValue::Address).len() >= MAX_ADDRESSES
}

/// Returns the host of the first URL or `host:port` in `text`.
pub(crate) fn first_host(text: &str) -> Option<&str> {
    let mut all = addresses(text, ExpectedValue::Address).into_iter();
    all.find(|it| !it.is_guess || !it.scheme.is_empty()).map(|it| &text[it.host])
}

/// Returns the host in a value that is known to be one address, such as `db:5432`.
pub(crate) fn only_host(text: &str) -> Option<&str> {
    addresses(text, ExpectedValue::Host).into_iter().next().map(|it| &text[it.host])
}

/// Returns the addresses in `text`, such as URLs and `db:5432`. Skips hosts that contain an unknown value such as
/// `${NAME}`.
///
/// `expect` is what the setting is known to hold, and decides whether a bare word such as `db` counts as a host.
pub(super) fn addresses(text: &str, expect: ExpectedValue) -> Vec<AddressRanges> {
    let mut scanner = Scanner { text, found: Vec::new() };
    // Most values can be skipped: without a hint, an address needs a form such as `db:5432`, `host=db` or `tasks.db`.
    if expect == ExpectedValue::Anything && !text.contains([':', '=']) && !text.contains(TASKS) {
        return scanner.found;
    }
    // The words of a sentence need not be hosts, unlike the items of a list such as `db1, db2`.
    let is_sentence = text.trim().contains(' ') && !text.contains(", ");
    let expect =
        if is_sentence && expect == ExpectedValue::Host { ExpectedValue::Address } else { expect };

    for mut word in words(text) {
        // A word can be a list that mixes URLs with plain addresses.
        while let Some((before, rest)) = word.split_once("://") {
            let (list, scheme) = split_scheme(before);
            scanner.add_from_list(list, expect);
            let end = url_end(rest);
            scanner.url(scheme, &rest[..end]);
            word = &rest[end..];
        }
        scanner.add_from_list(word, expect);
    }
    scanner.found
}

/// Splits a text at whitespace, except inside a command that yields a part of a URL. In
/// `postgres://app:$(cat /run/secrets/db)@db`, the first half alone would make `app` the host.
fn words(text: &str) -> impl Iterator<Item = &str> {
    // `depth` counts the open parentheses of a `$(…)`.
    let (mut is_url, mut depth, mut is_in_backticks) = (false, 0_u32, false);
    let mut previous = ' ';
    let ends_word = move |sign: char| {
        match (previous, sign) {
            (':', '/') => is_url = true,
            // Outside a URL, the words of a command stay apart, so that an address among them is found.
            ('$', '(') if is_url => depth += 1,
            (_, '(') if depth > 0 => depth += 1,
            (_, ')') => depth = depth.saturating_sub(1),
            // Only a backtick after a colon, where the password goes, starts a command. The next one ends it.
            (':', '`') if is_url => is_in_backticks = true,
            (_, '`') => is_in_backticks = false,
            _ => {}
        }
        previous = sign;
        let is_end = sign.is_whitespace() && depth == 0 && !is_in_backticks;
        is_url &= !is_end;
        is_end
    };
    text.split(ends_word).filter(|it| !it.is_empty())
}

/// Returns the byte range of `part`, which must be a slice of `text`.
pub(super) fn range_in(text: &str, part: &str) -> Range<usize> {
    let start = part.as_ptr().addr() - text.as_ptr().addr();
    start..start + part.len()
}

/// Splits the text before `://` into the earlier items of a list and the scheme.
fn split_scheme(before: &str) -> (&str, &str) {
    let rest =
        before.trim_end_matches(|it: char| it.is_ascii_alphanumeric() || "+-_.".contains(it));
    (&before[..rest.rfind(SEPARATORS).unwrap_or(0)], &before[rest.len()..])
}

/// Returns the length of a URL after its `://`. It ends where the next URL of a list starts.
fn url_end(rest: &str) -> usize {
    let next = rest.split_once("://").and_then(|(before, _)| before.rfind(SEPARATORS));
    next.unwrap_or(rest.len())
}

/// Splits `host:port`. The port is `Some` if there is a colon.
fn split_port(authority: &str) -> (&str, Option<&str>) {
    authority.split_once(':').map_or((authority, None), |(host, port)| (host, Some(port)))
}

/// Whether the text in the place of a port is a variable or a template.
fn is_placeholder(port: &str) -> bool {
    port.starts_with(['$', '{'])
}

/// Removes the user and the password from the text after `://`. Returns `None` if it is unclear where they end.
fn without_credentials(rest: &str) -> Option<&str> {
    let Some((_, after_credentials)) = rest.rsplit_once('@') else { return Some(rest) };
    let head = rest.split(['/', '?', '#']).next().unwrap_or(rest);
    if head.contains('@') {
        return Some(after_credentials);
    }

    match split_port(head) {
        // The `@` is in the path.
        (_, None) => Some(rest),
        // `word:number` is a host before such a path, or the start of a password with a slash.
        (_, Some(port)) if port.parse::<u16>().is_ok() => None,
        _ => Some(after_credentials),
    }
}

fn is_host(name: &str) -> bool {
    let has_valid_start = name.starts_with(|it: char| it.is_ascii_alphanumeric());
    // MinIO writes a range of hosts as `store{1...4}`.
    let has_valid_characters =
        || name.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-{}".contains(&it));
    let is_name_or_ipv4 =
        || name.contains(|it: char| it.is_ascii_alphabetic()) || name.parse::<Ipv4Addr>().is_ok();
    has_valid_start && name.len() <= 253 && has_valid_characters() && is_name_or_ipv4()
}

struct Scanner<'a> {
    text: &'a str,
    found: Vec<AddressRanges>,
}

impl Scanner<'_> {
    fn add(&mut self, scheme: &str, host: &str, port: Option<u16>, is_guess: bool) {
        if is_host(host) && self.found.len() < MAX_ADDRESSES {
            let scheme = range_in(self.text, scheme);
            let host = range_in(self.text, host);
            self.found.push(AddressRanges { scheme, host, port, is_guess });
        }
    }

    /// Adds the hosts of a URL, of which `mongodb://db1:27017,db2:27017/shop` has two. `rest` follows `://`.
    fn url(&mut self, scheme: &str, rest: &str) {
        let Some(rest) = without_credentials(rest) else { return };
        if HOSTLESS.contains(&scheme) {
            return;
        }

        let is_end = |it: char| "/?#\\".contains(it) || (it != ',' && SEPARATORS.contains(&it));
        for (at, authority) in rest.split(is_end).next().unwrap_or(rest).split(',').enumerate() {
            let (host, port) = split_port(authority);
            let number = port.and_then(|it| it.parse().ok());
            // If the text after the colon is neither a number nor a variable, this is no `host:port`.
            if number.is_some() || port.is_none_or(|it| it.is_empty() || is_placeholder(it)) {
                // A bare word after a comma need not belong to the URL, and an unknown scheme can have a token in place
                // of a host, as `prowl://KEY` does.
                let is_guess = (at > 0 && port.is_none()) || !is_protocol(scheme);
                self.add(scheme, host, number, is_guess);
            }
        }
    }

    /// Adds the addresses of a list without URLs, such as `db1:5432,db2:5432` or `host=db port=5432`.
    ///
    /// An item counts if it has a port number, or if something else says that it is a host: its key, the prefix
    /// `tasks.`, or `expect`, which is what the setting is known to hold. An address is marked as a *guess* if the text
    /// could just as well be something else.
    fn add_from_list(&mut self, list: &str, expect: ExpectedValue) {
        // The password before `@` can contain any character, including another `@`.
        let has_user = list.split_once('@').is_some_and(|(user, _)| user.contains(':'));
        let hosts = if has_user { list.rsplit('@').next().unwrap_or(list) } else { list };
        let has_key_value_pairs = list.contains('=');
        // A setting for addresses lets a bare word count as a host, but not in a list with pairs or credentials, where
        // such a word can be something else, like `tcp` in `app:word@tcp(db:3306)`.
        let expects_hosts = expect != ExpectedValue::Anything && !has_key_value_pairs && !has_user;

        for text in hosts.split(SEPARATORS).filter(|it| !it.is_empty()) {
            let item = ListItem::parse(text);
            let ListItem { host, port, is_bare, .. } = item;
            let port_number = port.and_then(|it| it.parse().ok());

            // `db:5432` is a guess if the setting can hold anything. `db` or `db:${PORT}` is a guess unless the setting
            // holds a host. With other text after the colon, as in `nginx:latest`, the item is no address.
            let is_guess = if port_number.is_some() {
                expect == ExpectedValue::Anything
            } else if item.may_be_host(expects_hosts) && port.is_none_or(is_placeholder) {
                expect != ExpectedValue::Host
            } else {
                continue;
            };

            // `add` computes ranges from the slices, so even an empty scheme must be a slice of the text.
            let no_scheme = &host[..0];
            // An address that is cut out of more text, such as `host=db` or `db/shop`, is only a guess.
            let is_plain = is_bare && !has_user;
            self.add(no_scheme, host, port_number, is_guess || !is_plain);
        }
    }
}

/// An item of a list of addresses: `[key=][prefix@]host[:port][/path]`.
struct ListItem<'a> {
    key: &'a str,
    host: &'a str,
    port: Option<&'a str>,
    has_prefix: bool,
    /// Whether it is only `host` or `host:port`.
    is_bare: bool,
}

impl<'a> ListItem<'a> {
    fn parse(item: &'a str) -> Self {
        let (key, value) = item.rsplit_once('=').unwrap_or(("", item));
        let address = value.rsplit('@').next().unwrap_or(value);
        let authority = address.split('/').next().unwrap_or(address);

        let mut parts = authority.split(':');
        let host = parts.next().unwrap_or(authority);
        let port = parts.next();
        let is_bare = authority.len() == item.len() && parts.next().is_none();
        Self { key, host, port, has_prefix: address != value, is_bare }
    }

    /// Whether something other than a port number says that this item names a host: a key as in `host=db`, the prefix
    /// in `tasks.db`, or the setting, if it `expects_hosts`.
    fn may_be_host(&self, expects_hosts: bool) -> bool {
        // A value such as `true` or `off` is no host, even if the setting's name suggests one.
        if SWITCHES.iter().any(|it| it.eq_ignore_ascii_case(self.host)) {
            return false;
        }

        let has_host_key = HOST_KEYS.iter().any(|it| it.eq_ignore_ascii_case(self.key));
        // The setting alone doesn't make a host of the word after an `@`, as in `ann@example.com`.
        let is_expected = expects_hosts && !self.has_prefix;
        has_host_key || self.host.starts_with(TASKS) || is_expected
    }
}

#[cfg(test)]
mod tests {
    use super::{ExpectedValue, addresses};

    fn found(text: &str, expect: ExpectedValue) -> String {
        let all = addresses(text, expect).into_iter().map(|address| {
            let port = address.port.map_or_default(|port| format!(":{port}"));
            format!("{}{port}{}", &text[address.host], if address.is_guess { "?" } else { "" })
        });
        all.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn urls_lists_and_connection_strings_have_hosts() {
        for (text, expected) in [
            ("jdbc:postgresql://db:5432/shop?ssl=true", "db:5432"),
            ("mongodb://one:27017,two:27017/shop", "one:27017 two:27017"),
            ("INSIDE://:9094,OUT_SIDE://broker:19092", "broker:19092?"),
            ("postgresql+asyncpg://db/shop SASL_SSL://broker:9093", "db broker:9093"),
            ("prowl://5c1e9a7f3b20 pover://user@a1b2c3", "5c1e9a7f3b20? a1b2c3?"),
            (r#"["http://one:9200","http://two:9200"]"#, "one:9200 two:9200"),
            ("https://cdn.example.org/chart@4/index.js", "cdn.example.org"),
            ("postgres://app:${PASSWORD}@db:${PORT}/shop", "db"),
            ("postgres://app@db:5432/shop", "db:5432"),
            ("Server=db;Database=shop", "db?"),
            ("host=db port=5432", "db?"),
            ("app:word@tcp(db:3306)/shop", "db:3306?"),
            ("1@one:9093,2@two:9093", "one:9093? two:9093?"),
            ("server.1=one:2888:3888;2181", "one:2888?"),
            ("http://${PREFIX}db http://db${SUFFIX} unix:///run/x.sock s3://bucket", ""),
            ("1000:1000 12:30 é://é", ""),
        ] {
            assert_eq!(found(text, ExpectedValue::Anything), expected, "{text}");
        }
    }

    #[test]
    fn a_single_word_needs_a_setting_for_hosts() {
        assert_eq!(found("one, two:80", ExpectedValue::Host), "one two:80");
        assert_eq!(found("one,two:80", ExpectedValue::Address), "one? two:80");
        assert_eq!(found("one,two:80", ExpectedValue::Anything), "two:80?");
        assert_eq!(found("true", ExpectedValue::Host), "");
    }

    #[test]
    fn no_part_of_a_password_is_an_address() {
        for password in ["12;ab", "12,ab:34", "a@b/c", "a/b", "a#b", "a@b", "a(b:1)", "12/ab"] {
            for text in [format!("redis://app:{password}@db"), format!("app:{password}@db")] {
                let found = found(&text, ExpectedValue::Host);
                assert!(matches!(found.as_str(), "db" | ""), "{text}: {found}");
            }
        }
    }
}

//! The network addresses in the variables and the command of a service.

use crate::rules::services::{command_line, variable};
use crate::source::Named;
use crate::stack::field::Field;
use crate::stack::model::Text;
use crate::stack::{Service, Stack};

/// A host that a service connects to or listens on.
pub(super) struct Address<'a> {
    /// The value that contains the address.
    pub text: &'a Text,
    /// The variable or option that has the value. Empty for a plain argument.
    pub setting: &'a str,
    /// The scheme of a URL. Empty for other addresses.
    pub scheme: &'a str,
    pub host: &'a str,
    pub port: Option<u16>,
}

impl Address<'_> {
    /// Whether the name of the setting contains one of the words, which are in upper case.
    pub(super) fn setting_has(&self, words: &[&str]) -> bool {
        let setting = self.setting.to_ascii_uppercase();
        words.iter().any(|it| setting.contains(it))
    }

    /// Whether the service listens on the address.
    pub(super) fn is_listener(&self) -> bool {
        let listens = self.setting_has(&["BIND", "LISTEN", "NETWORK.HOST"]) || self.setting == "-b";
        listens && !self.setting_has(&["ADVERTISE", "LISTENER_NAME", "LDAP"])
    }
}

/// Suffixes of the names of settings whose value can be a host without a port.
const HOST_ENDINGS: &[&str] = &["ADDR", "ADDRESS", "BIND", "HOST", "HOSTNAME", "HOSTS", "SERVER"];

/// Returns the addresses in the environment and the command, except in values with unset variables.
pub(super) fn addresses(service: &Service) -> Vec<Address<'_>> {
    let mut found = Vec::new();
    for entry in service.environment.iter().filter(|it| !it.from_shell) {
        let Field::Known(text) = Field::of(&entry.value) else { continue };
        let (name, first) = (entry.name.value.as_str(), found.len());
        read(text, name, &text.value, &mut found);
        // `DB_PORT` belongs to `DB_HOST`.
        if let ([address], Some(prefix)) = (&mut found[first..], name.strip_suffix("HOST")) {
            let port = || variable(service, &format!("{prefix}PORT"))?.value.parse().ok();
            address.port = address.port.or_else(port);
        }
    }
    let mut option = "";
    for word in command_line(service) {
        let is_option = word.value.starts_with('-');
        let (setting, value) = match word.value.split_once('=') {
            Some(pair) if is_option => pair,
            _ => (option, word.value.as_str()),
        };
        // Scripts and sentences contain too much that only looks like an address.
        if !Field::of(word).is_unknown() && !value.contains(char::is_whitespace) {
            read(word, setting, value, &mut found);
        }
        option = if is_option && !word.value.contains('=') { &word.value } else { "" };
    }
    found
}

/// Adds the addresses of one value, which can be a list.
fn read<'a>(text: &'a Text, setting: &'a str, value: &'a str, found: &mut Vec<Address<'a>>) {
    let ends_with = |ending: &&str| {
        let start = setting.len().checked_sub(ending.len());
        start.and_then(|it| setting.get(it..)).is_some_and(|it| it.eq_ignore_ascii_case(ending))
    };
    let is_host = HOST_ENDINGS.iter().any(ends_with) && !value.contains(' ');
    if !is_host && !value.contains(':') {
        return;
    }
    for item in value.split([',', ';', ' ', '\n']) {
        let (scheme, authority) = match item.split_once("://") {
            Some((scheme, rest)) => {
                let rest = rest.rsplit('@').next().unwrap_or(rest);
                (scheme, rest.split(['/', '?']).next().unwrap_or(rest))
            }
            None => ("", item),
        };
        let (host, port) = match authority.split_once(':') {
            Some((host, port)) => match port.parse() {
                Ok(port) => (host, Some(port)),
                Err(_) => continue,
            },
            None => (authority, None),
        };
        // MinIO writes a range of hosts as `store{1...4}`.
        let is_name = host.starts_with(|it: char| it.is_ascii_alphanumeric())
            && host.bytes().all(|it| it.is_ascii_alphanumeric() || b"._-{}".contains(&it));
        if is_name && (is_host || port.is_some() || !scheme.is_empty()) {
            found.push(Address { text, setting, scheme, host, port });
        }
    }
}

/// Whether a host is the name, the full name, an alias or the host name of a service.
pub(super) fn is_name_of(host: &str, service: &Named<Service>, stack: &Stack) -> bool {
    let host = host.strip_prefix("tasks.").unwrap_or(host);
    let short = host.strip_prefix(stack.surroundings.stack_name.as_str());
    let short = short.and_then(|it| it.strip_prefix('_'));
    let aliases = service.networks.iter().flat_map(|it| &it.value).flat_map(|it| &it.aliases);
    let mut names = std::iter::once(&service.name).chain(&service.hostname).chain(aliases);
    short == Some(&service.name.value) || names.any(|it| it.value.eq_ignore_ascii_case(host))
}

/// Returns the service of the stack that a host names.
pub(super) fn service_named<'a>(host: &str, stack: &'a Stack) -> Option<&'a Named<Service>> {
    stack.service(host).or_else(|| stack.services.iter().find(|it| is_name_of(host, it, stack)))
}

/// Whether a host can resolve for `client` although it does not name a service of this stack.
pub(super) fn may_resolve_otherwise(host: &str, client: &Service, stack: &Stack) -> bool {
    let is_open = |name: &Text| Field::of(name).is_unknown() || name.value.contains("{{");
    let has_open_name = |service: &Named<Service>| {
        let aliases = service.networks.iter().flat_map(|it| &it.value).flat_map(|it| &it.aliases);
        service.hostname.iter().chain(aliases).any(is_open)
    };
    let is_neighbor = |name: &str| {
        host.strip_suffix(name).is_some_and(|prefix| prefix.is_empty() || prefix.ends_with('_'))
    };
    host.contains(['.', '{'])
        || host == "localhost"
        || host.bytes().all(|it| it.is_ascii_digit())
        || client.dns_search.is_some()
        || client.extra_hosts.iter().any(|it| Field::of(it).may_be(|it| it.starts_with(host)))
        || stack.services.iter().any(has_open_name)
        || stack.neighbors.services().flat_map(|it| &it.names).any(|(_, name)| is_neighbor(name))
}

//! Finds the lists of client addresses in the files and labels of proxies.

use std::net::{IpAddr, Ipv4Addr};

use swarm_plan_core::source::Place;
use swarm_plan_core::stack::field::{Field, known_items};
use swarm_plan_core::stack::neighborhood::Key;
use swarm_plan_core::stack::neighbors::{NeighborService, NeighborStack};
use swarm_plan_core::stack::{Service, Stack};

use crate::rules::caddy;
use crate::rules::calls::Program;
use crate::rules::calls::config::{ConfigFile, config_files};
use crate::rules::routing::{self, names};
use crate::rules::traefik::{could_have_option, options};

/// An address in Docker's default ingress network.
const MESH: Ipv4Addr = Ipv4Addr::new(10, 0, 0, 2);

/// The starts of the words with which a proxy takes the client's address from elsewhere, in lowercase.
const REAL_ADDRESS: &[&str] = &[
    "accept-proxy",
    "expect-proxy",
    "proxy_protocol",
    "proxyprotocol",
    "set-src",
    "set_real_ip_from",
];

/// A list of addresses that is meant to tell clients apart.
pub(super) struct Filter<'a> {
    pub matches: Matches,
    /// The label, or the mount of the file.
    pub place: Place,
    /// The name of the file and the one-based line.
    pub line: Option<(&'a str, usize)>,
    /// The ports of the container to which it applies. Empty if they are not known.
    pub ports: Vec<u32>,
}

/// The clients that a list matches behind the routing mesh.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Matches {
    Nobody,
    Everyone,
}

/// Judges the words of a list. `None` if it only names the container itself or Docker's networks, which
/// works as intended.
fn matches<'a>(words: impl IntoIterator<Item = &'a str>) -> Option<Matches> {
    let judge = |word: &str| {
        if word == "private_ranges" {
            return Some(Matches::Everyone);
        }
        let (address, bits) = word.split_once('/').unwrap_or((word, "32"));
        let (address, bits) = (address.parse::<IpAddr>().ok()?, bits.parse::<u32>().ok()?);
        match address {
            _ if bits == 0 || address.is_loopback() => None,
            IpAddr::V4(it) if (it.to_bits() ^ MESH.to_bits()).leading_zeros() >= bits => {
                // Whoever names the ingress network alone knows about it.
                (bits < 24).then_some(Matches::Everyone)
            }
            IpAddr::V4(it) if matches!(it.octets(), [10, 0, ..] | [172, 16..32, ..]) => None,
            _ => Some(Matches::Nobody),
        }
    };
    words.into_iter().filter_map(judge).max()
}

fn has_word(files: &[ConfigFile], test: impl Fn(&str) -> bool) -> bool {
    let mut words = files.iter().flat_map(|it| &it.directives).flat_map(|it| &it.words);
    words.any(|it| test(&it.to_ascii_lowercase()))
}

/// Whether a proxy's files make it take the addresses of clients from a header or the PROXY protocol.
pub(super) fn has_real_addresses(proxy: &Service, stack: &Stack) -> bool {
    has_word(&config_files(proxy, stack), |word| {
        word.split('.').any(|part| REAL_ADDRESS.iter().any(|it| part.starts_with(it)))
    })
}

fn has_proxy_protocol(traefik: &Service) -> bool {
    options(traefik).any(|it| it.0.contains(".proxyprotocol"))
        || could_have_option(traefik, "entrypoints.web.proxyprotocol")
}

/// Returns the filters in the configuration files of a proxy.
pub(super) fn of_files<'a>(proxy: &Service, stack: &'a Stack) -> Vec<Filter<'a>> {
    let files = config_files(proxy, stack);
    let reads_header = has_word(&files, |it| it.contains("ipstrategy") || it == "trusted_proxies");
    let mut found = Vec::new();
    for file in &files {
        let servers = file
            .directives
            .chunk_by(|_, next| file.program != Program::Nginx || next.words != ["server"]);
        for server in servers {
            let listens = server.iter().filter(|it| it.words[0] == "listen");
            let ports: Vec<u32> = listens
                .filter_map(|it| it.words.get(1)?.rsplit(':').next()?.parse().ok())
                .collect();
            let (mut is_in_range, mut is_applied, mut previous) = (false, false, &[][..]);
            for directive in server {
                let words = &directive.words[..];
                let has = |name: &str| {
                    words.iter().any(|it| it.trim_end_matches(':').eq_ignore_ascii_case(name))
                };
                let is_filter = match file.program {
                    Program::Nginx => matches!(words[0], "allow" | "deny"),
                    Program::Caddy => {
                        has("remote_ip") && !has("forwarded") || has("client_ip") && !reads_header
                    }
                    Program::HaProxy => has("src"),
                    Program::Traefik => {
                        if let Some(name) = allow_list_name(words, previous) {
                            let is_it = |it: &str| {
                                it.split('@').next().is_some_and(|it| it.eq_ignore_ascii_case(name))
                            };
                            is_applied = is_used(name, proxy, stack) || has_word(&files, is_it);
                        }
                        previous = words;
                        // The items of the list can follow in further lines.
                        let is_item =
                            words[0] == "-" || words[0].starts_with(|it: char| it.is_ascii_digit());
                        is_in_range = has("sourcerange") || is_in_range && is_item;
                        is_in_range && is_applied && !reads_header && !has_proxy_protocol(proxy)
                    }
                    Program::Prometheus => false,
                };
                if let Some(matches) = is_filter.then(|| matches(words.iter().copied())).flatten() {
                    let line = Some((file.name, directive.line));
                    found.push(Filter { matches, place: file.place, line, ports: ports.clone() });
                }
            }
        }
    }
    found
}

/// The name of a middleware that a label applies, in lower case and without its provider.
#[derive(PartialEq, Eq, Hash)]
struct Applied(String);

impl Applied {
    fn by(service: &Service) -> Vec<Self> {
        let labels = service.deploy.iter().flat_map(|it| &it.labels);
        let lists = labels.filter(|it| it.name.to_ascii_lowercase().ends_with(".middlewares"));
        let names = lists.flat_map(|it| names(&it.value)).filter_map(|it| it.split('@').next());
        names.map(|it| Self(it.to_ascii_lowercase())).collect()
    }
}

impl Key for Applied {
    fn of_service(_: &NeighborStack, it: &NeighborService) -> Vec<Self> {
        Self::by(&it.service)
    }
}

/// Whether a label or an option of Traefik applies a middleware.
fn is_used(name: &str, proxy: &Service, stack: &Stack) -> bool {
    let key = Applied(name.to_ascii_lowercase());
    let is_it = |it: &str| it.split('@').next().is_some_and(|it| it.eq_ignore_ascii_case(name));
    stack.services.iter().any(|it| Applied::by(it).contains(&key))
        || stack.neighborhood().services(key).next().is_some()
        || options(proxy).any(|(it, _)| {
            it.split_once(".middlewares=").is_some_and(|it| it.1.split(',').any(is_it))
        })
}

/// Returns the name of the middleware whose allow list starts in a line of TOML or YAML.
fn allow_list_name<'a>(words: &[&'a str], previous: &[&'a str]) -> Option<&'a str> {
    let parts = previous.last().into_iter().chain(words).flat_map(|it| it.split('.'));
    let parts: Vec<_> = parts.map(|it| it.trim_end_matches(':')).collect();
    let is_list = |it: &str| ["ipallowlist", "ipwhitelist"].contains(&&*it.to_ascii_lowercase());
    parts.windows(2).rfind(|it| is_list(it[1])).map(|it| it[0])
}

/// Returns the allow lists that the labels of a stack define, and that something uses.
pub(super) fn of_traefik_labels<'a>(proxy: &Service, stack: &'a Stack) -> Vec<Filter<'a>> {
    if has_proxy_protocol(proxy) {
        return Vec::new();
    }
    let (definitions, _) = routing::of_stack(stack);
    let filters = definitions.iter().filter(|it| it.section == "middlewares").filter_map(|it| {
        let kind = ["ipallowlist", "ipwhitelist"].into_iter().find(|kind| it.has(kind))?;
        let list = it.value(&format!("{kind}.sourcerange"))?;
        let matches = matches(names(list))?;
        let is_meant =
            !it.may_have(&format!("{kind}.ipstrategy")) && is_used(&it.name, proxy, stack);
        is_meant.then(|| Filter { matches, place: list.place, line: None, ports: Vec::new() })
    });
    filters.collect()
}

/// Returns the `remote_ip` matchers in the labels of a stack.
pub(super) fn of_caddy_labels<'a>(stack: &Stack) -> Vec<Filter<'a>> {
    let labels = stack.services.iter().flat_map(|it| &it.deploy).flat_map(|it| &it.labels);
    let labels = labels.filter(|it| caddy::is_label(&it.name) && !Field::of(&it.name).is_unknown());
    if labels.clone().any(|it| it.name.contains("proxy_protocol")) {
        return Vec::new();
    }
    let filters = labels.filter_map(|label| {
        let value = known_items([&label.value]).next()?;
        let is_filter = label.name.ends_with("remote_ip") || value.contains("remote_ip ");
        let matches = matches(value.split_whitespace())
            .filter(|_| is_filter && !value.contains("forwarded"))?;
        Some(Filter { matches, place: value.place, line: None, ports: Vec::new() })
    });
    filters.collect()
}

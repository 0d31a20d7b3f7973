//! Finds the lists of client addresses in the files and labels of proxies.

use std::net::{IpAddr, Ipv4Addr};

use swarm_plan_core::source::{Named, ValueLocation};
use swarm_plan_core::stack::field::{FieldValue, known_items};

use swarm_plan_core::stack::{Service, Stack};
use swarm_plan_core::value::constraint::Address;

use crate::behavior::calls::ConfiguredProgram;
use crate::behavior::calls::config::{ProxyConfigFile, config_files};
use crate::behavior::listening::listen_port;
use crate::behavior::traefik::{ProxyView, TraefikDefinition, TraefikNode, traefik_routing_table};
use crate::rules::shared::caddy;

/// An address in Docker's default ingress network.
const MESH: IpAddr = IpAddr::V4(Ipv4Addr::new(10, 0, 0, 2));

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
pub(super) struct AddressFilter<'a> {
    pub matches: MatchedClients,
    /// The label, or the mount of the file.
    pub place: ValueLocation,
    /// The name of the file and the one-based line.
    pub line: Option<(&'a str, usize)>,
    /// The ports of the container to which it applies. Empty if they are not known.
    pub ports: Vec<u32>,
}

/// The clients that a list matches behind the routing mesh.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum MatchedClients {
    Nobody,
    Everyone,
}

/// Judges the words of a list. `None` if it only names the container itself or Docker's networks, which
/// works as intended.
fn matches<'a>(words: impl IntoIterator<Item = &'a str>) -> Option<MatchedClients> {
    words.into_iter().filter_map(judge_range).max()
}

/// Says which clients one address or subnet in a proxy's IP filter matches behind the routing mesh, where each client
/// has an address such as 10.0.0.2 (`MESH`).
///
/// Returns `None` if `word` is no address, or if it isn't meant to tell outside clients apart.
fn judge_range(word: &str) -> Option<MatchedClients> {
    // This is Caddy's shorthand for all private networks, including `10.0.0.0/8`.
    if word == "private_ranges" {
        return Some(MatchedClients::Everyone);
    }

    let range = Address::read(word)?.network();
    match range.addr() {
        // `0.0.0.0/0` is meant to match everyone, and loopback traffic doesn't pass the mesh.
        address if range.prefix_len() == 0 || address.is_loopback() => None,
        _ if range.contains(&MESH) => {
            // The default ingress network is `10.0.0.0/24`. A filter for no more than that is probably deliberate,
            // whereas `10.0.0.0/8` includes it by accident.
            (range.prefix_len() < 24).then_some(MatchedClients::Everyone)
        }
        // Docker's overlay and bridge networks get such addresses by default, so these are probably other containers.
        IpAddr::V4(it) if matches!(it.octets(), [10, 0, ..] | [172, 16..32, ..]) => None,
        _ => Some(MatchedClients::Nobody),
    }
}

fn has_word(files: &[ProxyConfigFile], test: impl Fn(&str) -> bool) -> bool {
    let mut words = files.iter().flat_map(|it| &it.directives).flat_map(|it| &it.words);
    words.any(|it| test(&it.to_ascii_lowercase()))
}

/// Whether a proxy's files make it take the addresses of clients from a header or the PROXY protocol.
pub(super) fn has_real_addresses(proxy: &Service, stack: &Stack) -> bool {
    has_word(&config_files(proxy, stack), |word| {
        word.split('.').any(|part| REAL_ADDRESS.iter().any(|it| part.starts_with(it)))
    })
}

/// Returns the filters in the configuration files of a proxy.
pub(super) fn of_files<'a>(proxy: &Service, stack: &'a Stack) -> Vec<AddressFilter<'a>> {
    let files = config_files(proxy, stack);
    let reads_header = has_word(&files, |it| it == "trusted_proxies");

    files.iter().flat_map(|file| of_file(file, reads_header)).collect()
}

/// Returns the IP address filters in one configuration file of a proxy, such as nginx's `allow 10.0.0.0/8`. Each has
/// the ports that its server listens on, so that the caller can tell whether its clients come through the routing mesh.
///
/// `reads_header` says that Caddy has `trusted_proxies`, and so can take the client's address from a header. `matches`
/// tells whether a list of ranges then matches everyone or nobody, and is `None` for a list that works as intended.
fn of_file<'a>(file: &ProxyConfigFile<'a>, reads_header: bool) -> Vec<AddressFilter<'a>> {
    let mut found = Vec::new();
    // Each `server` block of nginx has its own ports. Other files count as one server.
    let servers = file
        .directives
        .chunk_by(|_, next| file.program != ConfiguredProgram::Nginx || next.words != ["server"]);
    for server in servers {
        let listens = server.iter().filter(|it| it.words[0] == "listen");
        let ports: Vec<u32> = listens.filter_map(|it| listen_port(it.words.get(1)?)).collect();

        for directive in server {
            let words = &directive.words[..];
            if is_filter(words, file, reads_header)
                && let Some(matches) = matches(words.iter().copied())
            {
                let line = Some((file.name, directive.line));
                found.push(AddressFilter {
                    matches,
                    place: file.place,
                    line,
                    ports: ports.clone(),
                });
            }
        }
    }
    found
}

/// Whether a directive tests the address of the connection. With `reads_header`, Caddy has `trusted_proxies`.
fn is_filter(words: &[&str], file: &ProxyConfigFile, reads_header: bool) -> bool {
    let has =
        |name: &str| words.iter().any(|it| it.trim_end_matches(':').eq_ignore_ascii_case(name));
    match file.program {
        ConfiguredProgram::Nginx => matches!(words[0], "allow" | "deny"),
        ConfiguredProgram::Caddy => {
            (has("remote_ip") && !has("forwarded")) || (has("client_ip") && !reads_header)
        }
        ConfiguredProgram::HaProxy => has("src"),
        ConfiguredProgram::Grafana | ConfiguredProgram::Prometheus | ConfiguredProgram::Traefik => {
            false
        }
    }
}

/// Returns the IP allow lists of the Traefik in `view` that compare the address of the routing mesh instead of the
/// client's. `is_wanted` selects the middlewares by their origin, such as labels or files.
fn of_traefik(
    view: &ProxyView,
    is_wanted: fn(&TraefikDefinition) -> bool,
) -> Vec<AddressFilter<'_>> {
    // With the PROXY protocol, Traefik learns the real addresses. Options that we cannot see (`is_open`) may turn it
    // on.
    let sees_mesh = view.proxy().is_some_and(|proxy| {
        !proxy.is_open
            && !proxy.options.below("entrypoints").iter().any(|it| it.has("proxyprotocol"))
    });
    if !sees_mesh {
        return Vec::new();
    }

    // The names of the middlewares in use are collected only once there is an allow list.
    let mut applied = None;
    let mut filters = Vec::new();
    for TraefikDefinition { object, .. } in view.definitions().filter(is_wanted) {
        // Skip a middleware that may have further keys, such as `ipstrategy`, and one that nothing uses.
        if !object.is_open
            && let Some(filter) = allow_list(object.node)
            && applied.get_or_insert_with(|| view.applied_middlewares()).contains(object.name())
        {
            filters.push(filter);
        }
    }
    filters
}

/// Returns the filter of a Traefik middleware that allows clients by the address of their connection, as with
/// `ipallowlist.sourcerange=10.0.0.0/8`. Returns `None` unless it has such a list, and the routing mesh is known to
/// break it.
fn allow_list(middleware: &TraefikNode) -> Option<AddressFilter<'_>> {
    let kind = ["ipallowlist", "ipwhitelist"].iter().find_map(|it| middleware.child(it))?;
    let list = kind.child("sourcerange").filter(|it| !it.is_unknown())?;
    // With `ipstrategy`, Traefik can take the address from `X-Forwarded-For` instead.
    if kind.has("ipstrategy") {
        return None;
    }

    let judged = list
        .items()
        .into_iter()
        .enumerate()
        .filter_map(|(at, range)| Some((matches([range])?, at)));
    // One range that matches everyone decides for the whole list. Otherwise, point at the first that matches nobody.
    let (matches, item) = judged.min_by_key(|(matches, _)| *matches != MatchedClients::Everyone)?;

    // Only a list in one of Traefik's files has a line of its own. For a label, `place` is enough.
    let line = list
        .value_at
        .file()
        .map(|file| (file.name(), list.item_lines.get(item).copied().unwrap_or(file.line)));
    Some(AddressFilter { matches, place: list.value_at.place, line, ports: Vec::new() })
}

/// Returns the allow lists in the labels of a stack.
pub(super) fn of_traefik_labels(view: &ProxyView) -> Vec<AddressFilter<'_>> {
    of_traefik(view, |definition| definition.entry.is_some_and(|it| it.stack.is_none()))
}

/// Returns the allow lists in the files of routes of a service, if it runs Traefik.
pub(super) fn of_traefik_files<'a>(
    proxy: &Named<Service>,
    stack: &'a Stack,
) -> Vec<AddressFilter<'a>> {
    traefik_routing_table(stack)
        .view_from(&proxy.name)
        .map_or_default(|view| of_traefik(view, |it| it.entry.is_none()))
}

/// Returns the IP filters in the stack's labels for `caddy-docker-proxy` that the routing mesh breaks, such as
/// `caddy.@office.remote_ip: 203.0.113.0/24`.
pub(super) fn of_caddy_labels<'a>(stack: &Stack) -> Vec<AddressFilter<'a>> {
    let labels = stack.services.iter().flat_map(|it| &it.deploy).flat_map(|it| &it.labels);
    let labels =
        labels.filter(|it| caddy::is_label(&it.name) && !FieldValue::of(&it.name).is_unknown());
    // With the PROXY protocol, Caddy learns the real addresses of the clients.
    if labels.clone().any(|it| it.name.contains("proxy_protocol")) {
        return Vec::new();
    }

    let filters = labels.filter_map(|label| {
        let value = known_items([&label.value]).next()?;
        let is_filter = label.name.ends_with("remote_ip") || value.contains("remote_ip ");
        // `remote_ip forwarded` takes the address from a header.
        if !is_filter || value.contains("forwarded") {
            return None;
        }

        let matches = matches(value.split_whitespace())?;
        Some(AddressFilter { matches, place: value.place, line: None, ports: Vec::new() })
    });
    filters.collect()
}
